//! Each harm as a few numbered steps.

use super::{CauseWriter, Explained};
use crate::causes::{Cause, Faults, Kind};
use crate::message::figures::rough_instant;
use crate::message::{capital, headline, join};
use crate::why::{Because, Fault, Gist, Point, What};
use highwater_protocol::{Time, order};

/// How many steps a harm has, as far as there is so much to say.
const STEPS_MIN: usize = 3;
const STEPS_MAX: usize = 5;

/// A harm, and how it came about.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Story {
    pub title: String,
    /// Each with its instant. None if an earlier harm came about in the same way.
    pub steps: Vec<(Time, String)>,
    /// Other ways to the harm, its settings, and how much is chance.
    pub notes: Vec<String>,
}

impl Story {
    pub fn words(&self) -> usize {
        let steps = self.steps.iter().map(|(_, step)| 1 + words(step));
        words(&self.title)
            + steps.sum::<usize>()
            + self.notes.iter().map(|it| words(it)).sum::<usize>()
    }
}

/// In Chinese, two characters count as a word.
pub fn words(text: &str) -> usize {
    let ideographs = text.chars().filter(|it| highwater_words::is_ideograph(*it)).count();
    text.split_whitespace().count() + ideographs / 2
}

impl<'a> CauseWriter<'a> {
    /// The worst harm first.
    pub fn stories(&self) -> impl Iterator<Item = Story> + use<'a> {
        let (writer, mut told) = (*self, Vec::<(Kind, Faults)>::new());
        let mut said = String::new();
        self.causes.found.causes.iter().map(move |cause| {
            let faults = cause.faults();
            // Outages and skips come about in their own ways, whatever the faults.
            let is_alike = |(kind, own): &(Kind, Faults)| match cause.kind {
                _ if *own != faults => false,
                Kind::Writes | Kind::Idle => matches!(kind, Kind::Failed | Kind::Writes),
                kind => !matches!(kind, Kind::Skipped | Kind::Missed),
            };
            let is_same = !faults.is_empty() && told.iter().any(is_alike);
            told.push((cause.kind, faults));
            let story = writer.story(cause, is_same, &said);
            said.extend(story.notes.iter().map(String::as_str));
            story
        })
    }

    fn story(&self, cause: &'a Cause, is_same: bool, said: &str) -> Story {
        let lang = self.sentences.lang();
        let title = match self.statement(cause.kind) {
            Some(statement) => headline::sentence(statement, lang),
            None => {
                let notices = self.assessment.notices.iter().filter(|it| it.is_harm());
                let each = notices.map(|it| headline::notice(it, lang));
                each.reduce(|all, next| join(&all, &next)).unwrap_or_default()
            }
        };
        if is_same {
            let notes = self.settings(cause.kind).filter_map(|it| self.setting(it, said)).collect();
            return Story { title: join(&title, self.texts().same), steps: Vec::new(), notes };
        }
        let all = self.explained(cause);
        let steps = self.steps(cause.kind, &all);
        let said = steps.iter().map(|(_, step)| step.as_str()).chain([said]).collect::<String>();
        Story { title, notes: self.afterword(cause, &all, &said), steps }
    }

    fn steps(&self, kind: Kind, all: &[Explained]) -> Vec<(Time, String)> {
        let scoped = |one: &Explained| Some((self.start(one), self.with_scope(kind, one)?));
        let mut steps: Vec<(Time, String)> = match all {
            [only] => self.steps_of(only),
            _ => all.iter().filter_map(scoped).collect(),
        };
        let Some(last) = all.last() else { return steps };
        steps.extend(kind.is_time().then(|| self.ending(kind, last.piece.times[0].1)));
        if all.len() == 1 {
            self.fill(&mut steps, last);
        }
        while steps.len() > STEPS_MAX {
            // Those that are closest in time.
            let gap = |place: &usize| steps[*place].0.0.abs_diff(steps[place - 1].0.0);
            let place = (1..steps.len()).min_by_key(gap).expect("there are several");
            let (_, sentence) = steps.remove(place);
            steps[place - 1].1 = join(&steps[place - 1].1, &sentence);
        }
        steps
    }

    fn start(&self, one: &Explained) -> Time {
        one.piece.times[0].0.max(one.explanation.seen_from().min(one.piece.times[0].1))
    }

    /// A step for each fault, and one for each thing that they led to.
    fn steps_of(&self, one: &Explained) -> Vec<(Time, String)> {
        let Explained { explanation, requests, .. } = one;
        if let Some(course) = self.course(one) {
            return course;
        }
        let mut steps = requests.clone();
        for part in explanation.gist.parts() {
            for similar in part.faults.chunk_by(Fault::is_similar) {
                let clause = self.sentences.faults(similar, None);
                let step = (similar[0].time, capital(clause + self.sentences.full_stop()));
                steps.extend((!steps.contains(&step)).then_some(step));
            }
            let effect = Gist { faults: Vec::new(), ..part.clone() };
            if effect.point != Point::Nothing || !effect.slow.is_empty() {
                let begun = part.faults.iter().map(|fault| fault.time).max();
                let time = instant(part).or(begun).unwrap_or(explanation.subject.time);
                let time = begun.map_or(time, |begun| begun.max(time));
                steps.push((time, self.sentences.one_gist(&effect, &explanation.subject)));
            }
        }
        order::sort_by_key(&mut steps, |(time, _)| *time);
        steps
    }

    fn ending(&self, kind: Kind, end: Time) -> (Time, String) {
        let sentence = match kind {
            _ if end >= self.why.run().now() => self.texts().lasts.to_owned(),
            Kind::Writes => self.texts().writes_resumed(&rough_instant(end)),
            _ => self.texts().ended(&rough_instant(end)),
        };
        (end, sentence)
    }

    /// Adds to a short account what the harm was, and then what else happened on the way.
    fn fill(&self, steps: &mut Vec<(Time, String)>, last: &Explained) {
        let subject = &last.example;
        let is_told = last.explanation.reasons.is_empty() || subject.what == What::Unavailable;
        if steps.len() < STEPS_MIN && !is_told {
            let time = steps.iter().map(|(time, _)| *time).fold(subject.time, Time::max);
            let sentence = self.sentences.subject(subject) + self.sentences.full_stop();
            steps.push((time, sentence));
        }
        for reasons in last.explanation.story() {
            let (Some(time), true) = (reasons[0].time, steps.len() < STEPS_MIN) else { continue };
            let sentence = self.sentences.together(&reasons);
            let is_fault = matches!(reasons[0].because, Because::Fault(_));
            if !is_fault && steps.iter().all(|(_, step)| !step.contains(&sentence)) {
                let place = steps.iter().position(|(other, _)| *other > time);
                steps.insert(place.unwrap_or(steps.len()), (time, sentence));
            }
        }
    }

    /// The ground of the stories, the faults that play no part, and what wasn't tried.
    pub fn footnotes(&self) -> Vec<String> {
        let (t, found) = (self.texts(), &self.causes.found);
        let names_faults = found.causes.iter().any(|cause| !cause.faults().is_empty());
        let tried = names_faults.then(|| t.tried.to_owned());
        let bystanders = self.line_numbers(&found.bystanders).map(|lines| t.bystanders(&lines));
        [tried, bystanders, self.untried()].into_iter().flatten().collect()
    }
}

/// The time that a point itself names.
fn instant(gist: &Gist) -> Option<Time> {
    let own = match &gist.point {
        Point::LedWithout { time, .. }
        | Point::JoinedWithout { time, .. }
        | Point::TruncatedFirst { time, .. }
        | Point::LeaderUnflushed { time, .. }
        | Point::LeaderMoved { time, .. }
        | Point::Deposed { since: time, .. }
        | Point::NoLeader { since: time, .. } => Some(*time),
        Point::Reason(reason) => reason.time,
        _ => None,
    };
    own.or(gist.during.map(|(since, _)| since))
}
