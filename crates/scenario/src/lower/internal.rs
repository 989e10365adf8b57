//! Kafka's own topics, and the groups and transactional ids that they hold.

use super::settings::{Read, given};
use super::{Lowering, TopicEntry};
use crate::ast::{Setting, Statement};
use crate::diagnostic::Problem;
use crate::keys;
use crate::libraries::Library;
use crate::span::Span;
use highwater_protocol::internal::TopicRole;
use highwater_protocol::message::Assignment;
use highwater_protocol::metadata::ConfigKey;
use highwater_sim::schedule::{Groups, TopicSpec};

impl Lowering<'_> {
    fn keys_mut(&mut self, role: TopicRole) -> &mut Groups {
        match role {
            TopicRole::Offsets => &mut self.environment.groups,
            TopicRole::Transactions => &mut self.environment.transactions,
        }
    }

    /// Numbers the groups and the transactional ids. Topics need them, so this comes before the
    /// clients themselves.
    pub(super) fn name_keys(&mut self) {
        for (_, statement) in self.statements.clone() {
            let (line, role, key) = match statement {
                Statement::Consumer(line) => (line, TopicRole::Offsets, "group.id"),
                Statement::Producer(line) => (line, TopicRole::Transactions, "transactional.id"),
                _ => continue,
            };
            let library = Library::of(&line.settings);
            let settings: Vec<Setting> =
                line.settings.iter().map(|it| library.translate(it)).collect();
            let exists = keys::find(key).is_some_and(|key| self.generation.has(key));
            let Some(setting) = Setting::find(&settings, key).filter(|_| exists) else { continue };
            let count = self.brokers.first().map(|broker| match role {
                TopicRole::Offsets => broker.config.offsets_topic_num_partitions,
                TopicRole::Transactions => broker.config.transaction_state_log_num_partitions,
            });
            let keys = self.keys_mut(role);
            let is_new = |name: &&str| !name.is_empty() && !keys.names.iter().any(|it| it == name);
            let name = setting.value.value.word().filter(is_new);
            if let Some(name) = name.filter(|_| keys.names.len() < super::CLIENTS_MAX) {
                keys.names.push(name.to_owned());
                keys.partitions = count.unwrap_or(keys.partitions);
                self.first_keys[role as usize].get_or_insert(setting.span());
            }
        }
    }

    pub(super) fn internal_replication_factor(&self, role: TopicRole) -> u16 {
        let Some(config) = self.brokers.first().map(|it| &it.config) else { return 1 };
        match role {
            TopicRole::Transactions => config.transaction_state_log_replication_factor,
            _ if self.features.offsets_topic_needs_its_replicas => {
                config.offsets_topic_replication_factor
            }
            _ => config.offsets_topic_replication_factor.min(self.brokers.len() as u16),
        }
    }

    /// Adds a topic as Kafka creates it, unless the script has a line for it (R10.2, R11.1).
    pub(super) fn add_internal_topic(&mut self, role: TopicRole) {
        let span = self.first_keys[role as usize];
        if self.environment.role_of(role.name()).is_none()
            || self.topics.iter().any(|topic| topic.spec.name == role.name())
        {
            return;
        }
        let (factor, brokers) = (self.internal_replication_factor(role), self.brokers.len());
        if usize::from(factor) > brokers {
            // Only a program needs this topic. The tool warns when it looks for a coordinator.
            let Some(span) = span else { return };
            let replication_factor = factor.into();
            return self.report(
                span,
                match role {
                    TopicRole::Offsets => Problem::NoOffsetsTopic { replication_factor, brokers },
                    TopicRole::Transactions => {
                        Problem::NoTransactionsTopic { replication_factor, brokers }
                    }
                },
            );
        }
        let assignment = Assignment::Automatic { replication_factor: factor };
        let name = role.name().to_owned();
        let mut spec = TopicSpec { name, partitions: 0, assignment, configs: Vec::new() };
        self.make_internal(role, &mut spec, &[]);
        self.topics.push(TopicEntry {
            span: Span::default(),
            spec,
            line: 0,
            created: None,
            unclear: false,
        });
    }

    /// Gives a topic the settings of its role, and reduces it to the partitions that hold a group
    /// or an id. A single list of replicas stands for all partitions.
    pub(super) fn make_internal(&mut self, role: TopicRole, spec: &mut TopicSpec, reads: &[Read]) {
        let keys = self.keys_mut(role);
        if given(reads, "partitions").is_some()
            || given(reads, "replicas").is_some() && spec.partitions > 1
        {
            keys.partitions = spec.partitions;
        }
        let used = keys.used_partitions();
        if let Assignment::Manual(lists) = &mut spec.assignment {
            *lists = used
                .iter()
                .map(|number| lists[usize::from(*number) % lists.len()].clone())
                .collect();
        }
        spec.partitions = used.len() as u16;
        // The topic is compacted, which keeps the last record of every key.
        let codec = if role == TopicRole::Transactions { "uncompressed" } else { "producer" };
        let fixed = [(ConfigKey::CleanupPolicy, "compact"), (ConfigKey::CompressionType, codec)];
        for (key, value) in fixed {
            spec.configs.retain(|(own, _)| *own != key);
            spec.configs.extend(key.kind().read(value).map(|values| (key, values[0])));
        }
        if let Some(broker) = self.brokers.first().filter(|_| role == TopicRole::Transactions) {
            let minimum = broker.config.transaction_state_log_min_isr.into();
            for (key, value) in [
                (ConfigKey::MinInsyncReplicas, minimum),
                (ConfigKey::UncleanLeaderElectionEnable, 0),
            ] {
                if spec.configs.iter().all(|(own, _)| *own != key) {
                    spec.configs.push((key, value));
                }
            }
        }
    }

    /// Whether this partition of an internal topic is simulated; reports if not.
    pub(super) fn check_internal_partition(
        &mut self,
        role: TopicRole,
        partition: u64,
        span: Span,
    ) -> bool {
        let used = self.environment.keys(role).used_partitions();
        let is_used = used.iter().any(|number| u64::from(*number) == partition);
        if !is_used {
            let used = used.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ");
            self.report(
                span,
                match role {
                    TopicRole::Offsets => Problem::UnusedOffsetsPartition { partition, used },
                    TopicRole::Transactions => {
                        Problem::UnusedTransactionsPartition { partition, used }
                    }
                },
            );
        }
        is_used
    }
}
