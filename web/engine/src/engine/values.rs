//! The values in a script's text that a reader can choose or drag, and the text with another one.

mod ladder;
mod menu;
#[cfg(test)]
mod tests;

pub(super) use ladder::{is_same, near};
pub(crate) use menu::value_menu;

use super::script::Script;
use super::settings::source;
use highwater_scenario::ast::{self, Action, Ids, Line, NodeRef, Statement};
use highwater_scenario::edit::{self, Change, Control, Owner, Refusal, Replacement};
use highwater_scenario::keys::{self, Kind};
use highwater_scenario::lex::lex;
use highwater_scenario::literal::Duration;
use highwater_scenario::span::{Span, Spanned, byte_offset};
use highwater_scenario::{Severity, compile, vary};
use ladder::Ladder;
use std::ops::Range;

pub(crate) struct Value {
    /// Its bytes in the text.
    pub range: Range<usize>,
    line: u32,
    /// A setting's key, or the word of the language that the value belongs to, such as `at`.
    pub key: &'static str,
    kind: Kind,
    owner: Option<Owner>,
}

const COUNT: Kind = Kind::Count { min: 1, max: u64::MAX };

/// The values that are offered for a setting. Some rates and delays are slow enough to watch.
pub(super) fn usual(key: &str) -> Option<Vec<&'static str>> {
    match key {
        "rate" => Some(vec!["2/s", "10/s", "100/s", "1000/s"]),
        "latency" => Some(vec!["2ms", "20ms", "100ms", "200ms", "500ms", "1s"]),
        "process.time" => Some(vec!["1ms", "10ms", "50ms", "500ms", "1s"]),
        _ => vary::usual(key),
    }
}

/// In the order of the text. Other names and lists are only typed.
pub(super) fn values(text: &str, script: &ast::Script) -> Vec<Value> {
    let mut all = Vec::new();
    for (line, statement) in script.statements() {
        let (settings, owner) = (statement.settings(), owner_of(statement));
        let mut add = |span: Span, key, kind| {
            let owner = owner.clone();
            all.push(Value { range: span.range(), line: line.number, key, kind, owner });
        };
        match statement {
            Statement::Kafka(version) => add(version.span, "kafka", Kind::Text),
            Statement::Seed(seed) => add(seed.span, "seed", COUNT),
            Statement::Startup(time) => add(time.span, "startup", Kind::Duration),
            Statement::Run(time) => add(time.span, "run", Kind::Duration),
            Statement::Producer(client) | Statement::Consumer(client) => {
                client.from.iter().for_each(|time| add(time.span, "from", Kind::Duration));
            }
            Statement::At { time, action, length } => {
                add(time.span, "at", Kind::Duration);
                for (span, key, kind) in of_action(text, line, action, *length) {
                    add(span, key, kind);
                }
            }
            _ => all_nodes(script, statement).into_iter().for_each(|it| add(it.1, it.0, COUNT)),
        }
        for setting in settings {
            let Some(key) = keys::find(&setting.key.value) else { continue };
            let is_typed = key.name != "topic"
                && matches!(
                    key.kind,
                    Kind::Text | Kind::Names { .. } | Kind::Replicas | Kind::Throttled
                );
            if !is_typed && setting.value.value.word().is_some() {
                add(setting.value.span, key.name, key.kind);
            }
        }
    }
    highwater_protocol::order::sort_by_key(&mut all, |value| value.range.start);
    all
}

fn nodes(statement: &Statement) -> Option<(&'static str, Span, &Ids)> {
    match statement {
        Statement::Brokers { ids, .. } => Some(("brokers", ids.span, &ids.value)),
        Statement::Controller { ids: Some(ids), .. } => Some(("controllers", ids.span, &ids.value)),
        _ => None,
    }
}

/// The ids in a statement, if they are those of all brokers or all controllers.
fn all_nodes(script: &ast::Script, statement: &Statement) -> Option<(&'static str, Span)> {
    let (word, span, own) = nodes(statement)?;
    let mut others = script.statements().filter_map(|(_, other)| nodes(other));
    let is_within = |ids: &Ids| ids.runs.iter().all(|it| own.contains(it.0) && own.contains(it.1));
    others.all(|(kind, _, ids)| kind != word || is_within(ids)).then_some((word, span))
}

