//! Conclusions as [`Headline`]s, and back for the released functions that take one.

use highwater_protocol::group::GroupId;
use highwater_protocol::{Micros, Time};
use highwater_scenario::Lang;
use highwater_sim::Run;
use highwater_sim::ledger::harms::{Figure, Impact, Kind};
use highwater_sim::ledger::{Ledger, total};

use crate::assessment::{Assessment, Conclusion, Part, StatedHarm};
use crate::headline::{
    Affected, Delivery, GroupStatement, Headline, Outage, Tone, Totals, Trouble,
};
use crate::message::headline;
use crate::why::{Subject, Why};

impl Assessment {
    /// The worst statement.
    pub fn headline(&self) -> &Headline {
        &self.headlines[0]
    }

    /// Every statement about a part, the worst first. None about writes or reads that were well.
    pub fn about(&self, part: Part) -> impl Iterator<Item = &Headline> {
        let both = self.headlines.iter().zip(&self.conclusions);
        both.filter(move |(_, conclusion)| Part::of_conclusion(conclusion) == part).map(|it| it.0)
    }
}

impl Part {
    pub fn of(statement: &Headline) -> Part {
        Part::of_conclusion(&statement.conclusion())
    }
}

impl Why<'_> {
    /// What explains a statement of the verdict best; `None` if it is about no harm.
    pub fn about(&self, statement: &Headline) -> Option<&Subject> {
        let Conclusion::Harm(harm) = statement.conclusion() else { return None };
        self.subject_of(&harm.impact)
    }
}

impl Headline {
    /// The worst that can be said about a run.
    pub fn new(run: &Run, totals: &Totals, ledger: &Ledger) -> Headline {
        Assessment::new(run, totals, ledger).headline().clone()
    }

    /// Whether it says that a group skipped records.
    pub fn is_skip(&self) -> bool {
        self.conclusion().kind() == Some(Kind::Skipped)
    }

    pub fn tone(&self) -> Tone {
        self.conclusion().tone()
    }

    /// As the first sentence of a verdict, which always says what became of the data.
    pub fn sentence(&self, lang: Lang) -> String {
        headline::first_sentence(&self.conclusion(), lang)
    }

    pub(crate) fn of(conclusion: &Conclusion) -> Headline {
        match conclusion.clone() {
            Conclusion::Harm(harm) => Headline::of_harm(harm),
            Conclusion::NotGuaranteed(acks) => Headline::NotGuaranteed(acks),
            Conclusion::ExactlyOnce { group, inputs, repeated } => {
                Headline::ExactlyOnce { group, inputs, repeated }
            }
            Conclusion::Good => Headline::Good,
            Conclusion::Empty => Headline::Empty,
        }
    }

    fn of_harm(harm: StatedHarm) -> Headline {
        let Impact { kind, of, others, .. } = harm.impact;
        if let Some(trouble) = trouble(&harm) {
            let name = harm.owner;
            return Headline::Group(GroupStatement { group: GroupId(of), name, others, trouble });
        }
        let records = harm.amount();
        match (kind, &harm.impact.figure) {
            (_, Figure::NoWrites) => Headline::NoWrites,
            (_, &Figure::StoppedSince { since, .. }) => {
                Headline::WritesStopped { since, of: harm.clients }
            }
            (Kind::Lost, _) => Headline::Lost(records),
            (Kind::AtRisk, _) => Headline::AtRisk(records),
            (Kind::Duplicated, _) => Headline::Duplicated(records),
            (Kind::Reordered, _) => Headline::Reordered(records),
            (Kind::ReadAndGone, _) => Headline::ReadAndGone(records),
            (Kind::Failed, _) => Headline::Failed(records),
            (Kind::Slow, _) => Headline::Waited(Micros(records)),
            (Kind::Writes, _) => Headline::WriteOutage(outage(&harm)),
            (Kind::Reads, _) => Headline::ReadOutage(outage(&harm)),
            (Kind::Missed, _) => Headline::Missed { consumer: harm.owner, records },
            (Kind::Diverged, _) => Headline::Diverged { partition: harm.partition, others },
            (Kind::Leaderless, Figure::Outages { intervals, .. }) => {
                Headline::NoLeader { time: total(intervals), partition: harm.partition, others }
            }
            (_, &Figure::Error { error, .. }) => {
                let records = others as u64 + 1;
                Headline::Delivery(Delivery { kind, name: harm.owner, records, error: Some(error) })
            }
            _ => Headline::Delivery(Delivery { kind, name: harm.owner, records, error: None }),
        }
    }

