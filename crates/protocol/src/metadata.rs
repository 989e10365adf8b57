//! The controller's metadata: its log records and the image they add up to.

mod alteration;
mod settings;
mod values;

pub use alteration::{Alteration, Operation, conflict};
pub use settings::ConfigKey;
pub(crate) use settings::SEGMENT_BYTES_MIN;
pub use values::{Policy, ValueKind};

use crate::config::Features;
use crate::error_code::ErrorCode;
use crate::event::{ChangeCause, FactId};
use crate::log::ProducerStates;
use crate::message::{Assignment, LeaderAndEpoch, MetadataResponse, NewTopic};
use crate::throttle::LISTS;
use crate::topic::TopicImage;
use crate::types::{
    BrokerEpoch, LeaderEpoch, LeaderRecoveryState, NO_BROKER_EPOCH, NodeId, PartitionEpoch,
    PartitionId, RecordBatch, TopicId,
};
use std::rc::Rc;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum ConfigResource {
    Topic(TopicId),
    /// Every broker (the cluster's dynamic default).
    Cluster,
    Broker(NodeId),
    Group(crate::group::GroupId),
}

/// A partition as the controller has registered it (class `PartitionRegistration`).
///
/// Invariants: `isr` is a subset of `replicas`; a leader is in `isr`; `elr` and `isr` share no
/// member (I16, I17).
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct PartitionRegistration {
    pub topic: TopicId,
    /// Its number within the topic.
    pub index: u16,
    /// Assigned replicas, the preferred leader first; during a reassignment the target list and
    /// then the replicas to go.
    pub replicas: Vec<NodeId>,
    /// Log directory of each replica, in the order of `replicas`.
    pub directories: Vec<u32>,
    /// Replicas being added by a reassignment, ascending.
    pub adding_replicas: Vec<NodeId>,
    /// Replicas being removed by a reassignment, ascending.
    pub removing_replicas: Vec<NodeId>,
    /// In-sync replicas, in the order last written (R6.15).
    pub isr: Vec<NodeId>,
    /// Eligible leader replicas (KIP-966), in the order of a hash set (R6.15).
    pub elr: Vec<NodeId>,
    /// The last leader, once nobody is left (KIP-966, R6.32).
    pub last_known_elr: Vec<NodeId>,
    /// The leader, `None` (Kafka: -1) if there is none.
    pub leader: Option<NodeId>,
    pub leader_recovery_state: LeaderRecoveryState,
    pub leader_epoch: LeaderEpoch,
    pub partition_epoch: PartitionEpoch,
}

impl PartitionRegistration {
    /// A new partition: the first of those in sync leads.
    pub fn new(
        (topic, index): (TopicId, u16),
        replicas: Vec<NodeId>,
        directories: Vec<u32>,
        isr: Vec<NodeId>,
    ) -> PartitionRegistration {
        PartitionRegistration {
            topic,
            index,
            replicas,
            directories,
            leader: isr.first().copied(),
            isr,
            ..Default::default()
        }
    }

    /// Whether a leader was elected since `before` that was not eligible then, or has to recover.
    /// ZooKeeper mode has no mark for the latter.
    pub fn is_elected_uncleanly(&self, before: &PartitionRegistration) -> bool {
        let elected = self.leader.filter(|_| self.leader_epoch != before.leader_epoch);
        elected.is_some_and(|leader| {
            // R6.40: the change that completes a reassignment can add the next leader to the ISR.
            let takes_over = before.leader.is_some_and(|old| {
                before.removing_replicas.contains(&old) && !self.replicas.contains(&old)
            });
            let may_lead =
                before.isr.contains(&leader) || before.elr.contains(&leader) || takes_over;
            let recovering = self.leader_recovery_state == LeaderRecoveryState::Recovering;
            !may_lead || (recovering && before.leader != self.leader)
        })
    }

    /// Whether a reassignment is under way (R6.40).
    pub fn is_reassigning(&self) -> bool {
        !self.adding_replicas.is_empty() || !self.removing_replicas.is_empty()
    }

    /// Whether the first assigned replica leads.
    pub(crate) fn has_preferred_leader(&self) -> bool {
        self.leader.is_some() && self.leader == self.replicas.first().copied()
    }

    /// The log directory recorded for `replica`, if it is assigned.
    pub fn directory(&self, replica: NodeId) -> Option<u32> {
        let at = self.replicas.iter().position(|r| *r == replica)?;
        Some(self.directories[at])
    }

