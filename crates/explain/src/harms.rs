//! The harms of a run: those of the ledger, and those that need a judgement on top of it.

use crate::assessment::slowest;
use crate::headline::{Headline, Trouble};
use crate::notice;
use crate::standing::Standing;
use highwater_sim::Run;
use highwater_sim::ledger::Ledger;
use highwater_sim::ledger::harms::{self, Harm, Kind, Part};

/// As trials see them.
pub(crate) fn of(run: &Run, ledger: &Ledger) -> Vec<Harm> {
    unranked(run, ledger, &Standing::of(run, ledger))
}

/// The worst first.
pub(crate) fn ranked(
    run: &Run,
    ledger: &Ledger,
    standings: &[Standing],
) -> Vec<(harms::Rank, Harm)> {
    harms::ranked(run, ledger, unranked(run, ledger, standings))
}

/// From the first slow write of a producer to the last, in the partition of the slowest. The amount
/// is the longest wait.
pub(crate) fn slow(run: &Run, ledger: &Ledger, of: u16) -> Option<Part> {
    let own = &ledger.producers[usize::from(of)];
    let stops = own.outages.stops();
    let mut times =
        own.outages.partitions.iter().flat_map(|(id, all)| {
            all.iter().filter(|when| !stops.of_partition(*id).contains(when))
        });
    let series = times
        .next()
        .map(|first| times.fold(*first, |all, next| (all.0.min(next.0), all.1.max(next.1))));
    if series.is_none() {
        slowest(run, ledger, of.into()).filter(|_| stops.is_empty())?;
    }
    let waits = own.runs.iter().filter_map(|records| {
        let pending = records.unanswered.then(|| run.now().since(records.produced.0));
        let when = (records.produced.0, records.answered.map_or(run.now(), |(_, last)| last));
        let is_then = series.is_none_or(|(from, to)| from <= when.1 && when.0 <= to);
        Some((
            records.late.map(|late| late.latency()).or(pending).filter(|_| is_then)?,
            records.partition,
            when,
        ))
    });
    let (longest, partition, _) = waits.clone().max()?;
    let when = series.or(waits
        .map(|(.., when)| when)
        .reduce(|all, next| (all.0.min(next.0), all.1.max(next.1))))?;
    Some(Part { when, ..Part::state(of, partition, longest.0) })
}

fn unranked(run: &Run, ledger: &Ledger, standings: &[Standing]) -> Vec<Harm> {
    let of_groups = |kind, parts: &dyn Fn(u16, &Standing) -> Vec<Part>| {
        Harm::new(kind, (0..).zip(standings).flat_map(|(id, own)| parts(id, own)))
    };
    let slow = (0..ledger.producers.len() as u16).filter_map(|of| slow(run, ledger, of));
    let unfinished = notice::operations(run, ledger).into_iter();
    let more = [
        of_groups(Kind::NeverRead, &|id, own| {
            let first =
                run.history().groups[usize::from(id)].partitions.first().map(|own| own.partition);
            Vec::from_iter(
                own.never_read
                    .map(|since| Part { when: (since, run.now()), ..Part::state(id, first, 1) }),
            )
        }),
        of_groups(Kind::MemberFailed, &|id, own| {
            own.failures.iter().map(|it| Part::state(id, Some(it.partition), 1)).collect()
        }),
        of_groups(Kind::OffsetWentBack, &|id, own| {
            own.rewinds.iter().map(|it| Part::state(id, Some(it.partition), 1)).collect()
        }),
        of_groups(Kind::OffsetBeyondEnd, &|id, own| {
            own.beyond.iter().map(|(partition, ..)| Part::state(id, Some(*partition), 1)).collect()
        }),
        of_groups(Kind::CommitsStuck, &|id, own| {
            own.stuck.iter().map(|(partition, when)| Part::time(id, *partition, *when)).collect()
        }),
        of_groups(Kind::Behind, &|id, own| {
            own.behind.iter().map(|(it, records)| Part::state(id, Some(*it), *records)).collect()
        }),
        Harm::new(Kind::Slow, slow),
        Harm::new(Kind::Unfinished, unfinished.map(|notice| notice.part(run))),
    ];
    let mut all = harms::of(run, ledger);
    all.extend(more.into_iter().flatten());

    all
}

impl Headline {
    /// The harm that it is about, if any.
    pub(crate) fn kind(&self) -> Option<Kind> {
        use Headline::*;
        Some(match self {
            Lost(_) => Kind::Lost,
            AtRisk(_) => Kind::AtRisk,
            NoWrites | WritesStopped { .. } | WriteOutage(_) => Kind::Writes,
            Diverged { .. } => Kind::Diverged,
            Duplicated(_) => Kind::Duplicated,
            Missed { .. } => Kind::Missed,
            Failed(_) => Kind::Failed,
            ReadOutage(_) => Kind::Reads,
            Reordered(_) => Kind::Reordered,
            Waited(_) => Kind::Slow,
            NoLeader { .. } => Kind::Leaderless,
            ReadAndGone(_) => Kind::ReadAndGone,
            Delivery(statement) => statement.kind,
            NotGuaranteed(_) | Good | Empty | ExactlyOnce { .. } => return None,
            Group(statement) => match statement.trouble {
                Trouble::Skipped(_) => Kind::Skipped,
                Trouble::NeverRead { .. } => Kind::NeverRead,
                Trouble::MemberFailed { .. } => Kind::MemberFailed,
                Trouble::Loop { .. } => Kind::Loop,
                Trouble::Repeated(_) => Kind::Repeated,
                Trouble::Idle(_) => Kind::Idle,
                Trouble::WentBack { .. } => Kind::OffsetWentBack,
                Trouble::Stuck { .. } => Kind::CommitsStuck,
                Trouble::Behind(_) => Kind::Behind,
                Trouble::BeyondEnd { .. } => Kind::OffsetBeyondEnd,
                Trouble::Gone(_) => Kind::ProcessedAndGone,
            },
        })
    }
}
