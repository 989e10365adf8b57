//! The answer to a pasted text or a question, as plain data in one language. It contains nothing
//! of that text but an unknown exception.

use crate::entry::{Client, Demonstration, Error, Retry, Weight, Written};
use crate::question::{self, Fit};
use crate::scan::{Found, scan};
use crate::{catalogue, unknown};
use highwater_scenario::presets::Preset;
use highwater_words::Lang;
use serde::{Deserialize, Serialize};

const EXAMPLES_MAX: usize = 5;

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Answer"))]
pub struct Reply {
    /// The stored question that is answered. It can differ from what was asked.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub question: Option<String>,
    /// The same, as it is shown above the answer.
    #[serde(skip)]
    pub closest: Option<String>,
    /// The answer to a question in words.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sentence: Option<String>,
    /// Stored questions to choose from, if none fits closely or the text has several sentences.
    /// Nothing is answered then.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub choices: Vec<String>,
    /// What is shown above them.
    #[serde(skip)]
    offer: Option<String>,
    /// The words of a button that chooses one.
    #[serde(skip)]
    pub choose: String,
    /// A sentence that quotes an innermost exception which no entry explains.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unknown: Option<String>,
    #[serde(flatten)]
    pub answer: Answer,
    #[serde(skip)]
    is_explained: bool,
}

impl Reply {
    /// Whether nothing fits.
    pub fn is_empty(&self) -> bool {
        self.sentence.is_none() && self.choices.is_empty() && self.answer.is_empty()
    }

    /// What comes before the entries, examples or choices.
    pub fn lead(&self) -> Option<&str> {
        let unknown = self.unknown.as_deref().filter(|_| !self.is_explained);
        self.sentence.as_deref().or(self.offer.as_deref()).or(unknown)
    }

