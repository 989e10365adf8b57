//! What each client saw, in figures. Verdict, comparisons and advice read these, so that one thing
//! has one figure everywhere. A scorecard's size doesn't depend on the length of the run.

use highwater_protocol::{Micros, Time, order};

use super::{Harm, Kind, Owner, Part, Rank, Throttled, owner_at};
use crate::history::{GroupHistory, GroupPartition};
use crate::ledger::{Delay, Delays, Latency, Ledger, Outages, ReadWaits, Timeline, merged, total};
use crate::ledger::{LimitResult, Measured};
use crate::outcome::{GroupOutcome, RecordCounts};
use crate::{ActionTarget, Run};

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Scorecards {
    /// Producers, consumers and groups in the order of the schedule, and then harmed partitions.
    pub cards: Vec<Scorecard>,
    /// One for each harm, the worst first.
    pub totals: Vec<Total>,
    /// The time without a working leader, summed over all partitions but Kafka's own.
    pub leaderless: Micros,
    /// The records that throttled replicas lack at the end.
    pub throttled: u64,
}

/// A harm over all its owners.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Total {
    pub rank: Rank,
    /// The records of all owners, or the time of the worst one.
    pub amount: u64,
    /// Whether the end of the run has cut a time short.
    pub is_open: bool,
    /// Whether the verdict states it. If not, another harm says it all.
    pub is_stated: bool,
}

/// What doesn't apply to its owner is zero or empty. So is all of a group's member.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Scorecard {
    pub owner: Owner,
    /// The index of a producer or consumer in the schedule, or the id of a group or partition.
    pub index: u16,
    pub name: String,
    pub sent: RecordCounts,
    /// How many records were acknowledged late.
    pub late: u64,
    /// How many of the pending records fail, if a trial has run on to find that out.
    pub failing_later: Option<u64>,
    pub processed: GroupOutcome,
    /// Records that were processed but not committed, in partitions whose member is out at the end.
    /// Whoever takes those partitions over will process them again.
    pub left_to_repeat: u64,
    pub outages: Periods,
    pub slow: Periods,
    /// If it was slow: its median wait before anything happened.
    pub usual: Option<Micros>,
    pub latency: Latency,
    /// See [`ReadWaits`].
    pub end_to_end: Timeline,
    pub unread: u64,
    /// Those of its limits that didn't hold, the lowest first.
    pub limits: Vec<Measured>,
    /// Each harm that it has, with its amount; the worst first.
    pub harms: Vec<(Kind, u64)>,
}

/// A client's outages, or its slow periods.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Periods {
    /// Outages count in the worst partition, and slow periods in any.
    pub time: Micros,
    /// Whether one lasts until the end of the run.
    pub is_open: bool,
    pub delay: Delay,
}

impl Scorecard {
    fn new(name: &str, outages: &Outages, delays: &Delays, end: Time) -> Scorecard {
        let slow = merged(delays.slow_periods.iter().map(|period| period.when).collect());
        Scorecard {
            name: name.to_owned(),
            outages: Periods {
                time: outages.time(),
                is_open: outages.lasts_until(end),
                delay: delays.of_outages,
            },
            slow: Periods {
                time: total(&slow),
                is_open: slow.last().is_some_and(|(_, until)| *until == end),
                delay: delays.of_slow_periods,
            },
            usual: delays.usual,
            ..Scorecard::default()
        }
    }

    fn of_reader(name: &str, outages: &Outages, waits: &ReadWaits, end: Time) -> Scorecard {
        let ReadWaits { delays, end_to_end, unread } = waits;
        let card = Scorecard::new(name, outages, delays, end);
        Scorecard { end_to_end: end_to_end.clone(), unread: *unread, ..card }
    }

    /// In the unit of the kind.
    pub fn amount(&self, kind: Kind) -> u64 {
        self.harms.iter().find(|(known, _)| *known == kind).map_or(0, |(_, amount)| *amount)
    }

    /// The records without a response at the end, if writes have stopped or are slow then.
    /// Otherwise they are about to get through.
    pub fn stranded(&self) -> u64 {
        let is_stuck = self.outages.is_open || self.slow.is_open;
        self.failing_later.unwrap_or(if is_stuck { self.sent.pending } else { 0 })
    }

    /// The records that were refused, timed out or are stranded.
    pub fn unsuccessful(&self) -> u64 {
        self.sent.refused + self.sent.timed_out + self.stranded()
    }

    /// The lowest of its limits of a kind that has this result.
    pub fn limit(&self, kind: Kind, result: LimitResult) -> Option<&Measured> {
        self.limits.iter().find(|it| (it.limit.kind(), it.result) == (kind, result))
    }

    fn amount_of(&self, kind: Kind, parts: &[Part]) -> u64 {
        let sum = |parts: &[Part]| parts.iter().map(|part| part.amount).sum();
        let partitions = parts.chunk_by(|one, next| one.partition == next.partition);
        match kind {
            Kind::Writes | Kind::Reads | Kind::Idle => self.outages.time.0,
            Kind::Slow => self.slow.time.0,
            _ if let Some(over) = self.limit(kind, LimitResult::Exceeded) => over.amount(),
            _ if kind.is_time() => partitions.map(sum).max().unwrap_or(0),
            _ => sum(parts),
        }
    }
}

