//! Before a leader opens a transaction in a partition, it asks the transaction's coordinator
//! (class `AddPartitionsToTxnManager`; KIP-890, R11.4).

use super::Broker;
use super::peers::Peers;
use crate::error_code::ErrorCode;
use crate::event::FactId;
use crate::io::Outbox;
use crate::message::{
    Connection, Envelope, Message, RequestId, TransactionCall, TransactionRequest,
};
use crate::program::MemberCall;
use crate::time::{Micros, Time};
use crate::transaction::{Identity, TransactionKey};
use crate::types::{NodeId, PartitionId, ProducerId};
use crate::wait::Wait;

/// `add.partitions.to.txn.retry.backoff.ms`: the pause while the last transaction is still ending.
const BACKOFF: Micros = Micros::from_millis(20);
/// `add.partitions.to.txn.retry.backoff.max.ms`: after this long the producer has to try again.
const PATIENCE: Micros = Micros::from_millis(100);

#[derive(Clone, Debug)]
pub(super) struct Verifier {
    peers: Peers<RequestId>,
    parked: Vec<Parked>,
    /// The lowest sequence that was seen of producers that a log doesn't know yet.
    lowest: Vec<((PartitionId, ProducerId), (i16, i32))>,
}

/// A request that waits for the coordinator's word.
#[derive(Clone, Debug)]
struct Parked {
    envelope: Envelope,
    cause: FactId,
    key: TransactionKey,
    producer: Identity,
    /// Each partition to ask about, with the error that it gets even if the coordinator agrees.
    partitions: Vec<(PartitionId, ErrorCode)>,
    since: Time,
    /// [`Time::NEVER`] while the question is on its way.
    not_before: Time,
}

impl Verifier {
    pub(crate) fn new(peers: Peers<RequestId>) -> Verifier {
        Verifier { peers, parked: Vec::new(), lowest: Vec::new() }
    }

    pub(crate) fn is_busy(&self) -> bool {
        !self.parked.is_empty()
    }

    pub(crate) fn times(&self) -> impl Iterator<Item = Time> {
        self.parked.iter().map(|it| it.not_before).chain(self.peers.times())
    }

    pub(crate) fn waiting(&self) -> impl Iterator<Item = &Envelope> {
        self.parked.iter().map(|it| &it.envelope)
    }

    /// A marker overtakes the writes that wait: what the coordinator says of them is out of date.
    pub(crate) fn note_marker(&mut self, partition: PartitionId, producer: ProducerId) {
        let parked =
            self.parked.iter_mut().filter(|it| it.producer.id == producer && !it.key.bumps_epoch);
        for own in parked.flat_map(|it| &mut it.partitions).filter(|it| it.0 == partition) {
            own.1 = ErrorCode::InvalidTxnState;
        }
    }

    /// Whether no earlier batch was seen of a producer that the log doesn't know.
    fn is_first(&mut self, partition: PartitionId, producer: Identity, sequence: i32) -> bool {
        let (key, seen) = ((partition, producer.id), (producer.epoch, sequence));
        let is_later = |it: &(_, (i16, i32))| it.0 == key && it.1.0 == seen.0 && it.1.1 < seen.1;
        if self.lowest.iter().any(is_later) {
            return false;
        }
        self.lowest.retain(|it| it.0 != key);
        self.lowest.push((key, seen));
        true
    }
}

/// The transaction of a request, and each partition that it writes to with the first sequence.
fn writes(
    message: &Message,
) -> Option<(TransactionKey, Identity, impl Iterator<Item = (PartitionId, i32)>)> {
    let (key, producer, batches, offsets) = match message {
        Message::ProduceRequest(request) => {
            let batch = request.partitions.first()?.batch;
            let producer = Identity { id: batch.producer_id, epoch: batch.producer_epoch };
            (request.transaction?, producer, &request.partitions[..], None)
        }
        Message::GroupRequest(request) => match request.call {
            MemberCall::Commit(_, Some((key, producer))) => {
                (key, producer, &[][..], request.group.partition)
            }
            _ => return None,
        },
        _ => return None,
    };
    let batches = batches
        .iter()
        .filter(|it| !it.batch.continues_batch)
        .map(|it| (it.partition, it.batch.base_sequence));
    Some((key, producer, batches.chain(offsets.map(|id| (id, 0)))))
}

impl Broker {
    /// Parks a request that would open a transaction here. Returns whether it has.
    pub(super) fn waits_for_verification(&mut self, envelope: &Envelope, out: &Outbox) -> bool {
        let Some((key, producer, writes)) = writes(&envelope.message) else { return false };
        if !key.bumps_epoch && !self.known.config.transaction_partition_verification_enable {
            return false;
        }
        let mut partitions = Vec::new();
        for (id, sequence) in writes {
            let led = self.partition(id).filter(|it| it.is_leader()).map(|it| it.log.producers());
            let Some(known) = led.filter(|it| !it.can_judge(producer)) else { continue };
            let is_in_order = known.knows(producer.id)
                || match key.bumps_epoch {
                    true => sequence == 0,
                    false => self.transactions().verifier.is_first(id, producer, sequence),
                };
            partitions.push((
                id,
                if is_in_order { ErrorCode::None } else { ErrorCode::OutOfOrderSequenceNumber },
            ));
        }
        if partitions.is_empty() {
            return false;
        }
        let (envelope, cause, since) = (envelope.clone(), out.cause(), out.now());
        let parked =
            Parked { envelope, cause, key, producer, partitions, since, not_before: since };
        self.transactions().verifier.parked.push(parked);
        true
    }

