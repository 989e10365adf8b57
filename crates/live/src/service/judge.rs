//! What a run shows: harms, and reasons why it can't tell. A doubt about the evidence voids a harm.

use super::course::{BURST, Halt};
use super::flaws::{flaw, healthy_flaw, leak, old_lines, read_topics};
use super::summary::whole_seconds;
use super::survey::{Counts, Profile, Survey, Trace};
use super::trial::Trial;
use super::{Test, aside, start};
use crate::circumstances::Exit;
use crate::presence::Presence;
use crate::script::effect;
use crate::verdict;
use highwater_explain::message::figures::count;
use highwater_report::service::FindingKind;
use highwater_scenario::ast::{Action, NodeRef, ProcessVerb, Statement};
use highwater_scenario::parse;
use highwater_sim::ledger::Fate;
use highwater_sim::schedule::ProgramAction;
use highwater_words::{Texts, texts};

pub(crate) struct Harm {
    pub kind: FindingKind,
    pub count: u64,
    /// Empty for a job, and where only the brokers show the harm.
    pub ids: Vec<u32>,
}

#[derive(Default)]
pub(crate) struct Judgement {
    pub harms: Vec<Harm>,
    pub doubts: Vec<String>,
    pub notes: Vec<String>,
    pub repeated: u64,
    /// Whether the program has stopped at a malformed record, as the user has declared.
    is_excused: bool,
}

fn suspects<'a>(
    trial: &'a Trial,
    healthy: &'a Profile,
) -> impl Iterator<Item = (u32, &'a Trace)> + Clone {
    trial.survey.due().filter(|(_, trace)| !healthy.is_complete(trace))
}

/// A healthy run that must follow a scenario before that is judged.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Control {
    /// Shows what the scenario's ids should have given. A program may drop some on purpose, and
    /// the first healthy run misses a rare rule of that kind.
    SameIds,
    /// Shows that the program still works, so that the faults are to blame. It may remember offsets
    /// of an earlier cluster, or have lost its database.
    NewIds,
    /// The same with as many ids at once as the scenario had. `--results` may print only so many.
    NewBacklog,
}

pub(crate) fn control(test: &Test, trial: &Trial, healthy: &Profile) -> Option<Control> {
    let missing = Vec::from_iter(suspects(trial, healthy).map(|(number, _)| number));
    let is_stalled = matches!(trial.record.halt, Some(Halt::Stalled(_)));
    let is_scattered = missing.windows(2).all(|pair| pair[0] + 1 < pair[1]);
    let had_backlog = !test.scripts.has_faults()
        && trial.record.faults.as_ref().is_some_and(|(_, faults)| faults.has_burst());
    match flaw(test, trial) {
        Some(_) => None,
        None if test.is_job() => {
            (has_succeeded(trial) && shortfall(trial, healthy) > 0).then_some(Control::NewIds)
        }
        None if healthy.each.is_none() => Some(Control::SameIds),
        None if missing.is_empty() && is_stalled => Some(Control::NewIds),
        None if missing.is_empty() => {
            let stranded = aside::stranded(test, (trial, healthy), None);
            (!stranded.is_empty()).then_some(Control::SameIds)
        }
        None if is_scattered && trial.lost() == 0 => Some(Control::SameIds),
        None if had_backlog && test.results.is_some() && !is_stalled => Some(Control::NewBacklog),
        None => Some(Control::NewIds),
    }
}

/// Why a control run shows nothing, or shows that the program is no longer what it was.
fn control_flaw(
    test: &Test,
    control: &Trial,
    (trial, healthy): (&Trial, &Profile),
) -> Option<String> {
    let x = texts(test.lang).service;
    let is_new = control.ids != trial.ids;
    let differs = is_new && suspects(control, healthy).next().is_some();
    let flaw = if is_new { healthy_flaw(test, control) } else { flaw(test, control) };
    let is_idle =
        !control.survey.has_results && !test.is_job() && is_new && control.record.halt.is_none();
    match flaw {
        Some(flaw) if !is_idle => Some(x.control_failed(&flaw)),
        _ if differs && control.survey.has_results && control.survey.ids.len() > BURST as usize => {
            Some(x.backlog_alone(&count(control.survey.due().count() as u64)))
        }
        _ => (is_idle || differs).then(|| x.remembers.to_owned()),
    }
}

