//! Rows in words. Each is made from its own row, and from no other.

use highwater_protocol::{Micros, Time};
use highwater_scenario::Names;
use highwater_sim::ledger::Interval;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::waits::Outage;
use highwater_sim::{Action, ActionKind};
use highwater_words::count;

use super::StoryWriter;
use super::blocks::Place;
use crate::diagnosis::rows::{Claim, Row, Shown};
use crate::figures::{rough_duration, rough_instant};
use crate::message::waits::paragraph;
use crate::why::ToldPhase;

/// The list of elections and changes has so many rows.
const CHANGES_MAX: usize = 30;
/// Times are shown in tenths of a second.
const ROUNDING: Micros = Micros::from_millis(50);

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Table {
    /// In order of time.
    pub steps: Vec<Step>,
    /// The sum of the rows that there was no room for.
    pub rest: Option<String>,
    /// How many those are.
    pub left_out: usize,
}

/// A row in words.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Step {
    /// Ascending, and never empty.
    pub times: Vec<Interval>,
    /// That of its phases in the charts.
    pub number: Option<usize>,
    pub text: String,
    /// How often it happened, and what ended it. It can be empty.
    pub ending: String,
    /// Whether somebody was held up in those times.
    pub is_wait: bool,
}

impl Step {
    pub fn when(&self) -> Interval {
        (self.times[0].0, self.times[self.times.len() - 1].1)
    }

    /// The instant that shows the step. At a wait's first instant, the picture has nothing yet.
    pub fn instant(&self) -> Time {
        match self.times.iter().rev().max_by_key(|(from, to)| to.since(*from)) {
            Some((from, to)) if self.is_wait => Time(from.0.midpoint(to.0)),
            _ => self.when().0,
        }
    }

    /// `10–18 s`
    pub fn time(&self) -> String {
        match <[Time; 2]>::from(self.when()).map(tenths) {
            [from, to] if from == to => from,
            [from, to] => {
                let number = from.strip_suffix(" s").filter(|_| to.ends_with(" s"));
                format!("{}–{to}", number.unwrap_or(&from))
            }
        }
    }

    /// Its text and its ending, for a place that has one line.
    pub fn line(&self) -> String {
        paragraph([&self.text, &self.ending].into_iter().filter(|it| !it.is_empty()).cloned())
    }
}

/// An instant in seconds, also within the first of them.
fn tenths(time: Time) -> String {
    match (time + ROUNDING).0 / 100_000 {
        tenths @ 1..10 => format!("0.{tenths} s"),
        tenths => rough_instant(Time(tenths * 100_000)),
    }
}

impl StoryWriter<'_> {
    pub(super) fn table(&self, kind: Option<Kind>, shown: &Shown) -> Table {
        let t = self.texts();
        let rest = match kind {
            _ if shown.left_out == 0 => None,
            Some(kind) if kind.is_wait() => {
                (shown.rest >= ROUNDING.0).then(|| t.shorter(&rough_duration(Micros(shown.rest))))
            }
            _ if shown.rest > 0 => Some(t.other_records(&count(shown.rest))),
            _ => Some(t.left_out(&count(shown.left_out))),
        };
        // The charts number only the phases of the first harm.
        let is_first = kind == self.diagnosis.first_kind();
        let steps =
            shown.rows.iter().map(|row| self.step(row, shown.number(row).filter(|_| is_first)));
        Table { steps: steps.collect(), rest, left_out: shown.left_out }
    }

    /// The first elections and changes of the ISR.
    pub fn changes(&self) -> Table {
        let rows = self.why.rows_of_changes(None);
        let left_out = rows.len().saturating_sub(CHANGES_MAX);
        self.table(None, &Shown { left_out, ..Shown::all(&rows[..rows.len() - left_out]) })
    }

    pub(super) fn step(&self, row: &Row, number: Option<usize>) -> Step {
        let t = self.texts();
        let often = (row.times.len() > 1).then(|| match row.waited() {
            Some(_) if row.times.len() == 2 => t.twice(&rough_duration(row.length())),
            Some(_) => t.in_all(&count(row.times.len()), &rough_duration(row.length())),
            None => t.times(&count(row.times.len())),
        });
        let until = row.waited().into_iter().flat_map(|waited| self.until(waited));
        Step {
            times: row.times.clone(),
            number,
            text: paragraph([self.claim(row)]),
            ending: paragraph(often.into_iter().chain(until)),
            is_wait: row.waited().is_some(),
        }
    }

    /// One phase's chain of waits, and what ended it.
    pub fn phase(&self, outage: Outage, told: &ToldPhase) -> String {
        let row = self.why.wait_row(outage, &told.phase, (told.phase.from, told.phase.to));
        let until = row.waited().into_iter().flat_map(|waited| self.until(waited));
        paragraph([self.sentences.phase(told)].into_iter().chain(until))
    }

    pub(super) fn claim(&self, row: &Row) -> String {
        let (t, sentences) = (self.texts(), self.sentences);
        match &row.claim {
            Claim::Wait(waited) => self.block(waited, Place::Row),
            Claim::Stage(stage, nodes) => sentences.stage_of(stage, nodes),
            Claim::OfGroup(kind, group) => {
                let account = highwater_words::account(sentences.lang());
                let (group, records) = (self.names().group(*group), &count(row.share));
                self.closed(match kind {
                    Kind::Skipped => account.skipped(group, records),
                    _ => account.repeated(group, records),
                })
            }
            Claim::Decision(reason) => sentences.because(reason),
            Claim::Faults(faults) => self.closed(sentences.happened(faults)),
            Claim::Action(index) => {
                let action = &self.run().schedule().actions[*index as usize].action;
                let is_request =
                    action.kind() == ActionKind::Admin || matches!(action, Action::Reassign { .. });
                self.closed(match is_request {
                    true => t.request(&self.action(*index)),
                    false => t.action(&self.action(*index)),
                })
            }
            Claim::Event(subject) => self.closed(sentences.subject(subject)),
        }
    }

    /// An action of the schedule, as in a script.
    pub(super) fn action(&self, index: u32) -> String {
        let schedule = self.run().schedule();
        Names::new(schedule).action(&schedule.actions[index as usize].action)
    }
}
