//! A harm in words: one sentence, what the brokers saw of its first id, and the usual cause.

use super::Test;
use super::catalogue::Scenario;
use super::course::Halt;
use super::judge::Harm;
use super::summary::whole_seconds;
use super::survey::{Profile, Trace, lane, refetches};
use super::trial::Trial;
use crate::circumstances::Exit;
use highwater_explain::message::figures::count;
use highwater_protocol::{ErrorCode, Micros, Offset, PartitionId, Time};
use highwater_report::program::ProgramRecordsReport;
use highwater_report::service::{EvidenceReport, FindingKind};
use highwater_sim::schedule::ProgramAction;
use highwater_sim::{Action, ActionKind};
use highwater_wire::{Record, Sighting};
use highwater_words::{ServiceTexts, Texts, texts};

/// Lines of the user's faults, and events of one kind, that are told.
const LINES_MAX: usize = 3;
const TIMES_MAX: usize = 2;
/// When the picture is taken: after an election, and after the beginning of a fault.
const SHORTLY_AFTER: Micros = Micros::from_millis(500);
const INTO_FAULT: Micros = Micros::from_secs(5);

pub struct Story {
    pub summary: String,
    pub steps: Vec<EvidenceReport>,
    pub cause: &'static str,
    /// Those whose charts show most: one that was read, and one that was written.
    pub partitions: Vec<PartitionId>,
    /// When the picture shows most, and whether that is in all partitions or in the first of those.
    pub instant: Time,
    pub is_whole: bool,
}

struct Teller<'a> {
    test: &'a Test,
    trial: &'a Trial,
    healthy: &'a Profile,
    t: &'static Texts,
    x: &'static ServiceTexts,
    /// The harm's first id.
    id: Option<(u32, &'a Trace)>,
    steps: Vec<(Time, String)>,
}

pub fn tell(
    test: &Test,
    scenario: Scenario,
    (trial, healthy): (&Trial, &Profile),
    harm: &Harm,
) -> Story {
    let t = texts(test.lang);
    let id = harm.ids.first().map(|number| (*number, &trial.survey.ids[number]));
    let mut teller = Teller { test, trial, healthy, t, x: t.service, id, steps: Vec::new() };
    let began = teller.faults(scenario);
    teller.input();
    let cause = match harm.kind {
        FindingKind::Lost => teller.loss(),
        FindingKind::Repeated => teller.repeat(),
        FindingKind::Stalled if trial.record.uncommitted.is_some() => teller.no_commit(),
        FindingKind::Stalled => teller.stall(scenario),
    };
    let (summary, (partitions, instant)) = (teller.summary(harm), teller.scene(began));
    let is_whole = teller.lost_records().is_none() && trial.ended.driver.crashes().next().is_none();
    teller.steps.sort_by_key(|(time, _)| *time);
    let step = |(time, text): (Time, String)| EvidenceReport { time_us: time.0, text };
    Story {
        summary,
        steps: teller.steps.into_iter().map(step).collect(),
        cause,
        partitions,
        instant,
        is_whole,
    }
}

impl<'a> Teller<'a> {
    fn summary(&self, harm: &Harm) -> String {
        let (x, trial, number) = (self.x, self.trial, count(harm.count));
        let name = |number: &u32| trial.ids.name((*number).into());
        let which = match &harm.ids[..] {
            [] => String::new(),
            [only] => name(only),
            [first, .., last] if (last - first + 1) as usize == harm.ids.len() => {
                x.ids_from_to(&name(first), &name(last))
            }
            [first, ..] => x.ids_and_others(&name(first)),
        };
        let (all, items) =
            (count(trial.survey.due().count() as u64), count(self.healthy.items.all));
        let report = &trial.ended.outcome.report;
        let length = match trial.record.halt {
            Some(Halt::Stalled(length)) => whole_seconds(length),
            _ => String::new(),
        };
        match (harm.kind, self.id) {
            (FindingKind::Lost, Some((_, trace))) => {
                x.lost_ids(&number, &all, &self.destination(trace), &which)
            }
            (FindingKind::Lost, None) if harm.count == trial.lost() => {
                self.t.cluster.lost(&number, &count(report.acknowledged))
            }
            (FindingKind::Lost, None) => x.lost_records(&number, &items),
            (FindingKind::Repeated, Some(_)) => x.repeated_ids(&number, &all, &which),
            (FindingKind::Repeated, None) => x.repeated_records(&number),
            (FindingKind::Stalled, Some(_)) if trial.record.uncommitted.is_some() => {
                x.stalled_commits(&length, &number, &all, &which)
            }
            (FindingKind::Stalled, Some(_)) => x.stalled_ids(&length, &number, &all, &which),
            (FindingKind::Stalled, None) => x.stalled_sends(&length, &number),
        }
    }

