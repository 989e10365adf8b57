//! What other libraries do with a batch whose leader they can't reach. Java's producer only waits.

use super::batch::Batch;
use super::{Producer, Timer};
use crate::client::BrokerIndex;
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::io::Outbox;
use crate::time::{Micros, Time};
use crate::types::NodeId;

/// How long kafka-go keeps a connection that it doesn't use (`Transport.IdleTimeout`).
const IDLE_TIMEOUT: Micros = Micros::from_secs(30);

/// With `retry.backoff.ms=0`, time would stand still.
const MIN_BACKOFF: Micros = Micros::from_millis(1);

/// A connection on which a request with `acks=0` was written. Nobody reads from it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Unread {
    broker: BrokerIndex,
    until: Time,
    is_closed: bool,
}

impl Producer {
    pub(super) fn note_unanswered(&mut self, broker: BrokerIndex, now: Time) {
        if self.config.writes_to_closed_connections {
            self.unread.retain(|own| own.broker != broker);
            self.unread.push(Unread { broker, until: now + IDLE_TIMEOUT, is_closed: false });
        }
    }

    pub(super) fn note_closed(&mut self, broker: NodeId) {
        for own in &mut self.unread {
            own.is_closed |= own.broker == self.network.index_of(broker);
        }
    }

    /// Spends an attempt of each batch that is due and can't be sent.
    pub(super) fn try_unreachable(&mut self, out: &mut Outbox) {
        let (now, cause) = (out.now(), out.cause());
        for place in self.active.clone().into_iter().map(usize::from) {
            while let Some(first) = self.partitions[place].queue.front() {
                let due = match first.attempts {
                    0 => first.last_attempt + self.config.linger_ms,
                    _ => first.retry_at.max(first.last_attempt + MIN_BACKOFF),
                };
                if now < due {
                    self.timers.set_earliest(Timer::Ready as usize, due);
                }
                if now < due || !self.tries_in_vain(place, out) {
                    break;
                }
                out.resume(cause);
            }
        }
    }

    /// Returns whether the first batch of a partition has lost an attempt, or is lost itself.
    fn tries_in_vain(&mut self, place: usize, out: &mut Outbox) -> bool {
        let (now, leader) = (out.now(), self.network.metadata.leader(place));
        let swallows =
            |own: &Unread| Some(own.broker) == leader && own.is_closed && now < own.until;
        if let Some(index) = self.unread.iter().position(swallows) {
            self.unread.remove(index);
            let batch @ Batch { first_value: first, attempts, cause, .. } = self.take_first(place);
            let partition = self.partitions[place].id;
            out.emit_because(Event::Sent { partition, first, attempt: attempts + 1 }, cause);
            self.acknowledge(place, &batch, out);
            return true;
        }
        let error = match leader {
            None => ErrorCode::LeaderNotAvailable,
            Some(leader) if self.network.has_just_failed(leader, now) => {
                ErrorCode::NetworkException
            }
            Some(_) => return false,
        };
        let batch = self.take_first(place);
        self.fail_attempt(place, batch, error, out);
        self.network.metadata.requested = true;
        true
    }

    fn take_first(&mut self, place: usize) -> Batch {
        let queue = &mut self.partitions[place].queue;
        let mut batch = queue.pop_front().expect("active partitions have batches");
        self.active.retain(|other| usize::from(*other) != place || !queue.is_empty());
        batch.closed = true;
        batch
    }
}
