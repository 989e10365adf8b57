//! Explanations of a run. The run is analysed once at its end; texts are written when they are
//! shown.

use super::run::Done;
use crate::i18n::Lang;
use crate::view::{Asked, Place};
use highwater_explain::Diagnosed;
use highwater_explain::verdict::{Remark, remarks};
use highwater_explain::why::Numbered;
use highwater_explain::why::{Explanation, Subject, What, Why, concerns};
use highwater_protocol::{FactId, NodeId, PartitionId, Time};
use highwater_sim::ledger::harms::Kind;
use highwater_sim::ledger::harms::Owner;
use std::cell::OnceCell;

/// The explanations of a run, by time: each is made when it is first shown, since of a long run
/// all of them would take seconds.
#[derive(Debug)]
pub(crate) struct Reasons {
    /// By language.
    pub(super) stories: [OnceCell<highwater_explain::message::story::Story>; 3],
    /// By the places of the subjects: before the causes are known, and after.
    explained: Vec<[OnceCell<Explanation>; 2]>,
}

/// How many later explanations are checked for naming a fact as a reason.
const NEAR_MAX: usize = 4;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Shown<'a> {
    pub explanation: &'a Explanation,
    /// Its place among those of the same partition, from 1, and how many those are.
    pub place: (usize, usize),
    pub before: Option<(Asked, &'a Subject)>,
    pub after: Option<(Asked, &'a Subject)>,
}

/// When what is explained happened.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Moment {
    pub asked: Asked,
    pub time: Time,
    /// From the faults that led to it until it was over.
    pub stretch: (Time, Time),
}

impl Reasons {
    pub(crate) fn new(subjects: &[Subject]) -> Reasons {
        let explained = subjects.iter().map(|_| Default::default()).collect();
        Reasons { explained, stories: Default::default() }
    }
}

impl Done {
    fn subjects(&self) -> &[Subject] {
        self.analysis.why().subjects()
    }

