//! Replication throttles at a broker (`ReplicationQuotaManager`; R3.21, R3.22).

use super::{Broker, BrokerInfo};
use crate::event::Event;
use crate::io::Outbox;
use crate::message::{FetchPartitionResponse, FetchRequest};
use crate::metadata::ConfigResource;
use crate::throttle::{LISTS, RATES};
use crate::time::{Micros, Time};
use crate::types::{NodeId, PartitionId};
use crate::wait::{Wait, WaitKind};

/// `replication.quota.window.num` and `replication.quota.window.size.seconds`.
const SAMPLES: usize = 11;
const SAMPLE: Micros = Micros::from_secs(1);
const WINDOW: Micros = Micros(SAMPLE.0 * SAMPLES as u64);

/// About the bytes of an empty fetch response, and of a partition's fields in one.
const RESPONSE_BYTES: u64 = 17;
const PARTITION_BYTES: u64 = 55;

#[derive(Clone, Debug)]
pub(super) struct Throttles {
    pub leader: Quota,
    pub follower: Quota,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Quota {
    /// The index of its settings in [`RATES`] and [`LISTS`].
    side: usize,
    /// A ring, with one place more than [`SAMPLES`] (class `SampledStat`).
    samples: Vec<Sample>,
    current: usize,
    held: Vec<Held>,
}

/// Its times are one window ahead of the run's, so that it can begin before the run.
#[derive(Clone, Copy, Debug)]
struct Sample {
    start: Time,
    last: Time,
    bytes: u64,
}

/// When a replica was last held back, and at which rate. No rule reads it.
#[derive(Clone, Copy, Debug)]
struct Held {
    replica: (PartitionId, NodeId),
    at: Time,
    rate: u64,
}

impl Sample {
    fn new(now: Time) -> Sample {
        Sample { start: now + WINDOW, last: now + WINDOW, bytes: 0 }
    }

    fn purged(self, now: Time) -> Sample {
        if self.last <= now { Sample::new(now) } else { self }
    }
}

impl Quota {
    fn record(&mut self, bytes: u64, now: Time) {
        let new = Sample { bytes, ..Sample::new(now) };
        match self.samples.get_mut(self.current) {
            Some(open) if new.start.since(open.start) < SAMPLE => {
                (open.last, open.bytes) = (new.last, open.bytes + bytes);
                return;
            }
            Some(_) => self.current = (self.current + 1) % (SAMPLES + 1),
            None => {}
        }
        match self.samples.get_mut(self.current) {
            Some(oldest) => *oldest = new,
            None => self.samples.push(new),
        }
    }

    /// Class `SimpleRate`: the bytes of all samples, over the time since the oldest began.
    fn is_exceeded(&self, rate: u64, now: Time) -> bool {
        let (mut bytes, mut time) = (0, SAMPLE);
        for sample in self.samples.iter().map(|sample| sample.purged(now)) {
            bytes += sample.bytes;
            time = time.max((now + WINDOW).since(sample.start));
        }
        bytes.saturating_mul(1_000_000) > rate.saturating_mul(time.0)
    }

    fn lists(&self, known: &BrokerInfo, id: PartitionId) -> bool {
        known.image.lists(LISTS[self.side], id, known.id)
    }

    /// The broker's own rate or else the cluster's, if its replica is listed.
    fn rate(&self, known: &BrokerInfo, id: PartitionId) -> Option<u64> {
        let of = |resource| known.image.config(resource, RATES[self.side]);
        let rate = of(ConfigResource::Broker(known.id)).or_else(|| of(ConfigResource::Cluster))?;
        self.lists(known, id).then_some(rate.unsigned_abs())
    }

    /// Decides whether a replica that is out of sync gets nothing now.
    pub(crate) fn holds_back(
        &mut self,
        known: &BrokerInfo,
        replica: (PartitionId, NodeId),
        out: &mut Outbox,
    ) -> bool {
        let (now, cause) = (out.now(), out.cause());
        let Some(rate) = self.rate(known, replica.0) else { return false };
        self.samples.iter_mut().for_each(|sample| *sample = sample.purged(now));
        if !self.is_exceeded(rate, now) {
            return false;
        }
        if !self.has_held(replica, rate, now) {
            out.emit(Event::Throttled { partition: replica.0, replica: replica.1, rate });
            out.resume(cause);
        }
        self.held.retain(|held| held.replica != replica);
        self.held.push(Held { replica, at: now, rate });
        true
    }

