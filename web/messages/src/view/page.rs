//! The page as a whole: which parts it has, and in what state they are.

use super::{Fate, Filter, Note, Refused};
use crate::AttrValue;
use crate::i18n::Lang;
use crate::library::OwnScript;
use crate::msg::{Desk, Overlay, Tab, Theme};
use highwater_protocol::{PartitionId, Time};
use serde::{Deserialize, Serialize};

/// What the page shows if it can't read all of a link.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Instead {
    Example,
    /// The script that it had before.
    Unchanged,
    /// The link's script, without its earlier run.
    ScriptAlone,
    /// The step of a lesson, without the link's script.
    Lesson,
}

/// How the page looks and listens.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Appearance {
    /// Whether it is in a frame of another page.
    pub embed: bool,
    pub lang: Lang,
    /// Otherwise as the reader's system.
    pub theme: Option<Theme>,
    /// Whether single characters are shortcuts.
    pub shortcuts: bool,
}

impl Appearance {
    /// The part of an address's query that gives another page this language and theme.
    pub fn query(&self) -> String {
        let theme = self.theme.map_or(String::new(), |theme| ["&theme=", theme.word()].concat());
        ["lang=", self.lang.tag(), &theme].concat()
    }
}

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Page {
    pub appearance: Appearance,
    /// The name of the script.
    pub name: AttrValue,
    /// In a frame: the end of the address of the full page that shows the same.
    pub link: AttrValue,
    pub desk: Desk,
    /// Whether the script came from a cell of the table.
    pub is_from_table: bool,
    pub tab: Tab,
    /// Whether a narrow screen shows the script in place of the run.
    pub editing: bool,
    /// Whether the script is shown as its sender tells it: under its title, and without the editor.
    pub is_told: bool,
    pub is_presenting: bool,
    pub overlay: Option<Overlay>,
    pub note: Option<Note>,
    /// Says which work isn't stored.
    pub unstored: Option<String>,
    /// Whether the settings are open.
    pub settings: bool,
    /// The word at which the language's reference opens.
    pub looked_up: AttrValue,
    pub refused: Option<Refused>,
    /// Why the link that the page was opened with can't be read.
    pub bad_link: Option<String>,
    /// What that means for what is shown.
    pub instead: Option<Instead>,
    /// Whether what is shown comes from an earlier text.
    pub stale: bool,
    /// Whether the script is empty, and nothing else is shown.
    pub empty: bool,
    /// Whether the script has errors.
    pub errors: bool,
    /// How far the run in progress has come, and how far it goes. `None` if it is a short one.
    pub progress: Option<(Time, Time)>,
    /// Why the run shown has not come to its planned end, and whether it can be run again.
    pub cut_short: Option<(String, bool)>,
    /// Whether the reader of a lesson still has to guess what happens in the run.
    pub guessing: bool,
    /// Whether the reader is in a lesson that isn't finished: nothing may give its answers away.
    pub learning: bool,
    /// In a lesson: whether its step has a goal, for which the reader changes the script.
    pub lesson: Option<bool>,
    /// Whether the language's reference is open.
    pub reference: bool,
    pub run: Option<ShownRun>,
    /// The reader's script, if it has changed since it was stored. Without its text, which the page
    /// has.
    pub unsaved: Option<OwnScript>,
}

/// The run shown, and the reader's choices on it.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct ShownRun {
    pub time: Time,
    /// The same by the wall clock, in logs and in their replay.
    pub clock: Option<String>,
    pub end: Time,
    pub partition: PartitionId,
    /// Whether the picture has all partitions; `None` if there is only one.
    pub is_whole: Option<bool>,
    pub playing: bool,
    /// An index into [`SPEEDS`](crate::msg::SPEEDS).
    pub speed: usize,
    /// Whether anything went wrong that a change of the script could prevent.
    pub has_harms: bool,
    /// Whether anything happened that has a reason.
    pub has_reasons: bool,
    /// Whether the charts show only a part of the run.
    pub zoomed: bool,
    /// The time of the failures, if that is a small part of a long run.
    pub failures: Option<(Time, Time)>,
    /// Whether the story behind the reason is open.
    pub story: bool,
    pub fate: Fate,
    pub filter: Filter,
    pub search: AttrValue,
}
