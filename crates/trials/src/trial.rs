//! One trial: how it differs from the run, and how far it has to go.

use crate::Fault;
use crate::slices::{STEP, advance_to};
use highwater_protocol::{Micros, Time, order};
use highwater_sim::ledger::DELAY;
use highwater_sim::ledger::harms::{self, Harm, Kind};
use highwater_sim::pause::pause;
use highwater_sim::run::checkpoints::Checkpoints;
use highwater_sim::{BYTES_MAX, Recording, Run, Schedule};
use std::ops::RangeInclusive;
use std::sync::Arc;

/// What it costs to copy a run and to read its harms, in events.
pub(crate) fn fixed_cost(run: &Run) -> u64 {
    (100 * run.history().partitions.len() + run.schedule().actions.len()) as u64
}

/// By default, the run itself.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Trial {
    /// The faults that are left out, by their indices, ascending.
    pub without: Vec<usize>,
    /// How much later the other faults come.
    pub shift: Micros,
    /// A schedule with other settings or another seed, and the same actions.
    pub schedule: Option<Arc<Schedule>>,
    pub question: Question,
}

impl Trial {
    /// Whether the result of this trial is also that of another one.
    pub(crate) fn answers(&self, other: &Trial) -> bool {
        let is_wider = matches!(
            (&self.question, &other.question),
            (Question::Harms, _) | (Question::Losses, Question::Lost(_))
        );
        (is_wider || self.question == other.question)
            && (&self.without, self.shift, &self.schedule)
                == (&other.without, other.shift, &other.schedule)
    }
}

/// A trial ends when its question is answered.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub enum Question {
    /// How much is left of each of the run's harms?
    #[default]
    Harms,
    /// Which records are lost? Later outages don't matter.
    Losses,
    /// Is the number of lost records in this range? Once it is, later faults aren't run.
    Lost(RangeInclusive<u64>),
}

impl Question {
    /// How much is left of one harm?
    pub fn about(kind: Kind) -> Question {
        if kind == Kind::Lost { Question::Losses } else { Question::Harms }
    }
}

pub(crate) struct Tried {
    /// `None` if the trial was cut short.
    pub harms: Option<Arc<[Harm]>>,
    /// In events. It doesn't depend on the checkpoint that the trial started from.
    pub cost: u64,
    /// The widest question that it has answered.
    pub question: Question,
}

/// The run that trials differ from. Threads share it.
pub(crate) struct Original {
    pub schedule: Schedule,
    pub faults: Vec<Fault>,
    events: u64,
    /// How far the run has come. No trial goes further.
    pub end: Time,
    /// From when on a trial may end.
    horizon: Time,
    /// The same for the lost records alone. With any, a trial's cluster must also have settled.
    loss_horizon: Option<Time>,
}

impl Original {
    pub(crate) fn new(run: &Run, faults: Vec<Fault>, harms: &[Harm]) -> Original {
        let end = run.now();
        // A loss is final once the cluster has settled. The fate of other records can change later.
        let horizon = |harm: &Harm| {
            let last = harm.parts.iter().map(|part| part.when.1).max();
            // A percentile needs all records.
            let ends = harm.kind.is_time() && harm.kind != Kind::P99Limit;
            last.filter(|_| ends || harm.kind == Kind::Lost)
                .map_or(end, |last| end.min(last + DELAY * 2))
        };
        Original {
            schedule: run.schedule().as_written().into_owned(),
            faults,
            events: run.events(),
            end,
            horizon: harms.iter().map(horizon).max().unwrap_or(end),
            loss_horizon: harms.iter().find(|harm| harm.kind == Kind::Lost).map(horizon),
        }
    }

    /// Whether a trial only leaves out faults that come too late to matter.
    pub(crate) fn is_same(&self, trial: &Trial) -> bool {
        let is_late =
            |fault: &usize| self.faults[*fault].at > self.horizon && self.loss_horizon.is_none();
        trial.schedule.is_none() && trial.shift == Micros::ZERO && trial.without.iter().all(is_late)
    }

    pub(crate) fn schedule_of(&self, trial: &Trial) -> Schedule {
        let mut schedule = trial.schedule.as_deref().unwrap_or(&self.schedule).clone();
        for (place, fault) in self.faults.iter().enumerate() {
            let is_kept = trial.without.binary_search(&place).is_err();
            for index in &fault.actions {
                let at = &mut schedule.actions[*index as usize].at;
                *at = if is_kept { *at + trial.shift } else { Time::NEVER };
            }
        }
        schedule.actions.retain(|timed| timed.at != Time::NEVER);
        order::sort_by_key(&mut schedule.actions, |timed| timed.at);
        schedule
    }

