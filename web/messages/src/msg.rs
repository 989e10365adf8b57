//! What can happen to the page, and what the page then asks of the browser.

mod guided;

use crate::i18n::Lang;
use crate::library::{Change, ScriptId};
use crate::view::{Appearance, Fate, Filter, LineRole, Problem, Zoom};
use highwater_protocol::{Micros, NodeId, PartitionId, Time};
use highwater_scenario::ast::ProcessVerb;
use serde::{Deserialize, Serialize};

pub use crate::view::{Asked, Place};
pub use guided::{Harden, Learn, TourMove};
pub use highwater_chart::{Node, Party, Term};
pub use highwater_lesson::Markdown;
pub use highwater_scenario::edit::{Build, Control, Owner};
pub use highwater_scenario::link::Theme;
pub use highwater_scenario::text::FILE_MAX;

/// Something happened: the reader did something, or something asked for earlier is due.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum Msg {
    Text(String),
    /// The editor took a change back, or made it again: the text of the script is now this.
    Stepped(String),
    Own(Own),
    Learn(Learn),
    /// Stop the run under way, and show what was simulated so far.
    StopRun,
    RunAgain,
    Preset(String),
    /// Show what would have helped, and look for all of it.
    Advise,
    /// Replace the script by this one, which was tried against the harm at this index.
    Try(usize, String),
    /// Make a run that ends in the middle of a failure longer, and repair what it waits for.
    RunOn,
    /// Move the faults to where a trial has shown that they do harm.
    TryUnlucky,
    /// Keep the run shown, to compare later ones with it; `false` ends the comparison.
    Pin(bool),
    /// Go back to the script of the earlier run.
    Revert,
    Harden(Harden),
    /// Open a table that varies these, written as for `highwater sweep`.
    Sweep(Vec<String>),
    /// The table now has the link with this fragment.
    SweepLink(String),
    /// Show the run of a cell, by its fragment. `true` opens it as a script of its own.
    OpenSwept(String, bool),
    /// Find the reason of the run with this fragment. The engine never gets this or the next two.
    ExplainSwept(String),
    /// The table's menus, each with the index of an item.
    AddDesign(usize),
    Export(usize),
    Desk(Desk),
    /// Open this fragment, which was made of the reader's files.
    Play(String),
    /// Zoom the charts of logs to an instant, and to a partition.
    Moment(Time, Option<String>),
    /// Compare the partition of this name, whichever one the page shows.
    ChooseCompared(String),
    Compare,
    StopComparing,
    /// Look for a schedule with these failures that loses data. They are written as for `highwater
    /// search --faults`. `true` leaves out the script's own failures.
    FindLosses(String, bool),
    StopFindingLosses,
    /// Show the script that was found.
    OpenLoss,
    /// Look for settings that prevent what was found.
    PreventLosses,
    /// Write the setting at this place in their list into the script.
    UseRemedy(usize),
    /// Open the row that tells from when on a loss was certain, or close it.
    ShowDecision(bool),
    ListRecords(Fate),
    FindRecords(Fate),
    MoreRecords,
    /// Go to where the fate of some records was decided, and ask why.
    GoToRecords(Place),
    Fragment(String),
    /// Add this action to the script at the instant shown, or at the one that was pointed at.
    /// Several actions have a line each.
    Act(String),
    /// The same for a fault that lasts until this broker has left the ISR of the partition shown.
    ActUntilOut(String, NodeId),
    /// Stop the followers, with the settings that make the leader refuse writes then.
    StopUntilRefused,
    /// Add a consumer in a group, and crash it.
    CrashNewConsumer,
    /// Add the verdict's crash. It comes at the next tenth of a second.
    Crash(String),
    /// Move one end of a fault in the script to this instant; further moves are the same step.
    Move(DragHandle, Time),
    /// Let go of the fault that is being moved; `false` takes it back to where it was.
    LetGo(bool),
    ChangeFault(u32, FaultChange),
    /// Run the script by the rules of this release of Kafka.
    Release(String),
    /// Give a setting of this topic or producer (empty for the cluster) another value.
    Set(Control, String, String),
    /// Give any setting, by its key, this value; an empty one for its default.
    Put(Owner, String, String),
    /// Add a consumer like this member of a group, or one in a new group.
    AddMember(Option<String>),
    Build(Build),
    /// Have the producer at this index send one record, and show its first step.
    SendOne(u16),
    /// Make the run longer, and play on.
    KeepGoing,
    /// Draw all partitions, or only the one chosen.
    ShowWhole(bool),
    /// Choose a partition, and draw it alone.
    OpenPartition(PartitionId),
    ShowSettings(bool),
    /// Open the settings, with all those of this part first.
    SettingsOf(Owner),
    /// List the further settings of this part, or no longer.
    MoreSettings(Owner),
    /// Write this in place of the script's value that begins here (UTF-16 code units).
    Choose(u32, String),
    /// Make that value so many steps larger than it was at first, until [`Msg::LetGo`].
    Drag(u32, i32),
    /// Open the language's reference at this word.
    LookUp(String),
    ShowReference(bool),
    /// The reader begins to type in a line, or has left it.
    Typing(bool),
    /// Take back the last change of the script.
    Undo,
    Redo,
    /// Show a place of the script: line and column, from 1.
    Jump(u32, u32),
    /// Repair the problem at this place (UTF-16 code units).
    Correct(u32),
    /// Remove the lines that were in the way of the last refused change, and make that change.
    TakeWayOut,
    Seek(Time),
    Why(Time, Asked),
    /// Go to the worst that came of the run, and ask why.
    WhyWorst,
    /// Open the story behind the reason, or close it.
    ShowStory(bool),
    /// Show another stretch of time.
    Window(WindowChange),
    /// Add the further chart of this name, or remove it.
    ToggleGraph(String),
    /// Save the data of the chart of this name, or of `all`.
    SaveCsv(String),
    /// Show an instant relative to the one shown.
    Step(Step),
    TogglePlay,
    /// A frame has come while playing; milliseconds by the browser's clock.
    Frame(f64),
    /// The page came into view, or went out of view.
    Seen(bool),
    ShowFlow(FlowShown),
    /// The page has taken the place of the first picture.
    Revealed,
    /// Play at this one of [`SPEEDS`].
    Speed(usize),
    /// Play at the next higher speed, or at the next lower.
    Faster(bool),
    Partition(PartitionId),
    /// Show the partition of this name, if there is one.
    PartitionNamed(String),
    Zoom(Zoom),
    /// Show the other stretch of the logs.
    ToggleZoom,
    Filter(Filter),
    Search(String),
    Tab(Tab),
    /// The same by a shortcut: the focus goes there too.
    GoToTab(Tab),
    /// Narrow screens: show the script in place of the run.
    ShowScript,
    Lang(Lang),
    /// A link asks for this language.
    LangOfLink(Lang),
    /// The texts of this language could not be loaded.
    NoTexts(Lang),
    /// Look like this; `None` as the reader's system does.
    Theme(Option<Theme>),
    Shortcuts(bool),
    Open(Option<Overlay>),
    Share(Share),
    /// A field of the menu "Share" now has this text. It goes into the script when the menu closes.
    Write(Field, String),
    Tour(TourMove),
    Copied(bool),
    /// The file in this form was saved, or could not be.
    Saved(Share, Saved),
    /// The note of this number has been shown long enough.
    NoteOver(u32),
    /// Write down what a reload must find again.
    Remember,
    /// The full editor has come, or will not come.
    Editor(bool),
    EditScript,
}

