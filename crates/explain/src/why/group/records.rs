//! Why a group skipped records, processed them again, or processed some that no longer exist.

use super::{InGroup, Scope, only_faults};
use crate::why::look::Change;
use crate::why::{Because, Reason, Setting, Value};
use highwater_protocol::{NodeId, Offset, Time};
use highwater_sim::ledger::Interval;
use highwater_sim::ledger::{DELAY, Move, SkipCause, Start};
use highwater_sim::waits::Waiter;

impl<'a> Scope<'a> {
    pub(super) fn skip(&self, time: Time, offsets: (Offset, Offset)) -> Vec<Reason> {
        let mut all = self.ledger.skipped.iter();
        let skip = all.find(|it| {
            (it.offsets.partition, it.time, it.offsets.bounds())
                == (self.read.partition, time, offsets)
        });
        let Some(skip) = skip else { return Vec::new() };
        let (start, member) = (skip.start, self.node(skip.start.consumer));
        // A member whose position was set below the records has passed them by itself.
        let is_jump = start.to >= offsets.1;
        match (skip.cause, start.how) {
            (_, Start::Reset | Start::NoCommit) if is_jump => self.moved(start),
            (SkipCause::Replaced, _) => self.replaced(start, offsets.0, time),
            _ if is_jump => {
                let earlier = self.owners(start.time).nth(1);
                let mut reasons = Vec::from_iter(earlier.and_then(|it| self.commits_early(it.1)));
                reasons.push(self.resumed(start));
                reasons.extend(self.before(start));
                reasons
            }
            _ => {
                let mut reasons = Vec::from_iter(self.commits_early(member));
                reasons.extend(self.failed_commit(member, (start.time, time)));
                reasons.extend(self.moved(start).into_iter().take(usize::from(reasons.is_empty())));
                reasons
            }
        }
    }

    fn resumed(&self, start: Move) -> Reason {
        let because = InGroup::Resumed { member: self.node(start.consumer), offset: start.to };
        Reason::from(because).at(start.time, start.fact)
    }

    /// Why the member that had the partition before this move no longer has it.
    fn before(&self, start: Move) -> Vec<Reason> {
        let earlier = self.owners(start.time).nth(1);
        earlier
            .map(|(since, member)| self.handover(member, (since, start.time)))
            .unwrap_or_default()
    }

    /// The faults behind an outage that lasted until a time. Retention went on meanwhile.
    fn held_up(&self, time: Time) -> Vec<Reason> {
        let outage = self.outages().iter().rfind(|(from, to)| *from < time && time <= *to + DELAY);
        only_faults(outage.map(|when| self.waited(Waiter::Group, *when)).unwrap_or_default())
            .collect()
    }

    /// Why a member's position was set where it was.
    fn moved(&self, start: Move) -> Vec<Reason> {
        let (why, member, to) = (self.why, self.node(start.consumer), start.to);
        match start.how {
            Start::Committed => vec![self.resumed(start)],
            Start::NoCommit => {
                let mut reasons = self.without_commit(member, Some(to), start.time);
                let id = self.read.partition;
                let expired = match why.log_start(id, start.time) == Some(to) {
                    true => why.expired_below(id, 0, start.time),
                    false => why.expired_to(id, to, start.time),
                };
                let earlier = self.owners(start.time).nth(1).filter(|_| reasons.len() == 1);
                reasons.extend(expired);
                reasons.extend(earlier.and_then(|(_, member)| self.commits_late(member)));
                reasons.extend(self.before(start));
                reasons
            }
            Start::Reset => {
                let id = self.read.partition;
                let from = why.position_before(member, id, start.time).unwrap_or(to);
                let policy = why.policy_after_retention(member, (id, from), start.time);
                let reset = Reason::from(InGroup::ResetByPolicy { member, from, to });
                let reset = reset.at(start.time, start.fact).by(policy);
                // The last deletion says how much was gone by then.
                let gone = why.log_start(id, start.time).map_or(from, |first| from.max(first - 1));
                if let Some(expired) = why.expired_below(id, gone, start.time) {
                    return [vec![expired, reset], self.before(start), self.held_up(start.time)]
                        .concat();
                }
                let mut reasons = self.shorter_log(from - 1, start.time);
                let checked = why.checks_position(member, id, start.time);
                let is_parted = checked && to > 0 && to < from;
                reasons.insert(
                    reasons.len().min(1),
                    if is_parted { why.parted(member, to) } else { reset },
                );
                reasons.extend((!checked).then(|| self.unchecked(member, start.time)));
                reasons
            }
        }
    }

