//! The cards of the producers.

use super::waits::WAIT;
use super::{Card, Instant, Note, Rank};
use crate::claims::{OfProducer, Peer};
use crate::look::Tone;
use crate::picture::facts::cast::Writer;
use crate::picture::parts::Part;
use crate::picture::rendered::Node;
use crate::terms::Term;
use highwater_protocol::{Acks, Micros};
use highwater_sim::Series;
use highwater_sim::schedule::Client;
use highwater_sim::waits::Waiter;

impl Instant<'_> {
    pub(super) fn producer(&self, writer: &Writer) -> Card {
        let (node, name) =
            (Node::Producer(writer.producer), self.names().producer(writer.producer.into()));
        let mut notes = self.producer_notes(writer);
        notes.extend(self.error_note(writer).map(|note| note.of(Part::Acks)));
        Card { node: Some(node), title: self.title(node).or(name), members: Vec::new(), notes }
    }

    /// The error that a broker is answering with, or else that of the last failed write.
    fn error_note(&self, writer: &Writer) -> Option<Note> {
        let (index, time) = (usize::from(writer.producer), self.now.time);
        let refusal = writer.refusals.iter().find(|it| (it.during.0..it.during.1).contains(&time));
        let (rank, value) = match refusal {
            Some(refusal) => (Rank::Harm, OfProducer::Refused(refusal.error)),
            None => (
                Rank::Cause,
                OfProducer::LastError(writer.errors.iter().rfind(|it| it.0 <= time)?.1),
            ),
        };
        Some(self.note(rank, Tone::Bad, value.of(index)))
    }

    fn producer_notes(&self, writer: &Writer) -> Vec<Note> {
        let (index, partition) = (usize::from(writer.producer), writer.partition);
        let note = |rank, tone, value: OfProducer| self.note(rank, tone, value.of(index));
        let (config, node) =
            (&self.run.schedule().producers[index].config, self.run.producer_node(index));
        let mut notes = Vec::from_iter(self.rack_note(Client::Producer(writer.producer)));
        notes.extend(self.process_note(node));
        notes.extend(
            writer.elsewhere.map(|it| note(Rank::Cause, Tone::Muted, OfProducer::WritesTo(it))),
        );
        // Weaker acknowledgements are often the cause.
        let rank = if config.acks == Acks::All { Rank::Figure } else { Rank::Cause };
        let acks = || note(rank, Tone::Muted, OfProducer::Acks(config.acks)).of(Part::Acks);
        notes.push(self.transaction_note(index).unwrap_or_else(acks));
        let acknowledged = OfProducer::Acknowledged(self.now.producers[index].acknowledged);
        notes.push(note(Rank::Figure, Tone::Muted, acknowledged).of(Part::Acks));
        if let Some(here) = self.probe.keys_in(node, partition) {
            let keys = OfProducer::Keys { partition, here, all: config.keys.into() };
            notes.push(note(Rank::Detail, Tone::Muted, keys));
        }
        notes
            .extend(config.input.map(|it| note(Rank::Cost, Tone::Muted, OfProducer::OutputOf(it))));
        let overtaken = self.facts.copies.overtaken[index].filter(|own| own.0 <= self.now.time);
        if let Some((_, late, before)) = overtaken {
            notes.push(note(Rank::Detail, Tone::Warn, OfProducer::WrittenAfter(late, before)));
        }
        if !self.facts.copies.odd.is_empty() {
            notes.push(match config.enable_idempotence {
                true => note(Rank::Cost, Tone::Muted, OfProducer::Idempotent(true)),
                false => note(Rank::Cause, Tone::Ink, OfProducer::Idempotent(false)),
            });
        }
        let lost = self.flow.losses.count_at(self.run, self.now.time, &|own, _| own == index);
        let here = self.facts.cast.writers.iter().filter(|own| own.elsewhere.is_none());
        if lost > 0 && (here.count() > 1 || self.cast.program.is_some()) {
            notes.push(note(Rank::Harm, Tone::Bad, OfProducer::Lost(lost)));
        }
        notes.extend(self.unacknowledged_notes(index));
        notes.extend(self.latency_note(index));
        // That holds for the figures above, and not for the outage.
        if writer.is_shared {
            notes.push(self.all_partitions(Rank::Detail));
        }
        notes.extend(self.outage_note(
            Waiter::Producer(writer.producer),
            partition,
            &writer.outages,
        ));
        notes.extend(self.wait_note(node, Rank::Cause));
        let leader = self.leader_of(partition).filter(|_| writer.elsewhere.is_none());
        notes.extend(leader.and_then(|leader| self.link_note(node, Peer::Leader(leader))));
        notes
    }

    pub(super) fn all_partitions(&self, rank: Rank) -> Note {
        Note {
            rank,
            ..Note::name(Term::Partition, Tone::Muted, self.words().all_partitions)
                .of(Part::Details)
        }
    }

    /// The records of a producer that wait, and those that have failed.
    fn unacknowledged_notes(&self, index: usize) -> impl Iterator<Item = Note> {
        let (now, mut notes) = (self.now.producers[index], Vec::new());
        let answered = now.acknowledged + now.refused;
        let wait = self.wait(&self.run.history().producers[index].produced, answered);
        if wait >= WAIT {
            let waiting = OfProducer::Waiting(now.produced - answered, wait);
            notes.push(self.note(Rank::Cost, Tone::Warn, waiting.of(index)));
        }
        if now.refused > 0 {
            notes.push(self.note(Rank::Cost, Tone::Bad, OfProducer::Failed(now.refused).of(index)));
        }
        notes.into_iter().map(|note| note.of(Part::Acks))
    }

    /// How long the last acknowledged record took, while no other one waits.
    fn latency_note(&self, index: usize) -> Option<Note> {
        let now = self.now.producers[index];
        if !self.shows(Part::Latency) || now.acknowledged != now.produced || now.produced == 0 {
            return None;
        }
        let own = &self.run.history().producers[index];
        let last =
            |series: &Series| Some(series.get(series.count_until(self.now.time).checked_sub(1)?).0);
        let took = last(&own.acknowledged)?.since(last(&own.produced)?);
        Some(self.note(Rank::Timer, Tone::Ink, OfProducer::Took(took).of(index)).of(Part::Latency))
    }

    /// How long ago the producer had more records than have an answer now. The oldest record
    /// without one has waited at least so long.
    fn wait(&self, produced: &Series, answered: i64) -> Micros {
        let (mut low, mut high) = (0, produced.count_until(self.now.time));
        let past = high;
        while low < high {
            let middle = low.midpoint(high);
            (low, high) =
                if produced.get(middle).1 > answered { (low, middle) } else { (middle + 1, high) };
        }
        if low < past { self.now.time.since(produced.get(low).0) } else { Micros::ZERO }
    }
}
