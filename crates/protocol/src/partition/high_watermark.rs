//! How a leader moves the high watermark (`Partition.maybeIncrementLeaderHW`).

use super::{Context, Partition, RemoteReplica};
use crate::config::Features;
use crate::time::{Micros, Time};
use crate::types::Acks;
use crate::types::NodeId;
use crate::wait::{Timeout, Wait, WaitKind};

impl Partition {
    /// Raises the high watermark to what every replica that counts has (R4.1-R4.7). Returns
    /// whether it rose.
    pub(super) fn maybe_increment_high_watermark(&mut self, context: &Context<'_>) -> bool {
        let Some(leading) = &self.leading else { return false };
        let features = context.features;
        // R4.2: below min.insync.replicas it stands still (3.7 and later).
        if self.is_below_min_isr(features) && features.high_watermark_frozen_below_min_isr {
            return false;
        }
        let members = leading.isr.committed.len();
        let mut candidate = self.log.log_end_offset();
        for remote in &leading.remotes {
            if remote.log_end_offset >= candidate {
                continue;
            }
            if self.counts(remote, features) || self.waits_for(remote, context) {
                candidate = remote.log_end_offset;
                if candidate <= self.log.high_watermark() {
                    return false;
                }
            }
        }
        let rose = self.log.maybe_increment_high_watermark(candidate);
        if rose {
            self.isr_when_risen = (members, self.effective_min_isr(features));
        }
        debug_assert!(!rose || self.log.high_watermark() == candidate);
        rose
    }

    /// Whoever is caught up may join at any moment and counts too (R4.4).
    fn waits_for(&self, remote: &RemoteReplica, context: &Context<'_>) -> bool {
        let Context { features, image, now, replica_lag_time_max: lag_max, .. } = *context;
        features.high_watermark_waits_for_caught_up
            && remote.is_caught_up(self.log.log_end_offset(), now, lag_max, features)
            && remote.is_isr_eligible(image, features)
    }

    /// R4.3: the maximal ISR counts. R4.6: whoever is to leave counts as well, until the controller
    /// has agreed.
    fn counts(&self, remote: &RemoteReplica, features: &Features) -> bool {
        let member =
            if features.maximal_isr { remote.in_maximal_isr } else { remote.in_committed_isr };
        let leaving = || self.leading.as_ref().is_some_and(|l| l.isr.is_leaving(remote.broker));
        member && (features.pending_shrink_counts_old_isr || !leaving())
    }

    /// The other replicas that must have a record before it is committed, caught-up outsiders left
    /// out; nobody where this broker does not lead (I19).
    pub fn replication_quorum(&self, features: &Features) -> Vec<NodeId> {
        let remotes = self.leading.iter().flat_map(|leading| &leading.remotes);
        remotes.filter(|remote| self.counts(remote, features)).map(|remote| remote.broker).collect()
    }

    pub(super) fn is_below_min_isr(&self, features: &Features) -> bool {
        self.leading
            .as_ref()
            .is_some_and(|leading| leading.isr.committed.len() < self.effective_min_isr(features))
    }

    /// What keeps the leader from acknowledging a write. `checks` are the time of its next check
    /// for slow followers, and their period.
    pub(crate) fn wait(
        &self,
        acks: Acks,
        context: &Context<'_>,
        checks: (Time, Micros),
    ) -> Option<Wait> {
        let (leading, features) = (self.leading.as_ref()?, context.features);
        let (wait, isr) =
            (|kind| Wait::new(kind, context.broker).about(self.id), &leading.isr.committed);
        match acks.count() {
            Some(0 | 1) => return None,
            Some(count) if isr.len() < count => {
                return Some(wait(WaitKind::Acks).on(isr).with(count as u64));
            }
            None if self.is_below_min_isr(features) => {
                return Some(
                    wait(WaitKind::MinIsr).on(isr).with(self.effective_min_isr(features) as u64),
                );
            }
            _ => {}
        }
        let committed =
            Some(self.log.high_watermark()).filter(|offset| *offset < self.log.log_end_offset())?;
        let behind = leading.remotes.iter().filter(|remote| remote.log_end_offset <= committed);
        let (members, mut others): (Vec<_>, Vec<_>) =
            behind.partition(|remote| self.counts(remote, features));
        others.retain(|remote| self.waits_for(remote, context));
        let ids =
            |remotes: &[&RemoteReplica]| Vec::from_iter(remotes.iter().map(|remote| remote.broker));
        let lag = |remotes: &[&RemoteReplica], checks| {
            let since = remotes.iter().filter_map(|remote| remote.lags_since(features)).min()?;
            Some(Timeout::checked(
                "replica.lag.time.max.ms",
                context.replica_lag_time_max,
                since,
                checks,
            ))
        };
        Some(match (&members[..], &others[..]) {
            ([], []) => wait(WaitKind::HighWatermarkCheck),
            ([], _) => wait(WaitKind::RecentFollowers)
                .on(&ids(&others))
                .until(lag(&others, (context.now, Micros(1)))),
            _ => wait(WaitKind::Followers)
                .on(&ids(&members))
                .until(lag(&members, checks).filter(|_| leading.isr.pending.is_none())),
        })
    }
}
