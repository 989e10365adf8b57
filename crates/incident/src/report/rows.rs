//! The verdict's rows about nodes: the lives of their processes, and what befell one that ran on.

use super::Writer;
use super::errors::quote;
use super::verdict::{Statement, said};
use crate::fact::{self, Kind, Place};
use crate::history::Incident;
use crate::history::events::{Event, What};
use crate::history::faults::{Cause, Fault};
use crate::read::Notice;
use crate::time::{DAY, MOMENT, Millis, SECOND};
use highwater_words::{IncidentTexts, count};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// How many rows of each [`Weight`] a verdict has.
const ROWS_MAX: [usize; 4] = [0, 2, 2, 4];

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Weight {
    Running,
    Planned,
    Trouble,
    /// A process has failed, or has lost its directory.
    Fatal,
}

pub(crate) struct Row {
    pub node: Option<u32>,
    /// As the JSON has it.
    pub kind: &'static str,
    pub weight: Weight,
    pub time: Millis,
    /// Rows of one node and kind are repeats if they have this in common.
    pub likeness: String,
    /// What it quotes or measures, and whether its repeats differ in that.
    pub detail: String,
    pub varies: bool,
    /// The times of the earlier rows that it stands for, the latest first.
    pub repeats: Vec<Millis>,
    /// Whether no later line shows the node running.
    pub is_down: bool,
    pub is_inferred: bool,
    /// What happened, and what came before and after it.
    pub head: Statement,
    pub rest: Statement,
}

impl Row {
    pub(crate) fn new(
        node: Option<u32>,
        kind: &'static str,
        weight: Weight,
        time: Millis,
        head: Statement,
    ) -> Row {
        let (likeness, detail, varies, repeats, is_down, is_inferred, rest) = Default::default();
        Row {
            node,
            kind,
            weight,
            time,
            likeness,
            detail,
            varies,
            repeats,
            is_down,
            is_inferred,
            head,
            rest,
        }
    }
}

impl<'a> Writer<'a> {
    /// The latest first. Repeats within a day of each other are one row.
    pub(super) fn rows(&self) -> Vec<Row> {
        let Incident { events, activity, faults, remarks, .. } = self.incident;
        let ids = events.iter().map(|it| it.node).chain(activity.keys().copied().map(Some));
        let ids: BTreeSet<_> = ids.chain([None]).collect();
        let mut all: Vec<Row> = ids.into_iter().flat_map(|id| self.lives(id)).collect();
        let faults = faults.iter().filter(|it| match it.cause {
            Cause::Crash => !activity.contains_key(&it.node),
            cause => !matches!(cause, Cause::Stop | Cause::Halt | Cause::Disk),
        });
        let goes_on = |disk: &Event| self.around(disk).all(|it| it.what != What::NoDisks);
        let disks = events.iter().filter(|it| it.what == What::DiskFails && goes_on(it));
        all.extend(
            faults
                .map(|it| self.with_end(it))
                .chain(disks.map(|it| self.with_cause(it, Weight::Fatal))),
        );
        all.extend(remarks.iter().rfind(|it| it.kind == Kind::Deleted).and_then(|it| {
            let what = self.t.topic_deleted(it.values.topic.as_ref()?);
            let head = said(self.t.happened(&self.time(it.time), &what), [it.place]);
            Some(Row::new(None, "deleted", Weight::Planned, it.time, head))
        }));
        all.sort_by_key(|it| (Reverse(it.time), it.node));
        let (mut rows, mut open) = (Vec::<Row>::new(), BTreeMap::new());
        for row in all {
            let index =
                open.entry((row.node, row.kind, row.likeness.clone())).or_insert(usize::MAX);
            let is_near = |it: &&mut Row| it.repeats.last().unwrap_or(&it.time) - row.time < DAY;
            if let Some(later) = rows.get_mut(*index).filter(is_near) {
                later.repeats.push(row.time);
                later.varies |= later.detail != row.detail;
            } else {
                *index = rows.len();
                rows.push(row);
            }
        }
        rows
    }

    pub(super) fn row(&self, row: &Row) -> Statement {
        let times = count(row.repeats.len() + 1);
        let sentence =
            if row.varies { IncidentTexts::similar_events } else { IncidentTexts::repeats };
        let repeats = row.repeats.last().map(|first| sentence(self.t, &times, &self.time(*first)));
        let told = row.head.clone().and(repeats.unwrap_or_default(), []);
        let failed = (row.weight >= Weight::Trouble).then_some(row.time);
        let is_urgent = row.is_down || row.weight == Weight::Fatal && !row.is_inferred;
        Statement { failed, is_urgent, ..told.and(row.rest.text.clone(), row.rest.places.clone()) }
    }

