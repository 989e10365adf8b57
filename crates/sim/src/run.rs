//! A run: the world, its recorder, and the way back to any instant.

pub mod checkpoints;
pub(crate) mod divergence;
mod memory;
mod repair;
pub(crate) mod roles;
mod settled;
mod topics;

use crate::checks::{Checks, Violation};
use crate::ledger::{self, Ledger};
use crate::outcome::Outcome;
use crate::pause::at_once;
use crate::recording::course::Course;
use crate::recording::history::History;
use crate::recording::recorder::{Recorder, Recording};
use crate::recording::trace::Trace;
use crate::replay::snapshots::Snapshots;
use crate::schedule::{Client, Rack, Schedule, TimedAction};
use crate::world::layout::Layout;
use crate::world::stage;
use crate::world::view::ClusterView;
use crate::world::{Turn, World};
use highwater_protocol::config::Features;
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{FactId, NodeId, Outbox, PartitionId, RecordBatch, Time};
use std::cell::RefCell;
use std::rc::Rc;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Progress {
    More,
    /// The run has reached the end of the schedule, or was cut short; see [`Run::cut_short`].
    Done,
}

/// A run with more events is cut short. This many take some seconds.
pub const EVENTS_MAX: u64 = 50_000_000;

/// A run that takes more memory is cut short; see `run/memory.rs`.
pub const BYTES_MAX: u64 = 2_000_000_000;

/// Events between two counts of the bytes, and as many again for each 250 partitions.
const COUNTED_EVERY: u64 = 16_384;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Limit {
    Events(u64),
    Bytes(u64),
}

/// One step of a node; see [`Run::advance_reading`].
#[derive(Clone, Copy, Debug)]
pub struct Step<'a> {
    pub time: Time,
    pub node: NodeId,
    /// The events and messages that it emitted.
    pub outbox: &'a Outbox,
}

/// What is called after each step, with its process. It isn't generic, because each type would
/// get its own copy of the main loop.
type Reader<'a> = Option<&'a mut dyn FnMut(&Layout, &World, usize)>;

/// A run of a schedule, carried out in slices so that a page stays responsive.
#[derive(Clone, Debug)]
pub struct Run {
    pub(crate) layout: Layout,
    pub(crate) world: World,
    pub(crate) recorder: Recorder,
    pub(crate) snapshots: Option<Snapshots>,
    /// The world at the end of the last replay. The next replay continues from it if possible.
    pub(crate) visited: RefCell<Option<World>>,
    /// Where snapshots are far apart: the world shortly before the instant that was looked at last.
    pub(crate) waypoint: RefCell<Option<Rc<World>>>,
    pub(crate) blocks: RefCell<crate::replay::slice::Blocks>,
    checks: Option<Checks>,
    turns: u64,
    /// Records of the controller's log that [`Run::learn_topics`] has read.
    metadata_read: i64,
    events_max: u64,
    bytes_max: u64,
    /// At the last count.
    bytes: u64,
    done: bool,
}

impl Run {
    /// Builds the initial state of `schedule`; nothing has happened yet.
    ///
    /// # Panics
    /// If the schedule is invalid; see [`Schedule`].
    pub fn new(schedule: Schedule) -> Run {
        Run::recording(schedule, Recording::default())
    }

    /// Like [`Run::new`], keeping more or less of what happens. Without history there are no
    /// snapshots either, and [`Run::view_at`] begins at the beginning.
    ///
    /// # Panics
    /// If the schedule is invalid; see [`Schedule`].
    pub fn recording(schedule: Schedule, recording: Recording) -> Run {
        let layout = Layout::new(schedule);
        let mut recorder = Recorder::new(&layout, recording);
        let mut world = stage::set(&layout);
        // The first facts are the events that the controller emitted when it was created.
        let staged = Turn::Stepped(layout.first_controller());
        recorder.read(&layout, &mut world, staged);
        recorder.finish_slice(&world);
        let snapshots = (recording > Recording::Outcome).then(|| Snapshots::new(world.clone()));
        Run {
            layout,
            world,
            recorder,
            snapshots,
            visited: RefCell::default(),
            waypoint: RefCell::default(),
            blocks: RefCell::default(),
            checks: None,
            turns: 0,
            metadata_read: 0,
            events_max: EVENTS_MAX,
            bytes_max: BYTES_MAX,
            bytes: 0,
            done: false,
        }
    }

