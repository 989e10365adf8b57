//! What went wrong in a run, for whom, and in which records or stretches of time.

mod groups;
mod impact;
mod kind;
mod operations;
mod ranking;
mod scorecard;
mod throttled;

pub use groups::{Failure, GroupHealth, owner_at};
pub use impact::{Figure, Impact};
pub use kind::{Aspect, Kind, Owner, Severity, Unit};
pub use operations::Operation;
pub use ranking::Rank;
pub use scorecard::{Periods, Scorecard, Scorecards, Total};
pub use throttled::Throttled;

use impact::Impacts;

use super::{Answer, DELAY, Interval, Ledger, Offsets, OutputLedger, RecordRun, TransactionFate};
use crate::recording::trace::TraceEvent;
use crate::run::Run;
use highwater_protocol::{Event, Offset, PartitionId, Time, order};

/// The harms of a run, with all that was read on the way to them.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Harms {
    /// The worst first.
    pub ranked: Vec<(Rank, Harm)>,
    /// In the same order. A harm has none if another one says it all. Writes can have two.
    pub impacts: Vec<Impact>,
    pub scorecards: Scorecards,
    /// By group id.
    pub groups: Vec<GroupHealth>,
    pub operations: Vec<Operation>,
}

impl Harms {
    pub fn new(run: &Run, ledger: &Ledger) -> Harms {
        let groups = GroupHealth::of(run);
        let operations = Operation::unfinished(run);
        let ranked = ranking::ranked(run, ledger, find(run, ledger, &groups, &operations));
        let mut scorecards = Scorecards::new(run, ledger, &ranked);
        let reader = Impacts { run, ledger, scorecards: &scorecards, groups: &groups };
        let impacts = Vec::from_iter(ranked.iter().flat_map(|(_, harm)| reader.of(harm)));
        for total in &mut scorecards.totals {
            total.is_stated = impacts.iter().any(|impact| impact.kind == total.rank.kind);
        }
        Harms { ranked, impacts, scorecards, groups, operations }
    }

    pub fn iter(&self) -> impl Iterator<Item = &Harm> + Clone {
        self.ranked.iter().map(|(_, harm)| harm)
    }

    pub fn get(&self, kind: Kind) -> Option<&Harm> {
        self.iter().find(|harm| harm.kind == kind)
    }

    pub fn is_stated(&self, kind: Kind) -> bool {
        self.impacts.iter().any(|impact| impact.kind == kind)
    }

    /// The harms that have an impact.
    pub fn stated(&self) -> impl Iterator<Item = &Harm> {
        self.iter().filter(|harm| self.is_stated(harm.kind))
    }

    /// The harm of a verdict's first line, cut down to the parts that its figure is about. A real
    /// program's harm goes first.
    pub fn worst(&self, run: &Run, ledger: &Ledger) -> Option<(Harm, Figure)> {
        if let Some(harm) = of_program(run, ledger) {
            let figure = Figure::Amount(harm.amount());
            return Some((harm, figure));
        }
        let impact = self.impacts.first()?;
        let parts = impact.parts(self.get(impact.kind)?, run.now());
        Some((Harm { kind: impact.kind, parts }, impact.figure.clone()))
    }
}

impl Kind {
    /// Whether these records of a producer have such a harm.
    pub fn selects(self, run: &Run, producer: usize, records: &RecordRun) -> bool {
        let schedule = run.schedule();
        let is_alone = |(index, _): &(u16, Interval)| {
            schedule.consumers[usize::from(*index)].group().is_none()
        };
        match self {
            Kind::Lost => records.is_lost(),
            Kind::AtRisk => records.risk.is_some(),
            Kind::Duplicated => !records.copies.is_empty(),
            Kind::Failed => records.answer.is_failure(),
            Kind::Reordered => records.out_of_order,
            Kind::ReadAndGone => records.is_read_and_gone() && records.read.iter().any(is_alone),
            Kind::Exposed => records.transaction == Some(TransactionFate::Exposed),
            Kind::Hanging => records.transaction == Some(TransactionFate::Hanging),
            Kind::ReadAborted => records.is_aborted() && !records.read.is_empty(),
            // A member's aborted output counts only by what is missing in the end.
            Kind::Aborted => {
                records.answer == Answer::Acknowledged
                    && records.transaction == Some(TransactionFate::Failed)
                    && schedule
                        .producers
                        .get(producer)
                        .is_some_and(|spec| spec.config.input.is_none())
            }
            _ => false,
        }
    }
}

