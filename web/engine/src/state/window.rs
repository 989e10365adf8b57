//! The stretch of time that the charts show. It always contains the instant shown.

use super::State;
use crate::msg::WindowChange;
use highwater_protocol::Time;
use highwater_scenario::link::Window;
use highwater_web_messages::window;

fn fitted(start: f64, length: f64, end: Time) -> Option<Window> {
    window::fitted(start, length, (Time::ZERO, end)).map(|(from, to)| Window { from, to })
}

impl State {
    /// What the reader has zoomed to; `None` for the whole run.
    pub(crate) fn zoomed(&self) -> Option<Window> {
        self.window
    }

    /// The first and the last instant that the charts show.
    pub fn window(&self) -> (Time, Time) {
        self.window.map_or((Time::ZERO, self.end()), |window| (window.from, window.to))
    }

    pub(super) fn end(&self) -> Time {
        self.done.as_ref().map_or(Time::ZERO, |done| done.end())
    }

    fn start_and_length(&self) -> (f64, f64) {
        let (from, to) = self.window();
        (from.0 as f64, (to.0 - from.0) as f64)
    }

    pub(super) fn change_window(&mut self, change: WindowChange) {
        // Playing would carry the window away from the stretch that the reader has chosen.
        if matches!(change, WindowChange::Range(..)) {
            self.pause();
        }
        let changed = change.applied(self.window(), self.time, (Time::ZERO, self.end()));
        self.window = changed.map(|(from, to)| Window { from, to });
        let (from, to) = self.window();
        if !(from..=to).contains(&self.time) {
            self.seek(self.time.clamp(from, to));
        }
        self.remember_soon();
    }

    /// Zooms to a stretch of time, with some room on both sides.
    pub(super) fn zoom_to(&mut self, (from, to): (Time, Time)) {
        const ROOM_LEAST: f64 = 500_000.0;
        let length = (to.0 - from.0) as f64;
        let room = (length / 5.0).max(ROOM_LEAST);
        self.window = fitted(from.0 as f64 - room, length + 2.0 * room, self.end());
    }

    /// Moves the window into the run, and to the instant shown if that has left it. While playing,
    /// it turns like a page, so that the charts aren't drawn again for each frame.
    pub(super) fn keep_in_window(&mut self) {
        if self.window.is_none() {
            return;
        }
        let ((from, to), (start, length)) = (self.window(), self.start_and_length());
        let place = if self.playing.is_some() { 0.1 } else { 0.5 };
        let is_within = (from..=to).contains(&self.time);
        let start = if is_within { start } else { self.time.0 as f64 - place * length };
        self.window = fitted(start, length, self.end());
    }
}