    pub(crate) fn conclusion(&self) -> Conclusion {
        let records = |kind, records| unnamed(kind, 0, Figure::Amount(records));
        Conclusion::Harm(match self.clone() {
            Headline::NotGuaranteed(acks) => return Conclusion::NotGuaranteed(acks),
            Headline::ExactlyOnce { group, inputs, repeated } => {
                return Conclusion::ExactlyOnce { group, inputs, repeated };
            }
            Headline::Good => return Conclusion::Good,
            Headline::Empty => return Conclusion::Empty,
            Headline::Lost(amount) => records(Kind::Lost, amount),
            Headline::AtRisk(amount) => records(Kind::AtRisk, amount),
            Headline::Duplicated(amount) => records(Kind::Duplicated, amount),
            Headline::Reordered(amount) => records(Kind::Reordered, amount),
            Headline::ReadAndGone(amount) => records(Kind::ReadAndGone, amount),
            Headline::Failed(amount) => records(Kind::Failed, amount),
            Headline::Waited(length) => records(Kind::Slow, length.0),
            Headline::NoWrites => unnamed(Kind::Writes, 0, Figure::NoWrites),
            Headline::WritesStopped { since, of } => {
                let figure = Figure::StoppedSince { since, producers: Vec::new() };
                StatedHarm { clients: of, ..unnamed(Kind::Writes, 0, figure) }
            }
            Headline::WriteOutage(outage) => of_outage(Kind::Writes, outage),
            Headline::ReadOutage(outage) => of_outage(Kind::Reads, outage),
            Headline::Missed { consumer, records: amount } => {
                StatedHarm { owner: consumer, ..records(Kind::Missed, amount) }
            }
            Headline::Diverged { partition, others } => {
                StatedHarm { partition, ..unnamed(Kind::Diverged, others, Figure::Amount(1)) }
            }
            Headline::NoLeader { partition, time, others } => {
                let intervals = vec![(Time::ZERO, Time(time.0))];
                let figure = Figure::Outages { intervals, partitions: 1 };
                StatedHarm { partition, ..unnamed(Kind::Leaderless, others, figure) }
            }
            Headline::Delivery(Delivery { kind, name, records, error }) => {
                let error = error.map(|error| Figure::Error { client: 0, error });
                let figure = error.unwrap_or(Figure::Amount(records));
                StatedHarm { owner: name, ..unnamed(kind, 0, figure) }
            }
            Headline::Group(GroupStatement { group, name, others, trouble }) => {
                let harm = of_trouble(trouble);
                let impact = Impact { of: group.0, others, ..harm.impact.clone() };
                StatedHarm { impact, owner: name, ..harm }
            }
        })
    }
}

fn unnamed(kind: Kind, others: usize, figure: Figure) -> StatedHarm {
    StatedHarm::unnamed(Impact { kind, of: 0, others, partition: None, figure })
}

fn outage(harm: &StatedHarm) -> Outage {
    let (intervals, count) = match &harm.impact.figure {
        Figure::Outages { intervals, partitions } => (intervals.clone(), *partitions),
        _ => (Vec::new(), 0),
    };
    let is_named = !harm.is_only_producer && harm.impact.kind != Kind::Idle;
    Outage {
        client: harm.impact.of.into(),
        name: is_named.then(|| harm.owner.clone()),
        others: harm.impact.others,
        partitions: (count > 0).then(|| Affected { worst: harm.partition.clone(), count }),
        intervals,
        end: harm.end,
        reads_committed: harm.reads_committed,
    }
}

