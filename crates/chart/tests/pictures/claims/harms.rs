//! Claims about harms, outages and their phases.

use super::Case;
use super::clients::position;
use highwater_chart::claims::{Amount, Client, OfHarm, Tense};
use highwater_explain::diagnosis::Holdup;
use highwater_protocol::{Micros, PartitionId, Time};
use highwater_sim::ledger::harms::{Figure, Kind};
use highwater_sim::ledger::{Answer, DELAY, Interval, RecordRun, clipped, merged, total};
use highwater_sim::waits::{Outage, WaitKind, Waiter};

pub(crate) fn records(case: Case<'_>) -> impl Iterator<Item = &RecordRun> + Clone {
    let all = case.ledger.producers.iter().flat_map(|own| &own.runs);
    all.filter(move |own| own.partition == Some(case.id()))
}

/// At least and at most how many records are lost by now. A run of them can take a while.
pub(crate) fn lost_by(
    case: Case,
    within: Option<PartitionId>,
    producer: Option<usize>,
) -> (u64, u64) {
    let all = case
        .ledger
        .producers
        .iter()
        .enumerate()
        .filter(|it| producer.is_none_or(|own| own == it.0));
    let lost = all
        .flat_map(|it| &it.1.runs)
        .filter(|it| it.is_lost() && (within.is_none() || it.partition == within));
    let count = |by: &dyn Fn(&RecordRun) -> Option<Time>| {
        lost.clone()
            .filter(|it| by(it).is_some_and(|time| time <= case.time))
            .map(|it| it.count)
            .sum()
    };
    let answered = |it: &RecordRun| it.answered.unwrap_or(it.produced);
    (
        count(&|it| Some(it.lost_at()?.max(answered(it).1))),
        count(&|it| it.lost_at().max(Some(answered(it).0))),
    )
}

/// When some producer got nothing through in the partition.
pub(crate) fn stops(case: Case) -> Vec<Interval> {
    let all = case.ledger.producers.iter().flat_map(|own| own.outages.of_partition(case.id()));
    merged(all.copied().collect())
}

/// No record of these producers is acknowledged, apart from a moment at each end of the span.
fn are_stopped(case: Case, clients: &[usize]) -> bool {
    let is_within = |time: Time| case.span.0 + DELAY < time && time + DELAY < case.span.1;
    let all = case.ledger.producers.iter().enumerate();
    let own =
        all.filter(|it| clients.is_empty() || clients.contains(&it.0)).flat_map(|it| &it.1.runs);
    // With acks=0, a record counts as acknowledged although no broker has it.
    let written = own.filter(|it| {
        it.partition == Some(case.id()) && it.answer == Answer::Acknowledged && !it.is_lost()
    });
    written.filter_map(|it| it.answered).all(|(first, last)| !is_within(first) && !is_within(last))
}

/// None of these readers gets further than it has been.
fn are_stalled(case: Case, clients: &[usize]) -> bool {
    let (history, consumers) = (case.run.history(), &case.run.schedule().consumers);
    let alone = (0..consumers.len()).filter(|it| consumers[*it].group().is_none());
    let all = alone.chain((0..history.groups.len()).map(|it| it + consumers.len()));
    all.filter(|it| clients.is_empty() || clients.contains(it)).all(|index| {
        let Some(group) = index.checked_sub(consumers.len()) else {
            let own = position(case, Client::Consumer(index));
            let [from, to] = [case.span.0 + DELAY, Time(case.span.1.0.saturating_sub(DELAY.0))];
            let read = &history.consumers[index].read;
            return to <= from
                || own.is_none_or(|own| own.at(to) <= own.at(from))
                || read.at(to) == read.at(from);
        };
        let outages = case.ledger.groups[group].outages.of_partition(case.id());
        position(case, Client::Group(group)).is_none()
            || outages.iter().any(|it| it.0 <= case.span.0 + DELAY && case.span.1 <= it.1 + DELAY)
    })
}

fn are_out(case: Case, kind: Kind, clients: &[usize]) -> bool {
    match kind {
        Kind::Writes => are_stopped(case, clients),
        Kind::Reads | Kind::Idle => are_stalled(case, clients),
        _ => case.harms.get(kind).unwrap().parts.iter().any(|part| part.when == case.span),
    }
}

fn outages_of(case: Case, waiter: Waiter, id: PartitionId) -> Vec<Interval> {
    let all =
        Outage::all(case.ledger).into_iter().filter(|it| (it.waiter, it.partition) == (waiter, id));
    clipped(&Vec::from_iter(all.map(|it| it.when)), (Time::ZERO, case.time)).collect()
}

