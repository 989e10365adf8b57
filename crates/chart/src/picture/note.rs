//! Short remarks in a box: figures, causes, and timers that run out.

use super::draw::Drawer;
use super::pace::SECOND;
use super::parts::Part;
use super::sketch::{Layer, Pen, path};
use crate::scale::length_label;
use crate::scene::{Anchor, Rect};
use crate::svg::Num;
use highwater_protocol::{Micros, Time};
use highwater_sim::ledger::{Interval, clipped};
use highwater_sim::probe::{Countdown, LinkState};
use highwater_words::count;

/// A link with less latency than this is not worth a note.
const SLOW_LINK: Micros = Micros::from_millis(10);

/// What a note is about, the most urgent first. Where room is short, the last ones are left out.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Rank {
    Harm,
    Timer,
    Cause,
    Cost,
    Figure,
    Detail,
}

#[derive(Clone, Debug)]
pub(super) struct Note {
    pub rank: Rank,
    part: Part,
    class: &'static str,
    /// Its wordings with `|` between them, the longest first.
    texts: String,
}

impl Note {
    pub fn new(rank: Rank, class: &'static str, texts: impl Into<String>) -> Note {
        Note { rank, part: Part::Details, class, texts: texts.into() }
    }

    /// The same, for a picture that has this part.
    pub fn of(self, part: Part) -> Note {
        Note { part, ..self }
    }

    fn pen(&self) -> Pen<'static> {
        Pen { size: 11.5, bold: self.rank <= Rank::Timer, ..Pen::new(self.class) }
    }

    pub fn longest(&self) -> &str {
        self.texts.split('|').next().unwrap_or_default()
    }

    fn shortest(&self) -> &str {
        self.texts.rsplit('|').next().unwrap_or_default()
    }

    /// The room that it needs at least.
    pub fn least_width(&self) -> f64 {
        self.pen().least_width(self.shortest())
    }

    /// The longest wording that fits.
    fn within(&self, room: f64) -> &str {
        let fits = |text: &&str| self.pen().least_width(text) <= room;
        self.texts.split('|').find(fits).unwrap_or(self.shortest())
    }
}

impl Drawer<'_> {
    pub(super) fn shows(&self, part: Part) -> bool {
        self.flow.parts.has(part)
    }

    /// The notes about the parts that the picture has.
    pub(super) fn chosen(&self, notes: impl IntoIterator<Item = Note>) -> Vec<Note> {
        notes.into_iter().filter(|note| self.shows(note.part)).collect()
    }

    pub(super) fn note(&mut self, note: &Note, at: (f64, f64), room: f64) {
        self.sketch.text(note.pen(), at, room, note.within(room));
    }

    /// Writes notes on one line from `right` to `left`, as many as fit. Returns where they begin.
    pub(super) fn notes_in_line(
        &mut self,
        notes: &[Note],
        (left, right): (f64, f64),
        y: f64,
    ) -> f64 {
        const BETWEEN: f64 = 8.0;
        let (mut shown, mut spare) = (Vec::new(), right - left + BETWEEN);
        for note in notes.iter().filter(|note| self.shows(note.part)) {
            if note.least_width() + BETWEEN <= spare {
                spare -= note.least_width() + BETWEEN;
                shown.push(note);
            }
        }
        let mut x = right;
        for note in shown {
            let (pen, most) = (note.pen().anchored(Anchor::End), note.least_width() + spare);
            let text = note.within(most);
            let room = pen.width(text).min(most);
            self.sketch.text(pen, (x, y), room, text);
            spare -= room - note.least_width();
            x -= room + BETWEEN;
        }
        x
    }

    /// A line along the lower edge of a box, which gets shorter as a timer runs out. Returns the
    /// time that is left in words, if any is.
    pub(super) fn fuse(&mut self, rect: Rect, timer: Countdown) -> Option<String> {
        let left = timer.end().since(self.now.time.min(timer.end()));
        let length = (rect.width - 16.0) * left.0 as f64 / timer.length.0.max(1) as f64;
        let line = path("f-fuse", (rect.x + 8.0, rect.bottom()), &format!("h{:.0}", Num(length)));
        self.sketch.add(Layer::Signs, line);
        let tenths = left.0.div_ceil(SECOND / 10);
        (tenths > 0).then(|| seconds(tenths))
    }

    /// How long a client has been out, or was in all. `ongoing` words the former.
    pub(super) fn outage_note(
        &self,
        outages: &[Interval],
        ongoing: impl Fn(&str) -> String,
    ) -> Option<Note> {
        let (words, time) = (self.flow.words(), self.now.time);
        let past: Vec<Interval> = clipped(outages, (Time::ZERO, time)).collect();
        let length = |(from, to): &Interval| to.since(*from).0;
        let last = past.last()?;
        if last.1 == time {
            let unit = if length(last) < 100_000 { 1_000 } else { 100_000 };
            let text = ongoing(&length_label(Micros(length(last) / unit * unit)));
            return Some(Note::new(Rank::Harm, "f-warn", text));
        }
        let all = length_label(Micros(past.iter().map(length).sum()));
        Some(Note::new(Rank::Cost, "f-warn", words.outages(&count(past.len()), &all)))
    }

    /// What is wrong with the link to a node of this `name`.
    pub(super) fn link_note(&self, link: LinkState, name: &str) -> Option<Note> {
        let words = self.flow.words();
        let note = match self.slowness(link) {
            _ if link.is_cut => Note::new(Rank::Cause, "f-bad", words.cut_off(name)),
            speed => Note::new(Rank::Cause, "f-warn", words.slow_link(name, &speed?)),
        };
        Some(note.of(Part::Roles))
    }

    /// The latency or the bandwidth of a slow link. Authors slow the whole network down so that
    /// readers can follow a message, so among chosen parts only a link that is slower still counts.
    pub(super) fn slowness(&self, link: LinkState) -> Option<String> {
        let usual = &self.run.schedule().environment;
        let is_usual = (link.latency, link.bandwidth) == (usual.latency, usual.bandwidth);
        slowness(link).filter(|_| self.shows(Part::Details) || !is_usual)
    }
}

/// Tenths of a second as `0.8 s` or `3.0 s`. The decimal stays, so a running figure doesn't jump.
pub(super) fn seconds(tenths: u64) -> String {
    format!("{}.{} s", tenths / 10, tenths % 10)
}

fn slowness(link: LinkState) -> Option<String> {
    match link.bandwidth {
        _ if link.latency >= SLOW_LINK => Some(length_label(link.latency)),
        Some(bytes @ ..10_000) => Some(format!("{} B/s", count(bytes))),
        Some(bytes @ ..10_000_000) => Some(format!("{} kB/s", count(bytes / 1_000))),
        bytes => bytes.map(|bytes| format!("{} MB/s", count(bytes / 1_000_000))),
    }
}
