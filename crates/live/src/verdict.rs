//! Sentences of the verdict. They say only what the brokers saw.

use crate::circumstances::Circumstances;
use crate::script::Script;
use highwater_explain::message::figures::{count, rough_duration, short_instant};
use highwater_explain::message::{Names, headline};
use highwater_protocol::internal::TopicRole;
use highwater_protocol::{Micros, Time};
use highwater_report::ActionReport;
use highwater_report::program::{ProgramGroupReport, ProgramRecordsReport, ProgramReport};
use highwater_sim::ledger::Fate;
use highwater_sim::{Action, Run};
use highwater_words::{ClusterTexts, Texts, texts};
use std::collections::BTreeSet;

/// Losses, or topics, that are named.
const PLACES_MAX: usize = 5;
/// A delay that a client's timeouts could notice.
const BEHIND_NOTABLY: Micros = Micros::from_millis(500);

/// What follows the findings, and doesn't decide the result.
pub(crate) fn details(
    report: &ProgramReport,
    run: &Run,
    around: &Circumstances,
    t: &Texts,
) -> Vec<String> {
    let (x, mut lines) = (t.cluster, Vec::new());
    // During the run, some always wait for their acknowledgement.
    let unanswered = if run.now() == run.schedule().end { report.unacknowledged } else { 0 };
    let counts: [(u64, Counted); 3] = [
        (with_fate(report, Fate::Open), ClusterTexts::open),
        (report.held_back, ClusterTexts::held_back),
        (unanswered, ClusterTexts::unacknowledged),
    ];
    lines.extend(counted(counts, x).into_iter().chain(writes(report, x)).chain(reads(report, x)));
    lines.extend(may_return(report, run).then(|| x.stays_deleted.to_owned()));
    lines.extend(own_topics(run, t).into_iter().chain(around.notices.iter().cloned()));
    lines.extend(
        (around.behind >= BEHIND_NOTABLY).then(|| x.behind(&rough_duration(around.behind))),
    );
    lines
}

/// The script's settings that could decide the result, and aren't simulated. Lines that were sent
/// to the cluster count too.
pub(crate) fn not_simulated(script: &Script, run: &Run) -> Vec<String> {
    headline::not_simulated(&script.plan.schedule, &Names::new(run, script.source.lang))
}

/// A topic that the program read both before its deletion and after it was created again.
pub(crate) fn created_again(run: &Run) -> Option<&str> {
    let (history, mut seen) = (run.history(), BTreeSet::new());
    let read = history.program.read.iter().filter_map(|id| Some(history.partition(*id)?.topic));
    let mut names = BTreeSet::from_iter(read).into_iter().map(|id| run.schedule().topic_name(id));
    names.find(|name| !seen.insert(*name))
}

/// Whether the run has a crash, and deleted records in a topic that still exists.
fn may_return(report: &ProgramReport, run: &Run) -> bool {
    let mut past = run.schedule().actions.iter().filter(|timed| timed.at <= run.now());
    let mut deleted = report.records.iter().filter(|it| it.fate == Fate::Expired);
    past.any(|timed| matches!(timed.action, Action::Crash(_) | Action::PowerLoss(_)))
        && deleted.any(|it| run.metadata().topic_named(&it.topic).is_some())
}

/// How many records are lost, or at risk, and where.
pub(crate) fn losses(report: &ProgramReport, fate: Fate, t: &Texts) -> Vec<String> {
    let (x, own, all) = (t.cluster, count(with_fate(report, fate)), count(report.acknowledged));
    let mut runs: Vec<_> = report.records.iter().filter(|it| it.fate == fate).cloned().collect();
    // Markers and aborted records divide one loss into many runs.
    runs.dedup_by(|next, last| {
        let kind = |it: &ProgramRecordsReport| {
            (it.topic.clone(), it.partition, it.leader_epoch, it.acks.clone(), it.lost_at)
        };
        let goes_on = kind(next) == kind(last);
        if goes_on {
            last.count += next.count;
            last.acknowledged_us[1] = next.acknowledged_us[1];
        }
        goes_on
    });
    let mut lines =
        vec![if fate == Fate::Lost { x.lost(&own, &all) } else { x.undecided(&own, &all) }];
    lines.extend(runs.iter().take(PLACES_MAX).map(|run| place(run, t)));
    let others: u64 = runs.iter().skip(PLACES_MAX).map(|run| run.count).sum();
    lines.extend((others > 0).then(|| x.more_places(&count(others))));
    lines
}

