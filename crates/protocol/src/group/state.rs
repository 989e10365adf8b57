//! One group as its coordinator knows it, and what both protocols have in common.

use super::calls::Sender;
use super::member::Member;
use super::{Departure, GroupId, GroupProtocol, MemberId, NO_GENERATION};
use crate::config::BrokerConfig;
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::io::Outbox;
use crate::message::{GroupAnswer, GroupResponse, RequestId};
use crate::metadata::MetadataImage;
use crate::program::{Commit, GroupDescription, Handle, Joined, MemberCall, Share};
use crate::time::{Micros, Time};
use crate::types::{NodeId, PartitionId, ProducerId};
use crate::wait::{Timeout, Wait, WaitKind};

/// What a change of a group leaves for its broker to do.
pub(crate) struct Effects<'a> {
    pub out: &'a mut Outbox,
    pub config: &'a BrokerConfig,
    pub image: &'a MetadataImage,
    pub replies: Vec<(RequestId, GroupResponse)>,
    /// Whether the membership is to be written to the log.
    pub writes_members: bool,
}

impl Effects<'_> {
    pub(super) fn reply(&mut self, to: RequestId, generation: i32, answer: GroupAnswer) {
        self.replies.push((to, GroupResponse { error: ErrorCode::None, generation, answer }));
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) enum State {
    /// Also when it has no members.
    #[default]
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
            State::PreparingRebalance { .. } => GroupAnswer::JoinGroup(Joined::default()),
            _ => GroupAnswer::SyncGroup(Share::default()),
        };
        GroupResponse { error, generation: NO_GENERATION, answer }
    }
}

/// A group that was empty waits for further members (`group.initial.rebalance.delay.ms`).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct InitialDelay {
    pub until: Time,
    /// Whether one has come, so that the group waits once more.
    pub has_grown: bool,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Group {
    pub id: GroupId,
    /// Whether anybody has joined or committed. A question alone makes no group.
    pub(super) exists: bool,
    /// Ascending by partition.
    pub offsets: Vec<Commit>,
    /// Offsets that wait for the marker of their transaction (R11.8).
    pub held: Vec<(ProducerId, Commit)>,
    pub(super) protocol: GroupProtocol,
    pub(super) protocol_type: Handle,
    pub(super) assignor: Handle,
    /// With KIP-848, the offset of the metadata in which the members' topics were looked up.
    pub(super) resolved_at: i64,
    /// With KIP-848, the group epoch.
    pub(super) generation: i32,
    pub(super) state: State,
    /// In the order of their joining. The first one leads a classic group.
    pub(super) members: Vec<Member>,
    /// Ids that were given out and haven't joined yet, each with the end of its session.
    pub(super) pending: Vec<(MemberId, Time)>,
}

impl Group {
    /// The end and the length of the session of a consumer's oldest member.
    pub(crate) fn session_of(&self, consumer: NodeId) -> Option<(Time, Micros)> {
        let own = self.members.iter().find(|it| it.id.consumer == consumer && !it.is_waiting)?;
        Some((own.expires, own.session_timeout))
    }

    /// The group with this id, which is added if it is new.
    pub(crate) fn of(groups: &mut Vec<Group>, id: GroupId) -> &mut Group {
        let index = groups.iter().position(|group| group.id == id).unwrap_or_else(|| {
            groups.push(Group { id, ..Group::default() });
            groups.len() - 1
        });
        &mut groups[index]
    }

    /// Handles a request about membership.
    ///
    /// # Errors
    /// The sender isn't the member that it thinks it is.
    pub(crate) fn handle(
        &mut self,
        sender: Sender,
        call: &MemberCall,
        effects: &mut Effects,
    ) -> Result<(), ErrorCode> {
        let to = sender.request;
        match call {
            MemberCall::Join(join) => self.admit(sender, join, effects)?,
            MemberCall::Sync(shares) => self.sync(to, self.current(sender)?, shares, effects),
            MemberCall::Heartbeat => self.heartbeat(to, self.current(sender)?, effects),
            MemberCall::Report(report) => self.consumer_heartbeat(sender, report, effects)?,
            MemberCall::Leave | MemberCall::Dismiss => {
                match (call, self.holder_of(sender.instance)) {
                    (MemberCall::Dismiss, Some(own)) => self.remove(own, Departure::Left, effects),
                    _ if self.take_pending(sender) => self.try_to_complete_join(effects),
                    _ => self.remove(self.identify(sender)?, Departure::Left, effects),
                }
                effects.reply(to, NO_GENERATION, GroupAnswer::LeaveGroup);
            }
            _ => unreachable!("the call is not about membership"),
        }
        Ok(())
    }

    /// Sets the protocol. An empty group that changes it keeps only its offsets.
    pub(super) fn begin_with(&mut self, protocol: GroupProtocol, protocol_type: Handle) {
        if self.protocol != protocol && self.members.is_empty() {
            self.generation = 0;
        }
        (self.exists, self.protocol, self.protocol_type) = (true, protocol, protocol_type);
    }

