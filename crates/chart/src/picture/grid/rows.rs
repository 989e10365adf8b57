//! The rows and columns of the whole cluster. They stay in their places for all of a run.

use crate::picture::cast::uses;
use crate::topics::is_ordinary;
use highwater_protocol::{NodeId, PartitionId, order};
use highwater_sim::ledger::Interval;
use highwater_sim::{Ledger, PartitionHistory, Run};
use std::collections::BTreeSet;

/// No picture has more rows.
const ROWS_MAX: usize = 32;

/// Partitions that share a row, ascending.
pub(super) type Row = Vec<PartitionId>;

pub(in crate::picture) struct Grid {
    /// Each broker with its rack, rack by rack.
    pub(super) brokers: Vec<(Option<u16>, NodeId)>,
    /// Ways to fold the partitions into rows, the finest first.
    foldings: Vec<Vec<Row>>,
    /// By partition id: when a producer got no record through.
    pub(super) outages: Vec<Vec<Interval>>,
}

impl Grid {
    /// Of Kafka's own partitions, only the `chosen` one has a row.
    pub fn new(run: &Run, ledger: &Ledger, chosen: PartitionId) -> Grid {
        let history = run.history();
        let brokers = order::distinct(
            run.schedule().brokers.iter().map(|own| (own.config.broker_rack, own.id)),
        );
        let shown = history
            .partitions
            .iter()
            .filter(|own| own.partition == chosen || is_ordinary(history, own));
        let fold = |level: usize| {
            let mut rows: Vec<(Vec<u16>, Row)> = Vec::new();
            for own in shown.clone() {
                let key = likeness(own, level);
                match rows.iter().position(|(known, _)| *known == key) {
                    Some(row) => rows[row].1.push(own.partition),
                    None if rows.len() > ROWS_MAX => rows[ROWS_MAX].1.push(own.partition),
                    None => rows.push((key, vec![own.partition])),
                }
            }
            rows.into_iter().map(|(_, row)| row).collect()
        };
        let mut outages = vec![Vec::new(); history.partitions.len()];
        for (id, own) in ledger.producers.iter().flat_map(|producer| &producer.outages.partitions) {
            outages[usize::from(id.0)].extend_from_slice(own);
        }
        Grid { brokers, foldings: (0..5).map(fold).collect(), outages }
    }

    /// The finest folding with at most so many rows. If there is none, the last row takes the rest.
    pub(super) fn rows(&self, most: usize) -> Vec<Row> {
        let most = most.clamp(1, ROWS_MAX);
        let fitting = self.foldings.iter().find(|rows| rows.len() <= most);
        let mut rows = fitting.unwrap_or(&self.foldings[3]).clone();
        if rows.len() > most {
            let rest = order::distinct(rows.split_off(most - 1).concat());
            rows.push(rest);
        }
        rows
    }

    pub(super) fn has_racks(&self) -> bool {
        self.brokers.iter().any(|(rack, _)| rack.is_some())
    }
}

/// What the partitions of a row have in common, at each level of folding: everything; topic and
/// replicas; topic and preferred leader; the topic; the preferred leader.
fn likeness(own: &PartitionHistory, level: usize) -> Vec<u16> {
    let replicas = own.changes.iter().take(1).flat_map(|first| &first.2.registration.replicas);
    let (first, brokers) = [
        (own.partition.0, 0),
        (own.topic.0, usize::MAX),
        (own.topic.0, 1),
        (own.topic.0, 0),
        (0, 1),
    ][level];
    [first].into_iter().chain(replicas.take(brokers).map(|id| id.0)).collect()
}

/// `web → a, audit`: the producers of a row, and the consumers that have its partitions at a time.
pub(super) fn clients(run: &Run, row: &[PartitionId], time: highwater_protocol::Time) -> String {
    let (schedule, history) = (run.schedule(), run.history());
    let is_used = |topic, index| {
        row.iter().filter_map(|id| history.partition(*id)).any(|own| uses(own, topic, index))
    };
    let mut members = vec![false; schedule.consumers.len()];
    for own in history
        .groups
        .iter()
        .flat_map(|group| &group.partitions)
        .filter(|own| row.binary_search(&own.partition).is_ok())
    {
        if let Some((_, Some(member))) = own.owners.iter().rfind(|(since, _)| *since <= time) {
            members[usize::from(*member)] = true;
        }
    }
    let program = |used: &BTreeSet<PartitionId>| {
        schedule.program().filter(|_| row.iter().any(|id| used.contains(id))).map(|own| &*own.name)
    };
    let writers: Vec<&str> = schedule
        .producers
        .iter()
        .filter(|own| is_used(own.topic, own.partition))
        .map(|own| &*own.name)
        .chain(program(&history.program.written))
        .collect();
    let readers = schedule.consumers.iter().zip(members).filter(|(own, is_owner)| {
        *is_owner || own.group().is_none() && is_used(own.topic, own.partition)
    });
    let readers: Vec<&str> =
        readers.map(|(own, _)| &*own.name).chain(program(&history.program.read)).collect();
    let arrow = if readers.is_empty() { "" } else { " → " };
    [&writers.join(", "), arrow, &readers.join(", ")].concat()
}
