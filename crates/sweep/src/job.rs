//! The work behind one cell: which scripts to run, and for how long.

use crate::cell::{Cell, Ran, Seen};
use crate::design::{self, planned};
use crate::failure::Failure;
use crate::places::{NoPlace, Place, places};
use highwater_explain::Analysis;
use highwater_protocol::{Micros, Time};
use highwater_scenario::ast::Statement;
use highwater_scenario::edit::{self, Replacement};
use highwater_scenario::literal::{Duration, TimeUnit};
use highwater_scenario::{Plan, parse, vary};
use highwater_sim::ledger::harms::Kind;
use highwater_sim::pause::pause;
use highwater_sim::{Action, Recording, Run};
use highwater_trials::slices;
use highwater_words::Lang;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// Each try has the next seed and active controller, and begins so much later. These spread over a
/// broker's heartbeat, and share no period with a usual rate.
pub(crate) const SHIFTS: [Micros; 3] = [Micros(0), Micros(709_000), Micros(1_331_000)];
/// This try strikes right after the leader's next write, which no follower has yet.
const AIMED: usize = 1;
const AFTER_WRITE: Micros = Micros(100);
/// How long it waits for that write.
const AIM_MAX: Micros = Micros::from_secs(2);
/// A run lasts so much longer than a script without a `run` line does.
const AFTERMATH: Micros = Micros::from_secs(15);
/// A run that isn't over goes on for at least so much longer. That outlasts the default
/// `delivery.timeout.ms`.
const EXTENSION: Micros = Micros::from_secs(130);
const EXTENSIONS_MAX: u64 = 3;
/// A failure is tried in at most so many places.
const PLACES_MAX: usize = 24;

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub struct Job {
    pub(crate) design: String,
    /// Written as for `highwater sweep`: `acks=1`.
    pub(crate) values: Vec<String>,
    pub(crate) failure: Option<Failure>,
}

/// The scripts of a cell. Each has a `run` line.
struct Tries {
    scripts: Vec<String>,
    is_complete: bool,
}

impl Job {
    /// Pauses after each moment of work.
    pub async fn run(&self, lang: Lang) -> Cell {
        self.result(lang).await.unwrap_or_else(|cell| cell)
    }

    /// The scripts of its runs, each as long as it turns out to be.
    pub async fn scripts(&self, lang: Lang) -> Vec<String> {
        let mut all = Vec::new();
        for script in self.tries(lang).await.map(|tries| tries.scripts).unwrap_or_default() {
            all.extend(self.until_over(script, lang).await.map(|it| it.script.clone()));
        }
        all
    }

    /// The first of its runs that has the most of something. `None` if it has no run.
    pub(crate) async fn worst_by<T: Ord>(
        &self,
        amount: fn(&Analysis) -> T,
        lang: Lang,
    ) -> Option<Rc<Analysis>> {
        let mut worst: Option<Rc<Analysis>> = None;
        for script in self.tries(lang).await.ok()?.scripts {
            let analysis = self.until_over(script, lang).await.ok()?;
            worst = worst.filter(|it| amount(it) >= amount(&analysis)).or(Some(analysis));
            pause().await;
        }
        worst
    }

    async fn until_over(&self, script: String, lang: Lang) -> Result<Rc<Analysis>, Cell> {
        let mut analysis = analysed(script, None, lang).await?;
        for _ in 0..self.failure.as_ref().map_or(0, |_| EXTENSIONS_MAX) {
            let Some(end) = later_end(&analysis) else { break };
            let (script, run) = (edit::set_end(&analysis.script, end), Rc::clone(&analysis.run));
            drop(analysis);
            analysis = analysed(script, Rc::into_inner(run), lang).await?;
        }
        Ok(analysis)
    }

    async fn result(&self, lang: Lang) -> Result<Cell, Cell> {
        let Tries { scripts, is_complete } = self.tries(lang).await?;
        let mut all = Vec::new();
        for script in scripts {
            let analysis = self.until_over(script, lang).await?;
            all.push(Seen::new(&analysis, self.failure.as_ref()));
            pause().await;
        }
        Ok(Cell::Ran(Box::new(Ran::worst_of(all, is_complete, self.failure.as_ref(), lang))))
    }

    async fn tries(&self, lang: Lang) -> Result<Tries, Cell> {
        let text = vary::with_values(&self.design, &self.values, lang).map_err(Cell::CannotRun)?;
        let plan = planned(&text, lang).map_err(Cell::CannotRun)?;
        match &self.failure {
            None => Ok(Tries { scripts: vec![text], is_complete: true }),
            Some(failure) if failure.is_own() => own_faults(&text, &plan, lang),
            Some(failure) => against(&design::at_rest(&text, &plan), failure, lang).await,
        }
    }
}

fn with_seed(text: &str, plan: &Plan, number: usize, lang: Lang) -> Result<String, Cell> {
    let seed = format!("seed={}", plan.schedule.seed.wrapping_add(number as u64));
    vary::with_values(text, &[seed], lang).map_err(Cell::CannotRun)
}

fn own_faults(text: &str, plan: &Plan, lang: Lang) -> Result<Tries, Cell> {
    if !design::has_faults(plan) {
        return Err(Cell::DoesNotApply(highwater_words::sweep(lang).no_own_faults.to_owned()));
    }
    let text = design::with_limits_only(text);
    let last = plan.schedule.actions.last().map_or(Time::ZERO, |timed| timed.at);
    let end = plan.schedule.end.max(last + AFTERMATH * 2);
    let script = |(number, shift): (usize, Micros)| {
        Ok(edit::set_end(&with_seed(&later(&text, shift), plan, number, lang)?, end))
    };
    let scripts = SHIFTS.into_iter().enumerate().map(script).collect::<Result<_, _>>()?;
    Ok(Tries { scripts, is_complete: true })
}

