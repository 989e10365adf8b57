//! What consumers experienced: when they got nothing although records were waiting, and
//! which records they never got.

use super::outages::{Outages, UsualWait, clipped};
use super::pieces::Piece;
use super::unread::{self, Standstill};
use super::{DELAY, Interval, Sources, merged};
use crate::pause::{self, pause};
use crate::recording::history::{GroupHistory, GroupPartition, History, PartitionHistory};
use crate::recording::series::Series;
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
    /// How many committed records it went past without reading them, in each partition with any.
    pub missed: Vec<(PartitionId, u64)>,
}

/// `pieces` has each producer's records. `unavailable` says for each partition when it could take
/// no writes with acks=all.
pub(super) async fn ledger(
    sources: &Sources<'_>,
    consumer: usize,
    (pieces, unavailable): (&[Vec<Piece>], &[Vec<Interval>]),
    markers: &[ValueRuns],
) -> ConsumerLedger {
    let history = sources.history;
    if sources.layout.schedule.consumers[consumer].group().is_some() {
        return ConsumerLedger::default();
    }
    let own = &history.consumers[consumer];
    let node = sources.layout.consumer_node(consumer);
    let missed = own.positions.iter().filter_map(|(id, positions)| {
        let mut count = ValueRuns::default();
        for (_, from, to) in
            missed((history, sources.trace), node, history.partition(*id)?, positions)
        {
            count.insert(from.unsigned_abs(), to.abs_diff(from));
        }
        let count = count.without(&markers[usize::from(id.0)]).len();
        (count > 0).then_some((*id, count))
    });
    let missed = missed.collect();
    let positions = own.positions.iter().map(|(id, series)| (*id, series));
    let outages = outages(sources, &[consumer], positions, &own.read, (pieces, unavailable)).await;
    ConsumerLedger { outages, missed }
}

