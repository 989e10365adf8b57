//! The offsets of a real cluster: a ring for each log end that a line gives, and a cross for each
//! truncation. No line joins them.

use super::labels::Labels;
use super::plot::grid;
use crate::frame::Frame;
use crate::scale::ValueScale;
use crate::shapes::{Class, Glyph, Rect, Shape};
use highwater_sim::PartitionHistory;
use highwater_words::count;

pub(super) fn draw(frame: &mut Frame, partition: &PartitionHistory, rect: Rect, is_low: bool) {
    let (words, axis, replicas) = (frame.words, frame.picture.axis, partition.replicas.iter());
    let cuts = replicas
        .clone()
        .flat_map(|own| own.truncations.iter().map(|it| (it.0, it.1, own.broker, true)));
    let ends = replicas
        .flat_map(|own| own.log_end_offset.iter().map(|it| (it.0, it.1, own.broker, false)));
    let mut points = Vec::from_iter(
        cuts.clone().chain(ends).filter(|it| (axis.from..=frame.end).contains(&it.0)),
    );
    // A ring would hide the cross.
    points.retain(|it| it.3 || !cuts.clone().any(|cut| cut == (it.0, it.1, it.2, true)));
    let offsets = points.iter().map(|it| it.1);
    let Some((low, high)) = offsets.clone().min().zip(offsets.max()) else {
        return frame.write_on(Class::Caption, &[words.no_known_offsets.into()], rect);
    };
    let scale = ValueScale::around(low, high, rect.y + 8.0, rect.bottom() - 9.0);
    frame.set_scale(scale);
    let (below, mut named) = (frame.picture.items.len(), Vec::new());
    for (time, offset, broker, is_cut) in points {
        let (x, y, name) = (axis.x_of(time), scale.y_of(offset), frame.broker_name(broker));
        let (class, glyph, label, text) = match is_cut {
            true => (
                Class::FaultGlyph,
                Glyph::Cross,
                Class::FailedLabel,
                words.truncates_to(&name, &count(offset)),
            ),
            false => (
                Class::LeaderLogEnd,
                Glyph::Ring,
                Class::Caption,
                words.says(&name, &count(offset)),
            ),
        };
        let note = words.happens_at(&frame.time_text(time), &text);
        frame.of_broker(class, broker, Shape::Glyph(glyph, x, y), Some(note));
        named.push(((x, y), label, text));
    }
    let mut labels = Labels::new(rect);
    labels.of_points(frame, &named);
    if !is_low {
        let before = frame.picture.items.len();
        grid(frame, rect, scale, &labels.taken);
        frame.picture.items[below..].rotate_left(before - below);
    }
}
