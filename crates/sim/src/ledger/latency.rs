//! How long producers waited for acknowledgements.

use super::delays::Wait;
use super::{Detail, Sources, Timeline};
use crate::Run;
use crate::pause::{self, pause};
use crate::recording::series::Scan;
use highwater_protocol::{Micros, PartitionId, Time, order};

/// From `send` to the acknowledgement, over every record that was acknowledged. Percentiles are by
/// nearest rank: the smallest latency that this many of a hundred records did not exceed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Latency {
    pub records: u64,
    pub p50: Micros,
    pub p95: Micros,
    pub p99: Micros,
    pub max: Micros,
}

impl Latency {
    /// Of how many records took how long.
    async fn of(waits: &[(Micros, u64)]) -> Latency {
        let records = waits.iter().map(|(_, count)| count).sum::<u64>();
        let rank = |hundredths: u64| {
            let rank = (u128::from(records) * u128::from(hundredths)).div_ceil(100);
            ranked(waits, rank as u64)
        };
        let max = waits.iter().map(|(wait, _)| *wait).max().unwrap_or_default();
        Latency { records, p50: rank(50).await, p95: rank(95).await, p99: rank(99).await, max }
    }
}

impl Run {
    /// Of all producers in one partition: the latency, and how many records had been acknowledged
    /// at each instant at which there were more.
    pub async fn acknowledged_in(&self, id: PartitionId) -> (Latency, Vec<(Time, u64)>) {
        let (mut waits, mut progress) = (Vec::new(), Vec::new());
        for (producer, batches) in
            self.history().producers.iter().zip(&self.recorder.notes.acknowledgements)
        {
            let produced = Scan::new(&producer.produced);
            for batch in batches.iter().filter(|batch| batch.partition == id) {
                let values = batch.first..batch.first + batch.count;
                let each = Wait::of_writes(&produced, id, values, batch.time);
                waits.extend(each.map(|wait| (wait.length(), wait.records)));
                progress.push((batch.time, batch.count));
            }
            pause().await;
        }
        order::sort_by_key(&mut progress, |(time, _)| *time);
        for index in 1..progress.len() {
            progress[index].1 += progress[index - 1].1;
        }
        (Latency::of(&waits).await, progress)
    }
}

/// Bits of a wait that are sorted at once. Three times as many are enough for the longest run.
const DIGIT: u32 = 14;

/// The shortest time within which `rank` records were acknowledged; 0 for none. It is found digit
/// by digit: a long run has millions of waits, and sorting them would take seconds.
async fn ranked(waits: &[(Micros, u64)], mut rank: u64) -> Micros {
    let mut found = 0;
    for shift in [2 * DIGIT, DIGIT, 0] {
        let mut counts = vec![0_u64; 1 << DIGIT];
        for part in waits.chunks(pause::ITEMS) {
            pause().await;
            for (wait, count) in part.iter().filter(|(wait, _)| wait.0 >> shift >> DIGIT == found) {
                counts[(wait.0 >> shift) as usize % (1 << DIGIT)] += count;
            }
        }
        let mut digit = 0;
        while digit + 1 < counts.len() && counts[digit] < rank {
            rank -= counts[digit];
            digit += 1;
        }
        found = found << DIGIT | digit as u64;
    }
    if waits.is_empty() { Micros::ZERO } else { Micros(found) }
}

/// The latency of one producer's records, in all and over time. A ledger of harms has them only
/// for limits.
pub(super) async fn of_producer(sources: &Sources<'_>, producer: usize) -> (Latency, Timeline) {
    if sources.detail == Detail::Unusual && sources.layout.schedule.limits.is_empty() {
        return Default::default();
    }
    let produced = Scan::new(&sources.history.producers[producer].produced);
    let acknowledged = &sources.notes.acknowledgements[producer];
    let mut timeline = Timeline::until(sources.history.now);
    // Most waits are short, and are only counted.
    let mut short = vec![0; 1 << DIGIT];
    let mut waits = Vec::new();
    for (read, batch) in acknowledged.iter().enumerate() {
        if read.is_multiple_of(pause::ITEMS) {
            pause().await;
        }
        let values = batch.first..batch.first + batch.count;
        for wait in Wait::of_writes(&produced, batch.partition, values, batch.time) {
            timeline.note(wait.since, wait.until);
            match short.get_mut(wait.length().0.min(1 << DIGIT) as usize) {
                Some(count) => *count += wait.records,
                None => waits.push((wait.length(), wait.records)),
            }
        }
    }
    waits.extend((0..).map(Micros).zip(short).filter(|(_, count)| *count > 0));
    (Latency::of(&waits).await, timeline)
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        /// Goal: the same figures as from a plain list, a wait a record.
        #[test]
        fn as_from_a_plain_list(waits in prop::collection::vec((0..50_u64, 1..30_u64), 0..30)) {
            let of: Vec<_> = waits.iter().map(|(wait, count)| (Micros(*wait), *count)).collect();
            let each = waits.iter().flat_map(|(wait, count)| vec![*wait; *count as usize]);
            let mut each: Vec<u64> = each.collect();
            each.sort_unstable();
            let rank = |hundredths: usize| {
                let rank = (each.len() * hundredths).div_ceil(100).max(1);
                Micros(each.get(rank - 1).copied().unwrap_or(0))
            };
            let (p50, p95, p99, max) = (rank(50), rank(95), rank(99), rank(100));
            let records = each.len() as u64;
            let latency = pause::at_once(Latency::of(&of));
            prop_assert_eq!(latency, Latency { records, p50, p95, p99, max });
        }
    }
}
