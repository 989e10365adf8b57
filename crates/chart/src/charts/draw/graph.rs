//! Draws any graph: its title, the names of its lines, and a plot with the script's limits.

use super::fitting;
use super::plot::Points;
use crate::charts::graphs::{LINES_MAX, PlacedGraph, Prepared, value_text};
use crate::charts::model::Plot;
use crate::columns::step_points;
use crate::frame::Frame;
use crate::look::{CHART_GAP, LANE, LINE};
use crate::options::PanelKind;
use crate::pyramid::Pyramid;
use crate::scale::{ValueScale, clamped, nice_step, nice_time_step};
use crate::shapes::{Anchor, Class, Panel, Rect, Shape};
use highwater_protocol::Time;
use highwater_series::{Graph, GraphKind, Line, Unit};
use highwater_sim::ledger::{Interval, clipped, without};
use highwater_words::count;
use std::rc::Rc;

const HEIGHT: f64 = 92.0;
/// Kept free above the scale, for the labels of peaks.
const HEADROOM: f64 = 16.0;
/// The piece of a line before its name, and the room for a value after that.
const SAMPLE: f64 = 20.0;
const SLOT: f64 = 56.0;
/// The room for a page's buttons beside the title.
const BUTTONS: f64 = 84.0;
const CLASSES: [Class; LINES_MAX] =
    [Class::Graph1, Class::Graph2, Class::Graph3, Class::Graph4, Class::Graph5];

/// Draws the frame's graphs from `y` on, and returns where they end. `plots` have the outages.
pub(in crate::charts) fn all(frame: &mut Frame, mut y: f64, plots: &[Plot]) -> f64 {
    let plots = Vec::from_iter(plots.iter().filter(|it| {
        it.subject.is_earlier || frame.partition.is_some_and(|own| own.partition == it.subject.id())
    }));
    for runs in std::mem::take(&mut frame.graphs) {
        let scale = Scale::of(&runs, frame.window());
        for (index, (prepared, end)) in runs.iter().enumerate() {
            let (top, is_earlier) = (y, index + 1 < runs.len());
            if index == 0 {
                y += CHART_GAP + LANE;
                title(frame, prepared, &mut y);
            }
            let diff = highwater_words::diff(frame.options.language);
            let heading = (runs.len() > 1).then_some([diff.before, diff.after][index]);
            let slots = name_lines(frame, prepared, heading, &mut y);
            let axis = frame.picture.axis;
            let rect = Rect::from_edges(axis.x0, y, axis.x1, y + HEIGHT);
            let window = (axis.from, (*end).clamp(axis.from, axis.to));
            let plot = plots.iter().find(|plot| plot.subject.is_earlier == is_earlier);
            Canvas { frame, prepared, rect, scale, window, taken: Vec::new() }.draw(plot.copied());
            y += HEIGHT;
            let rect = Rect::from_edges(0.0, top, frame.picture.width, y);
            frame.overlay.earlier.extend(is_earlier.then_some(rect));
            let (kind, prepared) = (prepared.graph.kind, Rc::clone(prepared));
            let (has_title, end) = (index == 0, *end);
            frame.overlay.graphs.push(PlacedGraph { kind, rect, has_title, end, prepared, slots });
        }
    }
    y
}

/// A metric's name in JMX gets a row of its own if it needs one. Other remarks are left out then.
fn title(frame: &mut Frame, Prepared { graph, .. }: &Prepared, y: &mut f64) {
    let (lang, left) = (frame.options.language, frame.edge());
    let right = frame.picture.width - if frame.extras.scrolls { BUTTONS } else { left };
    let (title, remark, mut x) = (graph.kind.title(lang), graph.kind.remark(lang), left);
    let is_long = left + Class::Heading.width_of(title) > right;
    let mut write = |class: Class, text: &str| {
        let fits = !text.is_empty() && x + class.width_of(text) <= right;
        if fits {
            frame.text(class, x, *y - 6.0, Anchor::Start, text);
            x += class.width_of(text) + 10.0;
        }
        fits
    };
    write(if is_long { Class::SideTitle } else { Class::Heading }, title);
    write(Class::Subheading, graph.partition.as_deref().unwrap_or_default());
    if !write(Class::Caption, remark) && graph.kind.is_metric() {
        *y += LINE;
        frame.text(Class::Caption, left, *y - 5.0, Anchor::Start, remark);
    }
}

