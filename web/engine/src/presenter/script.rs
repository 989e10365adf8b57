//! Information on the script itself, even if it can't run, and scripts that can be opened.

use super::examples::card;
use crate::AttrValue;
use crate::engine::{self, Preset, Script};
use crate::i18n::{self, Lang};
use crate::library::OwnScript;
use crate::state::State;
use crate::state::title_of;
use crate::view::{About, Example, Own, Problems, Release, Scripts, Start, View};
use highwater_scenario::presets::menu;
use highwater_scenario::title::earlier_example;
use highwater_scenario::{eras, generation};

/// How many lessons a search lists before the examples.
const LESSONS_MOST: usize = 3;

/// The Kafka release whose rules apply.
pub(crate) fn release(script: &Script, lang: Lang) -> View {
    let lines = script.lines_read();
    View::Release(Release {
        now: eras::release(lines),
        compared: eras::releases(lines),
        offered: generation::offered(),
        help: engine::explain(script, "kafka", lang),
    })
}

/// The example that a new reader sees, and some others.
pub(crate) fn start(lang: Lang) -> View {
    let first = engine::first_preset();
    // One for each of the next headings.
    let groups = engine::presets().chunk_by(|a, b| a.group == b.group);
    let others = groups.skip(1).take(3).map(|group| &group[0]);
    let others = others.map(|preset| (preset.id.into(), preset.title.get(lang).into())).collect();
    View::Start(Start { first: (first.id.into(), first.script().into()), others })
}

impl State {
    /// The problems of the script, and its size.
    pub(super) fn problems(&self) -> View {
        let (list, waiting) = self.sorted_problems();
        View::Problems(Problems {
            list,
            unlisted: self.script.unlisted_problems(),
            unfinished: waiting.iter().find(|it| it.error).map(|it| (it.line, it.column)),
            // Many programs cut longer links.
            link_length: self.link_length().filter(|length| *length > 2_000),
        })
    }

    /// The scripts with all of these words; those that match best first. Without any, the examples
    /// are under their headings.
    pub(super) fn scripts(&self, words: &str) -> View {
        let own = |script: &OwnScript| {
            let (title, gist) =
                (title_of(script, self.lang), engine::gist(&script.text, self.lang));
            // Scripts without a name are told apart by what happens in them.
            let alike = title == gist || script.name.is_empty() && !script.example.is_empty();
            let gist = match script.id.is_file() {
                true => script.name.clone(),
                false if alike => engine::plot(&script.text),
                false => gist,
            };
            Own { id: script.id, title, gist }
        };
        let matches = |script: &&OwnScript| {
            let has = |title: &str| engine::matches(words, &format!("{title}\n{}", script.text));
            has(&script.name) || has(&title_of(script, self.lang))
        };
        let together = !words.trim().is_empty();
        let all =
            if together && self.lessons.place.is_none() { &self.lessons.all[..] } else { &[] };
        let lessons = engine::find_lessons(words, all, self.lang).into_iter().take(LESSONS_MOST);
        let deleted = self.deleted.as_ref().filter(|(_, script)| matches(&script));
        let found_before =
            |place| self.library.scripts().iter().take(place).filter(matches).count();
        View::Scripts(Scripts {
            words: words.to_owned(),
            own: self.library.scripts().iter().filter(matches).map(own).collect(),
            deleted: deleted.map(|(place, script)| (found_before(*place), own(script))),
            lessons: lessons.map(|number| (number, all[number].title.clone().into())).collect(),
            examples: self.examples(words),
            original: self.preset.filter(|_| self.edited && !together).map(|it| it.id.into()),
        })
    }

    /// On the menu's button, the first example's title would read as a command.
    pub(super) fn menu_name(&self) -> AttrValue {
        let is_first = self.name == engine::first_preset().title.get(self.lang);
        match is_first && !self.edited && !self.embed {
            true => i18n::texts(self.lang).presets.into(),
            false => self.name.clone().into(),
        }
    }

    fn examples(&self, words: &str) -> Vec<(AttrValue, Vec<Example>)> {
        let (headings, found) = (highwater_words::group(self.lang), i18n::texts(self.lang).presets);
        let all: Vec<(&'static str, &'static Preset)> = match words.trim() {
            "" => menu::listed().map(|(group, preset)| (headings.get(group), preset)).collect(),
            _ => engine::find_presets(words).into_iter().map(|preset| (found, preset)).collect(),
        };
        let card = |&(_, preset): &_| card(preset, self.preset == Some(preset), self.lang);
        let groups = all.chunk_by(|a, b| a.0 == b.0);
        groups.map(|group| (group[0].0.into(), group.iter().map(card).collect())).collect()
    }

    /// What the example shows that the script is, or began as. The first one needs no words.
    pub(super) fn about(&self) -> View {
        let is_unchanged = !self.edited || earlier_example(&self.text).is_some();
        let is_shown = is_unchanged && self.lessons.place.is_none();
        let preset = self.preset.filter(|preset| is_shown && *preset != engine::first_preset());
        preset.map_or(View::Nothing, |preset| {
            let sources =
                engine::pages(preset).map(|(name, url)| (name.into(), url.into())).collect();
            let named = |other: &Preset| (other.id.into(), other.title.get(self.lang).into());
            let related = menu::related(preset).map(named).collect();
            View::About(About { summary: preset.summary.get(self.lang).into(), sources, related })
        })
    }
}
