//! Explanations as programs read them.

mod kind;
mod phases;
mod story;

use highwater_explain::Diagnosed;
pub(crate) use kind::ExplanationKind;
use phases::PhaseReport;
use story::StoryReport;

use crate::words::Language;
use crate::{FORMAT, LuckReport};
use highwater_explain::message::Sentences;
use highwater_explain::message::story::StoryWriter;
use highwater_explain::message::why::value;
use highwater_explain::why::{Reason, Setting, Subject, references, settings};
use highwater_protocol::Time;
use highwater_scenario::Lang;
use serde::Serialize;

/// What `highwater why --json` prints.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct WhyReport {
    /// Number of the format, 1: within it, fields are never removed or redefined.
    #[cfg_attr(feature = "schema", schemars(extend("const" = FORMAT)))]
    pub format: u32,
    /// Version of Highwater.
    pub version: String,
    /// Seed of the run.
    pub seed: String,
    /// Language of the texts: `en`, `zh-Hans` or `zh-Hant`.
    #[serde(with = "Language")]
    pub language: Lang,
    /// Explanations, in order of time.
    pub explanations: Vec<ExplanationReport>,
    /// The phases of every outage of every client, by client, partition and time. They have no
    /// gaps.
    phases: Vec<PhaseReport>,
    /// The short answer, as `highwater why` prints it.
    story: StoryReport,
    /// If the same faults do harm on another broker or at a nearby instant: `text`, `harm` and the
    /// changed `lines`, each with its `line` and `text`.
    luck: Option<LuckReport>,
}

/// Something that happened, and why.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ExplanationReport {
    /// When it happened or began.
    pub time_us: u64,
    /// When it was over; `null` for an instant.
    pub until_us: Option<u64>,
    /// `orders/0`, or `null` if it is about a broker.
    pub partition: Option<String>,
    /// Number of the fact, if there is one.
    pub fact: Option<u32>,
    /// A stable word, such as `elected` or `lost`.
    pub kind: ExplanationKind,
    /// What happened.
    pub text: String,
    /// The main reason. For a harm it is the one that the story gives.
    pub reason: String,
    /// All reasons, the nearest first: `kind`, `text`, `time_us` and `fact`.
    pub reasons: Vec<ReasonReport>,
    /// Settings that made a difference: `name`, `value`, and the `source` of the value.
    pub settings: Vec<SettingReport>,
    /// Rules of the protocol, by their ids in docs/protocol.
    pub rules: Vec<String>,
    /// Pages to read: `title` and `url`.
    pub links: Vec<LinkReport>,
}

/// A reason.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ReasonReport {
    /// A stable word, such as `fault`.
    pub kind: String,
    /// When it happened; `null` if it lasted.
    pub time_us: Option<u64>,
    /// Number of the fact, if there is one.
    pub fact: Option<u32>,
    /// The reason in words.
    pub text: String,
}

/// A setting that made a difference.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SettingReport {
    /// Kafka's name of it.
    pub name: String,
    /// Its value, with its unit.
    pub value: String,
    /// Where the value comes from, in words.
    pub source: String,
}

/// A page to read.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct LinkReport {
    /// Its title.
    pub title: String,
    /// Its address.
    pub url: String,
}

impl WhyReport {
    /// Explains these of a run's subjects, and all of its outages.
    pub fn new(diagnosed: &Diagnosed, subjects: &[&Subject], lang: Lang) -> WhyReport {
        let run = &diagnosed.run;
        let sentences = Sentences::new(run, lang);
        let report = |subject: &&Subject| ExplanationReport::new(diagnosed, subject, &sentences);
        WhyReport {
            format: FORMAT,
            version: env!("CARGO_PKG_VERSION").to_owned(),
            seed: run.schedule().seed.to_string(),
            language: lang,
            explanations: subjects.iter().map(report).collect(),
            phases: PhaseReport::all(diagnosed, &sentences),
            story: StoryReport::new(diagnosed, &sentences),
            luck: LuckReport::new(diagnosed, lang),
        }
    }
}

impl ExplanationReport {
    /// An explanation in words.
    fn new(diagnosed: &Diagnosed, subject: &Subject, sentences: &Sentences) -> ExplanationReport {
        let explanation = &diagnosed.why().explain(subject);
        let Subject { time, until, fact, partition, what } = &explanation.subject;
        let partition = partition.map(|partition| sentences.names().partition(partition));
        let links = references(&explanation.reasons, &explanation.features).into_iter();
        let setting = |setting: &Setting| SettingReport {
            name: setting.key.to_owned(),
            value: value(setting),
            source: sentences.source(setting),
        };
        ExplanationReport {
            time_us: time.0,
            until_us: until.map(micros),
            partition: partition.map(str::to_owned),
            fact: fact.map(|fact| fact.0),
            kind: kind::of(what),
            text: sentences.subject(&explanation.subject),
            reason: StoryWriter::new(diagnosed, sentences).main_reason(explanation),
            reasons: explanation.reasons.iter().map(|r| ReasonReport::new(r, sentences)).collect(),
            settings: settings(&explanation.reasons).iter().map(setting).collect(),
            rules: explanation.rules().into_iter().map(str::to_owned).collect(),
            links: links
                .map(|reference| LinkReport { title: reference.title(), url: reference.url() })
                .collect(),
        }
    }
}

impl ReasonReport {
    fn new(reason: &Reason, sentences: &Sentences) -> ReasonReport {
        ReasonReport {
            kind: kind::of_reason(&reason.because),
            time_us: reason.time.map(micros),
            fact: reason.fact.map(|fact| fact.0),
            text: sentences.reason(reason),
        }
    }
}

fn micros(time: Time) -> u64 {
    time.0
}