fn class_of(prepared: &Prepared, place: usize) -> Class {
    match (prepared.graph.kind, place) {
        (GraphKind::Records, 3) => Class::GraphLoss,
        _ => CLASSES[place],
    }
}

/// Writes as many rows as the names need. Returns the places for a clock's values.
fn name_lines(
    frame: &mut Frame,
    prepared: &Prepared,
    heading: Option<&str>,
    y: &mut f64,
) -> Vec<Rect> {
    let (left, right) = (frame.edge(), frame.picture.width - frame.edge());
    let slot = if frame.extras.has_clock { SLOT } else { 10.0 };
    let (mut x, mut slots) = (left, Vec::new());
    let mut write = |frame: &mut Frame, class: Class, text: &str, [before, after]: [f64; 2]| {
        let text = crate::look::text::shortened(text, 12.0, false, right - left - before - after);
        let width = before + class.width_of(&text) + after;
        if x + width > right && x > left {
            (x, *y) = (left, *y + LINE);
        }
        frame.text(class, x + before, *y + 12.0, Anchor::Start, text);
        x += width;
        Rect { x: x - width, y: *y, width, height: LINE }
    };
    heading.map(|text| write(frame, Class::SideTitle, text, [0.0, 10.0]));
    for (place, (line, _)) in prepared.lines().enumerate() {
        let name =
            if frame.extras.has_clock { &frame.words.says(&line.name, "") } else { &line.name };
        let own = write(frame, Class::RowName, name.trim_end(), [SAMPLE, slot]);
        let sample = vec![(own.x, own.y + 8.0), (own.x + SAMPLE - 4.0, own.y + 8.0)];
        frame.picture.push(class_of(prepared, place), Shape::Line(sample));
        slots.push(Rect { x: own.right() - slot + 4.0, width: slot - 4.0, ..own });
    }
    let hidden = prepared.graph.lines.len() - slots.len();
    if hidden > 0 {
        let text = highwater_words::graph(frame.options.language).more(&count(hidden));
        write(frame, Class::Caption, &text, [0.0; 2]);
    }
    *y += LINE + 2.0;
    slots
}

/// The values at the lower and the upper end.
#[derive(Clone, Copy)]
struct Scale {
    low: i64,
    high: i64,
    /// Waits differ a thousandfold.
    is_logarithmic: bool,
}

impl Scale {
    /// It has all lines and limits of these runs within the window.
    fn of(runs: &[(Rc<Prepared>, Time)], window: Interval) -> Scale {
        let (mut low, mut high) = (i64::MAX, 1);
        for (prepared, _) in runs {
            let extents = prepared.lines().filter_map(|(it, own)| own.extent(&it.values, window));
            for (least, most) in extents.chain(prepared.graph.limits.iter().map(|it| (it.0, it.0)))
            {
                (low, high) = (low.min(least), high.max(most));
            }
        }
        let kind = runs[0].0.graph.kind;
        if matches!(kind, GraphKind::Latency | GraphKind::Delay) {
            let low = 10_i64.pow(low.min(high).max(100).ilog10());
            let high = 10_i64.pow((high - 1).max(low).ilog10() + 1);
            return Scale { low, high, is_logarithmic: true };
        }
        let high = match kind.unit() {
            Unit::Time => nice_time_step(high.max(1_000).unsigned_abs()),
            _ => nice_step(high.unsigned_abs()),
        };
        Scale { low: low.min(0), high: high as i64, is_logarithmic: false }
    }

    /// From 0 at the lower end to 1 at the upper.
    fn share(self, value: f64) -> f64 {
        let position = |value: f64| if self.is_logarithmic { log10(value) } else { value };
        let [low, high] = [self.low, self.high].map(|end| position(end as f64));
        (position(value.max(self.low as f64)) - low) / (high - low)
    }