fn has_succeeded(trial: &Trial) -> bool {
    trial.ended.driver.program.iter().flat_map(|it| &it.exits).any(|(_, it)| *it == Exit::Normal)
}

fn shortfall(trial: &Trial, healthy: &Profile) -> u64 {
    let (own, wanted) = (trial.items, healthy.items);
    wanted.distinct.saturating_sub(own.distinct).max(wanted.all.saturating_sub(own.all))
}

/// `control` is there if [`control`] asks for one.
pub(crate) fn judge(
    test: &Test,
    trial: &Trial,
    healthy: &Profile,
    control: Option<&Trial>,
) -> Judgement {
    let (t, mut own, lost) = (texts(test.lang), Judgement::default(), trial.lost());
    let flaw = match trial.record.halt {
        Some(Halt::NeverRead | Halt::NoResult) => {
            Some(start::explain(t.service.remembers.to_owned(), false, trial, t))
        }
        _ => flaw(test, trial).or_else(|| control_flaw(test, control?, (trial, healthy))),
    };
    match flaw {
        Some(flaw) => own.doubts.push(flaw),
        None if test.is_job() => own.of_job(test, trial, healthy, control),
        None => own.of_service(test, trial, healthy, control.filter(|it| it.ids == trial.ids)),
    }
    if lost > 0 && own.harms.iter().all(|harm| harm.kind != FindingKind::Lost) {
        own.harms.insert(0, Harm { kind: FindingKind::Lost, count: lost, ids: Vec::new() });
    }
    let was_fed_again = control.is_some_and(|it| it.ids == trial.ids) && test.results.is_some();
    own.notes
        .extend((was_fed_again && !own.harms.is_empty()).then(|| t.service.fed_again.to_owned()));
    if own.doubts.is_empty() {
        own.doubts = open_questions(test, trial);
    }
    let still_waits = !trial.ended.driver.circumstances().waiting_lines.is_empty();
    if own.doubts.is_empty() && own.harms.is_empty() && still_waits {
        own.doubts.push(t.service.no_request.to_owned());
    }
    if own.doubts.is_empty() && own.harms.is_empty() && !test.is_job() && !own.is_excused {
        own.doubts.extend(lack_of_progress(trial, healthy, t));
    }
    own.doubts.extend(leak(test, trial, healthy.connections));
    let exits = trial.ended.driver.program.iter().flat_map(|program| &program.exits);
    let failures = Vec::from_iter(
        exits.filter_map(|(_, it)| if let Exit::Failed(it) = it { Some(it) } else { None }),
    );
    own.notes.extend(failures.first().map(|status| match failures.len() {
        1 => t.service.exited(status),
        times => t.service.exited_often(&count(times as u64), status),
    }));
    own
}

/// Why a service that has lost nothing can't be said to work again.
fn lack_of_progress(trial: &Trial, healthy: &Profile, t: &Texts) -> Option<String> {
    let (survey, first) = (&trial.survey, trial.record.first_later);
    if trial.record.was_unaffected {
        return Some(t.service.unaffected.to_owned());
    }
    if !healthy.works_from(survey, first) {
        let topic = survey.ids.range(first..).find_map(|(_, trace)| healthy.aside(trace));
        let x = t.service;
        return Some(topic.map_or(x.no_later_result.to_owned(), |topic| x.still_aside(topic)));
    }
    let length = trial.record.uncommitted.filter(|_| !survey.has_commit_from(first))?;
    Some(t.service.no_later_commit(&whole_seconds(length)))
}

