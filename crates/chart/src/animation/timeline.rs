//! Which instant of the run an animation shows when: one record in slow motion, the first lost
//! one likewise, the failures slowly, a record after them, and the rest as fast as it must be.

use crate::picture::Flow;
use crate::picture::moments::Gravity;
use crate::picture::pace::{Pace, SECOND, Slow, next_change};
use highwater_protocol::{Micros, Time};
use highwater_sim::Run;

/// Microseconds on the reader's clock since the loop began.
pub(super) type Wall = u64;

/// The reader's clock is rounded to this, so that one frame ends exactly where the next begins.
const TICK: Wall = 10_000;
/// At most so many turning points play slowly.
const SLOW_MAX: usize = 5;
/// The longest that anything else takes, up to the next slow part.
const REST_MAX: Wall = 2_200_000;

/// An interval that plays at one rate.
pub(super) struct Leg {
    from: Time,
    pub to: Time,
    pub pace: Pace,
    begins: Wall,
}

pub(super) struct Timeline {
    window: (Time, Time),
    legs: Vec<Leg>,
}

impl Timeline {
    pub fn new(flow: &Flow, run: &Run, window: (Time, Time)) -> Timeline {
        let slows = slows(flow, run, window);
        let (mut legs, mut from, mut begins) = (Vec::new(), window.0, 0);
        while from < window.1 {
            let to = next_change(&slows, from).map_or(window.1, |change| change.min(window.1));
            let length = to.since(from).0;
            let mut pace = Pace::at(&slows, from, SECOND);
            if pace.reasons.is_empty() {
                pace.rate = (length.saturating_mul(SECOND) / REST_MAX).max(SECOND);
            }
            let takes = length.saturating_mul(SECOND) / pace.rate;
            legs.push(Leg { from, to, pace, begins });
            (from, begins) = (to, begins + takes);
        }
        Timeline { window, legs }
    }

    pub fn start(&self) -> Time {
        self.window.0
    }

    pub fn end(&self) -> Time {
        self.window.1
    }

    pub fn length(&self) -> Wall {
        self.wall(self.end())
    }

    /// `None` from the end on.
    pub fn leg_at(&self, time: Time) -> Option<&Leg> {
        self.legs.iter().find(|leg| time < leg.to)
    }

    pub fn wall(&self, time: Time) -> Wall {
        let Some(leg) = self.leg_at(time).or(self.legs.last()) else { return 0 };
        let wall = leg.begins + time.since(leg.from).0.saturating_mul(SECOND) / leg.pace.rate;
        wall / TICK * TICK
    }

    /// The start, each change of the rate, and the end.
    pub fn keys(&self) -> impl Iterator<Item = (Wall, Time)> {
        let times = [self.start()].into_iter().chain(self.legs.iter().map(|leg| leg.to));
        times.map(|time| (self.wall(time), time))
    }
}

fn slows(flow: &Flow, run: &Run, (from, to): (Time, Time)) -> Vec<Slow> {
    let mut turns: Vec<(Time, Gravity)> = Vec::new();
    for moment in flow.moments.iter().filter(|it| (from..=to).contains(&it.time)) {
        match turns.last_mut() {
            _ if moment.gravity == Gravity::Note => {}
            Some((time, gravity)) if moment.time.since(*time) < Micros::from_millis(250) => {
                *gravity = moment.gravity.max(*gravity);
            }
            _ => turns.push((moment.time, moment.gravity)),
        }
    }
    // The first ones, or those that lead to the first loss.
    let loss = turns.iter().position(|(_, gravity)| *gravity == Gravity::Loss).unwrap_or(0);
    let chosen = turns.iter().skip((loss + 1).saturating_sub(SLOW_MAX)).take(SLOW_MAX);
    let mut slows: Vec<Slow> = chosen.map(|(time, _)| Slow::around(*time, SECOND)).collect();
    let calm = turns.first().map_or(to, |(time, _)| *time).since(from);
    let first = flow.journey(run, from + Micros((calm.0 / 4).min(SECOND)));
    if let Some(lost) = flow.losses.next_produced(from).filter(|sent| *sent < to) {
        slows.extend(flow.journey(run, lost));
    }
    let told = first.iter().chain(&slows).map(|slow| slow.to).max();
    if let Some(told) = told.filter(|told| !slows.is_empty() && *told < to) {
        slows.extend(flow.journey(run, told + Micros(SECOND / 2)));
    }
    slows.extend(first);
    slows
}