/// What the workspace has.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Desk {
    #[default]
    Script,
    /// The files or the error that the reader brought.
    Brought,
    /// A script that was made of those, with a way back to them.
    Replay,
    /// A table of runs.
    Sweep,
}

impl Desk {
    /// Whether the script and its run are shown.
    pub fn has_script(self) -> bool {
        matches!(self, Desk::Script | Desk::Replay)
    }
}

/// What can happen to the reader's own scripts.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Own {
    New,
    Open(ScriptId),
    /// Call it so; empty to call it by its text again.
    Rename(ScriptId, String),
    Delete(ScriptId),
    /// Bring back the one deleted last.
    Restore,
    /// Open this text of a file: a script or a lesson.
    Import(String),
    /// Open a file, of which the browser has made this text.
    ImportFile {
        bytes: Vec<u8>,
        text: String,
    },
    /// Another page or program has made these changes.
    Changed(Vec<Change>),
    /// Whether the last state of this script was stored; `None` for the answers to lessons.
    Stored(Option<ScriptId>, bool),
    /// Close the notice of work that isn't stored; `true` saves that work as a file.
    Settle(bool),
}

/// What a sender writes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Field {
    Title,
    /// The note at the instant shown.
    Note,
}

/// A form in which what is shown leaves the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Share {
    Link,
    Html,
    Mdx,
    /// A picture with a link, for a page in Markdown.
    Markdown,
    /// The card on the clipboard, and as files.
    Picture,
    Svg,
    Png,
    Gif,
    Slide,
    SlidePng,
    Animation,
    /// The playground and the script as one HTML file.
    Page,
}

