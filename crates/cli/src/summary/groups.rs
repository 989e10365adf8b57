//! Many partitions or consumers in a few lines: those that fared alike together, the worst first.

use crate::style::Style;
use highwater_explain::groups::{self, End, Fared, alike};
use highwater_explain::message::figures::{count, rough_duration, runs};
use highwater_protocol::Micros;
use highwater_report::ConsumerReport;
use highwater_sim::Run;
use highwater_sim::ledger::Ledger;
use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};

/// The most groups that are listed.
const GROUPS_MAX: usize = 6;
/// The most names on a line.
const NAMES_MAX: usize = 3;
/// The most runs of partition numbers on a line.
const RUNS_MAX: usize = 8;

pub(crate) fn partitions(
    run: &Run,
    ledger: &Ledger,
    style: Style,
    out: &mut impl Write,
) -> io::Result<()> {
    let (x, list) = (style.texts().summary, style.texts().verdict.list);
    let lines = |group: &Vec<Fared>| {
        let sum =
            |of: fn(&Fared) -> u64| Some(group.iter().map(of).sum::<u64>()).filter(|it| *it > 0);
        let end = match group[0].end {
            End::InSync => x.all_in_sync,
            End::IsrReduced => x.isr_reduced,
            End::NoLeader => x.no_working_leader,
        };
        let state = [
            sum(|own| own.lost).map(|lost| x.group_lost(&count(lost))),
            sum(|own| own.at_risk).map(|at_risk| x.group_at_risk(&count(at_risk))),
            Some(end.to_owned()),
        ];
        let state = state.into_iter().flatten().collect::<Vec<_>>().join(list);
        let head =
            x.partition_group(&count(group.len()), &partition_names(run, group, list), &state);
        let longest = |i: usize| group.iter().map(|own| own.times()[i]).max().unwrap_or_default();
        (head, super::interruptions([0, 1, 2].map(longest), style))
    };
    write(&groups::partitions(run, ledger), lines, style, out)?;
    writeln!(out, "  {}", style.paint.dim(x.grouped))
}

/// `orders/0–7, 12, audit/3`
fn partition_names(run: &Run, group: &[Fared], list: &str) -> String {
    let mut topics: BTreeMap<_, BTreeSet<u64>> = BTreeMap::new();
    for own in group.iter().filter_map(|own| run.history().partition(own.availability.partition)) {
        topics.entry(own.topic).or_default().insert(own.index.into());
    }
    let names = highwater_scenario::Names::new(run.schedule());
    let most = RUNS_MAX / topics.len().clamp(1, NAMES_MAX);
    let of_topic = |(topic, numbers): (_, BTreeSet<u64>)| {
        let numbers: Vec<u64> = numbers.into_iter().collect();
        let successive = numbers.chunk_by(|one, next| one + 1 == *next);
        let successive: Vec<_> = successive.map(|run| (run[0], run.len() as u64)).collect();
        format!("{}/{}", names.topic(topic), runs(&successive, most))
    };
    first_names(topics.into_iter().map(of_topic), list)
}

pub(crate) fn consumers(
    all: Vec<&ConsumerReport>,
    style: Style,
    out: &mut impl Write,
) -> io::Result<()> {
    let (x, list) = (style.texts().summary, style.texts().verdict.list);
    let behind = |own: &ConsumerReport| own.positions.iter().map(|place| place.behind).sum::<i64>();
    let stopped = |own: &ConsumerReport| {
        let partitions = own.outages.partitions.iter().map(|partition| partition.total_us);
        Micros(partitions.max().unwrap_or(0).max(own.outages.total_us))
    };
    let groups = alike(all, |own| {
        // A few records are always on their way, so only the order of magnitude counts.
        let magnitude = (behind(own) / 10).checked_ilog10();
        ((own.missed > 0, magnitude, stopped(own) > Micros::ZERO), stopped(own))
    });
    let lines = |group: &Vec<&ConsumerReport>| {
        let names = first_names(group.iter().map(|own| own.name.clone()), list);
        let most = group.iter().map(|own| behind(own)).max().unwrap_or(0);
        let head = match group.len() {
            1 => x.one_consumer(&names, &count(most)),
            many => x.consumer_group(&count(many), &names, &count(most)),
        };
        let missed = group.iter().map(|own| own.missed).max().filter(|missed| *missed > 0);
        let stopped = Some(stopped(group[0])).filter(|time| *time > Micros::ZERO);
        let harm = [
            missed.map(|missed| x.group_missed(&count(missed))),
            stopped.map(|time| x.reads_stopped(&rough_duration(time))),
        ];
        (head, harm.into_iter().flatten().collect::<Vec<_>>().join(list))
    };
    write(&groups, lines, style, out)
}

/// Writes a line for each of the first groups, and a second one if that isn't empty.
fn write<T>(
    groups: &[Vec<T>],
    lines: impl Fn(&Vec<T>) -> (String, String),
    style: Style,
    out: &mut impl Write,
) -> io::Result<()> {
    for (head, details) in groups.iter().take(GROUPS_MAX).map(lines) {
        writeln!(out, "  {head}")?;
        if !details.is_empty() {
            writeln!(out, "    {details}")?;
        }
    }
    match groups.iter().skip(GROUPS_MAX).map(Vec::len).sum::<usize>() {
        0 => Ok(()),
        others => writeln!(out, "  {}", style.texts().summary.other_groups(&count(others))),
    }
}

fn first_names(mut names: impl Iterator<Item = String>, list: &str) -> String {
    let mut first: Vec<String> = names.by_ref().take(NAMES_MAX).collect();
    first.extend(names.next().map(|_| "…".to_owned()));
    first.join(list)
}
