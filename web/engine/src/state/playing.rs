//! Time: where the page stands in the run, and how it moves.

use super::{State, Work};
use crate::engine::{Done, carry_on};
use crate::msg::{Effect, FOLLOW, Node, Overlay, SLOW_AT_FAULTS, SPEED_ONE, SPEEDS, Step};
use crate::shared::Shared;
use crate::view::Asked;
use highwater_chart::{Motion, Pace, Player};
use highwater_protocol::{Micros, Time};

impl State {
    /// Shows the cluster at `time`, or at the end of the run if that is earlier.
    pub(super) fn show(&mut self, time: Time) {
        self.time = self.clamp(time);
        self.keep_in_window();
        let view = self.done.as_ref().and_then(|done| done.run.view_at(self.time));
        self.view = view.map(Shared::new);
        self.effects.push(Effect::Now(self.line_now()));
    }

    /// The same within the run on screen. During a long replay to `time`, the page keeps showing
    /// the cluster as it was.
    pub(super) fn go_to(&mut self, time: Time) {
        let time = self.clamp(time);
        if self.done.as_ref().is_none_or(|done| done.approach(time)) {
            return self.show(time);
        }
        self.time = time;
        self.keep_in_window();
        self.effects.push(Effect::Now(self.line_now()));
        self.soon(Work::Approach);
    }

    /// Continues the replay towards the instant to be shown.
    pub(super) fn approach(&mut self, spare: &mut dyn FnMut() -> bool) {
        let Some(done) = self.done.clone() else { return };
        match carry_on(|| done.approach(self.time), spare) {
            true => self.show(self.time),
            false => self.soon(Work::Approach),
        }
    }

    pub(super) fn seek(&mut self, time: Time) {
        // At another instant, the cell may have another record.
        self.overlay.take_if(|open| matches!(open, Overlay::Node(Node::Record(..))));
        self.stop_watching();

        self.playing = self.playing.map(|_| None);
        self.go_to(time);
        self.remember_soon();
    }

    /// The reader goes to an instant, and asks why something happened then.
    pub(super) fn ask_why(&mut self, time: Time, asked: Asked) {
        self.seek(time);
        self.asked = Some((self.time, asked));
    }

    pub(super) fn step(&mut self, step: Step) {
        let Some(done) = &self.done else { return };
        let facts = done.facts();
        let to = match step {
            Step::Message(forwards) => return self.step_by_hand(forwards),
            Step::PreviousEvent => self.listing.before(facts, self.time).unwrap_or(Time::ZERO),
            Step::NextEvent => self.listing.after(facts, self.time).unwrap_or(done.end()),
            Step::By(micros) => {
                let most = self.zoomed().map_or(u64::MAX, |it| (it.to.0 - it.from.0) / 10);
                let micros = micros.signum() * micros.unsigned_abs().min(most) as i64;
                Time(self.time.0.saturating_add_signed(micros))
            }
            Step::Start => Time::ZERO,
            Step::End => done.end(),
        };
        self.playing = None;
        self.seek(to);
    }

    /// Plays or pauses. At the end, playing begins anew.
    pub(super) fn toggle_play(&mut self) {
        if self.playing.is_some() || self.done.is_none() {
            return self.pause();
        }
        self.stop_watching();

        if self.time >= self.horizon() {
            self.go_to(Time::ZERO);
        }
        self.playing = Some(None);
        self.ask_for_frame();
    }

    /// Playing may begin again before its last frame has come, so that frame serves.
    pub(super) fn ask_for_frame(&mut self) {
        if !std::mem::replace(&mut self.awaits_frame, true) {
            self.effects.push(Effect::NextFrame);
        }
    }

    pub(super) fn set_speed(&mut self, speed: usize) {
        self.speed = speed.min(FOLLOW);
        self.forget_steps();
    }

    /// An index into [`SPEEDS`].
    pub(super) fn plain_speed(&self) -> usize {
        if self.speed < SPEEDS.len() { self.speed } else { SPEED_ONE }
    }

    /// The page came into view, or went out of view.
    pub(super) fn seen(&mut self, seen: bool) {
        self.unseen = !seen;
        if seen && self.playing.is_some() {
            self.ask_for_frame();
        }
    }

    /// The chosen speed: the model's microseconds in a second.
    pub(crate) fn rate(&self) -> u64 {
        // A zoomed window takes four seconds at least.
        let second = self.zoomed().map_or(u64::MAX, |it| (it.to.0 - it.from.0) / 4).min(1_000_000);
        u64::from(SPEEDS[self.plain_speed()]) * second / 4
    }

    /// The instant that playing reaches in this time.
    fn after(&self, done: &Done, passed: Micros) -> Time {
        if let Some((rate, until)) = self.hurry() {
            return Time(self.time.0 + passed.0 * rate / Micros::from_secs(1).0).min(until);
        }
        match self.flowing().filter(|_| self.speed == SLOW_AT_FAULTS) {
            Some(own) => Player::default().advance(
                (&own.flow, &done.run),
                self.time,
                passed,
                self.rate(),
                false,
            ),
            None => Time(self.time.0 + passed.0 * self.rate() / Micros::from_secs(1).0),
        }
    }

    /// How the picture moves. The messages of a step are drawn as if the clock stood still.
    pub(crate) fn motion(&self) -> Motion {
        match self.flowing().filter(|_| self.playing.is_some() && self.step_shown().is_none()) {
            None => Motion::Paused,
            Some(own) if self.speed == SLOW_AT_FAULTS => {
                Motion::Playing(Player::default().pace(&own.flow, self.time, self.rate()))
            }
            Some(_) => Motion::Playing(Pace::steady(self.hurry().map_or(self.rate(), |it| it.0))),
        }
    }

    /// A frame has come: the model's time goes on by as much as the browser's, times the speed.
    pub(super) fn frame(&mut self, now: f64) {
        self.awaits_frame = false;
        if self.unseen {
            return;
        }
        let (Some(last), Some(done)) = (self.playing, self.done.clone()) else { return };
        let rest = self.promised().map(|(_, kept)| kept).filter(|kept| *kept >= self.time);
        let end = self.horizon().min(rest.or(self.watching.until).unwrap_or(Time::NEVER));
        // A page that was hidden has had no frames for long: it does not jump ahead.
        let passed = last.map_or(0.0, |last| (now - last).clamp(0.0, 100.0));
        let (passed, is_first) = (Micros((passed * 1_000.0) as u64), last.is_none());
        let followed =
            (self.speed == FOLLOW).then(|| self.follow_record(passed, is_first)).flatten();
        let time = followed.unwrap_or_else(|| self.after(&done, passed));
        if followed.is_none() {
            self.hold_caption(time, passed, is_first);
        }
        self.playing = (time < end).then_some(Some(now));
        self.go_to(time.min(end));
        if self.playing.is_some() {
            self.ask_for_frame();
        } else {
            self.remember_soon();
        }
    }
}
