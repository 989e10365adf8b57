//! What each consumer group did with the records: skipped them, processed them again, or processed
//! some that no longer exist.
//!
//! A record is known here by its offset and its leader epoch. After a truncation, the same offset
//! can be another record.

use super::locations::Locations;
use super::outages::{Outages, clipped};
use super::pieces::Piece;
use super::readings::{Move, Pass, Reading, Readings, Start};
use super::{OutputLedger, Sources, Span, merged, reads};
use super::{ReadWaits, Supply};
use crate::outcome::GroupOutcome;
use crate::recording::value_runs::ValueRuns;
use crate::world::World;
use crate::world::layout::Layout;
use highwater_protocol::config::AutoOffsetReset;
use highwater_protocol::group::GroupId;
use highwater_protocol::transaction::Decision;
use highwater_protocol::{LeaderEpoch, NodeId, Offset, PartitionId, RecordBatch, Time, order};

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct GroupLedger {
    /// How often a record was processed, counting repeats.
    pub processed: u64,
    /// In order of time, like `repeated`.
    pub skipped: Vec<Skip>,
    pub repeated: Vec<Repeat>,
    /// What was processed, and is in no replica that can still become leader.
    pub gone: Vec<Offsets>,
    /// When there were acknowledged or committed records to process, and no member processed any.
    pub outages: Outages,
    pub waits: ReadWaits,
    /// Records that were first processed after a later one: where, when, and how many.
    pub reordered: Vec<(PartitionId, Span, u64)>,
    /// If a member writes what it has processed to a topic.
    pub output: Option<OutputLedger>,
}

/// Records of one partition.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Offsets {
    pub partition: PartitionId,
    /// The first offset of each range, and the one after its last; ascending, and never empty.
    pub ranges: Vec<(Offset, Offset)>,
}

/// Records that the group went past without processing them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Skip {
    pub offsets: Offsets,
    pub cause: SkipCause,
    /// When it went past them, and the last time before that at which a member's position was set.
    pub time: Time,
    pub start: Move,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum SkipCause {
    /// The group had passed other records at these offsets, and didn't notice the truncation.
    Replaced,
    /// Retention had deleted the records at its position.
    Retention,
    /// There was no committed offset, so a member started at the end of the log.
    NoCommit,
    /// Their offset was committed before they were processed.
    CommittedEarly,
}

/// Records that were processed again after a member's position was set.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Repeat {
    pub offsets: Offsets,
    pub start: Move,
    /// The consumer that had processed the first of them, by its index, and when it was last at
    /// work there.
    pub earlier: (u16, Time),
    /// From when the member began on them until the last of them had been processed twice.
    pub times: Span,
}

impl Offsets {
    pub fn count(&self) -> u64 {
        self.ranges.iter().map(|(first, end)| end.abs_diff(*first)).sum()
    }

    /// The first offset, and the one after the last.
    pub fn bounds(&self) -> (Offset, Offset) {
        (self.ranges[0].0, self.ranges[self.ranges.len() - 1].1)
    }

    /// `None` if there are no records.
    pub(super) fn of(partition: PartitionId, records: &ValueRuns) -> Option<Offsets> {
        let mut offsets = ValueRuns::default();
        records.to_runs().iter().for_each(|(key, count)| offsets.insert(key % EPOCH, *count));
        let range = |(first, count): (u64, u64)| (first as Offset, (first + count) as Offset);
        let ranges: Vec<_> = offsets.to_runs().into_iter().map(range).collect();
        (!ranges.is_empty()).then_some(Offsets { partition, ranges })
    }
}

impl GroupLedger {
    pub fn sums(&self) -> GroupOutcome {
        let count = |all: &[Offsets]| all.iter().map(Offsets::count).sum::<u64>();
        let skipped = self.skipped.iter().map(|skip| skip.offsets.count()).sum();
        let output = self.output.as_ref();
        GroupOutcome {
            processed: self.processed,
            skipped,
            repeated: self.repeated.iter().map(|repeat| repeat.offsets.count()).sum(),
            gone: count(&self.gone),
            reordered: self.reordered.iter().map(|(.., count)| count).sum(),
            written: output.map_or(0, |it| it.written),
            written_again: output.map_or(0, |it| count(&it.again)),
            unwritten: output.map_or(0, |it| skipped + count(&it.missing)),
        }
    }

    /// The repeats that are a harm. They are none if the output has no input twice.
    pub fn harmful_repeats(&self) -> &[Repeat] {
        if self.output.as_ref().is_some_and(|it| it.written > 0 && it.again.is_empty()) {
            &[]
        } else {
            &self.repeated
        }
    }
}

/// A record's key in a set is its epoch times this, plus its offset.
pub(super) const EPOCH: u64 = 1 << 40;

