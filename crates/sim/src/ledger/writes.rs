//! When none of a producer's writes succeeded.

use super::outages::{Outages, UsualWait, clipped};
use super::pieces::AnsweredRange;
use super::{Answer, DELAY, Interval, Sources, merged};
use crate::pause::{self, pause};
use highwater_protocol::{Micros, PartitionId, Time};
use std::collections::BTreeMap;

/// The writes of a producer to one partition, or to all.
#[derive(Clone, Debug, Default)]
struct Writes {
    last_success: Time,
    /// From one success to the next, where that took longer than [`DELAY`].
    gaps: Vec<Interval>,
    /// From `send` to the response, for records that were late, failed or are still pending.
    attempts: Vec<Interval>,
}

impl Writes {
    fn succeeded(&mut self, time: Time) {
        if time.since(self.last_success) > DELAY {
            self.gaps.push((self.last_success, time));
        }
        self.last_success = time;
    }

    /// In each gap, the time from the first attempt to the last. A producer whose writes fail at
    /// once is out until the next success, unless it has stopped trying.
    fn waits(mut self, end: Time) -> Vec<Interval> {
        self.succeeded(end);
        let attempts = merged(self.attempts);
        let wait = |gap: &Interval| {
            let (from, to) = clipped(&attempts, *gap).reduce(|first, last| (first.0, last.1))?;
            Some((from, if gap.1.since(to) <= DELAY { gap.1 } else { to }))
        };
        self.gaps.iter().filter_map(wait).collect()
    }
}

pub(super) fn usual_wait(sources: &Sources, producer: usize) -> UsualWait {
    let schedule = &sources.layout.schedule;
    let config = &schedule.producers[producer].config;
    UsualWait::new(schedule, config.linger_ms, config.max_in_flight_requests_per_connection)
}

/// A transaction's writes succeed with its commit. These are the waits for one that neither the
/// producer's next records nor its member's group show.
fn commit_waits(sources: &Sources, producer: usize) -> Vec<Interval> {
    let (now, own) = (sources.history.now, &sources.history.producers[producer]);
    let is_output = sources.layout.schedule.producers[producer].config.input.is_some();
    let waits = own.commit_waits.iter().map(|&(from, to)| (from, to.min(now)));
    let counts = |&(from, to): &Interval| {
        to.since(from) > DELAY
            && (to == now || !is_output)
            && own.produced.at(from) == own.produced.at(from + DELAY)
    };
    waits.filter(counts).collect()
}

/// `unavailable` says for each partition when it could take no writes with acks=all.
pub(super) async fn outages(
    sources: &Sources<'_>,
    producer: usize,
    responses: &[AnsweredRange],
    unavailable: &[Vec<Interval>],
) -> Outages {
    let (now, sent) = (sources.history.now, |value: u64| sources.sent(producer, value));
    let notes = &sources.notes.acknowledgements[producer];
    let mut whole = Writes::default();
    let mut partitions: BTreeMap<PartitionId, Writes> = BTreeMap::new();
    for (index, batch) in notes.iter().enumerate() {
        if index.is_multiple_of(pause::ITEMS) {
            pause().await;
        }
        whole.succeeded(batch.time);
        partitions.entry(batch.partition).or_default().succeeded(batch.time);
    }
    for (first, end, response) in responses {
        let Some(partition) = response.partition else { continue };
        let attempts: Vec<Interval> = match response.answer {
            Answer::Acknowledged if !response.late => continue,
            Answer::Acknowledged => {
                let batches = response.batches((*first, *end), notes);
                merged(batches.map(|(value, time)| (sent(value), time)).collect())
            }
            _ => {
                let (from, to) = (sent(*first), response.times.map_or(now, |(time, _)| time));
                vec![(from, to.max(from + Micros(1)))]
            }
        };
        whole.attempts.extend(&attempts);
        partitions.entry(partition).or_default().attempts.extend(attempts);
    }
    let (mut batches, mut partition) = (notes.iter().peekable(), None);
    for wait in commit_waits(sources, producer) {
        while let Some(batch) = batches.next_if(|batch| batch.time <= wait.0 + DELAY) {
            partition = Some(batch.partition);
        }
        if let Some(id) = partition {
            whole.attempts.push(wait);
            partitions.entry(id).or_default().attempts.push(wait);
        }
    }
    let partitions = partitions.into_iter().map(|(id, own)| (id, own.waits(now)));
    Outages::of(whole.waits(now), partitions, usual_wait(sources, producer), unavailable)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ms(millis: u64) -> Time {
        Time(millis * 1_000)
    }

    fn waits(successes: &[u64], attempts: &[(u64, u64)]) -> Vec<Interval> {
        let attempts = attempts.iter().map(|(from, to)| (ms(*from), ms(*to))).collect();
        let mut writes = Writes { attempts, ..Writes::default() };
        successes.iter().for_each(|time| writes.succeeded(ms(*time)));
        writes.waits(ms(60_000))
    }

    #[test]
    fn an_idle_producer_does_not_wait() {
        assert_eq!(waits(&[1_000, 30_000], &[]), []);
        assert_eq!(waits(&[1_000, 30_000], &[(25_000, 30_000)]), [(ms(25_000), ms(30_000))]);
    }

    #[test]
    fn quick_failures_last_while_the_producer_keeps_trying() {
        let failures: Vec<_> = (5..9).map(|second| (second * 1_000, second * 1_000 + 2)).collect();
        assert_eq!(waits(&[4_000, 9_000], &failures), [(ms(5_000), ms(9_000))]);
        assert_eq!(waits(&[4_000, 50_000], &failures), [(ms(5_000), ms(8_002))]);
    }
}
