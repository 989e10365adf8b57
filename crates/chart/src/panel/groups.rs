//! The consumer groups that read the partition. Each has a row for the member that has the
//! partition, with the rebalances; and one for its coordinator, if anything happens to that.

use super::leaders::draw_stretch;
use super::overview::stretches;
use crate::frame::{Frame, MARGIN};
use crate::look::text::shortened;
use crate::scene::{Anchor, Class, Rect, Shape};
use crate::words::listed;
use highwater_protocol::{NodeId, Time, order};
use highwater_sim::history::{GroupHistory, GroupPartition, Interval};

const ROW: f64 = 16.0;
const ROW_LEAST: f64 = 12.0;
/// Between two groups.
const GAP: f64 = 3.0;

/// A group that a picture shows.
#[derive(Clone, Copy)]
pub(crate) struct Shown<'a> {
    /// Its index in the history.
    pub index: usize,
    pub group: &'a GroupHistory,
    pub partition: &'a GroupPartition,
}

/// The groups that read the partition, the one that fared worst first.
fn readers<'a>(frame: &Frame<'a>) -> Vec<Shown<'a>> {
    let Some(id) = frame.partition.map(|shown| shown.partition) else { return Vec::new() };
    let all = frame.names.history.groups.iter().enumerate();
    let of = |(index, group): (usize, &'a GroupHistory)| {
        Some(Shown { index, group, partition: group.partition(id)? })
    };
    let mut all: Vec<Shown> = all.filter_map(of).collect();
    let ranked = frame.partition_account().map_or(&[][..], |own| &own.groups);
    order::sort_by_key(&mut all, |shown| ranked.iter().position(|it| it.group == shown.index));
    all
}

/// As many of them as there is room for.
pub(crate) fn shown<'a>(frame: &Frame<'a>) -> Vec<Shown<'a>> {
    let mut all = readers(frame);
    all.truncate(match frame.options.height_wanted {
        Some(..260) => 1,
        Some(260..600) => 3,
        _ => 4,
    });
    all
}

/// A coordinator that works on one broker all the time has no row where height is limited.
fn rows_of(frame: &Frame, own: Shown) -> f64 {
    let offsets = own.group.offsets_partition;
    let trouble = frame.account.zip(offsets).and_then(|(all, id)| all.partition(id));
    let is_calm =
        own.group.coordinators(frame.names.history).iter().map(|it| it.1.is_some()).eq([true])
            && trouble.is_none_or(|it| it.coordinator.stalled.is_empty());
    if is_calm && frame.options.height_wanted.is_some() { 1.0 } else { 2.0 }
}

pub(crate) fn heights(frame: &Frame) -> (f64, f64) {
    let height = |row: f64| {
        shown(frame).into_iter().map(|own| rows_of(frame, own) * row + GAP).sum::<f64>() - GAP
    };
    (height(ROW_LEAST), height(ROW))
}

pub(crate) fn draw(frame: &mut Frame, index: usize) {
    let (rect, words, shown) = (frame.picture.panels[index].rect, frame.words, shown(frame));
    if frame.has_headings {
        let remark = match readers(frame).len() - shown.len() {
            0 => words.groups_note.to_string(),
            hidden => words.groups_more(&hidden.to_string()),
        };
        frame.heading(rect, words.groups, &remark);
    }
    let all_rows: f64 = shown.iter().map(|own| rows_of(frame, *own)).sum();
    let (row, mut y) = ((rect.height + GAP - GAP * shown.len() as f64) / all_rows, rect.y);
    for (i, own) in shown.into_iter().enumerate() {
        let rows = Rect { y, height: rows_of(frame, own) * row, ..rect };
        y = rows.bottom() + GAP;
        frame.picture.panels[index].rows.push((own.index as u16, rows));
        let name = shortened(frame.names.group(own.index), 11.0, true, rect.x - MARGIN - 8.0);
        let class = if i == 0 { Class::GroupName } else { Class::Caption };
        frame.text(class, rect.x - 8.0, rows.y + rows.height / 2.0 + 4.0, Anchor::End, name);
        if rows.height > row {
            draw_coordinator(frame, Rect { height: row - 1.0, ..rows }, own);
        }
        draw_member(frame, Rect { y: rows.bottom() - row, height: row - 1.0, ..rows }, own);
    }
}

/// Whether one of these intervals, which are ascending and apart, has this instant.
fn covers(intervals: &[Interval], time: Time) -> bool {
    let found = intervals.get(intervals.partition_point(|(_, to)| *to <= time));
    found.is_some_and(|(from, _)| *from <= time)
}

fn edges(intervals: &[Interval]) -> impl Iterator<Item = Time> {
    intervals.iter().flat_map(|(from, to)| [*from, *to])
}

