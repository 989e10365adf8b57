//! What was done to the cluster, and when: signs with short labels, thinned where they are dense.

use crate::frame::Frame;
use crate::look::text::text_width;
use crate::names::Names;
use crate::place::Occupied;
use crate::scale::TimeAxis;
use crate::scene::{Anchor, Class, Glyph, Rect, Shape};
use highwater_protocol::{NodeId, Time, order};
use highwater_sim::schedule::Rack;
use highwater_sim::{Action, ActionKind, ActionTarget, History, Schedule};
use std::ops::Range;

const ROW: f64 = 14.0;
const ROWS_MAX: usize = 2;
/// Signs nearer than this are drawn as one, with a count.
const CLUSTER: f64 = 9.0;

/// How an action is drawn; the gravest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Tone {
    Death,
    Fault,
    Mend,
    Order,
    Client,
}

/// The sign of one action, or of several that are too close to show separately.
#[derive(Clone, PartialEq, Debug)]
pub struct ActionSign {
    pub x: f64,
    pub glyph: Glyph,
    tone: Tone,
    /// When each action was carried out, and its place in the schedule.
    pub actions: Vec<(Time, u32)>,
}

impl ActionSign {
    /// What it means: a fault, something that mends, or another action.
    pub fn class(&self) -> Class {
        match self.tone {
            Tone::Death | Tone::Fault => Class::FaultGlyph,
            Tone::Mend => Class::MendGlyph,
            Tone::Order | Tone::Client => Class::ActionGlyph,
        }
    }
}

/// The signs of the actions carried out within the axis; those nearer than `apart` pixels are one.
pub fn action_signs(
    history: &History,
    schedule: &Schedule,
    axis: &TimeAxis,
    apart: f64,
) -> Vec<ActionSign> {
    let mut signs: Vec<ActionSign> = Vec::new();
    for (time, index, _) in &history.actions {
        if *time < axis.from || *time > axis.to {
            continue;
        }
        let Some(timed) = schedule.actions.get(*index as usize) else { continue };
        let (tone, glyph) = look(&timed.action);
        let x = axis.x_of(*time);
        match signs.last_mut() {
            Some(last) if x - last.x < apart => {
                last.glyph = if last.glyph == glyph { glyph } else { Glyph::Disk };
                last.tone = last.tone.min(tone);
                last.actions.push((*time, *index));
            }
            _ => signs.push(ActionSign { x, glyph, tone, actions: vec![(*time, *index)] }),
        }
    }
    signs
}

/// An action's sign with what is said beside it.
struct Mark {
    sign: ActionSign,
    /// What happens, the longest text first.
    labels: [String; 2],
    note: String,
}

/// Where a mark's label goes: from its left end, in which row, and what it says.
struct Label {
    x: f64,
    row: usize,
    text: String,
}

pub(crate) fn heights(frame: &Frame) -> (f64, f64) {
    let marks = marks(frame);
    let rows = place(frame, &marks).iter().flatten().map(|label| label.row + 1).max();
    let height = ROW * rows.unwrap_or(1) as f64 + 2.0;
    (height, height)
}

/// The lines of the actions, from a height down through all panels.
pub(crate) fn draw_lines(frame: &mut Frame, top: f64) {
    let Names { history, schedule, .. } = frame.names;
    let bottom = frame.picture.plot().bottom().max(top);
    for ActionSign { x, tone, .. } in action_signs(history, schedule, &frame.picture.axis, CLUSTER)
    {
        // Commands to clients are not faults of the cluster, so they get no line.
        if tone != Tone::Client {
            let class = if tone <= Tone::Fault { Class::FaultLine } else { Class::ActionLine };
            frame.picture.push(class, Shape::Line(vec![(x, top), (x, bottom)]));
        }
    }
}

/// The signs with their labels, and their lines right below them.
pub(crate) fn draw_with_lines(frame: &mut Frame, index: usize) {
    draw_lines(frame, frame.picture.panels[index].rect.bottom() + 1.0);
    draw(frame, index);
}

pub(crate) fn draw(frame: &mut Frame, index: usize) {
    let rect = frame.picture.panels[index].rect;
    let foot = rect.bottom() - 5.0;
    let marks = marks(frame);
    let labels = place(frame, &marks);
    for (Mark { sign, note, .. }, label) in marks.into_iter().zip(labels) {
        if let Some(Label { x, row, text }) = label {
            let y = rect.bottom() - ROW * (row + 1) as f64 + 11.0;
            let text = Shape::Text { x, y, anchor: Anchor::Start, text };
            frame.noted(label_class(sign.tone), text, note.clone());
        }
        frame.noted(sign.class(), Shape::Glyph(sign.glyph, sign.x, foot), note);
    }
}

fn label_class(tone: Tone) -> Class {
    if tone <= Tone::Fault { Class::FaultLabel } else { Class::ActionLabel }
}

/// The same done at once: the first action, and the other nodes that it is done to.
struct Event<'a> {
    time: Time,
    action: &'a Action,
    more: Vec<NodeId>,
}

fn marks(frame: &Frame) -> Vec<Mark> {
    let Names { history, schedule, .. } = frame.names;
    let signs = action_signs(history, schedule, &frame.picture.axis, CLUSTER);
    let of_racks = schedule.rack_actions();
    signs.into_iter().map(|sign| mark(frame, sign, &of_racks)).collect()
}

