//! The verdict on a run, for every place that shows one: what happened to data, writes and reads,
//! why, what is left open, and why expectations failed.

use crate::assessment::{Assessment, Part};
use crate::headline::{GroupStatement, Headline, Totals, Trouble};
use crate::message::figures::count;
use crate::message::{Sentences, headline};
use crate::why::{self, Because, Explanation, Point, What, Why};
use highwater_protocol::FactId;
use highwater_scenario::ast::Measure;
use highwater_scenario::{Expectation, Lang, Subject};
use highwater_sim::Run;
use highwater_sim::ledger::Ledger;
use std::collections::BTreeSet;

#[derive(Debug)]
pub struct Verdict<'a> {
    pub headline: Headline,
    pub assessment: Assessment,
    run: &'a Run,
    ledger: Ledger,
    why: Why<'a>,
    sentences: Sentences,
}

impl<'a> Verdict<'a> {
    pub fn new(run: &'a Run, lang: Lang) -> Verdict<'a> {
        let ledger = run.ledger();
        let assessment = Assessment::new(run, &Totals::of(&run.outcome()), &ledger);
        let (headline, why) = (assessment.headline().clone(), Why::with(run, &ledger));
        Verdict { headline, assessment, run, ledger, why, sentences: Sentences::new(run, lang) }
    }

    pub fn ledger(&self) -> &Ledger {
        &self.ledger
    }

    pub fn why(&self) -> &Why<'a> {
        &self.why
    }

    /// The worst that happened, its causes in order of time, the rest about data, writes and reads,
    /// and the remarks. One or two sentences each.
    pub fn lines(&self) -> Vec<String> {
        let (lang, assessment) = (self.sentences.lang(), &self.assessment);
        let mut lines = vec![self.headline.sentence(lang)];
        let worst = self.explanation();
        lines.extend(worst.iter().flat_map(|worst| self.cause(worst)));
        for part in Part::ALL {
            let rest = assessment.about(part).filter(|statement| **statement != self.headline);
            for statement in rest {
                lines.push(headline::sentence(statement, lang));
                lines.extend(self.cause_of_skip(statement));
            }
            // The first sentence always says what became of the data.
            if part != Part::Data && assessment.about(part).next().is_none() {
                lines.push(self.part(part));
            }
        }
        let later = worst.and_then(|worst| worst.gist.later);
        let is_said = later.is_some_and(|it| matches!(it.point, Point::NoController { .. }));
        let remarks = remarks(&self.why, assessment, &self.sentences);
        let remarks =
            remarks.into_iter().filter(|it| !is_said || it.kind != RemarkKind::Controllers);
        lines.extend(remarks.map(|remark| remark.text));
        let run_on = |open| headline::run_on(open, self.run.schedule(), self.sentences.names());
        lines.extend(assessment.unfinished.as_ref().map(run_on));
        lines
    }

    /// Why a group skipped records, even if a loss has taken the headline.
    fn cause_of_skip(&self, statement: &Headline) -> Option<String> {
        let skip = self.why.about(Some(statement).filter(|it| it.is_skip())?)?;
        let mut explanation = self.why.explain(skip);
        // The causes of the loss have named the faults that they share.
        let told = self.explanation().map(|worst| blamed(&worst)).unwrap_or_default();
        if blamed(&explanation).is_subset(&told) {
            explanation.gist.earlier = None;
        }
        Some(self.sentences.gist(&explanation))
    }

    /// The causes of the worst event, and how much of the headline that is if it isn't all.
    fn cause(&self, worst: &Explanation) -> Vec<String> {
        let texts = highwater_words::texts(self.sentences.lang()).verdict;
        let alike = self.records_alike(worst);
        let mut whole = worst.clone();
        if let What::Lost { count, .. } | What::Duplicated { count, .. } = &mut whole.subject.what {
            *count = alike;
        }
        let mut lines = self.sentences.cause(&whole);
        match &self.headline {
            Headline::WriteOutage(outage)
            | Headline::ReadOutage(outage)
            | Headline::Group(GroupStatement { trouble: Trouble::Idle(outage), .. })
                if outage.intervals.len() > 1 =>
            {
                lines.iter_mut().take(1).for_each(|line| *line = texts.longest(line));
            }
            Headline::Lost(all)
            | Headline::Group(GroupStatement {
                trouble: Trouble::Skipped(all) | Trouble::Repeated(all),
                ..
            }) => lines.extend((alike < *all).then(|| texts.explains(&count(alike)))),
            _ => {}
        }
        lines
    }

    /// How many records were lost, skipped, repeated or written again because of the same faults as
    /// these.
    fn records_alike(&self, worst: &Explanation) -> u64 {
        let records = |subject: &why::Subject| match (&subject.what, &worst.subject.what) {
            (What::Lost { count, .. }, What::Lost { .. })
            | (What::Duplicated { count, .. }, What::Duplicated { .. }) => Some(*count),
            (What::Skipped { group, records, .. }, What::Skipped { group: own, .. })
            | (What::Repeated { group, records, .. }, What::Repeated { group: own, .. }) => {
                (group == own).then_some(*records)
            }
            _ => None,
        };
        let (faults, all) = (blamed(worst), self.why.subjects().iter());
        let groups =
            all.filter(|it| records(it).is_some() && !self.why.is_grouped_with_earlier(it));
        let alike = groups.map(|it| self.why.group(it).explanation).filter(|it| {
            let own = blamed(it);
            (own == faults || !own.is_disjoint(&faults)) && way(it) == way(worst)
        });
        // Of duplicates, only one or several is said.
        let is_twice = matches!(worst.subject.what, What::Duplicated { .. });
        let most = if is_twice { 2 } else { usize::MAX };
        alike.take(most).filter_map(|it| records(&it.subject)).sum()
    }

