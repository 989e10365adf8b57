//! The script: typed, loaded, changed by controls, read and run.

use super::hardening::SAFER;
use super::keeping::Origin;
use super::touring::Touring;
use super::{Arrival, Stage, State, Work};
use crate::AttrValue;
use crate::engine::{self, Done, Script};
use crate::library::Library;
use crate::msg::{Desk, Effect, Overlay, Tab};
use crate::shared::Shared;
use crate::view::Instead;
use highwater_explain::tour;
use highwater_protocol::Time;
use highwater_scenario::link::{self, Link, Window};
use highwater_scenario::presets::menu;
use highwater_scenario::{edit, eras};

fn arrival_of(preset: &engine::Preset) -> Arrival {
    // The first example is a question, and plays on until the reader acts.
    Arrival { is_answer: preset != engine::first_preset(), ..Arrival::at(preset.moment()) }
}

impl State {
    /// The editor's text is now `text`.
    pub(super) fn typed(&mut self, text: String) {
        if *self.text != *text {
            self.keep_next_step();
            self.redo.clear();
            self.follow(&text);
            self.take(text);
        }
    }

    /// The reader took a change of the text back, or made it again.
    pub(super) fn stepped(&mut self, text: String) {
        if *self.text != *text {
            self.follow_back(&text);
            self.take(text);
        }
    }

    fn take(&mut self, text: String) {
        self.text = AttrValue::from(text);
        // A receiver who changes the script gets the editor. A frame has none.
        self.tour.is_told &= self.embed;
        self.follow_up(None, None);
        if self.keeping.origin == Origin::Lesson {
            self.keep_draft(Some(self.text.clone()));
        }
        self.lose_hold();
        self.bad_link = None;
        self.outdate_note();
        self.soon(Work::Compile);
    }

    /// Reads the text; if it can be run, begins to.
    pub(super) fn compile(&mut self, spare: &mut dyn FnMut() -> bool) {
        if self.is_moving() && self.job.is_some() {
            // Something is to be seen on the way: the run under way is finished first.
            return;
        }
        self.refused = None;
        self.script = Shared::new(Script::read(&self.text));
        self.show_errors_to_receiver();
        let same = engine::preset_of(&self.text);
        self.edited = same.is_none();
        self.preset =
            same.or(self.preset.filter(|preset| engine::is_origin_of(preset, &self.text)));
        // The newest text alone counts: whatever runs still is of an older one.
        self.job = None;
        self.forget_advice();
        self.leave_comparison(Stage::Stale);
        self.forget_losses();
        self.forget_decision();
        if self.embed {
            // The way to the full page takes the script along, whether or not it can run.
            let _ = self.refresh_link();
        }
        self.effects.extend([self.mark(), self.roles()]);
        self.remember_soon();
        if self.script.is_blank() {
            self.done = None;
            self.view = None;
            self.playing = None;
            self.preset = None;
            self.inquiry = None;
        } else {
            self.begin_run();
            self.run_more(spare);
        }
        self.rename();
    }

    pub(super) fn run_more(&mut self, spare: &mut dyn FnMut() -> bool) {
        let Some(job) = &mut self.job else { return };
        match job.carry_on(spare) {
            Some(done) => self.show_run(done),
            None => self.soon(Work::Run),
        }
    }

    fn begin_run(&mut self) {
        let first = self.arrival.as_ref().map_or(Some(self.time), |arrival| arrival.time);
        self.job = engine::begin_run(
            &self.script,
            first,
            self.embed,
            (!self.embed).then(|| self.past.clone()),
        );
        match self.job {
            Some(_) => self.inquiry = None,
            // While the script has errors, the last run stays on screen and still needs its causes.
            None => self.find_causes(),
        }
    }

    /// The reader stops the run under way: what was simulated so far is shown.
    pub(super) fn stop_run(&mut self) {
        if let Some(job) = &self.job {
            job.shared.is_stopped.set(true);
            self.soon(Work::Run);
        }
    }

    pub(super) fn run_again(&mut self) {
        self.begin_run();
        self.soon(Work::Run);
    }

