//! What each of a program's clients and groups has fetched, and what it went past.
//!
//! A fetch names no group, so a group has fetched what the client ids of its members have. Several
//! consumers can share a client id, so a connection that starts at another offset skips nothing.

mod sharing;

use crate::ledger::Sources;
use crate::ledger::groups::key;
use crate::recording::value_runs::ValueRuns;
use highwater_protocol::group::{GroupId, MemberId, NO_GENERATION};
use highwater_protocol::message::{FetchPartitionResponse, GroupRequest};
use highwater_protocol::program::{Handle, MemberCall};
use highwater_protocol::{BatchKind, Offset, PartitionId, RecordBatch};
use sharing::Sharing;
use std::collections::{BTreeMap, BTreeSet};

/// The number of a client id.
type Client = u32;
/// The serial number of a connection.
type Serial = u32;

#[derive(Clone, Debug, Default)]
pub(super) struct Reads {
    /// The client id of each open connection that has given one.
    clients: BTreeMap<Serial, Client>,
    /// The groups that each client id has been in, with its latest member id in each.
    memberships: BTreeMap<Client, BTreeMap<GroupId, MemberId>>,
    groups: BTreeMap<GroupId, Group>,
    partitions: BTreeMap<PartitionId, Partition>,
}

#[derive(Clone, Debug, Default)]
struct Group {
    /// The client ids of its members, and of consumers that commit for it without joining.
    clients: BTreeSet<Client>,
    has_had_members: bool,
}

/// Sets of records go by leader epoch and offset; see [`key`].
#[derive(Clone, Debug, Default)]
struct Partition {
    readers: BTreeMap<Client, Reader>,
    groups: BTreeMap<GroupId, Progress>,
    /// The records that any client has fetched.
    fetched: ValueRuns,
    /// Among the records that were deleted since.
    missed: Missed,
}

/// Records that a client or a group went past, and never fetched.
#[derive(Clone, Debug, Default)]
struct Missed {
    all: ValueRuns,
    /// Those below their group's committed offset.
    committed: ValueRuns,
    /// Records beside `all` that a reset has moved a group past.
    waived: ValueRuns,
}

#[derive(Clone, Debug, Default)]
struct Reader {
    fetched: ValueRuns,
    stretches: Vec<Stretch>,
    /// The member that began the latest stretch, if that is known.
    member: Option<MemberId>,
    sharing: Sharing,
}

/// The fetches of one consumer: on one connection, and on those that continue at its position.
#[derive(Clone, Copy, Debug)]
struct Stretch {
    connection: Serial,
    /// The lowest and the latest offset that it has fetched from.
    lowest: Offset,
    position: Offset,
    /// The end of the latest response.
    next: Offset,
}

/// A group's way through a partition.
#[derive(Clone, Debug, Default)]
struct Progress {
    /// Its lowest and its latest offset.
    passed: Option<(Offset, Offset)>,
    committed: Offset,
    /// Its lowest offset at the time of that commit.
    committed_from: Offset,
    /// The offsets that an administrator has moved it past.
    waived: ValueRuns,
    /// Whether the latest request to commit came from an administrator.
    is_reset: bool,
    /// Whether an administrator has asked for a deletion since the latest commit.
    is_deleting: bool,
    /// Whether an administrator has deleted its offset, so that it may go on anywhere.
    starts_anew: bool,
}

impl Reads {
    pub(crate) fn note_client(&mut self, connection: Serial, id: Handle) {
        self.clients.insert(connection, id.0);
    }

    pub(crate) fn note_closed(&mut self, connection: Serial) {
        self.clients.remove(&connection);
    }

    fn client(&self, connection: Serial) -> Client {
        self.clients.get(&connection).copied().unwrap_or_default()
    }

