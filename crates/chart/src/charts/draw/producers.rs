//! What became of the producers' records: bars by interval, a row a producer.

use crate::charts::model::{Row, Title};
use crate::claims::OfProducer;
use crate::frame::Frame;
use crate::look::text::text_width;
use crate::look::{LINE, SMALL};
use crate::scale::ValueScale;
use crate::shapes::{Anchor, Class, Rect, Shape};
use highwater_protocol::Time;
use highwater_sim::{History, Series};
use highwater_words::{Wordings, count as thousands};

const ROW: f64 = 34.0;
/// Above a row: room for its totals.
const GAP: f64 = LINE + 2.0;
const BAR: f64 = 5.0;
/// Most producers that get a row.
const ROWS_MAX: usize = 6;

/// The counts of a row's records.
#[derive(Clone, Copy)]
struct Counts<'a> {
    produced: &'a Series,
    acknowledged: &'a Series,
    refused: Option<&'a Series>,
}

/// Those of each producer, and then of a real program. Nobody knows which of its records wait or
/// have failed.
fn counts(history: &History) -> impl Iterator<Item = Counts<'_>> {
    let scripted = history.producers.iter().map(|own| Counts {
        produced: &own.produced,
        acknowledged: &own.acknowledged,
        refused: Some(&own.refused),
    });
    let real = Some(&history.program.acknowledged).filter(|series| !series.is_empty());
    scripted.chain(real.map(|own| Counts { produced: own, acknowledged: own, refused: None }))
}

fn rows(history: &History) -> usize {
    counts(history).count()
}

fn at<'a>(series: impl Into<Option<&'a Series>>, time: Time) -> i64 {
    series.into().and_then(|series| series.at(time)).unwrap_or(0)
}

pub(in crate::charts) fn chart(frame: &Frame) -> Vec<Row<'static>> {
    let all = rows(frame.names.history);
    let remarks = Wordings::from_iter(
        (all > ROWS_MAX).then(|| frame.words.producers_more(&thousands(all - ROWS_MAX))),
    );
    let title = Title { text: frame.words.producers, remarks, ..Title::default() };
    if all > 0 { vec![Row::Title(title), Row::Producers] } else { Vec::new() }
}

