//! What consumers experienced: when they got nothing although records were waiting, and
//! which records they never got.

use super::backlog::{Cursor, ReadWaits, Reader};
use super::outages::{Outages, UsualWait, clipped};
use super::unread::{self, Standstill};
use super::{DELAY, Interval, Sources, Supply, merged, without};
use crate::pause::{self, pause};
use crate::recording::history::{GroupHistory, GroupPartition, History, PartitionHistory};
use crate::recording::series::{Scan, Series};
use crate::recording::trace::{Trace, TraceEvent};
use crate::recording::value_runs::ValueRuns;
use crate::run::Run;
use crate::schedule::{Action, ActionTarget, ClientVerb, ConsumerSpec, Schedule};
use highwater_protocol::config::{AutoOffsetReset, ConsumerConfig};
use highwater_protocol::message::IsolationLevel;
use highwater_protocol::{Event, Micros, NodeId, Offset, PartitionId, Time};

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ConsumerLedger {
    pub outages: Outages,
    pub waits: ReadWaits,
    /// How many committed records it went past without reading them, in each partition with any.
    pub missed: Vec<(PartitionId, u64)>,
}

pub(super) async fn ledger(
    sources: &Sources<'_>,
    consumer: usize,
    supply: Supply<'_>,
    markers: &[ValueRuns],
) -> ConsumerLedger {
    let history = sources.history;
    if sources.layout.schedule.consumers[consumer].group().is_some() {
        return ConsumerLedger::default();
    }
    let reading = &history.consumers[consumer];
    let node = sources.layout.consumer_node(consumer);
    let missed = reading.positions.iter().filter_map(|(id, positions)| {
        let mut count = ValueRuns::default();
        for (_, from, to) in
            missed(history, sources.trace, node, history.partition(*id)?, positions)
        {
            count.insert(from.unsigned_abs(), to.abs_diff(from));
        }
        let count = count.without(&markers[usize::from(id.0)]).len();
        (count > 0).then_some((*id, count))
    });
    let missed = missed.collect();
    let positions = reading.positions.iter().map(|(id, series)| (*id, series)).collect();
    let readers = Readers { sources, consumers: &[consumer], positions, read: &reading.read };
    let outages = readers.outages(supply).await;
    let waits = readers.waits(supply, &outages).await;
    ConsumerLedger { outages, waits, missed }
}

/// A consumer, or the members of a group together.
pub(super) struct Readers<'a> {
    pub sources: &'a Sources<'a>,
    pub consumers: &'a [usize],
    pub positions: Vec<(PartitionId, &'a Series)>,
    /// Counts their records.
    pub read: &'a Series,
}

