//! The causes of a run's harms, found by running its schedule again with fewer faults, with fixes
//! of Kafka and with other seeds.

use crate::bug::Bug;
use highwater_protocol::metadata::ConfigKey;
use highwater_protocol::{PartitionId, order};
use highwater_sim::ledger::harms::{Harm, Harms};
use highwater_sim::{Action, Run, Schedule};
use highwater_trials::causes::first_trials;
use highwater_trials::causes::{Found, find};
use highwater_trials::{Fault, Runner};
use highwater_trials::{Question, Trial};

pub use highwater_sim::ledger::harms::Kind;
pub use highwater_trials::causes::{Cause, Faults, Piece};

/// The worst harm is tried with so many further seeds, and with `SEEDS` in all if they differ.
const FIRST_SEEDS: u64 = 2;
const SEEDS: u64 = 8;

/// An amount that is this many times another one isn't about the same.
const SPREAD: u64 = 2;

/// Other timing alone can change an amount by one in so many.
const SLIVER: u64 = 20;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Causes {
    pub faults: Vec<Fault>,
    /// For each harm that the verdict states, the worst first.
    pub found: Found,
    /// If replicas have diverged: the bug whose fix, with all earlier ones, prevents that.
    pub bug: Option<Bug>,
    /// The harms that are no smaller in a partition if the settings forbid unclean elections.
    pub(crate) without_unclean: Vec<(Kind, Option<PartitionId>)>,
    /// If the worst harm depends on the seed.
    pub chance: Option<Chance>,
    /// Whether the budget ran out among the seeds.
    pub lacks_seeds: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Chance {
    pub kind: Kind,
    /// How many seeds were run, the script's own included, and how many of them had the harm.
    pub seeds: u64,
    pub harmed: u64,
    /// The least and the greatest amount.
    pub range: (u64, u64),
}

/// What a fault has to do with the harms.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Role {
    Needed,
    /// It is enough for a harm, and so is another one.
    Either,
    Bystander,
}

pub(crate) fn amount(harms: &[Harm], kind: Kind) -> u64 {
    harms.iter().find(|harm| harm.kind == kind).map_or(0, Harm::amount)
}

/// Whether a trial has a new kind of harm, or half as much again of one. The line that it lacks
/// is then a remedy, such as a setting that ends an outage.
fn is_worse(trial: &[Harm], harms: &Harms) -> bool {
    trial.iter().any(|harm| 2 * harm.amount() > 3 * harms.get(harm.kind).map_or(0, Harm::amount))
}

/// Turns the fixes on in the order of their releases. A later one can hide the bug too.
async fn diverging_bug(runner: &mut Runner) -> Option<Bug> {
    let mut features = runner.schedule().features;
    for bug in Bug::DIVERGING {
        if !bug.is_fixed_in(features) {
            bug.fix_in(&mut features);
            let trial = runner.changed(&|schedule| schedule.features = features);
            if amount(&runner.harms(&trial).await?, Kind::Diverged) == 0 {
                return Some(bug);
            }
        }
    }
    None
}

fn forbid_unclean(schedule: &mut Schedule) {
    const KEY: ConfigKey = ConfigKey::UncleanLeaderElectionEnable;
    schedule.controller_config.unclean_leader_election_enable = false;
    schedule.brokers.iter_mut().for_each(|it| it.config.unclean_leader_election_enable = false);
    schedule.topics.iter_mut().for_each(|it| it.configs.retain(|(key, _)| *key != KEY));
    for timed in &mut schedule.actions {
        match &mut timed.action {
            Action::CreateTopic(spec) => spec.configs.retain(|(key, _)| *key != KEY),
            Action::SetTopicConfig { key: KEY, value, .. }
            | Action::SetClusterConfig { key: KEY, value } => *value = Some(0),
            _ => {}
        }
    }
}

/// `None` if there is nothing to try, or if the budget runs out.
async fn without_unclean(
    runner: &mut Runner,
    run: &Run,
    harms: &Harms,
) -> Option<Vec<(Kind, Option<PartitionId>)>> {
    let mut changes = run.history().partitions.iter().flat_map(|it| it.changes.array_windows());
    let has_unclean = changes
        .any(|[before, after]| after.2.registration.is_elected_uncleanly(&before.2.registration));
    let of_records = Vec::from_iter(harms.iter().filter(|harm| !harm.kind.is_wait()));
    (has_unclean && !of_records.is_empty()).then_some(())?;
    let trial = runner.harms(&runner.changed(&forbid_unclean)).await?;
    let mut remaining = Vec::new();
    for harm in of_records {
        let other = trial.iter().find(|other| other.kind == harm.kind);
        for id in order::distinct(harm.parts.iter().map(|part| part.partition)) {
            let share = |harm: &Harm| -> u64 {
                harm.parts.iter().filter(|part| part.partition == id).map(|part| part.amount).sum()
            };
            if other.map_or(0, share) >= share(harm) - share(harm) / SLIVER {
                remaining.push((harm.kind, id));
            }
        }
    }
    Some(remaining)
}