/// All harm of one kind in a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Harm {
    pub kind: Kind,
    /// Ascending by client, partition and time, and never empty.
    pub parts: Vec<Part>,
}

/// The harm to one client in one partition at one time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Part {
    /// The index of the producer, consumer or group; 0 for a partition's own harm.
    pub of: u16,
    pub partition: Option<PartitionId>,
    /// When it lasted; for a producer's records, when they were produced. A state at the end of the
    /// run has all time.
    pub when: Interval,
    /// For a group's records: the first offset, and the one after the last.
    pub offsets: Option<(Offset, Offset)>,
    /// Records, or microseconds.
    pub amount: u64,
}

impl Part {
    pub(crate) fn time(of: u16, partition: PartitionId, when: Interval) -> Part {
        Part { of, partition: Some(partition), when, offsets: None, amount: when.1.since(when.0).0 }
    }

    /// Harm that belongs to no particular time.
    pub(crate) fn state(of: u16, partition: Option<PartitionId>, amount: u64) -> Part {
        Part { of, partition, when: (Time::ZERO, Time::NEVER), offsets: None, amount }
    }

    fn of_records(of: u16, kind: Kind, records: &RecordRun) -> Part {
        let (partition, when) = (records.partition, records.produced);
        let copies = if kind == Kind::Duplicated { records.copies.len() as u64 } else { 1 };
        Part { of, partition, when, offsets: None, amount: records.count * copies }
    }

    fn of_group(of: u16, records: &Offsets, when: Interval) -> Part {
        let (partition, offsets) = (Some(records.partition), Some(records.bounds()));
        Part { of, partition, when, offsets, amount: records.count() }
    }
}

impl Harm {
    /// `None` without parts. Records that follow each other closely become one part.
    pub(crate) fn new(kind: Kind, parts: impl IntoIterator<Item = Part>) -> Option<Harm> {
        Harm::of_parts(kind, parts.into_iter().collect())
    }

    fn of_parts(kind: Kind, mut parts: Vec<Part>) -> Option<Harm> {
        order::sort_by_key(&mut parts, |part| (part.of, part.partition, part.when));
        parts.dedup_by(|next, last| {
            let joins = (next.of, next.partition) == (last.of, last.partition)
                && !kind.is_time()
                && next.offsets.is_none()
                && next.when.0.since(last.when.1) <= DELAY;
            if joins {
                last.when.1 = last.when.1.max(next.when.1);
                last.amount += next.amount;
            }
            joins
        });
        (!parts.is_empty()).then_some(Harm { kind, parts })
    }

    /// The parts of each producer, consumer or group.
    pub(crate) fn by_owner(&self) -> impl DoubleEndedIterator<Item = &[Part]> {
        self.parts.chunk_by(|one, next| one.of == next.of)
    }

    /// Records, or microseconds summed over clients and partitions.
    pub fn amount(&self) -> u64 {
        self.parts.iter().map(|part| part.amount).sum()
    }
}

/// The harms alone, in the order of their kinds.
pub fn of(run: &Run, ledger: &Ledger) -> Vec<Harm> {
    find(run, ledger, &GroupHealth::of(run), &Operation::unfinished(run))
}

