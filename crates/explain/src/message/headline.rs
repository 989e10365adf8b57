//! The statements of a verdict, in words.

use super::figures::{count, rough_duration, short_instant};
use super::{Names, capital, fill, join, texts};
use crate::assessment::{Assessment, Part};
use crate::headline::{Headline, Outage, Tone};
use crate::unfinished::Unfinished;
use highwater_protocol::{Micros, NodeId, Time};
use highwater_scenario::Lang;
use highwater_scenario::keys::Unsimulated;
use highwater_sim::ledger::total;
use highwater_sim::{Action, Schedule};
use highwater_words::VerdictTexts;

pub(crate) fn first_sentence(statement: &Headline, lang: Lang) -> String {
    let t = highwater_words::texts(lang).verdict;
    match statement {
        Headline::NotGuaranteed(acks) => fill(t.head_not_guaranteed, &[&acks.to_string()]),
        Headline::Duplicated(records) => fill(t.head_duplicated, &[&count(*records)]),
        Headline::Lost(_)
        | Headline::AtRisk(_)
        | Headline::NoWrites
        | Headline::Good
        | Headline::Empty => sentence(statement, lang),
        _ => fill(t.head_but, &[&clause(statement, lang)]),
    }
}

/// A statement that follows the first sentence.
pub fn sentence(statement: &Headline, lang: Lang) -> String {
    capital(clause(statement, lang) + texts(lang).full_stop)
}

/// All that there is to say about a part, in one or a few sentences.
pub fn part(assessment: &Assessment, part: Part, lang: Lang) -> String {
    let t = highwater_words::texts(lang).verdict;
    let sentences = assessment.about(part).map(|statement| sentence(statement, lang));
    let is_used = assessment.tone_of(part) == Tone::Good;
    sentences.reduce(|all, next| join(&all, &next)).unwrap_or_else(|| match part {
        Part::Data if is_used => sentence(&Headline::Good, lang),
        Part::Data => sentence(&Headline::Empty, lang),
        Part::Writes if is_used => t.writes_well.to_owned(),
        Part::Writes => t.writes_untested.to_owned(),
        Part::Reads if is_used => t.reads_well.to_owned(),
        Part::Reads => t.reads_untested.to_owned(),
    })
}

fn clause(statement: &Headline, lang: Lang) -> String {
    use Headline::*;
    let t = highwater_words::texts(lang).verdict;
    let of = |template, records: &u64| fill(template, &[&count(*records)]);
    match statement {
        Lost(records) => of(t.lost, records),
        AtRisk(records) => of(t.at_risk, records),
        NoWrites => t.no_writes.to_owned(),
        WritesStopped { since, of } if of.is_empty() => fill(t.stopped, &[&short_instant(*since)]),
        WritesStopped { since, of } => {
            fill(t.stopped_of, &[&short_instant(*since), &of.join(texts(lang).list)])
        }
        Diverged { partition, others } => fill(t.diverged, &[&and_more(partition, *others, t)]),
        Duplicated(records) => of(t.duplicated, records),
        Missed { consumer, records } => fill(t.missed, &[consumer, &count(*records)]),
        Failed(records) => of(t.failed, records),
        WriteOutage(outage) => write_outage(outage, t),
        ReadOutage(outage) => read_outage(outage, t),
        Reordered(records) => of(t.reordered, records),
        Waited(length) => fill(t.waited, &[&rough_duration(*length)]),
        NoLeader { partition, time, others: 0 } => {
            fill(t.no_leader, &[partition, &rough_duration(*time)])
        }
        NoLeader { time, others, .. } => {
            fill(t.no_leaders, &[&count(others + 1), &rough_duration(*time)])
        }
        ReadAndGone(records) => of(t.read_and_gone, records),
        NotGuaranteed(acks) => fill(t.not_guaranteed, &[&acks.to_string()]),
        Good => t.good.to_owned(),
        Empty => t.empty.to_owned(),
    }
}

fn and_more(partition: &str, others: usize, t: &VerdictTexts) -> String {
    match others {
        0 => partition.to_owned(),
        _ => fill(t.more_partitions, &[partition, &count(others)]),
    }
}

