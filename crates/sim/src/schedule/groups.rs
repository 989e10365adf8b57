//! Consumer groups, and where `__consumer_offsets` holds them.
//!
//! Of that topic, only the partitions that hold a group are simulated. They keep their real
//! numbers: a schedule with the group `audit` has `__consumer_offsets/5`, and no other.

use super::{ConsumerSpec, Schedule};
use highwater_protocol::group::{GroupId, offsets_partition};
use highwater_protocol::internal::TopicRole;
use highwater_protocol::{TopicId, order};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Groups {
    /// By their numbers in the consumers' `group`.
    pub names: Vec<String>,
    /// `offsets.topic.num.partitions`.
    pub partitions: u16,
    /// Whether a program can add names, which any partition may have to hold.
    pub is_open: bool,
}

impl Default for Groups {
    fn default() -> Groups {
        Groups { names: Vec::new(), partitions: 50, is_open: false }
    }
}

impl Groups {
    /// The same for the name at an index.
    pub(crate) fn partition_at(&self, index: u16) -> u16 {
        offsets_partition(&self.names[usize::from(index)], self.partitions)
    }

    /// The numbers of the partitions that hold a group, ascending.
    pub fn used_partitions(&self) -> Vec<u16> {
        if self.is_open {
            return (0..self.partitions).collect();
        }
        let of = |name: &String| offsets_partition(name, self.partitions);
        let mut used: Vec<u16> = self.names.iter().map(of).collect();
        order::sort(&mut used);
        used.dedup();
        used
    }
}

impl ConsumerSpec {
    pub fn group(&self) -> Option<GroupId> {
        self.config.group.map(GroupId)
    }
}

impl Schedule {
    /// Each group with its name.
    pub fn groups(&self) -> impl Iterator<Item = (GroupId, &str)> + Clone {
        (0..).map(GroupId).zip(self.environment.groups.names.iter().map(String::as_str))
    }

    pub fn group_name(&self, group: GroupId) -> &str {
        let added = self.program().into_iter().flat_map(|program| &program.groups);
        let mut all = self.environment.groups.names.iter().chain(added);
        all.nth(usize::from(group.0)).map_or("?", String::as_str)
    }

    /// The consumers of a group, each with its index.
    pub fn members(&self, group: GroupId) -> impl Iterator<Item = (u16, &ConsumerSpec)> + Clone {
        (0..).zip(&self.consumers).filter(move |(_, spec)| spec.group() == Some(group))
    }

    /// The topic that holds the groups. `None` if there are no groups, or too few brokers for it.
    pub fn offsets_topic(&self) -> Option<TopicId> {
        self.internal_topic(TopicRole::Offsets)
    }
}