impl Readers<'_> {
    fn specs(&self) -> impl Iterator<Item = &ConsumerSpec> + Clone {
        self.consumers.iter().map(|index| &self.sources.layout.schedule.consumers[*index])
    }

    fn first(&self) -> Option<&ConsumerSpec> {
        self.specs().min_by_key(|spec| spec.start)
    }

    /// Where the first one would begin in a partition, if nothing held it up.
    fn start_in(&self, partition: &PartitionHistory) -> Offset {
        let starts_at_latest = |spec: &&ConsumerSpec| match spec.group() {
            Some(_) => spec.config.auto_offset_reset == AutoOffsetReset::Latest,
            None => spec.config.starts_at_latest,
        };
        let spec = self.first().filter(starts_at_latest);
        spec.and_then(|spec| partition.high_watermark.at(spec.start)).unwrap_or(0)
    }

    /// When the script lets at least one of them read. A member needs a while to join at its first
    /// start, and also at later ones if `rejoins`.
    fn polling(&self, rejoins: bool) -> Vec<Interval> {
        let Sources { history, layout, .. } = self.sources;
        let schedule = &layout.schedule;
        let joining = self.first().map_or(Micros::ZERO, |spec| joining(schedule, spec));
        let rejoining = if rejoins { joining } else { Micros::ZERO };
        let mut polling = Vec::new();
        for &consumer in self.consumers {
            let mut since = Some(schedule.consumers[consumer].start + joining);
            for (time, index, _) in &history.actions {
                let action = &schedule.actions[*index as usize].action;
                match action {
                    _ if action.target() != ActionTarget::Consumer(consumer as u16) => {}
                    Action::SetConsuming { on: true, .. }
                    | Action::Client(_, ClientVerb::Start) => {
                        since = since.or(Some(*time + rejoining));
                    }
                    Action::SetConsuming { .. } | Action::Client(_, ClientVerb::Stop) => {
                        polling.extend(since.take().map(|since| (since, *time)));
                    }
                    _ => {}
                }
            }
            polling.extend(since.map(|since| (since, history.now)));
        }
        merged(polling)
    }

    pub(super) async fn waits(&self, supply: Supply<'_>, outages: &Outages) -> ReadWaits {
        let Sources { history, layout, .. } = self.sources;
        let Some(spec) = self.first() else { return ReadWaits::default() };
        let reads_committed = spec.config.isolation_level == IsolationLevel::ReadCommitted;
        let mut cursors = vec![None; history.partitions.len()];
        for &(id, positions) in &self.positions {
            let Some(partition) = history.partition(id) else { continue };
            // Without a group, the first position is the one after a read.
            let first = spec.group().and(positions.first_point());
            let start = first.map_or(self.start_in(partition), |(_, offset)| offset);
            let stable = history.last_stable(id).filter(|_| reads_committed);
            cursors[usize::from(id.0)] =
                Some(Cursor { positions: Scan::new(positions), start, stable });
        }
        let chosen = self.specs().map(|spec| chosen_wait(&spec.config)).max().unwrap_or_default();
        let reader = Reader {
            sources: self.sources,
            pieces: supply.pieces,
            topic: spec.topic,
            cursors,
            outages,
            breaks: without(&[(Time::ZERO, history.now)], &self.polling(true)),
            estimate: UsualWait::new(&layout.schedule, chosen, 1),
        };
        reader.waits().await
    }

    /// When a partition's position stood still, for each partition.
    async fn standstills(&self, start: Time) -> Vec<(PartitionId, Vec<Standstill>)> {
        let history = self.sources.history;
        let mut all = Vec::new();
        for &(id, positions) in &self.positions {
            let Some(partition) = history.partition(id) else { continue };
            let standstill = |((from, to), position): (Interval, Option<Offset>)| {
                // Nobody waits for records that were deleted on purpose.
                let to = partition.exists_until(to);
                let position = position.unwrap_or_else(|| self.start_in(partition));
                (from < to).then_some(Standstill { position, when: (from, to) })
            };
            let still = stretches(positions, (start, history.now)).await;
            all.push((id, still.into_iter().filter_map(standstill).collect()));
        }
        all
    }

    /// A wait begins when a record is acknowledged or committed, whichever comes first.
    pub(super) async fn outages(&self, supply: Supply<'_>) -> Outages {
        let Sources { history, layout, .. } = self.sources;
        let schedule = &layout.schedule;
        let Some(spec) = self.first() else { return Outages::default() };
        let [running, joined] = [false, true].map(|rejoins| self.polling(rejoins));
        let standstills = self.standstills(spec.start).await;
        let acknowledged = unread::waits(self.sources, supply.pieces, &standstills).await;
        let mut partitions = Vec::new();
        for (id, standstills) in standstills {
            let committed = &history.partitions[usize::from(id.0)].high_watermark;
            let mut waits = Vec::new();
            for Standstill { position, when } in standstills {
                let mut all = above(committed, position, when);
                all.extend(clipped(&acknowledged[usize::from(id.0)], when));
                waits.extend(merged(all).into_iter().flat_map(|wait| clipped(&running, wait)));
            }
            // A wait that outlasts the join counts from the member's restart.
            waits.retain(|wait| {
                clipped(&joined, *wait).any(|part| part == *wait || part.1.since(part.0) > DELAY)
            });
            waits.retain(|wait| !is_slow_record(schedule, self.consumers, *wait));
            partitions.push((id, waits));
        }
        let any = merged(partitions.iter().flat_map(|(_, waits)| waits).copied().collect());
        let idle = stretches(self.read, (spec.start, history.now)).await;
        let mut whole = Vec::from_iter(idle.into_iter().flat_map(|(when, _)| clipped(&any, when)));
        whole.retain(|wait| !is_slow_record(schedule, self.consumers, *wait));
        let chosen =
            |spec: &ConsumerSpec| chosen_wait(&spec.config) + usual_transaction(schedule, spec);
        let chosen = self.specs().map(chosen).max().unwrap_or_default();
        let mut usual = UsualWait::new(schedule, chosen, 1);
        // Other work explains a wait only if there was some, and the partition could be read.
        let usual_length = DELAY + usual.whole();
        let mut idle = whole.clone();
        idle.retain(|(from, to)| to.since(*from) > usual_length);
        let failures = supply.unavailable.iter().map(|times| merged([&times[..], &idle].concat()));
        let failures = Vec::from_iter(failures);
        let busy = self.specs().map(|spec| other_work(&spec.config, partitions.len())).max();
        usual.network = usual.network + busy.unwrap_or_default();
        Outages::of(whole, partitions.into_iter(), usual, &failures)
    }
}

