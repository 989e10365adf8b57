//! Claims about a replica, and about the partition's log.

use super::Case;
use super::cluster::refuses;
use super::harms::{lost_by, records};
use highwater_chart::Class;
use highwater_chart::claims::{Assignment, Fall, FallCause, Members, OfLog, OfReplica, Removal};
use highwater_protocol::{BatchKind, NodeId, Offset, RecordBatch, Time};
use highwater_sim::ledger::{RecordRun, TransactionFate};
use highwater_sim::{Process, ReplicaState};

fn record(case: Case, id: NodeId, offset: Offset) -> Option<RecordBatch> {
    case.probe(|probe| probe.record(id, case.id(), offset))
}

fn content(record: RecordBatch) -> (NodeId, u64, BatchKind) {
    (record.producer, record.first_value, record.kind)
}

fn recorded(case: Case, id: NodeId) -> ReplicaState {
    case.own.replica(id).unwrap().states.iter().rfind(|it| it.0 <= case.time).unwrap().1
}

fn acts_as_leader(case: Case, id: NodeId) -> bool {
    case.probe(|probe| probe.acts_as_leader(id, case.id()))
}

fn is_isolated(case: Case, id: NodeId) -> bool {
    let mut others = case.state().unwrap().replicas.iter().filter(|it| **it != id);
    case.leader() == Some(id) && others.all(|other| case.is_cut(id, *other))
}

fn is_in(case: Case, id: NodeId, class: Class) -> bool {
    let (leads, is_in_isr) = (case.leader() == Some(id), case.isr().contains(&id));
    let (process, state) = (case.process(id), recorded(case, id));
    let runs = process == Process::Running;
    match class {
        Class::Leader => leads && runs,
        Class::CutLeader => runs && is_isolated(case, id),
        Class::InSync => is_in_isr && !leads && runs,
        Class::CutInSync => is_in_isr && case.is_cut(id, case.leader().unwrap()),
        Class::Deposed => !leads && acts_as_leader(case, id),
        Class::OutOfSync => !is_in_isr,
        Class::CatchingUp => !is_in_isr && runs,
        Class::DownLeader => leads && process == Process::Down,
        Class::DownInSync => is_in_isr && process == Process::Down,
        Class::Down => process == Process::Down,
        Class::PausedLeader => leads && process == Process::Paused,
        Class::PausedInSync => is_in_isr && process == Process::Paused,
        Class::Paused => process == Process::Paused,
        Class::StartingInSync => is_in_isr && process == Process::Starting,
        Class::Starting => process == Process::Starting,
        Class::Stopping => process == Process::Stopping,
        Class::Fenced | Class::Unregistered => state.fenced,
        Class::Offline => state.offline,
        _ => panic!("{class:?} has no check"),
    }
}

fn is_assigned(case: Case, id: NodeId, assignment: Assignment) -> bool {
    let state = case.state().unwrap();
    match assignment {
        Assignment::Eligible => state.elr.contains(&id),
        Assignment::Adding => state.adding_replicas.contains(&id),
        Assignment::Removing => state.removing_replicas.contains(&id),
    }
}

/// The instant of the leader's election, and the one before it.
fn election(case: Case, id: NodeId) -> [Case; 2] {
    let mut changes = case.own.changes_until(case.time).windows(2);
    let time = changes.rfind(|pair| pair[0].2.registration.leader != Some(id)).unwrap()[1].0;
    [case.at(time), case.at(Time(time.0 - 1))]
}

