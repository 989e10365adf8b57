//! Settings that the reader chooses: each choice changes a few words of the script.

use super::aftermath::Wanted;
use super::{Arrival, State};
use crate::engine::{self, Script, WayOut, Written};
use crate::i18n::Lang;
use crate::msg::{Build, Control, Effect, FlowShown, Overlay, Owner};
use crate::view::Refused;
use highwater_protocol::Time;

/// What a control makes of a script.
type Make<'a> = &'a dyn Fn(&Script, Lang) -> Result<Option<Written>, Refused>;

impl State {
    pub(super) fn show_settings(&mut self, open: bool) {
        self.settings = open.then(engine::Listed::default);
        // On a phone, the script above them can fill the screen.
        if open && self.is_small {
            self.effects.push(Effect::Reveal("settings".to_owned()));
        }
    }

    pub(super) fn show_settings_of(&mut self, owner: Owner) {
        self.settings = Some(engine::Listed { first: Some(owner.clone()), opened: vec![owner] });
        self.overlay = None;
        self.editing |= self.is_small && !self.embed;
        self.effects.push(Effect::Reveal("settings".to_owned()));
    }

    pub(super) fn list_more_settings(&mut self, owner: Owner) {
        let opened = &mut self.settings.get_or_insert_default().opened;
        match opened.iter().position(|it| *it == owner) {
            Some(place) => drop(opened.remove(place)),
            None => opened.push(owner),
        }
    }

    /// Whether undo and redo are possible; `None` once the full editor keeps the history.
    pub(crate) fn plain_steps(&self) -> Option<[bool; 2]> {
        (!self.editor).then_some([!self.undo.is_empty(), self.can_redo()])
    }

    /// Writes another value in place of one in the script, or says why not.
    pub(super) fn choose_value(&mut self, place: u32, value: &str) {
        self.overlay.take_if(|it| matches!(it, Overlay::Fault(_)));
        self.write_or_say(&|script, lang| engine::chosen(script, place, value, lang));
    }

    /// Gives a setting another value, or says why not.
    pub(super) fn set_control(&mut self, control: Control, of: &str, value: &str) {
        self.refused =
            self.attempt(&|script, lang| engine::set(script, control, of, value, lang)).err();
    }

    /// The same for any setting of a part of the cluster.
    pub(super) fn put(&mut self, owner: &Owner, key: &str, value: &str) {
        self.overlay.take_if(|it| {
            matches!(it, Overlay::Node(_) | Overlay::AddFault(_) | Overlay::Setting(..))
        });
        self.write_or_say(&|script, lang| {
            engine::edited(script, lang, |it| it.put(owner, key, value))
        });
    }

    /// Adds a consumer like a member of a group, or one in a new group.
    pub(super) fn add_member(&mut self, like: Option<&str>) {
        self.overlay = None;
        let Some(topic) = self.topic_shown() else { return };
        self.write_or_say(&|script, lang| {
            engine::edited(script, lang, |it| it.add_member(&topic, like))
        });
    }

    pub(super) fn build(&mut self, build: &Build) {
        self.overlay = None;
        self.is_partition_alone &= !matches!(build, Build::Topic | Build::More(..));
        self.write_or_say(&|script, lang| engine::edited(script, lang, |it| it.build(build)));
        if let Build::Join(_, time) = build
            && self.flow == FlowShown::Moving
        {
            self.watch(Some(*time), Time::NEVER);
        }
    }

    fn write_or_say(&mut self, make: Make) {
        if let Err(refused) = self.attempt(make) {
            self.refuse(refused.why, refused.way_out);
        }
    }

    /// Writes a control's change. A refusal comes with its way out, if there is one.
    fn attempt(&mut self, make: Make) -> Result<(), Refused> {
        self.read_now();
        let lang = self.lang;
        let written = make(&self.script, lang).map_err(|refused| {
            let way_out = WayOut::of_control(&self.script, &refused, &|script| make(script, lang));
            Refused { way_out: self.offer(way_out), ..refused }
        })?;
        written.into_iter().for_each(|written| self.write(written));
        Ok(())
    }

    fn write(&mut self, written: Written) {
        self.pause();
        if self.script.is_blank() {
            self.arrival = Some(Arrival::default());
        }
        match &written.removed[..] {
            [] => self.echo(self.texts().line_changed(&written.edit.line)),
            removed => self.say(self.texts().line_removed(&removed.join("; ")), true),
        }
        let before = self.text.clone();
        if self.change(written.edit) {
            self.effects.push(Effect::Point(written.words));
            self.follow_up(None, Some(Wanted::Like(before)));
        }
    }

    pub(crate) fn topic_shown(&self) -> Option<String> {
        let partition = self.done.as_ref()?.roster.partition(self.partition);
        let (topic, _) = partition.rsplit_once('/')?;
        Some(topic.to_owned())
    }
}
