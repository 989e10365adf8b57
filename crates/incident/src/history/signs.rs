//! How the rest of the cluster shows that a node has failed, and that it is back.

use super::Incident;
use super::events::What;
use crate::fact::{Fact, Kind, Leader, Place};
use crate::time::{Millis, SECOND};
use std::collections::BTreeMap;

/// How long voters wait for their leader before they elect another, by default.
const FETCH_TIMEOUT: Millis = 2 * SECOND;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Reaction {
    /// Its session ended.
    Session,
    /// This leader dropped it from an ISR.
    Lag(Option<u32>),
    /// Another controller became active in its place.
    Deposed,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Sign {
    pub time: Millis,
    pub place: Place,
    pub of: Reaction,
    /// How long the cluster waited before it acted.
    pub timeout: Millis,
    /// Whether a line says that the session ended. Otherwise only a partition's state suggests it.
    pub is_read: bool,
}

impl Sign {
    /// When the failure probably began. A leader checks its followers twice per timeout, and a
    /// session counts from the last heartbeat.
    pub(crate) fn onset(&self) -> Millis {
        match self.of {
            Reaction::Lag(_) => self.time - self.timeout * 5 / 4,
            Reaction::Session => self.time - self.timeout * 19 / 20,
            Reaction::Deposed => self.time - self.timeout,
        }
    }

    /// When it began at the latest.
    pub(crate) fn latest_onset(&self) -> Millis {
        self.time - self.timeout * 3 / 5
    }
}

/// Each list is in the order of time.
#[derive(Default)]
pub(crate) struct Signs {
    pub failures: Vec<Sign>,
    /// When it was unfenced, or joined an ISR.
    pub returns: Vec<Millis>,
    /// When a controller logged that its session had timed out.
    pub timeouts: Vec<Millis>,
    /// When it logged its release or loaded a log, as a new process does.
    pub loads: Vec<Millis>,
    /// When it began to refuse connections.
    pub refusals: Vec<Millis>,
}

impl Incident {
    pub(crate) fn controller_at(&self, time: Millis) -> Option<u32> {
        self.elections.iter().rfind(|election| election.time <= time).map(|it| it.node)
    }

    pub(super) fn has_sessions_at(&self, time: Millis) -> bool {
        self.controller_at(time).is_some_and(|it| self.coverage.controllers.contains(&it))
    }
}

pub(crate) fn by_node(incident: &Incident, facts: &[Fact]) -> BTreeMap<u32, Signs> {
    let mut all: BTreeMap<u32, Signs> = BTreeMap::new();
    let cluster = &incident.cluster;
    let (session, lag) = (cluster.session_timeout(), cluster.timeout("replica.lag.time.max.ms"));
    let sign = |time, place, of, timeout| Sign { time, place, of, timeout, is_read: false };
    for event in &incident.events {
        let Some(own) = event.node.map(|node| all.entry(node).or_default()) else { continue };
        match event.what {
            What::Fenced | What::Left => {
                let sign = sign(event.time, event.place, Reaction::Session, session);
                own.failures.push(Sign { is_read: true, ..sign });
            }
            What::Unfenced | What::Joined => own.returns.push(event.time),
            _ => {}
        }
    }
    for (before, state) in incident.partitions.iter().flat_map(|it| it.changes()) {
        let is_assigned = |id: &u32| state.replicas.as_ref().is_none_or(|all| all.contains(id));
        let stays = |id: &u32| is_assigned(id) && !before.removing.contains(id);
        let last = before.leader.node().filter(|_| state.leader == Leader::None);
        // If the leadership stays the same, it may be the leader that has dropped it.
        let is_same = (state.leader, state.leader_epoch) == (before.leader, before.leader_epoch);
        let (of, timeout) = match state.is_by_leader || is_same {
            true => (Reaction::Lag(state.leader.node()), lag),
            false => (Reaction::Session, session),
        };
        // The active controller's log would have the end of a session.
        let is_refuted = !state.is_by_leader && incident.has_sessions_at(state.time);
        for id in state.dropped_since(before).chain(last).filter(stays) {
            let failure = (!state.follows_gap && !is_refuted)
                .then(|| sign(state.time, state.place, of, timeout));
            all.entry(id).or_default().failures.extend(failure);
        }
        let elected = state.leader.node().filter(|_| state.leader != before.leader);
        for id in before.dropped_since(state).chain(elected) {
            all.entry(id).or_default().returns.push(state.time);
        }
    }
    let pairs = incident.elections.array_windows();
    for [old, new] in pairs.filter(|[old, new]| old.node != new.node && old.epoch < new.epoch) {
        let timeout = if cluster.has_zookeeper { session } else { FETCH_TIMEOUT };
        let deposed = sign(new.time, new.place, Reaction::Deposed, timeout);
        all.entry(old.node).or_default().failures.push(deposed);
    }
    for fact in facts {
        let is_own = matches!(fact.kind, Kind::Release | Kind::Loaded);
        let node = if is_own { fact.writer.node() } else { fact.values.broker };
        match (fact.kind, node.and_then(|node| all.get_mut(&node))) {
            (Kind::Unreachable, Some(own)) => own.refusals.push(fact.time),
            (Kind::Fences, Some(own)) => own.timeouts.push(fact.time),
            (Kind::Release | Kind::Loaded, Some(own)) => own.loads.push(fact.time),
            _ => {}
        }
    }
    for own in all.values_mut() {
        own.failures.sort_by_key(|sign| sign.time);
        own.returns.sort_unstable();
    }
    all
}
