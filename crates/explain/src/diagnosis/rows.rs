//! The rows of an answer. A row is one phase of a wait, or one stage in the life of some records.
//! It is data until it is printed, and its words use no other row.

mod block;
mod events;
mod records;
mod waits;

pub use block::{Block, Blocker, Stay};
pub(super) use waits::OUTAGES_MAX;
pub use waits::{Until, Waited};

use std::cmp::Reverse;

use highwater_protocol::group::GroupId;
use highwater_protocol::{Micros, NodeId, Time, order};
use highwater_sim::ledger::harms::Kind;
use highwater_sim::ledger::{DELAY, Interval, total};

use crate::why::{Fault, Reason, Stage, StageKind, Subject, What};

/// An answer shows so many rows, and sums the others. Faults get more room.
const SHOWN_MAX: usize = 6;
const WITH_FAULTS_MAX: usize = 10;
/// A wait is short if it takes less than these parts of all waits, and of the longest.
const SHORT_PARTS: (u64, u64) = (10, 4);

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Row {
    /// Ascending, and never empty. Rows that claim the same are one, with each of their times.
    pub times: Vec<Interval>,
    /// The records or microseconds of the harm that it accounts for.
    pub share: u64,
    pub claim: Claim,
}

/// What a row says about its times.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Claim {
    Wait(Box<Waited>),
    /// The nodes are the stage's own, and those whose copies fared the same at that time.
    Stage(Stage, Vec<NodeId>),
    /// A group skipped or repeated as many records as the row's share.
    OfGroup(Kind, GroupId),
    /// What a coordinator, a member or retention did.
    Decision(Reason),
    /// The same fault of several nodes or links.
    Faults(Vec<Fault>),
    /// A line of the script that is no fault of a node or a link, by its index in the schedule.
    Action(u32),
    /// An election, a change of an ISR, or a harm that has no stages.
    Event(Subject),
}

/// The rows that an answer has room for, and the sums of the others.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Shown<'a> {
    /// In order of time.
    pub rows: Vec<&'a Row>,
    /// The share of the harm that the other rows have.
    pub rest: u64,
    /// How many other rows there are.
    pub left_out: usize,
}

impl Row {
    fn at(time: Time, claim: Claim) -> Row {
        Row { times: vec![(time, time)], share: 0, claim }
    }

    pub(crate) fn of_event(subject: &Subject) -> Row {
        Row { times: vec![subject.interval()], share: 0, claim: Claim::Event(subject.clone()) }
    }

    /// From its first time to its last.
    pub fn when(&self) -> Interval {
        (self.times[0].0, self.times[self.times.len() - 1].1)
    }

    pub fn length(&self) -> Micros {
        total(&self.times)
    }

    /// Whether both go on at about the same time.
    pub(crate) fn meets(&self, other: &Row) -> bool {
        let is_near =
            |one: &Interval, other: &Interval| one.0 <= other.1 + DELAY && other.0 <= one.1 + DELAY;
        self.times.iter().any(|one| other.times.iter().any(|other| is_near(one, other)))
    }

    pub fn waited(&self) -> Option<&Waited> {
        if let Claim::Wait(waited) = &self.claim { Some(waited) } else { None }
    }

    /// If there is no room for all rows, those with the lowest rank stay.
    fn rank(&self, whole: u64, longest: Micros) -> u8 {
        use StageKind::{Copied, DiskLost, InLog, Lacked, Read, Stranded, Truncated, Unflushed};
        match &self.claim {
            _ if self.share > 0 && 10 * self.share >= whole => 0,
            Claim::Stage(Stage { kind: Lacked | Truncated | InLog, .. }, _) => 1,
            Claim::Decision(_) => 1,
            Claim::Wait(_) if self.length() == longest => 1,
            Claim::Faults(_) | Claim::Action(_) => 2,
            // These stand for their faults.
            Claim::Stage(Stage { kind: Unflushed | DiskLost, .. }, _) => 1,
            Claim::Stage(Stage { kind: Copied | Read | Stranded, .. }, _) => 5,
            Claim::Event(Subject { what: What::Elected { .. }, .. }) | Claim::Wait(_) => 3,
            Claim::Stage(..) | Claim::OfGroup(..) | Claim::Event(_) => 4,
        }
    }
}

