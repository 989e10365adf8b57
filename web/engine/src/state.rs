//! What the page is, and how it changes: messages in, effects out. No browser in here, so that all
//! of it can be tested without one.

mod address;
mod advising;
mod aftermath;
mod before;
mod causes;
#[cfg(test)]
mod clock_tests;
mod comparing;
mod deciding;
mod draft;
mod faults;
mod graphs;
mod guard;
mod hardening;
mod keeping;
mod lessons;
#[cfg(test)]
mod long_run_tests;
mod looks;
mod losses;
mod pictures;
mod playing;
mod presenting;
mod records;
mod script;
mod secrets;
mod settings;
mod sharing;
mod single;
mod stepping;
mod suggestions;
mod sweeping;
#[cfg(test)]
mod tests;
mod touring;
mod typing;
mod unstored;
mod watching;
mod window;

pub(crate) use comparing::Stage;
pub(crate) use keeping::title_of;
pub(crate) use lessons::Lessons;
pub(crate) use losses::{LossSearch, Prevention};
pub(crate) use records::Records;

use crate::AttrValue;
use crate::engine::{Done, Inquiring, Job, Preset, Script};
use crate::filter::Listing;
use crate::i18n::{self, Lang, Texts};
use crate::library;
use crate::msg::{Desk, Effect, FlowShown, Msg, Overlay, SPEED_ONE, SPEEDS, Share, Tab, Theme};
use crate::shared::Shared;
use crate::view::{Appearance, Asked, Filter, Instead, Note, Refused, Zoom};
use crate::wire::Opening;
use highwater_protocol::{PartitionId, Time};
use highwater_scenario::link::Window;
use highwater_sim::ClusterView;
use std::collections::VecDeque;

