//! A transactional producer's transactions, one after the other (class `TransactionManager`; R11.2
//! to R11.5). `coordinators.rs` has their requests.
//!
//! The application is one thread: while it waits for a commit, its next records wait too. After an
//! error it aborts and goes on, and after a fatal one it gives up.

use super::calls::Calls;
use super::coordinators::Coordinators;
use super::{Producer, Timer};
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::group::CommittedOffset;
use crate::io::Outbox;
use crate::message::{Connection, GroupRequest};
use crate::time::Time;
use crate::transaction::{Decision, Ending, Identity, TransactionKey};
use crate::types::PartitionId;
use std::collections::VecDeque;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum State {
    /// It asks for its id, or for a new epoch.
    Initializing,
    Ready,
    Open,
    /// All records have their responses, and the decision goes to the coordinator.
    Ending(Decision),
    Fatal(ErrorCode),
}

#[derive(Clone, Debug)]
pub(super) struct Transactions {
    pub key: TransactionKey,
    pub producer: Option<Identity>,
    pub state: State,
    pub current: Current,
    pub coordinators: Coordinators,
    pub calls: Calls,
    /// The first value of the transaction that is open, or of the next one.
    first: u64,
    /// The application's calls that end transactions, each with the value after its last record.
    pub ends: VecDeque<(u64, Decision)>,
    /// Whether the application has called `beginTransaction` since the last of those calls.
    pub is_begun: bool,
    /// Whether the next commit of a member's output is to be an abort.
    aborts_next: bool,
    pub last_ending: Option<Ending>,
}

/// What is known of the open transaction.
#[derive(Clone, Debug, Default)]
pub(super) struct Current {
    /// Why it can't be committed.
    pub error: Option<ErrorCode>,
    /// When the application commits it by itself.
    due: Option<Time>,
    /// With version 1, the partitions that the coordinator knows of, and those being added.
    pub added: Vec<PartitionId>,
    pub adding: Vec<PartitionId>,
    /// The member's offsets, until the group's coordinator has them.
    pub offsets: Option<(GroupRequest, Vec<CommittedOffset>)>,
    /// Whether a batch has failed, so that sequences have to start again.
    has_gap: bool,
    /// Whether the request for the offsets has outlasted its call. An abort waits behind it.
    pub keeps_offsets: bool,
    /// Whether the coordinator has forgotten the producer, so that there is nothing to abort.
    pub has_lost_id: bool,
    /// Whether batches are past their deadline, while the sender holds them (R11.12).
    pub is_overdue: bool,
    /// Whether such batches were sent all the same.
    pub was_sent_late: bool,
}

impl Transactions {
    /// The value after the last one that may go into a batch now.
    pub(crate) fn limit(&self) -> u64 {
        match self.state {
            State::Open => self.ends.front().map_or(u64::MAX, |(end, _)| *end),
            _ => 0,
        }
    }

    /// Whether the application waits for its records, which then don't linger.
    pub(crate) fn is_flushing(&self) -> bool {
        !self.ends.is_empty()
    }

    /// Whether the application's last commit or abort came just before this value.
    pub(crate) fn ends_before(&self, value: u64) -> bool {
        self.ends.back().is_some_and(|(end, _)| *end == value)
    }

    pub(crate) fn is_aborting(&self) -> bool {
        self.current.error.is_some() || self.ends.front().is_some_and(|it| it.1 == Decision::Abort)
    }

    pub(crate) fn may_send_to(&self, partition: PartitionId) -> bool {
        self.key.bumps_epoch || self.current.added.contains(&partition)
    }

    pub(crate) fn has_error(&self) -> bool {
        self.current.error.is_some() || matches!(self.state, State::Fatal(_))
    }
}

impl Producer {
    /// Makes a new producer a transactional one.
    #[must_use]
    pub fn with_transactions(mut self, key: TransactionKey) -> Producer {
        self.network.thread = Connection::WRITER;
        self.start_transactions(key);
        self
    }

    pub(super) fn start_transactions(&mut self, key: TransactionKey) {
        self.transactions = Some(Box::new(Transactions {
            key,
            producer: None,
            state: State::Initializing,
            current: Current::default(),
            coordinators: Coordinators::default(),
            calls: Calls::default(),
            first: self.next_value,
            ends: VecDeque::new(),
            is_begun: false,
            aborts_next: false,
            last_ending: None,
        }));
    }

    pub(super) fn own(&mut self) -> &mut Transactions {
        self.transactions.as_mut().expect("it is transactional")
    }

    /// The error that `send` throws for the records up to the newest, from value `first` on.
    pub(super) fn send_error(&mut self, first: u64) -> Option<ErrorCode> {
        let Some(own) = &mut self.transactions else { return self.fatal_error() };
        let error = match own.state {
            State::Fatal(error) => error,
            _ if own.calls.to_repeat.is_some() => {
                own.calls.refused_until = self.next_value;
                ErrorCode::IllegalState
            }
            _ if self.config.waits_for_begin && !own.is_begun => ErrorCode::NoTransaction,
            _ => own.current.error.filter(|_| own.ends.is_empty())?,
        };
        if own.first == first && own.state != State::Open {
            own.first = self.next_value;
        }
        Some(error)
    }

    /// The application commits or aborts the records that it has sent.
    pub(super) fn end_transaction(&mut self, decision: Decision) {
        let (end, own) = (self.next_value, self.own());
        let decision =
            if std::mem::take(&mut own.aborts_next) { Decision::Abort } else { decision };
        own.is_begun = false;
        if !matches!(own.state, State::Fatal(_)) {
            own.ends.push_back((end, decision));
        }
    }

