//! The lines of the charts, against every fact of the run and against its replayed state.

use super::{Case, Claims, for_generated, for_scripts, scripts};
use highwater_protocol::{Event, Micros, NodeId, PartitionId, Time};
use highwater_scenario::Lang;
use highwater_series::{Graph, GraphKind, Line, Monitor, committed};
use highwater_sim::ledger::{Answer, DELAY, Presence};
use highwater_sim::{ClusterView, Process, Recording, Run, TraceEvent};
use std::collections::BTreeMap;

const SECOND: u64 = 1_000_000;

/// A value for each second that has one.
type Seconds = BTreeMap<u64, i64>;

struct Watched<'a> {
    case: &'a Case,
    monitor: Monitor,
    /// The same run, with every fact.
    full: Run,
}

impl Watched<'_> {
    fn new(case: &Case) -> Watched<'_> {
        let mut full = Run::recording(case.plan.schedule.clone(), Recording::Everything);
        full.finish();
        Watched { case, monitor: Monitor::new(&case.analysis), full }
    }

    fn graph(&self, kind: GraphKind, partition: PartitionId) -> Graph {
        self.monitor.graph(kind, partition, Lang::En)
    }

    fn events(&self, node: NodeId) -> impl Iterator<Item = (Time, Event)> {
        let own = self.full.trace().facts.iter().filter(move |(_, fact)| fact.node == node);
        own.filter_map(|(_, fact)| match fact.event {
            TraceEvent::Node(event) => Some((fact.time, event)),
            TraceEvent::World(_) => None,
        })
    }

    fn second(&self, time: Time) -> u64 {
        time.0.min(self.full.now().0 - 1) / SECOND
    }

    /// When each record of a producer was sent, and its response with whether that is a success.
    fn records(&self, producer: usize) -> BTreeMap<u64, (Time, Option<(Time, bool)>)> {
        let mut records = BTreeMap::new();
        for (time, event) in self.events(self.full.producer_node(producer)) {
            let (first, count, answer) = match event {
                Event::Produced { first, count, .. } => (first, count, None),
                Event::Acknowledged { first, count, .. } => (first, count, Some((time, true))),
                Event::Refused { first, count, .. } => (first, count, Some((time, false))),
                _ => continue,
            };
            for value in first..first + u64::from(count) {
                records.entry(value).or_insert((time, None)).1 = answer;
            }
        }
        records
    }

    fn seconds(&self, line: Option<&Line>) -> Seconds {
        let all = 0..=self.second(self.full.now());
        all.filter_map(|second| Some((second, line?.at(Time(second * SECOND))?))).collect()
    }
}

fn named<'a>(graph: &'a Graph, name: &str) -> Option<&'a Line> {
    graph.lines.iter().find(|line| line.name == name)
}

fn raise(seconds: &mut Seconds, second: u64, wait: Micros) {
    let known = seconds.entry(second).or_default();
    *known = (*known).max(wait.0 as i64);
}

fn of_writes(watched: &Watched, claims: &mut Claims) {
    let (case, end) = (watched.case, watched.full.now());
    let latency = watched.graph(GraphKind::Latency, PartitionId(0));
    let mut counts: BTreeMap<&str, Seconds> = BTreeMap::new();
    let mut count = |outcome, time: Time| {
        if time < end {
            *counts.entry(outcome).or_default().entry(watched.second(time)).or_default() += 1;
        }
    };
    for (index, spec) in case.run.schedule().producers.iter().enumerate() {
        let (mut acknowledged, mut others) = (Seconds::new(), Seconds::new());
        let records = watched.records(index);
        for (sent, answer) in records.values().copied() {
            let (until, is_success) = answer.unwrap_or((end, false));
            let line = if is_success { &mut acknowledged } else { &mut others };
            if answer.is_some() || until.since(sent) > DELAY {
                raise(line, watched.second(sent), until.since(sent));
            }
            count("sent", sent);
            if answer.is_some() {
                count(if is_success { "acknowledged" } else { "failed" }, until);
            }
        }
        for lost in case.ledger.producers[index].runs.iter().filter(|it| it.is_lost()) {
            (lost.first..lost.end()).for_each(|value| count("lost", records[&value].0));
        }
        let name = format!("{}, not acknowledged", spec.name);
        for (name, wanted) in [(&spec.name, acknowledged), (&name, others)] {
            let found = watched.seconds(named(&latency, name));
            claims.check("latency", found == wanted, &(name, &found, &wanted));
        }
    }
    let records = watched.graph(GraphKind::Records, PartitionId(0));
    for outcome in ["sent", "acknowledged", "failed", "lost"] {
        let mut found = watched.seconds(named(&records, outcome));
        found.retain(|_, count| *count > 0);
        let wanted = counts.remove(outcome).unwrap_or_default();
        claims.check("records a second", found == wanted, &(outcome, &found, &wanted));
    }
}