    /// What comes after the entries.
    pub fn remark(&self) -> Option<&str> {
        self.unknown.as_deref().filter(|_| self.is_explained)
    }
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Answer {
    /// The most telling first.
    pub entries: Vec<Entry>,
    /// Examples that fit a question or a term, the best first, without those of the entries.
    pub examples: Vec<Example>,
    pub headings: Headings,
}

impl Answer {
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty() && self.examples.is_empty()
    }
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Entry {
    pub id: String,
    pub name: String,
    /// The library that the text gives away.
    pub client: Option<Said<Client>>,
    pub meaning: String,
    pub written: Said<Written>,
    pub retry: Said<Retry>,
    /// The most usual first.
    pub causes: Vec<String>,
    pub checks: Vec<Check>,
    pub example: Option<Example>,
    /// Why there is no example.
    pub no_example: Option<String>,
}

/// A value for programs, and its words for people.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Said{T}"))]
pub struct Said<T> {
    pub kind: T,
    pub text: String,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Check {
    /// What to look for.
    pub text: String,
    /// Words in capitals are for the reader to fill in.
    pub command: String,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Example {
    /// The id of a worked example; `None` for a script of the catalogue's own.
    pub id: Option<String>,
    pub title: String,
    pub script: String,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Headings {
    pub client: String,
    pub written: String,
    pub retry: String,
    pub causes: String,
    pub checks: String,
    pub example: String,
    /// Above the entries after the first.
    pub also: String,
    pub examples: String,
    /// For an empty answer, without a full stop.
    pub nothing: String,
    /// What to do then, on the command line.
    pub nothing_help: String,
}

/// The entries that `text` names, and the examples that fit it if it is a question or a term.
pub fn lookup(text: &str, lang: Lang) -> Answer {
    ask(text, lang).answer
}

/// The same, with the sentences that go with them.
pub fn ask(text: &str, lang: Lang) -> Reply {
    let (mut found, unknown, text) = (scan(text), unknown::quote(text), text.trim());
    // The words of an error fit answers by chance.
    let is_error = !found.is_empty() || unknown.is_some();
    let is_question = (!is_error || text.ends_with(['?', '？'])) && question::is_prose(text);
    let fit = if is_question { question::fit(text, lang) } else { Fit::default() };
    found.extend(fit.error.filter(|_| !is_error).map(Found::bare));
    let is_explained = found.iter().any(|it| it.error.weight > Weight::Effect);
    let mut entries: Vec<Entry> = found.into_iter().map(|found| entry(found, lang)).collect();
    // An attempt that may have written the record decides, whatever the others got.
    let may_have_written = |kind: &Retry| matches!(kind, Retry::MayDuplicate | Retry::IfIdempotent);
    let doubt = entries.iter().find(|it| may_have_written(&it.retry.kind)).cloned();
    if let Some((first, doubt)) = entries.first_mut().zip(doubt)
        && first.retry.kind == Retry::Safe
    {
        (first.written, first.retry) = (doubt.written, doubt.retry);
    }
    let is_new = |it: &Example| entries.iter().all(|entry| entry.example.as_ref() != Some(it));
    let examples = fit.examples.into_iter().map(|preset| worked(preset, lang)).filter(is_new);
    let examples = examples.take(EXAMPLES_MAX).collect();
    let question = fit.question.filter(|_| !is_error);
    let choices = fit.choices.into_iter().filter(|_| !is_error).map(str::to_owned);
    let choices: Vec<String> = choices.collect();
    Reply {
        offer: (!choices.is_empty()).then(|| shared("offer", lang)),
        choices,
        choose: shared("choose", lang),
        question: question.map(str::to_owned),
        closest: question.map(|it| shared("closest", lang).replace("{}", it)),
        sentence: fit.sentence.filter(|_| !is_error),
        unknown: unknown.map(|quote| shared("unknown", lang).replace("{}", &quote)),
        answer: Answer { entries, examples, headings: headings(lang) },
        is_explained,
    }
}

fn shared(id: &str, lang: Lang) -> String {
    catalogue::shared(id).get(lang).to_owned()
}

fn headings(lang: Lang) -> Headings {
    let heading = |id: &str| shared(&format!("heading.{id}"), lang);
    Headings {
        client: heading("client"),
        written: heading("written"),
        retry: heading("retry"),
        causes: heading("causes"),
        checks: heading("checks"),
        example: heading("example"),
        also: heading("also"),
        examples: heading("examples"),
        nothing: heading("nothing"),
        nothing_help: heading("nothing-help"),
    }
}

fn entry(Found { error, client, .. }: Found, lang: Lang) -> Entry {
    let Error { written, retry, .. } = *error;
    let said = |group: &str, word: &str| shared(&format!("{group}.{word}"), lang);
    let checks = error.checks.iter().map(|&(text, command)| Check {
        text: text.get(lang).to_owned(),
        command: command.to_owned(),
    });
    Entry {
        id: error.id.to_owned(),
        name: error.name.to_owned(),
        client: client.map(|kind| Said { kind, text: said("client", kind.word()) }),
        meaning: error.meaning(lang).to_owned(),
        written: Said { kind: written, text: said("written", written.word()) },
        retry: Said { kind: retry, text: said("retry", retry.word()) },
        causes: error.causes.iter().map(|cause| cause.get(lang).to_owned()).collect(),
        checks: checks.collect(),
        example: error.example().map(|example| demonstration(example, lang)),
        no_example: error.example.err().map(|why| why.get(lang).to_owned()),
    }
}

fn demonstration(example: Demonstration, lang: Lang) -> Example {
    let own = || Example {
        id: None,
        title: shared("own-script", lang),
        script: format!("{}\n", example.script.trim_end()),
    };
    example.preset.map_or_else(own, |preset| worked(preset, lang))
}

fn worked(preset: &Preset, lang: Lang) -> Example {
    Example {
        id: Some(preset.id.to_owned()),
        title: preset.title.get(lang).to_owned(),
        script: preset.script_in(lang),
    }
}
