//! Consumer groups over time.

use super::{History, Interval};
use crate::recording::series::Series;
use highwater_protocol::{NodeId, Offset, PartitionId, Time};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

#[derive(Clone, Debug, Default)]
pub struct GroupHistory {
    /// Its partition of `__consumer_offsets`; `None` if that topic couldn't be created.
    pub offsets_partition: Option<PartitionId>,
    /// The partitions that its members may read, ascending by id.
    pub partitions: Vec<GroupPartition>,
    /// Records processed from the start of the run, counting repeats.
    pub processed: Series,
    /// From the start of each rebalance to its end, which is [`Time::NEVER`] while it lasts.
    pub rebalances: Vec<Interval>,
}

#[derive(Clone, Debug, Default)]
pub struct GroupPartition {
    pub partition: PartitionId,
    /// The group's committed offset, as its coordinator has it; -1 once it has none any more.
    pub committed: Series,
    /// The next offset to process, by the member that was last at work.
    pub position: Series,
    /// The consumer that was last given the partition, by its index; `None` once it has given it
    /// up.
    pub owners: Vec<(Time, Option<u16>)>,
}

impl GroupHistory {
    pub fn partition(&self, id: PartitionId) -> Option<&GroupPartition> {
        let index = self.partitions.binary_search_by_key(&id, |own| own.partition).ok()?;
        Some(&self.partitions[index])
    }

    /// The sum of [`GroupPartition::lag`] as a step line: each instant at which it changes, and its
    /// value from then on. That is `None` while no partition has a lag, as before the first commit.
    pub fn lag<'a>(
        &'a self,
        history: &'a History,
    ) -> impl Iterator<Item = (Time, Option<Offset>)> + 'a {
        let track = |own: &'a GroupPartition| {
            let partition = history.partition(own.partition)?;
            let deleted = partition.deleted_at().unwrap_or(Time::NEVER);
            let series = [&partition.high_watermark, &own.committed];
            Some(Track { series, deleted, read: [0; 2], values: [None; 2] })
        };
        let mut tracks = Vec::from_iter(self.partitions.iter().filter_map(track));
        let mut due = BinaryHeap::from_iter((0..tracks.len()).map(|at| Reverse((Time::ZERO, at))));
        let (mut sum, mut known, mut last) = (0, 0, None);
        std::iter::from_fn(move || {
            loop {
                let Reverse((now, at)) = due.pop().filter(|next| next.0.0 != Time::NEVER)?;
                let before = tracks[at].lag();
                due.push(Reverse((tracks[at].advance(now), at)));
                let after = tracks[at].lag();
                sum += after.unwrap_or(0) - before.unwrap_or(0);
                known += i32::from(after.is_some()) - i32::from(before.is_some());
                let lag = (known > 0).then_some(sum);
                if lag != last && due.peek().is_some_and(|next| next.0.0 > now) {
                    last = lag;
                    return Some((now, lag));
                }
            }
        })
    }

    /// Each coordinator and its interval, according to the controller.
    pub fn coordinators(&self, history: &History) -> Vec<(Interval, Option<NodeId>)> {
        let partition = self.offsets_partition.and_then(|id| history.partition(id));
        let never = || vec![((Time::ZERO, history.now), None)];
        partition.map_or_else(never, |partition| partition.leaderships(history.now))
    }
}

/// The high watermark and the committed offset of one partition, read in order of time.
struct Track<'a> {
    series: [&'a Series; 2],
    deleted: Time,
    /// How many points of each have been read, and the last of them.
    read: [usize; 2],
    values: [Option<Offset>; 2],
}

impl Track<'_> {
    fn lag(&self) -> Option<Offset> {
        Some(self.values[0]? - self.values[1].filter(|offset| *offset >= 0)?)
    }

    /// Reads the points of an instant. Returns the next one at which anything changes.
    fn advance(&mut self, now: Time) -> Time {
        if now >= self.deleted {
            self.values = [None; 2];
            return Time::NEVER;
        }
        let mut next = self.deleted;
        for (side, series) in self.series.into_iter().enumerate() {
            while self.read[side] < series.len() {
                let (time, value) = series.get(self.read[side]);
                if time > now {
                    next = next.min(time);
                    break;
                }
                self.values[side] = Some(value);
                self.read[side] += 1;
            }
        }
        next
    }
}

impl GroupPartition {
    pub fn committed_at(&self, time: Time) -> Option<Offset> {
        self.committed.at(time).filter(|offset| *offset >= 0)
    }

    /// The high watermark less the committed offset, as `kafka-consumer-groups` shows it. It is
    /// negative if the log has lost records that the group has committed.
    pub fn lag(&self, history: &History, time: Time) -> Option<Offset> {
        history.partition(self.partition)?.change_at(time)?;
        Some(
            history.partition(self.partition)?.high_watermark.at(time)?
                - self.committed_at(time)?,
        )
    }
}

impl History {
    /// The log start offset of a partition over time; `None` if it has stayed at 0.
    pub fn log_start(&self, id: PartitionId) -> Option<&Series> {
        let index = self.log_starts.binary_search_by_key(&id, |(own, _)| *own).ok()?;
        Some(&self.log_starts[index].1)
    }
}
