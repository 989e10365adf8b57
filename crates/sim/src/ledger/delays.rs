//! How long a client's records waited: in its outages, and in slow periods besides. A producer's
//! record waits for its response, and a reader's from its acknowledgement until it is read.

use std::ops::Range;

use highwater_protocol::{Micros, PartitionId, Time, order};

use super::outages::{Outages, UsualWait, clipped, without};
use super::{DELAY, Interval, Sources, total};
use crate::recording::series::Scan;
use crate::schedule::ActionKind;

/// A wait is slow if it is so many times the usual one, and longer than [`DELAY`].
pub const SLOWER: u64 = 10;
/// The usual wait is found among so many of the first, and some more for each partition.
const SAMPLES: usize = 1_000;
const SAMPLES_PER_PARTITION: usize = 4;
/// A reader catches up if its waits shrink by a second within so many seconds.
const CATCH_UP: u64 = 10;

/// Records of one partition that waited for the same time.
#[derive(Clone, Copy, Debug)]
pub(super) struct Wait {
    pub partition: PartitionId,
    pub since: Time,
    pub until: Time,
    pub records: u64,
}

impl Wait {
    pub(super) fn length(&self) -> Micros {
        self.until.since(self.since)
    }

    /// Of records with these values, one wait for each instant at which some were sent.
    pub(super) fn of_writes(
        produced: &Scan,
        partition: PartitionId,
        values: Range<u64>,
        until: Time,
    ) -> impl Iterator<Item = Wait> {
        let mut value = values.start;
        std::iter::from_fn(move || {
            let (since, sent) = (value < values.end).then(|| produced.above(value as i64))??;
            let next = values.end.min(sent.unsigned_abs());
            let records = next - std::mem::replace(&mut value, next);
            Some(Wait { partition, since, until, records })
        })
    }
}

/// What a harm adds to the waits of records.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Delay {
    /// Those that waited meanwhile.
    pub records: u64,
    /// Microseconds, summed over those records and the ones that queued behind them.
    pub sum: u64,
    /// Of slow periods: the longest wait. A write that waited mostly in an outage counts the rest.
    pub longest: Micros,
}

impl Delay {
    fn add(&mut self, records: u64, length: Micros) {
        self.sum = self.sum.saturating_add(records.saturating_mul(length.0));
    }
}

/// A time without an outage in which records of a partition waited far too long.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SlowPeriod {
    pub partition: PartitionId,
    pub when: Interval,
    /// Those whose wait ended in it.
    pub records: u64,
}

impl SlowPeriod {
    /// Returns whether the other one is near enough to be a part of this one.
    fn take_in(&mut self, other: &SlowPeriod) -> bool {
        let is_near = other.when.0 <= self.when.1 + DELAY && self.when.0 <= other.when.1 + DELAY;
        if is_near {
            self.when = (self.when.0.min(other.when.0), self.when.1.max(other.when.1));
            self.records += other.records;
        }
        is_near
    }
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Delays {
    /// The median wait before anything happened, in the partition of the slowest one. `None` if no
    /// wait was an ordinary one.
    pub usual: Option<Micros>,
    pub of_outages: Delay,
    pub of_slow_periods: Delay,
    /// Ascending by partition and time.
    pub slow_periods: Vec<SlowPeriod>,
}

/// What is known of a client's waits in one partition.
#[derive(Clone, Default)]
struct Track {
    slow_periods: Vec<SlowPeriod>,
    /// How much of a wait a reader's last break still accounts for, and when that was so.
    backlog: Micros,
    updated: Time,
    /// Whether that break was an outage. Otherwise the script had stopped the reader.
    is_of_outage: bool,
}

/// Sorts the waits of one client into its [`Delays`].
pub(super) struct Meter<'a> {
    outages: &'a Outages,
    /// When the script doesn't let a reader read. `None` for a producer.
    breaks: Option<&'a [Interval]>,
    baseline: Baseline,
    tracks: Vec<Track>,
    delays: Delays,
}

/// The waits that are usual for a client.
pub(super) struct Baseline {
    /// By partition id.
    usual: Vec<Option<Micros>>,
    estimate: UsualWait,
    /// Ordinary waits that began before this are for connections and metadata.
    started: Time,
    /// A longer wait is slow, whatever is usual.
    pub cap: Micros,
    /// The series of short outages. They are slowness, whatever is usual.
    pub series: Outages,
}