    /// Finds the stretch that a fetch continues, or begins one. Returns its index.
    pub(crate) fn note_fetch(
        &mut self,
        connection: Serial,
        id: PartitionId,
        offset: Offset,
    ) -> usize {
        let (client, offset) = (self.client(connection), offset.max(0));
        let partition = self.partitions.entry(id).or_default();
        let Reader { stretches, member, sharing, .. } =
            partition.readers.entry(client).or_default();
        let own = stretches.iter().rposition(|it| it.connection == connection);
        sharing.has_several_connections |= own.is_none() && !stretches.is_empty();
        let continued =
            || stretches.iter().rposition(|it| (it.position..=it.next).contains(&offset));
        if let Some(index) = own.or_else(continued) {
            stretches[index].connection = connection;
            return index;
        }
        // Where a new member starts, its group is, even if it never commits.
        let only = self.memberships.get(&client).filter(|all| all.len() == 1);
        if let Some((group, latest)) = only.and_then(BTreeMap::first_key_value)
            && member.replace(*latest) != Some(*latest)
        {
            partition.groups.entry(*group).or_default().move_to(offset, offset);
        }
        stretches.push(Stretch { connection, lowest: offset, position: offset, next: offset });
        stretches.len() - 1
    }

    /// Returns how many records the answer has from `offset` on.
    pub(crate) fn note_answer(
        &mut self,
        connection: Serial,
        (stretch, offset): (usize, Offset),
        answer: &FetchPartitionResponse,
    ) -> Option<u64> {
        let client = self.client(connection);
        let partition = self.partitions.get_mut(&answer.partition)?;
        partition.note_sharing((client, connection), (offset, &answer.records), &self.groups);
        let reader = partition.readers.get_mut(&client)?;
        let own = reader.stretches.get_mut(stretch)?;
        (own.lowest, own.position) = (own.lowest.min(offset), offset);
        own.next = answer.records.last().map_or(offset, RecordBatch::next_offset);
        let mut sum = 0;
        for batch in answer.records.iter().filter(|it| !matches!(it.kind, BatchKind::Marker(_))) {
            let first = batch.base_offset.max(offset);
            let count = (batch.next_offset() - first).unsigned_abs();
            reader.fetched.insert(key(batch.leader_epoch, first), count);
            partition.fetched.insert(key(batch.leader_epoch, first), count);
            sum += count;
        }
        Some(sum)
    }

    pub(crate) fn note_group_request(&mut self, connection: Serial, request: &GroupRequest) {
        let (client, id) = (self.client(connection), request.group.id);
        let (group, is_member) =
            (self.groups.entry(id).or_default(), request.generation > NO_GENERATION);
        if is_member {
            group.has_had_members = true;
            group.clients.insert(client);
            self.memberships.entry(client).or_default().insert(id, request.member);
        }
        let (offsets, transaction) = match &request.call {
            MemberCall::Commit(offsets, transaction) => (offsets, transaction),
            MemberCall::Delete | MemberCall::DeleteOffsets(_) => {
                let all = self.partitions.values_mut().filter_map(|own| own.groups.get_mut(&id));
                return all.for_each(|own| own.is_deleting = true);
            }
            _ => return,
        };
        for (commit, _) in offsets {
            let partition = self.partitions.entry(commit.partition).or_default();
            // A consumer that assigns its own partitions commits like an administrator.
            let is_alone = !group.has_had_members && partition.readers.contains_key(&client);
            group.clients.extend(is_alone.then_some(client));
            partition.groups.entry(id).or_default().is_reset =
                !(is_member || is_alone || transaction.is_some());
        }
    }

    /// A coordinator has stored a commit. A negative offset says that the group has none.
    pub(crate) fn note_commit(
        &mut self,
        group: GroupId,
        id: PartitionId,
        offset: Offset,
    ) -> Option<()> {
        let partition = self.partitions.get_mut(&id)?;
        let readers = partition.readers_of(self.groups.get(&group)?);
        let starts = readers.iter().flat_map(|it| &it.stretches).map(|it| it.lowest);
        let start = starts.filter(|start| *start <= offset).max().unwrap_or(offset);
        let own = partition.groups.get_mut(&group)?;
        if std::mem::take(&mut own.is_deleting) && offset < 0 {
            own.starts_anew = true;
            return Some(());
        }
        if own.is_reset {
            own.waived.add(&between(own.passed.map_or(0, |(_, latest)| latest), offset));
        }
        own.move_to(offset, start);
        (own.committed_from, own.committed) = (own.passed?.0, offset);
        own.passed.take_if(|_| offset < 0);
        Some(())
    }

    /// Judges records as they are deleted. Nobody skips them after that.
    pub(crate) fn note_expired(&mut self, id: PartitionId, runs: &[RecordBatch]) {
        if let Some(own) = self.partitions.get_mut(&id) {
            own.missed = own.missed_with(runs, &self.groups);
        }
    }

