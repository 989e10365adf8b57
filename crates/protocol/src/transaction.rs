//! A transactional id as its coordinator knows it (classes `TransactionCoordinator`,
//! `TransactionMetadata`; R11.1 to R11.3).
//!
//! `broker/transactions.rs` writes each new state, and `broker/markers.rs` sends the markers. The
//! producer's side is in `producer/transactions.rs`.

use crate::error_code::ErrorCode;
use crate::internal::Content;
use crate::io::Outbox;
use crate::log::Records;
use crate::time::{Micros, Time};
use crate::types::{PartitionId, ProducerId};

/// A `transactional.id`, by the order in which they are first named.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct TransactionalId(pub u16);

/// What a request says about its transactional id.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct TransactionKey {
    pub id: TransactionalId,
    /// Its partition of `__transaction_state`; `None` if that topic can't be created.
    pub partition: Option<PartitionId>,
    /// Whether cluster and client use version 2 (R11.9).
    pub bumps_epoch: bool,
}

/// A producer's id with its epoch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Identity {
    pub id: ProducerId,
    pub epoch: i16,
}

impl Identity {
    /// The last epoch is kept for a marker, so a new id follows the one before it.
    fn next(self, out: &mut Outbox) -> Identity {
        match self.epoch + 1 {
            i16::MAX => Identity { id: out.new_producer_id(), epoch: 0 },
            epoch => Identity { epoch, ..self },
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Decision {
    Commit,
    Abort,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TransactionState {
    Empty,
    Ongoing,
    /// It is decided, and some partitions may lack their marker.
    Prepare(Decision),
    Complete(Decision),
}

impl TransactionState {
    /// Kafka's number of the state.
    pub(crate) fn code(self) -> u32 {
        match self {
            Self::Empty => 0,
            Self::Ongoing => 1,
            Self::Prepare(decision) => 2 + decision as u32,
            Self::Complete(decision) => 4 + decision as u32,
        }
    }

    /// Kafka's name of the state.
    pub fn name(self) -> &'static str {
        let names = [
            "Empty",
            "Ongoing",
            "PrepareCommit",
            "PrepareAbort",
            "CompleteCommit",
            "CompleteAbort",
        ];
        names[self.code() as usize]
    }
}

/// How a transaction has ended, as far as the application knows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Ending {
    Committed,
    /// The application chose to abort it.
    Aborted,
    /// An error or a crash ended it before the application asked for a commit.
    Failed,
    /// The application asked for a commit, and got no success.
    Unknown,
}

/// A call in which the application waits for a coordinator.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum BlockingCall {
    Init,
    SendOffsets,
    Commit,
    Abort,
}

impl BlockingCall {
    pub(crate) fn of(decision: Decision) -> BlockingCall {
        if decision == Decision::Commit { BlockingCall::Commit } else { BlockingCall::Abort }
    }

    /// The method of Java's producer.
    pub fn name(self) -> &'static str {
        match self {
            Self::Init => "initTransactions()",
            Self::SendOffsets => "sendOffsetsToTransaction()",
            Self::Commit => "commitTransaction()",
            Self::Abort => "abortTransaction()",
        }
    }
}

/// One record of `__transaction_state`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Transaction {
    pub id: TransactionalId,
    pub state: TransactionState,
    pub producer: Identity,
    /// The identity before, if its owner may still be waiting for the new one.
    last: Option<Identity>,
    /// What the markers of a decided transaction carry.
    pub marker: Identity,
    pub partitions: Vec<PartitionId>,
    pub timeout: Micros,
    pub(crate) started: Time,
}

/// The state to write, or else what to answer at once.
pub(crate) type Transition = Result<Transaction, ErrorCode>;

impl Transaction {
    pub(crate) fn new(id: TransactionalId, timeout: Micros, out: &mut Outbox) -> Transaction {
        let producer = Identity { id: out.new_producer_id(), epoch: 0 };
        let (state, partitions, started) = (TransactionState::Empty, Vec::new(), out.now());
        Transaction {
            id,
            state,
            producer,
            last: None,
            marker: producer,
            partitions,
            timeout,
            started,
        }
    }

    /// Whether its coordinator is still going to send a marker of this producer to a partition.
    pub fn will_mark(&self, id: ProducerId, partition: PartitionId) -> bool {
        self.partitions.contains(&partition) && [self.producer.id, self.marker.id].contains(&id)
    }

    /// When its latest transaction began; `None` if there was none since InitProducerId.
    pub fn start(&self) -> Option<Time> {
        (self.state != TransactionState::Empty).then_some(self.started)
    }

    pub(crate) fn is_overdue(&self, now: Time) -> bool {
        self.state == TransactionState::Ongoing && self.started + self.timeout < now
    }

