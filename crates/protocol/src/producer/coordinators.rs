//! A transactional producer's requests to its coordinator, and to that of its member's group. One
//! is in flight at a time, and each is repeated until it has an answer.

use super::transactions::State;
use super::{Producer, Timer};
use crate::client::{BrokerIndex, LostRequest};
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::io::Outbox;
use crate::message::{GroupAnswer, GroupRequest, Message, TransactionCall, TransactionRequest};
use crate::program::MemberCall;
use crate::time::{Micros, Time};
use crate::transaction::Identity;
use crate::types::NodeId;
use crate::wait::{Wait, WaitKind};

/// The pause before a transaction's first partitions are added again, while the last one ends.
const FIRST_BACKOFF: Micros = Micros::from_millis(20);
/// With `retry.backoff.ms=0` on links without latency, time would stand still.
const MIN_BACKOFF: Micros = Micros::from_millis(1);

#[derive(Clone, Debug, Default)]
pub(super) struct Coordinators {
    /// The transaction's and the group's, by [`Call::is_for_group`].
    known: [Option<NodeId>; 2],
    in_flight: Option<(BrokerIndex, u32, Call)>,
    pub not_before: Time,
}

#[derive(Clone, PartialEq, Eq, Debug)]
enum Call {
    Transaction(TransactionCall),
    Group(GroupRequest),
}

impl Call {
    fn is_for_group(&self) -> usize {
        usize::from(matches!(self, Call::Group(_)))
    }

    fn search(self) -> Call {
        match self {
            Call::Transaction(_) => Call::Transaction(TransactionCall::FindCoordinator),
            Call::Group(request) => {
                Call::Group(GroupRequest { call: MemberCall::FindCoordinator, ..request })
            }
        }
    }
}

impl Coordinators {
    pub(crate) fn is_asking(&self) -> bool {
        self.in_flight.is_some()
    }
}

impl Producer {
    /// Notes the partitions that the coordinator has to hear of before they get records.
    fn note_new_partitions(&mut self) {
        let Some(own) = self.transactions.as_mut().filter(|own| own.state == State::Open) else {
            return;
        };
        for id in self.active.iter().map(|place| self.partitions[usize::from(*place)].id) {
            if !own.may_send_to(id) && !own.current.adding.contains(&id) {
                own.current.adding.push(id);
            }
        }
    }

    /// Whether batches neither go nor expire, while partitions or offsets are added (R11.12).
    pub(super) fn holds_batches(&mut self, now: Time) -> bool {
        let adding = self
            .transactions
            .as_mut()
            .filter(|own| !own.current.adding.is_empty() || own.current.offsets.is_some());
        let Some(own) = adding.filter(|_| self.config.sends_in_one_thread) else { return false };
        self.timers.stop(Timer::Ready as usize);
        if self.timers.get(Timer::Delivery as usize) <= now {
            own.current.is_overdue = true;
            self.timers.stop(Timer::Delivery as usize);
        }
        true
    }

    /// The sender's first turn after that wait sends the batches, and only then expires them.
    pub(super) fn send_overdue(&mut self, out: &mut Outbox) {
        if self.transactions.as_mut().is_some_and(|own| std::mem::take(&mut own.current.is_overdue))
        {
            self.own().current.was_sent_late = self.send_round(out);
            self.timers.set(Timer::Delivery as usize, out.now());
        }
    }

    fn next_call(&self) -> Option<Call> {
        let own = self.transactions.as_ref()?;
        let call = match own.state {
            State::Initializing => {
                TransactionCall::InitProducerId(self.config.transaction_timeout_ms)
            }
            State::Ending(decision) => TransactionCall::End(decision),
            State::Ready | State::Fatal(_) => return None,
            State::Open => {
                if !own.current.adding.is_empty() {
                    return Some(Call::Transaction(TransactionCall::AddPartitions(
                        own.current.adding.clone(),
                    )));
                }
                let (member, offsets) = own.current.offsets.as_ref()?;
                match member.group.partition.filter(|id| !own.may_send_to(*id)) {
                    Some(partition) => TransactionCall::AddOffsets(partition),
                    None => {
                        let call = MemberCall::commit(offsets, Some((own.key, own.producer?)));
                        return Some(Call::Group(GroupRequest { call, ..member.clone() }));
                    }
                }
            }
        };
        Some(Call::Transaction(call))
    }

