//! The picture: the cluster at one instant. The ISR is a band around its replicas' logs, the high
//! watermark is a line through them, and consumers are pointers below them.
//!
//! [`facts`] are gathered once for a run, and [`layout`] reserves a place for all that the run can
//! need. For each instant, [`content`] decides what to show, and [`draw`] puts that in its place.
//!
//! Everything is where it is at that instant: logs by the history, messages, links and timers by a
//! replay, harms by the ledger. Most messages take less than a frame of a screen, so a reader sees
//! them in steps or in slow motion.

mod caption;
mod compose;
mod content;
pub(crate) mod draw;
mod facts;
pub(crate) mod layout;
pub(crate) mod moments;
mod nodes;
pub(crate) mod pace;
pub(crate) mod parts;
pub(crate) mod promise;
pub(crate) mod rendered;
pub(crate) mod sketch;
pub(crate) mod steps;
pub(crate) mod trips;

pub use pace::{Motion, Pace, Player};

use crate::harm::Point;
use crate::names::Names;
use crate::topics::ordinary;
use facts::cast::Cast;
use facts::losses::Losses;
use facts::{Facts, Form};
use highwater_explain::Analysis;
use highwater_protocol::{PartitionId, Time};
use highwater_sim::{PartitionHistory, Run};
use highwater_words::{FlowTexts, Lang};
use moments::Moment;
use parts::{Part, Parts};

/// What a picture is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Focus {
    pub partition: PartitionId,
    /// Whether the picture has all other partitions too.
    pub is_whole: bool,
}

impl Focus {
    pub fn only(partition: PartitionId) -> Focus {
        Focus { partition, is_whole: false }
    }
}

/// What is needed to draw a partition at any instant. Its methods take the run that it was made of.
pub struct ClusterPicture {
    pub(crate) partition: PartitionId,
    lang: Lang,
    parts: Parts,
    has_controls: bool,
    /// Whether "Crash" and "Start" are its only buttons.
    is_presented: bool,
    form: Form,
    /// The partitions whose logs are drawn. `partition` is always among them.
    logs: Vec<Facts>,
    /// The clients and the losses of all that is shown.
    cast: Cast,
    pub(crate) losses: Losses,
    point: Option<Point>,
    pub(crate) moments: Vec<Moment>,
}

impl ClusterPicture {
    /// `None` if the run has no such partition.
    pub fn new(analysis: &Analysis, focus: Focus, lang: Lang) -> Option<ClusterPicture> {
        let Analysis { run, ledger, assessment, .. } = analysis;
        let Focus { partition, is_whole } = focus;
        let own = run.history().partition(partition)?;
        let (form, shown) = Form::choose(run, ledger, partition, is_whole);
        let has_several = shown.len() > 1 || matches!(form, Form::Grid(_));
        let mut flow = ClusterPicture {
            partition,
            lang,
            parts: Parts::ALL,
            has_controls: false,
            is_presented: false,
            form,
            logs: shown.into_iter().map(|own| Facts::new(run, ledger, own)).collect(),
            cast: Cast::new(run, ledger, own, has_several),
            losses: Losses::new(run, ledger, (!has_several).then_some(partition)),
            point: Point::of(run, ledger, assessment.harms()),
            moments: Vec::new(),
        };
        flow.moments =
            moments::of(run, own, (&flow.cast, &flow.losses, &flow.chosen().copies), lang);
        Some(flow)
    }

    /// The same with only some of its parts.
    #[must_use]
    pub fn with_parts(mut self, parts: Parts) -> ClusterPicture {
        self.moments.retain(|moment| parts.has(moment.part));
        self.parts = parts;
        self.logs[0].traffic.has_heartbeats = self.has_heartbeats();
        self
    }

    /// Heartbeats need a row for each broker, and the room beside an only log.
    fn has_heartbeats(&self) -> bool {
        self.parts.has(Part::Heartbeats)
            && matches!(self.form, Form::Replicas)
            && self.logs.len() == 1
    }

    /// The same with or without buttons, such as "Crash".
    #[must_use]
    pub fn with_controls(self, has_controls: bool) -> ClusterPicture {
        ClusterPicture { has_controls, ..self }
    }

    /// The same for an audience, which must not learn what comes next.
    #[must_use]
    pub fn presented(self) -> ClusterPicture {
        let has_controls = matches!(self.form, Form::Replicas);
        let parts = self.parts.without(Part::Future);
        ClusterPicture { parts, has_controls, is_presented: true, point: None, ..self }
    }

    /// With chosen parts, only the brokers have buttons.
    fn has_all_controls(&self) -> bool {
        self.has_controls && self.parts.has(Part::Details) && !self.is_presented
    }

    /// Whether a run has several partitions, beside those of Kafka's own topics.
    pub fn has_several(run: &Run) -> bool {
        ordinary(run.history()).nth(1).is_some()
    }

    /// Whether the picture of the whole cluster differs from that of one partition.
    pub fn has_overview(run: &Run) -> bool {
        ClusterPicture::has_several(run) || facts::is_about_clients(run)
    }

    /// The instant of a window that shows most by itself: the last loss, else the middle of the
    /// longest outage, else the end. It is never before the verdict's harm.
    pub fn telling(&self, (from, to): (Time, Time)) -> Time {
        let since = self.point.as_ref().and_then(|point| point.since(None));
        let since = since.filter(|since| *since <= to).unwrap_or(from);
        let lasting = self.point.as_ref().filter(|point| point.harm.kind.lasts());
        let outages: Vec<_> = match lasting {
            Some(point) => point.harm.parts.iter().map(|part| part.when).collect(),
            None => self.cast.outages().collect(),
        };
        let outages = outages.into_iter().map(|(start, end)| (start.max(from), end.min(to)));
        let longest = outages.filter(|(start, end)| start < end).max_by_key(|it| it.1.since(it.0));
        let middle = longest.map(|(start, end)| Time(start.0.midpoint(end.0)));
        let loss = self.losses.end().filter(|time| (from..to).contains(time));
        loss.or(middle.filter(|middle| *middle >= since)).unwrap_or(to)
    }

    pub(crate) fn is_whole(&self) -> bool {
        self.cast.is_whole
    }

    pub(crate) fn is_grid(&self) -> bool {
        matches!(self.form, Form::Grid(_))
    }

    fn chosen(&self) -> &Facts {
        self.logs.iter().find(|own| own.partition == self.partition).expect("it is among them")
    }

    fn history<'a>(&self, run: &'a Run) -> &'a PartitionHistory {
        self.chosen().history(run)
    }

    fn words(&self) -> &'static FlowTexts {
        highwater_words::flow(self.lang)
    }
}

fn names(run: &Run, lang: Lang) -> Names<'_> {
    Names { history: run.history(), schedule: run.schedule(), words: highwater_words::chart(lang) }
}