    /// All that there is to say about data, writes or reads.
    pub fn part(&self, part: Part) -> String {
        headline::part(&self.assessment, part, self.sentences.lang())
    }

    /// The worst that happened, and the most important reason: one sentence each.
    pub fn in_short(&self) -> Vec<String> {
        let reason = self.explanation().map(|worst| self.sentences.gist(&worst));
        [self.headline.sentence(self.sentences.lang())].into_iter().chain(reason).collect()
    }

    /// The same for skipped records, whatever else happened; `None` if no group skipped any.
    pub fn skips_in_short(&self) -> Option<Vec<String>> {
        let statement = self.assessment.about(Part::Reads).find(|it| it.is_skip())?;
        let reason = self.why.about(statement).map(|it| self.sentences.gist(&self.why.explain(it)));
        Some(
            [headline::sentence(statement, self.sentences.lang())]
                .into_iter()
                .chain(reason)
                .collect(),
        )
    }

    /// Why the worst happened, and all that went the same way.
    pub fn explanation(&self) -> Option<Explanation> {
        self.worst().map(|worst| self.why.group(worst).explanation)
    }

    /// The harm that the headline is about, if there is any.
    pub fn worst(&self) -> Option<&why::Subject> {
        self.why.about(&self.headline)
    }

    /// Why an expectation failed, by the fact that decided it: what happened, then why, in one
    /// sentence each. Empty if no single fact decided it, or if the verdict already says it.
    pub fn explain(&self, expectation: &Expectation, fact: Option<FactId>) -> Vec<String> {
        let of_records = self.why().subjects().iter().find(|subject| {
            let (producer, selected) = match subject.what {
                What::Lost { producer, .. } => {
                    (producer, matches!(expectation.measure, Measure::Lost | Measure::LostValues))
                }
                What::AtRisk { producer, .. } => (producer, expectation.measure == Measure::AtRisk),
                What::Duplicated { producer, .. } => (
                    producer,
                    matches!(expectation.measure, Measure::Duplicated | Measure::DuplicatedValues),
                ),
                _ => return false,
            };
            let own = match expectation.subject {
                Subject::Producer(index) => self.run.producer_node(usize::from(index)) == producer,
                _ => true,
            };
            selected && own
        });
        let of_group = || {
            self.why().subjects().iter().find(|subject| {
                match (&subject.what, expectation.measure) {
                    (What::Skipped { group, .. }, Measure::Skipped)
                    | (What::Repeated { group, .. }, Measure::Repeated) => {
                        !matches!(expectation.subject, Subject::Group(id) if id != group.0)
                    }
                    _ => false,
                }
            })
        };
        let subject = of_records.or_else(of_group).or_else(|| self.why().of_fact(fact?));
        let subject = subject.filter(|subject| self.worst() != Some(*subject));
        let explained = subject.map(|subject| self.why().explain(subject));
        explained.map_or_else(Vec::new, |explained| self.sentences.explanation(&explained))
    }
}

fn blamed(explanation: &Explanation) -> BTreeSet<FactId> {
    explanation.gist.blamed().map(|fault| fault.fact).collect()
}

/// How a group came to skip or repeat records, or that lost records never reached a log.
fn way(explanation: &Explanation) -> Option<&'static str> {
    explanation.reasons.iter().find_map(|reason| match reason.because {
        Because::Group(because) => Some(because.name()),
        Because::NeverAppended { .. } => Some(reason.because.name()),
        _ => None,
    })
}

/// Something that a reader must know without asking for it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Remark {
    pub kind: RemarkKind,
    pub text: String,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RemarkKind {
    Controllers,
    StoppedItself,
    Diverged,
    NotSimulated,
    Unfinished,
}

/// The remarks on a run. Of several events of a kind, they name the longest or else the first.
pub fn remarks(why: &Why<'_>, assessment: &Assessment, sentences: &Sentences) -> Vec<Remark> {
    let event = |kind, is_it: fn(&What) -> bool| {
        let all = why.subjects().iter().rev().filter(|subject| is_it(&subject.what));
        let subject = all.max_by_key(|subject| subject.length())?;
        let is_headline = why.about(assessment.headline()) == Some(subject);
        let text = sentences.subject(subject) + sentences.full_stop();
        (!is_headline).then_some(Remark { kind, text })
    };
    let events = [
        event(RemarkKind::Controllers, |what| matches!(what, What::NoController { .. })),
        event(RemarkKind::Diverged, |what| matches!(what, What::Diverged { .. })),
        event(RemarkKind::StoppedItself, |what| matches!(what, What::StoppedItself { .. })),
    ];
    let names = sentences.names();
    let omitted = headline::not_simulated(why.run().schedule(), names).into_iter();
    let omitted = omitted.map(|text| Remark { kind: RemarkKind::NotSimulated, text });
    let open = assessment.unfinished.iter().map(|open| headline::unfinished(open, names));
    let open = open.map(|text| Remark { kind: RemarkKind::Unfinished, text });
    events.into_iter().flatten().chain(omitted).chain(open).collect()
}
