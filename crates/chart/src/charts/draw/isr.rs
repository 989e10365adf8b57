//! The row "ISR": its members, and above them a step plot of their number if there are no lanes.

use super::{baseline, titles};
use crate::charts::model::{Isr, Members, Texts, overlap, split};
use crate::frame::Frame;
use crate::look::LANE_TIGHT;
use crate::scale::ValueScale;
use crate::shapes::{Class, Rect, Shape};
use crate::words::says;
use highwater_protocol::NodeId;
use highwater_words::{ChartTexts, count};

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
            &[&isr.names[..], &split("ISR")].concat(),
            baseline(rect) - if isr.most.is_some() { 4.0 } else { 0.0 },
        );
    }
    if let Some(most) = isr.most {
        plot(
            frame,
            isr,
            ValueScale { low: 0.0, high: most as f64, bottom: row.y, top: rect.y + 2.0 },
        );
    }
    let (mut last_tick, mut last_short) = (f64::MIN, f64::MIN);
    for (span, index) in frame.thinned(&Vec::from_iter(isr.steps.iter().map(|it| it.0))) {
        let (own, words) = (frame.stretch(row, span, 1.0), frame.words);
        let mut within = isr.steps.iter().filter(|it| overlap(it.0, span)).flat_map(|it| &it.1);
        let (class, texts) = match index.map(|index| &isr.steps[index].1) {
            Some(Some(members)) => named(words, members),
            Some(None) => (Class::Caption, split(words.unknown)),
            None if within.any(|it| named(words, it).0 == Class::BelowMinLabel) => {
                (Class::BelowMinLabel, split(words.often_short))
            }
            None => (Class::IsrLabel, split(words.many_changes)),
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

fn named(words: &ChartTexts, members: &Members) -> (Class, Texts) {
    let list =
        format!("[{}]", Vec::from_iter(members.brokers.iter().map(NodeId::to_string)).join(","));
    let size = members.brokers.len();
    let troubles = match members.minimum.filter(|minimum| (size as i64) < *minimum) {
        _ if !members.has_leader => split(words.no_leader),
        Some(minimum) => split(&words.below_minimum(&count(minimum))),
        None => return (Class::IsrLabel, vec![list, words.brokers(&count(size))]),
    };
    let mut texts =
        Vec::from_iter(troubles.iter().filter(|_| size > 0).map(|it| format!("{list} {it}")));
    texts.extend(troubles.into_iter().filter(|_| !members.has_leader));
    texts.extend(if size > 0 {
        vec![list]
    } else {
        vec![words.desc_none.to_owned(), "×".to_owned()]
    });
    (Class::BelowMinLabel, texts)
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
        let y = (scale.y_of(minimum) + 4.0).max(scale.top + 8.0);
        frame.write_in_margin(Class::MinIsrLabel, &[frame.words.minimum(&count(minimum))], y);
    }
}
