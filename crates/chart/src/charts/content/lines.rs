//! The lines of a plot of offsets: the high watermark, and those that visibly differ from it.

use super::readers;
use crate::charts::model::{Line, Piece, Plot, Subject, cut, latest};
use crate::claims::{OfLog, OfReplica};
use crate::frame::Frame;
use crate::program::commits;
use crate::pyramid::SeriesKey;
use crate::shapes::Class;
use highwater_protocol::{Offset, Time, order};
use highwater_series::committed;
use highwater_sim::ledger::{Interval, merged};
use highwater_sim::{Process, ReplicaHistory, Role, Series};
use highwater_words::Wordings;
use std::cmp::Reverse;

/// At how many instants two lines are compared: a prime, so as not to keep step with a producer.
const SAMPLES: u64 = 211;
/// More would hide the chart.
const LINES_MAX: usize = 5;

pub(super) fn plot<'a>(frame: &mut Frame, subject: Subject<'a>) -> Plot<'a> {
    let mut plot = Plot {
        subject,
        lines: Vec::new(),
        strays: Vec::new(),
        marks: Vec::new(),
        gaps: Vec::new(),
        extent: (0, 3),
        total: Wordings::default(),
        falls: Vec::new(),
    };
    if frame.observed.is_some() {
        return plot;
    }
    let subject = &plot.subject;
    let (committed, written, mut others) =
        (committed(frame, subject), written(subject), of_readers(frame, subject));
    let mut extent = |pieces: &[Piece]| {
        let each = pieces.iter().filter_map(|piece| frame.extent(subject, *piece));
        each.reduce(|a, b| (a.0.min(b.0), a.1.max(b.1)))
    };
    let (mut low, mut high) =
        extent(&[&committed.pieces[..], &written.pieces].concat()).unwrap_or((0, 0));
    for line in others.iter_mut() {
        if extent(&line.pieces).is_some_and(|(least, _)| least < 0) {
            line.pieces = while_known(line.pieces[0]);
        }
    }
    // A line that is far off would flatten everything else.
    let near = low - (high - low).max(20)..=high + (high - low).max(20);
    let logs = Vec::from_iter(
        subject.partition.replicas.iter().map(|it| log(subject, it, subject.window)),
    );
    for (bottom, top) in
        others.iter().map(|it| &it.pieces).chain([&logs]).filter_map(|it| extent(it))
    {
        low = if near.contains(&bottom) { low.min(bottom) } else { low };
        high = if near.contains(&top) { high.max(top) } else { high };
    }
    // One record shouldn't look like a cliff.
    (low, high) = (low.min(high - 3).max(0), high.max(3));
    if others.is_empty() {
        let each = subject.partition.replicas.iter();
        plot.strays =
            each.filter_map(|it| stray(subject, it, &written, high - low)).take(2).collect();
    }
    others.push(written);
    others.retain(|line| {
        let apart = samples(subject.window)
            .filter_map(|time| Some(line.at(time)?.abs_diff(committed.at(time).unwrap_or(0))));
        line.class == Class::GroupOffset
            || apart.filter(|by| *by > high.abs_diff(low) / 70).count() > 2
    });
    plot.lines = [committed].into_iter().chain(others).take(LINES_MAX).collect();
    if plot.has_group() && frame.parts.is_none() {
        plot.lines[0].names = frame.words.line_of_partition.into();
    }
    plot.extent = (low, high);
    plot
}

pub(in crate::charts) fn samples((from, to): Interval) -> impl Iterator<Item = Time> {
    (0..=SAMPLES).map(move |i| Time(from.0 + (to.0 - from.0) * i / SAMPLES))
}

pub(in crate::charts) fn log<'a>(
    subject: &Subject,
    of: &'a ReplicaHistory,
    span: Interval,
) -> Piece<'a> {
    (SeriesKey::LogEndOffset(subject.id(), of.broker), &of.log_end_offset, span)
}

/// Beside groups or transactions, "committed" would have two meanings.
fn committed<'a>(frame: &Frame, subject: &Subject<'a>) -> Line<'a> {
    let words = frame.words;
    let is_ambiguous = frame.names.has_groups() || !frame.names.history.last_stable.is_empty();
    let names = if is_ambiguous { words.high_watermark } else { words.committed_short }.into();
    let (key, marks) = (SeriesKey::HighWatermark(subject.id()), &subject.partition.high_watermark);
    let (note, pieces) = (words.high_watermark.to_owned(), vec![(key, marks, subject.window)]);
    as_told(subject, Line::new(Class::HighWatermark, names, note, pieces))
}

