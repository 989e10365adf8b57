//! The classic protocol: every member joins again, and the leader assigns (class `ClassicGroup`;
//! R10.10).

use super::state::{Effects, Group, InitialDelay, Member, State};
use super::{Departure, GroupProtocol, MemberId};
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::message::{GroupAnswer, GroupResponse, Joining, RequestId};
use crate::program::{MemberAnswer, Offer};

impl Group {
    pub(super) fn join(
        &mut self,
        to: RequestId,
        id: MemberId,
        (joining, offer): (Joining, Option<&Offer>),
        effects: &mut Effects,
    ) {
        let (known, was_empty) = (self.index(id).ok(), self.members.is_empty());
        // A member that has only missed an answer gets it again. The leader may have news.
        if let Some(index) = known
            && self.members[index].offer.as_ref() == offer
            && (self.state == State::CompletingRebalance
                || self.state == State::Stable && index > 0)
        {
            self.members[index].renew_session(effects.out.now());
            return effects.replies.push((to, self.joined(index)));
        }
        self.protocol = GroupProtocol::Classic;
        let index = known.unwrap_or_else(|| self.add(id, joining, effects.out));
        let member = &mut self.members[index];
        (member.session_timeout, member.rebalance_timeout) =
            (joining.session_timeout, joining.rebalance_timeout);
        member.offer = offer.cloned();
        if let (State::PreparingRebalance { delay: Some(delay), .. }, None) =
            (&mut self.state, known)
        {
            delay.has_grown = true;
        }
        let until = effects.out.now() + effects.config.group_initial_rebalance_delay_ms;
        let delay = was_empty.then_some(InitialDelay { until, has_grown: false });
        self.prepare_rebalance(delay, effects);
        (self.members[index].is_waiting, self.members[index].request) = (true, Some(to));
        self.try_to_complete_join(effects);
    }

    /// Starts a rebalance, unless members are joining already.
    pub(super) fn prepare_rebalance(&mut self, delay: Option<InitialDelay>, effects: &mut Effects) {
        match self.state {
            State::PreparingRebalance { .. } => return,
            State::CompletingRebalance => {
                self.refuse_waiting(ErrorCode::RebalanceInProgress, effects);
            }
            State::Stable => drop(effects.out.emit(Event::RebalanceStarted { group: self.id })),
        }
        let longest = self.members.iter().map(|member| member.rebalance_timeout).max();
        let deadline = effects.out.now() + longest.unwrap_or_default();
        self.state = State::PreparingRebalance { deadline, delay };
    }

    /// The assignment couldn't be written, so the members have to join again.
    pub fn members_not_written(&mut self, effects: &mut Effects) {
        if self.protocol == GroupProtocol::Classic && !self.members.is_empty() {
            self.prepare_rebalance(None, effects);
        }
    }

    /// Starts the next generation if everybody has joined, or the time for that is up.
    pub(super) fn try_to_complete_join(&mut self, effects: &mut Effects) {
        let State::PreparingRebalance { deadline, delay } = &mut self.state else { return };
        let now = effects.out.now();
        if let Some(over) = delay.take_if(|delay| delay.until <= now)
            && over.has_grown
        {
            let until = now + effects.config.group_initial_rebalance_delay_ms;
            *delay = Some(InitialDelay { until, has_grown: false }).filter(|_| until > now);
        }
        let all_joined = self.pending.is_empty() && self.members.iter().all(|it| it.is_waiting);
        if now < *deadline && !(all_joined && (delay.is_none() || self.members.is_empty())) {
            return;
        }
        while let Some(late) = self.members.iter().position(|member| !member.is_waiting) {
            self.drop_member(late, Departure::RebalanceTimeout, effects.out);
        }
        self.generation += 1;
        if self.members.is_empty() {
            effects.writes_members = true;
            return self.become_stable(effects.out);
        }
        self.state = State::CompletingRebalance;
        for index in 0..self.members.len() {
            let response = self.joined(index);
            let member = &mut self.members[index];
            member.is_waiting = false;
            member.renew_session(now);
            effects.replies.extend(member.request.take().map(|to| (to, response)));
        }
    }

    /// The answer to a member's JoinGroup. Only the leader is told who the members are.
    fn joined(&self, index: usize) -> GroupResponse {
        if self.members[index].offer.is_some() {
            return self.response(GroupAnswer::Program(MemberAnswer::Joined(self.describe())));
        }
        let members = self.members.iter().map(|member| (member.id, member.subscription));
        self.response(GroupAnswer::JoinGroup(members.filter(|_| index == 0).collect()))
    }

    fn response(&self, answer: GroupAnswer) -> GroupResponse {
        GroupResponse { error: ErrorCode::None, generation: self.generation, answer }
    }

    pub(super) fn sync(
        &mut self,
        to: RequestId,
        index: usize,
        assign: impl Fn(&mut Member),
        effects: &mut Effects,
    ) {
        if let State::PreparingRebalance { .. } = self.state {
            let response = self.response(GroupAnswer::SyncGroup(Vec::new()));
            let error = ErrorCode::RebalanceInProgress;
            return effects.replies.push((to, GroupResponse { error, ..response }));
        }
        (self.members[index].is_waiting, self.members[index].request) = (true, Some(to));
        if self.state == State::CompletingRebalance {
            if index > 0 {
                return;
            }
            self.members.iter_mut().for_each(assign);
            effects.writes_members = true;
            self.become_stable(effects.out);
        }
        for index in 0..self.members.len() {
            let member = &mut self.members[index];
            let Some(to) = member.request.take() else { continue };
            member.is_waiting = false;
            member.renew_session(effects.out.now());
            let answer = match member.offer {
                Some(_) => GroupAnswer::Program(MemberAnswer::Synced(member.assignment)),
                None => GroupAnswer::SyncGroup(member.assigned.clone()),
            };
            effects.replies.push((to, self.response(answer)));
        }
    }

    /// The answer to a heartbeat is how a member learns of a rebalance.
    pub(super) fn heartbeat(&mut self, to: RequestId, index: usize, effects: &mut Effects) {
        self.members[index].renew_session(effects.out.now());
        let error = match self.state {
            State::PreparingRebalance { .. } => ErrorCode::RebalanceInProgress,
            State::Stable | State::CompletingRebalance => ErrorCode::None,
        };
        effects
            .replies
            .push((to, GroupResponse { error, ..self.response(GroupAnswer::Heartbeat) }));
    }
}