    /// `None` if there is no such group.
    pub(crate) fn describe(&self) -> Option<GroupDescription> {
        let Group { id, protocol, generation, protocol_type, assignor, .. } = *self;
        let is_behind = |it: &Member| it.epoch != generation || !it.has_its_target();
        let state = match (protocol, self.state) {
            (_, State::PreparingRebalance { .. }) => "PreparingRebalance",
            _ if self.members.is_empty() => "Empty",
            (GroupProtocol::Classic, State::CompletingRebalance) => "CompletingRebalance",
            (GroupProtocol::Consumer, _) if self.members.iter().any(is_behind) => "Reconciling",
            _ => "Stable",
        };
        let members = self.exists.then(|| self.members.clone())?;
        Some(GroupDescription { id, protocol, state, generation, protocol_type, assignor, members })
    }

    pub(super) fn index(&self, id: MemberId) -> Result<usize, ErrorCode> {
        self.members.iter().position(|member| member.id == id).ok_or(ErrorCode::UnknownMemberId)
    }

    /// The index of the static member with this `group.instance.id`.
    pub(super) fn holder_of(&self, instance: Option<&str>) -> Option<usize> {
        instance?;
        self.members.iter().position(|member| member.instance.as_deref() == instance)
    }

    /// The index of the sender, unless it was removed or replaced (R10.15).
    pub(super) fn identify(&self, sender: Sender) -> Result<usize, ErrorCode> {
        match self.holder_of(sender.instance) {
            Some(index) if self.members[index].id != sender.id => Err(ErrorCode::FencedInstanceId),
            None if sender.instance.is_some() => Err(ErrorCode::UnknownMemberId),
            _ => self.index(sender.id),
        }
    }

    /// The index of the sender, if it is a member of the classic protocol in this generation.
    pub(super) fn current(&self, sender: Sender) -> Result<usize, ErrorCode> {
        let index = self.identify(sender)?;
        let generation = match (self.protocol, &self.members[index]) {
            (GroupProtocol::Classic, _) => self.generation,
            (_, Member { offer: Some(_), epoch, .. }) => *epoch,
            _ => return Err(ErrorCode::UnknownMemberId),
        };
        if sender.generation == generation { Ok(index) } else { Err(ErrorCode::IllegalGeneration) }
    }

    pub(super) fn add(&mut self, sender: Sender, out: &mut Outbox) -> usize {
        self.members.push(Member::new(sender));
        out.emit(Event::MemberJoined { group: self.id, member: sender.id.consumer });
        self.members.len() - 1
    }

    /// Gives a static member's place and partitions to the sender (R10.15). Returns `index`.
    pub(super) fn replace(&mut self, index: usize, sender: Sender, effects: &mut Effects) -> usize {
        self.refuse(index, ErrorCode::FencedInstanceId, effects);
        let (group, own) = (self.id, &mut self.members[index]);
        let member = std::mem::replace(&mut own.id, sender.id).consumer;
        (own.epoch, own.acts_by) = (0, Time::NEVER);
        own.held_since.clear();
        if member != sender.id.consumer {
            effects.out.emit(Event::MemberRemoved { group, member, why: Departure::Replaced });
        }
        effects.out.emit(Event::MemberJoined { group, member: sender.id.consumer });
        index
    }

    /// Takes a member out of the list.
    pub(super) fn drop_member(&mut self, index: usize, why: Departure, out: &mut Outbox) {
        let member = self.members.remove(index).id.consumer;
        out.emit(Event::MemberRemoved { group: self.id, member, why });
    }

    /// Removes a member, and shares its partitions among the others.
    pub(super) fn remove(&mut self, index: usize, why: Departure, effects: &mut Effects) {
        // A member can leave on one connection while it waits on another.
        self.refuse(index, ErrorCode::UnknownMemberId, effects);
        self.drop_member(index, why, effects.out);
        if self.downgrade() {
            self.prepare_rebalance(None, effects);
            self.try_to_complete_join(effects);
        } else {
            self.retarget(effects);
        }
    }

    pub(super) fn become_stable(&mut self, out: &mut Outbox) {
        self.state = State::Stable;
        let (group, generation, members) = (self.id, self.generation, self.members.len() as u16);
        out.emit(Event::RebalanceCompleted { group, generation, members });
    }

    pub(crate) fn next_timeout(&self) -> Time {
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
    pub(crate) fn expire(&mut self, effects: &mut Effects) {
        let now = effects.out.now();
        self.pending.retain(|(_, expires)| *expires > now);
        while let Some(index) = self.members.iter().position(|it| it.departure().0 <= now) {
            self.remove(index, self.members[index].departure().1, effects);
        }
        self.try_to_complete_join(effects);
    }

    /// Forgets the request that a member waits with. Returns whether it was still unanswered.
    pub(crate) fn withdraw(&mut self, request: RequestId) -> bool {
        self.members.iter_mut().any(|it| it.request.take_if(|own| *own == request).is_some())
    }

    /// Refuses the JoinGroup or SyncGroup requests that wait.
    pub(crate) fn refuse_waiting(&mut self, error: ErrorCode, effects: &mut Effects) {
        (0..self.members.len()).for_each(|index| self.refuse(index, error, effects));
    }

    fn refuse(&mut self, index: usize, error: ErrorCode, effects: &mut Effects) {
        let member = &mut self.members[index];
        member.is_waiting = false;
        member.renew_session(effects.out.now());
        effects.replies.extend(member.request.take().map(|to| (to, self.state.refusal(error))));
    }

    /// The members that have to act before a partition is read, each with its session and its part
    /// in a rebalance.
    pub(crate) fn waits(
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
                let due = Some(deadline.min(member.acts_by)).filter(|due| *due != Time::NEVER);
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