/// A line of one piece, without the dips that no client sees.
fn as_told<'a>(subject: &Subject, mut line: Line<'a>) -> Line<'a> {
    let (key, series, (mut from, to)) = line.pieces.remove(0);
    line.floors = committed::floors(subject.partition, series);
    for (time, _) in line.floors.iter().filter(|it| subject.window.0 < it.0 && it.0 <= to) {
        line.pieces.push((key, series, (from, Time(time.0 - 1))));
        from = *time;
    }
    line.pieces.push((key, series, (from, to)));
    line
}

/// The log end of whoever leads. It breaks while that broker is down.
pub(in crate::charts) fn written<'a>(subject: &Subject<'a>) -> Line<'a> {
    let (partition, (start, end)) = (subject.partition, subject.window);
    let mut pieces = Vec::new();
    for ((from, to), leader) in partition.leaderships(Time(end.0 + 1)) {
        let Some(replica) = leader.and_then(|id| partition.replica(id)) else { continue };
        let span = (from.max(start), to.max(start));
        let is_up = |time| {
            latest(&replica.states, time).is_some_and(|it| {
                !matches!(it.process, Process::Down | Process::Starting) && !it.offline
            })
        };
        let times = cut(span, replica.states.iter().map(|it| it.0).collect());
        for (from, to) in merged(times.into_iter().filter(|it| is_up(it.0)).collect()) {
            // Until an elected broker takes over, the high watermark is that of the old leader.
            let marks = &partition.high_watermark;
            let later = marks.range(marks.count_until(from)..marks.count_until(to)).map(|it| it.0);
            let has_all = |time: &Time| replica.log_end_offset.at(*time) >= marks.at(*time);
            let Some(from) = [from].into_iter().chain(later).find(has_all).filter(|it| *it < to)
            else {
                continue;
            };
            subject.claim((from, to.min(end)), OfLog::Written(replica.broker));
            pieces.push(log(subject, replica, (from, Time(to.0 - 1))));
        }
    }
    let words = subject.names.words;
    let note = words.leader_log_end.to_owned();
    Line::new(Class::LeaderLogEnd, words.line_written.into(), note, pieces)
}

/// How far readers have come, and between which offsets they can read.
fn of_readers<'a>(frame: &Frame, subject: &Subject<'a>) -> Vec<Line<'a>> {
    let (names, id, mut lines) = (subject.names, subject.id(), Vec::new());
    let (words, history) = (names.words, names.history);
    let mut add = |class, names: Wordings, note: String, key, series| {
        let line = Line::new(class, names, note, vec![(key, series, subject.window)]);
        lines.push(if class == Class::LastStable { as_told(subject, line) } else { line });
    };
    let read_by = |name: &str| {
        vec![words.read_by(name), name.to_owned(), words.line_position.to_owned()].into()
    };
    // A figure's small chart has no title that would say what the group's is.
    let offset_of = |name| match frame.parts {
        None => words.line_of_group_wordings(name),
        Some(_) if history.groups.len() == 1 => words.line_commit.into(),
        Some(_) => Wordings::from(words.offset_short(name)).or(words.line_commit),
    };
    if let Some(series) = history.last_stable(id) {
        let (note, key) = (words.last_stable.to_owned(), SeriesKey::LastStable(id));
        add(Class::LastStable, words.line_stable.into(), note, key, series);
    }
    if let Some(series) = history.log_start(id) {
        let (note, key) = (words.log_start.to_owned(), SeriesKey::LogStart(id));
        add(Class::LogStart, words.line_start.into(), note, key, series);
    }
    let groups = readers::of(history, subject.account, id);
    for (rank, (index, own)) in groups.iter().copied().enumerate().take(2) {
        let name = names.group(index);
        let position = if groups.len() == 1 { words.line_position.into() } else { read_by(name) };
        let class = if rank == 0 { Class::GroupPosition } else { Class::OtherGroupPosition };
        add(
            class,
            position,
            words.position(&words.group(name)),
            SeriesKey::GroupPosition(index, id),
            &own.position,
        );
        if rank == 0 && !own.committed.is_empty() {
            add(
                Class::GroupOffset,
                offset_of(name),
                words.group_offset(name),
                SeriesKey::GroupOffset(index, id),
                &own.committed,
            );
        }
    }
    for ((index, series), class) in
        commits(history, id).into_iter().zip([Class::GroupOffset, Class::OtherGroupOffset])
    {
        let name = names.group(index);
        add(
            class,
            offset_of(name),
            words.group_offset(name),
            SeriesKey::GroupOffset(index, id),
            series,
        );
    }
    for ((index, series), class) in
        consumers(subject).into_iter().zip([Class::Position, Class::PositionOther])
    {
        let name = names.consumer(index);
        add(class, read_by(name), words.position(name), SeriesKey::Position(index, id), series);
    }
    lines
}

