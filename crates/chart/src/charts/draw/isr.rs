//! The row "ISR": its members, and above them a step plot of their number if there are no lanes.

use super::{baseline, fitting, titles};
use crate::charts::model::{Isr, overlap};
use crate::claims::{Members, OfLog};
use crate::frame::Frame;
use crate::look::{LANE, LANE_TIGHT};
use crate::scale::ValueScale;
use crate::shapes::{Anchor, Class, Rect, Shape};
use crate::terms::Term;
use crate::words::says;
use highwater_explain::message::figures::short_instant;
use highwater_sim::ledger::Interval;
use highwater_words::count;
use std::cmp::Reverse;

/// The page's button "+ Chart" lies over so much of the first title's row.
const ADD_CHART: f64 = 100.0;

pub(super) fn draw(frame: &mut Frame, isr: &Isr, rect: Rect, is_low: bool) {
    let row = Rect { y: rect.bottom() - LANE_TIGHT, height: LANE_TIGHT - 1.0, ..rect };
    let mut whole = rect;
    if let Some(lanes) = frame.picture.panel(crate::PanelKind::Replicas) {
        whole = Rect::from_edges(rect.x, lanes.rect.y, rect.right(), rect.bottom());
    }
    // Below the lanes, so that they keep their tooltips.
    frame.picture.push(Class::IsrPlot, Shape::Rect(whole));
    frame.picture.items[1..].rotate_right(1);
    if is_low && isr.most.is_some() {
        titles::draw_beside(frame, frame.words.isr_title, &isr.names, rect);
    } else {
        frame.write_in_gutter(
            Class::IsrLabel,
            &isr.names.clone().or("ISR"),
            baseline(rect) - if isr.most.is_some() { 4.0 } else { 0.0 },
        );
    }
    frame.overlay.terms.push((Term::Isr, Rect::from_edges(0.0, rect.y, rect.x, rect.bottom())));
    if let Some(most) = isr.most {
        plot(
            frame,
            isr,
            ValueScale { low: 0.0, high: most as f64, bottom: row.y, top: rect.y + 2.0 },
        );
    }
    members(frame, isr, row);
}

fn members(frame: &mut Frame, isr: &Isr, row: Rect) {
    let (mut last_tick, mut last_short) = (f64::MIN, f64::MIN);
    name_smallest(frame, isr, row);
    for (span, index) in frame.thinned(&Vec::from_iter(isr.steps.iter().map(|it| it.0))) {
        let (own, words) = (frame.stretch(row, span, 1.0), frame.words);
        let mut within = isr.steps.iter().filter(|it| overlap(it.0, span)).flat_map(|it| &it.1);
        let (class, texts) = match index.map(|index| &isr.steps[index].1) {
            Some(Some(members)) => {
                (label_class(members), isr.subject.claim(span, OfLog::Isr(members.clone())))
            }
            Some(None) => (Class::Caption, words.unknown.into()),
            None if within.any(Members::is_short) => {
                (Class::BelowMinLabel, words.often_short.into())
            }
            None => (Class::IsrLabel, words.many_changes.into()),
        };
        let note = frame.during(says(frame.words, "ISR", &texts[0]), span.0, span.1);
        if class == Class::BelowMinLabel && own.right() >= last_short + 1.0 {
            frame.noted(Class::BelowMin, Shape::Rect(own), note);
            last_short = own.right();
        } else if own.x >= last_tick + 2.0 {
            frame.noted(
                Class::Stem,
                Shape::Line(vec![(own.x + 0.5, own.y), (own.x + 0.5, own.bottom())]),
                note,
            );
            last_tick = own.x;
        }
        frame.write_on(class, &texts, own);
    }
}

/// Where the time of the smallest ISR is too short for its label, the margin says when that was.
/// Without a margin, the title's row does.
fn name_smallest(frame: &mut Frame, isr: &Isr, row: Rect) -> Option<()> {
    let known = || isr.steps.iter().filter_map(|(span, members)| Some((*span, members.as_ref()?)));
    let rank =
        |(span, own): &(Interval, &Members)| (own.brokers.len(), Reverse(span.1.since(span.0)));
    let (span, smallest) = known().min_by_key(rank)?;
    let (class, own) = (label_class(smallest), frame.stretch(row, span, 1.0));
    let usual = isr.subject.claim(span, OfLog::Isr(smallest.clone()));
    let is_named =
        fitting(&usual, class, own.width - 2.0).is_some_and(|text| text.starts_with('['));
    if is_named
        || smallest.brokers.is_empty() && own.width > 40.0
        || known().all(|it| it.1.brokers.len() == smallest.brokers.len())
    {
        return None;
    }
    let time = frame.wall_clock(span.0, 1_000_000).unwrap_or_else(|| short_instant(span.0));
    let texts = usual.reworded(&|text| frame.words.isr_at(text, &time));
    let mut room = frame.beside_title;
    if frame.extras.scrolls && room.y < LANE {
        room.width -= ADD_CHART;
    }
    if !frame.is_narrow() {
        frame.write_in_margin(class, &texts, baseline(row));
    } else if let Some(text) = fitting(&texts, class, room.width).filter(|_| isr.names.is_empty()) {
        frame.text(class, room.right(), room.bottom(), Anchor::End, text);
    }
    if !smallest.is_short() {
        frame.picture.push(Class::Mixed, Shape::Rect(own));
    }
    Some(())
}

fn label_class(members: &Members) -> Class {
    if members.is_short() { Class::BelowMinLabel } else { Class::IsrLabel }
}

fn plot(frame: &mut Frame, isr: &Isr, scale: ValueScale) {
    let axis = frame.picture.axis;
    frame.set_scale(scale);
    for known in isr.steps.split(|(_, members)| members.is_none()).filter(|it| !it.is_empty()) {
        let line = |value: fn(&Members) -> Option<i64>| {
            let each = known.iter().filter_map(|((from, to), members)| {
                let y = scale.y_of(value(members.as_ref()?)?);
                Some([(axis.x_of(*from), y), (axis.x_of(*to), y)])
            });
            Vec::from_iter(each.flatten())
        };
        let (sizes, minimums) = (line(|it| Some(it.brokers.len() as i64)), line(|it| it.minimum));
        frame.picture.fill_below(Class::IsrArea, &sizes, scale.bottom);
        frame.picture.push(Class::IsrLine, Shape::Line(sizes));
        if !minimums.is_empty() {
            frame.noted(Class::MinIsrLine, Shape::Line(minimums), frame.words.min_isr.to_owned());
        }
    }
    if let Some(minimum) = isr.steps.last().and_then(|it| it.1.as_ref()?.minimum) {
        let y = (scale.y_of(minimum) + 4.0).max(scale.top + 8.0).min(scale.bottom);
        frame.write_in_margin(Class::MinIsrLabel, &[frame.words.minimum(&count(minimum))], y);
    }
}
