//! Records that were lost, are at risk or came twice, in runs that went the same way.

use super::gather::TOGETHER;
use super::loss::both;
use super::{Detail, Harmed, Numbered};
use super::{Subject, What, Why};
use highwater_protocol::{NodeId, Time};
use highwater_sim::Run;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::ledger::{Election, RecordRun, Span};

/// Records of one producer that went the same way.
#[derive(Clone, Debug)]
pub(crate) struct Records {
    pub(crate) producer: usize,
    /// Ascending by value.
    pub(super) runs: Vec<RecordRun>,
    pub(super) held: Held,
}

/// Who was in sync and who had some records when they were acknowledged.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Held {
    pub(super) isr: Vec<NodeId>,
    pub(super) had: Vec<NodeId>,
    pub(super) missing: Vec<NodeId>,
}

impl Records {
    pub(crate) fn runs(&self) -> &[RecordRun] {
        &self.runs
    }

    pub(super) fn last(&self) -> Option<&RecordRun> {
        self.runs.last()
    }

    fn first(&self) -> u64 {
        self.runs.first().map_or(0, |run| run.first)
    }

    fn count(&self) -> u64 {
        self.runs.iter().map(|run| run.count).sum()
    }

    /// Whether the next ones of the partition went the same way. Of records that no log ever had,
    /// only the time tells that.
    fn goes_on_with(&self, next: &Records) -> bool {
        let (Some(last), Some(run)) = (self.runs.last(), next.runs.first()) else { return false };
        let is_near = last.end() == run.first || run.produced.0 <= last.produced.1 + TOGETHER;
        self.held == next.held && similar(last, run) && (run.place.is_some() || is_near)
    }

    /// The leader that appended the first lost record, and when.
    pub(super) fn appended_by(&self) -> Option<(NodeId, Time)> {
        let places = || self.runs.iter().filter_map(|run| run.place);
        let (time, _) = places().filter_map(|place| place.appended).reduce(both)?;
        Some((places().next()?.leader?, time))
    }

    /// The election since which no leader has had them.
    pub(super) fn election(&self) -> Option<Election> {
        self.runs.first()?.loss.as_ref()?.election
    }

    pub(super) fn answered(&self) -> Option<Span> {
        self.runs.iter().filter_map(|run| run.answered).reduce(both)
    }
}

/// The records with one kind of fate.
#[derive(Clone, Debug, Default)]
struct Fate {
    /// Runs without gaps in their numbers, each with its place in `groups`.
    parts: Vec<(Records, usize)>,
    groups: Vec<Records>,
}

impl Fate {
    fn add(&mut self, producer: usize, run: &RecordRun, held: Held) {
        let new = Records { producer, runs: vec![run.clone()], held };
        let mut own =
            self.groups.iter().enumerate().rev().take_while(|it| it.1.producer == producer);
        let last = own.find(|(_, group)| group.runs[0].partition == run.partition);
        let known = last.filter(|(_, it)| it.goes_on_with(&new));
        let group = known.map_or(self.groups.len(), |(index, _)| index);
        match self.groups.get_mut(group) {
            Some(known) => known.runs.push(run.clone()),
            None => self.groups.push(new.clone()),
        }
        match self.parts.last_mut() {
            Some((last, of)) if *of == group && last.first() + last.count() == run.first => {
                last.runs.push(run.clone());
            }
            _ => self.parts.push((new, group)),
        }
    }

    fn each(&self) -> impl Iterator<Item = &Records> {
        self.parts.iter().map(|(records, _)| records)
    }

