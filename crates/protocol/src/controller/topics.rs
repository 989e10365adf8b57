//! Creating topics (class `ReplicationControlManager`, R6.21, R6.51).

use super::Controller;
use super::placement;
use crate::error_code::ErrorCode;
use crate::event::ChangeCause;
use crate::io::Outbox;
use crate::message::{Assignment, NewTopic};
use crate::metadata::{BrokerRegistration, ConfigResource, MetadataRecord, PartitionRegistration};
use crate::program::Creation;
use crate::types::{NodeId, TopicId};
use std::rc::Rc;

impl Controller {
    /// Creates a topic: its settings first, then its partitions. Nothing is written on error.
    pub(super) fn create_topic(
        &mut self,
        new: &NewTopic,
        out: &mut Outbox,
    ) -> Result<(), ErrorCode> {
        let NewTopic { topic, partitions, configs, .. } = new;
        debug_assert!(self.first_partition(*topic).is_none(), "topics are numbered by the world");
        let created = self.place_topic(new)?;
        for (key, value) in configs {
            let resource = ConfigResource::Topic(*topic);
            let value = Some(*value);
            self.append(MetadataRecord::Config { resource, key: *key, value }, None, out);
        }
        for (id, partition) in partitions.iter().zip(created) {
            let created = MetadataRecord::Partition(*id, Rc::new(partition));
            self.append(created, Some(ChangeCause::TopicCreated), out);
        }
        Ok(())
    }

    /// A program's topic, which may exist already (R6.53).
    pub(super) fn create_named_topic(
        &mut self,
        creation: &Creation,
        out: &mut Outbox,
    ) -> Result<(), ErrorCode> {
        if creation.namesakes.iter().any(|topic| self.first_partition(*topic).is_some()) {
            return Err(ErrorCode::TopicAlreadyExists);
        }
        match creation.only_validates {
            true => self.place_topic(&creation.topic).map(drop),
            false => self.create_topic(&creation.topic, out),
        }
    }

    /// Checks a new topic, and makes its partitions.
    fn place_topic(&mut self, new: &NewTopic) -> Result<Vec<PartitionRegistration>, ErrorCode> {
        let NewTopic { topic, partitions, assignment, .. } = new;
        let (brokers, factor) = (self.usable_brokers(), self.config.default_replication_factor);
        let place = |factor| placement::place(&mut self.random, &brokers, partitions.len(), factor);
        let replicas = self.log.latest().assign(new, factor, place)?;
        let nobody = match assignment {
            Assignment::Manual(_) => ErrorCode::InvalidReplicaAssignment,
            Assignment::Automatic { .. } => ErrorCode::InvalidReplicationFactor,
        };
        let mut created = Vec::with_capacity(partitions.len());
        for (list, index) in replicas.into_iter().zip(0u16..) {
            created.push(self.new_partition(*topic, index, list).ok_or(nobody)?);
        }
        Ok(created)
    }

    /// R6.21: the active replicas are in sync, the first of them leads; none, if none is active.
    fn new_partition(
        &self,
        topic: TopicId,
        index: u16,
        replicas: Vec<NodeId>,
    ) -> Option<PartitionRegistration> {
        let latest = self.log.latest();
        let isr: Vec<_> = replicas.iter().copied().filter(|id| latest.is_active(*id)).collect();
        let directory =
            |id: &NodeId| latest.broker(*id).expect("validated").directories.default_for_replicas();
        let directories = replicas.iter().map(directory).collect();
        let new = PartitionRegistration::new((topic, index), replicas, directories, isr);
        new.leader.is_some().then_some(new)
    }

    /// R6.50: brokers in controlled shutdown get no new replicas.
    fn usable_brokers(&self) -> Vec<BrokerRegistration> {
        let registered = self.log.latest().brokers.iter();
        registered.filter(|b| !self.heartbeats.is_shutting_down(b.broker)).copied().collect()
    }
}