    fn scene(&self, began: Time) -> (Vec<PartitionId>, Time) {
        let (driver, run) = (&self.trial.ended.driver, self.trial.ended.driver.run());
        if let Some(lost) = self.lost_records() {
            let topic = run.metadata().topic_named(&lost.topic);
            let id = topic.and_then(|it| it.partitions.get(usize::from(lost.partition)).copied());
            let elected = lost.lost_at.map_or(began, |election| Time(election.time_us));
            return (Vec::from_iter(id), (elected + SHORTLY_AFTER).min(run.now()));
        }
        let read = self.place().map(|(id, _)| id);
        let is_output = |id: &PartitionId| !self.trial.other_topics.contains(&lane(run, *id).0);
        let mut written = run.history().program.written.iter().copied().filter(is_output);
        let written = written.find(|id| Some(*id) != read);
        let instant = driver.crashes().next().unwrap_or(began + INTO_FAULT);
        (read.into_iter().chain(written).collect(), instant.min(run.now()))
    }

    /// Where an id is missing.
    fn destination(&self, trace: &Trace) -> String {
        let mut topics = self.healthy.topics_with_ids.iter().filter(|it| {
            trace.results.get(*it)
                < self.healthy.each.as_ref().map_or(Some(&1), |each| each.get(*it))
        });
        topics
            .next()
            .filter(|_| self.test.results.is_none())
            .map_or(self.x.the_results, String::as_str)
            .to_owned()
    }

    /// Gives the time at which they struck.
    fn faults(&mut self, scenario: Scenario) -> Time {
        let driver = &self.trial.ended.driver;
        let (run, script) = (driver.run(), driver.script());
        let start = self.trial.record.faults.as_ref().map_or(Time::ZERO, |(start, _)| *start);
        // These begin with a hold, before the lines that count from its catch.
        let start = if matches!(scenario, Scenario::LostAnswer | Scenario::KillUnsent) {
            Time::ZERO
        } else {
            start
        };
        let is_fault = |action: &Action| {
            !matches!(action.kind(), ActionKind::Workload | ActionKind::Recovery)
                && !matches!(
                    action,
                    Action::Program(ProgramAction::Await(_) | ProgramAction::Evict)
                )
        };
        let done = run.history().actions.iter().filter(|(time, index, _)| {
            *time >= start && is_fault(&run.schedule().actions[*index as usize].action)
        });
        let mut lines =
            Vec::from_iter(done.map(|it| (it.0, script.plan.action_lines[it.1 as usize])));
        lines.dedup();
        let began = lines.first().map_or(start, |(time, _)| *time);
        if scenario == Scenario::Own {
            let action =
                |line: u32| script.line(line).splitn(3, ' ').last().unwrap_or_default().to_owned();
            self.steps
                .extend(lines.iter().take(LINES_MAX).map(|(time, line)| (*time, action(*line))));
        } else {
            self.steps.push((began, scenario.title(self.x).to_owned()));
        }
        began
    }

    fn place(&self) -> Option<(PartitionId, Offset)> {
        self.id?.1.places.first().copied()
    }

    fn input(&mut self) -> Option<()> {
        let ((number, _), run) = (self.id?, self.trial.ended.driver.run());
        let name = self.trial.ids.name(number.into());
        let step = match self.trial.accepted.get(&number) {
            Some(time) => (*time, self.x.step_sent(&name)),
            None => {
                let (id, offset) = self.place()?;
                let (topic, index) = lane(run, id);
                let time =
                    run.history().partition(id)?.high_watermark.reached(offset + 1, Time::ZERO)?;
                (time, self.x.step_fed(&name, &format!("{topic}/{index}"), &offset.to_string()))
            }
        };
        self.steps.push(step);
        Some(())
    }