    /// Sends the next request, or looks for the coordinator that it is for.
    pub(super) fn call_coordinator(&mut self, out: &mut Outbox) {
        let (now, coordinators) = (out.now(), &self.own().coordinators);
        if coordinators.is_asking() || now < coordinators.not_before {
            return;
        }
        self.note_new_partitions();
        let Some(call) = self.next_call() else { return };
        let (broker, call) = match self.own().coordinators.known[call.is_for_group()] {
            None => (self.network.any_ready_broker(out), call.search()),
            Some(coordinator) => {
                let broker = self.network.index_of(coordinator);
                if self.network.has_just_failed(broker, now) {
                    return self.search_again(&call, now);
                }
                (self.network.ready(broker, out).then_some(broker), call)
            }
        };
        let Some(broker) = broker else { return };
        let (key, producer) = (self.own().key, self.own().producer);
        let message = match call.clone() {
            Call::Transaction(call) => Box::new(TransactionRequest { key, producer, call }).into(),
            Call::Group(request) => Box::new(request).into(),
        };
        let correlation = self.network.send(broker, message, out);
        self.own().coordinators.in_flight = Some((broker, correlation, call));
    }

    fn back_off(&mut self, most: Micros, now: Time) {
        let backoff = self.config.retry_backoff_ms.min(most).max(MIN_BACKOFF);
        self.own().coordinators.not_before = now + backoff;
    }

    fn search_again(&mut self, call: &Call, now: Time) {
        self.own().coordinators.known[call.is_for_group()] = None;
        self.back_off(Micros::FOREVER, now);
    }

    pub(super) fn lose_call(&mut self, lost: LostRequest, now: Time) {
        let in_flight = &mut self.own().coordinators.in_flight;
        if let Some((.., call)) =
            in_flight.take_if(|it| (it.0, it.1) == (lost.broker, lost.correlation))
        {
            self.search_again(&call, now);
        }
    }

    pub(super) fn call_answered(&mut self, message: &Message, out: &mut Outbox) {
        use ErrorCode as E;
        let (.., call) = self.own().coordinators.in_flight.take().expect("it was asked for");
        if self.fatal_error().is_some() {
            return;
        }
        let (error, found, producer) = match message {
            Message::TransactionResponse(it) => (it.error, it.coordinator, it.producer),
            Message::GroupResponse(it) => match it.answer {
                GroupAnswer::FindCoordinator(found) => (it.error, found, None),
                _ => (it.client_error(), None, None),
            },
            other => unreachable!("{} does not answer a producer", other.name()),
        };
        let is_first = matches!(call, Call::Transaction(TransactionCall::AddPartitions(_)))
            && self.own().current.added.is_empty();
        match error {
            E::None if found.is_some() => {
                self.own().coordinators.known[call.is_for_group()] = found
            }
            E::None => self.call_succeeded(call, producer, out),
            E::NotCoordinator | E::CoordinatorNotAvailable => self.search_again(&call, out.now()),
            E::ConcurrentTransactions if is_first => self.back_off(FIRST_BACKOFF, out.now()),
            E::ConcurrentTransactions | E::CoordinatorLoadInProgress => {
                self.back_off(Micros::FOREVER, out.now())
            }
            // The member has been replaced (R11.8).
            E::UnknownMemberId
            | E::IllegalGeneration
            | E::StaleMemberEpoch
            | E::FencedInstanceId => {
                self.own().current.offsets = None;
                self.fail_transaction(error, out)
            }
            E::InvalidProducerIdMapping => self.id_lost(out),
            E::InvalidProducerEpoch => self.fail_for_good(E::ProducerFenced, out),
            _ => self.fail_for_good(error, out),
        }
    }

    fn call_succeeded(&mut self, call: Call, producer: Option<Identity>, out: &mut Outbox) {
        let current = &mut self.own().current;
        match (call, producer) {
            (Call::Group(_), _) => current.offsets = None,
            (Call::Transaction(TransactionCall::AddOffsets(partition)), _) => {
                current.added.push(partition)
            }
            (Call::Transaction(TransactionCall::InitProducerId(_)), Some(producer)) => {
                out.emit(Event::TransactionsInitialized { producer_epoch: producer.epoch });
                self.identify(producer);
                self.own().state = State::Ready;
            }
            (Call::Transaction(TransactionCall::End(_)), Some(producer)) => {
                self.identify(producer);
                self.transaction_ended(out);
            }
            _ => current.added.append(&mut current.adding),
        }
    }

    /// The coordinator that has to answer before the transaction goes on.
    pub(super) fn call_wait(&self) -> Option<Wait> {
        let (kind, partition) = match self.next_call()? {
            Call::Transaction(_) => {
                (WaitKind::TransactionCoordinator, self.transaction_key()?.partition)
            }
            Call::Group(request) => (WaitKind::GroupCoordinator, request.group.partition),
        };
        Some(Wait::new(kind, self.id()).about(partition))
    }

    /// The attempt to reach that coordinator.
    pub fn coordinator_wait(&self, now: Time) -> Option<Wait> {
        let Coordinators { known, in_flight, .. } = &self.transactions.as_ref()?.coordinators;
        Some(match (known[self.next_call()?.is_for_group()], in_flight) {
            (None, Some((asked, ..))) => {
                Wait { kind: WaitKind::Metadata, ..self.network.wait_for(Some(*asked), now) }
            }
            (known, _) => self.network.wait_for(known.and_then(|id| self.network.find(id)), now),
        })
    }
}
