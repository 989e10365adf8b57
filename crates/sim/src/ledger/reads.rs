//! What consumers experienced: when they got nothing although there were committed records, and
//! which records they never got.

use super::outages::{Outages, UsualWait, clipped};
use super::{DELAY, Interval, Sources, merged};
use crate::pause::{self, pause};
use crate::recording::history::PartitionHistory;
use crate::recording::series::Series;
use crate::recording::trace::TraceEvent;
use crate::recording::value_runs::ValueRuns;
use crate::schedule::Action;
use highwater_protocol::{Event, Micros, Offset, PartitionId, Time};

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ConsumerLedger {
    pub outages: Outages,
    /// How many committed records it went past without reading them, in each partition with any.
    pub missed: Vec<(PartitionId, u64)>,
}

/// `unavailable` says for each partition when it could take no writes with acks=all.
pub(super) async fn ledger(
    sources: &Sources<'_>,
    consumer: usize,
    unavailable: &[Vec<Interval>],
) -> ConsumerLedger {
    let (history, schedule) = (sources.history, &sources.layout.schedule);
    let (own, spec) = (&history.consumers[consumer], &schedule.consumers[consumer]);
    let polling = polling(sources, consumer);
    let (mut partitions, mut missed) = (Vec::new(), Vec::new());
    for (id, positions) in &own.positions {
        let Some(partition) = history.partition(*id) else { continue };
        let committed = &partition.high_watermark;
        let first = committed.at(spec.start).filter(|_| spec.config.starts_at_latest);
        let mut waits = Vec::new();
        for (stretch, position) in stretches(positions, (spec.start, history.now)).await {
            let above = above(committed, position.or(first).unwrap_or(0), stretch);
            waits.extend(above.into_iter().flat_map(|wait| clipped(&polling, wait)));
        }
        partitions.push((*id, waits));
        let count = self::missed(sources, consumer, partition, positions);
        missed.extend((count > 0).then_some((*id, count)));
    }
    let any = merged(partitions.iter().flat_map(|(_, waits)| waits).copied().collect());
    let idle = stretches(&own.read, (spec.start, history.now)).await;
    let whole = idle.into_iter().flat_map(|(stretch, _)| clipped(&any, stretch)).collect();
    let config = &spec.config;
    let chosen = if config.fetch_min_bytes > 1 { config.fetch_max_wait_ms } else { Micros::ZERO };
    let usual = UsualWait::new(schedule, chosen, 1);
    let outages = Outages::of(whole, partitions.into_iter(), usual, unavailable);
    ConsumerLedger { outages, missed }
}

/// When the script lets the consumer read.
fn polling(sources: &Sources, consumer: usize) -> Vec<Interval> {
    let schedule = &sources.layout.schedule;
    let mut since = Some(schedule.consumers[consumer].start);
    let mut polling = Vec::new();
    for (time, index, _) in &sources.history.actions {
        match schedule.actions[*index as usize].action {
            Action::SetConsuming { consumer: of, on } if usize::from(of) == consumer => match on {
                true => since = since.or(Some(*time)),
                false => polling.extend(since.take().map(|since| (since, *time))),
            },
            _ => {}
        }
    }
    polling.extend(since.map(|since| (since, sources.history.now)));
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

/// How many committed records a consumer went past. Either it reset its position forwards, or a new
/// leader wrote other records at offsets that it had read, and it did not notice (KIP-320).
fn missed(
    sources: &Sources,
    consumer: usize,
    partition: &PartitionHistory,
    positions: &Series,
) -> u64 {
    let node = sources.layout.consumer_node(consumer);
    let mut missed = ValueRuns::default();
    let committed = partition.high_watermark.last().unwrap_or(0);
    let mut note = |from: Offset, to: Offset| {
        missed.insert(from.unsigned_abs(), u64::try_from(to.min(committed) - from).unwrap_or(0));
    };
    let own = sources.trace.facts.iter().filter(|(_, fact)| fact.node == node);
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
        before.into_iter().for_each(|before| note(before, *to));
    }
    for ((elected, _), leader) in partition.leaderships(sources.history.now) {
        let end = leader.and_then(|leader| partition.replica(leader)?.log_end_offset.at(elected));
        let (Some(end), Some(position)) = (end, positions.at(elected)) else { continue };
        let mut later = positions.range(positions.count_until(elected)..positions.len());
        if let Some((_, next)) = later.find(|(_, next)| *next != position) {
            note(end, position.min(next));
        }
    }
    missed.len()
}