    /// That there was no committed offset at a time, and why there was none.
    pub(super) fn without_commit(
        &self,
        member: NodeId,
        to: Option<Offset>,
        time: Time,
    ) -> Vec<Reason> {
        let policy = Setting::reset_policy(self.why.run, member);
        let reason = Reason::from(InGroup::NoCommittedOffset { member, to }).when(time).by(policy);
        reason.then(self.commits_lost((self.last_commit(time), time)))
    }

    /// When the committed offset last changed, up to a time.
    fn last_commit(&self, until: Time) -> Time {
        let last = self.read.committed.count_until(until).checked_sub(1);
        last.map_or(Time::ZERO, |index| self.read.committed.get(index).0)
    }

    /// Other records have taken offsets that the group had passed, and its member didn't notice.
    fn replaced(&self, start: Move, first: Offset, time: Time) -> Vec<Reason> {
        let (member, mut reasons) = (self.node(start.consumer), self.shorter_log(first, time));
        let is_new = reasons.first().is_some_and(|it| it.time.is_none_or(|at| at <= start.time));
        let unnoticed = match self.why.checks_position(member, self.read.partition, start.time) {
            false => self.unchecked(member, start.time),
            true => self.resumed(start),
        };
        reasons.insert(reasons.len().min(1), unnoticed);
        if is_new && start.how == Start::Committed {
            reasons.push(self.resumed(start));
            reasons.extend(self.before(start));
        }
        reasons
    }

    /// Why a member didn't compare its position with the leader's log.
    fn unchecked(&self, member: NodeId, time: Time) -> Reason {
        if !self.why.can_check_positions(member) {
            return InGroup::PositionUnchecked { member }.into();
        }
        let committer = self.last_owner(self.last_commit(time)).map_or(member, |(_, it)| it);
        let epoch = self.setting(committer, "commit.epoch", |it| Value::Flag(it.commit_epoch));
        let epoch = epoch.filter(|setting| setting.value == Value::Flag(false));
        Reason::from(InGroup::CommitWithoutEpoch { member }).by(epoch)
    }

    pub(super) fn repeat(&self, time: Time, offsets: (Offset, Offset)) -> Vec<Reason> {
        let mut all = self.ledger.repeated.iter();
        let repeat = all.find(|it| {
            (it.offsets.partition, it.times.0, it.offsets.bounds())
                == (self.read.partition, time, offsets)
        });
        let Some(repeat) = repeat else { return Vec::new() };
        let (start, member) = (repeat.start, self.node(repeat.start.consumer));
        let (earlier, last_at_work) = (self.node(repeat.earlier.0), repeat.earlier.1);
        let given = |member, until| self.owners(until).find(|it| it.1 == member).map(|it| it.0);
        if let Some((_, successor)) = self.last_owner(time).filter(|(_, owner)| *owner != member) {
            let since = given(member, time).unwrap_or(start.time);
            let reason = Reason::from(InGroup::WorkedOn { member, successor }).when(time);
            return reason.then(self.handover(member, (since, time)));
        }
        let since = given(earlier, last_at_work.min(start.time)).unwrap_or(Time::ZERO);
        let reached = self.read.position.at(Time(start.time.0.saturating_sub(1)));
        if start.how == Start::Committed && earlier != member && reached <= Some(start.to) {
            let both = Reason::from(InGroup::WorkedOn { member: earlier, successor: member })
                .when(last_at_work);
            return [vec![both, self.resumed(start)], self.handover(earlier, (since, start.time))]
                .concat();
        }
        let lost = self.commits_lost((self.last_commit(start.time), start.time));
        let mut reasons = match start.how {
            Start::Committed => {
                let because = InGroup::ResumedBelow { member, offset: start.to, earlier };
                vec![Reason::from(because).at(start.time, start.fact)]
            }
            Start::NoCommit => self.without_commit(member, Some(start.to), start.time),
            Start::Reset => return self.moved(start),
        };
        if !lost.is_empty() {
            reasons.extend(lost);
            return reasons;
        }
        let uncommitted = (self.last_commit(start.time).max(since), last_at_work.min(start.time));
        let handover = self.handover(earlier, (since, start.time));
        let troubles =
            self.waited(Waiter::Commits, (uncommitted.0.min(uncommitted.1), uncommitted.1));
        // After a crash or a mere rebalance, the question is why so much was uncommitted; else why
        // the member left.
        let has_crashed = handover.iter().any(|it| it.is_crash_of(earlier));
        let late = Vec::from_iter(self.commits_late(earlier));
        let is_rebalance =
            |it: &Reason| matches!(it.because, Because::Group(InGroup::Rebalanced { .. }));
        reasons.extend(
            match has_crashed || handover.iter().all(is_rebalance) && !troubles.is_empty() {
                true => [troubles, late, handover].concat(),
                false => [handover, troubles, late].concat(),
            },
        );
        reasons.extend(self.failed_commit(earlier, (uncommitted.0, start.time)));
        reasons
    }