impl Baseline {
    /// `waits` begin with the earliest. Those above the estimate are never the usual ones.
    pub(super) fn new(
        sources: &Sources,
        estimate: UsualWait,
        waits: &mut dyn Iterator<Item = Wait>,
    ) -> Baseline {
        let actions = sources.layout.schedule.actions.iter();
        let troubles = actions.filter(|timed| timed.action.kind() != ActionKind::Workload);
        let calm_until = troubles.map(|timed| timed.at).min().unwrap_or(Time::NEVER);
        let partitions = sources.history.partitions.len();
        let mut calm = Vec::from_iter(waits.take(SAMPLES + SAMPLES_PER_PARTITION * partitions));
        calm.retain(|wait| wait.until <= calm_until && wait.length() <= estimate.whole());
        let started = calm.iter().map(|wait| wait.until).min().unwrap_or_default();
        let median = |waits: &[Wait]| waits.get(waits.len() / 2).map(Wait::length);
        order::sort_by_key(&mut calm, Wait::length);
        let mut usual = vec![median(&calm); partitions];
        order::sort_by_key(&mut calm, |wait| wait.partition);
        for waits in calm.chunk_by(|one, next| one.partition == next.partition) {
            usual[usize::from(waits[0].partition.0)] = median(waits);
        }
        Baseline { usual, estimate, started, cap: Micros(u64::MAX), series: Outages::default() }
    }

    /// The length above which a wait is slow.
    fn limit(&self, Wait { partition, since, until, .. }: Wait) -> Micros {
        if clipped(self.series.of_partition(partition), (since, until)).next().is_some() {
            return DELAY;
        }
        let usual = self.usual[usize::from(partition.0)].unwrap_or(self.estimate.request);
        (usual.max(self.estimate.chosen) * SLOWER).clamp(DELAY, self.cap)
    }

    fn is_start_up(&self, wait: Wait) -> bool {
        wait.since < self.started && wait.length() <= self.estimate.whole()
    }
}

impl<'a> Meter<'a> {
    pub(super) fn new(
        baseline: Baseline,
        outages: &'a Outages,
        breaks: Option<&'a [Interval]>,
    ) -> Meter<'a> {
        let tracks = vec![Track::default(); baseline.usual.len()];
        Meter { outages, breaks, baseline, tracks, delays: Delays::default() }
    }

    pub(super) fn note(&mut self, wait: Wait) {
        let Some(track) = self.tracks.get_mut(usize::from(wait.partition.0)) else { return };
        let length = wait.length();
        let when = (wait.since, wait.until);
        let outages = self.outages.of_partition(wait.partition);
        let met_outage = clipped(outages, when).next().is_some();
        if met_outage {
            self.delays.of_outages.records += wait.records;
        } else if length <= DELAY || self.baseline.is_start_up(wait) {
            track.backlog = Micros::ZERO;
            return;
        }
        let outside = without(&without(&[when], outages), self.breaks.unwrap_or_default());
        let away = length - total(&outside);
        // The records behind those that waited through a reader's break wait for that break too.
        let caught_up = wait.until.since(track.updated).0 / CATCH_UP;
        let backlog = Micros(track.backlog.0.saturating_sub(caught_up)).min(length);
        if away >= backlog {
            track.is_of_outage = met_outage;
        }
        let excused = away.max(backlog);
        if self.breaks.is_some() {
            track.backlog = excused;
            track.updated = wait.until;
        }
        if track.is_of_outage {
            self.delays.of_outages.add(wait.records, excused);
        }
        if length - excused > self.baseline.limit(wait) {
            let is_whole = self.breaks.is_some() || away * 2 < length;
            let shown = if is_whole { length } else { length - away };
            if shown > self.delays.of_slow_periods.longest {
                self.delays.of_slow_periods.longest = shown;
                self.delays.usual = self.baseline.usual[usize::from(wait.partition.0)];
            }
            self.delays.of_slow_periods.records += wait.records;
            self.delays.of_slow_periods.add(wait.records, length - away);
            track.add_slow(wait, &outside);
        }
    }

    pub(super) fn finish(mut self) -> Delays {
        for Track { mut slow_periods, .. } in self.tracks {
            order::sort_by_key(&mut slow_periods, |period| period.when);
            slow_periods.dedup_by(|next, last| last.take_in(next));
            self.delays.slow_periods.extend(slow_periods);
        }
        self.delays
    }
}

impl Track {
    fn add_slow(&mut self, wait: Wait, stretches: &[Interval]) {
        for (index, &when) in stretches.iter().enumerate() {
            let records = if index + 1 == stretches.len() { wait.records } else { 0 };
            let period = SlowPeriod { partition: wait.partition, when, records };
            if !self.slow_periods.last_mut().is_some_and(|last| last.take_in(&period)) {
                self.slow_periods.push(period);
            }
        }
    }
}
