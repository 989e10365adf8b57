//! Where records are: in logs that can still become the leader's, in other logs, in transit, and
//! where they were truncated.

use super::candidates::Candidates;
use super::deletions::Undecided;
use super::notes::Removal;
use super::readings::Readings;
use super::transactions::{self, Mark};
use crate::recording::value_runs::ValueRuns;
use crate::world::World;
use crate::world::layout::Layout;
use highwater_protocol::log::{Records, UnifiedLog};
use highwater_protocol::message::{Envelope, Message};
use highwater_protocol::metadata::MetadataRecord;
use highwater_protocol::order;
use highwater_protocol::transaction::Transaction;
use highwater_protocol::{
    BatchKind, FactId, LeaderEpoch, NodeId, Offset, PartitionId, RecordBatch,
};

/// Records of one producer with successive values, somewhere.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct LogRange {
    pub(super) first: u64,
    pub(super) end: u64,
    pub(super) partition: PartitionId,
    pub(super) offset: Offset,
    pub(super) leader_epoch: LeaderEpoch,
    pub(super) mark: Mark,
}

/// The location of a copy that doesn't count.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Uncounted {
    Held(NodeId),
    Cut(FactId),
}

/// Records of one producer in a request or a response.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct InTransit {
    pub(super) first: u64,
    pub(super) end: u64,
    /// Whether they are on a working link to a stable leader.
    pub(super) is_safe: bool,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Locations {
    /// In the order of the schedule, and then the program's.
    pub(super) producers: Vec<ProducerLocations>,
    /// By partition id.
    pub(super) candidates: Vec<Candidates>,
    /// By partition id, the offsets of the markers that its leader has, or that have expired.
    pub(super) markers: Vec<ValueRuns>,
    /// See [`transactions::stored`].
    transactions: Option<Vec<Transaction>>,
}

/// Where one producer's records are; each list ascending by value.
#[derive(Clone, Debug, Default)]
pub(super) struct ProducerLocations {
    /// In the logs of leaders, by value then offset: the first copy and further ones.
    pub(super) led: Vec<LogRange>,
    /// In the log of another replica that can still become leader.
    pub(super) possible: Vec<(LogRange, NodeId)>,
    pub(super) in_transit: Vec<InTransit>,
    /// Deleted by retention.
    pub(super) expired: Vec<LogRange>,
    pub(super) uncounted: Vec<(LogRange, Uncounted)>,
    /// Records in leaders' logs that come after a later one, as values `(first, end)`. With keys,
    /// only a later one of the same key counts.
    pub(super) out_of_order: Vec<(u64, u64)>,
    /// While a log is read: for each key, the partition and the value after its highest one there.
    highest: Vec<(PartitionId, u64)>,
}

impl LogRange {
    fn new(partition: PartitionId, batch: &RecordBatch) -> LogRange {
        let first = batch.first_value;
        LogRange {
            first,
            end: first + u64::from(batch.count),
            partition,
            offset: batch.base_offset,
            leader_epoch: batch.leader_epoch,
            mark: Mark::None,
        }
    }

    /// Whether both have the same offset for the same value.
    pub(super) fn is_same_place(&self, other: &LogRange) -> bool {
        let line = |of: &LogRange| of.offset - of.first as i64;
        self.partition == other.partition
            && self.leader_epoch == other.leader_epoch
            && line(self) == line(other)
    }

    pub(super) fn from(&self, first: u64) -> LogRange {
        LogRange { first, offset: self.offset + (first - self.first) as i64, ..*self }
    }
}

impl Locations {
    /// `removals` only explain losses: what is lost doesn't depend on them.
    pub(super) fn of(
        layout: &Layout,
        world: &World,
        removals: &[Removal],
        readings: &Readings,
    ) -> Locations {
        let candidates = Candidates::of_all(layout, world);
        let mut locations = Locations {
            producers: vec![ProducerLocations::default(); layout.schedule.producers.len() + 1],
            markers: vec![ValueRuns::default(); candidates.len()],
            transactions: transactions::stored(layout, world, &candidates),
            candidates,
        };
        for process in layout.brokers() {
            for (partition, log) in world.logs(process) {
                locations.add_log(layout, world, layout.node(process), partition, log);
            }
        }
        locations.add_quorum_log(layout, world);
        for (partition, records) in &readings.deleted_logs {
            let open = readings.undecided.iter().find(|it| it.partition == *partition);
            locations.add_deleted_log(layout, *partition, records, open);
        }
        readings.undecided.iter().for_each(|open| locations.add_undecided(layout, open));
        for (partition, batch) in &readings.expired {
            locations.note_marker(*partition, batch);
            if let Some(own) = locations.producer(layout, batch.producer) {
                own.expired.push(LogRange::new(*partition, batch));
            }
        }
        for removal in removals {
            if let Some(own) = locations.producer(layout, removal.batch.producer) {
                let range = LogRange::new(removal.partition, &removal.batch);
                own.uncounted.push((range, Uncounted::Cut(removal.fact)));
            }
        }
        let backlogs =
            world.processes.iter().filter_map(|process| Some(process.broker()?.backlog()));
        let sent = world.outbox.messages.iter().map(|(_, posted)| &posted.envelope);
        sent.chain(backlogs.flatten()).for_each(|sent| locations.add_message(layout, world, sent));
        locations.producers.iter_mut().for_each(ProducerLocations::sort);
        locations
    }

