//! Outages as a client saw them: it had something to write or to read, and nothing got through.

use super::availability::total;
use super::{DELAY, Interval, merged};
use crate::schedule::Schedule;
use highwater_protocol::{Micros, PartitionId, Time};
use std::cmp::Reverse;

/// The outages of one client. Each is longer than [`DELAY`], and than the client's usual wait.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Outages {
    /// When nothing got through in any partition.
    pub whole: Vec<Interval>,
    /// When nothing got through in one partition. Ascending by id; only partitions with an outage.
    pub partitions: Vec<(PartitionId, Vec<Interval>)>,
}

impl Outages {
    pub fn is_empty(&self) -> bool {
        self.partitions.is_empty()
    }

    pub fn of_partition(&self, partition: PartitionId) -> &[Interval] {
        let index = self.partitions.binary_search_by_key(&partition, |(id, _)| *id);
        index.map_or(&[], |index| &self.partitions[index].1)
    }

    /// The partition with the most time in outages, and its outages.
    pub fn worst(&self) -> Option<(PartitionId, &[Interval])> {
        let worst = self.partitions.iter().max_by_key(|(id, times)| (total(times), Reverse(*id)));
        worst.map(|(id, times)| (*id, &times[..]))
    }

    /// Whether these outages of one partition say more than those of all partitions together.
    pub fn exceed_whole(&self, times: &[Interval]) -> bool {
        self.whole.is_empty() || total(times) > total(&self.whole) + DELAY
    }

    /// How long the client was out in all: in its worst partition, or in all of them if that is
    /// about the same.
    pub fn time(&self) -> Micros {
        let worst = self.worst().map(|(_, times)| times).filter(|times| self.exceed_whole(times));
        total(worst.unwrap_or(&self.whole))
    }

    /// Whether one lasts until a time.
    pub fn lasts_until(&self, end: Time) -> bool {
        self.partitions.iter().any(|(_, times)| times.last().is_some_and(|(_, to)| *to == end))
    }

    /// Keeps those of a client's waits that are outages. `whole` are its waits over all partitions.
    pub(super) fn of(
        whole: Vec<Interval>,
        partitions: impl Iterator<Item = (PartitionId, Vec<Interval>)>,
        usual: UsualWait,
        unavailable: &[Vec<Interval>],
    ) -> Outages {
        let is_longer = |(from, to): &Interval, than: Micros| to.since(*from) > DELAY + than;
        let outages = partitions.filter_map(|(id, mut waits)| {
            let unavailable = unavailable.get(usize::from(id.0)).map_or(&[][..], Vec::as_slice);
            waits.retain(|wait| {
                is_longer(wait, usual.whole())
                    || is_longer(wait, usual.chosen) && clipped(unavailable, *wait).next().is_some()
            });
            (!waits.is_empty()).then_some((id, waits))
        });
        let partitions: Vec<(PartitionId, Vec<Interval>)> = outages.collect();
        let any = merged(partitions.iter().flat_map(|(_, times)| times).copied().collect());
        let is_outage = |wait: &Interval| {
            is_longer(wait, usual.chosen) && clipped(&any, *wait).next().is_some()
        };
        Outages { whole: whole.into_iter().filter(is_outage).collect(), partitions }
    }

    /// Without the series of short outages, in which a client is slow but never stops.
    pub(super) fn stops(&self) -> Outages {
        let stops = |all: &[Interval]| -> Vec<Interval> {
            let is_short = |(from, to): &Interval| to.since(*from) <= SHORT;
            let series = all.chunk_by(|one, next| {
                is_short(one) && is_short(next) && next.0.since(one.1) <= DELAY
            });
            series.filter(|series| series.len() < SERIES).flatten().copied().collect()
        };
        let partitions = self.partitions.iter().map(|(id, times)| (*id, stops(times)));
        let partitions: Vec<_> = partitions.filter(|(_, times)| !times.is_empty()).collect();
        let any = merged(partitions.iter().flat_map(|(_, times)| times).copied().collect());
        let whole = self.whole.iter().filter(|outage| clipped(&any, **outage).next().is_some());
        Outages { whole: whole.copied().collect(), partitions }
    }
}

/// So many outages in a row, none longer than `SHORT`, are slowness.
const SERIES: usize = 4;
pub(super) const SHORT: Micros = Micros::from_secs(7);

/// The requests in flight that excuse a wait. Some libraries allow a million, but responses arrive
/// all the while that a broker works through those.
const IN_FLIGHT_MAX: u16 = 5;

/// How long a client may wait although nothing has failed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct UsualWait {
    /// By its own settings, such as `linger.ms`.
    pub chosen: Micros,
    /// Because the script's links are slow from the start, or it works on other partitions.
    pub network: Micros,
    /// The part of `network` that one request and its replication take.
    pub request: Micros,
}

impl UsualWait {
    pub(super) fn whole(self) -> Micros {
        self.chosen + self.network
    }

    /// A request and the replication behind it take two round trips, and a broker handles the
    /// `requests` of a connection one at a time. Connecting and getting metadata take two more.
    pub(super) fn new(schedule: &Schedule, chosen: Micros, requests: u16) -> UsualWait {
        let environment = &schedule.environment;
        let links = environment.links.iter().map(|link| {
            link.latency.unwrap_or(environment.latency) + link.jitter.unwrap_or(environment.jitter)
        });
        let link = links.fold(environment.latency + environment.jitter, Micros::max);
        let fetches =
            schedule.brokers.iter().map(|spec| match spec.config.replica_fetch_min_bytes {
                0 | 1 => spec.config.fetch_send_time,
                _ => spec.config.fetch_send_time + spec.config.replica_fetch_wait_max_ms,
            });
        let request = (link * 2 + fetches.max().unwrap_or_default()) * 2;
        let requests = requests.min(IN_FLIGHT_MAX);
        UsualWait { chosen, network: request * (u64::from(requests) + 1), request }
    }
}

/// The parts of ascending intervals that lie within another one.
pub fn clipped(intervals: &[Interval], (from, to): Interval) -> impl Iterator<Item = Interval> {
    let later = &intervals[intervals.partition_point(|(_, end)| *end <= from)..];
    let within = later.iter().take_while(move |(start, _)| *start < to);
    within.map(move |(start, end)| ((*start).max(from), (*end).min(to)))
}

/// The parts of `intervals` outside `holes`. Both are in order and apart.
pub fn without(intervals: &[Interval], holes: &[Interval]) -> Vec<Interval> {
    let mut found = Vec::new();
    for (mut from, to) in intervals.iter().copied() {
        for (start, end) in clipped(holes, (from, to)) {
            found.push((from, start));
            from = end;
        }
        found.push((from, to));
    }
    merged(found)
}
