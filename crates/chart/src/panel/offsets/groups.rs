//! What consumer groups and retention add to the offsets chart: committed offsets, positions, the
//! lag of the first group, and the log start offset.

use super::Plot;
use super::ends::{End, Of};
use super::lines::{Keyed, committed};
use crate::frame::Frame;
use crate::panel::groups::{Shown, shown};
use crate::program::commits;
use crate::pyramid::SeriesKey;
use crate::scene::{Class, Shape};
use highwater_protocol::Time;
use highwater_sim::PartitionHistory;
use highwater_sim::history::Interval;

fn offset(own: Shown<'_>) -> Keyed<'_> {
    (SeriesKey::GroupOffset(own.index, own.partition.partition), &own.partition.committed)
}

fn position(own: Shown<'_>) -> Keyed<'_> {
    (SeriesKey::GroupPosition(own.index, own.partition.partition), &own.partition.position)
}

fn log_start<'a>(frame: &Frame<'a>, of: &PartitionHistory) -> Option<Keyed<'a>> {
    Some((SeriesKey::LogStart(of.partition), frame.names.history.log_start(of.partition)?))
}

/// The committed offsets of a real program's first groups, each with the group's index.
fn of_program<'a>(frame: &Frame<'a>, of: &PartitionHistory) -> Vec<(usize, Keyed<'a>)> {
    let first = commits(frame.names.history, of.partition).into_iter().take(4);
    first.map(|(group, own)| (group, (SeriesKey::GroupOffset(group, of.partition), own))).collect()
}

/// All series that are drawn here, except a program's: it can commit any number.
pub(super) fn series<'a>(frame: &Frame<'a>, of: &PartitionHistory) -> Vec<Keyed<'a>> {
    let groups = shown(frame).into_iter().flat_map(|own| [offset(own), position(own)]);
    groups.chain(log_start(frame, of)).collect()
}

impl Plot<'_, '_> {
    /// Greys out the records that retention has deleted.
    pub(super) fn draw_log_start(&mut self) -> Option<End> {
        let keyed = log_start(self.frame, self.partition)?;
        let (words, bottom) = (self.frame.words, self.room.rect.bottom());
        let mut points = self.points(keyed, (self.frame.picture.axis.from, self.frame.end), 0.0);
        let (first, point, line) = (*points.first()?, *points.last()?, points.clone());
        if first.0 > self.room.rect.x {
            points.insert(0, (first.0, bottom));
        }
        let area = [&points[..], &[(point.0, bottom), (first.0, bottom)]].concat();
        self.frame.noted(Class::Deleted, Shape::Area(area), words.deleted.to_string());
        self.line_within_scale(Class::LogStart, None, points, words.log_start);
        Some(End { line, of: Of::LogStart, value: keyed.1.at(self.frame.end) })
    }

    /// The parts of the window in which a group has a committed offset.
    fn spans_with_offset(&mut self, own: Shown) -> Vec<Interval> {
        let (from, to) = (self.frame.picture.axis.from, self.frame.end);
        let (key, series) = offset(own);
        let extent = self.frame.cache.pyramid(key, series).extent(series, (from, to));
        let Some((least, _)) = extent else { return Vec::new() };
        let (first, end) = (series.count_until(from).saturating_sub(1), series.count_until(to));
        // Only a group that has lost its offset needs a look at every commit.
        let points = series.range(first..if least < 0 { end } else { first + 1 });
        let (mut spans, mut since) = (Vec::new(), None);
        for (time, value) in points {
            match since {
                None if value >= 0 => since = Some(time.max(from)),
                Some(start) if value < 0 => {
                    spans.push((start, Time(time.0 - 1)));
                    since = None;
                }
                _ => {}
            }
        }
        spans.extend(since.map(|start| (start, to)));
        spans
    }

    /// Fills the space between the first group's committed offset and the high watermark. The lags
    /// of further groups would lie on top of it.
    pub(super) fn draw_lag(&mut self) {
        let Some(own) = shown(self.frame).first().copied() else { return };
        for span in self.spans_with_offset(own) {
            let mut area = self.points(offset(own), span, 0.0);
            area.extend(self.points(committed(self.partition), span, 0.0).into_iter().rev());
            let note = self.frame.words.lag_of(self.frame.names.group(own.index));
            self.frame.noted(Class::Lag, Shape::Area(area), note);
        }
    }

    pub(super) fn draw_groups(&mut self) -> Vec<End> {
        let (words, now, mut ends) = (self.frame.words, self.frame.end, Vec::new());
        // The first group is drawn last, on top of the others, and is named first.
        for (rank, own) in shown(self.frame).into_iter().enumerate().rev() {
            let (group, name, is_first) = (own.index, self.frame.names.group(own.index), rank == 0);
            let classes = match is_first {
                true => (Class::GroupPosition, Class::GroupOffset),
                false => (Class::OtherGroupPosition, Class::OtherGroupOffset),
            };
            // Just below the high watermark's line, for a group that keeps up.
            let points = self.points(position(own), (self.frame.picture.axis.from, now), -2.5);
            let (of, value) = (Of::Position { group }, own.partition.position.at(now));
            ends.extend(is_first.then(|| End { line: points.clone(), of, value }));
            self.line_within_scale(classes.0, None, points, &words.position(&words.group(name)));
            for span in self.spans_with_offset(own) {
                let points = self.points(offset(own), span, -2.5);
                let (of, value) = (Of::Offset { group, is_first }, own.partition.committed_at(now));
                ends.extend((span.1 == now).then(|| End { line: points.clone(), of, value }));
                self.line_within_scale(classes.1, None, points, &words.group_offset(name));
            }
        }
        ends.reverse();
        for (group, keyed) in of_program(self.frame, self.partition) {
            let (name, is_first) = (self.frame.names.group(group), ends.is_empty());
            let class = if is_first { Class::GroupOffset } else { Class::OtherGroupOffset };
            let points = self.points(keyed, (self.frame.picture.axis.from, now), -2.5);
            let (of, value) = (Of::Offset { group, is_first }, keyed.1.at(now));
            ends.push(End { line: points.clone(), of, value });
            self.line_within_scale(class, None, points, &words.group_offset(name));
        }
        ends
    }
}