    fn ticks(self) -> Vec<i64> {
        let tenfold = |tick: &i64| Some(tick * 10).filter(|next| *next <= self.high);
        match self.is_logarithmic {
            true => std::iter::successors(Some(self.low), tenfold).collect(),
            false if self.high % 2 == 0 => vec![0, self.high / 2, self.high],
            false => vec![0, self.high],
        }
    }
}

/// Of a value from 1 on, to ten binary places. The library's differs between machines.
fn log10(mut value: f64) -> f64 {
    let (mut log, mut place) = (0.0, 1.0);
    for _ in 0..=10 {
        while value >= 10.0 {
            value /= 10.0;
            log += place;
        }
        value *= value;
        place /= 2.0;
    }
    log
}

struct Canvas<'a, 'f> {
    frame: &'a mut Frame<'f>,
    prepared: &'a Prepared,
    rect: Rect,
    scale: Scale,
    /// The part of the time axis that its run has.
    window: Interval,
    /// By labels.
    taken: Vec<Rect>,
}

impl Canvas<'_, '_> {
    fn y_of(&self, value: f64) -> f64 {
        let bottom = self.rect.bottom() - LINE - 2.0;
        bottom - self.scale.share(value) * (bottom - self.rect.y - HEADROOM)
    }

    fn draw(mut self, plot: Option<&Plot>) {
        let (rect, prepared) = (self.rect, self.prepared);
        let kind = PanelKind::Graph(prepared.graph.kind);
        self.frame.picture.panels.push(Panel { kind, rect, scale: None, rows: Vec::new() });
        let gaps = plot.iter().flat_map(|plot| &plot.gaps);
        let mut shaded = Vec::from_iter(gaps.map(|gap| self.frame.stretch(rect, gap.span, 3.0)));
        shaded.dedup_by(|next, last| (next.x - last.x).abs() < 1.0 && next.width <= last.width);
        shaded.iter().for_each(|it| self.frame.picture.push(Class::Outage, Shape::Rect(*it)));
        let lines = Vec::from_iter(prepared.lines().map(|(line, own)| self.paths(line, own)));
        self.mark_gaps();
        let below = self.frame.picture.items.len();
        self.grid();
        for (value, text) in &prepared.graph.limits {
            let y = self.y_of(*value as f64);
            let line = Shape::Line(vec![(rect.x, y), (rect.right(), y)]);
            self.frame.noted(Class::Limit, line, text.clone());
            self.label(Class::LimitLabel, (rect.right(), y), text);
        }
        self.label_peaks(lines.concat().concat());
        let mut labels = self.frame.picture.items.split_off(below);
        let is_line = |item: &mut crate::shapes::Item| matches!(item.shape, Shape::Line(_));
        self.frame.picture.items.extend(labels.extract_if(.., is_line));
        for (place, paths) in lines.into_iter().enumerate().rev() {
            for mut path in paths {
                path.iter_mut().for_each(|it| it.1 = self.y_of(it.1));
                self.frame.picture.push(class_of(prepared, place), Shape::Line(path));
            }
        }
        self.frame.picture.items.append(&mut labels);
    }

    /// A path for each piece between two gaps, as positions and values.
    fn paths(&self, line: &Line, pyramid: &Pyramid) -> Vec<Points> {
        const VALUES: ValueScale = ValueScale { low: 0.0, high: 1.0, bottom: 0.0, top: 1.0 };
        let axis = self.frame.picture.axis;
        let known = Vec::from_iter(clipped(&line.known, self.window));
        let pieces = known.chunk_by(|one, next| next.0.since(one.1).0 < axis.micros_per(1.0));
        let path = |piece: &[Interval]| {
            let span = (piece[0].0, Time(piece[piece.len() - 1].1.0.saturating_sub(1)));
            let mut points = step_points(&line.values, pyramid, &axis, &VALUES, span);
            // A short piece is still seen.
            let (first, last) = (*points.first()?, *points.last()?);
            points.push((last.0.max(first.0 + 2.0), last.1));
            Some(points)
        };
        pieces.filter_map(path).collect()
    }

