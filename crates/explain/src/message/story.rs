//! The one answer about a run, which the tool, the page, figures and JSON all print: two lines,
//! what each client saw, and the rows of the largest harm.

mod absorption;
mod blocks;
mod clients;
mod notes;
mod reason;
mod sections;
mod steps;

pub use clients::Client;
pub use sections::Section;
pub use steps::{Step, Table};

use highwater_sim::Run;
use highwater_sim::ledger::harms::Harms;
use highwater_words::{ReasonTexts, RowTexts};

use super::waits::paragraph;
use super::{Names, Sentences, headline, join};
use crate::Diagnosed;
use crate::assessment::Conclusion;
use crate::causes::{Causes, Kind};
use crate::diagnosis::Diagnosis;
use crate::diagnosis::rows::Shown;
use crate::why::{What, Why};

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Story {
    /// The worst harm.
    pub kind: Option<Kind>,
    /// The harm, and who was spared.
    pub headline: String,
    /// The sentence of the largest row, or of the rule that decided.
    pub reason: String,
    /// Empty if the headline has said it all.
    pub clients: Vec<Client>,
    /// The rows of the worst harm. Without a harm, the faults and what they changed.
    pub table: Table,
    /// The worst first.
    pub further: Vec<Further>,
    /// The duplicates that the headline names after another harm, with their own reason.
    pub beside: Option<String>,
    /// What held, how much of the harm is chance, and other ways to it.
    pub notes: Vec<String>,
    /// The key of the setting that decided.
    pub setting: Option<&'static str>,
}

/// A harm after the first.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Further {
    pub kind: Kind,
    pub harm: String,
    /// `None` if a worse harm has the same.
    pub reason: Option<String>,
    pub table: Table,
}

impl Further {
    pub fn line(&self) -> String {
        self.reason.as_ref().map_or_else(|| self.harm.clone(), |it| join(&self.harm, it))
    }
}

pub struct StoryWriter<'a> {
    why: Why<'a>,
    pub(crate) sentences: &'a Sentences,
    pub(super) diagnosis: &'a Diagnosis,
    causes: &'a Causes,
}

impl<'a> StoryWriter<'a> {
    pub fn new(diagnosed: &'a Diagnosed, sentences: &'a Sentences) -> Self {
        let Diagnosed { diagnosis, causes, .. } = diagnosed;
        StoryWriter { why: diagnosed.why(), sentences, diagnosis, causes }
    }

    pub(crate) fn why(&self) -> &Why<'a> {
        &self.why
    }

    pub(crate) fn run(&self) -> &'a Run {
        self.why.run()
    }

    pub(crate) fn harms(&self) -> &Harms {
        &self.diagnosis.assessment.harms
    }

    pub(crate) fn names(&self) -> &Names {
        self.sentences.names()
    }

    pub(crate) fn reasons(&self) -> &'static ReasonTexts {
        highwater_words::reason(self.sentences.lang())
    }

    fn texts(&self) -> &'static RowTexts {
        highwater_words::row(self.sentences.lang())
    }

    /// The bug by which replicas have diverged, if line one names that beside a loss.
    fn bug_in_line_one(&self) -> Option<Kind> {
        let bug_of = |kind| self.diagnosis.causes(Some(kind)).first().and_then(|it| it.bug);
        let is_new = self.diagnosis.first_kind() == Some(Kind::Lost)
            && bug_of(Kind::Lost).is_none()
            && bug_of(Kind::Diverged).is_some();
        is_new.then_some(Kind::Diverged)
    }

    fn line_two(&self) -> String {
        let t = self.reasons();
        let first = self.diagnosis.first_kind();
        let kinds = first.into_iter().chain(self.bug_in_line_one());
        let mut sentences = Vec::from_iter(kinds.filter_map(|kind| self.reason_for(kind)));
        if first.is_none() {
            sentences
                .extend(self.reasons_without_harm().into_iter().take(self.absorbed_in_line_two()));
        }
        let mut subjects = self.why.subjects().iter();
        if self.why.features().elects_most_up_to_date
            && subjects.clone().any(|it| matches!(it.what, What::Elected { .. }))
        {
            sentences.push(t.longest_log.to_owned());
        }
        let has_commands = self.diagnosis.script.iter().any(|event| event.is_command);
        match first {
            _ if !sentences.is_empty() => paragraph(sentences),
            Some(_) => t.unknown.to_owned(),
            None if self.diagnosis.assessment.stopped.is_some() => t.rest_unknown.to_owned(),
            None if has_commands && !subjects.any(|it| it.what.is_change()) => {
                t.no_change.to_owned()
            }
            None => t.no_failure.to_owned(),
        }
    }

    pub fn story(&self) -> Story {
        let assessment = &self.diagnosis.assessment;
        let lang = self.sentences.lang();
        let kind = self.diagnosis.first_kind();
        let absorbed = if kind.is_none() { self.reasons_without_harm() } else { Vec::new() };
        let held = assessment.conclusions[1..].iter();
        let held = held.filter(|it| matches!(it, Conclusion::ExactlyOnce { .. }));
        let notes = absorbed.into_iter().skip(self.absorbed_in_line_two());
        let notes = notes.chain(held.map(|conclusion| conclusion.sentence(lang)));
        let further = self.further();
        let repeats = assessment.repeats_in_line_one().map(|harm| harm.impact.kind);
        let beside = further.iter().find(|it| Some(it.kind) == repeats && it.reason.is_some());
        Story {
            kind,
            beside: beside.map(Further::line),
            headline: assessment.first_line(lang),
            reason: self.line_two(),
            clients: self.what_clients_saw(),
            table: self.table(kind, &Shown::of(self.diagnosis.rows(kind))),
            further,
            notes: notes.chain(self.notes_of_trials()).collect(),
            setting: self.deciding_setting(),
        }
    }

    /// Each harm as a verdict states it, the worst first. Writes can have two sentences.
    fn statements(&self) -> Vec<(Kind, String)> {
        let (assessment, lang) = (&self.diagnosis.assessment, self.sentences.lang());
        let stated = assessment.conclusions.iter();
        let stated = stated.filter_map(|it| Some((it.kind()?, it.sentence(lang))));
        let unfinished = assessment.notices.iter().find(|notice| notice.is_harm());
        stated.chain(unfinished.map(|it| (Kind::Unfinished, headline::notice(it, lang)))).collect()
    }

    fn further(&self) -> Vec<Further> {
        let statements = self.statements();
        let further = |(place, (kind, harm)): (usize, &(Kind, String))| {
            let mut worse = statements[..place].iter().map(|(kind, _)| *kind);
            let is_second = worse.clone().any(|other| other == *kind);
            let is_said = worse.any(|other| self.diagnosis.have_same_reason(other, *kind))
                || self.bug_in_line_one() == Some(*kind);
            let rows = if is_second { &[] } else { self.diagnosis.rows(Some(*kind)) };
            Further {
                kind: *kind,
                harm: harm.clone(),
                reason: if is_second || is_said { None } else { self.reason_for(*kind) },
                table: self.table(Some(*kind), &Shown::of(rows)),
            }
        };
        statements.iter().enumerate().skip(1).map(further).collect()
    }
}
