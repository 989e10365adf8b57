//! The columns of a partition's logs. Each is one offset or a stack of them, alike in every row.

use super::Pane;
use crate::look::text::text_width;
use crate::look::{COLUMN, LARGE, SMALL};
use crate::picture::content::{Log, State};
use crate::scale::clamped;
use highwater_protocol::{Offset, order};
use highwater_words::count;
use std::ops::Range;

/// What a stack takes beside its label: its edges, its padding and the gap to the next.
const STACK: f64 = 16.0;
/// A harm to more records than this stays a stack.
const FOCUS_MAX: Offset = 12;

pub(crate) struct Folds {
    /// Where each column begins, and where the last one ends.
    edges: Vec<(Offset, f64)>,
}

/// What a cell or a stack reads: in full, and where that doesn't fit.
pub(crate) fn labels(offsets: &Range<Offset>) -> [String; 2] {
    let (first, last) = (offsets.start, offsets.end - 1);
    let whole = format!("{}–{}", count(first), count(last));
    match last - first {
        0 => [count(first), format!("…{:02}", first % 100)],
        ..100 if first >= 1_000 => [whole, format!("…{:02}–{:02}", first % 100, last % 100)],
        _ => [whole, format!("≤{}", count(last))],
    }
}

/// The width of a column whose full label has this size.
fn width(first: Offset, end: Offset, size: f64) -> f64 {
    let number = |offset: Offset| {
        let digits = offset.max(1).ilog10();
        f64::from(digits + 1) + f64::from(digits / 3) / 2.0
    };
    match end - first {
        1 => COLUMN,
        _ => (STACK + (number(first) + 1.0 + number(end - 1)) * text_width("0", size, false) + 0.1)
            .ceil(),
    }
}

fn total(breaks: &[Offset], size: f64) -> f64 {
    breaks.windows(2).map(|pair| width(pair[0], pair[1], size)).sum()
}

/// The offsets at which stacks must break, the most important first.
fn landmarks(log: &Log) -> Vec<Offset> {
    let mut all = Vec::from_iter(log.high_watermark.iter().map(|own| own.0));
    all.extend(log.focus.iter().flat_map(|own| [own.start, own.end]));
    all.extend(log.rows.iter().flat_map(|row| [row.end, row.former_end]));
    let pointers = log.readers.iter().flat_map(|own| [&own.position, &own.committed]);
    all.extend(pointers.chain([&log.last_stable]).flatten().map(|own| own.0));
    let spans = log.rows.iter().flat_map(|row| &row.spans);
    let spans = spans.filter(|own| {
        matches!(
            own.1,
            State::Lost | State::Newer | State::Alone | State::Deleted | State::Uncommitted
        )
    });
    let brackets = log.brackets.iter().chain(log.readers.iter().flat_map(|own| &own.misread));
    let ranges = spans.map(|own| &own.0).chain(brackets.map(|own| &own.offsets));
    let ranges = ranges.chain(log.numbers.iter().flat_map(|own| own.stretches.iter().take(3)));
    all.extend(ranges.filter(|own| !own.is_empty()).flat_map(|own| [own.start, own.end]));
    all.extend(log.rows.iter().flat_map(|row| &row.epochs).map(|own| own.offsets.start));
    all
}

/// Whether each record has a cell of its own.
fn is_unfolded(log: &Log, room: f64) -> bool {
    !log.is_fast && landmarks(log).iter().all(|offset| *offset <= (room / COLUMN) as Offset)
}

