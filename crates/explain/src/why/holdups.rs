//! Full disks, recoveries and throttles as reasons.

use super::{Because, Reason, Why};
use highwater_protocol::{Event, NodeId, PartitionId, Time};
use highwater_sim::Process;
use highwater_sim::ledger::Interval;

impl Why<'_> {
    /// Why a broker's log directory last failed: a full disk, or a broken one.
    pub(super) fn disk_failure(&self, broker: NodeId, time: Time) -> Vec<Reason> {
        let broken =
            || Vec::from_iter(self.faults.disk_of(broker, (Time::ZERO, time)).map(Reason::from));
        self.full_disk(broker, (Time::ZERO, time)).unwrap_or_else(broken)
    }

    /// The full disk, if that is why a broker last went down.
    pub(super) fn halted_without_room(&self, broker: NodeId, time: Time) -> Option<Vec<Reason>> {
        let states = self.run.history().broker(broker)?.states.windows(2);
        let ends = states.filter(|pair| pair[0].1 != Process::Down && pair[1].1 == Process::Down);
        let end = ends.map(|pair| pair[1].0).rfind(|end| *end <= time)?;
        self.full_disk(broker, (end, end))
    }

    fn full_disk(&self, broker: NodeId, within: Interval) -> Option<Vec<Reason>> {
        let mut own = self.events(within).rev().filter(|fact| fact.2 == broker);
        own.find(|fact| matches!(fact.3, Event::LogDirFailed { .. }))?;
        let (id, at, _, Event::DiskFull { by_logs, .. }) = own.next()? else { return None };
        let filled = self.faults.fill_of(broker, at).filter(|_| !by_logs);
        Some(Reason::new(Because::DiskFull { broker, by_logs }).at(at, id).then(filled))
    }

    /// The last recovery of a broker's logs within an interval, or the last throttle of its replica
    /// of a partition.
    pub(super) fn holdup(
        &self,
        broker: NodeId,
        of: Option<PartitionId>,
        (from, to): Interval,
    ) -> Option<Reason> {
        let all = self.run.history().holdups.iter().rev();
        let mut own = all
            .filter(|it| (from..=to).contains(&it.0) && (it.1, it.2.partition()) == (broker, of));
        own.find_map(|&(time, _, event)| {
            let because = match event {
                Event::RecoveryStarted { bytes } => Because::LogsRecovered { broker, bytes },
                Event::Throttled { replica, rate, .. } => Because::Throttled { replica, rate },
                _ => return None,
            };
            Some(Reason::new(because).when(time))
        })
    }
}