pub(in crate::charts) fn height(frame: &Frame) -> f64 {
    rows(frame.names.history).min(ROWS_MAX) as f64 * (ROW + GAP)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Bin {
    from: Time,
    to: Time,
    produced: i64,
    acknowledged: i64,
    refused: i64,
    /// Records waited for an answer all the time, and none came.
    waiting: bool,
}

/// The totals of a producer at the window's end; empty for none refused.
fn totals(frame: &Frame, producer: Counts) -> [(Class, String); 2] {
    let words = frame.words;
    let (acknowledged, refused) = match frame.compact {
        true => (words.acknowledged_short, words.refused_short),
        false => (words.acknowledged, words.refused),
    };
    let failed = match at(producer.refused, frame.end) {
        0 => String::new(),
        count => format!("{refused} {}", thousands(count)),
    };
    let done = format!("{acknowledged} {}", thousands(at(producer.acknowledged, frame.end)));
    [(Class::AcknowledgedLabel, done), (Class::RefusedLabel, failed)]
}

pub(super) fn draw(frame: &mut Frame, rect: Rect) {
    let index = frame.picture.panels.len() - 1;
    let history = frame.names.history;
    let axis = frame.picture.axis;
    let step = axis.step(BAR);
    let (all, count) = (Vec::from_iter(counts(history)), rows(history).min(ROWS_MAX));
    let bins: Vec<Vec<Bin>> =
        all[..count].iter().map(|p| bins(*p, axis.from, frame.end, step)).collect();
    let tallest = tallest(&bins);
    for (i, bins) in bins.into_iter().enumerate() {
        let y = rect.y + GAP + i as f64 * (ROW + GAP);
        let row = Rect { y, height: ROW, ..rect };
        frame.picture.panels[index].rows.push((i as u16, row));
        // Rows are narrow: one scale, its top a tick of its own.
        let scale = ValueScale {
            low: 0.0,
            high: tallest.max(1) as f64,
            bottom: row.bottom() - 1.0,
            top: row.y + 2.0,
        };
        let rate = (i128::from(tallest) * 1_000_000 / i128::from(step)) as i64;
        draw_row(frame, row, i, scale, bins);
        if !frame.extras.has_clock {
            write_totals(frame, row, all[i]);
        }
        let text = thousands(rate);
        if tallest > 0 && text_width(&text, SMALL, false) <= row.x - 8.0 {
            frame.text(Class::TickLabel, row.x - 8.0, row.y + 9.0, Anchor::End, text);
        }
    }
}

/// What the tallest bar stands for: a burst after a pause is cut off rather than let it flatten
/// every other bar.
fn tallest(bins: &[Vec<Bin>]) -> i64 {
    let all = || bins.iter().flatten();
    let most = all().map(|bin| bin.acknowledged + bin.refused).max().unwrap_or(0);
    let usual = all().map(|bin| bin.produced).max().unwrap_or(0);
    most.min(usual * 2)
}

/// Cuts a producer's time into intervals of `step`.
fn bins(producer: Counts, from: Time, end: Time, step: u64) -> Vec<Bin> {
    let first = from.0 / step;
    let last = end.0.div_ceil(step);
    // Records that wait at an instant.
    let waits = |time: Time| {
        let done = at(producer.acknowledged, time) + at(producer.refused, time);
        at(producer.produced, time) > done
    };
    (first..last)
        .map(|i| {
            let (start, stop) = (Time(i * step).max(from), Time((i + 1) * step).min(end));
            let gained = |series: &Series| at(series, stop) - at(series, start);
            let produced = gained(producer.produced);
            let acknowledged = gained(producer.acknowledged);
            let refused = producer.refused.map_or(0, gained);
            let waiting = acknowledged == 0 && refused == 0 && waits(start) && waits(stop);
            Bin { from: start, to: stop, produced, acknowledged, refused, waiting }
        })
        .collect()
}

fn draw_row(frame: &mut Frame, row: Rect, index: usize, scale: ValueScale, bins: Vec<Bin>) {
    let names = [frame.names.producer(index).to_owned(), format!("#{}", index + 1)];
    frame.write_in_gutter(Class::RowName, &names, row.bottom() - 3.0);
    frame
        .picture
        .push(Class::Grid, Shape::Line(vec![(row.x, scale.bottom), (row.right(), scale.bottom)]));
    bins.iter().for_each(|bin| draw_bin(frame, (index, scale), bin));
    for (from, to) in waits(&bins) {
        draw_wait(frame, (index, row), from, to);
    }
}

/// Above the row's right end, as far as there is room.
fn write_totals(frame: &mut Frame, row: Rect, producer: Counts) {
    let mut x = row.right();
    for (class, text) in totals(frame, producer).into_iter().rev() {
        let width = text_width(&text, SMALL, false);
        if !text.is_empty() && x - width >= 0.0 {
            frame.text(class, x, row.y - 6.0, Anchor::End, text);
            x -= width + 10.0;
        }
    }
}

/// A bar of what was acknowledged, and on it one of what was refused.
fn draw_bin(frame: &mut Frame, (index, scale): (usize, ValueScale), bin: &Bin) {
    let axis = frame.picture.axis;
    let (x0, x1) = (axis.x_clamped(bin.from), axis.x_clamped(bin.to));
    let right = (x1 - 1.0).max(x0 + 1.0);
    let mut bottom = scale.bottom;
    let parts = [(Class::Acknowledged, bin.acknowledged), (Class::Refused, bin.refused)];
    for (class, count) in parts.into_iter().filter(|part| part.1 > 0) {
        let top = (bottom - (scale.bottom - scale.y_of(count))).max(scale.top);
        let bar = Rect::from_edges(x0, top, right, bottom);
        let value =
            OfProducer::Answered { is_acknowledged: class == Class::Acknowledged, records: count };
        let text = frame.claim((bin.from, bin.to), value.of(index));
        let note = frame.during(text.longest(), bin.from, bin.to);
        frame.noted(class, Shape::Rect(bar), note);
        bottom = top;
    }
    if (bin.acknowledged + bin.refused) as f64 > scale.high {
        let y = scale.top + 4.0;
        frame.picture.push(Class::Overflow, Shape::Line(vec![(x0, y + 1.5), (right, y - 1.5)]));
    }
}

/// Neighbouring intervals of waiting as one.
fn waits(bins: &[Bin]) -> Vec<(Time, Time)> {
    let mut found: Vec<(Time, Time)> = Vec::new();
    for bin in bins.iter().filter(|bin| bin.waiting) {
        match found.last_mut() {
            Some(last) if last.1 == bin.from => last.1 = bin.to,
            _ => found.push((bin.from, bin.to)),
        }
    }
    found
}

fn draw_wait(frame: &mut Frame, (index, row): (usize, Rect), from: Time, to: Time) {
    let axis = frame.picture.axis;
    let (x0, x1) = (axis.x_clamped(from), axis.x_clamped(to));
    let rect = Rect::from_edges(x0, row.y + 4.0, (x1 - 1.0).max(x0 + 1.0), row.bottom() - 1.0);
    let wordings = frame.claim((from, to), OfProducer::NoResponse.of(index));
    let text = wordings.longest();
    let note = frame.during(text, from, to);
    frame.noted(Class::Waiting, Shape::Rect(rect), note);
    if text_width(text, SMALL, false) + 8.0 <= rect.width {
        let (x, y) = (rect.x + rect.width / 2.0, rect.y + rect.height / 2.0 + 4.0);
        frame.text(Class::WaitingLabel, x, y, Anchor::Middle, text);
    }
}
