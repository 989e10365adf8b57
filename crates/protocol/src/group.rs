//! Consumer groups: who the members are, which partitions each one has, and the offsets that they
//! have committed (R10).
//!
//! This is the coordinator's state, without its log. `broker/groups.rs` writes the records and
//! waits for the high watermark. The member's side is in `consumer/member.rs`.

mod admission;
mod assignor;
pub(crate) mod calls;
mod classic;
mod incremental;
pub(crate) mod member;
mod migration;
mod offsets;
mod record;
mod state;

pub(crate) use assignor::by_range;
pub(crate) use record::{Record, load};
pub(crate) use state::{Effects, Group};

use crate::config::Features;
use crate::controller::placement;
use crate::log::Records;
use crate::metadata::BrokerRegistration;
use crate::random::SplitMix64;
use crate::time::Time;
use crate::types::{LeaderEpoch, NodeId, Offset, PartitionId};
use crate::zookeeper::assignment::Assigner;

/// The topic in which Kafka keeps groups and their offsets.
pub const OFFSETS_TOPIC: &str = "__consumer_offsets";

/// A consumer group, by the order in which groups are first named. A script has at most 256.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct GroupId(pub u16);

/// What a group's name tells a broker.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct GroupKey {
    pub id: GroupId,
    /// Its partition of [`OFFSETS_TOPIC`]; `None` if that topic can't be created (R10.2).
    pub partition: Option<PartitionId>,
}

/// A member. A consumer that is restarted is a new member, and the old one has to time out,
/// unless it is static (R10.15).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct MemberId {
    pub consumer: NodeId,
    pub incarnation: u32,
}

/// The generation of a consumer that isn't a member, or not yet.
pub const NO_GENERATION: i32 = -1;
/// Stands for a committed offset that an open transaction may still change.
pub(crate) const UNSTABLE_OFFSET: Offset = -2;

/// How a group shares its partitions (`group.protocol`).
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum GroupProtocol {
    /// Every member gives up everything, and joins again (R10.10).
    #[default]
    Classic,
    /// The coordinator moves single partitions in its answers to heartbeats (KIP-848, R10.13).
    Consumer,
}

/// The partitions of the topic that a member subscribes to.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Subscription {
    pub first: PartitionId,
    pub count: u16,
}

impl Subscription {
    pub(crate) fn partitions(self) -> impl Iterator<Item = PartitionId> {
        (self.first.0..self.first.0 + self.count).map(PartitionId)
    }
}

/// Where a group goes on in a partition (class `OffsetAndMetadata`).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct CommittedOffset {
    pub partition: PartitionId,
    /// The next offset to process.
    pub offset: Offset,
    /// The leader epoch of the record before it; -1 if the commit has none (R10.22).
    pub leader_epoch: LeaderEpoch,
}

/// Why a member is no longer in its group.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Departure {
    /// It said so: it was closed, or its application didn't poll in time.
    Left,
    /// No heartbeat came for a session timeout.
    SessionTimeout,
    /// It didn't give up its partitions in time for a rebalance.
    RebalanceTimeout,
    /// Another consumer has joined with its `group.instance.id`.
    Replaced,
}

/// The number of the partition of [`OFFSETS_TOPIC`] that holds a group: the absolute value of the
/// name's hash code in Java, modulo the number of partitions (R10.1).
pub fn offsets_partition(group: &str, partitions: u16) -> u16 {
    let step = |hash: i32, unit: u16| hash.wrapping_mul(31).wrapping_add(unit.into());
    let hash = group.encode_utf16().fold(0, step);
    (hash.checked_abs().unwrap_or(0) % i32::from(partitions.max(1))) as u16
}

/// A group's committed offsets in a log of [`OFFSETS_TOPIC`], as far as they are below `end`.
pub fn committed_offsets(log: &Records, end: Offset, group: GroupId) -> Vec<CommittedOffset> {
    let offsets = stored(log, end, group).offsets.into_iter().map(|(commit, _)| commit);
    offsets.filter(|commit| commit.offset >= 0).collect()
}

/// The same for its members and their partitions. A member may not know that it was removed.
pub fn assignments(
    log: &Records,
    end: Offset,
    group: GroupId,
) -> Vec<(MemberId, Vec<PartitionId>)> {
    stored(log, end, group).members.into_iter().map(|member| (member.id, member.assigned)).collect()
}

fn stored(log: &Records, end: Offset, group: GroupId) -> Group {
    let mut log = log.clone();
    log.truncate(end);
    Group::of(&mut load(&log, Time::ZERO), group).clone()
}

/// The replicas of every partition of [`OFFSETS_TOPIC`], placed like those of any topic. `None` if
/// there are too few brokers.
pub fn place_offsets_topic(
    features: &Features,
    brokers: &[BrokerRegistration],
    (partitions, factor): (u16, u16),
    seed: u64,
) -> Option<Vec<Vec<NodeId>>> {
    let (partitions, factor) = (partitions.into(), factor.into());
    if features.kraft {
        let running = brokers.iter().map(|own| BrokerRegistration { fenced: false, ..*own });
        let running: Vec<BrokerRegistration> = running.collect();
        return placement::place(&mut SplitMix64::new(seed), &running, partitions, factor);
    }
    let racks: Vec<_> = brokers.iter().map(|own| (own.broker, own.rack)).collect();
    Assigner::new(seed).assign(&racks, partitions, factor)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// R10.1.
    #[test]
    fn groups_are_where_kafka_puts_them() {
        let places = ["audit", "shipping", "billing"].map(|name| offsets_partition(name, 50));
        assert_eq!(places, [5, 8, 9]);
        assert_eq!(offsets_partition("polygenelubricants", 50), 0, "its hash code is i32::MIN");
    }
}
