//! What rolling restarts did to writes, broker by broker.

use highwater_protocol::{Micros, NodeId, PartitionId, Time, order};

use highwater_sim::ledger::{Ledger, merged, total};
use highwater_sim::{Action, History, Process, Role, Run};

/// What the rolling restarts of a run came to.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Rolling {
    /// In order of time.
    pub restarts: Vec<Restart>,
    /// Brokers whose turn had not come when the run ended.
    pub waiting: Vec<NodeId>,
}

/// The restart of a broker, or of several at the same time.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Restart {
    pub brokers: Vec<NodeId>,
    pub time: Time,
    /// When they were in sync again everywhere; `None` if they were not before the run ended.
    pub back: Option<Time>,
    /// Partitions in which writes with acks=all made no progress, and for how long. That is until
    /// the next restart, or until every broker restarted so far was back.
    pub stalled: Vec<(PartitionId, Micros)>,
    /// How long that was so for at least one partition.
    pub time_stalled: Micros,
}

impl Rolling {
    pub fn of(run: &Run, ledger: &Ledger) -> Rolling {
        let (actions, history) = (&run.schedule().actions, run.history());
        let mut restarts: Vec<Restart> = Vec::new();
        let mut waiting = Vec::new();
        for (index, timed) in actions.iter().enumerate() {
            let Action::Restart { node, .. } = &timed.action else { continue };
            let mut done = history.actions.iter();
            match done.find(|(_, action, _)| *action as usize == index) {
                Some((time, ..)) => add(&mut restarts, *node, *time),
                None if timed.at <= run.now() => waiting.push(*node),
                None => {}
            }
        }
        order::sort_by_key(&mut restarts, |restart| restart.time);
        for restart in &mut restarts {
            let back = restart.brokers.iter().map(|broker| back_at(history, *broker, restart.time));
            restart.back = back.collect::<Option<Vec<_>>>().and_then(|all| all.into_iter().max());
        }
        for i in 0..restarts.len() {
            let all_back = restarts[..=i].iter().map(|restart| restart.back.unwrap_or(Time::NEVER));
            let next = restarts.get(i + 1).map_or(run.now(), |next| next.time);
            let end = all_back.max().map_or(next, |back| back.min(next));
            let is_away = |own: &&Restart| own.back.is_none_or(|back| back > restarts[i].time);
            let away: Vec<NodeId> =
                restarts[..=i].iter().filter(is_away).flat_map(|own| own.brokers.clone()).collect();
            restarts[i].judge(end, &away, history, ledger);
        }
        Rolling { restarts, waiting }
    }

    pub fn is_empty(&self) -> bool {
        self.restarts.is_empty() && self.waiting.is_empty()
    }
}

impl Restart {
    /// Finds out which writes were held up between the restart and `end`, in the partitions of the
    /// brokers that are `away`.
    fn judge(&mut self, end: Time, away: &[NodeId], history: &History, ledger: &Ledger) {
        let mut all = Vec::new();
        for partition in &ledger.partitions {
            let stalled = partition.stalled_within((self.time, end));
            let is_hosted = history
                .partition(partition.partition)
                .is_some_and(|own| away.iter().any(|broker| own.replica(*broker).is_some()));
            if !stalled.is_empty() && is_hosted {
                self.stalled.push((partition.partition, total(&stalled)));
                all.extend(stalled);
            }
        }
        self.time_stalled = total(&merged(all));
    }
}

/// Adds a broker's restart to those at the same time.
fn add(restarts: &mut Vec<Restart>, broker: NodeId, time: Time) {
    match restarts.iter_mut().find(|restart| restart.time == time) {
        Some(restart) => restart.brokers.push(broker),
        None => restarts.push(Restart {
            brokers: vec![broker],
            time,
            back: None,
            stalled: Vec::new(),
            time_stalled: Micros::ZERO,
        }),
    }
}

/// When the process of a broker was first in this state, at `time` or after it.
pub(crate) fn became(history: &History, node: NodeId, state: Process, time: Time) -> Option<Time> {
    let states = &history.broker(node)?.states;
    states.iter().find(|(at, now, _)| *at >= time && *now == state).map(|(at, ..)| *at)
}

/// When a broker that was restarted ran again and was in sync in all of its partitions.
fn back_at(history: &History, broker: NodeId, restart: Time) -> Option<Time> {
    let started = became(history, broker, Process::Starting, restart)?;
    let mut back = became(history, broker, Process::Running, started)?;
    for partition in &history.partitions {
        let Some(replica) = partition.replica(broker) else { continue };
        let is_back = |role: Role| role != Role::OutOfSync;
        // The last state before the process ran again still counts.
        let ahead = replica.states.partition_point(|(at, _)| *at <= back);
        let from = ahead.saturating_sub(1);
        let found = replica.states[from..].iter().find(|(_, state)| is_back(state.role))?;
        back = back.max(found.0);
    }
    Some(back)
}
