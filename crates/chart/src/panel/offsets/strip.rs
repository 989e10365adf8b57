//! The strip of what is not yet committed. It has a scale of its own, so that ten records are seen
//! beside a million.

use super::lines::leaders;
use crate::columns::step_points;
use crate::frame::Frame;
use crate::look::text::text_width;
use crate::scale::{ValueScale, nice_step};
use crate::scene::{Anchor, Class, Rect, Shape};
use crate::words::listed;
use highwater_sim::PartitionHistory;
use highwater_words::count as thousands;

/// A peak that is narrower than this many pixels doesn't set the scale: it is cut off.
const BRIEF: usize = 6;
/// Least height of anything that is not nothing.
const LEAST: f64 = 1.5;

/// Up to so many records on their way are no backlog.
const FEW: i64 = 5;
/// Nor are those that are written within so many microseconds.
const MOMENT: i64 = 50_000;

/// Whether the window has more than a few uncommitted records for more than a moment, or any while
/// a client has an outage. Otherwise the strip is left out.
pub(super) fn has_backlog(frame: &mut Frame, partition: &PartitionHistory, rect: Rect) -> bool {
    let (axis, window) = (frame.picture.axis, (frame.picture.axis.from, frame.end));
    let is_troubled = frame.partition_account().is_some_and(|own| !own.no_writes.is_empty());
    let (series, pyramid) = frame.cache.uncommitted(partition, frame.names.history.now);
    let usual = lasting(&peaks(&step_points(series, pyramid, &axis, &PLAIN, window)), rect);
    let committed = |time| partition.high_watermark.at(time).unwrap_or(0);
    let length = window.1.since(window.0).0.max(1) as i64;
    let under_way = (committed(window.1) - committed(window.0)) * MOMENT / length;
    usual > if is_troubled { 1 } else { FEW.max(under_way) }
}

/// With this scale, the points have the values themselves.
const PLAIN: ValueScale = ValueScale { low: 0.0, high: 1.0, bottom: 0.0, top: 1.0 };

pub(super) fn draw(frame: &mut Frame, partition: &PartitionHistory, rect: Rect) {
    let (axis, words, leaders) = (frame.picture.axis, frame.words, leaders(frame, partition));
    let (series, pyramid) = frame.cache.uncommitted(partition, frame.names.history.now);
    let outline = |span| peaks(&step_points(series, pyramid, &axis, &PLAIN, span));
    let window = (axis.from, frame.end);
    let peak = pyramid.extent(series, window).map_or(0, |(_, high)| high);
    let usual = lasting(&outline(window), rect);
    let high = if peak <= 2 * usual { peak } else { nice_step((usual + usual / 4) as u64) as i64 };
    let high = high.max(FEW);
    let outlines: Vec<_> = leaders.iter().map(|(span, of)| (of.broker, outline(*span))).collect();
    let (top, bottom) = (rect.y + if rect.height < 36.0 { 1.0 } else { 15.0 }, rect.bottom());
    let scale = ValueScale { low: 0.0, high: high as f64, bottom, top };
    frame.picture.push(Class::Strip, Shape::Rect(rect));
    for (broker, mut outline) in outlines {
        let Some((first, last)) = outline.first().zip(outline.last()) else { continue };
        let corners = [(last.0, 0.0), (first.0, 0.0)];
        outline.extend(corners);
        for (_, y) in &mut outline {
            *y = if *y > 0.0 { scale.y_at(*y).clamp(rect.y, bottom - LEAST) } else { bottom };
        }
        let note = Some(words.uncommitted.to_string());
        frame.of_broker(Class::Uncommitted, broker, Shape::Area(outline), note);
    }
    let name =
        if frame.has_groups() { words.records_not_committed } else { words.not_yet_committed };
    let mut name = name.to_string();
    if rect.height >= 36.0 && peak > 0 {
        frame.picture.push(Class::Grid, Shape::Line(vec![(rect.x, top), (rect.right(), top)]));
        // In the gutter, it would continue the scale of the offsets.
        frame.text(Class::Caption, rect.x + 3.0, top - 4.0, Anchor::Start, thousands(high));
    }
    let with_peak = listed(words, &name, words.up_to(&thousands(peak)));
    if (1..=high).contains(&peak) && text_width(&with_peak, 11.0, false) + 60.0 <= rect.width {
        name = with_peak;
    }
    frame.text(Class::Caption, rect.right() - 3.0, rect.y + 11.0, Anchor::End, name);
}

/// The upper edge of a step line: a dip that is too narrow to be seen is left out.
fn peaks(points: &[(f64, f64)]) -> Vec<(f64, f64)> {
    const NARROW: f64 = 2.0;
    let mut edge: Vec<(f64, f64)> = Vec::new();
    let mut rest = points;
    while let Some((left, _)) = rest.first() {
        let (near, later) = rest.split_at(rest.partition_point(|point| point.0 < left + NARROW));
        let high = near.iter().fold(0.0, |high, point| point.1.max(high));
        let right = later.first().map_or(near[near.len() - 1].0, |next| next.0);
        // The last value holds until the next point.
        let (last, drop) = (near[near.len() - 1].1, right.min(left + NARROW));
        edge.extend([(*left, high), (drop, high)]);
        if right > drop + NARROW {
            edge.extend([(drop, last), (right, last)]);
        }
        rest = later;
    }
    edge
}

/// The highest value that an edge keeps for more than a moment; at least 1.
fn lasting(edge: &[(f64, f64)], rect: Rect) -> i64 {
    let mut columns = vec![0; rect.width as usize + 1];
    let column = |x: f64| ((x - rect.x) as usize).min(rect.width as usize);
    for piece in edge.windows(2) {
        for value in &mut columns[column(piece[0].0)..=column(piece[1].0)] {
            *value = (piece[0].1 as i64).max(*value);
        }
    }
    let kept = columns.windows(BRIEF).filter_map(|near| near.iter().min());
    kept.fold(1, |most, value| most.max(*value))
}
