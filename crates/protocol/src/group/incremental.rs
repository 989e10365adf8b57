//! The protocol of KIP-848: the coordinator assigns, and a partition moves once its old owner has
//! given it up (classes `ConsumerGroup`, `CurrentAssignmentBuilder`; R10.13, R10.16, R10.17).

use super::assignor::{evenly, in_ranges};
use super::calls::Sender;
use super::member::Member;
use super::state::{Effects, Group, State};
use super::{Departure, GroupProtocol, NO_GENERATION};
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::message::GroupAnswer;
use crate::metadata::{ConfigKey, ConfigResource, MetadataImage};
use crate::order;
use crate::program::{AWAY, Handle, Report, Topics};
use crate::time::{Micros, Time};
use crate::types::PartitionId;

impl Group {
    pub(super) fn consumer_heartbeat(
        &mut self,
        sender: Sender,
        report: &Report,
        effects: &mut Effects,
    ) -> Result<(), ErrorCode> {
        let was_classic = self.protocol == GroupProtocol::Classic;
        match sender.generation {
            0 if was_classic => self.upgrade(effects)?,
            _ if was_classic => return Err(ErrorCode::GroupIdNotFound),
            ..0 => return self.leave_by_heartbeat(sender, effects),
            _ => {}
        }
        let index = self.enter(sender, effects)?;
        let (member, owned) = (&mut self.members[index], report.owned.as_deref());
        // The epoch before only means that an answer was lost, unless partitions have moved since.
        let has_missed_answer = [0, member.previous_epoch].contains(&sender.generation)
            && member.epoch != AWAY
            && owned.is_some_and(|all| all.iter().all(|id| member.holds(id)));
        if sender.generation != member.epoch && !has_missed_answer {
            return Err(ErrorCode::FencedMemberEpoch);
        }
        let [timeout, interval] = ConfigKey::OF_GROUPS.map(|key| {
            let own = effects.image.config(ConfigResource::Group(self.id), key); // R8.17
            own.map(|millis| Micros::from_millis(millis.unsigned_abs()))
        });
        member.session_timeout =
            timeout.unwrap_or(effects.config.group_consumer_session_timeout_ms);
        member.renew_session(effects.out.now());
        let has_news = self.note(index, report);
        let is_stale = has_news || self.resolved_at != effects.image.offset;
        if is_stale && self.resolve_topics(effects.image) || has_news {
            self.retarget(effects);
        }
        self.reconcile(index, owned, effects);
        let member = &self.members[index];
        let interval = interval.unwrap_or(effects.config.group_consumer_heartbeat_interval_ms);
        let answer = GroupAnswer::ConsumerGroupHeartbeat(member.assigned.clone(), interval);
        effects.reply(sender.request, member.epoch, answer);
        Ok(())
    }

    /// The index of a heartbeat's sender, which joins if its epoch is 0.
    fn enter(&mut self, sender: Sender, effects: &mut Effects) -> Result<usize, ErrorCode> {
        if sender.generation != 0 {
            return self.identify(sender);
        }
        let Some(index) = self.holder_of(sender.instance) else {
            return Ok(self.index(sender.id).unwrap_or_else(|_| self.add(sender, effects.out)));
        };
        let is_another = self.index(sender.id).is_ok_and(|own| own != index);
        let old = &self.members[index];
        if is_another || old.epoch != AWAY && old.offer.is_none() {
            return Err(ErrorCode::UnreleasedInstanceId);
        }
        Ok(self.replace(index, sender, effects))
    }

    fn leave_by_heartbeat(
        &mut self,
        sender: Sender,
        effects: &mut Effects,
    ) -> Result<(), ErrorCode> {
        let index = self.identify(sender)?;
        if sender.generation == AWAY && sender.instance.is_some() {
            let member = &mut self.members[index];
            (member.epoch, member.acts_by, effects.writes_members) = (AWAY, Time::NEVER, true);
            member.revoking.clear();
        } else {
            self.remove(index, Departure::Left, effects);
        }
        let answer = GroupAnswer::ConsumerGroupHeartbeat(Vec::new(), Micros::ZERO);
        effects.reply(sender.request, NO_GENERATION, answer);
        Ok(())
    }

