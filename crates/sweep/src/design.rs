//! A design is an ordinary script. Against failures, it loses its own actions and keeps its limits.

mod summary;
mod usual;

pub(crate) use summary::summary;
pub use usual::{CONTROLS, usual, value_of, with_value};
pub(crate) use usual::{MINIMUM, UNCLEAN, value_of_topic, written_topics};

use highwater_protocol::Micros;
use highwater_scenario::ast::{Action, Comparison, Expect, Expected, Ids, Measure, NodeRef};
use highwater_scenario::ast::{Script, Setting, Statement};
use highwater_scenario::{Plan, Severity, compile, edit, parse, print, title};
use highwater_words::Lang;

/// Of a producer that has no rate.
const RATE: &str = "10/s";

/// # Errors
/// The script's first error, in words.
pub fn planned(text: &str, lang: Lang) -> Result<Plan, String> {
    let compiled = compile(text);
    let error = compiled.diagnostics.iter().find(|found| found.severity() == Severity::Error);
    let error = error.map(|found| found.message(lang)).unwrap_or_default();
    compiled.plan.ok_or(error)
}

/// `A` for the first design.
pub fn letter(index: usize) -> String {
    char::from(b'A' + index as u8).to_string()
}

/// Its letter, and its title if it has one.
pub fn name(index: usize, text: &str) -> String {
    let title = title::own(text).map(|title| format!(" · {}", title::shortened(&title)));
    letter(index) + &title.unwrap_or_default()
}

/// The statements that `keep` leaves, as it has changed them, without comments.
fn rewritten(text: &str, mut keep: impl FnMut(&mut Statement) -> bool) -> String {
    use highwater_scenario::ast::Content;
    let mut lines = parse(text).0.lines;
    lines.retain_mut(|line| {
        line.comment = None;
        if let Content::Statement(statement) = &mut line.content { keep(statement) } else { false }
    });
    print(&Script { lines })
}

fn without(settings: &mut Vec<Setting>, keys: &[&str]) {
    settings.retain(|setting| !keys.contains(&&*setting.key.value));
}

/// Whether it is an upper bound on some harm, and so means the same under any failure.
fn is_limit(expect: &Expect) -> bool {
    use Measure::*;
    let measure = expect.measure.value;
    let is_harm = measure.takes_limit()
        || [Refused, TimedOut, Lost, LostValues, AtRisk, Duplicated, DuplicatedValues]
            .contains(&measure)
        || [FailedButPresent, Reordered, Aborted, Hanging, Hidden, Exposed].contains(&measure)
        || [Skipped, Repeated, WrittenAgain, Unwritten, Diverged].contains(&measure)
        || [Leaderless, UncleanElections].contains(&measure);
    let is_zero = match &expect.value.value {
        Expected::None | Expected::Number(0) => true,
        Expected::Duration(length) => length.micros == 0,
        Expected::Set(runs) => runs.is_empty(),
        _ => false,
    };
    let is_bound = matches!(expect.comparison, Comparison::Less | Comparison::AtMost)
        || expect.comparison == Comparison::Equal && is_zero;
    is_harm && is_bound && expect.at.is_none()
}

/// The script without what is only about its one run: notes, questions and other expectations.
pub(crate) fn with_limits_only(text: &str) -> String {
    rewritten(text, |statement| match statement {
        Statement::Expect(expect) => is_limit(expect),
        _ => !matches!(statement, Statement::Ask(_) | Statement::Note { .. }),
    })
}

/// Its limits, as lines.
pub(crate) fn limits(text: &str) -> String {
    rewritten(text, |statement| matches!(statement, Statement::Expect(it) if is_limit(it)))
}

/// A design without limits takes those of the first design, if it has the clients that they name.
pub(crate) fn with_limits_of(text: &str, first: &str) -> String {
    let taken = if limits(text).is_empty() { limits(first) } else { String::new() };
    let both = format!("{}\n{taken}", text.trim_end());
    if taken.is_empty() || compile(&both).plan.is_none() { text.to_owned() } else { both }
}

