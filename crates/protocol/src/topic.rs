//! Topics in the controller's metadata, and the requests that create, grow and delete them (R6.53
//! to R6.55).

use crate::message::Assignment;
use crate::metadata::{ConfigKey, ConfigResource, MetadataImage};
use crate::types::{NodeId, PartitionId, TopicId};
use std::rc::Rc;

/// Partitions that can exist at once.
pub const PARTITIONS_MAX: usize = 2_000;
/// Topics and partitions that a run can create. No id is given out twice.
pub const TOPIC_IDS: u16 = 32_000;
pub const PARTITION_IDS: u16 = 65_000;

/// A topic that exists (class `TopicImage`).
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TopicImage {
    pub id: TopicId,
    /// Empty where every client knows the topic by its id.
    pub name: Rc<str>,
    /// By number. The ids ascend, with gaps if the topic has grown.
    pub partitions: Vec<PartitionId>,
}

/// A topic whose ids the controller gives out.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Creation {
    pub name: String,
    pub partitions: u16,
    pub assignment: Assignment,
    pub configs: Vec<(ConfigKey, i64)>,
    pub only_validates: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Growth {
    pub topic: TopicKey,
    /// The number of partitions afterwards.
    pub count: u16,
    /// For each new partition; `None` leaves them to the controller.
    pub replicas: Option<Vec<Vec<NodeId>>>,
    pub only_validates: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum TopicKey {
    Name(String),
    Id(TopicId),
}

impl MetadataImage {
    pub fn topic(&self, id: TopicId) -> Option<&TopicImage> {
        Some(&self.topics[self.place_of(id).ok()?])
    }

    pub fn topic_named(&self, name: &str) -> Option<&TopicImage> {
        self.topics.iter().find(|topic| *topic.name == *name).map(Rc::as_ref)
    }

    /// The topic whose metrics would have the same name: they write `.` as `_` (R6.53).
    pub fn colliding_topic(&self, name: &str) -> Option<&TopicImage> {
        let unified = |byte| if byte == b'.' { b'_' } else { byte };
        let mut topics = self.topics.iter().map(Rc::as_ref);
        topics.find(|topic| topic.name.bytes().map(unified).eq(name.bytes().map(unified)))
    }

    /// Whether a partition that once existed is gone.
    pub fn has_deleted(&self, partition: PartitionId) -> bool {
        matches!(self.partitions.get(usize::from(partition.0)), Some(None))
    }

    /// Whether so many more partitions stay within [`PARTITIONS_MAX`].
    pub fn has_room(&self, partitions: u16) -> bool {
        usize::from(partitions) <= self.room()
    }

    /// How many more partitions stay within [`PARTITIONS_MAX`]. Internal topics take room too.
    pub fn room(&self) -> usize {
        PARTITIONS_MAX.saturating_sub(self.topics.iter().map(|topic| topic.partitions.len()).sum())
    }

    fn place_of(&self, id: TopicId) -> Result<usize, usize> {
        self.topics.binary_search_by_key(&id, |topic| topic.id)
    }

    /// Adds the topic if it is new.
    pub(crate) fn topic_mut(&mut self, id: TopicId) -> &mut TopicImage {
        let at = self.place_of(id).unwrap_or_else(|at| {
            let new = TopicImage { id, name: "".into(), partitions: Vec::new() };
            self.topics.insert(at, Rc::new(new));
            self.next_topic = self.next_topic.max(TopicId(id.0 + 1));
            at
        });
        Rc::make_mut(&mut self.topics[at])
    }

    pub(crate) fn remove_topic(&mut self, id: TopicId, partitions: &[PartitionId]) {
        self.topics.retain(|topic| topic.id != id);
        self.configs.retain(|row| row.0 != ConfigResource::Topic(id));
        partitions.iter().for_each(|id| self.partitions[usize::from(id.0)] = None);
    }
}