    /// Asserts, in debug builds, what holds after every change (I16, I17).
    pub(crate) fn assert_invariants(&self) {
        let unique = |ids: &[NodeId]| ids.iter().enumerate().all(|(i, id)| !ids[..i].contains(id));
        let ascending = |ids: &[NodeId]| ids.is_sorted_by(|a, b| a < b);
        let assigned = |ids: &[NodeId]| ids.iter().all(|id| self.replicas.contains(id));
        debug_assert!(!self.replicas.is_empty(), "a partition has replicas");
        debug_assert!(unique(&self.replicas), "a broker holds one replica");
        debug_assert_eq!(self.directories.len(), self.replicas.len());
        debug_assert!(unique(&self.isr) && assigned(&self.isr), "the ISR is of the replicas");
        debug_assert!(self.leader.is_none_or(|l| self.isr.contains(&l)), "the leader is in sync");
        debug_assert!(unique(&self.elr), "nobody is eligible twice");
        debug_assert!(!self.elr.iter().any(|id| self.isr.contains(id)), "ELR and ISR are apart");
        debug_assert!(self.last_known_elr.len() <= 1, "there is one last leader");
        debug_assert!(ascending(&self.adding_replicas) && assigned(&self.adding_replicas));
        debug_assert!(ascending(&self.removing_replicas) && assigned(&self.removing_replicas));
        debug_assert!(self.partition_epoch >= self.leader_epoch, "each leader is a change");
    }
}

/// A broker as the controller has registered it (class `BrokerRegistration`).
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct BrokerRegistration {
    pub broker: NodeId,
    pub epoch: BrokerEpoch,
    /// Differs for each start of the process.
    pub incarnation: u32,
    pub fenced: bool,
    pub in_controlled_shutdown: bool,
    pub directories: Directories,
    pub rack: Option<u16>,
}

/// Most log directories that a broker can have here.
pub const LOG_DIRS_MAX: usize = 8;

/// A replica whose broker has not said yet where it keeps it (Kafka: `DirectoryId.UNASSIGNED`).
pub(crate) const UNASSIGNED_DIRECTORY: u32 = 0;

/// Identities of a broker's online log directories (KIP-858), in the order of `log.dirs`.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub struct Directories {
    ids: [u32; LOG_DIRS_MAX],
    count: u8,
}

impl Directories {
    /// A broker's only directory.
    pub fn one(id: u32) -> Directories {
        [id].into_iter().collect()
    }

    pub fn iter(&self) -> impl Iterator<Item = u32> + '_ {
        self.ids[..usize::from(self.count)].iter().copied()
    }

    /// Whether this directory is online. Nobody knows of one that is not assigned yet: it counts
    /// as online (`DirectoryId.isOnline`).
    pub fn has_online(&self, id: u32) -> bool {
        id == UNASSIGNED_DIRECTORY || self.iter().any(|own| own == id)
    }

    /// Where a new replica goes as far as the controller can tell: the only directory there is;
    /// with several the broker chooses (`ClusterControlManager.defaultDir`).
    pub(crate) fn default_for_replicas(&self) -> u32 {
        match self.count {
            1 => self.ids[0],
            _ => UNASSIGNED_DIRECTORY,
        }
    }
}

impl std::fmt::Debug for Directories {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}

/// # Panics
/// If there are more than [`LOG_DIRS_MAX`].
impl FromIterator<u32> for Directories {
    fn from_iter<I: IntoIterator<Item = u32>>(ids: I) -> Directories {
        let mut directories = Directories::default();
        for id in ids {
            directories.ids[usize::from(directories.count)] = id;
            directories.count += 1;
        }
        directories
    }
}

/// One record of the metadata log. Records carry the state after the change, as whole values:
/// simpler to apply than Kafka's field-wise records, and equal in effect.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MetadataRecord {
    /// A broker registered: RegisterBrokerRecord.
    RegisterBroker(BrokerRegistration),
    /// A broker was fenced, unfenced or marked as shutting down, or has lost a log directory:
    /// BrokerRegistrationChangeRecord.
    BrokerRegistrationChange(BrokerRegistration),
    /// A partition was created: PartitionRecord.
    Partition(PartitionId, Rc<PartitionRegistration>),
    /// A partition changed: PartitionChangeRecord.
    PartitionChange(PartitionId, Rc<PartitionRegistration>),
    /// A setting was set or deleted: ConfigRecord.
    Config {
        resource: ConfigResource,
        key: ConfigKey,
        /// The value, `None` when deleted.
        value: Option<i64>,
    },
    /// A leader took over the controller's role; carries nothing (NoOpRecord).
    NoOp,
    /// A producer's batch, in a quorum that serves clients itself. No Kafka has such records.
    Batch(PartitionId, RecordBatch),
    /// A topic got its name: TopicRecord.
    Topic(TopicId, Rc<str>),
    /// A topic was deleted, with its settings and these partitions: RemoveTopicRecord.
    RemoveTopic(TopicId, Vec<PartitionId>),
}

impl MetadataRecord {
    /// The partition whose registration this record creates or changes.
    pub(crate) fn partition(&self) -> Option<PartitionId> {
        match self {
            MetadataRecord::Partition(id, _) | MetadataRecord::PartitionChange(id, _) => Some(*id),
            _ => None,
        }
    }