/// The window in stretches of one state each; the state can change at these times only. Of the
/// stretches within one pixel, the first stands for all.
fn states<T: PartialEq>(
    frame: &Frame,
    times: impl Iterator<Item = Time>,
    state_at: impl Fn(Time) -> T,
) -> Vec<(Interval, T)> {
    let (axis, end) = (frame.picture.axis, frame.end);
    let within = times.filter(|time| *time > axis.from).chain([axis.from]);
    let mut times: Vec<Time> = within.filter(|time| *time < end).collect();
    order::sort(&mut times);
    let mut found: Vec<(Interval, T)> = Vec::new();
    for time in times {
        let state = state_at(time);
        match found.last_mut() {
            Some((_, last)) if *last == state => continue,
            Some(((_, to), _)) => *to = time,
            None => {}
        }
        found.push(((time, end), state));
    }
    let pixel = axis.micros_per(1.0);
    found.dedup_by(|((_, to), _), ((from, _), _)| to.0 - from.0 < pixel);
    found
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Coordinator {
    Works(NodeId),
    Stalled(NodeId),
    /// With the broker that the controller still takes for it, if any.
    Absent(Option<NodeId>),
}

fn draw_coordinator(frame: &mut Frame, row: Rect, own: Shown) {
    let (words, leaders) = (frame.words, own.group.coordinators(frame.names.history));
    let account = frame.account.zip(own.group.offsets_partition);
    let trouble = account.and_then(|(all, id)| all.partition(id)).map(|it| &it.coordinator);
    let (absent, stalled) = trouble.map_or((&[][..], &[][..]), |it| (&it.absent, &it.stalled));
    let state_at = |time: Time| {
        let past = &leaders[..leaders.partition_point(|((from, _), _)| *from <= time)];
        match past.last().and_then(|(_, leader)| *leader) {
            None => Coordinator::Absent(None),
            Some(broker) if covers(absent, time) => Coordinator::Absent(Some(broker)),
            Some(broker) if covers(stalled, time) => Coordinator::Stalled(broker),
            Some(broker) => Coordinator::Works(broker),
        }
    };
    let times = leaders.iter().map(|((from, _), _)| *from);
    let name = words.group(frame.names.group(own.index));
    for (span, state) in states(frame, times.chain(edges(absent)).chain(edges(stalled)), state_at) {
        let on = |broker: NodeId| words.coordinator(&broker.to_string());
        let (broker, classes, texts) = match state {
            Coordinator::Works(id) => {
                let texts = vec![on(id), words.broker(&id.to_string())];
                (Some(id), (Class::Coordinator, Class::OnGroupBand), texts)
            }
            Coordinator::Stalled(id) => {
                let stalled = words.offset_commits_stall;
                let texts = vec![listed(words, on(id), stalled), stalled.to_string()];
                (None, (Class::CoordinatorStalled, Class::OnGroupBand), texts)
            }
            Coordinator::Absent(id) => {
                let long = id.map(|id| words.coordinator_away(&id.to_string()));
                let texts = long.into_iter().chain([words.no_coordinator.to_string()]).collect();
                (None, (Class::NoCoordinator, Class::FaultLabel), texts)
            }
        };
        draw_stretch(frame, row, span, broker, classes, texts, &name);
    }
}

fn draw_member(frame: &mut Frame, row: Rect, own: Shown) {
    let (words, names) = (frame.words, frame.names);
    let (owners, rebalances) = (&own.partition.owners, &own.group.rebalances);
    let name = words.group(names.group(own.index));
    let state_at = |time: Time| {
        let past = &owners[..owners.partition_point(|(from, _)| *from <= time)];
        (past.last().and_then(|(_, owner)| *owner), covers(rebalances, time))
    };
    let times = owners.iter().map(|(from, _)| *from).chain(edges(rebalances));
    for (span, (owner, is_rebalancing)) in states(frame, times, state_at) {
        let owner = owner.map(|index| names.consumer(usize::from(index)));
        let (classes, texts) = match (owner, is_rebalancing) {
            (_, true) => {
                let long = owner.map(|owner| listed(words, words.rebalance, words.member(owner)));
                let texts = long.into_iter().chain([words.rebalance.to_string()]).collect();
                ((Class::Rebalance, Class::GroupLabel), texts)
            }
            (Some(owner), false) => {
                ((Class::Member, Class::OnGroupBand), vec![words.member(owner)])
            }
            (None, false) => ((Class::Track, Class::Caption), vec![words.no_member.to_string()]),
        };
        draw_stretch(frame, row, span, None, classes, texts, &name);
    }
    // Most rebalances are too short for a band, and must be seen all the same.
    let axis = frame.picture.axis;
    for (rect, (from, to)) in stretches(frame, row, rebalances) {
        if axis.x_of(to) - axis.x_of(from) < rect.width {
            let note = frame.during(words.says(&name, words.rebalance), from, to);
            frame.noted(Class::Rebalance, Shape::Rect(rect), note);
        }
    }
}
