//! One group as its coordinator knows it, and what both protocols have in common.

use super::{
    CommittedOffset, Departure, GroupId, GroupProtocol, MemberId, NO_GENERATION, Subscription,
};
use crate::config::BrokerConfig;
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::io::Outbox;
use crate::message::{GroupAnswer, GroupCall, GroupRequest, GroupResponse, Joining, RequestId};
use crate::order;
use crate::program::{Commit, Handle, MemberCall, Offer};
use crate::time::{Micros, Time};
use crate::transaction::Decision;
use crate::types::{NodeId, PartitionId, ProducerId};
use crate::wait::{Timeout, Wait, WaitKind};

/// What a change of a group leaves for its broker to do.
pub(crate) struct Effects<'a> {
    pub out: &'a mut Outbox,
    pub config: &'a BrokerConfig,
    pub replies: Vec<(RequestId, GroupResponse)>,
    /// Whether the membership is to be written to the log.
    pub writes_members: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum State {
    /// Also when it has no members.
    Stable,
    /// Waits for its members to join, until `deadline` at most.
    PreparingRebalance { deadline: Time, delay: Option<InitialDelay> },
    /// Waits for the leader's assignment or, with KIP-848, for partitions to change hands.
    CompletingRebalance,
}

impl State {
    /// An error for the JoinGroup or SyncGroup that a member waits with.
    fn refusal(self, error: ErrorCode) -> GroupResponse {
        let answer = match self {
            State::PreparingRebalance { .. } => GroupAnswer::JoinGroup(Vec::new()),
            _ => GroupAnswer::SyncGroup(Vec::new()),
        };
        GroupResponse { error, generation: NO_GENERATION, answer }
    }
}

/// What the leader has assigned to a member; nothing if it has left the member out.
fn share<T: Clone + Default>(assignments: &[(MemberId, T)], member: MemberId) -> T {
    assignments.iter().find(|(id, _)| *id == member).map(|it| it.1.clone()).unwrap_or_default()
}

/// A group that was empty waits for further members (`group.initial.rebalance.delay.ms`).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct InitialDelay {
    pub until: Time,
    /// Whether one has come, so that the group waits once more.
    pub has_grown: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Group {
    pub id: GroupId,
    /// Ascending by partition.
    pub offsets: Vec<Commit>,
    /// Offsets that wait for the marker of their transaction (R11.8).
    pub held: Vec<(ProducerId, Commit)>,
    pub(super) protocol: GroupProtocol,
    /// With KIP-848, the group epoch.
    pub(super) generation: i32,
    pub(super) state: State,
    /// In the order of their joining. The first one leads a classic group.
    pub(super) members: Vec<Member>,
    /// Ids that were given out and haven't joined yet, each with the end of its session.
    pub(super) pending: Vec<(MemberId, Time)>,
}

/// Its lists of partitions ascend.
#[derive(Clone, Debug)]
pub(super) struct Member {
    pub id: MemberId,
    pub subscription: Subscription,
    pub session_timeout: Micros,
    pub rebalance_timeout: Micros,
    pub expires: Time,
    pub assigned: Vec<PartitionId>,
    /// A program's member has these in place of `subscription` and `assigned`.
    pub offer: Option<Offer>,
    pub assignment: Handle,
    /// Classic: whether it has joined in this rebalance, or waits for its assignment.
    pub is_waiting: bool,
    /// Classic: the JoinGroup or SyncGroup that it waits with, unless that was refused.
    pub request: Option<RequestId>,
    /// KIP-848: its member epoch, what it should have, and what it has to give up by when.
    pub epoch: i32,
    pub target: Vec<PartitionId>,
    pub revoking: Vec<PartitionId>,
    pub revokes_by: Time,
}

impl Member {
    pub fn new(id: MemberId) -> Member {
        Member {
            id,
            subscription: Subscription::default(),
            session_timeout: Micros::ZERO,
            rebalance_timeout: Micros::ZERO,
            expires: Time::NEVER,
            assigned: Vec::new(),
            offer: None,
            assignment: Handle::default(),
            is_waiting: false,
            request: None,
            epoch: 0,
            target: Vec::new(),
            revoking: Vec::new(),
            revokes_by: Time::NEVER,
        }
    }

