//! The group coordinator: the leader of a partition of `__consumer_offsets` keeps the groups that
//! are stored there (classes `GroupCoordinatorService`, `CoordinatorRuntime`; R10.1 to R10.7).

use super::coordinator::Coordinator;
use super::{Broker, Timer};
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::group::calls::Sender;
use crate::group::{self, Effects, Group, GroupId, NO_GENERATION, Record};
use crate::internal::Content;
use crate::io::Outbox;
use crate::message::{GroupAnswer, GroupRequest, GroupResponse, RequestId};
use crate::partition::Partition;
use crate::program::{Commit, GroupDescription, Joined, MemberCall};
use crate::time::{Micros, Time};
use crate::transaction::{Decision, Identity};
use crate::types::{Acks, NodeId, Offset, PartitionId, ProducerId};
use crate::wait::Wait;
use std::collections::VecDeque;
use std::ops::Range;

pub(super) type GroupCoordinator = Coordinator<Groups>;

type Shard = super::coordinator::Shard<Groups>;

/// The groups of one partition.
#[derive(Clone, Debug, Default)]
pub(super) struct Groups {
    groups: Vec<Group>,
    /// These ascend by the offset that the high watermark has to reach.
    waiting: VecDeque<Waiting>,
    commits: VecDeque<(Offset, GroupId, Commit)>,
    markers: VecDeque<(Offset, ProducerId, Decision)>,
}

impl Groups {
    fn delete_offsets(
        &mut self,
        group: GroupId,
        is_gone: &dyn Fn(PartitionId) -> bool,
        out: &mut Outbox,
    ) {
        let offsets = Group::of(&mut self.groups, group).offsets.iter().map(place);
        for (partition, _) in offsets.filter(|(partition, _)| is_gone(*partition)) {
            out.emit(Event::OffsetCommitted { partition, group, offset: -1 });
        }
        self.forget(&|own, partition| own == group && is_gone(partition));
    }

    /// Drops some offsets, also those that wait for the high watermark.
    fn forget(&mut self, is_gone: &dyn Fn(GroupId, PartitionId) -> bool) {
        self.commits.retain(|(_, group, (own, _))| !is_gone(*group, own.partition));
        for group in &mut self.groups {
            let id = group.id;
            group.forget(&|partition| is_gone(id, partition));
        }
    }
}

/// A response that waits for the high watermark.
#[derive(Clone, Debug)]
struct Waiting {
    required: Offset,
    expires: Time,
    to: RequestId,
    /// `None` for a JoinGroup: it fails like the others, but its group answers it.
    response: Option<GroupResponse>,
}

impl Broker {
    /// Makes it a group coordinator for those of these partitions that it leads.
    #[must_use]
    pub fn with_offsets_topic(mut self, partitions: Range<u16>) -> Broker {
        self.coordinator = Some(Box::new(Coordinator::new(partitions)));
        self
    }

    /// When the session of a consumer ends, and how long a session lasts. `None` if this broker
    /// coordinates no such member, or if the member needs no heartbeats just now.
    pub fn member_session(&self, consumer: NodeId) -> Option<(Time, Micros)> {
        let shards = &self.coordinator.as_ref()?.shards;
        shards
            .iter()
            .flat_map(|shard| &shard.state.groups)
            .find_map(|group| group.session_of(consumer))
    }

    pub(super) fn handle_group(&mut self, to: RequestId, request: &GroupRequest, out: &mut Outbox) {
        let (sender, call) = (request.sender(to), request.call.clone());
        if matches!(call, MemberCall::FindCoordinator) {
            return self.respond(to, Box::new(self.find_coordinator(request)), out);
        }
        let shard = request.group.partition.and_then(|id| self.take_shard(id));
        let Some(mut shard) = shard else {
            return self.respond(to, Box::new(request.refusal(ErrorCode::NotCoordinator)), out);
        };
        if let Err(error) = self.serve_group(&mut shard, sender, call, out) {
            self.send_to(sender.request, request.refusal(error), out);
        }
        self.put_back(shard, out);
    }

    /// The leader of the group's partition, as far as this broker knows (R10.1).
    fn find_coordinator(&self, request: &GroupRequest) -> GroupResponse {
        match self.live_leader(request.group.partition) {
            Some(leader) => success(GroupAnswer::FindCoordinator(Some(leader))),
            None => request.refusal(ErrorCode::CoordinatorNotAvailable),
        }
    }

