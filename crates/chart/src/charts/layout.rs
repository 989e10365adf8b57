//! Where the rows of the charts go. Lanes and titles have fixed heights, and plots get the rest.

use super::content::{Content, Squeeze};
use super::draw::{self, faults, titles};
use super::model::{Isr, Lane, Plot, Row};
use super::overlay::Overlay;
use crate::frame::{AXIS_HEIGHT, Frame, MARGIN};
use crate::look::text::text_width;
use crate::look::{CHART_GAP, LANE, LANE_TIGHT, LINE, SMALL};
use crate::options::PanelKind;
use crate::shapes::{Chart, Class, Panel, Rect, Shape};
use highwater_words::count;
use std::mem::take;

/// Each step, and the height that a plot must get for it to be enough.
const STEPS: [(Squeeze, f64); 9] = [
    (Squeeze::None, 100.0),
    (Squeeze::Merged, 90.0),
    (Squeeze::Tight, 72.0),
    (Squeeze::NoExtras, 64.0),
    (Squeeze::NoBrokers, 64.0),
    (Squeeze::FewLanes, 56.0),
    (Squeeze::NoLanes, 44.0),
    (Squeeze::Low, 44.0),
    (Squeeze::Single, 32.0),
];
/// Narrower charts have no margin for the names of lines.
const MARGIN_FROM: f64 = 480.0;

