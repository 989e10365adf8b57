//! The answer in full, for `why --all` and the page's "Why": the same rows, each with its evidence.

use highwater_protocol::Micros;
use highwater_protocol::order::each_once;
use highwater_sim::ledger::harms::{Kind, Owner};
use highwater_words::count;

use super::{Step, StoryWriter};
use crate::diagnosis::rows::{Row, Shown};
use crate::message::Sentences;
use crate::why::{Reason, Subject, in_order};

/// So many parts of a harm are named and explained. The others are counted.
const PARTS_MAX: usize = 12;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Section {
    pub heading: String,
    /// The reason, and which records or times the harm consists of.
    pub lines: Vec<String>,
    /// Each row with its chain of waits or its evidence.
    pub rows: Vec<(Step, Vec<Reason>)>,
}

impl Section {
    /// All of it, for a place that has no table.
    pub fn sentences(&self, sentences: &Sentences) -> Vec<String> {
        let mut all = Vec::from_iter((!self.heading.is_empty()).then(|| self.heading.clone()));
        all.extend(self.lines.iter().cloned());
        for (step, reasons) in &self.rows {
            all.push(sentences.dated(step.when(), &step.line()));
            all.extend(in_order(reasons, step.when().1).iter().map(|it| sentences.together(it)));
        }
        all
    }
}

impl StoryWriter<'_> {
    /// Every harm of every client, the worst first, and then all other events.
    pub fn in_full(&self) -> Vec<Section> {
        let mut statements = self.statements();
        statements.dedup_by_key(|(kind, _)| *kind);
        let mut all = Vec::new();
        for (kind, heading) in statements {
            let impact = self.harms().impacts.iter().find(|impact| impact.kind == kind);
            let worst = impact.map_or(0, |impact| impact.of);
            let mut section = self.of_harm(kind, worst, heading, self.diagnosis.rows(Some(kind)));
            section.lines.splice(..0, self.reason_for(kind));
            all.push(section);
            let others = self.harms().scorecards.of(kind.owner());
            let others = others.filter(|card| card.index != worst && has_rows_of_its_own(kind));
            all.extend(others.filter_map(|card| {
                let heading = self.harm_of(card, kind)?;
                let (causes, script) = (self.diagnosis.causes(Some(kind)), &self.diagnosis.script);
                let rows =
                    self.why.rows_of_harm(self.harms().get(kind)?, card.index, causes, script);
                Some(self.of_harm(kind, card.index, heading, &rows))
            }));
        }
        let others = self.why.subjects().iter().filter(|subject| {
            !subject.harms().iter().any(|kind| self.harms().is_stated(*kind))
                && !self.why.is_grouped_with_earlier(subject)
        });
        let rows = Vec::from_iter(others.map(|subject| self.event(subject)));
        let heading = self.texts().events.to_owned();
        all.extend((!rows.is_empty()).then(|| Section { heading, lines: Vec::new(), rows }));
        all
    }

    fn of_harm(&self, kind: Kind, of: u16, heading: String, rows: &[Row]) -> Section {
        let is_its = |subject: &&Subject| {
            self.diagnosis.kind_of(subject) == Some(kind)
                && (!has_rows_of_its_own(kind) || self.why.is_of(subject, of))
                && !self.why.is_grouped_with_earlier(subject)
        };
        let subjects = Vec::from_iter(self.why.subjects().iter().filter(is_its));
        let (mut lines, mut reasons) = (Vec::new(), Vec::new());
        for subject in subjects.iter().take(PARTS_MAX) {
            let (whole, values) = self.why.whole(subject);
            lines.push(self.closed(self.sentences.subject_with(&whole, &values)));
            reasons.extend(if kind.is_wait() {
                Vec::new()
            } else {
                self.why.explain(&whole).reasons
            });
        }
        let more = subjects.len().saturating_sub(PARTS_MAX);
        lines.extend((more > 0).then(|| self.texts().more_parts(&count(more))));
        Section { heading, lines, rows: self.with_evidence(rows, &each_once(reasons.into_iter())) }
    }

    /// One part of a harm with its rows, or any other event as one row.
    pub fn of_subject(&self, subject: &Subject) -> Section {
        let (whole, values) = self.why.whole(subject);
        let explanation = self.why.explain(&whole);
        let rows = self.with_evidence(&self.why.rows_of_subject(subject), &explanation.reasons);
        if rows.is_empty() {
            return Section { rows: vec![self.event(subject)], ..Section::default() };
        }
        let heading = self.closed(self.sentences.subject_with(&whole, &values));
        Section { heading, lines: vec![self.main_reason(&explanation)], rows }
    }

    fn event(&self, subject: &Subject) -> (Step, Vec<Reason>) {
        let (whole, _) = self.why.whole(subject);
        (self.step(&Row::of_event(&whole), None), self.why.explain(&whole).reasons)
    }

    /// The rows keep the numbers that they have in the short answer and in the charts.
    fn with_evidence(&self, rows: &[Row], reasons: &[Reason]) -> Vec<(Step, Vec<Reason>)> {
        let first = Shown::of(self.diagnosis.rows(self.diagnosis.first_kind()));
        let steps = rows.iter().map(|row| self.step(row, first.number(row)));
        let evidence = self.why.evidence_for(rows, reasons).into_iter();
        steps.zip(evidence.map(|reasons| self.without_repeats(reasons))).collect()
    }

    /// Several partitions can have the same evidence.
    fn without_repeats(&self, mut reasons: Vec<Reason>) -> Vec<Reason> {
        let mut said = Vec::new();
        let second = |reason: &Reason| reason.time.map(|time| time.0 / Micros::from_secs(1).0);
        reasons.retain(|reason| {
            let own = (second(reason), self.sentences.because(reason));
            let is_new = !said.contains(&own);
            said.push(own);
            is_new
        });
        reasons
    }
}

/// A harm to a topic's records has one list of rows for all producers.
fn has_rows_of_its_own(kind: Kind) -> bool {
    kind.owner() != Owner::Partition && (kind.is_wait() || kind.owner() == Owner::Group)
}
