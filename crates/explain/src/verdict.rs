//! The verdict on a run, for every place that shows one: what happened to data, writes and reads,
//! why, what is left open, and why expectations failed.

use crate::assessment::{Assessment, Part};
use crate::causes::{Causes, Faults, Inquiry, Kind};
use crate::headline::{Headline, Totals};
use crate::message::causes::CauseWriter;
use crate::message::{Sentences, headline};
use crate::why::{self, Explanation, What, Why};
use highwater_protocol::ErrorCode;
use highwater_protocol::FactId;
use highwater_scenario::ast::Measure;
use highwater_scenario::{Expectation, Lang, Plan, Subject};
use highwater_sim::Outcome;
use highwater_sim::Run;
use highwater_sim::ledger::Answer;
use highwater_sim::ledger::Ledger;
use highwater_sim::pause::at_once;
use std::cell::OnceCell;
use std::sync::Arc;

#[derive(Debug)]
pub struct Verdict<'a> {
    pub headline: Headline,
    pub assessment: Assessment,
    run: &'a Run,
    ledger: Ledger,
    #[doc(hidden)]
    pub outcome: Outcome,
    why: Why<'a>,
    sentences: Sentences,
    plan: Option<&'a Plan>,
    /// Found when they are first needed.
    causes: OnceCell<Arc<Causes>>,
}

impl<'a> Verdict<'a> {
    /// Its causes come from trials, in which like actions at one instant count as one fault.
    pub fn new(run: &'a Run, lang: Lang) -> Verdict<'a> {
        let (outcome, ledger) = (run.outcome(), run.ledger());
        let assessment = Assessment::new(run, &Totals::of(&outcome), &ledger);
        let (headline, why) = (assessment.headline().clone(), Why::with(run, &ledger));
        let (sentences, causes) = (Sentences::new(run, lang), OnceCell::new());
        Verdict { headline, assessment, run, ledger, outcome, why, sentences, plan: None, causes }
    }

    /// The same for a run of `plan`: each line of its script is a fault.
    #[doc(hidden)]
    pub fn of(plan: &'a Plan, run: &'a Run, lang: Lang) -> Verdict<'a> {
        Verdict { plan: Some(plan), ..Verdict::new(run, lang) }
    }

    pub fn ledger(&self) -> &Ledger {
        &self.ledger
    }

    pub fn why(&self) -> &Why<'a> {
        self.causes();
        &self.why
    }

    /// The search for its causes, for callers that show progress or keep the result.
    #[doc(hidden)]
    pub fn inquiry(&self) -> Inquiry {
        Inquiry::new(self.plan, self.run, &self.assessment)
    }

    #[doc(hidden)]
    pub fn set_causes(&self, causes: Arc<Causes>) {
        self.why.reading().set_causes(Arc::clone(self.causes.get_or_init(|| causes)));
    }

    #[doc(hidden)]
    pub fn causes(&self) -> &Arc<Causes> {
        let causes = self.causes.get_or_init(|| Arc::new(at_once(self.inquiry().causes())));
        self.why.reading().set_causes(Arc::clone(causes));
        causes
    }

    #[doc(hidden)]
    pub fn writer(&self) -> CauseWriter<'_> {
        let Verdict { why, ledger, sentences, assessment, .. } = self;
        CauseWriter { causes: self.causes(), why, ledger, sentences, assessment }
    }

    /// The worst that happened, its causes in order of time, the rest about data, writes and reads,
    /// and the remarks. One or two sentences each.
    pub fn lines(&self) -> Vec<String> {
        let (lang, assessment) = (self.sentences.lang(), &self.assessment);
        let mut lines = Lines { writer: self.writer(), all: Vec::new(), named: Faults::new() };
        lines.all.push(assessment.first_line(lang));
        let is_notice_first = assessment.leading_notice().is_some();
        lines.add_causes(if is_notice_first {
            Some(Kind::Unfinished)
        } else {
            self.headline.kind()
        });
        let mut explained = vec![self.headline.kind()];
        for part in Part::ALL {
            for statement in assessment.about(part).filter(|it| **it != self.headline) {
                lines.all.push(headline::sentence(statement, lang));
                if !explained.contains(&statement.kind()) {
                    lines.add_causes(statement.kind());
                    explained.push(statement.kind());
                }
            }
            // The first sentence always says what became of the data.
            if part != Part::Data && assessment.about(part).next().is_none() {
                lines.all.push(self.part(part));
            }
        }

        let mut notices = assessment.notices.iter().skip(usize::from(is_notice_first));
        let unfinished = notices.rfind(|it| it.is_harm()).map(|it| headline::notice(it, lang));
        for remark in remarks(&self.why, assessment, &self.sentences) {
            let has_causes = !is_notice_first && Some(&remark.text) == unfinished.as_ref();
            let place = if remark.kind == RemarkKind::WeakerTopic { 1 } else { lines.all.len() };
            lines.all.insert(place, remark.text);
            lines.add_causes(has_causes.then_some(Kind::Unfinished));
        }
        let run_on = |open| headline::run_on(open, self.run.schedule(), self.sentences.names());
        lines.all.extend(assessment.unfinished.as_ref().map(run_on));
        lines.all
    }

    /// All that there is to say about data, writes or reads.
    pub fn part(&self, part: Part) -> String {
        headline::part(&self.assessment, part, self.sentences.lang())
    }

    /// The worst that happened, and its causes: one line each.
    pub fn in_short(&self) -> Vec<String> {
        let first = self.assessment.first_line(self.sentences.lang());
        [first].into_iter().chain(self.cause_in_short(self.headline.kind())).collect()
    }

    /// The same for skipped records, whatever else happened; `None` if no group skipped any.
    pub fn skips_in_short(&self) -> Option<Vec<String>> {
        let statement = self.assessment.about(Part::Reads).find(|it| it.is_skip())?;
        let first = headline::sentence(statement, self.sentences.lang());
        Some([first].into_iter().chain(self.cause_in_short(statement.kind())).collect())
    }

    fn cause_in_short(&self, kind: Option<Kind>) -> Option<String> {
        let (writer, kind) = (self.writer(), kind?);
        let notes = writer.conditions(kind).into_iter();
        Some(notes.fold(writer.in_short(self.causes().cause(kind)?)?, |all, note| {
            crate::message::join(&all, &note)
        }))
    }

    /// Why the worst happened, and all that went the same way.
    pub fn explanation(&self) -> Option<Explanation> {
        self.worst().map(|worst| self.why().group(worst).explanation)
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
        let explained = subject.map(|subject| self.why().tell(subject));
        explained.map_or_else(Vec::new, |explained| self.sentences.explanation(&explained))
    }
}