    fn show_run(&mut self, done: Done) {
        self.job = None;
        let done = Shared::new(done);
        // After a change made with a control, go to the records that it loses.
        let before = self.done.as_ref().filter(|_| std::mem::take(&mut self.acted));
        let lost = before.and_then(|before| done.newly_lost(before));
        let stays = self.arrival.is_none();
        let here = Arrival { window: self.window, ..Arrival::at(Some(self.time)) };
        let arrival = self.arrival.take().unwrap_or(here);
        self.choose_partition(&done, (!stays).then_some(&arrival));
        self.window = arrival.window;
        let within = |it: Window| done.interesting.clamp(it.from, it.to);
        let told = done.notes().iter().map(|note| note.time).filter(|_| self.tour.is_told);
        let best = tour::nearest(told, done.interesting);
        let first = arrival.time.or(arrival.window.map(within)).unwrap_or(best);
        let is_chosen = arrival.is_linked || arrival.why.is_some() || arrival.window.is_some();
        let is_open = !stays && !is_chosen && !self.tour.is_told;
        let linked = arrival.why.and_then(|it| done.asked_at(it, arrival.time, self.partition));
        (self.done, self.inquiry) = (Some(done), None);
        self.contrast();
        self.list_events();
        self.examine_lesson();
        self.show(first);
        self.asked = lost.or(linked).map(|asked| (self.time, asked));
        if lost.is_some() && self.tab == Tab::Why && !self.is_moving() {
            self.go_to_reason();
        }

        if is_open && matches!(self.tab, Tab::Charts | Tab::Flow) {
            match arrival.time.filter(|_| arrival.is_answer) {
                Some(answer) => self.watch_up_to(answer),
                None => self.watch_from_start(),
            }
        }
        self.play_if_wanted();
        self.resume_stepping();
        // The address may have been written during the run.
        self.remember_soon();
        if self.is_moving() && self.script.text() != &*self.text {
            return self.soon(Work::Compile);
        }
        self.look_ahead();
        // The rest can take a moment, and the first picture doesn't need it.
        self.soon(Work::Examine);
    }

    /// Finds the partition to show of a new run. Without an arrival, the script was only changed.
    fn choose_partition(&mut self, done: &Done, arrival: Option<&Arrival>) {
        let history = done.run.history();
        let topic = |partition| history.partition(partition).map(|found| found.topic);
        if arrival.is_some() || topic(self.partition).is_none() {
            let name = arrival.and_then(|arrival| arrival.partition.as_ref());
            let wanted = name.and_then(|name| done.roster.find_partition(name));
            self.partition = wanted.unwrap_or(done.written);
            self.is_partition_chosen = arrival.is_some_and(|arrival| arrival.is_linked);
            self.comparison.chosen = None;
        }
        // The settings are those of the topic shown, so an edit doesn't lead to another topic.
        let is_near = |worst: &_| arrival.is_some() || topic(*worst) == topic(self.partition);
        let mut producers = done.plan.schedule.producers.iter();
        let mut has_records = |id: &_| {
            producers.len() == 0
                || producers.any(|own| Some(own.topic) == topic(*id).map(|topic| topic.0))
        };
        let is_free = !self.is_partition_chosen && self.lessons.place.is_none();
        if let Some(worst) = done
            .all_charts()
            .worst()
            .filter(|worst| is_free && is_near(worst) && has_records(worst))
        {
            self.partition = worst;
        }
    }

    /// What the page shows first: a link's script, the reader's own that was worked on last, or the
    /// first example.
    pub(super) fn load_first(&mut self, opening: &super::Opening) {
        if !opening.embed {
            self.library = Shared::new(Library::read(&opening.scripts));
            opening.saved.iter().for_each(|text| self.take_over(text));
        }
        // A saved page has its script inside, so its address may say no more than this.
        let part = opening.fragment.trim_start_matches(['#', '&']);
        let only_presents = part == &link::PRESENT[1..];
        if !part.is_empty() && !only_presents {
            return self.load_fragment(&opening.fragment);
        }
        if !self.open_scenario(&opening.scenario) {
            self.open_last();
        }
        if only_presents {
            self.present();
        }
    }

    fn open_last(&mut self) {
        self.tab = self.first_tab();
        match self.library.scripts().first().map(|script| script.id) {
            Some(last) => self.open_own(last),
            None => self.load_preset(engine::first_preset().id),
        }
    }

