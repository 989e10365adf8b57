//! Rolling restarts and reassignments that are still under way when a run ends.

use highwater_protocol::{NodeId, PartitionId, Time};

use super::{Part, Throttled};
use crate::{Action, History, Process, Role, Run};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Operation {
    Restart,
    /// Of this partition, and of so many others.
    Reassignment {
        partition: PartitionId,
        others: usize,
    },
    /// A throttle keeps a replica out of the ISR.
    Throttled(Throttled),
}

impl Operation {
    /// None before the run has reached its end.
    pub(super) fn unfinished(run: &Run) -> Vec<Operation> {
        if run.now() < run.schedule().end {
            return Vec::new();
        }
        let mut moving = run.history().partitions.iter().filter(|partition| {
            partition.changes.last().is_some_and(|(.., last)| last.registration.is_reassigning())
        });
        let reassignment = moving.next().map(|first| Operation::Reassignment {
            partition: first.partition,
            others: moving.count(),
        });
        let throttled = Throttled::all(run).into_iter();
        let throttled = throttled.max_by_key(|it| (it.is_added, it.falls_behind, it.behind));
        let is_the_same = throttled.is_some_and(|it| it.is_added)
            && matches!(reassignment, Some(Operation::Reassignment { others: 0, .. }));
        let all = [
            is_restarting(run).then_some(Operation::Restart),
            throttled.map(Operation::Throttled),
            reassignment.filter(|_| !is_the_same),
        ];
        all.into_iter().flatten().collect()
    }

    /// The time since its last step, in a partition that holds it up.
    pub(super) fn part(self, run: &Run) -> Part {
        let part =
            |since, partition| Part { when: (since, run.now()), ..Part::state(0, partition, 1) };
        if let Operation::Throttled(throttled) = self {
            return part(throttled.since, Some(throttled.partition));
        }
        let is_restart = self == Operation::Restart;
        let step = run.history().actions.iter().rfind(|(_, index, _)| {
            match run.schedule().actions[*index as usize].action {
                Action::Restart { .. } => is_restart,
                Action::Reassign { .. } => !is_restart,
                _ => false,
            }
        });
        let partitions = run.history().partitions.iter();
        let mut last_changes = partitions.filter_map(|it| Some(&it.changes.last()?.2));
        let first = last_changes.clone().next();
        let open = last_changes.find(|change| match &change.registration {
            state if is_restart => state.isr.len() < state.replicas.len(),
            state => state.is_reassigning(),
        });
        let since = step.map_or(Time::ZERO, |(time, ..)| *time);
        part(since, open.or(first).map(|change| change.partition))
    }
}

/// Whether a broker of a rolling restart still waits for its turn, or isn't back in sync.
fn is_restarting(run: &Run) -> bool {
    let history = run.history();
    (0..).zip(&run.schedule().actions).any(|(index, timed)| {
        let Action::Restart { node, .. } = timed.action else { return false };
        match history.actions.iter().find(|(_, done, _)| *done == index) {
            Some((time, ..)) => history.back_in_sync(node, *time).is_none(),
            None => timed.at <= run.now(),
        }
    })
}

impl History {
    /// When the process of a broker was first in this state, at `time` or after it.
    pub fn became(&self, broker: NodeId, state: Process, time: Time) -> Option<Time> {
        let states = &self.broker(broker)?.states;
        states.iter().find(|(at, now, _)| *at >= time && *now == state).map(|(at, ..)| *at)
    }

    /// When a broker that went down at a time ran again, and was in sync in all of its partitions.
    pub fn back_in_sync(&self, broker: NodeId, down: Time) -> Option<Time> {
        let started = self.became(broker, Process::Starting, down)?;
        let mut back = self.became(broker, Process::Running, started)?;
        for replica in self.partitions.iter().filter_map(|partition| partition.replica(broker)) {
            // The last state before the process ran again still counts.
            let from = replica.states.partition_point(|(at, _)| *at <= back).saturating_sub(1);
            let later = &replica.states[from..];
            let (time, _) = later.iter().find(|(_, state)| state.role != Role::OutOfSync)?;
            back = back.max(*time);
        }
        Some(back)
    }
}
