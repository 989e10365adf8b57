//! A narrated run before an audience: the receiver's screen at full size, with the verdict last.
//! The teacher's crashes change neither the editor nor what is stored.

use super::{Arrival, State, Work};
use crate::AttrValue;
use highwater_protocol::{Micros, NodeId, Time};
use highwater_scenario::{edit, notes};
use highwater_sim::Process;

/// A run goes on for at least so long after a crash on the spot.
const AFTERMATH: Micros = Micros::from_secs(30);
/// Those crashes come at round times.
const TENTH: u64 = 100_000;

#[derive(Default)]
pub(super) struct Presenting {
    /// Whether the receiver's screen was shown before.
    was_told: bool,
    /// While the teacher improvises: the prepared script, and the instant at which they left it.
    prepared: Option<(AttrValue, Time)>,
    /// Whether the teacher has gone past a note at the very end.
    is_over: bool,
}

impl State {
    pub(crate) fn is_presenting(&self) -> bool {
        self.tour.presenting.is_some()
    }

    pub(crate) fn is_improvising(&self) -> bool {
        self.tour.presenting.as_ref().is_some_and(|it| it.prepared.is_some())
    }

    /// It begins at the start, unless a link names an instant, or the teacher has just left one.
    pub(super) fn present(&mut self) {
        let has_lesson = self.lessons.place.is_some() || self.lessons.unparsed.is_some();
        if self.embed || has_lesson || self.is_presenting() || self.text.trim().is_empty() {
            return;
        }
        self.remember();
        self.tour.presenting =
            Some(Presenting { was_told: self.tour.is_told, ..Default::default() });
        (self.tour.is_told, self.editing, self.reference) = (true, false, false);
        (self.settings, self.overlay, self.note, self.window) = (None, None, None, None);
        self.desk = crate::msg::Desk::Script;
        self.pause();
        match &mut self.arrival {
            Some(arrival) => {
                arrival.time = arrival.time.filter(|_| arrival.is_linked).or(Some(Time::ZERO))
            }
            None if self.tour.left_at == Some(self.time) => {}
            None => self.seek(Time::ZERO),
        }
        if self.script.text() == &*self.text {
            self.show_errors_to_receiver();
        }
    }

    pub(super) fn stop_presenting(&mut self) {
        self.return_to_prepared();
        if let Some(presenting) = self.tour.presenting.take() {
            self.tour.is_told = presenting.was_told;
            self.tour.left_at = self.arrival.as_ref().map_or(Some(self.time), |it| it.time);
            self.pause();
            self.remember_soon();
        }
    }

    /// Whether the verdict is shown.
    pub(crate) fn is_concluding(&self) -> bool {
        let is_over = self.tour.presenting.as_ref().is_some_and(|it| it.is_over);
        self.time >= self.end() && (is_over || self.stops().iter().all(|it| it.time != self.time))
    }

    /// Handles the moves that differ from a receiver's. Returns whether it has.
    pub(super) fn move_on_stage(&mut self, forwards: bool) -> bool {
        let (goal, is_at_end) = (self.leg_of_tour().map(|leg| leg.1), self.time >= self.end());
        let has_last_note = self.stops().iter().any(|stop| stop.time == self.time);
        let Some(presenting) = &mut self.tour.presenting else { return false };
        let was_over = std::mem::replace(&mut presenting.is_over, forwards && is_at_end);
        match goal.filter(|_| forwards && self.playing.is_some()) {
            // A second press skips the way there.
            Some(goal) => self.seek(goal),
            None => return is_at_end && (forwards || was_over && has_last_note),
        }
        true
    }

    /// Crashes a broker just after the instant shown, or starts it. The prepared notes go, since
    /// they may no longer be true.
    pub(super) fn toggle_broker(&mut self, broker: NodeId) -> Option<()> {
        let done = self.done.clone().filter(|done| done.script == *self.text)?;
        done.plan.schedule.broker(broker)?;
        let time = Time((self.time.0 / TENTH + 1) * TENTH);
        let is_down =
            done.run.probe(time.min(done.end()), |it| it.process(broker)) == Process::Down;
        let action = format!("{} broker {broker}", if is_down { "start" } else { "crash" });
        let text = edit::set_end(&notes::removed(&self.text), done.end().max(time + AFTERMATH));
        let text = edit::insert_action(&text, time, &action).0;
        highwater_scenario::compile(&text).plan?;
        self.remember();
        let presenting = self.tour.presenting.as_mut()?;
        presenting.prepared.get_or_insert((self.text.clone(), self.time));
        self.show_on_stage(text.into(), time);
        Some(())
    }

    pub(super) fn return_to_prepared(&mut self) {
        if let Some((text, time)) = self.tour.presenting.as_mut().and_then(|it| it.prepared.take())
        {
            self.show_on_stage(text, time);
        }
    }

    fn show_on_stage(&mut self, text: AttrValue, time: Time) {
        self.pause();
        let partition = self.done.as_ref().map(|it| it.roster.partition(self.partition).to_owned());
        self.arrival = Some(Arrival { partition, is_linked: true, ..Arrival::at(Some(time)) });
        (self.text, self.job) = (text, None);
        self.soon(Work::Compile);
    }
}