    /// InitProducerId, from a new producer or from one that wants a new epoch, while no transaction
    /// is open (R11.2).
    pub(crate) fn init(
        &self,
        own: Option<Identity>,
        timeout: Micros,
        out: &mut Outbox,
    ) -> Transition {
        let producer = match own {
            _ if matches!(self.state, TransactionState::Prepare(_)) => {
                return Err(ErrorCode::ConcurrentTransactions);
            }
            Some(_) if own == self.last => self.producer,
            Some(own) if own != self.producer => return Err(ErrorCode::ProducerFenced),
            _ => self.producer.next(out),
        };
        let (state, partitions) = (TransactionState::Empty, Vec::new());
        Ok(Transaction { state, producer, last: own, partitions, timeout, ..*self })
    }

    /// The coordinator's own abort, which takes the epoch from the producer (R11.2, R11.3).
    pub(crate) fn fence(&self, bumps_epochs: bool, out: &mut Outbox) -> Transaction {
        let next = self.decide(Decision::Abort, true, out);
        Transaction { last: next.last.filter(|_| bumps_epochs), ..next }
    }

    fn decide(&self, decision: Decision, bumps_epoch: bool, out: &mut Outbox) -> Transaction {
        let mut next = Transaction { state: TransactionState::Prepare(decision), ..self.clone() };
        (next.marker, next.last) = (self.producer, bumps_epoch.then_some(self.producer));
        if bumps_epoch {
            next.marker.epoch += 1;
            next.producer = self.producer.next(out);
        }
        next
    }

    /// Every partition has its marker.
    pub(crate) fn complete(&self, decision: Decision) -> Transaction {
        Transaction { state: TransactionState::Complete(decision), partitions: Vec::new(), ..*self }
    }

    fn check(&self, own: Option<Identity>) -> Result<(), ErrorCode> {
        match own {
            Some(own) if own == self.producer => Ok(()),
            Some(own) if own.id == self.producer.id => Err(ErrorCode::ProducerFenced),
            _ => Err(ErrorCode::InvalidProducerIdMapping),
        }
    }

    /// AddPartitionsToTxn: the first one opens the transaction (R11.4).
    pub(crate) fn add(
        &self,
        own: Option<Identity>,
        partitions: &[PartitionId],
        now: Time,
    ) -> Transition {
        self.check(own)?;
        let mut next = Transaction { state: TransactionState::Ongoing, ..self.clone() };
        match self.state {
            TransactionState::Prepare(_) => return Err(ErrorCode::ConcurrentTransactions),
            TransactionState::Ongoing => {}
            TransactionState::Empty | TransactionState::Complete(_) => next.started = now,
        }
        next.partitions.extend(partitions.iter().filter(|id| !self.partitions.contains(id)));
        if next == *self { Err(ErrorCode::None) } else { Ok(next) }
    }

    /// The answer to a leader that only asks.
    pub(crate) fn verify(&self, own: Option<Identity>, partitions: &[PartitionId]) -> ErrorCode {
        match self.add(own, partitions, self.started) {
            Ok(_) => ErrorCode::InvalidTxnState,
            Err(error) => error,
        }
    }

    /// EndTxn (R11.5). With version 2, a request with the epoch before is a retry (R11.9).
    pub(crate) fn end(
        &self,
        own: Option<Identity>,
        (decision, bumps_epoch): (Decision, bool),
        out: &mut Outbox,
    ) -> Transition {
        use TransactionState::{Complete, Empty, Ongoing, Prepare};
        let is_decided = matches!(self.state, Prepare(_) | Complete(_));
        let is_retry = is_decided && (!bumps_epoch || own == self.last);
        if !(is_retry && bumps_epoch) {
            self.check(own)?;
        }
        match self.state {
            Prepare(made) if is_retry && made == decision => Err(ErrorCode::ConcurrentTransactions),
            Complete(made) if is_retry && made == decision => Err(ErrorCode::None),
            Prepare(_) if !is_retry => Err(ErrorCode::ProducerFenced),
            Ongoing => Ok(self.decide(decision, bumps_epoch, out)),
            // The producer can't know whether a leader has opened the transaction.
            Empty | Complete(_) if bumps_epoch && !is_retry && decision == Decision::Abort => {
                Ok(self.decide(decision, true, out))
            }
            _ => Err(ErrorCode::InvalidTxnState),
        }
    }
}

/// The last state of each id in a log of `__transaction_state`.
pub fn stored(log: &Records) -> Vec<Transaction> {
    let mut all: Vec<Transaction> = Vec::new();
    for (_, content) in log.contents.iter() {
        if let Content::Transaction(own) = &**content
            && all.iter().all(|newer| newer.id != own.id)
        {
            all.push(own.clone());
        }
    }
    all
}
