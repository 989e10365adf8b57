//! The course of one run: when it is fed, when its faults begin, and when it has shown enough.
//!
//! No step has a fixed deadline. Each ends when the program has done its part, or when it has made
//! no progress for long.

mod absence;
mod bypass;
mod dependency;
mod job;
mod proof;
mod service;

pub(crate) use service::BURST;

use super::Test;
use super::catalogue::Scenario;
use super::commands::{Commands, Reading};
use super::faults::Faults;
use super::stage::Stage;
use super::survey::{Profile, Survey, is_available};
use crate::circumstances::Exit;
use crate::driver::{Driver, Life, Refusal};
use crate::presence::{Others, Presence};
use highwater_protocol::{Micros, Time};
use highwater_wire::Ids;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// A longer gap between two ticks is the tool's own delay, and isn't held against the program.
const TICK_MAX: Micros = Micros::from_millis(500);
/// A run lasts at most so many times the wait, beside its faults.
const WAITS_MAX: u64 = 15;
/// How long the brokers get to recover, however short the wait for the program is.
const RECOVERY_MAX: Micros = Micros::from_secs(60);
/// In seconds.
const RESTART_MAX: u64 = 8;

#[derive(Clone, Copy)]
pub(crate) enum Purpose<'a> {
    Healthy,
    /// A healthy run with a scenario's ids, and so many of them.
    Control(u32, &'a Profile),
    Scenario(Scenario, &'a Profile),
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Step {
    /// Until the program reads its input.
    Starting,
    /// Until it has given results for a while.
    Warming,
    /// Until it is known what `--results` prints while the program can read nothing.
    Withholding,
    /// Until the scenario's opening hold has caught something.
    Holding,
    /// Until the faults are over, and the cluster is available.
    Faulting,
    /// Until the program is past input that came after that.
    Recovering,
    /// Until it has given a usual result for such input, and has committed.
    Proving,
    /// Until its results stop growing.
    Draining,
    /// Until the program of a healthy run has ended.
    Stopping,
    /// Until it is known what input reaches without the program.
    Absent,
    Over,
}

/// Why a run was cut short.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum Halt {
    Interrupted,
    /// Before any fault.
    Exited(Exit),
    NeverRead,
    NoResult,
    /// The fault waited for a request in vain.
    NoRequest,
    Unavailable,
    /// `--results` has failed, with this message.
    Unreadable(String),
    /// Work waited for so long.
    Stalled(Micros),
    NeverEnded,
    /// The brokers heard from the program while it was down or paused.
    Survived,
    OutOfIds,
    /// `--kill`, `--break` or `--mend` has failed, as this sentence says.
    HookFailed(String),
    /// The scenario can't be carried out here.
    WrongLine(String),
}

/// What a run's course has shown.
#[derive(Default)]
pub(crate) struct Record {
    /// `None` if the run took all its steps.
    pub halt: Option<Halt>,
    pub is_over: bool,
    pub first_result: Option<Time>,
    pub last_result: Option<Time>,
    /// The longest wait for a result.
    pub latency: Micros,
    /// As they were added to the script.
    pub faults: Option<(Time, Faults)>,
    pub healed: Option<Time>,
    /// When a stalled program was asked for its threads' stacks.
    pub dumped: Option<Time>,
    /// When the healthy run's burst was fed.
    pub burst: Option<Time>,
    /// How long missing results were awaited at the end, if any were.
    pub awaited: Option<Micros>,
    /// Earlier ids were fed before the program could read them.
    pub first_judged: u32,
    /// Ids from this number on were fed after the faults.
    pub first_later: u32,
    /// Ids from this number on were fed after the program was stopped.
    pub first_absent: Option<u32>,
    /// Whether the running program committed past an id before any fault.
    pub has_committed: bool,
    /// How long a commit was awaited in vain after the faults.
    pub uncommitted: Option<Micros>,
    /// Whether `--results` printed ids while the program could read nothing.
    pub bypasses_kafka: bool,
    /// The open connections before the healthy run's burst, and before the program was stopped.
    pub first_connections: usize,
    pub last_connections: usize,
    /// Whether new ids gave their usual results while the dependency was down.
    pub was_unaffected: bool,
    /// The ids that were committed in that time, and were nowhere to be seen. Empty if a kill has
    /// shown whether the program keeps them.
    pub committed_early: BTreeSet<u32>,
    /// What `--results` printed before any input, and before the program was stopped.
    pub first_reading: Option<Arc<Reading>>,
    pub last_reading: Option<Arc<Reading>>,
}

pub(crate) struct Course<'a> {
    test: &'a Test,
    purpose: Purpose<'a>,
    ids: Ids,
    others: &'a Others,
    commands: &'a Commands,
    interrupted: &'a AtomicBool,
    step: Step,
    /// When the step began, and the last tick.
    since: Time,
    ticked: Time,
    /// For how long the step's measure of progress has stayed at `best`.
    idle: Micros,
    best: u64,
    survey: Survey,
    surveyed: Time,
    next_survey: Time,
    /// How many ids were fed when the proof began, or the withholding.
    backlog: u32,
    /// How many readings had ended when the wait without the program did.
    readings: u64,
    /// The first id that was fed with the dependency down.
    first_without_dependency: Option<u32>,
    /// For each id that was committed in that time, how many readings had ended by then.
    readings_at_commit: BTreeMap<u32, u64>,
    is_feeding: bool,
    /// How many of the program's exits were seen, and when it is started again.
    exits: usize,
    restart: Option<Time>,
    pub record: Record,
}

