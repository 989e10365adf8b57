//! The values of the metrics over a run.

use super::disks::of_disks;
use super::lag::max_lag;
use super::threads::of_threads;
use super::{Kind, Metric};
use crate::GraphKind;
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::sorted::SortedMap;
use highwater_protocol::{ChangeCause, Event, NodeId, PartitionId, Time, order};
use highwater_scenario::Plan;
use highwater_sim::{History, PartitionHistory, Process, Run, Series, TraceEvent, WorldEvent};
use std::collections::BTreeMap;

#[derive(Clone, Debug)]
pub struct Timeline {
    pub metric: &'static Metric,
    /// At which broker; at the controllers of KRaft if none.
    pub broker: Option<NodeId>,
    /// Its values; -1 while the process is down and tells nothing.
    pub values: Series,
}

/// Steps of a value: when, and by how much.
pub(super) type Steps = SortedMap<(GraphKind, NodeId), Vec<(Time, i64)>>;

/// The metrics of a run, in the order of the table, by broker. Those of the controller are
/// at whoever controls: with ZooKeeper at a broker, and 0 at the others.
pub fn all(plan: &Plan, run: &Run) -> Vec<Timeline> {
    let (history, kraft) = (run.history(), plan.schedule.features.kraft);
    let steps = steps(run);
    let brokers = || history.brokers.iter().map(|broker| broker.broker);
    let mut timelines = Vec::new();
    for metric in Metric::of(plan.generation, kraft) {
        let nodes: Vec<Option<NodeId>> = match kraft && !metric.is_of_brokers() {
            true => vec![None],
            false => brokers().map(Some).collect(),
        };
        for broker in nodes {
            let who = broker.filter(|_| metric.is_of_brokers()).unwrap_or(CONTROLLER);
            let found = steps.get(&(metric.what, who));
            let own = match (metric.what, broker) {
                (GraphKind::MaxLag, Some(broker)) => max_lag(history, broker),
                // With ZooKeeper a broker is registered or gone, never fenced.
                (GraphKind::FencedBrokers, _) if !kraft => summed(&[]),
                _ => summed(found.map_or(&[], Vec::as_slice)),
            };
            let own = match broker.filter(|_| !metric.is_of_brokers()) {
                Some(broker) => masked(&own, &controls(history, broker), 0),
                None => own,
            };
            let is_up = broker.map_or_else(|| controller_up(run), |broker| up(history, broker));
            timelines.push(Timeline { metric, broker, values: masked(&own, &is_up, -1) });
        }
    }
    timelines
}

/// Whom the steps of the controller's metrics are kept for.
const CONTROLLER: NodeId = NodeId(u16::MAX);

impl Timeline {
    /// When its node first reported another value than at the start.
    pub fn first_change(&self) -> Option<Time> {
        let mut reported = self.values.iter().filter(|(_, value)| *value >= 0);
        let (_, first) = reported.next()?;
        reported.find(|(_, value)| *value != first).map(|(time, _)| time)
    }
}

/// Steps added up; 0 at first.
fn summed(steps: &[(Time, i64)]) -> Series {
    let mut steps = steps.to_vec();
    order::sort_by_key(&mut steps, |(time, _)| *time);
    let (mut series, mut sum) = (Series::default(), 0);
    series.push(Time::ZERO, 0);
    for (time, by) in steps {
        sum += by;
        series.push(time, sum);
    }
    series
}

/// `own`, but `otherwise` while `reported` is 0.
fn masked(own: &Series, reported: &Series, otherwise: i64) -> Series {
    let mut times: Vec<Time> = own.iter().chain(reported.iter()).map(|(time, _)| time).collect();
    order::sort(&mut times);
    times.dedup();
    let value = |time| match reported.at(time) {
        Some(0) => otherwise,
        _ => own.at(time).unwrap_or(0),
    };
    times.into_iter().map(|time| (time, value(time))).collect()
}

fn up(history: &History, broker: NodeId) -> Series {
    let states = history.brokers.iter().filter(|known| known.broker == broker);
    let states = states.flat_map(|known| &known.states);
    states.map(|(time, process, _)| (*time, i64::from(*process != Process::Down))).collect()
}

