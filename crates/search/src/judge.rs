//! What a search looks for in a run.

use crate::slices;
use highwater_protocol::config::Features;
use highwater_report::expect;
use highwater_scenario::ast::Measure;
use highwater_scenario::{Expectation, Plan};
use highwater_sim::ledger::LimitResult;
use highwater_sim::ledger::harms::{self, Kind};
use highwater_sim::pause::at_once;
use highwater_sim::{Outcome, ProducerOutcome, Recording, Run, Schedule, Violation};

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Harm {
    /// A grave harm of the ledger's or an exceeded limit, and its amount.
    Grave(Kind, u64),
    Violated(Violation),
    /// An expectation that failed, without the word `expect`.
    Unmet(String),
    /// A limit neither held nor was exceeded.
    Undecided,
}

impl Harm {
    /// The ledger's harm to prevent. A violation or a failed expectation usually comes with a loss.
    pub(crate) fn kind(&self) -> Kind {
        if let Harm::Grave(kind, _) = self { *kind } else { Kind::Lost }
    }

    /// Whether both are the same harm; time and number of records may differ.
    pub(crate) fn is_like(&self, other: &Harm) -> bool {
        match (self, other) {
            (Harm::Grave(own, _), Harm::Grave(other, _)) => own == other,
            (Harm::Violated(own), Harm::Violated(other)) => own.check == other.check,
            _ => self == other,
        }
    }
}

/// What counts as harm.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Looks {
    /// Only violated guarantees: random scripts can also lose records that aren't guaranteed.
    Guarantees,
    /// Every grave harm, violated guarantees and failed expectations.
    Everything,
}

impl Looks {
    /// What a run must record for this.
    pub(crate) fn recording(self, plan: &Plan) -> Recording {
        let reads_history = plan.expectations.iter().any(Expectation::reads_history);
        match self == Looks::Everything && (reads_history || can_miss(&plan.schedule)) {
            true => Recording::History,
            false => Recording::Outcome,
        }
    }

    /// Finishes a run as far as needed to see the harm.
    pub(crate) async fn finish(self, run: &mut Run, expectations: &[Expectation]) {
        let may_settle = expectations.iter().all(is_of_losses) && !can_miss(run.schedule());
        match self == Looks::Everything && may_settle {
            true => run.settle().await,
            false => slices::finish(run).await,
        }
    }

    /// The worst harm in a finished run; `None` if it was cut short.
    pub(crate) fn harm(self, run: &Run, expectations: &[Expectation]) -> Option<Harm> {
        if run.is_cut_short() {
            return None;
        }
        let violated = || run.violations().first().cloned().map(Harm::Violated);
        if self == Looks::Guarantees {
            return violated();
        }
        let outcome = run.outcome();
        let mut others = expectations.iter().filter(|it| it.limits().is_empty());
        let mut unmet = || others.find(|expectation| !expect::holds(expectation, run, &outcome));
        let unmet = || unmet().map(|expectation| Harm::Unmet(expectation.text.clone()));
        let of_kinds = |kinds: &[Kind]| kinds.iter().find_map(|kind| grave(*kind, run, &outcome));
        let worst = of_kinds(&FIRST).or_else(violated).or_else(unmet);
        // Records at risk are often no finding, and must not hide a limit then.
        match worst.or_else(|| of_limits(run)) {
            open @ (None | Some(Harm::Undecided)) => of_kinds(&other_grave()).or(open),
            worst => worst,
        }
    }
}

/// The worst limit that was exceeded, or else that one is undecided.
fn of_limits(run: &Run) -> Option<Harm> {
    run.schedule().limits.first()?;
    let ledger = at_once(run.ledger_of_harms());
    let all = ledger.limits.iter().map(|it| it.measured);
    let over = all.clone().filter(|it| it.result == LimitResult::Exceeded);
    let worst = over.min_by_key(|it| it.limit.kind());
    let undecided = all.clone().any(|it| it.result == LimitResult::Undecided);
    worst
        .map(|it| Harm::Grave(it.limit.kind(), it.amount()))
        .or(undecided.then_some(Harm::Undecided))
}

