//! The verdict's harm, and the outages of clients.

use super::records::{bounds, joined};
use super::{Bracket, Instant, Log, Note, Rank, State};
use crate::claims::{OfHarm, Tense};
use crate::look::Tone;
use crate::picture::parts::Part;
use highwater_protocol::{Micros, PartitionId, Time};
use highwater_sim::ledger::harms::Kind;
use highwater_sim::ledger::{Interval, clipped};
use highwater_sim::waits::Waiter;

impl Instant<'_> {
    /// The harm in one partition or in all, once it has begun.
    pub(crate) fn harm(&self, only: Option<PartitionId>) -> Option<Note> {
        let (point, time) = (self.flow.point.as_ref()?, self.now.time);
        let kind = point.harm.kind;
        let verdict = |tense| {
            let clients = point.stopped_producers(only, self.names());
            let amount = point.amount(only, None);
            let value = OfHarm::Verdict { kind, within: only, amount, clients, tense };
            self.note(Rank::Point, crate::harm::tone(kind), value)
        };
        if kind == Kind::Lost {
            let records = Some(self.lost(only)).filter(|it| *it > 0 && self.shows(Part::Lost))?;
            // Once a partition's share is complete, the label has the verdict's sum too.
            if records < point.parts(only).map(|own| own.0.amount).sum() {
                let value = OfHarm::Lost { within: only, records, is_all: false };
                return Some(self.note(Rank::Point, Tone::Bad, value));
            }
            let mut logs = self.now.replicas.iter().map(|own| self.lost_in(own.broker));
            let is_gone = only.is_some() && logs.all(|lost| lost.is_empty());
            return Some(verdict(if is_gone { Tense::Over } else { Tense::Plain }));
        }
        point.since(only).filter(|since| *since <= time && self.shows(Part::Details))?;
        let mut parts = point.parts(only).map(|own| own.0);
        let mut failures = self.now.producers.iter().zip(&self.run.history().producers);
        Some(verdict(match kind {
            _ if kind.is_time() && !parts.any(|it| (it.when.0..=it.when.1).contains(&time)) => {
                let is_last = point.parts(only).all(|(part, _)| part.when.1 <= time);
                if is_last { Tense::Over } else { Tense::ByTheEnd }
            }
            Kind::Failed if failures.any(|(now, all)| now.refused < all.refused.highest()) => {
                Tense::ByTheEnd
            }
            Kind::Failed => Tense::Plain,
            _ if !kind.is_time() && point.parts(only).any(|(_, onset)| onset > time) => {
                Tense::ByTheEnd
            }
            _ => Tense::Plain,
        }))
    }

    pub(crate) fn is_about(&self, kind: Kind) -> bool {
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
    pub(crate) fn lost(&self, only: Option<PartitionId>) -> u64 {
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

    /// How long a client has been out in a partition, or was in all. The charts have these
    /// figures, so the picture keeps them for its tooltips.
    pub(super) fn outage_note(
        &self,
        waiter: Waiter,
        id: PartitionId,
        outages: &[Interval],
    ) -> Option<Note> {
        let past: Vec<Interval> = clipped(outages, (Time::ZERO, self.now.time)).collect();
        let length = |(from, to): &Interval| to.since(*from).0;
        let last = past.last()?;
        let value = if last.1 == self.now.time {
            let unit = if length(last) < 100_000 { 1_000 } else { 100_000 };
            OfHarm::OutFor(waiter, id, Micros(length(last) / unit * unit))
        } else {
            OfHarm::Outages(waiter, id, past.len(), Micros(past.iter().map(length).sum()))
        };
        Some(self.note(Rank::Detail, Tone::Warn, value))
    }
}
