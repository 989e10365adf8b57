//! An incident as the history that the charts draw.

use crate::fact::Leader;
use crate::history::events::What;
use crate::history::faults::{Cause, Fault};
use crate::history::outages::Outage;
use crate::history::partitions::Partition;
use crate::history::risks::total;
use crate::history::states::State;
use crate::history::{Incident, Span};
use crate::time::{self, DAY, Millis, SECOND};
use highwater_chart::{Chart, Observed, Options, PanelKind};
use highwater_protocol::message::Assignment;
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{
    ChangeCause, FactId, NodeId, PartitionChange, PartitionId, Time, TopicId,
};
use highwater_sim::history::{BrokerHistory, Interval, ZooKeeperHistory, merged};
use highwater_sim::ledger::Availability;
use highwater_sim::schedule::{TimedAction, TopicSpec};
use highwater_sim::{Action, History, PartitionHistory, Process, ReplicaHistory, ReplicaState};
use highwater_sim::{Role, Schedule, Series};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::rc::Rc;

/// A picture has the partitions that fared worst, up to this many.
const PARTITIONS_MAX: usize = 2_000;
/// Charts and reports have 16 bits for a node's id.
const ID_MAX: u32 = 60_000;

/// Draws an incident.
pub struct Charts<'a> {
    incident: &'a Incident,
    ids: BTreeMap<u32, NodeId>,
    /// The midnight that is the history's time 0.
    zero: Millis,
}

impl Incident {
    pub fn charts(&self) -> Charts<'_> {
        Charts { incident: self, ids: self.small_ids(), zero: self.span.0.div_euclid(DAY) * DAY }
    }

    /// Each node's own id, or a free one if that is too large.
    pub(crate) fn small_ids(&self) -> BTreeMap<u32, NodeId> {
        let all = &self.cluster.brokers | &self.cluster.controllers;
        let mut free = (1..).filter(|id| !all.contains(id));
        let mut small = |id: u32| if id <= ID_MAX { id } else { free.next().unwrap_or(0) };
        all.iter().map(|id| (*id, NodeId(small(*id) as u16))).collect()
    }

    /// The partitions of which a state is known, the one that fared worst first.
    pub(crate) fn ranked(&self) -> Vec<&Partition> {
        let mut all: Vec<&Partition> =
            self.partitions.iter().filter(|it| !it.states.is_empty() && self.has_times()).collect();
        all.sort_by_cached_key(|it| {
            let risks = (
                it.loses_committed(),
                self.unclean_elections(it).len(),
                !it.continuity.resets.is_empty(),
            );
            let outages =
                [self.outages(Outage::LeaderDown, it), self.outages(Outage::BelowMinimum, it)];
            Reverse((
                risks,
                outages.map(|spans| total(&spans)),
                it.states.len(),
                !it.topic.starts_with("__"),
            ))
        });
        all
    }
}

