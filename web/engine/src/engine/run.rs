//! Runs, and what a finished run holds for the page.

use super::drawing::{Charted, Overlaid};
use super::flow::Flowing;
use super::messages::{Drawn, Wanted};
use super::script::Script;
use super::why::Reasons;
use crate::i18n::{self, Lang};
use crate::text::facts::FactWriter;
use crate::text::{Names, Roster, fates};
use highwater_chart::{Cache, Charts, first_partition};
use highwater_explain::Diagnosed;
use highwater_explain::message::{self, Sentences};
use highwater_explain::{Analysis, Assessment, Rolling};
use highwater_protocol::{FactId, Micros, PartitionId, Time};
use highwater_report::{ExpectReport, GuaranteeReport, expect};
use highwater_scenario::Plan;
use highwater_scenario::notes::Note;
use highwater_scenario::wall::WallClock;
use highwater_sim::pause::{Task, pause};
use highwater_sim::run::checkpoints::Checkpoints;
use highwater_sim::{ActionKind, Fact, History, Limit, Progress, Recording, Run};
use std::cell::{Cell, OnceCell, RefCell};
use std::ops::Deref;
use std::rc::Rc;

/// Events between two looks at the clock in a small cluster: a fraction of a millisecond.
const EVENTS: u64 = 2_000;

/// Limits of events and bytes in a frame. A page that embeds the playground must stay fast.
const FRAME_MAX: (u64, u64) = (5_000_000, 300_000_000);

/// A run with more events takes long enough for charts on its way, and for checkpoints.
const LONG_EVENTS: u64 = 100_000;

/// Events between two reports of progress, after the first so many. Drawing one for every frame
/// takes time from the run.
const PROGRESS_EVENTS: u64 = 30_000;

/// A run leaves at most so many checkpoints.
const CHECKPOINTS: u64 = 16;

/// The checkpoints of the reader's last long run.
pub(crate) type Past = Rc<RefCell<Checkpoints>>;

/// The page looks for advice by itself if the run has at most this many events. That takes a
/// moment.
const UNASKED_EVENTS_MAX: u64 = 50_000;

/// A run in progress, with all checks on, and the analysis after its end.
pub(crate) type Job = Task<Done, Control>;

/// Shared by the page and a run in progress.
pub struct Control {
    /// The time that the run has reached, and how far it goes.
    pub now: Cell<Time>,
    pub end: Time,
    /// Whether the reader has stopped it. Its results so far are still analysed.
    pub is_stopped: Cell<bool>,
    /// The run, until its analysis begins.
    pub(super) run: RefCell<Option<Run>>,
}

impl Control {
    /// A number that grows whenever the charts of the run are worth drawing anew, from 1 on.
    /// `None` during the analysis.
    pub(crate) fn stage(&self) -> Option<u64> {
        // Drawing takes longer as the run grows, so it becomes rarer.
        let steps = self.run.borrow().as_ref()?.events() / LONG_EVENTS;
        Some((16 * steps).isqrt())
    }
}

/// Why a run has not come to its planned end.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CutShort {
    Limit(Limit),
    Reader,
}

/// Begins a run for a page that shows the instant `first`, or else the first interesting one. In a
/// frame the limits are lower. With a `past`, it starts at the last checkpoint before the change.
pub(crate) fn begin_run(
    script: &Script,
    first: Option<Time>,
    in_frame: bool,
    past: Option<Past>,
) -> Option<Job> {
    let plan = Rc::clone(script.plan()?);
    let resumed = past.as_ref().and_then(|past| past.borrow().resume(&plan.schedule, Time::NEVER));
    let mut run =
        resumed.unwrap_or_else(|| Run::checking(plan.schedule.clone(), Recording::default()));
    if in_frame {
        run.limit(FRAME_MAX.0, FRAME_MAX.1);
    }
    let (now, end, is_stopped) = (Cell::new(run.now()), plan.schedule.end, Cell::default());
    let text = script.text().to_owned();
    let control = Control { now, end, is_stopped, run: RefCell::new(Some(run)) };
    Some(Task::new(control, async move |control| {
        let run = carry_out(&control, events(&plan), past).await;
        analyse(text, plan, run, first).await
    }))
}