    /// Other lines can hide a broker's gap, so it has a bar below the scale.
    fn mark_gaps(&mut self) {
        let Graph { kind, .. } = self.prepared.graph;
        let row = Rect { y: self.rect.bottom() - LINE, height: LINE - 1.0, ..self.rect };
        let no_value = highwater_words::graph(self.frame.options.language).no_value;
        let mut bars: Vec<(Rect, [String; 2])> = Vec::new();
        for (line, _) in self.prepared.lines().filter(|_| kind.is_metric()) {
            let text = self.frame.words.says(&line.name, no_value);
            for gap in without(&[self.window], &line.known) {
                let bar = self.frame.stretch(row, gap, 2.0);
                self.frame.noted(Class::Mixed, Shape::Rect(bar), text.clone());
                if !bars.iter().any(|other| other.0.overlaps(&bar)) {
                    bars.push((bar, [text.clone(), line.name.clone()]));
                }
            }
        }
        bars.iter().for_each(|(bar, texts)| self.frame.write_on(Class::OnTint, texts, *bar));
    }

    /// Where the gutter is too narrow, only the highest tick has a label, within the plot.
    fn grid(&mut self) {
        let (rect, mut free) = (self.rect, f64::MIN);
        for value in self.scale.ticks().into_iter().rev() {
            let y = self.y_of(value as f64);
            if y < free {
                continue;
            }
            let text = [value_text(self.prepared.graph.kind.unit(), value)];
            self.frame.picture.push(Class::Grid, Shape::Line(vec![(rect.x, y), (rect.right(), y)]));
            if !self.frame.write_in_gutter(Class::TickLabel, &text, y + 4.0) {
                self.label(Class::TickLabel, (rect.x, y), &text[0]);
            }
            free = y + LINE;
        }
    }

    /// Labels the highest peak, and the highest one beside that if it stands out.
    fn label_peaks(&mut self, mut points: Points) {
        let lowest = points.iter().map(|it| it.1).fold(f64::MAX, f64::min);
        let mut least = 0.0;
        // Of a share, the dip matters.
        if self.prepared.graph.kind.unit() == Unit::Percent {
            let Some(&(x, _)) = points.iter().find(|it| it.1 == lowest) else { return };
            return self.label(
                Class::OnBand,
                (x, self.y_of(lowest)),
                &value_text(Unit::Percent, lowest as i64),
            );
        }
        for _ in 0..2 {
            let peak = points.iter().map(|it| it.1).fold(0.0, f64::max);
            let start = points.iter().position(|it| it.1 == peak);
            let Some(start) = start.filter(|_| peak > 0.0 && self.scale.share(peak) > least) else {
                return;
            };
            let level = points[start..].iter().take_while(|it| it.1 == peak).last();
            let middle = level.map_or(0.0, |last| (points[start].0 + last.0) / 2.0);
            let text = value_text(self.prepared.graph.kind.unit(), peak as i64);
            self.label(Class::OnBand, (middle, self.y_of(peak)), &text);
            least = (self.scale.share(lowest) + self.scale.share(peak)) / 2.0;
            let is_high = |it: &&(f64, f64)| self.scale.share(it.1) >= least;
            let (before, after) = (points[..=start].iter().rev(), points[start..].iter());
            let ends = before.take_while(is_high).chain(after.take_while(is_high));
            let (left, right) =
                ends.fold((middle, middle), |(left, right), it| (it.0.min(left), it.0.max(right)));
            points.retain(|it| it.1 < peak && !(left..=right).contains(&it.0));
        }
    }

    /// Writes above a point, unless another label is there.
    fn label(&mut self, class: Class, (x, y): (f64, f64), text: &str) {
        let texts = [text.to_owned()];
        let Some(text) = fitting(&texts, class, self.rect.width - 4.0) else { return };
        let width = class.width_of(text);
        let x = clamped(x - width / 2.0, self.rect.x + 2.0, self.rect.right() - width - 2.0);
        let own = Rect { x: x - 2.0, y: y - LINE, width: width + 4.0, height: LINE };
        if !self.taken.iter().any(|other| other.overlaps(&own)) {
            self.frame.text(class, x, y - 4.0, Anchor::Start, text);
            self.taken.push(own);
        }
    }
}
