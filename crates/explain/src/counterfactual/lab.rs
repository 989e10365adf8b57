//! Runs the trials of changes, and knows what each script has come to.

use std::cell::RefCell;
use std::sync::Arc;

use highwater_protocol::sorted::SortedMap;
use highwater_protocol::{Micros, Time, order};
use highwater_scenario::compile;
use highwater_sim::ledger::Ledger;
use highwater_sim::ledger::harms::{Harms, Kind, Owner, Scorecards};
use highwater_sim::pause::pause;
use highwater_sim::schedule::TimedAction;
use highwater_sim::{Action, ActionKind, Progress, Recording, Run, Schedule};

use super::rewrite::{lengthened, without_roles};
use super::settings::weakens_durability;
use super::{Burden, Change, GroupPrice, Harm, Helps, Price, Trial, merit};
use crate::Analysis;
use crate::contrast::{Measure, Pair};
use crate::rolling::Rolling;

/// The work between two pauses is about that of so many events.
pub(super) const EVENTS_PER_PAUSE: u64 = 500;
/// A change that helps is tried again with the next seeds, and with all actions so much later.
const SHIFTS: [Micros; 2] = [Micros(331_900), Micros(709_300)];
/// A run gets so much longer, at most so often, until its rolling restart is over.
const LONGER: Micros = Micros::from_secs(30);
const LONGER_MAX: u32 = 4;
/// A record that has no response so long after the end counts as failed.
const PATIENCE: Micros = Micros::from_secs(300);
/// The usual latency is the median of so many records at most.
const SAMPLES: usize = 101;

#[derive(Clone, Default)]
struct Outcome {
    /// `None` if the run was cut short.
    cards: Option<Arc<Scorecards>>,
    end: Time,
    weakens_durability: bool,
    /// How many brokers of a rolling restart have not had their turn.
    unrestarted: usize,
    /// Those, and the brokers that aren't back from their restart.
    away: usize,
}

pub(super) struct Lab {
    script: String,
    /// The script with the brokers that had its roles. In a trial, the same machines fail.
    fixed: String,
    schedule: Schedule,
    /// For each producer, the time of the first fault that its records met.
    calm_until: Vec<Time>,
    /// The run's scorecards, as trials are compared with them.
    before: RefCell<Arc<Scorecards>>,
    /// By script, and by the distance of the seed.
    known: RefCell<SortedMap<(String, usize), Outcome>>,
}

impl Lab {
    pub(super) fn new(analysis: &Analysis) -> Lab {
        let Analysis { script, plan, run, ledger, .. } = analysis;
        let fixed = without_roles(script, plan, run.schedule());
        let schedule = compile(&fixed).plan.map_or_else(|| plan.schedule.clone(), |it| it.schedule);
        let lab = Lab {
            script: script.to_owned(),
            schedule: Schedule { seed: plan.schedule.seed, end: plan.schedule.end, ..schedule },
            fixed,
            calm_until: calm_until(run),
            before: RefCell::default(),
            known: RefCell::default(),
        };
        let cards = lab.with_usual_latency(analysis.assessment.scorecards().clone(), run);
        lab.before.replace(Arc::new(cards));
        if !lab.has_open_records(ledger) {
            let outcome = lab.outcome_of(run, ledger, lab.before());
            lab.known.borrow_mut().insert((lab.fixed.clone(), 0), outcome);
        }
        lab
    }

    pub(super) fn before(&self) -> Arc<Scorecards> {
        self.before.borrow().clone()
    }