#[expect(clippy::too_many_lines, reason = "a flat match over all claims")]
pub(crate) fn of_replica(case: Case, id: NodeId, value: &OfReplica) -> bool {
    use OfReplica::*;
    let (leads, is_in_isr) = (case.leader() == Some(id), case.isr().contains(&id));
    let is_replica = case.state().is_some_and(|state| state.replicas.contains(&id));
    let may_lead = is_in_isr || case.state().is_some_and(|state| state.elr.contains(&id));
    match *value {
        Leader(epoch) => leads && epoch.is_none_or(|it| it == case.state().unwrap().leader_epoch),
        Epoch { epoch, start, end } => {
            let epoch_at = |offset| record(case, id, offset).map(|it| it.leader_epoch);
            [start, end - 1].map(epoch_at) == [Some(epoch); 2] && epoch_at(start - 1) < Some(epoch)
        }
        AsksForEnd(epoch) => record(case, id, case.end(id) - 1).unwrap().leader_epoch <= epoch,
        EndsEpoch(epoch, end) => {
            let epoch_at = |offset| record(case, id, offset).map(|it| it.leader_epoch);
            end <= case.end(id) && epoch_at(end - 1) <= Some(epoch)
        }
        AwaitsUncleanElection(timer) => {
            case.leader().is_none() && !may_lead && timer.end() >= case.time
        }
        Follower => is_replica && !leads,
        CatchingUp | OutOfSync => is_replica && !is_in_isr,
        Unassigned => !is_replica,
        OldLeader | ActsAsLeader => !leads && case.serves(id) && acts_as_leader(case, id),
        StillLeader => leads && !case.serves(id),
        Isolated => is_isolated(case, id),
        State(class) => is_in(case, id, class),
        Lane(class, _, assignment) => case.always(|it| {
            is_in(it, id, class) && assignment.is_none_or(|own| is_assigned(it, id, own))
        }),
        Assigned(assignment) => is_assigned(case, id, assignment),
        Throttled(rate) => {
            case.probe(|probe| probe.throttle(id, case.id())).unwrap().number == rate
        }
        MayNotLead => case.leader().is_none() && !may_lead,
        AwaitedLeader => case.leader().is_none() && may_lead && !case.serves(id),
        ElectedBehind(lacked) => {
            let [then, _] = election(case, id);
            leads && then.last_mark() - then.end(id) == lacked
        }
        ElectedUncleanly => leads && !election(case, id)[1].isr().contains(&id),
        LastKnownLeader => {
            let earlier = case.own.changes_until(election(case, id)[1].time).iter();
            leads && earlier.rev().find_map(|it| it.2.registration.leader) == Some(id)
        }
        NotCommitted(records) => leads && case.end(id) - case.mark() == records,
        LogEnd(offset) => case.end(id) == offset,
        StaysAt(offset) => case.always(|it| it.end(id) == offset),
        CopiesFrom(source) => {
            acts_as_leader(case, source)
                && case.probe(|probe| probe.leader_known_to(id, case.id())) == Some(source)
                && [id, source].iter().all(|it| case.serves(*it))
                && !case.is_cut(id, source)
        }
        FetchCut(source) => {
            case.is_cut(id, source)
                && (case.leader() == Some(source) || acts_as_leader(case, source))
        }
        HealsIn(other, timer) => case.is_cut(id, other) && !case.at(timer.end()).is_cut(id, other),
        AsksFor(offset) => case.end(id) == offset,
        Confirms(offset) => case.end(id) == offset + 1,
        Behind(records) => case.end(case.leader().unwrap()) - case.end(id) == records,
        Lag(timer) => {
            case.probe(|probe| probe.lag(case.id(), case.leader().unwrap(), id)) == Some(timer)
        }
        HoldsHighWatermark => is_in_isr && case.end(id) == case.mark(),
        BackInIsr => {
            is_in_isr
                && case
                    .own
                    .changes_until(case.time)
                    .iter()
                    .any(|it| !it.2.registration.isr.contains(&id))
        }
        Removed { time, from, records, how } => {
            let (before, after) = (case.at(Time(time.0 - 1)), case.at(time));
            let is_truncation =
                matches!(how, Removal::Truncated | Removal::TruncatedToHighWatermark);
            time <= case.time
                && case.own.replica(id).unwrap().truncations.contains(&(time, from, records))
                && before.end(id) > from
                && (!is_truncation || after.process(id) != Process::Down)
        }
        HasLost(count) => {
            let lost =
                records(case).filter(|it| it.is_lost()).filter_map(|it| Some((it.place?, it)));
            let held = lost.map(|(place, own)| {
                let first = record(case, id, place.offset).filter(|it| it.first_value == own.first);
                first.map_or(0, |_| own.count.min(case.end(id).abs_diff(place.offset)))
            });
            let hidden = records(case).filter(|it| it.transaction == Some(TransactionFate::Hidden));
            let most =
                lost_by(case, Some(case.id()), None).1 + hidden.map(|it| it.count).sum::<u64>();
            count <= most
                && (held.sum::<u64>() >= count || most > lost_by(case, Some(case.id()), None).1)
        }
        Unreplicated { alone, sent } => {
            let others = || case.own.replicas.iter().map(|it| it.broker).filter(|it| *it != id);
            let is_only_here = |offset: &Offset| {
                let own = record(case, id, *offset).map(content);
                own.is_some()
                    && others().all(|other| record(case, other, *offset).map(content) != own)
            };
            let wanted = (alone + sent) as usize;
            let is_copied = || {
                let mail = case.run.view_at(case.time).unwrap().messages;
                mail.iter()
                    .any(|it| it.from == id && it.records.iter().any(|own| own.0 == case.id()))
            };
            (0..case.end(id)).rev().filter(is_only_here).take(wanted).count() == wanted
                && (sent == 0 || is_copied())
        }
        Differs(offset) => record(case, id, offset) != record(case, case.leader().unwrap(), offset),
        ReadBy(consumer) => {
            case.probe(|probe| {
                probe.read_replica(case.run.consumer_node(consumer.into()), case.id())
            }) == Some(id)
        }
    }
}