fn controls(history: &History, broker: NodeId) -> Series {
    let controllers = history.controllers.iter();
    controllers.map(|(time, who, _)| (*time, i64::from(*who == Some(broker)))).collect()
}

/// Whether there is an active controller.
fn controller_up(run: &Run) -> Series {
    let controllers = run.history().controllers.iter();
    if !run.schedule().voters.is_empty() {
        return controllers.map(|(time, who, _)| (*time, i64::from(who.is_some()))).collect();
    }
    let mut series = Series::default();
    series.push(Time::ZERO, 1);
    let only = run.schedule().controller;
    for (_, fact) in run.trace().facts.iter().filter(|(_, fact)| fact.node == only) {
        match fact.event {
            TraceEvent::World(WorldEvent::ProcessDown) => series.push(fact.time, 0),
            TraceEvent::World(WorldEvent::ProcessUp) => series.push(fact.time, 1),
            _ => {}
        }
    }
    series
}

fn steps(run: &Run) -> Steps {
    let mut steps = Steps::new();
    steps.insert((GraphKind::ActiveController, CONTROLLER), vec![(Time::ZERO, 1)]);
    for partition in &run.history().partitions {
        of_changes(partition, &mut steps);
    }
    of_leaders(run, &mut steps);
    of_brokers(run.history(), &mut steps);
    of_disks(run, &mut steps);
    of_threads(run, &mut steps);
    for (_, fact) in &run.trace().facts {
        if fact.event == TraceEvent::World(WorldEvent::ProcessUp) {
            restart_counts(&mut steps, fact.node, fact.time);
        }
        let TraceEvent::Node(event) = fact.event else { continue };
        let (what, who) = match event {
            Event::IsrProposalRefused { .. } => (GraphKind::FailedIsrUpdates, fact.node),
            Event::SessionLost => (GraphKind::SessionsLost, fact.node),
            _ => continue,
        };
        steps.entry((what, who)).or_default().push((fact.time, 1));
    }
    steps
}

/// A broker's counts begin at 0 with each of its processes.
fn restart_counts(steps: &mut Steps, broker: NodeId, time: Time) {
    for metric in Metric::all().iter().filter(|metric| metric.kind == Kind::Count) {
        if let Some(own) = steps.get_mut(&(metric.what, broker)) {
            let so_far: i64 = own.iter().filter(|(at, _)| *at <= time).map(|(_, by)| by).sum();
            own.push((time, -so_far));
        }
    }
}

fn of_brokers(history: &History, steps: &mut Steps) {
    for broker in &history.brokers {
        let mut before = None;
        for (time, _, fenced) in &broker.states {
            let [into, out_of] = match fenced {
                true => [GraphKind::FencedBrokers, GraphKind::ActiveBrokers],
                false => [GraphKind::ActiveBrokers, GraphKind::FencedBrokers],
            };
            if before != Some(*fenced) {
                steps.entry((into, CONTROLLER)).or_default().push((*time, 1));
            }
            if before == Some(!*fenced) {
                steps.entry((out_of, CONTROLLER)).or_default().push((*time, -1));
            }
            before = Some(*fenced);
        }
    }
}

fn of_changes(partition: &PartitionHistory, steps: &mut Steps) {
    let mut before: Option<&PartitionRegistration> = None;
    for (time, _, change) in &partition.changes {
        let now: &PartitionRegistration = &change.registration;
        let mut step = |what, who, by| steps.entry((what, who)).or_default().push((*time, by));
        for (registration, by) in before.iter().map(|r| (*r, -1)).chain([(now, 1)]) {
            registration.replicas.iter().for_each(|broker| step(GraphKind::Replicas, *broker, by));
            if registration.leader.is_none() && !registration.replicas.is_empty() {
                step(GraphKind::Offline, CONTROLLER, by);
            }
            if registration.leader != registration.replicas.first().copied() {
                step(GraphKind::Imbalance, CONTROLLER, by);
            }
        }
        // A real leader misses a change whose metadata overtakes the controller's response.
        match (change.cause, now.leader) {
            (ChangeCause::IsrShrink, Some(leader)) => step(GraphKind::IsrShrinks, leader, 1),
            (ChangeCause::IsrExpand, Some(leader)) => step(GraphKind::IsrExpands, leader, 1),
            _ => {}
        }
        if let Some(before) = before {
            if now.is_elected_uncleanly(before) {
                step(GraphKind::UncleanElections, CONTROLLER, 1);
            } else if elects_eligible(before, now) {
                step(GraphKind::EligibleElections, CONTROLLER, 1);
            }
        }
        before = Some(now);
    }
}

