//! Runs the trials of one run, each once, within a budget.

use crate::slices::{advance_to, finish};
use crate::trial::{Original, Past, Trial, Tried, fixed_cost};
use crate::{Fault, pool};
use highwater_protocol::{Micros, Time};
use highwater_sim::ledger::harms::{self, Harm, Kind};
use highwater_sim::pause::at_once;
use highwater_sim::run::checkpoints::{self, Checkpoints};
use highwater_sim::waits::{Outage, Phase, Replay};
use highwater_sim::{BYTES_MAX, EVENTS_MAX, Recording, Run, Schedule};
use std::cell::Cell;
use std::rc::Rc;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// All trials together may have this many times the events of the run, within these bounds. The
/// budget counts events, so that every machine gives the same answer.
const BUDGET_RUNS: u64 = 10;
const BUDGET_LEAST: u64 = 10_000_000;

/// Trials with other actions share the run until so long before their first difference.
const LEAD: Micros = Micros::from_secs(2);

pub struct Runner {
    original: Original,
    harms: Arc<[Harm]>,
    past: Past,
    /// For trials with other actions. Unlike `past`, it doesn't depend on the threads.
    start: Checkpoints,
    /// How many trials fit into memory beside the run, and how many run at a time.
    room: usize,
    threads: usize,
    budget: u64,
    spent: Rc<Cell<u64>>,
    known: Vec<(Trial, Arc<[Harm]>)>,
    /// Trials that other threads have run. They are paid for when they are asked for.
    ahead: Vec<(Trial, Tried)>,
}

impl Runner {
    /// For trials against these harms of a run. `lines` is as in [`Fault::all`].
    pub fn new(run: &Run, lines: &[u32], harms: &[Harm]) -> Runner {
        let faults = Fault::all(run.schedule(), lines, run.now());
        let bytes = run.bytes();
        let of_thread = bytes + (bytes * faults.len() as u64 / 2).min(2 * checkpoints::BYTES_MAX);
        Runner {
            original: Original::new(run, faults, harms),
            harms: harms.into(),
            past: Past::default(),
            start: Checkpoints::default(),
            room: (BYTES_MAX.saturating_sub(bytes) / of_thread) as usize,
            threads: 1,
            budget: (run.events() * BUDGET_RUNS).clamp(BUDGET_LEAST, EVENTS_MAX),
            spent: Rc::default(),
            known: Vec::new(),
            ahead: Vec::new(),
        }
    }

    /// Lowers the budget to this many events.
    pub fn limit(&mut self, events: u64) {
        self.budget = self.budget.min(events);
    }

    /// Lowers what is left of the budget to this many events.
    pub fn limit_rest(&mut self, events: u64) {
        self.limit(self.spent.get() + events);
    }

    pub fn has_budget(&self) -> bool {
        self.left() > 0 && self.room > 0
    }

    /// Lets [`Runner::run_ahead`] use so many threads, as far as their trials fit into memory.
    pub fn set_threads(&mut self, threads: usize) {
        self.threads = threads.min(self.room);
    }

    /// The events spent, which go on changing, and the budget.
    pub fn progress(&self) -> (Rc<Cell<u64>>, u64) {
        (Rc::clone(&self.spent), self.budget)
    }

    fn left(&self) -> u64 {
        self.budget - self.spent.get()
    }

    /// `None` if the budget doesn't cover so many events.
    fn spend(&self, events: u64) -> Option<()> {
        self.spent.set(self.budget.min(self.spent.get() + events));
        (self.left() > 0).then_some(())
    }

    pub fn schedule(&self) -> &Schedule {
        &self.original.schedule
    }

    pub fn faults(&self) -> &[Fault] {
        &self.original.faults
    }

    /// A trial with other settings or another seed.
    pub fn changed(&self, change: &dyn Fn(&mut Schedule)) -> Trial {
        let mut schedule = self.schedule().clone();
        change(&mut schedule);
        Trial { schedule: Some(Arc::new(schedule)), ..Trial::default() }
    }