    fn serve_group(
        &mut self,
        shard: &mut Shard,
        sender: Sender,
        call: MemberCall,
        out: &mut Outbox,
    ) -> Result<(), ErrorCode> {
        shard.check_loaded(out.now())?;
        let (id, to) = (sender.group, sender.request);
        let group = Group::of(&mut shard.state.groups, id);
        let answer = match call {
            MemberCall::Commit(offsets, transaction) => {
                return self.commit(shard, sender, (offsets, transaction.map(|it| it.1)), out);
            }
            MemberCall::FetchOffsets => group.fetch_offsets(sender)?,
            MemberCall::FetchStableOffsets(wanted) => group.stable_offsets(&wanted)?,
            MemberCall::Describe => GroupAnswer::DescribeGroups(group.describe()),
            MemberCall::Delete => {
                group.check_deletion()?;
                self.write_group(shard.partition, (id, Record::Deleted), None, out)?;
                shard.state.delete_offsets(id, &|_| true, out);
                shard.state.groups.retain(|group| group.id != id);
                GroupAnswer::DeleteGroups
            }
            MemberCall::DeleteOffsets(partitions) => {
                let (used, unused) = group.split_by_use(&partitions, &self.known.image)?;
                if !unused.is_empty() {
                    let record = Record::OffsetsDeleted(unused.clone());
                    self.write_group(shard.partition, (id, record), None, out)?;
                    shard.state.delete_offsets(id, &|own| unused.contains(&own), out);
                }
                GroupAnswer::OffsetDelete(used)
            }
            call => {
                if matches!(call, MemberCall::Join(_)) && self.is_new_coordinator() {
                    self.wait(shard, to, None, out.now());
                }
                return self.change(shard, id, out, |own, all| own.handle(sender, &call, all));
            }
        };
        self.answer(shard, to, success(answer), out);
        Ok(())
    }

    fn is_new_coordinator(&self) -> bool {
        self.known.features.new_group_coordinator
    }

    /// Writes offsets (R10.3). Those of a producer count once its transaction is committed (R11.8).
    fn commit(
        &mut self,
        shard: &mut Shard,
        sender: Sender,
        (mut offsets, producer): (Vec<Commit>, Option<Identity>),
        out: &mut Outbox,
    ) -> Result<(), ErrorCode> {
        offsets.retain(|(own, _)| !self.known.image.has_deleted(own.partition));
        if offsets.is_empty() {
            return Err(ErrorCode::UnknownTopicOrPartition);
        }
        let id = sender.group;
        let group = Group::of(&mut shard.state.groups, id);
        let is_fenced =
            self.known.features.groups_fence_transactions && sender.generation != NO_GENERATION;
        if producer.is_none() || is_fenced {
            group.check_commit(sender, (&offsets, producer.is_none()), out.now())?;
        }
        let record = Record::Commit(offsets.clone());
        let end = self.write_group(shard.partition, (id, record), producer, out)?;
        let answer = if let Some(producer) = producer {
            group.hold(producer.id, &offsets);
            GroupAnswer::TxnOffsetCommit
        } else {
            if self.is_new_coordinator() {
                offsets.iter().for_each(|commit| group.store(*commit));
            }
            shard.state.commits.extend(offsets.iter().map(|commit| (end, id, *commit)));
            GroupAnswer::OffsetCommit
        };
        self.answer(shard, sender.request, success(answer), out);
        Ok(())
    }

    /// R10.7. No partition's id is used twice, so the log needs no tombstones for this.
    pub(super) fn forget_offsets_of_deleted_topics(&mut self) {
        for shard in self.coordinator.iter_mut().flat_map(|own| &mut own.shards) {
            shard.state.forget(&|_, id| self.known.image.has_deleted(id));
        }
    }

    /// A marker was appended, with this end offset. If the partition holds groups, the marker
    /// decides their offsets once it is committed.
    pub(super) fn note_marker_for_groups(
        &mut self,
        id: PartitionId,
        marker: (Offset, ProducerId, Decision),
    ) {
        let mut shards = self.coordinator.iter_mut().flat_map(|own| &mut own.shards);
        if let Some(shard) = shards.find(|shard| shard.partition == id) {
            shard.state.markers.push_back(marker);
        }
    }

    /// Lets `change` work on a group, then writes and answers what that asks for.
    fn change<T>(
        &mut self,
        shard: &mut Shard,
        id: GroupId,
        out: &mut Outbox,
        change: impl FnOnce(&mut Group, &mut Effects) -> T,
    ) -> T {
        let (group, config) = (Group::of(&mut shard.state.groups, id), &self.known.config);
        let (image, replies) = (&self.known.image, Vec::new());
        let mut effects = Effects { out, config, image, replies, writes_members: false };
        let result = change(group, &mut effects);
        let Effects { mut replies, writes_members, .. } = effects;
        if writes_members
            && let Err(error) = self.write_group(shard.partition, (id, group.record()), None, out)
        {
            replies.iter_mut().for_each(|(_, response)| response.error = error);
            let (config, image) = (&self.known.config, &self.known.image);
            let mut effects = Effects { out, config, image, replies, writes_members };
            group.members_not_written(&mut effects);
            replies = effects.replies;
        }
        for (to, response) in replies {
            self.answer(shard, to, response, out);
        }
        result
    }

