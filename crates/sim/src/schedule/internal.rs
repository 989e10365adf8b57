//! Kafka's own topics in a schedule, and the clients that have transactions or an output.

use super::{Environment, Groups, ProducerSpec, Schedule};
use highwater_protocol::TopicId;
use highwater_protocol::group::GroupId;
use highwater_protocol::internal::TopicRole;

impl Environment {
    /// The groups or the transactional ids.
    pub fn keys(&self, role: TopicRole) -> &Groups {
        match role {
            TopicRole::Offsets => &self.groups,
            TopicRole::Transactions => &self.transactions,
        }
    }

    /// The role of a topic. Without groups or ids to hold, it is one like any other.
    pub fn role_of(&self, topic: &str) -> Option<TopicRole> {
        TopicRole::of_name(topic)
            .filter(|role| self.keys(*role).is_open || !self.keys(*role).names.is_empty())
    }
}

impl Schedule {
    /// The topic with a role. `None` if nothing needs it, or brokers are too few.
    pub fn internal_topic(&self, role: TopicRole) -> Option<TopicId> {
        let has_role = |name: &str| self.environment.role_of(name) == Some(role);
        self.topics.iter().position(|spec| has_role(&spec.name)).map(|it| TopicId(it as u16))
    }

    /// The role of a topic, if it is one of Kafka's own.
    pub fn role(&self, topic: TopicId) -> Option<TopicRole> {
        self.environment.role_of(&self.topics.get(usize::from(topic.0))?.name)
    }

    /// The numbers of a topic's partitions that are simulated, ascending.
    pub fn partition_numbers(&self, topic: TopicId) -> Vec<u16> {
        if let Some(role) = self.role(topic) {
            return self.environment.keys(role).used_partitions();
        }
        (0..self.topic_specs().nth(topic.0.into()).map_or(0, |spec| spec.partitions)).collect()
    }

    pub fn has_transactions(&self) -> bool {
        !self.environment.transactions.names.is_empty()
    }

    /// The index of the producer that writes a consumer's output.
    pub fn output_of(&self, consumer: u16) -> Option<usize> {
        self.producers.iter().position(|spec| spec.config.input == Some(consumer))
    }

    /// Whether a member of this group writes an output.
    pub(crate) fn has_output(&self, group: GroupId) -> bool {
        self.members(group).any(|(index, _)| self.output_of(index).is_some())
    }

    /// Whether a producer and the cluster both have version 2 of transactions.
    pub fn bumps_epochs(&self, producer: &ProducerSpec) -> bool {
        self.features.transactions_bump_epochs && producer.config.bumps_epochs
    }
}
