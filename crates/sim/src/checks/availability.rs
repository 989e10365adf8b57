//! There is a leader wherever there can be one: I23.

use super::context::Scene;
use highwater_protocol::controller::Controller;
use highwater_protocol::metadata::{MetadataImage, PartitionRegistration};
use highwater_protocol::{Micros, NodeId, PartitionId, Time};

#[derive(Clone, Debug, Default)]
pub(super) struct Availability {
    /// The active controller's incarnation or epoch, and since when it has been active.
    controller: Option<(u32, Time)>,
    /// No broker can have been silent for too long until then.
    pub(super) heard_until: Time,
}

/// Beyond the session's end: fencing one broker after another.
const SLACK: Micros = Micros::from_millis(100);

impl Availability {
    /// Looks for leaders that should have been replaced.
    pub(super) fn inspect(&mut self, scene: &mut Scene) {
        let active = scene.world.active_controller().and_then(|(process, controller)| {
            let term = match controller.voter_view() {
                // It may be cut off from the majority.
                Some(view) if view.committed < view.end_offset => return None,
                Some(view) => view.epoch as u32,
                None => process.incarnation,
            };
            Some((term, controller))
        });
        let Some((term, controller)) = active else { return self.controller = None };
        let seen = self.controller.filter(|(seen, _)| *seen == term);
        let (_, since) = *self.controller.insert(seen.unwrap_or((term, scene.world.now)));
        if scene.world.now > self.heard_until {
            self.check_leaders(scene, controller, since);
        }
    }

    /// A leader that sends no heartbeats is fenced when its session is over, and replaced (R6.5).
    fn check_leaders(&mut self, scene: &mut Scene, controller: &Controller, works: Time) {
        let session = scene.layout.schedule.controller_config.broker_session_timeout_ms;
        let detected = |heard: Time| heard.max(works) + session + Micros(session.0 / 8) + SLACK;
        let (image, now) = (scene.world.metadata(), scene.world.now);
        self.heard_until = detected(now);
        for broker in &image.brokers {
            let Some(heard) = controller.last_contact(broker.broker) else { continue };
            self.heard_until = detected(heard).min(self.heard_until);
            if now <= detected(heard) {
                continue;
            }
            let leader = Some(broker.broker);
            for (id, registration) in image.partitions.iter().enumerate() {
                if registration.as_ref().is_some_and(|registration| registration.leader == leader) {
                    scene.node = broker.broker;
                    let what = format!("the leader has been silent since {heard}");
                    scene.report("I23", PartitionId(id as u16), what);
                }
            }
        }
    }
}

/// A partition has no leader only where nobody may lead.
pub(super) fn check_leaderless(
    scene: &mut Scene,
    image: &MetadataImage,
    partition: PartitionId,
    registration: &PartitionRegistration,
) {
    if registration.leader.is_some() {
        return;
    }
    let candidates =
        if registration.isr.is_empty() { &registration.elr } else { &registration.isr };
    let may_lead = |id: &&NodeId| {
        // R6.11: a replica in an offline directory is no candidate.
        let is_online =
            |dir: &u32| image.broker(**id).is_some_and(|it| it.directories.has_online(*dir));
        let known = registration.directory(**id).filter(is_online);
        // A broker with a new disk can be elected from the first event after its report (R8.11).
        image.is_active(**id) && known.is_some() && !scene.is_lossy(**id)
    };
    if let Some(candidate) = candidates.iter().find(may_lead) {
        let what = format!("broker {candidate} is active and nobody leads");
        scene.report("I23", partition, what);
    }
}