    pub fn renew_session(&mut self, now: Time) {
        self.expires = now + self.session_timeout;
    }

    pub fn holds(&self, partition: &PartitionId) -> bool {
        self.assigned.binary_search(partition).is_ok() || self.revoking.contains(partition)
    }

    /// When it is removed unless something happens, and why. One that waits for the coordinator
    /// sends no heartbeats, and needs none.
    fn departure(&self) -> (Time, Departure) {
        let session = if self.is_waiting { Time::NEVER } else { self.expires };
        (session, Departure::SessionTimeout).min((self.revokes_by, Departure::RebalanceTimeout))
    }
}

impl Group {
    /// The end and the length of the session of a consumer's oldest member.
    pub fn session_of(&self, consumer: NodeId) -> Option<(Time, Micros)> {
        let own = self.members.iter().find(|it| it.id.consumer == consumer && !it.is_waiting)?;
        Some((own.expires, own.session_timeout))
    }

    /// The group with this id, which is added if it is new.
    pub fn of(groups: &mut Vec<Group>, id: GroupId) -> &mut Group {
        let index = groups.iter().position(|group| group.id == id).unwrap_or_else(|| {
            let (offsets, members) = (Vec::new(), Vec::new());
            let (protocol, state) = (GroupProtocol::Classic, State::Stable);
            groups.push(Group {
                id,
                offsets,
                held: Vec::new(),
                protocol,
                generation: 0,
                state,
                members,
                pending: Vec::new(),
            });
            groups.len() - 1
        });
        &mut groups[index]
    }

    pub fn store(&mut self, commit: Commit) {
        match self.offsets.binary_search_by_key(&commit.0.partition, |own| own.0.partition) {
            Ok(index) => self.offsets[index] = commit,
            Err(index) => self.offsets.insert(index, commit),
        }
    }

    pub fn hold(&mut self, producer: ProducerId, offsets: &[Commit]) {
        self.held.extend(offsets.iter().map(|commit| (producer, *commit)));
    }

    /// The committed offsets without their metadata.
    pub fn plain_offsets(&self) -> Vec<CommittedOffset> {
        self.offsets.iter().map(|(commit, _)| *commit).collect()
    }

    /// The committed offsets, unless a `wanted` partition has one in an open transaction (R11.8).
    /// Other such partitions are marked, since the member may get them before the response.
    pub(crate) fn stable_offsets(
        &self,
        wanted: &[PartitionId],
    ) -> Result<Vec<CommittedOffset>, ErrorCode> {
        let mut offsets = self.plain_offsets();
        for (_, (held, _)) in &self.held {
            if wanted.contains(&held.partition) {
                return Err(ErrorCode::UnstableOffsetCommit);
            }
            offsets.retain(|it| it.partition != held.partition);
            let index = offsets.partition_point(|it| it.partition < held.partition);
            offsets.insert(index, CommittedOffset { offset: super::UNSTABLE_OFFSET, ..*held });
        }
        Ok(offsets)
    }

    /// Takes a marker. Returns the offsets that it has committed.
    pub fn end_transaction(&mut self, producer: ProducerId, decision: Decision) -> Vec<Commit> {
        let own = self.held.extract_if(.., |it| it.0 == producer).map(|it| it.1);
        let committed: Vec<_> = own.filter(|_| decision == Decision::Commit).collect();
        committed.iter().for_each(|commit| self.store(*commit));
        committed
    }

