//! What there is to say of each harm: whose it is, and its figure.

use std::cmp::Reverse;

use highwater_protocol::{ErrorCode, Event, Micros, Offset, PartitionId, Time};

use super::ranking::FINAL;
use super::{GroupHealth, Harm, Kind, Owner, Part, Periods, Scorecard, Scorecards};
use crate::ledger::{DELAY, Interval, Ledger, Measured, Outages, total};
use crate::{Run, TraceEvent};

/// A harm as a verdict states it, and as a picture labels it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Impact {
    pub kind: Kind,
    /// The index of the owner that fared worst.
    pub of: u16,
    /// How many more owners have the harm.
    pub others: usize,
    /// The partition that the figure is about, if it is about one.
    pub partition: Option<PartitionId>,
    pub figure: Figure,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Figure {
    /// In the unit of the kind.
    Amount(u64),
    /// Ascending, and never empty. They are those of the worst of so many `partitions`, or with 0
    /// those in which nothing got through in any.
    Outages {
        intervals: Vec<Interval>,
        partitions: usize,
    },
    /// Records got through, but waited far too long. The amount is in the unit of the kind.
    Slowed {
        amount: u64,
        longest: Micros,
        usual: Option<Micros>,
        /// Whether that lasts until the end of the run.
        is_open: bool,
    },
    /// No write has succeeded since then. The producers are named if others fared better.
    StoppedSince {
        since: Time,
        producers: Vec<u16>,
    },
    Limit(Measured),
    /// No write succeeded at all.
    NoWrites,
    /// A committed offset, and the lower one that the coordinator or the log has instead.
    Offsets {
        high: Offset,
        low: Option<Offset>,
    },
    Loop {
        offset: Offset,
        times: u64,
    },
    /// What stopped a producer or a consumer, with its index.
    Error {
        client: u16,
        error: ErrorCode,
    },
}

impl Impact {
    /// The parts of its harm that the figure is about.
    pub fn parts(&self, harm: &Harm, end: Time) -> Vec<Part> {
        let is_meant = |part: &&Part| match &self.figure {
            Figure::NoWrites => true,
            Figure::StoppedSince { since, .. } => {
                part.when.1 == end && part.when.0 + DELAY >= *since
            }
            Figure::Amount(_) if self.is_of_all() => true,
            _ if part.of != self.of => false,
            Figure::Offsets { .. } | Figure::Loop { .. } => part.partition == self.partition,
            _ => true,
        };
        let meant: Vec<Part> = harm.parts.iter().filter(is_meant).copied().collect();
        if meant.is_empty() { harm.parts.clone() } else { meant }
    }

    /// Whether an amount is the sum over all owners, as for the records in a topic.
    fn is_of_all(&self) -> bool {
        self.kind.owner() == Owner::Producer || self.kind.is_of_output()
    }
}

/// Reads the impacts of a run's harms from its ledger.
pub(super) struct Impacts<'a> {
    pub run: &'a Run,
    pub ledger: &'a Ledger,
    pub scorecards: &'a Scorecards,
    pub groups: &'a [GroupHealth],
}

