//! The labels within a plot. A gap's is at its top or foot, and a mark's on one of its sides. The
//! scale keeps the top free for the verdict's harm; others are left out if their places are taken.

use super::plot::Points;
use crate::account::Records;
use crate::charts::model::{Gap, Marks};
use crate::frame::Frame;
use crate::look::{LINE, Tone};
use crate::shapes::{Anchor, Class, Rect, Shape};
use crate::words::says;

/// Around a label's text, and from there to what it is about.
const PAD: f64 = 3.0;

pub(super) struct Labels {
    pub plot: Rect,
    pub lines: Vec<Points>,
    marks: Vec<Rect>,
    pub taken: Vec<Rect>,
}

fn crosses(line: &[(f64, f64)], rect: &Rect) -> bool {
    line.windows(2).any(|pair| {
        let ((ax, ay), (bx, by)) = (pair[0], pair[1]);
        rect.overlaps(&Rect::from_edges(ax.min(bx), ay.min(by), ax.max(bx), ay.max(by)))
    })
}

fn text_class(marks: &Marks) -> Class {
    match (marks.tone, marks.is_point) {
        (Tone::Bad, true) => Class::LostLabel,
        (Tone::Bad, false) => Class::FailedLabel,
        (Tone::Reader, true) => Class::RepeatedLabel,
        (Tone::Reader, false) => Class::GroupName,
        (Tone::Warn, true) => Class::HarmLabel,
        (Tone::Warn, false) => Class::WarningLabel,
        (Tone::Ink, _) => Class::CureLabel,
        _ => Class::CutLabel,
    }
}

impl Labels {
    pub(crate) fn new(plot: Rect) -> Labels {
        Labels { plot, lines: Vec::new(), marks: Vec::new(), taken: Vec::new() }
    }

    /// A label's box, moved into the plot sideways.
    fn at(&self, x: f64, y: f64, width: f64) -> Rect {
        Rect { x: x.min(self.plot.right() - width - 1.0).max(self.plot.x), y, width, height: LINE }
    }

    pub(crate) fn is_free(&self, place: &Rect) -> bool {
        self.plot.contains(place)
            && !self.taken.iter().chain(&self.marks).any(|it| it.overlaps(place))
            && !self.lines.iter().any(|line| crosses(line, place))
    }

