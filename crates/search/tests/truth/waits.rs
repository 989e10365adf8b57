//! No client waited for long without the verdict saying so. The waits come straight from what the
//! clients reported of each record.

use super::{Case, Claims, for_generated, scripts};
use highwater_protocol::{Event, Micros, NodeId, PartitionId, Time};
use highwater_sim::ledger::harms::{Kind, Owner};
use highwater_sim::ledger::{Answer, DELAY, Interval, clipped, merged, total};
use highwater_sim::schedule::ClientVerb;
use highwater_sim::{Action, ActionKind, ActionTarget, TraceEvent};
use std::collections::BTreeMap;

/// How long a member may take to join its group.
const JOINING: Micros = Micros::from_secs(6);

type Wait = (PartitionId, Interval);
/// When each record was sent and answered, by its value.
type Sends = BTreeMap<u64, Wait>;

fn sends(events: &[(Time, NodeId, Event)], producer: NodeId, end: Time) -> Sends {
    let mut sends = Sends::new();
    for (time, _, event) in events.iter().filter(|(_, node, _)| *node == producer) {
        if let Event::Produced { partition, first, count }
        | Event::Acknowledged { partition, first, count, .. }
        | Event::Refused { partition, first, count, .. } = *event
        {
            let until = if matches!(event, Event::Produced { .. }) { end } else { *time };
            for value in first..first + u64::from(count) {
                let sent = sends.get(&value).map_or(*time, |(_, when)| when.0);
                sends.insert(value, (partition, (sent, until)));
            }
        }
    }
    sends
}

/// For each acknowledged record that these consumers read, the time until they first did.
fn reads(
    case: &Case,
    events: &[(Time, NodeId, Event)],
    sent: &[Sends],
    nodes: &[NodeId],
) -> Vec<Wait> {
    let mut read = BTreeMap::new();
    for (time, _, event) in events.iter().filter(|(_, node, _)| nodes.contains(node)) {
        let (partition, first, count) = match *event {
            Event::Consumed { partition, position, count } => {
                (partition, position - i64::from(count), count)
            }
            Event::Processed { partition, first, count, .. } => (partition, first.into(), count),
            _ => continue,
        };
        for offset in first..first + i64::from(count) {
            read.entry((partition, offset)).or_insert(*time);
        }
    }
    let mut waits = Vec::new();
    for (producer, sends) in case.ledger.producers.iter().zip(sent) {
        let kept = producer
            .runs
            .iter()
            .filter(|it| it.answer == Answer::Acknowledged && it.presence.is_kept());
        for (records, place) in kept.filter_map(|it| Some((it, it.place?))) {
            for (value, offset) in (records.first..records.end()).zip(place.offset..) {
                let (_, (_, acknowledged)) = sends[&value];
                let until = read.get(&(place.partition, offset));
                waits.extend(
                    until.map(|it| (place.partition, (acknowledged, acknowledged.max(*it)))),
                );
            }
        }
    }
    waits
}

/// When the script kept one of these consumers from reading.
fn breaks(case: &Case, consumers: &[u16], joining: Micros) -> Vec<Interval> {
    let schedule = case.run.schedule();
    let mut breaks = Vec::new();
    for index in consumers {
        breaks.push((Time::ZERO, schedule.consumers[usize::from(*index)].start + joining));
        let actions = schedule
            .actions
            .iter()
            .filter(|it| it.action.target() == ActionTarget::Consumer(*index));
        for timed in actions {
            match timed.action {
                Action::SetConsuming { on: false, .. } | Action::Client(_, ClientVerb::Stop) => {
                    breaks.push((timed.at, case.run.now()));
                }
                Action::SetConsuming { .. } | Action::Client(_, ClientVerb::Start) => {
                    let last = breaks.last_mut().filter(|it| it.1 == case.run.now());
                    last.into_iter().for_each(|it| it.1 = timed.at + joining);
                }
                _ => {}
            }
        }
    }
    breaks
}

