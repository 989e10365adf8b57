//! The verdict's harm, and the outages of clients.

use super::records::{bounds, joined};
use super::{Bracket, Instant, Log, Note, Rank, State};
use crate::look::Tone;
use crate::picture::parts::Part;
use crate::scale::length_label;
use highwater_protocol::{Micros, PartitionId, Time};
use highwater_sim::ledger::harms::Kind;
use highwater_sim::ledger::{Interval, clipped};
use highwater_words::count;

impl Instant<'_> {
    /// The harm in one partition or in all, once it has begun.
    pub fn harm(&self, only: Option<PartitionId>) -> Option<Note> {
        let (point, time) = (self.flow.point.as_ref()?, self.now.time);
        if point.harm.kind == Kind::Lost {
            let lost = self.lost(only);
            // Once a partition's share is complete, the label has the verdict's sum too.
            let is_complete = lost == point.parts(only).map(|own| own.0.amount).sum::<u64>();
            let label = point.label(only, self.flow.lang).filter(|_| is_complete);
            let text =
                label.map_or_else(|| self.words().lost(&count(lost)), |own| own.texts.join("|"));
            let text =
                if is_complete { text } else { format!("{}|{text}", self.words().so_far(&text)) };
            let note = Note::new(Rank::Point, Tone::Bad, text);
            return (lost > 0 && self.shows(Part::Lost)).then_some(note);
        }
        let label = point.label(only, self.flow.lang).filter(|label| label.since <= time)?;
        // A figure alone says nothing away from the time axis.
        let is_worded = |text: &String| {
            !point.harm.kind.is_time()
                || text.len() > 10
                || !text.starts_with(|c: char| c.is_ascii_digit())
        };
        let worded: Vec<String> = label.texts.into_iter().filter(is_worded).collect();
        let note = Note::new(Rank::Point, label.tone, worded.join("|"));
        let mut parts = point.parts(only).map(|own| own.0);
        let is_over =
            point.harm.kind.is_time() && !parts.any(|it| (it.when.0..=it.when.1).contains(&time));
        let failures = self.now.producers.iter().zip(&self.run.history().producers);
        let grows = match point.harm.kind {
            Kind::Failed => {
                failures.into_iter().any(|(now, all)| now.refused < all.refused.highest())
            }
            kind => !kind.is_time() && point.parts(only).any(|(_, onset)| onset > time),
        };
        self.shows(Part::Details).then(|| match () {
            _ if is_over => note.reworded(&|text| self.words().over(text)).or(&note.texts),
            _ if grows => note.reworded(&|text| self.words().by_the_end(text)).or(&note.texts),
            _ => note,
        })
    }

    pub fn is_about(&self, kind: Kind) -> bool {
        self.flow.point.as_ref().is_some_and(|point| point.harm.kind == kind)
    }

    /// Marks the inputs that a group's output lacks, or has twice.
    pub(super) fn mark_output(&self, log: &mut Log) -> Option<()> {
        let point = self.flow.point.as_ref().filter(|point| point.harm.kind.is_of_output())?;
        let past = point.parts(Some(self.facts.partition)).filter(|own| own.1 <= self.now.time);
        let all =
            joined(past.filter_map(|(part, _)| part.offsets).map(|own| own.0..own.1).collect());
        let (offsets, note) = (bounds(&all)?, log.harm.clone()?);
        log.paint(
            &all,
            if self.is_about(Kind::Unwritten) { State::Wrong } else { State::Repeated },
        );
        log.look_at(&offsets, Rank::Point);
        log.brackets.push(Bracket { offsets, note });
        Some(())
    }

    /// How many records are lost so far.
    pub fn lost(&self, only: Option<PartitionId>) -> u64 {
        self.flow
            .losses
            .count_at(self.run, self.now.time, &|_, id| only.is_none_or(|own| own == id))
    }

    /// The rank of a note that counts records with this harm, up to `all` by the end of the run. It
    /// stands for the verdict's harm if it counts all of that.
    pub(super) fn rank_of(&self, kind: Kind, all: u64) -> Rank {
        let harm = self.flow.point.as_ref().map(|point| (point.harm.kind, point.harm.amount()));
        if harm == Some((kind, all)) { Rank::Point } else { Rank::Harm }
    }

    /// Whether the instant is in one of a client's outages.
    pub(super) fn is_out(&self, outages: &[Interval]) -> bool {
        let time = self.now.time;
        outages.iter().any(|(from, to)| *from < time && (time < *to || *to == self.run.now()))
    }

    /// How long a client has been out, or was in all. `ongoing` words the former. The charts have
    /// these figures, so the picture keeps them for its tooltips.
    pub(super) fn outage_note(
        &self,
        outages: &[Interval],
        ongoing: &dyn Fn(&str) -> String,
    ) -> Option<Note> {
        let past: Vec<Interval> = clipped(outages, (Time::ZERO, self.now.time)).collect();
        let length = |(from, to): &Interval| to.since(*from).0;
        let last = past.last()?;
        let text = if last.1 == self.now.time {
            let unit = if length(last) < 100_000 { 1_000 } else { 100_000 };
            ongoing(&length_label(Micros(length(last) / unit * unit)))
        } else {
            let all = length_label(Micros(past.iter().map(length).sum()));
            self.words().outages(&count(past.len()), &all)
        };
        Some(Note::new(Rank::Detail, Tone::Warn, text))
    }
}
