//! The one point of a drawing: the harm of the verdict's first line, with the verdict's figure.

use crate::claims::Amount;
use crate::look::Tone;
use crate::names::Names;
use highwater_protocol::sorted::SortedMap;
use highwater_protocol::{Micros, PartitionId, Time, order};
use highwater_sim::ledger::harms::{Aspect, Figure, Harm, Harms, Kind, Owner, Part, Severity};
use highwater_sim::ledger::{merged, total};
use highwater_sim::schedule::ProducerSpec;
use highwater_sim::{Ledger, Run};

#[derive(Clone, Debug)]
pub(crate) struct Point {
    /// Where the verdict is about one client, only that client's parts.
    pub harm: Harm,
    figure: Figure,
    /// For each part, from when on it is true.
    pub onsets: Vec<Time>,
    /// The partition with the largest share.
    pub worst: Option<PartitionId>,
}

impl Point {
    pub(crate) fn of(run: &Run, ledger: &Ledger, harms: &Harms) -> Option<Point> {
        let (mut harm, figure) = harms.worst(run, ledger)?;
        let mut earliest = Time::ZERO;
        if let Figure::StoppedSince { since, producers } = &figure {
            // Not earlier outages, nor those of a producer that is out only in some partitions.
            let is_meant = |part: &Part| {
                part.when.1 > *since && (producers.is_empty() || producers.contains(&part.of))
            };
            if harm.parts.iter().any(is_meant) {
                harm.parts.retain(is_meant);
            }
            earliest = *since;
        }
        let mut shares = SortedMap::new();
        for part in &harm.parts {
            *shares.entry(part.partition).or_insert(0) += part.amount;
        }
        let worst = shares.into_iter().rev().max_by_key(|it| it.1).and_then(|it| it.0);
        let onsets = onsets(&harm, run, ledger).into_iter().map(|it| it.max(earliest)).collect();
        Some(Point { harm, figure, onsets, worst })
    }

    /// The parts in a partition or in all, each with its onset. A part without one is in each.
    pub(crate) fn parts(&self, id: Option<PartitionId>) -> impl Iterator<Item = (&Part, Time)> {
        let all = self.harm.parts.iter().zip(self.onsets.iter().copied());
        all.filter(move |(part, _)| id.is_none() || part.partition.or(id) == id)
    }

    /// From when on the harm is true of a partition, or of any. `None` if that has no share in it.
    pub(crate) fn since(&self, partition: Option<PartitionId>) -> Option<Time> {
        self.parts(partition).map(|(_, onset)| onset).min()
    }

    /// Its figure in a partition, or in all. `band` is the length of the time that a label is on.
    pub(crate) fn amount(&self, partition: Option<PartitionId>, band: Option<Micros>) -> Amount {
        let kind = self.harm.kind;
        match (&self.figure, self.figure.length(kind)) {
            (_, Some(length)) => {
                let own = partition.or(self.worst);
                let times = merged(self.parts(own).map(|(part, _)| part.when).collect());
                let all = if own == self.worst { length } else { total(&times) };
                Amount::Time { all, is_sum: times.len() > 1 && band < Some(all), band }
            }
            (Figure::StoppedSince { since, .. }, _) => Amount::Since(*since),
            (Figure::Offsets { high: offset, .. } | Figure::Loop { offset, .. }, _) => {
                Amount::Offset(*offset)
            }
            (Figure::NoWrites, _) => Amount::Everything,
            _ => {
                let here = self.parts(partition).map(|(part, _)| part.amount).sum();
                Amount::Count { here, all: self.harm.amount() }
            }
        }
    }

    /// The producers whose writes stopped in a partition or in any, if others there were spared.
    pub(crate) fn stopped_producers(&self, id: Option<PartitionId>, names: Names) -> Vec<usize> {
        let stopped = order::distinct(self.parts(id).map(|(part, _)| usize::from(part.of)));
        let own = id.and_then(|id| names.history.partition(id));
        let writes_there = |spec: &&ProducerSpec| {
            own.is_none_or(|own| {
                spec.topic == own.topic.0 && spec.partition.is_none_or(|it| it == own.index)
            })
        };
        let all = names.schedule.producers.iter().filter(writes_there).count();
        if self.harm.kind == Kind::Writes && stopped.len() < all { stopped } else { Vec::new() }
    }
}

fn onsets(harm: &Harm, run: &Run, ledger: &Ledger) -> Vec<Time> {
    let (kind, mut of_records) = (harm.kind, SortedMap::new());
    for (index, runs) in ledger.writers().enumerate() {
        for records in runs.iter().filter(|it| kind.selects(run, index, it)) {
            let time = match kind {
                Kind::Lost | Kind::ReadAndGone => records.lost_at(),
                Kind::Duplicated => records.copies[0].place.appended.map(|it| it.0),
                Kind::Exposed | Kind::Aborted | Kind::ReadAborted => records.stable,
                _ => None,
            };
            let time = time.unwrap_or(records.answered.unwrap_or(records.produced).0);
            let first = of_records.entry(records.partition).or_insert(time.0);
            *first = time.0.min(*first);
        }
    }
    let onset = |part: &Part| match of_records.get(&part.partition) {
        Some(time) => Time(*time).max(part.when.0),
        None if part.when.1 == Time::NEVER => onset_of_state(kind, part, run).unwrap_or(run.now()),
        None => part.when.0,
    };
    harm.parts.iter().map(onset).collect()
}

/// When a reader came into a state that the ledger has no time for.
fn onset_of_state(kind: Kind, part: &Part, run: &Run) -> Option<Time> {
    let (of, id) = (usize::from(part.of), part.partition?);
    if kind == Kind::Missed {
        return run.missed_offsets(of, id).first().map(|it| it.0);
    }
    let own = run.history().groups.get(of)?.partition(id)?;
    let falls = |series: &highwater_sim::Series| {
        let mut steps = series.iter().zip(series.iter().skip(1));
        steps.find(|(one, next)| next.1 < one.1).map(|(_, next)| next.0)
    };
    match kind {
        Kind::Unwritten | Kind::WrittenAgain => own.committed.reached(part.offsets?.1, Time::ZERO),
        Kind::OffsetWentBack => falls(&own.committed),
        Kind::Loop => falls(&own.position),
        Kind::ProcessedAndGone => falls(&run.history().partition(id)?.high_watermark),
        _ => None,
    }
}

pub(crate) fn tone(kind: Kind) -> Tone {
    let is_of_reader = kind.aspect() == Aspect::Reads || kind.owner() == Owner::Group;
    match kind.severity() {
        Severity::Damage => Tone::Bad,
        _ if is_of_reader && !kind.is_wait() => Tone::Reader,
        _ => Tone::Warn,
    }
}