    /// The longest text that has a free one among the `places` for its width.
    fn choose<'t>(
        &self,
        texts: &'t [String],
        class: Class,
        places: &dyn Fn(f64) -> Vec<Rect>,
    ) -> Option<(&'t String, Rect)> {
        texts.iter().find_map(|text| {
            let mut places = places(class.width_of(text) + 2.0 * PAD).into_iter();
            Some((text, places.find(|it| self.is_free(it))?))
        })
    }

    fn write(&mut self, frame: &mut Frame, class: Class, text: &str, place: Rect) {
        frame.text(class, place.x + place.width / 2.0, place.y + 12.5, Anchor::Middle, text);
        self.taken.push(place);
    }

    /// Only the first gap's label may be wider than the gap. Returns whether it has one.
    pub(crate) fn of_gap(&mut self, frame: &mut Frame, gap: &Gap, is_first: bool) -> bool {
        let own = frame.stretch(self.plot, gap.span, 0.0);
        let class = if gap.is_point && is_first { Class::HarmLabel } else { Class::WarningLabel };
        let places = |width: f64| {
            let mut starts = vec![own.x + (own.width - width) / 2.0, own.x, own.right() - width];
            starts.retain(|_| is_first || width <= own.width);
            let rows = [own.y + 2.0, own.bottom() - LINE - 2.0].into_iter();
            Vec::from_iter(
                rows.flat_map(|y| starts.iter().map(move |x| (*x, y)))
                    .map(|(x, y)| self.at(x, y, width)),
            )
        };
        let Some((text, place)) = self.choose(&gap.texts, class, &places) else { return false };
        frame.noted(
            Class::OutageMark,
            Shape::Rect(place),
            frame.during(&gap.texts[0], gap.span.0, gap.span.1),
        );
        self.write(frame, class, text, place);
        true
    }

    /// Labels the largest of some marks, which take the `boxes`. Returns their tooltip, unless
    /// there is no room for them.
    pub(crate) fn of_marks(
        &mut self,
        frame: &mut Frame,
        marks: &Marks,
        (records, own): (&Records, Rect),
        boxes: &[Rect],
    ) -> Option<String> {
        if boxes.iter().any(|it| self.taken.iter().any(|label| label.overlaps(it))) {
            return None;
        }
        let (class, before, mut texts) = (text_class(marks), self.marks.len(), marks.texts.clone());
        self.marks.extend(boxes);
        if boxes.len() > 1 && texts.len() == 1 {
            texts.insert(0, frame.words.mark_in_all(&marks.texts[0]));
        }
        let places = |width: f64| {
            let (end, middle) =
                (own.right() - width - LINE / 2.0, own.y + (own.height - LINE) / 2.0);
            let (after, below) = (own.right() + PAD, own.bottom() + PAD);
            let mut sides = [
                (end, own.y - LINE - 2.0),
                (after, middle),
                (own.x - width - PAD, middle),
                (own.x, below),
                (end, below),
                (end + PAD, self.plot.y + 1.0),
            ];
            if own.height > own.width {
                sides[..3].rotate_left(1);
            }
            Vec::from_iter(sides.map(|(x, y)| self.at(x, y, width)))
        };
        let Some((text, place)) = self.choose(&texts, class, &places) else {
            self.marks.truncate(before);
            return None;
        };
        if own.y - place.bottom() > LINE / 2.0 {
            let x = own.right() - PAD;
            let stem = vec![(x, place.bottom()), (x, own.y)];
            if !self.taken.iter().any(|label| crosses(&stem, label)) {
                frame.picture.push(Class::Stem, Shape::Line(stem.clone()));
                self.lines.push(stem);
            }
        }
        let note = says(frame.words, frame.time_text(records.until), &texts[0]);
        if !boxes.is_empty() {
            frame.noted(marks.classes.1, Shape::Rect(place), note.clone());
        }
        self.write(frame, class, text, place);
        Some(note)
    }

    /// Names a follower's line near its end, within its span. Returns whether there is room.
    pub(crate) fn of_stray(&mut self, frame: &mut Frame, names: &[String], line: &Points) -> bool {
        let x = line[line.len() - 1].0 - 2.0 * PAD;
        let Some((_, y)) = line.iter().rfind(|point| point.0 <= x).copied() else { return false };
        self.lines.push(line.clone());
        let places = |width: f64| {
            let rows = [y + 2.0, y - LINE - 2.0].into_iter().filter(|_| line[0].0 <= x - width);
            Vec::from_iter(rows.map(|y| self.at(x - width, y, width)))
        };
        let is_clear = !self.taken.iter().any(|label| crosses(line, label));
        let found = self.choose(names, Class::CutLabel, &places).filter(|_| is_clear);
        match found {
            Some((text, place)) => self.write(frame, Class::CutLabel, text, place),
            None => _ = self.lines.pop(),
        }
        found.is_some()
    }

    /// Says beside a step down of the high watermark why it fell.
    pub(crate) fn of_fall(&mut self, frame: &mut Frame, texts: &[String], step: Rect) {
        let places = |width: f64| {
            let (before, after) = (step.x - width - 1.0, step.right() + 1.0);
            let (above, below) = (step.y - LINE - 2.0, step.bottom() + 2.0);
            let sides = [
                (after, below),
                (before, below),
                (after, step.y),
                (before, step.bottom() - LINE),
                (before, above),
                (after, above),
            ];
            Vec::from_iter(sides.map(|(x, y)| self.at(x, y, width)))
        };
        // The line often rises again at once, and the loss has its label there too.
        let further = |width: f64| {
            let rows = (0..12).map(|up| step.bottom() - LINE - 6.0 * f64::from(up));
            let starts = [step.right() + LINE, step.x - width - 1.0, step.right() + 3.0 * LINE];
            Vec::from_iter(rows.flat_map(|y| starts.map(|x| self.at(x, y, width))))
        };
        let found = self.choose(texts, Class::Caption, &places);
        if let Some((text, place)) = found.or_else(|| self.choose(texts, Class::Caption, &further))
        {
            self.write(frame, Class::Caption, text, place);
        }
    }

    /// Names signs on one of their sides.
    pub(crate) fn of_points(&mut self, frame: &mut Frame, points: &[((f64, f64), Class, String)]) {
        self.marks.extend(
            points.iter().map(|((x, y), ..)| Rect::from_edges(x - 4.0, y - 4.0, x + 4.0, y + 4.0)),
        );
        for ((x, y), class, text) in points {
            let places = |width: f64| {
                let (level, middle) = (y - LINE / 2.0, x - width / 2.0);
                let sides = [
                    (x + 5.0, level),
                    (x - 5.0 - width, level),
                    (middle, y + 6.0),
                    (middle, y - LINE - 6.0),
                ];
                Vec::from_iter(sides.map(|(x, y)| self.at(x, y, width)))
            };
            if let Some((text, place)) = self.choose(std::slice::from_ref(text), *class, &places) {
                self.write(frame, *class, text, place);
            }
        }
    }
}