    /// Opens an example that the reader chose. The browser leads back to what is shown now.
    pub(super) fn choose_preset(&mut self, id: &str) {
        let is_another =
            engine::preset(id).is_some_and(|it| engine::preset_of(&self.text) != Some(it));
        // A lesson begins an entry when it is left, and an empty script has no address.
        let has_address = !self.embed && self.lessons.place.is_none() && !self.script.is_blank();
        if !is_another || !has_address {
            return self.load_preset(id);
        }
        self.begin_entry();
        self.load_preset(id);
        // Between two entries with the same address, the browser would go back without a word.
        self.remember();
    }

    pub(super) fn show_desk(&mut self, desk: Desk) {
        if self.sweep_link().is_some() && desk != Desk::Sweep {
            self.begin_entry();
        }
        self.pause();
        (self.desk, self.overlay, self.note) = (desk, None, None);
    }

    /// Opens a script that was made of the reader's files. The browser leads back to this one.
    pub(super) fn play_brought(&mut self, fragment: &str) {
        self.begin_entry();
        self.load_fragment(fragment);
        self.remember();
        self.desk = Desk::Replay;
    }

    pub(super) fn load_preset(&mut self, id: &str) {
        let Some(preset) = engine::preset(id) else { return };
        self.arrival = Some(arrival_of(preset));
        self.comparison.is_wanted = menu::is_comparison(preset) && !self.embed;
        self.tab = if self.comparison.is_wanted { Tab::Compare } else { self.first_tab() };
        self.bad_link = None;
        self.editing = false;
        self.bring(preset.script_in(self.lang), Origin::Example);
    }

    /// Loads the script of a link; a link that cannot be read leaves the page as it is, or shows an
    /// example if there is nothing yet.
    pub(super) fn load_fragment(&mut self, fragment: &str) {
        if self.open_lesson_address(fragment) || fragment.trim_start_matches('#').is_empty() {
            return;
        }
        match link::decode(fragment) {
            Ok(Link { text, view }) => {
                self.bad_link = None;
                let partition =
                    view.selection.as_ref().map(|it| format!("{}/{}", it.topic, it.partition));
                let window = Window::of_link(fragment);
                let (time, why) = (view.time, view.why);
                let is_linked = time.is_some() || partition.is_some();
                let is_plain = !is_linked && why.is_none() && window.is_none();
                self.arrival = Some(match engine::preset_of(&text).filter(|_| is_plain) {
                    Some(preset) => arrival_of(preset),
                    None => Arrival { partition, is_linked, why, window, ..Arrival::at(time) },
                });
                self.open_views(&view);
                let is_alone = self.is_partition_alone;
                if let Some(lang) = view.lang {
                    self.speak_as_linked(lang);
                }
                self.theme = view.theme.or(self.theme);
                self.effects.push(self.dress());
                self.open_link(self.translated(highwater_scenario::text::normalize(&text)));
                self.tell_if_shared(&view, &text);
                self.is_partition_alone = is_alone;
                self.open_earlier(fragment);
                self.open_linked_sweep(fragment);
                if view.charts.iter().any(|name| name == SAFER) {
                    self.resume_hardening();
                }
                if link::is_presented(fragment) {
                    self.present();
                }
            }
            Err(why) => {
                let instead =
                    if self.text.is_empty() { Instead::Example } else { Instead::Unchanged };
                if instead == Instead::Example {
                    self.load_preset(engine::first_preset().id);
                }
                self.bad_link = Some((why.message(self.lang), instead));
            }
        }
    }

    /// Makes `text` the script, as one step that can be taken back.
    pub(super) fn set(&mut self, text: String) {
        if !self.editor && !self.text.is_empty() {
            self.undo.push(self.text.clone());
        }
        (self.overlay, self.is_partition_alone) = (None, false);
        (self.settings, self.tour) = (None, Touring::default());
        self.sweep.opened = None;
        self.forget_draft();
        self.stop_watching();
        self.playing = None;
        // Otherwise a run that is nearly over would take the instant meant for this script.
        self.job = None;
        self.text = AttrValue::from(text);
        self.follow_up(None, None);
        self.outdate_note();
        self.effects.push(Effect::SetText(self.text.to_string()));
        self.soon(Work::Compile);
    }

    /// Runs the script by the rules of another release.
    pub(super) fn release(&mut self, version: &str) {
        self.playing = None;
        self.read_now();
        if eras::release(self.script.lines_read()) != version {
            self.change_to(&edit::set_release(&self.text, version));
        }
    }

