//! An earlier run, as faint lines on the axes of the one that is shown.

use crate::columns::step_points;
use crate::frame::Frame;
use crate::look::text::text_width;
use crate::names::Names;
use crate::place::{LINE, Room};
use crate::pyramid::Pyramid;
use crate::scale::ValueScale;
use crate::scene::{Anchor, Class, Glyph, Rect, Shape};
use highwater_protocol::Time;
use highwater_sim::{Ledger, PartitionHistory, Run, Series};
use highwater_words::count;

#[derive(Clone, Copy)]
pub struct Ghost<'a> {
    pub run: &'a Run,
    pub ledger: &'a Ledger,
    /// From when on the two runs differ.
    pub parting: Option<Time>,
}

impl<'a> Frame<'a> {
    /// The earlier run's partition with the name of the one that is shown.
    pub fn ghost_partition(&self) -> Option<&'a PartitionHistory> {
        let (run, name) = (self.extras.ghost?.run, self.names.partition(self.partition?.partition));
        let names = Names { history: run.history(), schedule: run.schedule(), words: self.words };
        let index = self.partition?.index;
        let mut all = run.history().partitions.iter().filter(|it| it.index == index);
        all.find(|it| names.partition(it.partition) == name)
    }

    /// The part of the window that the earlier run has.
    pub fn ghost_span(&self) -> (Time, Time) {
        let end = self.extras.ghost.map_or(self.end, |ghost| ghost.run.now());
        (self.picture.axis.from, end.min(self.picture.axis.to))
    }

    /// Draws a series of the earlier run, and the line at which the runs part. Returns its points.
    pub fn draw_ghost(
        &mut self,
        series: &Series,
        scale: &ValueScale,
        room: &mut Room,
    ) -> Vec<(f64, f64)> {
        let (axis, t) = (self.picture.axis, highwater_words::diff(self.options.language));
        let rect = room.rect;
        let mut points =
            step_points(series, &Pyramid::new(series), &axis, scale, self.ghost_span());
        points.iter_mut().for_each(|point| point.1 = point.1.clamp(rect.y, rect.bottom()));
        room.avoid(&points);
        self.noted(Class::Ghost, Shape::Line(points.clone()), t.ghost_note.to_owned());
        if let Some(time) = self.parting() {
            let (x, note) = (axis.x_of(time), t.parts(&self.time_text(time)));
            self.noted(Class::Parting, Shape::Line(vec![(x, rect.y), (x, rect.bottom())]), note);
        }
        points
    }

    fn parting(&self) -> Option<Time> {
        let axis = self.picture.axis;
        self.extras.ghost?.parting.filter(|time| (axis.from..=axis.to).contains(time))
    }

    /// Names the earlier run's loss and its `line`, where there is room.
    pub fn name_ghost(&mut self, line: &[(f64, f64)], room: &mut Room) {
        let (axis, t) = (self.picture.axis, highwater_words::diff(self.options.language));
        let height_at = |x: f64| line.iter().take_while(|it| it.0 <= x).last().map(|it| it.1);
        let lost = self.ghost_loss().filter(|(time, _)| (axis.from..=axis.to).contains(time));
        if let Some((time, records)) = lost
            && let Some(y) = height_at(axis.x_of(time))
        {
            let (x, text) = (axis.x_of(time), t.ghost_lost(&count(records)));
            self.noted(Class::GhostLoss, Shape::Glyph(Glyph::Cross, x, y), text.clone());
            self.write_near((x, y), &text, room);
        }
        if let Some(end) = line.last() {
            self.write_near(*end, t.ghost, room);
        }
    }

    /// When the first record was produced that the earlier run lost here, and how many it lost.
    fn ghost_loss(&self) -> Option<(Time, u64)> {
        let (ghost, partition) = (self.extras.ghost?, self.ghost_partition()?.partition);
        let all = ghost.ledger.producers.iter().flat_map(|own| &own.runs);
        let lost = all.filter(|it| it.is_lost() && it.partition == Some(partition));
        lost.map(|it| (it.produced.0, it.count)).reduce(|a, b| (a.0.min(b.0), a.1 + b.1))
    }

    fn write_near(&mut self, (x, y): (f64, f64), text: &str, room: &mut Room) {
        let width = text_width(text, 11.0, false);
        let tops = [y - LINE - 4.0, y + 4.0, y - 2.0 * LINE - 4.0, y + LINE + 4.0];
        let at = |y| [x - width - 6.0, x + 6.0].map(|x| Rect { x, y, width, height: LINE });
        if let Some(place) = tops.map(at).as_flattened().iter().find_map(|it| room.slide(*it, 0.0))
        {
            self.text(Class::GhostLabel, place.x, place.y + 10.5, Anchor::Start, text);
        }
    }
}
