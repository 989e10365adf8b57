//! Errors after which a producer is of no more use, and what libraries do then (R11.13, R11.14).

use super::Producer;
use super::pace::Pace;
use super::transactions::{Current, State};
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::io::Outbox;
use crate::transaction::Ending;

impl Producer {
    pub(super) fn fatal_error(&self) -> Option<ErrorCode> {
        match self.transactions.as_ref().map(|own| own.state) {
            Some(State::Fatal(error)) => Some(error),
            _ => self.has_stopped.then_some(ErrorCode::Fatal),
        }
    }

    /// A producer that never got its id has no successor, which would fare no better.
    pub(super) fn gets_successor(&self) -> bool {
        self.config.is_replaced
            && self.transactions.as_ref().is_some_and(|own| own.producer.is_some())
    }

    /// Ends a transactional producer. Without a successor, the application stops sending.
    pub(super) fn fail_for_good(&mut self, error: ErrorCode, out: &mut Outbox) {
        if self.fatal_error().is_some() {
            return;
        }
        if self.gets_successor() {
            out.emit(Event::ProducerReplaced { error });
        } else {
            out.emit(Event::TransactionFailed { error, is_fatal: true });
            self.set_pace(Pace::default());
        }
        self.leave_transactions(out);
        let own = self.own();
        (own.state, own.current, own.last_ending) =
            (State::Fatal(error), Current::default(), Some(Ending::Failed));
        own.ends.clear();
        self.drop_waiting(error, out);
    }

    /// Ends an idempotent producer whose leader lacks acknowledged records.
    pub(super) fn stop_at_gap(&mut self, error: ErrorCode, out: &mut Outbox) {
        if !std::mem::replace(&mut self.has_stopped, true) {
            out.emit(Event::TransactionFailed { error, is_fatal: true });
            self.drop_waiting(ErrorCode::Fatal, out);
        }
    }

    fn drop_waiting(&mut self, error: ErrorCode, out: &mut Outbox) {
        self.drop_unsent(error, true, out);
        self.drop_blocked(0..u64::MAX, error, out);
    }

    /// The coordinator doesn't know the producer's id.
    pub(super) fn id_lost(&mut self, out: &mut Outbox) {
        let error = ErrorCode::InvalidProducerIdMapping;
        if !self.config.survives_lost_id {
            return self.fail_for_good(error, out);
        }
        self.fail_transaction(error, out);
        let own = self.own();
        (own.state, own.current.has_lost_id, own.current.offsets) = (State::Open, true, None);
        own.current.adding.clear();
    }

    /// Whether no record and no call waits for a response.
    pub(super) fn is_quiet(&self) -> bool {
        self.unanswered().next().is_none()
            && self.transactions.as_ref().is_none_or(|own| !own.coordinators.is_asking())
    }

    /// Starts over as a new producer, if the library does that. Returns whether it has.
    pub(crate) fn replace_if_failed(&mut self, out: &mut Outbox) -> bool {
        let is_due = self.gets_successor() && self.fatal_error().is_some() && self.is_quiet();
        if is_due {
            // Records that were sent since the error belong to no later transaction.
            out.emit(Event::TransactionEnded { end: self.next_value, ending: Ending::Failed });
            let key = self.own().key;
            self.start_transactions(key);
        }
        is_due
    }
}
