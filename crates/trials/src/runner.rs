//! Runs the trials of one run, within a budget.

use crate::Fault;
use crate::slices::{STEP, advance_to};
use highwater_protocol::{Micros, Time};
use highwater_sim::ledger::harms::{Harm, Kind};
use highwater_sim::ledger::{DELAY, Ledger};
use highwater_sim::pause::pause;
use highwater_sim::waits::{Outage, Phase, Replay};
use highwater_sim::{BYTES_MAX, EVENTS_MAX, Recording, Run, Schedule};
use std::cell::Cell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Reads the harms of a run.
pub type Observe = fn(&Run, &Ledger) -> Vec<Harm>;

/// All trials together may have this many times the events of the run, within these bounds. The
/// budget counts events, so that every machine gives the same answer.
const BUDGET_RUNS: u64 = 10;
const BUDGET_LEAST: u64 = 10_000_000;

/// What it costs to copy and to read one partition of a trial, in events.
const PARTITION_COST: u64 = 100;

pub struct Runner {
    schedule: Schedule,
    pub faults: Vec<Fault>,
    observe: Observe,
    /// How far the run has come. No trial goes further.
    end: Time,
    /// From when on a trial may end, and whether its cluster must have settled by then.
    horizon: (Time, bool),
    /// The run just before its first fault, and just before the last one that was left out.
    forks: [Option<Run>; 2],
    budget: u64,
    spent: Rc<Cell<u64>>,
    known: BTreeMap<Vec<bool>, Rc<[Harm]>>,
}

impl Runner {
    /// For trials against these harms of a run. `lines` is as in [`Fault::all`].
    pub fn new(run: &Run, lines: Option<&[u32]>, harms: &[Harm], observe: Observe) -> Runner {
        let faults = Fault::all(run.schedule(), lines, run.now());
        // A loss is final once the cluster has settled. The fate of other records can change later.
        let can_end = |harm: &Harm| harm.kind.is_time() || harm.kind == Kind::Lost;
        let last = harms.iter().flat_map(|harm| &harm.parts).map(|part| part.when.1).max();
        let last = last.filter(|_| harms.iter().all(can_end));
        let horizon = last.map_or(run.now(), |last| run.now().min(last + DELAY * 2));
        Runner {
            known: BTreeMap::from([(vec![true; faults.len()], harms.into())]),
            schedule: run.schedule().clone(),
            faults,
            observe,
            end: run.now(),
            horizon: (horizon, harms.iter().any(|harm| harm.kind == Kind::Lost)),
            forks: [None, None],
            budget: (run.events() * BUDGET_RUNS).clamp(BUDGET_LEAST, EVENTS_MAX),
            spent: Rc::default(),
        }
    }

    /// Lowers the budget to this many events.
    pub fn limit(&mut self, events: u64) {
        self.budget = self.budget.min(events);
    }

    /// The events spent, which go on changing, and the budget.
    pub fn progress(&self) -> (Rc<Cell<u64>>, u64) {
        (Rc::clone(&self.spent), self.budget)
    }

    fn spend(&self, events: u64) {
        self.spent.set(self.budget.min(self.spent.get() + events));
    }

    pub fn schedule(&self) -> &Schedule {
        &self.schedule
    }

    /// The harms with only the faults that are `kept`. `None` if the budget has run out.
    pub async fn with_faults(&mut self, kept: &[bool]) -> Option<Rc<[Harm]>> {
        if let Some(known) = self.known.get(kept) {
            return Some(Rc::clone(known));
        }
        let dropped = self.faults.iter().zip(kept).filter(|(_, kept)| !**kept);
        let first = dropped.clone().next()?.0.at;
        let mut is_kept = vec![true; self.schedule.actions.len()];
        for index in dropped.flat_map(|(fault, _)| &fault.actions) {
            is_kept[*index as usize] = false;
        }
        // Until then the trial is the run itself.
        if first > self.horizon.0 && !self.horizon.1 {
            return self.known.get(&vec![true; kept.len()]).cloned();
        }
        let mut run = self.fork(first).await?;
        let past = is_kept.len() - run.future().len();
        let future = self.schedule.actions.iter().zip(is_kept).skip(past);
        run.set_future(future.filter(|(_, kept)| *kept).map(|(timed, _)| timed.clone()));
        let harms = self.finish(run).await?;
        self.known.insert(kept.to_vec(), Rc::clone(&harms));
        Some(harms)
    }

    /// The harms with other settings or another seed. `None` if the budget has run out.
    pub async fn with_change(&mut self, change: &dyn Fn(&mut Schedule)) -> Option<Rc<[Harm]>> {
        let mut schedule = self.schedule.clone();
        change(&mut schedule);
        self.finish(Run::recording(schedule, Recording::History)).await
    }

    /// A copy of the run just before `time`.
    async fn fork(&mut self, time: Time) -> Option<Run> {
        if self.forks[0].is_none() {
            let mut start = Run::recording(self.schedule.clone(), Recording::History);
            self.advance_before(&mut start, self.faults.first()?.at).await?;
            self.forks[0] = Some(start);
        }
        let latest = self.forks[1].take().filter(|run| run.now() < time);
        let mut run = latest.or_else(|| self.forks[0].clone())?;
        self.advance_before(&mut run, time).await?;
        self.forks[1] = Some(run.clone());
        Some(run)
    }

    async fn advance_before(&mut self, run: &mut Run, time: Time) -> Option<()> {
        match time.0.checked_sub(1) {
            Some(before) => self.advance(run, Time(before)).await,
            None => Some(()),
        }
    }

    /// Runs on to `time`, and pays for that.
    async fn advance(&mut self, run: &mut Run, time: Time) -> Option<()> {
        let before = run.events();
        run.limit(before + self.budget - self.spent.get(), BYTES_MAX);
        advance_to(run, time).await;
        self.spend(run.events() - before);
        (!run.is_cut_short()).then_some(())
    }

    async fn finish(&mut self, mut run: Run) -> Option<Rc<[Harm]>> {
        let (horizon, must_settle) = self.horizon;
        self.advance(&mut run, horizon).await?;
        while must_settle && run.now() < self.end && !run.is_settled() {
            let step = Micros(STEP.0.max(self.end.0 / 500));
            let next = self.end.min(run.now() + step);
            self.advance(&mut run, next).await?;
            pause().await;
        }
        if run.now() == self.schedule.end {
            run.finish();
        }
        self.spend(PARTITION_COST * run.history().partitions.len() as u64);
        let ledger = run.ledger_in_slices().await;
        Some((self.observe)(&run, &ledger).into())
    }

    /// The phases of all outages that a schedule gives the same client in the same partition.
    pub(crate) async fn phases(&mut self, schedule: Schedule, like: Outage) -> Option<Vec<Phase>> {
        let mut run = Run::recording(schedule, Recording::History);
        self.advance(&mut run, self.end).await?;
        let mut outages = Outage::all(&run.ledger_in_slices().await);
        outages.retain(|outage| (outage.waiter, outage.partition) == (like.waiter, like.partition));
        Some(
            Replay::new(&run, outages)
                .phases()
                .await
                .into_iter()
                .flat_map(|(_, phases)| phases)
                .collect(),
        )
    }
}