    /// A throttle lets records through in bursts, so it is in the way for a whole window.
    fn has_held(&self, replica: (PartitionId, NodeId), rate: u64, now: Time) -> bool {
        self.held.iter().any(|it| (it.replica, it.rate) == (replica, rate) && now < it.at + WINDOW)
    }
}

/// A leader fills a fetch up to its limit with the start of the next batch. The follower drops
/// that part, but both count it (R3.22).
fn transferred(answer: &FetchPartitionResponse, max_bytes: u32) -> u64 {
    let (size, limit) = (super::fetch::size(answer), u64::from(max_bytes));
    let has_more = answer.records.last().is_some_and(|it| it.next_offset() < answer.high_watermark);
    // Far below this limit, that of the whole response has ended the read.
    if has_more && 2 * size > limit { size.max(limit) } else { size }
}

impl Broker {
    pub(super) fn notice_throttles(&mut self, now: Time) {
        let mut keys = self.known.image.configs.iter().map(|(_, key, _)| key);
        if self.throttles.is_some() || !keys.any(|key| LISTS.contains(key)) {
            return;
        }
        let mut leader = Quota::default();
        // R3.22: a leader has measured all along, two empty responses a second.
        let mut led = self.partitions.iter().filter_map(|own| own.leading.as_ref());
        if led.any(|own| !own.remotes.is_empty()) {
            let starts = (0..SAMPLES as u64).map(|index| now + SAMPLE * index);
            let sample = |start| Sample { start, last: start + SAMPLE, bytes: 2 * RESPONSE_BYTES };
            (leader.samples, leader.current) = (starts.map(sample).collect(), SAMPLES - 1);
        }
        let follower = Quota { side: 1, ..Quota::default() };
        self.throttles = Some(Box::new(Throttles { leader, follower }));
    }

    fn is_outside_isr(&self, id: PartitionId, follower: NodeId) -> bool {
        let remote = self.partition(id).and_then(|own| own.leading.as_ref()?.remote(follower));
        remote.is_some_and(|remote| !remote.in_committed_isr)
    }

    /// `ReplicaManager.shouldLeaderThrottle`.
    #[inline]
    pub(super) fn withholds(
        &mut self,
        id: PartitionId,
        follower: NodeId,
        out: &mut Outbox,
    ) -> bool {
        let applies = self.throttles.is_some() && self.is_outside_isr(id, follower);
        let throttles = self.throttles.as_mut().filter(|_| applies);
        throttles.is_some_and(|own| own.leader.holds_back(&self.known, (id, follower), out))
    }

    /// The same for a parked fetch, which then goes on waiting.
    #[inline]
    pub(super) fn would_withhold(&self, id: PartitionId, follower: NodeId, now: Time) -> bool {
        self.throttles.as_ref().is_some_and(|own| {
            self.is_outside_isr(id, follower)
                && own
                    .leader
                    .rate(&self.known, id)
                    .is_some_and(|it| own.leader.is_exceeded(it, now))
        })
    }

    /// Counts a response to any follower, in sync or not.
    #[inline]
    pub(super) fn count_sent(
        &mut self,
        request: &FetchRequest,
        answers: &[FetchPartitionResponse],
        now: Time,
    ) {
        let Some(own) = self.throttles.as_mut().filter(|_| request.replica.is_some()) else {
            return;
        };
        let mut bytes = RESPONSE_BYTES;
        for (fetch, answer) in request.partitions.iter().zip(answers) {
            if !answer.records.is_empty() && own.leader.lists(&self.known, answer.partition) {
                bytes += PARTITION_BYTES + transferred(answer, fetch.max_bytes);
            }
        }
        own.leader.record(bytes, now);
    }

    #[inline]
    pub(super) fn count_received(&mut self, answer: &FetchPartitionResponse, now: Time) {
        if let Some(Throttles { follower, .. }) = self.throttles.as_deref_mut()
            && follower.lists(&self.known, answer.partition)
        {
            follower.record(transferred(answer, self.known.config.replica_fetch_max_bytes), now);
        }
    }

    /// The throttle by which this broker holds a replica back, its own or a follower's.
    pub fn throttle_wait(&self, id: PartitionId, replica: NodeId, now: Time) -> Option<Wait> {
        let throttles = self.throttles.as_ref()?;
        let (quota, kind, applies) = match replica == self.id() {
            true => (&throttles.follower, WaitKind::FollowerThrottle, self.lags(id)),
            false => {
                (&throttles.leader, WaitKind::LeaderThrottle, self.is_outside_isr(id, replica))
            }
        };
        let rate = quota.rate(&self.known, id).filter(|_| applies)?;
        let wait = Wait::new(kind, replica).on(&[self.partition(id)?.leader?]).about(id);
        quota.has_held((id, replica), rate, now).then(|| wait.with(rate))
    }
}