fn find(run: &Run, ledger: &Ledger, health: &[GroupHealth], operations: &[Operation]) -> Vec<Harm> {
    let records = |kind| records(run, ledger, kind, &|_| true);
    let missed = (0..).zip(&ledger.consumers).flat_map(|(of, consumer)| {
        consumer.missed.iter().map(move |(id, records)| Part::state(of, Some(*id), *records))
    });
    let diverged = run.divergences().into_iter().filter(|found| found.is_lasting);
    let all = [
        records(Kind::Lost),
        records(Kind::AtRisk),
        records(Kind::Duplicated),
        records(Kind::Failed),
        records(Kind::Reordered),
        records(Kind::ReadAndGone),
        outages(ledger, Kind::Writes),
        outages(ledger, Kind::Reads),
        outages(ledger, Kind::Idle),
        slow_periods(ledger, Kind::Slow),
        slow_periods(ledger, Kind::Lagging),
        slow_periods(ledger, Kind::Behind),
        Harm::new(Kind::Missed, missed),
        Harm::new(Kind::Diverged, diverged.map(|found| Part::state(0, Some(found.partition), 1))),
        leaderless(run, ledger),
        loops(run, ledger),
        Harm::new(Kind::Unfinished, operations.iter().map(|operation| operation.part(run))),
    ];
    let all = all.into_iter().chain(of_groups(ledger)).chain(groups::harms(run, health)).flatten();
    let mut all: Vec<Harm> = all.chain(of_delivery(run, ledger)).chain(of_limits(ledger)).collect();
    order::sort_by_key(&mut all, |harm| harm.kind);
    all
}

/// The harms of the limits that were exceeded, in the order of their kinds.
fn of_limits(ledger: &Ledger) -> Vec<Harm> {
    let owners = order::distinct(ledger.limits.iter().map(|it| it.measured.limit.of));
    let of_kind = |kind: &Kind| {
        let each = owners.iter().filter_map(|of| ledger.exceeded(*kind, *of));
        Harm::new(*kind, Vec::from_iter(each.flat_map(|it| it.parts.iter().copied())))
    };
    Kind::ALL.iter().filter(|kind| kind.is_limit()).filter_map(of_kind).collect()
}

/// Some records of all producers, as a harm.
pub fn records(
    run: &Run,
    ledger: &Ledger,
    kind: Kind,
    selected: &dyn Fn(&RecordRun) -> bool,
) -> Option<Harm> {
    let parts = (0_u16..).zip(&ledger.producers).flat_map(|(of, producer)| {
        producer
            .runs
            .iter()
            .filter(move |records| kind.selects(run, usize::from(of), records) && selected(records))
            .map(move |records| Part::of_records(of, kind, records))
    });
    Harm::new(kind, parts)
}

/// The worst that became of a real program's records. It has the index after the producers'.
fn of_program(run: &Run, ledger: &Ledger) -> Option<Harm> {
    let of = ledger.producers.len();
    [Kind::Lost, Kind::AtRisk, Kind::Exposed, Kind::Hanging].into_iter().find_map(|kind| {
        let harmed = ledger.program.runs.iter().filter(|records| kind.selects(run, of, records));
        Harm::new(kind, harmed.map(|records| Part::of_records(of as u16, kind, records)))
    })
}

/// The harms to transactions, to a group's output and to the order in which it processed.
fn of_delivery(run: &Run, ledger: &Ledger) -> Vec<Harm> {
    let groups = || (0..).zip(&ledger.groups);
    let inputs = |kind, selected: fn(&OutputLedger) -> &Vec<Offsets>| {
        let each = groups().flat_map(|(of, group)| {
            group.output.iter().flat_map(selected).map(move |inputs| (of, inputs))
        });
        Harm::new(
            kind,
            each.map(|(of, inputs)| Part::of_group(of, inputs, (Time::ZERO, Time::NEVER))),
        )
    };
    let reordered = groups().flat_map(|(of, group)| {
        group.reordered.iter().map(move |&(id, when, amount)| Part {
            of,
            partition: Some(id),
            when,
            offsets: None,
            amount,
        })
    });
    let mut all = vec![
        inputs(Kind::Unwritten, |output| &output.missing),
        inputs(Kind::WrittenAgain, |output| &output.again),
        Harm::new(Kind::ProcessedOutOfOrder, reordered),
    ];
    let can_stop = run.schedule().producers.iter().any(|spec| spec.config.stops_at_gap);
    if run.schedule().has_transactions() || can_stop {
        all.extend(of_transactions(run, ledger));
    }
    all.into_iter().flatten().collect()
}

