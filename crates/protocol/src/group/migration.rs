//! Both protocols in one group. The coordinator assigns, and members of the classic protocol are
//! its guests: they join again whenever they have to give up or take a partition (R10.18).

use super::GroupProtocol;
use super::admission::Joiner;
use super::calls::Sender;
use super::state::{Effects, Group, State};
use crate::error_code::ErrorCode;
use crate::message::GroupAnswer;
use crate::program::{Handle, Join, Joined, Pattern};
use crate::time::Time;

impl Group {
    /// The first member of KIP-848 joins. The members keep their partitions as their targets.
    ///
    /// # Errors
    /// The members are not all consumers.
    pub(super) fn upgrade(&mut self, effects: &mut Effects) -> Result<(), ErrorCode> {
        if self.members.iter().any(|member| member.topics.is_none()) {
            return Err(ErrorCode::GroupIdNotFound);
        }
        self.refuse_waiting(ErrorCode::RebalanceInProgress, effects);
        self.begin_with(GroupProtocol::Consumer, Handle::CONSUMER);
        (self.state, self.assignor) = (State::Stable, Handle::UNIFORM);
        self.resolve_topics(effects.image);
        // A leader may have given one partition to several members.
        let mut taken = Vec::new();
        for member in &mut self.members {
            (member.epoch, member.assignment) = (self.generation, None);
            member.target.clone_from(&member.assigned);
            member.target.retain(|id| !taken.contains(id));
            taken.extend_from_slice(&member.target);
        }
        Ok(())
    }

    /// Makes it a classic group again if only guests are left. Returns whether it is one now.
    pub(super) fn downgrade(&mut self) -> bool {
        let has_only_guests = self.members.iter().all(|member| member.offer.is_some());
        if self.protocol == GroupProtocol::Consumer && has_only_guests && !self.members.is_empty() {
            self.protocol = GroupProtocol::Classic;
            for member in &mut self.members {
                member.revoking.clear();
                member.held_since.clear();
            }
        }
        self.protocol == GroupProtocol::Classic
    }

    pub(super) fn join_as_guest(
        &mut self,
        sender: Sender,
        joiner: Joiner,
        join: &Join,
        effects: &mut Effects,
    ) {
        let (index, now) = (self.seat(sender, joiner, join, effects), effects.out.now());
        (self.members[index].pattern, self.members[index].assignor) = (Pattern::default(), None);
        let has_news = self.resolve_topics(effects.image) || matches!(joiner, Joiner::New);
        if (has_news || self.state != State::Stable) && self.downgrade() {
            self.prepare_rebalance(None, effects);
            return self.join(sender, Joiner::Known(index), join, effects);
        }
        if has_news {
            self.retarget(effects);
        }
        self.reconcile(index, Some(&join.owned), effects);
        // The successor of the last member of KIP-848 ends that protocol without a rebalance.
        if self.downgrade() {
            self.assignor = self.elect_assignor().unwrap_or_default();
        }
        effects.writes_members = true;
        let member = &mut self.members[index];
        member.renew_session(now);
        member.acts_by = now + member.rebalance_timeout;
        let (protocol_type, assignor) = (self.protocol_type, join.offer.protocols[0].0);
        let joined =
            GroupAnswer::JoinGroup(Joined { protocol_type, assignor, ..Joined::default() });
        effects.reply(sender.request, member.epoch, joined);
    }

    /// Whether a guest's SyncGroup comes too late for the assignment that it has joined for.
    pub(super) fn has_overtaken(&self, index: usize) -> bool {
        let member = &self.members[index];
        member.epoch < self.generation && member.revoking.is_empty()
    }

    /// Whether a guest has to join again. If so, its time for that begins.
    pub(super) fn recall(&mut self, index: usize, now: Time) -> bool {
        let member = &self.members[index];
        let is_due = member.epoch < self.generation
            || !member.revoking.is_empty()
            || !member.has_its_target() && self.released_to(member) == member.target;
        if is_due {
            self.members[index].acts_by = member.acts_by.min(now + member.rebalance_timeout);
        }
        is_due
    }
}
