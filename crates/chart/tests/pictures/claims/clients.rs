//! Claims about producers, programs, consumers and groups.

use super::Case;
use super::harms::lost_by;
use highwater_chart::claims::{Client, OfGroup, OfProducer, OfProgram, OfReader, Transaction};
use highwater_protocol::transaction::TransactionState;
use highwater_protocol::{Event, Offset, Time};
use highwater_sim::ledger::{Answer, DELAY, Fate};
use highwater_sim::{Process, Series, TraceEvent};

pub(crate) fn of_producer(case: Case, index: usize, value: &OfProducer) -> bool {
    use OfProducer::*;
    let (spec, own) = (&case.run.schedule().producers[index], &case.run.history().producers[index]);
    let (node, runs) = (case.run.producer_node(index), &case.ledger.producers[index].runs);
    let answered = |it: Case| it.value(&own.acknowledged) + it.value(&own.refused);
    match *value {
        Acks(acks) => spec.config.acks == acks,
        Idempotent(is_on) => spec.config.enable_idempotence == is_on,
        WritesTo(id) => case.of(id).own.topic.0 == spec.topic,
        OutputOf(member) => spec.config.input == Some(member),
        Keys { partition, here, all } => {
            case.probe(|probe| probe.keys_in(node, partition)) == Some(here) && here <= all
        }
        Acknowledged(records) => case.value(&own.acknowledged) == records,
        Waiting(records, wait) => {
            let then = case.at(Time(case.time.0 - wait.0));
            case.value(&own.produced) - answered(case) == records
                && then.value(&own.produced) > answered(case)
        }
        Failed(records) => case.value(&own.refused) == records,
        Refused(wanted) => case.run.trace().facts.iter().any(|(_, fact)| {
            let TraceEvent::Node(Event::ProduceRefused { producer, error, .. }) = fact.event else {
                return false;
            };
            (producer, error) == (node, wanted)
                && (fact.time..=fact.time + DELAY * 2).contains(&case.time)
        }),
        LastError(error) => runs.iter().any(|it| {
            it.answer == error.map_or(Answer::TimedOut, Answer::Refused)
                && it.answered.unwrap().0 <= case.time
        }),
        Lost(records) => (1..=lost_by(case, None, Some(index)).1).contains(&records),
        WrittenAfter(late, before) => {
            let offset = |number: u64| {
                let own = runs.iter().find(|it| (it.first..it.end()).contains(&number))?;
                Some(own.place?.offset + (number - own.first) as Offset)
            };
            late < before && offset(late) > offset(before)
        }
        Took(took) => {
            let all = case.value(&own.acknowledged);
            let reached = |series: &Series| series.reached(all, Time::ZERO).unwrap();
            case.value(&own.produced) == all
                && reached(&own.acknowledged).since(reached(&own.produced)) == took
        }
        Transaction(state) => of_transaction(case, index, state),
    }
}

fn of_transaction(case: Case, index: usize, state: Transaction) -> bool {
    let history = case.run.history();
    let id = case.run.schedule().producers[index].config.transactional_id.unwrap();
    let own = &history.transactions[usize::from(id)];
    let coordinator = own.partition.and_then(|id| case.of(id).leader());
    let known = |it: Case| own.states.iter().rfind(|own| own.0 <= it.time).map(|own| own.1);
    match state {
        Transaction::NoCoordinator => coordinator.is_none(),
        Transaction::CoordinatorAway(id) => coordinator == Some(id) && !case.serves(id),
        Transaction::LacksMarker(decision) => {
            known(case) == Some(TransactionState::Prepare(decision))
        }
        Transaction::Last(ending) => {
            let last =
                history.producers[index].transactions.iter().rfind(|it| it.began <= case.time);
            last.unwrap().ended.filter(|it| it.0 <= case.time).map(|it| it.1) == ending
        }
        Transaction::OpenFor(length) => {
            let is_open = |it| {
                matches!(known(it), Some(TransactionState::Ongoing | TransactionState::Prepare(_)))
            };
            case.always(is_open) && case.span.1.since(case.span.0) <= length
        }
        Transaction::Complete(decision) => {
            case.always(|it| known(it) == Some(TransactionState::Complete(decision)))
        }
    }
}

pub(crate) fn of_program(case: Case, value: OfProgram) -> bool {
    let own = &case.ledger.program;
    match value {
        OfProgram::Acknowledged(records) => {
            case.value(&case.run.history().program.acknowledged) == records
        }
        OfProgram::Lost(records) => own.count(Fate::Lost) == records,
        OfProgram::Refused(batches) => own.refusals.iter().map(|it| it.1).sum::<u64>() == batches,
        OfProgram::Fetched(records) => own.fetched == records,
    }
}

pub(crate) fn position(case: Case<'_>, client: Client) -> Option<&Series> {
    let history = case.run.history();
    match client {
        Client::Group(index) => Some(&history.groups[index].partition(case.id())?.position),
        Client::Consumer(index) => {
            Some(&history.consumers[index].positions.iter().find(|it| it.0 == case.id())?.1)
        }
    }
}

