//! Keeping a client's metadata fresh (class `NetworkClient.DefaultMetadataUpdater`).

use super::BrokerIndex;
use super::connection::{Purpose, State};
use super::network::{NetworkClient, Timer, index_of};
use crate::io::Outbox;
use crate::message::{MetadataRequest, MetadataResponse};
use crate::time::Time;

/// Sarama waits for two handshakes and then for its request, before it asks another broker.
const SILENT_TIMEOUTS: u8 = 3;

/// Go iterates a small map from a random one of this many slots, which it fills in order.
const MAP_SLOTS: u32 = 8;

impl NetworkClient {
    /// Asks for metadata if they are due and somebody can be asked.
    pub(crate) fn maybe_update_metadata(&mut self, out: &mut Outbox) {
        // While the timer is set, only a request makes the metadata due at another time.
        let is_planned = self.timers.get(Timer::Metadata as usize) != Time::NEVER;
        if !is_planned || self.metadata.requested || out.now() >= self.timers.next_timeout() {
            return self.plan_update(out);
        }
        debug_assert_eq!(self.timers.get(Timer::Metadata as usize), self.metadata.due());
        debug_assert!(self.updating.is_none());
    }

    fn plan_update(&mut self, out: &mut Outbox) {
        let now = out.now();
        if now >= self.timers.get(Timer::Reconnect as usize) {
            self.timers.stop(Timer::Reconnect as usize);
        }
        if self.updating.is_some() {
            self.timers.stop(Timer::Metadata as usize);
            return;
        }
        let due = self.metadata.due();
        if now < due {
            self.timers.set(Timer::Metadata as usize, due);
            return;
        }
        self.ask_for_metadata(out);
    }

    fn ask_for_metadata(&mut self, out: &mut Outbox) {
        let now = out.now();
        // From here on something else wakes the client: an answer, a disconnect, a reconnect.
        self.timers.stop(Timer::Metadata as usize);
        if let Some((broker, _)) = self.insists.filter(|(broker, _)| !self.can_send(*broker)) {
            self.ready(broker, out);
            return;
        }
        let chosen = self.insists.map(|(broker, _)| broker).or_else(|| self.least_loaded(now));
        let Some(broker) = chosen.or_else(|| self.rebootstrap(now)) else {
            return;
        };
        if self.can_send(broker) {
            self.transmit(broker, MetadataRequest.into(), Purpose::Metadata, out);
            self.updating = Some(broker);
        } else if !self.connections.iter().any(|c| c.state == State::Connecting)
            && self.connections[broker.position()].can_connect(now)
        {
            self.connect(broker, out);
        }
    }

    /// Sarama asks the first broker in its map for metadata, even the `silent` one (R2.32).
    pub(super) fn choose_after_timeout(&mut self, silent: BrokerIndex, now: Time) {
        // It connects again at once, so no batch uses up a retry meanwhile.
        self.connections[silent.position()].state = State::Disconnected { until: now };
        self.insists = match self.insists {
            Some((broker, 1)) if broker == silent => {
                let all = &self.metadata.brokers;
                let next = all.iter().find(|other| other.0 > silent.0).or(all.first());
                next.map(|next| (*next, SILENT_TIMEOUTS))
            }
            Some((broker, left)) if broker == silent => Some((broker, left - 1)),
            Some(other) => Some(other),
            None => {
                let brokers = &self.metadata.brokers;
                let slot = self.rng.below(MAP_SLOTS.max(brokers.len() as u32)) as usize;
                let first = brokers.get(slot).or(brokers.first());
                (first == Some(&silent)).then_some((silent, SILENT_TIMEOUTS))
            }
        };
    }

    /// A broker that can be asked what any broker knows. If there is none, it connects to one.
    pub(crate) fn any_ready_broker(&mut self, out: &mut Outbox) -> Option<BrokerIndex> {
        if !self.metadata.known {
            return None;
        }
        let broker = self.least_loaded(out.now())?;
        self.ready(broker, out).then_some(broker)
    }

    /// The broker to ask for metadata: a ready one with the fewest requests in flight, else one
    /// being connected to, else the one tried longest ago (`NetworkClient.leastLoadedNode`). The
    /// first found wins, beginning anywhere.
    fn least_loaded(&mut self, now: Time) -> Option<BrokerIndex> {
        let count = self.metadata.brokers.len();
        let start = self.rng.below(count as u32) as usize;
        let mut ready: Option<(usize, BrokerIndex)> = None;
        let mut connecting = None;
        let mut idle: Option<(Time, BrokerIndex)> = None;
        let mut wake = Time::NEVER;
        for i in 0..count {
            let broker = self.metadata.brokers[(start + i) % count];
            let connection = &self.connections[broker.position()];
            match connection.state {
                State::Ready if self.can_send(broker) => {
                    let load = connection.in_flight.len();
                    if ready.is_none_or(|(least, _)| load < least) {
                        ready = Some((load, broker));
                    }
                }
                State::Ready => {}
                State::Connecting => connecting = Some(broker),
                State::Disconnected { until } if now < until => wake = wake.min(until),
                State::Disconnected { .. } => {
                    if idle.is_none_or(|(tried, _)| connection.last_attempt < tried) {
                        idle = Some((connection.last_attempt, broker));
                    }
                }
            }
        }
        let chosen = ready.map(|r| r.1).or(connecting).or(idle.map(|i| i.1));
        if chosen.is_none() {
            self.timers.set_earliest(Timer::Reconnect as usize, wake);
        }
        chosen
    }

    /// Nobody of the last answer can be asked: begins again with the bootstrap brokers (R2.43).
    fn rebootstrap(&mut self, now: Time) -> Option<BrokerIndex> {
        let state = |b: &BrokerIndex| self.connections[b.position()].state;
        let is_connected = self.metadata.brokers.iter().any(|b| state(b) == State::Ready);
        if is_connected || !self.config.rebootstraps {
            return None;
        }
        self.metadata.rebootstrap();
        self.least_loaded(now)
    }

    pub(super) fn take_metadata(&mut self, response: &MetadataResponse, out: &mut Outbox) {
        let now = out.now();
        if response.brokers.is_empty() {
            // A broker that has just started knows of nobody yet.
            self.metadata.failed(now, &mut self.rng);
            return;
        }
        let first = !self.metadata.known;
        if first {
            self.leave_bootstrap(out);
        }
        let (connections, incarnation) = (&mut self.connections, self.incarnation);
        let mut index = |broker| index_of(connections, broker, incarnation);
        self.metadata.update(now, response, &mut index, &mut self.rng);
        if first && self.config.connects_to_all {
            for i in 0..self.metadata.brokers.len() {
                self.connect(self.metadata.brokers[i], out);
            }
        }
    }

    /// Closes the connection over which the first metadata came. Kafka distinguishes a bootstrap
    /// address from the broker behind it and never uses that connection again, so that an idle
    /// client is connected to the leaders it writes to and to nobody else.
    fn leave_bootstrap(&mut self, out: &mut Outbox) {
        for connection in &mut self.connections {
            if !matches!(connection.state, State::Disconnected { .. }) {
                debug_assert!(connection.in_flight.is_empty(), "nothing else was asked for yet");
                out.close(connection.name(self.id, self.thread));
                connection.close(out.now());
            }
        }
    }
}
