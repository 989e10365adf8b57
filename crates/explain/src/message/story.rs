//! Internal, and no part of the released interface: the one story of a run, which the tool, the
//! page, figures and JSON all print. It selects and words what others have found.

mod moments;
mod notes;
mod obstacles;
mod reason;
mod records;
mod steps;

use highwater_sim::Ledger;
use highwater_sim::ledger::Interval;
use highwater_words::{ReasonTexts, StepTexts, count};

use super::figures::rough_instant;
use super::{Names, Sentences, headline, join};
use crate::causes::{Causes, Kind};
use crate::why::{Diagnosis, Root, Row, Why};
use crate::{Assessment, Headline};

/// Of more further harms than this, the worst gets a line, and the others are named.
const FURTHER_MAX: usize = 2;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Story {
    /// The worst harm.
    pub kind: Option<Kind>,
    /// The harm, and who was spared.
    pub headline: String,
    /// Why, with the setting that decided.
    pub reason: String,
    /// At most six, in order of time.
    pub steps: Vec<Step>,
    /// The worst first.
    pub further: Vec<Further>,
    /// How much of the harm is chance, and other ways to it.
    pub notes: Vec<String>,
    /// The actions of the schedule that the steps tell, and those that they had no room for.
    pub told: Vec<u32>,
    pub untold: Vec<u32>,
    /// How many events the steps had no room for.
    pub left_out: usize,
    /// The key of the setting that decided.
    pub setting: Option<&'static str>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Step {
    pub when: Interval,
    pub text: String,
    /// Whether somebody was held up in that time.
    pub is_wait: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Further {
    pub kind: Kind,
    pub harm: String,
    /// `None` if an earlier line has it.
    pub reason: Option<String>,
    pub is_in_steps: bool,
}

impl Step {
    /// `10–18 s`
    pub fn time(&self) -> String {
        match [self.when.0, self.when.1].map(rough_instant) {
            [from, to] if from == to => from,
            [from, to] => format!(
                "{}–{to}",
                from.strip_suffix(" s").filter(|_| to.ends_with(" s")).unwrap_or(&from)
            ),
        }
    }
}

impl Further {
    pub fn line(&self) -> String {
        self.reason.as_ref().map_or_else(|| self.harm.clone(), |it| join(&self.harm, it))
    }
}

impl Story {
    /// What follows the steps: the notes, how much is left out, and the further harms.
    pub fn ending(&self, lang: highwater_words::Lang) -> Vec<String> {
        let (t, list) = (highwater_words::step(lang), highwater_words::texts(lang).why.list);
        let lines = if self.further.len() > FURTHER_MAX { 1 } else { self.further.len() };
        let (shown, rest) = self.further.split_at(lines);
        let shown =
            shown.iter().map(|own| if own.is_in_steps { own.harm.clone() } else { own.line() });
        let names = rest.iter().map(|own| crate::contrast::Measure::of(own.kind).name(lang));
        let names = crate::why::each_once(names);
        let more = (!rest.is_empty()).then(|| t.more_harms(&count(names.len()), &names.join(list)));
        let left_out = (self.left_out > 0).then(|| t.left_out(&count(self.left_out)));
        self.notes.iter().cloned().chain(left_out).chain(shown).chain(more).collect()
    }
}

pub struct StoryWriter<'a> {
    why: &'a Why<'a>,
    sentences: &'a Sentences,
    assessment: &'a Assessment,
    diagnosis: Diagnosis,
}

impl<'a> StoryWriter<'a> {
    pub fn new(why: &'a Why<'a>, sentences: &'a Sentences, assessment: &'a Assessment) -> Self {
        StoryWriter { why, sentences, assessment, diagnosis: why.diagnosis_with_bug() }
    }

    fn names(&self) -> &Names {
        self.sentences.names()
    }

