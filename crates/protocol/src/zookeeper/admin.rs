//! What administrators do: the tools of the time write to ZooKeeper, and the controller finds it
//! there (`AdminUtils`, `ReassignPartitionsCommand`, `PreferredReplicaLeaderElectionCommand`).
//!
//! The tools' own work (checks, placement) is done here, where they write.

use super::ZooKeeper;
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::io::Outbox;
use crate::message::{AdminRequest, NewPartition, NewTopic, Watch};
use crate::metadata::{ConfigKey, ConfigResource, MetadataRecord};

impl ZooKeeper {
    /// Carries out a tool's work. What the controller makes of it comes later.
    pub(super) fn administer(
        &mut self,
        request: AdminRequest,
        out: &mut Outbox,
    ) -> Result<(), ErrorCode> {
        match &request {
            AdminRequest::CreateTopics(topic) => self.create_topic(topic, out),
            // These are only modelled with KRaft.
            AdminRequest::CreateTopic(_)
            | AdminRequest::CreatePartitions(_)
            | AdminRequest::DeleteTopic(_) => Err(ErrorCode::InvalidRequest),
            AdminRequest::IncrementalAlterConfigs { resource, key, value } => {
                self.alter_config(*resource, *key, *value, out)
            }
            AdminRequest::AlterConfigs(alteration) => {
                let requests = alteration.requests(&self.image, false)?;
                requests.into_iter().try_for_each(|request| self.administer(request, out))
            }
            AdminRequest::Throttle(throttle) => {
                for records in throttle.records(&self.image)? {
                    records.iter().for_each(|record| self.image.apply(record));
                    if let Some(&MetadataRecord::Config { resource, key, .. }) = records.first() {
                        out.emit(Event::ConfigChanged { resource, key });
                    }
                }
                self.fire(Watch::Configs, out);
                Ok(())
            }
            AdminRequest::ElectLeaders { partitions, .. } => {
                let known = partitions.iter().all(|id| self.image.partition(*id).is_some());
                self.leave_for_controller(known, request, out)
            }
            AdminRequest::AlterPartitionReassignments { partition, replicas } => {
                if let Some(replicas) = replicas {
                    self.image.check_assignment(replicas)?;
                    // R7.12: a broker without a session has no znode.
                    let now = self.image.partition(*partition).map_or(&[][..], |it| &it.replicas);
                    if replicas.iter().any(|id| !now.contains(id) && !self.image.is_active(*id)) {
                        return Err(ErrorCode::InvalidReplicaAssignment);
                    }
                }
                let known = self.image.partition(*partition).is_some();
                self.leave_for_controller(known, request, out)
            }
        }
    }

    /// Adds a setting from before the run, after [`ZooKeeper::bootstrap`].
    pub fn preset(&mut self, (resource, key, value): (ConfigResource, ConfigKey, i64)) {
        self.image.apply(&MetadataRecord::Config { resource, key, value: Some(value) });
    }

    fn leave_for_controller(
        &mut self,
        known: bool,
        request: AdminRequest,
        out: &mut Outbox,
    ) -> Result<(), ErrorCode> {
        if !known {
            return Err(ErrorCode::UnknownTopicOrPartition);
        }
        self.admin_requests += 1;
        self.admin.push((self.admin_requests, request));
        self.fire(Watch::Admin, out);
        Ok(())
    }

    pub(super) fn create_topic(
        &mut self,
        new: &NewTopic,
        out: &mut Outbox,
    ) -> Result<(), ErrorCode> {
        let NewTopic { topic, partitions, configs, .. } = new;
        let live = self.image.brokers.iter().filter(|broker| !broker.fenced);
        let live: Vec<_> = live.map(|broker| (broker.broker, broker.rack)).collect();
        let place = |factor| self.assigner.assign(&live, partitions.len(), factor);
        let lists = self.image.assign(new, self.config.default_replication_factor, place)?;
        for (key, value) in configs {
            let resource = ConfigResource::Topic(*topic);
            self.image.apply(&MetadataRecord::Config { resource, key: *key, value: Some(*value) });
        }
        for ((partition, replicas), index) in partitions.iter().zip(lists).zip(0..) {
            self.new.push(NewPartition { partition: *partition, topic: *topic, index, replicas });
        }
        self.fire(Watch::Configs, out);
        self.fire(Watch::Topics, out);
        Ok(())
    }

    fn alter_config(
        &mut self,
        resource: ConfigResource,
        key: ConfigKey,
        value: Option<i64>,
        out: &mut Outbox,
    ) -> Result<(), ErrorCode> {
        self.image.check_config((resource, key, value), false)?;
        self.image.apply(&MetadataRecord::Config { resource, key, value });
        out.emit(Event::ConfigChanged { resource, key });
        self.fire(Watch::Configs, out);
        Ok(())
    }
}
