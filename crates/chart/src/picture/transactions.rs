//! Transactions in the cluster's picture: the last stable offset, aborted records, the state of
//! each producer's transaction, and who waits for it.

use super::Ledgers;
use super::cast::Reader;
use super::draw::Drawer;
use super::note::{Note, Rank};
use super::producers::WAIT;
use highwater_protocol::message::IsolationLevel;
use highwater_protocol::transaction::{Decision, Ending, TransactionState};
use highwater_protocol::{Offset, PartitionId, Time};
use highwater_sim::ledger::{Fate, RecordRun, TransactionFate};
use highwater_words::count;
use std::ops::Range;

/// The records of a partition that a marker has decided against, or never decides.
pub(super) struct Decided {
    /// Each with the time from which a reader of committed records leaves it out.
    hidden: Vec<(Range<Offset>, Time, TransactionFate)>,
    hanging: Vec<Offset>,
}

impl Decided {
    pub fn new((ledger, real): Ledgers, partition: PartitionId) -> Decided {
        let all = ledger.producers.iter().flat_map(|own| &own.runs);
        let here = all.filter(|it| it.partition == Some(partition) && it.presence.is_kept());
        let hidden = |it: &RecordRun| {
            let (fate, first) = (it.transaction?, it.place?.offset);
            let is_hidden = fate.is_aborted() || fate == TransactionFate::Hidden;
            Some((first..first + it.count as Offset, it.stable.filter(|_| is_hidden)?, fate))
        };
        let hanging = here.clone().filter(|it| it.transaction == Some(TransactionFate::Hanging));
        let hanging = hanging.filter_map(|it| Some(it.place?.offset)).collect();
        let aborted =
            real.runs.iter().filter(|it| (it.partition, it.fate) == (partition, Fate::Aborted));
        let aborted = aborted.filter_map(|it| {
            let offsets = it.offset?..it.offset? + it.count as Offset;
            Some((offsets, it.acknowledged.1, TransactionFate::Aborted))
        });
        Decided { hidden: here.filter_map(hidden).chain(aborted).collect(), hanging }
    }

    /// The offsets that are hidden by a time, among those that end after `from`: either the aborted
    /// ones, or those that were committed.
    pub fn hidden(&self, time: Time, from: Offset, aborted: bool) -> Vec<Range<Offset>> {
        let past = self.hidden.iter().filter(|it| it.1 <= time && it.0.end > from);
        past.filter(|it| it.2.is_aborted() == aborted).map(|it| it.0.clone()).collect()
    }
}

impl Drawer<'_> {
    /// The last stable offset, while it is below the high watermark.
    pub(super) fn unstable_from(&self) -> Option<Offset> {
        self.now.last_stable_offset.filter(|it| Some(*it) < self.now.high_watermark)
    }

    /// Where the transaction of a producer stands.
    pub(super) fn transaction_note(&self, producer: usize) -> Option<Note> {
        let (words, history, time) = (self.flow.words(), self.run.history(), self.now.time);
        let id = self.run.schedule().producers[producer].config.transactional_id?;
        let own = &history.transactions[usize::from(id)];
        let coordinator =
            own.partition.and_then(|id| history.partition(id)?.changes_until(time).last());
        match coordinator.and_then(|(.., change)| change.registration.leader) {
            None => {
                return Some(Note::new(Rank::Cause, "f-bad", self.names().words.no_coordinator));
            }
            Some(id) if !self.serves(id) => {
                return Some(Note::new(
                    Rank::Cause,
                    "f-bad",
                    words.coordinator_away(&id.to_string()),
                ));
            }
            Some(_) => {}
        }
        let state = own.states[..own.states.partition_point(|it| it.0 <= time)].last();
        if let Some((since, TransactionState::Prepare(decision))) = state
            && time.since(*since) >= WAIT
        {
            let text = if *decision == Decision::Commit {
                words.commit_lacks_marker
            } else {
                words.abort_lacks_marker
            };
            return Some(Note::new(Rank::Cause, "f-warn", text));
        }
        let spans = &history.producers[producer].transactions;
        let last = spans[..spans.partition_point(|it| it.began <= time)].last()?;
        Some(match last.ended.filter(|(ended, _)| *ended <= time).map(|it| it.1) {
            None => Note::new(Rank::Cause, "f-ink", words.transaction_open),
            Some(Ending::Committed) => {
                Note::new(Rank::Cause, "f-good", words.transaction_committed)
            }
            Some(Ending::Aborted) => Note::new(Rank::Cause, "f-muted", words.transaction_aborted),
            Some(Ending::Failed | Ending::Unknown) => {
                Note::new(Rank::Cause, "f-warn", words.transaction_failed)
            }
        })
    }

    /// Says that a reader of committed records stands at an open transaction.
    pub(super) fn stable_note(&self, reader: &Reader) -> Option<Note> {
        let (words, member) = (self.flow.words(), usize::from(self.member_at_work(reader)));
        let waits = self.run.schedule().consumers[member].config.isolation_level
            == IsolationLevel::ReadCommitted;
        let offset = self.unstable_from().filter(|it| {
            waits
                && reader.partition == self.flow.partition
                && self.now.positions[member].unwrap_or(0) >= *it
        })?;
        let is_long =
            reader.outages.iter().any(|(from, to)| (*from..=*to).contains(&self.now.time));
        Some(match is_long && self.flow.decided.hanging.contains(&offset) {
            true => Note::new(Rank::Cause, "f-bad", words.waits_for_ever(&count(offset))),
            false => Note::new(
                Rank::Cause,
                if is_long { "f-warn" } else { "f-muted" },
                words.waits_at(&count(offset)),
            ),
        })
    }
}