    /// Asks the coordinators that are free.
    pub(super) fn poll_verifications(&mut self, out: &mut Outbox) {
        while let Some(request) = self.transactions().verifier.peers.overdue(out) {
            self.verified(request, ErrorCode::NetworkException, out);
        }
        let (now, timeout) = (out.now(), self.known.config.request_timeout_ms);
        let parked = self.transactions().verifier.parked.iter().filter(|it| it.not_before <= now);
        let due: Vec<_> = parked.map(|it| (it.envelope.id(), it.key)).collect();
        for (id, key) in due {
            let Some(coordinator) = self.live_leader(key.partition) else {
                self.verified(id, ErrorCode::CoordinatorNotAvailable, out);
                continue;
            };
            let Verifier { peers, parked, .. } = &mut self.transactions().verifier;
            let own = parked.iter_mut().find(|it| it.envelope.id() == id);
            let Some(own) = own.filter(|_| peers.is_ready(coordinator, now)) else { continue };
            own.not_before = Time::NEVER;
            let partitions = own.partitions.iter().map(|it| it.0).collect();
            let call = match key.bumps_epoch {
                true => TransactionCall::AddPartitions(partitions),
                false => TransactionCall::Verify(partitions),
            };
            let request = TransactionRequest { key, producer: Some(own.producer), call };
            out.resume(own.cause);
            peers.send((coordinator, timeout), Box::new(request).into(), id, out);
        }
    }

    pub(super) fn verification_answered(&mut self, envelope: &Envelope, out: &mut Outbox) {
        let Message::TransactionResponse(response) = &envelope.message else { return };
        if let Some(request) = self.transactions().verifier.peers.answered(envelope) {
            self.verified(request, response.error, out);
        }
    }

    pub(super) fn verification_disconnected(&mut self, connection: Connection, out: &mut Outbox) {
        if let Some(request) = self.transactions().verifier.peers.lost(connection, out.now()) {
            self.verified(request, ErrorCode::NetworkException, out);
        }
    }

    /// Serves a parked request with the coordinator's answer.
    fn verified(&mut self, id: RequestId, answer: ErrorCode, out: &mut Outbox) {
        use ErrorCode::*;
        let parked = &mut self.transactions().verifier.parked;
        let Some(index) = parked.iter().position(|it| it.envelope.id() == id) else { return };
        let own = &mut parked[index];
        if answer == ConcurrentTransactions
            && own.key.bumps_epoch
            && out.now() < own.since + PATIENCE
        {
            return own.not_before = out.now() + BACKOFF;
        }
        let Parked { envelope, key, mut partitions, .. } = parked.remove(index);
        let is_produce = matches!(envelope.message, Message::ProduceRequest(_));
        // Clients get an error that they know how to handle.
        let error = match answer {
            ProducerFenced => InvalidProducerEpoch,
            ConcurrentTransactions if key.bumps_epoch => answer,
            ConcurrentTransactions
            | NetworkException
            | NotCoordinator
            | CoordinatorNotAvailable
            | CoordinatorLoadInProgress => {
                if is_produce {
                    NotEnoughReplicas
                } else {
                    CoordinatorLoadInProgress
                }
            }
            _ => answer,
        };
        if !error.is_none() {
            partitions.iter_mut().for_each(|it| it.1 = error);
        }
        partitions.retain(|it| !it.1.is_none());
        match (&envelope.message, partitions.first()) {
            (Message::ProduceRequest(request), _) => {
                self.handle_produce(id, request, &partitions, out)
            }
            (Message::GroupRequest(request), Some((_, error))) => {
                self.respond(id, Box::new(request.refusal(*error)), out)
            }
            (Message::GroupRequest(request), _) => self.handle_group(id, request, out),
            _ => unreachable!("no other request writes in a transaction"),
        }
    }

    /// The question to a coordinator that a producer's write waits for (R11.4).
    pub fn verification_wait(&self, producer: NodeId) -> Option<Wait> {
        let Verifier { peers, parked, .. } = &self.transactions.as_ref()?.verifier;
        let own = parked.iter().rfind(|own| own.envelope.connection.client == producer)?;
        let asked = peers.busy_with(|request| *request == own.envelope.id());
        peers.wait(
            asked.or(self.live_leader(own.key.partition))?,
            self.known.config.request_timeout_ms,
        )
    }
}