    /// Runs a trial for at most `budget` events of its own.
    pub(crate) async fn run(&self, trial: &Trial, past: &mut Past, budget: u64) -> Tried {
        let schedule = self.schedule_of(trial);
        let parting = self.schedule.first_difference(&schedule).min(self.end);
        let shared = self.events * (1_000 * parting.0 / self.end.0.max(1)) / 1_000;
        let horizon =
            self.loss_horizon.filter(|_| trial.question != Question::Harms).unwrap_or(self.horizon);
        let last_action = schedule.actions.last().map_or(Time::ZERO, |timed| timed.at);
        // Every trial gets this far, whichever checkpoint it starts from.
        let horizon = if trial.question == Question::Losses {
            horizon.max(last_action.min(self.end))
        } else {
            horizon
        };
        let mut run = past.resume(&schedule, horizon);
        run.limit(shared + budget, BYTES_MAX);
        let mut harms = None;
        if let Question::Lost(enough) = &trial.question {
            self.settle(&mut run, horizon, Run::is_settled_for_now).await;
            let answers = |harm: &Harm| harm.kind == Kind::Lost && enough.contains(&harm.amount());
            if run.now() < last_action.min(self.end) {
                harms = self.harms(&mut run).await.filter(|harms| harms.iter().any(answers));
            }
        } else if trial.schedule.is_none() && trial.shift == Micros::ZERO {
            self.leave_checkpoints(&mut run, trial, (parting, horizon), past).await;
        }
        let is_early = harms.is_some();
        if !is_early {
            let is_over =
                if self.loss_horizon.is_some() { Run::is_settled } else { |_: &Run| true };
            self.settle(&mut run, horizon, is_over).await;
            harms = self.harms(&mut run).await;
        }
        let question = match is_early {
            true => trial.question.clone(),
            false if run.now() < self.horizon => Question::Losses,
            false => Question::Harms,
        };
        let cost = run.events().saturating_sub(shared) + fixed_cost(&run);
        Tried { harms, cost, question }
    }

    /// Runs on, and leaves a checkpoint before each fault that another trial may leave out.
    async fn leave_checkpoints(
        &self,
        run: &mut Run,
        trial: &Trial,
        (parting, horizon): (Time, Time),
        past: &mut Past,
    ) {
        // A copy must save more than it costs.
        let least = fixed_cost(run).max(self.events / 32);
        let mut last = run.events();
        for fault in self.faults.iter().filter(|fault| fault.at <= horizon) {
            let before = Time(fault.at.0.saturating_sub(1));
            let checkpoints = match before < parting {
                true => &mut past.original,
                // Later trials leave out more faults, and often the first one.
                false if trial.without.len() > 1 || trial.without == [0] => &mut past.last_trial,
                false => return,
            };
            if before > run.now() {
                advance_to(run, before).await;
                if run.events() >= last + least {
                    checkpoints.keep(run);
                    last = run.events();
                }
            }
        }
    }

    /// Runs on to `time`, and from there in steps until `is_over`.
    async fn settle(&self, run: &mut Run, time: Time, is_over: fn(&Run) -> bool) {
        advance_to(run, time).await;
        while run.now() < self.end && !run.is_cut_short() && !is_over(run) {
            // In step with a producer, every look could find a batch on its way.
            let step = Micros(STEP.0.max(self.end.0 / 500) + 1_013);
            advance_to(run, self.end.min(run.now() + step)).await;
            pause().await;
        }
    }

    async fn harms(&self, run: &mut Run) -> Option<Arc<[Harm]>> {
        if run.is_cut_short() {
            return None;
        }
        if run.now() == self.schedule.end {
            run.finish();
        }
        Some(harms::of(run, &run.ledger_of_harms().await).into())
    }
}

/// The checkpoints of one thread's trials.
#[derive(Default)]
pub(crate) struct Past {
    original: Checkpoints,
    last_trial: Checkpoints,
}

impl Past {
    fn resume(&self, schedule: &Schedule, time: Time) -> Run {
        let resumed =
            self.last_trial.resume(schedule, time).or_else(|| self.original.resume(schedule, time));
        resumed.unwrap_or_else(|| {
            Run::recording(schedule.clone(), Recording::History).without_snapshots()
        })
    }
}