    fn write_group(
        &mut self,
        id: PartitionId,
        (group, record): (GroupId, Record),
        producer: Option<Identity>,
        out: &mut Outbox,
    ) -> Result<Offset, ErrorCode> {
        let acks = if self.is_new_coordinator() { Acks::Leader } else { Acks::All };
        self.write_state(id, (Content::Group(group, record), producer), acks, out)
    }

    /// Sends a response now, or once everything that is in the log is committed (R10.6).
    fn answer(
        &mut self,
        shard: &mut Shard,
        to: RequestId,
        response: GroupResponse,
        out: &mut Outbox,
    ) {
        let waits = match &response.answer {
            // Only a join without a rebalance writes the membership.
            GroupAnswer::JoinGroup(joined) => {
                response.error.is_none() && (joined.replaced.is_some() || joined.leader.is_none())
            }
            GroupAnswer::OffsetCommit
            | GroupAnswer::TxnOffsetCommit
            | GroupAnswer::SyncGroup(_) => response.error.is_none(),
            _ => self.is_new_coordinator(),
        };
        match waits {
            true => self.wait(shard, to, Some(response), out.now()),
            false => self.send_to(to, response, out),
        }
    }

    fn send_to(&mut self, to: RequestId, response: GroupResponse, out: &mut Outbox) {
        self.respond(to, Box::new(response), out);
    }

    fn wait(&self, shard: &mut Shard, to: RequestId, response: Option<GroupResponse>, now: Time) {
        let required = self.partition(shard.partition).map_or(0, |it| it.log.log_end_offset());
        let expires = now + self.known.config.offsets_commit_timeout_ms;
        shard.state.waiting.push_back(Waiting { required, expires, to, response });
    }

    /// A partition's leader or high watermark has changed. If it holds groups, this broker may
    /// have to load them, give them up, or answer.
    pub(super) fn coordinate(&mut self, id: PartitionId, out: &mut Outbox) {
        if self.coordinator.as_ref().is_some_and(|own| own.is_about(id))
            && let Some(shard) = self.take_shard(id)
        {
            let cause = out.cause();
            self.put_back(shard, out);
            out.resume(cause);
        }
    }

    /// Becomes the coordinator of a partition's groups, unless it is already (R10.5).
    pub(super) fn load_groups(&mut self, id: PartitionId, out: &mut Outbox) {
        let Some(coordinator) = &self.coordinator else { return };
        let is_loaded = coordinator.shards.iter().any(|shard| shard.partition == id);
        let hosted = self.partition(id).filter(|_| coordinator.is_about(id));
        let Some(partition) = hosted.filter(|_| !is_loaded) else { return };
        let groups = group::load(partition.log.records(), out.now());
        let mut state = Groups { groups, ..Groups::default() };
        state.forget(&|_, id| self.known.image.has_deleted(id));
        let loaded = out.emit(Event::CoordinatorLoaded { partition: id });
        for Group { id: group, offsets, .. } in &state.groups {
            for (partition, offset) in offsets.iter().map(place) {
                out.emit_because(Event::OffsetLoaded { partition, group: *group, offset }, loaded);
            }
        }
        self.put_back(Shard::loading(id, partition.log.records(), state, out.now()), out);
    }

    fn take_shard(&mut self, id: PartitionId) -> Option<Shard> {
        self.coordinator.as_mut()?.take(id)
    }

