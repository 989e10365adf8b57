//! Two leaders at once: when a broker had been replaced, and didn't know.

use super::PartitionAccount;
use highwater_protocol::{Event, NodeId, Time};
use highwater_sim::ledger::{DELAY, Interval};
use highwater_sim::{History, PartitionHistory, Process, Run, TraceEvent};

/// A broker that ran when the controller took a partition from it.
struct Replaced {
    broker: NodeId,
    /// When its process was down last.
    started: Time,
    /// Until it heard of that, went down, or was no replica any more.
    unaware: Interval,
    /// A broker may never have heard of its election either.
    has_led: bool,
}

pub(super) fn enter(run: &Run, all: &mut [PartitionAccount]) {
    let history = run.history();
    let mut found = Vec::from_iter(history.partitions.iter().map(|own| replaced(history, own)));
    for (_, fact) in &run.trace().facts {
        let (partition, leads) = match fact.event {
            TraceEvent::Node(Event::BecameLeader { partition, .. }) => (partition, true),
            TraceEvent::Node(Event::BecameFollower { partition, .. }) => (partition, false),
            _ => continue,
        };
        for own in found[usize::from(partition.0)].iter_mut().filter(|it| it.broker == fact.node) {
            if own.unaware.0 <= fact.time {
                own.unaware.1 = own.unaware.1.min(fact.time);
            } else if own.started <= fact.time {
                own.has_led = leads;
            }
        }
    }
    for (account, each) in all.iter_mut().zip(found) {
        let lasting =
            each.iter().filter(|it| it.has_led && it.unaware.1.since(it.unaware.0) > DELAY);
        account.deposed = lasting.map(|it| (it.broker, it.unaware)).collect();
    }
}

fn replaced(history: &History, partition: &PartitionHistory) -> Vec<Replaced> {
    let each = partition.changes.windows(2).filter_map(|pair| {
        let (time, [old, new]) = (pair[1].0, [0, 1].map(|i| pair[i].2.registration.leader));
        let broker = history.broker(old.filter(|_| old != new)?)?;
        let (past, later) =
            broker.states.split_at(broker.states.partition_point(|it| it.0 <= time));
        let runs = past.last().is_none_or(|it| matches!(it.1, Process::Running | Process::Paused));
        let started = past.iter().rfind(|it| it.1 == Process::Down).map_or(Time::ZERO, |it| it.0);
        let down = later.iter().find(|it| it.1 == Process::Down).map_or(history.now, |it| it.0);
        let mut changes = partition.changes.iter().skip_while(|it| it.0 < time);
        let removed = changes.find(|it| !it.2.registration.replicas.contains(&broker.broker));
        let end = removed.map_or(down, |it| it.0.min(down));
        runs.then_some(Replaced {
            broker: broker.broker,
            started,
            unaware: (time, end),
            has_led: false,
        })
    });
    each.collect()
}
