//! The controller's metadata for those who follow it, and the topics of a run with a program.

use crate::run::Run;
use crate::schedule::TopicSpec;
use highwater_protocol::NodeId;
use highwater_protocol::message::Assignment;
use highwater_protocol::metadata::{ConfigResource, MetadataImage, MetadataRecord};
use std::rc::Rc;

impl Run {
    /// What the controller has committed.
    pub fn metadata(&self) -> &MetadataImage {
        self.world.metadata()
    }

    /// What a running broker knows of it.
    pub fn metadata_of(&self, broker: NodeId) -> Option<&Rc<MetadataImage>> {
        Some(self.running_broker(broker)?.image())
    }

    /// The committed records from an offset on, in batches.
    pub fn metadata_from(&self, offset: i64) -> Vec<Rc<[MetadataRecord]>> {
        let controllers = self.world.controllers().map(|(_, controller)| controller);
        let newest = controllers.max_by_key(|controller| controller.image().offset);
        newest.map_or_else(Vec::new, |controller| controller.records_from(offset))
    }

    /// Adds the topics that the controller has created to the schedule, where reports find their
    /// names. The world never reads them.
    pub(super) fn learn_topics(&mut self) {
        if !self.schedule().is_live() {
            return;
        }
        let (batches, initial) = (self.metadata_from(self.metadata_read), self.layout.topics.len());
        let Some(program) = &mut self.layout.schedule.environment.program else { return };
        let (topics, place) =
            (&mut program.topics, |id: u16| usize::from(id).wrapping_sub(initial));
        for record in batches.iter().flat_map(|batch| batch.iter()) {
            self.metadata_read += 1;
            match record {
                MetadataRecord::Topic(id, name) if place(id.0) == topics.len() => {
                    let (name, configs) = (String::from(&**name), Vec::new());
                    let assignment = Assignment::Automatic { replication_factor: 0 };
                    topics.push(TopicSpec { name, partitions: 0, assignment, configs });
                }
                MetadataRecord::Config { resource: ConfigResource::Topic(id), key, value } => {
                    if let Some(new) = topics.get_mut(place(id.0)).filter(|it| it.partitions == 0) {
                        new.configs.extend(value.map(|value| (*key, value)));
                    }
                }
                MetadataRecord::Partition(_, new) => {
                    if let Some(spec) = topics.get_mut(place(new.topic.0)) {
                        let replication_factor = new.replicas.len() as u16;
                        spec.assignment = Assignment::Automatic { replication_factor };
                        spec.partitions = new.index + 1;
                    }
                }
                _ => {}
            }
        }
    }
}