    /// Sends the responses that need not wait any longer, and keeps the shard if this broker still
    /// leads its partition.
    fn put_back(&mut self, mut shard: Shard, out: &mut Outbox) {
        let Some(partition) = self.partition(shard.partition).filter(|it| it.is_leader()) else {
            return self.resign(shard, out);
        };
        let reached = match self.known.features.commits_wait_for_high_watermark {
            true => partition.log.high_watermark(),
            false => partition.log.log_end_offset(),
        };
        let cause = out.cause();
        while let Some((_, group, commit)) = shard.state.commits.pop_front_if(|it| it.0 <= reached)
        {
            if !self.is_new_coordinator() {
                Group::of(&mut shard.state.groups, group).store(commit);
            }
            let (partition, offset) = place(&commit);
            out.emit_because(Event::OffsetCommitted { partition, group, offset }, cause);
        }
        while let Some((_, producer, decision)) =
            shard.state.markers.pop_front_if(|it| it.0 <= reached)
        {
            for own in &mut shard.state.groups {
                for (partition, offset) in own.end_transaction(producer, decision).iter().map(place)
                {
                    out.emit_because(
                        Event::OffsetCommitted { partition, group: own.id, offset },
                        cause,
                    );
                }
            }
        }
        while let Some(waiting) = shard.state.waiting.pop_front_if(|it| it.required <= reached) {
            let Some(response) = waiting.response else { continue };
            if response.answer == GroupAnswer::OffsetCommit {
                let (partition, end) = (shard.partition, waiting.required);
                out.emit_because(Event::CommitAcknowledged { partition, end }, cause);
            }
            self.send_to(waiting.to, response, out);
        }
        let first = shard.state.waiting.front().map_or(Time::NEVER, |waiting| waiting.expires);
        let next = shard.state.groups.iter().map(Group::next_timeout).fold(first, Time::min);
        self.timers.set_earliest(Timer::Groups as usize, next);
        self.coordinator.as_mut().expect("it has a shard").shards.push(shard);
    }

    fn resign(&mut self, mut shard: Shard, out: &mut Outbox) {
        out.emit(Event::CoordinatorResigned { partition: shard.partition });
        while let Some(waiting) = shard.state.waiting.pop_front() {
            self.refuse(&mut shard, waiting, ErrorCode::NotCoordinator, out);
        }
        for id in shard.state.groups.iter().map(|group| group.id).collect::<Vec<_>>() {
            self.change(&mut shard, id, out, |group, effects| {
                group.refuse_waiting(ErrorCode::NotCoordinator, effects);
            });
        }
    }

    fn refuse(&mut self, shard: &mut Shard, waiting: Waiting, error: ErrorCode, out: &mut Outbox) {
        let Waiting { to, response, .. } = waiting;
        let join = || {
            let is_open = shard.state.groups.iter_mut().any(|group| group.withdraw(to));
            is_open.then(|| success(GroupAnswer::JoinGroup(Joined::default())))
        };
        if let Some(response) = response.or_else(join) {
            self.send_to(to, GroupResponse { error, ..response }, out);
        }
    }

    /// Fails what has waited too long for the high watermark, and removes silent members.
    pub(super) fn expire_groups(&mut self, out: &mut Outbox) {
        let (now, cause) = (out.now(), out.cause());
        let shards = self.coordinator.as_mut().map(|own| std::mem::take(&mut own.shards));
        for mut shard in shards.unwrap_or_default() {
            while let Some(waiting) = shard.state.waiting.pop_front_if(|it| it.expires <= now) {
                if !self.is_new_coordinator() {
                    // The record stays in the log, but only the next coordinator will read it.
                    shard.state.commits.retain(|(end, ..)| *end > waiting.required);
                }
                out.resume(cause);
                self.refuse(&mut shard, waiting, ErrorCode::CoordinatorNotAvailable, out);
            }
            let due = shard.state.groups.iter().filter(|group| group.next_timeout() <= now);
            for id in due.map(|group| group.id).collect::<Vec<_>>() {
                out.resume(cause);
                if self.partition(shard.partition).is_some_and(Partition::is_leader) {
                    self.change(&mut shard, id, out, Group::expire);
                }
            }
            self.put_back(shard, out);
        }
    }

    /// The groups that this broker coordinates.
    pub(super) fn list_groups(&self, now: Time) -> Result<Vec<GroupDescription>, ErrorCode> {
        let shards = || self.coordinator.iter().flat_map(|own| &own.shards);
        shards().try_for_each(|shard| shard.check_loaded(now))?;
        Ok(shards().flat_map(|shard| &shard.state.groups).filter_map(Group::describe).collect())
    }

    /// See [`Group::waits`].
    pub fn group_waits(&self, id: GroupId, partition: PartitionId) -> Vec<Wait> {
        let shards = self.coordinator.iter().flat_map(|own| &own.shards);
        let group = shards.flat_map(|shard| &shard.state.groups).find(|group| group.id == id);
        group.map_or_else(Vec::new, |group| group.waits(self.id(), partition, &self.known.config))
    }
}

/// A commit as events report it. Any negative offset means that there is none.
fn place((commit, _): &Commit) -> (PartitionId, Offset) {
    (commit.partition, commit.offset.max(-1))
}

fn success(answer: GroupAnswer) -> GroupResponse {
    GroupResponse { error: ErrorCode::None, generation: NO_GENERATION, answer }
}