    fn producer(&mut self, layout: &Layout, node: NodeId) -> Option<&mut ProducerLocations> {
        self.producers.get_mut(writer_index(layout, node)?)
    }

    fn note_marker(&mut self, partition: PartitionId, batch: &RecordBatch) {
        if let BatchKind::Marker(_) = batch.kind {
            self.markers[usize::from(partition.0)].insert(batch.base_offset.unsigned_abs(), 1);
        }
    }

    fn add_log(
        &mut self,
        layout: &Layout,
        world: &World,
        broker: NodeId,
        partition: PartitionId,
        log: &UnifiedLog,
    ) {
        let candidates = self.candidates.get(usize::from(partition.0));
        let leads = candidates.is_some_and(|known| known.leader == Some(broker));
        let is_stable = candidates.is_some_and(|known| known.is_stable);
        let may_lead = candidates.is_some_and(|known| known.possible.contains(&broker));
        let kept_below = match candidates.filter(|known| known.returning == Some(broker)) {
            Some(known) if known.returns_from_pause => log.log_end_offset(),
            Some(_) => log.high_watermark(),
            None => 0,
        };
        // A copy that doesn't count adds nothing where the leader has the same records.
        let counts = leads || may_lead || kept_below > 0;
        let leader = candidates.and_then(|known| layout.process(known.leader?)).filter(|_| !counts);
        let led = leader.and_then(|leader| world.log(leader, partition));
        let mut led = led.map(|log| log.records().iter());
        let is_led = |batch: &&RecordBatch| led.as_mut().and_then(Iterator::next) == Some(*batch);
        let mut decision = log.records().decider();
        for batch in log.records().iter().skip_while(is_led) {
            let mark = match decision(batch) {
                Some(decision) => Mark::Decided(decision),
                None if !batch.kind.is_transactional() => Mark::None,
                // A leader that is down or starting may be replaced by one that has the marker.
                None if leads
                    && is_stable
                    && is_forgotten(self.transactions.as_deref(), partition, batch) =>
                {
                    Mark::Never
                }
                None => Mark::Awaited,
            };
            let range = LogRange { mark, ..LogRange::new(partition, batch) };
            if leads {
                self.note_marker(partition, batch);
            }
            let Some(index) = writer_index(layout, batch.producer) else { continue };
            let own = &mut self.producers[index];
            if leads {
                self.add_led(layout, index, range);
            } else if may_lead {
                own.possible.push((range, broker));
            } else {
                let kept = u64::try_from(kept_below - range.offset).unwrap_or(0);
                let end = range.end.min(range.first + kept);
                own.possible
                    .extend((end > range.first).then_some((LogRange { end, ..range }, broker)));
                own.uncounted
                    .extend((end < range.end).then(|| (range.from(end), Uncounted::Held(broker))));
            }
        }
    }

    /// Deleting a topic doesn't undo its duplicates, its disorder or what its markers decided.
    fn add_deleted_log(
        &mut self,
        layout: &Layout,
        partition: PartitionId,
        records: &Records,
        open: Option<&Undecided>,
    ) {
        self.candidates[usize::from(partition.0)].is_deleted = true;
        let mut decision = records.decider();
        for batch in records.iter() {
            let hangs = batch.kind.is_transactional()
                && layout.process(batch.producer) == layout.program
                && is_forgotten(open.and_then(|it| it.transactions.as_deref()), partition, batch);
            let unmarked = if hangs { Mark::Never } else { Mark::None };
            let mark = decision(batch).map_or(unmarked, Mark::Decided);
            if let Some(index) = writer_index(layout, batch.producer) {
                self.add_led(layout, index, LogRange { mark, ..LogRange::new(partition, batch) });
            }
        }
    }

