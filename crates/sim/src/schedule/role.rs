//! Actions on whichever broker has a role.
//!
//! A run looks each role up when its action is due, and writes the broker into its own copy of the
//! schedule. So whatever reads a run sees plain actions. Whatever runs a changed schedule again
//! starts from [`Schedule::as_written`], because another broker may have the role then.

use super::{Action, Endpoint, Schedule};
use highwater_protocol::metadata::ConfigResource;
use highwater_protocol::throttle::Throttle;
use highwater_protocol::{Micros, NodeId};
use std::borrow::Cow;
use std::mem::discriminant;

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Role {
    Leader {
        topic: u16,
        partition: u16,
    },
    /// The first replica that is in sync, and isn't the leader.
    Follower {
        topic: u16,
        partition: u16,
    },
    /// Of the group with this name.
    Coordinator(String),
}

/// The broker that had a role so long before an action. So a repair finds its fault's broker.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Holder {
    pub role: Role,
    pub ago: Micros,
}

/// An action whose broker isn't known yet. It has no effect if nobody has the role.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Aimed {
    /// With [`Aimed::PLACEHOLDER`] in the place of each holder.
    pub action: Action,
    /// For its node or the start of its link, and for the link's end.
    pub holders: [Option<Holder>; 2],
}

impl Aimed {
    pub const PLACEHOLDER: NodeId = NodeId(u16::MAX - 1);

    /// The action on the brokers that `find` gives. `None` if one is missing, or a link would lead
    /// from a broker to itself.
    pub(crate) fn resolved(&self, find: impl Fn(&Holder) -> Option<NodeId>) -> Option<Action> {
        let mut action = self.action.clone();
        for (place, holder) in brokers_in(&mut action).into_iter().zip(&self.holders) {
            if let Some(holder) = holder {
                *place? = find(holder)?;
            }
        }
        let is_loop = matches!(brokers_in(&mut action), [Some(from), Some(to)] if from == to);
        (!is_loop).then_some(action)
    }

    /// Each role, with the broker that has it in the `resolved` form of this action.
    fn roles_in(&self, resolved: &Action) -> Vec<(&Role, NodeId)> {
        let mut action = resolved.clone();
        let places = self.holders.iter().zip(brokers_in(&mut action));
        places.filter_map(|(holder, node)| Some((&holder.as_ref()?.role, *node?))).collect()
    }

    /// Puts the names of the roles into `words`, which call each of them `placeholder`.
    pub fn reworded(
        &self,
        words: String,
        placeholder: &str,
        name: impl Fn(&Role) -> String,
    ) -> String {
        let holders = self.holders.iter().flatten();
        holders.fold(words, |words, holder| words.replacen(placeholder, &name(&holder.role), 1))
    }
}

impl Action {
    /// The same action on broker `new` in the place of `old`; `None` if it isn't about `old`.
    pub fn on_other(&self, old: NodeId, new: NodeId) -> Option<Action> {
        let mut action = self.clone();
        *brokers_in(&mut action).into_iter().flatten().find(|node| **node == old)? = new;
        Some(action)
    }
}

/// In the order of [`Aimed::holders`].
fn brokers_in(action: &mut Action) -> [Option<&mut NodeId>; 2] {
    use Action::*;
    match action {
        Crash(node)
        | PowerLoss(node)
        | Stop(node)
        | Start(node)
        | Pause(node)
        | Resume(node)
        | Wipe(node)
        | DeleteShutdownFile(node)
        | SlowDisk(node, _)
        | SlowBroker(node, _)
        | Restart { node, .. }
        | LoseTail { node, .. }
        | FailLogDir { node, .. }
        | ReplaceLogDir { node, .. }
        | FillDisk { node, .. }
        | FreeDisk { node, .. }
        | Throttle(self::Throttle::Set { resource: ConfigResource::Broker(node), .. }) => {
            [Some(node), None]
        }
        Cut(link) | Heal(link) | Slow(link, _) => [&mut link.from, &mut link.to]
            .map(|end| if let Endpoint::Node(node) = end { Some(node) } else { None }),
        _ => [None, None],
    }
}

impl Schedule {
    /// A run's schedule with the roles in the places of their holders again.
    pub fn as_written(&self) -> Cow<'_, Schedule> {
        if self.environment.resolved.is_empty() {
            return Cow::Borrowed(self);
        }
        let mut written = self.clone();
        for (index, aimed) in std::mem::take(&mut written.environment.resolved) {
            written.actions[index as usize].action = Action::Aimed(Box::new(aimed));
        }
        Cow::Owned(written)
    }

    /// A run's schedule for another cluster, in which the same machines fail.
    pub fn without_roles(&self) -> Schedule {
        let mut fixed = self.clone();
        fixed.environment.resolved.clear();
        fixed.actions.retain(|timed| !matches!(timed.action, Action::Aimed(_)));
        fixed
    }

    /// Whether the action at an index is one of a list of links, and leads from the holder of a
    /// role to itself. Nobody means that by `leader of orders/0 <-> all brokers`.
    pub(crate) fn is_spare_link(&self, index: u32) -> bool {
        let timed = &self.actions[index as usize];
        let Action::Aimed(own) = &timed.action else { return false };
        self.environment.resolved.iter().any(|(other, aimed)| {
            self.actions[*other as usize].at == timed.at
                && aimed.holders == own.holders
                && discriminant(&aimed.action) == discriminant(&own.action)
        })
    }

    /// The roles that the action at an index was written with, each with its holder.
    pub fn roles_of(&self, index: u32) -> Vec<(&Role, NodeId)> {
        let aimed = self.environment.resolved.get(&index);
        aimed.map_or_else(Vec::new, |aimed| aimed.roles_in(&self.actions[index as usize].action))
    }
}
