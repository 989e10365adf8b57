//! Turns actions into commands for producers, consumers and the admin client.

use crate::schedule::{Action, TopicSpec};
use crate::world::World;
use crate::world::layout::{Layout, creation};
use highwater_protocol::message::AdminRequest;
use highwater_protocol::metadata::{ConfigKey, ConfigResource};
use highwater_protocol::topic::{Creation, Growth, TopicKey};
use highwater_protocol::{Command, PartitionId, TopicId};

/// A burst of more batches than this changes its partition less often.
const SHARES_MAX: u32 = 1_024;

impl World {
    /// The command that an action gives to a client or the administrator.
    pub(super) fn command(&mut self, layout: &Layout, index: u32, action: &Action) -> Command {
        match action {
            Action::SetRate { producer, interval, fraction } => {
                let count = self.records_left(layout, usize::from(*producer));
                Command::SetRate { interval: *interval, fraction: *fraction, count }
            }
            Action::SetConsuming { on, .. } => Command::SetConsuming(*on),
            Action::ElectLeaders { election_type, topic: of, partition } => {
                let partitions = match (of, partition) {
                    (None, _) => self.existing_partitions(),
                    (Some(of), None) => self.partitions_of(layout, *of),
                    (Some(of), Some(index)) => {
                        self.partition(layout, *of, *index).into_iter().collect()
                    }
                };
                let (election_type, all) = (*election_type, of.is_none());
                Command::Admin(AdminRequest::ElectLeaders { election_type, partitions, all })
            }
            Action::SetTopicConfig { topic: of, key, value } => {
                let resource = ConfigResource::Topic(TopicId(*of));
                alter_config(resource, *key, *value)
            }
            Action::SetClusterConfig { key, value } => {
                alter_config(ConfigResource::Cluster, *key, *value)
            }
            Action::Reassign { topic: of, partition, replicas } => {
                let partition = self.partition(layout, *of, *partition).expect("it is possible");
                let replicas = replicas.clone();
                let request = AdminRequest::AlterPartitionReassignments { partition, replicas };
                Command::Admin(request)
            }
            Action::Throttle(throttle) => Command::Admin(AdminRequest::Throttle(throttle.clone())),
            Action::DeleteTopic(topic) => {
                Command::Admin(AdminRequest::DeleteTopic(TopicKey::Id(TopicId(*topic))))
            }
            &Action::GrowTopic { topic, count } => {
                let topic = TopicKey::Id(TopicId(topic));
                let growth = Growth { topic, count, replicas: None, only_validates: false };
                Command::Admin(AdminRequest::CreatePartitions(Box::new(growth)))
            }
            Action::CreateTopic(spec) if layout.schedule.is_live() => {
                let TopicSpec { name, partitions, assignment, configs } = spec.clone();
                let new = Creation { name, partitions, assignment, configs, only_validates: false };
                Command::Admin(AdminRequest::CreateTopic(Box::new(new)))
            }
            Action::CreateTopic(spec) => {
                let topic = creation(layout.topic_created_by(index), spec);
                Command::Admin(AdminRequest::CreateTopics(topic))
            }
            _ => unreachable!("the other actions are not commands"),
        }
    }

    pub(super) fn count_call(&mut self, command: &Command) {
        use AdminRequest::{CreatePartitions, CreateTopic, DeleteTopic};
        let Command::Admin(request) = command else { return };
        self.admin_calls += 1;
        if matches!(request, CreateTopic(_) | CreatePartitions(_) | DeleteTopic(_)) {
            self.last_topic_call = self.admin_calls;
        }
    }

    /// The commands for a burst. Records that name no partition go to the next one after each full
    /// batch (R2.30).
    pub(super) fn burst(
        &mut self,
        layout: &Layout,
        producer: u16,
        (index, count): (Option<u16>, u32),
    ) -> Vec<Command> {
        let spec = &layout.schedule.producers[usize::from(producer)];
        let has_choice = index.or(spec.partition).is_none()
            && layout.topics[usize::from(spec.topic)].partitions > 1;
        if has_choice && spec.config.keys > 0 {
            return vec![Command::ProduceByKey(count)];
        }
        let share = spec.config.batch_capacity().max(count.div_ceil(SHARES_MAX));
        let share = if has_choice { share } else { count.max(1) };
        let command = |first: u32| {
            let partition = self.choose_partition(layout, producer, index);
            Command::Produce { partition, count: share.min(count - first) }
        };
        (0..count).step_by(share as usize).map(command).collect()
    }

    /// How many records a producer still has to send at its own rate.
    pub(super) fn records_left(&self, layout: &Layout, producer: usize) -> u64 {
        let count = layout.schedule.producers[producer].count;
        match self.processes[layout.producer(producer)].producer() {
            Some(node) if count < u64::MAX => count.saturating_sub(node.next_value()),
            _ => u64::MAX,
        }
    }

    fn existing_partitions(&self) -> Vec<PartitionId> {
        let registrations = self.metadata().partitions.iter().enumerate();
        let existing = registrations.filter(|(_, registration)| registration.is_some());
        existing.map(|(id, _)| PartitionId(id as u16)).collect()
    }

    fn choose_partition(
        &mut self,
        layout: &Layout,
        producer: u16,
        index: Option<u16>,
    ) -> PartitionId {
        let spec = &layout.schedule.producers[usize::from(producer)];
        let topic = layout.topics[usize::from(spec.topic)];
        let next = &mut self.turns[usize::from(producer)];
        let index = index.or(spec.partition).unwrap_or_else(|| {
            let index = *next;
            *next = (*next + 1) % topic.partitions;
            index
        });
        PartitionId(topic.first + index)
    }
}

fn alter_config(resource: ConfigResource, key: ConfigKey, value: Option<i64>) -> Command {
    Command::Admin(AdminRequest::IncrementalAlterConfigs { resource, key, value })
}