    /// The latest rows of each weight. A mere start is told only if there is nothing else.
    pub(super) fn latest(&self, rows: &[Row], harms: &[Statement]) -> Vec<Statement> {
        let mut room = ROWS_MAX;
        room[0] = usize::from(harms.is_empty() && rows.iter().all(|it| it.weight as usize == 0));
        let has_room = |row: &&Row| {
            let left = &mut room[row.weight as usize];
            std::mem::replace(left, left.saturating_sub(1)) > 0
        };
        rows.iter().filter(has_room).map(|it| self.row(it)).collect()
    }

    pub(super) fn happened(&self, event: &Event) -> Statement {
        said(self.t.happened(&self.time(event.time), &self.own(event).1), [event.place])
    }

    /// An event with the error that its process has given for it.
    pub(super) fn with_cause(&self, event: &Event, weight: Weight) -> Row {
        let row = Row::new(event.node, self.own(event).0, weight, event.time, self.happened(event));
        let Some(cause) = self.cause_of(event) else { return row };
        // A line about a disk doesn't name its broker.
        let is_other = |it: &Event| it.what == What::DiskFails && it.node != event.node;
        let is_own = self.incident.sharing.is_empty() || !self.around(event).any(is_other);
        let event = &Event { node: event.node.filter(|_| is_own), ..*event };
        let Statement { text, places, .. } = quote(cause);
        let told =
            said(self.t.with_error(&self.time(event.time), &self.own(event).1, &text), places);
        let head = told.and(self.meaning(&text), [event.place]);
        Row { head, likeness: cause.cause(), detail: text, ..row }
    }

    fn around(&self, event: &Event) -> impl Iterator<Item = &'a Event> {
        let (all, time) = (&self.incident.events, event.time);
        let later = all[all.partition_point(|it| it.time <= time - MOMENT)..].iter();
        later.take_while(move |it| it.time < time + MOMENT)
    }

    fn cause_of(&self, event: &Event) -> Option<&'a Notice> {
        let incident = self.incident;
        let skew = event.node.and_then(|id| incident.skews.get(&fact::Writer::Node(id)));
        let time = event.time + skew.unwrap_or(&0);
        let folder = |place: Place| incident.files[place.file].folder_if_own();
        let is_beside = |it: Place| {
            it.file == event.place.file || folder(it).is_some() && folder(it) == folder(event.place)
        };
        let is_its = |it: &&Notice| match event.what {
            What::NoDisks | What::DiskFails => {
                it.exception.is_some() && it.is_about_a_disk() && is_beside(it.place)
            }
            What::Stops | What::Stopped => false,
            _ => time <= it.until && it.ends_a_process(),
        };
        let later = &self.stops[self.stops.partition_point(|it| it.until < time - MOMENT)..];
        let near = later.iter().copied().take(1_000).filter(|it| it.time <= time);
        near.filter(is_its).min_by_key(|it| (it.time, it.place))
    }

    pub(super) fn inferred(&self, fault: &Fault) -> Row {
        let (t, (kind, what)) = (self.t, self.fault(fault));
        let text = match fault.earliest {
            _ if !fault.is_inferred() => t.happened(&self.time(fault.time), &what),
            Some(last) => t.between(&self.time(last), &self.time(fault.time + SECOND), &what),
            None if fault.time == self.incident.span.0 || fault.cause == Cause::Unknown => {
                t.by(&self.time(fault.noticed), &what)
            }
            None => t.about(&self.time(fault.time), &what),
        };
        let weight = if fault.cause == Cause::Crash { Weight::Fatal } else { Weight::Trouble };
        let time = fault.earliest.unwrap_or(fault.time);
        let row = Row::new(Some(fault.node), kind, weight, time, said(text, [fault.place]));
        let is_down = fault.stops_it() && fault.ready.is_none();
        Row { detail: what, is_down, is_inferred: fault.is_inferred(), ..row }
    }

    /// The end comes before the repeats, so that it isn't read as the end of them all.
    fn with_end(&self, fault: &Fault) -> Row {
        let row = self.inferred(fault);
        let end = fault.over_by().filter(|_| fault.is_inferred());
        let over = end.map(|end| self.t.was_over(&self.time(end)));
        Row { head: row.head.and(over.unwrap_or_default(), []), ..row }
    }
}
