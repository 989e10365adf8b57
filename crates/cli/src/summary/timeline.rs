//! What happened, in order of time.

use crate::style::{Style, pad};
use highwater_explain::message::Names;
use highwater_explain::message::facts::{FactWriter, KeyFacts};
use highwater_explain::message::figures::{count, instant};
use highwater_protocol::{Event, FactId, Micros, PartitionId, Time};
use highwater_report::FactReport;
use highwater_sim::{Fact, Run, TraceEvent, WorldEvent};
use std::collections::BTreeMap;
use std::io::{self, Write};

/// More lines than this nobody reads; the JSON has them all.
const LINES_MAX: usize = 400;

/// With groups, the timeline is an overview too.
const GROUPED_LINES_MAX: usize = 25;

/// Events of one kind in several partitions share a line if they are this close to the first.
const TOGETHER: Micros = Micros::from_secs(2);

/// An event, and how many others it stands for.
struct Line {
    time: Time,
    sentence: String,
    cause: Option<String>,
    others: usize,
}

/// Writes the key events, as the playground lists them. With `is_grouped`, the same thing in many
/// partitions takes one line.
pub(crate) fn write(
    run: &Run,
    is_grouped: bool,
    style: Style,
    out: &mut impl Write,
) -> io::Result<()> {
    let x = style.texts().summary;
    style.heading(x.timeline, out)?;
    let limit = if is_grouped { GROUPED_LINES_MAX } else { LINES_MAX };
    let names = Names::new(run, style.lang);
    let writer = FactWriter { schedule: run.schedule(), history: run.history(), names };
    // Nobody needs to read that an internal topic was created.
    let is_routine = |fact: &Fact| {
        fact.time == Time::ZERO
            && partition_of(fact).is_some_and(|id| run.history().is_internal(id))
    };
    let key = key_facts(run);
    let mut facts = key.iter().filter(|(_, it)| !is_routine(it));
    let mut lines: Vec<Line> = Vec::new();
    let mut last_of_kind: BTreeMap<String, usize> = BTreeMap::new();
    let mut more = 0;
    for (id, fact) in facts.by_ref() {
        let (sentence, cause) = (writer.sentence(*id, fact), writer.cause(*id, fact));
        if is_grouped && let Some(partition) = partition_of(fact) {
            let kind =
                kind(&sentence.replace(writer.names.partition(partition), ""), cause.as_deref());
            let last = last_of_kind.get(&kind).map(|index| &mut lines[*index]);
            if let Some(last) = last.filter(|last| fact.time <= last.time + TOGETHER) {
                last.others += 1;
                continue;
            }
            last_of_kind.insert(kind, lines.len());
        }
        if lines.len() == limit {
            more = 1;
            break;
        }
        lines.push(Line { time: fact.time, sentence, cause, others: 0 });
    }
    for Line { time, sentence, cause, others } in lines {
        let cause = cause.map_or(String::new(), |cause| x.cause(&cause));
        let others = if others == 0 { String::new() } else { x.like_it(&count(others)) };
        let (time, notes) = (instant(time), style.paint.dim(&(cause + &others)));
        writeln!(out, "  {time:>12}  {sentence}{notes}")?;
    }
    match more + facts.count() {
        0 => Ok(()),
        more if is_grouped => writeln!(out, "  {}", x.more_grouped(&count(more))),
        more => writeln!(out, "  {}", x.more(&count(more))),
    }
}

/// The first refusal of a series has the records of all of it.
fn key_facts(run: &Run) -> Vec<(FactId, Fact)> {
    let (mut key, mut all) = (KeyFacts::default(), Vec::<(FactId, Fact)>::new());
    let mut series = BTreeMap::new();
    for (id, fact) in &run.trace().facts {
        let is_key = key.takes(fact);
        let TraceEvent::Node(Event::Refused { partition, error, count, .. }) = fact.event else {
            all.extend(is_key.then_some((*id, *fact)));
            continue;
        };
        let of = (fact.node, partition, error.name());
        let first = series.get(&of).filter(|_| !is_key).map(|it: &usize| &mut all[*it].1.event);
        if let Some(TraceEvent::Node(Event::Refused { count: sum, .. })) = first {
            *sum += count;
        } else {
            series.insert(of, all.len());
            all.push((*id, *fact));
        }
    }
    all
}

fn partition_of(fact: &Fact) -> Option<PartitionId> {
    match fact.event {
        TraceEvent::Node(event) => event.partition(),
        TraceEvent::World(
            WorldEvent::PowerLost { partition, .. } | WorldEvent::LogLost { partition, .. },
        ) => Some(partition),
        TraceEvent::World(_) => None,
    }
}

/// The words of an event without its numbers: events with the same words are of one kind.
fn kind(sentence: &str, cause: Option<&str>) -> String {
    let all = sentence.chars().chain(cause.unwrap_or_default().chars());
    all.filter(|c| c.is_alphabetic()).collect()
}

/// Writes every fact with its number and its cause's.
pub(crate) fn facts(facts: &[FactReport], style: Style, out: &mut impl Write) -> io::Result<()> {
    style.heading(style.texts().summary.facts, out)?;
    for fact in facts {
        let cause = fact.cause.map_or(String::new(), |cause| format!("  <- {cause}"));
        let (id, time, node) = (fact.id, instant(Time(fact.time_us)), pad(&fact.node, 16));
        let cause = style.paint.dim(&cause);
        writeln!(out, "  {id:>8}  {time:>12}  {node} {}{cause}", fact.text)?;
    }
    Ok(())
}
