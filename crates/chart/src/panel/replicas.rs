//! What each replica of a partition is: a row a broker. Pattern and label say the same as
//! the colour.

use crate::frame::{Frame, MARGIN};
use crate::look::text::text_width;
use crate::scene::{Anchor, Class, Rect, Shape};
use crate::words::{band_names, listed, says};
use highwater_protocol::{Event, LeaderEpoch, NodeId, Time};
use highwater_sim::{History, PartitionHistory, Process, ReplicaHistory, ReplicaState, Role};
use highwater_words::bytes;

/// From one row to the next.
const PITCH: f64 = 21.0;
const PITCH_LEAST: f64 = 12.0;

/// A stretch of time in which a replica's row looks the same.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Segment {
    pub from: Time,
    pub to: Time,
    pub class: Class,
    pub epoch: Option<LeaderEpoch>,
    /// Changes within it, where they are too dense to draw.
    pub changes: usize,
    /// The full disk, the recovery or the throttle behind it.
    pub holdup: Option<Event>,
}

/// Whether any replica of the partition is ever in another state than at first.
pub(crate) fn has_changes(partition: &PartitionHistory) -> bool {
    partition.changes.len() > 1 || partition.replicas.iter().any(|it| it.states.len() > 1)
}

pub(crate) fn heights(frame: &Frame) -> (f64, f64) {
    let rows = frame.partition.map_or(0, |p| p.replicas.len()) as f64;
    (rows * PITCH_LEAST, rows * PITCH)
}

pub(crate) fn draw(frame: &mut Frame, index: usize) {
    let rect = frame.picture.panels[index].rect;
    let Some(partition) = frame.partition else { return };
    if frame.has_headings {
        let heading = frame.words.replicas(&frame.names.partition(partition.partition));
        frame.heading(rect, &heading, "");
    }
    let pitch = (rect.height / partition.replicas.len() as f64).floor();
    let height = pitch - (pitch / 7.0).floor();
    for (i, replica) in partition.replicas.iter().enumerate() {
        let row = Rect { y: rect.y + i as f64 * pitch, height, ..rect };
        frame.picture.panels[index].rows.push((replica.broker.0, row));
        row_name(frame, row, replica.broker);
        for segment in segments(frame, partition, replica) {
            draw_segment(frame, row, replica.broker, segment);
        }
    }
}

fn row_name(frame: &mut Frame, row: Rect, broker: NodeId) {
    let y = row.y + row.height / 2.0 + 4.0;
    // Bare numbers would read as a part of the ISR's scale.
    let sign = if frame.compact && !frame.has_headings { "#" } else { "" };
    let name = format!("{sign}{}", frame.broker_name(broker));
    let text = Shape::Text { x: row.x - 8.0, y, anchor: Anchor::End, text: name };
    frame.of_broker(Class::RowName, broker, text, None);
    frame.picture.push(Class::Track, Shape::Rect(row));
    debug_assert!(row.x > MARGIN);
}

/// How a replica's row looks in `state`; `None` if it is not assigned. `gains` says whether its log
/// has grown since the state began.
pub(crate) fn band(history: &History, state: ReplicaState, gains: bool) -> Option<Class> {
    let in_isr = match state.role {
        Role::Unassigned => return None,
        Role::Leader | Role::InSync => true,
        Role::OutOfSync => false,
    };
    let leads = state.role == Role::Leader;
    Some(match state.process {
        Process::Down if leads => Class::DownLeader,
        Process::Down if in_isr => Class::DownInSync,
        Process::Down => Class::Down,
        Process::Paused if leads => Class::PausedLeader,
        Process::Paused if in_isr => Class::PausedInSync,
        Process::Paused => Class::Paused,
        Process::Starting if in_isr => Class::StartingInSync,
        Process::Starting => Class::Starting,
        Process::Running | Process::Stopping if state.offline => Class::Offline,
        Process::Stopping => Class::Stopping,
        Process::Running if leads => Class::Leader,
        // ZooKeeper fences nobody: the broker's node is gone.
        Process::Running if state.fenced && history.zookeeper.is_some() => Class::Unregistered,
        Process::Running if state.fenced => Class::Fenced,
        Process::Running if in_isr => Class::InSync,
        Process::Running if gains => Class::CatchingUp,
        Process::Running => Class::OutOfSync,
    })
}