impl Scorecards {
    pub(super) fn new(run: &Run, ledger: &Ledger, harms: &[(Rank, Harm)]) -> Scorecards {
        let partitions = ledger.partitions.iter();
        let of_users = partitions.filter(|known| !run.history().is_internal(known.partition));
        let mut all = Scorecards {
            cards: of_clients(run, ledger),
            totals: Vec::new(),
            leaderless: Micros(of_users.map(|known| known.time_without_working_leader().0).sum()),
            throttled: Throttled::all(run).iter().map(|replica| replica.behind).sum(),
        };
        for (rank, harm) in harms {
            let amount = all.enter(harm);
            let lasts = harm.parts.iter().any(|part| part.when.1 == run.now());
            let mut over =
                all.cards.iter().filter_map(|it| it.limit(harm.kind, LimitResult::Exceeded));
            let is_open = match harm.kind.is_limit() {
                true => over.any(|it| it.amount() == amount && it.is_at_least()),
                false => harm.kind.is_time() && lasts,
            };
            all.totals.push(Total { rank: *rank, amount, is_open, is_stated: true });
        }
        all
    }

    /// Gives each owner its share of a harm, and returns the total.
    fn enter(&mut self, harm: &Harm) -> u64 {
        let owner = harm.kind.owner();
        let index_of = |part: &Part| match part.partition {
            Some(id) if owner == Owner::Partition => id.0,
            _ => part.of,
        };
        // Replicas that differ, or an operation that hangs, are one harm of all partitions.
        let is_of_all = owner == Owner::Partition && !harm.kind.is_time();
        let mut total = 0;
        for parts in harm.parts.chunk_by(|one, next| is_of_all || index_of(one) == index_of(next)) {
            let index = index_of(&parts[0]);
            let place = self.place(owner, index).unwrap_or_else(|place| {
                self.cards.insert(place, Scorecard { owner, index, ..Scorecard::default() });
                place
            });
            let card = &mut self.cards[place];
            let amount = card.amount_of(harm.kind, parts);
            card.harms.push((harm.kind, amount));
            total = if harm.kind.is_time() { amount.max(total) } else { amount + total };
        }
        total
    }

    fn place(&self, owner: Owner, index: u16) -> Result<usize, usize> {
        self.cards.binary_search_by_key(&(owner, index), |card| (card.owner, card.index))
    }

    pub fn get(&self, owner: Owner, index: u16) -> Option<&Scorecard> {
        Some(&self.cards[self.place(owner, index).ok()?])
    }

    pub fn of(&self, owner: Owner) -> impl Iterator<Item = &Scorecard> + Clone {
        self.cards.iter().filter(move |card| card.owner == owner)
    }

    pub fn total(&self, kind: Kind) -> Option<&Total> {
        self.totals.iter().find(|total| total.rank.kind == kind)
    }

    /// The records of all owners, or the time of the worst one.
    pub fn amount(&self, kind: Kind) -> u64 {
        self.total(kind).map_or(0, |total| total.amount)
    }

    pub fn sum(&self, figure: fn(&Scorecard) -> u64) -> u64 {
        self.cards.iter().map(figure).sum()
    }

    pub fn highest(&self, figure: fn(&Scorecard) -> u64) -> u64 {
        self.cards.iter().map(figure).max().unwrap_or(0)
    }
}

fn of_clients(run: &Run, ledger: &Ledger) -> Vec<Scorecard> {
    let schedule = run.schedule();
    let end = run.now();
    let mut cards = Vec::new();
    for (index, (spec, producer)) in (0..).zip(schedule.producers.iter().zip(&ledger.producers)) {
        cards.push(Scorecard {
            owner: Owner::Producer,
            index,
            sent: producer.counts,
            late: producer.late(),
            latency: producer.latency,
            ..Scorecard::new(&spec.name, &producer.outages, &producer.delays, end)
        });
    }
    for (index, (spec, consumer)) in (0..).zip(schedule.consumers.iter().zip(&ledger.consumers)) {
        let card = Scorecard::of_reader(&spec.name, &consumer.outages, &consumer.waits, end);
        cards.push(Scorecard { owner: Owner::Consumer, index, ..card });
    }
    for ((id, name), group) in schedule.groups().zip(&ledger.groups) {
        let history = &run.history().groups[usize::from(id.0)];
        cards.push(Scorecard {
            owner: Owner::Group,
            index: id.0,
            processed: group.sums(),
            left_to_repeat: if group.output.is_some() { 0 } else { left_to_repeat(run, history) },
            ..Scorecard::of_reader(name, &group.outages, &group.waits, end)
        });
    }
    let mut unmet = Vec::from_iter(ledger.limits.iter().map(|it| it.measured));
    unmet.retain(|it| it.result != LimitResult::Held);
    order::sort_by_key(&mut unmet, |it| it.limit.too_much());
    for card in &mut cards {
        let is_own = |it: &&Measured| (it.limit.owner, it.limit.of) == (card.owner, card.index);
        card.limits = unmet.iter().filter(is_own).copied().collect();
    }
    cards
}

fn left_to_repeat(run: &Run, group: &GroupHistory) -> u64 {
    let repairs = run.repairs();
    let is_out = |member| repairs.iter().any(|fix| fix.target() == ActionTarget::Consumer(member));
    let uncommitted = |read: &GroupPartition| {
        u64::try_from(read.position.last()? - read.committed_at(run.now())?).ok()
    };
    let is_orphan = |read: &&GroupPartition| owner_at(read, run.now()).is_none_or(is_out);
    group.partitions.iter().filter(is_orphan).filter_map(uncommitted).sum()
}