    /// Why the log no longer has what the group knew from an offset on.
    pub(super) fn gone(&self, first: Offset) -> Vec<Reason> {
        let now = self.why.run.now();
        let reasons = self.shorter_log(first, now);
        if !reasons.is_empty() {
            return reasons;
        }
        let replicas =
            self.why.registration(self.read.partition, now).map(|it| it.replicas.clone());
        let last = |replica| self.why.faults.last_at(replica, now);
        Reason::from(InGroup::NotInAnyLog).then(replicas.into_iter().flatten().filter_map(last))
    }

    fn shorter_log(&self, first: Offset, until: Time) -> Vec<Reason> {
        let Some(change) = self.elected_below(first, until) else { return Vec::new() };
        let Some(leader) = change.after.leader else { return Vec::new() };
        let end = self.why.log_end(self.read.partition, leader, change.time);
        let reason = Reason::from(InGroup::ShorterLog { leader, end });
        reason.at(change.time, change.fact).then(self.why.behind_shorter_log(&change))
    }

    /// The election of a leader that lacked an offset: the last one after the group had passed
    /// that offset, or else the last of all. A member can read on from a former leader.
    pub(super) fn elected_below(&self, offset: Offset, until: Time) -> Option<Change<'a>> {
        let (why, id) = (self.why, self.read.partition);
        let lacks = |change: &Change| {
            let end = change.after.leader.map(|leader| why.log_end(id, leader, change.time));
            change.moves_leader() && end.is_some_and(|end| end <= offset)
        };
        let had_passed = |change: &Change| {
            self.read.position.at(change.time).max(self.read.committed_at(change.time))
                > Some(offset)
        };
        why.last_change(id, until, |change| {
            lacks(change) && had_passed(change) && change.is_unclean()
        })
        .or_else(|| why.last_change(id, until, |change| lacks(change) && had_passed(change)))
        .or_else(|| why.last_change(id, until, lacks))
    }

    /// The last time within an interval that a new coordinator lacked commits, and why it did.
    pub(super) fn commits_lost(&self, (after, until): Interval) -> Vec<Reason> {
        let mut rewinds = self.health.rewinds.iter();
        let rewind = rewinds
            .rfind(|it| it.partition == self.read.partition && (after..=until).contains(&it.time));
        let Some((rewind, offsets)) = rewind.zip(self.history.offsets_partition) else {
            return Vec::new();
        };
        let Some(loaded) = self.why.run.fact(rewind.fact) else { return Vec::new() };
        let (coordinator, from, to) = (loaded.node, rewind.from, rewind.to);
        let reason = Reason::from(InGroup::CommitsLost { offsets, coordinator, from, to });
        let elected = self.why.last_change(offsets, rewind.time, |change: &Change| {
            change.moves_leader() && change.after.leader == Some(coordinator)
        });
        let behind = elected.map(|change| self.why.behind_shorter_log(&change));
        reason.at(rewind.time, rewind.fact).then(behind.unwrap_or_default())
    }
}