impl Share {
    /// Whether no text is copied.
    pub fn is_file(self) -> bool {
        !matches!(self, Share::Link | Share::Html | Share::Mdx | Share::Markdown)
    }

    pub fn is_png(self) -> bool {
        matches!(self, Share::Png | Share::SlidePng)
    }
}

/// What a single HTML file opens with.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Scenario {
    /// A script or an author's lesson, or nothing.
    pub text: String,
    /// What follows the text in a link, such as `&t=3s`. Without a text it is the whole fragment.
    pub view: String,
}

/// Whether the picture of the cluster is on the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum FlowShown {
    #[default]
    No,
    /// For a reader who has asked for less motion.
    Still,
    Moving,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Saved {
    File,
    /// The page may not save files: this address holds what it would have saved.
    Blocked(String),
    Failed,
}

/// What the page asks of the browser after a [`Msg`].
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum Effect {
    /// Hand [`Msg::Frame`] back at the next frame.
    NextFrame,
    /// Send this back after this many milliseconds.
    After(i32, Msg),
    /// Replace a stretch of the script (UTF-16 code units) as one step of the editor.
    Replace(u32, u32, String),
    /// The same, as part of the editor's last step.
    Amend(u32, u32, String),
    /// Replace the whole script as one step of the editor.
    SetText(String),
    /// From now on, the editor's undo leads back through these texts only, the oldest first.
    History(Vec<String>),
    /// Take back the editor's last step.
    Undo,
    /// Do again what the editor took back.
    Redo,
    /// Mark these problems in the editor.
    Mark(Vec<Problem>),
    /// Highlight this line of the script as the present; 0 for none.
    Now(u32),
    /// Say beside these lines of the script what part their faults play; `None` while that
    /// isn't known.
    Roles(Option<Vec<LineRole>>),
    /// Put the editor's cursor there (UTF-16 code units).
    Select(u32, u32),
    /// Show these words of the script for a moment: from and to (UTF-16 code units).
    Point(Vec<(u32, u32)>),
    /// Bring the part of this name into sight, once it is drawn.
    Reveal(String),
    /// Copy this, and hand [`Msg::Copied`] back.
    Copy(String),
    /// Save or copy the picture in this form under this name, and hand [`Msg::Saved`] back.
    SavePicture(Share, String),
    /// Save a web page with this scenario under this name, and hand [`Msg::Saved`] back.
    SavePage(Scenario, String),
    /// Make this change to the stored scripts; hand [`Own::Stored`] back if it cannot be stored.
    Store(Change),
    /// Save this text as a file of this name.
    SaveText(String, String),
    /// Until the next fragment is set, a reload opens the stored script instead.
    OutdateFragment,
    /// Keep a choice under this key, empty to forget it.
    SaveChoice(String, String),
    SetFragment(String),
    /// What comes is another entry in the browser's history.
    NextEntry,
    Title(String),
    /// Put language and appearance on the root element.
    Dress(Appearance),
    /// Load the texts of a language, then send this message, or [`Msg::NoTexts`] if that fails.
    LoadTexts(Lang, Msg),
    /// Load the lessons in a language, and hand [`Learn::Loaded`] or [`Learn::NotLoaded`] back.
    LoadLessons(Lang),
    /// Parse an author's lesson, and hand [`Learn::Parsed`] back.
    ParseLesson(String),
    /// Have the program of tables answer this, instead of any earlier question. Hand
    /// [`Harden::Answered`] back.
    Ask(crate::sweep::Question),
}

