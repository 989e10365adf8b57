//! Lessons: where the reader is, what they have guessed, and what they have finished.

mod link;

use super::keeping::Origin;
use super::secrets::Wholes;
use super::{Arrival, State};
use crate::AttrValue;
use crate::engine::{self, Bet, Lesson, Step};
use crate::library::ScriptId;
use crate::msg::{Effect, Learn, Markdown, Tab};
use crate::storage;
use crate::view::Goal;
use highwater_protocol::Time;
use highwater_protocol::sorted::SortedSet;
use link::Linked;

/// What [`Lessons::save`] writes before each of the reader's scripts.
const DRAFT: char = '\u{c}';

struct AuthorsLesson {
    text: String,
    markdown: Markdown,
    /// The script of the library that has the lesson, if that is a file.
    file: Option<ScriptId>,
}

#[derive(Default)]
pub struct Lessons {
    /// Every lesson in the reader's language; empty until their file is loaded. An author's lesson
    /// is alone.
    pub all: Vec<Lesson>,
    own: Option<AuthorsLesson>,
    /// An author's lesson that opens once it is parsed, and where it comes from.
    pub(super) unparsed: Option<(String, Origin)>,
    /// The lesson to open when the file is loaded; `None` within for the next unfinished one.
    wanted: Option<Option<usize>>,
    /// What its address says beside that.
    wanted_step: Option<Linked>,
    /// The script that a link brought for this step. It doesn't count as the reader's work.
    linked_answer: Option<String>,
    /// The lesson and the step that the reader is in.
    pub place: Option<(usize, usize)>,
    pub bets: Vec<Bet>,
    /// For each question, the reader's answer.
    pub guesses: Vec<Option<usize>>,
    /// How many hints the reader has asked for.
    pub hints: usize,
    /// Whether the reader has asked for the solution.
    is_solved: bool,
    /// The finished steps, by [`Lessons::key`].
    finished: SortedSet<(usize, usize)>,
    /// The script of each step that the reader has changed, by the same key.
    drafts: Vec<((usize, usize), AttrValue)>,
    wholes: Wholes<(usize, usize)>,
    /// What the page showed before the lessons.
    before: Option<(AttrValue, Origin, Time)>,
    /// Grows with each change, so that the page knows when to draw anew.
    pub version: u32,
}

impl Lessons {
    /// Takes up what [`Lessons::save`] wrote. Steps that are no more are left out later.
    pub(crate) fn new(progress: &str) -> Lessons {
        let step = |text: &str| {
            let (lesson, step) = text.split_once('.')?;
            Some((lesson.parse().ok()?, step.parse().ok()?))
        };
        let draft = |text: &str| {
            let (place, script) = text.split_once(' ')?;
            Some((step(place)?, script.to_owned().into()))
        };
        let mut parts = progress.split(DRAFT);
        let mut finished = SortedSet::new();
        finished.extend(parts.next().unwrap_or_default().split(' ').filter_map(step));
        Lessons { finished, drafts: parts.filter_map(draft).collect(), ..Lessons::default() }
    }

    /// Has the browser keep the finished steps, as `0.0 0.1 3.0`, and then the reader's scripts.
    fn save(&self) -> Effect {
        let steps = self.finished.iter().map(|(lesson, step)| format!("{lesson}.{step}"));
        let mut progress = steps.collect::<Vec<_>>().join(" ");
        for ((lesson, step), script) in &self.drafts {
            progress += &format!("{DRAFT}{lesson}.{step} {script}");
        }
        Effect::SaveChoice(storage::LESSONS.to_owned(), progress)
    }

    pub(crate) fn step(&self) -> Option<&Step> {
        let (lesson, step) = self.place?;
        self.all.get(lesson)?.steps.get(step)
    }

    pub fn is_finished(&self, place: (usize, usize)) -> bool {
        self.finished.contains(&self.key(place))
    }

    /// What a step's progress is stored under. An author's lesson has no number.
    fn key(&self, (lesson, number): (usize, usize)) -> (usize, usize) {
        let own = self.own.as_ref().and_then(|_| self.all.get(lesson)?.steps.get(number));
        (own.map_or(lesson, |step| step.fingerprint() as usize), number)
    }

    pub(super) fn draft_key(&self) -> Option<(usize, usize)> {
        Some(self.key(self.place?))
    }

