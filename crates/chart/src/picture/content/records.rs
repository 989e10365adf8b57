//! Records that stand out in a log: lost, in one log only, written twice, or out of order.

use super::{Bracket, Instant, Log, Note, Numbers, Rank, Row, State};
use crate::claims::{OfHarm, OfLog, OfReplica};
use crate::look::Tone;
use crate::picture::facts::copies::Written;
use crate::picture::parts::Part;
use crate::picture::rendered::Party;
use crate::picture::trips::{self, Trip};
use crate::terms::Term;
use highwater_protocol::{NodeId, Offset, order};
use highwater_sim::ledger::TransactionFate;
use highwater_sim::ledger::harms::Kind;
use std::ops::Range;

/// Of many ranges with one state, only so many of the latest are marked.
pub(super) const RANGES_MAX: usize = 24;

/// Ascending, with those that touch as one.
pub(super) fn joined(mut all: Vec<Range<Offset>>) -> Vec<Range<Offset>> {
    all.retain(|own| !own.is_empty());
    order::sort_by_key(&mut all, |own| own.start);
    all.dedup_by(|next, kept| {
        let touches = next.start <= kept.end;
        kept.end = if touches { kept.end.max(next.end) } else { kept.end };
        touches
    });
    all
}

fn without(all: &[Range<Offset>], gone: &Range<Offset>) -> Vec<Range<Offset>> {
    let around = |own: &Range<Offset>| {
        [own.start..own.end.min(gone.start), own.start.max(gone.end)..own.end]
    };
    joined(all.iter().flat_map(around).collect())
}

/// The first offset at which `holds` is true, if it stays so from there on.
pub(super) fn first(mut offsets: Range<Offset>, holds: &dyn Fn(Offset) -> bool) -> Offset {
    while !offsets.is_empty() {
        let middle = offsets.start + (offsets.end - offsets.start) / 2;
        offsets = if holds(middle) { offsets.start..middle } else { middle + 1..offsets.end };
    }
    offsets.start
}

pub(super) fn size(all: &[Range<Offset>]) -> u64 {
    all.iter().map(|own| own.end.abs_diff(own.start)).sum()
}

/// From the first of some ascending ranges to the last.
pub(super) fn bounds(all: &[Range<Offset>]) -> Option<Range<Offset>> {
    Some(all.first()?.start..all.last()?.end)
}

impl Row {
    pub(super) fn paint(&mut self, ranges: &[Range<Offset>], state: State) {
        let deleted =
            self.spans.iter().find(|span| span.1 == State::Deleted).map_or(0, |span| span.0.end);
        let (latest, end) = (&ranges[ranges.len().saturating_sub(RANGES_MAX)..], self.end);
        self.spans
            .extend(latest.iter().map(|own| (own.start.max(deleted)..own.end.min(end), state)));
    }
}

impl Log {
    /// Marks records in the logs that have what the leader has.
    pub(super) fn paint(&mut self, ranges: &[Range<Offset>], state: State) {
        for row in self.rows.iter_mut().filter(|row| row.leads || row.is_in_isr) {
            row.paint(ranges, state);
        }
    }

    /// The verdict's harm takes the focus from any other.
    pub(super) fn look_at(&mut self, offsets: &Range<Offset>, rank: Rank) {
        if self.focus.is_none() || rank == Rank::Point {
            self.focus = Some(offsets.clone());
        }
    }
}

