//! Settings that change while the cluster runs (class `ConfigurationControlManager`).

use super::Controller;
use crate::error_code::ErrorCode;
use crate::event::ChangeCause;
use crate::io::Outbox;
use crate::metadata::{ConfigKey, ConfigResource, MetadataRecord, PartitionRegistration};
use crate::throttle::Throttle;
use crate::types::TopicId;
use std::rc::Rc;

impl Controller {
    /// Sets or deletes one setting. Writing a topic the value it has already writes nothing.
    pub(super) fn alter_config(
        &mut self,
        resource: ConfigResource,
        key: ConfigKey,
        value: Option<i64>,
        out: &mut Outbox,
    ) -> Result<(), ErrorCode> {
        let has_elr = self.features.eligible_leader_replicas;
        self.log.latest().check_config((resource, key, value), has_elr)?;
        let same = self.log.latest().config(resource, key) == value;
        if same && matches!(resource, ConfigResource::Topic(_)) {
            return Ok(());
        }
        let change = Some(ChangeCause::ConfigChange);
        self.append(MetadataRecord::Config { resource, key, value }, change, out);
        if key == ConfigKey::MinInsyncReplicas {
            self.clear_elr(resource, out);
        }
        Ok(())
    }

    pub(super) fn alter_throttle(
        &mut self,
        throttle: &Throttle,
        out: &mut Outbox,
    ) -> Result<(), ErrorCode> {
        for records in throttle.records(self.log.latest())? {
            // One event for a setting, however long its list is.
            let mut change = Some(ChangeCause::ConfigChange);
            for record in records {
                self.append(record, change.take(), out);
            }
        }
        Ok(())
    }

    /// Adds a setting from before the run, after [`Controller::bootstrap`].
    pub fn preset(
        &mut self,
        (resource, key, value): (ConfigResource, ConfigKey, i64),
        out: &mut Outbox,
    ) {
        self.append(MetadataRecord::Config { resource, key, value: Some(value) }, None, out);
        self.log.commit(out);
    }

    /// R6.34: who was eligible under the old minimum need not be under the new one, so ELR and
    /// last-known leader of the topics concerned are forgotten.
    fn clear_elr(&mut self, resource: ConfigResource, out: &mut Outbox) {
        if !self.features.eligible_leader_replicas {
            return;
        }
        let concerned = |p: &PartitionRegistration| match resource {
            ConfigResource::Topic(topic) => p.topic == topic,
            ConfigResource::Cluster => true,
            ConfigResource::Broker(_) | ConfigResource::Group(_) => false,
        };
        let any = |p: &PartitionRegistration| !p.elr.is_empty() || !p.last_known_elr.is_empty();
        // A new partition epoch refuses the proposals of leaders that don't know the minimum yet.
        let all = self.features.leader_learns_minimum_first;
        for id in self.partitions_where(|p| concerned(p) && (all || any(p))) {
            let old = self.log.latest().partition(id).expect("listed partitions exist");
            let cleared = PartitionRegistration {
                elr: Vec::new(),
                last_known_elr: Vec::new(),
                partition_epoch: old.partition_epoch + 1,
                ..PartitionRegistration::clone(old)
            };
            self.append_change(id, cleared, ChangeCause::ConfigChange, out);
        }
    }

    /// Whether the topic's partitions are elected uncleanly without being asked (R6.14): by the
    /// topic's setting, the cluster's, or the controller's own. Brokers' static values count for
    /// nothing.
    pub(super) fn unclean_election_enabled(&self, topic: TopicId) -> bool {
        if !self.features.unclean_election_by_config {
            return false;
        }
        let set = self.log.latest().topic_config(topic, ConfigKey::UncleanLeaderElectionEnable);
        set.map_or(self.config.unclean_leader_election_enable, |flag| flag != 0)
    }

    /// `min.insync.replicas` of the partition's topic, at most the number of replicas of the
    /// topic's partition 0.
    pub(super) fn effective_min_isr(&self, partition: &PartitionRegistration) -> usize {
        let topic = partition.topic;
        let set = self.log.latest().topic_config(topic, ConfigKey::MinInsyncReplicas);
        let wanted = set.map_or(u64::from(self.config.min_insync_replicas), i64::unsigned_abs);
        let first =
            if partition.index == 0 { Some(partition) } else { self.first_partition(topic) };
        let replicas = first.map_or(0, |first| first.replicas.len());
        usize::try_from(wanted).unwrap_or(usize::MAX).min(replicas)
    }

    pub(super) fn first_partition(&self, topic: TopicId) -> Option<&PartitionRegistration> {
        let latest = self.log.latest();
        latest.partition(*latest.topic(topic)?.partitions.first()?).map(Rc::as_ref)
    }
}
