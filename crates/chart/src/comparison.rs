//! Several ways to replicate a log, side by side: a row each, with what was acknowledged over time
//! and how long it took.

pub(crate) mod majority;

use crate::charts::draw::faults;
use crate::columns::step_points;
use crate::frame::{AXIS_HEIGHT, Frame, MARGIN};
use crate::look::text::text_width;
use crate::look::{LINE, SMALL};
use crate::options::{Options, PanelKind};
use crate::pyramid::{Cache, Pyramid};
use crate::scale::{ValueScale, clamped};
use crate::shapes::{Anchor, Chart, Class, Panel, Rect, Shape};
use crate::words::{listed, says};
use highwater_compare::Figures;
use highwater_protocol::{FactId, Micros, Time};
use highwater_sim::{History, Schedule, Series};
use highwater_words::count as thousands;

/// Height of a row's chart.
const STRIP: f64 = 34.0;
/// Space between two rows.
const GAP: f64 = 10.0;
/// Space between two remarks.
const BETWEEN: f64 = 10.0;
/// Height of a latency's bar.
const BAR: f64 = 10.0;
/// Space between the charts and the latencies.
const GUTTER: f64 = 34.0;
/// Room for a latency beside the longest bar.
const LABEL: f64 = 74.0;

#[derive(Clone, PartialEq, Debug)]
pub struct SchemeRow<'a> {
    pub name: String,
    pub produced: u64,
    pub acknowledged: &'a [(Time, u64)],
    pub lost: u64,
    /// Times in which records waited and none was acknowledged.
    pub stalls: &'a [(Time, Time)],
    /// What half of the acknowledged records took at most, and 99 of 100.
    pub latency: Option<(Micros, Micros)>,
}