impl Charts<'_> {
    /// The names of the partitions that can be drawn, such as `orders/0`, the worst first.
    pub fn partitions(&self) -> Vec<String> {
        self.incident.ranked().into_iter().map(Partition::name).collect()
    }

    /// The time of [`Options::window`] that lies this long after the first known line.
    pub fn after_start(&self, time: Time) -> Time {
        Time(self.time(self.incident.span.0).0.saturating_add(time.0))
    }

    /// From shortly before the first change or failure to shortly after the last.
    pub fn window(&self) -> (Time, Time) {
        let Incident { partitions, faults, span, .. } = self.incident;
        let changes = partitions.iter().flat_map(Partition::changes).map(|(_, state)| state.time);
        let cuts = partitions.iter().flat_map(|it| &it.truncations).map(|cut| cut.time);
        let times = changes
            .chain(cuts)
            .chain(faults.iter().flat_map(|fault| [fault.time, fault.end.unwrap_or(fault.time)]));
        let (from, to) = times.fold((span.1, span.0), |(from, to), it| (it.min(from), it.max(to)));
        let (from, to) = if from <= to { (from, to) } else { *span };
        let margin = ((to - from) / 10).max(5 * SECOND);
        (self.time((from - margin).max(span.0)), self.time((to + margin).min(self.end())))
    }

    /// Where the charts end.
    pub fn last(&self) -> Time {
        self.time(self.end())
    }

    /// The last state gets a little room, even if the logs end with it.
    fn end(&self) -> Millis {
        let Incident { partitions, span, .. } = self.incident;
        let last = partitions.iter().filter_map(|it| it.states.last()).map(|it| it.time).max();
        span.1.max(last.unwrap_or(span.1) + ((span.1 - span.0) / 50).clamp(SECOND, 60 * SECOND))
    }

    /// The charts with the replicas of this partition, or of the worst. `None` if it isn't known.
    /// `options.partition` doesn't count.
    pub fn picture(&self, partition: Option<&str>, options: &Options) -> Option<Chart> {
        let (shown, chosen) = self.shown(partition)?;
        let (mut history, mut schedule) = self.stage()?;
        let date = |day: u64| time::date(self.zero + day as Millis * DAY);
        let mut observed = Observed { availability: Vec::new(), unknown: Vec::new(), date: &date };
        for (id, partition) in (0..).map(PartitionId).zip(&shown) {
            if schedule.topics.last().is_none_or(|last| last.name != partition.topic) {
                let (name, assignment) = (partition.topic.clone(), Assignment::Manual(Vec::new()));
                schedule.topics.push(TopicSpec {
                    name,
                    partitions: 0,
                    assignment,
                    configs: vec![],
                });
            }
            let topic = TopicId(schedule.topics.len() as u16 - 1);
            history.partitions.push(self.history(partition, (id, topic), &history.brokers));
            observed.availability.push(self.availability(partition, id));
            observed.unknown.push(self.unknown(partition));
        }
        let partition = PartitionId(shown.iter().position(|it| it.name() == chosen)? as u16);
        let window = options.window.or(Some(self.window()));
        let mut options = Options { partition, window, ..options.clone() };
        if options.panels.is_empty() {
            // These two would push the ISR out of sight.
            options.panels = PanelKind::suited(&history);
            options.panels.retain(|it| !matches!(it, PanelKind::Leaders | PanelKind::LeaderCount));
        }
        Some(Chart::observed(&history, &schedule, &observed, &options))
    }

    /// The partitions of a picture in the order of their ids, and the name of the chosen one.
    fn shown(&self, partition: Option<&str>) -> Option<(Vec<&Partition>, String)> {
        let mut shown = self.incident.ranked();
        let is_named = |name, it: &Partition| it.name() == name || it.topic == name;
        let chosen = shown.iter().position(|it| partition.is_none_or(|name| is_named(name, it)))?;
        shown.swap(0, chosen);
        shown.truncate(PARTITIONS_MAX);
        let chosen = shown[0].name();
        shown.sort_by_key(|it| (&it.topic, it.index));
        Some((shown, chosen))
    }

    /// The names of the partitions in the picture of this one, by their ids.
    pub fn names(&self, partition: &str) -> Vec<String> {
        let shown = self.shown(Some(partition)).into_iter().flat_map(|(shown, _)| shown);
        shown.map(Partition::name).collect()
    }

    /// A partition's leader and ISR at an instant; `None` where the logs don't say.
    pub fn state_at(&self, partition: &str, time: Time) -> Option<(Option<u32>, Vec<u32>)> {
        let of = self.incident.partitions.iter().find(|it| it.name() == partition)?;
        let time = self.zero + (time.0 / 1_000) as Millis;
        let is_known = of.gaps(self.end()).iter().all(|(from, to)| !(*from..*to).contains(&time));
        let last = of.states.iter().rfind(|state| state.time <= time);
        let state = last.filter(|it| is_known && it.ends.is_none_or(|end| time <= end))?;
        state.whole().map(|(leader, isr)| (leader.node(), isr))
    }

    fn time(&self, time: Millis) -> Time {
        Time((time - self.zero).max(0) as u64 * 1_000)
    }

    fn intervals(&self, spans: Vec<Span>) -> Vec<Interval> {
        merged(spans.into_iter().map(|(from, to)| (self.time(from), self.time(to))).collect())
    }

    fn nodes(&self, ids: &[u32]) -> Vec<NodeId> {
        ids.iter().filter_map(|id| self.ids.get(id).copied()).collect()
    }

    /// The brokers, the controllers and their failures.
    fn stage(&self) -> Option<(History, Schedule)> {
        let Incident { cluster, faults, .. } = self.incident;
        let mut schedule = highwater_scenario::compile("run 1s").plan?.schedule;
        let mut history = History { now: self.time(self.end()), ..History::default() };
        (schedule.end, schedule.controller) = (history.now, NodeId(u16::MAX - 1));
        schedule.topics.clear();
        let only_controllers: Vec<u32> =
            (&cluster.controllers - &cluster.brokers).into_iter().collect();
        schedule.voters = self.nodes(&only_controllers);
        history.zookeeper = cluster.has_zookeeper.then(ZooKeeperHistory::default);
        history.brokers = cluster.brokers.iter().map(|id| self.broker(*id)).collect();
        history.controllers = self.controllers();
        for fault in faults {
            let Some(id) = self.ids.get(&fault.node).copied() else { continue };
            let (first, second) = match fault.cause {
                Cause::Stop => (Action::Stop(id), Action::Start(id)),
                Cause::Crash | Cause::Halt => (Action::Crash(id), Action::Start(id)),
                Cause::Silent | Cause::Stall => (Action::Pause(id), Action::Resume(id)),
                _ => continue,
            };
            let both = [(fault.time, first)].into_iter().chain(fault.end.map(|end| (end, second)));
            schedule
                .actions
                .extend(both.map(|(at, action)| TimedAction { at: self.time(at), action }));
        }
        schedule.actions.sort_by_key(|timed| timed.at);
        let done = schedule.actions.iter().zip(0..).map(|(timed, i)| (timed.at, i, FactId(0)));
        history.actions = done.collect();
        Some((history, schedule))
    }

    fn controllers(&self) -> Vec<(Time, Option<NodeId>, i32)> {
        let Incident { elections, faults, no_majority, .. } = self.incident;
        let mut all = Vec::new();
        for (index, election) in elections.iter().enumerate() {
            let term = election.time..elections.get(index + 1).map_or(Millis::MAX, |it| it.time);
            let epoch = election.epoch as i32;
            all.push((self.time(election.time), self.ids.get(&election.node).copied(), epoch));
            let own = faults.iter().filter(|it| it.node == election.node && it.stops_it());
            let ends = own.map(|it| it.time).chain(no_majority.iter().map(|it| it.span.0));
            let end = ends.filter(|time| term.contains(time) && term.end != Millis::MAX).max();
            all.extend(end.map(|end| (self.time(end), None, epoch)));
        }
        all
    }

    fn broker(&self, id: u32) -> BrokerHistory {
        let mut steps: Vec<(Millis, Option<Process>, Option<bool>)> = Vec::new();
        for fault in self.incident.faults.iter().filter(|it| it.node == id && it.stops_it()) {
            let Fault { time, end, ready, .. } = *fault;
            let process = if fault.is_pause() { Process::Paused } else { Process::Down };
            steps.push((time, Some(process), None));
            steps.extend(end.map(|end| (end, Some(Process::Starting), None)));
            steps.extend(ready.map(|ready| (ready, Some(Process::Running), None)));
        }
        for event in self.incident.events.iter().filter(|it| it.node == Some(id)) {
            match event.what {
                What::Fenced | What::Left => steps.push((event.time, None, Some(true))),
                What::Unfenced | What::Joined => steps.push((event.time, None, Some(false))),
                _ => {}
            }
        }
        steps.sort_by_key(|(time, ..)| *time);
        let mut states = vec![(Time::ZERO, Process::Running, false)];
        for (time, process, fenced) in steps {
            let last = states[states.len() - 1];
            states.push((self.time(time), process.unwrap_or(last.1), fenced.unwrap_or(last.2)));
        }
        BrokerHistory { broker: self.ids[&id], states }
    }

    fn registration(
        &self,
        state: &State,
        partition: &Partition,
        known: &[u32],
    ) -> Option<PartitionRegistration> {
        let isr = state.isr.as_ref().filter(|_| state.leader != Leader::Unknown)?;
        Some(PartitionRegistration {
            index: partition.index,
            replicas: self.nodes(state.replicas.as_deref().unwrap_or(known)),
            isr: self.nodes(isr),
            leader: state.leader.node().and_then(|id| self.ids.get(&id).copied()),
            leader_epoch: state.leader_epoch.unwrap_or(-1),
            ..PartitionRegistration::default()
        })
    }

    fn history(
        &self,
        of: &Partition,
        (partition, topic): (PartitionId, TopicId),
        brokers: &[BrokerHistory],
    ) -> PartitionHistory {
        let known: Vec<u32> = of.brokers().into_iter().collect();
        let change = |state: &State| {
            let registration = Rc::new(self.registration(state, of, &known)?);
            let cause = ChangeCause::LeaderElection;
            let change = PartitionChange { partition, cause, registration };
            Some((self.time(state.time), FactId(0), change))
        };
        let changes: Vec<_> = of.states.iter().filter_map(change).collect();
        let first = changes.first().map_or(Time::ZERO, |(time, ..)| *time);
        let minimum = of.min_isr.iter().enumerate().map(|(index, (since, count))| {
            (if index == 0 { first } else { self.time(*since).max(first) }, i64::from(*count))
        });
        let replica = |id: u32| {
            let broker = brokers.iter().find(|it| Some(&it.broker) == self.ids.get(&id))?;
            let points = of.offsets.iter().filter(|it| it.broker == id);
            let cuts = of.truncations.iter().filter(|it| it.broker == Some(id));
            Some(ReplicaHistory {
                broker: broker.broker,
                log_end_offset: points.map(|it| (self.time(it.time), it.log_end)).collect(),
                high_watermark: Series::default(),
                states: replica_states(broker, &changes),
                truncations: cuts.map(|it| (self.time(it.time), it.to, 0)).collect(),
            })
        };
        PartitionHistory {
            partition,
            topic,
            index: of.index,
            isr_size: changes.iter().map(|it| (it.0, it.2.registration.isr.len() as i64)).collect(),
            min_insync_replicas: minimum.collect(),
            high_watermark: Series::default(),
            hides_lower_mark: false,
            replicas: known.iter().copied().filter_map(replica).collect(),
            changes,
        }
    }

    fn availability(&self, of: &Partition, partition: PartitionId) -> Availability {
        let stuck = self.intervals(self.incident.outages(Outage::BelowMinimum, of));
        Availability {
            partition,
            lifetime: (self.time(of.states[0].time), self.time(self.end())),
            leaderless: self.intervals(self.incident.outages(Outage::Leaderless, of)),
            no_working_leader: self.intervals(self.incident.outages(Outage::LeaderDown, of)),
            stalled: stuck.clone(),
            stuck,
            writes_stopped: Vec::new(),
        }
    }

    /// An outage is known even where the ISR is not.
    fn unknown(&self, of: &Partition) -> Vec<Interval> {
        let (mut spans, known) = (Vec::new(), self.incident.outages(Outage::LeaderDown, of));
        for (mut from, to) in of.gaps(self.end()) {
            let earlier = known.partition_point(|it| it.0 < to);
            for (start, end) in known[..earlier].iter().copied() {
                spans.extend((from < start).then_some((from, start)));
                from = from.max(end);
            }
            spans.extend((from < to).then_some((from, to)));
        }
        spans.push((self.zero, of.states[0].time));
        let nexts = of.states.iter().skip(1).map(|next| next.time).chain([self.end()]);
        let between =
            of.states.iter().zip(nexts).filter_map(|(state, next)| Some((state.ends?, next)));
        spans.extend(between.filter(|(from, to)| from < to));
        self.intervals(spans)
    }
}

/// A replica's state after each change of its broker or of its partition.
fn replica_states(
    broker: &BrokerHistory,
    changes: &[(Time, FactId, PartitionChange)],
) -> Vec<(Time, ReplicaState)> {
    let mut times: Vec<Time> = changes.iter().map(|(time, ..)| *time).collect();
    times.extend(broker.states.iter().map(|(time, ..)| *time));
    times.sort_unstable();
    times.dedup();
    let state = |time: Time| {
        let (.., change) = changes[..changes.partition_point(|it| it.0 <= time)].last()?;
        let own = &broker.states[..broker.states.partition_point(|it| it.0 <= time)];
        let (_, process, fenced) = *own.last()?;
        let role = Role::of(broker.broker, &change.registration);
        Some((time, ReplicaState { process, fenced, offline: false, role }))
    };
    times.into_iter().filter_map(state).collect()
}