/// The grave harms that say more than a violated guarantee. Records are often skipped because
/// others were lost, so a skip goes first.
const FIRST: [Kind; 5] = [Kind::Skipped, Kind::Unwritten, Kind::Hanging, Kind::Exposed, Kind::Lost];

/// The worst first.
fn other_grave() -> Vec<Kind> {
    let others = Kind::ALL.iter().copied().filter(|kind| kind.is_grave() && !FIRST.contains(kind));
    let mut others: Vec<Kind> = others.collect();
    highwater_protocol::order::sort_by_key(&mut others, |kind| kind.severity());
    others
}

/// Only a history shows what a consumer outside a group has missed.
fn can_miss(schedule: &Schedule) -> bool {
    schedule.consumers.iter().any(|own| own.group().is_none())
}

/// The outcome has the ledger's sums, at a fraction of its cost.
fn grave(kind: Kind, run: &Run, outcome: &Outcome) -> Option<Harm> {
    let of_producers = |of: fn(&ProducerOutcome) -> u64| outcome.producers.iter().map(of).sum();
    let amount: u64 = match kind {
        Kind::Lost => of_producers(|producer| producer.lost),
        Kind::Skipped => outcome.groups.iter().map(|group| group.skipped).sum(),
        Kind::Unwritten => outcome.groups.iter().map(|group| group.unwritten).sum(),
        Kind::Hanging => of_producers(|producer| producer.hanging),
        Kind::Exposed => of_producers(|producer| producer.exposed),
        Kind::AtRisk => of_producers(|it| it.at_risk),
        Kind::Diverged => run.divergences().iter().filter(|it| it.is_lasting).count() as u64,
        _ if can_miss(run.schedule()) => {
            let all = harms::of(run, &at_once(run.ledger_of_harms()));
            all.iter().find(|own| own.kind == kind)?.amount()
        }
        _ => 0,
    };
    (amount > 0).then_some(Harm::Grave(kind, amount))
}

pub(crate) fn loss(outcome: &Outcome) -> Option<Harm> {
    let lost: u64 = outcome.producers.iter().map(|producer| producer.lost).sum();
    (lost > 0).then_some(Harm::Grave(Kind::Lost, lost))
}

/// Whether an expectation is only about records that are lost or differ by the end. That doesn't
/// change once a cluster has settled.
pub(crate) fn is_of_losses(expectation: &Expectation) -> bool {
    let Expectation { measure, at, .. } = expectation;
    matches!(measure, Measure::Lost | Measure::LostValues | Measure::Diverged) && at.is_none()
}

/// Runs a script to its end with every check. `None` if it doesn't compile.
///
/// # Panics
/// If the simulator panics, which is a bug.
pub(crate) async fn run(
    script: &str,
    features: Option<Features>,
    looks: Looks,
) -> Option<(Plan, Run)> {
    let (plan, mut run) = prepared(script, features, looks)?;
    slices::finish(&mut run).await;
    Some((plan, run))
}

/// The run of a script at its start, with every check. `features` replace the rules of its Kafka
/// version, whose guarantees must still hold.
fn prepared(script: &str, features: Option<Features>, looks: Looks) -> Option<(Plan, Run)> {
    let mut plan = highwater_scenario::compile(script).plan?;
    let promised = plan.schedule.features;
    if let Some(features) = features {
        let elr = promised.eligible_leader_replicas && features.eligible_leader_replicas;
        plan.schedule.features = Features { eligible_leader_replicas: elr, ..features };
    }
    let recording = looks.recording(&plan);
    let schedule = plan.schedule.clone();
    Some((plan, Run::checking_for(schedule, recording, promised)))
}

/// The harm that a script does. Of the losses of a run that settles early, the number can differ
/// from that at its end.
pub(crate) async fn harm(script: &str, features: Option<Features>, looks: Looks) -> Option<Harm> {
    let (plan, mut run) = prepared(script, features, looks)?;
    looks.finish(&mut run, &plan.expectations).await;
    looks.harm(&run, &plan.expectations)
}