    /// Like [`Run::new`], with every check enabled; see [`Run::violations`].
    ///
    /// # Panics
    /// If the schedule is invalid; see [`Schedule`].
    pub fn checking(schedule: Schedule, recording: Recording) -> Run {
        let guaranteed = schedule.features;
        Run::checking_for(schedule, recording, guaranteed)
    }

    /// Like [`Run::checking`], but checks what the rules of `guaranteed` guarantee, whichever rules
    /// are in force. This shows what goes wrong without a rule.
    ///
    /// # Panics
    /// If the schedule is invalid; see [`Schedule`].
    pub fn checking_for(schedule: Schedule, recording: Recording, guaranteed: Features) -> Run {
        let mut run = Run::recording(schedule, recording);
        run.checks = Some(Checks::new(guaranteed, &run.layout, &run.world));
        run
    }

    /// For a run whose past nobody is going to replay.
    #[must_use]
    pub fn without_snapshots(self) -> Run {
        Run { snapshots: None, ..self }
    }

    /// Lowers the limits from [`EVENTS_MAX`] and [`BYTES_MAX`]. Where a run stops does not depend
    /// on how it is divided into slices.
    pub fn limit(&mut self, events: u64, bytes: u64) {
        self.events_max = events.min(EVENTS_MAX);
        self.bytes_max = bytes.min(BYTES_MAX);
    }

    pub fn advance(&mut self, events: u64) -> Progress {
        self.advance_with(events, None)
    }

