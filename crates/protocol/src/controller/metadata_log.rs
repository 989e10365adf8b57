//! The metadata log: what is appended, what is committed, and the answers that wait for it.
//!
//! Records gather for `controller.quorum.append.linger.ms` from the first on (R6.2). Where one node
//! stands for the whole quorum of controllers they are then committed together. Where the voters
//! are there, the active controller hands them to its voter, and all controllers apply what is
//! committed.

use crate::event::{ChangeCause, Event, FactId, PartitionChange};
use crate::io::Outbox;
use crate::message::Envelope;
use crate::metadata::{MetadataImage, MetadataRecord, PartitionRegistration, WrittenRecord};
use crate::types::{NodeId, PartitionId};
use std::collections::VecDeque;
use std::rc::Rc;

/// The log with its committed prefix and the states that both add up to.
///
/// Operations read [`MetadataLog::latest`], uncommitted records included (R6.1). Events are
/// reported at the commit, in log order, so that a crash of the controller can't undo a reported
/// event.
#[derive(Clone, Debug, Default)]
pub(super) struct MetadataLog {
    /// Records committed together, in log order. Brokers that read a batch share it.
    batches: Vec<Rc<[MetadataRecord]>>,
    /// Records that linger.
    pub(super) pending: Vec<WrittenRecord>,
    committed: Rc<MetadataImage>,
    latest: Rc<MetadataImage>,
    answers: VecDeque<Answer>,
}

/// An answer that waits until the log is committed up to `offset`.
#[derive(Clone, Debug)]
struct Answer {
    offset: i64,
    /// What led to the answer; `None` if the operation's last record tells it.
    cause: Option<FactId>,
    envelope: Envelope,
}

impl MetadataLog {
    pub(super) fn committed(&self) -> &Rc<MetadataImage> {
        &self.committed
    }

    /// The newest state, uncommitted records included.
    pub(super) fn latest(&self) -> &MetadataImage {
        &self.latest
    }

    /// Number of records, uncommitted ones included: the offset of the next.
    pub(super) fn end_offset(&self) -> i64 {
        self.latest.offset
    }

    fn has_uncommitted(&self) -> bool {
        self.latest.offset > self.committed.offset
    }

    /// Appends a record on account of `cause`. `change` tells why, for a partition or a setting
    /// that an administrator changes.
    pub(super) fn append(
        &mut self,
        record: MetadataRecord,
        cause: FactId,
        change: Option<ChangeCause>,
    ) {
        debug_assert!(change.is_some() || record.partition().is_none());
        self.assert_continues(&record);
        Rc::make_mut(&mut self.latest).apply(&record);
        self.pending.push(WrittenRecord { record, cause, change });
    }

    /// Answers once all records so far are committed: at once if they are. `from` is the log's
    /// end before the operation that is answered.
    pub(super) fn answer_when_committed(
        &mut self,
        from: i64,
        envelope: Envelope,
        out: &mut Outbox,
    ) {
        if !self.has_uncommitted() {
            out.send(envelope);
            return;
        }
        debug_assert!(from <= self.end_offset());
        let cause = (from == self.end_offset()).then(|| out.cause());
        self.answers.push_back(Answer { offset: self.end_offset(), cause, envelope });
    }

    /// Drops the answers for which `gone` holds: their connection is closed.
    pub(super) fn drop_answers(&mut self, gone: impl Fn(&Envelope) -> bool) {
        self.answers.retain(|answer| !gone(&answer.envelope));
    }

    /// Commits all records, tells what they changed, and sends the answers that waited.
    pub(super) fn commit(&mut self, out: &mut Outbox) {
        let records = std::mem::take(&mut self.pending);
        self.apply(&records, out);
    }

    /// Applies the next committed records, reports what they changed unless another controller
    /// already has, and sends the responses that waited for them.
    pub(super) fn apply(&mut self, records: &[WrittenRecord], out: &mut Outbox) {
        let step = out.cause();
        for WrittenRecord { record, cause, change } in records {
            if out.told.len() as i64 <= self.committed.offset {
                out.resume(*cause);
                emit_record(record, *change, &self.committed, out);
                out.told.push(out.cause());
            }
            Rc::make_mut(&mut self.committed).apply(record);
        }
        if !records.is_empty() {
            self.batches.push(records.iter().map(|written| written.record.clone()).collect());
        }
        if !self.has_uncommitted() {
            debug_assert!(
                self.latest.offset < self.committed.offset || self.committed == self.latest
            );
            self.latest = Rc::clone(&self.committed);
        }
        while let Some(answer) = self.answers.pop_front_if(|a| a.offset <= self.committed.offset) {
            let last = usize::try_from(answer.offset).expect("offsets count records") - 1;
            out.resume(answer.cause.unwrap_or(out.told[last]));
            out.send(answer.envelope);
        }
        out.resume(step);
    }

    /// Forgets what is not committed. Returns the answers that waited for it.
    pub(super) fn revert(&mut self) -> impl Iterator<Item = Envelope> + use<> {
        self.pending.clear();
        self.latest = Rc::clone(&self.committed);
        std::mem::take(&mut self.answers).into_iter().map(|answer| answer.envelope)
    }

