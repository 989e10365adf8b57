//! Creating, growing and deleting topics (class `ReplicationControlManager`; R6.21, R6.51, R6.53 to
//! R6.55). Nothing is written on error.

use super::Controller;
use super::placement;
use crate::error_code::ErrorCode;
use crate::event::ChangeCause;
use crate::internal::TopicRole;
use crate::io::Outbox;
use crate::message::{Assignment, NewTopic};
use crate::metadata::{BrokerRegistration, ConfigResource, MetadataRecord, PartitionRegistration};
use crate::topic::{Creation, Growth, PARTITION_IDS, TOPIC_IDS, TopicImage, TopicKey};
use crate::types::{NodeId, PartitionId, TopicId};
use std::rc::Rc;

impl Controller {
    /// Keeps the partition ids below `count` for topics that come with their ids.
    pub fn reserve_ids(&mut self, count: u16) {
        self.reserved_ids = count;
    }

    /// Gives a topic from before the run its name, after [`Controller::bootstrap`].
    pub fn name_topic(&mut self, id: TopicId, name: &str, out: &mut Outbox) {
        self.append(MetadataRecord::Topic(id, name.into()), None, out);
        self.log.commit(out);
    }

    /// The committed records from an offset on, in batches.
    pub fn records_from(&self, offset: i64) -> Vec<Rc<[MetadataRecord]>> {
        self.log.committed_from(offset)
    }
}

impl Controller {
    /// Creates a topic that comes with its ids. An admin client sends its request again if the
    /// response was lost.
    pub(super) fn create_topic(
        &mut self,
        new: &NewTopic,
        out: &mut Outbox,
    ) -> Result<(), ErrorCode> {
        if new.topic < self.log.latest().next_topic {
            return Err(ErrorCode::TopicAlreadyExists);
        }
        let placed = self.place_partitions(new, 0)?;
        self.write_partitions(new, placed, out);
        Ok(())
    }

    /// R6.53
    pub(super) fn create_named_topic(
        &mut self,
        creation: Creation,
        out: &mut Outbox,
    ) -> Result<(), ErrorCode> {
        let Creation { name, partitions, assignment, configs, only_validates } = creation;
        let topic = self.log.latest().next_topic;
        match self.log.latest().colliding_topic(&name) {
            Some(other) if *other.name == name => return Err(ErrorCode::TopicAlreadyExists),
            Some(_) => return Err(ErrorCode::InvalidTopicException),
            None if topic.0 >= TOPIC_IDS => return Err(ErrorCode::PolicyViolation),
            None => {}
        }
        let new = NewTopic { topic, partitions: self.next_ids(partitions)?, assignment, configs };
        let placed = self.place_partitions(&new, 0)?;
        if !only_validates {
            self.append(MetadataRecord::Topic(topic, name.as_str().into()), None, out);
            self.write_partitions(&new, placed, out);
        }
        Ok(())
    }

    /// R6.55
    pub(super) fn create_partitions(
        &mut self,
        growth: Growth,
        out: &mut Outbox,
    ) -> Result<(), ErrorCode> {
        let own = self.ordinary_topic(&growth.topic)?;
        let (topic, before) = (own.id, own.partitions.len() as u16);
        if growth.count <= before {
            return Err(ErrorCode::InvalidPartitions);
        }
        let factor = self.first_partition(topic).map_or(0, |first| first.replicas.len());
        let assignment = match growth.replicas {
            Some(lists) if lists.iter().any(|list| list.len() != factor) => {
                return Err(ErrorCode::InvalidReplicaAssignment);
            }
            Some(lists) => Assignment::Manual(lists),
            None => Assignment::Automatic { replication_factor: factor as u16 },
        };
        let partitions = self.next_ids(growth.count - before)?;
        let new = NewTopic { topic, partitions, assignment, configs: Vec::new() };
        let placed = self.place_partitions(&new, before)?;
        if !growth.only_validates {
            self.write_partitions(&new, placed, out);
        }
        Ok(())
    }

    /// R6.54
    pub(super) fn delete_topic(&mut self, key: &TopicKey, out: &Outbox) -> Result<(), ErrorCode> {
        let topic = self.ordinary_topic(key)?;
        let record = MetadataRecord::RemoveTopic(topic.id, topic.partitions.clone());
        self.append(record, Some(ChangeCause::TopicDeleted), out);
        Ok(())
    }

    /// Unlike Kafka's, these coordinators need their topics to stay as they are.
    fn ordinary_topic(&self, key: &TopicKey) -> Result<&TopicImage, ErrorCode> {
        let image = self.log.latest();
        let topic = match key {
            TopicKey::Name(name) => {
                image.topic_named(name).ok_or(ErrorCode::UnknownTopicOrPartition)?
            }
            TopicKey::Id(id) => image.topic(*id).ok_or(ErrorCode::UnknownTopicId)?,
        };
        TopicRole::of_name(&topic.name).map_or(Ok(topic), |_| Err(ErrorCode::PolicyViolation))
    }

    /// The ids of so many new partitions, if the simulator's limits allow them.
    fn next_ids(&self, count: u16) -> Result<Vec<PartitionId>, ErrorCode> {
        let latest = self.log.latest();
        let first = self.reserved_ids.max(latest.partitions.len() as u16);
        match latest.has_room(count) && first.saturating_add(count) <= PARTITION_IDS {
            true => Ok((first..first + count).map(PartitionId).collect()),
            false => Err(ErrorCode::PolicyViolation),
        }
    }

    /// Writes the settings first, then the partitions.
    fn write_partitions(
        &mut self,
        new: &NewTopic,
        placed: Vec<PartitionRegistration>,
        out: &Outbox,
    ) {
        let resource = ConfigResource::Topic(new.topic);
        for &(key, value) in &new.configs {
            self.append(MetadataRecord::Config { resource, key, value: Some(value) }, None, out);
        }
        for (id, partition) in new.partitions.iter().zip(placed) {
            let created = MetadataRecord::Partition(*id, Rc::new(partition));
            self.append(created, Some(ChangeCause::TopicCreated), out);
        }
    }

    /// Checks new partitions, and makes them. They are numbered from `first` on.
    fn place_partitions(
        &mut self,
        new: &NewTopic,
        first: u16,
    ) -> Result<Vec<PartitionRegistration>, ErrorCode> {
        let NewTopic { topic, partitions, assignment, .. } = new;
        let (brokers, factor) = (self.usable_brokers(), self.config.default_replication_factor);
        let place = |factor| placement::place(&mut self.random, &brokers, partitions.len(), factor);
        let replicas = self.log.latest().assign(new, factor, place)?;
        let nobody = match assignment {
            Assignment::Manual(_) => ErrorCode::InvalidReplicaAssignment,
            Assignment::Automatic { .. } => ErrorCode::InvalidReplicationFactor,
        };
        let mut created = Vec::with_capacity(partitions.len());
        for (list, index) in replicas.into_iter().zip(first..) {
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