impl Impacts<'_> {
    /// None for a harm that another one has said all about.
    pub(super) fn of(&self, harm: &Harm) -> Vec<Impact> {
        let impact = match harm.kind {
            Kind::Writes => return self.of_writes(),
            Kind::Failed if self.stopped_writes().is_none() && !self.has_acknowledged() => {
                let amount = by_amount(harm);
                return vec![Impact { figure: Figure::NoWrites, ..amount.clone() }, amount];
            }
            Kind::Reads | Kind::Idle => self.worst_outages(harm.kind),
            Kind::Slow | Kind::Behind | Kind::Lagging => self.slowest(harm.kind),
            Kind::Leaderless => self.leaderless(),
            Kind::Repeated => self.repeated(),
            Kind::Diverged => Some(diverged(harm)),
            Kind::Loop => looping(harm),
            Kind::ProducerFailed => self.failed_producer(harm),
            Kind::MemberFailed => self.failed_member(harm),
            Kind::OffsetWentBack => self.went_back(),
            Kind::OffsetBeyondEnd => self.beyond_end(),
            kind if kind.is_limit() => self.furthest_over(kind),
            _ if harm.kind.is_time() => in_worst_partitions(harm),
            _ => Some(by_amount(harm)),
        };
        Vec::from_iter(impact)
    }

    fn has_acknowledged(&self) -> bool {
        self.scorecards.sum(|card| card.sent.acknowledged) > 0
    }

    /// That writes have stopped for good, and the outages unless they say no more than that.
    fn of_writes(&self) -> Vec<Impact> {
        match (self.stopped_writes(), self.worst_outages(Kind::Writes)) {
            (
                Some(stopped @ Impact { figure: Figure::StoppedSince { since, .. }, .. }),
                Some(all),
            ) if all.figure.length(Kind::Writes) > Some(self.run.now().since(since) * FINAL) => {
                vec![all, stopped]
            }
            (stopped, outages) => stopped.into_iter().chain(outages).collect(),
        }
    }

    fn stopped_writes(&self) -> Option<Impact> {
        let sending =
            (0..).zip(&self.ledger.producers).filter(|(_, producer)| !producer.runs.is_empty());
        let stopped = sending.clone().filter_map(|(index, producer)| {
            let (since, until) = *producer.outages.whole.last()?;
            (until == self.run.now()).then_some((since, index))
        });
        let stopped: Vec<(Time, u16)> = stopped.collect();
        let (since, of) = *stopped.iter().max_by_key(|(since, index)| (*since, Reverse(*index)))?;
        let is_some = stopped.len() < sending.count();
        let producers = stopped.iter().filter(|_| is_some).map(|(_, index)| *index).collect();
        let figure = match self.has_acknowledged() {
            true => Figure::StoppedSince { since, producers },
            false => Figure::NoWrites,
        };
        Some(Impact { kind: Kind::Writes, of, others: stopped.len() - 1, partition: None, figure })
    }

    /// In the partition that was out for longest, or in all of them if that is about the same.
    fn worst_outages(&self, kind: Kind) -> Option<Impact> {
        let share = |(card, (outages, _)): (&Scorecard, (&Outages, _))| {
            // A group that never read has that as its harm.
            let (id, in_worst) = outages.worst().filter(|_| card.amount(Kind::NeverRead) == 0)?;
            let (intervals, partitions) = match outages.exceed_whole(in_worst) {
                true => (in_worst.to_vec(), outages.partitions.len()),
                false => (outages.whole.clone(), 0),
            };
            let is_only_the_last = matches!(intervals[..], [(_, until)] if until == self.run.now());
            let has_stopped = kind == Kind::Writes && partitions == 0 && is_only_the_last;
            let figure = Figure::Outages { intervals, partitions };
            (!has_stopped).then_some((card.amount(kind), Some(id), figure))
        };
        let cards = self.scorecards.of(kind.owner());
        worst_owner(kind, cards.zip(self.ledger.waits_of(kind.owner())).map(share))
    }

    fn slowest(&self, kind: Kind) -> Option<Impact> {
        let share = |card: &Scorecard| {
            let amount = Some(card.amount(kind)).filter(|amount| *amount > 0)?;
            let Periods { delay, is_open, .. } = card.slow;
            let figure =
                Figure::Slowed { amount, longest: delay.longest, usual: card.usual, is_open };
            Some((amount, None, figure))
        };
        worst_owner(kind, self.scorecards.of(kind.owner()).map(share))
    }

    fn furthest_over(&self, kind: Kind) -> Option<Impact> {
        let share = |card: &Scorecard| {
            let measured = self.ledger.exceeded(kind, card.index)?.measured;
            Some((measured.amount(), None, Figure::Limit(measured)))
        };
        worst_owner(kind, self.scorecards.of(kind.owner()).map(share))
    }

    fn leaderless(&self) -> Option<Impact> {
        let lasting = self.ledger.partitions.iter().filter(|partition| {
            partition.time_without_working_leader() > DELAY
                && !self.run.history().is_internal(partition.partition)
        });
        // If producers noticed all of it, their outages have said it.
        lasting.clone().find(|partition| {
            partition.time_without_working_leader() > total(&partition.writes_stopped) + DELAY
        })?;
        let worst = lasting
            .clone()
            .rev()
            .max_by_key(|partition| partition.time_without_working_leader())?;
        let intervals = worst.no_working_leader.clone();
        Some(Impact {
            kind: Kind::Leaderless,
            of: 0,
            others: lasting.count() - 1,
            partition: Some(worst.partition),
            figure: Figure::Outages { intervals, partitions: 1 },
        })
    }

    /// Repeats are no harm if the group's output has each input once.
    fn repeated(&self) -> Option<Impact> {
        let each = self.scorecards.of(Owner::Group).map(|card| {
            let sums = card.processed;
            let is_harm = sums.repeated > 0 && (sums.written == 0 || sums.written_again > 0);
            is_harm.then_some((sums.repeated, None, Figure::Amount(sums.repeated)))
        });
        worst_owner(Kind::Repeated, each)
    }

    fn failed_producer(&self, harm: &Harm) -> Option<Impact> {
        let impact = by_amount(harm);
        let node = self.run.producer_node(impact.of.into());
        let error = self.run.trace().facts.iter().find_map(|(_, fact)| match fact.event {
            TraceEvent::Node(Event::TransactionFailed { error, is_fatal: true }) => {
                (fact.node == node).then_some(error)
            }
            _ => None,
        })?;
        Some(Impact { figure: Figure::Error { client: impact.of, error }, ..impact })
    }

    fn failed_member(&self, harm: &Harm) -> Option<Impact> {
        let impact = by_amount(harm);
        let first = self.groups[usize::from(impact.of)].failures.first()?;
        let figure = Figure::Error { client: first.consumer, error: first.error };
        Some(Impact { figure, ..impact })
    }

    fn went_back(&self) -> Option<Impact> {
        let each = self.groups.iter().map(|group| {
            let rewinds = group.rewinds.iter().map(|back| fall(back.partition, back.from, back.to));
            rewinds.rev().max_by_key(|(distance, ..)| *distance)
        });
        worst_owner(Kind::OffsetWentBack, each)
    }

    fn beyond_end(&self) -> Option<Impact> {
        let each = self.groups.iter().map(|group| {
            let gaps = group.beyond.iter().map(|(id, high, low)| fall(*id, *high, Some(*low)));
            gaps.rev().max_by_key(|(distance, ..)| *distance)
        });
        worst_owner(Kind::OffsetBeyondEnd, each)
    }
}