    pub(super) fn goes_beyond(&self, offset: i64) -> bool {
        self.committed.offset > offset
    }

    pub(super) fn committed_from(&self, offset: i64) -> Vec<Rc<[MetadataRecord]>> {
        let (mut first, mut at) = (self.batches.len(), self.committed.offset);
        while at > offset {
            first -= 1;
            at -= self.batches[first].len() as i64;
        }
        let mut batches = self.batches[first..].to_vec();
        if at < offset {
            batches[0] = batches[0][(offset - at) as usize..].into();
        }
        batches
    }

    /// The fact that best explains the committed records from `offset` on: the last partition
    /// change, else the last record; `None` if there are none.
    pub(super) fn fact_from(&self, offset: i64, told: &[FactId]) -> Option<FactId> {
        let later = usize::try_from(self.committed.offset - offset).unwrap_or(0);
        let told = &told[..self.committed.offset as usize];
        let written = self.newest_first().zip(told.iter().rev()).take(later);
        let changed = written.clone().find(|(record, _)| !record.touched().is_empty());
        changed.or_else(|| written.clone().next()).map(|(_, fact)| *fact)
    }

    fn newest_first(&self) -> impl Iterator<Item = &MetadataRecord> + Clone {
        self.batches.iter().rev().flat_map(|batch| batch.iter().rev())
    }

    /// Offset of the last registration of `broker`, if it ever registered.
    pub(super) fn registration_offset(&self, broker: NodeId) -> Option<i64> {
        let at = self.newest_first().position(
            |record| matches!(record, MetadataRecord::RegisterBroker(b) if b.broker == broker),
        )?;
        Some(self.committed.offset - 1 - at as i64)
    }

    /// Change records form a chain (I2, I20): each raises the partition epoch by one, and the
    /// leader epoch by at most one.
    fn assert_continues(&self, record: &MetadataRecord) {
        if let MetadataRecord::Partition(id, new) = record {
            debug_assert!(self.latest.partition(*id).is_none(), "created twice");
            debug_assert_eq!((new.leader_epoch, new.partition_epoch), (0, 0));
            new.assert_invariants();
        }
        if let MetadataRecord::PartitionChange(id, new) = record {
            let old = self.latest.partition(*id).expect("only existing partitions change");
            debug_assert_eq!(new.partition_epoch, old.partition_epoch + 1);
            debug_assert!((0..=1).contains(&(new.leader_epoch - old.leader_epoch)));
            let same_epoch = new.leader_epoch == old.leader_epoch;
            debug_assert!(!same_epoch || new.leader == old.leader, "a new leader, a new epoch");
            new.assert_invariants();
        }
    }
}

fn emit_record(
    record: &MetadataRecord,
    change: Option<ChangeCause>,
    before: &MetadataImage,
    out: &mut Outbox,
) {
    match record {
        MetadataRecord::Partition(partition, registration)
        | MetadataRecord::PartitionChange(partition, registration) => {
            out.partition_changed(PartitionChange {
                partition: *partition,
                cause: change.expect("a partition changes for a reason"),
                registration: registration.clone(),
            });
        }
        MetadataRecord::RegisterBroker(new) => {
            // Brokers that have been running since before the run are nothing new.
            if new.fenced || before.broker(new.broker).is_some() {
                out.emit(Event::BrokerRegistered { broker: new.broker });
            }
        }
        MetadataRecord::BrokerRegistrationChange(new) => {
            let broker = new.broker;
            let old = before.broker(broker).expect("only registered brokers change");
            if new.in_controlled_shutdown && !old.in_controlled_shutdown {
                out.emit(Event::BrokerInControlledShutdown { broker });
            }
            for directory in old.directories.iter().filter(|d| !new.directories.has_online(*d)) {
                out.emit(Event::LogDirOffline { broker, directory });
            }
            // A second, redundant fencing (R6.5) tells nothing new.
            match (old.fenced, new.fenced) {
                (false, true) => drop(out.emit(Event::BrokerFenced { broker })),
                (true, false) => drop(out.emit(Event::BrokerUnfenced { broker })),
                _ => {}
            }
        }
        MetadataRecord::Config { resource, key, .. } => {
            if change.is_some() {
                out.emit(Event::ConfigChanged { resource: *resource, key: *key });
            }
        }
        MetadataRecord::RemoveTopic(_, partitions) => emit_removal(partitions, before, out),
        MetadataRecord::NoOp | MetadataRecord::Batch(..) | MetadataRecord::Topic(..) => {}
    }
}

fn emit_removal(partitions: &[PartitionId], before: &MetadataImage, out: &mut Outbox) {
    let request = out.cause();
    for &partition in partitions {
        let last = before.partition(partition).expect("only existing partitions are deleted");
        let registration = Rc::new(PartitionRegistration {
            topic: last.topic,
            index: last.index,
            leader_epoch: last.leader_epoch + 1,
            partition_epoch: last.partition_epoch + 1,
            ..Default::default()
        });
        let cause = ChangeCause::TopicDeleted;
        out.resume(request);
        out.partition_changed(PartitionChange { partition, cause, registration });
    }
}