    /// The part that begins with this record of a producer, and its group.
    fn at(&self, producer: usize, first: u64) -> Option<(&Records, &Records)> {
        let key = |(records, _): &(Records, usize)| (records.producer, records.first());
        let (part, group) =
            &self.parts[self.parts.binary_search_by_key(&(producer, first), key).ok()?];
        Some((part, &self.groups[*group]))
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Fates {
    lost: Fate,
    at_risk: Fate,
    duplicated: Fate,
}

impl Fates {
    pub(super) fn of(why: &Why<'_>) -> Fates {
        let mut fates = Fates::default();
        for (producer, entry) in why.ledger.producers.iter().enumerate() {
            for run in &entry.runs {
                if run.is_lost() && !run.presence.is_kept() {
                    fates.lost.add(producer, run, why.held_by(run));
                }
                if run.risk.is_some() {
                    fates.at_risk.add(producer, run, why.held_by(run));
                }
                if !run.copies.is_empty() {
                    fates.duplicated.add(producer, run, Held::default());
                }
            }
        }
        fates
    }

    pub(super) fn subjects(&self, run: &Run) -> Vec<Subject> {
        let subject = |records: &Records, time: Option<Time>, kind: Kind| Subject {
            time: time.unwrap_or(Time::ZERO),
            until: None,
            fact: None,
            partition: records.runs.first().and_then(|run| run.partition),
            what: What::Harm(Harmed {
                client: Some(run.producer_node(records.producer)),
                detail: Detail::First(records.first()),
                ..Harmed::new(kind, records.count())
            }),
        };
        let lost = self.lost.each().map(|records| {
            let first = &records.runs[0];
            let cut = || run.fact(*first.loss.as_ref()?.cuts.first()?).map(|fact| fact.time);
            let never = || first.answered.map(|(first, _)| first);
            let time = first.lost_at().or_else(cut).or_else(never);
            subject(records, time, Kind::Lost)
        });
        let duplicated = self.duplicated.each().map(|records| {
            let again = records.runs[0].copies.first();
            let time = again.and_then(|copy| copy.place.appended).map(|(first, _)| first);
            subject(records, time, Kind::Duplicated)
        });
        let at_risk =
            self.at_risk.each().map(|records| subject(records, Some(run.now()), Kind::AtRisk));
        lost.chain(duplicated).chain(at_risk).collect()
    }
}

fn similar(a: &RecordRun, b: &RecordRun) -> bool {
    let way = |run: &RecordRun| {
        let place = run.place.map(|place| (place.partition, place.leader_epoch));
        let loss = run.loss.as_ref();
        let election = loss.and_then(|loss| loss.election).map(|election| election.fact);
        let stranded = loss.map(|loss| loss.stranded.clone());
        // An unclean election is not to blame for records that no replica had by then.
        let unclean = loss.and_then(|loss| Some((loss, loss.election.filter(|it| it.unclean)?)));
        let is_early = unclean.map(|(loss, won)| loss.cuts.iter().all(|cut| *cut < won.fact));
        (run.partition, run.presence, place, election, stranded, is_early, run.risk.clone())
    };
    let retries = |run: &RecordRun| run.copies.len();
    way(a) == way(b) && retries(a) == retries(b)
}

impl Why<'_> {
    /// The records that a subject is about, or one that [`Why::whole`] has made.
    pub(crate) fn records(&self, subject: &Subject) -> Option<&Records> {
        let (part, group, count) = self.part_and_group(subject)?;
        Some(if count == part.count() { part } else { group })
    }

    /// The part that a subject begins with, its group, and the subject's count.
    fn part_and_group(&self, subject: &Subject) -> Option<(&Records, &Records, u64)> {
        let Fates { lost, at_risk, duplicated } = &self.reading.fates;
        let Numbered { kind, producer, first, count } = subject.what.numbered()?;
        let fate = match kind {
            Kind::Lost => lost,
            Kind::AtRisk => at_risk,
            _ => duplicated,
        };
        let (part, group) = fate.at(self.run.producer_index(producer)?, first)?;
        Some((part, group, count))
    }

    /// Whether a subject is explained together with an earlier one.
    pub fn is_grouped_with_earlier(&self, subject: &Subject) -> bool {
        self.losses_of(subject).is_some_and(|(part, group)| part.first() != group.first())
    }

    /// One subject for all records that went the same way, and their numbers as `(first, count)`. A
    /// producer writes to its partitions in turn, so the records that one failure takes have
    /// numbers with gaps, and each run of numbers is a subject of its own.
    pub(crate) fn whole(&self, subject: &Subject) -> (Subject, Vec<(u64, u64)>) {
        let (mut whole, mut values) = (subject.clone(), Vec::<(u64, u64)>::new());
        if let Some((_, group)) = self.losses_of(subject)
            && let What::Harm(harmed) = &mut whole.what
        {
            harmed.detail = Detail::First(group.first());
            harmed.amount = group.count();
            for run in &group.runs {
                match values.last_mut() {
                    Some((first, count)) if *first + *count == run.first => *count += run.count,
                    _ => values.push((run.first, run.count)),
                }
            }
        }
        (whole, values)
    }

    /// Records that came twice are not grouped: each retry has its own reason.
    fn losses_of(&self, subject: &Subject) -> Option<(&Records, &Records)> {
        let (part, group, _) = self.part_and_group(subject)?;
        (!subject.what.is(Kind::Duplicated)).then_some((part, group))
    }
}
