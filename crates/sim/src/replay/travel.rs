//! Going to any instant of a run, by a short replay from a snapshot.

use crate::run::Run;
use crate::world::layout::Layout;
use crate::world::stage;
use crate::world::view::ClusterView;
use crate::world::{Turn, World};
use highwater_protocol::{FactId, Time};

/// About so many turns lie between a waypoint and the instant that it is for.
const LEAD_TURNS: u64 = 16_384;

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
