//! Looks up who has a role, and writes that broker into the run's schedule.

use crate::run::Run;
use crate::schedule::{Action, Holder, Role};
use crate::world::layout::Layout;
use highwater_protocol::sorted::SortedMap;
use highwater_protocol::{NodeId, Time, order};
use std::cmp::Reverse;

#[derive(Clone, Debug, Default)]
pub(crate) struct Lookups {
    /// When a role is to be looked up, and for which action; the next one last.
    pending: Vec<(Time, u32)>,
    found: SortedMap<(Time, Role), Option<NodeId>>,
}

impl Lookups {
    pub(crate) fn due(&self) -> Time {
        self.pending.last().map_or(Time::NEVER, |(time, _)| *time)
    }
}

fn instant(holder: &Holder, action_at: Time) -> Time {
    Time(action_at.0.saturating_sub(holder.ago.0))
}

impl Layout {
    /// Notes the roles in the actions from this index on, which are new.
    pub(crate) fn expect_roles(&mut self, from: usize) {
        self.schedule.environment.resolved.retain(|index, _| (*index as usize) < from);
        self.lookups.pending.clear();
        for (index, timed) in (0..).zip(&self.schedule.actions).skip(from) {
            if let Action::Aimed(aimed) = &timed.action {
                let instants = aimed.holders.iter().flatten().map(|it| instant(it, timed.at));
                self.lookups.pending.extend(instants.map(|time| (time, index)));
            }
        }
        order::sort_by_key(&mut self.lookups.pending, |own| Reverse(*own));
    }
}

impl Run {
    /// The broker that has a role now.
    pub fn holder(&self, role: &Role) -> Option<NodeId> {
        self.world.holder(&self.layout, role)
    }

    /// Looks up the roles that are due by `time`. Returns whether there were any.
    #[cold]
    pub(super) fn look_up_roles(&mut self, time: Time) -> bool {
        let before = self.layout.lookups.pending.len();
        while let Some((due, index)) = self.layout.lookups.pending.pop_if(|own| own.0 <= time) {
            let timed = self.layout.schedule.actions[index as usize].clone();
            let Action::Aimed(aimed) = timed.action else { continue };
            let key = |holder: &Holder| (instant(holder, timed.at), holder.role.clone());
            for holder in aimed.holders.iter().flatten().filter(|it| key(it).0 == due) {
                let broker = self.world.holder(&self.layout, &holder.role);
                self.layout.lookups.found.entry(key(holder)).or_insert(broker);
            }
            let Layout { lookups, schedule, .. } = &mut self.layout;
            if let Some(action) = aimed.resolved(|holder| *lookups.found.get(&key(holder))?) {
                schedule.actions[index as usize].action = action;
                schedule.environment.resolved.insert(index, *aimed);
            }
        }
        self.layout.lookups.pending.len() < before
    }

    /// The role that nobody had, if that is why the action at an index had no effect.
    pub fn vacant_role(&self, index: u32) -> Option<&Role> {
        let timed = &self.schedule().actions[index as usize];
        let Action::Aimed(aimed) = &timed.action else { return None };
        let is_vacant = |holder: &&Holder| {
            let key = (instant(holder, timed.at), holder.role.clone());
            self.layout.lookups.found.get(&key) == Some(&None)
        };
        aimed.holders.iter().flatten().find(is_vacant).map(|holder| &holder.role)
    }
}
