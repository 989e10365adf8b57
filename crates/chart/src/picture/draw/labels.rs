//! Writing notes. Each has a place or a line that the layout has reserved, and gets its longest
//! wording that fits there. One that doesn't fit is left out.

use super::{Canvas, around, middle};
use crate::look::{CHIP, LARGE, LINE, SMALL, Tone};
use crate::picture::content::{Note, Rank};
use crate::picture::layout::Pane;
use crate::picture::sketch::{Layer, Pen, class, path, rounded};
use crate::shapes::{Anchor, Rect};
use crate::svg::Num;

/// The room for a countdown's pie.
const PIE: f64 = 16.0;
/// Kept free on each side of a label in a line.
const SPACE: f64 = 8.0;

/// A baseline for labels.
#[derive(Clone, Copy)]
pub(super) struct Line {
    pub y: f64,
    pub from: f64,
    pub to: f64,
}

impl Line {
    pub(crate) fn of(pane: &Pane, y: f64) -> Line {
        Line { y, from: pane.area.x, to: pane.area.right() }
    }

    pub(crate) fn within(rect: Rect) -> Line {
        Line { y: middle(rect) + 4.0, from: rect.x, to: rect.right() }
    }
}

/// Where a label stands, seen from what it names.
#[derive(Clone, Copy)]
pub(super) enum Side {
    Left,
    Right,
    /// Centred on it, as far as the line's other labels allow.
    Over,
    /// Wherever the line has room, as near as can be.
    Near,
}

pub(super) fn pen(note: &Note) -> Pen<'static> {
    let size = if note.rank == Rank::Point { LARGE } else { SMALL };
    Pen { size, bold: note.tone != Tone::Muted, ..Pen::new(class(note.tone)).about(note.term) }
}

/// A note's wordings with their widths.
fn wordings(note: &Note) -> impl Iterator<Item = (&str, f64)> {
    let pie = if note.left.is_some() { PIE } else { 0.0 };
    note.wordings
        .iter()
        .filter(|text| !text.is_empty())
        .map(move |text| (&**text, (pen(note).width(text) + pie).ceil()))
}

pub(super) fn fit(note: &Note, room: f64) -> Option<(&str, f64)> {
    wordings(note).find(|(_, width)| *width <= room)
}

/// The longest wording that fits on so many lines. A countdown stays on one.
pub(super) fn wrapped(note: &Note, room: f64, lines: usize) -> Option<Vec<&str>> {
    let mut wordings = note.wordings.iter().filter(|_| note.left.is_none());
    wordings.find_map(|text| pen(note).wrap(text, room, lines))
}