impl<'a> Course<'a> {
    pub(crate) fn new(
        test: &'a Test,
        (purpose, ids): (Purpose<'a>, Ids),
        others: &'a Others,
        commands: &'a Commands,
        interrupted: &'a AtomicBool,
    ) -> Course<'a> {
        let (since, ticked, next_survey, idle, survey, record) = Default::default();
        Course {
            test,
            purpose,
            ids,
            others,
            commands,
            interrupted,
            step: Step::Starting,
            since,
            ticked,
            idle,
            best: 0,
            survey,
            surveyed: Time::ZERO,
            next_survey,
            backlog: 0,
            readings: 0,
            first_without_dependency: None,
            readings_at_commit: BTreeMap::new(),
            is_feeding: false,
            exits: 0,
            restart: None,
            record,
        }
    }

    pub(crate) fn tick(&mut self, driver: &mut Driver) {
        if self.step == Step::Over {
            return;
        }
        let now = driver.run().now();
        let passed = now.since(std::mem::replace(&mut self.ticked, now)).min(TICK_MAX);
        let is_counted = self.step == Step::Faulting || is_available(driver.run());
        self.idle = self.idle + if is_counted { passed } else { Micros::ZERO };
        let faulty = self.record.faults.as_ref().map_or(Time::ZERO, |(at, own)| *at + own.length());
        let faulty = faulty.max(self.test.scripts.earliest_end);
        let has_survivor = driver.presence.as_ref().is_some_and(Presence::has_survivor);
        let result = if self.interrupted.load(Ordering::Relaxed) {
            Err(Halt::Interrupted)
        } else if let Some(sentence) = &driver.hook_failure {
            Err(Halt::HookFailed(sentence.clone()))
        } else if has_survivor && matches!(self.purpose, Purpose::Scenario(..)) {
            Err(Halt::Survived)
        } else if now
            > faulty + self.test.wait * WAITS_MAX + self.startup() * 2 + Micros::from_secs(120)
        {
            Err(Halt::NeverEnded)
        } else if self.test.is_job() {
            self.tick_job(driver)
        } else {
            self.tick_service(driver)
        };
        if let Err(halt) = result {
            if matches!(halt, Halt::Stalled(_)) {
                self.record.dumped = Some(now);
                driver.program.iter().for_each(|program| program.stopper.want_stacks());
            }
            self.record.halt = Some(halt);
            self.enter(Step::Over, driver);
        }
    }

    fn enter(&mut self, step: Step, driver: &mut Driver) {
        if self.step == Step::Draining {
            self.record.last_connections = driver.connections();
        }
        (self.step, self.since, self.idle, self.best) = (step, driver.run().now(), Micros::ZERO, 0);
        if step == Step::Over {
            self.stop_feeding(driver);
            self.record.is_over = true;
            let reading = self.commands.board().reading.clone();
            self.record.last_reading = self.record.last_reading.take().or(reading);
            driver.program.iter().for_each(|program| program.stopper.stop());
        }
    }

    fn progress(&mut self, measure: u64) {
        if measure > self.best {
            (self.best, self.idle) = (measure, Micros::ZERO);
        }
    }

