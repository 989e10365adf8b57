//! When the high watermark stood still though the leader had more, and who held it.

use super::look::Change;
use super::setting::{Setting, Value};
use super::{Because, Fault, FaultKind, Reason, Subject, What, Why};
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{FactId, Micros, NodeId, Offset, PartitionId, Time};
use highwater_sim::history::Interval;
use highwater_sim::{PartitionHistory, Process};

/// Replication takes a fetch or two, of `replica.fetch.wait.max.ms` at most. What takes longer
/// than this has a reason.
const STALL_MIN: Micros = Micros::from_millis(1_000);

/// A high watermark that stood still, and the registration when it began to.
#[derive(Clone, Copy, Debug)]
struct Stall<'a> {
    partition: PartitionId,
    leader: NodeId,
    high_watermark: Offset,
    from: Time,
    until: Time,
    then: &'a PartitionRegistration,
}

impl Why<'_> {
    /// Every stretch in which a partition's leader had records above the high watermark for long,
    /// and it did not move. Without a working leader nothing moves: that has its own explanation.
    pub(super) fn stalls(&self, history: &PartitionHistory) -> Vec<Subject> {
        let now = self.run.now();
        let marks = &history.high_watermark;
        let mut stalls = Vec::new();
        for ((start, end), leader) in history.leaderships(now) {
            let Some(replica) = leader.and_then(|leader| history.replica(leader)) else { continue };
            let ends = &replica.log_end_offset;
            let (mut at, mut mark) = (start, marks.at(start).unwrap_or(0));
            let mut moves = marks.range(marks.count_until(start)..marks.len());
            while at < end {
                let moved = moves.next().filter(|(time, _)| *time < end);
                let (next, next_mark) = moved.unwrap_or((end, mark));
                // A leader that was replaced without knowing it moves only its own.
                let own = || replica.high_watermark.at(Time(next.0.saturating_sub(1)));
                if next.since(at) >= STALL_MIN
                    && own().is_none_or(|own| own <= mark)
                    && let Some(from) = super::look::reached(ends, mark + 1, at)
                    && let Some(from) =
                        self.stuck_from(history.partition, replica.broker, (from, next))
                {
                    let last = Time(next.0 - 1);
                    let own = ends.range(ends.count_until(from) - 1..ends.count_until(last));
                    stalls.push(Subject {
                        time: from,
                        until: Some(next),
                        fact: None,
                        partition: Some(history.partition),
                        what: What::HighWatermarkHeld {
                            leader: replica.broker,
                            high_watermark: mark,
                            end: own.map(|(_, end)| end).max().unwrap_or(mark),
                        },
                    });
                }
                (at, mark) = (next, next_mark);
            }
        }
        stalls
    }

    /// From when on a high watermark that did not move was stuck: replication always takes a while,
    /// so what a fault began begins with the fault. `None` if only the leader's own end stopped it.
    fn stuck_from(&self, partition: PartitionId, leader: NodeId, when: Interval) -> Option<Time> {
        let (from, until) = when;
        let outages = &self.availability(partition)?.no_working_leader;
        let down = outages.iter().find(|(start, end)| *start <= from && from < *end);
        let from = down.map_or(from, |(_, end)| *end);
        let stops = outages.iter().map(|(start, _)| *start).find(|start| *start > from);
        let stops = stops.map_or(until, |stops| stops.min(until));
        let isr = &self.registration(partition, from)?.isr;
        let others = isr.iter().filter(|member| **member != leader);
        let faults = others.filter_map(|other| {
            let fault = self.faults.between(leader, *other, (from, stops))?;
            (!fault.kind.is_slight(STALL_MIN)).then_some(fault.time)
        });
        let fault = faults.min().filter(|fault| *fault < stops);
        let is_held = || !self.below_minimum(partition, isr, (from, stops)).is_empty();
        if stops.since(from) < STALL_MIN && fault.is_none() && !is_held() {
            return None;
        }
        let began = fault.filter(|fault| fault.since(from) < STALL_MIN).unwrap_or(from);
        Some(began.max(from)).filter(|from| until.since(*from) >= STALL_MIN)
    }

    /// Who held the high watermark, and what let it go on.
    pub(super) fn held(&self, subject: &Subject) -> Vec<Reason> {
        let (from, until) = subject.interval();
        let What::HighWatermarkHeld { leader, high_watermark, .. } = subject.what else {
            return Vec::new();
        };
        let Some((partition, then)) =
            subject.partition.and_then(|id| Some((id, self.registration(id, from)?)))
        else {
            return Vec::new();
        };
        let stall = Stall { partition, leader, high_watermark, from, until, then };
        let mut reasons = self.holders(&stall);
        reasons.extend(self.below_minimum(partition, &then.isr, (from, until)));
        // A leader that was asked to stop serves until it has handed over.
        let has_served =
            self.process(leader, Time(until.0.saturating_sub(1))) == Some(Process::Stopping);
        if let Some(gone) = self.leader_gone(&stall).filter(|_| !has_served) {
            let next = self.last_change(partition, until, |it| it.after.leader != Some(leader));
            let replaced = next.map(|next| next.time).filter(|time| *time > from);
            let because = Because::LeaderGone { leader, replaced };
            let time = replaced.unwrap_or(gone.time.max(from));
            reasons.extend(Reason::new(because).when(time).then([gone]));
        }
        if reasons.is_empty() {
            reasons = self.counted(&stall);
        }
        reasons.extend(self.what_moved_it(&stall));
        reasons
    }

    /// The leader's own fault during a stall. One that ended when the stall began is none.
    fn leader_gone(&self, stall: &Stall) -> Option<Fault> {
        self.faults.at(stall.leader, (stall.from + Micros(1), stall.until))
    }

    /// What stood between a leader and a follower or client. Its own controlled shutdown did not,
    /// as long as it waited to hand over.
    pub(super) fn obstacle_to(
        &self,
        leader: NodeId,
        peer: NodeId,
        when: Interval,
    ) -> Option<Fault> {
        let shutdown = [FaultKind::Stopped(leader), FaultKind::Restarted(leader)];
        let serves = self.process(leader, when.1) == Some(Process::Stopping);
        self.faults.between_except(leader, peer, when, if serves { &shutdown } else { &[] })
    }

    /// A change of leader or ISR that let it advance; `None` if there was none.
    fn what_moved_it(&self, stall: &Stall) -> Option<Reason> {
        let until = stall.until;
        let moved = self.last_change(stall.partition, until + SOON, |change| {
            change.before.isr != change.after.isr || change.moves_leader()
        });
        let moved = moved.filter(|it| it.time > stall.from && it.time + SOON >= until)?;
        if moved.after.leader != Some(stall.leader) {
            return Some(self.new_leader(&moved));
        }
        let isr = moved.after.isr.clone();
        Some(moved.reason(Because::MovedOnWithIsr { isr, time: moved.time }))
    }

    /// Members of the ISR that had no more than the high watermark, or of which the leader did not
    /// hear that they had.
    fn holders(&self, stall: &Stall) -> Vec<Reason> {
        let Stall { partition, leader, high_watermark, from, until, then } = *stall;
        let serves = self.process(leader, from + STALL_MIN) == Some(Process::Stopping);
        let gone = self.leader_gone(stall).filter(|_| !serves).map_or(until, |fault| fault.time);
        let at = (from + STALL_MIN).min(gone).max(from);
        let members = then.isr.iter().copied().filter(|member| *member != leader);
        let (others, idle): (Vec<NodeId>, Vec<NodeId>) =
            members.partition(|member| self.follows(partition, *member, leader, at));
        // The leader knows nothing of what a member has lost with its power.
        let reached = |member| match self.process(member, at) {
            Some(Process::Down) => self.log_end(partition, member, at).max(high_watermark),
            _ => self.log_end(partition, member, at),
        };
        let ends = others.iter().map(|member| (*member, reached(*member)));
        let (behind, ahead): (Vec<(NodeId, Offset)>, Vec<_>) =
            ends.partition(|(_, end)| *end <= high_watermark);
        let is_unheard = |member: &NodeId| {
            let obstacle = self.obstacle_to(leader, *member, (at, at));
            obstacle.is_some_and(|fault| !fault.kind.is_slight(STALL_MIN))
        };
        let unheard: Vec<NodeId> =
            ahead.iter().map(|(member, _)| *member).filter(is_unheard).collect();
        let held = behind.iter().map(|(member, _)| *member);
        let mut faults: Vec<Reason> = Vec::new();
        for member in held.clone().chain(unheard.iter().copied()) {
            let obstacle = self.obstacle_to(leader, member, (from, at));
            let obstacle = obstacle.filter(|it| !it.kind.is_slight(STALL_MIN)).map(Reason::from);
            faults.extend(obstacle.or_else(|| self.kept_back(member, leader, (from, at))));
        }
        let isr = self.registration(partition, at).map_or(&then.isr, |later| &later.isr);
        for replica in held.filter(|member| isr.contains(member)) {
            // Who has registered anew has a session that can end.
            let fenced = self.fenced_since(replica, FactId(u32::MAX), at);
            let fenced = fenced.filter(|since| !self.registered_after(replica, (*since, at)));
            faults.extend(fenced.map(|since| {
                Reason::new(Because::FencedMember { replica, since }).by(self.lag_time_max(leader))
            }));
        }
        for replica in idle {
            let because = Because::NotFetchedYet { replica, leader, epoch: then.leader_epoch };
            faults.extend(Reason::new(because).then(self.not_told(replica, leader, at)));
        }
        let mut reasons = Vec::new();
        if !behind.is_empty() {
            reasons.push(Reason::new(Because::HeldBy { replicas: behind }));
        }
        if !unheard.is_empty() {
            reasons.push(Reason::new(Because::UnheardOf { replicas: unheard }));
        }
        reasons.extend(faults);
        reasons
    }

    /// Whether a member had taken up its role under this leader: before that it asks the leader of
    /// before, or nobody.
    fn follows(&self, partition: PartitionId, member: NodeId, leader: NodeId, at: Time) -> bool {
        let role = self.last_role((partition, member), |role| role.time <= at);
        // No fact reports the roles at the start of a run.
        let first = || self.changes(partition).next()?.after.leader;
        role.map_or_else(first, |role| role.leader) == Some(leader)
    }

    /// Why a broker does not fetch from a new leader: it cannot reach it, or has not heard of it.
    pub(super) fn not_told(&self, replica: NodeId, leader: NodeId, at: Time) -> Option<Reason> {
        let controller = self.controller_at(at).unwrap_or(self.run.schedule().controller);
        let unheard = self.fault_between(replica, controller, (at, at));
        unheard.or_else(|| self.fault_between(replica, leader, (at, at)))
    }

    /// The script makes the leader slow to send its answers.
    pub(super) fn slow_answers(&self, leader: NodeId) -> Option<Reason> {
        let setting = Setting::of_broker(self.run, leader, "fetch.send.time", |config| {
            Value::Duration(config.fetch_send_time)
        });
        let slow = setting.filter(|setting| setting.number() > 0)?;
        Some(Reason::new(Because::SlowAnswers { leader }).by(slow))
    }

    /// Whom the leader counted, by what it knew of its followers in the middle of it (R4.3 to
    /// R4.5): a member that has not fetched yet, one whose fetches are slow, or one outside the ISR
    /// that was caught up just now.
    fn counted(&self, stall: &Stall) -> Vec<Reason> {
        let Stall { partition, leader, high_watermark, from, until, then } = *stall;
        let time = Time(from.0 + (until.0 - from.0) / 2);
        let mut reasons = Vec::new();
        let Some(own) = self.view_of(partition, leader, time) else { return reasons };
        let lag = self.lag_time_max(leader);
        let lag_max = Micros(lag.map_or(0, |setting| setting.number()));
        for remote in own.remotes.iter().filter(|r| r.log_end_offset <= high_watermark) {
            let (replica, offset) = (remote.broker, remote.log_end_offset);
            let caught_up = remote.is_caught_up(own.log_end_offset, time, lag_max, self.features());
            if remote.in_maximal_isr && offset < 0 {
                let because = Because::NotFetchedYet { replica, leader, epoch: then.leader_epoch };
                reasons.extend(Reason::new(because).then(self.not_told(replica, leader, time)));
                continue;
            }
            let reason = if remote.in_maximal_isr {
                Reason::new(Because::HeldBy { replicas: vec![(replica, offset)] })
            } else if self.features().high_watermark_waits_for_caught_up
                && let Some(caught_up) = remote.last_caught_up_time.filter(|_| caught_up)
            {
                Reason::new(Because::OutsiderHolds { replica, leader, caught_up, offset }).by(lag)
            } else {
                continue;
            };
            reasons.extend(reason.then(self.kept_back(replica, leader, (from, time))));
        }
        if reasons.is_empty() {
            let others = then.isr.iter().copied().filter(|replica| *replica != leader);
            reasons.push(Reason::new(Because::UnheardOf { replicas: others.collect() }));
        }
        reasons
    }

    /// Below `min.insync.replicas` the high watermark does not move (R4.2).
    fn below_minimum(&self, of: PartitionId, isr: &[NodeId], when: Interval) -> Vec<Reason> {
        if !self.features().high_watermark_frozen_below_min_isr {
            return Vec::new();
        }
        let (from, until) = when;
        // The minimum can rise while a record waits.
        let minimums = self.partition(of).into_iter().flat_map(|it| it.min_insync_replicas.iter());
        let later = minimums.map(|(time, _)| time).filter(|time| (from..until).contains(time));
        let is_above = |time: &Time| {
            self.min_isr(of, *time).is_some_and(|it| it.number() > isr.len() as u64)
                && (*time == from || self.registration(of, *time).is_some_and(|it| it.isr == isr))
        };
        let from = [from].into_iter().chain(later).find(is_above).unwrap_or(from);
        let Some(minimum) = self.min_isr(of, from) else { return Vec::new() };
        let small = |isr: &[NodeId]| (isr.len() as u64) < minimum.number();
        let before = Time(until.0.saturating_sub(1));
        let shrunk = || self.last_change(of, before, |change| small(&change.after.isr));
        let (isr, since) = match small(isr) {
            true => (isr, from),
            false => match shrunk().filter(|change| change.time > from) {
                Some(change) => (&change.after.isr[..], change.time),
                None => return Vec::new(),
            },
        };
        let because = Because::BelowMinIsr { isr: isr.to_vec() };
        let asked = self.made_too_small(of, isr, since).into_iter();
        let behind = asked.chain(self.shrunk_since(of, isr, since));
        let lowered = self.minimum_lowered(of, isr, (since, until));
        Reason::new(because).by(minimum).then(behind.chain(lowered))
    }

    pub(super) fn process(&self, broker: NodeId, time: Time) -> Option<Process> {
        let mut states = self.run.history().broker(broker)?.states.iter().rev();
        states.find(|(at, ..)| *at <= time).map(|(_, process, _)| *process)
    }

    /// `min.insync.replicas` of a partition, as its leader applied it.
    pub(super) fn min_isr(&self, partition: PartitionId, time: Time) -> Option<Setting> {
        let setting = self.written_minimum(partition, time)?;
        let applied = self.partition(partition)?.min_insync_replicas.at(time);
        let value = applied.map_or(setting.value, |applied| Value::Number(applied.unsigned_abs()));
        Some(Setting { value, ..setting })
    }

    /// Since when the ISR has been so, and what faults are behind that.
    pub(super) fn shrunk_since(&self, of: PartitionId, isr: &[NodeId], time: Time) -> Vec<Reason> {
        let Some(change) = self.last_change(of, time, |change| change.makes_isr(isr)) else {
            return Vec::new();
        };
        let because = Because::IsrSince { isr: isr.to_vec(), time: change.time };
        let left = change.after.replicas.iter().filter(|replica| !isr.contains(replica));
        let failed = left.filter_map(|replica| self.out_of_service(*replica, change.time));
        let behind = self.change_faults(&change).into_iter().chain(failed.map(Reason::from));
        change.reason(because).then(behind)
    }

    /// The faults behind this change and, while the ISR only shrank, behind those before it.
    fn change_faults(&self, change: &Change) -> Vec<Reason> {
        let earlier = self.changes(change.partition).rev().skip_while(|it| it.fact > change.fact);
        let shrank = earlier.take_while(|it| {
            let was_whole = it.fact < change.fact && it.after.isr.len() == it.after.replicas.len();
            it.after.isr.len() <= it.before.isr.len() && !was_whole
        });
        let mut shrank: Vec<Change> = shrank.collect();
        shrank.reverse();
        shrank.iter().flat_map(|change| self.faults_behind(change)).collect()
    }
}

/// A change of the ISR this much after the high watermark moved is what moved it: the leader moves
/// it with the controller's answer.
const SOON: Micros = Micros::from_millis(5);
