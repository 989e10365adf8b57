//! Laying out the charts of a run: actions, the time axis, and the panels that there is room for.

use crate::account::Account;
use crate::frame::{Frame, MARGIN};
use crate::ghost::Ghost;
use crate::look::text::text_width;
use crate::options::{Options, PanelKind};
use crate::panel::{self, CLOCK_ROW, controllers, groups, overview, producers, replicas};
use crate::pyramid::Cache;
use crate::scene::{Class, Panel, Picture, Rect, Shape};
use crate::topics::ordinary;
use crate::zoom::Zoom;
use crate::{guides, observed};
use highwater_protocol::{Time, order};
use highwater_sim::{History, Run, Schedule};
use highwater_words::count as thousands;

/// From the top of the tick labels to the axis line.
const TICKS: f64 = 18.0;
/// Space above a panel for its heading.
const HEADING: f64 = 20.0;
/// The same where the height is free.
const HEADING_WIDE: f64 = 25.0;
/// Space above a panel without a heading.
const GAP: f64 = 6.0;
/// A lower picture that must fit is the track of a clock: it has only the two plots.
const TRACK_BELOW: f64 = 150.0;
/// Lower pictures have no lines for headings.
const HEADINGS_FROM: u32 = 440;
/// What gives way where height is scarce, in this order.
const SPARE: [PanelKind; 3] = [PanelKind::Producers, PanelKind::LeaderCount, PanelKind::Leaders];

/// Internal: what only some pictures have.
#[derive(Clone, Copy, Default)]
pub struct Extras<'a> {
    /// Whether a clock moves over the picture. No line has a value then, and
    /// [`Picture::clock_row`] is left free for those of the clock's instant.
    pub has_clock: bool,
    /// Whether the picture is never higher than [`Options::height_wanted`], from 64 pixels on.
    /// Every other panel then gives way to the ISR and the offsets.
    pub fits: bool,
    pub ghost: Option<Ghost<'a>>,
    /// The time of day at an instant, in the replay of an incident.
    pub wall: Option<&'a dyn Fn(Time) -> Time>,
}

impl Picture {
    /// Lays out what `options` ask for, with marks for what `account` has. `schedule` is the one
    /// that `history` was run from: it knows the names. `cache` belongs to the run: keep it for the
    /// next picture of the same run.
    pub fn with_account(
        history: &History,
        schedule: &Schedule,
        account: &Account,
        options: &Options,
        cache: &mut Cache,
    ) -> Picture {
        let mut frame = Frame::new(history, schedule, options, cache);
        frame.account = Some(account);
        frame.lay_out().0
    }

    /// Internal: the same with what only some pictures have.
    #[doc(hidden)]
    pub fn with_extras(
        of: (&Run, &Account),
        options: &Options,
        cache: &mut Cache,
        extras: Extras,
    ) -> Picture {
        Picture::with_zooms(of, options, cache, extras).0
    }

    /// Internal: the same, and where a click zooms to a loss.
    #[doc(hidden)]
    pub fn with_zooms(
        (run, account): (&Run, &Account),
        options: &Options,
        cache: &mut Cache,
        extras: Extras,
    ) -> (Picture, Vec<Zoom>) {
        let mut frame = Frame::new(run.history(), run.schedule(), options, cache);
        (frame.account, frame.extras) = (Some(account), extras);
        frame.lay_out()
    }

    /// Internal: where the values at the clock's instant belong; `None` in a low picture.
    #[doc(hidden)]
    pub fn clock_row(&self) -> Option<Rect> {
        let row = Rect { height: CLOCK_ROW, ..self.panel(PanelKind::Offsets)?.rect };
        (self.height >= TRACK_BELOW).then_some(row)
    }

    /// The same without an account: only truncations are marked.
    pub fn new(
        history: &History,
        schedule: &Schedule,
        options: &Options,
        cache: &mut Cache,
    ) -> Picture {
        Picture::with_account(history, schedule, &Account::default(), options, cache)
    }

    /// Vertical position of the line of the time axis; its ends are those of [`Picture::axis`].
    /// They don't move when the window does.
    pub fn axis_y(&self) -> f64 {
        match self.items.iter().find(|item| item.class == Class::Axis).map(|item| &item.shape) {
            Some(Shape::Line(points)) => points.first().map_or(0.0, |point| point.1),
            _ => 0.0,
        }
    }
}

