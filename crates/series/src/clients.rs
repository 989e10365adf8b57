//! The lines of what clients saw.

use crate::GraphKind;
use crate::line::Line;
use highwater_explain::Analysis;
use highwater_explain::figures::duration;
use highwater_protocol::group::GroupId;
use highwater_protocol::{Micros, Time, order};
use highwater_sim::ledger::harms::{Owner, Scorecard};
use highwater_sim::ledger::{RecordRun, Timeline};
use highwater_sim::schedule::LimitMeasure;
use highwater_sim::{Run, Schedule, Series};
use highwater_words::{GraphTexts, Lang, count};

fn of_timeline(name: &str, timeline: &Timeline) -> Line {
    Line::new(name, &mut timeline.points())
}

/// Writes that failed or still wait have a line of their own, if there are any.
pub(crate) fn latencies(analysis: &Analysis, words: &GraphTexts) -> Vec<Line> {
    let mut lines = Vec::new();
    for (spec, own) in analysis.run.schedule().producers.iter().zip(&analysis.ledger.producers) {
        lines.push(of_timeline(&spec.name, &own.latencies));
        let others = of_timeline(&words.unacknowledged(&spec.name), &own.unacknowledged);
        lines.extend((!others.known.is_empty()).then_some(others));
    }
    lines
}

/// Each client with its name. A group stands for its members.
fn clients(analysis: &Analysis, lang: Lang) -> Vec<(&Scorecard, String)> {
    let consumers = &analysis.run.schedule().consumers;
    let cards = analysis.assessment.scorecards().cards.iter();
    let named = cards.filter_map(|card| match card.owner {
        Owner::Partition => None,
        Owner::Consumer if consumers[usize::from(card.index)].group().is_some() => None,
        Owner::Group => Some((card, highwater_words::chart(lang).group(&card.name))),
        _ => Some((card, card.name.clone())),
    });
    named.collect()
}

pub(crate) fn delays(analysis: &Analysis, lang: Lang) -> Vec<Line> {
    let readers = clients(analysis, lang).into_iter().filter(|it| it.0.owner != Owner::Producer);
    readers.map(|(card, name)| of_timeline(&name, &card.end_to_end)).collect()
}

pub(crate) fn lags(run: &Run, lang: Lang) -> Vec<Line> {
    let groups = run.schedule().groups().zip(&run.history().groups);
    let each = groups.map(|((_, name), group)| {
        Line::new(&highwater_words::chart(lang).group(name), &mut group.lag(run.history()))
    });
    each.collect()
}

/// During an outage a line is as high as that outage is long. Of outages that overlap in several
/// partitions, the longest counts.
pub(crate) fn outages(analysis: &Analysis, lang: Lang) -> Vec<Line> {
    let of_client = |(card, name): (&Scorecard, String)| {
        let parts = analysis.ledger.single_outages(card.owner, card.index);
        let mut all = Vec::from_iter(parts.iter().map(|part| part.when));
        order::sort(&mut all);
        let mut points = vec![(Time::ZERO, Some(0))];
        for (from, to) in all {
            let length = Some(to.since(from).0 as i64);
            match &mut points[..] {
                [.., (_, longest), (end, _)] if from < *end => {
                    (*longest, *end) = (length.max(*longest), to.max(*end));
                }
                _ => points.extend([(from, length), (to, Some(0))]),
            }
        }
        // An outage that the run ends in hasn't ended.
        points.pop_if(|(end, _)| *end == analysis.run.now());
        Line::new(&name, &mut points.into_iter())
    };
    clients(analysis, lang).into_iter().map(of_client).collect()
}

/// Each outcome of all producers together, and then of each one. Of a real program, only the
/// acknowledgements are known.
pub(crate) fn records(analysis: &Analysis, lang: Lang) -> Vec<Line> {
    let (words, chart) = (highwater_words::graph(lang), highwater_words::chart(lang));
    let (history, schedule) = (analysis.run.history(), analysis.run.schedule());
    let count = |series: &Series, time| series.at(time).unwrap_or(0);
    let outcomes = [chart.acknowledged, words.sent, words.failed, words.lost];
    let mut by_outcome = [const { Vec::new() }; 4];
    let mut add = |outcome: usize, who: &str, count_at: &dyn Fn(Time) -> i64| {
        let name = chart.listed(who, outcomes[outcome]);
        by_outcome[outcome].push(Line::rate(&name, history.now, count_at));
    };
    for (index, own) in history.producers.iter().enumerate() {
        let who = &schedule.producers[index].name;
        let runs = analysis.ledger.producers[index].runs.iter();
        let lost = Vec::from_iter(runs.filter(|records| records.is_lost()));
        add(0, who, &|time| count(&own.acknowledged, time));
        add(1, who, &|time| count(&own.produced, time));
        add(2, who, &|time| count(&own.refused, time));
        add(3, who, &|time| among_first(&lost, count(&own.produced, time).unsigned_abs()));
    }
    if let Some(program) = schedule.program().filter(|_| !history.program.acknowledged.is_empty()) {
        add(0, &program.name, &|time| count(&history.program.acknowledged, time));
    }
    let known = outcomes.iter().zip(&by_outcome).filter(|(_, lines)| !lines.is_empty());
    let mut lines = Vec::from_iter(known.map(|(name, lines)| Line::sum(name, lines)));
    if by_outcome[0].len() > 1 {
        lines.extend(by_outcome.into_iter().flatten());
    }
    lines
}

/// How many of these records are among the first that their producer sent.
fn among_first(runs: &[&RecordRun], sent: u64) -> i64 {
    runs.iter().map(|records| sent.saturating_sub(records.first).min(records.count) as i64).sum()
}

/// The script's limits that belong into a graph.
pub(crate) fn limits(schedule: &Schedule, kind: GraphKind, lang: Lang) -> Vec<(i64, String)> {
    let words = highwater_words::graph(lang);
    let own = schedule.limits.iter().filter(|limit| graph_of(limit.measure) == kind);
    let each = own.map(|limit| {
        let who = match limit.owner {
            Owner::Producer => &schedule.producers[usize::from(limit.of)].name,
            Owner::Consumer => &schedule.consumers[usize::from(limit.of)].name,
            _ => schedule.group_name(GroupId(limit.of)),
        };
        let text = match limit.measure {
            LimitMeasure::MaxLag => words.limit(who, &count(limit.bound)),
            LimitMeasure::P99Latency => words.p99_limit(who, &duration(Micros(limit.bound))),
            _ => words.limit(who, &duration(Micros(limit.bound))),
        };
        // Far above any value of a run, a higher line would only overflow its scale.
        (limit.bound.min(1 << 50) as i64, text)
    });
    each.collect()
}

pub(crate) fn graph_of(measure: LimitMeasure) -> GraphKind {
    match measure {
        LimitMeasure::Outage => GraphKind::Outages,
        LimitMeasure::P99Latency | LimitMeasure::MaxLatency => GraphKind::Latency,
        LimitMeasure::MaxLag => GraphKind::Lag,
    }
}
