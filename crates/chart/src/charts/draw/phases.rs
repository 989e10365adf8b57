//! The labels of an outage's phases: the story's number, the length, and what was in the way.

use super::labels::Labels;
use crate::charts::model::Phase;
use crate::frame::Frame;
use crate::look::LINE;
use crate::shapes::{Anchor, Class, Glyph, Rect, Shape};
use highwater_explain::message::figures::rough_duration;

const BADGE: f64 = 19.0;
/// From one place that a label tries to the next below it.
const STEP: usize = 6;

/// A line of a label. It begins with the number if its flag is set.
type Line<'t> = (bool, Class, &'t str);

/// A phase that is all of its labelled gap doesn't repeat the length.
pub(super) fn label(frame: &mut Frame, labels: &mut Labels, phase: &Phase, has_length: bool) {
    let own = frame.stretch(labels.plot, phase.span, 0.0);
    let has_number = phase.number.is_some();
    let length =
        if has_length { rough_duration(phase.span.1.since(phase.span.0)) } else { String::new() };
    let (number, length) =
        ((has_number, Class::WarningLabel, ""), (false, Class::WarningLabel, &*length));
    let both = (has_number, length.1, length.2);
    let mut forms = Vec::new();
    for reason in phase.reason.iter() {
        let reason = (false, Class::WaitingLabel, &**reason);
        forms.extend([vec![number, length, reason], vec![both, reason]]);
    }
    forms.extend(phase.reason.iter().map(|it| vec![(has_number, Class::WaitingLabel, &**it)]));
    forms.extend([vec![both], vec![number, length], vec![number]]);
    for mut lines in forms {
        lines.retain(|(has_number, _, text)| *has_number || !text.is_empty());
        let (width, height) =
            (lines.iter().map(width).fold(0.0, f64::max), lines.len() as f64 * LINE + 2.0);
        // A number alone may be wider than its phase.
        let is_number = matches!(lines[..], [(true, _, "")]);
        if lines.is_empty() || width + 2.0 > own.width && !(is_number && own.width > 3.0) {
            continue;
        }
        let x = (own.x + (own.width - width) / 2.0).round();
        let tops = (2..(own.height - height).max(0.0) as usize).step_by(STEP);
        let mut places = tops.map(|down| Rect { x, y: own.y + down as f64, width, height });
        if let Some(place) = places.find(|place| labels.is_free(place)) {
            return write(frame, labels, phase, &lines, place);
        }
    }
}

fn width((has_number, class, text): &Line) -> f64 {
    class.width_of(text) + if *has_number { BADGE } else { 0.0 }
}

fn write(frame: &mut Frame, labels: &mut Labels, phase: &Phase, lines: &[Line], place: Rect) {
    let mut y = place.y + 12.5;
    for line @ (has_number, class, text) in lines {
        let mut x = place.x + (place.width - width(line)) / 2.0;
        if let Some(number) = phase.number.filter(|_| *has_number) {
            let middle = x + if text.is_empty() { BADGE / 2.0 } else { 8.0 };
            frame.picture.push(Class::PhaseBadge, Shape::Glyph(Glyph::LargeDisk, middle, y - 4.3));
            frame.text(Class::PhaseNumber, middle, y, Anchor::Middle, number.to_string());
            x += BADGE;
        }
        if !text.is_empty() {
            frame.text(*class, x, y, Anchor::Start, *text);
        }
        y += LINE + if text.is_empty() { 2.0 } else { 0.0 };
    }
    labels.taken.push(place);
}