    fn known(&self, trial: &Trial) -> Option<&Arc<[Harm]>> {
        let known = self.known.iter().find(|(own, _)| own.answers(trial)).map(|(_, harms)| harms);
        known.or(self.original.is_same(trial).then_some(&self.harms))
    }

    /// Runs trials that are about to be asked for side by side. No answer depends on this.
    pub fn run_ahead(&mut self, trials: &[Trial]) {
        if cfg!(target_family = "wasm") || self.threads < 2 {
            return;
        }
        let is_new = |trial: &&Trial| {
            self.known(trial).is_none() && self.ahead.iter().all(|(own, _)| own != *trial)
        };
        let trials: Vec<&Trial> = trials.iter().filter(is_new).collect();
        let (original, left, spent) = (&self.original, self.left(), AtomicU64::new(0));
        let affordable = trials.iter().take_while(|_| spent.load(Ordering::Relaxed) < left);
        let run = |past: &mut Past, trial: &&Trial| {
            let tried = at_once(original.run(trial, past, left));
            spent.fetch_add(tried.cost, Ordering::Relaxed);
            (Trial::clone(trial), tried)
        };
        self.ahead.extend(pool::map_with(
            self.threads.min(trials.len()),
            affordable,
            Past::default,
            run,
        ));
    }

    /// The harms of a trial. `None` if the budget has run out.
    pub async fn harms(&mut self, trial: &Trial) -> Option<Arc<[Harm]>> {
        if let Some(known) = self.known(trial) {
            return Some(Arc::clone(known));
        }
        let left = Some(self.left()).filter(|left| *left > 0 && self.room > 0)?;
        let tried = match self.ahead.iter().position(|(own, _)| own == trial) {
            Some(index) => self.ahead.swap_remove(index).1,
            None => self.original.run(trial, &mut self.past, left).await,
        };
        let harms = self.spend(tried.cost).and(tried.harms)?;
        self.known.push((Trial { question: tried.question, ..trial.clone() }, Arc::clone(&harms)));
        Some(harms)
    }

    /// The whole run of a schedule with other actions. `None` if it has no harm that `counts` by
    /// `time`, or if the budget runs out.
    pub async fn run_if_harmful(
        &mut self,
        schedule: Schedule,
        time: Time,
        counts: &dyn Fn(Kind) -> bool,
    ) -> Option<Run> {
        let shared = Time(self.schedule().first_difference(&schedule).0.saturating_sub(LEAD.0));
        let time = time.min(schedule.end);
        let resumed = self.start.resume(&schedule, time);
        let is_first = resumed.is_none();
        let mut run = resumed
            .unwrap_or_else(|| Run::recording(schedule, Recording::History).without_snapshots());
        let before = run.events();
        run.limit(before + self.left(), BYTES_MAX);
        if is_first && shared > Time::ZERO {
            advance_to(&mut run, shared).await;
            self.start.keep(&run);
        }
        advance_to(&mut run, time).await;
        let harms = harms::of(&run, &run.ledger_of_harms().await);
        let is_harmful = harms.iter().any(|harm| counts(harm.kind));
        if is_harmful {
            finish(&mut run).await;
        }
        self.spend(run.events() - before + fixed_cost(&run))?;
        (is_harmful && !run.is_cut_short()).then_some(run)
    }

    /// The phases of all outages that a trial gives the same client in the same partition.
    pub(crate) async fn phases(&mut self, trial: &Trial, like: Outage) -> Option<Vec<Phase>> {
        let mut run = Run::recording(self.original.schedule_of(trial), Recording::History);
        run.limit(self.left(), BYTES_MAX);
        advance_to(&mut run, self.original.end).await;
        self.spend(run.events()).filter(|()| !run.is_cut_short())?;
        let mut outages = Outage::all(&run.ledger_of_harms().await);
        outages.retain(|outage| (outage.waiter, outage.partition) == (like.waiter, like.partition));
        let phases = Replay::new(&run, outages).phases().await;
        Some(phases.into_iter().flat_map(|(_, phases)| phases).collect())
    }
}