/// The longest wait of the rule that took most time, whichever nodes it was about. Of equal ones,
/// the first.
pub fn main_wait<'a>(rows: impl IntoIterator<Item = &'a Row>) -> Option<&'a Row> {
    let with_rule = |row: &'a Row| Some((row, row.waited()?.block.by.without_nodes()));
    let waits = Vec::from_iter(rows.into_iter().filter_map(with_rule));
    let time = |rule| waits.iter().filter(|it| it.1 == rule).map(|it| it.0.length().0).sum::<u64>();
    let rules = order::each_once(waits.iter().map(|it| it.1));
    let main = rules.into_iter().rev().max_by_key(|rule| time(*rule))?;
    waits.iter().filter(|it| it.1 == main).map(|it| it.0).rev().max_by_key(|row| row.length())
}

/// The row with most of a harm's records. Of equal ones, the first.
pub(crate) fn largest(rows: &[Row]) -> Option<&Row> {
    rows.iter().filter(|row| row.share > 0).rev().max_by_key(|row| row.share)
}

impl<'a> Shown<'a> {
    pub fn all(rows: &'a [Row]) -> Shown<'a> {
        Shown { rows: rows.iter().collect(), rest: 0, left_out: 0 }
    }

    pub fn of(rows: &'a [Row]) -> Shown<'a> {
        let whole: u64 = rows.iter().map(|row| row.share).sum();
        let waits = rows.iter().filter(|row| row.waited().is_some()).map(Row::length);
        let waited: u64 = waits.clone().map(|length| length.0).sum();
        let longest = waits.max().unwrap_or(Micros::ZERO);
        let short = (waited / SHORT_PARTS.0).min(longest.0 / SHORT_PARTS.1);
        let least = Micros(short).max(DELAY).min(longest);
        let mut places = Vec::from_iter(0..rows.len());
        places.retain(|it| rows[*it].waited().is_none() || rows[*it].length() >= least);
        // A short wait on the way to a harm to records goes without saying.
        let is_of_wait = rows.iter().any(|row| row.waited().is_some() && row.share > 0);
        let worth_a_word = if is_of_wait { rows.len() } else { places.len() };
        order::sort_by_key(&mut places, |place| {
            let row = &rows[*place];
            (
                row.rank(whole, longest),
                Reverse(row.share),
                Reverse(row.waited().map(|_| row.length())),
            )
        });
        let is_fault =
            |place: usize| matches!(rows[place].claim, Claim::Faults(_) | Claim::Action(_));
        let room = match places.iter().rposition(|place| is_fault(*place)) {
            Some(last) => (last + 1).clamp(SHOWN_MAX, WITH_FAULTS_MAX),
            None => SHOWN_MAX,
        };
        // To say that one event is left out takes as much room as the event.
        places.truncate(if !is_of_wait && places.len() == room + 1 { room + 1 } else { room });
        order::sort(&mut places);
        let shown = Vec::from_iter(places.into_iter().map(|place| &rows[place]));
        Shown {
            rest: whole - shown.iter().map(|row| row.share).sum::<u64>(),
            left_out: worth_a_word - shown.len(),
            rows: shown,
        }
    }

    /// The number that a row has in the list and in the charts. Only the waits of a harm that
    /// consists of time have numbers, and only if there are several.
    pub fn number(&self, row: &Row) -> Option<usize> {
        let is_wait = |row: &&Row| row.waited().is_some() && row.share > 0;
        let place = self.rows.iter().position(|shown| *shown == row)?;
        (self.rows.len() > 1 && self.rows.iter().all(is_wait)).then_some(place + 1)
    }
}

/// In order of time. At one instant, a cause comes before its effects.
fn sorted(mut rows: Vec<Row>) -> Vec<Row> {
    const LEAD: Micros = Micros::from_millis(250);
    let faults = rows.iter().filter(|row| matches!(row.claim, Claim::Faults(_) | Claim::Action(_)));
    let faults = Vec::from_iter(faults.map(|row| row.when().0));
    order::sort_by_key(&mut rows, |row| {
        let from = row.when().0;
        match row.claim {
            Claim::Faults(_) | Claim::Action(_) => (from, 0),
            // A wait counts from the last record that got through, a little before its fault.
            Claim::Wait(_) if row.share == 0 => {
                let own = faults.iter().filter(|time| **time <= from + LEAD);
                (own.copied().fold(from, Time::max), 1)
            }
            Claim::Decision(_) => (from, 1),
            _ => (from, 2),
        }
    });
    rows
}
