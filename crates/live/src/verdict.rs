//! The result in sentences. They say only what the brokers saw.

use crate::notices::limit;
use crate::script::Script;
use highwater_explain::message::figures::{count, rough_duration, short_instant};
use highwater_protocol::internal::TopicRole;
use highwater_protocol::{Micros, Time};
use highwater_report::ActionReport;
use highwater_report::program::{ProgramRecordsReport, ProgramReport};
use highwater_sim::Run;
use highwater_sim::ledger::Fate;
use highwater_wire::Limit;
use highwater_words::{ClusterTexts, Texts, texts};
use std::collections::BTreeSet;

/// Losses, or topics, that are named.
const PLACES_MAX: usize = 5;
/// Notices that are printed. A program can cause any number of different ones.
const NOTICES_MAX: usize = 20;
/// A delay that a client's timeouts could notice.
const BEHIND_NOTABLY: Micros = Micros::from_millis(500);

/// What happened outside the simulation.
#[derive(Clone, Default)]
pub struct Circumstances {
    /// The program's exit status, if it failed.
    pub failure: Option<String>,
    pub limit: Option<Limit>,
    /// A limit stopped the run, and its journal doesn't say which.
    pub has_unnamed_limit: bool,
    /// The exit status of the original run, if its replay would have a lower one.
    pub least_status: u8,
    /// How far the simulation was behind the clock at most.
    pub behind: Micros,
    pub notices: Vec<String>,
    pub told: BTreeSet<String>,
}

impl Circumstances {
    pub fn after(failure: Option<String>) -> Circumstances {
        Circumstances { failure, ..Circumstances::default() }
    }

    /// Whether the run failed, whatever its expectations say.
    pub fn is_broken(&self) -> bool {
        self.failure.is_some() || self.is_at_limit() || self.least_status > 0
    }

    fn is_at_limit(&self) -> bool {
        self.limit.is_some() || self.has_unnamed_limit
    }

    /// The tool's exit status for a run with this report.
    pub fn status(&self, report: &ProgramReport) -> u8 {
        self.least_status.max(if self.is_at_limit() { 2 } else { u8::from(!report.passed) })
    }

    pub fn outcome(&self, report: ProgramReport) -> Outcome {
        Outcome { status: self.status(&report), is_broken: self.is_broken(), report }
    }

    /// Keeps a sentence for the verdict. `false` if one about the same `subject` came before.
    pub fn note(&mut self, subject: &str, sentence: &str) -> bool {
        let is_new = self.told.len() < NOTICES_MAX && self.told.insert(subject.to_owned());
        self.notices.extend(is_new.then(|| sentence.to_owned()));
        is_new
    }
}

pub struct Outcome {
    pub report: ProgramReport,
    /// The tool's exit status.
    pub status: u8,
    /// Whether the run failed, whatever its expectations say.
    pub is_broken: bool,
}

/// The report so far, with its verdict.
pub fn report(script: &Script, run: &Run, around: &Circumstances) -> ProgramReport {
    let (mut report, lang) =
        (ProgramReport::new(&script.plan, run, &run.ledger()), script.source.lang);
    let (x, now) = (texts(lang).cluster, short_instant(run.now()));
    let (mut lines, mut notices) = (harms(&report, texts(lang)), around.notices.iter().cloned());
    if !report.connected {
        // A connection that was closed says more than that nothing connected.
        lines = vec![notices.next().unwrap_or_else(|| x.nothing_connected.to_owned())];
    }
    lines.extend(around.limit.map(|reached| x.limit(&now, &limit(reached, x))));
    lines.extend(around.has_unnamed_limit.then(|| x.limit_unnamed(&now)));
    lines.extend(around.failure.as_ref().map(|status| x.failed(status)));
    let unmet = report.expects.iter().filter(|expect| !expect.held);
    lines.extend(
        unmet.map(|it| texts(lang).summary.unmet(&it.line.to_string(), &it.text, &it.found)),
    );
    if run.now() == run.schedule().end && report.connected {
        // During the run, some always wait for their acknowledgement.
        let unanswered = report.unacknowledged;
        lines.extend((unanswered > 0).then(|| x.unacknowledged(&count(unanswered))));
        let too_late = |line: &u32| x.too_late(&line.to_string(), &now, script.line(*line));
        lines.extend(report.unreached_lines.iter().map(too_late));
    }
    lines.extend(without_effect(&report.actions, script));
    lines.extend(writes(&report, x).chain(reads(&report, x)).chain(scripted(run, x)));
    lines.extend(own_topics(run, texts(lang)).into_iter().chain(notices));
    lines.extend(
        (around.behind >= BEHIND_NOTABLY).then(|| x.behind(&rough_duration(around.behind))),
    );
    report.passed &= !around.is_broken();
    report.verdict = lines;
    report
}

