//! Notes on what the members of groups processed, and on what retention deleted. They are taken in
//! every run, with or without a history, and grow only when something unusual happens.

use super::deletions::Undecided;
use super::groups::key;
use super::{DELAY, Span};
use crate::recording::value_runs::ValueRuns;
use crate::world::World;
use crate::world::layout::Layout;
use highwater_protocol::group::GroupId;
use highwater_protocol::log::Records;
use highwater_protocol::sorted::SortedMap;
use highwater_protocol::{Event, FactId, LeaderEpoch, Offset, PartitionId, RecordBatch, Time};

#[derive(Clone, Debug, Default)]
pub(crate) struct Readings {
    pub(super) partitions: SortedMap<(GroupId, PartitionId), Reading>,
    /// Records that a replica has deleted for their age or size. They aren't lost.
    pub(crate) expired: Vec<(PartitionId, RecordBatch)>,
    /// The leader's last log of each deleted partition that had records. They are in `expired` too.
    pub(crate) deleted_logs: Vec<(PartitionId, Records)>,
    pub(super) undecided: Vec<Undecided>,
    /// How many records each member's producer has been given, by its index.
    forwarded: SortedMap<u16, u64>,
}

/// One group in one partition.
#[derive(Clone, Debug, Default)]
pub(super) struct Reading {
    /// The next offset to process, by the member that was last at work.
    pub position: Offset,
    /// The leader epoch at that time. Records of later epochs below the position have replaced
    /// others since, and the group has yet to go past them or back to them.
    pub leader_epoch: LeaderEpoch,
    /// In order of time, like `passes`.
    pub moves: Vec<Move>,
    pub passes: Vec<Pass>,
    /// Consumers that were told that there is no committed offset, and have no position yet.
    uncommitted: Vec<u16>,
    /// No record from this leader epoch and offset on was processed.
    fresh: (LeaderEpoch, Offset),
    /// The offsets of markers and aborted records that a member went past.
    pub passed_over: ValueRuns,
    /// Records that were first processed after a later one: when, and how many.
    pub reordered: Vec<(Span, u64)>,
    pub forwards: Vec<Forward>,
    /// The group's last committed offset.
    pub committed: Offset,
}

/// Inputs in a row, for which a producer has sent records with values in a row.
#[derive(Clone, Copy, Debug)]
pub(super) struct Forward {
    pub producer: u16,
    pub value: u64,
    /// The first input's epoch and offset; see [`key`].
    pub key: u64,
    pub count: u64,
}

/// A member's position was set.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Move {
    pub time: Time,
    pub fact: FactId,
    /// Its index in the schedule.
    pub consumer: u16,
    pub to: Offset,
    pub how: Start,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Start {
    /// At the group's committed offset.
    Committed,
    /// By `auto.offset.reset`, because the group had no committed offset.
    NoCommit,
    /// By `auto.offset.reset` or a truncation, because its position wasn't in the log.
    Reset,
}

/// Records of one leader epoch that one consumer processed in a row.
#[derive(Clone, Copy, Debug)]
pub(super) struct Pass {
    pub consumer: u16,
    pub leader_epoch: LeaderEpoch,
    /// The first offset, and the one after the last.
    pub offsets: (Offset, Offset),
    pub times: Span,
    /// When records that it shares with an earlier pass were processed again.
    pub repeating: Option<Span>,
    /// The index of the consumer's last move.
    pub start: usize,
}