/// Whether a wait is only the time for one record of a member that was made slow. Such a member
/// falls behind, but doesn't stop, unless a record takes very long.
fn is_slow_record(schedule: &Schedule, consumers: &[usize], (from, to): Interval) -> bool {
    consumers.iter().any(|index| {
        let each = schedule.longest_process_time(*index as u16, (from, to));
        let is_slow = each > schedule.consumers[*index].config.process_time;
        is_slow && to.since(from) <= each + DELAY && each <= super::outages::SHORT
    })
}

/// How long a consumer takes from one record to the next by its own settings.
fn chosen_wait(config: &ConsumerConfig) -> Micros {
    let fetch = if config.fetch_min_bytes > 1 { config.fetch_max_wait_ms } else { Micros::ZERO };
    fetch + config.process_time
}

/// How long the transactions that a consumer waits for stay open by their producers' own settings.
/// A transaction that times out is not a usual one.
fn usual_transaction(schedule: &Schedule, reader: &ConsumerSpec) -> Micros {
    let waits = reader.config.isolation_level == IsolationLevel::ReadCommitted;
    let writers = schedule.producers.iter().filter(|writer| waits && writer.topic == reader.topic);
    let lengths =
        writers.filter(|writer| writer.config.transactional_id.is_some()).filter_map(|writer| {
            let timeout = writer.config.transaction_timeout_ms;
            match writer.config.input {
                Some(input) => {
                    Some(other_work(&schedule.consumers[usize::from(input)].config, 2).min(timeout))
                }
                None => writer.config.transaction_interval.filter(|interval| *interval <= timeout),
            }
        });
    lengths.max().unwrap_or_default()
}

/// A member works on one record at a time, and can fill a poll from each of its other partitions.
fn other_work(config: &ConsumerConfig, partitions: usize) -> Micros {
    let records = u64::from(config.max_poll_records.min(500)) * partitions.saturating_sub(1) as u64;
    config.process_time * records
}

/// Whether a partition only waited for its turn: its member spent all of that time on at most one
/// fetch of each of its other partitions.
pub(super) fn is_backlog(
    schedule: &Schedule,
    group: &GroupHistory,
    id: PartitionId,
    (from, to): Interval,
) -> Option<bool> {
    let owner = |read: &GroupPartition| read.owners.iter().rfind(|(since, _)| *since < to)?.1;
    let member = owner(group.partition(id)?)?;
    let ConsumerSpec { config, topic, .. } = &schedule.consumers[usize::from(member)];
    let writers = schedule.producers.iter().filter(|writer| writer.topic == *topic);
    let fetch =
        config.max_partition_fetch_bytes / writers.map(|it| it.config.record_size).min()?.max(1);
    let others = group.partitions.iter().filter(|read| owner(read) == Some(member));
    let records = others.filter_map(|read| {
        let records = u64::try_from(read.position.at(to)? - read.position.at(from)?).ok()?;
        Some(records.min(fetch.into()))
    });
    Some(config.process_time * records.sum::<u64>() + DELAY >= to.since(from))
}

/// When a partition had lost its member, or that member was paused.
pub(super) fn unattended(sources: &Sources, partition: &GroupPartition) -> Vec<Interval> {
    let ends = partition.owners.iter().skip(1).map(|(time, _)| *time).chain([sources.history.now]);
    let each = partition.owners.iter().zip(ends).skip_while(|((_, owner), _)| owner.is_none());
    let each = each.flat_map(|((since, owner), until)| match owner {
        Some(member) => clipped(&pauses(sources, *member), (*since, until)).collect(),
        None => vec![(*since, until)],
    });
    // An ordinary rebalance is shorter.
    each.filter(|(from, to)| to.since(*from) > DELAY).collect()
}

