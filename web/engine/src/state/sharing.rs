//! Links to what is shown, and what a reload finds again.

use super::address::{Reach, reach};
use super::hardening::SAFER;
use super::{Arrival, State};
use crate::engine::{self, CutShort, join};
use crate::msg::{Effect, Overlay, Share, Tab};
use crate::text::{instant, snippet};
use crate::view::{Fate, Filter, Zoom};
use highwater_scenario::link::{self, EDITOR, LinkError, SHARED, Selection, View};
use highwater_scenario::{presets, title};
use highwater_series::GraphKind;

/// What links call the tail of the logs, and the story behind a reason.
const TAIL: &str = "tail";
const STORY: &str = "story";
/// The picture of all partitions.
const WHOLE: &str = "cluster";
/// In links, these precede the chosen kind of events, and the chosen fate of records.
const FILTER: &str = "events-";
const FATE: &str = "records-";

/// The query and the height of a frame, as in `docs/embedding.md`.
type Frame = (&'static str, u32);
const SCRIPT_FRAME: Frame = ("?embed", 720);
/// It has all of the page but its menus. In a narrow column, the cluster stands below the text.
const LESSON_FRAME: Frame = ("?bare", 1_100);

/// A link to a script, with its passwords masked.
fn encode(text: &str) -> Result<String, LinkError> {
    link::encode(text, &View::default())
}

impl State {
    /// The fragment that leads to the script and the instant shown, by the link last made.
    pub(crate) fn fragment(&self) -> String {
        if let Some(table) = self.sweep_link() {
            return table.to_owned();
        }
        self.link
            .as_ref()
            .map_or_else(String::new, |(_, script)| self.fragment_to(script, self.is_receiving()))
    }

    /// The same for others, who get the name that the reader gave the script too.
    pub(super) fn fragment_for_others(&self, is_told: bool) -> String {
        let named = self.given_name().map(|name| engine::named(&self.text, name));
        let link = encode(named.as_deref().unwrap_or(&self.text));
        link.map_or_else(|_| self.fragment(), |script| self.fragment_to(&script, is_told))
    }

    /// A link to a script, and to the instant shown in it. `is_told` opens the receiver's screen.
    pub(super) fn fragment_to(&self, script: &str, is_told: bool) -> String {
        // Until its run is done, the page shows another script's, or nothing.
        let Arrival { time, partition, why, window, .. } =
            self.arrival.clone().unwrap_or_else(|| self.shown());
        let selection = partition.and_then(|name| {
            let (topic, number) = name.rsplit_once('/')?;
            let (topic, partition) = (topic.to_owned(), number.parse().ok()?);
            Some(Selection { topic, partition, broker: None })
        });
        let charts = self.view_names().into_iter().chain(self.screen_names(is_told));
        let view = View { time, selection, why, charts: charts.collect(), ..View::default() };
        let window = window.map(|it| it.to_string()).unwrap_or_default();
        let present = if self.is_presenting() { link::PRESENT } else { "" };
        format!("{script}{view}{window}{}{present}", self.before.link)
    }

    /// Which screen a link opens, if its script doesn't tell. That of a failure has a title, which
    /// would open the receiver's screen.
    fn screen_names(&self, is_told: bool) -> Vec<String> {
        match is_told {
            true => vec![SHARED.to_owned()],
            false if self.is_on_way_to_safety() => vec![EDITOR.to_owned(), SAFER.to_owned()],
            false => Vec::new(),
        }
    }

    fn shown(&self) -> Arrival {
        let Some(done) = &self.done else { return Arrival::default() };
        let is_usual = self.partition.0 == 0
            && self.partition == done.written
            && self.is_whole() != Some(false);
        let partition = (!is_usual).then(|| done.roster.partition(self.partition).to_owned());
        let asked = self.asked().filter(|_| matches!(self.tab, Tab::Why | Tab::Events));
        let why = asked.and_then(|asked| done.place_asked(self.time, self.partition, asked));
        let window = self.window;
        Arrival { partition, is_linked: true, why, window, ..Arrival::at(Some(self.time)) }
    }

    /// The open tab and the reader's choices in it, as a link names them.
    pub(super) fn view_names(&self) -> Vec<String> {
        let choice = match self.tab {
            Tab::Why if self.story => Some(STORY.to_owned()),
            Tab::Logs if self.zoom == Zoom::Tail => Some(TAIL.to_owned()),
            Tab::Events if self.filter != Filter::default() => {
                Some([FILTER, self.filter.word()].concat())
            }
            Tab::Records if self.records.fate != Fate::default() => {
                Some([FATE, self.records.fate.word()].concat())
            }
            _ => None,
        };
        let tab = (self.tab != Tab::Charts).then(|| self.tab.word().to_owned());
        let whole = (self.is_whole() == Some(true)).then(|| WHOLE.to_owned());
        let graphs = self.chosen_graphs.as_deref().map(GraphKind::in_link).unwrap_or_default();
        tab.into_iter().chain(choice).chain(whole).chain(graphs).collect()
    }

    /// Opens what a link names. One that names a reason and no tab opens the reason.
    pub(super) fn open_views(&mut self, view: &View) {
        let names = || view.charts.iter().map(String::as_str);
        let after = |prefix| names().find_map(|name| name.strip_prefix(prefix));
        let tab = names().find_map(Tab::from_word).or(view.why.map(|_| Tab::Why));
        let tab = tab.or_else(|| view.time.is_none().then(|| self.first_tab()));
        self.tab = tab.filter(|tab| !self.embed || tab.is_in_frames()).unwrap_or_default();
        self.editing = false;
        self.is_partition_alone = view.selection.is_some() && !names().any(|name| name == WHOLE);
        self.comparison.is_wanted = self.tab == Tab::Compare;
        self.chosen_graphs = GraphKind::linked(&view.charts);
        self.story = names().any(|name| name == STORY);
        self.zoom = if names().any(|name| name == TAIL) { Zoom::Tail } else { Zoom::Whole };
        self.filter = after(FILTER).and_then(Filter::from_word).unwrap_or_default();
        self.list_records(after(FATE).and_then(Fate::from_word).unwrap_or_default());
    }

    /// The tab for a script that comes without an instant to show.
    pub(super) fn first_tab(&self) -> Tab {
        if self.is_small { Tab::Flow } else { Tab::Charts }
    }

    /// Makes the link to the script anew, if the script has changed.
    ///
    /// # Errors
    /// Why there is none, as a sentence.
    pub(super) fn refresh_link(&mut self) -> Result<(), String> {
        if self.link.as_ref().is_some_and(|(text, _)| *text == self.text) {
            return Ok(());
        }
        let made = encode(&self.text);
        self.link = made.as_ref().ok().map(|link| (self.text.clone(), link.clone()));
        made.map(drop).map_err(|why| why.message(self.lang))
    }

    /// Length of the link to the script, in characters; `None` while it is not made yet.
    pub(crate) fn link_length(&self) -> Option<usize> {
        let (text, link) = self.link.as_ref()?;
        (*text == self.text).then_some(link.len())
    }

    /// What the menu says about the link and the pictures: how they differ from what is shown.
    pub(crate) fn caveats(&self) -> String {
        let (x, done) = (self.texts(), self.done.as_ref().filter(|_| !self.has_errors()));
        let is_lesson = self.lessons.place.is_some();
        let all = [
            (x.share_lesson, is_lesson),
            (x.share_errors, self.has_errors() && !is_lesson),
            (x.share_stopped, done.is_some_and(|it| it.cut_short == Some(CutShort::Reader))),
            (x.share_view, done.is_some() && self.tab.has_pane()),
        ];
        let true_now = all.into_iter().filter(|it| it.1).map(|it| it.0.to_owned());
        true_now.reduce(|all, next| join(&all, &next)).unwrap_or_else(|| x.share_both.to_owned())
    }

    pub(super) fn has_errors(&self) -> bool {
        !self.script.runs() && !self.script.is_blank()
    }

    /// Hands out what is shown in the form that the reader asked for.
    pub(super) fn share(&mut self, form: Share) {
        self.overlay = None;
        self.write_draft();
        let drawn = form.is_file() || form == Share::Markdown;
        if drawn && !self.is_ready_to_draw(form) {
            return;
        }
        if !form.is_file() {
            let lesson = self.lesson_fragment().filter(|_| form != Share::Markdown);
            if let (None, Err(why)) = (&lesson, self.refresh_link()) {
                return self.say(why, false);
            }
            let (frame, fragment) = match &lesson {
                Some(lesson) => (LESSON_FRAME, format!("{lesson}{}", self.step_in_link())),
                None if self.sweep_link().is_some() => (SCRIPT_FRAME, self.fragment()),
                None if matches!(form, Share::Html | Share::Mdx) => {
                    (SCRIPT_FRAME, self.frame_fragment())
                }
                None => (SCRIPT_FRAME, self.fragment_for_others(true)),
            };
            let text = self.shared_text(form, frame, &fragment);
            if !self.embed {
                let own = lesson.and(self.lesson_address()).unwrap_or_else(|| self.fragment());
                self.effects.push(Effect::SetFragment(own));
            }
            self.copying = Some((form, text.clone()));
            self.effects.push(Effect::Copy(text));
        }
        match form {
            Share::Gif => self.overlay = Some(Overlay::Gif(self.picture_name(form))),
            _ if drawn => self.effects.push(Effect::SavePicture(form, self.picture_name(form))),
            _ => {}
        }
    }

    /// A frame shows the cluster at a given instant only if its link names that view.
    fn frame_fragment(&mut self) -> String {
        let tab = self.tab;
        if tab == Tab::Charts || !tab.is_in_frames() {
            self.tab = Tab::Flow;
        }
        let fragment = self.fragment_for_others(true);
        self.tab = tab;
        fragment
    }

    /// The address of the example's own page, if its preview has the result that is shown. The
    /// first example's page has a crash that its script lacks.
    fn example_page(&self) -> Option<String> {
        let is_plain = self.given_name().is_none()
            && self.before.link.is_empty()
            && self.sweep_link().is_none()
            && self.lessons.place.is_none();
        let example = engine::preset_of(&self.text).filter(|_| self.has_pages && is_plain)?;
        if example == engine::first_preset() || !title::is_example_as_published(&self.text) {
            return None;
        }
        let folder = &self.address[..=self.address.rfind('/')?];
        Some(format!("{folder}{}.html", presets::site_path("examples", example.id, self.lang)))
    }

    /// The title for a reader who hasn't seen the script.
    pub(crate) fn title_for_others(&self) -> String {
        match self.given_name() {
            Some(name) => name.to_owned(),
            None if self.lessons.place.is_some() => self.name.clone(),
            None => title::for_others(&self.text, self.lang),
        }
    }

    fn shared_text(&self, form: Share, (query, height): Frame, fragment: &str) -> String {
        let link =
            format!("{}{fragment}", self.example_page().unwrap_or_else(|| self.address.clone()));
        // A frame stands in its author's page, and looks as the author saw it.
        let frame = format!("{}{query}&{}{fragment}", self.address, self.appearance().query());
        let title = || self.texts().frame_title(&self.title_for_others());
        match form {
            Share::Html | Share::Mdx => {
                snippet::frame(&frame, &title(), height, form == Share::Mdx)
            }
            Share::Markdown => {
                let words = format!("{}. {}", self.title_for_others(), self.sentence());
                snippet::markdown(&self.picture_name(form), &words, &link)
            }
            _ => link,
        }
    }

    /// Says what was copied; where that did not work, shows it to be copied by hand.
    pub(super) fn copied(&mut self, worked: bool) {
        let Some((form, text)) = self.copying.take() else { return };
        let (x, table) = (self.texts(), highwater_words::sweep(self.lang));
        let reach = reach(&self.address);
        if !worked {
            self.overlay = Some(Overlay::Copy(form, text));
            if reach == Reach::File {
                self.say(x.link_in_file.to_owned(), false);
            }
            return;
        }
        let said = match form {
            Share::Markdown => x.markdown_copied(&self.picture_name(form)),
            Share::Link if self.sweep_link().is_some() => table.link_copied.to_owned(),
            _ if self.sweep_link().is_some() => table.copied.to_owned(),
            _ if self.lessons.place.is_some() => join(x.lesson_copied, x.share_lesson),
            _ if self.has_errors() => join(x.lesson_copied, x.share_errors),
            Share::Html | Share::Mdx => x.embed_copied(&instant(self.time)),
            _ => x.link_copied(&instant(self.time)),
        };
        let said = match reach {
            Reach::Public => said,
            Reach::Local if self.lessons.place.is_some() => join(&said, x.lesson_local),
            Reach::Local => join(&said, x.link_local),
            Reach::File => join(&said, x.link_in_file),
        };
        let said = if self.has_secret() { join(&said, x.secret_masked) } else { said };
        self.say(said, false);
    }

    /// Keeps what the reader wrote, and writes the address.
    pub(super) fn remember(&mut self) {
        self.remembering = false;
        self.keep();
        // The address would lack what the reader is writing in "Share".
        if self.embed || self.is_drafting() || self.is_improvising() {
            return;
        }
        self.tell_of_secret();
        if let Some(lesson) = self.lesson_address() {
            return self.effects.push(Effect::SetFragment(lesson));
        }
        // The address may be the only copy of the lesson that is about to open.
        if self.lessons.unparsed.is_some() {
            return;
        }
        let linked = !self.script.is_blank() && self.refresh_link().is_ok();
        self.effects.push(Effect::SetFragment(match &self.link {
            _ if self.sweep_link().is_some() => self.fragment(),
            // The address can't follow the clock. Without an instant, a reload plays again.
            Some((_, script))
                if linked
                    && self.playing.is_some()
                    && self.watching.until.is_some()
                    && !self.is_presenting() =>
            {
                let view = View { charts: self.screen_names(false), ..View::default() };
                format!("{script}{view}{}", self.before.link)
            }
            _ if linked => self.fragment(),
            _ => "#".to_owned(),
        }));
    }
}
