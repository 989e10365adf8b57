//! The application's transactional calls, which throw after `max.block.ms` while their requests go
//! on (classes `TransactionalRequestResult`, `PendingStateTransition`; R11.11).
//!
//! An application repeats such a call, or aborts if the call was for offsets. Where the script
//! commits and aborts, only the script repeats them.

use super::Producer;
use super::transactions::{State, Transactions};
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::io::Outbox;
use crate::time::{Micros, Time};
use crate::transaction::{BlockingCall, Decision};

/// With a tiny `max.block.ms`, a call would be repeated without end.
const REPEAT_MIN: Micros = Micros::from_secs(1);

#[derive(Clone, Debug, Default)]
pub(super) struct Calls {
    /// The call in which the application waits, and its deadline.
    pub blocking: Option<(BlockingCall, Time)>,
    /// The script's call that has timed out. Every other call throws until it is repeated.
    pub to_repeat: Option<Decision>,
    /// The value after the last record that was refused for that reason.
    pub refused_until: u64,
}

impl Transactions {
    fn blocking_call(&self) -> Option<BlockingCall> {
        match self.state {
            _ if self.calls.to_repeat.is_some() => None,
            State::Initializing if self.producer.is_none() => Some(BlockingCall::Init),
            // The new epoch is the last part of an abort.
            State::Initializing => Some(BlockingCall::Abort),
            _ if self.ends.is_empty() => None,
            _ if self.is_aborting() => Some(BlockingCall::Abort),
            _ if self.current.offsets.is_some() => Some(BlockingCall::SendOffsets),
            _ => Some(BlockingCall::Commit),
        }
    }
}

impl Calls {
    /// Takes the script's next commit or abort after a timeout.
    pub(crate) fn repeat(&mut self, decision: Decision, out: &mut Outbox) {
        if self.to_repeat.take_if(|wanted| *wanted == decision).is_none() {
            let (call, error) = (BlockingCall::of(decision), ErrorCode::IllegalState);
            out.emit(Event::TransactionCallFailed { call, error });
        }
    }
}

impl Producer {
    /// Starts the clock of a new call. Returns the deadline of the call that blocks.
    pub(super) fn watch_call(&mut self, now: Time) -> Option<Time> {
        let deadline =
            self.config.calls_time_out.then_some(now + self.config.max_block_ms.max(Micros(1)))?;
        let own = self.own();
        let call = own.blocking_call();
        if own.calls.blocking.map(|(call, _)| call) != call {
            own.calls.blocking = call.map(|call| (call, deadline));
        }
        own.calls.blocking.map(|(_, deadline)| deadline)
    }

    pub(super) fn expire_call(&mut self, out: &mut Outbox) {
        let (config, Some(own)) = (&self.config, &mut self.transactions) else { return };
        let Some((call, _)) = own.calls.blocking.take_if(|it| it.1 <= out.now()) else { return };
        if own.blocking_call() != Some(call) {
            return;
        }
        let error = ErrorCode::RequestTimedOut;
        out.emit(Event::TransactionCallFailed { call, error });
        let is_scripted = config.transaction_interval.is_none()
            && config.input.is_none()
            && own.state != State::Initializing;
        match own.ends.front() {
            _ if call == BlockingCall::SendOffsets => {
                own.current.keeps_offsets = true;
                self.fail_transaction(error, out);
            }
            Some(&(end, decision)) if is_scripted && call == BlockingCall::of(decision) => {
                own.calls.to_repeat = Some(decision);
                self.refuse_queued_calls(end, out);
            }
            _ => own.calls.blocking = Some((call, out.now() + config.max_block_ms.max(REPEAT_MIN))),
        }
    }

    /// The application comes to the script's lines that had waited behind the call. Their records
    /// begin at value `first`.
    fn refuse_queued_calls(&mut self, first: u64, out: &mut Outbox) {
        let (next_value, own) = (self.next_value, self.own());
        while own.calls.to_repeat.is_some() {
            let Some((end, decision)) = own.ends.remove(1) else {
                (own.calls.refused_until, own.is_begun) = (next_value, false);
                break;
            };
            own.calls.refused_until = end;
            own.calls.repeat(decision, out);
        }
        let values = first..own.calls.refused_until;
        self.drop_blocked(values, ErrorCode::IllegalState, out);
    }

    /// Whether the application has asked for a commit that waits for a coordinator.
    pub fn is_committing(&self) -> bool {
        self.transactions.as_ref().is_some_and(|own| {
            own.state == State::Ending(Decision::Commit) || own.current.offsets.is_some()
        })
    }
}
