//! What is looked at, and how.

use super::State;
use super::keeping::Origin;
use crate::engine::Audience;
use crate::engine::{Flowing, Preset, preset_of};
use crate::filter::Listing;
use crate::i18n::{self, Lang};
use crate::msg::{Effect, Msg, Tab, Theme};
use crate::shared::Shared;
use crate::storage;
use crate::view::Appearance;
use highwater_chart::ClusterPicture;
use highwater_chart::Focus;
use highwater_protocol::PartitionId;
use std::rc::Rc;

impl State {
    pub(super) fn show_partition(&mut self, partition: PartitionId) {
        (self.partition, self.is_partition_chosen) = (partition, true);
        self.comparison.chosen = None;
        self.forget_steps();
        self.remember_soon();
    }

    pub(super) fn show_partition_named(&mut self, name: &str) {
        if let Some(partition) = self.find_partition(name) {
            self.show_partition(partition);
        }
    }

    /// Takes `orders/17`, Kafka's `orders-17`, `orders` for its first partition, and `17` in the
    /// topic shown. If there is none, a note says which there are.
    pub(super) fn find_partition(&mut self, name: &str) -> Option<PartitionId> {
        let (name, shown) = (name.trim(), self.topic_shown()?);
        let roster = &self.done.as_ref().filter(|_| !name.is_empty())?.roster;
        let (topic, number) = name.rsplit_once(['/', '-']).unwrap_or((name, ""));
        let spellings = [
            name.to_owned(),
            format!("{shown}/{name}"),
            format!("{name}/0"),
            format!("{topic}/{number}"),
        ];
        let found = spellings.iter().find_map(|it| roster.find_partition(it));
        if found.is_none() {
            let is_known = roster.find_partition(&format!("{topic}/0")).is_some();
            let start = format!("{}/", if is_known { topic } else { &shown });
            let all = roster.partitions_with(&start).map(|id| roster.partition(id));
            let last = all.filter(|it| it.starts_with(&start)).last()?;
            let words = self.texts().partition_unknown(name, &format!("{start}0"), last);
            self.say(words, false);
        }
        found
    }

    /// The reader chooses a language.
    pub(super) fn choose_language(&mut self, lang: Lang) {
        if !i18n::is_loaded(lang) {
            return self.effects.push(Effect::LoadTexts(lang, Msg::Lang(lang)));
        }
        self.speak(lang);
        self.effects.push(Effect::SaveChoice(storage::LANGUAGE.to_owned(), lang.tag().to_owned()));
    }

    /// A link asks for a language.
    pub(super) fn speak_as_linked(&mut self, lang: Lang) {
        match i18n::is_loaded(lang) {
            true => self.speak(lang),
            false => self.effects.push(Effect::LoadTexts(lang, Msg::LangOfLink(lang))),
        }
    }

    pub(super) fn miss_texts(&mut self, lang: Lang) {
        self.say(self.texts().no_texts(i18n::name(lang)), false);
        self.effects.push(self.dress());
    }

    pub(super) fn set_shortcuts(&mut self, on: bool) {
        self.shortcuts = on;
        let kept = if on { "" } else { "off" };
        self.effects.push(Effect::SaveChoice(storage::SHORTCUTS.to_owned(), kept.to_owned()));
        self.effects.push(self.dress());
    }

    pub(super) fn set_theme(&mut self, theme: Option<Theme>) {
        self.theme = theme;
        let name = theme.map_or("", Theme::word);
        self.effects.push(Effect::SaveChoice(storage::THEME.to_owned(), name.to_owned()));
        self.effects.push(self.dress());
    }

    /// Switches to another language. An example switches too, unless the reader has changed it.
    fn speak(&mut self, lang: Lang) {
        let before = std::mem::replace(&mut self.lang, lang);
        self.list_events();
        self.forget_steps();
        self.effects.extend([self.dress(), self.mark(), self.roles()]);
        if let Some(preset) = self.preset.filter(|preset| preset.script_in(before) == *self.text) {
            let text = preset.script_in(lang);
            if text != *self.text {
                self.bring(text, Origin::Example);
            }
        }
        self.translate_lessons();
        self.rename();
    }

    /// An unchanged example in the page's language; any other text as it is.
    pub(super) fn translated(&self, text: String) -> String {
        let is_it = |it: &&Preset| i18n::LANGS.iter().any(|lang| it.script_in(*lang) == text);
        preset_of(&text).filter(is_it).map_or(text, |preset| preset.script_in(self.lang))
    }

    pub(crate) fn appearance(&self) -> Appearance {
        let (embed, lang, theme, shortcuts) = (self.embed, self.lang, self.theme, self.shortcuts);
        Appearance { embed, lang, theme, shortcuts }
    }

    pub(super) fn dress(&self) -> Effect {
        Effect::Dress(self.appearance())
    }

    pub(super) fn show_tab(&mut self, tab: Tab) {
        if self.embed && !tab.is_in_frames() {
            return;
        }
        (self.tab, self.editing) = (tab, false);
        if tab.has_pane() {
            self.stop_watching();
        }
        if tab == Tab::Why {
            self.go_to_reason();
        }
    }

    /// Shows a tab that the reader has asked for elsewhere, and moves the focus there.
    pub(super) fn go_to_tab(&mut self, tab: Tab) {
        self.show_tab(tab);
        self.effects.push(Effect::Reveal("pane".to_owned()));
    }

    /// Looks through the facts anew.
    pub(super) fn list_events(&mut self) {
        let listing = self.done.as_ref().map(|done| {
            Listing::new(done.facts(), self.filter, &self.search, done.fact_writer(self.lang))
        });
        self.listing = Shared::new(listing.unwrap_or_default());
    }

    /// Whether the picture has all partitions; `None` if the run has no such overview.
    pub(crate) fn is_whole(&self) -> Option<bool> {
        ClusterPicture::has_overview(&self.done.as_ref()?.run).then_some(!self.is_partition_alone)
    }

    /// The partition shown, and whether the picture has all others too.
    pub(crate) fn pictured(&self) -> Focus {
        Focus { partition: self.partition, is_whole: self.is_whole() == Some(true) }
    }

    /// Whether the reader may change the script through the picture.
    pub(crate) fn has_controls(&self) -> bool {
        let only_watches =
            self.lessons.step().is_some_and(|it| it.goal.is_empty()) && !self.editing;
        !(self.is_guest || self.is_receiving() || self.lessons.is_guessing() || only_watches)
    }

    pub(crate) fn audience(&self) -> Audience {
        match self.has_controls() {
            _ if self.is_presenting() => Audience::Class,
            true => Audience::Editor,
            false => Audience::Viewer,
        }
    }

    pub(crate) fn flowing(&self) -> Option<Rc<Flowing>> {
        self.done.as_ref()?.flowing(self.pictured(), self.audience(), self.lang)
    }
}