impl Frame<'_> {
    pub(crate) fn lay_out(mut self) -> (Picture, Vec<Zoom>) {
        let options = self.options;
        self.picture.axis.x0 = self.gutter();
        self.picture.axis.x1 = self.picture.width - MARGIN;
        let mut kinds = self.kinds();
        self.has_headings = options.height_wanted.is_none_or(|height| {
            height >= HEADINGS_FROM && self.needs(&kinds).0 <= f64::from(height)
        });
        self.drop_what_overflows(&mut kinds);
        let line = self.stack(&kinds);
        self.time_axis_above(line);
        for index in 0..self.picture.panels.len() {
            panel::draw(&mut self, index);
        }
        observed::cover_unknown(&mut self);
        let reserved = self.clock_row();
        guides::interrupt(&mut self.picture, reserved);
        self.picture.description = self.description();
        (self.picture, self.zooms)
    }

    pub(crate) fn clock_row(&self) -> Option<Rect> {
        self.picture.clock_row().filter(|_| self.extras.has_clock)
    }

    /// The height that the picture must not exceed.
    pub(crate) fn limit(&self) -> Option<f64> {
        self.options.height_wanted.filter(|_| self.extras.fits).map(|it| f64::from(it.max(64)))
    }

    pub(crate) fn is_track(&self) -> bool {
        self.limit().is_some_and(|limit| limit < TRACK_BELOW)
    }

    /// The height of the time axis, and of the space below the last panel.
    fn margins(&self) -> f64 {
        TICKS + if self.is_track() { 1.0 } else { 5.0 }
    }

    /// Width of what stands left of the plots. It depends on neither window nor partition.
    fn gutter(&self) -> f64 {
        let history = self.names.history;
        // The names of the plots may reach into the margin.
        let mut widest = text_width(self.words.offsets, 11.0, true).max(40.0) + 1.0 - MARGIN;
        let mut widen = |text: &str, size: f64| widest = widest.max(text_width(text, size, false));
        history.brokers.iter().for_each(|own| widen(&self.broker_name(own.broker), 12.0));
        (0..producers::rows(history)).for_each(|index| widen(&self.producer_name(index), 12.0));
        let earlier = self.extras.ghost.iter().flat_map(|it| &it.run.history().partitions);
        let logs =
            history.partitions.iter().chain(earlier).flat_map(|partition| &partition.replicas);
        let greatest = logs.map(|log| log.log_end_offset.highest()).max().unwrap_or(0);
        // The scale reaches a little higher than the lines.
        widen(&thousands(greatest + greatest / 2), 11.0);
        for index in 0..history.groups.len() {
            let most = if self.compact { 70.0 } else { 96.0 };
            widest = widest.max(text_width(self.names.group(index), 11.0, true).min(most));
        }
        let partitions: Vec<_> = ordinary(history).collect();
        if partitions.len() > 1 {
            let topics = partitions.chunk_by(|one, next| one.topic == next.topic);
            let last = topics.filter_map(|topic| topic.last());
            let names = last.map(|partition| text_width(&self.row_name(partition), 11.0, false));
            let names = names.chain(overview::is_useful(self).then(|| overview::names_width(self)));
            let most = if self.compact { 56.0 } else { 120.0 };
            widest = widest.max(names.fold(0.0, f64::max).min(most));
        }
        (MARGIN + widest + 8.0).ceil()
    }

    fn kinds(&self) -> Vec<PanelKind> {
        let Frame { names, options, .. } = self;
        let mut kinds = match options.panels.is_empty() {
            true => PanelKind::suited(names.history),
            false => options.panels.clone(),
        };
        order::sort(&mut kinds);
        kinds.dedup();
        kinds.retain(|kind| match kind {
            PanelKind::Actions => true,
            PanelKind::Overview => overview::is_useful(self),
            PanelKind::Controllers if self.observed.is_some() => {
                !names.history.controllers.is_empty()
            }
            PanelKind::Controllers => controllers::has_changes(self),
            PanelKind::Groups => !groups::shown(self).is_empty(),
            PanelKind::Producers => producers::rows(names.history) > 0,
            PanelKind::Schemes | PanelKind::Messages => false,
            _ => self.partition.is_some(),
        });
        let Some(height) = options.height_wanted else { return kinds };
        if self.observed.is_none() {
            kinds.retain(|kind| !self.is_uneventful(*kind));
        }
        if kinds.iter().all(|kind| SPARE.contains(kind) || *kind == PanelKind::Actions) {
            return kinds;
        }
        for spare in SPARE {
            if self.needs(&kinds).1 > f64::from(height) {
                kinds.retain(|kind| *kind != spare);
            }
        }
        kinds
    }

    /// Whether a lane would show the same from the start of the run to its end.
    fn is_uneventful(&self, kind: PanelKind) -> bool {
        let is_calm = || ordinary(self.names.history).all(|it| it.changes.len() <= 1);
        match kind {
            PanelKind::Replicas => self.partition.is_some_and(|it| !replicas::has_changes(it)),
            PanelKind::Leaders | PanelKind::LeaderCount => is_calm(),
            _ => false,
        }
    }

    /// Keeps the panels whose least heights there is room for, the most important first.
    fn drop_what_overflows(&self, kinds: &mut Vec<PanelKind>) {
        use PanelKind::*;
        let Some(height) = self.options.height_wanted else { return };
        let optional: &[PanelKind] = match self.extras.fits {
            true => {
                &[Replicas, Actions, Controllers, Groups, Overview, Leaders, LeaderCount, Producers]
            }
            false => &[Controllers, Groups, Overview],
        };
        let mut kept = kinds.clone();
        kept.retain(|kind| !optional.contains(kind));
        let is_full = self.is_track() && !kept.is_empty();
        for kind in optional.iter().filter(|kind| !is_full && kinds.contains(kind)) {
            kept.push(*kind);
            if self.needs(&kept).0 + self.reserve(*kind) > f64::from(height) {
                kept.pop();
            }
        }
        kinds.retain(|kind| kept.contains(kind));
    }

    /// What the offsets get beyond their least height before this panel gets anything.
    fn reserve(&self, kind: PanelKind) -> f64 {
        match kind {
            PanelKind::Overview if self.extras.fits => 30.0,
            PanelKind::Controllers | PanelKind::Groups if self.extras.fits => 12.0,
            _ => 0.0,
        }
    }

    fn space_above(&self, kind: PanelKind) -> f64 {
        match kind {
            PanelKind::Actions => 2.0,
            _ if self.options.height_wanted.is_none() => HEADING_WIDE,
            _ if self.has_headings || SPARE.contains(&kind) => HEADING,
            _ if self.is_track() => 4.0,
            _ => GAP,
        }
    }

    /// The least and the natural height of a picture with these panels.
    fn needs(&self, kinds: &[PanelKind]) -> (f64, f64) {
        kinds.iter().fold((self.margins(), self.margins()), |sum, kind| {
            let (above, (least, natural)) = (self.space_above(*kind), panel::heights(self, *kind));
            (sum.0 + above + least, sum.1 + above + natural)
        })
    }

    /// Gives each panel its place, and the picture its height. Returns where the axis line is.
    fn stack(&mut self, kinds: &[PanelKind]) -> f64 {
        let (least, natural) = self.needs(kinds);
        let height = self.options.height_wanted.map_or(natural, f64::from).max(least);
        // The overview asks for little, and gets that first.
        let range = |kind: &PanelKind| panel::heights(self, *kind);
        let overview = kinds.iter().find(|kind| **kind == PanelKind::Overview).map(range);
        let asked = overview.map_or(0.0, |(least, natural)| natural - least);
        let given = asked.min(height - least - self.reserve(PanelKind::Overview)).max(0.0);
        let share = ((height - least - given) / (natural - least - asked).max(1.0)).min(1.0);
        let heights = kinds.iter().map(|kind| match range(kind) {
            (least, _) if *kind == PanelKind::Overview => least + given,
            // Lanes gain less from height than plots do, so they grow later.
            (least, natural) if *kind == PanelKind::Replicas => {
                least + ((natural - least) * share * share).floor()
            }
            (least, natural) => least + ((natural - least) * share).floor(),
        });
        let heights: Vec<f64> = heights.collect();
        let above = kinds.iter().map(|kind| self.space_above(*kind));
        let spare = height - self.margins() - above.sum::<f64>() - heights.iter().sum::<f64>();
        self.picture.lay_ground(height);
        let (axis, mut line, mut y) = (self.picture.axis, TICKS, TICKS);
        for (kind, height) in kinds.iter().copied().zip(heights) {
            let height = height + if kind == PanelKind::Offsets { spare } else { 0.0 };
            y += self.space_above(kind) + height;
            let mut rect = Rect::from_edges(axis.x0, y - height, axis.x1, y);
            if kind == PanelKind::Actions {
                (rect.y, line) = (rect.y - TICKS, y);
            }
            self.picture.panels.push(Panel { kind, rect, scale: None, rows: Vec::new() });
        }
        line - 0.5
    }

    /// The axis with its labels above it, and the lines of actions down through all panels.
    fn time_axis_above(&mut self, y: f64) {
        let axis = self.picture.axis;
        self.picture.push(Class::Axis, Shape::Line(vec![(axis.x0, y), (axis.x1, y)]));
        let plots = [PanelKind::Isr, PanelKind::Offsets];
        let plots = plots.map(|kind| self.picture.panel(kind).map(|panel| panel.rect));
        for x in self.time_labels(y - 6.5) {
            self.picture.push(Class::Axis, Shape::Line(vec![(x, y - 3.0), (x, y)]));
            for plot in plots.iter().flatten() {
                self.picture.push(Class::Grid, Shape::Line(vec![(x, plot.y), (x, plot.bottom())]));
            }
        }
        panel::actions::draw_lines(self, y);
    }
}
