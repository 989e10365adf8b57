//! Faults that the reader adds, moves and changes: each is a line of the script.

use super::aftermath::Wanted;
use super::{State, Work};
use crate::AttrValue;
use crate::engine::{self, Script};
use crate::msg::{DragHandle, Effect, FaultChange, Node, Overlay};
use highwater_chart::Promise;
use highwater_protocol::{NodeId, Time};
use highwater_scenario::edit;

/// What is being moved, and where to.
#[derive(Clone, Copy)]
enum Grip {
    Fault(DragHandle, Time),
    /// The script's value at a place, by so many steps.
    Value(u32, i32),
}

/// A move under way: one step of the script's history, however many places it passes.
pub(super) struct Hold {
    grip: Grip,
    base: AttrValue,
    /// The script as it was last written; another text means that somebody else changed it.
    written: AttrValue,
    stepped: bool,
}

impl State {
    /// The instant shown. While it plays, the next tenth of a second, which is easier to read.
    fn round_time(&self) -> Time {
        match self.playing.is_some() && self.step_shown().is_none() && self.zoomed().is_none() {
            true => Time(self.time.0.next_multiple_of(100_000)),
            false => self.time,
        }
    }

    pub(super) fn pause_for_menu(&mut self) {
        let time = self.round_time();
        self.pause();
        if time != self.time {
            self.go_to(time);
        }
    }

    pub(super) fn close_lost_menu(&mut self) {
        self.overlay.take_if(|it| matches!(it, Overlay::Lost(..) | Overlay::Node(Node::Lost)));
    }

    /// Adds a line for something that happens at the instant pointed at, or at the one shown. It
    /// can last until a broker is out of the ISR.
    pub(super) fn act(&mut self, action: &str, until_out: Option<NodeId>) {
        let time = match self.overlay.take() {
            Some(Overlay::AddFault(Some(time))) => time,
            _ => self.round_time(),
        };
        let promise = until_out.map_or(Promise::Consequence, Promise::LeavesIsr);
        let line = self.add_action_to(self.text.to_string(), time, action, promise);
        if let Some(broker) = line.and(until_out) {
            self.follow_up(line, Some(Wanted::UntilOut(self.partition, broker)));
        }
    }

    pub(super) fn add_action(&mut self, time: Time, action: &str) {
        self.add_action_to(self.text.to_string(), time, action, Promise::Consequence);
    }

    /// Makes `text` with the action the script, and plays on unless the reader goes step by step.
    /// Returns the action's line.
    pub(super) fn add_action_to(
        &mut self,
        text: String,
        time: Time,
        action: &str,
        promise: Promise,
    ) -> Option<u32> {
        // A step lies between two milliseconds, and rounding would put the action before it.
        let is_step = self.step_shown().is_some() && time == self.time;
        let at = if is_step { time } else { Time(time.0 / 1_000 * 1_000) };
        let line = self.write_action(text, at, action)?;
        self.follow_up(Some(line), Some(Wanted::Consequences));
        if !is_step {
            self.watch_for(promise, time);
        }
        Some(line)
    }

    /// Returns the last new line; `None` if the change is refused.
    pub(super) fn write_action(&mut self, text: String, time: Time, actions: &str) -> Option<u32> {
        self.pause();
        let (new, line) = actions.lines().fold((text, 0), |(text, _), action| {
            engine::insert_action(&Script::read(&text), time, action)
        });
        let edit = engine::edit_between(&self.text, &new, line_of(&new, line));
        // Only records can be sent twice at one instant.
        if line > 1 && edit.line == line_of(&new, line - 1) && !actions.starts_with("produce ") {
            return None;
        }
        self.echo(self.texts().line_added(&edit.line));
        self.change(edit).then(|| {
            self.time = self.time.max(time);
            line
        })
    }