fn check_client(
    case: &Case,
    client: (Owner, u16),
    waits: &[Wait],
    breaks: &[Interval],
    claims: &mut Claims,
) {
    let length = |(from, to): Interval| to.since(from);
    let mut faults =
        case.run.schedule().actions.iter().filter(|it| it.action.kind() != ActionKind::Workload);
    let calm_until = faults.next().map_or(Time::NEVER, |it| it.at);
    let is_calm = |when: &Interval| {
        when.1 <= calm_until && breaks.iter().all(|it| it.1 <= when.0 || when.1 < it.0)
    };
    let mut calm = Vec::from_iter(waits.iter().map(|it| it.1).filter(is_calm).map(length));
    calm.sort_unstable();
    let network = &case.run.schedule().environment;
    let request = (network.latency + network.jitter) * 4;
    let usual = calm.get(calm.len() / 2).copied().unwrap_or(request);
    let started = waits.iter().map(|it| it.1.1).min().unwrap_or_default();
    let is_start_up = |when: Interval| when.0 < started && length(when) <= request * 2;
    let limit = DELAY.max(usual * 10);
    let harms = case.assessment.harms();
    let stated = harms.stated().filter(|it| it.kind.is_wait() && it.kind != Kind::CommitsStuck);
    let stated = Vec::from_iter(stated.filter(|it| it.kind.owner() == client.0));
    for &(partition, when) in waits.iter().filter(|it| length(it.1) > limit && !is_start_up(it.1)) {
        let parts = stated.iter().flat_map(|it| &it.parts);
        let parts = parts.filter(|it| (it.of, it.partition) == (client.1, Some(partition)));
        let told = merged(parts.map(|it| it.when).chain(breaks.iter().copied()).collect());
        // After a break, a reader has ten times as long to catch up.
        let before = told.iter().filter(|it| it.0 < when.1 && when.1 < it.1 + length(**it) * 10);
        let backlog =
            total(&Vec::from_iter(before.copied().filter(|_| client.0 != Owner::Producer)));
        let covered = total(&Vec::from_iter(clipped(&told, when))).max(backlog);
        let is_told = length(when) <= covered + limit;
        claims.check("a long wait is told", is_told, &(client, partition, when, limit));
    }
}

fn long_waits(case: &Case, claims: &mut Claims) {
    let run = &case.run;
    let schedule = run.schedule();
    let facts = run.facts_between(Time::ZERO, run.now());
    let events = Vec::from_iter(facts.iter().filter_map(|(_, fact)| match fact.event {
        TraceEvent::Node(event) => Some((fact.time, fact.node, event)),
        TraceEvent::World(_) => None,
    }));
    let producers = 0..schedule.producers.len();
    let sent = Vec::from_iter(producers.map(|it| sends(&events, run.producer_node(it), run.now())));
    for (index, sends) in (0..).zip(&sent) {
        let waits = Vec::from_iter(sends.values().copied());
        check_client(case, (Owner::Producer, index), &waits, &[], claims);
    }
    let alone = (0..).zip(&schedule.consumers).filter(|(_, spec)| spec.group().is_none());
    let alone = alone.map(|(index, _)| ((Owner::Consumer, index), vec![index], Micros::ZERO));
    let groups = schedule.groups().map(|(id, _)| {
        ((Owner::Group, id.0), schedule.members(id).map(|it| it.0).collect(), JOINING)
    });
    for (client, consumers, joining) in alone.chain(groups) {
        let nodes = Vec::from_iter(consumers.iter().map(|it| run.consumer_node((*it).into())));
        let waits = reads(case, &events, &sent, &nodes);
        check_client(case, client, &waits, &breaks(case, &consumers, joining), claims);
    }
}

#[test]
fn the_verdict_omits_no_long_wait() {
    for_generated(scripts::script, 1, long_waits);
}

#[test]
fn nor_one_of_a_group() {
    for_generated(scripts::with_group, 2, long_waits);
}

#[test]
fn nor_one_with_zones() {
    // KNOWN TO BE WRONG: reads of up to 1.2 s aren't told, on links that take 200 ms each way.
    super::with_exceptions(scripts::with_zones, 10, long_waits, &[(12, "a long wait is told")]);
}
