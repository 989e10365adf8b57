//! Who leads each partition, for many partitions at once; and how many each broker leads.

use crate::columns::step_points;
use crate::frame::{Frame, MARGIN};
use crate::look::text::text_width;
use crate::pyramid::Pyramid;
use crate::scale::ValueScale;
use crate::scene::{Anchor, Class, Rect, Shape};
use crate::topics::ordinary;
use crate::words::says;
use highwater_protocol::{NodeId, Time, order};
use highwater_sim::{PartitionHistory, Series};
use std::collections::BTreeMap;

/// Most partitions that get a row.
const ROWS_MAX: usize = 60;
/// More brokers than this are named together where they lead equally many.
const LABELS_MAX: usize = 8;

pub(crate) fn heights(frame: &Frame) -> (f64, f64) {
    let rows = ordinary(frame.names.history).count().min(ROWS_MAX);
    let natural = if rows <= 12 { 15.0 } else { 12.0 };
    (rows as f64 * 11.0, rows as f64 * natural)
}

pub(crate) fn draw(frame: &mut Frame, index: usize) {
    let rect = frame.picture.panels[index].rect;
    let partitions: Vec<_> = ordinary(frame.names.history).collect();
    let hidden = partitions.len().saturating_sub(ROWS_MAX);
    let remark = match hidden {
        0 => frame.words.leaders_note.to_string(),
        n => frame.words.leaders_more(&n.to_string()),
    };
    frame.heading(rect, frame.words.leaders, &remark);
    let rows = partitions.len().clamp(1, ROWS_MAX);
    let height = rect.height / rows as f64;
    for (i, partition) in partitions.iter().take(ROWS_MAX).enumerate() {
        let y = rect.y + i as f64 * height;
        let row = Rect { y, height: height - 1.0, ..rect };
        frame.picture.panels[index].rows.push((partition.partition.0, row));
        let name = frame.row_name(partition);
        let room = rect.x - MARGIN - 8.0;
        let name = crate::look::text::shortened(&name, 11.0, false, room);
        frame.text(Class::TickLabel, rect.x - 8.0, row.y + height / 2.0 + 3.5, Anchor::End, name);
        draw_row(frame, row, partition);
    }
}

fn draw_row(frame: &mut Frame, row: Rect, partition: &PartitionHistory) {
    let name = frame.names.partition(partition.partition);
    for (from, to, leader, preferred) in leaderships(partition, frame.picture.axis.from, frame.end)
    {
        let (classes, texts) = match leader {
            Some(id) if preferred => {
                ((Class::HeatPreferred, Class::OnPreferred), vec![id.to_string()])
            }
            Some(id) => ((Class::HeatOther, Class::OnOther), vec![id.to_string()]),
            None => {
                let texts = vec![frame.words.no_leader.to_string()];
                ((Class::HeatNone, Class::OnNone), texts)
            }
        };
        draw_stretch(frame, row, (from, to), leader, classes, texts, &name);
    }
}

/// Draws a stretch with one leader, or none: a band, and on it the first of `texts` that fits.
pub(super) fn draw_stretch(
    frame: &mut Frame,
    row: Rect,
    (from, to): (Time, Time),
    leader: Option<NodeId>,
    (class, on): (Class, Class),
    texts: Vec<String>,
    name: &str,
) {
    let axis = frame.picture.axis;
    let (x0, x1) = (axis.x_clamped(from), axis.x_clamped(to));
    let rect = Rect::from_edges(x0, row.y, (x1 - 0.5).max(x0 + 0.8), row.bottom());
    let note = frame.during(says(frame.words, name, &texts[0]), from, to);
    frame.of_broker(class, leader, Shape::Rect(rect), Some(note));
    let last = texts.len() - 1;
    let fits = |(i, text): &(usize, String)| {
        let margins = if *i == last { 5.0 } else { 6.0 };
        text_width(text, on.text_size(), on.is_bold()) + margins <= rect.width
    };
    if let Some((_, text)) = texts.into_iter().enumerate().find(fits) {
        let (x, y) =
            (rect.x + 4.0, row.y + row.height / 2.0 + if on.text_size() > 9.0 { 4.0 } else { 3.2 });
        let shape = Shape::Text { x, y, anchor: Anchor::Start, text };
        frame.of_broker(on, leader, shape, None);
    }
}

/// Who led a partition when, and whether it was the preferred replica.
fn leaderships(
    partition: &PartitionHistory,
    from: Time,
    end: Time,
) -> Vec<(Time, Time, Option<NodeId>, bool)> {
    let mut found: Vec<(Time, Time, Option<NodeId>, bool)> = Vec::new();
    for (time, _, change) in partition.changes.iter().filter(|c| c.0 < end) {
        let leader = change.registration.leader;
        let preferred = leader.is_some() && leader == change.registration.replicas.first().copied();
        match found.last_mut() {
            Some(last) if (last.2, last.3) == (leader, preferred) => continue,
            Some(last) => last.1 = *time,
            None => {}
        }
        found.push((*time, end, leader, preferred));
    }
    found.retain(|leadership| leadership.1 > from && leadership.0 < leadership.1);
    found
}