/// When the replica's log first grew after `from` and before `to`; `to` if it did not.
pub(crate) fn first_gain(replica: &ReplicaHistory, from: Time, to: Time) -> Time {
    let log = &replica.log_end_offset;
    let mut before = log.at(from).unwrap_or(0);
    for (time, end) in log.range(log.count_until(from)..log.len()) {
        if time >= to {
            break;
        }
        if end > before {
            return time;
        }
        before = end;
    }
    to
}

/// The stretches of a replica's row within the window; those narrower than a pixel put together.
pub(crate) fn segments(
    frame: &Frame,
    partition: &PartitionHistory,
    replica: &ReplicaHistory,
) -> Vec<Segment> {
    let axis = frame.picture.axis;
    let least = axis.micros_per(1.5);
    let mut found: Vec<Segment> = Vec::new();
    for (i, (from, state)) in replica.states.iter().enumerate() {
        let to = replica.states.get(i + 1).map_or(frame.end, |next| next.0).min(frame.end);
        if to <= axis.from || *from >= to {
            continue;
        }
        let gain = first_gain(replica, *from, to);
        let holdup = holdup(frame.names.history, partition, replica, i);
        for (from, to, gains) in [(*from, gain, false), (gain, to, true)] {
            let Some(class) = band(frame.names.history, *state, gains) else { continue };
            let from = from.max(axis.from);
            if from >= to {
                continue;
            }
            for (from, to, epoch) in epochs(partition, from, to, class) {
                let segment = Segment { from, to, class, epoch, changes: 0, holdup };
                join(&mut found, segment, least);
            }
        }
    }
    found
}

/// What held a replica up in its state at this index.
fn holdup(
    history: &History,
    partition: &PartitionHistory,
    replica: &ReplicaHistory,
    index: usize,
) -> Option<Event> {
    history.holdups.first()?;
    let (from, state) = replica.states[index];
    let to = replica.states.get(index + 1).map_or(Time::NEVER, |next| next.0);
    let since = |is_same: &dyn Fn(&ReplicaState) -> bool| {
        replica.states[..index]
            .iter()
            .rev()
            .take_while(|it| is_same(&it.1))
            .last()
            .map_or(from, |it| it.0)
    };
    let began = since(&|other| other.process == state.process);
    let runs = state.process == Process::Running;
    let own = history.holdups.iter().filter(|(at, node, _)| *at < to && *node == replica.broker);
    let found = own.rev().find(|(at, _, event)| match event {
        Event::DiskFull { .. } if state.process == Process::Down => *at == began,
        Event::DiskFull { .. } => runs && state.offline && *at == since(&|other| other.offline),
        Event::RecoveryStarted { .. } => state.process == Process::Starting && *at >= began,
        _ => {
            runs && !state.offline
                && state.role == Role::OutOfSync
                && event.partition() == Some(partition.partition)
                && *at >= since(&|other| other.role == state.role)
        }
    });
    found.map(|(.., event)| *event)
}

/// Splits a leader's stretch where its epoch changes.
fn epochs(
    partition: &PartitionHistory,
    from: Time,
    to: Time,
    class: Class,
) -> Vec<(Time, Time, Option<LeaderEpoch>)> {
    if !matches!(class, Class::Leader | Class::DownLeader | Class::PausedLeader) {
        return vec![(from, to, None)];
    }
    let mut parts: Vec<(Time, Time, Option<LeaderEpoch>)> = Vec::new();
    let first = partition.changes.partition_point(|c| c.0 <= from).saturating_sub(1);
    for (time, _, change) in &partition.changes[first..] {
        // Logs don't always give it.
        let epoch = Some(change.registration.leader_epoch).filter(|epoch| *epoch >= 0);
        match parts.last_mut() {
            _ if *time >= to => break,
            Some(last) if last.2 == epoch => {}
            Some(last) => {
                last.1 = *time;
                parts.push((*time, to, epoch));
            }
            None => parts.push((from, to, epoch)),
        }
    }
    if parts.is_empty() { vec![(from, to, None)] } else { parts }
}