    /// When the program was sent the id.
    fn fetches(&self) -> Vec<Time> {
        let all = self.trial.ended.driver.cluster().sightings().iter();
        let has = |it: &Sighting| match (it, self.place()) {
            (Sighting::Fetched { partition, offsets }, Some((id, offset))) => {
                *partition == id && offsets.contains(&offset)
            }
            _ => false,
        };
        all.filter(|(_, it)| has(it)).map(|(time, _)| *time).collect()
    }

    /// The responses to its writes of the id; for a job, to all its writes.
    fn writes(&self) -> Vec<(Time, ErrorCode)> {
        let (cluster, ids) = (self.trial.ended.driver.cluster(), self.trial.ids);
        let batches = self.id.map(|(number, _)| {
            cluster.batches_with(|Record { key, value, headers }| {
                ids.find(&[key.unwrap_or_default(), value.unwrap_or_default(), headers])
                    .contains(&number)
            })
        });
        let own = cluster.sightings().iter().filter_map(|(time, it)| match it {
            Sighting::Written { partition, batch, error }
                if !self.trial.other_topics.contains(&lane(cluster.run(), *partition).0)
                    && batches.as_ref().is_none_or(|all| all.contains(batch)) =>
            {
                Some((*time, *error))
            }
            _ => None,
        });
        own.collect()
    }

