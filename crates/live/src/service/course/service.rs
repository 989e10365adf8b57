//! The course of a program that is fed, and runs until it is stopped.

use super::{Course, Halt, Purpose, Step};
use crate::driver::Driver;
use crate::service::commands::{FIRST_PROBE, Pace};
use crate::service::malformed::Blockage;
use crate::service::survey::{Scope, Survey, Trace, inputs, lane};
use highwater_protocol::{Micros, Time};
use std::time::Instant;

/// From the first result to the faults, and to the healthy run's burst.
const WARM: Micros = Micros::from_secs(5);
const WARM_HEALTHY: Micros = Micros::from_secs(1);
/// A client may learn of a fault only at its next heartbeat, and give results until then.
const AFTERMATH: Micros = Micros::from_secs(3);
/// Enough ids to notice a program that drops one in twenty.
pub(crate) const BURST: u32 = 60;
/// For a program that reads only some partitions, or none.
const OTHER_PARTITIONS: Micros = Micros::from_secs(10);
/// How long results are awaited for ids that the program is past: after faults, and without any.
const LATE: Micros = Micros::from_secs(15);
const LATE_HEALTHY: Micros = Micros::from_secs(4);
/// The same for a further result of ids that have theirs.
const SETTLE: Micros = Micros::from_millis(700);
/// A killed producer's transaction can block its successor until the default timeout is noticed.
const TRANSACTION_END: Micros = Micros::from_secs(75);
/// Clients commit every 5 s, unless they are told otherwise.
const FIRST_COMMIT: Micros = Micros::from_secs(6);
/// Ids of `--send` that show that the service works again.
const SENT_AGAIN: usize = 6;
/// More results for one id are no progress.
const COPIES_MAX: u32 = 3;
const RETRIES_MAX: usize = 10;
const SURVEY_PAUSE: Micros = Micros::from_millis(200);