/// Without a truncation each offset has one record, which the first read beyond it delivers.
fn of_delays(watched: &Watched, claims: &mut Claims) {
    let (case, schedule) = (watched.case, watched.case.run.schedule());
    let mut replicas = case.run.history().partitions.iter().flat_map(|it| &it.replicas);
    if replicas.any(|replica| !replica.truncations.is_empty()) {
        return;
    }
    let graph = watched.graph(GraphKind::Delay, PartitionId(0));
    let mut reads: BTreeMap<String, BTreeMap<(PartitionId, i64), Time>> = BTreeMap::new();
    for (index, spec) in schedule.consumers.iter().enumerate() {
        let group = spec.group().map(|id| format!("group {}", schedule.group_name(id)));
        let own = reads.entry(group.unwrap_or(spec.name.clone())).or_default();
        for (time, event) in watched.events(watched.full.consumer_node(index)) {
            let (partition, first, count) = match (event, spec.group()) {
                (Event::Consumed { partition, position, count }, None) => {
                    (partition, position - i64::from(count), count)
                }
                (Event::Processed { partition, first, count, .. }, Some(_)) => {
                    (partition, first.into(), count)
                }
                _ => continue,
            };
            for offset in first..first + i64::from(count) {
                own.entry((partition, offset)).and_modify(|it| *it = time.min(*it)).or_insert(time);
            }
        }
    }
    for (name, reads) in reads {
        let (mut wanted, mut unread) = (Seconds::new(), Seconds::new());
        for (index, own) in case.ledger.producers.iter().enumerate() {
            let records = watched.records(index);
            for run in own.runs.iter().filter(|it| it.answer == Answer::Acknowledged) {
                for value in run.first..run.end() {
                    let (sent, answer) = records[&value];
                    let place = run.place.filter(|_| run.presence == Presence::InLog);
                    let at = place.map(|it| (it.partition, it.offset + (value - run.first) as i64));
                    let (seconds, until) = match at.and_then(|at| reads.get(&at)) {
                        Some(read) => (&mut wanted, answer.unwrap().0.max(*read)),
                        None => (&mut unread, case.run.now()),
                    };
                    raise(seconds, watched.second(sent), until.since(sent));
                }
            }
        }
        let found = watched.seconds(named(&graph, &name));
        for (second, wait) in wanted {
            // A record that wasn't read counts until the end, if the reader wants it at all.
            let most = unread.get(&second).map_or(wait, |open| wait.max(*open));
            let is_true = found.get(&second).is_some_and(|it| (wait..=most).contains(it));
            claims.check("delay", is_true, &(&name, second, found.get(&second), wait));
        }
    }
}