    /// The script that the present step starts from.
    fn start(&self) -> Option<String> {
        Some(self.step()?.script.without_questions())
    }

    fn solution(&self) -> Option<String> {
        Some(self.step()?.solution.without_questions())
    }

    /// The reader's own script for the present step, or else the one that it starts from.
    fn own_script(&self) -> Option<String> {
        let draft = self.drafts.iter().find(|(of, _)| Some(*of) == self.draft_key());
        draft.map(|(key, script)| self.wholes.whole(key, script)).or_else(|| self.start())
    }

    pub(super) fn authors_text(&self) -> Option<&str> {
        self.own.as_ref().map(|own| own.text.as_str())
    }

    /// The file that an author's lesson comes from.
    pub(crate) fn file(&self) -> Option<ScriptId> {
        self.own.as_ref().and_then(|own| own.file)
    }

    /// Ends an author's lesson, if there is one.
    pub(crate) fn forget_own(&mut self) {
        if self.own.take().is_some() {
            self.place = None;
            self.all.clear();
        }
    }

    /// The first step of a lesson that isn't finished.
    pub(crate) fn unfinished(&self, lesson: usize) -> Option<usize> {
        (0..self.all[lesson].steps.len()).find(|step| !self.is_finished((lesson, *step)))
    }

    /// Whether the reader still has to guess, and must not see the run.
    pub(crate) fn is_guessing(&self) -> bool {
        self.place.is_some() && self.guesses.iter().any(Option::is_none)
    }

    /// The step after the present one, of this lesson or the next.
    pub(crate) fn next(&self) -> Option<(usize, usize)> {
        let (lesson, step) = self.place?;
        match step + 1 < self.all[lesson].steps.len() {
            true => Some((lesson, step + 1)),
            false => (lesson + 1 < self.all.len()).then_some((lesson + 1, 0)),
        }
    }
}

impl State {
    pub(super) fn take_lesson(&mut self, msg: Learn) {
        self.lessons.version += 1;
        let replaces = matches!(msg, Learn::Reset | Learn::Solve) && self.has_own_answer();
        match msg {
            Learn::Open(lesson) => {
                // The browser leads back to what is shown now.
                self.remember();
                self.effects.push(Effect::NextEntry);
                self.lessons.wanted_step = None;
                self.open_lesson(lesson);
            }
            Learn::Loaded(all) => self.take_lessons(&all),
            Learn::Parsed(text, markdown) => return self.take_parsed(&text, markdown),
            Learn::NotLoaded => {
                // Nobody waits for them while the menu of scripts is open.
                if self.lessons.wanted.take().is_some() || self.lessons.place.is_some() {
                    self.say(self.texts().lessons_missing.to_owned(), false);
                }
            }
            Learn::Guess(bet, choice) => self.guess(bet, choice),
            Learn::Hint => self.lessons.hints += 1,
            Learn::Reset => {
                if let Some(place) = self.lessons.place {
                    self.keep_draft(None);
                    self.go_to_lesson(place);
                }
            }
            Learn::Solve => {
                self.lessons.is_solved = true;
                self.set_lesson_script(self.lessons.solution());
            }
            Learn::Next => {
                if let Some(place) = self.lessons.next() {
                    if place.1 == 0 {
                        self.effects.push(Effect::NextEntry);
                    }
                    self.go_to_lesson(place);
                }
            }
            Learn::Close => self.return_from_lessons(),
            Learn::Stored(progress) => {
                let Lessons { finished, drafts, .. } = Lessons::new(&progress);
                self.lessons.finished.extend(finished);
                self.lessons.drafts = drafts;
            }
        }
        if replaces {
            self.changed = self.text.clone();
            self.say(self.texts().lesson_replaced.to_owned(), true);
        }
        self.remember();
    }

    /// Whether the script is neither the start nor the solution of the step.
    pub(super) fn has_own_answer(&self) -> bool {
        let given = [self.lessons.start(), self.lessons.solution()];
        given.iter().all(|script| script.as_deref().is_some_and(|it| *it != *self.text))
    }

    /// Loads the lessons, unless they are there.
    pub(super) fn load_lessons(&mut self) {
        if self.lessons.all.is_empty() {
            self.effects.push(Effect::LoadLessons(self.lang));
        }
    }