    pub(crate) fn reasons(&self) -> Why<'_> {
        self.diagnosed().map_or_else(|| self.analysis.why(), Diagnosed::why)
    }

    fn explanation(&self, place: usize) -> &Explanation {
        let explain = || self.reasons().explain(&self.subjects()[place]);
        self.reasons.explained[place][usize::from(self.has_causes())].get_or_init(explain)
    }

    /// What explains a fact best, of these places: it itself, what it is a reason of, what its
    /// causes say. Reasons are looked for only close by.
    fn of_fact(&self, own: &[usize], fact: FactId) -> Option<usize> {
        let itself = own.iter().position(|place| self.subjects()[*place].fact == Some(fact));
        if itself.is_some() {
            return itself;
        }
        let time = self.run.fact(fact)?.time;
        let near = own.partition_point(|place| self.subjects()[*place].time < time);
        let is_reason = |index: &usize| {
            self.explanation(own[*index]).reasons.iter().any(|reason| reason.fact == Some(fact))
        };
        (near..own.len()).take(NEAR_MAX).find(is_reason).or_else(|| {
            let why = self.reasons();
            let subject = why.of_fact(fact)?;
            own.iter().position(|place| self.subjects()[*place] == *subject)
        })
    }

    /// The explanation of a producer's record, if it was lost, is at risk or was duplicated.
    fn of_record(&self, own: &[usize], producer: NodeId, number: u64) -> Option<usize> {
        let has_it = |records: Numbered| {
            records.producer == producer
                && (records.first..records.first + records.count).contains(&number)
        };
        own.iter().position(|place| self.subjects()[*place].what.numbered().is_some_and(has_it))
    }

    /// What tells why a producer's record was acknowledged late.
    fn of_delay(&self, own: &[usize], producer: NodeId, number: u64) -> Option<usize> {
        let holds = |(first, count): &(u64, u64)| (*first..first + count).contains(&number);
        own.iter().position(|place| match &self.subjects()[*place].what {
            What::Late { producer: of, values, .. } => *of == producer && values.iter().any(holds),
            _ => false,
        })
    }

    /// The last of these places up to an instant. Where several happened at once, what happened to
    /// the partition says more than what happened to a broker.
    fn last(&self, own: &[usize], time: Time) -> usize {
        let at = |i: usize| &self.subjects()[own[i]];
        let past = own.partition_point(|place| self.subjects()[*place].time <= time);
        let Some(last) = past.checked_sub(1) else { return 0 };
        let together =
            (0..past).rev().find(|i| at(*i).time == at(last).time && at(*i).partition.is_some());
        together.unwrap_or(last)
    }

    /// What a reader must know without asking for it.
    pub(crate) fn remarks(&self, lang: Lang) -> Vec<Remark> {
        remarks(self, self.diagnosed(), &self.sentences(lang))
    }

    /// What a reader asks about first: what the verdict's first sentence is about, or else the
    /// worst there is.
    pub(crate) fn worst(&self) -> Option<Place> {
        let why = self.reasons();
        let worst = why.first_subject().or_else(|| why.worst())?;
        let place = self.subjects().iter().position(|subject| subject == worst)?;
        let time = self.explanation(place).seen_from();
        Some(Place { partition: worst.partition, time, asked: Some(Asked::Place(place)) })
    }

    /// The partition that took most harm, or this one if it took harm of the same kind.
    pub(crate) fn harmed_or_worst(&self, partition: PartitionId) -> PartitionId {
        let why = self.reasons();
        let worst = why.first_subject().or_else(|| why.worst());
        let Some(worst) = worst else { return partition };
        let kind = |subject: &Subject| why.harm(subject).map(|harm| harm.kind());
        let as_bad = |it: &Subject| it.partition == Some(partition) && kind(it) == kind(worst);
        let is_harmed = self.subjects().iter().any(as_bad);
        worst.partition.filter(|_| !is_harmed).unwrap_or(partition)
    }

    /// The largest loss of acknowledged records that an earlier run did not have.
    pub(crate) fn newly_lost(&self, earlier: &Done) -> Option<Asked> {
        let was_lost = |producer: NodeId, number: u64| {
            let mut producers = earlier.outcome.producers.iter().enumerate();
            let own = producers.find(|(index, _)| self.run.producer_node(*index) == producer);
            let mut runs = own.into_iter().flat_map(|(_, own)| &own.lost_values);
            runs.any(|(first, count)| (*first..first + count).contains(&number))
        };
        self.largest_loss(|producer, number| !was_lost(producer, number)).map(Asked::Place)
    }

    fn largest_loss(&self, is_wanted: impl Fn(NodeId, u64) -> bool) -> Option<usize> {
        let subjects = self.subjects().iter().enumerate();
        let lost = subjects.filter_map(|(place, subject)| {
            let Numbered { producer, first, count, .. } = subject.what.loss()?;
            is_wanted(producer, first).then_some((count, place))
        });
        lost.max_by_key(|(count, _)| *count).map(|(_, place)| place)
    }

    /// The place of what the verdict begins with, if that is about a consumer group.
    fn worst_of_group(&self) -> Option<usize> {
        self.assessment
            .first_kind()
            .filter(|it| it.owner() == Owner::Group && !it.is_of_output())?;
        let why = self.reasons();
        let worst = why.first_subject()?;
        self.subjects().iter().position(|subject| subject == worst)
    }

    /// The number that a link has for the event asked about.
    pub(crate) fn place_asked(
        &self,
        time: Time,
        partition: PartitionId,
        asked: Asked,
    ) -> Option<usize> {
        let (own, place) = self.find(time, partition, Some(asked));
        let place = own.get(place)?;
        self.linked().position(|linked| linked == *place)
    }

    /// The event with this number in a link; `None` if there are fewer. Another version may have
    /// counted other events, so one at the link's instant comes before one that doesn't fit it.
    pub(crate) fn asked_at(
        &self,
        number: usize,
        time: Option<Time>,
        partition: PartitionId,
    ) -> Option<Asked> {
        let numbered = self.linked().nth(number);
        let time = time.filter(|time| !numbered.is_some_and(|place| self.fits(place, *time)));
        let then = self.linked().enumerate().filter(|(_, place)| {
            let subject = &self.subjects()[*place];
            Some(subject.time) == time && concerns(subject, Some(partition))
        });
        let nearest = then.min_by_key(|(own, _)| own.abs_diff(number));
        nearest.map(|(_, place)| place).or(numbered).map(Asked::Place)
    }

    /// Whether a reader gets to this event at an instant: while it lasts, or from a fact then.
    fn fits(&self, place: usize, time: Time) -> bool {
        let subject = &self.subjects()[place];
        let (from, to) = subject.interval();
        let is_way_in = |fact: FactId| {
            let is_then = self.instant_of(fact) == Some(time);
            is_then && self.subjects().iter().all(|other| other.fact != Some(fact))
        };
        (from..=to).contains(&time)
            || self.explanation(place).reasons.iter().filter_map(|it| it.fact).any(is_way_in)
    }

    /// The places of all events, in the order in which links number them. The kinds that version
    /// 0.1 didn't have come last, so that its links open the same event.
    fn linked(&self) -> impl Iterator<Item = usize> {
        let is_newer = |place: &usize| {
            let what = &self.subjects()[*place].what;
            let kinds = [Kind::AtRisk, Kind::Leaderless, Kind::Diverged];
            matches!(what, What::NoController { .. } | What::StoppedItself { .. })
                || what.group().is_some()
                || what.harm().is_some_and(|harmed| {
                    kinds.contains(&harmed.kind) || harmed.kind.owner() == Owner::Consumer
                })
        };
        let all = 0..self.subjects().len();
        all.clone().filter(move |place| !is_newer(place)).chain(all.filter(is_newer))
    }

    /// The places of what concerns a partition, and which of them to show: that of the fact asked
    /// about, or the last before an instant, or the first. At the end of the run a loss, or what
    /// the verdict says of a group, comes before all else.
    fn find(
        &self,
        time: Time,
        partition: PartitionId,
        asked: Option<Asked>,
    ) -> (Vec<usize>, usize) {
        // Whoever asks about one of another partition sees that partition's.
        let partition = match asked {
            Some(Asked::Place(place)) => self.subjects()[place].partition.unwrap_or(partition),
            _ => partition,
        };
        let about = |place: &usize| concerns(&self.subjects()[*place], Some(partition));
        let own: Vec<usize> = (0..self.subjects().len()).filter(about).collect();
        let found = match asked {
            None if time < self.end() => None,
            None => {
                let first = self.largest_loss(|_, _| true).or_else(|| self.worst_of_group());
                own.iter().position(|place| Some(*place) == first)
            }
            Some(Asked::Place(place)) => own.iter().position(|at| *at == place),
            Some(Asked::Record(producer, number)) => self.of_record(&own, producer, number),
            Some(Asked::Delay(producer, number)) => self.of_delay(&own, producer, number),
            Some(Asked::Fact(fact)) => self.of_fact(&own, fact),
        };
        let place = found.unwrap_or_else(|| self.last(&own, time));
        (own, place)
    }

    pub(crate) fn has_reasons(&self) -> bool {
        !self.subjects().is_empty()
    }

    /// The partition's nearest loss, unless the script does something between it and this instant.
    /// The time before the first action counts as that action's.
    fn loss_near(&self, time: Time, partition: PartitionId) -> Option<Asked> {
        let actions = &self.plan.schedule.actions;
        let passed = |time| actions.iter().filter(|timed| timed.at <= time).count().max(1);
        let near = self.subjects().iter().enumerate().filter(|(_, subject)| {
            subject.what.loss().is_some()
                && subject.partition == Some(partition)
                && passed(subject.time) == passed(time)
        });
        let (place, _) = near.min_by_key(|(_, subject)| subject.time.0.abs_diff(time.0))?;
        (time < self.end()).then_some(Asked::Place(place))
    }

    /// The moment of what is asked, or of a loss nearby, or else of what [`Done::why`] explains.
    pub(crate) fn moment(
        &self,
        time: Time,
        partition: PartitionId,
        asked: Option<Asked>,
    ) -> Option<Moment> {
        /// A fault that is older than this, in microseconds, would shrink the moment to a dot.
        const LEAD_MAX: u64 = 120_000_000;
        let asked = asked.or_else(|| self.loss_near(time, partition));
        let (own, place) = self.find(time, partition, asked);
        let place = *own.get(place)?;
        let explanation = self.explanation(place);
        let (time, subject) = (explanation.seen_from(), &explanation.subject);
        let faults = explanation.faults().map(|fault| fault.time);
        let recent = faults.filter(|fault| fault.0 + LEAD_MAX >= time.0);
        let stretch = (recent.fold(subject.time, Time::min), subject.interval().1.max(time));
        Some(Moment { asked: Asked::Place(place), time, stretch })
    }

    pub(crate) fn why(
        &self,
        time: Time,
        partition: PartitionId,
        asked: Option<Asked>,
    ) -> Option<Shown<'_>> {
        let (own, place) = self.find(time, partition, asked);
        let explanation = self.explanation(*own.get(place)?);
        let at = |i: Option<usize>| {
            let place = i.and_then(|i| own.get(i))?;
            Some((Asked::Place(*place), &self.subjects()[*place]))
        };
        // An instant before all of them shows the first, which is then what comes next.
        let after = if explanation.subject.time > time { place } else { place + 1 };
        Some(Shown {
            explanation,
            place: (place + 1, own.len()),
            before: at(place.checked_sub(1)),
            after: at(Some(after)),
        })
    }
}