    /// The partitions that this record creates, changes or deletes.
    pub(crate) fn touched(&self) -> &[PartitionId] {
        match self {
            Self::Partition(id, _) | Self::PartitionChange(id, _) => std::slice::from_ref(id),
            Self::RemoveTopic(_, partitions) => partitions,
            _ => &[],
        }
    }
}

/// A metadata record and why it was written, for the explanations that users see.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WrittenRecord {
    pub record: MetadataRecord,
    /// What led to it.
    pub cause: FactId,
    /// Why, for a partition or a setting that an administrator changes.
    pub change: Option<ChangeCause>,
}

impl WrittenRecord {
    /// Bytes of producers' records in it.
    pub(crate) fn payload_bytes(&self) -> u64 {
        match &self.record {
            MetadataRecord::Batch(_, batch) => batch.bytes(),
            _ => 0,
        }
    }

    /// One that nothing in the run has led to.
    pub(crate) fn uncaused(record: MetadataRecord) -> WrittenRecord {
        WrittenRecord { record, cause: FactId::NONE, change: None }
    }
}

/// The sum of the metadata log up to some record (class `MetadataImage`).
///
/// Images share the registrations that are equal, and nodes that have read equally far share one
/// image. Otherwise a large cluster wouldn't fit into memory.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct MetadataImage {
    /// Number of records applied.
    pub offset: i64,
    /// Registered brokers, by ascending id.
    pub brokers: Vec<BrokerRegistration>,
    pub partitions: Vec<Option<Rc<PartitionRegistration>>>,
    /// Settings, by resource and key, ascending.
    pub configs: Vec<(ConfigResource, ConfigKey, i64)>,
    /// What idempotent producers have written to each partition of a quorum that serves them.
    pub producers: Vec<ProducerStates>,
    /// By ascending id.
    pub topics: Vec<Rc<TopicImage>>,
    /// No topic has had this id, or a higher one.
    pub next_topic: TopicId,
}

impl MetadataImage {
    pub(crate) fn apply(&mut self, record: &MetadataRecord) {
        self.offset += 1;
        match record {
            MetadataRecord::RegisterBroker(broker)
            | MetadataRecord::BrokerRegistrationChange(broker) => {
                match self.brokers.binary_search_by_key(&broker.broker, |b| b.broker) {
                    Ok(i) => self.brokers[i] = *broker,
                    Err(i) => self.brokers.insert(i, *broker),
                }
            }
            MetadataRecord::Partition(id, registration)
            | MetadataRecord::PartitionChange(id, registration) => {
                let i = usize::from(id.0);
                if self.partitions.len() <= i {
                    self.partitions.resize(i + 1, None);
                }
                if self.partitions[i].replace(Rc::clone(registration)).is_none() {
                    // With ZooKeeper, a broker can hear of partitions in any order.
                    let own = &mut self.topic_mut(registration.topic).partitions;
                    own.insert(own.partition_point(|other| other < id), *id);
                }
            }
            MetadataRecord::Topic(id, name) => self.topic_mut(*id).name = Rc::clone(name),
            MetadataRecord::RemoveTopic(id, partitions) => self.remove_topic(*id, partitions),
            MetadataRecord::Config { resource, key, value } if LISTS.contains(key) => {
                self.change_list(*resource, *key, *value);
            }
            MetadataRecord::Config { resource, key, value } => {
                let at = self.configs.binary_search_by_key(&(*resource, *key), |c| (c.0, c.1));
                match (at, value) {
                    (Ok(i), Some(value)) => self.configs[i].2 = *value,
                    (Ok(i), None) => drop(self.configs.remove(i)),
                    (Err(i), Some(value)) => self.configs.insert(i, (*resource, *key, *value)),
                    (Err(_), None) => {}
                }
            }
            MetadataRecord::NoOp => {}
            MetadataRecord::Batch(id, batch) => {
                let i = usize::from(id.0);
                if self.producers.len() <= i {
                    self.producers.resize(i + 1, ProducerStates::default());
                }
                self.producers[i].update(batch);
            }
        }
    }

    /// What a server that has read so far tells clients of the cluster.
    pub(crate) fn describe(&self) -> MetadataResponse {
        let brokers = self.brokers.iter().filter(|b| !b.fenced).map(|b| b.broker).collect();
        let partitions = self.partitions.iter().enumerate();
        let partitions = partitions
            .filter_map(|(id, registration)| {
                let registration = registration.as_ref()?;
                let leader_epoch = registration.leader_epoch;
                let leader = registration.leader;
                Some((PartitionId(id as u16), LeaderAndEpoch { leader, leader_epoch }))
            })
            .collect();
        MetadataResponse { brokers, partitions }
    }