impl Frame<'_> {
    pub(crate) fn lay_out(mut self) -> (Chart, Overlay) {
        let content = Content::new(&mut self);
        let (rows, squeeze, plot) = self.fit(&content);
        let is_low = squeeze >= Squeeze::Low;
        self.picture.axis.x0 = self.edge()
            + match is_low || squeeze == Squeeze::None {
                true => self.gutter(&rows, is_low),
                // What gives way depends on the window, and the axis must not.
                false => self.gutter(&content.rows(&self, Squeeze::None), false),
            };
        self.picture.axis.x1 = self.picture.width - self.right_margin(is_low);
        self.place(&rows, squeeze, plot, &content.plots);
        self.overlay.claims = self.labeler.take_claims();
        (self.picture, self.overlay)
    }

    /// Draws rows below each other, between the ends of the axis. `plot` is each plot's height.
    pub(super) fn place(&mut self, rows: &[Row], squeeze: Squeeze, plot: f64, plots: &[Plot]) {
        let (axis, mut y) = (self.picture.axis, self.edge() / 2.0);
        let mut placed = Vec::new();
        for (index, row) in rows.iter().enumerate() {
            let height = self.height_of(row, index, squeeze)
                + if matches!(row, Row::Plot(_)) { plot } else { 0.0 };
            placed.push((row, Rect::from_edges(axis.x0, y, axis.x1, y + height)));
            y += height;
        }
        let wanted = self.options.height_wanted.map_or(0.0, f64::from);
        let main_height = (y + AXIS_HEIGHT).max(wanted);
        let has_two_axes = self.extras.scrolls && !self.graphs.is_empty();
        let bottom = draw::graph::all(self, if has_two_axes { main_height } else { y }, plots);
        let graphs = (take(&mut self.picture.items), take(&mut self.picture.panels));
        self.picture.lay_ground((bottom + AXIS_HEIGHT).max(wanted));
        for y in has_two_axes.then_some(y).into_iter().chain([bottom]) {
            self.picture.push(Class::Axis, Shape::Line(vec![(axis.x0, y), (axis.x1, y)]));
            self.time_labels(y + 17.0);
        }
        for (row, rect) in placed {
            self.enter(row, rect);
            draw::row(self, row, rect, plots, squeeze >= Squeeze::Low);
        }
        self.picture.items.extend(graphs.0);
        self.picture.panels.extend(graphs.1);
        self.picture.description = self.description();
    }

    /// The space around the charts. A page has its own.
    pub(super) fn edge(&self) -> f64 {
        if self.extras.has_clock { 0.0 } else { MARGIN }
    }

    pub(super) fn is_narrow(&self) -> bool {
        self.picture.width < MARGIN_FROM
    }

    /// The rows that there is room for, and the height of each plot.
    fn fit<'c>(&self, content: &'c Content) -> (Vec<Row<'c>>, Squeeze, f64) {
        let mut found = (Vec::new(), Squeeze::None, 0.0);
        for (squeeze, least) in STEPS {
            let mut rows = content.rows(self, squeeze);
            if squeeze >= Squeeze::Low && rows.iter().any(|row| matches!(row, Row::Lane(_))) {
                break;
            }
            if self.is_narrow() && squeeze < Squeeze::Low {
                titles::take_line_names(self, &mut rows);
            }
            let plots = rows.iter().filter(|row| matches!(row, Row::Plot(_))).count() as f64;
            let Some(wanted) = self.options.height_wanted else {
                let is_small = plots > 1.0 || self.observed.is_some();
                return (rows, squeeze, if is_small { 130.0 } else { 200.0 });
            };
            let rest = f64::from(wanted) - self.fixed_height(&rows, squeeze);
            found = (rows, squeeze, (rest / plots.max(1.0)).max(least));
            if rest >= least * plots {
                break;
            }
        }
        let limit =
            self.options.height_wanted.filter(|_| self.extras.fits).map_or(f64::MAX, f64::from);
        while match found.0.last() {
            Some(Row::Lane(_)) => self.fixed_height(&found.0, found.1) > limit,
            last => matches!(last, Some(Row::Title(_))),
        } {
            found.0.pop();
        }
        found
    }

    /// The height of the charts without their plots.
    pub(super) fn fixed_height(&self, rows: &[Row], squeeze: Squeeze) -> f64 {
        let each = rows.iter().enumerate().map(|(i, row)| self.height_of(row, i, squeeze));
        self.edge() / 2.0 + each.sum::<f64>() + AXIS_HEIGHT
    }

    /// Without the share of a plot.
    fn height_of(&self, row: &Row, index: usize, squeeze: Squeeze) -> f64 {
        let (is_tight, is_low) = (squeeze >= Squeeze::Tight, squeeze >= Squeeze::Low);
        match row {
            Row::Title(_) if is_low && index > 3 => 6.0,
            Row::Title(_) if is_low => 0.0,
            Row::Title(_) if index == 0 => LANE,
            Row::Title(_) => LANE + if is_tight { 3.0 } else { CHART_GAP },
            Row::Faults => faults::HEIGHT,
            Row::Lane(_) if is_tight => LANE_TIGHT,
            Row::Lane(_) => LANE,
            Row::Isr(Isr { most: None, .. }) => LANE_TIGHT,
            Row::Isr(_) if is_low => LANE_TIGHT + 14.0,
            Row::Isr(_) => LANE_TIGHT + if is_tight { 17.0 } else { 26.0 },
            Row::LineNames(_) => LINE,
            Row::Plot(_) => 0.0,
        }
    }

    /// The width of what stands left of the time axis.
    fn gutter(&self, rows: &[Row], is_low: bool) -> f64 {
        let (least, most) =
            if self.is_narrow() { (22.0, 68.0) } else { (54.0, self.picture.width / 6.0) };
        let name = |names: &[String]| {
            let mut widths = names.iter().map(|name| text_width(name, SMALL, true));
            widths.find(|width| *width <= most).unwrap_or(0.0)
        };
        let widths = rows.iter().map(|row| match row {
            Row::Title(title) if is_low => titles::width_beside(title.text),
            // Which of these merge depends on the window, so their names adapt.
            Row::Lane(Lane { kind: PanelKind::Replicas | PanelKind::LeaderCount, ids, .. }) => {
                name(&[ids[0].to_string()])
            }
            Row::Lane(Lane { names, .. }) => name(names),
            Row::Plot(plot) => {
                let logs = plot.subject.partition.replicas.iter();
                let greatest = logs.map(|log| log.log_end_offset.highest()).max().unwrap_or(0);
                let is_stacked = rows.iter().filter(|it| matches!(it, Row::Plot(_))).count() > 1;
                let own = if is_stacked { name(&plot.subject.headings) } else { 0.0 };
                text_width(&count(greatest), SMALL, false).max(own)
            }
            _ => 0.0,
        });
        (widths.fold(least, f64::max) + 8.0).ceil()
    }

    fn right_margin(&self, is_low: bool) -> f64 {
        let history = self.names.history;
        let has_readers = self.names.has_groups()
            || !history.consumers.is_empty()
            || !history.last_stable.is_empty();
        match self.is_narrow() {
            true => self.edge().max(4.0),
            false if has_readers || !is_low && self.picture.width >= 700.0 => self.edge() + 102.0,
            false => self.edge() + 76.0,
        }
    }

    /// Adds a row to the picture's panels. Lanes of one kind share one.
    fn enter(&mut self, row: &Row, rect: Rect) {
        let (kind, ids) = match row {
            Row::Title(_) | Row::LineNames(_) => return,
            Row::Faults => (PanelKind::Actions, None),
            Row::Lane(lane) => (lane.kind, Some(&lane.ids)),
            Row::Isr(_) => (PanelKind::Isr, None),
            Row::Plot(_) => (PanelKind::Offsets, None),
        };
        let rows = ids.into_iter().flatten().map(|id| (*id, draw::lanes::inner(rect)));
        match self.picture.panels.last_mut().filter(|it| it.kind == kind && ids.is_some()) {
            Some(last) => {
                last.rect.height = rect.bottom() - last.rect.y;
                last.rows.extend(rows);
            }
            None => {
                self.picture.panels.push(Panel { kind, rect, scale: None, rows: rows.collect() })
            }
        }
    }
}
