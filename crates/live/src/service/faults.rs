//! The lines of a scenario, before it is known when they begin.

use crate::script::done_to_program;
use highwater_protocol::{Micros, NodeId, Time};
use highwater_scenario::ast::{
    Action, ConfigTarget, Era, Ids, LinkRef, LinkVerb, NodeRef, ProcessVerb, Setting, Statement,
    Value,
};
use highwater_scenario::literal::Duration;
use highwater_scenario::span::{Span, Spanned};
use highwater_sim::schedule::{ProgramAction, Traffic};

#[derive(Clone)]
pub(crate) struct Fault {
    /// From the scenario's beginning.
    pub after: Micros,
    pub action: Action,
    pub length: Option<Duration>,
    pub era: Option<Era>,
}

#[derive(Clone, Default)]
pub(crate) struct Faults {
    /// In the order of their times.
    pub lines: Vec<Fault>,
    /// Whether the first line is a `hold`, and the others count from the first message that it
    /// catches.
    pub opens_with_hold: bool,
}

impl Fault {
    pub(crate) fn at(millis: u64, action: Action) -> Fault {
        Fault { after: Micros::from_millis(millis), action, length: None, era: None }
    }

    pub(crate) fn for_secs(self, seconds: u64) -> Fault {
        Fault { length: Some(Duration::from_micros(Micros::from_secs(seconds).0)), ..self }
    }
}

impl Faults {
    pub(crate) fn new(mut lines: Vec<Fault>) -> Faults {
        lines.sort_by_key(|line| line.after);
        Faults { lines, opens_with_hold: false }
    }

    /// Begins with a hold, which ends after so many milliseconds.
    pub(crate) fn holding(traffic: Traffic, millis: u64, others: Vec<Fault>) -> Faults {
        let hold = Fault::at(0, unnamed(ProgramAction::Hold(traffic)));
        let release = Fault::at(millis, unnamed(ProgramAction::Release(traffic)));
        Faults {
            opens_with_hold: true,
            ..Faults::new([vec![hold], others, vec![release]].concat())
        }
    }

    pub(crate) fn opening_hold(&self) -> Option<&Action> {
        self.lines.first().filter(|_| self.opens_with_hold).map(|line| &line.action)
    }

    pub(crate) fn without_opening_hold(&self) -> Faults {
        Faults::new(self.lines[usize::from(self.opens_with_hold)..].to_vec())
    }

    /// As lines of a script.
    pub(crate) fn from(&self, start: Time) -> String {
        let line = |Fault { after, action, length, era }: &Fault| {
            let time = bare(Duration::from_micros((start + *after).0));
            let line = Statement::At { time, action: action.clone(), length: length.map(bare) };
            era.map_or_else(|| format!("{line}\n"), |era| format!("{line} {era}\n"))
        };
        self.lines.iter().map(line).collect()
    }

    /// No fault ends later than this after the first has begun.
    pub(crate) fn length(&self) -> Micros {
        self.lines.last().map_or(Micros::ZERO, |line| line.after) + self.longest()
    }

    pub(crate) fn longest(&self) -> Micros {
        let length = |(index, line): (usize, &Fault)| {
            let undoing = || {
                let end = match done_to_program(&line.action)? {
                    ProgramAction::Hold(traffic) => ProgramAction::Release(traffic),
                    ProgramAction::Break => ProgramAction::Mend,
                    _ => return None,
                };
                let mut later = self.lines[index..].iter();
                let end = later.find(|it| done_to_program(&it.action) == Some(end))?;
                Some(Micros(end.after.0 - line.after.0))
            };
            line.length.map(Micros::from).or_else(undoing)
        };
        self.lines.iter().enumerate().filter_map(length).max().unwrap_or_default()
    }

    /// Whether a line of the running script is one of these, or what one of them has set off.
    pub(crate) fn has(&self, action: &Action) -> bool {
        let mut own = self.lines.iter().map(|line| &line.action);
        own.any(|own| own.bare() == action || crate::script::effect(own) == action)
    }

    pub(crate) fn has_burst(&self) -> bool {
        self.lines.iter().any(|line| matches!(line.action, Action::Produce { .. }))
    }
}

/// A part of a line that stands in no text.
fn bare<T>(value: T) -> Spanned<T> {
    Spanned::new(value, Span::default())
}

fn setting(key: &str, value: impl ToString) -> Setting {
    Setting { key: bare(key.to_owned()), value: bare(Value::Word(value.to_string())) }
}

pub(crate) fn brokers(ids: impl IntoIterator<Item = NodeId>) -> NodeRef {
    NodeRef::Brokers(Ids::of(ids.into_iter().map(|id| id.0)))
}

pub(crate) fn process(verb: ProcessVerb, node: NodeRef) -> Action {
    Action::Process { verb, node: bare(node) }
}

pub(crate) fn cut(one: NodeRef, other: NodeRef) -> Action {
    let link = LinkRef { from: bare(one), to: bare(other), both: true };
    Action::Link { verb: LinkVerb::Cut, link, settings: Vec::new() }
}

pub(crate) fn set(topic: &str, key: &str, value: impl ToString) -> Action {
    let target = ConfigTarget::Topic(bare(topic.to_owned()));
    Action::Set { target, settings: vec![setting(key, value)] }
}

pub(crate) fn produce(producer: &str, count: u64, partition: Option<u16>) -> Action {
    let settings = Vec::from_iter(partition.map(|index| setting("partition", index)));
    Action::Produce { producer: bare(producer.to_owned()), count: bare(count), settings }
}

pub(crate) fn named(action: ProgramAction, program: &str) -> Action {
    Action::Program { action: bare(action), name: Some(bare(program.to_owned())), then: None }
}

pub(crate) fn unnamed(action: ProgramAction) -> Action {
    Action::Program { action: bare(action), name: None, then: None }
}

/// `before commit ACTION`, and its like.
pub(crate) fn upon(traffic: Traffic, then: Action) -> Action {
    let action = bare(ProgramAction::Await(traffic));
    Action::Program { action, name: None, then: Some(Box::new(then)) }
}
