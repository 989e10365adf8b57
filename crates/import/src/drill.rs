//! Says what single failures do to a [`Setup`], by counting replicas. See `docs/drill.md`.
//!
//! Nothing is simulated here, so a listing of any size takes one pass. Each finding has a small
//! script that shows it, and the tests check that counting and simulating agree.

mod baseline;
mod changes;
mod cluster;
mod doubts;
pub(crate) mod edit;
mod example;
mod findings;
mod notation;
mod noted;
pub(crate) mod part;
mod remarks;
mod report;
mod restart;
pub(crate) mod rollout;
mod subject;
mod trials;
pub(crate) mod weakening;
mod wording;

pub use baseline::{Baseline, BaselineFinding};
pub(crate) use notation::step;
pub use report::*;

use crate::{Input, Setup};
use changes::Changes;
use cluster::Cluster;
use doubts::Doubts;
use highwater_words::{Lang, texts};
use notation::Files;
use wording::Wording;

#[derive(Clone, Debug, Default)]
pub struct Options {
    /// Ids of nodes that are down together. If there are any, no other failure is tried.
    pub down: Vec<u32>,
    /// An earlier report. Its findings aren't new.
    pub baseline: Option<Baseline>,
    pub lang: Lang,
}

/// The setup has no node with an id of [`Options::down`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct UnknownNode {
    id: u32,
    known: String,
}

impl UnknownNode {
    pub fn message(&self, lang: Lang) -> String {
        texts(lang).drill.unknown_node(&self.id.to_string(), &self.known)
    }
}

/// Tries the failures on a setup. `inputs` are the files that it was read from: changes are written
/// in their style.
///
/// # Errors
/// If [`Options::down`] names a node that isn't there.
pub fn drill(
    setup: &Setup,
    inputs: &[Input],
    options: &Options,
) -> Result<DrillReport, UnknownNode> {
    report(setup, inputs, options, Purpose::Survey { is_covered: false, accepts: &|_| false })
}

#[derive(Clone, Copy)]
pub(crate) enum Purpose<'a> {
    Survey {
        /// Whether the cluster that this setup lacks is judged as another setup.
        is_covered: bool,
        accepts: &'a dyn Fn(&DrillDoubt) -> bool,
    },
    /// With the changes for every topic, however many there are.
    Patch,
}

pub(crate) fn report(
    setup: &Setup,
    inputs: &[Input],
    options: &Options,
    purpose: Purpose,
) -> Result<DrillReport, UnknownNode> {
    let setup = &*part::with_usual_brokers(setup);
    let mut cluster = Cluster::of(setup);
    let known = || crate::script::ranges(setup.nodes.iter().map(|node| node.id.value));
    let index =
        |id: &u32| cluster.index(*id).ok_or_else(|| UnknownNode { id: *id, known: known() });
    let down = options.down.iter().map(index).collect::<Result<Vec<usize>, _>>()?;
    let (trials, tallies) = trials::run(&mut cluster, down);
    let words = Wording::new(&cluster, options.lang);
    let is_for_patch = matches!(purpose, Purpose::Patch);
    let changes =
        Changes { cluster: &cluster, files: Files::new(setup, inputs, options.lang), is_for_patch };
    let doubts = Doubts::of(setup);
    let mut findings = findings::of(&tallies, &trials, &changes, &words, &doubts);
    let mut of_containers = noted::findings(&cluster, options.lang);
    of_containers.retain(|it| options.down.is_empty() || it.cause == DrillCause::UnknownVoters);
    let zookeeper = of_containers.extract_if(.., |it| it.cause == DrillCause::NoMajority).next();
    let zookeepers_outcome = zookeeper.as_ref().map(|finding| finding.title.clone());
    findings.extend(zookeeper);
    let has_quorum = of_containers.iter().all(|it| it.cause != DrillCause::UnknownVoters);
    findings.splice(..0, of_containers);
    if let Some(baseline) = &options.baseline {
        baseline.mark(&mut findings);
    }
    let (lang, kafka) = (options.lang, setup.kafka.value.to_string());
    let headline = words.headline(&findings, &trials, options.baseline.is_some());
    let result =
        if findings.iter().any(|it| it.new) { DrillResult::Findings } else { DrillResult::Passed };
    let mut report = DrillReport {
        trials: trials.iter().map(|trial| words.trial(trial)).collect(),
        not_judged: remarks::not_judged(&cluster, lang),
        development: findings.iter().any(|it| it.cause == DrillCause::OnlyBroker),
        findings,
        ..DrillReport::empty(kafka, result, headline, words.setup(doubts.has_open_nodes()))
    };
    doubts.add_to(&mut report, setup, purpose, lang);
    if report.passed && !report.cannot_tell.is_empty() {
        (report.result, report.passed) = (DrillResult::CannotTell, false);
        report.headline = words.texts.cannot_tell_one.to_owned();
    }
    if report.passed && report.doubts.is_empty() {
        report.covers = words.covers();
    }
    if doubts.notes.is_empty() {
        report.remarks = remarks::of(&report.findings, &changes);
        if let Some((sentence, remark)) = remarks::without_transactions(&changes) {
            report.broken.push(sentence);
            report.remarks.insert(0, remark);
        }
    }
    report.remarks.extend(remarks::of_storage(setup, lang));
    let is_whole = doubts.notes.is_empty() && !part::is_part(setup);
    if is_whole && report.cannot_tell.is_empty() && has_quorum {
        report.outcomes = words.outcomes(&trials);
        report.outcomes.extend(zookeepers_outcome);
        report.restart = words.restart(restart::groups(&cluster), &trials);
    } else {
        report.trials.iter_mut().for_each(|trial| trial.goes_on.clear());
    }
    Ok(report)
}