    /// Handles a request about membership.
    ///
    /// # Errors
    /// The sender isn't the member that it thinks it is.
    pub fn handle(
        &mut self,
        to: RequestId,
        request: &GroupRequest,
        effects: &mut Effects,
    ) -> Result<(), ErrorCode> {
        match &request.call {
            GroupCall::JoinGroup(joining) => {
                self.join(to, request.member, (*joining, None), effects);
            }
            GroupCall::Program(MemberCall::Join(join)) => {
                self.admit(to, request.member, join, effects)?;
            }
            GroupCall::SyncGroup(all) => {
                let assign = |member: &mut Member| member.assigned = share(all, member.id);
                self.sync(to, self.current(request)?, assign, effects);
            }
            GroupCall::Program(MemberCall::Sync(all)) => {
                let assign = |member: &mut Member| member.assignment = share(all, member.id);
                self.sync(to, self.current(request)?, assign, effects);
            }
            GroupCall::Heartbeat => self.heartbeat(to, self.current(request)?, effects),
            GroupCall::ConsumerGroupHeartbeat(..) | GroupCall::LeaveGroup if request.leaves() => {
                match self.take_pending(request.member) {
                    true => self.try_to_complete_join(effects),
                    false => self.remove(self.index(request.member)?, Departure::Left, effects),
                }
                effects.replies.push((to, request.refusal(ErrorCode::None)));
            }
            GroupCall::ConsumerGroupHeartbeat(joining, owned) => {
                self.consumer_heartbeat(to, request, (*joining, owned), effects)?;
            }
            other => unreachable!("{other:?} is not about membership"),
        }
        Ok(())
    }

    /// Whether the sender may commit these offsets (R10.4).
    ///
    /// # Errors
    /// The partitions may be somebody else's by now.
    pub fn check_commit(
        &mut self,
        request: &GroupRequest,
        (offsets, is_plain): (&[Commit], bool),
        now: Time,
    ) -> Result<(), ErrorCode> {
        if request.generation == NO_GENERATION && self.members.is_empty() {
            return Ok(()); // a consumer that chooses its own partitions
        }
        if self.protocol == GroupProtocol::Consumer {
            let member = &self.members[self.index(request.member)?];
            let holds_all = offsets.iter().all(|(commit, _)| member.holds(&commit.partition));
            return if holds_all { Ok(()) } else { Err(ErrorCode::StaleMemberEpoch) };
        }
        let index = self.current(request)?;
        if is_plain && self.state == State::CompletingRebalance {
            return Err(ErrorCode::RebalanceInProgress);
        }
        self.members[index].renew_session(now);
        Ok(())
    }

    pub(super) fn index(&self, id: MemberId) -> Result<usize, ErrorCode> {
        self.members.iter().position(|member| member.id == id).ok_or(ErrorCode::UnknownMemberId)
    }

    /// The index of the sender, if it is a member in this generation.
    fn current(&self, request: &GroupRequest) -> Result<usize, ErrorCode> {
        let index = self.index(request.member)?;
        let is_current = request.generation == self.generation;
        if is_current { Ok(index) } else { Err(ErrorCode::IllegalGeneration) }
    }

    pub(super) fn add(&mut self, id: MemberId, joining: Joining, out: &mut Outbox) -> usize {
        let Joining { subscription, session_timeout, rebalance_timeout } = joining;
        let member = Member { subscription, session_timeout, rebalance_timeout, ..Member::new(id) };
        self.members.push(member);
        out.emit(Event::MemberJoined { group: self.id, member: id.consumer });
        self.members.len() - 1
    }

    /// Takes a member out of the list.
    pub(super) fn drop_member(&mut self, index: usize, why: Departure, out: &mut Outbox) {
        let member = self.members.remove(index).id.consumer;
        out.emit(Event::MemberRemoved { group: self.id, member, why });
    }

    /// Removes a member, and shares its partitions among the others.
    fn remove(&mut self, index: usize, why: Departure, effects: &mut Effects) {
        // A program can leave on one connection while it waits on another.
        let member = &self.members[index];
        if let Some(to) = member.request.filter(|_| member.offer.is_some()) {
            effects.replies.push((to, self.state.refusal(ErrorCode::UnknownMemberId)));
        }
        self.drop_member(index, why, effects.out);
        match self.protocol {
            GroupProtocol::Classic => {
                self.prepare_rebalance(None, effects);
                self.try_to_complete_join(effects);
            }
            GroupProtocol::Consumer => self.retarget(effects),
        }
    }

    pub(super) fn become_stable(&mut self, out: &mut Outbox) {
        self.state = State::Stable;
        let (group, generation, members) = (self.id, self.generation, self.members.len() as u16);
        out.emit(Event::RebalanceCompleted { group, generation, members });
    }

