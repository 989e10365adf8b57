//! A narrated run: the receiver's screen, and playing from stop to stop.

use super::State;
use super::keeping::Origin;
use super::presenting::Presenting;
use crate::engine::{self, Done};
use crate::msg::{Desk, FlowShown, TourMove};
use highwater_explain::tour::{self, Stop};
use highwater_protocol::Time;
use highwater_scenario::link::{EDITOR, SHARED, View};
use highwater_scenario::{notes, title};

#[derive(Default)]
pub struct Touring {
    /// Whether the script came to be watched, and not to be changed.
    pub is_told: bool,
    /// Whether the reader has begun to go from stop to stop.
    is_begun: bool,
    /// The rate at which playing goes to a stop, and that stop.
    leg: Option<(u64, Time)>,
    pub(super) presenting: Option<Presenting>,
    /// The instant at which the last presentation ended.
    pub(super) left_at: Option<Time>,
}

impl State {
    /// Whether the page is the receiver's screen. A frame keeps its controls.
    pub(crate) fn is_receiving(&self) -> bool {
        self.tour.is_told && !self.embed
    }

    /// A link has brought the script. It is told if the link says so, or if its author has written
    /// notes or a title for others.
    pub(super) fn tell_if_shared(&mut self, view: &View, text: &str) {
        let asks_for = |name: &str| view.charts.iter().any(|own| own == name);
        let is_for_others =
            || notes::removed(text) != text || !self.embed && title::own(text).is_some();
        self.tour.is_told = !engine::is_lesson(text)
            && !asks_for(EDITOR)
            && (asks_for(SHARED) || self.keeping.origin == Origin::Link && is_for_others());
    }

    /// The receiver's screen has no place for the script, its settings or the reference.
    pub(super) fn leave_tour_for_script(&mut self) {
        let needs_script =
            self.editing || self.settings.is_some() || self.reference || self.desk != Desk::Script;
        if self.is_receiving() && needs_script {
            self.stop_presenting();
            self.tour = Touring::default();
        }
    }

    /// A script with errors has nothing to tell, so its receiver sees the script.
    pub(super) fn show_errors_to_receiver(&mut self) {
        if self.is_receiving() && !self.script.runs() {
            (self.tour, self.editing) = (Touring::default(), true);
        }
    }

    /// The author's nearby notes. A narrated run without any stops at the steps of its story.
    pub(crate) fn stops(&self) -> Vec<Stop> {
        match self.done.as_ref().filter(|_| !self.lessons.is_guessing()) {
            // A step of the story also tells how a wait ends, so an audience gets captions.
            Some(done) if done.notes().is_empty() && self.is_presenting() => {
                let stop = |time| Stop { time, label: String::new(), text: String::new() };
                self.flowing().iter().flat_map(|it| it.flow.turning_points()).map(stop).collect()
            }
            Some(done) if done.notes().is_empty() && self.tour.is_told => done.steps(self.lang),
            Some(done) => self.notes_of(done),
            None => Vec::new(),
        }
    }

    /// The stops at the notes near the instant shown. One that the earlier run of a comparison has
    /// too may no longer be true, so its label says that.
    pub(super) fn notes_of(&self, done: &Done) -> Vec<Stop> {
        let earlier = self.before.contrasted.as_ref().map_or(&[][..], |it| it.earlier.notes());
        let is_older = |stop: &&mut Stop| {
            let found = earlier.binary_search_by_key(&stop.time, |note| note.time);
            found.is_ok_and(|place| earlier[place].text == stop.text)
        };
        let mut stops = tour::of_notes_near(done.notes(), self.time, self.lang);
        for stop in stops.iter_mut().filter(is_older) {
            stop.label = highwater_words::tour(self.lang).older(&stop.label);
        }
        stops
    }

    /// Whether playing goes on from the instant shown, and not from the start.
    pub(crate) fn is_on_tour(&self) -> bool {
        (self.tour.is_begun || self.is_presenting()) && self.time < self.horizon()
    }

    pub(super) fn move_on_tour(&mut self, step: TourMove) {
        match step {
            TourMove::Go | TourMove::Back if self.move_on_stage(step == TourMove::Go) => {}
            TourMove::Go => self.go_on_tour(),
            TourMove::Present => self.present(),
            TourMove::Toggle(broker) => self.toggle_broker(broker).unwrap_or_default(),
            TourMove::Escape if !self.is_improvising() => self.stop_presenting(),
            TourMove::Stop => self.stop_presenting(),
            TourMove::Return | TourMove::Escape => self.return_to_prepared(),
            TourMove::Back => {
                let earlier = self.stops().iter().map(|it| it.time).rfind(|it| *it < self.time);
                if let Some(time) = earlier.or(self.is_presenting().then_some(Time::ZERO)) {
                    self.pause();
                    self.seek(time);
                    self.tour.is_begun = true;
                }
            }
            TourMove::Change => {
                self.move_on_tour(TourMove::Leave);
                // A small screen has no editor beside the run.
                if self.is_small {
                    self.edit_script();
                }
            }
            TourMove::Leave => {
                self.stop_presenting();
                self.tour = Touring::default();
                self.remember_soon();
            }
        }
    }

    pub(super) fn go_on_tour(&mut self) {
        if self.playing.is_some() || self.done.is_none() {
            return self.pause();
        }
        let begins = !self.is_on_tour();
        self.seek(if begins { Time::ZERO } else { self.time });
        let stops = self.stops();
        let mut times = stops.iter().map(|stop| stop.time);
        let goal = times.find(|time| begins || *time > self.time).unwrap_or(self.horizon());
        self.tour.is_begun = true;
        if self.flow == FlowShown::Still || goal == self.time {
            return self.seek(goal);
        }
        self.tour.leg = Some((tour::rate(goal.since(self.time), stops.len()), goal));
        self.playing = Some(None);
        self.watching.until = Some(goal);
        self.ask_for_frame();
    }

    /// The rate of playing and its goal, on the way to a stop.
    pub(super) fn leg_of_tour(&self) -> Option<(u64, Time)> {
        self.tour.leg.filter(|(_, goal)| self.watching.until == Some(*goal))
    }
}
