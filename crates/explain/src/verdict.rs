//! The verdict on a run, for every place that shows one: what happened to data, writes and reads,
//! why, what is left open, and why expectations failed.

use crate::assessment::{Assessment, Conclusion, Part};
use crate::causes::Kind;
use crate::figures::{count, list};
use crate::message::story::{Story, StoryWriter};
use crate::message::{Sentences, headline, join, luck};
use crate::why::Harmed;
use crate::why::{self, What, Why};
use crate::{Analysis, Diagnosed};
use highwater_protocol::FactId;
use highwater_protocol::group::GroupId;
use highwater_scenario::ast::Measure;
use highwater_scenario::{Expectation, Lang, Subject, expect};
use highwater_sim::Run;

/// A place without rows lists so many clients.
const CLIENTS_MAX: usize = 4;

/// The words of a diagnosis, in one language.
#[derive(Debug)]
pub struct Verdict<'a> {
    pub diagnosed: &'a Diagnosed,
    pub assessment: &'a Assessment,
    run: &'a Run,
    why: Why<'a>,
    sentences: Sentences,
    story: Story,
}

impl<'a> Verdict<'a> {
    pub fn new(diagnosed: &'a Diagnosed, lang: Lang) -> Verdict<'a> {
        let Analysis { assessment, run, .. } = &*diagnosed.analysis;
        let sentences = Sentences::new(run, lang);
        let story = StoryWriter::new(diagnosed, &sentences).story();
        Verdict { diagnosed, assessment, run, why: diagnosed.why(), sentences, story }
    }

    pub fn lang(&self) -> Lang {
        self.sentences.lang()
    }

    pub fn why(&self) -> &Why<'a> {
        &self.why
    }

