//! Which node an action means by "the controller", or by a role.

use crate::schedule::{Action, Role};
use crate::world::World;
use crate::world::layout::Layout;
use highwater_protocol::NodeId;
use highwater_protocol::group::offsets_partition;

impl World {
    /// The broker that has a role according to the controller, even if it has just failed.
    pub(crate) fn holder(&self, layout: &Layout, role: &Role) -> Option<NodeId> {
        let schedule = &layout.schedule;
        let (topic, number) = match role {
            Role::Leader { topic, partition } | Role::Follower { topic, partition } => {
                (self.topic_meant(layout, *topic)?, *partition)
            }
            Role::Coordinator(group) => {
                let partitions = schedule.environment.groups.partitions;
                (schedule.offsets_topic()?.0, offsets_partition(group, partitions))
            }
        };
        let id = self.partition(layout, topic, number)?;
        let own = self.metadata().partitions.get(usize::from(id.0))?.as_ref()?;
        let follows = |id: &NodeId| own.leader != Some(*id) && own.isr.contains(id);
        match role {
            Role::Follower { .. } => own.replicas.iter().copied().find(follows),
            _ => own.leader,
        }
    }

    /// The action with `ACTIVE_CONTROLLER` replaced by a node. Remembers the node of each fault,
    /// so that the action that ends the fault finds it.
    pub(crate) fn addressed(&mut self, layout: &Layout, action: &Action) -> Action {
        if *action == Action::HealAll {
            self.controller_faults.retain(|(ending, _)| !matches!(ending, Action::Heal(_)));
        }
        if action.with_controller(layout.schedule.controller) == *action {
            // It can end a fault of the active controller by its node's own name.
            self.controller_faults
                .retain(|(ending, node)| ending.with_controller(*node) != *action);
            return action.clone();
        }
        let node = match action.undo() {
            Some(ending) => {
                let node = self.controller_in_charge(layout);
                self.controller_faults.push((ending, node));
                node
            }
            None => self.faulted_controller(layout, action),
        };
        action.with_controller(node)
    }

    /// The active controller; if there is none, the first one that runs, if any does.
    fn controller_in_charge(&self, layout: &Layout) -> NodeId {
        if let Some((_, controller)) = self.active_controller() {
            return layout.schedule.node_id(controller.id());
        }
        let up = layout.controllers().find(|process| self.processes[*process].is_up());
        layout
            .schedule
            .node_id(up.map_or(layout.schedule.controller, |process| layout.node(process)))
    }

    /// The controller with the oldest fault that this action can end.
    fn faulted_controller(&mut self, layout: &Layout, action: &Action) -> NodeId {
        let can = |node: NodeId| {
            let process = layout.server(node);
            process.is_some_and(|process| self.can(layout, process, &action.with_controller(node)))
        };
        let found =
            self.controller_faults.iter().position(|(ending, node)| ending == action && can(*node));
        match found {
            Some(index) => self.controller_faults.remove(index).1,
            None => {
                let all = layout.schedule.controller_ids();
                all.iter().copied().find(|node| can(*node)).unwrap_or(all[0])
            }
        }
    }
}
