//! Changes that put a topic's replicas into more racks.

use super::Change;
use super::shape::{assignment, free_ids};
use highwater_protocol::message::Assignment;
use highwater_protocol::{NodeId, order};
use highwater_sim::Schedule;
use highwater_sim::schedule::TopicSpec;

/// Each broker with its rack.
type Racks = Vec<(NodeId, Option<u16>)>;

fn racks(schedule: &Schedule) -> Racks {
    schedule.brokers.iter().map(|spec| (spec.id, spec.config.broker_rack)).collect()
}

fn rack_of(racks: &Racks, broker: NodeId) -> Option<u16> {
    racks.iter().find(|(id, _)| *id == broker)?.1
}

/// Kafka spreads replicas by itself; only a script's own lists can have several in one rack.
pub(super) fn spread(schedule: &Schedule, topic: &TopicSpec) -> Option<Change> {
    let replicas = spread_over(&racks(schedule), topic)?;
    Some(Change::SpreadOverRacks { topic: topic.name.clone(), replicas })
}

/// A script's own lists with as many racks in each as possible, if that changes them.
fn spread_over(racks: &Racks, topic: &TopicSpec) -> Option<Vec<Vec<u16>>> {
    let Assignment::Manual(lists) = &topic.assignment else { return None };
    let rack = |broker: &NodeId| rack_of(racks, *broker);
    let spread = |(partition, list): (usize, &Vec<NodeId>)| {
        let mut list = list.clone();
        for index in 1..list.len() {
            let is_shared = list[..index].iter().any(|other| rack(other) == rack(&list[index]));
            let is_new = |broker: &NodeId| list.iter().all(|other| rack(other) != rack(broker));
            let brokers = racks.iter().map(|(id, _)| *id).cycle().skip(partition);
            if let Some(other) = brokers.take(racks.len()).find(is_new).filter(|_| is_shared) {
                list[index] = other;
            }
        }
        list
    };
    let spread: Vec<Vec<NodeId>> = lists.iter().enumerate().map(spread).collect();
    (spread != *lists).then(|| spread.iter().map(|list| ids(list)).collect())
}

/// If several replicas of a partition fail together, as in a zone: racks for a cluster without any,
/// or one more where there are fewer racks than replicas.
pub(super) fn more(schedule: &Schedule, topic: &TopicSpec, zone: &[NodeId]) -> Option<Change> {
    let mut racks = racks(schedule);
    let is_hit = |list: &Vec<NodeId>| list.iter().filter(|it| zone.contains(it)).count() > 1;
    let (name, factor) = (topic.name.clone(), usize::from(topic.replication_factor()));
    if !assignment(schedule, topic).iter().any(is_hit) {
        return None;
    }
    let known = order::distinct(racks.iter().filter_map(|(_, rack)| *rack));
    if let Some(last) = known.last() {
        let is_one_rack = zone.iter().all(|it| rack_of(&racks, *it) == rack_of(&racks, zone[0]));
        let broker = free_ids(schedule, schedule.brokers.last()?.id.0).next()?;
        racks.push((NodeId(broker), Some(last + 1)));
        let change =
            Change::AnotherRack { topic: name, broker, replicas: spread_over(&racks, topic) };
        return (is_one_rack && known.len() < factor).then_some(change);
    }
    let mut all = vec![Vec::new(); factor];
    let mut others = (1..factor).cycle();
    for (broker, rack) in &mut racks {
        let index = if zone.contains(broker) { 0 } else { others.next()? };
        all[index].push(broker.0);
        *rack = Some(index as u16);
    }
    let has_enough = all.iter().all(|rack| !rack.is_empty());
    has_enough.then(|| Change::Racks {
        topic: name,
        racks: all,
        replicas: spread_over(&racks, topic),
    })
}

fn ids(brokers: &[NodeId]) -> Vec<u16> {
    brokers.iter().map(|broker| broker.0).collect()
}
