//! What a consumer waits for, in a group or alone.

use super::Member;
use super::membership::Phase;
use crate::consumer::Consumer;
use crate::consumer::position::FetchState;
use crate::time::Time;
use crate::types::PartitionId;
use crate::wait::{Timeout, Wait, WaitKind};

impl Consumer {
    /// What keeps it from a partition's next record; `None` if it doesn't have the partition. The
    /// `number` of a fetch is the position.
    pub fn wait(&self, partition: PartitionId, now: Time) -> Option<Wait> {
        let place = self.network.metadata.place_of(partition)?;
        let is_fenced = |own: &Member| own.phase == Phase::Failed && own.instance.is_some();
        let own = match self.partitions[place].state {
            FetchState::Unassigned => return None,
            FetchState::Failed if self.member.as_deref().is_some_and(is_fenced) => return None,
            FetchState::Failed => return Some(Wait::new(WaitKind::ClientFailed, self.id())),
            FetchState::AwaitCommitted => {
                Wait::new(WaitKind::GroupCoordinator, self.id()).about(self.offsets_partition())
            }
            _ => self.fetch_wait(place, now),
        };
        Some(self.application_wait().unwrap_or(own))
    }

    /// What keeps a member's application from its next poll.
    pub fn application_wait(&self) -> Option<Wait> {
        let member = self.member.as_ref()?;
        let failed =
            (member.phase == Phase::Failed).then(|| Wait::new(WaitKind::ClientFailed, self.id()));
        failed.or_else(|| member.application_wait(self))
    }

    /// The next heartbeat of a member that knows of no rebalance. With KIP-848, the coordinator has
    /// set the interval.
    pub fn heartbeat_wait(&self, of_brokers: crate::time::Micros, now: Time) -> Option<Wait> {
        let member = self
            .member
            .as_ref()
            .filter(|own| own.phase == Phase::Stable && now < own.next_heartbeat)?;
        let (setting, length) = match super::membership::is_classic(self) {
            true => ("heartbeat.interval.ms", self.config.heartbeat_interval_ms),
            false => ("group.consumer.heartbeat.interval.ms", of_brokers),
        };
        Some(Wait::new(WaitKind::Heartbeat, self.id()).until(Timeout::until(
            setting,
            length,
            member.next_heartbeat,
        )))
    }

    /// A member's attempt to reach its coordinator.
    pub fn coordinator_wait(&self, now: Time) -> Option<Wait> {
        Some(self.member.as_ref()?.link_wait(self, now))
    }

    pub fn metadata_wait(&self, now: Time) -> Wait {
        self.network.metadata_wait(now)
    }

    pub fn offsets_partition(&self) -> Option<PartitionId> {
        self.member.as_ref()?.group.partition
    }
}
