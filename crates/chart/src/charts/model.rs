//! What charts show, in times and offsets.

use crate::account::{Account, PartitionAccount, Records};
use crate::claims::{Fall, Labeler, Members, Statement};
use crate::frame::Frame;
use crate::look::Tone;
use crate::names::Names;
use crate::options::PanelKind;
use crate::pyramid::SeriesKey;
use crate::shapes::Class;
use crate::terms::Term;
use highwater_protocol::{Offset, PartitionId, Time, order};
use highwater_series::committed;
use highwater_sim::ledger::Interval;
use highwater_sim::{PartitionHistory, Series};
use highwater_words::Wordings;
use std::rc::Rc;

/// One partition in one run.
#[derive(Clone)]
pub(super) struct Subject<'a> {
    pub names: Names<'a>,
    pub partition: &'a PartitionHistory,
    pub account: Option<&'a Account>,
    /// What tells it from others; empty if there are none.
    pub headings: Wordings,
    pub is_earlier: bool,
    /// The part of the time axis that its run has.
    pub window: Interval,
    pub labeler: Rc<Labeler<'a>>,
}

impl<'a> Subject<'a> {
    pub(crate) fn id(&self) -> PartitionId {
        self.partition.partition
    }

    /// The words for something that is true of it during a span.
    pub(crate) fn claim(&self, span: Interval, statement: impl Into<Statement>) -> Wordings {
        self.labeler.label(self.id(), span, statement.into())
    }

    pub(crate) fn own_account(&self) -> Option<&'a PartitionAccount> {
        self.account?.partition(self.id())
    }
}

pub(super) enum Row<'a> {
    Title(Title<'a>),
    Faults,
    Lane(Lane),
    Isr(Isr<'a>),
    /// The names of a plot's lines, where they fit neither in the margin nor beside the title.
    LineNames(&'a Plot<'a>),
    Plot(&'a Plot<'a>),
}

#[derive(Default)]
pub(super) struct Title<'a> {
    pub text: &'static str,
    pub headings: Wordings,
    pub remarks: Wordings,
    /// Takes the place of the remark where there is a clock.
    pub value: Option<Value>,
    /// The plot whose lines are named beside it.
    pub plot: Option<&'a Plot<'a>>,
    /// The verdict's harm, where no one band has all of it.
    pub total: Wordings,
    pub term: Option<Term>,
}

/// What stands beside a title, and follows the clock.
#[derive(Clone, Debug)]
pub(super) enum Value {
    Isr(PartitionId),
    Committed(PartitionId),
    /// Of a group, by its index.
    Lag(usize),
    /// Each partition, and when it took no writes.
    Writes(Vec<PartitionId>, Vec<Interval>),
}

#[derive(Clone)]
pub(super) struct Lane {
    pub kind: PanelKind,
    /// The brokers, the partition or the group, for [`Panel::rows`](crate::Panel::rows).
    pub ids: Vec<u16>,
    pub names: Wordings,
    /// Who its tooltips are about, if its name doesn't say.
    pub owner: Option<String>,
    pub bands: Vec<Band>,
    pub summary: Option<Summary>,
}

impl Lane {
    pub(crate) fn new(kind: PanelKind, id: Option<u16>, names: Wordings, bands: Vec<Band>) -> Lane {
        Lane { kind, ids: Vec::from_iter(id), names, bands, owner: None, summary: None }
    }
}

/// Of a lane of partitions.
#[derive(Clone)]
pub(super) struct Summary {
    pub sentence: String,
    pub is_chosen: bool,
    pub losses: Vec<(Time, u64)>,
    pub members: Vec<PartitionId>,
}

/// A stretch of a lane in one state.
#[derive(Clone)]
pub(super) struct Band {
    pub span: Interval,
    pub class: Class,
    pub texts: Wordings,
    /// The state in full, for the tooltip.
    pub note: String,
}

impl Band {
    pub(crate) fn new(span: Interval, class: Class, texts: Wordings) -> Band {
        Band { span, class, note: texts.first().cloned().unwrap_or_default(), texts }
    }
}

pub(super) struct Isr<'a> {
    pub subject: Subject<'a>,
    pub names: Wordings,
    /// `None` where it is unknown.
    pub steps: Vec<(Interval, Option<Members>)>,
    /// The top of its step plot. `None` below the brokers' lanes, which show as much.
    pub most: Option<i64>,
}

/// Offsets over time.
pub(super) struct Plot<'a> {
    pub subject: Subject<'a>,
    /// The most important first, as are the marks and the gaps.
    pub lines: Vec<Line<'a>>,
    /// Logs that are far from the leader's for a time.
    pub strays: Vec<Line<'a>>,
    pub marks: Vec<Marks>,
    pub gaps: Vec<Gap>,
    /// The verdict's harm in all, if its bands have labels of their own.
    pub total: Wordings,
    pub falls: Vec<(Fall, Wordings)>,
    pub extent: (Offset, Offset),
}

impl Plot<'_> {
    /// Whether it has a group's committed offset beside the partition's.
    pub(crate) fn has_group(&self) -> bool {
        self.lines.iter().any(|line| line.class == Class::GroupOffset)
    }

    pub(crate) fn title(&self) -> &'static str {
        let words = self.subject.names.words;
        if self.has_group() { words.offsets_title_both } else { words.offsets_title }
    }
}