/// The positions of the consumers without a group, the one that keeps up least first.
fn consumers<'a>(subject: &Subject<'a>) -> Vec<(usize, &'a Series)> {
    let (history, id) = (subject.names.history, subject.id());
    let all = history.consumers.iter().zip(&subject.names.schedule.consumers).enumerate();
    let alone = all.filter(|(_, (_, spec))| spec.group().is_none());
    let mut alone = Vec::from_iter(alone.filter_map(|(index, (own, _))| {
        Some((index, &own.positions.iter().find(|it| it.0 == id)?.1))
    }));
    let apart = |one: &'a Series, other: &'a Series| {
        samples(subject.window)
            .map(move |time| one.at(time).unwrap_or(0).abs_diff(other.at(time).unwrap_or(0)))
    };
    // One that keeps up with the last stable offset would only hide that line.
    if let Some(stable) = history.last_stable(id) {
        alone.retain(|(_, own)| apart(own, stable).filter(|by| *by > 1).count() > 10);
    }
    order::sort_by_key(&mut alone, |(_, own)| {
        Reverse(apart(own, &subject.partition.high_watermark).sum::<u64>())
    });
    alone
}

/// A group's committed offset, without the times in which it had lost that.
fn while_known((key, series, (from, to)): Piece) -> Vec<Piece> {
    let (mut pieces, mut since) = (Vec::new(), None);
    for (time, value) in
        series.range(series.count_until(from).saturating_sub(1)..series.count_until(to))
    {
        match value {
            0.. => since = since.or(Some(time.max(from))),
            _ => pieces.extend(since.take().map(|start| (key, series, (start, Time(time.0 - 1))))),
        }
    }
    pieces.extend(since.map(|start| (key, series, (start, to))));
    pieces
}

/// The longest stretch in which the log of a running follower is far from the leader's.
fn stray<'a>(
    subject: &Subject,
    replica: &'a ReplicaHistory,
    written: &Line,
    range: Offset,
) -> Option<Line<'a>> {
    let (words, ends) = (subject.names.words, &replica.log_end_offset);
    let distance = |time| {
        let state = latest(&replica.states, time)?;
        let runs = matches!(state.process, Process::Running | Process::Paused)
            && state.role != Role::Unassigned;
        Some((ends.at(time)? - written.at(time)?).abs()).filter(|by| runs && *by > range / 70)
    };
    let all = Vec::from_iter(samples(subject.window).map(|time| (time, distance(time))));
    let stretches = all.chunk_by(|one, next| one.1.is_some() == next.1.is_some());
    let far = stretches.filter(|own| own.len() > 20 && own.iter().any(|it| it.1 > Some(range / 6)));
    let own = far.max_by_key(|own| own.len())?;
    let (from, to) = (own[0].0, own[own.len() - 1].0);
    let (id, end) = (replica.broker.to_string(), ends.at(to)?);
    let moves = ends.range(ends.count_until(from)..ends.count_until(to)).any(|it| it.1 != end);
    let names = match ends.at(from) == Some(end) && !moves {
        true => subject.claim((from, to), OfReplica::StaysAt(end).of(replica.broker)),
        false => words.log_end(&id).into(),
    };
    let pieces = vec![log(subject, replica, (from, to))];
    Some(Line::new(Class::LogEnd, names.or(words.broker(&id)), words.log_end(&id), pieces))
}