/// The part of a fault that a hand can move.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct DragHandle {
    /// The fault's line in the script, from 1.
    pub line: u32,
    /// Where it ends, not where it begins.
    pub end: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum FaultChange {
    Remove,
    Time(Time),
    /// Something else happens to the same node.
    Verb(ProcessVerb),
    /// It ends by itself after this long, or not at all.
    Length(Option<Micros>),
    /// It happens again after this long, or only once.
    Every(Option<Micros>),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Step {
    /// To the next message of the partition, or to the one before.
    Message(bool),
    /// To the last listed event before.
    PreviousEvent,
    /// To the first listed event after.
    NextEvent,
    /// By this many microseconds; while zoomed in, by a tenth of the window at most.
    By(i64),
    Start,
    End,
}

/// Speeds of playing, in quarters of the model's own time.
pub const SPEEDS: [u32; 7] = [1, 2, 4, 8, 16, 32, 64];
/// The model's own time.
pub const SPEED_ONE: usize = 2;
/// Further choices after the speeds: slow motion around faults, and one step after another.
pub const SLOW_AT_FAULTS: usize = SPEEDS.len();
pub const FOLLOW: usize = SPEEDS.len() + 1;

highwater_words::words! {
    /// What is shown besides the charts, in the order of the menu. Links contain these words.
    #[derive(Default, Serialize, Deserialize)]
    pub enum Tab {
        /// The cluster above the charts. In a frame, only the charts.
        #[default]
        Charts = "charts",
        /// The cluster above the charts, in a frame too.
        Flow = "animation",
        Why = "why",
        Logs = "logs",
        Requests = "requests",
        Controller = "controller",
        Events = "events",
        Records = "records",
        Details = "details",
        Compare = "compare",
    }
}

impl Tab {
    /// Whether it takes the place of the cluster's picture.
    pub fn has_pane(self) -> bool {
        !matches!(self, Tab::Charts | Tab::Flow)
    }

    /// Whether a frame of another page has it.
    pub fn is_in_frames(self) -> bool {
        matches!(self, Tab::Charts | Tab::Flow | Tab::Why | Tab::Logs)
    }
}

/// How the stretch of time that the charts show changes.
#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
pub enum WindowChange {
    Whole,
    /// From one instant to another, in any order.
    Range(Time, Time),
    /// Half as long, around the instant shown.
    In,
    /// Twice as long.
    Out,
    /// Its length is multiplied by `factor`, and the instant at `from` moves to `to`. Both are
    /// places on the axis, from 0 to 1. Pointers say this, since they can be ahead of the picture.
    Move {
        factor: f64,
        from: f64,
        to: f64,
    },
}

/// What lies over the page; one at a time.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Overlay {
    Presets,
    Advice,
    Losses,
    More,
    /// The settings to take to work.
    Checklist,
    Speed,
    Graphs,
    /// The menus of the table.
    Designs,
    Exports,
    /// The list of views, above the one that is open.
    Tabs,
    Help,
    Legend,
    Actions(NodeId),
    /// The menu of the loss that the charts show between two instants.
    Lost(Time, Time),
    /// The menu of a part of the cluster's picture.
    Node(Node),
    Share,
    /// The rarer forms of sharing.
    Formats,
    Copy(Share, String),
    Picture(String),
    /// The progress of a GIF, which will have this name.
    Gif(String),
    /// What can happen to anything, at this instant or the one shown.
    AddFault(Option<Time>),
    /// What can become of the fault on this line of the script.
    Fault(u32),
    /// The faults on these lines, which are too close together to show separately.
    Bundle(Vec<u32>),
    /// The values of a setting, by its key, and by the place in a text where it stands.
    Setting(String, String),
}

impl Msg {
    /// Whether the page is busy until the engine has handled it. Frames never end while it plays.
    pub fn is_awaited(&self) -> bool {
        !matches!(self, Msg::Frame(_))
    }

    /// Whether it adds or removes something, so that a double click must send it only once.
    pub fn is_once(&self) -> bool {
        matches!(
            self,
            Msg::Act(_)
                | Msg::ActUntilOut(..)
                | Msg::Crash(_)
                | Msg::StopUntilRefused
                | Msg::CrashNewConsumer
                | Msg::AddMember(_)
                | Msg::Build(_)
                | Msg::KeepGoing
                | Msg::ToggleGraph(_)
                | Msg::RunOn
                | Msg::Tour(TourMove::Toggle(_))
                | Msg::TryUnlucky
                | Msg::Correct(_)
                | Msg::ChangeFault(_, FaultChange::Remove)
                | Msg::Own(Own::Delete(_) | Own::Restore | Own::Settle(_))
        )
    }
}

impl Effect {
    /// Whether it changes the script in the editor.
    pub fn edits_text(&self) -> bool {
        matches!(self, Effect::Replace(..) | Effect::Amend(..) | Effect::SetText(_))
    }

    /// Whether it changes the browser's history, at the entry that the engine takes to be shown.
    pub fn edits_history(&self) -> bool {
        matches!(self, Effect::SetFragment(_) | Effect::OutdateFragment | Effect::NextEntry)
    }
}