/// Runs on to the end or until the reader stops it, with a pause after so many events.
async fn carry_out(control: &Control, events: u64, past: Option<Past>) -> Run {
    let mut kept = None;
    let mut advance = |run: &mut Run| {
        let here = (run.now().0 * CHECKPOINTS / control.end.0.max(1), run.events());
        let last = kept.get_or_insert(here);
        if let Some(past) =
            past.as_ref().filter(|_| here.0 > last.0 && here.1 >= last.1 + LONG_EVENTS)
        {
            past.borrow_mut().keep(run);
            *last = here;
        }
        let goes_on = !control.is_stopped.get() && run.advance(events) == Progress::More;
        if !goes_on || run.events() < PROGRESS_EVENTS || run.events() % PROGRESS_EVENTS < events {
            control.now.set(run.now());
        }
        goes_on
    };
    while control.run.borrow_mut().as_mut().is_some_and(&mut advance) {
        pause().await;
    }
    control.run.take().expect("only this function takes it")
}

/// Analyses a run, with a pause after each moment of work.
async fn analyse(text: String, plan: Rc<Plan>, run: Run, first: Option<Time>) -> Done {
    pause().await;
    let analysis = Analysis::in_slices(text, plan, Rc::new(run)).await;
    let Analysis { script, plan, run, assessment, .. } = &*analysis;
    let end = run.now();
    pause().await;
    let interesting = interesting(run.history(), end);
    // Expectations only apply if the run reached its planned end.
    let verdicts = if end == plan.schedule.end { expect::of(&analysis) } else { Vec::new() };
    pause().await;
    let reasons = Reasons::new(analysis.why_in_slices().await.subjects());
    let mut cache = Cache::default();
    let written = first_written(run);
    cache.read(run.history(), written).await;
    while !run.approach(first.unwrap_or(interesting), events(plan)) {
        pause().await;
    }
    let reader = (end < plan.schedule.end).then_some(CutShort::Reader);
    Done {
        failures: failures(run, assessment),
        roster: Rc::new(Roster::new(run)),
        verdicts,
        interesting,
        written,
        cut_short: run.cut_short().map(CutShort::Limit).or(reader),
        wall: WallClock::of(script),
        reasons,
        undiagnosed_charts: Charts::new(&analysis),
        diagnosed: OnceCell::new(),
        cache: RefCell::new(cache),
        drawn: RefCell::default(),
        mail: RefCell::default(),
        flowing: Default::default(),
        checked: OnceCell::new(),
        notes: OnceCell::new(),
        analysis,
    }
}

/// How many events take a moment. In a large cluster each takes longer, most of all when many
/// brokers crash at once.
pub(super) fn events(plan: &Plan) -> u64 {
    let brokers = plan.schedule.brokers.len() as u64;
    (EVENTS / (1 + brokers * brokers / 100)).max(10)
}

pub struct Done {
    pub analysis: Rc<Analysis>,
    pub(super) wall: Option<WallClock>,
    pub(super) reasons: Reasons,
    undiagnosed_charts: Charts,
    /// It arrives a little later.
    pub(super) diagnosed: OnceCell<(Diagnosed, Charts)>,
    /// Speeds up drawing the charts.
    pub(super) cache: RefCell<Cache>,
    /// The last drawing of the charts.
    pub(super) drawn: RefCell<Option<(Charted, Rc<Overlaid>)>>,
    /// The last drawing of the messages.
    pub(super) mail: RefCell<Option<(Wanted, Rc<Drawn>)>>,
    /// The last picture of the cluster, and that of its logs alone.
    pub(super) flowing: [RefCell<Option<Rc<Flowing>>>; 2],
    pub(super) checked: OnceCell<Vec<GuaranteeReport>>,
    pub(super) notes: OnceCell<Vec<Note>>,
    pub roster: Rc<Roster>,
    pub verdicts: Vec<ExpectReport>,
    /// An interesting instant to show first.
    pub interesting: Time,
    /// The partition to show first.
    pub written: PartitionId,
    /// What to zoom to, in a long run.
    pub failures: Option<(Time, Time)>,
    /// Why the run did not come to its planned end, if so.
    pub cut_short: Option<CutShort>,
}

impl Deref for Done {
    type Target = Analysis;

    fn deref(&self) -> &Analysis {
        &self.analysis
    }
}

impl Done {
    /// They show the diagnosis as soon as there is one.
    pub(crate) fn all_charts(&self) -> &Charts {
        self.diagnosed.get().map_or(&self.undiagnosed_charts, |(_, charts)| charts)
    }

    /// Whether it takes a moment only to run it again, to look for advice.
    pub(crate) fn is_short(&self) -> bool {
        self.run.events() <= UNASKED_EVENTS_MAX
    }

    /// What rolling restarts did to writes, a line each.
    pub(crate) fn restarts(&self, lang: Lang) -> Vec<String> {
        message::rolling::lines(&Rolling::of(&self.run, &self.ledger), &self.names(lang))
    }

