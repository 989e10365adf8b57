//! From a producer or a consumer to the broker that it takes for the leader.

use highwater_protocol::message::IsolationLevel;
use highwater_protocol::{Acks, NodeId, Offset, PartitionId};

use super::{Chain, Serve, Wait, WaitKind};

impl<'a> Chain<'a> {
    pub(super) fn producer(&mut self, node: NodeId, id: Option<PartitionId>) -> bool {
        let producer = self.running(node).and_then(|process| process.producer());
        let (Some(producer), Some(index)) = (producer, self.layout.producer_index(node)) else {
            return self.stopped(node);
        };
        if let Some(id) = id.filter(|id| self.world.metadata().has_deleted(*id)) {
            return self.add(Wait::new(WaitKind::TopicDeleted, node).about(id));
        }
        let (wait, metadata) =
            (producer.wait(id, self.now), Some(producer.metadata_wait(self.now)));
        let (acks, key) =
            (self.layout.schedule.producers[index].config.acks, producer.transaction_key());
        let start = self.waits.len();
        let is_blocked = match (wait.kind, wait.partition) {
            (WaitKind::EarlierRecords, other) => {
                self.through(wait, |chain| chain.producer(node, other))
            }
            (WaitKind::TransactionCoordinator | WaitKind::GroupCoordinator, _) => {
                self.coordinator(wait, (producer.coordinator_wait(self.now), metadata), key)
                    | (producer.waits_for_its_id() && self.takeover(node, key))
                    || self.add(Wait::new(WaitKind::Retry, node))
            }
            (_, None) => self.add(wait),
            (_, Some(id)) => self.request(wait.clone(), metadata, id, &|chain, server| {
                let Some(broker) = chain.broker(server) else { return false };
                let earlier = wait.connection.and_then(|name| broker.connection_wait(name, id));
                let other = earlier.as_ref().and_then(|earlier| earlier.partition);
                chain.add(broker.work_wait(node))
                    || chain.add(broker.size_wait(id, producer.smallest_batch(id)))
                    || chain.write(server, id, acks)
                    || earlier.zip(other).is_some_and(|(earlier, other)| {
                        chain.through(earlier, |chain| chain.write(server, other, acks))
                    })
                    || producer.has_unanswered_batch() && chain.verification(server, node, key)
            }),
        };
        // Records without keys would avoid a partition that has no leader.
        let leaderless =
            self.waits[start..].iter().find(|wait| wait.kind == WaitKind::EligibleReplica);
        self.add(leaderless.and_then(|wait| producer.keys_wait(wait.partition?)));
        is_blocked
    }

    pub(super) fn consumer(&mut self, node: NodeId, id: PartitionId) -> bool {
        let consumer = self.running(node).and_then(|process| process.consumer());
        let (Some(consumer), Some(index)) = (consumer, self.layout.consumer_index(node)) else {
            return self.stopped(node);
        };
        let Some(wait) = consumer.wait(id, self.now) else { return false };
        let (position, isolation) =
            (wait.number as Offset, self.layout.schedule.consumers[index].config.isolation_level);
        let read = |chain: &mut Self, server| {
            let is_held = chain.read(server, id, position, isolation);
            // A leader without records to give still answers each fetch, so none times out.
            let is_own = |own: &&mut Wait| (own.kind, own.node) == (WaitKind::Response, node);
            if is_held && chain.cut(node, server).is_none() {
                chain.waits.iter_mut().filter(is_own).for_each(|own| own.timeout = None);
            }
            is_held
        };
        match (wait.kind, wait.peer()) {
            (WaitKind::ReadReplica, Some(replica)) => self.through(wait.clone(), |chain| {
                let is_blocked = chain.reach(&wait, replica)
                    || chain.partition(id, &|chain, leader| {
                        chain.follower(replica, leader, id) || read(chain, leader)
                    })
                    || chain.slowness(node, replica);
                chain.add(Some(consumer.metadata_wait(chain.now)).filter(|wait| {
                    wait.kind == WaitKind::MetadataAge && chain.state(replica).is_none()
                }));
                is_blocked
            }),
            (kind, _) if kind.is_attempt() => {
                self.request(wait, Some(consumer.metadata_wait(self.now)), id, &read)
            }
            _ => self.application(wait) || self.add(Wait::new(WaitKind::Retry, node)),
        }
    }

