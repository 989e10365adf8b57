//! The row of faults: a tick for each, with its name after it, or else before it.

use super::fitting;
use crate::charts::content::faults::{self, Fault};
use crate::charts::overlay::FaultName;
use crate::frame::Frame;
use crate::look::LANE_TIGHT;
use crate::shapes::{Anchor, Class, Rect, Shape};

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
    // A figure has no story beside it, so a fault's name matters more than a repair's tick.
    if frame.parts.is_some() {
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
    let ticks = Vec::from_iter(all.iter().map(|it| axis.x_of(it.actions[0].0)));
    let room_after =
        |i: usize| ticks.get(i + 1).map_or(limit, |next| next - HALF) - ticks[i] - INDENT;
    let is_cramped = |(i, own): (usize, &Fault)| {
        own.is_harmful && fitting(&own.texts, Class::FaultLabel, room_after(i)).is_none()
    };
    let cramped = Vec::from_iter(all.iter().enumerate().map(is_cramped));
    let (mut free, mut last_verb) = (0.0, String::new());
    for (i, Fault { actions, is_harmful, texts, verb, target, note }) in all.into_iter().enumerate()
    {
        let (line, class) = match is_harmful {
            true => (Class::FaultLine, Class::FaultLabel),
            false => (Class::ActionLine, Class::ActionLabel),
        };
        // After "crash 1", "2" says more than "crash".
        let (x, short) = (ticks[i], [if verb == last_verb { target } else { verb.clone() }]);
        frame.noted(line, Shape::Line(vec![(x, row.y + 1.0), (x, row.bottom())]), note.clone());
        let after = (Anchor::Start, room_after(i));
        // Further from the name before it than from its own tick.
        let before = (Anchor::End, x - free - 2.5 * INDENT);
        // A fault with no room after its tick needs that before it.
        let [one, other] =
            if cramped.get(i + 1) == Some(&true) { [before, after] } else { [after, before] };
        let places = [(&texts[..], one), (&texts, other), (&short, one), (&short, other)];
        let name = places.into_iter().find_map(|(texts, (anchor, room))| {
            Some((fitting(texts, class, room)?.clone(), anchor))
        });
        last_verb = if name.is_some() { verb } else { String::new() };
        let (mut left, mut right) = (x - HALF, x + HALF);
        if let Some((text, anchor)) = name {
            let (side, edge) =
                if anchor == Anchor::Start { (1.0, &mut right) } else { (-1.0, &mut left) };
            *edge = x + side * (INDENT + class.width_of(&text));
            frame.noted(
                class,
                Shape::Text { x: x + side * INDENT, y: row.y + 12.0, anchor, text },
                note,
            );
        }
        let rect = Rect::from_edges(left, row.y, right, row.bottom());
        frame.overlay.faults.push(FaultName { rect, text: texts[0].clone(), actions });
        free = right;
    }
}