impl Readings {
    /// Notes an event of a member.
    pub(crate) fn note(
        &mut self,
        (time, fact): (Time, FactId),
        member: (GroupId, u16),
        event: &Event,
        (layout, world): (&Layout, &World),
    ) {
        let (group, consumer) = member;
        let Some(partition) = event.partition() else { return };
        let reading = self.partitions.entry((group, partition)).or_default();
        let (to, how) = match *event {
            Event::Processed { first, count, leader_epoch, .. } => {
                let offsets = (first.into(), Offset::from(first) + Offset::from(count));
                let key_at = |offset: Offset| {
                    let leader = layout.process(world.metadata().partition(partition)?.leader?)?;
                    let run = world.log(leader, partition)?.records().run_at(offset)?;
                    let keys =
                        layout.schedule.producers[layout.producer_index(run.producer)?].config.keys;
                    run.slice(offset, offset + 1).first_value.checked_rem(keys.into())
                };
                return reading.processed(time, consumer, leader_epoch, offsets, &key_at);
            }
            Event::PassedOver { first, count, .. } => {
                reading.position = Offset::from(first) + Offset::from(count);
                return reading.passed_over.insert(first.into(), count.into());
            }
            Event::OffsetFetched { offset, .. } => {
                reading.uncommitted.retain(|other| *other != consumer);
                return reading.uncommitted.extend((offset < 0).then_some(consumer));
            }
            Event::Resumed { offset, .. } => (offset, Start::Committed),
            Event::PositionReset { to, .. } if reading.uncommitted.contains(&consumer) => {
                reading.uncommitted.retain(|other| *other != consumer);
                (to, Start::NoCommit)
            }
            Event::PositionReset { to, .. } => (to, Start::Reset),
            _ => return,
        };
        reading.position = to;
        reading.leader_epoch =
            world.metadata().partition(partition).map_or(0, |now| now.leader_epoch);
        reading.moves.push(Move { time, fact, consumer, to, how });
    }

    /// Notes that a member's producer has sent a record for each that was processed.
    pub(crate) fn note_output(&mut self, group: GroupId, producer: u16, event: &Event) {
        let Event::Processed { partition, first, count, leader_epoch } = *event else { return };
        let (key, count) = (key(leader_epoch, first.into()), u64::from(count));
        let sent = self.forwarded.entry(producer).or_default();
        let value = std::mem::replace(sent, *sent + count);
        let forwards = &mut self.partitions.entry((group, partition)).or_default().forwards;
        let goes_on = |it: &&mut Forward| {
            (it.producer, it.value + it.count, it.key + it.count) == (producer, value, key)
        };
        match forwards.last_mut().filter(goes_on) {
            Some(last) => last.count += count,
            None => forwards.push(Forward { producer, value, key, count }),
        }
    }

    pub(crate) fn note_commit(&mut self, group: GroupId, partition: PartitionId, offset: Offset) {
        if let Some(own) = self.partitions.get_mut(&(group, partition)) {
            own.committed = offset;
        }
    }

    pub(crate) fn bytes(&self) -> u64 {
        let own = self.partitions.values();
        let notes = own.map(|own| {
            own.moves.len() * size_of::<Move>()
                + own.passes.len() * size_of::<Pass>()
                + own.forwards.len() * size_of::<Forward>()
        });
        (notes.sum::<usize>() + self.expired.len() * size_of::<RecordBatch>()) as u64
    }
}

/// The number of the key that the record at an offset has, if that is known.
type KeyAt<'a> = &'a dyn Fn(Offset) -> Option<u64>;

impl Reading {
    fn processed(
        &mut self,
        time: Time,
        consumer: u16,
        leader_epoch: LeaderEpoch,
        offsets: (Offset, Offset),
        key_at: KeyAt,
    ) {
        (self.position, self.leader_epoch) = (offsets.1, leader_epoch);
        if (leader_epoch, offsets.0) < self.fresh {
            self.note_reordered(time, offsets, key_at);
        }
        let start = self.moves.iter().rposition(|start| start.consumer == consumer);
        let start = start.expect("a member has a position before it reads");
        let last = self.passes.iter_mut().rev().find(|pass| pass.consumer == consumer);
        match last.filter(|it| {
            (it.offsets.1, it.leader_epoch, it.start) == (offsets.0, leader_epoch, start)
        }) {
            Some(last) => (last.offsets.1, last.times.1) = (offsets.1, time),
            None => self.passes.push(Pass {
                consumer,
                leader_epoch,
                offsets,
                times: (time, time),
                repeating: None,
                start,
            }),
        }
        if (leader_epoch, offsets.0) < self.fresh {
            self.note_repeats(time, consumer, offsets);
        }
        self.fresh = self.fresh.max((leader_epoch, offsets.1));
    }