#[expect(clippy::too_many_lines, reason = "a flat match over all claims")]
pub(crate) fn of_harm(case: Case, value: &OfHarm) -> bool {
    match *value {
        OfHarm::Verdict { kind, within, amount, ref clients, tense } => {
            let (harm, figure) = case.harms.worst(case.run, case.ledger).unwrap();
            let parts = || {
                harm.parts.iter().filter(|it| within.is_none() || it.partition.or(within) == within)
            };
            let times = merged(parts().map(|it| it.when).collect());
            let length = case.span.1.since(case.span.0);
            let is_right = match amount {
                Amount::Count { here, all } => {
                    (here, all) == (parts().map(|it| it.amount).sum(), harm.amount())
                }
                Amount::Time { all, band, .. } => {
                    (figure.length(kind) == Some(all) || total(&times) == all)
                        && band.is_none_or(|own| own == length)
                }
                Amount::Since(time) => {
                    matches!(figure, Figure::StoppedSince { since, .. } if since == time)
                }
                Amount::Offset(own) => match figure {
                    Figure::Offsets { high: offset, .. } | Figure::Loop { offset, .. } => {
                        own == offset
                    }
                    _ => false,
                },
                Amount::Everything => figure == Figure::NoWrites,
            };
            let is_on_band = kind.is_time() && length > Micros::ZERO;
            // In the picture, "no writes" stands above the log for as long as that is so.
            let is_now = kind == Kind::Writes
                && length == Micros::ZERO
                && tense == Tense::Plain
                && within.is_some();
            let now = parts()
                .map(|it| &it.when)
                .find(|it| is_now && it.0 < case.time && case.time <= it.1);
            let near = |it: &Interval| {
                (
                    it.0.max(Time(case.time.0.saturating_sub(2 * DELAY.0))),
                    it.1.min(case.time + DELAY * 2),
                )
            };
            harm.kind == kind
                && is_right
                && (!is_on_band || are_out(case, kind, clients))
                && now.is_none_or(|it| are_stopped(Case { span: near(it), ..case }, clients))
                && (tense != Tense::Over
                    || kind == Kind::Lost
                    || times.iter().all(|it| it.1 <= case.time))
        }
        OfHarm::Records { kind, records: count, group } => {
            let is_its = |of: u16| group.is_none_or(|group| group == usize::from(of));
            let parts = case.harms.get(kind).into_iter().flat_map(|harm| &harm.parts);
            let here =
                parts.filter(|it| it.partition.is_none_or(|id| id == case.id()) && is_its(it.of));
            let all = here.map(|it| it.amount).sum::<u64>();
            let written = records(case).map(|it| it.count).sum::<u64>();
            // Aborted records are no harm if their producer meant that.
            let most = if kind == Kind::Aborted { written } else { all };
            let is_whole = case.span == (Time::ZERO, case.run.now()) && kind == Kind::Lost;
            count <= most && (!is_whole || count == all)
        }
        OfHarm::Lost { within, records, is_all } => {
            let (least, most) = lost_by(case, within, None);
            let in_the_end = lost_by(case.at(case.run.now()), within, None).1;
            (least..=most).contains(&records) && is_all == (records == in_the_end)
        }
        OfHarm::Outage { kind, ref clients } => are_out(case, kind, clients),
        // A phase includes the moments in which a client finds out that the way is free again.
        OfHarm::Phase { waiter, ref holdup } => {
            case.instants().any(|it| is_held_up(it, waiter, holdup))
        }
        OfHarm::OutFor(waiter, id, length) => {
            let (from, to) = *outages_of(case, waiter, id).last().unwrap();
            to == case.time && (length..length + Micros::from_millis(100)).contains(&to.since(from))
        }
        OfHarm::Outages(waiter, id, times, all) => {
            let past = outages_of(case, waiter, id);
            (past.len(), total(&past)) == (times, all)
        }
    }
}

/// By the history where that can tell, and else by what the nodes wait for.
fn is_held_up(case: Case, waiter: Waiter, holdup: &Holdup) -> bool {
    use WaitKind::*;
    let chain = || case.probe(|probe| probe.chain(waiter, case.id()));
    let has = |kinds: &[WaitKind]| chain().iter().any(|wait| kinds.contains(&wait.kind));
    let names = |id| chain().iter().any(|wait| wait.node == id || wait.peers.contains(&id));
    match holdup {
        Holdup::NoLeader => !case.has_working_leader(),
        Holdup::Brokers(ids) => ids.iter().any(|id| names(*id)),
        Holdup::Destination(id) => chain().first().is_some_and(|wait| wait.peers.contains(id)),
        Holdup::CutLink => has(&[Cut, RequestsCut, ResponsesCut]),
        Holdup::TooFewReplicas => case.is_short(),
        Holdup::Partition(id) => chain().iter().any(|wait| wait.partition == Some(*id)),
        Holdup::NoController => has(&[Quorum, Controller, NoController, ControllerElection]),
        Holdup::NoCoordinator => has(&[InternalTopic]),
        Holdup::NoMember => has(&[NoMember]),
        Holdup::SilentMember => has(&[MemberSession, OldMemberSession]),
        Holdup::Rebalance => case
            .run
            .history()
            .groups
            .iter()
            .any(|group| group.rebalances.iter().any(|it| (it.0..it.1).contains(&case.time))),
        Holdup::OpenTransaction => case
            .run
            .history()
            .last_stable(case.id())
            .is_some_and(|own| case.value(own) < case.mark()),
        Holdup::Throttle => has(&[LeaderThrottle, FollowerThrottle]),
        Holdup::SlowProcessing => {
            let (schedule, so_far) = (case.run.schedule(), (Time::ZERO, case.time));
            (0..schedule.consumers.len() as u16)
                .any(|it| schedule.longest_process_time(it, so_far).0 > 0)
        }
        // After a batch that was too large, the next ones are out of sequence.
        Holdup::TooLarge => has(&[RecordSize, BatchSize, Sequence]),
        Holdup::TopicDeleted => case.own.deleted_at().is_some_and(|time| time <= case.time),
    }
}
