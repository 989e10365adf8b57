//! A picture while it is drawn, and what its panels share: names and axes.

use crate::account::Account;
use crate::charts::Extras;
use crate::charts::graphs::Prepared;
use crate::charts::overlay::Overlay;
use crate::claims::{Labeler, Statement};
use crate::look::SMALL;
use crate::look::text::text_width;
use crate::names::Names;
use crate::observed::{Observed, time_of_day};
use crate::options::Options;
use crate::picture::parts::Parts;
use crate::pyramid::Cache;
use crate::scale::{TimeAxis, ValueScale, clamped, time_label};
use crate::shapes::{Anchor, Chart, Class, Item, Rect, Shape};
use highwater_protocol::{NodeId, Time};
use highwater_sim::{History, PartitionHistory, Schedule};
use highwater_words::{ChartTexts, Wordings};
use std::rc::Rc;

/// Pictures narrower than this use short names.
const COMPACT_BELOW: f64 = 560.0;
/// Height of a time axis below the last panel.
pub(crate) const AXIS_HEIGHT: f64 = 22.0;
pub(crate) const MARGIN: f64 = 10.0;

pub(crate) struct Frame<'a> {
    pub names: Names<'a>,
    pub options: &'a Options,
    pub cache: &'a mut Cache,
    pub words: &'static ChartTexts,
    pub partition: Option<&'a PartitionHistory>,
    pub account: Option<&'a Account>,
    /// Only in the picture of a real cluster.
    pub observed: Option<&'a Observed<'a>>,
    pub compact: bool,
    /// Whether other partitions than the chosen one have lanes.
    pub has_overview: bool,
    /// Only in a figure's small chart.
    pub parts: Option<Parts>,
    pub extras: Extras<'a>,
    /// Each further chart: that of an earlier run first, and each with the end of its run.
    pub graphs: Vec<Vec<(Rc<Prepared>, Time)>>,
    /// Where lines end: the window's end, or how far the run has come.
    pub end: Time,
    pub picture: Chart,
    pub overlay: Overlay,
    /// For the series of an earlier run.
    pub earlier: Cache,
    pub labeler: Rc<Labeler<'a>>,
    /// What the last title has left free of its row.
    pub beside_title: Rect,
}

