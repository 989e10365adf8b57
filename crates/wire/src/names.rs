//! Numbers for the names and the bytes of groups and transactions.

use crate::Notice;
use crate::call::{Call, State, text};
use bytes::Bytes;
use highwater_protocol::PartitionId;
use highwater_protocol::group::{GroupId, GroupKey, MemberId, offsets_partition};
use highwater_protocol::internal::TopicRole;
use highwater_protocol::program::Handle;
use highwater_protocol::transaction::{TransactionKey, TransactionalId};
use highwater_sim::Run;
use highwater_sim::journal::Outside;
use kafka_protocol::indexmap::{IndexMap, IndexSet};
use kafka_protocol::protocol::StrBytes;
use regex_lite::Regex;
use std::collections::BTreeMap;

/// Producers, groups and transactional ids together. Each kind has numbers of 16 bits.
pub(crate) const IDS_MAX: usize = 60_000;

/// The number of every name that is only looked up, and was never used.
const UNKNOWN: u16 = u16::MAX;

/// In each table, the place of an entry is its number.
pub(crate) struct Names {
    groups: IndexSet<String>,
    transactional_ids: IndexSet<String>,
    /// Each id with that of its client. The first is the empty id, which no member has.
    members: IndexMap<String, String>,
    /// The members that haven't been evicted. They may have left.
    pub joined: Vec<(GroupKey, MemberId)>,
    pub sessions: BTreeMap<(GroupId, MemberId), Session>,
    handles: IndexSet<Bytes>,
    /// Requests for the id of a producer without transactions.
    pub producers: usize,
}

/// What the heartbeats of KIP-848 and their responses leave out while it stays the same.
#[derive(Default)]
pub(crate) struct Session {
    /// The member's regular expression, with its text.
    pub pattern: Option<(Handle, Regex)>,
    /// The last assignment that the member was sent.
    pub told: Option<Vec<PartitionId>>,
}

impl Names {
    pub(crate) fn new(run: &Run) -> Names {
        let of = |role| run.schedule().environment.keys(role).names.iter().cloned().collect();
        Names {
            groups: of(TopicRole::Offsets),
            transactional_ids: of(TopicRole::Transactions),
            members: [(String::new(), String::new())].into(),
            joined: Vec::new(),
            sessions: BTreeMap::new(),
            handles: Handle::WORDS.map(Bytes::from).into(),
            producers: 0,
        }
    }

    pub(crate) fn ids(&self) -> usize {
        self.groups.len() + self.transactional_ids.len() + self.producers
    }

    pub(crate) fn transactional_id(&self, id: TransactionalId) -> StrBytes {
        text(&self.transactional_ids[usize::from(id.0)])
    }

    pub(crate) fn has_transactions(&self) -> bool {
        !self.transactional_ids.is_empty()
    }

    pub(crate) fn handle(&mut self, bytes: &[u8]) -> Handle {
        let index = self
            .handles
            .get_index_of(bytes)
            .unwrap_or_else(|| self.handles.insert_full(Bytes::copy_from_slice(bytes)).0);
        Handle(index as u32)
    }

    pub(crate) fn content(&self, handle: Handle) -> Bytes {
        self.handles[handle.0 as usize].clone()
    }

    /// The content of a handle that was made of a text.
    pub(crate) fn text(&self, handle: Handle) -> StrBytes {
        self.content(handle).try_into().unwrap_or_default()
    }
}

impl State {
    /// The partition of an internal topic that holds a name.
    fn holder(&self, role: TopicRole, name: &str) -> Option<PartitionId> {
        let schedule = self.run.schedule();
        let topic = self.topics.get(schedule.internal_topic(role)?);
        let number = offsets_partition(name, schedule.environment.keys(role).partitions);
        topic.partitions.get(usize::from(number)).copied()
    }

    pub(crate) fn group(&self, name: &str) -> GroupKey {
        let id = GroupId(self.names.groups.get_index_of(name).map_or(UNKNOWN, |it| it as u16));
        GroupKey { id, partition: self.holder(TopicRole::Offsets, name) }
    }

    /// `is_new_version` says whether the request's version implies version 2 of transactions.
    pub(crate) fn transaction(&self, name: &str, is_new_version: bool) -> TransactionKey {
        let index = self.names.transactional_ids.get_index_of(name);
        TransactionKey {
            id: TransactionalId(index.map_or(UNKNOWN, |it| it as u16)),
            partition: self.holder(TopicRole::Transactions, name),
            bumps_epoch: is_new_version && self.run.schedule().features.transactions_bump_epochs,
        }
    }

    pub(crate) fn add_transactional_id(&mut self, name: &str) {
        self.names.transactional_ids.insert(name.to_owned());
    }

    /// An id that was never given out is nobody's.
    pub(crate) fn member(&self, id: &str) -> MemberId {
        let consumer = self.run.program_node().expect("the run is live");
        MemberId { consumer, incarnation: self.names.members.get_index_of(id).unwrap_or(0) as u32 }
    }

    /// Like Kafka's, it consists of the instance's or the client's id, and a UUID.
    pub(crate) fn new_member_id(&self, prefix: &str) -> StrBytes {
        let uuid = uuid::Uuid::from_u64_pair(self.made as u64, self.names.members.len() as u64);
        format!("{prefix}-{uuid}").into()
    }

    pub(crate) fn add_member(&mut self, group: GroupKey, id: &str, client: &str) {
        self.names.members.insert(id.to_owned(), client.to_owned());
        self.names.joined.push((group, self.member(id)));
    }

    /// A member's id, and that of its client.
    pub(crate) fn member_name(&self, member: MemberId) -> (StrBytes, StrBytes) {
        if let Some(index) = self.run.consumer_index(member.consumer) {
            let name = &self.run.schedule().consumers[index].name;
            return (format!("{name}-{}", member.incarnation).into(), text(name));
        }
        let entry = self.names.members.get_index(member.incarnation as usize);
        entry.map(|(id, client)| (text(id), text(client))).unwrap_or_default()
    }
}

impl Call<'_> {
    /// A group that the program joins or commits for. `None` if the script's consumers have it.
    pub(crate) fn own_group(&mut self, name: &str) -> Option<GroupKey> {
        let state = &mut *self.state;
        if state.names.groups.insert(name.to_owned()) {
            state.append(Outside::Group(name.to_owned()));
        }
        self.unscripted_group(name)
    }

    /// The same for a request that changes a group, but can't create one.
    pub(crate) fn unscripted_group(&mut self, name: &str) -> Option<GroupKey> {
        let key = self.state.group(name);
        if usize::from(key.id.0) < self.state.run.schedule().environment.groups.names.len() {
            self.notice(Notice::ScriptedGroup(name.to_owned()));
            return None;
        }
        Some(key)
    }
}