    /// Takes the script's word. A member ends its own transactions, so it aborts the next one.
    pub(super) fn ask_to_end(&mut self, decision: Decision, out: &mut Outbox) {
        let has_timed_out = self.own().calls.to_repeat.is_some();
        match self.config.input {
            Some(_) => self.own().aborts_next = decision == Decision::Abort,
            None if has_timed_out => {
                self.own().is_begun = false;
                self.own().calls.repeat(decision, out);
            }
            None => self.end_transaction(decision),
        }
    }

    /// Does what is due for transactions.
    pub(super) fn transact(&mut self, out: &mut Outbox) {
        if self.config.input.is_none() {
            self.replace_if_failed(out);
        }
        while self.advance_transaction(out) {}
        self.call_coordinator(out);
        let deadline = self.watch_call(out.now());
        let own = self.own();
        let times =
            own.current.due.into_iter().chain([own.coordinators.not_before]).chain(deadline);
        let next = times.filter(|time| *time > out.now()).min().unwrap_or(Time::NEVER);
        self.timers.set(Timer::Transaction as usize, next);
    }

    /// Returns whether it has come to another state that needs no request.
    fn advance_transaction(&mut self, out: &mut Outbox) -> bool {
        let (now, next_value, interval) =
            (out.now(), self.next_value, self.config.transaction_interval);
        let own = self.own();
        if own.state == State::Ready && (own.first < next_value || !own.ends.is_empty()) {
            (own.state, own.current.due) = (State::Open, interval.map(|it| now + it));
            out.emit(Event::TransactionBegan { first: own.first });
            self.unblock(out);
            return true;
        }
        if own.state != State::Open {
            return false;
        }
        if own.ends.is_empty() && own.current.due.is_some_and(|due| due <= now || own.has_error()) {
            own.ends.push_back((next_value, Decision::Commit));
        }
        let (is_aborting, error) = (own.is_aborting(), own.current.error);
        if is_aborting {
            own.current.offsets.take_if(|_| !own.current.keeps_offsets);
            // A member flushes its output before it aborts by choice.
            let drops = error.is_some() || self.config.input.is_none();
            while drops
                && self.drop_unsent(error.unwrap_or(ErrorCode::TransactionAborted), false, out)
            {
                self.unblock(out);
            }
        }
        let own = self.transactions.as_ref().expect("it is transactional");
        let Some(&(end, _)) = own.ends.front() else { return false };
        let is_busy = !own.current.adding.is_empty()
            || own.current.offsets.is_some()
            || own.coordinators.is_asking()
            || own.current.was_sent_late && self.has_unanswered_batch();
        if is_busy || self.unanswered().any(|(_, first, _)| first < end) {
            return false;
        }
        let is_started = !own.current.has_lost_id
            && if own.key.bumps_epoch { own.first < end } else { !own.current.added.is_empty() };
        self.own().state =
            State::Ending(if is_aborting { Decision::Abort } else { Decision::Commit });
        if !is_started {
            self.transaction_ended(out);
        }
        !is_started
    }

    /// The coordinator has written the decision, or has never heard of the transaction.
    pub(super) fn transaction_ended(&mut self, out: &mut Outbox) {
        let own = self.own();
        let (end, wanted) = own.ends.pop_front().expect("the application has ended it");
        let ending = match (own.state, wanted) {
            (State::Ending(Decision::Commit), _) => Ending::Committed,
            _ if own.current.error.is_some() => Ending::Failed,
            _ => Ending::Aborted,
        };
        out.emit(Event::TransactionEnded { end, ending });
        // With version 2, the end itself has brought a new epoch (KIP-360, R11.2).
        let ended = std::mem::take(&mut own.current);
        let needs_epoch = ended.has_lost_id || ended.has_gap && !own.key.bumps_epoch;
        own.calls.blocking.take_if(|_| !needs_epoch);
        own.state = if needs_epoch { State::Initializing } else { State::Ready };
        (own.first, own.last_ending) = (end.max(own.calls.refused_until), Some(ending));
    }

    /// Takes a new id or epoch, in which sequences start at 0.
    pub(super) fn identify(&mut self, producer: Identity) {
        if self.own().producer.replace(producer) != Some(producer) {
            self.producer_epoch = producer.epoch;
            self.partitions.iter_mut().for_each(|partition| partition.producer_epoch = -1);
        }
    }

    /// A record with this value has failed, and its transaction with it.
    pub(super) fn record_failed(&mut self, value: u64, error: ErrorCode, out: &mut Outbox) {
        let own = self.own();
        if value < own.limit() {
            own.current.has_gap = true;
            match error {
                ErrorCode::InvalidProducerIdMapping => self.id_lost(out),
                _ => self.fail_transaction(error, out),
            }
        }
    }

    pub(super) fn fail_transaction(&mut self, error: ErrorCode, out: &mut Outbox) {
        let own = self.own();
        if !own.is_aborting() {
            own.current.error = Some(error);
            out.emit(Event::TransactionFailed { error, is_fatal: false });
        }
    }

    /// Reports what the application knows of the transactions that it can no longer end.
    pub(super) fn leave_transactions(&self, out: &mut Outbox) {
        let Some(own) = &self.transactions else { return };
        let asked = own.ends.front().filter(|_| own.state == State::Ending(Decision::Commit));
        if let Some(&(end, _)) = asked {
            out.emit(Event::TransactionEnded { end, ending: Ending::Unknown });
        }
        if !matches!(own.state, State::Fatal(_))
            && asked.map_or(own.first, |it| it.0) < self.next_value
        {
            out.emit(Event::TransactionEnded { end: self.next_value, ending: Ending::Failed });
        }
    }
}