    fn add_undecided(&mut self, layout: &Layout, open: &Undecided) {
        self.candidates[usize::from(open.partition.0)] = open.candidates.clone();
        for (broker, batch) in &open.copies {
            if layout.process(batch.producer) == layout.program
                && let Some(own) = self.producer(layout, batch.producer)
            {
                own.possible.push((LogRange::new(open.partition, batch), *broker));
            }
        }
    }

    fn add_led(&mut self, layout: &Layout, writer: usize, range: LogRange) {
        let own = &mut self.producers[writer];
        own.led.push(range);
        // Nobody knows in which order a program's application sent its records.
        if let Some(spec) = layout.schedule.producers.get(writer) {
            own.check_order(range, spec.config.keys.into());
        }
    }

    /// Without brokers the controllers' quorum serves the clients. Its newest log has everything
    /// that is committed.
    fn add_quorum_log(&mut self, layout: &Layout, world: &World) {
        if !layout.schedule.brokers.is_empty() {
            return;
        }
        self.candidates.fill(Candidates::default());
        let logs = world.controllers().filter_map(|(_, controller)| controller.replicated_log());
        let newest = logs.max_by_key(|log| (log.last_epoch(), log.end_offset()));
        let batches = newest.into_iter().flat_map(|log| log.batches());
        for written in batches.flat_map(|batch| batch.records.iter()) {
            if let MetadataRecord::Batch(partition, batch) = &written.record
                && let Some(own) = self.producer(layout, batch.producer)
            {
                own.led.push(LogRange::new(*partition, batch));
            }
        }
    }

    /// With acks=0 a record is acknowledged while it is in transit. And a follower that becomes
    /// leader may still get records from a leader that has failed.
    fn add_message(&mut self, layout: &Layout, world: &World, envelope: &Envelope) {
        let (client, server) = (envelope.connection.client, envelope.connection.server);
        match &envelope.message {
            Message::ProduceRequest(request) => {
                for part in &request.partitions {
                    let to = self.candidates.get(usize::from(part.partition.0));
                    let is_safe = to.is_some_and(|to| to.is_stable && to.leader == Some(server))
                        && !world.is_cut_between(layout, client, server);
                    self.add_in_transit(layout, &part.batch, is_safe);
                }
            }
            Message::FetchResponse(response) => {
                for part in &response.partitions {
                    let to = self.candidates.get(usize::from(part.partition.0));
                    if to.is_some_and(|to| !to.is_stable && to.possible.contains(&client)) {
                        part.records.iter().for_each(|it| self.add_in_transit(layout, it, false));
                    }
                }
            }
            _ => {}
        }
    }

    fn add_in_transit(&mut self, layout: &Layout, batch: &RecordBatch, is_safe: bool) {
        let (first, end) = (batch.first_value, batch.first_value + u64::from(batch.count));
        if let Some(own) = self.producer(layout, batch.producer) {
            own.in_transit.push(InTransit { first, end, is_safe });
        }
    }
}

/// Whether no coordinator is going to send the marker of a batch.
fn is_forgotten(all: Option<&[Transaction]>, partition: PartitionId, batch: &RecordBatch) -> bool {
    all.is_some_and(|all| !all.iter().any(|own| own.will_mark(batch.producer_id, partition)))
}

/// A node's index in [`Locations::producers`].
fn writer_index(layout: &Layout, node: NodeId) -> Option<usize> {
    let roles = layout.roles(layout.process(node)?);
    roles.producer.or(roles.program.then_some(layout.schedule.producers.len()))
}

impl ProducerLocations {
    /// Takes the next records of a leader's log. Records without keys count as having one key.
    fn check_order(&mut self, range: LogRange, keys: u64) {
        let keys = keys.max(1);
        self.highest.resize(keys as usize, Default::default());
        let step = if keys == 1 { range.end - range.first } else { 1 };
        for first in (range.first..range.end).step_by(step as usize) {
            let highest = &mut self.highest[(first % keys) as usize];
            let before = if highest.0 == range.partition { highest.1 } else { 0 };
            self.out_of_order.extend((first < before).then(|| (first, before.min(first + step))));
            *highest = (range.partition, before.max(first + step));
        }
    }

    fn sort(&mut self) {
        order::sort_by_key(&mut self.led, |range| (range.first, range.offset));
        order::sort_by_key(&mut self.possible, |(range, _)| (range.first, range.offset));
        order::sort(&mut self.in_transit);
        order::sort_by_key(&mut self.expired, |range| (range.first, range.offset));
        order::sort_by_key(&mut self.uncounted, |(range, _)| range.first);
        order::sort(&mut self.out_of_order);
    }
}