    /// How many different records the program has fetched.
    pub(crate) fn fetched(&self) -> u64 {
        self.partitions.values().map(|own| own.fetched.len()).sum()
    }

    /// How many records were missed in each partition that has any, how many of them all were
    /// committed past, and how many others were passed by a reset.
    pub(crate) fn missed(&self, sources: &Sources) -> (Vec<(PartitionId, u64)>, u64, u64) {
        let Sources { layout, world, history, .. } = sources;
        let log = |id: PartitionId| {
            let mut changes = history.partition(id)?.changes.iter().rev();
            let last_leader = changes.find_map(|(.., change)| change.registration.leader)?;
            Some(Vec::from_iter(world.log(layout.process(last_leader)?, id)?.records().since(0)))
        };
        let (mut each, mut committed, mut waived) = (Vec::new(), 0, 0);
        for (id, own) in &self.partitions {
            let missed = own.missed_with(&log(*id).unwrap_or_default(), &self.groups);
            each.extend(Some((*id, missed.all.len())).filter(|(_, count)| *count > 0));
            committed += missed.committed.len();
            waived += missed.waived.len();
        }
        (each, committed, waived)
    }
}

impl Progress {
    /// `start` is where the group began, if this is its first offset.
    fn move_to(&mut self, offset: Offset, start: Offset) {
        if std::mem::take(&mut self.starts_anew) {
            self.waived.add(&between(self.committed, start));
        }
        self.passed = Some((self.passed.map_or(start, |(lowest, _)| lowest.min(offset)), offset));
    }
}

impl Partition {
    /// The readers of a group. If it fetches under other client ids, any reader can be one.
    fn readers_of(&self, group: &Group) -> Vec<&Reader> {
        let own = Vec::from_iter(group.clients.iter().filter_map(|id| self.readers.get(id)));
        if own.is_empty() { self.readers.values().collect() } else { own }
    }

    /// The missed records that are deleted, together with those among some ascending runs.
    fn missed_with(&self, runs: &[RecordBatch], groups: &BTreeMap<GroupId, Group>) -> Missed {
        let mut missed = self.missed.clone();
        let unfetched = |passed: &ValueRuns, readers: &[&Reader]| {
            readers.iter().fold(records_at(passed, runs), |left, it| left.without(&it.fetched))
        };
        for (id, own) in self.groups.iter().filter(|_| !self.readers.is_empty()) {
            let Some((lowest, latest)) = own.passed else { continue };
            let readers = self.readers_of(&groups[id]);
            let until = |end| unfetched(&between(lowest, end).without(&own.waived), &readers);
            missed.all.add(&until(latest.max(own.committed)));
            missed.committed.add(&until(own.committed));
            missed.waived.add(&unfetched(&own.waived.within(&between(0, own.committed)), &readers));
        }
        for (client, reader) in &self.readers {
            let (mut passed, mut fellows) = (ValueRuns::default(), vec![reader]);
            reader.stretches.iter().for_each(|it| passed.add(&between(it.lowest, it.position)));
            for (id, own) in self.groups.iter().filter(|it| groups[it.0].clients.contains(client)) {
                passed = passed.without(&own.waived);
                fellows.extend(self.readers_of(&groups[id]));
            }
            missed.all.add(&unfetched(&passed, &fellows));
        }
        missed
    }
}

fn between(from: Offset, to: Offset) -> ValueRuns {
    let (from, to) = (from.max(0).unsigned_abs(), to.max(0).unsigned_abs());
    ValueRuns::of(from, to.saturating_sub(from))
}

/// The records that ascending runs have at some offsets, without markers.
fn records_at(offsets: &ValueRuns, runs: &[RecordBatch]) -> ValueRuns {
    let mut records = ValueRuns::default();
    for (first, count) in offsets.to_runs() {
        let (first, end) = (first as Offset, (first + count) as Offset);
        let later = runs[runs.partition_point(|run| run.next_offset() <= first)..].iter();
        for run in later.take_while(|run| run.base_offset < end).filter(|run| run.kind.is_data()) {
            let (from, to) = (run.base_offset.max(first), run.next_offset().min(end));
            records.insert(key(run.leader_epoch, from), to.abs_diff(from));
        }
    }
    records
}
