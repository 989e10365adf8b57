//! What is committed stays: I8, I9, I15, I24.
//!
//! The true high watermark of a partition is the highest that any leader has reached. Brokers do
//! not know it; the simulator does.

use super::context::Scene;
use super::logs::{overlaps, record};
use super::per_partition::PerPartition;
use highwater_protocol::log::UnifiedLog;
use highwater_protocol::message::FetchResponse;
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::partition::Partition;
use highwater_protocol::{NodeId, Offset, PartitionId, RecordBatch};

#[derive(Clone, Debug, Default)]
pub(super) struct Committed {
    pub(super) partitions: PerPartition<Prefix>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Prefix {
    pub(super) mark: Offset,
    pub(super) runs: Vec<RecordBatch>,
    /// How far consumers were given records.
    pub(super) read: Offset,
    /// Brokers that led, and up to where their logs have what is committed.
    pub(super) agreed: Vec<(NodeId, Offset)>,
}

impl Committed {
    pub(super) fn prefix(&mut self, partition: PartitionId) -> &mut Prefix {
        self.partitions.of(partition)
    }

    /// A broker's log has lost everything from an offset on.
    pub(super) fn cut(&mut self, partition: PartitionId, broker: NodeId, to: Offset) {
        let agreed = &mut self.prefix(partition).agreed;
        let own = agreed.iter_mut().filter(|(own, _)| *own == broker);
        own.for_each(|(_, agreed)| *agreed = to.min(*agreed));
    }

    /// The high watermark has moved at the broker that has stepped. I24 where it leads.
    pub(super) fn advance(&mut self, scene: &mut Scene, hosted: &Partition, to: Offset) {
        let partition = hosted.id;
        if !hosted.is_leader() || !scene.is_trusted(partition) {
            return;
        }
        if scene.is_judged("I24", partition) {
            check_quorum(scene, hosted, to);
        }
        let prefix = self.prefix(partition);
        if to <= prefix.mark {
            return;
        }
        for batch in &hosted.log.records().read(prefix.mark, to, u64::MAX) {
            match prefix.runs.last_mut() {
                Some(last) if last.continues_with(batch) => last.count += batch.count,
                _ => prefix.runs.push(*batch),
            }
        }
        let before = core::mem::replace(&mut prefix.mark, to);
        let agreed = prefix.agreed_by(scene.node);
        if *agreed == before {
            *agreed = to;
        }
    }

    /// I8 and I15: every eligible leader has all committed records. Returns whether this one does.
    pub(super) fn check_leader(
        &mut self,
        scene: &mut Scene,
        partition: PartitionId,
        leader: NodeId,
        log: &UnifiedLog,
    ) -> bool {
        let prefix = self.prefix(partition);
        if prefix.mark == *prefix.agreed_by(leader) {
            return true;
        }
        let end = log.log_end_offset();
        scene.node = leader;
        if end < prefix.mark {
            let what = format!("leads with {end} records of {} committed", prefix.mark);
            scene.report("I8", partition, what);
        }
        let from = *prefix.agreed_by(leader);
        let differs = first_difference(prefix.since(from), log.records().since(from));
        *prefix.agreed_by(leader) = differs.unwrap_or(end.min(prefix.mark));
        if let Some(at) = differs {
            let check = if at < prefix.read { "I15" } else { "I8" };
            scene.report(check, partition, format!("the committed record at {at} was replaced"));
        }
        differs.is_none() && end >= prefix.mark
    }

    /// I9: whoever may be elected has all of it, unless it has lost data itself.
    pub(super) fn check_members(
        &mut self,
        scene: &mut Scene,
        partition: PartitionId,
        registration: &PartitionRegistration,
    ) {
        let mark = self.prefix(partition).mark;
        for member in registration.isr.iter().chain(&registration.elr) {
            let end = scene.log(*member, partition).map_or(0, UnifiedLog::log_end_offset);
            if end < mark && !scene.is_lossy(*member) && scene.is_judged("I9", partition) {
                scene.node = *member;
                let what = format!("a candidate has {end} records of {mark} committed");
                scene.report("I9", partition, what);
            }
        }
    }

    /// I15: a consumer is given what was committed there, and nothing else ever.
    pub(super) fn check_read(&mut self, scene: &mut Scene, response: &FetchResponse) {
        for part in &response.partitions {
            let (Some(first), Some(last)) = (part.records.first(), part.records.last()) else {
                continue;
            };
            if !scene.is_trusted(part.partition) {
                continue;
            }
            let prefix = self.prefix(part.partition);
            let given = part.records.iter().copied();
            if let Some(at) = first_difference(prefix.since(first.base_offset), given) {
                let what = format!("the record read at {at} is not what was there");
                scene.report("I15", part.partition, what);
            }
            let end = last.next_offset().min(prefix.mark);
            if end > prefix.read {
                prefix.read = end;
                scene.context.touched.add(part.partition);
            }
        }
    }
}

impl Prefix {
    fn agreed_by(&mut self, broker: NodeId) -> &mut Offset {
        let known = self.agreed.iter().position(|(own, _)| *own == broker);
        let i = known.unwrap_or_else(|| {
            self.agreed.push((broker, 0));
            self.agreed.len() - 1
        });
        &mut self.agreed[i].1
    }

    /// What is committed from an offset on, the run that it is in from its start.
    fn since(&self, offset: Offset) -> impl Iterator<Item = RecordBatch> {
        let first = self.runs.partition_point(|batch| batch.next_offset() <= offset);
        self.runs[first..].iter().copied()
    }

    /// Whether all these values of a producer are committed; looks at the newest records first, for
    /// answers follow soon.
    pub(super) fn has(&self, producer: NodeId, first: u64, count: u32) -> bool {
        let end = first + u64::from(count);
        let mut own = self.runs.iter().rev().filter(|batch| batch.producer == producer);
        own.any(|batch| {
            batch.first_value <= first && end <= batch.first_value + u64::from(batch.count)
        })
    }
}

/// I24: a replica that counts and does not fetch holds the mark back, dead or alive.
fn check_quorum(scene: &mut Scene, hosted: &Partition, to: Offset) {
    let partition = hosted.id;
    let Some(leading) = &hosted.leading else { return };
    // A replica that was just dropped is deleted, perhaps before the leader hears of it; it may be
    // back and empty by then, in a new leader epoch.
    let Some(registered) = scene.world.metadata().partition(partition) else { return };
    if hosted.leader_epoch < registered.leader_epoch {
        return;
    }
    let lacks =
        |id: &&NodeId| scene.log(**id, partition).map_or(0, UnifiedLog::log_end_offset) < to;
    let counts = |id: &&NodeId| leading.isr.is_in_maximal(**id);
    if let Some(member) = registered.replicas.iter().filter(lacks).find(counts) {
        scene.report("I24", partition, format!("committed up to {to} while {member} lacks it"));
    }
}

/// The first offset that both have and where they differ.
pub(super) fn first_difference(
    committed: impl Iterator<Item = RecordBatch>,
    log: impl Iterator<Item = RecordBatch>,
) -> Option<Offset> {
    let mut both = overlaps(committed, log);
    both.find_map(|(x, y, from, _)| (record(&x, from) != record(&y, from)).then_some(from))
}
