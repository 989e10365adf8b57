//! Replicas that a throttle keeps out of the ISR at the end of a run (R3.21).

use highwater_protocol::{Event, Micros, NodeId, PartitionId, Time};

use crate::{PartitionHistory, Run};

/// A throttle lets records through in bursts, at most this far apart (R3.22).
const CYCLE: Micros = Micros::from_secs(13);
/// How often the lag is looked at in a stretch of time.
const SAMPLES: u64 = 200;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Throttled {
    pub partition: PartitionId,
    pub replica: NodeId,
    /// Bytes a second.
    pub rate: u64,
    /// Since when this rate has held it back.
    pub since: Time,
    /// The records that it lacks.
    pub behind: u64,
    /// Whether its lag has grown over whole cycles of the throttle, and writes go on.
    pub falls_behind: bool,
    /// Whether a reassignment adds it.
    pub is_added: bool,
}

impl Throttled {
    pub fn all(run: &Run) -> Vec<Throttled> {
        let history = run.history();
        let partitions = history.partitions.iter().filter(|_| !history.holdups.is_empty());
        let replicas = partitions
            .flat_map(|history| history.replicas.iter().map(move |it| (history, it.broker)));
        replicas.filter_map(|(history, replica)| Throttled::of(run, history, replica)).collect()
    }

    fn of(run: &Run, history: &PartitionHistory, replica: NodeId) -> Option<Throttled> {
        let partition = history.partition;
        let now = run.now();
        let state = &history.changes.last()?.2.registration;
        let leader = state.leader.filter(|_| !state.isr.contains(&replica))?;
        let rate = run.probe(now, |probe| probe.throttle(replica, partition))?.number;
        let target = history.replica(leader)?;
        let copy = history.replica(replica)?;
        let out_since = copy.states.last()?.0;
        let marks =
            run.history().holdups.iter().filter(|(_, node, event)| {
                *node == replica && event.partition() == Some(partition)
            });
        let latest = Event::Throttled { partition, replica, rate };
        let marks = marks.rev().skip_while(|mark| mark.2 != latest);
        let since = marks.take_while(|mark| mark.2 == latest).last()?.0.max(out_since);
        let end = |ago| target.log_end_offset.at(Time(now.0 - ago)).unwrap_or(0);
        let lag = |ago| end(ago) - copy.log_end_offset.at(Time(now.0 - ago)).unwrap_or(0);
        let least = |ago| (0..SAMPLES).map(|step| lag(ago + CYCLE.0 / SAMPLES * step)).min();
        let falls_behind = now.since(since) >= CYCLE * 2
            && least(0) > least(CYCLE.0)
            && lag(0) > lag(2 * CYCLE.0)
            && end(0) > end(CYCLE.0 / 10);
        let behind = lag(0).max(0) as u64;
        let is_added = state.adding_replicas.contains(&replica);
        Some(Throttled { partition, replica, rate, since, behind, falls_behind, is_added })
    }
}
