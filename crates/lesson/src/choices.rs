//! Questions to the reader, with answers to choose from. The run has the right one.

use crate::Step;
use crate::goal::shown;
use highwater_explain::message::figures::count;
use highwater_protocol::message::Assignment;
use highwater_protocol::{NodeId, Time, order};
use highwater_scenario::ast::{Comparison, Expected, Measure};
use highwater_scenario::literal::Duration;
use highwater_scenario::{Expectation, Lang, Plan, Question, Subject, compile};
use highwater_words::texts;

#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Bet {
    pub question: String,
    /// When the answer is to be seen; the end of the run if `None`.
    pub time: Option<Time>,
    pub choices: Vec<String>,
    /// The place of the right choice.
    pub right: usize,
}

/// The questions of a step, from the `ask` lines of its script.
pub fn bets(step: &Step, lang: Lang) -> Vec<Bet> {
    let plan = compile(&step.script.text).plan.filter(|_| !step.continues);
    let bet = |plan: &Plan, asked: &Question| {
        let expectation = asked.expectation.as_ref()?;
        let (choices, right) = match step.answers_to(asked, plan) {
            Some(answers) => listed(expectation, answers, lang),
            None => choices(expectation, plan, lang),
        }?;
        Some(Bet { question: asked.question.clone(), time: asked.at, choices, right })
    };
    let of_plan = |plan: &Plan| plan.questions.iter().filter_map(|it| bet(plan, it)).collect();
    plan.as_ref().map_or_else(Vec::new, of_plan)
}

impl Step {
    /// The author's own answers to a question of the script, if there are any.
    pub(crate) fn answers_to(&self, asked: &Question, plan: &Plan) -> Option<&[String]> {
        let is_last = plan.questions.last().is_some_and(|last| last.line == asked.line);
        (is_last && !self.answers.is_empty()).then_some(&self.answers)
    }
}

/// The author's answers as readers see them, and the place of the right one. `None` unless there is
/// exactly one, which takes a question for a value.
pub(crate) fn listed(
    asked: &Expectation,
    answers: &[String],
    lang: Lang,
) -> Option<(Vec<String>, usize)> {
    if asked.comparison != Comparison::Equal {
        return None;
    }
    let seen = |value: &str| shown(asked.measure, value, lang);
    let choices: Vec<String> = answers.iter().map(|answer| seen(answer)).collect();
    let right = seen(&asked.value.to_string());
    // In `[1, 3]` and `13.5 s`, spaces mean nothing.
    let is_right = |choice: &String| choice.replace(' ', "") == right.replace(' ', "");
    let place = choices.iter().position(is_right)?;
    (choices.iter().filter(|choice| is_right(choice)).count() == 1).then_some((choices, place))
}

/// Plausible answers, in an order that doesn't give the right one away, and its place. `None` if
/// the comparison has no single answer.
pub(crate) fn choices(
    expectation: &Expectation,
    plan: &Plan,
    lang: Lang,
) -> Option<(Vec<String>, usize)> {
    let x = texts(lang).lesson;
    let none = || x.none.to_owned();
    let no_or_yes = || vec![x.no.to_owned(), x.yes.to_owned()];
    let is_zero = matches!(expectation.value, Expected::Number(0));
    match (expectation.comparison, &expectation.value) {
        // Whether there are any at all.
        (Comparison::Greater, Expected::Number(0)) => Some((no_or_yes(), 1)),
        (Comparison::Equal, _) if is_zero && expectation.measure.counts_records() => {
            Some((no_or_yes(), 0))
        }
        (Comparison::Equal, value) => {
            let right = shown(expectation.measure, &value.to_string(), lang);
            let mut choices = vec![right.clone()];
            let others: Vec<String> = match expectation.measure {
                Measure::Leader | Measure::LastKnownLeader => {
                    let brokers = replicas(expectation, plan).into_iter();
                    brokers.map(|id| format!("broker {id}")).chain([none()]).collect()
                }
                Measure::Isr | Measure::Elr | Measure::Replicas => sets(expectation, plan, none()),
                Measure::IsrSize => {
                    (0..=replicas(expectation, plan).len() as u64).rev().map(count).collect()
                }
                Measure::Errors => {
                    let names = ["NOT_ENOUGH_REPLICAS", "REQUEST_TIMED_OUT"];
                    names.map(str::to_owned).into_iter().chain([none()]).collect()
                }
                _ => numbers(value),
            };
            choices.extend(others.into_iter().filter(|other| *other != right));
            choices.truncate(4);
            order::sort_by_key(&mut choices, |choice| (choice.len(), choice.clone()));
            let place = choices.iter().position(|choice| *choice == right)?;
            (choices.len() > 1).then_some((choices, place))
        }
        _ => None,
    }
}

/// The brokers of the partition that is asked about, in the order of the assignment.
fn replicas(expectation: &Expectation, plan: &Plan) -> Vec<u16> {
    let Subject::Partition(topic, partition) = expectation.subject else { return Vec::new() };
    let topic = plan.schedule.topics.get(usize::from(topic));
    let assigned = match topic.map(|topic| &topic.assignment) {
        Some(Assignment::Manual(lists)) => lists.get(usize::from(partition)).cloned(),
        _ => None,
    };
    let brokers = || plan.schedule.brokers.iter().map(|broker| broker.id).collect();
    assigned.unwrap_or_else(brokers).into_iter().map(|id: NodeId| id.0).collect()
}

/// All replicas, and all but one.
fn sets(expectation: &Expectation, plan: &Plan, none: String) -> Vec<String> {
    let mut all = replicas(expectation, plan);
    order::sort(&mut all);
    let text = |ids: &[u16]| {
        let runs = ids.iter().map(|id| (u64::from(*id), u64::from(*id))).collect();
        Expected::Set(runs).to_string()
    };
    let without = all.iter().rev().map(|left| {
        let rest: Vec<u16> = all.iter().copied().filter(|id| id != left).collect();
        text(&rest)
    });
    [text(&all)].into_iter().chain(without).chain([none]).collect()
}

/// Nothing, half and twice as much.
fn numbers(value: &Expected) -> Vec<String> {
    match value {
        Expected::Number(number) => [0, number / 2, number * 2].map(count).into(),
        Expected::Duration(length) => {
            let of = |micros| Duration::from_micros(micros).to_string();
            vec![of(0), of(length.micros / 2), of(length.micros * 2)]
        }
        _ => Vec::new(),
    }
}
