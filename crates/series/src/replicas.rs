//! The lines of one partition: its ISR, its offsets, and the lag of its followers.

use crate::committed::{floors, raised};
use crate::line::{Line, Summary, times};
use highwater_protocol::{Offset, Time};
use highwater_sim::{PartitionHistory, Process, ReplicaHistory, Run, Series};
use highwater_words::Lang;

fn change_times(partition: &PartitionHistory) -> Vec<Time> {
    partition.changes.iter().map(|(time, ..)| *time).collect()
}

fn name(replica: &ReplicaHistory, lang: Lang) -> String {
    highwater_words::chart(lang).broker(&replica.broker.to_string())
}

/// A series for as long as the partition exists. A negative offset means that there is none.
fn line(name: &str, series: &Series, partition: &PartitionHistory) -> Line {
    let deleted = partition.deleted_at().unwrap_or(Time::NEVER);
    let points = series.iter().take_while(|(time, _)| *time < deleted);
    let points = points.map(|(time, value)| (time, (value >= 0).then_some(value)));
    Line::new(name, &mut points.chain([(deleted, None)]))
}

/// The size of the ISR, its minimum, and for each broker 1 while it is a member.
pub(crate) fn isr(partition: &PartitionHistory, lang: Lang) -> Vec<Line> {
    let mut lines = vec![
        line("ISR", &partition.isr_size, partition).with(Summary::Lowest),
        line("min.insync.replicas", &partition.min_insync_replicas, partition),
    ];
    for replica in &partition.replicas {
        let is_member = |time| {
            let state = &partition.change_at(time)?.2.registration;
            let is_assigned = state.replicas.contains(&replica.broker);
            is_assigned.then(|| state.isr.contains(&replica.broker).into())
        };
        let line = Line::sampled(&name(replica, lang), change_times(partition), &is_member);
        lines.push(line.with(Summary::Lowest));
    }
    lines
}

pub(crate) fn offsets(run: &Run, partition: &PartitionHistory, lang: Lang) -> Vec<Line> {
    let (history, schedule, id) = (run.history(), run.schedule(), partition.partition);
    let words = highwater_words::chart(lang);
    let mut lines = Vec::new();
    let mut add = |name: &str, series: Option<&Series>| {
        lines.extend(series.map(|series| line(name, series, partition)));
    };
    add(words.high_watermark, Some(&as_told(partition, &partition.high_watermark)));
    add(words.last_stable, history.last_stable(id).map(|it| as_told(partition, it)).as_ref());
    add(words.log_start, history.log_start(id));
    for ((_, name), group) in schedule.groups().zip(&history.groups) {
        let (own, name) = (group.partition(id), words.group(name));
        add(&words.group_offset(&name), own.map(|own| &own.committed));
        add(&words.position(&name), own.map(|own| &own.position));
    }
    for (spec, consumer) in schedule.consumers.iter().zip(&history.consumers) {
        let own = consumer.positions.iter().find(|own| own.0 == id && spec.group().is_none());
        add(&words.position(&spec.name), own.map(|own| &own.1));
    }
    for replica in &partition.replicas {
        let name = words.log_end(&replica.broker.to_string());
        lines.push(Line::sampled(&name, log_times(replica), &|time| log_end(replica, time)));
    }
    lines.into_iter().map(|line| line.with(Summary::First)).collect()
}

/// Without the dips that no client sees.
fn as_told(partition: &PartitionHistory, series: &Series) -> Series {
    let (floors, mut times) = (floors(partition, series), times(series));
    times.extend(floors.iter().map(|(time, _)| *time));
    Line::sampled("", times, &|time| Some(raised(series.at(time)?, &floors, time))).values
}

fn log_times(replica: &ReplicaHistory) -> Vec<Time> {
    let mut times = times(&replica.log_end_offset);
    times.extend(replica.states.iter().map(|(time, _)| *time));
    times
}

/// `None` while its broker or its disk is down, and without a log.
fn log_end(replica: &ReplicaHistory, time: Time) -> Option<Offset> {
    let (_, state) = replica.states[..replica.states.partition_point(|it| it.0 <= time)].last()?;
    let is_up = state.process != Process::Down && !state.offline;
    Some(replica.log_end_offset.at(time).unwrap_or(0)).filter(|end| is_up && *end >= 0)
}

/// How far each follower's log ends before the leader's, while both are up.
pub(crate) fn lags(partition: &PartitionHistory, lang: Lang) -> Vec<Line> {
    let mut times = change_times(partition);
    partition.replicas.iter().for_each(|replica| times.extend(log_times(replica)));
    let of_follower = |replica: &ReplicaHistory| {
        let lag = |time| {
            let state = &partition.change_at(time)?.2.registration;
            let is_assigned = state.replicas.contains(&replica.broker);
            let leader = state.leader.filter(|id| is_assigned && *id != replica.broker)?;
            Some((log_end(partition.replica(leader)?, time)? - log_end(replica, time)?).max(0))
        };
        Line::sampled(&name(replica, lang), times.clone(), &lag)
    };
    partition.replicas.iter().map(of_follower).filter(|line| !line.known.is_empty()).collect()
}