    /// Like [`Run::advance`], and shows each step to `read`: for figures that are not worth
    /// keeping in every run.
    pub fn advance_reading(&mut self, events: u64, mut read: impl FnMut(Step<'_>)) -> Progress {
        let mut read = |layout: &Layout, world: &World, process| {
            read(Step { time: world.now, node: layout.node(process), outbox: &world.outbox });
        };
        self.advance_with(events, Some(&mut read))
    }

    fn advance_with(&mut self, events: u64, read: Reader<'_>) -> Progress {
        let (until, end) = (self.turns.saturating_add(events), self.layout.schedule.end);
        if self.go_on(until, end, u32::MAX, read) {
            self.end(end);
        }
        self.recorder.finish_slice(&self.world);
        self.learn_topics();
        if self.done || self.is_cut_short() { Progress::Done } else { Progress::More }
    }

    /// Runs on to `time`, or until there were this many further turning points (see [`Course`]).
    /// Returns whether it has reached `time`.
    pub fn advance_to(&mut self, time: Time, turning_points: u32) -> bool {
        self.go_to(time, turning_points, None)
    }

    pub(crate) fn go_to(&mut self, time: Time, turning_points: u32, read: Reader<'_>) -> bool {
        let time = time.min(self.layout.schedule.end);
        let wanted = self.recorder.course.turning_points.saturating_add(turning_points);
        let is_over = self.go_on(u64::MAX, time, wanted, read);
        if is_over {
            self.world.now = time.max(self.world.now);
        }
        self.recorder.finish_slice(&self.world);
        self.learn_topics();
        is_over || self.done
    }

    /// Takes turns up to the total number `until`, or until the run has this many turning points.
    /// True if it stopped because nothing more happens before `end`.
    fn go_on(&mut self, until: u64, end: Time, turning_points: u32, mut read: Reader<'_>) -> bool {
        let until = until.min(self.events_max);
        while !self.done && self.turns < until && self.bytes < self.bytes_max {
            let due = self.next_look().min(until);
            while self.turns < due {
                if self.recorder.course.turning_points >= turning_points {
                    return false;
                }
                let turn = self.world.turn(&self.layout, end);
                if turn == Turn::Over {
                    if self.world.action_due <= end && self.look_up_roles(self.world.action_due) {
                        continue;
                    }
                    return true;
                }
                if let (Some(read), Turn::Stepped(process)) = (&mut read, turn) {
                    read(&self.layout, &self.world, process);
                }
                if let Some(checks) = &mut self.checks {
                    checks.read_turn(&self.layout, &self.world, turn);
                }
                self.recorder.read(&self.layout, &mut self.world, turn);
                self.turns += 1;
            }
            self.look_after_memory();
        }
        false
    }

    /// The actions of the schedule that have not happened yet.
    pub fn future(&self) -> &[TimedAction] {
        &self.layout.schedule.actions[self.world.next_action..]
    }

    /// Replaces the actions that have not happened yet. The run is then the same as one of a
    /// schedule with these actions from the start.
    ///
    /// # Panics
    /// If an action is not after [`Run::now`] (before the first event it may also be at that time),
    /// if they are not in order of time, or if they create other topics than before.
    pub fn set_future(&mut self, actions: impl IntoIterator<Item = TimedAction>) {
        let now = self.now();
        self.layout.set_actions(self.world.next_action, actions);
        let is_to_come = |next: &TimedAction| next.at > now || (next.at == now && self.turns == 0);
        assert!(self.future().first().is_none_or(is_to_come), "the past is over");
        // The new actions can end faults of the past.
        self.look_up_roles(now);
        self.world.expect_action(&self.layout);
        if let Some(snapshots) = &mut self.snapshots {
            snapshots.expect_action(&self.layout, self.world.next_action);
        }
        self.visited.take();
        self.waypoint.take();
    }

    /// The turn at which the next snapshot or count of bytes is due.
    fn next_look(&self) -> u64 {
        let snapshot = self.snapshots.as_ref().map_or(u64::MAX, Snapshots::due);
        snapshot.min((self.turns + 1).next_multiple_of(self.counted_every()))
    }

    fn counted_every(&self) -> u64 {
        let partitions = self.layout.numbered_partitions();
        COUNTED_EVERY * (1 + u64::from(partitions) / 250)
    }

    #[cold]
    fn look_after_memory(&mut self) {
        if let Some(snapshots) = &mut self.snapshots
            && self.turns >= snapshots.due()
        {
            snapshots.take(self.turns, &self.world);
        }
        // With a real program, the memory of the whole process is measured instead.
        if self.turns.is_multiple_of(self.counted_every()) && !self.schedule().is_live() {
            self.bytes = self.bytes();
        }
    }

    /// The limit that stopped the run before its end, if one did. It then stays at [`Run::now`].
    pub fn cut_short(&self) -> Option<Limit> {
        if self.done {
            None
        } else if self.bytes >= self.bytes_max {
            Some(Limit::Bytes(self.bytes_max))
        } else {
            (self.turns >= self.events_max).then_some(Limit::Events(self.events_max))
        }
    }

    /// Whether it was stopped before its end; see [`Run::cut_short`].
    pub fn is_cut_short(&self) -> bool {
        self.cut_short().is_some()
    }

    /// Whether some of the schedule is left: a limit, or the caller, has stopped the run.
    pub fn is_partial(&self) -> bool {
        self.is_cut_short() || !self.done && self.now() < self.schedule().end
    }

    /// Ends the run at this time.
    pub(crate) fn end(&mut self, time: Time) {
        self.done = true;
        self.world.now = time;
        let outcome =
            (self.is_checked() && self.schedule().has_transactions()).then(|| self.outcome());
        if let Some(checks) = &mut self.checks {
            checks.inspect(&self.layout, &self.world);
            outcome.iter().for_each(|it| checks.read_outcome(&self.layout, &self.world, it));
        }
    }

    pub fn finish(&mut self) {
        while self.advance(u64::MAX) == Progress::More {}
    }

    pub fn now(&self) -> Time {
        self.world.now
    }

    /// Events carried out so far: actions, arrivals and timers.
    pub fn events(&self) -> u64 {
        self.turns
    }

    /// With the broker that had a role in the place of that role, once its action was due.
    pub fn schedule(&self) -> &Schedule {
        &self.layout.schedule
    }

    /// The node that a producer is in facts and messages, by its index in the schedule.
    pub fn producer_node(&self, index: usize) -> NodeId {
        self.layout.producer_node(index)
    }

    /// The node that a consumer is in facts and messages, by its index in the schedule.
    pub fn consumer_node(&self, index: usize) -> NodeId {
        self.layout.consumer_node(index)
    }

    pub fn client_node(&self, client: Client) -> NodeId {
        self.layout.client_node(client)
    }

    /// The schedule's racks, with the clients among their nodes.
    pub fn racks(&self) -> &[Rack] {
        &self.layout.racks
    }

    /// The index in the schedule of the producer that is this node.
    pub fn producer_index(&self, node: NodeId) -> Option<usize> {
        self.layout.producer_index(node)
    }

    /// The index in the schedule of the consumer that is this node.
    pub fn consumer_index(&self, node: NodeId) -> Option<usize> {
        self.layout.consumer_index(node)
    }

    /// The node that sends the script's admin requests.
    pub fn admin_node(&self) -> NodeId {
        self.layout.node(self.layout.admin())
    }

    /// The course of events so far.
    pub fn course(&self) -> &Course {
        &self.recorder.course
    }

    /// The current state of the partitions according to the controller.
    pub fn partitions(&self) -> impl Iterator<Item = &PartitionRegistration> {
        self.world.metadata().partitions.iter().flatten().map(AsRef::as_ref)
    }

    pub fn history(&self) -> &History {
        self.recorder.history()
    }

    pub fn trace(&self) -> &Trace {
        &self.recorder.trace
    }

    /// The sums of the [ledger](Run::ledger). They need no history, and are quicker to get.
    pub fn outcome(&self) -> Outcome {
        ledger::outcome(&self.layout, &self.world, &self.recorder.answers, &self.recorder.readings)
    }

    /// The fate of every record so far, and how available partitions were; nothing without a
    /// history. Worked out anew at each call, which takes a while in long runs.
    pub fn ledger(&self) -> Ledger {
        at_once(self.ledger_in_slices())
    }

    /// The same with pauses; see [`crate::pause`].
    pub async fn ledger_in_slices(&self) -> Ledger {
        self.boxed_ledger(ledger::Detail::All).await
    }

    /// A ledger that may leave out ordinary records. It shows the same harms.
    pub async fn ledger_of_harms(&self) -> Ledger {
        self.boxed_ledger(ledger::Detail::Unusual).await
    }

    /// Without the box, each crate that awaits a ledger would compile its own copy of the work.
    fn boxed_ledger(
        &self,
        detail: ledger::Detail,
    ) -> std::pin::Pin<Box<dyn Future<Output = Ledger> + '_>> {
        Box::pin(async move {
            let Run { layout, world, recorder, .. } = self;
            let mut ledger = Ledger::new(layout, world, self.history(), recorder, detail).await;
            for limit in &layout.schedule.limits {
                ledger.limits.push(self.measure(&ledger, *limit).await);
            }
            ledger
        })
    }

