//! The playground as one HTML file: what goes into it, and what it opens with.

use super::State;
use crate::engine::{self, join};
use crate::msg::{Effect, Saved, Scenario};
use crate::text::snippet;
use highwater_scenario::link;
use highwater_scenario::secrets::mask;

/// The longest script of a saved page, in bytes.
const TEXT_MAX: usize = 200_000;

impl State {
    /// Opens a scenario as a link to it would. False if it is empty, or too long for a link.
    pub(super) fn open_scenario(&mut self, Scenario { text, view }: &Scenario) -> bool {
        let script = match text.is_empty() {
            true if view.is_empty() => return false,
            true => Ok(String::new()),
            false => link::encode_exact(text),
        };
        match &script {
            Ok(script) => self.load_fragment(&format!("{script}{view}")),
            Err(why) => self.say(why.message(self.lang), false),
        }
        script.is_ok()
    }

    /// What a link would hold, but with the text as it was written.
    fn scenario(&self) -> Scenario {
        let (text, view) = match (self.lessons.authors_text(), self.lesson_fragment()) {
            (Some(lesson), _) => (lesson.to_owned(), self.step_in_link()),
            (None, Some(lesson)) => (String::new(), lesson + &self.step_in_link()),
            _ if self.text.trim().is_empty() => return Scenario::default(),
            _ => {
                let named = self.given_name().map(|name| engine::named(&self.text, name));
                (
                    named.unwrap_or_else(|| self.text.to_string()),
                    self.fragment_to("", self.is_receiving()),
                )
            }
        };
        Scenario { text: mask(&text).into_owned(), view }
    }

    fn page_name(&self) -> String {
        let lesson = self.lessons.place.and_then(|(lesson, _)| self.lessons.all.get(lesson));
        let title = lesson.map_or_else(|| self.title_for_others(), |it| it.title.to_string());
        snippet::file_name(&title) + ".html"
    }

    pub(super) fn save_page(&mut self) {
        self.overlay = None;
        self.write_draft();
        let (x, scenario) = (self.texts(), self.scenario());
        if scenario.text.len() > TEXT_MAX {
            return self.say(x.page_too_long(&(TEXT_MAX / 1000).to_string()), false);
        }
        self.say(x.page_saving.to_owned(), false);
        // The download can take longer than a note stays.
        self.effects.retain(|effect| !matches!(effect, Effect::After(..)));
        self.effects.push(Effect::SavePage(scenario, self.page_name()));
    }

    pub(super) fn page_saved(&mut self, saved: &Saved) {
        let x = self.texts();
        let said = match saved {
            Saved::File => {
                let said = x.page_saved(&self.page_name());
                if self.has_secret() { join(&said, x.page_masked) } else { said }
            }
            Saved::Blocked(_) => x.page_blocked.to_owned(),
            Saved::Failed => x.page_failed.to_owned(),
        };
        self.say(said, false);
    }
}