fn has_members(case: Case, members: &Members) -> bool {
    case.isr().iter().eq(&members.brokers)
        && case.leader().is_some() == members.has_leader
        && case.own.min_insync_replicas.at(case.time).is_none_or(|it| Some(it) == members.minimum)
}

fn fell(case: Case, Fall { time, from, to, leader, cause }: Fall) -> bool {
    let (before, then) = (case.at(Time(time.0 - 1)), case.at(time));
    // It can be elected again before it has heard of the first time.
    let was_out = || {
        let changes = case.own.changes_until(time).iter().rev();
        let mut term =
            changes.take_while(|it| it.2.registration.leader.is_none_or(|id| id == leader));
        term.any(|it| it.0 > Time::ZERO && !case.at(Time(it.0.0 - 1)).isr().contains(&leader))
    };
    let was_down = || {
        let states = &case.run.history().broker(leader).unwrap().states;
        let mut downs = states.iter().filter(|it| it.1 == Process::Down && it.0 < time);
        downs.any(|it| case.at(it.0).leader() == Some(leader))
            || election(then, leader)[0].process(leader) == Process::Down
    };
    let has_followed = || {
        let mut leaders = case.own.changes_until(time).iter().map(|it| it.2.registration.leader);
        leaders.any(|other| other.is_some_and(|id| id != leader))
    };
    let has_restarted = || {
        let states = &case.run.history().broker(leader).unwrap().states;
        states.iter().any(|it| it.1 == Process::Down && it.0 < time)
    };
    (before.told_mark(), then.told_mark()) == (from, to)
        && to < from
        && match cause {
            FallCause::UncleanElection => then.end(leader) < from && was_out(),
            FallCause::Restart => then.end(leader) < from && was_down(),
            FallCause::ShorterLog => then.end(leader) < from,
            FallCause::EarlierMark => then.end(leader) >= from && has_followed(),
            FallCause::Checkpoint => then.end(leader) >= from && has_restarted(),
        }
}