fn pauses(sources: &Sources, consumer: u16) -> Vec<Interval> {
    let (mut pauses, mut since) = (Vec::new(), None);
    for (time, index, _) in &sources.history.actions {
        let action = &sources.layout.schedule.actions[*index as usize].action;
        match action {
            _ if action.target() != ActionTarget::Consumer(consumer) => {}
            Action::Client(_, ClientVerb::Pause) => since = since.or(Some(*time)),
            Action::Client(_, ClientVerb::Resume | ClientVerb::Crash) => {
                pauses.extend(since.take().map(|since| (since, *time)));
            }
            _ => {}
        }
    }
    pauses.extend(since.map(|since| (since, sources.history.now)));
    pauses
}

/// How long a member can need to join a healthy group.
fn joining(schedule: &Schedule, spec: &ConsumerSpec) -> Micros {
    let delays =
        schedule.brokers.iter().map(|broker| broker.config.group_initial_rebalance_delay_ms);
    // A new group waits once more if a second member has come.
    delays.max().filter(|_| spec.group().is_some()).unwrap_or_default() * 2
}

/// Each stretch longer than [`DELAY`] in which a series stays the same, with its value then.
async fn stretches(series: &Series, (from, to): Interval) -> Vec<(Interval, Option<i64>)> {
    let mut found = Vec::new();
    let (mut since, mut value) = (from, None);
    for (index, (time, next)) in series.iter().chain([(to, 0)]).enumerate() {
        if index.is_multiple_of(pause::ITEMS) {
            pause().await;
        }
        if time.since(since) > DELAY {
            found.push(((since, time), value));
        }
        (since, value) = (time, Some(next));
    }
    found
}

/// When a series is above a value, within an interval.
fn above(series: &Series, value: i64, (from, to): Interval) -> Vec<Interval> {
    let mut since = series.at(from).filter(|then| *then > value).map(|_| from);
    let mut found = Vec::new();
    for (time, now) in series.range(series.count_until(from)..series.count_until(to)) {
        match now > value {
            true => since = since.or(Some(time)),
            false => found.extend(since.take().map(|since| (since, time))),
        }
    }
    found.extend(since.map(|since| (since, to)));
    found
}

impl Run {
    /// When a consumer without a group went past committed offsets, the first of them, and the one
    /// after the last.
    pub fn missed_offsets(&self, consumer: usize, id: PartitionId) -> Vec<(Time, Offset, Offset)> {
        let (history, node) = (self.history(), self.consumer_node(consumer));
        let positions = history.consumers[consumer].positions.iter().find(|known| known.0 == id);
        let Some((partition, (_, positions))) = history.partition(id).zip(positions) else {
            return Vec::new();
        };
        missed(history, self.trace(), node, partition, positions)
    }
}

/// The committed offsets that a consumer went past. Either it reset its position forwards, or a new
/// leader wrote other records at offsets that it had read, and it did not notice (KIP-320).
fn missed(
    history: &History,
    trace: &Trace,
    node: NodeId,
    partition: &PartitionHistory,
    positions: &Series,
) -> Vec<(Time, Offset, Offset)> {
    let (mut missed, mut known) = (Vec::new(), ValueRuns::default());
    let committed = partition.high_watermark.last().unwrap_or(0);
    let mut note = |time: Time, from: Offset, to: Offset| {
        let to = to.min(committed);
        if to <= from {
            return;
        }
        // Two elections can make it pass the same offsets.
        let new = ValueRuns::of(from.unsigned_abs(), to.abs_diff(from)).without(&known);
        for (first, count) in new.to_runs() {
            missed.push((time, first as Offset, (first + count) as Offset));
        }
        known.add(&new);
    };
    let facts = trace.facts.iter().filter(|(_, fact)| fact.node == node);
    let resets = facts.filter_map(|(_, fact)| match fact.event {
        TraceEvent::Node(Event::PositionReset { partition: id, to })
            if id == partition.partition =>
        {
            Some((fact.time, to))
        }
        _ => None,
    });
    let resets: Vec<(Time, Offset)> = resets.collect();
    for (time, to) in &resets {
        let before = time.0.checked_sub(1).and_then(|before| positions.at(Time(before)));
        before.into_iter().for_each(|before| note(*time, before, *to));
    }
    for ((elected, _), leader) in partition.leaderships(history.now) {
        let end = leader.and_then(|leader| partition.replica(leader)?.log_end_offset.at(elected));
        let (Some(end), Some(position)) = (end, positions.at(elected)) else { continue };
        let mut later = positions.range(positions.count_until(elected)..positions.len());
        if let Some((time, next)) = later.find(|(_, next)| *next != position) {
            note(time, end, position.min(next));
        }
    }
    missed
}
