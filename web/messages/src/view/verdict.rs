//! The verdict on the run, the advice, the search for failures that lose data, and from which
//! moment on a loss was certain.

use super::Fate;
use crate::AttrValue;
use crate::msg::Msg;
use highwater_protocol::Time;
use serde::{Deserialize, Serialize};

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct VerdictView {
    /// `good`, `fair`, `bad` or `neutral`.
    pub tone: AttrValue,
    pub sentence: String,
    /// Line two; `None` until the causes are known.
    pub second: Option<String>,
    /// The settings in it that the reader can change. `None` if none of its words lead anywhere.
    pub settings: Option<Vec<String>>,
    /// Why the fault that was just added has changed nothing.
    pub no_effect: Option<String>,
    pub next: Next,
    pub acknowledged: u64,
    /// The number of records with each bad fate.
    pub figures: Vec<(Fate, u64)>,
    /// Of several producers, the few that lost records: `lost (web)`, and how many.
    pub shares: Vec<(String, u64)>,
    /// Data and writes, and reads if there is a consumer.
    pub parts: Vec<VerdictPart>,
    /// What a reader must know besides, one sentence each.
    pub remarks: Vec<String>,
    /// Whether the two lines could mislead without them. Otherwise they follow the story.
    pub needs_remarks: bool,
    /// If the run ends in the middle of a failure: the words of the button that runs on, and what
    /// it writes.
    pub run_on: Option<[String; 2]>,
    /// If the run was lucky: the remark, the words of the button that shows the harm, and what it
    /// writes.
    pub luck: Option<[String; 3]>,
    /// What rolling restarts did to writes, a line each.
    pub restarts: Vec<String>,
    /// What each consumer group did, a line each.
    pub groups: Vec<String>,
    pub violated: usize,
    pub lost: Vec<String>,
    pub expectations: Vec<Expectation>,
    pub edited: bool,
}

/// What a consumer group did in the whole run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct GroupRow {
    pub name: String,
    /// Skipped, repeated and stalled: each in words, and whether it is more than nothing.
    pub cells: [(String, bool); 3],
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct VerdictPart {
    /// `data`, `writes` or `reads`.
    pub name: AttrValue,
    pub tone: AttrValue,
    pub whole: String,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum Next {
    Nothing,
    /// The script has no faults yet: offer to crash the leader.
    Crash(Msg),
    /// Nothing is lost: offer to explain why records were late.
    Late,
    /// Offer to explain the harm.
    Learn,
    /// The same after a normal failover, which needs no fix.
    Normal,
    /// A fix is being looked for. A button would change under the pointer.
    Wait,
    /// Offer to look for a fix.
    Ask,
    /// Offer this change, which prevents the harm.
    Prevent(Suggestion),
    /// A step on the way to safe settings: its button, and a remark that can be empty.
    Harden {
        words: String,
        msg: Msg,
        remark: String,
    },
    /// That step is being looked for.
    Testing,
    /// A fix is being tried: the words of the two buttons that end that.
    Decide {
        back: String,
        keep: String,
    },
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Expectation {
    pub line: u32,
    pub text: String,
    /// The value found, if the expectation failed.
    pub observed: Option<String>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Guarantee {
    /// Such as `I4`.
    pub id: AttrValue,
    /// Whether it held; `None` if it did not, but isn't guaranteed with these settings.
    pub kept: Option<bool>,
    pub name: AttrValue,
    /// What it says; if it isn't guaranteed here, a sentence with what happened.
    pub says: AttrValue,
    /// How often it was violated, and when first.
    pub counted: Option<String>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Advice {
    pub tried: usize,
    pub finished: bool,
    /// What to do first.
    pub first: Option<String>,
    pub harms: Vec<Harm>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Harm {
    pub words: String,
    /// The changes tried against it, the best first.
    pub tried: Vec<Suggestion>,
    /// How much was tried in vain, once that is known.
    pub conclusion: Option<String>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Suggestion {
    /// The change in short form for a button, such as `acks=all`.
    pub label: String,
    pub words: String,
    pub helps: Helps,
    /// Whether a later failure can lose more records with this change.
    pub weakens_durability: bool,
    pub harm: usize,
    pub script: String,
}

impl Suggestion {
    /// The change, if a button can name it.
    pub fn short(&self) -> Option<&str> {
        short_setting(&self.label)
    }
}

/// The words, if they are one setting that fits on a button.
pub fn short_setting(words: &str) -> Option<&str> {
    const LETTERS_MAX: usize = 24;
    Some(words).filter(|it| it.len() <= LETTERS_MAX && it.contains('=') && !it.contains(' '))
}

/// What stands below the script.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Narration {
    /// Before anything has failed: what the reader could try.
    pub suggestions: Vec<super::Entry>,
    /// Each client, and what it saw.
    pub clients: Vec<[String; 2]>,
    pub story: Option<super::Steps>,
    /// The rows of the other harms, and the elections, each under its heading.
    pub folds: Vec<(String, super::Steps)>,
    /// What follows either, with its name for tests.
    pub closing: Option<(AttrValue, String)>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Helps {
    Fully,
    Partly,
    Not,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Losses {
    /// Whether a search can begin.
    pub is_ready: bool,
    /// Whether the script has failures of its own.
    pub has_failures: bool,
    pub has_racks: bool,
    pub stage: LossesStage,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum LossesStage {
    Idle,
    /// So many schedules were tried, of how many.
    Running(u64, u64),
    Done(LossesFound),
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct LossesFound {
    /// What was found and why, or what was tried in vain.
    pub sentences: Vec<String>,
    /// The lines that the script found has in addition.
    pub added: Vec<String>,
    /// Whether it can be opened as another script.
    pub opens: bool,
    pub prevention: Prevention,
}

/// The search for settings that prevent a loss.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum Prevention {
    /// There is nothing to prevent.
    Nothing,
    Offered,
    /// So many schedules were tried, of how many.
    Running(u64, u64),
    /// The settings tried, and what to say after them.
    Done(Vec<Remedy>, Option<String>),
}

/// A setting that prevents the loss.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Remedy {
    /// The setting in short form, such as `acks=all`.
    pub label: String,
    /// What it does against the loss, and what the same search found with it.
    pub words: String,
    /// Whether that was nothing.
    pub is_enough: bool,
}

/// How often the harm of a run still happens if the failures after a moment change.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Decided {
    pub open: bool,
    pub finished: bool,
    /// What was repeated and varied.
    pub varied: String,
    /// From when on it was certain, or that there is nothing to decide.
    pub result: Option<String>,
    /// In order of time.
    pub moments: Vec<Moment>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Moment {
    pub time: Time,
    pub percent: u32,
    /// What the script does then.
    pub actions: String,
}

/// Settings to take to work. While the failures are tried, it has only its status.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Checklist {
    pub is_finished: bool,
    /// That the work goes on, and then what was tested.
    pub status: String,
    /// Topic, producer and consumer, each with its lines.
    pub groups: Vec<(String, Vec<ChecklistLine>)>,
    pub risks: Vec<Shown>,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ChecklistLine {
    pub setting: String,
    pub why: String,
    /// A run that loses records without it.
    pub without: Option<Shown>,
}

/// A sentence, and the script whose run shows it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Shown {
    pub words: String,
    pub script: String,
}