    /// Opens a lesson where the reader left it.
    fn open_lesson(&mut self, lesson: Option<usize>) {
        self.overlay = None;
        let lessons = &mut self.lessons;
        lessons.forget_own();
        lessons.unparsed = None;
        if lessons.all.is_empty() {
            lessons.wanted = Some(lesson);
            return self.load_lessons();
        }
        let count = lessons.all.len();
        let first = || (0..count).find(|lesson| lessons.unfinished(*lesson).is_some());
        let lesson = lesson.or_else(first).unwrap_or(0).min(count - 1);
        self.go_to_wanted_step(lesson, None);
    }

    /// Has an author's lesson parsed. The engine lacks the parser, to load sooner.
    pub(super) fn parse_authors_lesson(&mut self, text: String, origin: Origin) {
        if self.text.is_empty() {
            self.load_preset(engine::first_preset().id);
        }
        self.lessons.wanted = None;
        self.effects.push(Effect::ParseLesson(text.clone()));
        self.lessons.unparsed = Some((text, origin));
    }

    /// Opens the parsed lesson, unless the reader has turned to something else meanwhile.
    fn take_parsed(&mut self, text: &str, markdown: Option<Markdown>) {
        let unparsed = self.lessons.unparsed.clone().filter(|(wanted, _)| wanted == text);
        match (unparsed, markdown) {
            (Some((text, origin)), Some(markdown)) => {
                self.lessons.unparsed = None;
                self.open_authors_lesson(text, markdown, origin);
            }
            // The lesson stays unparsed, so that the page keeps its address for a reload.
            (Some(_), None) => {
                self.overlay = None;
                self.say(self.texts().lessons_missing.to_owned(), false);
            }
            (None, _) => {}
        }
    }

    /// Opens an author's lesson, or shows what has become of it since.
    fn open_authors_lesson(&mut self, text: String, markdown: Markdown, origin: Origin) {
        let file = match origin {
            Origin::Own(id) if id.is_file() => Some(id),
            _ => None,
        };
        let lessons = &mut self.lessons;
        let goes_on = file.is_some() && file == lessons.file();
        let step = lessons.place.filter(|_| goes_on).map(|(_, step)| step);
        lessons.all = vec![engine::authors_lesson(&markdown, self.lang)];
        lessons.own = Some(AuthorsLesson { text, markdown, file });
        self.overlay = None;
        self.go_to_wanted_step(0, step);
        self.remember_soon();
    }

    /// The lessons have come, perhaps in another language than before.
    fn take_lessons(&mut self, all: &[Markdown]) {
        if self.lessons.own.is_some() {
            return;
        }
        self.lessons.all = engine::lessons(all);
        self.ask_again();
        self.rename();
        if let Some(lesson) = self.lessons.wanted.take().filter(|_| !self.lessons.all.is_empty()) {
            self.open_lesson(lesson);
        }
    }

    /// The reader has chosen another language.
    pub(super) fn translate_lessons(&mut self) {
        if let Some(own) = &self.lessons.own {
            self.lessons.all = vec![engine::authors_lesson(&own.markdown, self.lang)];
            return self.ask_again();
        }
        match self.lessons.place {
            Some(_) => self.effects.push(Effect::LoadLessons(self.lang)),
            None => self.lessons.all.clear(),
        }
    }

    /// Puts the questions of the step into the reader's language.
    fn ask_again(&mut self) {
        let step = self.lessons.step();
        self.lessons.bets = step.map_or_else(Vec::new, |step| engine::bets(step, self.lang));
        self.lessons.version += 1;
    }

    /// Whether the reader is in a lesson that isn't finished: nothing may give its answers away.
    pub(crate) fn is_learning(&self) -> bool {
        let lessons = &self.lessons;
        lessons.place.is_some_and(|(lesson, _)| lessons.unfinished(lesson).is_some())
    }

    /// Whether the script is another one than the questions are about.
    pub(crate) fn asks_about_other(&self) -> bool {
        !self.lessons.bets.is_empty() && self.lessons.start().is_some_and(|it| it != *self.text)
    }