/// Lines that didn't happen, and records whose fate isn't decided.
fn open_questions(test: &Test, trial: &Trial) -> Vec<String> {
    let (t, driver, report) = (texts(test.lang), &trial.ended.driver, &trial.ended.report);
    let (script, x) = (driver.script(), t.cluster);
    let parsed = parse(&script.source.text).0;
    let action = |number: u32| {
        parsed.statements().find_map(|(line, statement)| match statement {
            Statement::At { action, .. } if line.number == number => Some(action),
            _ => None,
        })
    };
    let is_wanted = |line: u32| {
        let faults = trial.record.faults.as_ref().map(|(_, faults)| faults);
        line <= test.scripts.cluster_lines()
            || faults.zip(action(line)).is_some_and(|(faults, action)| faults.has(action))
    };
    // A program that has exited under the fault can't be killed or disconnected any more.
    let has_exited = driver.program.iter().any(|program| !program.exits.is_empty());
    let is_moot = |line: u32| has_exited && action(line).is_some_and(needs_running_program);
    let idle = verdict::without_effect(&report.actions, script, driver.circumstances());
    let idle = idle.into_iter().map(|(line, _)| line).filter(|it| is_wanted(*it) && !is_moot(*it));
    let mut doubts = Vec::from_iter(idle.map(|line| t.service.no_effect(&script.line(line))));
    let is_unconfirmed = driver.presence.as_ref().is_some_and(Presence::is_unconfirmed);
    doubts.extend(is_unconfirmed.then(|| t.service.unconfirmed.to_owned()));
    let is_unconfirmed = driver.presence.as_ref().is_some_and(Presence::is_pause_unconfirmed);
    doubts.extend(is_unconfirmed.then(|| t.service.pause_unconfirmed.to_owned()));
    let exposed = verdict::with_fate(report, Fate::Exposed);
    doubts.extend(
        (report.at_risk > 0)
            .then(|| x.undecided(&count(report.at_risk), &count(report.acknowledged))),
    );
    doubts.extend((report.hanging > 0).then(|| x.hanging(&count(report.hanging))));
    doubts.extend((exposed > 0).then(|| x.exposed(&count(exposed))));
    doubts
}

fn needs_running_program(action: &Action) -> bool {
    match effect(action) {
        Action::Process { verb: ProcessVerb::Crash, node } => {
            matches!(node.value, NodeRef::Program(_))
        }
        Action::Program { action, .. } => action.value == ProgramAction::Disconnect,
        _ => false,
    }
}

impl Judgement {
    fn add(&mut self, kind: FindingKind, count: u64, ids: Vec<u32>) {
        self.harms.extend((count > 0).then_some(Harm { kind, count, ids }));
    }

    fn of_job(&mut self, test: &Test, trial: &Trial, healthy: &Profile, control: Option<&Trial>) {
        if let Some(doubt) = old_lines(test, trial) {
            return self.doubts.push(doubt);
        }
        match control {
            Some(control) if control.items != healthy.items => {
                let [one, other] = [healthy.items, control.items].map(|it| count(it.distinct));
                self.doubts.push(texts(test.lang).service.size_varies(&one, &other));
            }
            Some(_) => self.add(FindingKind::Lost, shortfall(trial, healthy), Vec::new()),
            None => {}
        }
        let [own, usual] = [trial.items, healthy.items].map(|it| it.all - it.distinct);
        self.repeated = own.saturating_sub(usual).min(if usual > 0 {
            trial.items.all.saturating_sub(healthy.items.all)
        } else {
            own
        });
        self.add(FindingKind::Repeated, self.repeated * u64::from(test.once), Vec::new());
    }

    fn of_service(
        &mut self,
        test: &Test,
        trial: &Trial,
        healthy: &Profile,
        control: Option<&Trial>,
    ) {
        let (t, survey) = (texts(test.lang), &trial.survey);
        let is_confirmed = |number: &u32| {
            control.is_none_or(|it| {
                it.survey.ids.get(number).is_some_and(|it| healthy.is_complete(it))
            })
        };
        if let Some(control) = control.filter(|_| healthy.each.is_none()) {
            let is_extra = |(number, it): (u32, &Trace)| {
                !it.results.is_empty()
                    && healthy.aside(it).is_none()
                    && !has_results(&control.survey, number)
            };
            if survey.due().any(is_extra) {
                return self.doubts.push(t.service.results_vary.to_owned());
            }
        }
        let (missing, unconfirmed): (Vec<_>, Vec<_>) =
            suspects(trial, healthy).partition(|it| is_confirmed(&it.0));
        let surprise = unconfirmed.first().filter(|_| healthy.each.is_some());
        self.doubts
            .extend(surprise.map(|it| t.service.missing_anyway(&trial.ids.name(it.0.into()))));
        self.note_missing(test, (trial, healthy), &missing);
        let most = healthy.each.clone().or(control.map(most_results)).unwrap_or_default();
        let has_more = |(_, trace): &(u32, &Trace)| {
            !trace.was_sent_again
                && most.iter().any(|(place, count)| trace.results.get(place) > Some(count))
        };
        let repeated = Vec::from_iter(
            survey.ids.iter().map(|(it, trace)| (*it, trace)).filter(has_more).map(|it| it.0),
        );
        self.repeated = repeated.len() as u64;
        self.add(FindingKind::Repeated, self.repeated * u64::from(test.once), repeated);
        self.note_detours(test, (trial, healthy), control);
    }