#[expect(clippy::too_many_lines, reason = "a flat match over all claims")]
pub(crate) fn of_log(case: Case, value: &OfLog) -> bool {
    use OfLog::*;
    let has = |own: &RecordRun, offset| {
        own.place.is_some_and(|it| (it.offset..it.offset + own.count as Offset).contains(&offset))
    };
    let fate = |offset, holds: fn(TransactionFate) -> bool| {
        records(case).any(|own| has(own, offset) && own.transaction.is_some_and(holds))
    };
    let sum = |count: &dyn Fn(&RecordRun) -> u64| records(case).map(count).sum::<u64>();
    let stable = case.stable();
    match *value {
        TopicDeleted => case.own.deleted_at().is_some_and(|time| time <= case.time),
        Leader(leader) => case.always(|it| {
            it.leader().map(|id| (id, it.state().unwrap().replicas[0] == id)) == leader
        }),
        Isr(ref members) => case.always(|it| has_members(it, members)),
        InSync { size, replicas, minimum } => {
            (size, replicas) == (case.isr().len(), case.state().unwrap().replicas.len())
                && minimum == case.own.min_insync_replicas.at(case.time)
        }
        TooFew { size, minimum } => {
            case.is_short()
                && (size, minimum)
                    == (case.isr().len() as i64, case.value(&case.own.min_insync_replicas))
        }
        RefusesWrites => case.always(refuses),
        HighWatermark(offset) | Committed(offset) => case.mark() == offset,
        Fell(fall) => fell(case, fall) && fall.time <= case.time,
        NothingCommits => case.always(|it| it.mark() <= case.mark()),
        CommitsWait(ref ids) => ids.iter().all(|id| {
            let holds_back = |it: &Case| {
                it.isr().contains(id) && it.end(*id) <= it.end(it.leader().unwrap_or(*id))
            };
            2 * case.instants().filter(holds_back).count() > case.instants().count()
        }),
        Written(id) => case.always(|it| {
            it.leader() == Some(id)
                && it.process(id) != Process::Down
                && it.end(id) >= it.last_mark()
        }),
        LastStable(offset) => stable == Some(offset),
        Replaced { ref offsets, in_log_of, is_newer } => {
            let cuts = &case.own.replica(in_log_of).unwrap().truncations;
            let before = cuts
                .iter()
                .rfind(|it| it.0 <= case.time && it.2 > 0)
                .map(|it| case.at(Time(it.0.0 - 1)));
            [offsets.start, offsets.end - 1].into_iter().all(|offset| {
                let new = record(case, case.leader().unwrap(), offset).unwrap();
                let mut olds = [Some(case), before]
                    .into_iter()
                    .flatten()
                    .filter_map(|it| record(it, in_log_of, offset));
                olds.any(|old| {
                    content(old) != content(new)
                        && (!is_newer || old.leader_epoch < new.leader_epoch)
                })
            })
        }
        Truncated(count) => {
            let cuts = case.own.replicas.iter().flat_map(|own| &own.truncations);
            let cuts = cuts
                .filter(|it| (case.span.0..=case.span.1).contains(&it.0))
                .map(|it| u64::from(it.2));
            (cuts.clone().max().unwrap()..=cuts.sum()).contains(&count)
        }
        Duplicates(count) => (1..=sum(&|it| it.count * it.copies.len() as u64)).contains(&count),
        FirstTry(offset) => records(case).any(|own| has(own, offset) && !own.copies.is_empty()),
        OutOfOrder(count) => {
            (1..=sum(&|it| it.count * u64::from(it.out_of_order))).contains(&count)
        }
        FailedButKept(count) => {
            (1..=sum(&|it| it.count * u64::from(it.is_failed_but_present()))).contains(&count)
        }
        Aborted(offset) => fate(offset, TransactionFate::is_aborted),
        Exposed(offset) => fate(offset, |it| it == TransactionFate::Exposed),
        Open(offset) => stable == Some(offset) && offset < case.mark(),
        OpenUntil(offset, timer) => stable == Some(offset) && case.time < timer.end(),
        Hanging(offset) => fate(offset, |it| it == TransactionFate::Hanging),
    }
}