fn mark(frame: &Frame, sign: ActionSign, of_racks: &[(Range<usize>, Vec<&Rack>)]) -> Mark {
    // A storm of actions needs no endless list.
    const LINES_MAX: usize = 20;
    let (names, words) = (frame.names, frame.words);
    let mut events: Vec<Event> = Vec::new();
    for (time, index) in &sign.actions {
        let action = &names.schedule.actions[*index as usize].action;
        let same = events.last_mut().filter(|event| event.time == *time);
        // The controllers of a rack that fails belong to its brokers.
        let index = *index as usize;
        let in_rack = of_racks.iter().any(|(all, _)| all.start < index && index < all.end);
        let other = |first| action.node().filter(|_| in_rack).or(names.same_on(first, action));
        match same.and_then(|event| Some((other(event.action)?, event))) {
            Some((node, event)) => event.more.push(node),
            None => events.push(Event { time: *time, action, more: Vec::new() }),
        }
    }
    let said = |event: &Event| match (event.action, names.action(event.action, &event.more)) {
        // Logs don't say why a process wrote nothing.
        (Action::Pause(_), [_, name]) if frame.observed.is_some() => {
            [words.falls_silent(&name), name]
        }
        (_, said) => said,
    };
    let line = |event: &Event| {
        let [what, _] = said(event);
        words.happens_at(&frame.time_text(event.time), &what)
    };
    let note = events.iter().take(LINES_MAX).map(line).collect::<Vec<_>>().join("\n");
    let gravest = events.iter().min_by_key(|event| look(event.action).0);
    let [long, short] = gravest.map_or_else(Default::default, said);
    let count = sign.actions.len();
    let others = count - gravest.map_or(0, |event| 1 + event.more.len());
    let long = match others {
        0 => long,
        _ => words.and_more(&long, &others.to_string()),
    };
    let short = if count == 1 { short } else { format!("×{count}") };
    Mark { labels: [long, short], note, sign }
}

/// Whether an action ends a failure.
pub fn is_recovery(action: &Action) -> bool {
    action.kind() == ActionKind::Recovery
}

fn look(action: &Action) -> (Tone, Glyph) {
    use ActionTarget::{AllLinks, Connections, Link};
    match action.kind() {
        ActionKind::Crash => (Tone::Death, Glyph::Cross),
        ActionKind::Pause => (Tone::Fault, Glyph::Pause),
        ActionKind::Cut => (Tone::Fault, Glyph::Cut),
        ActionKind::Slowdown => (Tone::Fault, Glyph::Wave),
        ActionKind::DiskFull => (Tone::Death, Glyph::Ring),
        ActionKind::DataLoss => match action {
            Action::FailLogDir { .. } => (Tone::Death, Glyph::Ring),
            _ => (Tone::Fault, Glyph::Ring),
        },
        ActionKind::Stop | ActionKind::Restart => (Tone::Order, Glyph::Square),
        ActionKind::Recovery => match action.target() {
            Link(_) | Connections(_) | AllLinks => (Tone::Mend, Glyph::Link),
            _ if action.loses_log_dir() || matches!(action, Action::FreeDisk { .. }) => {
                (Tone::Mend, Glyph::Ring)
            }
            _ => (Tone::Mend, Glyph::Play),
        },
        ActionKind::Admin => match action {
            Action::ElectLeaders { .. } => (Tone::Order, Glyph::Star),
            _ => (Tone::Order, Glyph::Diamond),
        },
        ActionKind::Workload => (Tone::Client, Glyph::Up),
    }
}

/// A place for each mark's label, beside its sign or above it, without overlaps; the longest of its
/// texts that fits, or none. The gravest marks choose first.
fn place(frame: &Frame, marks: &[Mark]) -> Vec<Option<Label>> {
    let mut occupied = Occupied::default();
    for mark in marks {
        occupied.take(Rect { x: mark.sign.x - 5.0, y: -10.0, width: 10.0, height: 10.0 });
    }
    let right = frame.picture.width - 2.0;
    let mut order: Vec<usize> = (0..marks.len()).collect();
    order::sort_by_key(&mut order, |i| marks[*i].sign.tone);
    let mut labels: Vec<Option<Label>> = marks.iter().map(|_| None).collect();
    for i in order {
        let mark = &marks[i];
        labels[i] = mark.labels.iter().find_map(|text| {
            let chosen = occupied.place(&places(mark, text, right))?;
            Some(Label { x: chosen.x, row: (-chosen.y / ROW) as usize - 1, text: text.clone() })
        });
    }
    labels
}

/// Where the label of a mark could go, the best first; heights count from the panel's foot.
fn places(mark: &Mark, text: &str, right: f64) -> Vec<Rect> {
    let class = label_class(mark.sign.tone);
    let (x, width) = (mark.sign.x, text_width(text, class.text_size(), class.is_bold()));
    let mut places = Vec::new();
    for row in 0..ROWS_MAX {
        let y = -ROW * (row + 1) as f64;
        // In the lowest row beside the sign; above it also centred over it.
        let starts = match row {
            0 => vec![x + 7.0, x - 7.0 - width],
            _ => vec![x - 4.0, x - width / 2.0, x + 4.0 - width],
        };
        let inside = starts.into_iter().filter(|start| *start >= 2.0 && start + width <= right);
        places.extend(inside.map(|x| Rect { x, y, width: width + 6.0, height: ROW }));
    }
    places
}