#[derive(Default)]
pub struct State {
    /// Whether it stands in a frame of another page: no editor, no list of events.
    pub embed: bool,
    /// Whether it runs beside the reader's script, only to be looked at.
    pub is_guest: bool,
    /// Whether the script is not beside the run: on a narrow screen, or in a frame.
    is_small: bool,
    pub lang: Lang,
    pub theme: Option<Theme>,
    pub shortcuts: bool,
    /// The text of the script as it stands: the only truth.
    pub text: AttrValue,
    /// What was read from it, a frame behind at most.
    pub script: Shared<Script>,
    pub name: String,
    pub library: Shared<library::Library>,
    /// The script deleted last, and how many stood before it.
    pub deleted: Option<(usize, library::OwnScript)>,
    keeping: keeping::Keeping,
    unstored: Vec<unstored::Unstored>,
    /// Whether the reader has seen the notice that passwords are masked.
    knows_of_masks: bool,
    pub lessons: Lessons,
    pub preset: Option<&'static Preset>,
    /// Whether the text is no longer that of the example.
    pub edited: bool,
    /// Whether each example has a page beside the playground.
    has_pages: bool,
    /// Why the link that the page was opened with could not be read, and what it shows.
    pub bad_link: Option<(String, Instead)>,
    pub job: Option<Job>,
    past: crate::engine::Past,
    /// What there is to do, in turn.
    due: VecDeque<Work>,
    /// The last finished run. It stays on screen while the script has errors.
    pub done: Option<Shared<Done>>,
    pub time: Time,
    /// The stretch of time that the reader has zoomed to. The instant shown is within it.
    window: Option<Window>,
    /// The further charts, if the reader or a link has chosen.
    chosen_graphs: Option<Vec<highwater_series::GraphKind>>,
    /// What to show when the next run is done, instead of staying where the page is.
    arrival: Option<Arrival>,
    /// The link to the script as it was when last asked for, without anything to look at.
    link: Option<(AttrValue, String)>,
    /// The cluster at that instant. During a long replay, the cluster shown before.
    pub view: Option<Shared<ClusterView>>,
    asked: Option<(Time, Asked)>,
    /// Whether a control changed the script, and the run that shows what came of it is not done.
    acted: bool,
    /// The trials for the causes of the run shown, while they are under way.
    inquiry: Option<Inquiring>,
    search_for_advice: advising::Search,
    pub before: before::Before,
    hardening: hardening::Hardening,
    pub sweep: sweeping::Sweep,
    pub desk: Desk,
    pub comparison: comparing::Comparison,
    pub losses: losses::Losses,
    pub decision: deciding::Decision,
    pub records: Records,
    /// When the last frame came, while playing.
    pub playing: Option<Option<f64>>,
    /// Whether the page is out of view. Playing pauses then.
    unseen: bool,
    /// Whether a frame was asked for and has not come yet.
    awaits_frame: bool,
    /// Index into [`SPEEDS`], or one of the choices after them.
    pub speed: usize,
    pub flow: FlowShown,
    watching: watching::Watching,
    stepping: stepping::Stepping,
    pub tour: touring::Touring,
    /// Whether the reader or a link chose to see one of several partitions alone.
    is_partition_alone: bool,
    /// Whether the language's reference is open.
    pub reference: bool,
    /// `None` unless the reader is typing a line.
    typing: Option<typing::Typing>,
    pub looked_up: AttrValue,
    /// `None` while the settings are closed.
    pub settings: Option<crate::engine::Listed>,
    /// Why the setting that was chosen last was not changed.
    pub refused: Option<Refused>,
    /// For the last refusal, and the text that it was about.
    way_out: Option<(AttrValue, crate::engine::WayOut)>,
    pub partition: PartitionId,
    /// Whether the reader or a link chose it. Otherwise the page shows the one that fared worst.
    is_partition_chosen: bool,
    pub zoom: Zoom,
    pub filter: Filter,
    pub search: String,
    pub listing: Shared<Listing>,
    pub tab: Tab,
    /// Whether a narrow screen shows the script in place of the run.
    pub editing: bool,
    /// Whether the story behind the reason is open.
    pub story: bool,
    pub overlay: Option<Overlay>,
    pub note: Option<Note>,
    notes: u32,
    /// Whether the full editor is there; it then keeps the history of changes.
    pub editor: bool,
    /// The text as a control changed it last.
    changed: AttrValue,
    /// Earlier texts, where there is no editor to keep them.
    undo: Vec<AttrValue>,
    /// The steps that were taken back there: the text before each, and after it.
    redo: Vec<(AttrValue, AttrValue)>,
    aftermath: aftermath::Aftermath,
    hold: Option<faults::Hold>,
    /// Whether a [`Msg::Remember`] is on its way.
    remembering: bool,
    /// Where links lead, without query and fragment.
    address: String,
    copying: Option<(Share, String)>,
    draft: draft::Draft,
    /// What to ask of the browser once the message at hand is handled.
    effects: Vec<Effect>,
}

/// What the page does by itself, for as long as there is time to spare.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Work {
    /// Read the text, and run it if it can be run.
    Compile,
    /// Carry on with the run.
    Run,
    /// A run is shown: look for causes and advice.
    Examine,
    FindCauses,
    /// Find out how long the consequences of a change last.
    LookAhead,
    /// Continue the replay towards the instant to be shown.
    Approach,
    /// Write the fault that is being moved into the script.
    WriteMoved,
    /// Carry on with the earlier run of a link.
    RunEarlier,
    Advise,
    Compare,
    FindLosses,
    Decide,
    /// Hand out a picture, once the run and its reason are there.
    Draw(Share),
}

/// What to show of a run. By default, its most interesting instant and partition.
#[derive(Clone, Debug, Default)]
struct Arrival {
    time: Option<Time>,
    /// A partition's name.
    partition: Option<String>,
    /// Whether a link says what to show. If it names no partition, it means the first one written.
    is_linked: bool,
    /// Whether `time` is where an example shows its answer. Playing then ends there.
    is_answer: bool,
    /// The event to explain, by its place among all that can be explained.
    why: Option<usize>,
    window: Option<Window>,
}

impl Arrival {
    fn at(time: Option<Time>) -> Arrival {
        Arrival { time, ..Arrival::default() }
    }
}

