//! What only a program's members need of the classic protocol: ids, and an assignor that all of
//! them offer (R10.14).

use super::state::{Effects, Group, Member, State};
use super::{MemberId, Subscription};
use crate::error_code::ErrorCode;
use crate::message::{Joining, RequestId};
use crate::program::{GroupDescription, Handle, Join, Newcomer, Offer};
use crate::time::Micros;

/// `group.max.session.timeout.ms`.
const SESSION_TIMEOUT_MAX: Micros = Micros::from_secs(1_800);

impl Group {
    /// Checks a JoinGroup, and lets its sender join.
    pub(super) fn admit(
        &mut self,
        to: RequestId,
        id: MemberId,
        join: &Join,
        effects: &mut Effects,
    ) -> Result<(), ErrorCode> {
        let &Join { ref offer, session_timeout, rebalance_timeout, newcomer } = join;
        let allowed = effects.config.group_min_session_timeout_ms..=SESSION_TIMEOUT_MAX;
        if !allowed.contains(&session_timeout) {
            return Err(ErrorCode::InvalidSessionTimeout);
        }
        if !offer.protocols.iter().any(|(name, _)| self.all_offer(offer.protocol_type, *name)) {
            return Err(ErrorCode::InconsistentGroupProtocol);
        }
        match newcomer {
            Some(Newcomer::AsksForId) => {
                self.pending.push((id, effects.out.now() + session_timeout));
                return Err(ErrorCode::MemberIdRequired);
            }
            None if !self.take_pending(id) => drop(self.index(id)?),
            _ => {}
        }
        let subscription = Subscription::default();
        let joining = Joining { subscription, session_timeout, rebalance_timeout };
        self.join(to, id, (joining, Some(offer)), effects);
        Ok(())
    }

    /// Forgets an id that was given out. Returns whether it had yet to join.
    pub(super) fn take_pending(&mut self, id: MemberId) -> bool {
        self.pending.extract_if(.., |(own, _)| *own == id).count() > 0
    }

    fn all_offer(&self, protocol_type: Handle, assignor: Handle) -> bool {
        let offers = |own: &Offer| {
            own.protocol_type == protocol_type && own.subscription(assignor).is_some()
        };
        self.members.iter().all(|member| member.offer.as_ref().is_some_and(offers))
    }

    /// The assignor with the most votes. Each member votes for the first of its own that all offer.
    fn assignor(&self) -> Option<Handle> {
        let vote = |member: &Member| {
            let Offer { protocol_type, protocols } = member.offer.as_ref()?;
            protocols.iter().map(|it| it.0).find(|name| self.all_offer(*protocol_type, *name))
        };
        let votes: Vec<Handle> = self.members.iter().filter_map(vote).collect();
        let count = |name: &Handle| votes.iter().filter(|vote| *vote == name).count();
        votes.iter().rev().copied().max_by_key(count)
    }

    pub fn describe(&self) -> GroupDescription {
        let is_known = self.generation > 0 || !self.offsets.is_empty() || !self.pending.is_empty();
        let state = match self.state {
            State::PreparingRebalance { .. } => Some("PreparingRebalance"),
            State::CompletingRebalance => Some("CompletingRebalance"),
            State::Stable if self.members.is_empty() => is_known.then_some("Empty"),
            State::Stable => Some("Stable"),
        };
        let assignor = self.assignor().unwrap_or_default();
        let member = |member: &Member| {
            let subscription = member.offer.as_ref().and_then(|own| own.subscription(assignor));
            (member.id, subscription.unwrap_or_default(), member.assignment)
        };
        let offer = self.members.first().and_then(|leader| leader.offer.as_ref());
        GroupDescription {
            id: self.id,
            state,
            protocol_type: offer.map(|own| own.protocol_type).unwrap_or_default(),
            assignor,
            members: self.members.iter().map(member).collect(),
        }
    }
}