fn counts(partitions: &[&PartitionHistory], brokers: &[NodeId]) -> BTreeMap<NodeId, Series> {
    let mut changes: Vec<(Time, usize, Option<NodeId>)> = Vec::new();
    for (index, partition) in partitions.iter().enumerate() {
        let leaders = partition.changes.iter().map(|c| (c.0, index, c.2.registration.leader));
        changes.extend(leaders);
    }
    order::sort_by_key(&mut changes, |change| (change.0, change.1));
    let mut leaders: Vec<Option<NodeId>> = vec![None; partitions.len()];
    let Some((start, ..)) = changes.first() else { return BTreeMap::new() };
    let none: Series = [(*start, 0)].into_iter().collect();
    let mut counts: BTreeMap<NodeId, Series> = BTreeMap::new();
    counts.extend(brokers.iter().map(|broker| (*broker, none.clone())));
    for (time, index, leader) in changes {
        let before = std::mem::replace(&mut leaders[index], leader);
        for (broker, change) in [(before, -1), (leader, 1)] {
            let own = broker.filter(|_| before != leader).and_then(|b| counts.get_mut(&b));
            if let Some(count) = own {
                count.push(time, count.last().unwrap_or(0) + change);
            }
        }
    }
    counts
}

pub(crate) const COUNT_HEIGHTS: (f64, f64) = (44.0, 64.0);

pub(crate) fn draw_count(frame: &mut Frame, index: usize) {
    let rect = frame.picture.panels[index].rect;
    let heading_end = frame.heading(rect, frame.words.leader_count, "");
    let history = frame.names.history;
    let brokers: Vec<NodeId> = history.brokers.iter().map(|b| b.broker).collect();
    let counts = counts(&ordinary(history).collect::<Vec<_>>(), &brokers);
    let most = counts.values().flat_map(Series::iter).map(|point| point.1).max().unwrap_or(1);
    let scale = ValueScale {
        low: 0.0,
        high: most.max(1) as f64,
        bottom: rect.bottom() - 1.0,
        top: rect.y + 4.0,
    };
    frame.value_axis(index, scale, 22.0);
    let (axis, end) = (frame.picture.axis, frame.end);
    let mut ends: Vec<End> = Vec::new();
    for (broker, series) in &counts {
        let pyramid = Pyramid::new(series);
        let points = step_points(series, &pyramid, &axis, &scale, (axis.from, end));
        ends.extend(series.at(end).map(|value| End { broker: *broker, value, brokers: 1 }));
        let note = Some(frame.words.broker(&broker.to_string()));
        frame.of_broker(Class::LeaderCount, *broker, Shape::Line(points), note);
    }
    if ends.len() > LABELS_MAX && !frame.extras.has_clock {
        together(&mut ends);
    }
    write_ends(frame, rect, &ends, heading_end);
}

/// Where the line of a broker, or of several that end alike, ends.
struct End {
    broker: NodeId,
    value: i64,
    brokers: usize,
}

/// Puts ends of the same value together; the rarest values keep their labels where there are many.
fn together(ends: &mut Vec<End>) {
    order::sort_by_key(ends, |end| (end.value, end.broker));
    ends.dedup_by(|next, kept| {
        let same = next.value == kept.value;
        kept.brokers += usize::from(same);
        same
    });
    order::sort_by_key(ends, |end| (end.brokers, end.broker));
    ends.truncate(LABELS_MAX);
}

/// Names the lines with their last values beside the heading, as far as there is room.
fn write_ends(frame: &mut Frame, rect: Rect, ends: &[End], left: f64) {
    let named = ends.iter().map(|end| {
        let name = match end.brokers {
            1 => frame.broker_name(end.broker),
            count if frame.compact => format!("×{count}"),
            count => frame.words.brokers(&count.to_string()),
        };
        let text = if frame.extras.has_clock { name } else { says(frame.words, name, end.value) };
        (text, (end.brokers == 1).then_some(end.broker))
    });
    let named: Vec<(String, Option<NodeId>)> = named.collect();
    let width = |text: &str| text_width(text, 11.0, false) + 10.0;
    let mut x = left.max(rect.right() - named.iter().map(|(text, _)| width(text)).sum::<f64>());
    for (text, broker) in named {
        x += width(&text);
        if x <= rect.right() + 1.0 {
            let text = Shape::Text { x, y: rect.y - 6.0, anchor: Anchor::End, text };
            frame.of_broker(Class::EndName, broker, text, None);
        }
    }
}