/// The outages of a consumer, or of the members of a group together. `read` counts their records.
/// A wait begins when a record is acknowledged or committed, whichever comes first.
pub(super) async fn outages<'a>(
    sources: &Sources<'_>,
    consumers: &[usize],
    positions: impl Iterator<Item = (PartitionId, &'a Series)>,
    read: &Series,
    (pieces, unavailable): (&[Vec<Piece>], &[Vec<Interval>]),
) -> Outages {
    let (history, schedule) = (sources.history, &sources.layout.schedule);
    let specs = consumers.iter().map(|index| &schedule.consumers[*index]);
    let Some(spec) = specs.clone().min_by_key(|spec| spec.start) else { return Outages::default() };
    let joining = joining(schedule, spec);
    let [running, joined] = [Micros::ZERO, joining]
        .map(|rejoining| polling(schedule, history, consumers, (joining, rejoining)));
    let starts_at_latest = match spec.group() {
        Some(_) => spec.config.auto_offset_reset == AutoOffsetReset::Latest,
        None => spec.config.starts_at_latest,
    };
    let mut standstills = Vec::new();
    for (id, positions) in positions {
        let Some(partition) = history.partition(id) else { continue };
        let first = partition.high_watermark.at(spec.start).filter(|_| starts_at_latest);
        let own = stretches(positions, (spec.start, history.now)).await.into_iter();
        // Nobody waits for records that were deleted on purpose.
        let own = own.map(|((from, to), at)| ((from, partition.exists_until(to)), at));
        let own = own.filter(|((from, to), _)| from < to);
        let own = own.map(|(when, at)| Standstill { position: at.or(first).unwrap_or(0), when });
        standstills.push((id, own.collect::<Vec<_>>()));
    }
    let acknowledged = unread::waits(sources, pieces, &standstills).await;
    let mut partitions = Vec::new();
    for (id, own) in standstills {
        let committed = &history.partitions[usize::from(id.0)].high_watermark;
        let mut waits = Vec::new();
        for Standstill { position, when } in own {
            let mut all = above(committed, position, when);
            all.extend(clipped(&acknowledged[usize::from(id.0)], when));
            waits.extend(merged(all).into_iter().flat_map(|wait| clipped(&running, wait)));
        }
        // A wait that outlasts the join counts from the member's restart.
        waits.retain(|wait| {
            clipped(&joined, *wait).any(|own| own == *wait || own.1.since(own.0) > DELAY)
        });
        waits.retain(|wait| !is_slow_record(schedule, consumers, *wait));
        partitions.push((id, waits));
    }
    let any = merged(partitions.iter().flat_map(|(_, waits)| waits).copied().collect());
    let idle = stretches(read, (spec.start, history.now)).await;
    let whole = idle.into_iter().flat_map(|(stretch, _)| clipped(&any, stretch));
    let whole = Vec::from_iter(whole.filter(|wait| !is_slow_record(schedule, consumers, *wait)));
    let chosen = specs
        .clone()
        .map(|spec| chosen_wait(&spec.config) + usual_transaction(schedule, spec))
        .max();
    let mut usual = UsualWait::new(schedule, chosen.unwrap_or_default(), 1);
    // Other work explains a wait only if the partition could have been read, and there was work.
    let usual_length = DELAY + usual.chosen + usual.network;
    let idle: Vec<_> =
        whole.iter().filter(|(from, to)| to.since(*from) > usual_length).copied().collect();
    let failures: Vec<_> =
        unavailable.iter().map(|own| merged([&own[..], &idle].concat())).collect();
    let busy = specs.map(|spec| other_work(&spec.config, partitions.len())).max();
    usual.network = usual.network + busy.unwrap_or_default();
    Outages::of(whole, partitions.into_iter(), usual, &failures)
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
    let writers = schedule.producers.iter().filter(|it| waits && it.topic == reader.topic);
    let lengths = writers.filter(|it| it.config.transactional_id.is_some()).filter_map(|writer| {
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
    let owner = |own: &GroupPartition| own.owners.iter().rfind(|(since, _)| *since < to)?.1;
    let member = owner(group.partition(id)?)?;
    let ConsumerSpec { config, topic, .. } = &schedule.consumers[usize::from(member)];
    let writers = schedule.producers.iter().filter(|it| it.topic == *topic);
    let fetch =
        config.max_partition_fetch_bytes / writers.map(|it| it.config.record_size).min()?.max(1);
    let others = group.partitions.iter().filter(|own| owner(own) == Some(member));
    let records = others.filter_map(|own| {
        let records = u64::try_from(own.position.at(to)? - own.position.at(from)?).ok()?;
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

/// When the script lets at least one of these consumers read, less `joining` at its first start and
/// `rejoining` later.
pub fn polling(
    schedule: &Schedule,
    history: &History,
    consumers: &[usize],
    (joining, rejoining): (Micros, Micros),
) -> Vec<Interval> {
    let mut polling = Vec::new();
    for &consumer in consumers {
        let mut since = Some(schedule.consumers[consumer].start + joining);
        for (time, index, _) in &history.actions {
            let action = &schedule.actions[*index as usize].action;
            match action {
                _ if action.target() != ActionTarget::Consumer(consumer as u16) => {}
                Action::SetConsuming { on: true, .. } | Action::Client(_, ClientVerb::Start) => {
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
        let positions = history.consumers[consumer].positions.iter().find(|own| own.0 == id);
        let Some((partition, (_, positions))) = history.partition(id).zip(positions) else {
            return Vec::new();
        };
        missed((history, self.trace()), node, partition, positions)
    }
}

/// The committed offsets that a consumer went past. Either it reset its position forwards, or a new
/// leader wrote other records at offsets that it had read, and it did not notice (KIP-320).
fn missed(
    (history, trace): (&History, &Trace),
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
    let own = trace.facts.iter().filter(|(_, fact)| fact.node == node);
    let resets = own.filter_map(|(_, fact)| match fact.event {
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
