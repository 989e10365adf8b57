//! Waits of consumer groups and of transactions.

use highwater_protocol::consumer::Consumer;
use highwater_protocol::group::GroupId;
use highwater_protocol::internal::TopicRole;
use highwater_protocol::transaction::{Transaction, TransactionKey};
use highwater_protocol::{Acks, NodeId, Offset, PartitionId, ProducerId};

use super::{Chain, Wait, WaitKind};
use highwater_protocol::config::CommitMode;

impl<'a> Chain<'a> {
    fn members(&self, group: GroupId) -> Vec<NodeId> {
        self.layout
            .schedule
            .members(group)
            .map(|(index, _)| self.layout.consumer_node(index.into()))
            .collect()
    }

    fn member(&self, node: NodeId) -> Option<&'a Consumer> {
        self.running(node)?.consumer()
    }

    /// The members that run, those that have the partition first.
    fn readers(&self, group: GroupId, id: PartitionId) -> Vec<&'a Consumer> {
        let mut all: Vec<&Consumer> =
            self.members(group).into_iter().filter_map(|node| self.member(node)).collect();
        highwater_protocol::order::sort_by_key(&mut all, |member| {
            member.wait(id, self.now).is_none()
        });
        all
    }

    pub(super) fn group(&mut self, group: GroupId, id: PartitionId) -> bool {
        let readers = self.readers(group, id);
        let Some(first) = readers.first() else {
            let members = self.members(group);
            self.add(Wait::new(WaitKind::NoMember, members[0]));
            return members.into_iter().all(|member| self.stopped(member));
        };
        let coordinator =
            first.offsets_partition().and_then(|offsets| self.broker(self.leader(offsets)?));
        let waits = coordinator.map(|broker| broker.group_waits(group, id)).unwrap_or_default();
        // A member that is cut off keeps its partitions after the group has gone on without it.
        let counts = |member: &&&Consumer| {
            waits.is_empty()
                || waits.iter().any(|wait| wait.peer() == Some(member.id()))
                || coordinator.is_none_or(|broker| self.cut(member.id(), broker.id()).is_none())
        };
        let reader = readers.iter().find(counts).unwrap_or(first);
        if reader.wait(id, self.now).is_some() {
            let is_blocked = self.consumer(reader.id(), id);
            let is_own = |wait: &&Wait| {
                wait.kind == WaitKind::MemberSession && wait.peer() == Some(reader.id())
            };
            let session = waits.iter().find(is_own).filter(|_| readers.len() > 1);
            return is_blocked | session.is_some_and(|session| self.silent_member(session));
        }
        let of_kind = |kind| waits.iter().filter(move |wait| wait.kind == kind);
        let mut is_blocked = self.add(of_kind(WaitKind::InitialRebalance).next().cloned());
        for session in of_kind(WaitKind::MemberSession)
            .filter(|wait| self.aside().silent_member(wait))
            .collect::<Vec<_>>()
        {
            self.add(
                of_kind(WaitKind::Rebalance).find(|wait| wait.peers == session.peers).cloned(),
            );
            is_blocked |= self.silent_member(session);
        }
        let owner = of_kind(WaitKind::MemberSession)
            .find_map(|wait| self.member(wait.peer()?))
            .unwrap_or(reader);
        is_blocked
            || of_kind(WaitKind::Rebalance).any(|wait| {
                self.through(wait.clone(), |chain| {
                    wait.peer()
                        .and_then(|node| chain.member(node))
                        .is_some_and(|member| chain.joining_member(member))
                })
            })
            || self.joining_member(owner)
            || self.add(Wait::new(WaitKind::Retry, owner.id()))
    }

    /// Adds a member's session if no heartbeat will renew it.
    fn silent_member(&mut self, session: &Wait) -> bool {
        let Some(member) = session.peer() else { return false };
        if self
            .process(member)
            .is_some_and(|process| u64::from(process.incarnation) != session.number)
        {
            return self.add(Wait { kind: WaitKind::OldMemberSession, ..session.clone() });
        }
        (self.stopped(member) || self.add(self.cut(member, session.node)))
            && self.add(session.clone())
    }

    /// What keeps a member that runs from its part in a rebalance.
    fn joining_member(&mut self, member: &Consumer) -> bool {
        let broker = self.layout.schedule.brokers.first();
        let interval =
            broker.map(|spec| spec.config.group_consumer_heartbeat_interval_ms).unwrap_or_default();
        let coordinator =
            Wait::new(WaitKind::GroupCoordinator, member.id()).about(member.offsets_partition());
        self.application(member.application_wait().unwrap_or(coordinator))
            || self.add(member.heartbeat_wait(interval, self.now))
    }

    pub(super) fn commits(&mut self, group: GroupId, id: PartitionId) -> bool {
        let Some(member) = self.readers(group, id).first().copied() else {
            return self.group(group, id);
        };
        let mut specs = self.layout.schedule.members(group);
        let is_automatic = specs.all(|(_, spec)| spec.config.commit == CommitMode::Automatic);
        let next = if is_automatic { WaitKind::NextCommit } else { WaitKind::Retry };
        // Nobody commits for a partition that the group has given to nobody.
        let is_unassigned = member.wait(id, self.now).is_none() && self.aside().group(group, id);
        self.application(
            Wait::new(WaitKind::GroupCoordinator, member.id()).about(member.offsets_partition()),
        ) || is_unassigned && self.group(group, id)
            || self.add(Wait::new(next, member.id()))
    }

    /// Follows a consumer's wait for anything but a fetch.
    pub(super) fn application(&mut self, wait: Wait) -> bool {
        let (node, offsets) = (wait.node, wait.partition);
        let Some(member) = self.member(node) else { return false };
        match wait.kind {
            WaitKind::Output => self.add(wait) | self.producer(node, None),
            WaitKind::Commit | WaitKind::GroupCoordinator => {
                let attempt =
                    (member.coordinator_wait(self.now), Some(member.metadata_wait(self.now)));
                // Offsets in an open transaction keep the coordinator from telling any (R11.8).
                let open =
                    offsets.filter(|_| wait.kind == WaitKind::GroupCoordinator).and_then(|id| {
                        Some((self.broker(self.leader(id)?)?.stable_wait(id, Offset::MAX)?, id))
                    });
                self.coordinator(wait.clone(), attempt, None)
                    || open.is_some_and(|(open, id)| {
                        self.through(wait, |chain| chain.open_transaction(open, id))
                    })
            }
            _ => self.add(wait),
        }
    }

    /// Follows a node's `attempt` to reach a coordinator. With a `key`, the request also waits for
    /// the markers of the last transaction.
    pub(super) fn coordinator(
        &mut self,
        wait: Wait,
        (attempt, metadata): (Option<Wait>, Option<Wait>),
        key: Option<TransactionKey>,
    ) -> bool {
        let Some(id) = wait.partition else {
            return self.add(Wait::new(WaitKind::InternalTopic, wait.node));
        };
        let next = Wait::new(WaitKind::Retry, wait.node).on(self.leader(id).as_slice());
        let metadata = metadata.filter(|wait| wait.kind == WaitKind::Metadata);
        let (client, is_of_group) = (wait.node, wait.kind == WaitKind::GroupCoordinator);
        let serve = |chain: &mut Self, broker| {
            chain.write(broker, id, Acks::All)
                || is_of_group && chain.verification(broker, client, key)
                || key.is_some_and(|key| {
                    let coordinator =
                        key.partition.and_then(|state| chain.broker(chain.leader(state)?));
                    let own = coordinator
                        .and_then(|broker| broker.transaction_wait(&|own| own.id == key.id, None));
                    own.is_some_and(|wait| chain.marker(wait))
                })
        };
        self.through(wait, |chain| match attempt {
            Some(search) if search.kind == WaitKind::Metadata => {
                chain.metadata(search, id) | chain.request(next, None, id, &serve)
            }
            Some(attempt) if attempt.peer().is_some() => chain.request(attempt, None, id, &serve),
            _ => {
                chain.request(next, None, id, &serve)
                    || metadata.is_some_and(|wait| chain.metadata(wait, id))
            }
        })
    }

    fn marker(&mut self, wait: Wait) -> bool {
        let (WaitKind::Marker, Some(id)) = (wait.kind, wait.partition) else { return false };
        let attempt = self.broker(wait.node).and_then(|broker| broker.marker_wait(id));
        let (node, next) = (wait.node, Wait::new(WaitKind::Retry, wait.node));
        self.through(wait, |chain| {
            chain.request(attempt.unwrap_or(next), None, id, &|chain, leader| {
                chain.write(leader, id, Acks::All)
            }) | chain.outdated(node, id)
        })
    }

    pub(super) fn open_transaction(&mut self, mut open: Wait, id: PartitionId) -> bool {
        open.peers.retain(|producer| self.process(*producer).is_some());
        let (leader, producer, producer_id) =
            (open.node, open.peer(), ProducerId(open.number as u16));
        self.add(open);
        let is_it = |own: &Transaction| own.will_mark(producer_id, id);
        let states = || {
            self.layout
                .internal_partitions(TopicRole::Transactions)
                .into_iter()
                .flatten()
                .map(PartitionId)
        };
        let (mut all, found) = (
            states(),
            states().find_map(|state| {
                Some((state, self.broker(self.leader(state)?)?.transaction_wait(&is_it, Some(id))?))
            }),
        );
        let log = |chain: &mut Self, state| {
            let wait = Wait::new(WaitKind::TransactionCoordinator, leader).about(state);
            chain.through(wait, |chain| {
                chain.partition(state, &|chain, broker| chain.write(broker, state, Acks::All))
            })
        };
        match found {
            Some((_, wait)) if wait.kind == WaitKind::Marker => self.marker(wait),
            Some((state, wait)) if wait.kind == WaitKind::TransactionCoordinator => {
                log(self, state)
            }
            Some((_, wait)) => {
                let mut own = self.aside();
                if producer.is_some_and(|node| own.producer(node, None)) {
                    self.waits.append(&mut own.waits);
                }
                self.add(wait)
            }
            None => {
                all.any(|state| log(self, state))
                    || self.add(Wait::new(WaitKind::LostMarker, leader).about(id))
            }
        };
        true
    }

    /// A broker asks the coordinator before a transaction's first write to a partition (KIP-890).
    pub(super) fn verification(
        &mut self,
        broker: NodeId,
        client: NodeId,
        key: Option<TransactionKey>,
    ) -> bool {
        let Some((own, state)) = self.broker(broker).zip(key.map(|key| key.partition)) else {
            return false;
        };
        let wait = Wait::new(WaitKind::TransactionCoordinator, broker).about(state);
        self.coordinator(wait, (own.verification_wait(client), None), key)
    }

    pub(super) fn takeover(&mut self, node: NodeId, key: Option<TransactionKey>) -> bool {
        let mut all =
            (0..self.layout.schedule.producers.len()).map(|index| self.layout.producer_node(index));
        let holder = all.find(|other| {
            let producer = self.running(*other).and_then(|process| process.producer());
            producer.is_some_and(|own| {
                own.transaction_key() == key
                    && !own.waits_for_its_id()
                    && own.wait(None, self.now).kind != WaitKind::ClientFailed
            })
        });
        self.add(holder.map(|holder| Wait::new(WaitKind::Takeover, node).on(&[holder])))
    }
}