fn of_outage(kind: Kind, outage: Outage) -> StatedHarm {
    let partitions = outage.partitions.as_ref().map_or(0, |affected| affected.count);
    let figure = Figure::Outages { intervals: outage.intervals, partitions };
    let mut harm = unnamed(kind, outage.others, figure);
    harm.impact.of = outage.client as u16;
    harm.is_only_producer = outage.name.is_none();
    harm.owner = outage.name.unwrap_or_default();
    harm.partition = outage.partitions.map(|affected| affected.worst).unwrap_or_default();
    StatedHarm { end: outage.end, ..harm }
}

fn trouble(harm: &StatedHarm) -> Option<Trouble> {
    let partition = harm.partition.clone();
    Some(match (harm.impact.kind, &harm.impact.figure) {
        (Kind::Skipped, _) => Trouble::Skipped(harm.amount()),
        (Kind::Repeated, _) => Trouble::Repeated(harm.amount()),
        (Kind::Behind, _) => Trouble::Behind(harm.amount()),
        (Kind::ProcessedAndGone, _) => Trouble::Gone(harm.amount()),
        (Kind::NeverRead, _) => Trouble::NeverRead { for_good: harm.lacks_offsets_topic },
        (Kind::Idle, _) => Trouble::Idle(outage(harm)),
        (Kind::MemberFailed, &Figure::Error { error, .. }) => {
            Trouble::MemberFailed { member: harm.clients.concat(), error }
        }
        (Kind::CommitsStuck, Figure::Outages { intervals, .. }) => {
            Trouble::Stuck { longest: intervals[0], end: harm.end }
        }
        (Kind::OffsetWentBack, &Figure::Offsets { high, low }) => {
            Trouble::WentBack { partition, from: high, to: low }
        }
        (Kind::OffsetBeyondEnd, &Figure::Offsets { high, low }) => {
            Trouble::BeyondEnd { partition, committed: high, end: low? }
        }
        (_, &Figure::Loop { offset, times }) => Trouble::Loop { partition, offset, times },
        _ => return None,
    })
}

fn of_trouble(trouble: Trouble) -> StatedHarm {
    let records = |kind, records| unnamed(kind, 0, Figure::Amount(records));
    let within = |partition, kind, figure| StatedHarm { partition, ..unnamed(kind, 0, figure) };
    match trouble {
        Trouble::Skipped(amount) => records(Kind::Skipped, amount),
        Trouble::Repeated(amount) => records(Kind::Repeated, amount),
        Trouble::Behind(amount) => records(Kind::Behind, amount),
        Trouble::Gone(amount) => records(Kind::ProcessedAndGone, amount),
        Trouble::NeverRead { for_good } => {
            StatedHarm { lacks_offsets_topic: for_good, ..records(Kind::NeverRead, 1) }
        }
        Trouble::Idle(outage) => of_outage(Kind::Idle, outage),
        Trouble::MemberFailed { member, error } => {
            let harm = unnamed(Kind::MemberFailed, 0, Figure::Error { client: 0, error });
            StatedHarm { clients: vec![member], ..harm }
        }
        Trouble::Stuck { longest, end } => {
            let figure = Figure::Outages { intervals: vec![longest], partitions: 0 };
            StatedHarm { end, ..unnamed(Kind::CommitsStuck, 0, figure) }
        }
        Trouble::WentBack { partition, from, to } => {
            within(partition, Kind::OffsetWentBack, Figure::Offsets { high: from, low: to })
        }
        Trouble::BeyondEnd { partition, committed, end } => {
            let figure = Figure::Offsets { high: committed, low: Some(end) };
            within(partition, Kind::OffsetBeyondEnd, figure)
        }
        Trouble::Loop { partition, offset, times } => {
            within(partition, Kind::Loop, Figure::Loop { offset, times })
        }
    }
}
