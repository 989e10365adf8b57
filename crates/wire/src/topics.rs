//! The names and UUIDs of topics, and the ids that the brokers know them by.

use crate::call::code;
use highwater_protocol::internal::TopicRole;
use highwater_protocol::metadata::{MetadataImage, MetadataRecord};
use highwater_protocol::{ErrorCode, PartitionId, TopicId};
use highwater_sim::Run;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::TopicName;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use uuid::Uuid;

/// A topic that the controller has created. It may have been deleted since.
pub(crate) struct Topic {
    pub id: TopicId,
    pub name: TopicName,
    pub uuid: Uuid,
    /// By number.
    pub partitions: Vec<PartitionId>,
}

impl Topic {
    pub(crate) fn is_internal(&self) -> bool {
        TopicRole::of_name(&self.name).is_some()
    }
}

/// Follows the controller's log.
#[derive(Default)]
pub(crate) struct Topics {
    /// By id.
    pub all: Vec<Topic>,
    /// Without the deleted ones.
    by_name: BTreeMap<String, TopicId>,
    /// The topic of each partition, by id.
    owners: Vec<TopicId>,
    /// Records read so far.
    offset: i64,
    /// The metadata of the broker that is being asked, which may not have heard of a deletion.
    pub asked: Option<Rc<MetadataImage>>,
    /// The first half of each UUID. A client that outlives the cluster sees new topics in the next.
    salt: u64,
}

/// A partition of a request: its number, and its id or the error that it gets.
pub(crate) type Slot<T = PartitionId> = (i32, Result<T, i16>);

impl Topics {
    pub(crate) fn new(run: &Run, made: i64) -> Topics {
        let mut topics = Topics { salt: made as u64, ..Topics::default() };
        topics.follow(run);
        topics
    }

    /// Reads what the controller has committed since the last call.
    pub(crate) fn follow(&mut self, run: &Run) {
        for record in run.metadata_from(self.offset).iter().flat_map(|batch| batch.iter()) {
            self.offset += 1;
            match record {
                MetadataRecord::Topic(id, name) => {
                    self.entry(*id).name = TopicName(name.to_string().into());
                    self.by_name.insert(name.to_string(), *id);
                }
                MetadataRecord::Partition(id, registration) => {
                    self.entry(registration.topic).partitions.push(*id);
                    self.owners.resize(usize::from(id.0) + 1, registration.topic);
                }
                MetadataRecord::RemoveTopic(id, _) => {
                    self.by_name.remove(self.all[usize::from(id.0)].name.as_str());
                }
                _ => {}
            }
        }
    }

    fn entry(&mut self, id: TopicId) -> &mut Topic {
        for new in self.all.len() as u16..=id.0 {
            self.all.push(Topic {
                id: TopicId(new),
                name: TopicName::default(),
                uuid: Uuid::from_u64_pair(self.salt | 1 << 62, new.into()),
                partitions: Vec::new(),
            });
        }
        &mut self.all[usize::from(id.0)]
    }

    pub(crate) fn get(&self, id: TopicId) -> &Topic {
        &self.all[usize::from(id.0)]
    }

    pub(crate) fn named(&self, name: &str) -> Option<&Topic> {
        let stale = || Some(self.asked.as_ref()?.topic_named(name)?.id);
        self.by_name.get(name).copied().or_else(stale).map(|id| self.get(id))
    }

    /// Also finds a deleted topic.
    pub(crate) fn with_uuid(&self, uuid: Uuid) -> Option<&Topic> {
        let topic = self.all.get(usize::try_from(uuid.as_u64_pair().1).ok()?);
        topic.filter(|topic| topic.uuid == uuid)
    }

    /// Newer versions of a request give a UUID in place of the name.
    pub(crate) fn find(&self, name: &str, uuid: Uuid) -> Result<&Topic, i16> {
        if uuid.is_nil() {
            return self.named(name).ok_or(code(ErrorCode::UnknownTopicOrPartition));
        }
        let is_known = |topic: &&Topic| {
            self.by_name.get(topic.name.as_str()) == Some(&topic.id)
                || self.asked.as_ref().is_some_and(|image| is_in(topic, image))
        };
        self.with_uuid(uuid).filter(is_known).ok_or(code(ErrorCode::UnknownTopicId))
    }

    /// The topics that a broker knows, by name.
    pub(crate) fn in_image<'a>(
        &'a self,
        image: &'a MetadataImage,
    ) -> impl Iterator<Item = &'a Topic> {
        let mut known: Vec<_> = image.topics.iter().map(|topic| self.get(topic.id)).collect();
        known.sort_by_key(|topic| &topic.name);
        known.into_iter()
    }

    /// Whether a partition was ever created. A script's consumer can have one that wasn't.
    pub(crate) fn has_seen(&self, id: PartitionId) -> bool {
        usize::from(id.0) < self.owners.len()
    }

    /// The topic of a partition, and the partition's number in it.
    pub(crate) fn of(&self, id: PartitionId) -> (&Topic, i32) {
        let topic = self.get(self.owners[usize::from(id.0)]);
        (topic, topic.partitions.partition_point(|other| *other < id) as i32)
    }

    pub(crate) fn partition(
        &self,
        (name, uuid): (&str, Uuid),
        number: i32,
    ) -> Result<PartitionId, i16> {
        let ids = &self.find(name, uuid)?.partitions;
        let id = usize::try_from(number).ok().and_then(|number| ids.get(number));
        id.copied().ok_or(code(ErrorCode::UnknownTopicOrPartition))
    }

    /// The same for a partition that a request hasn't `seen` yet.
    pub(crate) fn once(
        &self,
        topic: (&str, Uuid),
        number: i32,
        seen: &mut BTreeSet<PartitionId>,
    ) -> Result<PartitionId, i16> {
        let id = self.partition(topic, number)?;
        seen.insert(id).then_some(id).ok_or(code(ErrorCode::InvalidRequest))
    }

    /// The records of Kafka's own topics have no bytes, so a program can't read or write them.
    pub(crate) fn with_bytes(&self, id: PartitionId) -> Result<PartitionId, i16> {
        let error = ResponseError::InvalidTopicException.code();
        (!self.of(id).0.is_internal()).then_some(id).ok_or(error)
    }
}

pub(crate) fn is_in(topic: &Topic, image: &MetadataImage) -> bool {
    image.topic(topic.id).is_some()
}
