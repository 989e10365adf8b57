//! Actions on whichever broker has a role, such as `leader of orders/0`.

use super::Lowering;
use crate::ast::{Action as Written, NodeRef};
use crate::diagnostic::{Problem, Thing};
use crate::span::Spanned;
use highwater_protocol::{Micros, Time};
use highwater_sim::schedule::{Action, ActionKind, ActionTarget, Aimed, Holder, Role, TimedAction};

/// Of an action's node or the start of its link, and of the link's end.
pub(super) type Roles = [Option<Role>; 2];

impl Lowering<'_> {
    /// `None` if one of them has an error.
    pub(super) fn roles_in(&mut self, action: &Written) -> Option<Roles> {
        let (mut roles, nodes) = (Roles::default(), action.nodes());
        let mut is_sound = true;
        for (place, node) in roles.iter_mut().zip(&nodes).filter(|(_, it)| it.value.is_role()) {
            *place = self.role(node);
            is_sound &= place.is_some();
        }
        if roles[0].is_some() && roles[0] == roles[1] {
            self.report(nodes[0].span.to(nodes[1].span), Problem::SelfLink);
        }
        is_sound.then_some(roles)
    }

    fn role(&mut self, node: &Spanned<NodeRef>) -> Option<Role> {
        match &node.value {
            NodeRef::Leader(partition) => {
                let (topic, partition) = self.one_partition(partition)?;
                Some(Role::Leader { topic, partition })
            }
            NodeRef::Follower(partition) => {
                let (topic, partition) = self.one_partition(partition)?;
                Some(Role::Follower { topic, partition })
            }
            NodeRef::Coordinator(group) => {
                // A program brings its own groups.
                if !self.is_live() {
                    self.index_of(Thing::Group, &group.value, group.span)?;
                }
                Some(Role::Coordinator(group.value.clone()))
            }
            _ => None,
        }
    }
}

/// The action on the brokers that had these roles so long before it.
pub(super) fn aimed(action: Action, roles: &Roles, ago: Micros) -> Action {
    if roles.iter().all(Option::is_none) {
        return action;
    }
    let holders = roles.clone().map(|role| Some(Holder { role: role?, ago }));
    Action::Aimed(Box::new(Aimed { action, holders }))
}

/// A fault on a role that nothing has ended yet.
struct Open {
    at: Time,
    roles: Roles,
    undo: Action,
}

/// `start leader of orders/0` means the broker that an earlier line took down as the leader: the
/// present one is running. So do all repairs, and what needs a broker to be down.
pub(super) fn follow_faults(actions: &mut [TimedAction]) {
    let mut open: Vec<Open> = Vec::new();
    for TimedAction { at, action } in actions {
        let Action::Aimed(aimed) = action else { continue };
        let roles = aimed.holders.clone().map(|holder| Some(holder?.role));
        let ago = aimed.holders.iter().flatten().next().map_or(Micros::ZERO, |it| it.ago);
        let is_ended = |own: &Open| {
            own.roles == roles
                && own.undo == aimed.action
                && (ago == Micros::ZERO || own.at + ago == *at)
        };
        let is_down = |own: &&Open| own.roles == roles && matches!(own.undo, Action::Start(_));
        let since = if aimed.action.kind() == ActionKind::Recovery {
            open.iter().position(is_ended).map(|index| open.remove(index).at)
        } else if needs_broker_down(&aimed.action) {
            open.iter().rfind(is_down).map(|own| own.at)
        } else {
            None
        };
        if let Some(since) = since {
            aimed.holders.iter_mut().flatten().for_each(|holder| holder.ago = at.since(since));
        }
        open.extend(aimed.action.undo().map(|undo| Open { at: *at, roles, undo }));
    }
}

fn needs_broker_down(action: &Action) -> bool {
    matches!(action.target(), ActionTarget::Disk(_))
        && action.kind() == ActionKind::DataLoss
        && action.undo().is_none()
}
