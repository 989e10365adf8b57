//! What the page tells the program of tables (`web/src/table`). That answers with a `Msg`.

use crate::i18n::Lang;
use crate::msg::Overlay;
use crate::view::Checklist;
use serde::{Deserialize, Serialize};

/// How the table was last opened.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Opening {
    /// How many there have been.
    pub number: u32,
    pub script: String,
    /// What to vary, as for `highwater sweep`. If it is empty, the reader chooses.
    pub asked: Vec<String>,
    /// The fragment of a link that has a table, or empty.
    pub link: String,
    /// A setting that the script's harm depends on.
    pub deciding: Option<String>,
}

/// All that the table needs of the page around it.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Frame {
    pub opening: Opening,
    pub lang: Lang,
    pub embed: bool,
    pub overlay: Option<Overlay>,
    /// The fragment of the last `Msg::ExplainSwept`, and the reason of its run.
    pub reason: Option<(String, String)>,
}

/// What the page wants to know of a script. Only the program of tables has their failures.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Question {
    pub script: String,
    pub lang: Lang,
    /// Otherwise it asks for the next failure that loses records.
    pub is_checklist: bool,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Answer {
    NextFailure(NextFailure),
    /// No further failure loses records that one of the settings would keep.
    NoFailure,
    Checklist(Checklist),
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct NextFailure {
    pub remark: String,
    pub script: String,
    /// The setting that prevents its loss, and the script with that.
    pub fix: String,
    pub fixed: String,
}

/// What a worker of that program does. The page sends only questions, and doesn't know `Job`.
#[derive(Debug, Serialize, Deserialize)]
pub enum Errand<Job> {
    Question(Question),
    Cell(Job),
}