fn place(run: &ProgramRecordsReport, t: &Texts) -> String {
    let (x, partition) = (t.cluster, format!("{}/{}", run.topic, run.partition));
    let [from, to] = run.acknowledged_us.map(|time| short_instant(Time(time)));
    let when = if from == to { t.why.at(&from) } else { t.why.from_to(&from, &to) };
    let (place, cause) = match run.offset {
        Some(offset) => {
            let cause = run.lost_at.map(|election| {
                let (broker, time) = (election.leader.to_string(), Time(election.time_us));
                let say = [ClusterTexts::elected, ClusterTexts::elected_uncleanly];
                say[usize::from(election.unclean)](x, &broker, &short_instant(time))
            });
            (x.place(&count(run.count), &partition, &offset.to_string(), &run.acks, &when), cause)
        }
        None => {
            let cause = (run.fate == Fate::Lost).then(|| x.never_written.to_owned());
            (x.no_place(&count(run.count), &partition, &when), cause)
        }
    };
    cause.map_or_else(|| place.clone(), |cause| x.and_why(&place, &cause))
}

/// Each line of which no action was possible, with its sentence.
pub(crate) fn without_effect(
    actions: &[ActionReport],
    script: &Script,
    around: &Circumstances,
) -> Vec<(u32, String)> {
    let x = texts(script.source.lang).cluster;
    let mut idle: BTreeSet<u32> = actions.iter().map(|action| action.line).collect();
    // What undoes an action comes later, and doesn't count.
    idle.retain(|line| {
        let mut own = actions.iter().filter(|action| action.line == *line).peekable();
        let first = own.peek().map(|action| action.time_us);
        around.idle_lines.contains(line)
            || own.all(|action| !action.done || Some(action.time_us) != first)
    });
    idle.into_iter()
        .map(|line| (line, x.no_effect(&line.to_string(), &script.line(line))))
        .collect()
}

type Counted = fn(&ClusterTexts, &str) -> String;

/// A sentence for each count that isn't 0.
fn counted(counts: impl IntoIterator<Item = (u64, Counted)>, x: &ClusterTexts) -> Vec<String> {
    counts.into_iter().filter(|(own, _)| *own > 0).map(|(own, say)| say(x, &count(own))).collect()
}

pub(crate) fn with_fate(report: &ProgramReport, fate: Fate) -> u64 {
    report.records.iter().filter(|run| run.fate == fate).map(|run| run.count).sum()
}

fn writes(report: &ProgramReport, x: &ClusterTexts) -> impl Iterator<Item = String> {
    let counts: [(u64, Counted); 3] = [
        (with_fate(report, Fate::Aborted), ClusterTexts::aborted),
        (with_fate(report, Fate::Expired), ClusterTexts::expired),
        (report.written_again, ClusterTexts::written_again),
    ];
    let unanswered = report.records.iter().any(|run| run.acks == "0").then(|| x.acks_0.to_owned());
    let refusals = report.refusals.iter().map(|it| x.refused(it.error, &count(it.batches)));
    unanswered.into_iter().chain(counted(counts, x)).chain(refusals)
}

/// Beside a script's topics, one of the program's own may be misspelt, or have too few replicas.
fn own_topics(run: &Run, t: &Texts) -> Option<String> {
    let schedule = run.schedule();
    let is_declared = schedule.topics.iter().any(|it| TopicRole::of_name(&it.name).is_none());
    let names = schedule.program()?.topics.iter().map(|topic| topic.name.as_str());
    let mut names = BTreeSet::from_iter(names);
    let created = schedule.actions.iter().filter_map(|timed| match &timed.action {
        Action::CreateTopic(spec) => Some(spec),
        _ => None,
    });
    for scripted in schedule.topics.iter().chain(created) {
        names.remove(scripted.name.as_str());
    }
    let mut names = Vec::from_iter(names);
    if names.len() > PLACES_MAX {
        names.splice(PLACES_MAX.., ["…"]);
    }
    (is_declared && !names.is_empty()).then(|| t.cluster.own_topics(&names.join(t.verdict.list)))
}

fn reads(report: &ProgramReport, x: &ClusterTexts) -> impl Iterator<Item = String> {
    let fetched = (report.fetched > 0).then(|| x.fetched(&count(report.fetched)));
    let again = (report.fetched_again > 0).then(|| x.fetched_again(&count(report.fetched_again)));
    let unfetched = report.unfetched.iter().take(PLACES_MAX);
    let unfetched = unfetched
        .map(|it| x.unfetched(&format!("{}/{}", it.topic, it.partition), &count(it.count)));
    let others: u64 = report.unfetched.iter().skip(PLACES_MAX).map(|it| it.count).sum();
    let others = (others > 0).then(|| x.more_places(&count(others)));
    fetched.into_iter().chain(groups(report, x)).chain(again).chain(unfetched).chain(others)
}

/// How far each of the program's groups has come.
pub(crate) fn groups(report: &ProgramReport, x: &ClusterTexts) -> Vec<String> {
    let one = |own: &ProgramGroupReport| {
        x.group(&own.group, &own.committed.to_string(), &own.lag.to_string())
    };
    report.groups.iter().take(PLACES_MAX).map(one).collect()
}