    fn read(
        &mut self,
        leader: NodeId,
        id: PartitionId,
        position: Offset,
        isolation: IsolationLevel,
    ) -> bool {
        let broker = self.broker(leader).filter(|_| self.leader(id) == Some(leader));
        let Some((broker, partition)) =
            broker.and_then(|broker| Some((broker, broker.partition(id)?)))
        else {
            return false;
        };
        match broker
            .stable_wait(id, position)
            .filter(|_| isolation == IsolationLevel::ReadCommitted)
        {
            Some(open) => self.open_transaction(open, id),
            None if position > partition.log.log_end_offset() => self
                .add(Wait::new(WaitKind::LogEnd, leader).about(id).with(position.unsigned_abs())),
            None => position >= partition.log.high_watermark() && self.write(leader, id, Acks::All),
        }
    }

    /// Follows an attempt to reach a partition's leader. Between two attempts it follows the next
    /// one, so that the chain stays the same while the obstacle does.
    pub(super) fn request(
        &mut self,
        mut attempt: Wait,
        metadata: Option<Wait>,
        id: PartitionId,
        serve: Serve<'_, 'a>,
    ) -> bool {
        let (client, leader) = (attempt.node, self.leader(id));
        if self.world.metadata().has_deleted(id) {
            return self.add(Wait::new(WaitKind::TopicDeleted, client).about(id));
        }
        if attempt.kind == WaitKind::Response
            && attempt.peer().is_some_and(|server| self.refuses(&attempt, server))
        {
            attempt = Wait { kind: WaitKind::Retry, timeout: None, ..attempt };
        }
        let is_sent = attempt.kind != WaitKind::Retry && attempt.kind.is_attempt();
        let pause = attempt
            .timeout
            .take_if(|_| !is_sent)
            .map(|timeout| Wait::new(WaitKind::Backoff, client).until(timeout));
        self.add(attempt.clone());
        let server = attempt.peer();
        if let Some(leader) = leader.filter(|_| server == leader) {
            if self.reach(&attempt, leader) {
                self.removal(leader);
                return true;
            }
            let update = metadata.filter(|wait| !is_sent && wait.kind == WaitKind::Metadata);
            return self.partition(id, serve)
                || self.slowness(client, leader)
                || update.is_some_and(|wait| self.metadata(wait, id))
                || self.add(pause);
        }
        let is_held = server.is_some_and(|server| {
            let leads = self
                .broker(server)
                .and_then(|broker| broker.partition(id))
                .is_some_and(|own| own.is_leader());
            is_sent && self.reach(&attempt, server)
                || leads && serve(self, server)
                || is_sent && self.slowness(client, server)
        });
        if self.partition(id, &|_, _| false) {
            return true;
        }
        self.add(Wait::new(WaitKind::NewLeader, client).on(leader.as_slice()).about(id));
        let reached = server
            .filter(|server| self.state(*server).is_none() && self.cut(client, *server).is_none());
        let is_misled = reached.is_some_and(|server| self.outdated(server, id));
        if attempt.kind == WaitKind::Sending {
            self.add(metadata.clone().filter(|wait| wait.kind == WaitKind::MetadataAge));
        }
        // Any other server gives the client an error at its next attempt.
        let metadata = metadata.filter(|wait| is_misled || wait.kind != WaitKind::MetadataAge);
        let _ = is_held || metadata.is_some_and(|wait| self.metadata(wait, id)) || self.add(pause);
        // Finding the new leader is of no use while that has too few replicas in sync.
        let mut ahead = self.aside();
        if leader.is_some_and(|leader| serve(&mut ahead, leader))
            && ahead.waits.first().is_some_and(|wait| wait.kind == WaitKind::MinIsr)
        {
            for wait in ahead.waits {
                self.add(wait);
            }
        }
        true
    }

    /// What keeps a client from learning a partition's leader.
    pub(super) fn metadata(&mut self, wait: Wait, id: PartitionId) -> bool {
        if wait.kind == WaitKind::MetadataAge {
            return self.add(wait);
        }
        self.through(wait.clone(), |chain| {
            wait.peers.iter().all(|&broker| {
                chain.reach(&wait, broker)
                    || chain.slowness(wait.node, broker)
                    || chain.outdated(broker, id)
            })
        })
    }
}
