//! When none of a producer's writes succeeded, and when they were slow.

use super::delays::{Baseline, Delays, Meter, Wait};
use super::notes::Acknowledgements;
use super::outages::{Outages, UsualWait, clipped, without};
use super::pieces::AnsweredRange;
use super::{Answer, DELAY, Detail, Interval, Sources, Timeline, merged};
use crate::pause::{self, pause};
use crate::recording::series::Scan;
use highwater_protocol::sorted::SortedMap;
use highwater_protocol::{Micros, PartitionId, Time};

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

/// One producer, with the responses to its records.
pub(super) struct Writer<'a> {
    pub sources: &'a Sources<'a>,
    pub producer: usize,
    pub responses: &'a [AnsweredRange],
}

impl Writer<'_> {
    fn estimate(&self) -> UsualWait {
        let schedule = &self.sources.layout.schedule;
        let config = &schedule.producers[self.producer].config;
        UsualWait::new(schedule, config.linger_ms, config.max_in_flight_requests_per_connection)
    }

    fn sent(&self, value: u64) -> Time {
        self.sources.sent(self.producer, value)
    }

    fn notes(&self) -> &Acknowledgements {
        &self.sources.notes.acknowledgements[self.producer]
    }

    /// A transaction's writes succeed with its commit. These are the waits for one that neither the
    /// producer's next records nor its member's group show.
    fn commit_waits(&self) -> Vec<Interval> {
        let now = self.sources.history.now;
        let history = &self.sources.history.producers[self.producer];
        let config = &self.sources.layout.schedule.producers[self.producer].config;
        let waits = history.commit_waits.iter().map(|&(from, to)| (from, to.min(now)));
        let counts = |&(from, to): &Interval| {
            to.since(from) > DELAY
                && (to == now || config.input.is_none())
                && history.produced.at(from) == history.produced.at(from + DELAY)
        };
        waits.filter(counts).collect()
    }

    /// `unavailable` says for each partition when it could take no writes with acks=all.
    pub(super) async fn outages(&self, unavailable: &[Vec<Interval>]) -> Outages {
        let now = self.sources.history.now;
        let mut whole = Writes::default();
        let mut partitions: SortedMap<PartitionId, Writes> = SortedMap::new();
        for (index, batch) in self.notes().iter().enumerate() {
            if index.is_multiple_of(pause::ITEMS) {
                pause().await;
            }
            whole.succeeded(batch.time);
            partitions.entry(batch.partition).or_default().succeeded(batch.time);
        }
        for (first, end, response) in self.responses {
            let Some(partition) = response.partition else { continue };
            let attempts: Vec<Interval> = match response.answer {
                Answer::Acknowledged if !response.late => continue,
                Answer::Acknowledged => {
                    let batches = response.batches(*first..*end, self.notes());
                    merged(batches.map(|(values, time)| (self.sent(values.start), time)).collect())
                }
                _ => {
                    let from = self.sent(*first);
                    let to = response.times.map_or(now, |(time, _)| time);
                    vec![(from, to.max(from + Micros(1)))]
                }
            };
            whole.attempts.extend(&attempts);
            partitions.entry(partition).or_default().attempts.extend(attempts);
        }
        let mut batches = self.notes().iter().peekable();
        let mut partition = None;
        for wait in self.commit_waits() {
            while let Some(batch) = batches.next_if(|batch| batch.time <= wait.0 + DELAY) {
                partition = Some(batch.partition);
            }
            if let Some(id) = partition {
                whole.attempts.push(wait);
                partitions.entry(id).or_default().attempts.push(wait);
            }
        }
        let partitions = partitions.into_iter().map(|(id, writes)| (id, writes.waits(now)));
        Outages::of(whole.waits(now), partitions, self.estimate(), unavailable)
    }

    /// See [`super::ProducerLedger::unacknowledged`]. A ledger of harms doesn't have it.
    pub(super) fn unacknowledged(&self) -> Timeline {
        let history = self.sources.history;
        if self.sources.detail == Detail::Unusual {
            return Timeline::default();
        }
        let produced = &Scan::new(&history.producers[self.producer].produced);
        let mut timeline = Timeline::until(history.now);
        for (first, end, response) in self.responses {
            if response.answer == Answer::Acknowledged {
                continue;
            }
            let until = response.times.map_or(history.now, |(time, _)| time);
            let partition = response.partition.unwrap_or_default();
            for wait in Wait::of_writes(produced, partition, *first..*end, until) {
                if response.answer.is_failure() || wait.length() > DELAY {
                    timeline.note(wait.since, until);
                }
            }
        }
        timeline
    }

    /// The outages that are more than slowness, and how long the records waited.
    pub(super) async fn delays(&self, all: &Outages) -> (Outages, Delays) {
        let produced = &Scan::new(&self.sources.history.producers[self.producer].produced);
        let mut first_waits = self.notes().iter().flat_map(|batch| {
            Wait::of_writes(
                produced,
                batch.partition,
                batch.first..batch.first + batch.count,
                batch.time,
            )
        });
        let mut baseline = Baseline::new(self.sources, self.estimate(), &mut first_waits);
        let outages = all.stops();
        let series = all
            .partitions
            .iter()
            .map(|(id, times)| (*id, without(times, outages.of_partition(*id))));
        baseline.series.partitions = series.collect();
        let mut meter = Meter::new(baseline, &outages, None);
        let now = self.sources.history.now;
        for (first, end, response) in self.responses {
            let Some(id) = response.partition else { continue };
            let answered = response.times.map_or(now, |(time, _)| time);
            let batches = match response.answer {
                Answer::Acknowledged if !response.late => continue,
                Answer::Acknowledged => response.batches(*first..*end, self.notes()).collect(),
                // A record that failed in an outage could not have been written before its end.
                _ => {
                    let outage = outages.of_partition(id).iter().find(|when| answered < when.1);
                    let outage = outage.filter(|when| when.0 <= answered);
                    vec![(*first..*end, outage.map_or(answered, |when| when.1))]
                }
            };
            for (values, until) in batches {
                Wait::of_writes(produced, id, values, until).for_each(|wait| meter.note(wait));
            }
            pause().await;
        }
        let delays = meter.finish();
        (outages, delays)
    }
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