    fn reasons(&self) -> &'static ReasonTexts {
        highwater_words::reason(self.sentences.lang())
    }

    fn texts(&self) -> &'static StepTexts {
        highwater_words::step(self.sentences.lang())
    }

    pub fn diagnosis(&self) -> &Diagnosis {
        &self.diagnosis
    }

    /// The harm of line one.
    fn worst(&self) -> Option<Kind> {
        match self.assessment.leading_notice() {
            Some(notice) if notice.is_harm() => Some(Kind::Unfinished),
            _ => self.assessment.headline().kind(),
        }
    }

    /// The first root of a harm that has words, and those words.
    fn explained(&self, kind: Option<Kind>) -> Option<(&Root, String)> {
        let (root, text) =
            self.diagnosis.of(kind).find_map(|root| Some((root, self.reason_of(root)?)))?;
        Some((root, self.with_share(root, text)))
    }

    /// The root of line two. A bug that has left different logs goes before the loss beside it.
    fn lead(&self) -> Option<(&Root, String)> {
        let is_listed = |own: &(&Root, String)| own.0.row != Row::Unlisted;
        let own = self.explained(self.worst());
        // Writes that fail at once have waited for nothing.
        let failed =
            || self.explained(Some(Kind::Failed)).filter(|_| self.worst() == Some(Kind::Writes));
        let own = own.clone().filter(is_listed).or_else(|| failed().filter(is_listed)).or(own);
        let is_plain = own.as_ref().is_some_and(|(root, _)| root.row > Row::KnownBug);
        let bug = self.explained(Some(Kind::Diverged)).filter(|(root, _)| root.bug.is_some());
        bug.filter(|_| is_plain && self.worst() == Some(Kind::Lost)).or(own)
    }

    /// Line two.
    pub fn reason(&self) -> String {
        self.line_two(self.lead().as_ref())
    }

    fn line_two(&self, lead: Option<&(&Root, String)>) -> String {
        lead.map_or_else(|| self.without_root().to_owned(), |(_, text)| text.clone())
    }

    /// The reason of one harm.
    pub fn reason_for(&self, kind: Kind) -> Option<String> {
        self.explained(Some(kind)).map(|(_, text)| text)
    }

    fn without_root(&self) -> &'static str {
        let (t, run) = (self.reasons(), self.why.run());
        let mut done =
            run.history().actions.iter().map(|it| &run.schedule().actions[it.1 as usize]);
        let all = Vec::from_iter(run.history().partitions.iter().map(|own| own.partition));
        match self.worst() {
            Some(_) => t.unknown,
            None if !self.why.turns(&all).is_empty() => t.only_internal,
            None if done.any(|timed| timed.action.undo().is_some()) => t.no_change,
            None => t.no_failure,
        }
    }

    pub fn story(&self, ledger: &Ledger) -> Story {
        let none = Causes::default();
        let (lead, causes) = (self.lead(), self.why.causes().unwrap_or(&none));
        let root = lead.as_ref().map(|(root, _)| *root);
        let mut story = Story {
            kind: self.worst(),
            headline: self.assessment.first_line(self.sentences.lang()),
            reason: self.line_two(lead.as_ref()),
            setting: root.and_then(|root| self.setting_of(root)),
            ..Story::default()
        };
        let told = self.tell(&mut story, self.moments(ledger, causes, root));
        story.further = without_repeats(&story, self.further(lead, &told));
        story.notes = self.notes(causes, &story);
        story
    }

    /// `told` has the places of the obstacles that are in the steps.
    fn further(&self, lead: Option<(&Root, String)>, told: &[usize]) -> Vec<Further> {
        let (lang, mut all) = (self.sentences.lang(), Vec::<Further>::new());
        let mut said = Vec::from_iter(lead);
        let is_in_line_one = |own: &Headline| {
            own == self.assessment.headline()
                || matches!(own, Headline::Duplicated(_))
                    && self.assessment.copies_in_line_one().is_some()
                || matches!(own, Headline::Diverged { .. }) && self.worst() == Some(Kind::Lost)
        };
        for statement in self.assessment.statements() {
            let Some(kind) = statement.kind() else { continue };
            let is_new = |(root, text): &(&Root, String)| {
                said.iter().all(|(known, words)| !known.is_like(root) && words != text)
            };
            // The event that stopped a producer would only repeat the harm.
            let says_more = |(root, _): &(&Root, String)| {
                kind != Kind::ProducerFailed || root.row != Row::Unlisted
            };
            let limit = || {
                let root = self.diagnosis.of(Some(kind)).find(|own| own.row == Row::GaveUp)?;
                Some((root, self.reason_of(root)?)).filter(is_new)
            };
            let own = self.explained(Some(kind)).filter(is_new).filter(says_more).or_else(limit);
            let harm = match (is_in_line_one(statement), &own) {
                (false, _) => self.assessment.sentence(statement, lang),
                (true, Some(_)) if kind == Kind::Lost => self.reasons().of_the_loss.to_owned(),
                (true, Some(_)) if kind == Kind::Duplicated => self.reasons().of_the_copies.into(),
                (true, _) => continue,
            };
            let obstacle = own.as_ref().and_then(|(root, _)| root.wait.as_ref());
            let is_in_steps = obstacle.is_some_and(|(own, _)| {
                told.iter().any(|place| std::rc::Rc::ptr_eq(own, &self.diagnosis.obstacles[*place]))
            });
            let reason = own.as_ref().map(|(_, text)| text.clone());
            all.push(Further { kind, harm, reason, is_in_steps });
            said.extend(own);
        }
        let unfinished = self.assessment.notices.iter().find(|notice| notice.is_harm());
        if let Some(notice) = unfinished.filter(|_| self.worst() != Some(Kind::Unfinished)) {
            let (kind, harm) = (Kind::Unfinished, headline::notice(notice, lang));
            let reason = self.reason_for(kind).filter(|it| said.iter().all(|own| own.1 != *it));
            all.push(Further { kind, harm, reason, is_in_steps: false });
        }
        all
    }
}

/// The sentences of a text, each with its full stop.
pub fn sentences_of(text: &str) -> impl Iterator<Item = &str> {
    let all = text.split_inclusive(". ").flat_map(|own| own.split_inclusive('。'));
    all.map(str::trim).filter(|own| !own.is_empty())
}

/// Takes the sentences out of further reasons that an earlier line has.
fn without_repeats(story: &Story, mut all: Vec<Further>) -> Vec<Further> {
    let lines = story.steps.iter().map(|step| &*step.text).chain([&*story.reason]);
    let mut said: Vec<String> = lines.flat_map(sentences_of).map(str::to_owned).collect();
    for own in &mut all {
        let reason = own.reason.take().unwrap_or_default();
        let new = sentences_of(&reason).map(str::to_owned).filter(|it| !said.contains(it));
        let new: Vec<String> = new.collect();
        said.extend(new.iter().cloned());
        own.reason = new.into_iter().reduce(|all, next| join(&all, &next));
    }
    all
}