/// The lines of a verdict so far.
struct Lines<'a> {
    writer: CauseWriter<'a>,
    all: Vec<String>,
    /// The faults that they name.
    named: Faults,
}

impl Lines<'_> {
    /// The first harm gets all its causes. A later one gets them if it has a fault that is new.
    fn add_causes(&mut self, kind: Option<Kind>) {
        let Some(cause) = kind.and_then(|kind| self.writer.causes.cause(kind)) else { return };
        let (is_first, faults) = (self.all.len() == 1, cause.faults());
        let explains_failures = cause.kind == Kind::Writes
            && self.writer.assessment.headline().kind() == Some(Kind::Failed);
        // No fault leads the reader to a limit on sizes.
        let mut runs = self.writer.ledger.producers.iter().flat_map(|own| &own.runs);
        let is_of_size = cause.kind == Kind::Failed
            && runs.any(|records| records.answer == Answer::Refused(ErrorCode::MessageTooLarge));
        if is_first {
            self.all.extend(self.writer.lines(cause));
        } else if matches!(cause.kind, Kind::Skipped | Kind::Duplicated)
            || explains_failures
            || is_of_size
            || !faults.is_subset(&self.named)
        {
            self.all.extend(self.writer.in_short(cause));
        }
        self.named.extend(faults);
    }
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
    #[doc(hidden)]
    WeakerTopic,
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
    let is_all_clear = !assessment.tone_of(Part::Data).is_harmful();
    let omitted =
        omitted.chain(headline::borrowed(why.run().schedule(), names).filter(|_| is_all_clear));
    // Where records came to harm, their story has it.
    let skipped =
        why.skipped_marker().filter(|_| is_all_clear).map(|it| sentences.together(&[&it]));
    let omitted = omitted.map(|text| Remark { kind: RemarkKind::NotSimulated, text });
    let open = assessment.unfinished.iter().map(|open| headline::unfinished(open, names));
    let open = open.map(|text| Remark { kind: RemarkKind::Unfinished, text });
    let notices =
        assessment.notices.iter().skip(usize::from(assessment.leading_notice().is_some()));
    let notices = notices.map(|notice| Remark {
        kind: if notice.is_limit() { RemarkKind::NotSimulated } else { RemarkKind::Unfinished },
        text: headline::notice(notice, sentences.lang()),
    });
    let known = why.known_causes();
    let untried = known.and_then(|causes| {
        CauseWriter { why, ledger: &Ledger::default(), sentences, assessment, causes }.untried()
    });
    let more = skipped
        .into_iter()
        .chain(untried)
        .map(|text| Remark { kind: RemarkKind::Unfinished, text });
    let weaker = crate::weaker::sentence(why.run(), assessment, names)
        .map(|text| Remark { kind: RemarkKind::WeakerTopic, text });
    weaker
        .into_iter()
        .chain(events.into_iter().flatten())
        .chain(notices)
        .chain(more)
        .chain(omitted)
        .chain(open)
        .collect()
}