    pub(crate) fn names(&self, lang: Lang) -> Names {
        Names::of(Rc::clone(&self.roster), lang)
    }

    pub(crate) fn fates(&self, lang: Lang) -> fates::FateWriter<'_> {
        let why = self.reasons();
        let sentences = self.sentences(lang);
        fates::FateWriter { why, sentences, names: self.names(lang), texts: i18n::texts(lang) }
    }

    /// When it ended: as planned, or where it was cut short.
    pub(crate) fn end(&self) -> Time {
        self.run.now()
    }

    pub(crate) fn facts(&self) -> &[(FactId, Fact)] {
        &self.run.trace().facts
    }

    /// Replays towards an instant for a few moments. Returns whether it is reached, so that showing
    /// it is quick.
    pub(crate) fn approach(&self, time: Time) -> bool {
        self.run.approach(time, 10 * events(&self.plan))
    }

    pub(crate) fn instant_of(&self, fact: FactId) -> Option<Time> {
        self.run.fact(fact).map(|fact| fact.time)
    }

    pub(crate) fn sentences(&self, lang: Lang) -> Sentences {
        Sentences::new(&self.run, lang)
    }

    pub(crate) fn fact_writer(&self, lang: Lang) -> FactWriter<'_> {
        FactWriter {
            schedule: self.run.schedule(),
            history: self.run.history(),
            names: self.names(lang),
        }
    }

    /// The line of the script whose action came last before `time`; 0 for none.
    pub(crate) fn line_at(&self, time: Time) -> u32 {
        let actions = &self.run.history().actions;
        let past = actions.partition_point(|(at, ..)| *at <= time);
        let last = past.checked_sub(1).map(|i| actions[i].1 as usize);
        last.and_then(|i| self.plan.action_lines.get(i)).copied().unwrap_or(0)
    }
}

/// The first partition that a producer writes to.
pub(super) fn first_written(run: &Run) -> PartitionId {
    let producer = run.schedule().producers.first();
    let mut partitions = run.history().partitions.iter();
    let place = producer.and_then(|to| partitions.position(|p| p.topic.0 == to.topic));
    place.map_or_else(|| first_partition(run.history()), |place| PartitionId(place as u16))
}

/// The first change of a leader that something brought about; failing that the first change of an
/// ISR or the first action. A run in which nothing happens is shown early on, with records under
/// way and most of its time ahead.
fn interesting(history: &History, end: Time) -> Time {
    let first = |wanted: &dyn Fn(&[_]) -> bool| {
        let changes = history.partitions.iter().flat_map(|p| p.changes.windows(2));
        let changes = changes.filter(|pair| wanted(pair)).map(|pair: &[_]| at(&pair[1]));
        changes.min()
    };
    type Change = (Time, FactId, highwater_protocol::PartitionChange);
    fn at(change: &Change) -> Time {
        change.0
    }
    let leader = first(&|pair: &[Change]| {
        let (before, after) = (&pair[0].2.registration, &pair[1].2.registration);
        before.leader != after.leader && after.leader.is_some()
    });
    let action = || history.actions.iter().map(|action| action.0).find(|time| *time > Time::ZERO);
    leader.or_else(|| first(&|_| true)).or_else(action).unwrap_or(Time(end.0 / 5))
}

/// From the first fault until its consequences are over, if that is a small part of a long run.
fn failures(run: &Run, assessment: &Assessment) -> Option<(Time, Time)> {
    const LONG: Time = Time(60_000_000);
    const AFTERMATH: Micros = Micros::from_millis(45_000);
    let (history, actions) = (run.history(), &run.schedule().actions);
    let faults = history
        .actions
        .iter()
        .filter(|it| actions[it.1 as usize].action.kind() != ActionKind::Workload);
    let from = faults.clone().next()?.0;
    // Leaders that go back minutes later are no failure.
    let last = faults.clone().next_back()?.0;
    let changes = history.partitions.iter().flat_map(|own| &own.changes).map(|it| it.0);
    let changes = changes.filter(|time| *time < last + AFTERMATH);
    let waits = assessment.harms().iter().filter(|harm| harm.kind.is_time());
    let ends = waits.flat_map(|harm| &harm.parts).map(|part| part.when.1.min(run.now()));
    let to = faults.map(|it| it.0).chain(changes).chain(ends).max()?;
    let room = (to.since(from).0 / 8).max(2_000_000);
    let window = (Time(from.0.saturating_sub(room)), Time(to.0 + room).min(run.now()));
    (run.now() > LONG && 4 * to.since(from).0 <= run.now().0).then_some(window)
}