    /// Takes what a member says about itself. Returns whether that calls for new targets.
    fn note(&mut self, index: usize, report: &Report) -> bool {
        let member = &mut self.members[index];
        let topics = report.topics.as_ref().or(member.topics.as_ref());
        let topics = Some(topics.cloned().unwrap_or(Topics::Named(Vec::new())));
        let assignor = report.assignor.or(member.assignor);
        let mut has_news = topics != member.topics || assignor != member.assignor;
        (member.topics, member.assignor, member.offer) = (topics, assignor, None);
        member.rack = report.rack.or(member.rack);
        member.rebalance_timeout = report.rebalance_timeout.unwrap_or(member.rebalance_timeout);
        if let Some(pattern) = report.pattern.as_ref().filter(|new| **new != member.pattern) {
            (member.pattern.text, has_news) = (pattern.text, true);
            let alike = self.members.iter_mut().filter(|own| own.pattern.text == pattern.text);
            alike.for_each(|own| own.pattern = pattern.clone());
        }
        has_news
    }

    /// Looks up the partitions of the members' topics. Returns whether they have changed.
    pub(super) fn resolve_topics(&mut self, image: &MetadataImage) -> bool {
        self.resolved_at = image.offset;
        let mut has_changed = false;
        for member in &mut self.members {
            let wanted = member.subscribed(image);
            has_changed |= wanted != member.wanted;
            member.wanted = wanted;
        }
        has_changed
    }

    /// Members or topics have changed: a new group epoch, with a new target for each member.
    pub(super) fn retarget(&mut self, effects: &mut Effects) {
        if self.state == State::Stable {
            effects.out.emit(Event::RebalanceStarted { group: self.id });
        }
        self.state = State::CompletingRebalance;
        self.generation += 1;
        self.compute_targets();
        effects.writes_members = true;
        self.end_rebalance_if_done(effects);
    }

    pub(super) fn compute_targets(&mut self) {
        self.assignor = self.elect_assignor().unwrap_or(Handle::UNIFORM);
        if self.assignor == Handle::RANGE {
            let ranks = Member::ranked(&self.members);
            let wanted = ranks.iter().map(|index| self.members[*index].wanted.clone());
            let targets = in_ranges(&wanted.collect::<Vec<_>>());
            return ranks.iter().zip(targets).for_each(|(i, own)| self.members[*i].target = own);
        }
        let (mut wanted, mut targets) = (Vec::new(), Vec::new());
        for member in &mut self.members {
            wanted.push(order::distinct(member.wanted.concat()));
            targets.push(std::mem::take(&mut member.target));
        }
        evenly(&wanted, &mut targets);
        self.members.iter_mut().zip(targets).for_each(|(member, target)| member.target = target);
    }

    /// The part of a member's target that no other member holds.
    pub(super) fn released_to(&self, member: &Member) -> Vec<PartitionId> {
        let is_free = |id: &&PartitionId| {
            self.members.iter().all(|other| other.id == member.id || !other.holds(id))
        };
        member.target.iter().filter(is_free).copied().collect()
    }

    /// Moves a member one step towards its target. Without `owned`, it has given up nothing.
    pub(super) fn reconcile(
        &mut self,
        index: usize,
        owned: Option<&[PartitionId]>,
        effects: &mut Effects,
    ) {
        let member = &self.members[index];
        let owns_any =
            |ids: &[PartitionId]| ids.iter().any(|id| owned.is_none_or(|all| all.contains(id)));
        if member.epoch == self.generation && member.has_its_target() || owns_any(&member.revoking)
        {
            return self.end_rebalance_if_done(effects);
        }
        let is_wanted = |id: &&PartitionId| member.target.binary_search(id).is_ok();
        let (kept, surplus): (Vec<PartitionId>, Vec<_>) =
            member.assigned.iter().partition(is_wanted);
        let (assigned, revoking, epoch, acts_by) = match owns_any(&surplus) {
            true => (kept, surplus, member.epoch, effects.out.now() + member.rebalance_timeout),
            false => (self.released_to(member), Vec::new(), self.generation, Time::NEVER),
        };
        let member = &mut self.members[index];
        effects.writes_members |=
            (&member.assigned, &member.revoking, member.epoch) != (&assigned, &revoking, epoch);
        let since = |id: &PartitionId| (*id, member.epoch_of(*id).unwrap_or(epoch));
        member.held_since = assigned.iter().chain(&revoking).map(since).collect();
        (member.assigned, member.revoking) = (assigned, revoking);
        if member.epoch != epoch {
            member.previous_epoch = member.epoch;
        }
        (member.epoch, member.acts_by) = (epoch, acts_by);
        self.end_rebalance_if_done(effects);
    }

    fn end_rebalance_if_done(&mut self, effects: &mut Effects) {
        if self.state != State::Stable && self.members.iter().all(Member::has_its_target) {
            self.become_stable(effects.out);
        }
    }
}