/// Whether a member of the ELR is elected, since the ISR is empty (R6.11).
fn elects_eligible(before: &PartitionRegistration, now: &PartitionRegistration) -> bool {
    let elected = now.leader.filter(|_| now.leader != before.leader);
    elected.is_some_and(|leader| before.elr.contains(&leader) && !before.isr.contains(&leader))
}

/// When brokers began and ceased to believe that they lead a partition.
type LeadershipClaims = BTreeMap<(PartitionId, NodeId), Vec<(Time, bool)>>;

fn beliefs(run: &Run) -> LeadershipClaims {
    let mut beliefs = LeadershipClaims::new();
    for (_, fact) in &run.trace().facts {
        let node = fact.node;
        match fact.event {
            TraceEvent::Node(Event::BecameLeader { partition, .. }) => {
                beliefs.entry((partition, node)).or_default().push((fact.time, true));
            }
            // An offline replica leads nothing (`ReplicaManager.leaderPartitionsIterator`).
            TraceEvent::Node(
                Event::BecameFollower { partition, .. }
                | Event::ReplicaDeleted { partition }
                | Event::ReplicaOffline { partition }
                | Event::ReplicaStranded { partition },
            ) => {
                if let Some(belief) = beliefs.get_mut(&(partition, node)) {
                    belief.push((fact.time, false));
                }
            }
            TraceEvent::World(WorldEvent::ProcessDown) => {
                let own = beliefs.iter_mut().filter(|((_, broker), _)| *broker == node);
                own.for_each(|(_, belief)| belief.push((fact.time, false)));
            }
            _ => {}
        }
    }
    beliefs
}

/// Metrics of partitions from the brokers that act as leader, by the ISR that they know.
fn of_leaders(run: &Run, steps: &mut Steps) {
    for ((id, broker), belief) in beliefs(run) {
        let Some(partition) = run.history().partition(id) else { continue };
        let changes = partition.changes.iter().map(|(time, _, _)| *time);
        let settings = partition.min_insync_replicas.iter().map(|(time, _)| time);
        let mut times: Vec<Time> = belief.iter().map(|(time, _)| *time).collect();
        times.extend(changes.chain(settings));
        order::sort(&mut times);
        times.dedup();
        let mut last = [false; 4];
        for time in times {
            let now = announced(partition, broker, &belief, time);
            for (place, what) in TOLD.into_iter().enumerate() {
                let by = i64::from(now[place]) - i64::from(last[place]);
                if by != 0 {
                    steps.entry((what, broker)).or_default().push((time, by));
                }
            }
            last = now;
        }
    }
}

const TOLD: [GraphKind; 4] =
    [GraphKind::Leaders, GraphKind::UnderReplicated, GraphKind::UnderMinIsr, GraphKind::AtMinIsr];

/// Which of [`TOLD`] the partition counts for at a broker.
fn announced(
    partition: &PartitionHistory,
    broker: NodeId,
    belief: &[(Time, bool)],
    time: Time,
) -> [bool; 4] {
    let count = belief.partition_point(|(at, _)| *at <= time);
    if !count.checked_sub(1).is_some_and(|last| belief[last].1) {
        return [false; 4];
    }
    let changes = partition.changes_until(time).iter().rev();
    let states = changes.map(|(_, _, change)| &change.registration);
    let known = states.clone().find(|state| state.leader == Some(broker));
    let Some(known) = known else { return [true, false, false, false] };
    let wanted = known.replicas.iter().filter(|b| !known.adding_replicas.contains(b)).count();
    let min = partition.min_insync_replicas.at(time).unwrap_or(1);
    let size = known.isr.len() as i64;
    [true, known.isr.len() < wanted, size < min, size == min]
}
