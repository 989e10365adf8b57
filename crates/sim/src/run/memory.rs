//! Estimates how much memory a run takes, by counting what it keeps. So a script that takes too
//! much stops at the same instant on every machine, whatever its allocator does.

use crate::ledger::{Notes, Removal};
use crate::recording::history::{ConsumerHistory, History, PartitionHistory, ProducerHistory};
use crate::recording::series::Series;
use crate::recording::trace::Trace;
use crate::replay::snapshots::Snapshots;
use crate::run::Run;
use crate::world::World;
use highwater_protocol::RecordBatch;

/// Bytes of a series without its points.
const SERIES: u64 = 100;
/// Bytes of a recorded fact.
const FACT: u64 = 40;
/// Bytes of a partition change: its registration with all lists, the record in the metadata log and
/// the entry in the history.
const CHANGE: u64 = 400;
/// Bytes of a state of a replica or broker, or of a truncation.
const STATE: u64 = 24;

/// Bytes of a message on its way.
const MESSAGE: u64 = 250;
/// Bytes of a command on its way, with its entry in the queue. A script can give all at once.
const DELIVERY: u64 = 200;
/// Bytes of a connection, with the state at its ends: a fetcher, a waiting request.
const CONNECTION: u64 = 700;
/// Bytes of a replica that changes, with the end of its log and its entries in fetches.
const REPLICA: u64 = 1_400;
const NODE: u64 = 2_000;
/// Bytes of a pair of nodes.
const PAIR: u64 = 20;

/// Bytes for each run of records in a partition: in the checks, and at the peak of the ledger.
const CHECKED_RUN: u64 = 80;
const LEDGER_RUN: u64 = 750;

impl Run {
    /// An estimate of the memory that the run takes, with its ledger and its report.
    pub fn bytes(&self) -> u64 {
        // Reports and reasons take about as much again as the facts that they tell.
        let counted = self.bytes_of_copy()
            + self.trace().bytes()
            + self.world.log_bytes()
            + self.world.longest_log_runs() * LEDGER_RUN
            + self.snapshots.as_ref().map_or(0, Snapshots::bytes);
        // Lists have spare room, and so has the allocator.
        counted + counted / 3
    }

    /// A copy shares logs and snapshots.
    pub(super) fn bytes_of_copy(&self) -> u64 {
        let checks =
            if self.is_checked() { self.world.longest_log_runs() * CHECKED_RUN } else { 0 };
        self.history().bytes()
            + self.trace().bytes()
            + self.recorder.notes.bytes()
            + self.recorder.readings.bytes()
            + self.world.bytes()
            + checks
    }
}

impl World {
    /// The runs of records in the longest log of each partition, added up.
    fn longest_log_runs(&self) -> u64 {
        let mut longest = vec![0; self.metadata().partitions.len()];
        for (id, log) in (0..self.processes.len()).flat_map(|process| self.logs(process)) {
            if let Some(runs) = longest.get_mut(usize::from(id.0)) {
                *runs = log.records().len().max(*runs);
            }
        }
        longest.iter().sum::<usize>() as u64
    }

    /// The bytes that a snapshot takes once the run continues: the state that changes all the time.
    /// Copies share the rest, above all logs and metadata.
    pub(crate) fn bytes(&self) -> u64 {
        let nodes = self.processes.len() as u64;
        self.outbox.messages.len() as u64 * MESSAGE
            + self.deliveries.len() as u64 * DELIVERY
            + self.connections.len() as u64 * CONNECTION
            + self
                .metadata()
                .partitions
                .iter()
                .flatten()
                .map(|own| own.replicas.len() as u64)
                .sum::<u64>()
                * REPLICA
            + nodes * NODE
            + nodes * nodes * PAIR
    }

    pub(crate) fn log_bytes(&self) -> u64 {
        let runs = (0..self.processes.len()).map(|process| self.log_runs(process) as u64);
        runs.sum::<u64>() * size_of::<RecordBatch>() as u64
    }
}

impl History {
    pub fn bytes(&self) -> u64 {
        let partitions = self.partitions.iter().map(PartitionHistory::bytes);
        let producers = self.producers.iter().map(ProducerHistory::bytes);
        let consumers = self.consumers.iter().map(ConsumerHistory::bytes);
        let brokers = self.brokers.iter().map(|broker| broker.states.len() as u64 * STATE);
        let groups = self.groups.iter().map(|group| {
            let own = group.partitions.iter().map(|own| of(&[&own.committed, &own.position]));
            of(&[&group.processed]) + own.sum::<u64>()
        });
        let states = self.transactions.iter().map(|own| own.states.len());
        let spans = self.producers.iter().map(|own| own.transactions.len());
        let stable = self.last_stable.iter().map(|(_, series)| of(&[series]));
        let transactions = states.chain(spans).map(|count| count as u64 * STATE).chain(stable);
        let all = partitions.chain(producers).chain(consumers).chain(brokers).chain(groups);
        all.chain(transactions).sum()
    }
}

impl PartitionHistory {
    fn bytes(&self) -> u64 {
        let own = of(&[&self.isr_size, &self.min_insync_replicas, &self.high_watermark]);
        let replicas = self.replicas.iter().map(|replica| {
            let states = (replica.states.len() + replica.truncations.len()) as u64 * STATE;
            states + of(&[&replica.log_end_offset, &replica.high_watermark])
        });
        own + self.changes.len() as u64 * CHANGE + replicas.sum::<u64>()
    }
}

impl ProducerHistory {
    fn bytes(&self) -> u64 {
        of(&[&self.produced, &self.acknowledged, &self.refused, &self.retries])
    }
}

impl ConsumerHistory {
    fn bytes(&self) -> u64 {
        of(&[&self.read]) + self.positions.iter().map(|(_, series)| of(&[series])).sum::<u64>()
    }
}

impl Trace {
    pub fn bytes(&self) -> u64 {
        self.facts.len() as u64 * FACT
    }
}

impl Notes {
    pub(crate) fn bytes(&self) -> u64 {
        let acknowledgements = self.acknowledgements.iter().map(|own| own.len() as u64);
        let removals = (self.removals.len() * size_of::<Removal>()) as u64;
        acknowledgements.sum::<u64>() + removals
    }
}

fn of(series: &[&Series]) -> u64 {
    series.iter().map(|series| SERIES + series.bytes()).sum()
}