async fn against(design: &str, failure: &Failure, lang: Lang) -> Result<Tries, Cell> {
    let plan = planned(design, lang).map_err(Cell::CannotRun)?;
    let mut tries = Tries { scripts: Vec::new(), is_complete: true };
    let mut lack = "";
    for (number, shift) in SHIFTS.into_iter().enumerate() {
        let design = design::with_active_controller(design, &plan, number);
        let design = with_seed(&design, &plan, number, lang)?;
        let start = Time::ZERO + design::warm_up(&plan) + shift;
        // The seed also places the replicas.
        let mut schedule = planned(&design, lang).map_err(Cell::CannotRun)?.schedule;
        schedule.end = start + AIM_MAX;
        let creates_topics =
            schedule.actions.iter().any(|it| matches!(it.action, Action::CreateTopic(_)));
        let mut probe = Run::new(schedule).without_snapshots();
        if number == AIMED || creates_topics {
            slices::finish(&mut probe).await;
        }
        let all = match places(&probe, failure, lang) {
            Ok(all) => all,
            Err(NoPlace::Error(error)) => return Err(Cell::CannotRun(error)),
            Err(NoPlace::Lacks(what)) => {
                lack = what;
                continue;
            }
        };
        tries.is_complete &= all.len() <= PLACES_MAX;
        for place in all.iter().take(PLACES_MAX) {
            let start = after_write(place, start).filter(|_| number == AIMED).unwrap_or(start);
            tries.scripts.push(script(&design, &plan, place, start, lang)?);
        }
    }
    if tries.scripts.is_empty() { Err(Cell::DoesNotApply(lack.to_owned())) } else { Ok(tries) }
}

/// People write no finer times than tenths of a millisecond.
fn after_write(place: &Place, start: Time) -> Option<Time> {
    let leader = place.partition.changes.last()?.2.registration.leader?;
    let log = &place.partition.replica(leader)?.log_end_offset;
    let (write, _) = log.range(log.count_until(start)..log.len()).next()?;
    Some(Time((write.0 + 1).next_multiple_of(AFTER_WRITE.0)))
}

fn script(
    design: &str,
    plan: &Plan,
    place: &Place,
    start: Time,
    lang: Lang,
) -> Result<String, Cell> {
    let design = match &place.actions.clients_in {
        Some(rack) => design::with_clients_in(design, plan, rack),
        None => design.to_owned(),
    };
    let text = design + &later(&place.actions.text, start.since(Time::ZERO));
    let end = planned(&text, lang).map_err(Cell::CannotRun)?.schedule.end.max(start) + AFTERMATH;
    Ok(edit::set_end(&text, Time(end.0.next_multiple_of(Micros::from_secs(1).0))))
}

/// The script with all its actions so much later.
fn later(text: &str, shift: Micros) -> String {
    let mut changes = Vec::new();
    for (_, statement) in parse(text).0.statements() {
        let Statement::At { time, action, length } = statement else { continue };
        let until = action.timed().and_then(|it| Some((length.as_ref()?.span, it.until?)));
        let last = action.timed().and_then(|it| it.last).map(|it| (it.span, it.value));
        for (span, instant) in [(time.span, time.value)].into_iter().chain(until).chain(last) {
            let micros = instant.micros + shift.0;
            let unit =
                if micros.is_multiple_of(1_000) { TimeUnit::Second } else { TimeUnit::Milli };
            let text = Duration { micros, unit }.to_string();
            changes.push(Replacement { range: span.range(), text });
        }
    }
    edit::replace(text, &mut changes)
}

/// It goes on from the end of `shorter`, if that is how its run begins.
pub(crate) async fn analysed(
    script: String,
    shorter: Option<Run>,
    lang: Lang,
) -> Result<Rc<Analysis>, Cell> {
    let plan = planned(&script, lang).map_err(Cell::CannotRun)?;
    let new = || Run::recording(plan.schedule.clone(), Recording::History).without_snapshots();
    let run = shorter.and_then(|run| run.lengthened(&plan.schedule)).unwrap_or_else(new);
    let run = slices::finished(run).await;
    if run.is_cut_short() {
        return Err(Cell::CannotRun(highwater_words::sweep(lang).too_long.to_owned()));
    }
    Ok(Analysis::in_slices(script, plan.into(), run.into()).await)
}

/// Whether a failure or a wait lasts until the end of the run.
pub(crate) fn is_open(analysis: &Analysis) -> bool {
    let mut totals = analysis.assessment.scorecards().totals.iter();
    analysis.assessment.unfinished.is_some()
        || totals.any(|total| total.is_open || total.rank.kind == Kind::Unfinished)
}

/// `None` if the run is over, or has been stuck for long enough for its records to time out.
fn later_end(analysis: &Analysis) -> Option<Time> {
    let (schedule, unfinished) = (analysis.run.schedule(), analysis.assessment.unfinished.as_ref());
    let last = schedule.actions.last().map_or(Time::ZERO, |timed| timed.at);
    let is_stuck = unfinished.is_some_and(|it| it.is_stuck) && schedule.end > last + EXTENSION;
    let until = unfinished.map_or(Time::ZERO, |it| it.until);
    (is_open(analysis) && !is_stuck).then(|| until.max(schedule.end + EXTENSION))
}