fn of_transactions(run: &Run, ledger: &Ledger) -> [Option<Harm>; 5] {
    let records = |kind| records(run, ledger, kind, &|_| true);
    let fatal = run.trace().facts.iter().filter_map(|(_, fact)| {
        let TraceEvent::Node(Event::TransactionFailed { is_fatal: true, .. }) = fact.event else {
            return None;
        };
        let of = run.producer_index(fact.node)? as u16;
        Some(Part { of, partition: None, when: (fact.time, fact.time), offsets: None, amount: 1 })
    });
    [
        records(Kind::Exposed),
        records(Kind::Hanging),
        Harm::new(Kind::ProducerFailed, fatal),
        records(Kind::ReadAborted),
        records(Kind::Aborted),
    ]
}

fn outages(ledger: &Ledger, kind: Kind) -> Option<Harm> {
    let mut parts = Vec::new();
    for (of, (outages, _)) in (0..).zip(ledger.waits_of(kind.owner())) {
        for (id, times) in &outages.partitions {
            parts.extend(times.iter().map(|when| Part::time(of, *id, *when)));
        }
    }
    Harm::new(kind, parts)
}

fn slow_periods(ledger: &Ledger, kind: Kind) -> Option<Harm> {
    let mut parts = Vec::new();
    for (of, (_, delays)) in (0..).zip(ledger.waits_of(kind.owner())) {
        parts.extend(delays.slow_periods.iter().map(|period| {
            let part = Part::time(of, period.partition, period.when);
            if kind.is_time() { part } else { Part { amount: period.records, ..part } }
        }));
    }
    parts.retain(|part| part.amount > 0);
    Harm::new(kind, parts)
}

/// An internal topic counts only by what happens to its groups and transactions.
fn leaderless(run: &Run, ledger: &Ledger) -> Option<Harm> {
    let all = ledger.partitions.iter().filter(|partition| {
        partition.time_without_working_leader() > DELAY
            && !run.history().is_internal(partition.partition)
    });
    let parts = all.flat_map(|partition| {
        partition.no_working_leader.iter().map(|when| Part::time(0, partition.partition, *when))
    });
    Harm::new(Kind::Leaderless, parts)
}

fn of_groups(ledger: &Ledger) -> [Option<Harm>; 3] {
    let (mut skipped, mut repeated, mut gone) = (Vec::new(), Vec::new(), Vec::new());
    for (of, group) in (0..).zip(&ledger.groups) {
        let skips = group.skipped.iter();
        let repeats = group.harmful_repeats().iter();
        skipped.extend(skips.map(|skip| Part::of_group(of, &skip.offsets, (skip.time, skip.time))));
        repeated.extend(repeats.map(|repeat| Part::of_group(of, &repeat.offsets, repeat.times)));
        gone.extend(
            group
                .gone
                .iter()
                .map(|records| Part::state(of, Some(records.partition), records.count())),
        );
    }
    [(Kind::Skipped, skipped), (Kind::Repeated, repeated), (Kind::ProcessedAndGone, gone)]
        .map(|(kind, parts)| Harm::new(kind, parts))
}

/// A part has the offset that the group doesn't get past, and how often it has started over there.
fn loops(run: &Run, ledger: &Ledger) -> Option<Harm> {
    let groups = (0..).zip(ledger.groups.iter().zip(&run.history().groups));
    let parts = groups.flat_map(|(of, (group, history))| {
        history.partitions.iter().filter_map(move |partition| {
            let repeats = group
                .repeated
                .iter()
                .filter(|repeat| repeat.offsets.partition == partition.partition);
            let offset = repeats.clone().next_back()?.start.to;
            let mut starts: Vec<Time> = repeats
                .filter(|repeat| repeat.start.to == offset)
                .map(|repeat| repeat.start.time)
                .collect();
            starts.dedup();
            let part = Part {
                offsets: Some((offset, offset + 1)),
                ..Part::state(of, Some(partition.partition), starts.len() as u64)
            };
            (starts.len() > 1 && partition.committed_at(run.now()) <= Some(offset)).then_some(part)
        })
    });
    Harm::new(Kind::Loop, parts)
}
