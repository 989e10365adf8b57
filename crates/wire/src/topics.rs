//! The names and UUIDs of topics, and the ids that the brokers know them by.

use crate::call::code;
use highwater_protocol::internal::TopicRole;
use highwater_protocol::metadata::MetadataImage;
use highwater_protocol::{ErrorCode, PartitionId, TopicId};
use highwater_sim::Run;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::TopicName;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use uuid::Uuid;

/// A topic of the script, or one attempt of the program to create one.
pub(crate) struct Topic {
    pub id: TopicId,
    pub name: TopicName,
    pub uuid: Uuid,
    pub partitions: Range<u16>,
    pub is_scripted: bool,
    /// Whether a broker has shown that it exists. No topic is ever deleted.
    pub exists: bool,
    /// Settings that the program has given it, and that aren't simulated.
    pub other_settings: Vec<(String, String)>,
}

impl Topic {
    pub fn is_internal(&self) -> bool {
        TopicRole::of_name(&self.name).is_some()
    }
}

pub(crate) struct Topics {
    /// By id.
    pub all: Vec<Topic>,
    /// The attempt that has succeeded, or else the latest one.
    by_name: BTreeMap<String, TopicId>,
    /// The first half of each UUID. A client that outlives the cluster sees new topics in the next.
    salt: u64,
}

/// A partition of a request: its number, and its id or the error that it gets.
pub(crate) type Slot<T = PartitionId> = (i32, Result<T, i16>);

impl Topics {
    pub fn new(run: &Run, made: i64) -> Topics {
        let mut topics = Topics { all: Vec::new(), by_name: BTreeMap::new(), salt: made as u64 };
        for spec in run.schedule().topic_specs() {
            topics.add(run, &spec.name).is_scripted = true;
        }
        topics
    }

    /// Takes the run's next topic.
    pub fn add(&mut self, run: &Run, name: &str) -> &mut Topic {
        let id = TopicId(self.all.len() as u16);
        self.by_name.insert(name.to_owned(), id);
        self.all.push(Topic {
            id,
            name: TopicName(name.to_owned().into()),
            uuid: Uuid::from_u64_pair(self.salt | 1 << 62, id.0.into()),
            partitions: run.partition_ids(id),
            is_scripted: false,
            exists: false,
            other_settings: Vec::new(),
        });
        &mut self.all[usize::from(id.0)]
    }

    pub fn confirm(&mut self, id: TopicId) {
        let topic = &mut self.all[usize::from(id.0)];
        topic.exists = true;
        self.by_name.insert(topic.name.to_string(), id);
    }

    pub fn learn(&mut self, image: &MetadataImage) {
        let new = self.all.iter().filter(|topic| !topic.exists && is_in(topic, image));
        new.map(|topic| topic.id).collect::<Vec<_>>().into_iter().for_each(|id| self.confirm(id));
    }

    pub fn named(&self, name: &str) -> Option<&Topic> {
        self.by_name.get(name).map(|id| &self.all[usize::from(id.0)])
    }

    /// Newer versions of a request give a UUID in place of the name.
    pub fn find(&self, name: &str, uuid: Uuid) -> Result<&Topic, i16> {
        if uuid.is_nil() {
            return self.named(name).ok_or(code(ErrorCode::UnknownTopicOrPartition));
        }
        let topic = usize::try_from(uuid.as_u64_pair().1).ok().and_then(|id| self.all.get(id));
        topic.filter(|topic| topic.uuid == uuid).ok_or(code(ErrorCode::UnknownTopicId))
    }

    /// The topics that a broker knows, by name.
    pub fn in_image<'a>(&'a self, image: &'a MetadataImage) -> impl Iterator<Item = &'a Topic> {
        self.by_name.values().map(|id| &self.all[usize::from(id.0)]).filter(|it| is_in(it, image))
    }

    /// The topic of a partition, and the partition's number in it.
    pub fn of(&self, id: PartitionId) -> (&Topic, i32) {
        let topic = &self.all[self.all.partition_point(|topic| topic.partitions.end <= id.0)];
        (topic, (id.0 - topic.partitions.start).into())
    }

    pub fn partition(&self, (name, uuid): (&str, Uuid), number: i32) -> Result<PartitionId, i16> {
        let mut ids = self.find(name, uuid)?.partitions.clone();
        let id = usize::try_from(number).ok().and_then(|number| ids.nth(number));
        id.map(PartitionId).ok_or(code(ErrorCode::UnknownTopicOrPartition))
    }

    /// The same for a partition that a request hasn't `seen` yet.
    pub fn once(
        &self,
        topic: (&str, Uuid),
        number: i32,
        seen: &mut BTreeSet<PartitionId>,
    ) -> Result<PartitionId, i16> {
        let id = self.partition(topic, number)?;
        seen.insert(id).then_some(id).ok_or(code(ErrorCode::InvalidRequest))
    }

    /// The records of Kafka's own topics have no bytes, so a program can't read or write them.
    pub fn with_bytes(&self, id: PartitionId) -> Result<PartitionId, i16> {
        let error = ResponseError::InvalidTopicException.code();
        (!self.of(id).0.is_internal()).then_some(id).ok_or(error)
    }
}

pub(crate) fn is_in(topic: &Topic, image: &MetadataImage) -> bool {
    image.partition(PartitionId(topic.partitions.start)).is_some()
}
