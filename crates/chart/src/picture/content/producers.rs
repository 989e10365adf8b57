//! The cards of the producers.

use super::waits::WAIT;
use super::{Card, Instant, Note, Rank, seconds};
use crate::look::Tone;
use crate::picture::facts::cast::Writer;
use crate::picture::parts::Part;
use crate::picture::rendered::Node;
use crate::scale::length_label;

use highwater_protocol::{Acks, Micros};
use highwater_sim::Series;
use highwater_words::count;

impl Instant<'_> {
    pub(super) fn producer(&self, writer: &Writer) -> Card {
        let (node, name) =
            (Node::Producer(writer.producer), self.names().producer(writer.producer.into()));
        let mut notes = self.producer_notes(writer);
        let refusal =
            writer.refusals.iter().find(|it| (it.during.0..it.during.1).contains(&self.now.time));
        notes.extend(refusal.map(|it| {
            Note::new(Rank::Cause, Tone::Bad, self.words().refused_with(it.error.name()))
                .of(Part::Acks)
        }));
        Card { node: Some(node), title: self.title(node).or(name), members: Vec::new(), notes }
    }

    fn producer_notes(&self, writer: &Writer) -> Vec<Note> {
        let (words, index) = (self.words(), usize::from(writer.producer));
        let (spec, now) = (&self.run.schedule().producers[index], self.now.producers[index]);
        let node = self.run.producer_node(index);
        let mut notes: Vec<Note> =
            self.process_note(self.probe.process(node)).into_iter().collect();
        let elsewhere = writer.elsewhere.map(|it| words.writes_to(&self.names().partition(it)));
        notes.extend(elsewhere.map(|text| Note::new(Rank::Cause, Tone::Muted, text)));
        // Weaker acknowledgements are often the cause.
        let rank = if spec.config.acks == Acks::All { Rank::Figure } else { Rank::Cause };
        let acks =
            || Note::new(rank, Tone::Muted, format!("acks={}", spec.config.acks)).of(Part::Acks);
        notes.push(self.transaction_note(index).unwrap_or_else(acks));
        let acknowledged = words.acknowledged(&count(now.acknowledged));
        notes.push(Note::new(Rank::Figure, Tone::Muted, acknowledged).of(Part::Acks));
        if let Some(here) = self.probe.keys_in(node, writer.partition) {
            notes.push(Note::new(
                Rank::Detail,
                Tone::Muted,
                words.keys(
                    &count(here),
                    &count(spec.config.keys),
                    &self.names().partition(writer.partition),
                ),
            ));
        }
        if let Some(member) = spec.config.input {
            notes.push(Note::new(
                Rank::Cost,
                Tone::Muted,
                words.output_of(self.names().consumer(member.into())),
            ));
        }
        if let Some((_, late, before)) =
            self.facts.copies.overtaken[index].filter(|own| own.0 <= self.now.time)
        {
            notes.push(Note::new(
                Rank::Detail,
                Tone::Warn,
                words.written_after(&count(late), &count(before)),
            ));
        }
        if !self.facts.copies.odd.is_empty() {
            notes.push(match spec.config.enable_idempotence {
                true => Note::new(Rank::Cost, Tone::Muted, words.idempotent),
                false => Note::new(Rank::Cause, Tone::Ink, words.not_idempotent),
            });
        }
        let lost = self.flow.losses.count_at(self.run, self.now.time, &|own, _| own == index);
        if lost > 0
            && (self.facts.cast.writers.iter().filter(|own| own.elsewhere.is_none()).count() > 1
                || self.cast.program.is_some())
        {
            notes.push(Note::new(Rank::Harm, Tone::Bad, words.lost(&count(lost))));
        }
        notes.extend(self.unacknowledged_notes(index));
        notes.extend(self.latency_note(index));
        // That holds for the figures above, and not for the outage.
        if writer.is_shared {
            notes.push(Note::new(Rank::Detail, Tone::Muted, words.all_partitions));
        }
        notes.extend(self.outage_note(&writer.outages, &|time| words.no_writes(time)));
        notes.extend(self.wait_note(node, Rank::Cause));
        let link = self.leader_of(writer.partition).filter(|_| writer.elsewhere.is_none());
        let link = link.map(|leader| self.probe.link(node, leader));
        notes.extend(link.and_then(|link| self.link_note(link, words.the_leader)));
        notes
    }

    /// The records of a producer that wait, and those that have failed.
    fn unacknowledged_notes(&self, index: usize) -> impl Iterator<Item = Note> {
        let (words, now, mut notes) = (self.words(), self.now.producers[index], Vec::new());
        let answered = now.acknowledged + now.refused;
        let wait = self.wait(&self.run.history().producers[index].produced, answered);
        if wait >= WAIT {
            let waiting = count(now.produced - answered);
            let wait = length_label(Micros(wait.0 / 100_000 * 100_000));
            notes.push(Note::new(Rank::Cost, Tone::Warn, words.waiting_for(&waiting, &wait)));
        }
        if now.refused > 0 {
            notes.push(Note::new(Rank::Cost, Tone::Bad, words.failed(&count(now.refused))));
        }
        notes.into_iter().map(|note| note.of(Part::Acks))
    }

    /// How long the last acknowledged record took, while no other one waits.
    fn latency_note(&self, index: usize) -> Option<Note> {
        let now = self.now.producers[index];
        if !self.shows(Part::Latency) || now.acknowledged != now.produced {
            return None;
        }
        let own = &self.run.history().producers[index];
        let last =
            |series: &Series| Some(series.get(series.count_until(self.now.time).checked_sub(1)?).0);
        let took = last(&own.acknowledged)?.since(last(&own.produced)?);
        let time = match took.0 / 100_000 {
            0 => length_label(took),
            tenths => seconds(tenths),
        };
        let note = Note::new(Rank::Timer, Tone::Ink, self.words().took(&time));
        Some(note.of(Part::Latency)).filter(|_| now.acknowledged > 0)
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
