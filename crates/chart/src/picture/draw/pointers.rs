//! What stands above and below a log: the high watermark, the harm, brackets and consumers.

use super::cells::GAP;
use super::labels::{Line, Side};
use super::pane::Placed;
use super::{Canvas, around};
use crate::look::{LINE, Tone};
use crate::picture::content::{Bracket, Note, Rank, Reading};
use crate::picture::sketch::{Layer, Pen, class, path};
use crate::svg::Num;
use crate::terms::Term;
use highwater_protocol::Offset;
use highwater_sim::ledger::harms::Kind;
use highwater_words::count;

/// Half the width of a pointer, with its outline.
const POINTER: f64 = 8.0;

impl Placed<'_> {
    /// The middle of the gap before an offset.
    fn before(&self, offset: Offset) -> f64 {
        self.folds.x(offset) - GAP / 2.0
    }

    pub(super) fn extent(&self, bracket: &Bracket) -> (f64, f64) {
        (self.folds.x(bracket.offsets.start), self.folds.x(bracket.offsets.end) - GAP)
    }
}

impl Canvas<'_> {
    /// Signs take their places first, and then the labels by their importance.
    pub(super) fn labels(&mut self, placed: &Placed) {
        let Placed { instant, pane, log, .. } = placed;
        let (line, readers) = (|y| Line::of(pane, y), log.readers.iter().zip(&pane.readers));
        for (reading, lines) in readers.clone() {
            self.pointers(placed, reading, line(lines.pointers));
        }
        self.marks(placed);
        let mut above: Vec<&Bracket> = log.brackets.iter().collect();
        for (reading, lines) in readers {
            for own in &reading.misread {
                match lines.misread {
                    Some(y) => self.span(&own.note, line(y), placed.extent(own)),
                    None => above.push(own),
                }
            }
            self.pointer_names(placed, reading, line(lines.pointers));
            if let Some(lag) = &reading.lag {
                let (from, to) = placed.extent(lag);
                let from = from + if lines.lag == lines.pointers { POINTER } else { -GAP / 2.0 };
                let to = to - if lines.lag == pane.marks { GAP } else { 0.0 };
                self.span(&lag.note, line(lines.lag), (from, to));
            }
        }
        let (first, rest): (Vec<_>, Vec<_>) =
            above.into_iter().partition(|own| own.note.rank == Rank::Point);
        first.into_iter().for_each(|own| _ = self.bracket(placed, own));
        // Beside a loss, an outage would look like the price of the fix. The charts have both.
        let is_price = self.is_beside_loss && placed.instant.is_about(Kind::Writes);
        if let Some(harm) = log.harm.as_ref().filter(|_| self.point.is_none() && !is_price) {
            self.harm(
                harm,
                &[pane.heading.unwrap_or(pane.above), pane.above, pane.marks].map(line),
                0.0,
            );
        }
        self.replaced(placed);
        self.epochs(placed);
        rest.into_iter().for_each(|own| _ = self.bracket(placed, own));
        self.numbers(placed);
        let pointers = log.readers.iter().flat_map(|own| [&own.position, &own.committed]).flatten();
        let brackets = log
            .readers
            .iter()
            .flat_map(|own| own.lag.iter().chain(&own.misread))
            .chain(&log.brackets)
            .chain(log.replaced.iter().map(|own| &own.bracket));
        let all =
            log.harm.iter().chain(pointers.map(|own| &own.1)).chain(brackets.map(|own| &own.note));
        let all: Vec<&str> = all.map(Note::longest).collect();
        if !all.is_empty() {
            self.say(instant, instant.words().in_the_log, &all, &[]);
        }
    }

    /// The lines of the high watermark and the last stable offset, with their names attached.
    fn marks(&mut self, placed: &Placed) {
        let Placed { instant, pane, log, .. } = placed;
        let (line, top) = (Line::of(pane, pane.marks), pane.top(placed.first_marked()) + 3.0);
        let is_shared = pane.readers.first().is_some_and(|own| own.pointers == pane.marks);
        let stable = Line::of(pane, pane.stable);
        for (mark, own) in [(&log.high_watermark, line), (&log.last_stable, stable)] {
            let Some((offset, note)) = mark else { continue };
            let (x, class) = (placed.before(*offset), format!("f-mark {}", class(note.tone)));
            let end = Num(own.y + if is_shared { 0.0 } else { 3.0 });
            self.add(Layer::Lines, path(&class, (x, top), &format!("V{end}")));
            [own, stable].into_iter().for_each(|line| self.take(line, x - GAP, x + GAP));
        }
        if let Some((offset, note)) = &log.high_watermark {
            let is_right = is_shared || instant.now.last_stable_offset.is_some();
            let first = if is_right { Side::Right } else { Side::Left };
            let sides: [&[Side]; 3] = [&[first], &[Side::Left, Side::Right], &[Side::Near]];
            let sides = &sides[usize::from(!is_right && pane.heading.is_none())..];
            // Newer records need the room at its left.
            let shortened = log
                .replaced
                .as_ref()
                .map(|_| Note { wordings: note.wordings[1..].to_vec().into(), ..*note });
            let x = placed.before(*offset);
            _ = shortened.as_ref().is_some_and(|short| self.label(short, line, x, &[Side::Right]))
                || sides
                    .iter()
                    .any(|sides| self.label(shortened.as_ref().unwrap_or(note), line, x, sides));
            self.drawing.said.push(instant.words().committed_said(&count(*offset)));
        }
        if let Some((offset, note)) = &log.last_stable {
            self.label(note, stable, placed.before(*offset), &[Side::Left, Side::Right]);
            self.drawing.said.push(instant.words().stable_said(&count(*offset)));
        }
    }

    fn pointers(&mut self, placed: &Placed, reading: &Reading, line: Line) {
        let both = [
            (&reading.committed, Layer::Signs, "f-hollow"),
            (&reading.position, Layer::Texts, "f-solid"),
        ];
        for (pointer, layer, look) in both {
            let Some((offset, _)) = pointer else { continue };
            let x = placed.before(*offset);
            self.add(
                layer,
                path(&format!("f-pointer {look} f-group"), (x, line.y - 10.0), "l6 11h-12z"),
            );
            self.take(line, x - POINTER, x + POINTER);
        }
    }

    fn pointer_names(&mut self, placed: &Placed, reading: &Reading, line: Line) {
        let x = |pointer: &(Offset, Note)| placed.before(pointer.0);
        match (&reading.committed, &reading.position) {
            (Some(committed), Some(position)) if committed.0 == position.0 => {
                let words = placed.instant.names().words;
                let both = match placed.log.readers.len() {
                    1 => position.1.reworded(&|text| placed.instant.words().pointer_both(text)),
                    _ => committed
                        .1
                        .reworded(&|text| words.listed(text, position.1.wordings.shortest())),
                };
                self.label(
                    &Note { term: Term::CommittedOffset, ..both.or(position.1.wordings.clone()) },
                    line,
                    x(position),
                    &[Side::Left, Side::Right],
                );
            }
            (Some(committed), Some(position)) => {
                self.label(&position.1, line, x(position), &[Side::Right, Side::Left]);
                self.label(&committed.1, line, x(committed), &[Side::Left, Side::Right]);
            }
            (Some(only), None) | (None, Some(only)) => {
                // The lag is at its right.
                [Side::Left, Side::Right]
                    .into_iter()
                    .any(|side| self.label(&only.1, line, x(only), &[side]));
            }
            (None, None) => {}
        }
    }

    /// A bracket over some records, if its note has room.
    pub(super) fn bracket(&mut self, placed: &Placed, bracket: &Bracket) -> bool {
        let (pane, (from, to)) = (placed.pane, placed.extent(bracket));
        let fits = pane.above < pane.band.y
            && self.label(
                &bracket.note,
                Line::of(pane, pane.above),
                from.midpoint(to),
                &[Side::Over],
            );
        if fits {
            self.stroke(
                bracket.note.tone,
                (from, pane.band.y + 1.0),
                &format!("v-4H{}v4", Num(to)),
            );
        }
        fits
    }

    /// The producer's own numbers, below the cells.
    fn numbers(&mut self, Placed { pane, log, folds, .. }: &Placed) {
        let Some((numbers, y)) = log.numbers.as_ref().zip(pane.numbers) else { return };
        let number = |offset: Offset| {
            let (run, first) = numbers.runs.iter().find(|own| own.0.contains(&offset))?;
            Some(first + offset.abs_diff(run.start))
        };
        let mut leftmost = None;
        for (offsets, left, right) in folds.columns() {
            let Some((first, last)) = number(offsets.start).zip(number(offsets.end - 1)) else {
                continue;
            };
            let text = match offsets.end - offsets.start {
                1 => vec![format!("#{first}"), format!("…{:02}", first % 100)],
                size if first + size.unsigned_abs() == last + 1 => vec![format!("#{first}–{last}")],
                _ => continue,
            };
            let is_odd = log.focus.as_ref().is_some_and(|focus| focus.contains(&offsets.start));
            let pen = Pen {
                bold: is_odd,
                ..Pen::new(class(if is_odd { Tone::Warn } else { Tone::Muted })).about(Term::Retry)
            };
            let written =
                self.centred(pen, &text, around(left - GAP / 2.0, y - 4.0, right - left, LINE));
            leftmost = leftmost.or(written.map(|_| left));
        }
        if leftmost.is_some() {
            self.label(&numbers.name, Line::of(pane, y), pane.left + GAP, &[Side::Left]);
        }
    }
}