fn breaks(log: &Log, room: f64, tip_cells: Option<Offset>) -> Vec<Offset> {
    let (landmarks, most) = (landmarks(log), (room / COLUMN) as usize);
    let end = landmarks.iter().copied().max().unwrap_or(0);
    if is_unfolded(log, room) {
        return (0..=end).collect();
    }
    let mut all = order::distinct([0, end]);
    for offset in landmarks {
        if let (Err(place @ 1..), true) = (all.binary_search(&offset), all.len() <= most) {
            all.insert(place, offset);
        }
    }
    // Spare room opens the harm, then other changes of state, and then the tip.
    let mut open = |offsets: &mut dyn Iterator<Item = Offset>, size: f64| {
        let more = order::distinct(
            all.iter().copied().chain(offsets.filter(|own| (0..end).contains(own))),
        );
        let fits = total(&more, size) <= room;
        if fits {
            all = more;
        }
        fits
    };
    let spans = log.rows.iter().flat_map(|row| &row.spans).filter(|own| !own.0.is_empty());
    let spans = order::distinct(spans.map(|own| (own.0.end, own.0.start)));
    let running = log.rows.iter().filter(|row| row.spans[0].1 != State::Down);
    let tip = running.map(|row| row.end).max().unwrap_or(0);
    // Long numbers side by side are hard to read, and a harm is opened whole or not at all.
    let cells = tip_cells.unwrap_or(match end {
        ..=100 => most as Offset,
        _ if tip < end => 0,
        _ => 3,
    });
    let is_in_harm =
        |offset| log.focus.as_ref().is_some_and(|own| own.start < offset && offset < own.end);
    let is_open = log.focus.as_ref().is_some_and(|own| {
        own.end - own.start <= FOCUS_MAX && !log.is_fast && open(&mut own.clone(), SMALL)
    });
    if !log.is_fast {
        spans.iter().rev().all(|own| open(&mut [own.0, own.1].into_iter(), SMALL));
        (tip - cells..tip)
            .rev()
            .all(|own| (is_open || !is_in_harm(own)) && open(&mut (own..=own), LARGE));
    }
    all
}

impl Folds {
    /// Without `tip_cells`, the tip gets as many cells as can be read.
    pub(crate) fn new(log: &Log, pane: &Pane, tip_cells: Option<Offset>) -> Folds {
        let (left, room) = (pane.left, pane.right - pane.left);
        // A follower in trouble needs that room for its notes.
        let is_calm = log.rows.iter().all(|row| row.behind.is_none());
        let room =
            room + if is_calm && is_unfolded(log, room + pane.spare) { pane.spare } else { 0.0 };
        let breaks = breaks(log, room, tip_cells);
        let size = if total(&breaks, LARGE) <= room { LARGE } else { SMALL };
        let mut widths: Vec<f64> =
            breaks.windows(2).map(|pair| width(pair[0], pair[1], size)).collect();
        let mut spare = room - total(&breaks, size);
        // Labels shorten and then go: the oldest first, and those of the harm last.
        for (keeps_label, of_harm) in [(true, false), (true, true), (false, false), (false, true)] {
            for (own, pair) in widths.iter_mut().zip(breaks.windows(2)) {
                let is_harm = log.focus.as_ref().is_some_and(|focus| focus.contains(&pair[0]));
                if spare < 0.0 && is_harm == of_harm {
                    let [_, short] = labels(&(pair[0]..pair[1]));
                    let needed =
                        if keeps_label { STACK + text_width(&short, SMALL, false) } else { 0.0 };
                    let less = clamped(needed.ceil(), COLUMN, *own);
                    (spare, *own) = (spare + *own - less, less);
                }
            }
        }
        // Stacks share the rest by their sizes, so the tip stays in its place.
        let folded = (breaks[breaks.len() - 1] - widths.len() as Offset).max(1) as f64;
        let (mut edges, mut x) = (vec![(0, left)], left);
        for (pair, own) in breaks.windows(2).zip(widths) {
            x += own + spare.max(0.0) * (pair[1] - pair[0] - 1) as f64 / folded;
            edges.push((pair[1], x.round()));
        }
        Folds { edges }
    }

    /// Each column's offsets, and its left and right edge.
    pub(crate) fn columns(&self) -> impl Iterator<Item = (Range<Offset>, f64, f64)> {
        self.edges.windows(2).map(|pair| (pair[0].0..pair[1].0, pair[0].1, pair[1].1))
    }

    /// Where an offset begins.
    pub(crate) fn x(&self, offset: Offset) -> f64 {
        let within = self.columns().find(|(own, ..)| offset < own.end);
        let Some((own, left, right)) = within else { return self.edges[self.edges.len() - 1].1 };
        // A part of a stack is still wide enough to be seen.
        let share = (offset - own.start) as f64 / (own.end - own.start) as f64;
        if share > 0.0 { (left + STACK + (right - left - STACK) * share).round() } else { left }
    }
}
