//! Which records go with a deleted topic: those that it still had, or could have got back. What was
//! lost before stays lost.

use super::candidates::Candidates;
use super::readings::Readings;
use super::transactions;
use crate::world::World;
use crate::world::layout::Layout;
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::transaction::Transaction;
use highwater_protocol::{ChangeCause, NodeId, Offset, PartitionChange, PartitionId, RecordBatch};
use std::rc::Rc;

type Batches = Vec<(PartitionId, RecordBatch)>;

/// What was still open when a partition was deleted. A test that cleans up has not made its
/// records safe, so those of a program stay at risk, or hanging.
#[derive(Clone, Debug)]
pub(super) struct Undecided {
    pub partition: PartitionId,
    pub candidates: Candidates,
    /// Without a stable leader, the batches of each replica that could have become one.
    pub copies: Vec<(NodeId, RecordBatch)>,
    /// With one, see [`transactions::stored`].
    pub transactions: Option<Vec<Transaction>>,
}

impl Undecided {
    fn of(
        (layout, world): (&Layout, &World),
        partition: PartitionId,
        known: &Candidates,
    ) -> Option<Undecided> {
        layout.program?;
        let log = |broker: NodeId| world.log(layout.process(broker)?, partition);
        let (mut copies, mut transactions) = (Vec::new(), None);
        if known.is_stable {
            log(known.leader?).filter(|it| it.last_stable_offset() < it.high_watermark())?;
            transactions = transactions::stored(layout, world, &Candidates::of_all(layout, world));
        } else {
            let logs = || known.possible.iter().filter_map(|it| Some((*it, log(*it)?)));
            let start = logs().map(|(_, log)| log.log_start_offset()).max()?;
            for (broker, log) in logs() {
                copies.extend(log.records().since(start).map(|batch| (broker, batch)));
            }
        }
        Some(Undecided { partition, candidates: known.deleted(), copies, transactions })
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Deletions {
    /// The latest registration of each partition, by id.
    states: Vec<Option<Rc<PartitionRegistration>>>,
    /// Leaders that haven't heard of a deletion and still take records, with their log end offsets.
    unaware: Vec<(PartitionId, usize, Offset)>,
}

impl Deletions {
    pub(crate) fn note_change(
        &mut self,
        (layout, world): (&Layout, &World),
        change: &PartitionChange,
        readings: &mut Readings,
    ) {
        let (id, at) = (change.partition, usize::from(change.partition.0));
        self.states.resize(self.states.len().max(at + 1), None);
        let last = self.states[at].replace(Rc::clone(&change.registration));
        let Some(last) = last.filter(|_| change.cause == ChangeCause::TopicDeleted) else { return };
        let known = Candidates::of(layout, world, id, &last);
        readings.undecided.extend(Undecided::of((layout, world), id, &known));
        let Candidates { leader, is_stable, possible, .. } = known;
        let others = possible.into_iter().filter(|it: &NodeId| !is_stable && Some(*it) != leader);
        for broker in leader.into_iter().chain(others) {
            let Some(process) = layout.process(broker) else { continue };
            let log = world.log(process, id);
            readings
                .expired
                .extend(log.iter().flat_map(|log| log.records().iter()).map(|it| (id, *it)));
            if Some(broker) == leader {
                let written = log.filter(|log| log.log_end_offset() > 0);
                readings.deleted_logs.extend(written.map(|log| (id, log.records().clone())));
                self.unaware.push((id, process, log.map_or(0, |log| log.log_end_offset())));
            }
        }
    }

    pub(crate) fn is_under_way(&self) -> bool {
        !self.unaware.is_empty()
    }

    /// Adds what a process has appended to deleted partitions in its last step.
    #[cold]
    pub(crate) fn note_step(&mut self, world: &World, process: usize, deleted: &mut Batches) {
        self.unaware.retain_mut(|(id, leader, end)| {
            if *leader != process {
                return true;
            }
            if let Some(log) = world.log(process, *id) {
                deleted.extend(log.records().since(*end).map(|batch| (*id, batch)));
                *end = log.log_end_offset();
            }
            world.processes[process].broker().is_some_and(|it| !it.image().has_deleted(*id))
        });
    }
}
