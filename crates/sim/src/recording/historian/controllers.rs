//! Which node is the active controller.

use super::Historian;
use crate::schedule::Schedule;
use highwater_protocol::{Event, NodeId, Time};

/// The first of several controllers is active, or of the brokers that compete in ZooKeeper mode.
pub(super) fn at_start(schedule: &Schedule) -> Vec<(Time, Option<NodeId>, i32)> {
    let first = match schedule.features.kraft {
        true => schedule.voters.first().copied(),
        false => schedule.brokers.first().map(|spec| spec.id),
    };
    first.map(|first| (Time::ZERO, Some(first), 1)).into_iter().collect()
}

impl Historian {
    /// Records an election among the controllers, or of its end. One that is cut off may not know
    /// of a newer epoch: what it does in its own doesn't count.
    pub(super) fn note_controller(&mut self, time: Time, node: NodeId, event: &Event) {
        let Some((_, active, known)) = self.history.controllers.last().copied() else { return };
        let change = match *event {
            Event::ControllerElected { broker, controller_epoch } => {
                Some((Some(broker), controller_epoch))
            }
            Event::ControllerActivated { epoch } => Some((Some(node), epoch)),
            Event::ControllerElectionStarted { epoch } if epoch > known => Some((None, epoch)),
            Event::ControllerNodeDeleted { .. } => Some((None, known)),
            Event::ControllerDeactivated { .. } if active == Some(node) => Some((None, known)),
            _ => None,
        };
        if let Some((controller, epoch)) = change {
            self.history.controllers.push((time, controller, epoch));
        }
    }

    /// Records that a process has ended. With ZooKeeper its session outlives it.
    pub(super) fn note_controller_down(&mut self, time: Time, node: NodeId) {
        match self.history.controllers.last().copied() {
            Some((_, Some(active), epoch))
                if active == node && self.history.zookeeper.is_none() =>
            {
                self.history.controllers.push((time, None, epoch));
            }
            _ => {}
        }
    }
}