    /// Notes those of some records that nobody has processed, although a later one has been.
    fn note_reordered(&mut self, time: Time, (first, end): (Offset, Offset), key_at: KeyAt) {
        let end = if self.leader_epoch == self.fresh.0 { end.min(self.fresh.1) } else { end };
        let offsets = |(first, end): (Offset, Offset)| {
            ValueRuns::of(first.unsigned_abs(), end.abs_diff(first))
        };
        let mut new = offsets((first, end));
        let overlaps = |it: &&Pass| {
            it.leader_epoch == self.leader_epoch && it.offsets.0 < end && first < it.offsets.1
        };
        for pass in self.passes.iter().filter(overlaps) {
            new = new.without(&offsets(pass.offsets));
        }
        // With keys, the later record must have the same key.
        let is_overtaken = |offset: &u64| {
            let (offset, key) = (*offset as Offset, key_at(*offset as Offset));
            let mut later =
                self.passes.iter().flat_map(|it| it.offsets.0.max(offset + 1)..it.offsets.1);
            key.is_none() || later.any(|other| key_at(other) == key)
        };
        let each = new.to_runs().into_iter().flat_map(|(first, count)| first..first + count);
        let late = each.filter(is_overtaken).count() as u64;
        match self.reordered.last_mut().filter(|(when, _)| time.since(when.1) <= DELAY) {
            _ if late == 0 => {}
            Some((when, count)) => (when.1, *count) = (time, *count + late),
            None => self.reordered.push(((time, time), late)),
        }
    }

    /// Of two passes with the same record, the one that began later counts as repeating it. That
    /// holds even if the other one was paused, and only gets to the record now.
    fn note_repeats(&mut self, time: Time, consumer: u16, (first, end): (Offset, Offset)) {
        let epoch = self.leader_epoch;
        let has_some =
            |it: &&mut Pass| it.leader_epoch == epoch && it.offsets.0 < end && first < it.offsets.1;
        let own = self.passes.iter().rposition(|pass| pass.consumer == consumer);
        let (earlier, rest) = self.passes.split_at_mut(own.expect("it has just processed them"));
        if earlier.iter_mut().rfind(has_some).is_some() {
            rest[0].repeating.get_or_insert((time, time)).1 = time;
        } else if let Some(later) = rest[1..].iter_mut().find(has_some) {
            later.repeating.get_or_insert(later.times).1 = time;
        }
    }

    /// When the group last went on at `offset` or later after having been before it, and the move
    /// that the member had made then.
    pub(crate) fn passing(&self, offset: Offset) -> (Time, Move) {
        let moves = self.moves.iter().map(|start| (start.time, start.to, *start));
        let passes = self.passes.iter().map(|it| (it.times.0, it.offsets.0, self.moves[it.start]));
        let below = |(time, from, _): (Time, Offset, Move)| (from < offset).then_some(time);
        let moved = moves.clone().filter_map(below).max().unwrap_or(Time::ZERO);
        let read = passes.clone().filter_map(below).fold(moved, Time::max);
        // After a move, a member still processes the records that it had fetched before.
        let later = moves.filter(|it| it.0 >= moved).chain(passes.filter(|it| it.0 >= read));
        let later = later.filter(|(_, from, _)| *from >= offset);
        let last = self.moves[self.moves.len() - 1];
        later
            .min_by_key(|(time, ..)| *time)
            .map_or((last.time, last), |(time, _, start)| (time, start))
    }
}
