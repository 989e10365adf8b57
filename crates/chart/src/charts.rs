//! The charts of a run, stacked on one time axis.
//!
//! [`content`] decides what to show, as the rows of [`model`]. [`layout`] decides what gives way
//! and where each row goes, and [`draw`] makes shapes of it.

pub(crate) mod content;
mod description;
pub(crate) mod draw;
pub(crate) mod graphs;
mod layout;
mod model;
pub(crate) mod overlay;
pub(crate) mod timeline;
pub(crate) mod zoom;

use crate::account::Account;
use crate::frame::Frame;
use crate::names::Names;
use crate::options::Options;
use crate::pyramid::Cache;
use crate::shapes::Chart;
use graphs::Graphs;
use highwater_explain::{Analysis, Diagnosed};
use highwater_protocol::{PartitionId, Time};
use highwater_series::GraphKind;
use highwater_sim::Run;
use overlay::Overlay;
use std::rc::Rc;

/// What only some pictures have.
#[derive(Clone, Copy, Default)]
pub struct Extras<'a> {
    /// Whether a page moves a clock over the picture, and writes [`Overlay::values`] into it.
    pub has_clock: bool,
    /// Whether even panels that were asked for give way to [`Options::height_wanted`].
    pub fits: bool,
    /// Whether it is about all partitions: two are stacked, and more get lanes.
    pub is_whole: bool,
    /// The further charts, from top to bottom. They add to the height.
    pub graphs: &'a [GraphKind],
    /// Whether those follow the time axis of the main charts, as on a page that scrolls to them.
    pub scrolls: bool,
    /// Whether no lanes and no story stand beside it, so that the row of faults has elections too.
    pub is_presented: bool,
    pub ghost: Option<Ghost<'a>>,
    /// The time of day at an instant, in the replay of an incident.
    pub wall: Option<&'a dyn Fn(Time) -> Time>,
}

impl Extras<'_> {
    pub fn presented() -> Self {
        Extras { fits: true, has_clock: true, is_presented: true, ..Extras::default() }
    }
}

/// An earlier run, whose charts stand above those of the later one.
#[derive(Clone, Copy)]
pub struct Ghost<'a> {
    pub charts: &'a Charts,
    /// Of the earlier and the later run; "Before" and "After" if empty.
    pub headings: [&'a str; 2],
}

/// What the charts of one run are drawn from. Make it once, and keep it for all of them.
#[derive(Clone, Debug)]
pub struct Charts {
    pub analysis: Rc<Analysis>,
    pub graphs: Rc<Graphs>,
    pub(crate) account: Account,
}

impl Charts {
    /// They mark the harms, but nothing that only a diagnosis knows.
    pub fn new(analysis: &Rc<Analysis>) -> Charts {
        let graphs = Rc::new(Graphs::new(analysis));
        Charts { analysis: Rc::clone(analysis), graphs, account: Account::new(analysis) }
    }

    /// They also show the phases of the outages, and which faults did the harm.
    pub fn diagnosed(diagnosed: &Diagnosed) -> Charts {
        Charts::new(&diagnosed.analysis).with_diagnosis(diagnosed)
    }

    #[must_use]
    pub fn with_diagnosis(self, diagnosed: &Diagnosed) -> Charts {
        Charts { account: self.account.with_diagnosis(&diagnosed.diagnosis), ..self }
    }

    pub(crate) fn run(&self) -> &Run {
        &self.analysis.run
    }

    /// The partition that fared worst, which is the one to show first: by the verdict's harm,
    /// by the others in the ledger's order, and then by its time with a reduced ISR.
    /// `None` if all were well. It is never an internal one.
    pub fn worst(&self) -> Option<PartitionId> {
        self.account.groups.worst()
    }

    /// Lays out what `options` ask for. `cache` belongs to the run: keep it for its next picture.
    pub fn draw(&self, options: &Options, cache: &mut Cache, extras: Extras) -> Chart {
        self.with_overlay(options, cache, extras).0
    }

    /// The same, and what a page lays over it.
    pub fn with_overlay(
        &self,
        options: &Options,
        cache: &mut Cache,
        extras: Extras,
    ) -> (Chart, Overlay) {
        let mut frame = frame(self.run(), &self.account, options, cache, extras);
        let name = frame.names.partition(options.partition);
        let runs = extras.ghost.map(|ghost| ghost.charts).into_iter().chain([self]);
        for &kind in extras.graphs.iter().filter(|kind| self.graphs.monitor.has(**kind)) {
            let of_run = |charts: &Charts| {
                let (run, names) = (charts.run(), Names::of(charts.run(), options.language));
                let mut ids = run.history().partitions.iter().map(|it| it.partition);
                let own = ids.find(|id| !kind.is_of_partition() || names.partition(*id) == name);
                let own = own.filter(|_| charts.graphs.monitor.has(kind))?;
                Some((charts.graphs.get(kind, own, options.language), run.now()))
            };
            let graphs = Vec::from_iter(runs.clone().filter_map(of_run));
            frame.graphs.extend((!graphs.is_empty()).then_some(graphs));
        }
        frame.lay_out()
    }
}

impl Chart {
    /// The charts of a run that is still going on. They mark no harm.
    pub fn so_far(run: &Run, options: &Options) -> Chart {
        let extras = Extras { fits: true, ..Extras::default() };
        frame(run, &Account::default(), options, &mut Cache::default(), extras).lay_out().0
    }

    /// The same for an audience, which must not learn what comes after `now`.
    pub fn presented(
        run: &Run,
        now: Time,
        options: &Options,
        cache: &mut Cache,
    ) -> (Chart, Overlay) {
        let account = Account::default();
        let mut frame = frame(run, &account, options, cache, Extras::presented());
        frame.end = frame.end.min(now);
        frame.lay_out()
    }
}

fn frame<'a>(
    run: &'a Run,
    account: &'a Account,
    options: &'a Options,
    cache: &'a mut Cache,
    extras: Extras<'a>,
) -> Frame<'a> {
    let mut frame = Frame::new(run.history(), run.schedule(), options, cache);
    frame.account = Some(account);
    frame.extras = extras;
    frame.has_overview = extras.is_whole || !options.panels.is_empty();
    frame
}
