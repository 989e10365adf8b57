//! A harm in words: one sentence, what the brokers saw of one of its ids, and its cause.

mod causes;
mod facts;

use super::Test;
use super::catalogue::Scenario;
use super::course::Halt;
use super::judge::Harm;
use super::malformed::Blockage;
use super::start::missing_topics;
use super::summary::whole_seconds;
use super::survey::{Profile, Trace, lane, partition_name, refetches};
use super::trial::Trial;
use highwater_explain::message::figures::count;
use highwater_protocol::{Micros, Offset, PartitionId, Time};
use highwater_report::service::{EvidenceReport, FindingKind};
use highwater_sim::schedule::ProgramAction;
use highwater_sim::{Action, ActionKind};
use highwater_wire::Sighting;
use highwater_words::{ServiceTexts, Texts, texts};
use std::ops::Range;

/// Lines of the user's faults, and events of one kind, that are told.
const LINES_MAX: usize = 3;
const TIMES_MAX: usize = 2;
/// When the picture is taken: after an election, and after the beginning of a fault.
const SHORTLY_AFTER: Micros = Micros::from_millis(500);
const INTO_FAULT: Micros = Micros::from_secs(5);

pub(crate) struct Story {
    pub summary: String,
    pub steps: Vec<EvidenceReport>,
    pub cause: Option<String>,
    /// The one that the steps follow.
    pub id: Option<u32>,
    /// The time in which the program's own lines can explain the harm.
    pub window: Range<Time>,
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
    /// The one that the steps follow.
    id: Option<(u32, &'a Trace)>,
    blockage: Option<Blockage>,
    /// When the scenario first did anything.
    began: Time,
    steps: Vec<(Time, String)>,
}

pub(crate) fn tell(
    test: &Test,
    scenario: Scenario,
    (trial, healthy): (&Trial, &Profile),
    harm: &Harm,
) -> Story {
    let t = texts(test.lang);
    let (driver, is_stall) = (&trial.ended.driver, harm.kind == FindingKind::Stalled);
    let blockage = trial.blockage().filter(|_| is_stall);
    let (x, steps) = (t.service, Vec::new());
    let mut teller =
        Teller { test, trial, healthy, t, x, id: None, blockage, began: Time::ZERO, steps };
    let began = teller.faults(scenario);
    teller.began = trial.record.faults.as_ref().map_or(began, |(start, _)| began.min(*start));
    teller.choose_id(harm);
    teller.input();
    let cause = match harm.kind {
        FindingKind::Lost => {
            teller.loss();
            teller.cause_of_loss()
        }
        FindingKind::Repeated => {
            teller.repeat();
            teller.cause_of_repeat()
        }
        FindingKind::Stalled => {
            teller.stall(scenario);
            teller.cause_of_stall()
        }
    };
    let times = teller.steps.iter().map(|(time, _)| *time);
    let last = times.clone().filter(|time| is_stall || *time < driver.run().now()).max();
    let window = times.min().unwrap_or(began)..last.unwrap_or(began) + SHORTLY_AFTER;
    let window = window.start..window.end.min(trial.record.dumped.unwrap_or(window.end));
    let late = missing_topics(driver).into_iter().filter(|(_, time)| *time >= began);
    teller.steps.extend(late.map(|(topic, time)| (time, t.service.step_missing_topic(&topic))));
    let (summary, (partitions, instant)) = (teller.summary(harm), teller.scene(began));
    let is_whole = teller.lost_records().is_none() && driver.takedowns().next().is_none();
    teller.steps.sort_by_key(|(time, _)| *time);
    let step = |(time, text): (Time, String)| EvidenceReport { time_us: time.0, text };
    Story {
        summary,
        steps: teller.steps.into_iter().map(step).collect(),
        cause,
        id: teller.id.map(|(number, _)| number),
        window,
        partitions,
        instant,
        is_whole,
    }
}

impl<'a> Teller<'a> {
    /// Of lost ids, one behind a malformed record tells most, and then one that the faults harmed.
    fn choose_id(&mut self, harm: &Harm) {
        let (ids, next) = (&self.trial.survey.ids, self.blockage.as_ref().map(|it| it.next));
        let candidates = next.iter().chain(&harm.ids).map(|number| (*number, &ids[number]));
        let best = candidates.min_by_key(|candidate| {
            self.id = Some(*candidate);
            let rank = || (self.malformed_neighbour().is_none(), self.predates_faults());
            (harm.kind == FindingKind::Lost).then(rank)
        });
        self.id = best;
    }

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
        let report = &trial.ended.report;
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
            (FindingKind::Stalled, Some(_)) => match self.only_stuck() {
                Some(names) => x.stalled_partitions(&names, &length, &number, &all, &which),
                None => x.stalled_ids(&length, &number, &all, &which),
            },
            (FindingKind::Stalled, None) => x.stalled_sends(&length, &number),
        }
    }

    /// The partitions that are stuck, if the program goes on in others.
    fn only_stuck(&self) -> Option<String> {
        let (survey, first) = (&self.trial.survey, self.trial.record.first_later);
        let goes_on = survey.ids.range(first..).any(|(_, trace)| trace.is_done());
        let stuck = survey.stuck_partitions(first).into_iter();
        let names =
            Vec::from_iter(stuck.map(|id| partition_name(self.trial.ended.driver.run(), id)));
        (goes_on && !names.is_empty()).then(|| names.join(self.t.verdict.list))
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
        let instant = driver.takedowns().min().unwrap_or(began + INTO_FAULT);
        (read.into_iter().chain(written).collect(), instant.min(run.now()))
    }

    /// Where an id is missing.
    fn destination(&self, trace: &Trace) -> String {
        let mut unreached = self.healthy.usual_topics.difference(&trace.topics);
        if let Some(topic) = unreached.next().filter(|_| trace.results.contains_key("")) {
            return topic.clone();
        }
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
        let is_held = matches!(scenario, Scenario::LostAnswer | Scenario::KillUnsent);
        let start = if is_held { Time::ZERO } else { start };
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
        let title = scenario.title(self.x).to_owned();
        match scenario {
            Scenario::Own => {
                let step = |(time, line): &(Time, u32)| Some((*time, script.action(*line)?));
                self.steps.extend(lines.iter().take(LINES_MAX).filter_map(step));
            }
            // These begin with their input.
            Scenario::Malformed | Scenario::BacklogKill | Scenario::Deployment => {
                self.steps.push((start, title));
            }
            _ => self.steps.push((began, title)),
        }
        began
    }

    fn input(&mut self) -> Option<()> {
        let ((number, _), run) = (self.id?, self.trial.ended.driver.run());
        let name = self.trial.ids.name(number.into());
        let step = match self.trial.accepted.get(&number) {
            Some(time) => (*time, self.x.step_sent(&name)),
            None => {
                let (id, offset) = self.place()?;
                let time = self.arrival((id, offset))?;
                (time, self.x.step_fed(&name, &partition_name(run, id), &offset.to_string()))
            }
        };
        self.steps.push(step);
        Some(())
    }

    fn tell_ending(&mut self, from: Time) {
        // The scenario's own sentence may have said it.
        let is_new = |(time, _): &(Time, String)| self.steps.first().is_none_or(|it| it.0 != *time);
        self.steps.extend(self.ending(from).filter(is_new));
    }

    fn tell_malformed(&mut self, (id, offset): (PartitionId, Offset)) {
        let name = partition_name(self.trial.ended.driver.run(), id);
        let sentence = self.x.step_malformed(&name, &offset.to_string());
        self.steps.extend(self.arrival((id, offset)).map(|time| (time, sentence)));
    }

    fn loss(&mut self) {
        let (x, run) = (self.x, self.trial.ended.driver.run());
        let (fetches, writes, lost) = (self.fetches(), self.writes(), self.lost_write());
        let receipt = self.receipt();
        self.malformed_neighbour().into_iter().for_each(|place| self.tell_malformed(place));
        self.steps.extend(fetches.contains(&receipt).then(|| (receipt, x.step_fetched.to_owned())));
        match (lost, writes.last()) {
            (Some(own), _) => {
                let partition = format!("{}/{}", own.topic, own.partition);
                let acknowledged = x.step_acknowledged(&partition, &own.acks);
                self.steps.push((Time(own.acknowledged_us[0]), acknowledged));
                let election = own
                    .lost_at
                    .map(|it| (Time(it.time_us), x.step_elected(&it.leader.to_string())));
                self.steps.extend(election);
            }
            (_, Some((time, _))) if self.id.is_some_and(|(_, trace)| trace.was_aborted) => {
                self.steps.push((*time, x.step_aborted.to_owned()))
            }
            _ => {
                let refusal = writes.iter().find(|(_, error)| !error.is_none());
                self.steps.extend(refusal.map(|(time, it)| (*time, x.step_refused(it.name()))));
            }
        }
        if let [first, later @ ..] = &self.retries()[..] {
            self.steps.push((first.0, x.step_retried(&first.1)));
            self.steps.extend(later.last().map(|(time, topic)| (*time, x.step_last_retry(topic))));
        }
        let is_unwritten = self.id.is_some() && writes.is_empty() && self.test.results.is_none();
        let passed = match (fetches.is_empty(), is_unwritten) {
            (true, _) => x.step_skipped,
            (false, true) => x.step_committed_unwritten,
            (false, false) => x.step_committed,
        };
        self.steps.extend(self.commit().map(|time| (time, passed.to_owned())));
        if let Some(length) = self.trial.record.awaited.filter(|_| lost.is_none()) {
            self.steps.push((run.now(), x.step_awaited(&whole_seconds(length))));
        }
        if !self.predates_faults() {
            self.tell_ending(receipt);
        }
    }

    fn repeat(&mut self) {
        let (x, fetches) = (self.x, self.fetches());
        let words = [x.step_fetched, x.step_fetched_again];
        self.steps.extend(fetches.iter().zip(words).map(|(time, text)| (*time, text.to_owned())));
        let written =
            self.writes().into_iter().filter(|(_, error)| error.is_none() && self.id.is_some());
        self.steps
            .extend(written.take(TIMES_MAX).map(|(time, _)| (time, x.step_written.to_owned())));
        if self.id.is_some() {
            return self.tell_ending(fetches.first().copied().unwrap_or(Time::ZERO));
        }
        let end = Time(self.trial.ended.report.end_us);
        let [own, usual] = [self.trial.items, self.healthy.items].map(|it| count(it.all));
        self.steps.push((self.trial.record.healed.unwrap_or(end), x.step_copies(&own, &usual)));
    }

    fn no_commit(&mut self) {
        let (x, driver) = (self.x, &self.trial.ended.driver);
        self.steps.extend(self.last_commit().map(|time| (time, x.step_last_commit.to_owned())));
        let again = refetches(driver).last();
        self.steps.extend(again.map(|time| (time, x.step_refetched.to_owned())));
        self.steps.push((driver.run().now(), x.step_run_ends.to_owned()));
    }

    fn stall(&mut self, scenario: Scenario) {
        let (x, driver, record) = (self.x, &self.trial.ended.driver, &self.trial.record);
        match self.blockage.as_ref().map(|it| it.place) {
            Some(place) => self.tell_malformed(place),
            None if record.uncommitted.is_some() => return self.no_commit(),
            None => {
                let is_late = |time: &Time| *time > Time::ZERO && scenario != Scenario::ColdStart;
                let healed = record.healed.filter(is_late);
                self.steps.extend(healed.map(|time| (time, x.step_healed.to_owned())));
            }
        }
        let mut all = driver.cluster().sightings().iter().rev();
        let fetch =
            all.find(|(_, it)| matches!(it, Sighting::Fetched { .. })).map(|(time, _)| *time);
        let (now, is_silent) = (driver.run().now(), fetch < record.healed);
        self.steps
            .extend(fetch.filter(|_| is_silent).map(|time| (time, x.step_last_fetch.to_owned())));
        self.steps.extend(self.fetches().first().map(|time| (*time, x.step_fetched.to_owned())));
        let exits = driver.program.as_ref().map_or(&[][..], |it| &it.exits);
        let keeps_exiting =
            exits.iter().filter(|(time, _)| Some(*time) > record.healed).count() > 1;
        if let Some((first, _)) = exits.first().filter(|_| keeps_exiting) {
            self.tell_ending(*first);
        }
        let end = match &self.trial.refusal {
            _ if keeps_exiting => x.step_exits(&count(exits.len() as u64)),
            Some(refusal) => x.send_failed(refusal),
            _ if !driver.run().is_connected() => x.step_never_connected.to_owned(),
            _ if self.blockage.is_some() => x.step_still_running.to_owned(),
            _ => self.t.cluster.and_why(x.step_still_running, x.longer_backoff),
        };
        self.steps.push((now, end));
    }
}
