//! What logs must look like: I3, I4, I5, I6, I22.
//!
//! Each record is looked at once in each log, and compared once with that of each other replica.
//! What was looked at is looked at again only after it was cut off.

use super::context::Scene;
use super::per_partition::PerPartition;
use highwater_protocol::log::{Records, UnifiedLog};
use highwater_protocol::sorted::SortedSet;
use highwater_protocol::{Event, NodeId, Offset, PartitionChange, PartitionId, RecordBatch};

#[derive(Clone, Debug, Default)]
pub(super) struct Logs {
    /// Producers that took a new epoch after a loss: what they repeat may be there twice (R2.40).
    pub(super) bumped: SortedSet<NodeId>,
    replicas: PerPartition<Replicas>,
    /// Whether any two logs were ever seen to differ.
    have_differed: bool,
}

#[derive(Clone, Debug, Default)]
struct Replicas {
    logs: Vec<Seen>,
    /// Each with those before it: the second with the first, the third with the first, and so on.
    pairs: Vec<Pair>,
}

#[derive(Clone, Copy, Debug)]
struct Seen {
    broker: NodeId,
    to: Offset,
}

#[derive(Clone, Copy, Debug, Default)]
struct Pair {
    to: Offset,
    differs: Option<Offset>,
}

impl Logs {
    pub(super) fn read_event(&mut self, node: NodeId, event: &Event) {
        if let Event::ProducerEpochBumped { .. } = event {
            self.bumped.insert(node);
        }
    }

    pub(super) fn read_change(&mut self, change: &PartitionChange) {
        let Replicas { logs, pairs } = self.replicas.of(change.partition);
        for broker in &change.registration.replicas {
            if !logs.iter().any(|seen| seen.broker == *broker) {
                pairs.resize(pairs.len() + logs.len(), Pair::default());
                logs.push(Seen { broker: *broker, to: 0 });
            }
        }
    }

    /// A broker's log has lost everything from an offset on.
    pub(super) fn cut(&mut self, partition: PartitionId, broker: NodeId, to: Offset) {
        let replicas = self.replicas.of(partition);
        if let Some(i) = replicas.logs.iter().position(|seen| seen.broker == broker) {
            replicas.cut(i, to);
        }
    }

    /// Whether a follower's new high watermark can't violate I5 or I6, so that it needs no
    /// inspection.
    pub(super) fn allows_high_watermark(&self, log: &UnifiedLog) -> bool {
        !self.have_differed
            && (log.log_start_offset()..=log.log_end_offset()).contains(&log.high_watermark())
    }

    pub(super) fn inspect(&mut self, scene: &mut Scene, partition: PartitionId) {
        let replicas = self.replicas.of(partition);
        for i in 0..replicas.logs.len() {
            let broker = replicas.logs[i].broker;
            let Some(log) = scene.log(broker, partition) else { continue };
            scene.node = broker;
            check_log(scene, partition, log, replicas.logs[i].to, &self.bumped);
            replicas.logs[i].to = log.log_end_offset();
            for j in 0..i {
                let other = replicas.logs[j].broker;
                if let Some(twin) = scene.log(other, partition) {
                    let pair = &mut replicas.pairs[i * (i - 1) / 2 + j];
                    check_match(scene, partition, pair, log, (other, twin));
                    self.have_differed |= pair.differs.is_some();
                }
            }
        }
    }
}

impl Replicas {
    fn cut(&mut self, i: usize, to: Offset) {
        if self.logs[i].to <= to {
            return;
        }
        self.logs[i].to = to;
        for other in (0..self.logs.len()).filter(|other| *other != i) {
            let (low, high) = (i.min(other), i.max(other));
            let pair = &mut self.pairs[high * (high - 1) / 2 + low];
            pair.to = pair.to.min(to);
            pair.differs = pair.differs.filter(|differs| *differs < to);
        }
    }
}

/// A log whose records below `from` were looked at.
fn check_log(
    scene: &mut Scene,
    partition: PartitionId,
    log: &UnifiedLog,
    from: Offset,
    bumped: &SortedSet<NodeId>,
) {
    let (start, end) = (log.log_start_offset(), log.log_end_offset());
    let high_watermark = log.high_watermark();
    if start > high_watermark || high_watermark > end {
        let what = format!("start {start}, HW {high_watermark}, end {end}");
        scene.report("I6", partition, what);
    }
    let epochs = log.epochs().entries();
    let known = epochs.iter().rev().take_while(|(_, start)| *start >= from).count() + 1;
    let new = &epochs[epochs.len().saturating_sub(known)..];
    if !new.is_sorted_by(|a, b| a.0 < b.0 && a.1 < b.1) {
        scene.report("I3", partition, format!("epoch cache {epochs:?}"));
    }
    if from < end {
        check_records(scene, partition, log.records(), from);
        check_producers(scene, partition, log.records(), from, bumped);
    }
}