/// The values of an action and of its clauses, without its settings.
fn of_action(
    text: &str,
    line: &Line,
    action: &Action,
    length: Option<Spanned<Duration>>,
) -> Vec<(Span, &'static str, Kind)> {
    let is_broker = |node: &NodeRef| node.is_role() || matches!(node, NodeRef::Brokers(_));
    let brokers = action.nodes().into_iter().filter(|node| is_broker(&node.value));
    let mut all = Vec::from_iter(brokers.map(|node| (node.span, "broker", Kind::Text)));
    all.extend(match action.bare() {
        Action::SlowBroker { by, .. } => Some((by.span, "slow", COUNT)),
        Action::Produce { count, .. } => Some((count.span, "produce", COUNT)),
        // The syntax tree has no place for the rate, which follows the name.
        Action::Rate { producer, .. } => {
            let rest = producer.span.range().end..line.span.range().end;
            lex(&text[rest.clone()], rest.start).first().map(|it| (it.span, "rate", Kind::Rate))
        }
        _ => None,
    });
    let times = [
        (length, if action.has_until() { "until" } else { "for" }),
        (action.every(), "every"),
        (action.timed().and_then(|timed| timed.last), "until"),
    ];
    all.extend(times.into_iter().filter_map(|(time, key)| Some((time?.span, key, Kind::Duration))));
    all
}

fn owner_of(statement: &Statement) -> Option<Owner> {
    Some(match statement {
        Statement::Topic(it) | Statement::At { action: Action::CreateTopic(it), .. } => {
            Owner::Topic(it.name.value.clone())
        }
        Statement::Producer(it) => Owner::Producer(it.name.value.clone()),
        Statement::Consumer(it) => Owner::Consumer(it.name.value.clone()),
        Statement::Brokers { .. } | Statement::Controller { .. } | Statement::Cluster(_) => {
            Owner::Cluster
        }
        _ => return None,
    })
}

impl Value {
    /// The value that begins at a place, in UTF-16 code units.
    pub(crate) fn at(script: &Script, place: u32) -> Option<Value> {
        let start = byte_offset(script.text(), place as usize);
        values(script.text(), script.lines_read())
            .into_iter()
            .find(|value| value.range.start == start)
    }

    /// Whether it is an instant or a stretch of the run. Those change in even steps.
    pub(super) fn is_time(&self) -> bool {
        matches!(self.key, "at" | "for" | "until" | "every" | "from" | "run")
    }

    pub(super) fn can_be_dragged(&self, text: &str) -> bool {
        self.nodes().is_some() || ladder::number(self.kind, &text[self.range.clone()]).is_some()
    }

    /// Brokers and controllers are written as ids, and chosen by their number.
    fn nodes(&self) -> Option<Control> {
        [Control::Brokers, Control::Controllers].into_iter().find(|it| it.word() == self.key)
    }

    fn now(&self, script: &Script) -> String {
        let count = self.nodes().and_then(|control| source(script)?.value(control, ""));
        count.unwrap_or_else(|| script.text()[self.range.clone()].to_owned())
    }

    fn ladder(&self, script: &Script) -> Option<Ladder> {
        let (source, now) = (source(script)?, self.now(script));
        match self.nodes().map(|control| source.range(control, "")) {
            Some((min, max)) => Ladder::around(Kind::Count { min, max }, &now),
            None if self.is_time() => Ladder::in_run(self.key, &now, source.plan.schedule.end),
            None => Ladder::around(self.kind, &now),
        }
    }

    /// The change that writes `new` here, with what else has to change for it.
    ///
    /// # Errors
    /// If the script couldn't run afterwards.
    pub(crate) fn change(&self, script: &Script, new: &str) -> Result<Change, Refusal> {
        let mut replacements = vec![Replacement { range: self.range.clone(), text: new.into() }];
        if self.key == "broker" {
            replacements.extend(edit::moved_along(script.lines_read(), self.range.start, new));
        }
        let source = source(script);
        if let Some(control) = self.nodes() {
            return source.map_or(Ok(Change::default()), |it| it.set(control, "", new));
        }
        let found = compile(&edit::replace(script.text(), &mut replacements)).diagnostics;
        let Some(error) = found.into_iter().find(|it| it.severity() == Severity::Error) else {
            replacements.retain(|it| it.text != script.text()[it.range.clone()]);
            return Ok(Change { replacements, ..Change::default() });
        };
        match (source, &self.owner, self.key) {
            (Some(source), Some(owner), "enable.idempotence") => source.put(owner, self.key, new),
            (Some(source), Some(Owner::Topic(topic)), "partitions") => {
                source.set(Control::Partitions, topic, new)
            }
            _ => Err(Refusal::Error(error.start.line, Box::new(error))),
        }
    }
}

/// The text with the value at a place so many steps larger, or as near to that as can run.
pub(crate) fn dragged(text: &str, place: u32, steps: i32) -> String {
    let script = Script::read(text);
    let change = Value::at(&script, place).and_then(|value| {
        let ladder = value.ladder(&script)?;
        let change = |steps| value.change(&script, ladder.step(steps)).ok();
        change(steps).or_else(|| {
            let (mut good, mut bad) = (0, steps);
            while bad.abs_diff(good) > 1 {
                let middle = good.midpoint(bad);
                *(if change(middle).is_some() { &mut good } else { &mut bad }) = middle;
            }
            change(good)
        })
    });
    edit::replace(text, &mut change.unwrap_or_default().replacements)
}
