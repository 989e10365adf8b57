//! Goals as sentences, for readers who don't know the script language yet.

use highwater_explain::message::figures::{count, duration};
use highwater_protocol::Micros;
use highwater_scenario::ast::{Comparison, Content, Expect, Expected, Measure, Statement};
use highwater_scenario::{Lang, parse};
use highwater_words::{GoalTexts, texts};

/// What an `expect` line says. `None` for any other line.
pub(crate) fn expected(line: &str) -> Option<Expect> {
    match parse(line).0.lines.into_iter().next()?.content {
        Content::Statement(Statement::Expect(expect)) => Some(expect),
        _ => None,
    }
}

/// A value as readers know it: a leader is a broker.
pub(crate) fn shown(measure: Measure, value: &str, lang: Lang) -> String {
    match value.parse::<u64>() {
        Ok(broker) if matches!(measure, Measure::Leader | Measure::LastKnownLeader) => {
            format!("broker {broker}")
        }
        Ok(number) => count(number),
        Err(_) if value == "none" => texts(lang).lesson.none.to_owned(),
        Err(_) => value.to_owned(),
    }
}

pub(crate) fn sentence(expect: &Expect, lang: Lang) -> String {
    let x = texts(lang).goal;
    let measure = expect.measure.value;
    let what = name(measure);
    let subject = expect.subject.as_ref().map(|subject| subject.value.to_string());
    let said = if measure.counts_records() || measure.counts_records_of_groups() {
        let said = what(x, &amount(expect, x));
        subject.map_or(said.clone(), |producer| format!("{said} ({producer})"))
    } else {
        let mut subject = subject.unwrap_or_else(|| x.cluster.to_owned());
        if let Some(broker) = &expect.broker {
            subject = x.on_broker(&subject, &broker.value.to_string());
        }
        compared(expect, &what(x, &subject), lang)
    };
    match &expect.at {
        Some(at) => x.at(&said, &duration(Micros(at.value.micros))),
        None if changes(measure) => x.at_end(&said),
        None => said,
    }
}

/// Whether the measure is a state at one instant, such as the leader, and not a running total.
fn changes(measure: Measure) -> bool {
    (Measure::Leader..=Measure::LogEnd).contains(&measure)
        || measure == Measure::LastKnownLeader
        || matches!(measure, Measure::CommittedOffset | Measure::Lag)
}

/// How many records: "More than 100 records".
fn amount(expect: &Expect, x: &GoalTexts) -> String {
    let number = if let Expected::Number(number) = expect.value.value { number } else { 0 };
    let counts_once = expect.measure.value == Measure::Written && number > 1;
    let records = &if counts_once { x.different(&count(number)) } else { count(number) };
    match (expect.comparison, number) {
        (Comparison::Equal | Comparison::AtMost, 0) | (Comparison::Less, 1) => x.none.to_owned(),
        (Comparison::Greater | Comparison::NotEqual, 0) | (Comparison::AtLeast, 1) => {
            x.some.to_owned()
        }
        (Comparison::NotEqual, _) => x.not_exactly(records),
        (Comparison::Less, _) => x.fewer(records),
        (Comparison::AtMost, _) => x.up_to(records),
        (Comparison::Greater, _) => x.more(records),
        (Comparison::AtLeast, _) => x.no_fewer(records),
        _ => x.exactly(records),
    }
}

fn compared(expect: &Expect, what: &str, lang: Lang) -> String {
    let x = texts(lang).goal;
    let (measure, value) = (expect.measure.value, &expect.value.value);
    let is_none = matches!(value, Expected::None) || *value == Expected::Set(Vec::new());
    let one_of = matches!(expect.comparison, Comparison::Include | Comparison::Exclude);
    let value = match value {
        Expected::Duration(length) => duration(Micros(length.micros)),
        Expected::Number(broker) if one_of => format!("broker {broker}"),
        value => shown(measure, &value.to_string(), lang),
    };
    match expect.comparison {
        Comparison::Equal if is_none => x.is_none(what),
        Comparison::NotEqual if is_none => x.is_some(what),
        Comparison::Equal => x.is(what, &value),
        Comparison::NotEqual => x.is_not(what, &value),
        Comparison::Less => x.below(what, &value),
        Comparison::AtMost => x.at_most(what, &value),
        Comparison::Greater => x.above(what, &value),
        Comparison::AtLeast => x.at_least(what, &value),
        Comparison::Include => x.includes(what, &value),
        Comparison::Exclude => x.excludes(what, &value),
    }
}

/// The text that names a measure. It takes the amount if the measure counts records, and otherwise
/// the subject.
fn name(measure: Measure) -> fn(&GoalTexts, &str) -> String {
    match measure {
        Measure::Produced => GoalTexts::produced,
        Measure::Acknowledged => GoalTexts::acknowledged,
        Measure::Refused => GoalTexts::refused,
        Measure::TimedOut => GoalTexts::timed_out,
        Measure::Pending => GoalTexts::pending,
        Measure::Lost => GoalTexts::lost,
        Measure::Duplicated => GoalTexts::duplicated,
        Measure::FailedButPresent => GoalTexts::failed_but_present,
        Measure::LostValues => GoalTexts::lost_values,
        Measure::DuplicatedValues => GoalTexts::duplicated_values,
        Measure::Errors => GoalTexts::errors,
        Measure::Acks => GoalTexts::acks,
        Measure::Leader => GoalTexts::leader,
        Measure::LeaderEpoch => GoalTexts::leader_epoch,
        Measure::PartitionEpoch => GoalTexts::partition_epoch,
        Measure::Isr => GoalTexts::isr,
        Measure::Elr => GoalTexts::elr,
        Measure::LastKnownLeader => GoalTexts::last_known_leader,
        Measure::Replicas => GoalTexts::replicas,
        Measure::IsrSize => GoalTexts::isr_size,
        Measure::HighWatermark => GoalTexts::high_watermark,
        Measure::LogEnd => GoalTexts::log_end,
        Measure::Truncated => GoalTexts::truncated,
        Measure::Leaderless => GoalTexts::leaderless,
        Measure::Leaders => GoalTexts::leaders,
        Measure::UncleanElections => GoalTexts::unclean_elections,
        Measure::Diverged => GoalTexts::diverged,
        Measure::Position => GoalTexts::position,
        Measure::Read => GoalTexts::read,
        Measure::AtRisk => GoalTexts::at_risk,
        Measure::Processed => GoalTexts::processed,
        Measure::Skipped => GoalTexts::skipped,
        Measure::Repeated => GoalTexts::repeated,
        Measure::CommittedOffset => GoalTexts::committed_offset,
        Measure::Lag => GoalTexts::lag,
        Measure::Reordered => GoalTexts::reordered,
        Measure::Aborted => GoalTexts::aborted,
        Measure::Hanging => GoalTexts::hanging,
        Measure::Hidden => GoalTexts::hidden,
        Measure::Exposed => GoalTexts::exposed,
        Measure::Written => GoalTexts::written,
        Measure::WrittenAgain => GoalTexts::written_again,
        Measure::Unwritten => GoalTexts::unwritten,
        Measure::LastStableOffset => GoalTexts::last_stable_offset,
        Measure::Rebalances => GoalTexts::rebalances,
        Measure::WriteOutage => GoalTexts::write_outage,
        Measure::ReadOutage => GoalTexts::read_outage,
        Measure::P99Latency => GoalTexts::p99_latency,
        Measure::MaxLatency => GoalTexts::max_latency,
        Measure::MaxLag => GoalTexts::max_lag,
    }
}
