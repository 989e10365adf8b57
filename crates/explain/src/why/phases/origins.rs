//! What set a group's wait off. A partition's elections and changes have rows of their own.

use highwater_protocol::group::Departure;
use highwater_protocol::{Event, Time};
use highwater_sim::waits::{Wait, WaitKind};

use crate::why::{Setting, Stage, StageKind, Value, Why};

impl Why<'_> {
    pub(super) fn origin(&self, wait: &Wait, seen: Time) -> Option<Stage> {
        match wait.kind {
            WaitKind::MemberSession | WaitKind::OldMemberSession => self.new_session(wait),
            WaitKind::Rebalance => self.start_of_rebalance(wait, seen),
            WaitKind::InitialRebalance if self.run.history().groups.len() == 1 => {
                self.expulsion(seen)
            }
            _ => None,
        }
    }

    fn new_session(&self, wait: &Wait) -> Option<Stage> {
        let since = wait.timeout?.since;
        let mut own = self.events((since, since)).filter(|(_, _, node, _)| *node == wait.node);
        own.any(|(.., event)| matches!(event, Event::CoordinatorLoaded { .. }))
            .then(|| Stage::at(StageKind::Loaded, wait.node, since))
    }

    fn start_of_rebalance(&self, wait: &Wait, seen: Time) -> Option<Stage> {
        let own = self.group_of(wait.peer()?)?;
        let is_start = |event| event == Event::RebalanceStarted { group: own };
        let (_, start, ..) = self.events((Time::ZERO, seen)).rfind(|fact| is_start(fact.3))?;
        self.events((start, start)).find_map(|(.., event)| match event {
            Event::MemberJoined { group, member } if group == own => {
                Some(Stage::at(StageKind::Joined, member, start))
            }
            Event::MemberRemoved { group, member, why: Departure::Left } if group == own => {
                Some(Stage::at(StageKind::Left, member, start))
            }
            _ => None,
        })
    }

    /// The last removal of a member, if its session had expired.
    fn expulsion(&self, seen: Time) -> Option<Stage> {
        let mut past = self.events((Time::ZERO, seen));
        let (_, time, _, event) = past.rfind(|it| matches!(it.3, Event::MemberRemoved { .. }))?;
        let Event::MemberRemoved { member, why: Departure::SessionTimeout, .. } = event else {
            return None;
        };
        let setting = Setting::of_consumer(self.run, member, "session.timeout.ms", |own| {
            Value::Duration(own.session_timeout_ms)
        });
        Some(Stage { setting, ..Stage::at(StageKind::Expelled, member, time) })
    }
}