    /// `None` if the changes make no sense in this script, or no difference to it.
    pub(super) async fn trial(&self, harm: Harm, changes: Vec<Change>) -> Option<Trial> {
        let mut fixed = Change::apply_all(&changes, &self.fixed);
        self.schedule_of(&fixed, 0).filter(|schedule| *schedule != self.schedule)?;
        let original = self.outcome(&self.fixed, 0).await?;
        self.before.replace(original.cards.unwrap_or_else(|| self.before()));
        let mut outcome = self.outcome(&fixed, 0).await?;
        for doublings in 0..LONGER_MAX {
            if outcome.unrestarted > original.unrestarted || outcome.away > original.away {
                fixed = lengthened(&fixed, outcome.end + LONGER * (1 << doublings));
                outcome = self.outcome(&fixed, 0).await?;
            }
        }
        let (before, after) = (self.before(), outcome.cards.clone());
        let costs = |after: &Scorecards| {
            (Price::new(harm, &before, after).lost > 0, GroupPrice::new(&before, after).skipped > 0)
        };
        let (loses, skips) = after.as_deref().map(costs).unwrap_or_default();
        let burdens = changes.iter().map(|change| change.burden(&self.schedule));
        let mut trial = Trial {
            script: self.offered(&changes, &fixed, &outcome).await,
            helps: Helps::Not,
            weakens_durability: outcome.weakens_durability || loses,
            burden: burdens.max().unwrap_or(Burden::Nothing),
            accidents: Vec::new(),
            changes,
            after,
        };
        if outcome.unrestarted <= original.unrestarted {
            self.judge(harm, &fixed, &mut trial).await;
        }
        trial.weakens_durability |=
            skips && !trial.accidents.contains(&Measure::Harm(Kind::Skipped));
        Some(trial)
    }

    /// The script to offer keeps its roles, if they lead to the same result.
    async fn offered(&self, changes: &[Change], fixed: &str, outcome: &Outcome) -> String {
        if self.script != self.fixed {
            let script = Change::apply_all(changes, &self.script);
            if self.outcome(&script, 0).await.is_some_and(|own| own.cards == outcome.cards) {
                return script;
            }
        }
        fixed.to_owned()
    }

    /// Finds how much a change helps in every run, and which of its costs not every run has.
    async fn judge(&self, harm: Harm, script: &str, trial: &mut Trial) {
        let (before, Some(after)) = (self.before(), trial.after.clone()) else { return };
        let costs = |before: &Scorecards, after: &Scorecards| {
            Vec::from_iter(Pair { before, after }.prices().iter().map(|price| price.measure))
        };
        trial.helps = merit::helps(harm, &before, &after);
        // Another seed places replicas elsewhere, so these moves would be the wrong ones.
        if trial.changes.iter().any(|change| matches!(change, Change::Reassign { .. })) {
            return;
        }
        // With another placement, a much shorter outage has another cause.
        let least = if harm.kind.is_time() { harm.amount(&before) / 2 } else { 0 };
        for step in 1..=SHIFTS.len() {
            if trial.helps == Helps::Not {
                return;
            }
            let cards = async |script| self.outcome(script, step).await?.cards;
            let is_alike = |cards: &Arc<Scorecards>| harm.amount(cards) > least;
            let Some(old) = cards(&self.fixed).await.filter(is_alike) else { continue };
            let Some(new) = cards(script).await else { return trial.helps = Helps::Not };
            trial.helps = trial.helps.max(merit::helps(harm, &old, &new));
            let here = costs(&old, &new);
            // Timers add noise, so a fiftieth more is enough to confirm a cost.
            let holds =
                |it: &Measure| here.contains(it) || it.amount(&new) * 50 > it.amount(&old) * 51;
            trial.accidents.extend(costs(&before, &after).into_iter().filter(|it| !holds(it)));
        }
    }

    fn schedule_of(&self, script: &str, step: usize) -> Option<Schedule> {
        let mut schedule = compile(script).plan?.schedule;
        schedule.seed = self.schedule.seed.wrapping_add(step as u64);
        let shift = step.checked_sub(1).map_or(Micros::ZERO, |place| SHIFTS[place]);
        // A length that was not written depends on the actions.
        schedule.end = schedule.end.max(self.schedule.end) + shift;
        for timed in schedule.actions.iter_mut().filter(|timed| timed.at > Time::ZERO) {
            timed.at += shift;
        }
        Some(schedule)
    }

    /// `None` if the script has an error.
    async fn outcome(&self, script: &str, step: usize) -> Option<Outcome> {
        let key = (script.to_owned(), step);
        if let Some(known) = self.known.borrow().get(&key) {
            return Some(known.clone());
        }
        let schedule = self.schedule_of(script, step)?;
        let mut run = Box::new(Run::recording(schedule, Recording::History).without_snapshots());
        while run.advance(EVENTS_PER_PAUSE) == Progress::More {
            pause().await;
        }
        let mut outcome = Outcome::default();
        if !run.is_cut_short() {
            let ledger = run.ledger_in_slices().await;
            let mut cards = self.with_usual_latency(Harms::new(&run, &ledger).scorecards, &run);
            if self.has_open_records(&ledger) {
                follow_records(run.schedule().as_written().into_owned(), &mut cards).await;
            }
            outcome = self.outcome_of(&run, &ledger, Arc::new(cards));
        }
        self.known.borrow_mut().insert(key, outcome.clone());
        Some(outcome)
    }

