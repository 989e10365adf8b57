//! Kafka's messages for a refused request about a topic. The controller answers with the error
//! alone, so the details come from its metadata.

use crate::Notice;
use crate::call::{State, code};
use highwater_protocol::metadata::MetadataImage;
use highwater_protocol::topic::{PARTITION_IDS, PARTITIONS_MAX, TOPIC_IDS};
use highwater_protocol::{ErrorCode, NodeId};
use std::collections::BTreeMap;

/// An error with its message.
pub(super) type Refusal = (i16, String);

pub(super) fn refuse<T>(error: ErrorCode, why: &str) -> Result<T, Refusal> {
    Err((code(error), why.to_owned()))
}

/// The first item with each key, and whether the key comes again.
pub(super) fn distinct<T, K: Ord>(items: Vec<T>, key: impl Fn(&T) -> K) -> Vec<(T, bool)> {
    let mut counts = BTreeMap::new();
    items.iter().for_each(|item| *counts.entry(key(item)).or_insert(0) += 1);
    let first = |item| counts.remove(&key(&item)).map(|count| (item, count > 1));
    items.into_iter().filter_map(first).collect()
}

/// For an error that needs no details.
pub(super) fn plain(error: ErrorCode) -> Refusal {
    let why = match error {
        ErrorCode::UnknownTopicOrPartition => "This server does not host this topic-partition.",
        ErrorCode::UnknownTopicId => "This server does not host this topic ID.",
        ErrorCode::RequestTimedOut => "The request timed out.",
        ErrorCode::PolicyViolation => "Highwater doesn't delete or grow Kafka's internal topics.",
        other => other.name(),
    };
    (code(error), why.to_owned())
}

pub(super) fn illegal_name(name: &str) -> String {
    let why = match name {
        "" => "the empty string is not allowed".to_owned(),
        "." | ".." => format!("'{name}' is not allowed"),
        // A message must fit into a string of the protocol.
        _ if name.len() > 249 => {
            format!("the length of '{name:.1000}' is longer than the max allowed length 249")
        }
        _ => format!(
            "'{name}' contains one or more characters other than ASCII alphanumerics, '.', '_' \
             and '-'"
        ),
    };
    format!("Topic name is invalid: {why}")
}

/// Partitions that a request wants to add.
pub(super) struct Wanted<'a> {
    /// The number of the first.
    pub first: usize,
    pub count: u16,
    pub factor: usize,
    /// Empty if the controller places them.
    pub replicas: &'a [Vec<NodeId>],
}

impl Wanted<'_> {
    pub(crate) fn refusal(&self, state: &mut State, error: ErrorCode) -> Refusal {
        let image = state.run.metadata();
        let why = match error {
            ErrorCode::PolicyViolation if image.has_room(self.count) => {
                state.notices.insert(Notice::NoIdsForPartitions);
                format!(
                    "Highwater creates at most {TOPIC_IDS} topics and {PARTITION_IDS} partitions \
                     in one run."
                )
            }
            ErrorCode::PolicyViolation => {
                let room = image.room();
                state.notices.insert(Notice::NoRoomForPartitions(room));
                format!(
                    "Highwater simulates at most {PARTITIONS_MAX} partitions at once, with those \
                     of internal topics. There is room for {room} more."
                )
            }
            ErrorCode::InvalidReplicationFactor => self.too_few(image.brokers.len()),
            ErrorCode::InvalidReplicaAssignment => {
                let mut lists = (self.first..).zip(self.replicas);
                let why = lists.find_map(|(number, list)| self.misplaced(image, number, list));
                why.unwrap_or_else(|| "Replica assignment is invalid.".to_owned())
            }
            _ => return plain(error),
        };
        (code(error), why)
    }

    fn too_few(&self, brokers: usize) -> String {
        let factor = self.factor;
        let why = match factor > brokers {
            true => format!(
                "The target replication factor of {factor} cannot be reached because only \
                 {brokers} broker(s) are registered."
            ),
            false => "All brokers are currently fenced or in controlled shutdown.".to_owned(),
        };
        format!("Unable to replicate the partition {factor} time(s): {why}")
    }

    fn misplaced(&self, image: &MetadataImage, number: usize, list: &[NodeId]) -> Option<String> {
        let what = if list.is_empty() {
            "an empty replica list".to_owned()
        } else if let Some(id) = list.iter().find(|id| image.broker(**id).is_none()) {
            format!("broker {id}, but no such broker is registered")
        } else if let Some((id, _)) = distinct(list.to_vec(), |id| *id).iter().find(|it| it.1) {
            format!("the broker {id} more than once")
        } else if list.len() != self.factor {
            format!(
                "a partition with {} replica(s), but this is not consistent with previous \
                 partitions, which have {} replica(s)",
                list.len(),
                self.factor
            )
        } else {
            return list.iter().all(|id| !image.is_active(*id)).then(|| {
                format!(
                    "All brokers specified in the manual partition assignment for partition \
                     {number} are fenced or in controlled shutdown."
                )
            });
        };
        Some(format!("The manual partition assignment includes {what}."))
    }
}