pub(crate) fn has_faults(plan: &Plan) -> bool {
    plan.schedule.actions.iter().any(|timed| highwater_trials::Fault::can_harm(&timed.action))
}

/// Whether some producer would be silent at some time, so that a failure could pass unnoticed.
pub(crate) fn has_breaks(plan: &Plan) -> bool {
    let producers = &plan.schedule.producers;
    let mut own = producers.iter().filter(|spec| spec.config.input.is_none());
    producers.is_empty() || own.any(|spec| spec.interval.is_none() || spec.count != u64::MAX)
}

/// The design without its actions and its end, and with producers that never stop.
pub(crate) fn at_rest(text: &str, plan: &Plan) -> String {
    let mut text = rewritten(&with_limits_only(text), |statement| {
        if let Statement::Producer(line) = statement {
            without(&mut line.settings, &["count"]);
        }
        match statement {
            Statement::At { action, .. } => matches!(action, Action::CreateTopic(_)),
            _ => !matches!(statement, Statement::Run(_)),
        }
    });
    let schedule = &plan.schedule;
    let silent = schedule.producers.iter().filter(|spec| spec.interval.is_none());
    for spec in silent.filter(|spec| spec.config.input.is_none()) {
        text = edit::set_on_producer(&text, &spec.name, "rate", RATE);
    }
    match topics(&text).first().filter(|_| schedule.producers.is_empty()) {
        Some(topic) => format!("{text}producer writer topic={topic} rate={RATE}\n"),
        None => text,
    }
}

/// The names of the topics that aren't Kafka's own.
fn topics(text: &str) -> Vec<String> {
    let script = parse(text).0;
    let all = script.statements().filter_map(|(_, statement)| match statement {
        Statement::Topic(line) | Statement::At { action: Action::CreateTopic(line), .. } => {
            Some(line.name.value.clone())
        }
        _ => None,
    });
    all.filter(|name| !name.starts_with("__")).collect()
}

/// By then every topic exists, every client has started, and each group has committed.
pub(crate) fn warm_up(plan: &Plan) -> Micros {
    let schedule = &plan.schedule;
    let producers = schedule.producers.iter().map(|spec| spec.start);
    let consumers = schedule.consumers.iter().map(|spec| spec.start);
    let last = producers.chain(consumers).chain(schedule.actions.iter().map(|it| it.at)).max();
    Micros(last.unwrap_or_default().0) + Micros::from_secs(10)
}

/// The design with the controller at this place of its list active at the start.
pub(crate) fn with_active_controller(text: &str, plan: &Plan, place: usize) -> String {
    let mut all = Vec::from_iter(plan.schedule.controller_ids().iter().map(|id| id.0));
    let place = place % all.len();
    if place == 0 {
        return text.to_owned();
    }
    all.rotate_left(place);
    let (order, mut is_listed) = (Ids::of(all.iter().copied()), false);
    let text = rewritten(text, |statement| {
        if let Statement::Controller { ids: Some(ids), .. } = statement
            && all.iter().all(|id| ids.value.contains(*id))
        {
            (ids.value, is_listed) = (order.clone(), true);
        }
        true
    });
    if is_listed { text } else { format!("{text}controllers {order}\n") }
}

/// The design with all its clients in a rack. They get that rack's links in place of their own.
pub(crate) fn with_clients_in(text: &str, plan: &Plan, rack: &NodeRef) -> String {
    let is_client = |node: &NodeRef| matches!(node, NodeRef::Producer(_) | NodeRef::Consumer(_));
    let mut text = rewritten(text, |statement| match statement {
        Statement::Link { link, .. } => !is_client(&link.from.value) && !is_client(&link.to.value),
        _ => true,
    });
    let written = rack.to_string();
    let name = written.trim_start_matches("rack ");
    for spec in plan.schedule.producers.iter().filter(|spec| spec.config.input.is_none()) {
        text = edit::set_on_producer(&text, &spec.name, "rack", name);
    }
    for spec in &plan.schedule.consumers {
        text = edit::set_on_consumer(&text, &spec.name, "rack", name);
    }
    text
}