    pub(super) fn change_fault(&mut self, line: u32, change: FaultChange) {
        self.overlay = None;
        self.playing = None;
        let new = match change {
            FaultChange::Remove => edit::remove_line(&self.text, line),
            FaultChange::Time(time) => edit::set_time(&self.text, line, time),
            FaultChange::Verb(verb) => edit::set_verb(&self.text, line, verb),
            FaultChange::Length(length) => edit::set_length(&self.text, line, length),
            FaultChange::Every(every) => edit::set_every(&self.text, line, every),
        };
        if *new == *self.text {
            return;
        }
        let shown = if change == FaultChange::Remove { &*self.text } else { &new };
        let edit = engine::edit_between(&self.text, &new, line_of(shown, line));
        let said = match change {
            FaultChange::Remove => self.texts().line_removed(&edit.line),
            _ => self.texts().line_changed(&edit.line),
        };
        self.echo(said);
        // The consequences of repeats never end.
        if self.change(edit) && !matches!(change, FaultChange::Remove | FaultChange::Every(_)) {
            self.follow_up(Some(line), Some(Wanted::Consequences));
        }
    }

    /// The reader moves one end of a fault. The text follows once a frame.
    pub(super) fn move_fault(&mut self, grip: DragHandle, time: Time) {
        self.hold_at(Grip::Fault(grip, time));
    }

    pub(super) fn drag_value(&mut self, place: u32, steps: i32) {
        self.hold_at(Grip::Value(place, steps));
    }

    fn hold_at(&mut self, grip: Grip) {
        let is_same = |held| match (held, grip) {
            (Grip::Fault(one, _), Grip::Fault(other, _)) => one == other,
            (Grip::Value(one, _), Grip::Value(other, _)) => one == other,
            _ => false,
        };
        let goes_on = |hold: &&mut Hold| is_same(hold.grip) && hold.written == self.text;
        if let Some(hold) = self.hold.as_mut().filter(goes_on) {
            hold.grip = grip;
        } else {
            let (base, written) = (self.text.clone(), self.text.clone());
            self.hold = Some(Hold { grip, base, written, stepped: false });
            self.playing = None;
        }
        self.soon(Work::WriteMoved);
    }

    pub(super) fn write_moved(&mut self) {
        let Some(hold) = self.hold.as_ref().filter(|hold| hold.written == self.text) else {
            return;
        };
        let new = match hold.grip {
            Grip::Fault(handle, time) => engine::moved(&hold.base, handle, time),
            Grip::Value(place, steps) => engine::dragged(&hold.base, place, steps),
        };
        if *new == *self.text || !self.allows(&new) {
            return;
        }
        let Some(hold) = &mut self.hold else { return };
        let joins = std::mem::replace(&mut hold.stepped, true);
        hold.written = AttrValue::from(new.clone());
        self.changed = hold.written.clone();
        if !self.editor && !joins {
            self.undo.push(hold.base.clone());
        }
        let edit = engine::edit_between(&self.text, &new, String::new());
        let effect = if joins { Effect::Amend } else { Effect::Replace };
        self.effects.push(effect(edit.from, edit.to, edit.insert));
        self.typed(new);
    }

    /// The reader lets go of the fault that is being moved.
    pub(super) fn let_go(&mut self, keep: bool) {
        let ours = self.hold.as_ref().is_some_and(|hold| hold.written == self.text);
        if keep {
            self.write_moved();
        }
        let Some(hold) = self.hold.take() else { return };
        if self.script.text() != &*self.text {
            // The run under way is of an earlier place.
            self.soon(Work::Compile);
        }
        if !ours || !hold.stepped {
            return;
        }
        if keep && hold.written != hold.base {
            let number = match hold.grip {
                Grip::Fault(handle, _) => handle.line,
                Grip::Value(place, _) => engine::line_at(&hold.base, place),
            };
            let line = line_of(&hold.written, number);
            self.echo(self.texts().line_changed(&line));
            self.follow_up(Some(number), Some(Wanted::Like(hold.base)));
            self.look_ahead();
        } else {
            self.take_back();
        }
    }

    /// Another text than the moved fault's is another step of the history.
    pub(super) fn lose_hold(&mut self) {
        self.hold.take_if(|hold| hold.written != self.text);
    }

    pub(super) fn is_moving(&self) -> bool {
        self.hold.is_some()
    }
}

/// A line of a text by its number, without spaces at its ends.
pub(super) fn line_of(text: &str, number: u32) -> String {
    let line = text.lines().nth((number as usize).saturating_sub(1));
    line.unwrap_or_default().trim().to_owned()
}
