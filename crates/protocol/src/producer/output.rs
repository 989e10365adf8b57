//! A producer that writes what a member of a group has processed, in the member's process (R11.8).

use super::Producer;
use super::transactions::State;
use crate::group::CommittedOffset;
use crate::io::Outbox;
use crate::message::GroupRequest;
use crate::transaction::{Decision, Ending};

impl Producer {
    /// Sends a record for each one of the input partition at this index. Without keys, the records
    /// of one partition stay together.
    pub(crate) fn forward(&mut self, input: usize, count: u32, out: &mut Outbox) {
        match self.config.keys {
            0 => self.send(input % self.partitions.len(), count, out),
            _ => self.send_by_key(count, out),
        }
    }

    pub(crate) fn is_transactional(&self) -> bool {
        self.transactions.is_some()
    }

    /// Commits the transaction, with the offsets of a member or without.
    pub(crate) fn commit_output(
        &mut self,
        offsets: Option<(GroupRequest, Vec<CommittedOffset>)>,
        out: &mut Outbox,
    ) {
        self.own().current.offsets = offsets;
        self.end_transaction(Decision::Commit);
        self.run(out);
    }

    /// Whether it has its id, every record has a response, and the last transaction is over.
    pub(crate) fn is_idle(&self) -> bool {
        match self.transactions.as_ref().map(|own| own.state) {
            Some(state) => matches!(state, State::Ready | State::Fatal(_)),
            None => self.unanswered().next().is_none(),
        }
    }

    pub(crate) fn has_aborted(&self) -> bool {
        self.transactions
            .as_ref()
            .and_then(|own| own.last_ending)
            .is_some_and(|it| it != Ending::Committed)
    }

    /// Whether the member goes back to the records of an aborted transaction.
    pub(crate) fn rewinds(&self) -> bool {
        self.config.rewind
    }

    pub(crate) fn has_given_up(&self) -> bool {
        self.transactions.as_ref().is_some_and(|own| matches!(own.state, State::Fatal(_)))
    }
}
