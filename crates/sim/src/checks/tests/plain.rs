//! What is looked at a little after it happened, looked at the plain way: every partition, every
//! log from its start, every pair of replicas, each time.

use crate::checks::context::Scene;
use crate::checks::durability::check_values;
use crate::checks::logs::{is_idempotent, record};
use crate::checks::proposals::check_quorum;
use crate::checks::{Checks, INSPECTION_INTERVAL};
use crate::world::layout::Layout;
use crate::world::{Turn, World};
use highwater_protocol::broker::ReplicaView;
use highwater_protocol::sorted::SortedSet;
use highwater_protocol::{NodeId, Offset, PartitionId, Time};
use std::collections::BTreeMap;

pub(crate) fn read_turn(checks: &mut Checks, layout: &Layout, world: &World, turn: Turn) {
    checks.turns += 1;
    if let Turn::Stepped(process) = turn {
        forget(checks);
        checks.read_step(layout, world, process);
    }
    if checks.turns.is_multiple_of(INSPECTION_INTERVAL) || turn == Turn::Quiet {
        inspect(checks, layout, world);
    }
}

fn forget(checks: &mut Checks) {
    checks.committed.partitions.iter_mut().for_each(|prefix| prefix.agreed.clear());
    checks.availability.heard_until = Time::ZERO;
}

pub(crate) fn inspect(checks: &mut Checks, layout: &Layout, world: &World) {
    forget(checks);
    let node = layout.schedule.controller;
    let scene = &mut Scene { layout, world, node, context: &mut checks.context };
    checks.registrations.inspect(scene);
    checks.availability.inspect(scene);
    for (id, registration) in world.metadata().partitions.iter().enumerate() {
        let Some(registration) = registration else { continue };
        let partition = PartitionId(id as u16);
        checks.committed.check_members(scene, partition, registration);
        let Some(leader) = registration.leader else { continue };
        if let Some(hosted) = scene.hosted(leader, partition) {
            check_quorum(scene, partition, registration, hosted);
        }
        let Some(log) = scene.log(leader, partition) else { continue };
        if scene.is_trusted(partition) && !scene.has_lost_leader(leader, partition) {
            checks.committed.check_leader(scene, partition, leader, log);
            for acknowledged in checks.durability.of(partition) {
                check_values(scene, partition, log, acknowledged);
            }
        }
    }
    let replicas = |process: usize| {
        let replicas: Vec<ReplicaView> = world.replicas(process);
        replicas.into_iter().map(move |replica| (layout.node(process), replica))
    };
    let all: Vec<(NodeId, ReplicaView)> = layout.brokers().flat_map(replicas).collect();
    for (i, (_, replica)) in all.iter().enumerate() {
        check_offsets(scene, replica);
        check_epochs(scene, replica);
        check_producers(scene, replica, &checks.logs.bumped);
        for (other, twin) in &all[i + 1..] {
            if replica.partition == twin.partition {
                check_match(scene, *other, replica, twin);
            }
        }
    }
}

/// An idempotent producer's records are there once and in order.
fn check_producers(scene: &mut Scene, replica: &ReplicaView, bumped: &SortedSet<NodeId>) {
    let mut next: BTreeMap<NodeId, u64> = BTreeMap::new();
    for batch in replica.records.iter() {
        let producer = batch.producer;
        if !is_idempotent(scene, producer) || bumped.contains(&producer) {
            continue;
        }
        let expected = next.insert(producer, batch.first_value + u64::from(batch.count));
        if expected.is_some_and(|expected| batch.first_value < expected) {
            let (value, at) = (batch.first_value, batch.base_offset);
            let what = format!("value {value} of {producer} at {at}, again or too late");
            return scene.report("I22", replica.partition, what);
        }
    }
}

fn check_offsets(scene: &mut Scene, replica: &ReplicaView) {
    let ReplicaView { log_start_offset, high_watermark, log_end_offset, .. } = replica;
    if log_start_offset > high_watermark || high_watermark > log_end_offset {
        let what = format!("start {log_start_offset}, HW {high_watermark}, end {log_end_offset}");
        scene.report("I6", replica.partition, what);
    }
    let mut next = *log_start_offset;
    for batch in replica.records.iter() {
        if batch.base_offset != next {
            scene.report("I6", replica.partition, format!("the log has a gap at {next}"));
            return;
        }
        next = batch.next_offset();
    }
    if next != *log_end_offset {
        scene.report("I6", replica.partition, format!("the last record ends at {next}"));
    }
}

fn check_epochs(scene: &mut Scene, replica: &ReplicaView) {
    if !replica.records.iter().is_sorted_by_key(|batch| batch.leader_epoch) {
        scene.report("I3", replica.partition, "leader epochs go down along the log".to_owned());
    }
    let rising = replica.epochs.windows(2).all(|w| w[0].0 < w[1].0 && w[0].1 < w[1].1);
    if !rising {
        scene.report("I3", replica.partition, format!("epoch cache {:?}", replica.epochs));
    }
}

/// Same offset and same epoch: same record, and everything before it too.
fn check_match(scene: &mut Scene, other: NodeId, a: &ReplicaView, b: &ReplicaView) {
    // R7.1: a leader that is back before another controller looks leads on in its old epoch, with
    // what its disk has kept.
    if !scene.layout.schedule.features.kraft && scene.world.has_lost_data() {
        return;
    }
    let below = a.high_watermark.min(b.high_watermark);
    let mut differs: Option<Offset> = None;
    let (mut at_a, mut at_b) = (a.records.iter().peekable(), b.records.iter().peekable());
    while let (Some(x), Some(y)) = (at_a.peek(), at_b.peek()) {
        let from = x.base_offset.max(y.base_offset);
        let end = x.next_offset().min(y.next_offset());
        if from < end {
            let same = record(x, from) == record(y, from);
            if same && let Some(differs) = differs {
                let what = format!("equals {other}'s at {from} and differs at {differs}");
                return scene.report("I4", a.partition, what);
            }
            if !same && x.leader_epoch == y.leader_epoch {
                let what = format!("differs from {other}'s at {from} in the same epoch");
                return scene.report("I4", a.partition, what);
            }
            if !same && from < below && scene.is_judged("I5", a.partition) {
                let what = format!("differs from {other}'s at {from}, below both HWs");
                return scene.report("I5", a.partition, what);
            }
            if !same {
                differs = differs.or(Some(from));
            }
        }
        if x.next_offset() == end {
            at_a.next();
        }
        if y.next_offset() == end {
            at_b.next();
        }
    }
}
