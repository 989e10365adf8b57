//! Consumers and groups in a log: where they are, and what they lag by, skipped and repeated.

use super::records::{bounds, joined, size};
use super::{Bracket, Instant, Log, Note, Rank, Reading, State};
use crate::look::Tone;
use crate::picture::facts::cast::Reader;
use crate::picture::moments::skip_cause;
use crate::program::commits;
use highwater_protocol::{Offset, Time};
use highwater_sim::Series;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::ledger::{Offsets, Repeat};
use highwater_words::count;
use std::ops::Range;

fn ranges(offsets: &Offsets, end: Offset) -> impl Iterator<Item = Range<Offset>> {
    offsets.ranges.iter().map(move |own| own.0.min(end)..own.1.min(end))
}

impl Instant<'_> {
    pub(super) fn add_readers(&self, log: &mut Log) {
        for reader in &self.cast.readers {
            let mut reading = self.reading(reader);
            for (all, state, note) in
                [self.skipped(reader), self.repeated(reader)].into_iter().flatten()
            {
                let Some(offsets) = bounds(&all) else { continue };
                log.paint(&all, state);
                log.look_at(&offsets, note.rank);
                let name =
                    reader.group.map_or(self.names().consumer(reader.members[0].into()), |id| {
                        self.names().group(id.0.into())
                    });
                let named = note.reworded(&|text| self.names().words.says(name, text));
                let note = if self.cast.readers.len() > 1 { named.or(&note.texts) } else { note };
                reading.misread.push(Bracket { offsets, note });
            }
            let member = self.member_at_work(reader);
            let source = self.probe.read_replica(self.consumer_node(member), self.facts.partition);
            if let Some(row) = log.rows.iter_mut().find(|row| Some(row.broker) == source) {
                let text = self.words().reads_here(self.names().consumer(member.into()));
                row.notes.push(Note { rank: Rank::Cause, ..Note::plain(Tone::Reader, text) });
            }
            log.readers.push(reading);
        }
        for (group, offsets) in commits(self.run.history(), self.facts.partition) {
            let offset = offsets.at(self.now.time).filter(|offset| *offset >= 0);
            let committed = offset.map(|offset| self.committed(group, offset));
            log.readers.push(Reading {
                committed,
                lag: offset.and_then(|it| self.lag(it)),
                ..Reading::default()
            });
        }
    }

    fn committed(&self, group: usize, offset: Offset) -> (Offset, Note) {
        // A program chooses its groups' names, and `|` stands between the wordings of a note.
        let name = self.names().group(group).replace('|', "¦");
        (
            self.steady(offset),
            Note::plain(Tone::Reader, self.words().pointer_commit(&name, &count(offset))),
        )
    }

    fn lag(&self, from: Offset) -> Option<Bracket> {
        let offsets = self.steady(from)..self.now.high_watermark?;
        let lag = offsets.end.abs_diff(from);
        let note = Note::new(
            self.rank_of(Kind::Behind, lag),
            Tone::Reader,
            self.words().lag_of(&count(lag)),
        );
        (!offsets.is_empty()).then_some(Bracket { offsets, note })
    }

    fn reading(&self, reader: &Reader) -> Reading {
        let (words, group, member) =
            (self.words(), self.group_now(reader), self.member_at_work(reader));
        let (name, node) = (self.names().consumer(member.into()), self.consumer_node(member));
        // The position is that of whoever worked last. With two at work, it has the group's name.
        let shared = reader.group.filter(|_| self.straggler(reader).is_some());
        let name = shared.map_or(name, |id| self.names().group(id.0.into()));
        let position = match group {
            Some(group) => group.position.filter(|_| group.member.is_some()),
            None => self.now.positions[usize::from(member)].or(self.held_at(reader)),
        };
        let committed = group.and_then(|group| group.committed_offset);
        let trouble = self
            .process_note(self.probe.process(node))
            .or_else(|| self.source_note(reader).filter(|note| note.tone == Tone::Bad));
        let label = |offset: Offset| match &trouble {
            Some(note) => note.reworded(&|text| self.names().words.says(name, text)).or(name),
            None if self.is_out(&reader.outages) => {
                Note::plain(Tone::Reader, words.pointer_waits(name))
            }
            None => Note::plain(Tone::Reader, words.pointer_position(name, &count(offset))),
        };
        // The verdict counts what a group has yet to process. Kafka's tools count from its commit.
        let from = if self.is_about(Kind::Behind) {
            position.or(committed)
        } else {
            committed.or(position)
        };
        let mut lag = from.and_then(|from| self.lag(from));
        if let Some(lag) =
            lag.as_mut().filter(|lag| self.held_at(reader) == Some(lag.offsets.start))
        {
            lag.note.texts = words.held_back(&count(lag.offsets.end - lag.offsets.start));
        }
        Reading {
            members: reader.members.clone(),
            position: position.map(|offset| (self.steady(offset), label(offset))),
            committed: reader
                .group
                .zip(committed)
                .map(|(id, offset)| self.committed(id.0.into(), offset)),
            lag,
            misread: Vec::new(),
        }
    }

    /// A member that was replaced, and still works on the records that it had.
    pub(super) fn straggler(&self, reader: &Reader) -> Option<u16> {
        let is_now = |own: &&Repeat| {
            (own.times.0..own.earlier.1).contains(&self.now.time)
                && own.earlier.0 != own.start.consumer
        };
        let mut members = reader.repeated.iter().filter(is_now).map(|own| own.earlier.0);
        members.find(|own| self.serves(self.consumer_node(*own)))
    }

    fn skipped(&self, reader: &Reader) -> Option<(Vec<Range<Offset>>, State, Note)> {
        let (words, time) = (self.words(), self.now.time);
        if reader.group.is_none() {
            let until = |time| {
                joined(
                    reader.missed.iter().filter(|it| it.0 <= time).map(|it| it.1..it.2).collect(),
                )
            };
            let (past, rank) =
                (until(time), self.rank_of(Kind::Missed, size(&until(self.run.now()))));
            let note = Note::new(rank, Tone::Reader, words.never_read(&count(size(&past))));
            return Some((past, State::Skipped, note));
        }
        let past = reader.skipped.iter().filter(|skip| skip.time <= time);
        let cause = skip_cause(words, past.clone().next_back()?.cause);
        let all: Vec<_> = past.flat_map(|skip| ranges(&skip.offsets, Offset::MAX)).collect();
        let rank =
            self.rank_of(Kind::Skipped, reader.skipped.iter().map(|it| it.offsets.count()).sum());
        let note = Note::new(
            rank,
            crate::harm::tone(Kind::Skipped),
            words.skipped_here(&count(size(&all)), cause),
        );
        Some((joined(all), State::Skipped, note))
    }

    fn repeated(&self, reader: &Reader) -> Option<(Vec<Range<Offset>>, State, Note)> {
        let last = reader.repeated.iter().rfind(|own| own.times.0 <= self.now.time)?;
        let [before, after] =
            [last.earlier.0, last.start.consumer].map(|it| self.names().consumer(it.into()));
        let (words, all) = (self.words(), self.repeated_so_far(reader));
        let (figure, all) = (size(&all), joined(all));
        let text = match figure == size(&all) {
            true if before != after && reader.repeated.len() == 1 => {
                format!(
                    "{}|{}",
                    words.twice_by(&count(figure), before, after),
                    words.twice(&count(figure))
                )
            }
            true => words.twice(&count(figure)),
            false => words.again(&count(figure)),
        };
        let rank =
            self.rank_of(Kind::Repeated, reader.repeated.iter().map(|it| it.offsets.count()).sum());
        Some((all, State::Repeated, Note::new(rank, Tone::Reader, text)))
    }

    /// The offsets that a group has processed again, as often as it has.
    pub(super) fn repeated_so_far(&self, reader: &Reader) -> Vec<Range<Offset>> {
        let time = self.now.time;
        let reached = |repeat: &Repeat| {
            let group = self.run.history().groups.get(usize::from(reader.group?.0))?;
            let own: &Series = &group.partition(repeat.offsets.partition)?.position;
            // A member that was replaced may be further than its successor.
            let first = own.count_until(repeat.times.0).saturating_sub(1);
            let points = own.range(first..own.count_until(time)).map(|point| point.1);
            if repeat.earlier.1 <= time {
                return points.max();
            }
            // While both are at work, records are repeated only as far as the slower one has come.
            let before = own.at(Time(repeat.start.time.0.saturating_sub(1)))?;
            let mut furthest = before;
            points
                .map(|point| {
                    furthest = furthest.max(point);
                    if point < furthest { point } else { before }
                })
                .max()
        };
        let begun = reader.repeated.iter().filter(|repeat| repeat.times.0 <= time);
        let end = |repeat: &Repeat| {
            if time >= repeat.times.1 { Offset::MAX } else { reached(repeat).unwrap_or(0) }
        };
        begun.flat_map(|repeat| ranges(&repeat.offsets, end(repeat))).collect()
    }
}