    /// R6.51, R6.40: a list of replicas given by hand names registered brokers, each once.
    pub(crate) fn check_assignment(&self, replicas: &[NodeId]) -> Result<(), ErrorCode> {
        let known = replicas.iter().all(|id| self.broker(*id).is_some());
        let unique = replicas.iter().enumerate().all(|(i, id)| !replicas[..i].contains(id));
        match replicas.is_empty() || !known || !unique {
            true => Err(ErrorCode::InvalidReplicaAssignment),
            false => Ok(()),
        }
    }

    /// Checks what is asked for with a new topic. Returns the replica lists of its partitions:
    /// those given by hand, which are equally long, or what `place` makes of a replication factor.
    pub(crate) fn assign(
        &self,
        topic: &NewTopic,
        default_factor: u16,
        place: impl FnOnce(usize) -> Option<Vec<Vec<NodeId>>>,
    ) -> Result<Vec<Vec<NodeId>>, ErrorCode> {
        if topic.partitions.is_empty() {
            return Err(ErrorCode::InvalidPartitions);
        }
        if !topic.configs.iter().all(|(key, value)| key.accepts(*value)) {
            return Err(ErrorCode::InvalidConfig);
        }
        match &topic.assignment {
            Assignment::Manual(lists) => {
                let same_size = lists.iter().all(|list| list.len() == lists[0].len());
                if lists.len() != topic.partitions.len() || !same_size {
                    return Err(ErrorCode::InvalidReplicaAssignment);
                }
                lists.iter().try_for_each(|list| self.check_assignment(list))?;
                Ok(lists.clone())
            }
            Assignment::Automatic { replication_factor } => {
                let factor = match replication_factor {
                    0 => default_factor,
                    factor => *factor,
                };
                place(usize::from(factor)).ok_or(ErrorCode::InvalidReplicationFactor)
            }
        }
    }

    /// Whether a broker that fetches with this epoch may be in an ISR: registered, active
    /// (KIP-841), and of the incarnation that is registered (KIP-903), if it says which it is.
    pub(crate) fn may_join_isr(
        &self,
        broker: NodeId,
        fetches_as: BrokerEpoch,
        features: &Features,
    ) -> bool {
        let Some(known) = self.broker(broker) else { return false };
        let active = !known.fenced && !known.in_controlled_shutdown;
        let same_incarnation = fetches_as == NO_BROKER_EPOCH || fetches_as == known.epoch;
        (active || !features.isr_members_must_be_active)
            && (same_incarnation || !features.isr_members_checked_by_epoch)
    }

    /// The states of these partitions, as far as there are any.
    pub(crate) fn states(
        &self,
        ids: impl IntoIterator<Item = PartitionId>,
    ) -> Vec<(PartitionId, Rc<PartitionRegistration>)> {
        let state = |id| Some((id, self.partition(id)?.clone()));
        ids.into_iter().filter_map(state).collect()
    }

    pub fn broker(&self, broker: NodeId) -> Option<&BrokerRegistration> {
        // Brokers are mostly numbered in a row.
        let first = self.brokers.first()?.broker;
        let guess = usize::from(broker.0.wrapping_sub(first.0));
        if let Some(known) = self.brokers.get(guess).filter(|known| known.broker == broker) {
            return Some(known);
        }
        let i = self.brokers.binary_search_by_key(&broker, |b| b.broker).ok()?;
        Some(&self.brokers[i])
    }

    /// Whether `broker` is registered, unfenced and not shutting down.
    pub fn is_active(&self, broker: NodeId) -> bool {
        self.broker(broker).is_some_and(|b| !b.fenced && !b.in_controlled_shutdown)
    }

    pub fn partition(&self, partition: PartitionId) -> Option<&Rc<PartitionRegistration>> {
        self.partitions.get(usize::from(partition.0))?.as_ref()
    }

    pub(crate) fn partitions_where(
        &self,
        holds: impl Fn(&PartitionRegistration) -> bool,
    ) -> Vec<PartitionId> {
        let partitions = self.partitions.iter().zip(0u16..);
        let holding = partitions.filter(|(p, _)| p.as_deref().is_some_and(&holds));
        holding.map(|(_, id)| PartitionId(id)).collect()
    }

    /// A setting's value at one resource only.
    pub fn config(&self, resource: ConfigResource, key: ConfigKey) -> Option<i64> {
        let i = self.configs.binary_search_by_key(&(resource, key), |c| (c.0, c.1)).ok()?;
        Some(self.configs[i].2)
    }

    /// The value in force for a topic: the topic's, else the cluster's dynamic default, else none.
    pub fn topic_config(&self, topic: TopicId, key: ConfigKey) -> Option<i64> {
        self.config(ConfigResource::Topic(topic), key)
            .or_else(|| self.config(ConfigResource::Cluster, key))
    }
}
