//! The pictures that leave the page: the card, its GIF, the slide and the animation.

use super::address::{Reach, reach};
use super::{State, Work};
use crate::engine::{PictureTheme, join};
use crate::msg::{Overlay, Saved, Share, Theme};
use crate::text::snippet;
use highwater_chart::{Card, CardTexts, Extras, SLIDE_WIDTH, Viewpoint};
use highwater_protocol::Time;
use highwater_scenario::link::picture::svg_with;

impl State {
    /// Whether the page shows what the script says, with its reason. Otherwise the picture is made
    /// later, or the reader is told why there is none.
    pub(super) fn is_ready_to_draw(&mut self, form: Share) -> bool {
        let is_needed =
            |it: &Work| matches!(it, Work::Compile | Work::Run | Work::Examine | Work::FindCauses);
        if self.done.is_some() && self.due.iter().any(is_needed) {
            self.soon(Work::Draw(form));
            return false;
        }
        let is_ready = self.done.is_some() && self.script.runs() && self.job.is_none();
        if !is_ready || self.lessons.is_guessing() {
            self.say(self.texts().nothing_to_draw.to_owned(), false);
            return false;
        }
        true
    }

    pub(super) fn sentence(&self) -> String {
        let done = self.done.as_ref();
        done.map_or_else(String::new, |done| done.assessment.first_line(self.lang))
    }

    /// The stretch of time that the reader has zoomed to.
    fn zoom_window(&self) -> Option<(Time, Time)> {
        self.zoomed().map(|_| self.window())
    }

    /// Calls `draw` with the card of what is shown, with the charts of this window.
    fn with_card<T>(
        &self,
        theme: Option<Theme>,
        window: Option<(Time, Time)>,
        draw: impl FnOnce(&Card) -> Option<T>,
    ) -> Option<T> {
        let done = self.done.as_ref()?;
        let language = self.lang;
        let earlier = self.before.contrasted.as_deref();
        let is_public = reach(&self.address) == Reach::Public;
        let usual = CardTexts::new(done.diagnosed()?, self.partition, language);
        let texts = CardTexts {
            title: self.title_for_others(),
            reason: usual.reason.filter(|_| !self.is_learning()),
            compared: earlier.map(|earlier| earlier.contrast.in_one_line(language)),
            address: if is_public { self.address.clone() } else { String::new() },
            notes: self.notes_of(done),
            ..usual
        };
        let theme = match theme {
            None => PictureTheme::Auto,
            Some(Theme::Light) => PictureTheme::Light,
            Some(Theme::Dark) => PictureTheme::Dark,
        };
        let viewpoint = Viewpoint { focus: self.pictured(), window, theme, language };
        done.with_extras(earlier, language, |extras| {
            let extras = Extras { graphs: &self.graphs(), ..extras };
            draw(&Card { charts: done.all_charts(), texts, viewpoint, extras })
        })
    }

    /// The picture of a form as an SVG document, which carries its script.
    pub(crate) fn picture(&self, form: Share, theme: Option<Theme>) -> Option<String> {
        let svg = self.with_card(theme, self.zoom_window(), |card| match form {
            Share::Slide | Share::SlidePng => Some(card.slide(SLIDE_WIDTH)),
            Share::Animation => card.animation(SLIDE_WIDTH),
            _ => Some(card.poster().still(self.time)),
        })?;
        Some(svg_with(&svg, &self.fragment_for_others(false)))
    }

    /// The frames of the GIF, each with its milliseconds.
    pub(crate) fn film(&self, theme: Theme) -> Option<Vec<(String, u32)>> {
        let done = self.done.as_ref()?;
        let steps = if self.is_learning() { Vec::new() } else { done.steps(self.lang) };
        // A zoom must not leave a note out.
        let has_all = |(from, to): &(Time, Time)| {
            done.notes().iter().all(|it| (from..=to).contains(&&it.time))
        };
        let window = self.zoom_window().filter(has_all);
        let frames = self
            .with_card(Some(theme), window, |card| Some(card.poster().film(self.time, &steps)))?;
        Some(frames.into_iter().map(|it| (it.svg, (it.stays.0 / 1_000) as u32)).collect())
    }

    pub(crate) fn picture_name(&self, form: Share) -> String {
        let ending = match form {
            Share::Slide => "-slide.svg",
            Share::SlidePng => "-slide.png",
            Share::Animation => "-animation.svg",
            Share::Png | Share::Picture => ".png",
            Share::Gif => ".gif",
            _ => ".svg",
        };
        snippet::file_name(&self.title_for_others()) + ending
    }

    pub(super) fn saved(&mut self, form: Share, saved: Saved) {
        self.overlay.take_if(|open| form == Share::Gif && matches!(open, Overlay::Gif(_)));
        let x = self.texts();
        let said = match (form, saved) {
            // The note on the text that was copied names the picture too.
            (Share::Markdown, _) => return,
            (_, Saved::Blocked(picture)) => return self.overlay = Some(Overlay::Picture(picture)),
            (_, Saved::Failed) => x.picture_failed.to_owned(),
            (Share::Picture, Saved::File) => x.picture_copied.to_owned(),
            (_, Saved::File) => x.picture_saved(&self.picture_name(form)),
        };
        let is_masked = self.has_secret() && !matches!(form, Share::Picture | Share::Gif);
        self.say(if is_masked { join(&said, x.page_masked) } else { said }, false);
    }
}