pub(super) fn key(epoch: LeaderEpoch, offset: Offset) -> u64 {
    u64::from(epoch.unsigned_abs()) * EPOCH + offset as u64
}

fn insert(set: &mut ValueRuns, epoch: LeaderEpoch, (first, end): (Offset, Offset)) {
    if first < end {
        set.insert(key(epoch, first), (end - first) as u64);
    }
}

/// What the account of groups is made from. It needs no history.
pub(super) struct Accounts<'a> {
    pub layout: &'a Layout,
    pub world: &'a World,
    pub locations: &'a Locations,
    pub readings: &'a Readings,
}

impl Accounts<'_> {
    /// One ledger for each group, without its outages. `outputs` has the pieces of each producer.
    pub(super) fn ledgers(&self, outputs: &[Vec<Piece>]) -> Vec<GroupLedger> {
        let schedule = &self.layout.schedule;
        let output = |(id, _)| schedule.has_output(id).then(OutputLedger::default);
        let empty = |output| GroupLedger { output, ..GroupLedger::default() };
        let mut ledgers: Vec<GroupLedger> = schedule.groups().map(output).map(empty).collect();
        for ((group, partition), reading) in &self.readings.partitions {
            let ledger = &mut ledgers[usize::from(group.0)];
            let processed = repeats(*partition, reading, ledger);
            self.skips(*partition, reading, &processed, ledger);
            let mut kept = ValueRuns::default();
            for batch in self.records(*partition, self.possible_leaders(*partition)) {
                insert(&mut kept, batch.leader_epoch, (batch.base_offset, batch.next_offset()));
            }
            ledger.gone.extend(Offsets::of(*partition, &processed.without(&kept)));
            ledger
                .reordered
                .extend(reading.reordered.iter().map(|(when, count)| (*partition, *when, *count)));
            if let Some(output) = &mut ledger.output {
                output.add(*partition, reading, &processed.within(&kept), outputs);
            }
        }
        for ledger in &mut ledgers {
            order::sort_by_key(&mut ledger.skipped, |skip| skip.time);
            order::sort_by_key(&mut ledger.repeated, |repeat| repeat.times.0);
        }
        ledgers
    }

    /// The leader first.
    fn possible_leaders(&self, partition: PartitionId) -> impl Iterator<Item = NodeId> {
        let known = &self.locations.candidates[usize::from(partition.0)];
        known.leader.iter().chain(&known.next).chain(&known.possible).copied()
    }

    /// The records that retention has deleted, and those in the logs of some brokers.
    fn records(
        &self,
        partition: PartitionId,
        brokers: impl Iterator<Item = NodeId>,
    ) -> impl Iterator<Item = &RecordBatch> {
        let log = move |id| self.world.log(self.layout.process(id)?, partition);
        let expired = self.readings.expired.iter().filter(move |(id, _)| *id == partition);
        let held = brokers.filter_map(log).flat_map(|log| log.records().iter());
        expired.map(|(_, batch)| batch).chain(held)
    }

    /// The records of aborted transactions in the leader's log.
    fn aborted(&self, partition: PartitionId) -> ValueRuns {
        let mut aborted = ValueRuns::default();
        let leader = self.possible_leaders(partition).next().and_then(|id| self.layout.process(id));
        if let Some(log) = leader.and_then(|process| self.world.log(process, partition)) {
            let mut decision = log.records().decider();
            for batch in log.records().iter().filter(|it| decision(it) == Some(Decision::Abort)) {
                insert(&mut aborted, batch.leader_epoch, (batch.base_offset, batch.next_offset()));
            }
        }
        aborted
    }

    /// Finds the records between the group's first position and its last that nobody processed.
    fn skips(
        &self,
        partition: PartitionId,
        reading: &Reading,
        processed: &ValueRuns,
        ledger: &mut GroupLedger,
    ) {
        let Some(first) = reading.moves.first() else { return };
        let from = if self.wants_everything(first) { 0 } else { first.to };
        let mut passed = ValueRuns::default();
        let records = self.records(partition, self.possible_leaders(partition).take(1));
        for batch in records
            .filter(|batch| batch.kind.is_data() && batch.leader_epoch <= reading.leader_epoch)
        {
            // Below the group's start, a later epoch is that of records written after a truncation.
            let is_new =
                reading.passes.first().is_some_and(|it| it.leader_epoch < batch.leader_epoch);
            let from = if is_new { 0 } else { from };
            let offsets = (batch.base_offset.max(from), batch.next_offset().min(reading.position));
            insert(&mut passed, batch.leader_epoch, offsets);
        }
        let offsets_of = |records: &ValueRuns| {
            let mut offsets = ValueRuns::default();
            records.to_runs().iter().for_each(|(key, count)| offsets.insert(key % EPOCH, *count));
            offsets
        };
        let skipped = offsets_of(&passed.without(processed).without(&self.aborted(partition)))
            .without(&reading.passed_over);
        let before_start = ValueRuns::of(0, from.unsigned_abs());
        let unseen = skipped.without(&offsets_of(processed)).without(&before_start);
        for (offsets, is_replaced) in [(skipped.without(&unseen), true), (unseen, false)] {
            for range in Offsets::of(partition, &offsets).map_or(Vec::new(), |all| all.ranges) {
                let (time, start) = reading.passing(range.1);
                let cause = match start.how {
                    _ if is_replaced => SkipCause::Replaced,
                    _ if start.to < range.1 => SkipCause::CommittedEarly,
                    Start::Committed => SkipCause::CommittedEarly,
                    Start::NoCommit if !self.wants_everything(&start) => SkipCause::NoCommit,
                    Start::NoCommit | Start::Reset => SkipCause::Retention,
                };
                let offsets = Offsets { partition, ranges: vec![range] };
                ledger.skipped.push(Skip { offsets, cause, time, start });
            }
        }
    }

    /// Whether a member without a committed offset has asked for the start of the log.
    fn wants_everything(&self, start: &Move) -> bool {
        let config = &self.layout.schedule.consumers[usize::from(start.consumer)].config;
        start.how == Start::NoCommit && config.auto_offset_reset == AutoOffsetReset::Earliest
    }
}

