//! The row of faults: a tick for each, with its name after it, or else before it.

use super::fitting;
use crate::charts::content::faults::{self, Fault};
use crate::charts::overlay::FaultName;
use crate::frame::Frame;
use crate::look::LANE_TIGHT;
use crate::shapes::{Anchor, Class, Rect, Shape};
use highwater_protocol::order;

pub(crate) const HEIGHT: f64 = LANE_TIGHT;
/// Half the width of a tick's place.
const HALF: f64 = 3.0;
/// From a tick to its name.
const INDENT: f64 = 5.0;

pub(super) fn draw(frame: &mut Frame, row: Rect) {
    draw_until(frame, row, frame.picture.width);
}

/// No name goes beyond `limit`.
pub(crate) fn draw_until(frame: &mut Frame, row: Rect, limit: f64) {
    let axis = frame.picture.axis;
    let mut all = faults::within(frame, axis.micros_per(2.0 * HALF));
    if frame.extras.is_presented {
        all.extend(faults::elections(frame));
        order::sort_by_key(&mut all, |own| own.actions[0].0);
    }
    // A figure has no story beside it, so a fault's name matters more than a repair's tick.
    if frame.parts.is_some() || frame.extras.is_presented {
        let (mut last, mut taken) = (f64::MIN, f64::MIN);
        all.retain(|own| {
            let x = axis.x_of(own.actions[0].0);
            let width = Class::FaultLabel.width_of(&own.texts[0]) + 2.5 * INDENT;
            if own.is_harmful && x - last < width {
                taken = x + width;
            }
            last = x;
            own.is_harmful || x >= taken
        });
    }
    let (all, rounds): (Vec<Fault>, Vec<Fault>) = all.into_iter().partition(|it| it.is_named);
    let ticks = Vec::from_iter(all.iter().map(|it| axis.x_of(it.actions[0].0)));
    let causes = name_causes(&all, &ticks, limit);
    let is_covered = |x: f64| causes.iter().flatten().any(|it| it.edges.0 < x && x < it.edges.1);
    // A name ends before the next tick, and before a cause's name.
    let room_after = |i: usize| {
        let later = causes[i + 1..].iter().flatten().map(|it| it.edges.0 - INDENT);
        later.fold(ticks.get(i + 1).map_or(limit, |next| next - HALF), f64::min) - ticks[i] - INDENT
    };
    let is_cramped = |(i, own): (usize, &Fault)| {
        own.is_harmful && fitting(&own.texts, Class::FaultLabel, room_after(i)).is_none()
    };
    let cramped = Vec::from_iter(all.iter().enumerate().map(is_cramped));
    let (mut free, mut last_verb) = (0.0_f64, String::new());
    for (i, fault) in all.into_iter().enumerate() {
        let (x, is_covered) = (ticks[i], is_covered(ticks[i]));
        // After "crash 1", "2" says more than "crash".
        let short = [if fault.verb == last_verb { &fault.target } else { &fault.verb }.clone()];
        let after = (Anchor::Start, room_after(i));
        // Further from the name before it than from its own tick.
        let before = (Anchor::End, x - free - 2.5 * INDENT);
        // A fault with no room after its tick needs that before it.
        let [one, other] =
            if cramped.get(i + 1) == Some(&true) { [before, after] } else { [after, before] };
        let places =
            [(&fault.texts[..], one), (&fault.texts, other), (&short, one), (&short, other)];
        let own = places.into_iter().filter(|_| !is_covered).find_map(|(texts, (anchor, room))| {
            Some(Name::new(fitting(texts, classes(&fault).1, room)?, x, anchor))
        });
        let name = causes[i].clone().or(own);
        last_verb = if name.is_some() { fault.verb.clone() } else { String::new() };
        free = free.max(name.as_ref().map_or(0.0, |name| name.edges.1)).max(x + HALF);
        // Below a cause's name, only the foot of a tick is left.
        let top = if is_covered { row.bottom() - 3.0 } else { row.y + 1.0 };
        draw_fault(frame, fault, name, (x, top), row);
    }
    // These pass below the names.
    for fault in rounds {
        let x = axis.x_of(fault.actions[0].0);
        draw_fault(frame, fault, None, (x, row.bottom() - 3.0), row);
    }
}

#[derive(Clone)]
struct Name {
    text: String,
    anchor: Anchor,
    /// From its tick to its far end, the left one first.
    edges: (f64, f64),
}

impl Name {
    fn new(text: &str, tick: f64, anchor: Anchor) -> Name {
        let width = INDENT + Class::FaultLabel.width_of(text);
        let edges =
            if anchor == Anchor::Start { (tick, tick + width) } else { (tick - width, tick) };
        Name { text: text.to_owned(), anchor, edges }
    }
}

/// The causes of the verdict's harm get their names first, if need be over the ticks of others.
fn name_causes(all: &[Fault], ticks: &[f64], limit: f64) -> Vec<Option<Name>> {
    let mut names: Vec<Option<Name>> = vec![None; all.len()];
    for (i, fault) in all.iter().enumerate().filter(|(_, fault)| fault.is_cause) {
        let covers = |name: &Name, other: usize| {
            other != i && name.edges.0 - HALF < ticks[other] && ticks[other] < name.edges.1 + HALF
        };
        let is_free = |name: &Name| {
            let (left, right) = name.edges;
            let mut named = names.iter().flatten();
            0.0 <= left
                && right <= limit
                && named.all(|it| right + INDENT < it.edges.0 || it.edges.1 + INDENT < left)
                && !(0..all.len()).any(|other| all[other].is_cause && covers(name, other))
        };
        let each = fault.texts.iter().flat_map(|text| {
            [Anchor::Start, Anchor::End].map(|anchor| Name::new(text, ticks[i], anchor))
        });
        let covered = |name: &Name| (0..all.len()).filter(|other| covers(name, *other)).count();
        names[i] = each.filter(is_free).min_by_key(covered);
    }
    names
}

/// Of its tick and of its name.
fn classes(fault: &Fault) -> (Class, Class) {
    match fault.is_harmful {
        true => (Class::FaultLine, Class::FaultLabel),
        false => (Class::ActionLine, Class::ActionLabel),
    }
}

fn draw_fault(
    frame: &mut Frame,
    fault: Fault,
    name: Option<Name>,
    (x, top): (f64, f64),
    row: Rect,
) {
    let (line, class) = classes(&fault);
    frame.noted(line, Shape::Line(vec![(x, top), (x, row.bottom())]), fault.note.clone());
    let (mut left, mut right) = (x - HALF, x + HALF);
    if let Some(Name { text, anchor, edges }) = name {
        (left, right) = (left.min(edges.0), right.max(edges.1));
        let x = if anchor == Anchor::Start { x + INDENT } else { x - INDENT };
        frame.noted(class, Shape::Text { x, y: row.y + 12.0, anchor, text }, fault.note);
    }
    let (rect, text) = (Rect::from_edges(left, row.y, right, row.bottom()), fault.texts[0].clone());
    frame.overlay.faults.push(FaultName { rect, text, actions: fault.actions });
}
