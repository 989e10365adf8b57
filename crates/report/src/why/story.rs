//! The story of a run, as programs read it.

use highwater_explain::Diagnosed;
use highwater_explain::message::Sentences;
use highwater_explain::message::story::{Client, Further, Step, StoryWriter};
use serde::Serialize;

/// What happened and why, in a few lines for people to read.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub(super) struct StoryReport {
    /// The worst harm, and who was spared.
    headline: String,
    /// Why, with the setting that decided.
    reason: String,
    /// The name of that setting, or `null`.
    setting: Option<&'static str>,
    /// Every harm of each client: `name`, and what it `saw`. Empty if the headline says it all.
    clients: Vec<StoryClientReport>,
    /// The rows of the worst harm, in order of time. The smallest of many are left out.
    steps: Vec<StoryStepReport>,
    /// Each further harm with its reason, the worst first.
    further: Vec<String>,
    /// The sum of the other rows, how much of the harm is chance, and which other faults would have
    /// done it.
    notes: Vec<String>,
    /// How many rows the steps had no room for.
    left_out: usize,
}

/// A client, or several that saw the same.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
struct StoryClientReport {
    /// Its name in words.
    name: String,
    /// Its harms in words, the worst first.
    saw: String,
}

/// A row: one phase of a wait, or one stage in the life of some records.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
struct StoryStepReport {
    /// When it began.
    from_us: u64,
    /// When it ended. The same for an instant.
    to_us: u64,
    /// What happened.
    text: String,
}

impl StoryReport {
    pub(super) fn new(diagnosed: &Diagnosed, sentences: &Sentences) -> StoryReport {
        let story = StoryWriter::new(diagnosed, sentences).story();
        let step = |step: &Step| {
            let (from, to) = step.when();
            StoryStepReport { from_us: from.0, to_us: to.0, text: step.line() }
        };
        let client = |Client { name, saw }| StoryClientReport { name, saw };
        StoryReport {
            headline: story.headline,
            reason: story.reason,
            setting: story.setting,
            clients: story.clients.into_iter().map(client).collect(),
            steps: story.table.steps.iter().map(step).collect(),
            further: story.further.iter().map(Further::line).collect(),
            notes: story.table.rest.into_iter().chain(story.notes).collect(),
            left_out: story.table.left_out,
        }
    }
}