    fn outcome_of(&self, run: &Run, ledger: &Ledger, cards: Arc<Scorecards>) -> Outcome {
        let Rolling { restarts, waiting } = Rolling::of(run, ledger);
        Outcome {
            cards: Some(cards),
            end: run.now(),
            weakens_durability: weakens_durability(&self.schedule, run.schedule()),
            unrestarted: waiting.len(),
            away: waiting.len() + restarts.iter().filter(|it| it.back.is_none()).count(),
        }
    }

    /// Whether failed writes are a harm to advise on, and more may follow after a run's end.
    fn has_open_records(&self, ledger: &Ledger) -> bool {
        let mut records = ledger.producers.iter().flat_map(|producer| &producer.runs);
        self.before().amount(Kind::Failed) > 0 && records.any(|records| records.unanswered)
    }

    /// Gives each producer the median latency of the same records in every run: those that were
    /// acknowledged before the first fault.
    /// A later release's `linger.ms` is no cost of its fix, so that is left out.
    fn with_usual_latency(&self, mut cards: Scorecards, run: &Run) -> Scorecards {
        for card in cards.cards.iter_mut().filter(|card| card.owner == Owner::Producer) {
            let index = usize::from(card.index);
            let own = &run.history().producers[index];
            let records = own.acknowledged.at(self.calm_until[index]).unwrap_or(0);
            let latency = |number| {
                Some(
                    own.acknowledged
                        .first_at_least(number)?
                        .since(own.produced.first_at_least(number)?),
                )
            };
            let samples = (1..=records).step_by(records as usize / SAMPLES + 1);
            let mut all = Vec::from_iter(samples.filter_map(latency));
            order::sort(&mut all);
            let linger = |schedule: &Schedule| schedule.producers[index].config.linger_ms;
            card.latency.p50 = match linger(run.schedule()) == linger(&self.schedule) {
                true => all.get(all.len().saturating_sub(1) / 2).copied().unwrap_or_default(),
                false => self.before().cards[index].latency.p50,
            };
        }
        cards
    }
}

/// A fault from before a producer's first acknowledgement is part of its usual surroundings.
fn calm_until(run: &Run) -> Vec<Time> {
    let actions = run.schedule().actions.iter();
    let faults = actions.filter(|timed| timed.action.kind() != ActionKind::Workload);
    let each = run.history().producers.iter().map(|own| {
        let first = own.acknowledged.first_at_least(1)?;
        faults.clone().map(|timed| timed.at).find(|at| *at > first)
    });
    each.map(|fault| fault.unwrap_or(run.now())).collect()
}

/// Runs a schedule on without new records, and notes how many of the pending ones fail.
async fn follow_records(mut schedule: Schedule, cards: &mut Scorecards) {
    let end = schedule.end;
    schedule.end = end + PATIENCE;
    schedule.actions.retain(|it| it.at <= end || it.action.kind() == ActionKind::Recovery);
    let steady = (0..).zip(&schedule.producers).filter(|(_, spec)| spec.config.input.is_none());
    let stops =
        steady.map(|(index, _)| TimedAction { at: end, action: Action::set_rate(index, None) });
    schedule.actions.extend(stops);
    order::sort_by_key(&mut schedule.actions, |timed| timed.at);
    let mut run = Box::new(Run::recording(schedule, Recording::Outcome));
    let mut wait = Micros::from_secs(2);
    while run.advance(EVENTS_PER_PAUSE) == Progress::More {
        if run.now() > end + wait {
            if run.outcome().producers.iter().all(|sent| sent.pending == 0) {
                break;
            }
            wait = wait * 2;
        }
        pause().await;
    }
    for (card, later) in cards.cards.iter_mut().zip(&run.outcome().producers) {
        let failed = later.refused + later.timed_out + later.pending;
        card.failing_later = Some(failed.saturating_sub(card.sent.refused + card.sent.timed_out));
    }
}