fn of_state(watched: &Watched, view: &ClusterView, claims: &mut Claims) {
    let (run, time) = (&watched.case.run, view.time);
    let at = |graph: &Graph, broker: NodeId| named(graph, &format!("broker {broker}"))?.at(time);
    for id in run.history().partitions.iter().map(|it| it.partition).take(3) {
        let Some(state) = view.metadata.partition(id).filter(|it| !it.replicas.is_empty()) else {
            continue;
        };
        let [isr, lags] = [GraphKind::Isr, GraphKind::FollowerLag].map(|it| watched.graph(it, id));
        let size = isr.lines[0].at(time);
        claims.check("ISR", size == Some(state.isr.len() as i64), &(time, id, size));
        let (offsets, own) = (watched.graph(GraphKind::Offsets, id), run.history().partition(id));
        let drawn = own.and_then(|own| committed::drawn(own, &own.high_watermark, time));
        claims.check("committed", offsets.lines[0].at(time) == drawn, &(time, id, drawn));
        let log_end = |broker: NodeId| {
            let own = view.brokers.iter().find(|it| it.broker == broker)?;
            let end = own.replicas.iter().find(|it| it.partition == id).map(|it| it.log_end_offset);
            (own.process != Process::Down && !own.offline.contains(&id)).then_some(end.unwrap_or(0))
        };
        for &broker in state.replicas.iter() {
            let leader = state.leader.filter(|it| *it != broker).and_then(log_end);
            let wanted = leader.zip(log_end(broker)).map(|(leader, own)| (leader - own).max(0));
            let own =
                named(&offsets, &format!("log end of broker {broker}")).and_then(|it| it.at(time));
            claims.check("log end", own == log_end(broker), &(time, id, broker, own));
            let found = at(&lags, broker);
            claims.check("follower's lag", found == wanted, &(time, id, broker, found, wanted));
        }
    }
    let kinds = [GraphKind::Leaders, GraphKind::UnderReplicated];
    let [leaders, short] = kinds.map(|kind| watched.graph(kind, PartitionId(0)));
    for own in &view.brokers {
        let led = Vec::from_iter(own.replicas.iter().filter(|it| it.is_leader));
        let if_up = |count: usize| (own.process != Process::Down).then_some(count as i64);
        let found = at(&leaders, own.broker);
        claims.check("LeaderCount", found == if_up(led.len()), &(time, own.broker, found));
        // A leader that was replaced has an ISR of its own.
        let states = led.iter().filter_map(|it| view.metadata.partition(it.partition));
        if states.clone().all(|state| state.leader == Some(own.broker)) {
            let count =
                states.filter(|it| it.isr.len() + it.adding_replicas.len() < it.replicas.len());
            let found = at(&short, own.broker);
            claims.check(
                "under-replicated",
                found == if_up(count.count()),
                &(time, own.broker, found),
            );
        }
    }
    let lags = watched.graph(GraphKind::Lag, PartitionId(0));
    for (group, line) in run.history().groups.iter().zip(&lags.lines) {
        let each = group.partitions.iter().filter_map(|own| own.lag(run.history(), time));
        let wanted = each.reduce(|sum, lag| sum + lag);
        claims.check("group's lag", line.at(time) == wanted, &(time, line.at(time), wanted));
    }
}

/// However long its rows are, a table has each line's highest value, and all its events.
fn of_table(watched: &Watched, claims: &mut Claims) {
    use GraphKind::*;
    let kinds = [Latency, Delay, Lag, FollowerLag, Outages, UnderReplicated];
    let table = |kinds, millis| {
        let every = Some(Micros::from_millis(millis));
        watched.monitor.table(kinds, PartitionId(0), every, Lang::En).unwrap().columns
    };
    let graphs = kinds.iter().filter(|kind| watched.monitor.has(**kind));
    let lines = Vec::from_iter(graphs.flat_map(|it| watched.graph(*it, PartitionId(0)).lines));
    for millis in [300, 7_000] {
        for (column, line) in table(&kinds, millis).iter().zip(&lines) {
            let factor = if column.kind.unit().symbol() == "ms" { 1 } else { 1_000 };
            let wanted = line.values.iter().map(|(_, value)| value * factor).max();
            let found = column.values.iter().flatten().map(|value| value.0).max();
            claims.check("a table's highest", found == wanted, &(&line.name, found, wanted));
        }
    }
    let records = (0..watched.case.ledger.producers.len()).flat_map(|it| watched.records(it));
    let sent = records.filter(|(_, (sent, _))| *sent < watched.full.now()).count();
    if let Some(column) = table(&[Records], 1_000).get(1) {
        let sum: i64 = column.values.iter().flatten().map(|value| value.0).sum();
        claims.check("a table's sum", sum == sent as i64 * 1_000, &(sum, sent));
    }
}

fn check(case: &Case, claims: &mut Claims) {
    let watched = Watched::new(case);
    of_writes(&watched, claims);
    of_delays(&watched, claims);
    of_table(&watched, claims);
    for sixth in 1..=6 {
        let time = Time(case.run.now().0 / 6 * sixth - 1_237);
        of_state(&watched, &case.run.view_at(time).unwrap(), claims);
    }
}

#[test]
fn series_agree_with_facts_and_state() {
    for_scripts(3, check);
}

#[test]
fn series_of_groups_agree_with_facts_and_state() {
    for_generated(scripts::with_group, 6, check);
}

#[test]
fn series_agree_while_replicas_move() {
    for_generated(scripts::with_administrator, 6, check);
}