    pub fn writer(&self) -> StoryWriter<'_> {
        StoryWriter::new(self.diagnosed, &self.sentences)
    }

    pub fn story(&self) -> &Story {
        &self.story
    }

    /// What a reader must know besides the story.
    fn remarks(&self) -> Vec<Remark> {
        let mut all = remarks(self.diagnosed, Some(self.diagnosed), &self.sentences);
        let offer = self.diagnosed.luck.as_ref().map(|it| luck::offer(it, self.sentences.names()));
        all.extend(offer.map(|text| Remark::new(RemarkKind::Luck, text)));
        all
    }

    /// What follows the rows: the story's notes, the remarks and the last state. Beside a harm, it
    /// lacks the remarks that only keep a run from passing for a good one.
    pub fn ending(&self) -> Vec<String> {
        let story = self.story();
        let remarks = self.remarks().into_iter();
        let remarks = remarks.filter(|remark| !remark.is_minor || story.kind.is_none());
        let notes = story.beside.iter().chain(&story.notes).cloned();
        notes.chain(remarks.map(|remark| remark.text)).collect()
    }

    /// The worst that happened and its reason, each further harm with its own, the rest about data,
    /// writes and reads, and the remarks. One or two sentences each.
    pub fn lines(&self) -> Vec<String> {
        let lang = self.sentences.lang();
        let assessment = self.assessment;
        let story = self.story();
        let mut lines = self.in_short();
        lines.extend(story.notes.iter().cloned());
        lines.extend(story.further.iter().map(|further| further.line()));
        let others = assessment.conclusions[1..]
            .iter()
            .filter(|conclusion| matches!(conclusion, Conclusion::NotGuaranteed(_)));
        lines.extend(others.map(|conclusion| conclusion.sentence(lang)));
        // The first sentence always says what became of the data.
        let is_said = assessment.says_writes_never_stopped();
        let well = [Part::Writes, Part::Reads].into_iter().skip(usize::from(is_said));
        lines.extend(
            well.filter(|part| assessment.conclusions_on(*part).next().is_none())
                .map(|part| headline::part_so_far(assessment, part, lang)),
        );
        // A remark that is a harm has its line already.
        let is_further = |kind| story.further.iter().any(|further| further.kind == kind);
        for remark in self.remarks().into_iter().filter(|it| !it.harm.is_some_and(is_further)) {
            let place = if remark.kind == RemarkKind::WeakerTopic { 2 } else { lines.len() };
            lines.insert(place, remark.text);
        }
        let run_on = |open| headline::run_on(open, self.run.schedule(), self.sentences.names());
        lines.extend(assessment.unfinished.as_ref().map(run_on));
        lines
    }

    /// All that there is to say about data, writes or reads.
    pub fn part(&self, part: Part) -> String {
        headline::part(self.assessment, part, self.sentences.lang())
    }

    /// The worst that happened, and its reason: one line each.
    pub fn in_short(&self) -> Vec<String> {
        vec![self.story().headline.clone(), self.story().reason.clone()]
    }

    /// The same with what each client saw and the remarks that matter, for a place without rows.
    pub fn answer(&self) -> Vec<String> {
        let mut remarks = remarks(self.diagnosed, Some(self.diagnosed), &self.sentences);
        if remarks.len() == 1 && self.assessment.ends_with_only_faults() {
            remarks.clear();
        }
        let lang = self.sentences.lang();
        let clients = &self.story().clients;
        let more = clients.len().checked_sub(CLIENTS_MAX).filter(|more| *more > 0);
        let more = more.map(|more| highwater_words::row(lang).more_clients(&count(more)));
        let clients = clients.iter().take(CLIENTS_MAX).map(|client| client.line(lang)).chain(more);
        self.in_short()
            .into_iter()
            .chain(clients)
            .chain(remarks.into_iter().map(|remark| remark.text))
            .collect()
    }

    /// The same for one kind of harm.
    pub fn harm_in_short(&self, kind: Kind) -> Option<Vec<String>> {
        let mut all = self.assessment.conclusions.iter();
        let statement = all.find(|conclusion| conclusion.kind() == Some(kind))?;
        let first = statement.sentence(self.sentences.lang());
        Some([first].into_iter().chain(self.writer().reason_for(kind)).collect())
    }

    /// The harm that the headline is about, if there is any.
    pub fn worst(&self) -> Option<&why::Subject> {
        self.why.first_subject()
    }

    /// Why an expectation failed, by the fact that decided it: what happened, then why, in one
    /// sentence each. Empty if no single fact decided it, or if the verdict already says it.
    pub fn explain(&self, expectation: &Expectation, fact: Option<FactId>) -> Vec<String> {
        let subject = self.subject_of(expectation, fact);
        let subject = subject.filter(|subject| self.worst() != Some(*subject));
        subject.map_or_else(Vec::new, |it| self.writer().of_subject(it).sentences(&self.sentences))
    }

    /// The short reason why an expectation's measure has its value.
    pub fn reason_for(&self, expectation: &Expectation) -> Option<String> {
        let fact = expect::decisive(
            expectation,
            self.run,
            &self.diagnosed.outcome,
            &self.diagnosed.ledger,
        );
        let subject = self.subject_of(expectation, fact)?;
        // The reason of a loss speaks of "them", so their count comes first.
        if subject.what.loss().is_some() {
            return self.harm_in_short(Kind::Lost)?.into_iter().reduce(|a, b| join(&a, &b));
        }
        // An error is explained by what held its client up.
        let of_error = subject.what.error().and_then(|_| self.writer().reason_at(subject.time));
        let of_subject = || self.writer().main_reason(&self.why().explain(subject));
        let reason = of_error.unwrap_or_else(of_subject);
        let words = highwater_words::sandbox(self.sentences.lang());
        let is_about_isr = matches!(expectation.measure, Measure::Isr | Measure::IsrSize);
        Some(match subject.what.new_isr().filter(|_| is_about_isr) {
            Some(isr) => join(&reason, &words.isr_became(&list(isr))),
            None => reason,
        })
    }

    fn subject_of(&self, expectation: &Expectation, fact: Option<FactId>) -> Option<&why::Subject> {
        let kind = match expectation.measure {
            Measure::Lost | Measure::LostValues => Some(Kind::Lost),
            Measure::AtRisk => Some(Kind::AtRisk),
            Measure::Duplicated | Measure::DuplicatedValues => Some(Kind::Duplicated),
            Measure::Skipped => Some(Kind::Skipped),
            Measure::Repeated => Some(Kind::Repeated),
            _ => None,
        };
        let is_meant = |harmed: Harmed| {
            Some(harmed.kind) == kind
                && match expectation.subject {
                    Subject::Producer(index) => {
                        harmed.client == Some(self.run.producer_node(index.into()))
                    }
                    Subject::Group(id) => harmed.group == Some(GroupId(id)),
                    _ => true,
                }
        };
        let of_harm =
            self.why.subjects().iter().find(|subject| subject.what.harm().is_some_and(is_meant));
        of_harm.or_else(|| self.why.of_fact(fact?))
    }
}