    /// Shows what was there before the lessons; after a reload, the reader's last script.
    fn return_from_lessons(&mut self) {
        let last = self.library.scripts().first().map(|script| script.id);
        let before = self.lessons.before.take();
        let time = before.as_ref().map(|(.., time)| *time);
        self.tab = self.first_tab();
        match (before, last) {
            (Some((_, Origin::Own(id), _)), _) | (None, Some(id)) => self.open_own(id),
            (Some((text, origin, _)), _) => match engine::preset_of(&text) {
                Some(preset) => self.load_preset(preset.id),
                None => self.bring(text.to_string(), origin),
            },
            (None, None) => self.load_preset(engine::first_preset().id),
        }
        if let Some(time) = time {
            self.arrival = Some(Arrival::at(Some(time)));
        }
    }

    fn go_to_lesson(&mut self, place: (usize, usize)) {
        if self.lessons.place.replace(place).is_none() && self.keeping.origin != Origin::Lesson {
            self.keep();
            self.lessons.before = Some((self.text.clone(), self.keeping.origin, self.time));
        }
        let Some(step) = self.lessons.step() else { return };
        let (bets, has_goal) = (engine::bets(step, self.lang), !step.goal.is_empty());
        if bets.is_empty() && !has_goal && !step.script.is_empty() {
            self.finish_step();
        }
        self.lessons.guesses = vec![None; bets.len()];
        self.lessons.bets = bets;
        (self.lessons.hints, self.lessons.is_solved) = (0, false);
        self.lessons.linked_answer = None;
        (self.tab, self.editing) = (Tab::Flow, has_goal);
        self.set_lesson_script(self.lessons.own_script());
        // Before the reader has guessed, the clock goes no further than its horizon.
        let guesses = self.lessons.is_guessing();
        self.arrival = Some(Arrival::at(guesses.then_some(Time::NEVER)));
    }

    /// Keeps what the reader has made of the script of this step. `None` is the script as it was.
    pub(super) fn keep_draft(&mut self, script: Option<AttrValue>) {
        let lessons = &mut self.lessons;
        let Some(place) = lessons.draft_key() else { return };
        let start = lessons.start().unwrap_or_default();
        lessons.drafts.retain(|(of, _)| *of != place);
        let draft = script.filter(|it| **it != *start);
        lessons.drafts.extend(draft.map(|it| (place, lessons.wholes.masked(place, &it))));
        self.effects.push(lessons.save());
    }

    fn set_lesson_script(&mut self, text: Option<String>) {
        if let Some(text) = text {
            self.bad_link = None;
            self.bring(text, Origin::Lesson);
        }
    }

    /// The first answer counts. After the last one, the page goes to where the run answers.
    fn guess(&mut self, bet: usize, choice: usize) {
        if let Some(guess) = self.lessons.guesses.get_mut(bet) {
            guess.get_or_insert(choice);
        }
        if let Some(time) = self.answered() {
            self.seek(time);
            self.watch(None, time);
        }
    }

    /// Once all questions have answers: the instant at which the run answers the last one. That
    /// finishes a step without a goal.
    fn answered(&mut self) -> Option<Time> {
        let bet = self.lessons.bets.last().filter(|_| !self.lessons.is_guessing())?;
        // The page goes no further than to the end of the run.
        let time = bet.time.unwrap_or(Time(u64::MAX));
        if self.lessons.step()?.goal.is_empty() {
            self.finish_step();
        }
        Some(time)
    }

    /// What the reader's script must reach. Empty if there is only something to see.
    pub(crate) fn goals(&self) -> Vec<Goal> {
        let done = self.done.as_ref().filter(|_| !self.is_stale());
        let attempt = done.map(|done| (&*done.script, &*done.run));
        self.lessons.step().map(|step| step.goals(attempt, self.lang)).unwrap_or_default()
    }

    /// A run is done: it may meet the goal.
    pub(super) fn examine_lesson(&mut self) {
        if !Goal::are_reached(&self.goals()) || self.shows_linked_answer() {
            return;
        }
        self.finish_step();
        if !self.lessons.is_solved {
            // The lesson can be out of sight while the reader writes.
            self.say(self.texts().lesson_reached.to_owned(), false);
            let next = self.lessons.next().is_some();
            if let Some(note) = &mut self.note {
                note.next = next;
            }
        }
    }

    fn finish_step(&mut self) {
        let Some(place) = self.lessons.place else { return };
        if self.lessons.finished.insert(self.lessons.key(place)) {
            self.lessons.version += 1;
            self.effects.push(self.lessons.save());
        }
    }
}
