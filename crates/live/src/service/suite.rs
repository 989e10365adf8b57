//! All runs of a test, in their order.

use super::catalogue::{self, Scenario};
use super::course::{BURST, Halt, Purpose};
use super::judge::Control;
use super::story::Story;
use super::survey::{Profile, listed};
use super::trial::{Bench, Trial, new_ids};
use super::{Keeper, Test, duration, flaws, judge, page, story, summary};
use crate::Error;
use crate::child::Signals;
use crate::presence::Others;
use highwater_protocol::{Micros, Time};
use highwater_report::program::ProgramResult;
use highwater_report::service::{FindingKind, FindingReport, ScenarioReport, ServiceReport};
use highwater_scenario::secrets;
use highwater_sim::Action;
use highwater_sim::schedule::ProgramAction;
use highwater_words::texts;
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering::Relaxed};
use std::sync::{Arc, mpsc};
use std::thread;

pub(super) const HEALTHY: &str = "healthy";
/// Ids that show whether a program still works.
const CONTROL_IDS: u32 = 12;

/// What happens during a test.
pub enum News<'a> {
    Said(&'a str),
    /// So many scenarios will run.
    Planned(usize),
    Ended(&'a ScenarioReport, &'a [FindingReport]),
}

/// What one run adds to the report.
#[derive(Clone)]
pub(super) struct Part {
    pub scenario: ScenarioReport,
    pub findings: Vec<FindingReport>,
    pub caveats: Vec<String>,
}

impl Part {
    fn new(name: &str, result: Option<ProgramResult>, doubts: Vec<String>) -> Part {
        let scenario = ScenarioReport {
            name: name.to_owned(),
            result,
            doubts,
            notes: Vec::new(),
            repeated: 0,
            outage_us: 0,
        };
        Part { scenario, findings: Vec::new(), caveats: Vec::new() }
    }

    fn of(name: &str, trial: &Trial, doubts: Vec<String>) -> Part {
        let result =
            if doubts.is_empty() { ProgramResult::Passed } else { ProgramResult::CantTell };
        let notices = &trial.ended.driver.circumstances().notices;
        let mut caveats = [&trial.ended.report.caveats[..], notices].concat();
        let (script, evict) = (trial.ended.driver.script(), Action::Program(ProgramAction::Evict));
        let has_evicted = script.plan.schedule.actions.iter().any(|timed| timed.action == evict);
        caveats.extend(has_evicted.then(|| texts(script.source.lang).service.evicted_early.into()));
        Part { caveats, ..Part::new(name, Some(result), doubts) }
    }
}

/// From now on, a signal to this process ends the test with what it has found.
pub fn run(
    test: &Test,
    keeper: &dyn Keeper,
    mut tell: impl FnMut(News),
) -> Result<ServiceReport, Error> {
    let interrupted = watch_signals()?;
    let (t, is_alone, others) = (texts(test.lang), test.jobs == 1, Others::default());
    let mut bench = Bench { test, keeper, interrupted: &interrupted, is_alone, others };
    let mut healthy = bench.healthy(HEALTHY, bench.is_alone);
    if !bench.is_alone && !interrupted.load(Relaxed) && !matches!(healthy, Ok((_, Some(_)))) {
        tell(News::Said(t.service.not_side_by_side));
        bench.is_alone = true;
        healthy = bench.healthy("healthy-alone", true);
    }
    let (mut first, mut profile) = healthy?;
    if let Some(Profile { others, .. }) = profile.take_if(|it| !it.others.topics.is_empty()) {
        // That run took those topics for the program's results.
        let note = t.service.taken_for_input(&listed(&others.topics, t));
        tell(News::Said(&note));
        bench.others = others;
        (first, profile) = bench.healthy("healthy-again", true)?;
        first.scenario.notes.extend(profile.is_some().then_some(note));
    }
    tell(News::Ended(&first.scenario, &[]));
    let mut parts = vec![first];
    if let Some(profile) = profile {
        bench.others = profile.others.clone();
        let (chosen, others): (Vec<_>, Vec<_>) = catalogue::wanted(test)
            .into_iter()
            .partition(|it| it.applies_to(&profile, test) && it.can_run(test));
        let jobs = if bench.is_alone { 1 } else { test.jobs };
        duration::correction(test, &chosen, &profile, jobs).inspect(|it| tell(News::Said(it)));
        tell(News::Planned(chosen.len()));
        let is_last =
            |it: &Scenario| *it == Scenario::DependencyDown && jobs > 1 && test.shares_dependency();
        let (last, first): (Vec<_>, Vec<_>) = chosen.into_iter().partition(is_last);
        for scenarios in [first, last] {
            parts.extend(bench.all(&scenarios, &profile, &mut tell));
        }
        parts.extend(others.iter().map(|it| {
            let gap = it.gap(&profile, test);
            Part::new(
                it.name(),
                gap.is_some().then_some(ProgramResult::CantTell),
                Vec::from_iter(gap),
            )
        }));
    }
    Ok(summary::report(test, parts, interrupted.load(Relaxed)))
}