impl<'a> SchemeRow<'a> {
    pub fn new(name: String, figures: &'a Figures) -> SchemeRow<'a> {
        SchemeRow {
            name,
            produced: figures.produced,
            acknowledged: &figures.progress,
            lost: figures.lost,
            stalls: &figures.stalls,
            latency: figures.latency_p50.zip(figures.latency_p99),
        }
    }
}

impl Chart {
    /// Lays out `rows`, which ran under `schedule`, with its actions above them. Of `options` the
    /// width, the language and the id count. `subject` is the partition's name.
    pub fn comparing(
        rows: &[SchemeRow<'_>],
        subject: &str,
        schedule: &Schedule,
        options: &Options,
    ) -> Chart {
        let actions = schedule.actions.iter().enumerate();
        let actions = actions.map(|(i, timed)| (timed.at, i as u32, FactId::NONE)).collect();
        let history = History { now: schedule.end, actions, ..History::default() };
        let mut cache = Cache::default();
        let mut frame = Frame::new(&history, schedule, options, &mut cache);
        let picture = &mut frame.picture;
        let lengths = if frame.compact { 0.3 } else { 0.26 };
        let split = (picture.width * (1.0 - lengths)).floor();
        (picture.axis.x0, picture.axis.x1) = (MARGIN, split - GUTTER);
        picture.title = frame.words.compared(subject);
        frame.picture.description = description(&frame, rows);
        let marks = faults::HEIGHT + 4.0;
        let axis = frame.picture.axis;
        let fits = rows.iter().all(|row| width_of(&frame, row) <= axis.x1 - axis.x0);
        let lines = if fits { 1.0 } else { 2.0 };
        let each = LINE * lines + STRIP + GAP;
        let top = MARGIN + LINE + marks + 4.0;
        let bottom = top + each * rows.len() as f64;
        let width = frame.picture.width;
        frame.picture.lay_ground(bottom + AXIS_HEIGHT + MARGIN);
        let title = if Class::Heading.width_of(&frame.picture.title) > width - 2.0 * MARGIN {
            subject.to_string()
        } else {
            frame.picture.title.clone()
        };
        frame.text(Class::Heading, MARGIN, MARGIN + 10.0, Anchor::Start, title);
        let edges = |top: f64, bottom: f64| Rect::from_edges(axis.x0, top, axis.x1, bottom);
        let panel = |kind, rect| Panel { kind, rect, scale: None, rows: Vec::new() };
        let panels =
            [(PanelKind::Actions, top - marks, top - 4.0), (PanelKind::Schemes, top, bottom)];
        let panels = panels.map(|(kind, top, bottom)| panel(kind, edges(top, bottom)));
        frame.picture.panels = panels.to_vec();
        frame.time_axis(bottom, bottom);
        let latencies = LatencyScale::of(
            rows,
            split,
            width - MARGIN - if frame.compact { 50.0 } else { LABEL },
        );
        latencies.axis(&mut frame, top, bottom);
        for (i, row) in rows.iter().enumerate() {
            let y = top + each * i as f64 + LINE * lines;
            let strip = edges(y, y + STRIP);
            draw_chart(&mut frame, row, strip);
            latencies.bars(&mut frame, row, strip);
            frame.picture.panels[1].rows.push((i as u16, strip));
        }
        faults::draw_until(&mut frame, edges(top - marks, top - 4.0), split - BETWEEN);
        for (i, row) in rows.iter().enumerate() {
            name_row(&mut frame, row, top + each * i as f64, LINE * (lines - 1.0));
        }
        frame.picture
    }
}

fn draw_chart(frame: &mut Frame, row: &SchemeRow<'_>, strip: Rect) {
    let axis = frame.picture.axis;
    frame.picture.push(Class::Track, Shape::Rect(strip));
    let mut series = Series::default();
    series.push(Time::ZERO, 0);
    row.acknowledged.iter().for_each(|(time, total)| series.push(*time, *total as i64));
    let high = row.produced.max(1) as f64;
    let scale = ValueScale { low: 0.0, high, bottom: strip.bottom(), top: strip.y + 2.0 };
    let span = (axis.from, axis.to);
    let points = step_points(&series, &Pyramid::new(&series), &axis, &scale, span);
    frame.picture.fill_below(Class::TotalArea, &points, scale.bottom);
    for (from, to) in row.stalls {
        let (left, right) = (axis.x_clamped(*from), axis.x_clamped(*to));
        let rect = Rect::from_edges(left, strip.y, right.max(left + 1.0), strip.bottom());
        let length = seconds(to.since(*from));
        let stalled = frame.words.stalled(&length);
        let note = says(frame.words, frame.time_text(*from), stalled);
        frame.noted(Class::Waiting, Shape::Rect(rect), note);
    }
    frame.picture.push(Class::Total, Shape::Line(points));
}

fn name_row(frame: &mut Frame, row: &SchemeRow<'_>, y: f64, second: f64) {
    let axis = frame.picture.axis;
    let base = y + 11.0;
    frame.text(Class::RowName, axis.x0, base, Anchor::Start, row.name.clone());
    let mut x = axis.x1;
    for (class, text) in remarks(frame, row) {
        let width = text_width(&text, class.text_size(), false);
        if x - width < axis.x0 {
            break;
        }
        frame.text(class, x, base + second, Anchor::End, text);
        x -= width + BETWEEN;
    }
}

/// Width of a row's name with everything that is said beside it.
fn width_of(frame: &Frame, row: &SchemeRow<'_>) -> f64 {
    let said = remarks(frame, row).into_iter();
    let said = said.map(|(class, text)| text_width(&text, class.text_size(), false) + BETWEEN);
    text_width(&row.name, Class::RowName.text_size(), false) + said.sum::<f64>()
}

/// What is said of a row beside its name, the last first.
fn remarks(frame: &Frame, row: &SchemeRow<'_>) -> Vec<(Class, String)> {
    let words = frame.words;
    let acknowledged = row.acknowledged.last().map_or(0, |(_, total)| *total);
    let mut remarks = Vec::new();
    if row.lost > 0 {
        remarks.push((Class::RefusedLabel, words.lost(&thousands(row.lost as i64))));
    }
    let stalled: u64 = row.stalls.iter().map(|(from, to)| to.since(*from).0).sum();
    if stalled > 0 {
        remarks.push((Class::WaitingLabel, words.stalled(&seconds(Micros(stalled)))));
    }
    let acked = words.acked_of(&thousands(acknowledged as i64), &thousands(row.produced as i64));
    remarks.push((Class::AcknowledgedLabel, acked));
    remarks
}

fn description(frame: &Frame, rows: &[SchemeRow<'_>]) -> String {
    let each = rows.iter().map(|row| {
        let said = remarks(frame, row).into_iter().rev().map(|(_, said)| said);
        let said = said.reduce(|before, said| listed(frame.words, before, said));
        let (p50, p99) = row.latency.map_or(("-".into(), "-".into()), lengths);
        frame.words.desc_scheme(&row.name, &said.unwrap_or_default(), &p50, &p99)
    });
    each.collect::<Vec<String>>().join(" ")
}

fn lengths((p50, p99): (Micros, Micros)) -> (String, String) {
    (seconds(p50), seconds(p99))
}

/// A length with one decimal, in milliseconds below a second.
fn seconds(length: Micros) -> String {
    let tenths = |unit: u64| {
        let tenths = (length.0 + unit / 20) / (unit / 10);
        format!("{}.{}", tenths / 10, tenths % 10)
    };
    match length.0 {
        0..999_950 => format!("{} ms", tenths(1_000)),
        _ => format!("{} s", tenths(1_000_000)),
    }
}

/// Lengths of time by decades, straight within each: so that milliseconds and seconds are both
/// seen, without a logarithm.
struct LatencyScale {
    x0: f64,
    x1: f64,
    /// Decades shown, from a power of ten of microseconds.
    first: u32,
    last: u32,
}

impl LatencyScale {
    fn of(rows: &[SchemeRow<'_>], x0: f64, x1: f64) -> LatencyScale {
        let lengths = rows.iter().filter_map(|row| row.latency);
        let lengths = lengths.flat_map(|(p50, p99)| [p50.0, p99.0]);
        let (low, high) =
            lengths.fold((u64::MAX, 0), |(low, high), length| (low.min(length), high.max(length)));
        let first = low.clamp(1, 1_000).ilog10();
        LatencyScale { x0, x1, first, last: (high.max(1).ilog10() + 1).max(first + 1) }
    }

    fn x_of(&self, length: Micros) -> f64 {
        let decade = length.0.max(1).ilog10();
        let start = 10u64.pow(decade) as f64;
        let within = (length.0.max(1) as f64 - start) / (start * 9.0);
        let share = (f64::from(decade) + within - f64::from(self.first))
            / f64::from(self.last - self.first);
        self.x0 + clamped(share, 0.0, 1.0) * (self.x1 - self.x0)
    }

    fn axis(&self, frame: &mut Frame, top: f64, bottom: f64) {
        let y = bottom + 3.5;
        frame.picture.push(Class::Axis, Shape::Line(vec![(self.x0, y), (self.x1, y)]));
        let mut free = self.x0 - 20.0;
        for decade in self.first..=self.last {
            let length = 10u64.pow(decade);
            let x = self.x_of(Micros(length));
            frame.picture.push(Class::Grid, Shape::Line(vec![(x, top), (x, bottom)]));
            let label = match length {
                0..1_000 => format!("{length} µs"),
                1_000..1_000_000 => format!("{} ms", length / 1_000),
                _ => format!("{} s", length / 1_000_000),
            };
            let half = text_width(&label, SMALL, false) / 2.0;
            let middle = x.min(frame.picture.width - half - 2.0);
            if middle - half >= free {
                frame.text(Class::TickLabel, middle, bottom + 19.0, Anchor::Middle, label);
                free = middle + half + 6.0;
            }
        }
        frame.text(Class::Heading, self.x0, top - 8.0, Anchor::Start, frame.words.latency);
    }

    fn bars(&self, frame: &mut Frame, row: &SchemeRow<'_>, strip: Rect) {
        let Some((p50, p99)) = row.latency else { return };
        let texts = lengths((p50, p99));
        let bars = [(Class::Median, "p50", p50, texts.0), (Class::Tail, "p99", p99, texts.1)];
        for (i, (class, name, length, text)) in bars.into_iter().enumerate() {
            let y = strip.y + 3.0 + i as f64 * (BAR + 8.0);
            let right = self.x_of(length).max(self.x0 + 1.0);
            let rect = Rect::from_edges(self.x0, y, right, y + BAR);
            frame.noted(class, Shape::Rect(rect), says(frame.words, name, &text));
            let label = if frame.compact { text } else { format!("{name} {text}") };
            frame.text(Class::OnBand, right + 4.0, y + BAR - 1.0, Anchor::Start, label);
        }
    }
}