    fn lost_records(&self) -> Option<&'a ProgramRecordsReport> {
        self.trial.losses().next()
    }

    /// Tells of the first end of the program from this time on. Gives whether there is one.
    fn ending(&mut self, from: Time) -> bool {
        let driver = &self.trial.ended.driver;
        let killed = driver.crashes().map(|time| (time, self.x.step_killed.to_owned()));
        let exits = driver.program.iter().flat_map(|it| &it.exits).map(|(time, exit)| match exit {
            Exit::Failed(status) => (*time, self.t.cluster.failed(status)),
            _ => (*time, self.x.step_succeeded.to_owned()),
        });
        let first = killed.chain(exits).filter(|(time, _)| *time >= from).min();
        // The scenario's own sentence may have said it.
        let is_new = |(time, _): &(Time, String)| self.steps.first().is_none_or(|it| it.0 != *time);
        let (has_ended, new) = (first.is_some(), first.filter(is_new));
        self.steps.extend(new);
        has_ended
    }

    fn loss(&mut self) -> &'static str {
        let (x, run) = (self.x, self.trial.ended.driver.run());
        let (fetches, writes) = (self.fetches(), self.writes());
        self.steps.extend(fetches.first().map(|time| (*time, x.step_fetched.to_owned())));
        let refusal = writes.iter().find(|(_, error)| !error.is_none());
        let was_aborted = self.id.is_some_and(|(_, trace)| trace.was_aborted);
        let lost = self.lost_records().filter(|_| {
            self.id.is_none()
                || !was_aborted
                    && (writes.iter().any(|it| it.1.is_none()) || !self.healthy.awaits_responses)
        });
        match (lost, writes.last()) {
            (Some(own), _) => {
                let partition = format!("{}/{}", own.topic, own.partition);
                self.steps.push((
                    Time(own.acknowledged_us[0]),
                    x.step_acknowledged(&partition, &own.acks),
                ));
                let election = own
                    .lost_at
                    .map(|it| (Time(it.time_us), x.step_elected(&it.leader.to_string())));
                self.steps.extend(election);
            }
            (_, Some((time, _))) if was_aborted => {
                self.steps.push((*time, x.step_aborted.to_owned()))
            }
            _ => self
                .steps
                .extend(refusal.map(|(time, error)| (*time, x.step_refused(error.name())))),
        }
        let since = self.trial.accepted.get(&self.id.map_or(0, |it| it.0)).or(fetches.first());
        let committed = self.place().and_then(|(id, offset)| {
            let own = run.history().program.commits.iter().filter(|((it, _), _)| *it == id);
            own.filter_map(|(_, series)| series.reached(offset + 1, Time::ZERO)).min()
        });
        let is_unwritten = self.id.is_some() && writes.is_empty() && self.test.results.is_none();
        let passed = match (fetches.is_empty(), is_unwritten) {
            (true, _) => x.step_skipped,
            (false, true) => x.step_committed_unwritten,
            (false, false) => x.step_committed,
        };
        self.steps.extend(committed.map(|time| (time, passed.to_owned())));
        if let Some(length) = self.trial.record.awaited.filter(|_| lost.is_none()) {
            self.steps.push((run.now(), x.step_awaited(&whole_seconds(length))));
        }
        let has_ended = self.ending(since.copied().unwrap_or(Time::ZERO));
        match lost {
            Some(own) if own.acks == "all" => x.cause_cluster,
            Some(_) => x.cause_acks,
            None if self.id.is_none() => x.cause_ignored_errors,
            None if was_aborted => x.cause_no_rewind,
            None if self.place().is_some() && fetches.is_empty() => x.cause_latest,
            None if self.place().is_none() => x.cause_responds_first,
            None if !has_ended && self.test.results.is_some() => x.cause_swallowed,
            None if !has_ended => x.cause_ignored_errors,
            None if self.test.results.is_some() => x.cause_commits_unsaved,
            None => x.cause_commits_unacknowledged,
        }
    }

    fn repeat(&mut self) -> &'static str {
        let (x, fetches) = (self.x, self.fetches());
        let words = [x.step_fetched, x.step_fetched_again];
        self.steps.extend(fetches.iter().zip(words).map(|(time, text)| (*time, text.to_owned())));
        let written =
            self.writes().into_iter().filter(|(_, error)| error.is_none() && self.id.is_some());
        self.steps
            .extend(written.take(TIMES_MAX).map(|(time, _)| (time, x.step_written.to_owned())));
        if self.id.is_some() {
            self.ending(fetches.first().copied().unwrap_or(Time::ZERO));
        } else {
            let report = &self.trial.ended.outcome.report;
            let healed = self.trial.record.healed.unwrap_or(Time(report.end_us));
            self.steps.push((
                healed,
                x.step_copies(&count(self.trial.items.all), &count(self.healthy.items.all)),
            ));
        }
        if fetches.len() > 1 { x.cause_offsets_apart } else { x.cause_no_idempotence }
    }

    fn no_commit(&mut self) -> &'static str {
        let (x, driver) = (self.x, &self.trial.ended.driver);
        let commits = driver.run().history().program.commits.values();
        let last = commits.filter_map(|series| series.last_point()).map(|(time, _)| time).max();
        self.steps.extend(last.map(|time| (time, x.step_last_commit.to_owned())));
        let again = refetches(driver).last();
        self.steps.extend(again.map(|time| (time, x.step_refetched.to_owned())));
        self.steps.push((driver.run().now(), x.step_run_ends.to_owned()));
        x.cause_slow_batches
    }

    fn stall(&mut self, scenario: Scenario) -> &'static str {
        let (x, driver, record) = (self.x, &self.trial.ended.driver, &self.trial.record);
        let is_late = |time: &Time| *time > Time::ZERO && scenario != Scenario::ColdStart;
        self.steps
            .extend(record.healed.filter(is_late).map(|time| (time, x.step_healed.to_owned())));
        let mut all = driver.cluster().sightings().iter().rev();
        let fetch =
            all.find(|(_, it)| matches!(it, Sighting::Fetched { .. })).map(|(time, _)| *time);
        let (now, is_silent) = (driver.run().now(), fetch < record.healed);
        self.steps
            .extend(fetch.filter(|_| is_silent).map(|time| (time, x.step_last_fetch.to_owned())));
        self.steps.extend(self.fetches().first().map(|time| (*time, x.step_fetched.to_owned())));
        let exits = driver.program.iter().flat_map(|it| &it.exits);
        let exits = exits.filter(|(time, _)| Some(*time) > record.healed).count();
        let end = match (exits, &self.trial.refusal) {
            (2.., _) => x.step_exits(&count(exits as u64)),
            (_, Some(refusal)) => x.send_failed(refusal),
            _ if !driver.run().is_connected() => x.step_never_connected.to_owned(),
            _ => x.step_still_running.to_owned(),
        };
        self.steps.push((now, end));
        match exits {
            _ if scenario == Scenario::ColdStart && fetch.is_none() => x.cause_one_address,
            2.. => x.cause_keeps_exiting,
            _ if is_silent && self.id.is_some() => x.cause_gave_up,
            _ => x.cause_blocked,
        }
    }
}