impl State {
    /// The page as it opens, and what it asks of the browser at first.
    pub fn open(mut opening: Opening) -> (State, Vec<Effect>) {
        if let Some((lang, file)) = opening.texts.take() {
            i18n::load(lang, file.leak());
        }
        let Appearance { embed, lang, theme, shortcuts } = opening.appearance();
        let mut state = State {
            embed,
            is_small: opening.is_small,
            lang,
            theme,
            shortcuts,
            keeping: keeping::Keeping::new(opening.page),
            lessons: Lessons::new(&opening.lessons),
            arrival: Some(Arrival::default()),
            speed: SPEED_ONE,
            address: address::for_links(&opening.address),
            has_pages: opening.has_pages,
            ..State::default()
        };
        state.effects.push(state.dress());
        if state.lang != opening.lang {
            state.speak_as_linked(opening.lang);
        }
        state.load_first(&opening);
        let effects = std::mem::take(&mut state.effects);
        (state, effects)
    }

    pub(crate) fn texts(&self) -> &'static Texts {
        i18n::texts(self.lang)
    }

    /// Does the next thing that is due; `spare` tells whether there is time left in this slice.
    pub fn work(&mut self, spare: &mut dyn FnMut() -> bool) -> Vec<Effect> {
        match self.due.pop_front() {
            Some(Work::Compile) => self.compile(spare),
            Some(Work::Run) => self.run_more(spare),
            Some(Work::Examine) => self.examine(),
            Some(Work::FindCauses) => self.find_causes_more(spare),
            Some(Work::LookAhead) => self.look_ahead_more(spare),
            Some(Work::Approach) => self.approach(spare),
            Some(Work::WriteMoved) => self.write_moved(),
            Some(Work::RunEarlier) => self.run_earlier(spare),
            Some(Work::Advise) => self.advise_more(spare),
            Some(Work::Compare) => self.compare_more(spare),
            Some(Work::FindLosses) => self.find_losses_more(spare),
            Some(Work::Decide) => self.decide_more(spare),
            Some(Work::Draw(form)) => self.share(form),
            None => {}
        }
        self.ask_about_safety();
        std::mem::take(&mut self.effects)
    }

    /// Whether there is something to do.
    pub fn is_busy(&self) -> bool {
        !self.due.is_empty()
    }

    /// Has this done after what is due already; often asked, done once.
    fn soon(&mut self, work: Work) {
        if !self.due.contains(&work) {
            self.due.push_back(work);
        }
    }

    pub fn update(&mut self, msg: Msg) -> Vec<Effect> {
        let names = (self.view_names(), self.sweep_link().map(str::to_owned));
        self.handle(msg);
        if !matches!(self.overlay, Some(Overlay::Share)) {
            self.write_draft();
        }
        self.leave_tour_for_script();
        self.ask_about_safety();
        if self.view_names() != names.0 || self.sweep_link() != names.1.as_deref() {
            self.remember_soon();
        }
        std::mem::take(&mut self.effects)
    }

    #[expect(clippy::too_many_lines, reason = "a flat match over all messages")]
    fn handle(&mut self, msg: Msg) {
        match msg {
            Msg::Text(text) => self.typed(text),
            Msg::Stepped(text) => self.stepped(text),
            Msg::StopRun => self.stop_run(),
            Msg::RunAgain => self.run_again(),
            Msg::Preset(id) => self.choose_preset(&id),
            Msg::Own(msg) => self.own(msg),
            Msg::Learn(msg) => self.take_lesson(msg),
            Msg::Try(harm, script) => self.try_variant(harm, &script),
            Msg::RunOn => self.run_on(),
            Msg::TryUnlucky => self.try_unlucky(),
            Msg::Advise => self.advise(),
            Msg::Pin(pinned) => self.pin(pinned),
            Msg::Revert => self.revert(),
            Msg::Harden(msg) => self.harden(msg),
            Msg::Sweep(asked) => self.open_sweep(asked, ""),
            Msg::SweepLink(fragment) => self.link_sweep(fragment),
            Msg::OpenSwept(fragment, is_alone) => self.open_swept(&fragment, is_alone),
            Msg::ExplainSwept(_) | Msg::AddDesign(_) | Msg::Export(_) => {}
            Msg::Desk(Desk::Sweep) => self.return_to_sweep(),
            Msg::Desk(desk) => self.show_desk(desk),
            Msg::Play(fragment) => self.play_brought(&fragment),
            Msg::Moment(time, _) => self.seek(time),
            Msg::ChooseCompared(name) => {
                self.comparison.chosen = self.find_partition(&name).or(self.comparison.chosen);
            }
            Msg::Compare => self.compare(),
            Msg::StopComparing => self.leave_comparison(Stage::Done),
            Msg::FindLosses(failures, alone) => self.find_losses(&failures, alone),
            Msg::StopFindingLosses => self.stop_finding_losses(),
            Msg::OpenLoss => self.open_loss(),
            Msg::PreventLosses => self.prevent_losses(),
            Msg::UseRemedy(place) => self.use_remedy(place),
            Msg::ShowDecision(open) => self.show_decision(open),
            Msg::GoToRecords(place) => self.go_to_records(place),
            Msg::Fragment(fragment) => {
                self.load_fragment(&fragment);
                // The reader goes through the history, and adds nothing to it.
                self.effects.retain(|effect| *effect != Effect::NextEntry);
            }
            Msg::Act(action) => self.act(&action, None),
            Msg::ActUntilOut(action, broker) => self.act(&action, Some(broker)),
            Msg::StopUntilRefused => self.stop_until_refused().unwrap_or_default(),
            Msg::CrashNewConsumer => self.crash_new_consumer().unwrap_or_default(),
            Msg::Crash(action) => self.crash(&action),
            Msg::Move(grip, time) => self.move_fault(grip, time),
            Msg::LetGo(keep) => self.let_go(keep),
            Msg::ChangeFault(line, change) => self.change_fault(line, change),
            Msg::Release(version) => self.release(&version),
            Msg::Set(control, of, value) => self.set_control(control, &of, &value),
            Msg::Put(owner, key, value) => self.put(&owner, &key, &value),
            Msg::AddMember(like) => self.add_member(like.as_deref()),
            Msg::Build(build) => self.build(&build),
            Msg::SendOne(producer) => self.send_one(producer),
            Msg::KeepGoing => self.keep_going(),
            Msg::ShowWhole(is_whole) => self.is_partition_alone = !is_whole,
            Msg::OpenPartition(partition) => {
                self.show_partition(partition);
                self.is_partition_alone = true;
            }
            Msg::ShowReference(open) => self.reference = open,
            Msg::Typing(is_typing) => self.set_typing(is_typing),
            Msg::Undo => self.take_back(),
            Msg::Redo => self.redo(),
            Msg::Jump(line, column) => self.jump(line, column),
            Msg::Correct(from) => self.correct(from),
            Msg::TakeWayOut => self.take_way_out(),
            Msg::Editor(there) => self.editor_came(there),
            Msg::EditScript => self.edit_script(),
            Msg::Seek(time) => self.seek(time),
            Msg::Why(time, asked) => self.ask_why(time, asked),
            Msg::WhyWorst => self.ask_why_worst(),
            Msg::ShowStory(open) => self.story = open,
            Msg::Window(change) => {
                self.close_lost_menu();
                self.change_window(change);
            }
            Msg::ToggleGraph(name) => self.toggle_graph(&name),
            Msg::SaveCsv(name) => self.save_csv(&name).unwrap_or_default(),
            Msg::Step(step) => self.step(step),
            Msg::TogglePlay if self.is_receiving() => self.go_on_tour(),
            Msg::TogglePlay => self.toggle_play(),
            Msg::Frame(now) => self.frame(now),
            Msg::Seen(seen) => self.seen(seen),
            Msg::ShowFlow(shown) => self.show_flow(shown),
            Msg::Revealed => self.reveal(),
            Msg::Speed(speed) => self.set_speed(speed),
            Msg::Faster(true) => self.set_speed((self.plain_speed() + 1).min(SPEEDS.len() - 1)),
            Msg::Faster(false) => self.set_speed(self.plain_speed().saturating_sub(1)),
            Msg::Share(Share::Page) => self.save_page(),
            Msg::Saved(Share::Page, saved) => self.page_saved(&saved),
            Msg::Share(form) => self.share(form),
            Msg::Write(field, text) => self.write_field(field, text),
            Msg::Tour(step) => self.move_on_tour(step),
            Msg::Copied(worked) => self.copied(worked),
            Msg::Saved(form, saved) => self.saved(form, saved),
            Msg::Remember => self.remember(),
            Msg::Partition(partition) => self.show_partition(partition),
            Msg::PartitionNamed(name) => self.show_partition_named(&name),
            Msg::Zoom(zoom) => self.zoom = zoom,
            Msg::ToggleZoom if self.zoom == Zoom::Whole => self.zoom = Zoom::Tail,
            Msg::ToggleZoom => self.zoom = Zoom::Whole,
            Msg::Tab(tab) => self.show_tab(tab),
            Msg::GoToTab(tab) => self.go_to_tab(tab),
            Msg::ShowScript => self.editing = true,
            Msg::ListRecords(fate) => self.list_records(fate),
            Msg::FindRecords(fate) => {
                self.close_lost_menu();
                self.list_records(fate);
                self.go_to_tab(Tab::Records);
            }
            Msg::MoreRecords => self.records.more += 1,
            Msg::Open(overlay) => {
                if overlay == Some(Overlay::Presets) {
                    self.load_lessons();
                }
                // "Add" can be about another instant than the one shown.
                if let (Some(Overlay::Share), Some(Overlay::AddFault(Some(time)))) =
                    (&overlay, &self.overlay)
                {
                    self.seek(*time);
                }
                if let Some(
                    Overlay::Node(_) | Overlay::AddFault(_) | Overlay::Fault(_) | Overlay::Share,
                ) = overlay
                {
                    self.pause_for_menu();
                }
                (self.overlay, self.deleted) = (overlay, None);
            }
            Msg::NoteOver(number) => {
                self.note.take_if(|note| note.number == number);
            }
            Msg::Filter(filter) => {
                self.filter = filter;
                self.list_events();
            }
            Msg::Search(words) => {
                self.search = words;
                self.list_events();
            }
            Msg::Lang(lang) => self.choose_language(lang),
            Msg::LangOfLink(lang) => self.speak_as_linked(lang),
            Msg::NoTexts(lang) => self.miss_texts(lang),
            Msg::Shortcuts(on) => self.set_shortcuts(on),
            Msg::SettingsOf(owner) => self.show_settings_of(owner),
            Msg::MoreSettings(owner) => self.list_more_settings(owner),
            Msg::Choose(place, value) => self.choose_value(place, &value),
            Msg::Drag(place, steps) => self.drag_value(place, steps),
            Msg::LookUp(word) => (self.reference, self.looked_up) = (true, word.into()),
            Msg::ShowSettings(open) => self.show_settings(open),
            Msg::Theme(theme) => self.set_theme(theme),
        }
    }

    /// What the reader asked about, as long as the page stands at its instant.
    pub(crate) fn asked(&self) -> Option<Asked> {
        self.asked.filter(|(time, _)| *time == self.time).map(|(_, asked)| asked)
    }

    /// Whether what is on screen comes from an earlier text than the one in the editor.
    pub(crate) fn is_stale(&self) -> bool {
        self.done.is_some() && self.has_errors()
    }

    /// How far the run under way has come, and how far it goes, if it takes long enough to say so.
    pub(crate) fn progress(&self) -> Option<(Time, Time)> {
        let job = self.job.as_ref().filter(|_| !self.is_moving());
        job.map(|job| (job.shared.now.get(), job.shared.end))
    }

    fn say(&mut self, text: String, undo: bool) {
        self.notes += 1;
        self.note = Some(Note {
            number: self.notes,
            text,
            undo,
            next: false,
            way_out: None,
            is_echo: false,
        });
        self.effects.push(Effect::After(8_000, Msg::NoteOver(self.notes)));
    }

    /// Tells screen readers of a change that other readers can see.
    fn echo(&mut self, text: String) {
        self.say(text, false);
        self.note.iter_mut().for_each(|note| note.is_echo = true);
    }

    /// Asks to be reminded to write down what a reload must find; often asked, seldom done.
    fn remember_soon(&mut self) {
        if !self.embed && !self.remembering {
            self.remembering = true;
            self.effects.push(Effect::After(600, Msg::Remember));
        }
    }
}
