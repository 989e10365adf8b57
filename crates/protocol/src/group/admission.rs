//! Who may join with the classic protocol: ids, instances, and an assignor that all members offer
//! (R10.14, R10.15).

use super::GroupProtocol;
use super::calls::Sender;
use super::member::Member;
use super::state::{Effects, Group};
use crate::error_code::ErrorCode;
use crate::program::{Handle, Join, Newcomer, Offer};
use crate::time::Micros;

/// `group.max.session.timeout.ms`.
const SESSION_TIMEOUT_MAX: Micros = Micros::from_secs(1_800);

/// What the sender of a JoinGroup is to its group.
#[derive(Clone, Copy)]
pub(super) enum Joiner {
    New,
    /// With its index.
    Known(usize),
    /// A new process of the static member with this index.
    Successor(usize),
}

impl Group {
    /// Checks a JoinGroup, and lets its sender join.
    pub(super) fn admit(
        &mut self,
        sender: Sender,
        join: &Join,
        effects: &mut Effects,
    ) -> Result<(), ErrorCode> {
        let allowed = effects.config.group_min_session_timeout_ms..=SESSION_TIMEOUT_MAX;
        if join.checks_session && !allowed.contains(&join.session_timeout) {
            return Err(ErrorCode::InvalidSessionTimeout);
        }
        let Offer { protocol_type, ref protocols } = join.offer;
        let is_mixed = self.protocol == GroupProtocol::Consumer && !self.members.is_empty();
        if protocol_type == Handle::default()
            || !self.members.is_empty() && protocol_type != self.protocol_type
            || !protocols.iter().any(|(name, _)| self.all_offer(*name))
            || is_mixed && join.topics.is_none()
        {
            return Err(ErrorCode::InconsistentGroupProtocol);
        }
        let joiner = match (join.newcomer, self.holder_of(sender.instance)) {
            (Some(Newcomer::AsksForId), _) if sender.instance.is_none() => {
                self.exists = true;
                self.pending.push((sender.id, effects.out.now() + join.session_timeout));
                return Err(ErrorCode::MemberIdRequired);
            }
            (Some(_), Some(index)) => Joiner::Successor(index),
            (Some(_), None) => self.index(sender.id).map_or(Joiner::New, Joiner::Known),
            (None, None) if self.take_pending(sender) => Joiner::New,
            (None, _) => Joiner::Known(self.identify(sender)?),
        };
        if is_mixed {
            self.join_as_guest(sender, joiner, join, effects);
        } else {
            self.begin_with(GroupProtocol::Classic, protocol_type);
            self.join(sender, joiner, join, effects);
        }
        Ok(())
    }

    /// Gives the sender of a JoinGroup its place among the members. Returns its index.
    pub(super) fn seat(
        &mut self,
        sender: Sender,
        joiner: Joiner,
        join: &Join,
        effects: &mut Effects,
    ) -> usize {
        let index = match joiner {
            Joiner::New => self.add(sender, effects.out),
            Joiner::Known(index) => index,
            Joiner::Successor(index) => self.replace(index, sender, effects),
        };
        let member = &mut self.members[index];
        (member.session_timeout, member.rebalance_timeout) =
            (join.session_timeout, join.rebalance_timeout);
        (member.offer, member.topics) = (Some(join.offer.clone()), join.topics.clone());
        index
    }

    /// Forgets an id that was given out. Returns whether it had yet to join.
    pub(super) fn take_pending(&mut self, sender: Sender) -> bool {
        self.pending.extract_if(.., |(own, _)| *own == sender.id).count() > 0
    }

    fn all_offer(&self, assignor: Handle) -> bool {
        let mut offers = self.members.iter().filter_map(|member| member.offer.as_ref());
        offers.all(|own| own.subscription(assignor).is_some())
    }

    /// The assignor with the most votes. In a classic group, each member votes for the first of its
    /// own that all offer.
    pub(super) fn elect_assignor(&self) -> Option<Handle> {
        let vote = |member: &Member| match (self.protocol, &member.offer) {
            (GroupProtocol::Classic, Some(Offer { protocols, .. })) => {
                protocols.iter().map(|it| it.0).find(|name| self.all_offer(*name))
            }
            _ => member.assignor,
        };
        let votes: Vec<Handle> = self.members.iter().filter_map(vote).collect();
        let count = |name: &Handle| votes.iter().filter(|vote| *vote == name).count();
        votes.iter().rev().copied().max_by_key(count)
    }
}
