//! The script: its problems, settings and release, help for the editor, and scripts to open.
//! Offsets are in UTF-16 code units, as in browsers.

use crate::AttrValue;
use crate::library::ScriptId;
use crate::msg::{Control, Msg, Owner};
use serde::{Deserialize, Serialize};

/// The problems of the script, and its size.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Problems {
    /// The first ones, in the order of the text.
    pub list: Vec<Problem>,
    /// How many more there are, if any.
    pub unlisted: Option<usize>,
    /// Line and column of the first error that waits until the reader has finished a line.
    pub unfinished: Option<(u32, u32)>,
    pub link_length: Option<usize>,
}

impl Problems {
    pub fn count(&self) -> usize {
        self.list.len() + self.unlisted.unwrap_or(0)
    }
}

/// An error or warning, in the reader's language.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Problem {
    pub line: u32,
    pub column: u32,
    /// Its start in UTF-16 code units, as editors count.
    pub from: u32,
    pub to: u32,
    pub error: bool,
    pub code: AttrValue,
    pub message: String,
    pub help: Option<String>,
    /// Whether a click on the help can do what it says.
    pub has_repair: bool,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Release {
    pub now: String,
    pub compared: Vec<String>,
    pub offered: Vec<String>,
    pub help: String,
}

/// What the editor needs beside the text.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Outline {
    /// The one that opens above the script, and the one that opens below it.
    pub folds: [Fold; 2],
    /// Until the full editor has come: the script as HTML, and whether undo and redo are possible.
    pub plain: Option<(String, [bool; 2])>,
    /// Whether a step can be made again that was taken back before the full editor came.
    pub can_redo: bool,
}

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Fold {
    /// Empty if nothing is folded.
    pub label: String,
    /// The lines that it hides, and the comments at the ends of lines, by their text.
    pub parts: Vec<String>,
}

/// What a click on a value of the script offers.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ValueMenu {
    pub key: String,
    /// Follows the key, and begins with a colon.
    pub meaning: String,
    pub choices: Vec<ValueEntry>,
    pub further: Vec<ValueEntry>,
    /// The values that dragging passes, if any, and the index of the present one.
    pub steps: Vec<String>,
    pub step: u32,
    pub drag_help: String,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ValueEntry {
    /// Of a choice, its value.
    pub id: String,
    pub words: String,
    pub hint: String,
    pub is_now: bool,
    pub msg: Msg,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Settings {
    /// Whether the script has errors, so that the controls can't be used.
    pub is_broken: bool,
    /// The part whose menu opened them.
    pub asked: Option<Owner>,
    pub groups: Vec<SettingGroup>,
}

/// The settings of one part of the cluster.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct SettingGroup {
    pub owner: Owner,
    pub title: String,
    /// Whether the part's menu opened the settings.
    pub is_asked: bool,
    /// Whether Kafka's version is chosen here.
    pub has_release: bool,
    pub settings: Vec<Setting>,
    /// The words of the button that lists more or fewer; empty for no button.
    pub more: String,
    pub is_open: bool,
}

/// A part of the language's reference.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Section {
    pub title: String,
    /// A word, what it does, and for a setting its values.
    pub entries: Vec<[String; 3]>,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Input {
    /// A button for each value.
    Segments(Vec<String>),
    /// `default` has the words for the empty value. If it `is_open`, others can be typed.
    List { default: String, values: Vec<String>, is_open: bool },
    /// Of this topic, or of the cluster, with the smallest and the largest valid number.
    Number(Control, String, (u64, u64)),
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Setting {
    /// Its name for tests.
    pub id: String,
    /// Its key; words for an [`Input::Number`].
    pub label: String,
    pub value: String,
    pub is_default: bool,
    pub input: Input,
    /// A short note on the value; can be empty.
    pub note: String,
    pub help: String,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Refused {
    pub control: Control,
    pub why: String,
    pub line: Option<u32>,
    /// The words of the button that removes the line.
    pub way_out: Option<String>,
}

/// The completions at a place.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Completions {
    pub from: u32,
    /// Label, text to insert, and a short explanation.
    pub options: Vec<[String; 3]>,
    /// Whether they are the script's names. What was typed may be one that it is still to get.
    pub are_names: bool,
}

/// Help on a part of the script.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Hover {
    /// Start and end.
    pub place: (u32, u32),
    pub words: String,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Scripts {
    /// What was searched for.
    pub words: String,
    pub own: Vec<Own>,
    /// The script deleted last, with its index.
    pub deleted: Option<(usize, Own)>,
    /// The lessons found by a search: their numbers and titles.
    pub lessons: Vec<(usize, AttrValue)>,
    /// The examples under their headings. During a search there are no headings.
    pub examples: Vec<(AttrValue, Vec<Example>)>,
    /// The id of the example that the script shown is a changed form of.
    pub original: Option<AttrValue>,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Own {
    pub id: ScriptId,
    pub title: String,
    pub gist: String,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Example {
    pub id: AttrValue,
    pub title: AttrValue,
    pub summary: AttrValue,
    /// The releases between which its outcome changes; can be empty.
    pub releases: String,
    pub current: bool,
    /// The worst that happens in its run, in a few words, and the word for the verdict's tone.
    pub outcome: String,
    pub tone: AttrValue,
    /// A picture of its run, 80 by 48: the class and the SVG path data of each layer.
    pub sketch: Vec<(AttrValue, AttrValue)>,
}

/// Scripts to start with.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Start {
    /// The id and the text of the example for new readers.
    pub first: (AttrValue, AttrValue),
    /// The ids and titles of others.
    pub others: Vec<(AttrValue, AttrValue)>,
}

/// What an example shows.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct About {
    pub summary: AttrValue,
    /// Where to read on: names and addresses.
    pub sources: Vec<(AttrValue, AttrValue)>,
    /// Examples to see next: ids and titles.
    pub related: Vec<(AttrValue, AttrValue)>,
}