fn write_outage(outage: &Outage, t: &VerdictTexts) -> String {
    let (name, length) = (outage.name.as_deref().unwrap_or_default(), length(outage, t));
    let template = match (&outage.name, &outage.partitions) {
        (None, None) => t.write_outage,
        (Some(_), None) => t.write_outage_of,
        (None, Some(_)) => t.write_outage_in,
        (Some(_), Some(_)) => t.write_outage_of_in,
    };
    let said = fill(template, &[name, &partitions(outage, t), &length]);
    with_others(said, outage.others, t.more_producers)
}

fn read_outage(outage: &Outage, t: &VerdictTexts) -> String {
    let (name, length) = (outage.name.as_deref().unwrap_or_default(), length(outage, t));
    let template = if outage.partitions.is_some() { t.read_outage_in } else { t.read_outage };
    let said = fill(template, &[name, &partitions(outage, t), &length]);
    with_others(said, outage.others, t.more_consumers)
}

fn with_others(said: String, others: usize, template: &str) -> String {
    if others == 0 { said } else { fill(template, &[&said, &count(others)]) }
}

fn partitions(outage: &Outage, t: &VerdictTexts) -> String {
    match &outage.partitions {
        Some(affected) if affected.count > 1 => fill(t.partitions, &[&count(affected.count)]),
        Some(affected) => affected.worst.clone(),
        None => String::new(),
    }
}

/// `for 8.2 s, from 6 s to 14.2 s`
fn length(outage: &Outage, t: &VerdictTexts) -> String {
    let rough = |time: Time| rough_duration(Micros(time.0));
    let all = rough_duration(total(&outage.intervals));
    match outage.intervals[..] {
        _ if outage.partitions.as_ref().is_some_and(|it| it.count > 1) => {
            fill(t.for_up_to, &[&all])
        }
        [(from, to)] if to == outage.end => fill(t.for_the_rest, &[&all, &rough(from)]),
        [(from, to)] => fill(t.for_once, &[&all, &rough(from), &rough(to)]),
        _ => fill(t.for_often, &[&all, &rough(outage.end), &count(outage.intervals.len())]),
    }
}

/// That a run ends in the middle of a failure, and which one.
pub fn unfinished(unfinished: &Unfinished, names: &Names) -> String {
    let t = highwater_words::texts(names.lang).verdict;
    let state = |template, of: fn(&Action) -> Option<NodeId>| {
        let nodes: Vec<NodeId> = unfinished.repairs.iter().filter_map(of).collect();
        (!nodes.is_empty()).then(|| fill(template, &[&names.nodes(&nodes), &count(nodes.len())]))
    };
    let down = state(t.is_down, |it| if let Action::Start(node) = it { Some(*node) } else { None });
    let paused =
        state(t.is_paused, |it| if let Action::Resume(node) = it { Some(*node) } else { None });
    let links = unfinished.repairs.contains(&Action::HealAll).then(|| t.link_fails.to_owned());
    let states: Vec<String> = [down, paused, links].into_iter().flatten().collect();
    match states.is_empty() {
        true => t.unrecovered.to_owned(),
        false => fill(t.unfinished, &[&names.clauses(states)]),
    }
}

/// What to write into the script to see how the failure ends.
pub fn run_on(unfinished: &Unfinished, schedule: &Schedule, names: &Names) -> String {
    let t = highwater_words::texts(names.lang).verdict;
    let lines = unfinished.lines(schedule).into_iter().map(|line| format!("`{line}`"));
    let template = if unfinished.is_stuck { t.repair_and_run_on } else { t.run_on };
    fill(template, &[&names.list(lines.collect())])
}

/// The settings that could decide the result and aren't simulated: a sentence for each part of
/// Kafka that they belong to.
pub fn not_simulated(schedule: &Schedule, names: &Names) -> Vec<String> {
    let words = highwater_words::texts(names.lang);
    let mut parts: Vec<(Unsimulated, Vec<String>)> = Vec::new();
    for key in &schedule.environment.omitted.not_simulated {
        let Some(part) = Unsimulated::of(key) else { continue };
        match parts.iter_mut().find(|(known, _)| *known == part) {
            Some((_, keys)) => keys.push(key.clone()),
            None => parts.push((part, vec![key.clone()])),
        }
    }
    let sentence = |(part, keys): (Unsimulated, Vec<String>)| {
        fill(words.verdict.not_simulated, &[&names.list(keys), part.consequence(words)])
    };
    parts.into_iter().map(sentence).collect()
}
