//! Reading the controller's log as an observer, and publishing what it says
//! (`MetadataLoader`, `BrokerMetadataPublisher`).

use super::requester::Requester;
use super::{Broker, RECONNECT_BACKOFF, Timer};
use crate::event::Event;
use crate::io::Outbox;
use crate::message::{Channel, Connection, Envelope, Message, MetadataFetchRequest};
use crate::metadata::MetadataRecord;
use crate::order;
use crate::time::{Micros, Time};
use crate::types::{NodeId, PartitionId};
use std::rc::Rc;

/// When an unanswered metadata fetch is given up (`controller.quorum.request.timeout.ms`).
const METADATA_FETCH_TIMEOUT: Micros = Micros::from_millis(2_000);

/// The broker as a reader of the metadata log.
#[derive(Clone, Debug)]
pub(super) struct Observer {
    pub requester: Requester,
    /// Number of records to apply before anything is published; `None` until the first answer.
    pub catch_up_to: Option<i64>,
    pub logs_loaded: bool,
    published: bool,
}

impl Observer {
    pub(crate) fn new(broker: NodeId, controller: NodeId, incarnation: u32) -> Observer {
        let connection = Connection::first(broker, controller, Channel::MetadataLog, incarnation);
        Observer {
            requester: Requester::new(connection),
            catch_up_to: None,
            logs_loaded: false,
            published: false,
        }
    }
}

impl Broker {
    /// Asks for what comes next in the metadata log.
    pub(super) fn poll_observer(&mut self, out: &mut Outbox) {
        if self.observer.requester.give_up_if_overdue(RECONNECT_BACKOFF, out)
            && let Some(quorum) = &mut self.quorum
        {
            quorum.asks_anybody = true;
        }
        let requester = &mut self.observer.requester;
        if requester.is_ready(out.now()) {
            if let Some(quorum) = &mut self.quorum {
                quorum.aim_observer(requester, out);
            }
            let request = MetadataFetchRequest {
                broker: self.known.id,
                fetch_offset: self.known.image.offset,
                leader_epoch: self.quorum.as_ref().map_or(0, |quorum| quorum.epoch),
            };
            requester.send(METADATA_FETCH_TIMEOUT, request, out);
        }
        let next = requester.next_timeout();
        self.set(Timer::Observer, next);
    }

    pub(super) fn observer_disconnected(&mut self, now: Time, connection: Connection) {
        if self.observer.requester.connection == connection {
            self.observer.requester.disconnected(now, RECONNECT_BACKOFF);
            if let Some(quorum) = &mut self.quorum {
                quorum.asks_anybody = !quorum.asks_anybody;
            }
            let next = self.observer.requester.next_timeout();
            self.set(Timer::Observer, next);
        }
    }

    pub(super) fn metadata_arrived(&mut self, envelope: Envelope, out: &mut Outbox) {
        if !self.observer.requester.answered_by(&envelope) {
            return;
        }
        let response = match envelope.message {
            Message::MetadataFetchResponse(response) => response,
            Message::RaftResponse(response) => return self.leader_told(&response, out),
            _ => unreachable!("only fetches of the metadata log are sent on this channel"),
        };
        let has_records = response.has_no_op || !response.batches.is_empty();
        if has_records && !self.write_metadata(out) {
            return;
        }
        let cause = out.cause();
        assert_eq!(response.base_offset, self.known.image.offset, "records come in order");
        let mut touched: Vec<_> =
            response.records().flat_map(MetadataRecord::touched).copied().collect();
        if self.loading_awaits_metadata() {
            self.load_logs(out);
        }
        if self.observer.catch_up_to.is_none() {
            self.observer.catch_up_to = Some(response.image.offset);
        }
        let is_news = self.known.image.offset != response.image.offset;
        self.known.image = response.image;
        if self.observer.published && !is_news {
            self.retire_idle_fetchers(out);
            self.poll_fetchers(out);
        } else if self.observer.published {
            // R1.12: only the state after all the records counts.
            order::sort(&mut touched);
            touched.dedup();
            self.publish(&touched, out);
        } else {
            self.publish_first(out);
        }
        out.resume(cause);
        self.poll_observer(out);
    }

    /// The logs are loaded (R6.8).
    pub(super) fn logs_loaded(&mut self, out: &mut Outbox) {
        if self.observer.published {
            return self.ready_to_unfence(out); // the rest of the start is done
        }
        self.end_recovery();
        let cause = out.cause();
        for partition in self.partitions.iter_mut().map(Rc::make_mut) {
            out.resume(cause);
            partition.log.load();
            partition.flushed_at = out.now();
            let (id, end) = (partition.id, partition.log.log_end_offset());
            out.emit(Event::LogLoaded { partition: id, end });
            let high_watermark = partition.log.high_watermark();
            out.emit(Event::HighWatermark { partition: id, high_watermark });
        }
        if self.zookeeper.is_some() {
            out.resume(cause);
            self.register_with_zookeeper(out);
            return;
        }
        self.observer.logs_loaded = true;
        self.publish_first(out);
    }

    /// Publishes the first image once the logs are loaded and the metadata read.
    fn publish_first(&mut self, out: &mut Outbox) {
        let read = self.observer.catch_up_to.is_some_and(|end| self.known.image.offset >= end);
        if self.observer.logs_loaded && read && !self.observer.published {
            self.publish_everything(out);
            match self.known.config.startup_rest_time {
                Micros::ZERO => self.ready_to_unfence(out),
                rest => self.set(Timer::LogLoad, out.now() + rest),
            }
        }
    }

    pub(super) fn publish_everything(&mut self, out: &mut Outbox) {
        self.observer.published = true;
        self.reload_configs(out); // logs are loaded with their topics' settings
        let hosted = self.partitions.entries().last().map_or(0, |(id, _)| usize::from(id.0) + 1);
        let known = self.known.image.partitions.len().max(hosted);
        let everything: Vec<PartitionId> = (0..known).map(|id| PartitionId(id as u16)).collect();
        self.publish(&everything, out);
    }
}