/// Something that a reader must know without asking for it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Remark {
    pub kind: RemarkKind,
    pub text: String,
    /// The harm that it states, if it is one.
    harm: Option<Kind>,
    /// Whether it only keeps a run from passing for a good one.
    is_minor: bool,
}

impl Remark {
    fn new(kind: RemarkKind, text: String) -> Remark {
        Remark { kind, text, harm: None, is_minor: false }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RemarkKind {
    Controllers,
    StoppedItself,
    Diverged,
    NotSimulated,
    Unfinished,
    WeakerTopic,
    Luck,
}

/// The remarks on a run. Of several events of a kind, they name the longest or else the first.
/// A page shows them before the run is `diagnosed`, too.
pub fn remarks(
    analysis: &Analysis,
    diagnosed: Option<&Diagnosed>,
    sentences: &Sentences,
) -> Vec<Remark> {
    let why = analysis.why();
    let assessment = &analysis.assessment;
    let event = |kind, is_it: fn(&What) -> bool| {
        let all = why.subjects().iter().rev().filter(|subject| is_it(&subject.what));
        let subject = all.max_by_key(|subject| subject.length())?;
        let is_headline = why.first_subject() == Some(subject);
        let text = sentences.subject(subject) + sentences.full_stop();
        (!is_headline).then_some(Remark::new(kind, text))
    };
    let events = [
        // Where a client waited for the controllers, its story has that.
        event(RemarkKind::Controllers, |what| matches!(what, What::NoController { .. })).filter(
            |_| !diagnosed.is_some_and(|known| known.diagnosis.has_waited_for_controllers()),
        ),
        event(RemarkKind::Diverged, |what| what.is(Kind::Diverged)),
        event(RemarkKind::StoppedItself, |what| matches!(what, What::StoppedItself { .. })),
    ];
    let names = sentences.names();
    let omitted = headline::not_simulated(why.run().schedule(), names).into_iter();
    let is_all_clear = !assessment.tone_of(Part::Data).is_harmful();
    let omitted =
        omitted.chain(headline::borrowed(why.run().schedule(), names).filter(|_| is_all_clear));
    let omitted =
        omitted.chain(crate::message::both_sides::sentence(why.run(), why.faults(), names));
    // Where records came to harm, their story has it.
    let skipped =
        why.skipped_marker().filter(|_| is_all_clear).map(|reason| sentences.together(&[&reason]));
    let omitted = omitted.map(|text| Remark::new(RemarkKind::NotSimulated, text));
    let unfinished = assessment.unfinished.as_ref();
    let last_state = assessment.last_state.line(unfinished, sentences.lang());
    let last_state = last_state.filter(|_| !assessment.leads_with_last_state());
    let open = last_state
        .or_else(|| Some(headline::unfinished(unfinished?, &assessment.last_state, names)));
    let open = open.map(|text| Remark::new(RemarkKind::Unfinished, text));
    let notices =
        assessment.notices.iter().skip(usize::from(assessment.leading_notice().is_some()));
    let notices = notices.map(|notice| Remark {
        kind: if notice.is_limit() { RemarkKind::NotSimulated } else { RemarkKind::Unfinished },
        text: headline::notice(notice, sentences.lang()),
        harm: notice.is_harm().then_some(Kind::Unfinished),
        is_minor: notice.is_minor(),
    });
    let untried = diagnosed.and_then(|known| sentences.untried(&known.causes));
    let more =
        skipped.into_iter().chain(untried).map(|text| Remark::new(RemarkKind::Unfinished, text));
    let weaker = crate::message::weaker::sentence(why.run(), assessment, names)
        .map(|text| Remark::new(RemarkKind::WeakerTopic, text));
    let lucky = diagnosed.and_then(|known| luck::sentence(known, names));
    weaker
        .into_iter()
        .chain(events.into_iter().flatten())
        .chain(notices)
        .chain(more)
        .chain(omitted)
        .chain(open)
        .chain(lucky.map(|text| Remark::new(RemarkKind::Luck, text)))
        .collect()
}