impl<'a> Frame<'a> {
    pub(crate) fn new(
        history: &'a History,
        schedule: &'a Schedule,
        options: &'a Options,
        cache: &'a mut Cache,
    ) -> Frame<'a> {
        let words = highwater_words::texts(options.language).chart;
        let names = Names { history, schedule, words };
        let width = f64::from(options.width.clamp(Options::WIDTH_MIN, Options::WIDTH_MAX));
        let run_end = names.schedule.end.max(history.now);
        let (from, to) = options.window.unwrap_or((Time::ZERO, run_end));
        let axis = TimeAxis { from, to: to.max(Time(from.0 + 1)), x0: 0.0, x1: width };
        let partition = history
            .partitions
            .get(usize::from(options.partition.0))
            .or_else(|| history.partitions.first());
        let picture = Chart {
            width,
            height: 0.0,
            id: options.id.clone(),
            language: options.language,
            title: String::new(),
            description: String::new(),
            axis,
            panels: Vec::new(),
            items: Vec::new(),
        };
        let mut frame = Frame {
            names,
            options,
            cache,
            words,
            partition,
            compact: width < COMPACT_BELOW,
            end: history.now.clamp(axis.from, axis.to),
            account: None,
            observed: None,
            has_overview: true,
            parts: None,
            extras: Extras::default(),
            graphs: Vec::new(),
            picture,
            overlay: Overlay::default(),
            earlier: Cache::default(),
            beside_title: Rect::default(),
            labeler: Rc::new(Labeler::new(names, options.language)),
        };
        frame.picture.title = frame.title();
        frame
    }

    /// The part of the time axis that the run has.
    pub(crate) fn window(&self) -> (Time, Time) {
        (self.picture.axis.from, self.end)
    }

    /// The words for something that is true during a span, in the chosen partition.
    pub(crate) fn claim(&self, span: (Time, Time), statement: impl Into<Statement>) -> Wordings {
        let id = self.partition.map_or(self.options.partition, |own| own.partition);
        self.labeler.label(id, span, statement.into())
    }

    /// A broker's name as the gutter has room for.
    pub(crate) fn broker_name(&self, broker: NodeId) -> String {
        if self.compact { broker.to_string() } else { self.words.broker(&broker.to_string()) }
    }

    /// An axis below the last panel, and faint lines up to `top`.
    pub(crate) fn time_axis(&mut self, top: f64, y: f64) {
        let axis = self.picture.axis;

        let line = vec![(axis.x0, y + 3.5), (axis.x1, y + 3.5)];
        self.picture.push(Class::Axis, Shape::Line(line));
        for x in self.time_labels(y + 19.0) {
            self.picture.push(Class::Grid, Shape::Line(vec![(x, top), (x, y)]));
            self.picture.push(Class::Axis, Shape::Line(vec![(x, y + 3.5), (x, y + 7.5)]));
        }
    }

    /// Writes the labels of the time axis on a baseline. Returns where the ticks are.
    pub(crate) fn time_labels(&mut self, y: f64) -> Vec<f64> {
        let (axis, mut free) = (self.picture.axis, 0.0);
        let apart = if self.compact { 48.0 } else { ((axis.x1 - axis.x0) / 9.0).max(72.0) };
        let step = axis.readable_step(apart);
        let each = axis.ticks(step).into_iter().map(|(time, label)| {
            let label = self.wall_clock(time, step).unwrap_or(label);
            let (x, half) = (axis.x_of(time), text_width(&label, SMALL, false) / 2.0);
            let middle = clamped(x, half + 2.0, self.picture.width - half - 2.0);
            if middle - half >= free {
                self.text(Class::TimeLabel, middle, y, Anchor::Middle, label);
                free = middle + half + 4.0;
            }
            x
        });
        each.collect()
    }

    pub(crate) fn text(
        &mut self,
        class: Class,
        x: f64,
        y: f64,
        anchor: Anchor,
        text: impl Into<String>,
    ) {
        self.picture.push(class, Shape::Text { x, y, anchor, text: text.into() });
    }

    /// Adds something that may belong to a broker.
    pub(crate) fn of_broker(
        &mut self,
        class: Class,
        broker: impl Into<Option<NodeId>>,
        shape: Shape,
        note: Option<String>,
    ) {
        self.picture.items.push(Item { class, broker: broker.into(), shape, note });
    }

    /// Sets the scale of the last panel.
    pub(crate) fn set_scale(&mut self, scale: ValueScale) {
        if let Some(panel) = self.picture.panels.last_mut() {
            panel.scale = Some(scale);
        }
    }

    pub(crate) fn noted(&mut self, class: Class, shape: Shape, note: String) {
        self.picture.items.push(Item { class, broker: None, shape, note: Some(note) });
    }

    /// An instant as the picture writes it, to the millisecond.
    pub(crate) fn time_text(&self, time: Time) -> String {
        let last = self.picture.axis.to.0.max(time.0).max(1_000_000);
        self.wall_clock(time, 1_000).unwrap_or_else(|| time_label(time.0, 1_000, last))
    }

    /// The same in the picture of a real cluster or of its replay, exact to `step`.
    pub(crate) fn wall_clock(&self, time: Time, step: u64) -> Option<String> {
        if let Some(wall) = self.extras.wall {
            // The ticks are round in the run's time, so whole minutes would be wrong.
            return Some(time_of_day(wall(time), step.min(1_000_000)));
        }
        Some(self.observed?.label(time, step, (self.picture.axis.from, self.picture.axis.to)))
    }

    /// A state with the time that it lasted: `leader (5 s – 13.5 s)`.
    pub(crate) fn during(&self, what: impl ToString, from: Time, to: Time) -> String {
        self.words.during(&what.to_string(), &self.time_text(from), &self.time_text(to))
    }
}