impl Canvas<'_> {
    /// Writes a wording of a note from `x` on.
    pub(super) fn write(
        &mut self,
        note: &Note,
        (text, width): (&str, f64),
        (mut x, y): (f64, f64),
    ) {
        if note.rank == Rank::Point {
            self.point = Some(around(x, y - 5.0, width, CHIP));
        }
        if let Some(left) = note.left {
            // A circle of half the radius, with a stroke as wide as the radius, is a pie.
            let (tone, dash) = (class(note.tone), (left * 19.0).ceil());
            self.add(
                Layer::Texts,
                rounded(&format!("f-hollow {tone}"), around(x, y - 4.0, 12.0, 12.0), 6.0),
            );
            let outline =
                format!("a3 3 0 0 1 0 6a3 3 0 0 1 0-6\" stroke-dasharray=\"{} 19", Num(dash));
            self.add(Layer::Pies, path(&format!("f-pie {tone}"), (x + 6.0, y - 7.0), &outline));
            x += PIE;
        }
        self.put(pen(note), (x, y), text);
    }

    /// Writes a text, and lets a page explain it by the pen's term.
    pub(super) fn put(&mut self, pen: Pen, (x, y): (f64, f64), text: &str) {
        let width = pen.width(text);
        let before = match pen.anchor {
            Anchor::Start => 0.0,
            Anchor::Middle => width / 2.0,
            Anchor::End => width,
        };
        let place = around(x - before - 3.0, y - 4.0, width + 6.0, LINE);
        self.drawing.scene.terms.extend(pen.term.map(|term| (term, place)));
        self.add(Layer::Texts, pen.write((x, y), text));
    }

    /// Returns the width, if it fits.
    pub(super) fn note(&mut self, note: &Note, at: (f64, f64), room: f64) -> Option<f64> {
        let wording = fit(note, room)?;
        self.write(note, wording, at);
        Some(wording.1)
    }

    /// The first of some wordings that fits, in another pen than a note's.
    pub(super) fn text(
        &mut self,
        pen: Pen,
        texts: &[String],
        at: (f64, f64),
        room: f64,
    ) -> Option<f64> {
        let text = texts.iter().find(|text| !text.is_empty() && pen.width(text) <= room)?;
        self.put(pen, at, text);
        Some(pen.width(text))
    }

    /// A name: large if that fits, or else small.
    pub(super) fn name(&mut self, note: &Note, at: (f64, f64), room: f64) -> Option<f64> {
        let pen = Pen::new(class(note.tone)).about(note.term);
        note.wordings.chunks(1).find_map(|text| {
            [LARGE, SMALL].into_iter().find_map(|size| self.text(pen.bold(size), text, at, room))
        })
    }

    pub(super) fn centred(&mut self, pen: Pen, texts: &[String], rect: Rect) -> Option<f64> {
        let at =
            (rect.x + rect.width / 2.0, middle(rect) + if pen.size > SMALL { 5.0 } else { 4.0 });
        self.text(pen.anchored(Anchor::Middle), texts, at, rect.width - 3.0)
    }

    pub(super) fn take(&mut self, line: Line, from: f64, to: f64) {
        self.taken.push((line.y, from, to));
    }

    /// The stretches of a line that nothing has taken.
    fn free(&self, line: Line) -> Vec<(f64, f64)> {
        let mut all = vec![(line.from, line.to)];
        for (_, from, to) in self.taken.iter().filter(|own| own.0 == line.y) {
            let parts =
                all.iter().flat_map(|own| [(own.0, own.1.min(*from)), (own.0.max(*to), own.1)]);
            all = parts.filter(|own| own.0 < own.1).collect();
        }
        all
    }

    /// Writes a note beside `x`, on the first side with room for its longest possible wording.
    pub(super) fn label(&mut self, note: &Note, line: Line, x: f64, sides: &[Side]) -> bool {
        const BESIDE: f64 = 10.0;
        let free = self.free(line);
        let place = |side: Side, width: f64| {
            let wide = free.iter().filter(|own| own.1 - own.0 >= width);
            let wanted = match side {
                Side::Left => x - BESIDE - width,
                Side::Right => x + BESIDE,
                Side::Over | Side::Near => (x - width / 2.0).round(),
            };
            let nearest = wide
                .map(|own| wanted.min(own.1 - width).max(own.0))
                .min_by_key(|left| (left - wanted).abs() as u32);
            nearest.filter(|left| match side {
                Side::Left | Side::Right => *left == wanted,
                Side::Over => (left - wanted).abs() <= width / 2.0 + SPACE,
                Side::Near => true,
            })
        };
        let found = wordings(note)
            .find_map(|own| Some((own, sides.iter().find_map(|side| place(*side, own.1))?)));
        let Some((wording, left)) = found else { return false };
        self.write(note, wording, (left, line.y));
        self.take(line, left - SPACE, left + wording.1 + SPACE);
        true
    }

    /// Names the verdict's harm in the first of some lines with room: large, or else small.
    pub(super) fn harm(&mut self, note: &Note, lines: &[Line], x: f64) {
        let strip = self.layout.cards.lines.last().map(|(_, rect)| Line::within(*rect));
        for text in note.wordings.iter() {
            for rank in [Rank::Point, Rank::Harm] {
                let note = Note { rank, ..Note::name(note.term, note.tone, &**text) };
                if lines.iter().chain(&strip).any(|line| self.label(&note, *line, x, &[Side::Near]))
                {
                    return;
                }
            }
        }
    }

    /// A measure from one place to another with its note in it. Returns `false` if that doesn't
    /// fit.
    pub(super) fn measure(&mut self, note: &Note, (from, to): (f64, f64), y: f64) -> bool {
        let Some(wording) = fit(note, to - from - 14.0) else { return false };
        let left = ((from + to - wording.1) / 2.0).round();
        let [before, gap, end] = [left - 4.0, wording.1 + 8.0, to].map(Num);
        self.stroke(note.tone, (from, y - 8.0), &format!("v8m0-4H{before}m{gap} 0H{end}m0-4v8"));
        self.write(note, wording, (left, y));
        true
    }

    /// The same in a line of labels, where a note that doesn't fit stands beside the measure.
    pub(super) fn span(&mut self, note: &Note, line: Line, (from, to): (f64, f64)) {
        if to < from + 4.0 || !self.free(line).iter().any(|own| own.0 <= from && to <= own.1) {
            return;
        }
        self.take(line, from, to);
        let is_whole = wordings(note).next().is_some_and(|own| own.1 <= to - from - 14.0);
        let is_beside = !is_whole
            && (self.label(note, line, to - 4.0, &[Side::Right])
                || self.label(note, line, from + 4.0, &[Side::Left]));
        if is_beside || !self.measure(note, (from, to), line.y) {
            self.stroke(note.tone, (from, line.y - 8.0), &format!("v8m0-4H{}m0-4v8", Num(to)));
        }
    }

    pub(super) fn stroke(&mut self, tone: Tone, at: (f64, f64), outline: &str) {
        self.add(Layer::Signs, path(&format!("f-sign {}", class(tone)), at, outline));
    }
}