/// The answer: the records that came to harm, or that none did.
fn harms(report: &ProgramReport, t: &Texts) -> Vec<String> {
    let (x, all) = (t.cluster, count(report.acknowledged));
    let mut lines = Vec::new();
    for (fate, own) in [(Fate::Lost, report.lost), (Fate::AtRisk, report.at_risk)] {
        let mut runs: Vec<_> =
            report.records.iter().filter(|it| it.fate == fate).cloned().collect();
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
        lines.extend((own > 0).then(|| match fate {
            Fate::Lost => x.lost(&count(own), &all),
            _ => x.undecided(&count(own), &all),
        }));
        lines.extend(runs.iter().take(PLACES_MAX).map(|run| place(run, t)));
        let others: u64 = runs.iter().skip(PLACES_MAX).map(|run| run.count).sum();
        lines.extend((others > 0).then(|| x.more_places(&count(others))));
    }
    let exposed = (with_fate(report, Fate::Exposed), ClusterTexts::exposed as Counted);
    lines.extend(counted([exposed, (report.hanging, ClusterTexts::hanging)], x));
    if lines.is_empty() {
        lines.push(match report.acknowledged {
            0 => x.none_acknowledged.to_owned(),
            _ => x.none_lost(&all),
        });
    }
    let open = (with_fate(report, Fate::Open), ClusterTexts::open as Counted);
    lines.extend(counted([open, (report.held_back, ClusterTexts::held_back)], x));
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

/// A sentence for each line of which no action was possible.
pub fn without_effect(actions: &[ActionReport], script: &Script) -> Vec<String> {
    let x = texts(script.source.lang).cluster;
    let mut idle: BTreeSet<u32> = actions.iter().map(|action| action.line).collect();
    // What undoes an action comes later, and doesn't count.
    idle.retain(|line| {
        let mut own = actions.iter().filter(|action| action.line == *line).peekable();
        let first = own.peek().map(|action| action.time_us);
        own.all(|action| !action.done || Some(action.time_us) != first)
    });
    idle.into_iter().map(|line| x.no_effect(&line.to_string(), script.line(line))).collect()
}

type Counted = fn(&ClusterTexts, &str) -> String;

/// A sentence for each count that isn't 0.
fn counted(counts: impl IntoIterator<Item = (u64, Counted)>, x: &ClusterTexts) -> Vec<String> {
    counts.into_iter().filter(|(own, _)| *own > 0).map(|(own, say)| say(x, &count(own))).collect()
}

fn with_fate(report: &ProgramReport, fate: Fate) -> u64 {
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
        highwater_sim::Action::CreateTopic(spec) => Some(spec),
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
    let unfetched = report.unfetched.iter();
    let unfetched = unfetched
        .map(|it| x.unfetched(&format!("{}/{}", it.topic, it.partition), &count(it.count)));
    fetched.into_iter().chain(again).chain(unfetched)
}

/// The script's own producers, which the other sentences leave out.
fn scripted(run: &Run, x: &ClusterTexts) -> Vec<String> {
    let specs = &run.schedule().producers;
    let outcomes = if specs.is_empty() { Vec::new() } else { run.outcome().producers };
    let both = specs.iter().zip(outcomes);
    both.map(|(spec, own)| x.of_producer(&spec.name, &count(own.acknowledged), &count(own.lost)))
        .collect()
}
