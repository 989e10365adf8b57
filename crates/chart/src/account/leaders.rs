//! Two leaders at once: when a broker had been replaced, and didn't know.

use super::PartitionAccount;
use highwater_protocol::Event;
use highwater_sim::ledger::DELAY;
use highwater_sim::{Process, Run, TraceEvent};

pub(super) fn enter(run: &Run, all: &mut [PartitionAccount]) {
    let history = run.history();
    for (partition, own) in history.partitions.iter().zip(&mut *all) {
        for pair in partition.changes.windows(2) {
            let (time, [old, new]) = (pair[1].0, [0, 1].map(|i| pair[i].2.registration.leader));
            let Some(broker) = old.filter(|_| old != new).and_then(|id| history.broker(id)) else {
                continue;
            };
            let (past, later) =
                broker.states.split_at(broker.states.partition_point(|it| it.0 <= time));
            if past.last().is_none_or(|it| matches!(it.1, Process::Running | Process::Paused)) {
                let end =
                    later.iter().find(|it| it.1 == Process::Down).map_or(history.now, |it| it.0);
                own.deposed.push((broker.broker, (time, end)));
            }
        }
    }
    for (_, fact) in &run.trace().facts {
        let TraceEvent::Node(
            Event::BecameLeader { partition, .. } | Event::BecameFollower { partition, .. },
        ) = fact.event
        else {
            continue;
        };
        for (broker, (from, to)) in &mut all[usize::from(partition.0)].deposed {
            if *broker == fact.node && *from <= fact.time {
                *to = fact.time.min(*to);
            }
        }
    }
    all.iter_mut().for_each(|own| own.deposed.retain(|(_, (from, to))| to.since(*from) > DELAY));
}
