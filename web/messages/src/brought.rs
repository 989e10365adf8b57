//! What the readers (`web/readers`) say of the files and errors that people bring. A setup, logs
//! and an error have one shape of answer.

use crate::wire::Response;
use highwater_protocol::Time;
use serde::{Deserialize, Serialize};

/// From the readers to the page.
#[derive(PartialEq, Debug, Serialize, Deserialize)]
pub enum Heard {
    /// The only file is a script or a lesson, which this fragment opens.
    Script(String),
    Answer(Box<Answer>),
    /// To the queries of the charts of logs.
    Response(Response),
    /// Lines of a log, with their numbers.
    Quote(Vec<(u32, String)>),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Subject {
    #[default]
    Unread,
    Setup,
    Logs,
    /// An error or a question. The answer has nothing of its text.
    Lookup,
}

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Answer {
    pub subject: Subject,
    /// `good`, `fair`, `bad` or `neutral`.
    pub tone: String,
    pub sentence: String,
    pub details: Vec<String>,
    /// The lines that support the sentence, and those for each of the details.
    pub evidence: Vec<Vec<Place>>,
    /// Why files weren't read.
    pub errors: Vec<String>,
    pub next: Option<Action>,
    /// The reader chooses one, and sees its script run.
    pub findings: Vec<Item>,
    /// Above the picture.
    pub sections: Vec<Section>,
    /// Below it.
    pub further: Vec<Section>,
    /// The fragment of the script to run, if there is no finding.
    pub script: Option<String>,
    /// The partitions that the charts of logs can show.
    pub partitions: Vec<String>,
    /// The names and the texts of the files that can be edited.
    pub files: Vec<(String, String)>,
    /// For each text that was pasted: its name, and the name to save it under.
    pub saved_names: Vec<(String, String)>,
    /// What to compare after a patch, such as the number of findings.
    pub counts: Vec<(String, usize)>,
    pub patch: Option<Patch>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Action {
    /// Its name for tests.
    pub id: String,
    pub words: String,
    pub does: Does,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum Does {
    /// Opens the script of this fragment in the editor.
    Play(String),
    /// The same for the replay of the logs, which takes a while to make.
    Replay,
    ApplyPatch,
    /// Looks this question up.
    Ask(String),
}

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Section {
    pub heading: String,
    pub is_open: bool,
    pub items: Vec<Item>,
}

/// Code stands between backticks in all its texts.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Item {
    pub text: String,
    /// Whether it is about a loss.
    pub is_grave: bool,
    /// What to write or to run.
    pub code: Option<String>,
    pub place: Option<Place>,
    pub moment: Option<Moment>,
    pub action: Option<Action>,
    pub more: Vec<Item>,
}

/// A line of a file, from 1.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Place {
    pub file: String,
    pub line: u32,
}

/// An instant in the charts of logs.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Moment {
    pub words: String,
    pub time: Time,
    pub partition: Option<String>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Patch {
    /// The name and the new text of each file that changes.
    pub files: Vec<(String, String)>,
    /// Only the lines that change.
    pub diff: String,
    /// What no edit can do.
    pub steps: Section,
    /// The fragment of a link with a failure in the setup, before and after.
    pub script: Option<String>,
}

impl Item {
    pub fn new(text: impl Into<String>) -> Item {
        Item { text: text.into(), ..Item::default() }
    }
}

impl Section {
    /// `None` without items.
    pub fn of(heading: &str, is_open: bool, items: Vec<Item>) -> Option<Section> {
        (!items.is_empty()).then(|| Section { heading: heading.to_owned(), is_open, items })
    }

    pub fn of_texts(heading: &str, is_open: bool, texts: &[String]) -> Option<Section> {
        Section::of(heading, is_open, texts.iter().map(Item::new).collect())
    }
}

impl Action {
    pub fn new(id: &str, words: &str, does: Does) -> Action {
        Action { id: id.to_owned(), words: words.to_owned(), does }
    }
}
