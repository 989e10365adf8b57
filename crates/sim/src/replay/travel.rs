//! Going to any instant of a run, and from fact to fact, by a short replay from a snapshot.

use crate::recording::trace::Fact;
use crate::replay::slice::find;
use crate::run::Run;
use crate::world::layout::Layout;
use crate::world::stage;
use crate::world::view::ClusterView;
use crate::world::{Turn, World};
use highwater_protocol::{FactId, NodeId, Time};

/// About so many turns lie between a waypoint and the instant that it is for.
const LEAD_TURNS: u64 = 16_384;

/// A fact, and the cluster right after what happened with it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Moment {
    /// Its number; those before and after it are one less and one more.
    pub id: FactId,
    pub fact: Fact,
    /// The cluster after the turn that emitted the fact. Facts of one turn share it: a step is not
    /// divided.
    pub view: ClusterView,
}

// A replay leaves its final world in `visited`, so that the next one can start there.
impl Run {
    /// The cluster at `time` (at most [`Run::now`]), after everything that happened at that very
    /// instant. Replays from the snapshot before it.
    pub fn view_at(&self, time: Time) -> Option<ClusterView> {
        if time > self.now() {
            return None;
        }
        let mut view = self.at(time, |world| world.view(&self.layout));
        view.time = time;
        Some(view)
    }

    /// The brokers that a running client could ask for metadata at `time` (at most [`Run::now`]).
    pub fn brokers_known_to(&self, client: NodeId, time: Time) -> Option<Vec<NodeId>> {
        let process = self.layout.process(client).filter(|_| time <= self.now())?;
        self.at(time, |world| world.processes[process].node.as_ref()?.known_brokers())
    }

    /// Replays up to `events` more events towards `time`. Returns whether the state at `time` is
    /// now quick to get. The page calls this in slices, so that it stays responsive.
    pub fn approach(&self, time: Time, events: u64) -> bool {
        if time > self.now() || self.is_here(time) {
            return true;
        }
        let mut world = self.before(time);
        let (from, mut left) = (world.now, events);
        // Early enough for the messages around that instant.
        let mut waypoint =
            self.lead(time).and_then(|time| self.lead(time)).filter(|at| from <= *at);
        // Pass at least one instant. Otherwise the next call would start from the snapshot again.
        while left > 0 || world.now == from {
            if waypoint.take_if(|at| world.next_time() > *at).is_some() {
                self.waypoint.replace(Some(world.clone().into()));
            }
            if !self.pass_turn(&mut world, time) {
                self.visited.replace(Some(world));
                return true;
            }
            left = left.saturating_sub(1);
        }
        self.visited.replace(Some(world));
        false
    }

    /// The id of the first fact after `time`, which equals the number of facts until then; `None`
    /// if the run hasn't reached `time`. [`Run::moment`] at it is the next fact, at one less the
    /// previous one.
    pub fn facts_until(&self, time: Time) -> Option<u32> {
        (time <= self.now()).then(|| self.at(time, |world| world.outbox.next_fact().0))
    }

    /// The fact with this number, recorded or not, and the cluster right after it; `None` if the
    /// run has fewer facts. So `FactId(id.0 + 1)` and `FactId(id.0 - 1)` step forwards and
    /// backwards.
    pub fn moment(&self, id: FactId) -> Option<Moment> {
        if id >= self.world.outbox.next_fact() {
            return None;
        }
        let mut world = self.before_fact(id);
        let mut facts = Vec::new();
        let has_passed = |world: &World| world.outbox.next_fact() > id;
        self.read_until(&mut world, self.now(), has_passed, id, &mut facts);
        // The facts of the initial state come before the first turn.
        let fact = find(&facts, id).or_else(|| self.fact(id))?;
        let view = world.view(&self.layout);
        self.visited.replace(Some(world));
        Some(Moment { id, fact, view })
    }

    /// Whether the run itself is at `time`, with everything at that instant done.
    fn is_here(&self, time: Time) -> bool {
        time == self.now() && self.world.next_time() > time
    }

    /// Looks at the world after everything that happened until `time`, which the run must have
    /// reached.
    pub(super) fn at<T>(&self, time: Time, look: impl FnOnce(&World) -> T) -> T {
        if self.is_here(time) {
            return look(&self.world);
        }
        let mut world = self.before(time);
        self.pass(&mut world, time);
        let seen = look(&world);
        self.visited.replace(Some(world));
        seen
    }

    /// A world at or before `time`, as late as there is one. It may lack things that happened at
    /// that instant.
    pub(crate) fn before(&self, time: Time) -> World {
        let snapshot = self.snapshots.as_ref().map(|snapshots| snapshots.before(time));
        self.nearest(snapshot, |visited| visited.now <= time)
    }

    /// A short while before `time`, if snapshots are much further apart than that.
    fn lead(&self, time: Time) -> Option<Time> {
        self.snapshots.as_ref().filter(|all| all.interval > LEAD_TURNS)?;
        time.0.checked_sub(1 + self.now().0 * LEAD_TURNS / self.events().max(1)).map(Time)
    }

    /// A world before `time`. It is always the same one, whichever instants were visited.
    pub(super) fn shortly_before(&self, time: Time) -> World {
        let Some(snapshots) = self.snapshots.as_ref().filter(|_| time > Time::ZERO) else {
            return staged(&self.layout);
        };
        let snapshot = snapshots.before(Time(time.0 - 1));
        let Some(start) = self.lead(time.min(self.now())).filter(|start| snapshot.now < *start)
        else {
            return snapshot.clone();
        };
        let visited = self.visited.take();
        let mut world = self.before(start);
        self.pass(&mut world, start);
        self.visited.replace(visited);
        self.waypoint.replace(Some(world.clone().into()));
        world
    }

    pub(crate) fn before_fact(&self, id: FactId) -> World {
        let snapshot = self.snapshots.as_ref().map(|snapshots| snapshots.before_fact(id));
        self.nearest(snapshot, |visited| visited.outbox.next_fact() <= id)
    }

    /// The world that was visited last, if it fits and no snapshot is nearer. Stepping forwards
    /// continues from there.
    fn nearest(&self, snapshot: Option<&World>, fits: impl Fn(&World) -> bool) -> World {
        let (visited, waypoint) = (self.visited.take().filter(&fits), self.waypoint.borrow());
        let is_nearer =
            |own: &&World| fits(own) && snapshot.is_some_and(|other| other.now < own.now);
        let snapshot = waypoint.as_deref().filter(is_nearer).or(snapshot);
        let since = snapshot.map_or(Time::ZERO, |snapshot| snapshot.now);
        match (visited.filter(|visited| visited.now > since), snapshot) {
            (Some(visited), _) => visited,
            (None, Some(snapshot)) => snapshot.clone(),
            (None, None) => staged(&self.layout),
        }
    }

    /// Advances `world` to `end` without recording.
    fn pass(&self, world: &mut World, end: Time) {
        while self.pass_turn(world, end) {}
    }

    /// Takes a turn. Returns whether there was one up to `end`.
    fn pass_turn(&self, world: &mut World, end: Time) -> bool {
        match world.turn(&self.layout, end) {
            Turn::Over => return false,
            Turn::Stepped(process) => world.settle(&self.layout, process),
            Turn::Quiet => {}
        }
        world.news.clear();
        world.outbox.removed.clear();
        true
    }
}

/// The world before the first turn, with its initial events discarded.
pub(crate) fn staged(layout: &Layout) -> World {
    let mut world = stage::set(layout);
    world.settle(layout, layout.first_controller());
    world
}
