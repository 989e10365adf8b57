//! Why a group processed nothing, couldn't commit, or fell behind.

use super::{InGroup, Scope};
use crate::why::{Because, Fault, FaultKind, Reason, What};
use highwater_protocol::config::CommitMode;
use highwater_protocol::group::GroupProtocol;
use highwater_protocol::{Event, Micros, NodeId, Time};
use highwater_sim::history::Interval;
use highwater_sim::ledger::DELAY;

impl Scope<'_> {
    /// Why no member processed a record of the partition within an interval.
    pub(super) fn idle(&self, when @ (from, to): Interval) -> Vec<Reason> {
        let (why, id) = (self.why, self.own.partition);
        let owner = self.last_owner(from);
        let failed = why.subjects().iter().rfind(|it| {
            let (What::ConsumerFailed { consumer, .. }, true) = (&it.what, it.time <= to) else {
                return false;
            };
            let is_current = self.last_owner(to).is_some_and(|(since, _)| since <= it.time)
                || owner.is_some_and(|(since, _)| since <= it.time);
            it.partition == Some(id) && why.group_of(*consumer) == Some(self.group) && is_current
        });
        let mut reasons = failed.map(|failed| why.position(failed)).unwrap_or_default();
        reasons.extend(self.member_out(owner.map(|(_, member)| member), when));
        reasons.extend(self.waited_for_coordinator(when));
        reasons.extend(self.rebalance(when, DELAY));
        reasons.extend(why.absences(id, when));
        for member in self.readers(when) {
            reasons.extend(why.cut_off_from_leader(member, id, when));
            reasons.extend(why.fetch_unanswered(member, id, when).unwrap_or_default());
        }
        if reasons.is_empty() {
            let leader = why.registration(id, from).and_then(|then| then.leader);
            let between = |member| why.fault_between(member, leader?, when);
            reasons.extend(self.readers(when).into_iter().filter_map(between));
            reasons.extend(why.deposed_within(id, when));
        }
        let high_watermark = why.partition(id).and_then(|own| own.high_watermark.at(from));
        reasons.push(match (self.own.position.at(from), high_watermark) {
            (Some(position), Some(high_watermark)) => {
                Reason::new(Because::Unread { position, high_watermark }).when(from)
            }
            _ => Reason::from(InGroup::NoPosition).when(from),
        });
        reasons
    }

    /// The members that had the partition at the start of an interval and at its end.
    fn readers(&self, (from, to): Interval) -> Vec<NodeId> {
        let mut readers: Vec<NodeId> = [from, to].iter().filter_map(|it| self.owner(*it)).collect();
        readers.dedup();
        readers
    }

    /// The fault that kept a member from running for longest within an interval.
    fn fault_of(&self, member: NodeId, when: Interval) -> Option<Fault> {
        let own = self.why.faults.all.iter().filter(|it| it.kind.node() == Some(member));
        let longest = own.max_by_key(|fault| fault.overlap(when));
        longest.filter(|fault| fault.overlap(when) > Micros::ZERO).copied()
    }

    /// The failure of the partition's owner, and the removals that the group had to wait for.
    fn member_out(&self, owner: Option<NodeId>, when @ (from, to): Interval) -> Vec<Reason> {
        let has_moved = self.owner(from).is_none() || self.last_owner(from) != self.last_owner(to);
        let awaited = self.members().filter(|member| has_moved || Some(*member) == owner);
        let mut reasons: Vec<Reason> = awaited.flat_map(|it| self.removal(it, when)).collect();
        let fault = owner.and_then(|owner| self.fault_of(owner, when));
        // A crash can be over long before the member's session is.
        let crash = owner.and_then(|owner| self.why.faults.last_at(owner, from));
        let crash = crash.filter(|it| matches!(it.kind, FaultKind::Crashed(_)) && has_moved);
        let Some((member, fault)) = owner.zip(fault.or(crash)) else { return reasons };
        let is_out = |member| {
            self.fault_of(member, when).is_some_and(|it| it.overlap(when) == to.since(from))
        };
        let mut removals = self.events((fault.time, to));
        let is_member =
            !matches!(fault.kind, FaultKind::Stopped(_))
                && self.why.run.consumer_index(member).is_some_and(|index| {
                    self.why.run.schedule().consumers[index].partition.is_none()
                })
                && !removals.any(
                    |it| matches!(it.3, Event::MemberRemoved { member: who, .. } if who == member),
                );
        if self.members().all(is_out) {
            reasons.insert(0, InGroup::NoMemberRan.into());
        } else if is_member {
            let lives = Reason::from(InGroup::MemberSessionLives { member });
            reasons.push(lives.by(self.session_timeout(member)));
        }
        reasons.push(fault.into());
        reasons
    }

    /// What was wrong with the coordinator, if the group needed it to go on.
    fn waited_for_coordinator(&self, when @ (from, to): Interval) -> Vec<Reason> {
        let owner = self.owner(from).filter(|_| self.last_owner(from) == self.last_owner(to));
        let Some(member) = owner.filter(|_| self.own.position.at(from).is_some()) else {
            let mut reasons = self.coordinator_troubles(when);
            reasons.extend(self.readers(when).into_iter().filter_map(|it| self.cut_off(it, when)));
            return reasons;
        };
        let mut reasons = self.coordinator_troubles(when);
        reasons.extend(self.cut_off(member, when));
        let need = self.needs_coordinator(member);
        if reasons.is_empty() || need.is_none() && self.rebalance(when, DELAY).is_none() {
            return Vec::new();
        }
        reasons.splice(1..1, need);
        reasons
    }

    /// Why a member that has its partitions doesn't simply read on without a coordinator.
    fn needs_coordinator(&self, member: NodeId) -> Option<Reason> {
        let config = self.config(member);
        let searches =
            config.poll_waits_for_coordinator && config.group_protocol == GroupProtocol::Classic;
        match config.commit {
            CommitMode::After | CommitMode::Before => {
                Some(InGroup::WaitsForCommit { member }.into())
            }
            _ if searches && config.poll_timeout >= DELAY => {
                let because = InGroup::PollSearches { member, timeout: config.poll_timeout };
                Some(Reason::from(because).by(self.poll_records(member)))
            }
            // The script's `commit` waits like any other.
            CommitMode::Never if self.was_told_to_commit(member) => {
                Some(InGroup::WaitsForCommit { member }.into())
            }
            _ => None,
        }
    }

    fn was_told_to_commit(&self, member: NodeId) -> bool {
        use highwater_sim::schedule::{Action, Client, ClientVerb};
        self.why.run.schedule().actions.iter().any(|timed| match timed.action {
            Action::Client(Client::Consumer(index), ClientVerb::Commit) => {
                self.node(index) == member
            }
            _ => false,
        })
    }

    /// A cut link between a member and its coordinator.
    fn cut_off(&self, member: NodeId, when: Interval) -> Option<Reason> {
        self.why.cut_off_from_leader(member, self.history.offsets_partition?, when)
    }

    /// Why no commit, or no request at all, got through within an interval.
    pub(super) fn no_commits(&self, when @ (from, to): Interval) -> Vec<Reason> {
        let mut reasons = self.coordinator_troubles(when);
        let owner = self.owner(from);
        let members = self.members().filter(|member| owner.is_none_or(|owner| owner == *member));
        for member in members {
            reasons.extend(self.cut_off(member, when));
            if reasons.is_empty() {
                reasons.extend(
                    self.coordinator(from).and_then(|it| self.why.fault_between(member, it, when)),
                );
            }
        }
        let is_own = |node: NodeId| {
            owner.map_or(self.why.group_of(node) == Some(self.group), |it| it == node)
        };
        let error = |(id, time, member, event)| {
            let because = match event {
                Event::CommitFailed { error } => InGroup::CommitFailed { member, error },
                Event::CoordinatorLost { error } => InGroup::CoordinatorLost { member, error },
                _ => return None,
            };
            is_own(member).then(|| Reason::from(because).at(time, id))
        };
        let first = self.events((from, to)).find_map(error);
        reasons.extend(first.or_else(|| self.events((Time::ZERO, from)).rev().find_map(error)));
        reasons
    }

    /// Why the group is behind at the end: it is slow, or it hasn't made up for an outage yet.
    pub(super) fn behind(&self) -> Vec<Reason> {
        let (why, id, now) = (self.why, self.own.partition, self.why.run.now());
        let slow = self.owner(now).map(|member| (member, self.config(member).process_time));
        let slow = slow.filter(|(_, each)| *each > Micros::ZERO);
        let mut reasons = Vec::from_iter(
            slow.map(|(member, each)| InGroup::SlowProcessing { member, each }.into()),
        );
        reasons.extend(self.outages().last().map(|when| self.idle(*when)).unwrap_or_default());
        reasons.retain(|reason| !matches!(reason.because, Because::Unread { .. }));
        if reasons.is_empty() {
            let recently = (Time(now.0.saturating_sub(DELAY.0)), now);
            let leader = why.registration(id, now).and_then(|then| then.leader);
            let ends = self.owner(now).zip(leader);
            reasons
                .extend(ends.and_then(|(member, leader)| why.kept_back(member, leader, recently)));
            let high_watermark = why.partition(id).and_then(|own| own.high_watermark.last());
            let (position, high_watermark) =
                (self.own.position.last().unwrap_or(0), high_watermark.unwrap_or(0));
            reasons.push(Reason::new(Because::Unread { position, high_watermark }));
        }
        reasons
    }
}