    /// The batches that a truncation, a power loss or an empty disk took from a log, each with the
    /// leader epoch in which it was written; ascending by offset. None without a history.
    pub fn removed(&self, fact: FactId) -> impl Iterator<Item = (PartitionId, &RecordBatch)> {
        let removals = &self.recorder.notes.removals;
        let first = removals.partition_point(|removal| removal.fact < fact);
        let own = removals[first..].iter().take_while(move |removal| removal.fact == fact);
        own.map(|removal| (removal.partition, &removal.batch))
    }

    /// The batches that retention has deleted.
    pub fn expired(&self) -> &[(PartitionId, RecordBatch)] {
        &self.recorder.readings.expired
    }

    /// Whether checks are enabled, by [`Run::checking`].
    pub fn is_checked(&self) -> bool {
        self.checks.is_some()
    }

    /// Violated guarantees so far, in the order found. Only runs made by [`Run::checking`] look for
    /// them.
    pub fn violations(&self) -> &[Violation] {
        self.checks.as_ref().map_or(&[], Checks::violations)
    }

    /// Whether a guarantee, such as `I8`, could not be checked to the end. For example, it no
    /// longer applies after an unclean election or the loss of a disk's data.
    pub fn is_suspended(&self, id: &str) -> bool {
        self.checks
            .as_ref()
            .is_some_and(|checks| checks.is_suspended(&self.layout, &self.world, id))
    }