    /// Ids that didn't take their usual way.
    fn note_detours(
        &mut self,
        test: &Test,
        (trial, healthy): (&Trial, &Profile),
        control: Option<&Trial>,
    ) {
        let (t, survey) = (texts(test.lang), &trial.survey);
        let stranded = aside::stranded(test, (trial, healthy), control);
        self.doubts.extend(aside::stranded_doubt(test, &stranded));
        self.notes.extend(aside::notes(test, (trial, healthy), &stranded));
        let early = trial.record.committed_early.iter();
        let early = early.filter(|number| has_results(survey, **number)).count() as u64;
        self.doubts.extend((early > 0).then(|| t.service.committed_early(&count(early))));
        let retried = survey.due().filter(|(_, it)| it.awaits_retry && it.results.is_empty());
        let retried = retried.count() as u64;
        self.doubts.extend((retried > 0).then(|| t.service.in_retry_topic(&count(retried))));
    }

    /// An id is lost once the program is past it, and its results were awaited in vain.
    fn note_missing(
        &mut self,
        test: &Test,
        (trial, healthy): (&Trial, &Profile),
        missing: &[(u32, &Trace)],
    ) {
        let (t, driver) = (texts(test.lang), &trial.ended.driver);
        let is_stalled = matches!(trial.record.halt, Some(Halt::Stalled(_)));
        let last_done =
            trial.survey.due().filter(|(_, it)| !it.results.is_empty()).map(|it| it.0).max();
        // An id that no broker has can wait in a program that has stalled.
        let waits = |(number, trace): &(u32, &Trace)| {
            trace.waits
                || is_stalled && trace.places.is_empty() && Some(*number) > last_done
                || !is_stalled && trial.record.awaited.is_none()
        };
        let numbers = |wanted: bool| {
            Vec::from_iter(missing.iter().filter(|it| waits(it) == wanted).map(|it| it.0))
        };
        let (mut lost, mut waiting) = (numbers(false), numbers(true));
        if is_stalled && trial.record.uncommitted.is_some() {
            let open = trial.survey.due().filter(|(_, trace)| !trace.is_committed);
            waiting = open.map(|(number, _)| number).collect();
        }
        lost.retain(|number| *number >= trial.record.first_judged);
        match aside::doubt(test, (trial, healthy), &lost) {
            Some(doubt) => self.doubts.push(doubt),
            None => self.add(FindingKind::Lost, lost.len() as u64, lost),
        }
        let is_declared = is_stalled && test.stops_at_malformed;
        if let Some(blockage) = trial.blockage().filter(|_| is_declared) {
            self.notes.push(
                t.cluster.and_why(&blockage.describe(driver.run(), t), t.service.as_declared),
            );
            self.is_excused = true;
            return;
        }
        let refused =
            trial.sent - trial.accepted.range(..trial.sent).next_back().map_or(0, |(it, _)| it + 1);
        match (is_stalled, waiting.len() as u64) {
            (true, 0) if refused > 0 => self.add(FindingKind::Stalled, refused.into(), waiting),
            // Its results came only after SIGTERM.
            (true, 0) if self.harms.is_empty() => {
                self.doubts.push(t.service.only_at_stop.to_owned())
            }
            (true, count) => self.add(FindingKind::Stalled, count, waiting),
            (false, 0) => {}
            (false, left) => self.doubts.push(t.service.still_waiting(&count(left))),
        }
    }
}

fn has_results(survey: &Survey, number: u32) -> bool {
    survey.ids.get(&number).is_some_and(|trace| !trace.results.is_empty())
}

/// The most results that a control run gave any id in each place. A database may have had some
/// before. A topic that the program reads again, such as one for retries, has no such bound.
fn most_results(control: &Trial) -> Counts {
    let (mut most, read) = (Counts::new(), read_topics(control));
    for (number, trace) in &control.survey.ids {
        let before = control.record.first_reading.as_ref().and_then(|it| it.ids.get(number));
        for (place, count) in trace.results.iter().filter(|(place, _)| !read.contains(place)) {
            let added = before.filter(|before| *before < count).map_or(*count, |it| count - it);
            let own = most.entry(place.clone()).or_default();
            *own = added.max(*own);
        }
    }
    most
}