/// Notes what was processed more than once. Returns all that was processed.
fn repeats(partition: PartitionId, reading: &Reading, ledger: &mut GroupLedger) -> ValueRuns {
    let mut processed = ValueRuns::default();
    for (index, pass) in reading.passes.iter().enumerate() {
        let mut own = ValueRuns::default();
        insert(&mut own, pass.leader_epoch, pass.offsets);
        ledger.processed += own.len();
        if let Some(offsets) = Offsets::of(partition, &own.within(&processed)) {
            let first = offsets.bounds().0;
            let has_first = |other: &&Pass| {
                other.leader_epoch == pass.leader_epoch
                    && (other.offsets.0..other.offsets.1).contains(&first)
            };
            let earlier = reading.passes[..index].iter().rfind(has_first).unwrap_or(pass);
            let (earlier, start) = ((earlier.consumer, earlier.times.1), reading.moves[pass.start]);
            let times = pass.repeating.unwrap_or(pass.times);
            let goes_on = |last: &&mut Repeat| {
                let end = last.offsets.bounds().1;
                let between = || ValueRuns::of(end.unsigned_abs(), first.abs_diff(end));
                last.start == start
                    && end <= first
                    && between().without(&reading.passed_over).len() == 0
            };
            match ledger.repeated.last_mut().filter(goes_on) {
                Some(last) => {
                    last.offsets.ranges.extend(offsets.ranges);
                    last.times.1 = times.1;
                    if last.earlier.0 == earlier.0 {
                        last.earlier = last.earlier.max(earlier);
                    }
                }
                None => ledger.repeated.push(Repeat { offsets, start, earlier, times }),
            }
        }
        insert(&mut processed, pass.leader_epoch, pass.offsets);
    }
    processed
}

/// When a group had records to process, and processed none.
pub(super) async fn waits(
    sources: &Sources<'_>,
    group: GroupId,
    supply: Supply<'_>,
) -> (Outages, ReadWaits) {
    let schedule = &sources.layout.schedule;
    let history = &sources.history.groups[usize::from(group.0)];
    let members: Vec<usize> = schedule.members(group).map(|(index, _)| index.into()).collect();
    let positions =
        history.partitions.iter().map(|read| (read.partition, &read.position)).collect();
    let mut unavailable = supply.unavailable.to_vec();
    for read in &history.partitions {
        if let Some(times) = unavailable.get_mut(usize::from(read.partition.0)) {
            *times = merged([&times[..], &reads::unattended(sources, read)].concat());
        }
    }
    let readers =
        reads::Readers { sources, consumers: &members, positions, read: &history.processed };
    let mut outages = readers.outages(Supply { unavailable: &unavailable, ..supply }).await;
    outages.partitions.retain_mut(|(id, waits)| {
        let failures = unavailable.get(usize::from(id.0)).map_or(&[][..], Vec::as_slice);
        waits.retain(|wait| {
            clipped(failures, *wait).chain(clipped(&outages.whole, *wait)).next().is_some()
                || reads::is_backlog(schedule, history, *id, *wait) != Some(true)
        });
        !waits.is_empty()
    });
    let waits = readers.waits(supply, &outages).await;
    (outages, waits)
}