impl Instant<'_> {
    pub(super) fn mark_losses(&self, log: &mut Log, trips: &[Trip]) {
        let within = Some(self.facts.partition);
        let all = self.lost(within);
        let in_the_end = self.facts.losses.count_at(self.run, self.run.now(), &|_, _| true);
        let (rank, mut is_named) = (self.rank_of(Kind::Lost, in_the_end), false);
        for row in &mut log.rows {
            self.mark_alone(row, trips);
            self.mark_divergence(row, &mut log.focus);
            let lost = &self.lost_in(row.broker);
            let Some(offsets) = bounds(lost) else { continue };
            row.paint(lost, State::Lost);
            if !is_named {
                log.focus = Some(offsets);
            }
            let note = match size(lost) {
                records if records == all && !is_named => {
                    // "So far" would give away that more follow.
                    let is_all = records >= in_the_end || self.flow.is_presented;
                    self.note(rank, Tone::Bad, OfHarm::Lost { within, records, is_all })
                }
                own => self.note(Rank::Harm, Tone::Bad, OfReplica::HasLost(own).of(row.broker)),
            };
            is_named |= size(lost) == all;
            row.notes.push(note.of(Part::Lost));
        }
    }

    /// Committed records stay blue, also where the ISR is one replica. Those with a copy under way
    /// stay pale.
    fn mark_alone(&self, row: &mut Row, trips: &[Trip]) {
        let all = self.alone_in(row);
        let Some(offsets) = bounds(&all) else { return };
        let is_copy = |it: &&Trip| {
            (it.kind, it.from) == (trips::Kind::Copy, Party::Broker(row.broker))
                && matches!(it.to, Party::Broker(follower) if self.serves(follower))
        };
        let carried = joined(trips.iter().filter(is_copy).map(|it| it.offsets.clone()).collect());
        let alone = without(&all, &bounds(&carried).unwrap_or_default());
        let value =
            OfReplica::Unreplicated { alone: size(&alone), sent: size(&all) - size(&alone) };
        let tone = if alone.is_empty() { Tone::Accent } else { Tone::Warn };
        let note = self.note(Rank::Harm, tone, value.of(row.broker)).of(Part::Lost);
        if Some(offsets.end) > self.now.high_watermark {
            row.paint(&alone, State::Alone);
            row.alone = Some(Bracket { offsets, note });
        } else {
            row.notes
                .push(Note { rank: if row.leads { Rank::Cost } else { Rank::Detail }, ..note });
        }
    }

    fn end_of(&self, id: NodeId) -> Offset {
        self.now
            .replicas
            .iter()
            .find(|own| own.broker == id)
            .and_then(|own| own.log_end_offset)
            .unwrap_or(0)
    }

    /// The lost records that a log still has.
    pub(super) fn lost_in(&self, id: NodeId) -> Vec<Range<Offset>> {
        let (time, end) = (self.now.time, self.end_of(id));
        let hidden = self
            .facts
            .decided
            .0
            .iter()
            .filter(|it| it.fate == TransactionFate::Hidden && it.stable <= time);
        let all = self
            .facts
            .losses
            .held_by(id, time)
            .into_iter()
            .chain(hidden.map(|it| it.offsets.clone()));
        joined(all.map(|own| own.start..own.end.min(end)).collect())
    }

    /// The acknowledged records that only this log has, and that aren't lost yet.
    fn alone_in(&self, row: &Row) -> Vec<Range<Offset>> {
        let kept = |id| self.lost_in(id).first().map_or(self.end_of(id), |first| first.start);
        let others = self.now.replicas.iter().filter(|other| other.broker != row.broker);
        // Lost records in another log are copies all the same, if this log has them too.
        let record = |id, offset| self.probe.record(id, self.facts.partition, offset);
        let shared = |id| match record(id, kept(id)) == record(row.broker, kept(id)) {
            true => self.end_of(id),
            false => kept(id),
        };
        let copied = others.clone().map(|other| shared(other.broker)).max();
        let (log, history) =
            (self.probe.log(row.broker, self.facts.partition), self.history().replica(row.broker));
        let (Some(copied), Some(log), Some(history)) = (copied, log, history) else {
            return Vec::new();
        };
        // Records that are copied before a reader could see them would only flicker.
        let seen = history.log_end_offset.at(self.ago(self.motion.glimpse())).unwrap_or(0);
        let end = kept(row.broker).min(seen).min(row.end);
        let committed = history.high_watermark.at(self.now.time).unwrap_or(0);
        let batches =
            log.since(copied.max(log.start())).take_while(|batch| batch.base_offset < end);
        // Logs that have diverged can agree again later.
        let is_in = |id, offset| {
            offset < self.end_of(id) && record(id, offset) == record(row.broker, offset)
        };
        let all = batches
            .filter(|batch| !others.clone().any(|other| is_in(other.broker, batch.base_offset)))
            .flat_map(|batch| self.facts.copies.acknowledged(batch, committed, self.now.time));
        let all = joined(all.map(|own| own.start..own.end.min(end)).collect());
        let agreed = others.flat_map(|other| {
            let (id, end) = (other.broker, self.end_of(other.broker));
            let shared = all.iter().map(move |own| own.start..own.end.min(end));
            shared.map(move |own| first(own.clone(), &|offset| is_in(id, offset))..own.end)
        });
        joined(agreed.collect()).iter().fold(all, |left, agreed| without(&left, agreed))
    }

    /// Marks where a follower has other records than the leader, and will keep them.
    fn mark_divergence(&self, row: &mut Row, focus: &mut Option<Range<Offset>>) {
        let Some(leader) = self.now.leader.filter(|_| !row.leads) else { return };
        let record = |id, offset| self.probe.record(id, self.facts.partition, offset);
        let differ = self.facts.diverged.iter().filter(|(pair, offsets)| {
            let both = record(leader, offsets.start).zip(record(row.broker, offsets.start));
            pair.contains(&leader)
                && pair.contains(&row.broker)
                && both.is_some_and(|(one, other)| one != other)
        });
        let differ = joined(differ.map(|own| own.1.clone()).collect());
        if let Some(offsets) = bounds(&differ) {
            row.paint(&differ, State::Wrong);
            let value = OfReplica::Differs(offsets.start).of(row.broker);
            row.notes.push(self.note(Rank::Harm, Tone::Bad, value).of(Part::Lost));
            *focus = Some(offsets);
        }
    }

    /// Marks duplicates and records out of order, with their producer's numbers.
    pub(super) fn mark_copies(&self, log: &mut Log) {
        let odd = &self.facts.copies.odd;
        let past = &odd[..odd.partition_point(|own| own.since <= self.now.time)];
        for (kind, state) in
            [(Kind::Duplicated, State::Duplicate), (Kind::Reordered, State::OutOfOrder)]
        {
            let is_duplicate = kind == Kind::Duplicated;
            let ranges = |all: &[Written]| {
                joined(
                    all.iter()
                        .filter(|own| own.is_duplicate == is_duplicate)
                        .map(|own| own.offsets.clone())
                        .collect(),
                )
            };
            let own = ranges(past);
            let Some(offsets) = bounds(&own) else { continue };
            let (figure, rank) = (size(&own), self.rank_of(kind, size(&ranges(odd))));
            let value =
                if is_duplicate { OfLog::Duplicates(figure) } else { OfLog::OutOfOrder(figure) };
            // What came before is the first try, or what overtook them.
            let last = &own[own.len() - 1];
            let before = past.iter().find(|it| it.offsets.start == last.start && it.is_duplicate);
            let start = before.map_or(last.start - 1, |it| it.first_try).clamp(0, last.start);
            log.paint(&own, state);
            log.look_at(&(start..last.end), rank);
            log.brackets.push(Bracket { offsets, note: self.note(rank, Tone::Warn, value) });
            let tries = past.iter().filter(|it| it.is_duplicate && is_duplicate);
            let tries = joined(
                tries
                    .map(|it| it.first_try..it.first_try + it.offsets.end - it.offsets.start)
                    .collect(),
            );
            if let [offsets] = &tries[..] {
                log.brackets.push(Bracket {
                    offsets: offsets.clone(),
                    note: self.figure(Tone::Muted, OfLog::FirstTry(offsets.start)),
                });
            }
        }
        log.numbers =
            past.last().zip(log.focus.as_ref()).and_then(|(last, near)| self.numbers(last, near));
    }

    fn numbers(&self, odd: &Written, near: &Range<Offset>) -> Option<Numbers> {
        let log = self.probe.log(self.now.leader?, self.facts.partition)?;
        let producer = odd.source.0;
        let batches =
            log.since((near.start - RANGES_MAX as Offset).max(log.start())).take(3 * RANGES_MAX);
        let runs = batches.filter(|own| {
            own.producer == producer && own.kind == highwater_protocol::BatchKind::Data
        });
        let name = self.names().producer(self.run.producer_index(producer)?);
        let runs: Vec<_> =
            runs.map(|own| (own.base_offset..own.next_offset(), own.first_value)).collect();
        let stretches = joined(runs.iter().map(|own| own.0.clone()).collect());
        Some(Numbers {
            name: Note::name(Term::Retry, Tone::Muted, self.words().numbers_of_wordings(name)),
            runs,
            stretches,
        })
    }

    /// Marks the records whose producers gave up, and which the log has all the same.
    pub(super) fn mark_failures(&self, log: &mut Log) {
        let past = self.facts.copies.failed.iter().filter(|own| own.0 <= self.now.time);
        let all = joined(past.map(|own| own.1.clone()).collect());
        let end = log.rows.iter().find(|row| row.leads).map_or(0, |row| row.end);
        if let Some(offsets) = bounds(&all).filter(|own| own.end <= end) {
            let rank = self.rank_of(Kind::Failed, size(&all));
            let note = self.note(rank, Tone::Warn, OfLog::FailedButKept(size(&all)));
            log.look_at(&offsets, note.rank);
            log.brackets.push(Bracket { offsets, note });
        }
    }
}