/// Adds a segment; neighbours that look alike or are too narrow to see become one.
fn join(found: &mut Vec<Segment>, segment: Segment, least: u64) {
    let narrow = |s: &Segment| s.to.0 - s.from.0 < least;
    match found.last_mut() {
        Some(last) if last.to == segment.from && similar(last, &segment) => {
            (last.to, last.holdup) = (segment.to, segment.holdup.or(last.holdup))
        }
        Some(last)
            if last.to == segment.from
                && narrow(&segment)
                && (narrow(last) || last.class == Class::Mixed) =>
        {
            last.to = segment.to;
            last.class = Class::Mixed;
            last.epoch = None;
            last.changes = last.changes.max(1) + 1;
        }
        _ => found.push(segment),
    }
}

fn similar(a: &Segment, b: &Segment) -> bool {
    a.class == b.class && a.epoch == b.epoch
}

fn draw_segment(frame: &mut Frame, row: Rect, broker: NodeId, segment: Segment) {
    let axis = frame.picture.axis;
    let (x0, x1) = (axis.x_clamped(segment.from), axis.x_clamped(segment.to));
    let rect = Rect::from_edges(x0, row.y, (x1 - 0.5).max(x0 + 1.0), row.bottom());
    let texts = texts(frame, segment);
    let said = says(frame.words, frame.words.broker(&broker.to_string()), &texts[0]);
    let note = frame.during(said, segment.from, segment.to);
    frame.of_broker(segment.class, broker, Shape::Rect(rect), Some(note));
    let class = label_class(segment.class);
    let width = |text: &str| text_width(text, class.text_size(), class.is_bold());
    let y = row.y + row.height / 2.0 + 4.0;
    if let Some(text) = texts.into_iter().find(|text| width(text) + 7.0 <= rect.width) {
        let shape = Shape::Text { x: rect.x + 5.0, y, anchor: Anchor::Start, text };
        frame.of_broker(class, broker, shape, None);
    }
}

pub(crate) fn label_class(band: Class) -> Class {
    match band {
        Class::Leader => Class::OnLeader,
        Class::InSync => Class::OnTint,
        _ => Class::OnBand,
    }
}

/// What a segment is called, the longest first.
pub(crate) fn texts(frame: &Frame, segment: Segment) -> Vec<String> {
    let words = frame.words;
    let is_paused =
        matches!(segment.class, Class::Paused | Class::PausedInSync | Class::PausedLeader);
    if is_paused && frame.observed.is_some() {
        return words.silent.split('|').map(str::to_owned).collect();
    }
    let named = band_names(words, segment.class, &segment.changes.to_string());
    if let Some(event) = segment.holdup.filter(|_| segment.class != Class::Mixed) {
        let reason = match event {
            Event::RecoveryStarted { bytes: size } => words.recovers(&bytes(size)),
            Event::Throttled { rate, .. } => words.throttled(&bytes(rate)),
            _ => words.disk_full.to_owned(),
        };
        let reasons: Vec<String> = reason.split('|').map(str::to_owned).collect();
        // A throttled replica may never catch up, and a full disk isn't broken.
        if matches!(segment.class, Class::CatchingUp | Class::Offline) {
            return reasons;
        }
        let both = named.iter().map(|name| listed(words, name, &reasons[0])).collect();
        return [both, reasons, named].concat();
    }
    match (segment.class, segment.epoch, &named[..]) {
        (Class::Leader, Some(epoch), [name]) => {
            vec![listed(words, name, words.epoch(&epoch.to_string())), name.clone()]
        }
        _ => named,
    }
}
