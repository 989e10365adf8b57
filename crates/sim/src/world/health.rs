//! Which processes and links work right now.

use crate::world::World;
use crate::world::connections::Direction;
use crate::world::layout::Layout;
use crate::world::process::{NodeProcess, Phase};
use highwater_protocol::NodeId;
use highwater_protocol::broker::Broker;

impl World {
    /// The process of a broker; `None` for any other node.
    pub(crate) fn broker_process(&self, layout: &Layout, broker: NodeId) -> Option<&NodeProcess> {
        let index = layout.process(broker).filter(|index| layout.roles(*index).broker.is_some())?;
        Some(&self.processes[index])
    }

    /// The broker, if nothing is about to take it out of its ISRs: it runs, its disks work, it is
    /// not fenced, and it reaches the controller (in ZooKeeper mode, ZooKeeper).
    pub(crate) fn healthy_broker(&self, layout: &Layout, id: NodeId) -> Option<&Broker> {
        let process = self.broker_process(layout, id)?;
        let broker = process.broker()?;
        let active = self.active_controller().map(|(_, controller)| controller.id());
        let is_healthy = process.phase == Phase::Running
            && !process.paused
            && !broker.has_failing_log_dir()
            && self.metadata().is_active(id)
            && !self.is_cut_between(layout, id, active.unwrap_or(layout.schedule.controller));
        is_healthy.then_some(broker)
    }

    /// Whether every broker is healthy, every controller runs, and no link is cut or slowed.
    pub(crate) fn is_healthy(&self, layout: &Layout) -> bool {
        let runs = |index: usize| self.processes[index].is_up() && !self.processes[index].paused;
        self.network.is_usual()
            && layout.controllers().all(runs)
            && layout
                .brokers()
                .all(|index| self.healthy_broker(layout, layout.node(index)).is_some())
    }

    /// Whether ZooKeeper is paused, or a controller is and no other one has taken over.
    pub(crate) fn is_controller_paused(&self, layout: &Layout) -> bool {
        layout.controllers().any(|index| self.processes[index].paused)
            && self.active_controller().is_none()
    }

    /// Whether any message between two nodes waits at a cut link.
    pub(crate) fn is_cut_between(&self, layout: &Layout, one: NodeId, other: NodeId) -> bool {
        let (Some(one), Some(other)) = (layout.process(one), layout.process(other)) else {
            return false;
        };
        let is_cut = |link| Direction::BOTH.iter().any(|way| self.network.is_cut(link, *way));
        is_cut(self.link(one, other)) || is_cut(self.link(other, one))
    }
}
