//! What a client's connections and metadata wait for.

use super::connection::State;
use super::{BrokerIndex, NetworkClient};
use crate::time::Time;
use crate::wait::{Timeout, Wait, WaitKind};

impl NetworkClient {
    /// The oldest request in flight to a broker, or else the pause before the next attempt.
    pub(crate) fn wait_for(&self, broker: Option<BrokerIndex>, now: Time) -> Wait {
        let retry = Wait::new(WaitKind::Retry, self.id);
        let Some(connection) = broker.map(|broker| &self.connections[broker.position()]) else {
            return retry;
        };
        if let Some(oldest) = connection.in_flight.front() {
            let timeout =
                Timeout::until("request.timeout.ms", self.config.request_timeout, oldest.expires);
            return Wait::response(connection.name(self.id, self.thread), Some(timeout));
        }
        let settings = ["reconnect.backoff.ms", "reconnect.backoff.max.ms"];
        retry.on(&[connection.broker]).until(match connection.state {
            State::Disconnected { until } if now < until => {
                self.config.reconnect_backoff.timeout(settings, connection.failures, until)
            }
            _ => None,
        })
    }

    /// What keeps the client from learning of another leader.
    pub(crate) fn metadata_wait(&self, now: Time) -> Wait {
        let is_connecting =
            |broker: &BrokerIndex| self.connections[broker.position()].state == State::Connecting;
        let due = self.metadata.due();
        if !self.metadata.requested && self.updating.is_none() && now < due {
            let age = Timeout::until("metadata.max.age.ms", self.config.metadata_max_age, due);
            return Wait::new(WaitKind::MetadataAge, self.id).until(age);
        }
        let can_ask = self.metadata.brokers.iter().any(|broker| self.can_send(*broker));
        let asked = self.updating.or(self.insists.map(|(broker, _)| broker));
        match asked.or_else(|| self.brokers().find(is_connecting).filter(|_| !can_ask)) {
            Some(broker) => Wait { kind: WaitKind::Metadata, ..self.wait_for(Some(broker), now) },
            None => Wait::new(WaitKind::Metadata, self.id).on(&self.known_brokers()),
        }
    }

    pub(crate) fn find(&self, broker: crate::types::NodeId) -> Option<BrokerIndex> {
        self.brokers().find(|index| self.connections[index.position()].broker == broker)
    }

    /// Requests without a response go out for as long as the connection seems open.
    pub(crate) fn sending_to(&self, broker: BrokerIndex) -> Option<Wait> {
        let name = self.connections[broker.position()].name(self.id, self.thread);
        self.can_send(broker)
            .then(|| Wait { kind: WaitKind::Sending, ..Wait::response(name, None) })
    }
}