    /// Changes the script to `text`, and marks the changed words in the editor.
    pub(super) fn change_to(&mut self, text: &str) {
        self.note.take_if(|note| note.undo);
        let edit = engine::edit_between(&self.text, text, String::new());
        let words = (edit.from, edit.from + edit.insert.encode_utf16().count() as u32);
        if self.change(edit) {
            self.effects.push(Effect::Point(vec![words]));
        }
    }

    /// Reads what was typed a moment ago: a change must fit the text as it stands.
    pub(super) fn read_now(&mut self) {
        if self.script.text() != &*self.text {
            self.script = Shared::new(Script::read(&self.text));
        }
    }

    /// Changes a stretch of the script, as one step that can be taken back.
    /// Returns false if the script would no longer run, and so stays as it is.
    pub(super) fn change(&mut self, edit: engine::Edit) -> bool {
        let new = engine::replaced(&self.text, &edit);
        if !self.allows(&new) {
            return false;
        }
        self.changed = AttrValue::from(new);
        self.acted = true;
        if !self.editor {
            self.undo.push(self.text.clone());
        }
        self.effects.push(Effect::Replace(edit.from, edit.to, edit.insert));
        self.typed(self.changed.to_string());
        true
    }

    /// Marks the problems of the script in the editor.
    pub(super) fn mark(&self) -> Effect {
        Effect::Mark(self.shown_problems())
    }

    /// The text is another one than a control made last: what a note offers to take back is no more
    /// the last step.
    fn outdate_note(&mut self) {
        if self.changed != self.text {
            self.note.take_if(|note| note.undo || note.next || note.way_out.is_some());
        }
    }

    pub(super) fn take_back(&mut self) {
        self.note = None;
        if self.editor {
            self.effects.push(Effect::Undo);
        } else if let Some(text) = self.undo.pop() {
            self.redo.push((text.clone(), self.text.clone()));
            self.step_to(&text);
        }
    }

    /// Whether there is a step that was taken back without the full editor, which doesn't know it.
    pub(crate) fn can_redo(&self) -> bool {
        self.redo.last().is_some_and(|(before, _)| *before == self.text)
    }

    pub(super) fn redo(&mut self) {
        if let Some((before, after)) = self.redo.pop_if(|(before, _)| *before == self.text) {
            self.undo.extend((!self.editor).then_some(before));
            self.step_to(&after);
        } else if self.editor {
            self.effects.push(Effect::Redo);
        }
    }

    fn step_to(&mut self, text: &str) {
        let edit = engine::edit_between(&self.text, text, String::new());
        self.effects.push(Effect::Replace(edit.from, edit.to, edit.insert));
        self.stepped(text.to_owned());
    }

    /// Puts the editor's cursor at a line and column, counted from 1.
    pub(super) fn jump(&mut self, line: u32, column: u32) {
        self.overlay.take_if(|open| matches!(open, Overlay::Fault(_) | Overlay::Node(_)));
        self.editing = true;
        let at = engine::utf16_place(&self.text, line, column);
        self.effects.push(Effect::Select(at, at));
    }

    /// Does what the help of the problem at a place says.
    pub(super) fn correct(&mut self, from: u32) {
        self.read_now();
        let Some(new) = self.script.repaired(from) else { return };
        let edit = engine::edit_between(&self.text, &new, String::new());
        let (from, end) = engine::whole_words(&new, &edit);
        if self.change(edit) {
            self.effects.extend([Effect::Select(end, end), Effect::Point(vec![(from, end)])]);
        }
    }

    pub(super) fn edit_script(&mut self) {
        self.editing = true;
        let end = self.text.encode_utf16().count() as u32;
        self.effects.push(Effect::Select(end, end));
    }

    pub(super) fn editor_came(&mut self, there: bool) {
        self.editor = there;
        if there {
            let earlier: Vec<_> = self.undo.drain(..).map(|text| text.to_string()).collect();
            self.effects.extend((!earlier.is_empty()).then_some(Effect::History(earlier)));
            self.effects.extend([self.mark(), self.roles(), Effect::Now(self.line_now())]);
        }
    }

    /// The line whose action came last before the instant shown; 0 for none.
    pub(super) fn line_now(&self) -> u32 {
        self.done.as_ref().map_or(0, |done| done.line_at(self.time))
    }

    /// The nearest instant that can be shown.
    pub(super) fn clamp(&self, time: Time) -> Time {
        time.min(self.horizon())
    }
}
