//! What rolling restarts did to writes, broker by broker.

use highwater_protocol::{Micros, NodeId, PartitionId, Time, order};

use highwater_sim::ledger::{Ledger, merged, total};
use highwater_sim::{Action, History, Run};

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
            let back =
                restart.brokers.iter().map(|broker| history.back_in_sync(*broker, restart.time));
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