    pub fn next_timeout(&self) -> Time {
        let rebalance = match self.state {
            State::PreparingRebalance { deadline, delay } => {
                delay.map_or(deadline, |delay| delay.until.min(deadline))
            }
            State::Stable | State::CompletingRebalance => Time::NEVER,
        };
        let departures = self.members.iter().map(|member| member.departure().0);
        departures.chain(self.pending.iter().map(|it| it.1)).fold(rebalance, Time::min)
    }

    /// Removes members whose time is up, and ends a rebalance whose time is (R10.11).
    pub fn expire(&mut self, effects: &mut Effects) {
        let now = effects.out.now();
        self.pending.retain(|(_, expires)| *expires > now);
        while let Some(index) = self.members.iter().position(|it| it.departure().0 <= now) {
            self.remove(index, self.members[index].departure().1, effects);
        }
        self.try_to_complete_join(effects);
    }

    /// Forgets the request that a member waits with. Returns whether it was still unanswered.
    pub fn withdraw(&mut self, request: RequestId) -> bool {
        self.members.iter_mut().any(|it| it.request.take_if(|own| *own == request).is_some())
    }

    /// Refuses the JoinGroup or SyncGroup requests that wait.
    pub fn refuse_waiting(&mut self, error: ErrorCode, effects: &mut Effects) {
        for member in &mut self.members {
            member.is_waiting = false;
            member.renew_session(effects.out.now());
            effects.replies.extend(member.request.take().map(|to| (to, self.state.refusal(error))));
        }
    }

    /// Takes over a membership that was read from the log.
    pub(super) fn restore(
        &mut self,
        generation: i32,
        protocol: GroupProtocol,
        members: Vec<Member>,
        now: Time,
    ) {
        (self.generation, self.protocol, self.members) = (generation, protocol, members);
        for member in &mut self.members {
            order::sort(&mut member.assigned);
            member.target.clone_from(&member.assigned);
            member.renew_session(now);
        }
        if protocol == GroupProtocol::Consumer {
            self.compute_targets();
        }
    }

    /// The members that have to act before a partition is read, each with its session and its part
    /// in a rebalance.
    pub fn waits(
        &self,
        coordinator: NodeId,
        partition: PartitionId,
        config: &BrokerConfig,
    ) -> Vec<Wait> {
        let is_classic = self.protocol == GroupProtocol::Classic;
        let members = self.members.iter().filter(|member| !member.is_waiting);
        let (awaited, deadline): (Vec<&Member>, _) = match self.state {
            State::PreparingRebalance { delay: Some(delay), .. } => {
                let timeout = Timeout::until(
                    "group.initial.rebalance.delay.ms",
                    config.group_initial_rebalance_delay_ms,
                    delay.until,
                );
                return vec![Wait::new(WaitKind::InitialRebalance, coordinator).until(timeout)];
            }
            State::PreparingRebalance { deadline, .. } => (members.collect(), deadline),
            State::CompletingRebalance if is_classic => (members.take(1).collect(), Time::NEVER),
            _ => {
                let holder = members.clone().find(|member| member.holds(&partition));
                let next = members.clone().find(|member| member.target.contains(&partition));
                (Vec::from_iter(holder.or(next)), Time::NEVER)
            }
        };
        let setting =
            if is_classic { "session.timeout.ms" } else { "group.consumer.session.timeout.ms" };
        let mut waits = Vec::new();
        for member in awaited {
            let wait = |kind| {
                Wait::new(kind, coordinator)
                    .on(&[member.id.consumer])
                    .with(member.id.incarnation.into())
            };
            if self.state != State::Stable {
                let due = Some(deadline.min(member.revokes_by)).filter(|due| *due != Time::NEVER);
                waits.push(wait(WaitKind::Rebalance).until(due.map(|due| {
                    Timeout::until("max.poll.interval.ms", member.rebalance_timeout, due)
                })));
            }
            waits.push(wait(WaitKind::MemberSession).until(Timeout::until(
                setting,
                member.session_timeout,
                member.expires,
            )));
        }
        waits
    }
}