pub(super) type Piece<'a> = (SeriesKey, &'a Series, Interval);

pub(super) struct Line<'a> {
    pub class: Class,
    pub names: Wordings,
    pub note: String,
    /// Ascending and apart.
    pub pieces: Vec<Piece<'a>>,
    /// See [`committed::floors`]. A piece begins wherever they change.
    pub floors: Vec<(Time, Offset)>,
}

impl<'a> Line<'a> {
    pub(crate) fn new(class: Class, names: Wordings, note: String, pieces: Vec<Piece<'a>>) -> Self {
        Line { class, names, note, pieces, floors: Vec::new() }
    }

    pub(crate) fn last(&self) -> Offset {
        self.pieces.last().and_then(|(.., span)| self.at(span.1)).unwrap_or(0)
    }

    pub(crate) fn at(&self, time: Time) -> Option<Offset> {
        let begun = self.pieces.partition_point(|(.., span)| span.0 <= time);
        let (_, series, span) = self.pieces[..begun].last()?;
        let value = series.at(time).filter(|value| time <= span.1 && *value >= 0)?;
        Some(committed::raised(value, &self.floors, time))
    }
}

/// Records with one kind of harm, and their one label.
pub(super) struct Marks {
    /// Of the records, and of the label's box.
    pub classes: (Class, Class),
    pub records: Vec<Records>,
    pub texts: Wordings,
    pub tone: Tone,
    /// Whether it is the verdict's harm.
    pub is_point: bool,
}

/// A time in which nothing got through.
pub(super) struct Gap {
    pub span: Interval,
    pub texts: Wordings,
    pub is_point: bool,
    pub phases: Vec<Phase>,
}

/// The part of a gap in which one thing was in the way.
pub(super) struct Phase {
    pub span: Interval,
    /// That of the story's step.
    pub number: Option<usize>,
    pub reason: Wordings,
}

/// Whether one of these intervals, which are ascending and apart, has this instant.
pub(super) fn covers(intervals: &[Interval], time: Time) -> bool {
    let found = intervals.get(intervals.partition_point(|(_, to)| *to <= time));
    found.is_some_and(|(from, _)| *from <= time)
}

pub(super) fn overlap(one: Interval, other: Interval) -> bool {
    one.0 < other.1 && other.0 < one.1
}

pub(super) fn edges(intervals: &[Interval]) -> Vec<Time> {
    intervals.iter().flat_map(|(from, to)| [*from, *to]).collect()
}

/// The last of some ascending changes up to a time.
pub(super) fn latest<T>(changes: &[(Time, T)], time: Time) -> Option<&T> {
    changes[..changes.partition_point(|it| it.0 <= time)].last().map(|it| &it.1)
}

/// Cuts a span at these times.
pub(super) fn cut((from, to): Interval, mut times: Vec<Time>) -> Vec<Interval> {
    times.extend([from, to]);
    times.retain(|time| (from..=to).contains(time));
    order::sort(&mut times);
    times.dedup();
    times.windows(2).map(|pair| (pair[0], pair[1])).collect()
}

/// What a lane shows at an instant.
#[derive(PartialEq)]
pub(super) enum Shown {
    Claim(Class, Statement),
    /// Where nothing is known, or nothing can be told apart.
    Words(Class, Wordings),
    Nothing,
}

/// The bands of a span whose state can change at these times only.
pub(super) fn bands(
    span: Interval,
    times: Vec<Time>,
    shown_at: &dyn Fn(Time) -> Shown,
    claim: &dyn Fn(Interval, Statement) -> Wordings,
) -> Vec<Band> {
    let mut found: Vec<(Interval, Shown)> = Vec::new();
    for span in cut(span, times) {
        let shown = shown_at(span.0);
        match found.last_mut() {
            Some(last) if last.1 == shown => last.0.1 = span.1,
            _ => found.push((span, shown)),
        }
    }
    let band = |(span, shown)| match shown {
        Shown::Claim(class, statement) => Some(Band::new(span, class, claim(span, statement))),
        Shown::Words(class, wordings) => Some(Band::new(span, class, wordings)),
        Shown::Nothing => None,
    };
    found.into_iter().filter_map(band).collect()
}

impl Frame<'_> {
    /// Each of some ascending spans with its index. Many in a row that are too short to tell apart
    /// become one, without an index.
    pub(super) fn thinned(&self, spans: &[Interval]) -> Vec<(Interval, Option<usize>)> {
        const MANY: usize = 8;
        let (least, mut index, mut found) = (self.picture.axis.micros_per(6.0), 0, Vec::new());
        let is_short = |(from, to): &Interval| to.since(*from).0 < least;
        for run in spans.chunk_by(|one, next| is_short(one) && is_short(next) && one.1 == next.0) {
            match run.len() >= MANY {
                true => found.push(((run[0].0, run[run.len() - 1].1), None)),
                false => found.extend(run.iter().copied().zip((index..).map(Some))),
            }
            index += run.len();
        }
        found
    }

    /// The least and the greatest value of a piece.
    pub(super) fn extent(
        &mut self,
        of: &Subject,
        (key, series, span): Piece,
    ) -> Option<(i64, i64)> {
        let cache = if of.is_earlier { &mut self.earlier } else { &mut *self.cache };
        cache.pyramid(key, series).extent(series, span)
    }
}
