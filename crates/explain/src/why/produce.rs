//! Why records were refused, given up, or sent again.

use super::look::{Change, in_chain, reached};
use super::setting::{Setting, Value};
use super::{Because, FaultKind, Reason, Subject, What, Why};
use highwater_protocol::{
    Acks, ErrorCode, Event, FactId, Micros, NodeId, Offset, PartitionId, Time,
};
use highwater_sim::history::Interval;
use highwater_sim::ledger::{DELAY, clipped, total};
use highwater_sim::{Fact, Process};

/// A request of a producer that came to nothing, and the chain of what led to that.
#[derive(Debug)]
pub(super) struct Attempt {
    pub producer: NodeId,
    pub partition: PartitionId,
    pub time: Time,
    pub chain: Vec<(FactId, Fact)>,
}

impl Attempt {
    /// The broker that did not take the records, or took them and could not confirm them.
    fn refused(&self) -> Option<(FactId, Time, NodeId)> {
        in_chain(&self.chain, |node, event| {
            matches!(event, Event::ProduceRefused { .. } | Event::AppendUnconfirmed { .. })
                .then_some(node)
        })
    }
}

impl Why<'_> {
    pub(super) fn failed_produce(&self, subject: &Subject) -> Vec<Reason> {
        let Some(partition) = subject.partition else { return Vec::new() };
        let (producer, error, given_up) = match subject.what {
            What::Refused { producer, error, .. } => (producer, error, true),
            What::Retried { producer, error, .. } => (producer, error, false),
            _ => return Vec::new(),
        };
        let attempt =
            Attempt { producer, partition, time: subject.time, chain: self.chain(subject.fact) };
        if error == ErrorCode::ProducerCrashed {
            let crash = self.faults.last_at(producer, subject.time);
            return Reason::new(Because::DiedWithProducer { producer }).then(crash);
        }
        if error == ErrorCode::RequestTimedOut
            && given_up
            && let Some(reasons) = self.expired(producer, &attempt)
        {
            return reasons;
        }
        let mut reasons = self.failed_with(error, &attempt);
        reasons.extend(self.too_few_for_acks(producer, partition, (subject.time, subject.time)));
        if given_up {
            reasons.extend(self.not_tried_again(producer, error));
        }
        reasons
    }

    pub(super) fn failed_with(&self, error: ErrorCode, attempt: &Attempt) -> Vec<Reason> {
        match error {
            ErrorCode::OutOfOrderSequenceNumber => self.gap(attempt),
            ErrorCode::NotEnoughReplicas | ErrorCode::NotEnoughReplicasAfterAppend => {
                self.too_few(attempt)
            }
            ErrorCode::NotLeaderOrFollower | ErrorCode::FencedLeaderEpoch => {
                self.not_leading(attempt)
            }
            ErrorCode::KafkaStorageError => self.on_failed_disk(attempt),
            _ => self.no_answer(attempt),
        }
    }

    /// The ISR was smaller than `min.insync.replicas`.
    fn too_few(&self, attempt: &Attempt) -> Vec<Reason> {
        use ErrorCode::{NotEnoughReplicas, NotEnoughReplicasAfterAppend};
        let partition = attempt.partition;
        // The chain can reach back to an earlier attempt, which failed for another reason.
        let refused = in_chain(&attempt.chain, |node, event| match event {
            Event::ProduceRefused { error: NotEnoughReplicas, .. }
            | Event::AppendUnconfirmed { error: NotEnoughReplicasAfterAppend, .. } => Some(node),
            _ => None,
        });
        let at = refused.map_or(attempt.time, |(_, at, _)| at);
        // The leader learns of a larger ISR later than the controller has it.
        let minimum = self.min_isr(partition, at).map_or(u64::MAX, |setting| setting.number());
        let small = self.last_change(partition, at, |it| (it.after.isr.len() as u64) < minimum);
        let now = small.map(|change| change.after).or_else(|| self.registration(partition, at));
        let Some(now) = now else { return Vec::new() };
        let refused_by = refused.map(|(.., node)| node);
        let Some(leader) = refused_by.or(now.leader) else { return Vec::new() };
        let because = Because::IsrTooSmall { leader, isr: now.isr.clone() };
        let reason = Reason::new(because).by(self.min_isr(partition, at));
        let asked = self.made_too_small(partition, &now.isr, at);
        reason.then(asked.into_iter().chain(self.shrunk_since(partition, &now.isr, at)))
    }

    /// Whoever was asked did not lead (any more).
    fn not_leading(&self, attempt: &Attempt) -> Vec<Reason> {
        let (partition, refused) = (attempt.partition, attempt.refused());
        // The controller's leader refuses while it is starting.
        let starting = refused.map(|(_, at, broker)| {
            let leads =
                self.registration(partition, at).is_some_and(|it| it.leader == Some(broker));
            if leads { self.absences(partition, (at, at)) } else { Vec::new() }
        });
        let starting = starting.filter(|reasons| !reasons.is_empty());
        let behind = starting.unwrap_or_else(|| self.leader_moved(partition, attempt.time));
        let refused =
            refused.map(|(id, at, broker)| Reason::new(Because::NotLeading { broker }).at(at, id));
        refused.into_iter().chain(behind).collect()
    }

    /// The replica that was asked for is on a disk that has failed (R8.10).
    fn on_failed_disk(&self, attempt: &Attempt) -> Vec<Reason> {
        let refused = in_chain(&attempt.chain, |node, event| {
            matches!(event, Event::ProduceRefused { .. }).then_some(node)
        });
        let Some((id, at, broker)) = refused else { return Vec::new() };
        let failed = self.faults.disk_of(broker, (Time::ZERO, attempt.time));
        Reason::new(Because::LogDirLost { broker }).at(at, id).then(failed)
    }

    /// The leader does not have the batches before this one (R2.21).
    fn gap(&self, attempt: &Attempt) -> Vec<Reason> {
        let Attempt { partition, time, .. } = *attempt;
        // The broker that refused may have been deposed without knowing it.
        let last =
            || self.last_change(partition, time, |it| it.after.leader.is_some())?.after.leader;
        let Some(leader) = attempt.refused().map(|(.., node)| node).or_else(last) else {
            return Vec::new();
        };
        let elected = self.last_change(partition, time, |change| {
            change.after.leader == Some(leader) && change.moves_leader()
        });
        let without = elected.map(|change| self.elected_without(&change));
        Reason::new(Because::SequenceGap { leader }).then(without.into_iter().flatten())
    }

    /// Who leads since when, or that nobody does, and what brought that about.
    pub(super) fn leader_moved(&self, partition: PartitionId, time: Time) -> Vec<Reason> {
        let Some(moved) = self.last_change(partition, time, Change::moves_leader) else {
            return Vec::new();
        };
        // After a time without a leader, it began with the loss of the one before.
        let lost = self.last_change(partition, time, |change| {
            change.moves_leader() && change.before.leader.is_some()
        });
        let changes = lost.filter(|lost| lost.fact != moved.fact).into_iter().chain([moved]);
        self.new_leader(&moved).then(changes.flat_map(|change| self.faults_behind(&change)))
    }

    /// No answer came: the connection broke, or the answer was too late.
    pub(super) fn no_answer(&self, attempt: &Attempt) -> Vec<Reason> {
        let Attempt { producer, partition, time, chain } = attempt;
        let unconfirmed = in_chain(chain, |node, event| match event {
            Event::AppendUnconfirmed { base, .. } => Some((node, base)),
            _ => None,
        });
        if let Some((id, at, (leader, base))) = unconfirmed {
            let because = Because::NotCommittedInTime { leader, base };
            return Reason::new(because).at(at, id).then(self.obstacles(
                *producer,
                *partition,
                (at, at),
            ));
        }
        let silent = in_chain(chain, |node, event| match event {
            Event::RequestTimedOut { peer } => Some((node, peer)),
            _ => None,
        });
        let lost = in_chain(chain, |node, event| match event {
            Event::Disconnected { peer } => Some((node, peer)),
            _ => None,
        });
        let Some((id, at, (node, broker))) = silent.or(lost) else { return Vec::new() };
        let (reason, from) = match silent {
            Some(_) => {
                let key = "request.timeout.ms";
                let timeout = Setting::of_producer(self.run, node, key, |config| {
                    Value::Duration(config.request_timeout_ms)
                });
                let length = timeout.map_or(0, |setting| setting.number());
                let reason = Reason::new(Because::Unanswered { broker }).by(timeout);
                (reason, Time(at.0.saturating_sub(length)))
            }
            None => (Reason::new(Because::ConnectionLost { broker }), at),
        };
        let mut behind = self.faults_in(chain);
        if behind.is_empty() {
            // A request to a machine without power is never answered, whatever happens later.
            let power = self.faults.all.iter().find(|fault| {
                fault.kind == FaultKind::LostPower(broker)
                    && fault.overlap((from, at)) > Micros::ZERO
            });
            let until = power.map_or(at, |power| power.time.max(from));
            let between = self.faults.between(node, broker, (from, until));
            // A slowdown can delay a response, but it breaks no connection.
            let may_be_slow = power.is_none() && silent.is_some();
            let between = between.filter(|fault| may_be_slow || !fault.kind.is_slow());
            behind.extend(between.or(power.copied()).map(Reason::from));
        }
        if behind.iter().all(|it| it.is_slight(at.since(from))) && silent.is_some() {
            let mut others = self.deposed(*partition, broker, at);
            others.extend(self.obstacles(*producer, *partition, (from, *time)));
            if !others.is_empty() {
                behind = others;
            }
        }
        if behind.is_empty() && silent.is_none() {
            // After a power loss, the first request finds out that the connection is gone.
            let last = self.faults.last_at(broker, at);
            behind.extend(
                last.filter(|it| it.kind == FaultKind::LostPower(broker)).map(Reason::from),
            );
        }
        reason.at(at, id).then(behind)
    }

    /// Who was asked led no more, and did not know it.
    pub(super) fn deposed(
        &self,
        partition: PartitionId,
        broker: NodeId,
        time: Time,
    ) -> Vec<Reason> {
        let now = self.registration(partition, time).and_then(|state| state.leader);
        let lost = self.last_change(partition, time, |change| {
            change.before.leader == Some(broker) && change.moves_leader()
        });
        let Some(lost) = lost.filter(|_| now != Some(broker)) else { return Vec::new() };
        let mut later = self.changes(partition).skip_while(|it| it.fact < lost.fact);
        let next = later.find(|it| it.after.leader.is_some()).filter(|it| it.time <= time);
        let deposed = next.map(|it| it.reason(Because::Deposed { leader: broker, since: it.time }));
        deposed.unwrap_or_else(|| self.new_leader(&lost)).then(self.faults_behind(&lost))
    }

    /// Records waited for so long that the producer gave them up (R2.34); `None` if it was a single
    /// request that timed out.
    fn expired(&self, producer: NodeId, attempt: &Attempt) -> Option<Vec<Reason>> {
        let (.., first) = in_chain(&attempt.chain, |_, event| match event {
            Event::Refused { first, .. } => Some(first as i64),
            _ => None,
        })?;
        let produced = &self.run.history().producers[self.run.producer_index(producer)?].produced;
        let from = reached(produced, first + 1, Time::ZERO)?;
        let passed = |key, of| {
            let setting = Setting::of_producer(self.run, producer, key, of)?;
            (attempt.time.since(from).0 >= setting.number()).then_some(setting)
        };
        let was_sent = in_chain(&attempt.chain, |_, event| {
            matches!(event, Event::RequestTimedOut { .. } | Event::AppendUnconfirmed { .. })
                .then_some(())
        });
        let config = &self.run.schedule().producers[self.run.producer_index(producer)?].config;
        let delivery = match config.expires_in_queue {
            false => passed("delivery.timeout.ms", |it| Value::Duration(it.delivery_timeout_ms)),
            true if was_sent.is_some() => None,
            true => passed("request.timeout.ms", |it| Value::Duration(it.request_timeout_ms)),
        };
        let reason = match (delivery, was_sent) {
            (Some(_), _) => Reason::new(Because::DeliveryTimeout { producer }).by(delivery),
            (None, Some(_)) => return None,
            (None, None) => {
                let blocked = passed("max.block.ms", |it| Value::Duration(it.max_block_ms))?;
                Reason::new(Because::SendBlocked { producer }).by(blocked)
            }
        };
        let when = (from, attempt.time);
        let mut behind = self.too_few_for_acks(producer, attempt.partition, when);
        behind.extend(self.obstacles(producer, attempt.partition, when));
        if behind.is_empty() {
            behind = self.no_answer(attempt);
        }
        if behind.is_empty() {
            behind = self.attempts(producer, attempt.partition, when);
        }
        behind.extend(self.cut_off_from_leader(producer, attempt.partition, when));
        Some(reason.then(behind))
    }

    /// A cut link between a client and a leader of the partition, within an interval.
    pub(super) fn cut_off_from_leader(
        &self,
        client: NodeId,
        partition: PartitionId,
        when: Interval,
    ) -> Option<Reason> {
        let leaders = [when.1, when.0].map(|time| self.registration(partition, time)?.leader);
        let cuts = leaders.into_iter().flatten();
        let cuts = cuts.flat_map(|leader| self.faults.cuts_at(&[client, leader], when));
        cuts.max_by_key(|cut| cut.overlap(when)).map(Reason::from)
    }

    /// Up to 0.8.2 `acks` can ask for more replicas than the ISR has (R7.10).
    pub(super) fn too_few_for_acks(
        &self,
        producer: NodeId,
        partition: PartitionId,
        (from, to): Interval,
    ) -> Vec<Reason> {
        let Some((acks, count)) = self.acks_of(producer).and_then(|it| Some((it, it.count()?)))
        else {
            return Vec::new();
        };
        let is_small =
            |change: &Change| change.after.leader.is_some() && change.after.isr.len() < count;
        let begun = self.last_change(partition, from, |_| true).map_or(from, |it| it.time);
        let Some(small) = self.last_change(partition, to, is_small).filter(|it| it.time >= begun)
        else {
            return Vec::new();
        };
        let (isr, time) = (&small.after.isr, small.time.max(from));
        let because = Because::TooFewForAcks { acks, isr: isr.clone() };
        let reason = Reason::new(because).when(time).by(self.acks(producer));
        reason.then(self.shrunk_since(partition, isr, time))
    }

    pub(super) fn acks_of(&self, producer: NodeId) -> Option<Acks> {
        Some(self.run.schedule().producers[self.run.producer_index(producer)?].config.acks)
    }

    /// Whether a producer's writes wait for more than the leader.
    pub(super) fn waits_for_followers(&self, producer: NodeId) -> bool {
        self.acks_of(producer).is_some_and(|acks| acks.count().is_none_or(|count| count > 1))
    }

    /// The times without a working leader that no producer noticed.
    pub(super) fn unnoticed_outages(&self) -> impl Iterator<Item = Subject> {
        self.reading.availability.iter().flat_map(|own| {
            let is_unnoticed = |when: &&Interval| {
                let noticed: Vec<Interval> = clipped(&own.writes_stopped, **when).collect();
                when.1.since(when.0) > total(&noticed) + DELAY
            };
            own.no_working_leader.iter().filter(is_unnoticed).map(|(time, until)| {
                let (until, partition) = (Some(*until), Some(own.partition));
                Subject { time: *time, until, fact: None, partition, what: What::Unavailable }
            })
        })
    }

    pub(super) fn unavailable(&self, subject: &Subject) -> Vec<Reason> {
        subject.partition.map(|id| self.absences(id, subject.interval())).unwrap_or_default()
    }

    /// What stood in the way of a producer's writes in an interval: no leader, a leader that was
    /// gone, or a high watermark that stood still if it waits for that.
    fn obstacles(&self, producer: NodeId, partition: PartitionId, when: Interval) -> Vec<Reason> {
        let mut reasons = self.absences(partition, when);
        if self.waits_for_followers(producer) {
            reasons.extend(self.standstills(partition, when, |_, _| true));
        }
        reasons
    }

    pub(super) fn absences(&self, partition: PartitionId, (from, to): Interval) -> Vec<Reason> {
        let mut reasons = Vec::new();
        let Some(history) = self.partition(partition) else { return reasons };
        let now = self.run.now();
        for ((start, end), leader) in history.leaderships(now) {
            if start > to || end < from {
                continue;
            }
            let Some(leader) = leader else {
                let mut changes = self.changes(partition);
                let first = changes.find(|it| it.time == start && it.after.leader.is_none());
                if let Some(first) = first {
                    reasons.extend(self.new_leader(&first).then(self.faults_behind(&first)));
                }
                continue;
            };
            let (first, last) = (from.max(start), to.min(end));
            let outages = self.availability(partition).map_or(&[][..], |it| &it.no_working_leader);
            let out = clipped(outages, (first, (last + Micros(1)).min(end)))
                .max_by_key(|(a, b)| b.since(*a));
            let fault = out.and_then(|(since, _)| self.stopped_serving(leader, since));
            let is_starting =
                out.is_some() && self.process(leader, first) == Some(Process::Starting);
            if let Some((fault, (since, _))) = fault.zip(out).filter(|_| !is_starting) {
                // After a pause, the leader can go on for long.
                let whole = outages.iter().find(|(_, until)| *until > since);
                let replaced =
                    (end < now && whole.is_some_and(|(_, until)| *until >= end)).then_some(end);
                let gone = Reason::new(Because::LeaderGone { leader, replaced });
                reasons.extend(gone.when(replaced.unwrap_or(fault.time.max(start))).then([fault]));
            } else if !is_starting && end <= to && end < now {
                let stopped = self.faults.at(leader, (end, end));
                reasons
                    .extend(stopped.map_or_else(Vec::new, |_| self.leader_moved(partition, end)));
            } else if is_starting {
                let starting = Reason::new(Because::LeaderStarting { leader }).when(first);
                reasons.extend(starting.then(self.faults.last_at(leader, first)));
            }
        }
        reasons
    }

    /// A high watermark that stood still, if that `matters` by when and where it did.
    pub(super) fn standstills(
        &self,
        partition: PartitionId,
        (from, to): Interval,
        matters: impl Fn(Time, Offset) -> bool,
    ) -> Vec<Reason> {
        let mut reasons = Vec::new();
        for stall in self.reading.stalls.get(usize::from(partition.0)).into_iter().flatten() {
            if stall.time <= to
                && stall.until.is_some_and(|until| until >= from)
                && let What::HighWatermarkHeld { high_watermark: at, .. } = stall.what
                && matters(stall.time, at)
            {
                let because = Because::HighWatermarkStood { at, from: stall.time };
                reasons.push(Reason::new(because).when(stall.time));
                // What came later is no reason for what was before.
                let until = stall.until.map(|until| until.min(to));
                let mut held = self.held(&Subject { until, ..stall.clone() });
                held.iter_mut().for_each(|reason| {
                    reason.time.get_or_insert(stall.time);
                });
                reasons.extend(held);
            }
        }
        reasons
    }

    fn not_tried_again(&self, producer: NodeId, error: ErrorCode) -> Option<Reason> {
        let retries = Setting::of_producer(self.run, producer, "retries", |config| {
            Value::Number(u64::from(config.retries))
        });
        let none = retries.filter(|setting| error.is_retriable() && setting.number() == 0);
        let is_final = none.is_some() || !error.is_retriable();
        is_final.then(|| Reason::new(Because::NoRetry { producer, error }).by(none))
    }
}