    fn healthy(&self) -> Option<&'a Profile> {
        match self.purpose {
            Purpose::Healthy => None,
            Purpose::Control(_, profile) | Purpose::Scenario(_, profile) => Some(profile),
        }
    }

    /// The machine may have become busier since the healthy run.
    fn startup(&self) -> Micros {
        let own = self.record.first_result.map_or(Micros::ZERO, |time| time.since(Time::ZERO));
        self.healthy().map_or(Micros::ZERO, |profile| profile.startup.max(own))
    }

    fn latency(&self) -> Micros {
        self.healthy().map_or(self.record.latency, |profile| profile.latency)
    }

    /// How long the program may make no progress. A slow one, or a slow machine, gets more.
    fn patience(&self) -> Micros {
        match self.purpose {
            Purpose::Healthy if self.record.first_result.is_none() => self.test.wait * 2,
            _ => self.test.wait + (self.startup() + self.latency()) * 2,
        }
    }

    fn add(&self, lines: &str, driver: &mut Driver) -> Result<(), Halt> {
        match driver.carry_out(lines, None) {
            Err(Refusal::Wrong(message)) if !lines.is_empty() => Err(Halt::WrongLine(message)),
            // The verdict names a line that had no effect.
            _ => Ok(()),
        }
    }

    /// The scenario's faults, aimed at the cluster as it is now.
    fn faults(&self, driver: &Driver) -> Option<Faults> {
        let (Purpose::Scenario(scenario, profile), scripts) = (self.purpose, &self.test.scripts)
        else {
            return None;
        };
        let own = scripts.faults.as_ref().map(|(_, faults)| faults.clone());
        Some(own.unwrap_or_else(|| scenario.faults(&Stage::of(driver, self.test, profile))))
    }

    /// The user's faults come no sooner than the file says.
    fn earliest_fault(&self) -> Time {
        self.test.scripts.faults.as_ref().map_or(Time::ZERO, |(first, _)| *first)
    }

    fn begin_faults(&mut self, driver: &mut Driver) -> Result<(), Halt> {
        let Some(faults) = self.faults(driver) else { return Ok(()) };
        if let Some(hold) = faults.opening_hold().filter(|_| self.step != Step::Holding) {
            self.enter(Step::Holding, driver);
            return self.add(&hold.to_string(), driver);
        }
        let start = driver.next_millisecond();
        let lines = faults.without_opening_hold().from(start);
        self.record.faults.get_or_insert((start, faults));
        self.enter(Step::Faulting, driver);
        self.add(&lines, driver)
    }

    fn await_catch(&mut self, driver: &mut Driver) -> Result<(), Halt> {
        match driver.circumstances().waiting_lines.is_empty() {
            true => self.begin_faults(driver),
            false if self.idle > self.patience() => Err(Halt::NoRequest),
            false => Ok(()),
        }
    }

    /// Whether the faults are over, and the cluster has recovered from them.
    fn has_healed(&mut self, driver: &Driver) -> Result<bool, Halt> {
        // After a kill, the request that a line waits for may never come because of a stall.
        let is_in_vain = self.idle > self.patience() && driver.takedowns().next().is_some();
        let waits = !driver.circumstances().waiting_lines.is_empty() && !is_in_vain;
        let run = driver.run();
        if !run.future().is_empty() || driver.dependency.as_ref().is_some_and(|it| it.pending > 0) {
            self.idle = Micros::ZERO;
        } else if !waits && is_available(run) {
            self.record.healed.get_or_insert(run.now());
        } else if self.idle > self.patience().max(if waits { Micros::ZERO } else { RECOVERY_MAX }) {
            return Err(if waits { Halt::NoRequest } else { Halt::Unavailable });
        }
        let is_due = run.now() >= self.test.scripts.earliest_end && !driver.is_closing();
        Ok(self.record.healed.is_some() && is_due)
    }

    /// Whether a fault has reached the cluster or the program.
    fn has_faulted(&self, driver: &Driver) -> bool {
        let waits = !driver.circumstances().waiting_lines.is_empty();
        self.record.faults.is_some()
            && (!waits || self.test.scripts.has_faults() || driver.takedowns().next().is_some())
    }

    /// Starts a service again that has exited, as its supervisor would.
    fn restart(&mut self, driver: &mut Driver) -> Result<(), Halt> {
        let (now, app) = (driver.run().now(), &self.test.scripts.program);
        let Some(program) = &driver.program else { return Ok(()) };
        if let Some((_, exit)) = program.exits.get(self.exits) {
            if !self.has_faulted(driver) {
                return Err(Halt::Exited(exit.clone()));
            }
            self.restart = Some(now + Micros::from_secs(RESTART_MAX.min(1 << self.exits.min(8))));
            self.exits += 1;
            return self.add(&format!("evict program {app}"), driver);
        }
        let is_due = self.restart.take_if(|time| *time <= now).is_some();
        match is_due && program.life == Life::Down {
            true => self.add(&format!("start program {app}"), driver),
            false => Ok(()),
        }
    }
}
