//! Resolves "the controller" in an action to one node of a quorum: the active controller.

use crate::schedule::{ACTIVE_CONTROLLER, Action, Endpoint, LinkSpec};
use crate::world::World;
use crate::world::layout::Layout;
use highwater_protocol::NodeId;

impl World {
    /// The action with [`ACTIVE_CONTROLLER`] replaced by a node. Remembers the node of each fault,
    /// so that the action that ends the fault finds it.
    pub(crate) fn addressed(&mut self, layout: &Layout, action: &Action) -> Action {
        if *action == Action::HealAll {
            self.controller_faults.retain(|(ending, _)| !matches!(ending, Action::Heal(_)));
        }
        if aimed(action, layout.schedule.controller) == *action {
            // It can end a fault of the active controller by its node's own name.
            self.controller_faults.retain(|(ending, node)| aimed(ending, *node) != *action);
            return action.clone();
        }
        let node = match ending(action) {
            Some(ending) => {
                let node = self.controller_in_charge(layout);
                self.controller_faults.push((ending, node));
                node
            }
            None => self.faulted_controller(layout, action),
        };
        aimed(action, node)
    }

    /// The active controller; if there is none, the first one that runs, if any does.
    fn controller_in_charge(&self, layout: &Layout) -> NodeId {
        if let Some((_, controller)) = self.active_controller() {
            return controller.id();
        }
        let up = layout.controllers().find(|process| self.processes[*process].is_up());
        up.map_or(layout.schedule.controller, |process| layout.node(process))
    }

    /// The controller with the oldest fault that this action can end.
    fn faulted_controller(&mut self, layout: &Layout, action: &Action) -> NodeId {
        let can = |node: NodeId| {
            let process = layout.server(node);
            process.is_some_and(|process| self.can(layout, process, &aimed(action, node)))
        };
        let found =
            self.controller_faults.iter().position(|(ending, node)| ending == action && can(*node));
        match found {
            Some(index) => self.controller_faults.remove(index).1,
            None => {
                let all = layout.controllers().map(|process| layout.node(process));
                all.into_iter().find(|node| can(*node)).unwrap_or(layout.schedule.controller)
            }
        }
    }
}

/// The action that ends this fault; `None` if the action is not a fault.
fn ending(action: &Action) -> Option<Action> {
    match action {
        Action::Crash(node) | Action::PowerLoss(node) | Action::Stop(node) => {
            Some(Action::Start(*node))
        }
        Action::Pause(node) => Some(Action::Resume(*node)),
        Action::Cut(link) | Action::Slow(link, _) => Some(Action::Heal(*link)),
        _ => None,
    }
}

/// The action, with `node` in the place of [`ACTIVE_CONTROLLER`].
pub fn aimed(action: &Action, node: NodeId) -> Action {
    let of = |named: &NodeId| if *named == ACTIVE_CONTROLLER { node } else { *named };
    let end = |end: Endpoint| match end {
        Endpoint::Node(named) => Endpoint::Node(of(&named)),
        other => other,
    };
    let link = |link: &LinkSpec| LinkSpec { from: end(link.from), to: end(link.to), ..*link };
    match action {
        Action::Crash(named) => Action::Crash(of(named)),
        Action::PowerLoss(named) => Action::PowerLoss(of(named)),
        Action::Stop(named) => Action::Stop(of(named)),
        Action::Start(named) => Action::Start(of(named)),
        Action::Pause(named) => Action::Pause(of(named)),
        Action::Resume(named) => Action::Resume(of(named)),
        Action::Cut(named) => Action::Cut(link(named)),
        Action::Heal(named) => Action::Heal(link(named)),
        Action::Slow(named, latency) => Action::Slow(link(named), *latency),
        other => other.clone(),
    }
}