/// The flag is set at the first signal. Each run gets that too, and ends its program.
fn watch_signals() -> Result<Arc<AtomicBool>, Error> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let (mut signals, flag) =
        (runtime.block_on(async { Signals::new() })?, Arc::<AtomicBool>::default());
    let own = flag.clone();
    thread::spawn(move || {
        runtime.block_on(signals.next());
        own.store(true, Relaxed);
    });
    Ok(flag)
}

impl Bench<'_> {
    /// Unless `is_alone`, two such runs show whether the program can run beside itself.
    fn healthy(&self, name: &str, is_alone: bool) -> Result<(Part, Option<Profile>), Error> {
        if !is_alone {
            return thread::scope(|scope| {
                let other = scope.spawn(|| self.healthy("healthy-beside", true));
                let own = self.healthy(name, true)?;
                let other = other.join().expect("a run doesn't panic")?;
                Ok(if other.1.is_none() { other } else { own })
            });
        }
        let trial = self.run(name, Purpose::Healthy, new_ids()?)?;
        let flaw = flaws::healthy_flaw(self.test, &trial);
        let profile = flaw.is_none().then(|| Profile {
            startup: trial.record.first_result.unwrap_or(Time::ZERO).since(Time::ZERO),
            latency: trial.record.latency,
            pace: trial
                .record
                .last_result
                .zip(trial.record.burst)
                .map_or(Micros::ZERO, |(end, start)| {
                    end.max(start).since(start) / u64::from(BURST)
                }),
            items: trial.items,
            commits: trial.record.has_committed,
            connections: trial.record.last_connections,
            ..Profile::of(&trial.ended.driver, &trial.survey, trial.others())
        });
        // These doubts don't keep the scenarios from finding something.
        let (test, leak) =
            (self.test, flaws::leak(self.test, &trial, trial.record.first_connections));
        let dropped = profile.as_ref().and_then(|it| summary::of_healthy(test, &trial, it));
        let undeclared = dropped.as_ref().filter(|_| !test.filters);
        let t = texts(test.lang);
        let undeclared = undeclared.map(|it| t.cluster.and_why(it, t.service.declare_filter));
        let mut part =
            Part::of(HEALTHY, &trial, Vec::from_iter(flaw.or(leak).into_iter().chain(undeclared)));
        part.scenario.notes.extend(dropped.filter(|_| test.filters));
        Ok((part, profile))
    }

    /// In the order of `scenarios`, although each is reported as it ends.
    fn all(
        &self,
        scenarios: &[Scenario],
        healthy: &Profile,
        tell: &mut impl FnMut(News),
    ) -> Vec<Part> {
        let (next, (news, told)) = (AtomicUsize::new(0), mpsc::channel());
        let jobs = if self.is_alone { 1 } else { self.test.jobs.min(scenarios.len()) };
        let work = |news: mpsc::Sender<(Part, mpsc::Sender<()>)>| {
            let announce = |part: &Part| {
                let (receipt, printed) = mpsc::channel();
                let _ = news.send((part.clone(), receipt));
                let _ = printed.recv();
            };
            let each = std::iter::repeat_with(|| next.fetch_add(1, Relaxed))
                .take_while(|it| *it < scenarios.len() && !self.interrupted.load(Relaxed));
            Vec::from_iter(each.map(|index| {
                // What the other scenarios have found stays.
                let part =
                    self.scenario(scenarios[index], healthy, &announce).unwrap_or_else(|error| {
                        let (name, doubts) = (scenarios[index].name(), vec![error.message + "."]);
                        let part = Part::new(name, Some(ProgramResult::CantTell), doubts);
                        announce(&part);
                        part
                    });
                (index, part)
            }))
        };
        thread::scope(|scope| {
            let workers = vec![news; jobs].into_iter().map(|news| scope.spawn(|| work(news)));
            let workers = Vec::from_iter(workers);
            for (part, _receipt) in told {
                tell(News::Ended(&part.scenario, &part.findings));
            }
            let parts = workers.into_iter().flat_map(|it| it.join().expect("a run doesn't panic"));
            BTreeMap::from_iter(parts).into_values().collect()
        })
    }

    /// `announce` returns when the result is printed. Only then are the files written, so a full
    /// disk can't take a finding with it.
    fn scenario(
        &self,
        scenario: Scenario,
        healthy: &Profile,
        announce: &dyn Fn(&Part),
    ) -> Result<Part, Error> {
        let (test, name) = (self.test, scenario.name());
        let trial = self.run(name, Purpose::Scenario(scenario, healthy), new_ids()?)?;
        let count = trial.survey.ids.keys().next_back().map_or(1, |last| last + 1);
        let control = judge::control(test, &trial, healthy).map(|control| {
            let (count, ids) = match control {
                Control::SameIds => (count, trial.ids),
                Control::NewIds => (CONTROL_IDS, new_ids()?),
                Control::NewBacklog => (count, new_ids()?),
            };
            self.run(&format!("{name}/control"), Purpose::Control(count, healthy), ids)
        });
        let mut judgement = judge::judge(test, &trial, healthy, control.transpose()?.as_ref());
        let mut errors = trial.ended.report.refusals.iter().map(|it| it.error);
        let was_spared =
            scenario == Scenario::WritesFail && !errors.any(|it| it == "MESSAGE_TOO_LARGE");
        if was_spared && judgement.doubts.is_empty() {
            judgement.doubts.push(texts(test.lang).service.no_failed_write.to_owned());
        }

        let mut part = Part::of(name, &trial, judgement.doubts);
        (part.scenario.notes, part.scenario.repeated) = (judgement.notes, judgement.repeated);
        // Its hold only puts the records into one fetch.
        let outage = trial.record.faults.as_ref().filter(|_| scenario != Scenario::Malformed);
        part.scenario.outage_us = outage.map_or(0, |it| it.1.longest().0);
        let is_interrupted = trial.record.halt == Some(Halt::Interrupted);
        let mut stories = Vec::new();
        for harm in judgement.harms.iter().filter(|_| !is_interrupted) {
            let story = story::tell(test, scenario, (&trial, healthy), harm);
            part.findings.push(FindingReport {
                scenario: name.to_owned(),
                kind: harm.kind,
                count: harm.count,
                ids: harm.ids.iter().map(|number| trial.ids.name((*number).into())).collect(),
                summary: story.summary.clone(),
                steps: story.steps.clone(),
                usual_cause: story.cause.clone().unwrap_or_default(),
                again: self.keeper.again((scenario != Scenario::Own).then_some(name)),
                page: self.keeper.path(name, &page_name(harm.kind)).display().to_string(),
            });
            stories.push(story);
            part.scenario.result = Some(ProgramResult::Failed);
        }
        announce(&part);
        self.keep_files(scenario, (&trial, &stories), &mut part);
        Ok(part)
    }

    /// A file that can't be written becomes a note.
    fn keep_files(
        &self,
        scenario: Scenario,
        (trial, stories): (&Trial, &[Story]),
        part: &mut Part,
    ) {
        let (name, script) = (scenario.name(), self.script(scenario, trial));
        let mut results = Vec::from_iter(script.iter().map(|script| {
            self.keep((name, "scenario.hw"), |out| out.write_all(secrets::mask(script).as_bytes()))
        }));
        let script = script.unwrap_or_default();
        for (finding, story) in part.findings.iter_mut().zip(stories) {
            let html = page::html(self.test.lang, trial, (finding, story), &script);
            let file = page_name(finding.kind);
            let result = self.keep((name, &file), |out| out.write_all(html.as_bytes()));
            results.push(result.inspect_err(|_| finding.page.clear()));
        }
        if !part.findings.is_empty() {
            results.push(self.keep((name, "run.journal"), |out| trial.ended.write_journal(out)));
        }
        let errors = results.into_iter().filter_map(Result::err);
        part.scenario.notes.extend(errors.map(|error| error.message + "."));
    }
}

fn page_name(kind: FindingKind) -> String {
    format!("{}.html", summary::word(kind))
}