impl Course<'_> {
    pub(super) fn tick_service(&mut self, driver: &mut Driver) -> Result<(), Halt> {
        if driver.awaits_first_start() && !driver.run().future().is_empty() {
            // Nobody waits for the brokers yet.
            driver.skip(Micros::from_millis(500));
        }
        self.restart(driver)?;
        if self.test.send.is_none() && self.fed(driver) > FIRST_PROBE {
            return Err(Halt::OutOfIds);
        }
        let is_watched = !matches!(self.step, Step::Starting | Step::Stopping | Step::Absent);
        if is_watched && driver.run().now() >= self.next_survey {
            self.look(driver);
            self.watch_dependency(driver);
        }
        let (step, now) = (self.step, driver.run().now());
        match step {
            Step::Starting => self.await_reader(driver),
            Step::Warming => self.warm(driver),
            Step::Withholding => self.watch_withheld(driver),
            Step::Holding => self.await_catch(driver),
            Step::Faulting
                if self.has_healed(driver)?
                    && self.record.healed <= now.0.checked_sub(AFTERMATH.0).map(Time) =>
            {
                self.record.first_later = self.fed(driver);
                self.enter(Step::Recovering, driver);
                let partitions = inputs(self.test, driver.run()).map(|own| own.index + 1).max();
                self.each_feed(
                    |feed| format!("produce {feed} {}\nrate {feed} 1/s", partitions.unwrap_or(1)),
                    driver,
                )
            }
            Step::Recovering => self.recover(driver),
            Step::Proving => self.await_proof(driver),
            Step::Draining => self.drain(driver),
            Step::Stopping => self.await_stop(driver),
            Step::Absent if self.has_settled() => {
                self.enter(Step::Over, driver);
                Ok(())
            }
            Step::Absent | Step::Faulting | Step::Over => Ok(()),
        }
    }

    fn look(&mut self, driver: &Driver) {
        let (began, now) = (Instant::now(), driver.run().now());
        let scope = Scope { ids: self.ids, healthy: self.healthy(), others: &self.others.topics };
        let new = Survey::take(self.test, scope, driver, &self.commands.board());
        self.record.has_committed |= self.record.faults.is_none() && new.has_commit_from(0);
        let count = |own: &Survey| own.ids.values().filter(|it| !it.results.is_empty()).count();
        if new.has_results
            && (self.record.first_result.is_none() || count(&new) > count(&self.survey))
        {
            // The first result of a probe includes the program's start.
            let before = self.record.last_result.or(self.test.send.is_none().then_some(self.since));
            self.record.latency = self.record.latency.max(now.since(before.unwrap_or(now)));
            self.record.first_result.get_or_insert(now);
            self.record.last_result = Some(now);
        }
        (self.survey, self.surveyed) = (new, now);
        self.next_survey = now + SURVEY_PAUSE.max(Micros(began.elapsed().as_micros() as u64 * 20));
    }

    /// How long there was no progress, up to the last survey. A slow machine takes few of them.
    pub(super) fn seen_idle(&self, driver: &Driver) -> Micros {
        Micros(self.idle.0.saturating_sub(driver.run().now().since(self.surveyed).0))
    }

    /// How many ids were handed out, to every input.
    pub(super) fn fed(&self, driver: &Driver) -> u32 {
        let (run, feeds) = (driver.run(), &self.test.scripts.feeds);
        let all = run.schedule().producers.iter().zip(&run.history().producers);
        let own = all.filter(|(spec, _)| feeds.iter().any(|feed| feed.name == spec.name));
        let produced = own.map(|(_, history)| history.produced.last().unwrap_or(0)).min();
        produced.map_or_else(|| self.commands.board().next, |count| count as u32)
    }

    pub(super) fn is_sending(&self) -> bool {
        let board = self.commands.board();
        let has_more = matches!(board.pace, Pace::Until(end) if board.next < end);
        self.test.send.is_some() && (board.is_sending || has_more)
    }

    pub(super) fn each_feed(
        &self,
        line: impl Fn(&str) -> String,
        driver: &mut Driver,
    ) -> Result<(), Halt> {
        let lines = self.test.scripts.feeds.iter().map(|feed| line(&feed.name) + "\n");
        self.add(&lines.collect::<String>(), driver)
    }

    pub(super) fn feed(&mut self, driver: &mut Driver) -> Result<(), Halt> {
        self.is_feeding = true;
        self.commands.board().pace = Pace::Steady;
        self.each_feed(|feed| format!("rate {feed} {}", self.test.scripts.rate), driver)
    }

    pub(super) fn stop_feeding(&mut self, driver: &mut Driver) {
        self.commands.board().pace = Pace::Off;
        if std::mem::take(&mut self.is_feeding) {
            let _ = self.each_feed(|feed| format!("rate {feed} off"), driver);
        }
    }

    /// Feeds ids at once until there are so many, and then no more.
    pub(super) fn burst(&mut self, total: u32, driver: &mut Driver) -> Result<(), Halt> {
        self.stop_feeding(driver);
        self.commands.board().pace = Pace::Until(total);
        self.enter(Step::Draining, driver);
        self.record.burst = Some(driver.run().now());
        let more = total.saturating_sub(self.fed(driver));
        self.each_feed(
            |feed| if more > 0 { format!("produce {feed} {more}") } else { String::new() },
            driver,
        )
    }

    /// Whether the program gets what is fed from now on, even if it starts at the end of a log.
    fn is_ready(&mut self, driver: &Driver) -> bool {
        if self.test.send.is_some() {
            self.commands.board().pace = Pace::Probing;
            if driver.run().now() >= self.next_survey {
                self.look(driver);
            }
            return self.survey.has_results;
        }
        let read = &driver.run().history().program.read;
        let each = inputs(self.test, driver.run()).map(|own| read.contains(&own.partition));
        let each = Vec::from_iter(each);
        let count = each.iter().filter(|is_read| **is_read).count();
        self.progress(count as u64);
        count == each.len() || count > 0 && self.idle > OTHER_PARTITIONS
    }

    fn await_reader(&mut self, driver: &mut Driver) -> Result<(), Halt> {
        self.record.first_reading = self.commands.board().reading.clone();
        if !self.is_ready(driver) {
            if !self.has_faulted(driver) {
                let halt = if self.test.send.is_some() { Halt::NoResult } else { Halt::NeverRead };
                return if self.idle > self.patience() { Err(halt) } else { Ok(()) };
            }
            if self.idle <= OTHER_PARTITIONS + self.startup() * 2 {
                return Ok(());
            }
            // A fault keeps it from starting. Work has to wait before that can be called a stall.
            self.record.first_judged = u32::MAX;
        }
        if let Purpose::Control(count, _) = self.purpose {
            return self.burst(count, driver);
        }
        let has_faults = self.record.faults.is_some();
        self.enter(if has_faults { Step::Faulting } else { Step::Warming }, driver);
        self.feed(driver)
    }

    fn warm(&mut self, driver: &mut Driver) -> Result<(), Halt> {
        let now = driver.run().now();
        let Some(first) = self.record.first_result else {
            // A program that has committed past all this without a result won't give one.
            let is_past = self.survey.due().filter(|(_, trace)| !trace.waits).count() > 40;
            let limit = if is_past && self.healthy().is_none() {
                self.test.wait / 2
            } else {
                self.test.wait
            };
            return if self.idle > limit + self.latency() * 2 {
                Err(Halt::NoResult)
            } else {
                Ok(())
            };
        };
        match self.purpose {
            Purpose::Healthy if now >= first + WARM_HEALTHY => {
                self.record.first_connections = driver.connections();
                match self.test.send.is_some() && self.test.results.is_some() {
                    true => self.withhold(driver),
                    false => self.burst(self.fed(driver) + BURST, driver),
                }
            }
            Purpose::Scenario(..) if now >= (first + WARM).max(self.earliest_fault()) => {
                self.begin_faults(driver)
            }
            _ => Ok(()),
        }
    }

    fn is_complete(&self, trace: &Trace) -> bool {
        match self.purpose {
            Purpose::Scenario(_, healthy) => {
                healthy.is_complete(trace) && (!trace.awaits_retry || !trace.results.is_empty())
            }
            // It may be on its way through a topic of the program's own.
            _ if trace.waits && trace.places.len() > self.inputs() => false,
            _ => !trace.results.is_empty(),
        }
    }

    fn inputs(&self) -> usize {
        self.test.scripts.inputs.len() + self.others.topics.len()
    }

    /// How far the program is with the ids below this number.
    fn work(&self, end: u32) -> u64 {
        let own = self.survey.ids.range(..end).map(|(_, trace)| {
            let results = trace.results.values().map(|count| COPIES_MAX.min(*count)).sum::<u32>();
            let topics = trace.topics.len() + trace.retries.len().min(RETRIES_MAX);
            results + topics as u32 + u32::from(trace.is_due && !trace.waits)
        });
        own.map(u64::from).sum()
    }

    fn recover(&mut self, driver: &mut Driver) -> Result<(), Halt> {
        if self.record.first_judged == u32::MAX && self.survey.has_results {
            self.record.first_judged = self.fed(driver);
            self.record.first_later = self.record.first_judged;
        }
        let first = self.record.first_later;
        let later = self.survey.due().filter(|(number, _)| *number >= first);
        let done = later.filter(|(_, trace)| !trace.results.is_empty() || !trace.waits);
        let (alive, wanted) = match (&self.test.send, self.healthy()) {
            (None, Some(healthy)) => {
                let lanes = |(_, it): (u32, &Trace)| {
                    Vec::from_iter(it.places.iter().map(|(id, _)| lane(driver.run(), *id)))
                };
                let lanes = Vec::from_iter(done.flat_map(lanes));
                let wanted =
                    inputs(self.test, driver.run()).map(|own| lane(driver.run(), own.partition));
                let wanted = Vec::from_iter(wanted.filter(|own| healthy.lanes.contains(own)));
                (wanted.iter().filter(|own| lanes.contains(own)).count(), wanted.len())
            }
            _ => (done.filter(|(_, it)| !it.results.is_empty()).count(), SENT_AGAIN),
        };
        if alive < wanted {
            self.progress(self.work(first) + alive as u64);
            return self.check_stall(driver);
        }
        self.begin_proof(driver)
    }

    fn check_stall(&self, driver: &Driver) -> Result<(), Halt> {
        let was_killed = self.exits > 0 || driver.takedowns().next().is_some();
        let is_blocked = was_killed && self.survey.has_open_transaction;
        let is_expected = self.test.stops_at_malformed
            && self.seen_idle(driver) > LATE
            && Blockage::find(&self.survey, driver, self.record.first_later).is_some();
        let patience = self.patience() + if is_blocked { TRANSACTION_END } else { Micros::ZERO };
        let board = self.commands.board();
        match board.unreadable.as_ref().filter(|_| board.reading.is_some()) {
            _ if self.seen_idle(driver) <= patience && !is_expected => Ok(()),
            // A service that is down can't be asked for its results, and the brokers show its work.
            Some(error) if self.exits == 0 => Err(Halt::Unreadable(error.clone())),
            _ => Err(Halt::Stalled(self.idle)),
        }
    }

    fn drain(&mut self, driver: &mut Driver) -> Result<(), Halt> {
        let handed_out = u64::from(self.fed(driver));
        self.progress(self.work(u32::MAX) + self.survey.due().count() as u64 + handed_out);
        if self.is_sending() {
            self.idle = Micros::ZERO;
        }
        let open = self.survey.due().filter(|(_, trace)| !self.is_complete(trace));
        // `None` if no id lacks a result.
        let waits = open.map(|(_, trace)| trace.waits).max();
        let is_scenario = matches!(self.purpose, Purpose::Scenario(..));
        let is_uniform = self.healthy().is_some_and(|healthy| healthy.each.is_some());
        let quiet = match waits {
            None if self.test.once || !is_scenario => SETTLE + self.latency() * 2,
            None => SETTLE,
            // A program that drops some ids may never get past the last ones.
            Some(true) if is_scenario && is_uniform => return self.check_stall(driver),
            Some(waits) if is_scenario || waits => self.lateness(driver) + self.latency() * 2,
            Some(_) => LATE_HEALTHY + self.latency() * 2,
        };
        if self.seen_idle(driver) <= quiet {
            return Ok(());
        }
        self.record.awaited = waits.map(|_| self.idle);
        match self.purpose {
            Purpose::Healthy if self.may_commit_soon(driver) => {}
            Purpose::Healthy => return self.stop_program(driver),
            _ => self.enter(Step::Over, driver),
        }
        Ok(())
    }

    /// The scenarios for programs that commit apply only if the healthy run has seen a commit.
    fn may_commit_soon(&self, driver: &Driver) -> bool {
        let (run, first) = (driver.run(), self.record.first_result.unwrap_or(Time::ZERO));
        let has_group = run.schedule().program_groups().next().is_some();
        has_group && !self.record.has_committed && run.now() < first + FIRST_COMMIT
    }

    /// How long results are awaited for ids that the program is past. One that wasn't killed may
    /// have put a failed write aside, and try it again in half a minute.
    fn lateness(&self, driver: &Driver) -> Micros {
        let usual = LATE.min(self.test.wait).max(self.test.wait / 4);
        let may_retry = matches!(self.purpose, Purpose::Scenario(_, it) if it.each.is_some())
            && driver.takedowns().next().is_none();
        if may_retry { usual.max(self.test.wait * 7 / 12) } else { usual }
    }
}