    pub fn view(&self) -> ClusterView {
        self.world.view(&self.layout)
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;
    use crate::common::{at, cluster, ms, topic};
    use crate::schedule::{Action, TopicSpec};
    use highwater_protocol::message::Assignment;

    /// Twenty brokers with two hundred partitions; every five seconds one of them crashes.
    pub(crate) fn failing() -> Schedule {
        let mut schedule = Schedule { end: ms(100_000), ..cluster(20) };
        let assignment = Assignment::Automatic { replication_factor: 3 };
        let orders = TopicSpec { partitions: 200, assignment, ..topic("orders", Vec::new()) };
        schedule.topics = vec![orders];
        for id in 1..=10 {
            at(&mut schedule, u64::from(id) * 5_000, Action::Crash(NodeId(id)));
        }
        schedule
    }

    fn idle() -> Schedule {
        Schedule { end: ms(3_600_000), ..cluster(1) }
    }

    #[test]
    fn a_run_without_bounds_is_cut_short() {
        let mut run = Run::new(idle());
        run.turns = EVENTS_MAX - 10;
        assert_eq!(run.advance(5), Progress::More);
        run.finish();
        assert!(run.is_cut_short() && run.now() < Time(3_600_000_000));
        assert_eq!(run.advance(5), Progress::Done);
        assert_eq!(run.events(), EVENTS_MAX);
        assert_eq!(run.view_at(run.now()).map(|view| view.time), Some(run.now()));
        assert!(run.view_at(Time(3_600_000_000)).is_none());
    }

    /// Goal: where a run stops because of its memory depends only on its script.
    #[test]
    fn a_run_that_takes_too_much_is_cut_short() {
        let stopped = |slice| {
            let mut run = Run::new(failing());
            run.limit(u64::MAX, 5_000_000);
            while run.advance(slice) == Progress::More {}
            assert_eq!(run.cut_short(), Some(Limit::Bytes(5_000_000)));
            assert_eq!(run.advance(slice), Progress::Done);
            assert!(run.view_at(run.now()).is_some(), "what there is can be looked at");
            (run.events(), run.now(), run.trace().hash)
        };
        let whole = stopped(u64::MAX);
        assert!(whole.1 > Time(5_000_000) && whole.1 < Time(100_000_000), "{whole:?}");
        assert_eq!(stopped(777), whole);
    }

    /// Goal: going to an instant in steps shows the same state.
    #[test]
    fn an_instant_can_be_approached() {
        let mut run = Run::new(failing());
        run.finish();
        for time in [Time(20_000_000), Time(3), run.now()] {
            let expected = run.view_at(time);
            run.visited.take();
            while !run.approach(time, 100) {}
            assert_eq!(run.view_at(time), expected);
        }
    }

    /// Goal: a waypoint only saves time.
    #[test]
    fn messages_and_views_are_the_same_after_any_visit() {
        let mut run = Run::new(failing());
        run.snapshots.as_mut().unwrap().interval = 1 << 20;
        assert!(run.approach(Time::ZERO, u64::MAX), "a run can be stopped before its first turn");
        run.finish();
        let look = |time: Time| (run.view_at(time), run.mail_between(time, Time(time.0 + 600_000)));
        for time in [ms(90_000), ms(89_000), ms(51_000), ms(95_000)] {
            while !run.approach(time, 5_000) {}
            let seen = look(time);
            assert!(run.waypoint.take().is_some() && run.visited.take().is_some());
            assert!(seen == look(time) && !seen.1.is_empty());
        }
    }

    #[test]
    fn a_run_that_comes_to_its_end_is_not_cut_short() {
        let mut run = Run::new(idle());
        run.finish();
        assert!(!run.is_cut_short() && run.now() == Time(3_600_000_000));
    }
}