pub(crate) fn of_reader(case: Case, client: Client, value: &OfReader) -> bool {
    let history = case.run.history();
    let at = position(case, client).and_then(|own| own.at(case.time));
    let stable = case.stable();
    let (outages, committed) = match client {
        Client::Consumer(index) => (&case.ledger.consumers[index].outages, None),
        Client::Group(index) => {
            let own = history.groups[index].partition(case.id());
            (&case.ledger.groups[index].outages, own.and_then(|own| own.committed_at(case.time)))
        }
    };
    let is_at =
        |offset| [at, committed].contains(&Some(offset)) || at.is_none() && stable == Some(offset);
    match (value, client) {
        (&OfReader::Read(records), Client::Consumer(index)) => {
            case.value(&history.consumers[index].read) == records
        }
        (&OfReader::Missed(records), Client::Consumer(index)) => case.ledger.consumers[index]
            .missed
            .iter()
            .any(|it| it.0 == case.id() && records <= it.1),
        (OfReader::Read(_) | OfReader::Missed(_), Client::Group(_)) => false,
        (&OfReader::Position(offset, _), _) => at.or(stable) == Some(offset),
        (OfReader::Waits(_), _) => {
            outages.of_partition(case.id()).iter().any(|it| (it.0..=it.1).contains(&case.time))
        }
        (&OfReader::Lag(from, records), _) => {
            is_at(from) && from + records as Offset == case.mark()
        }
        (&OfReader::HeldBack(from, records), _) => {
            stable == Some(from) && from + records as Offset == case.mark()
        }
        (&OfReader::HeldAt { offset, is_for_ever }, _) => {
            stable == Some(offset)
                && (!is_for_ever || history.last_stable(case.id()).unwrap().last() == stable)
        }
    }
}

#[expect(clippy::too_many_lines, reason = "a flat match over all claims")]
pub(crate) fn of_group(case: Case, index: usize, value: &OfGroup) -> bool {
    use OfGroup::*;
    let (history, consumers) = (case.run.history(), &case.run.schedule().consumers);
    let (group, ledger) = (&history.groups[index], &case.ledger.groups[index]);
    let own = group.partition(case.id());
    let coordinator = |it: Case| it.of(group.offsets_partition?).leader();
    let owner = |it: Case| own?.owners.iter().rfind(|own| own.0 <= it.time)?.1;
    let process = |it: Case, member: u16| it.process(it.run.consumer_node(member.into()));
    let config = |member: u16| &consumers[usize::from(member)].config;
    let rebalances =
        |it: Case| group.rebalances.iter().any(|own| (own.0..own.1).contains(&it.time));
    let skipped = || ledger.skipped.iter().filter(|it| it.time <= case.time);
    let repeats = || ledger.repeated.iter().filter(|it| it.times.0 <= case.time);
    let repeated = repeats().map(|it| it.offsets.count()).sum::<u64>();
    let committed = own.and_then(|own| own.committed_at(case.time));
    match *value {
        Committed(offset, _) => committed == Some(offset),
        Offsets { position, committed: offset } => {
            (position, offset) == (own.unwrap().position.at(case.time), committed)
        }
        OffsetBeyondEnd => committed > Some(case.mark()),
        CommitsNoEpoch => consumers.iter().any(|it| {
            it.group().is_some_and(|id| usize::from(id.0) == index) && !it.config.commit_epoch
        }),
        TotalLag(records) => {
            let lags = group
                .partitions
                .iter()
                .filter_map(|it| Some(case.of(it.partition).mark() - it.committed_at(case.time)?));
            lags.clone().sum::<i64>() == records || lags.map(|it| it.max(0)).sum::<i64>() == records
        }
        Skipped(records, cause) => {
            let here = || skipped().filter(|it| it.offsets.partition == case.id());
            here().map(|it| it.offsets.count()).sum::<u64>() == records
                && here().any(|it| it.cause == cause)
        }
        Repeated { records, by, .. } => {
            (1..=repeated).contains(&records)
                && by.is_none_or(|by| repeats().any(|it| [it.earlier.0, it.start.consumer] == by))
        }
        Misread { skipped: some, repeated: others } => {
            some <= skipped().map(|it| it.offsets.count()).sum() && others <= repeated
        }
        Coordinator(id) => case.always(|it| coordinator(it) == Some(id) && it.serves(id)),
        NoCoordinator => case.always(|it| coordinator(it).is_none()),
        CoordinatorAway(id) => case.always(|it| {
            coordinator(it) == Some(id)
                && !it.of(group.offsets_partition.unwrap()).has_working_leader()
        }),
        CommitsFail(id) => {
            let stuck =
                &case.ledger.partitions[usize::from(group.offsets_partition.unwrap().0)].stuck;
            case.always(|it| {
                coordinator(it) == Some(id)
                    && stuck.iter().any(|own| (own.0..own.1).contains(&it.time))
            })
        }
        OffsetsOnlyOn(id) => {
            case.of(group.offsets_partition.unwrap()).state().unwrap().replicas == [id]
        }
        MembersJoin | Rebalance => case.always(rebalances),
        NoMember => case.always(|it| owner(it).is_none()),
        Member(member) => case.always(|it| owner(it) == Some(member)),
        MemberDown(member) => case.always(|it| process(it, member) == Process::Down),
        MemberPaused(member) => {
            case.always(|it| process(it, member) == Process::Paused && owner(it) == Some(member))
        }
        Session { member, timer, is_static } => {
            let node = case.run.consumer_node(member.into());
            case.probe(|probe| probe.member_session(coordinator(case).unwrap(), node))
                == Some(timer)
                && is_static == config(member).group_instance_id.is_some()
        }
        OldSession(_, timer) => (timer.since..timer.end()).contains(&case.time),
        Static(member) => config(member).group_instance_id.is_some(),
        Idle(member) => group
            .partitions
            .iter()
            .all(|it| it.owners.iter().rfind(|it| it.0 <= case.time).unwrap().1 != Some(member)),
        WorksOn(member) => repeats().any(|it| it.earlier.0 == member && case.time < it.earlier.1),
        RackOf(member, rack) => {
            let rack = &case.run.racks()[usize::from(rack)];
            rack.nodes.contains(&case.run.consumer_node(member.into()))
        }
        Takes(member, time) => case.run.schedule().process_time(member, case.time) == time,
    }
}