fn check_records(scene: &mut Scene, partition: PartitionId, records: &Records, from: Offset) {
    let (mut next, mut epoch) = (records.end(), i32::MAX);
    for batch in records.iter().rev() {
        if batch.next_offset() != next {
            scene.report("I6", partition, format!("the log has a gap before {next}"));
        }
        if batch.leader_epoch > epoch {
            scene.report("I3", partition, format!("leader epochs go down at {next}"));
        }
        (next, epoch) = (batch.base_offset, batch.leader_epoch);
        if batch.base_offset < from {
            return;
        }
    }
    if next != records.start() {
        scene.report("I6", partition, format!("the first record is at {next}"));
    }
}

/// An idempotent producer's records are there once and in order: each run is compared with the one
/// before it of the same producer.
fn check_producers(
    scene: &mut Scene,
    partition: PartitionId,
    records: &Records,
    from: Offset,
    bumped: &SortedSet<NodeId>,
) {
    let mut later: Vec<(NodeId, u64)> = Vec::new();
    for batch in records.iter().rev() {
        let is_new = batch.base_offset >= from;
        if !is_new && later.is_empty() {
            return;
        }
        let RecordBatch { producer, first_value, .. } = *batch;
        let known = later.iter().position(|(own, _)| *own == producer);
        if let Some(i) = known
            && later[i].1 < first_value + u64::from(batch.count)
        {
            let what = format!("value {} of {producer}, again or too late", later[i].1);
            return scene.report("I22", partition, what);
        }
        match known {
            Some(i) if is_new => later[i].1 = first_value,
            Some(i) => drop(later.swap_remove(i)),
            None if is_new && is_idempotent(scene, producer) && !bumped.contains(&producer) => {
                later.push((producer, first_value));
            }
            None => {}
        }
    }
}

pub(super) fn is_idempotent(scene: &Scene, producer: NodeId) -> bool {
    let index = scene.layout.producer_index(producer);
    index.is_some_and(|i| scene.layout.schedule.producers[i].config.enable_idempotence)
}

/// Same offset and same epoch: same record, and everything before it too.
fn check_match(
    scene: &mut Scene,
    partition: PartitionId,
    pair: &mut Pair,
    log: &UnifiedLog,
    (other, twin): (NodeId, &UnifiedLog),
) {
    // R7.1: a leader that is back before another controller looks leads on in its old epoch, with
    // what its disk has kept.
    if !scene.layout.schedule.features.kraft && scene.world.has_lost_data() {
        return;
    }
    let below = log.high_watermark().min(twin.high_watermark());
    let is_committed = |at: Offset| at < below && scene.is_judged("I5", partition);
    let mut found = pair.differs.filter(|at| is_committed(*at)).map(|at| ("I5", at));
    if found.is_none() && pair.to < log.log_end_offset().min(twin.log_end_offset()) {
        let (ours, theirs) = (log.records().since(pair.to), twin.records().since(pair.to));
        found = overlaps(ours, theirs).find_map(|(x, y, from, end)| {
            let same = record(&x, from) == record(&y, from);
            if same && pair.differs.is_some() || !same && x.leader_epoch == y.leader_epoch {
                return Some(("I4", from));
            }
            if !same {
                pair.differs = pair.differs.or(Some(from));
            }
            pair.to = end;
            (!same && is_committed(from)).then_some(("I5", from))
        });
    }
    if let Some((check, at)) = found {
        let what = match (check, pair.differs) {
            ("I4", Some(differs)) => format!("equals {other}'s at {at} and differs at {differs}"),
            ("I4", None) => format!("differs from {other}'s at {at} in the same epoch"),
            _ => format!("differs from {other}'s at {at}, below both HWs"),
        };
        scene.report(check, partition, what);
    }
}

/// What two logs have at the same offsets: a run of each, and from where to where both reach.
pub(super) fn overlaps(
    ours: impl Iterator<Item = RecordBatch>,
    theirs: impl Iterator<Item = RecordBatch>,
) -> impl Iterator<Item = (RecordBatch, RecordBatch, Offset, Offset)> {
    let (mut ours, mut theirs) = (ours.peekable(), theirs.peekable());
    core::iter::from_fn(move || {
        loop {
            let (x, y) = (*ours.peek()?, *theirs.peek()?);
            let (from, end) =
                (x.base_offset.max(y.base_offset), x.next_offset().min(y.next_offset()));
            if x.next_offset() == end {
                ours.next();
            }
            if y.next_offset() == end {
                theirs.next();
            }
            if from < end {
                return Some((x, y, from, end));
            }
        }
    })
}

/// What the record at an offset within a run is: epoch, producer, value.
pub(super) fn record(batch: &RecordBatch, at: Offset) -> (i32, NodeId, u64) {
    debug_assert!(batch.base_offset <= at && at < batch.next_offset());
    (batch.leader_epoch, batch.producer, batch.first_value + (at - batch.base_offset) as u64)
}