fn later_seed(runner: &Runner, step: u64, question: Question) -> Trial {
    Trial {
        question,
        ..runner.changed(&|schedule| schedule.seed = schedule.seed.wrapping_add(step))
    }
}

/// These trials end as soon as they have lost about as many records as the run.
fn first_seeds(runner: &Runner, harm: &Harm) -> Vec<Trial> {
    let original = harm.amount();
    let question = match harm.kind {
        Kind::Lost => Question::Lost(original - original / 4..=original + original / 4),
        _ => Question::Harms,
    };
    (1..=FIRST_SEEDS).map(|step| later_seed(runner, step, question.clone())).collect()
}

/// The outer `None` if the budget runs out.
async fn chance(runner: &mut Runner, harm: &Harm) -> Option<Option<Chance>> {
    if chance_in(runner, harm, &first_seeds(runner, harm)).await?.is_none() {
        return Some(None);
    }
    let trials: Vec<Trial> =
        (1..SEEDS).map(|step| later_seed(runner, step, Question::about(harm.kind))).collect();
    runner.run_ahead(&trials);
    chance_in(runner, harm, &trials).await
}

async fn chance_in(runner: &mut Runner, harm: &Harm, trials: &[Trial]) -> Option<Option<Chance>> {
    let (kind, original) = (harm.kind, harm.amount());
    let mut chance = Chance { kind, seeds: 1, harmed: 1, range: (original, original) };
    // Only numbers of records are compared: an outage can outlast a trial.
    let is_counted = matches!(kind, Kind::Lost | Kind::Skipped | Kind::AtRisk);
    let varies = |chance: &Chance| {
        chance.harmed < chance.seeds || is_counted && chance.range.1 > chance.range.0 * SPREAD
    };
    for trial in trials {
        let other = amount(&runner.harms(trial).await?, kind);
        chance.seeds += 1;
        chance.harmed += u64::from(other > 0);
        chance.range = (chance.range.0.min(other), chance.range.1.max(other));
    }
    Some(varies(&chance).then_some(chance))
}

impl Causes {
    /// Runs the trials, with a pause after each moment of work.
    pub(crate) async fn find(runner: &mut Runner, run: &Run, harms: &Harms) -> Causes {
        let mut causes = Causes { faults: runner.faults().to_vec(), ..Causes::default() };
        let stated = Vec::from_iter(harms.stated().cloned());
        let Some(worst) = stated.first() else { return causes };
        let trials = first_trials(runner);
        runner.run_ahead(&[trials.clone(), first_seeds(runner, worst)].concat());
        causes.found = find(runner, &stated).await;
        for fault in causes.found.bystanders.clone() {
            let without = runner.harms(&trials[fault]).await;
            if without.is_some_and(|without| is_worse(&without, harms)) {
                causes.found.bystanders.remove(&fault);
            }
        }
        if harms.is_stated(Kind::Diverged) {
            causes.bug = diverging_bug(runner).await;
        }
        causes.without_unclean = without_unclean(runner, run, harms).await.unwrap_or_default();
        match chance(runner, worst).await {
            Some(chance) => causes.chance = chance,
            None => causes.lacks_seeds = true,
        }
        causes
    }

    pub(crate) fn cause(&self, kind: Kind) -> Option<&Cause> {
        self.found.causes.iter().find(|cause| cause.kind == kind)
    }

    /// The script's lines of these faults, ascending.
    pub fn lines(&self, faults: &Faults) -> Vec<u32> {
        let mut lines: Vec<u32> = faults.iter().map(|fault| self.faults[*fault].line).collect();
        order::sort(&mut lines);
        lines
    }

    /// The line of each fault whose role is known. One that only changes a sliver has none.
    pub fn roles(&self) -> Vec<(u32, Role)> {
        let pieces = || self.found.causes.iter().flat_map(|cause| &cause.pieces);
        let role = |fault: usize| match () {
            () if pieces().any(|piece| piece.needed.contains(&fault)) => Some(Role::Needed),
            () if pieces().any(|piece| piece.faults().contains(&fault)) => Some(Role::Either),
            () => self.found.bystanders.contains(&fault).then_some(Role::Bystander),
        };
        let each = self.faults.iter().enumerate();
        each.filter_map(|(place, fault)| Some((fault.line, role(place)?))).collect()
    }
}