/// One owner's harm: how much it weighs, its partition and its figure.
type Share = (u64, Option<PartitionId>, Figure);

fn fall(partition: PartitionId, high: Offset, low: Option<Offset>) -> Share {
    (high.abs_diff(low.unwrap_or(0)), Some(partition), Figure::Offsets { high, low })
}

/// Of the first owner with the greatest share. `shares` has an item for each index.
fn worst_owner(kind: Kind, shares: impl Iterator<Item = Option<Share>>) -> Option<Impact> {
    let shares: Vec<(u16, Share)> =
        (0..).zip(shares).filter_map(|(of, share)| Some((of, share?))).collect();
    let others = shares.len().checked_sub(1)?;
    let (of, (_, partition, figure)) = shares.into_iter().rev().max_by_key(|(_, share)| share.0)?;
    Some(Impact { kind, of, others, partition, figure })
}

fn by_amount(harm: &Harm) -> Impact {
    let sums =
        harm.by_owner().map(|parts| (parts[0].of, parts.iter().map(|part| part.amount).sum()));
    let (of, amount) = sums.rev().max_by_key(|(_, amount)| *amount).unwrap_or_default();
    let others = harm.by_owner().count() - 1;
    let mut impact =
        Impact { kind: harm.kind, of, others, partition: None, figure: Figure::Amount(amount) };
    if impact.is_of_all() {
        impact.figure = Figure::Amount(harm.amount());
    }
    impact
}

fn largest_part(harm: &Harm) -> &Part {
    harm.parts.iter().rev().max_by_key(|part| part.amount).expect("a harm has parts")
}

/// The stretches of time of the owner and the partition that have most of them.
fn in_worst_partitions(harm: &Harm) -> Option<Impact> {
    let each =
        harm.parts.chunk_by(|one, next| (one.of, one.partition) == (next.of, next.partition));
    let worst = each.rev().max_by_key(|parts| parts.iter().map(|part| part.amount).sum::<u64>())?;
    let intervals = worst.iter().map(|part| part.when).collect();
    let figure = Figure::Outages { intervals, partitions: 0 };
    Some(Impact { of: worst[0].of, partition: worst[0].partition, figure, ..by_amount(harm) })
}

fn looping(harm: &Harm) -> Option<Impact> {
    let Part { of, partition, offsets, amount, .. } = *largest_part(harm);
    let figure = Figure::Loop { offset: offsets?.0, times: amount };
    Some(Impact { of, partition, figure, ..by_amount(harm) })
}

fn diverged(harm: &Harm) -> Impact {
    let partitions = harm.parts.chunk_by(|one, next| one.partition == next.partition).count();
    Impact { others: partitions - 1, partition: harm.parts[0].partition, ..by_amount(harm) }
}

impl Figure {
    /// How long somebody waited, if that is what it says.
    pub fn length(&self, kind: Kind) -> Option<Micros> {
        match self {
            Figure::Outages { intervals, .. } => Some(total(intervals)),
            Figure::Slowed { amount, .. } if kind.is_time() => Some(Micros(*amount)),
            _ => None,
        }
    }
}
