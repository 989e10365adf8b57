//! What a broker is to a partition, in one word and one sign.

use crate::i18n::{Lang, texts};
use crate::text::state_name;
use highwater_chart::Class;
use highwater_protocol::LeaderEpoch;
use highwater_sim::{Process, ReplicaState, Role};

/// What a broker is to a partition at an instant. The controller's word and the process's state may
/// disagree: a broker that is down stays in the ISR until its session ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Status {
    Leader,
    InSync,
    /// Its log grows.
    CatchingUp,
    OutOfSync,
    Fenced,
    /// Runs, and ZooKeeper has no node of it: its session is over.
    Unregistered,
    Down(Role),
    Paused(Role),
    Starting,
    Stopping,
    /// Runs and believes that it leads, in an epoch that is over.
    StaleLeader(LeaderEpoch),
    /// Runs, and the disk of its replica has failed.
    Offline,
    NoReplica,
}

impl Status {
    pub(crate) const ALL: [Status; 13] = [
        Status::Leader,
        Status::InSync,
        Status::CatchingUp,
        Status::OutOfSync,
        Status::Down(Role::OutOfSync),
        Status::Paused(Role::OutOfSync),
        Status::Starting,
        Status::Stopping,
        Status::Fenced,
        Status::Unregistered,
        Status::Offline,
        Status::StaleLeader(0),
        Status::NoReplica,
    ];

    /// From the recorded state and how it looks in the charts; `believes` is the epoch in which the
    /// process itself leads.
    pub(crate) fn new(
        state: ReplicaState,
        band: Option<Class>,
        believes: Option<LeaderEpoch>,
    ) -> Status {
        let in_isr = matches!(state.role, Role::Leader | Role::InSync);
        match (state.process, state.role) {
            (_, Role::Unassigned) => Status::NoReplica,
            (Process::Down, role) => Status::Down(role),
            (Process::Paused, role) => Status::Paused(role),
            (Process::Stopping, _) => Status::Stopping,
            (Process::Starting, _) if !in_isr => Status::Starting,
            (Process::Running | Process::Starting, Role::Leader) => Status::Leader,
            (Process::Running | Process::Starting, role) => match (believes, role) {
                (Some(epoch), _) => Status::StaleLeader(epoch),
                (None, Role::InSync) => Status::InSync,
                // ZooKeeper fences nobody.
                (None, _) if band == Some(Class::Unregistered) => Status::Unregistered,
                (None, _) if state.fenced => Status::Fenced,
                (None, _) if band == Some(Class::CatchingUp) => Status::CatchingUp,
                (None, _) => Status::OutOfSync,
            },
        }
    }

    /// Its sign, its name for style sheets and tests, and its band in the charts.
    fn parts(self) -> (&'static str, &'static str, Class) {
        match self {
            Status::Leader => ("★", "leader", Class::Leader),
            Status::InSync => ("●", "in-sync", Class::InSync),
            Status::CatchingUp => ("◐", "catching-up", Class::CatchingUp),
            Status::OutOfSync => ("○", "out-of-sync", Class::OutOfSync),
            Status::Fenced => ("⊘", "fenced", Class::Fenced),
            Status::Unregistered => ("⊘", "unregistered", Class::Unregistered),
            Status::Down(Role::Leader) => ("✕", "down", Class::DownLeader),
            Status::Down(Role::InSync) => ("✕", "down", Class::DownInSync),
            Status::Down(_) => ("✕", "down", Class::Down),
            Status::Paused(Role::Leader) => ("‖", "paused", Class::PausedLeader),
            Status::Paused(Role::InSync) => ("‖", "paused", Class::PausedInSync),
            Status::Paused(_) => ("‖", "paused", Class::Paused),
            Status::Starting => ("↻", "starting", Class::Starting),
            Status::Stopping => ("↓", "stopping", Class::Stopping),
            Status::StaleLeader(_) => ("☆", "stale-leader", Class::Leader),
            Status::Offline => ("⊗", "offline", Class::Offline),
            Status::NoReplica => ("–", "no-replica", Class::OutOfSync),
        }
    }

    pub(crate) fn sign(self) -> &'static str {
        self.parts().0
    }

    pub(crate) fn name(self) -> &'static str {
        self.parts().1
    }

    /// Its name for people: that of its band in the charts.
    pub(crate) fn words(self, lang: Lang) -> String {
        match self {
            Status::StaleLeader(epoch) => texts(lang).state_stale_leader(&epoch.to_string()),
            Status::NoReplica => texts(lang).role_none.to_owned(),
            _ => state_name(self.parts().2, lang).to_owned(),
        }
    }
}
