//! The reason for a wait, a refusal or an outage in one sentence.

use super::{Causes, Gist, Point, faults};
use crate::why::gather::TOGETHER;
use crate::why::{Because, Fault, FaultKind, Reason, Setting, Subject, What, Why};
use highwater_protocol::{NodeId, PartitionId, Time};
use highwater_sim::history::Interval;
use highwater_sim::ledger::{DELAY, clipped};

/// Its end is `None` if it lasts to the end of the run.
type Stretch = (Time, Option<Time>);

impl Why<'_> {
    pub(super) fn gist_of_outage(&self, subject: &Subject, causes: &Causes<'_>) -> Option<Gist> {
        let partition = subject.partition?;
        let is_read = matches!(subject.what, What::ReadsStopped { .. } | What::GroupStopped { .. });
        let too_few = self.too_few_in_sync(partition, causes);
        if let Some(found) = too_few.filter(|it| !is_read && self.lacks_replicas(subject, it)) {
            return Some(self.with_times(subject, found));
        }
        let unanswered = causes.find(|reason| match reason.because {
            Because::Unanswered { broker } if is_read => Some((broker, reason.duration()?)),
            _ => None,
        });
        let found = match unanswered {
            Some((broker, timeout)) => {
                let point = Point::FetchUnanswered { broker, timeout };
                Some(causes.gist(behind_silence(causes, broker), point))
            }
            None => self.obstacle(partition, causes),
        };
        let found = found.map(|found| self.with_earlier(partition, causes, found));
        let found = found.map(|found| self.with_times(subject, found));
        let cut_off = self.client_cut_off(subject, causes);
        let length = |gist: &Gist| {
            let when = (self.waited_since(subject), causes.until);
            gist.blamed().map(|fault| fault.overlap(when)).max()
        };
        match (found, cut_off) {
            (Some(found), Some(cut_off)) if length(&cut_off) > length(&found) => {
                // Without the cut, the other obstacle would still have been there.
                let is_other = found.faults.iter().any(|fault| !cut_off.faults.contains(fault));
                let earlier = is_other.then(|| Box::new(Gist { earlier: None, ..found }));
                Some(Gist { earlier, ..cut_off })
            }
            (found, cut_off) => {
                found.map(|found| self.with_controllers(subject, found)).or(cut_off)
            }
        }
    }

    /// When the wait began that a subject is about.
    pub(in crate::why) fn waited_since(&self, subject: &Subject) -> Time {
        match subject.what {
            What::Late { longest, .. } => Time(subject.time.0.saturating_sub(longest.0)),
            _ => subject.time,
        }
    }

    /// Says when an ISR was too small, unless it was so from the first fault to the end.
    fn with_times(&self, subject: &Subject, mut gist: Gist) -> Gist {
        gist.earlier = gist.earlier.map(|earlier| Box::new(self.with_times(subject, *earlier)));
        let (Point::TooFewInSync { isr, .. } | Point::TooFewForAcks { isr, .. }) = &gist.point
        else {
            return gist;
        };
        let (from, to) = (self.waited_since(subject), subject.interval().1);
        let stretches =
            subject.partition.map(|id| self.times_with_isr(id, isr)).unwrap_or_default();
        let stretches = match (&gist.point, subject.partition) {
            (Point::TooFewInSync { .. }, Some(id)) => self.while_too_few(id, stretches),
            _ => stretches,
        };
        let begun = stretches.into_iter().filter(|(since, _)| *since <= to);
        let longest =
            begun.max_by_key(|(since, until)| until.unwrap_or(to).min(to).since(from.max(*since)));
        let first = gist.faults.first().map_or(from, |fault| fault.time.min(from));
        gist.during = longest.filter(|(since, until)| {
            *since > first + DELAY || until.is_some_and(|until| until + DELAY < to)
        });
        gist
    }

    /// The parts of these stretches in which the ISR was below a minimum that has changed.
    fn while_too_few(&self, partition: PartitionId, stretches: Vec<Stretch>) -> Vec<Stretch> {
        let known = self.partition(partition).filter(|it| it.min_insync_replicas.len() > 1);
        let now = self.run.now();
        let below = known.map(|known| known.below_min_isr(now)).unwrap_or_default();
        let parts =
            stretches.iter().flat_map(|(from, to)| clipped(&below, (*from, to.unwrap_or(now))));
        let parts: Vec<Stretch> =
            parts.map(|(from, to)| (from, (to < now).then_some(to))).collect();
        if parts.is_empty() { stretches } else { parts }
    }

    /// From when to when a partition had these members in its ISR.
    fn times_with_isr(&self, partition: PartitionId, isr: &[NodeId]) -> Vec<Stretch> {
        let mut all: Vec<Stretch> = Vec::new();
        for change in self.changes(partition) {
            let now = &change.after.isr;
            let is_it = now.len() == isr.len() && now.iter().all(|member| isr.contains(member));
            match all.last_mut() {
                Some((_, until @ None)) => *until = (!is_it).then_some(change.time),
                _ => all.extend(is_it.then_some((change.time, None))),
            }
        }
        all
    }

    /// The cuts between the subject's client and a broker.
    fn client_cut_off(&self, subject: &Subject, causes: &Causes<'_>) -> Option<Gist> {
        let client = subject.what.client()?;
        let leader = self.registration(subject.partition?, self.waited_since(subject))?.leader?;
        let is_it = |fault: &&Fault| match fault.kind {
            FaultKind::Cut(link) => self.faults.joins(&link, client, leader),
            _ => false,
        };
        let cut = causes.faults.iter().find(is_it)?;
        Some(causes.gist([*cut], Point::CutOff { client }))
    }

    /// Adds that no controller could act, if the wait was for an election or a change of the ISR.
    fn with_controllers(&self, subject: &Subject, found: Gist) -> Gist {
        let needs_controller = matches!(
            found.point,
            Point::LeaderGone { .. } | Point::NoLeader { .. } | Point::WaitedFor { .. }
        );
        let first = found.faults.first().filter(|_| needs_controller);
        let when = first.map(|fault| (fault.time, subject.interval().1));
        let later = when.and_then(|when| self.no_controller_within(when)).and_then(|without| {
            let What::NoController { down, of } = &without.what else { return None };
            let point = Point::NoController { down: down.clone(), of: *of };
            let faults = faults(&self.without_controller(without));
            Some(Box::new(Causes::new(subject, &[]).gist(faults, point)))
        });
        Gist { later: later.or(found.later), ..found }
    }

    /// What stood in the way of writes, the worst first.
    fn obstacle(&self, partition: PartitionId, causes: &Causes<'_>) -> Option<Gist> {
        if let Some(found) = self.unanswered(partition, causes) {
            return Some(found);
        }
        let too_few = causes.find(|reason| match &reason.because {
            Because::TooFewForAcks { acks, isr } => Some((*acks, isr.clone(), reason.time?)),
            _ => None,
        });
        if let Some((acks, isr, time)) = too_few {
            let mut others = self.replicas(partition, time).to_vec();
            others.retain(|replica| !isr.contains(replica));
            return Some(causes.gist(causes.at(&others), Point::TooFewForAcks { acks, isr }));
        }
        let no_leader = causes.reasons.iter().filter_map(|reason| match reason.because {
            Because::NoLeader { since, until } => Some((since, until)),
            _ => None,
        });
        let length =
            |(since, until): &(Time, Option<Time>)| until.unwrap_or(Time::NEVER).since(*since);
        if let Some((since, _)) = no_leader.max_by_key(length) {
            let outages = &self.availability(partition)?.no_working_leader;
            let (from, to) = *outages.iter().find(|(_, to)| *to >= since)?;
            let point = Point::NoLeader { since: from, until: (to < self.run.now()).then_some(to) };
            return Some(causes.gist(self.down(partition, since), point));
        }
        let too_few = self.too_few_in_sync(partition, causes);
        if let Some(found) = too_few.filter(|_| !self.was_briefly_too_few(partition, causes)) {
            return Some(found);
        }
        let moved = causes.find(|reason| match reason.because {
            Because::LeaderMoved { leader: Some(leader), time } => Some((leader, time)),
            _ => None,
        });
        let gone = causes.find(|reason| match reason.because {
            Because::LeaderGone { leader, replaced } => Some((leader, replaced)),
            Because::LeaderStarting { leader } => Some((leader, moved.map(|(_, time)| time))),
            _ => None,
        });
        let replicas: Vec<NodeId> = causes.reasons.iter().flat_map(waited_for).collect();
        if let Some(gone) = gone {
            let out = self.leader_out(partition, gone, causes)?;
            let is_short = match out.point {
                Point::NoLeader { since, until: Some(until) } => until.since(since) < DELAY,
                _ => false,
            };
            if !is_short || replicas.is_empty() {
                return Some(out);
            }
        }
        if !replicas.is_empty() {
            return Some(causes.waited(causes.at(&replicas), replicas));
        }
        if let Some(unaware) = self.unaware_of_election(None, causes) {
            return Some(unaware);
        }
        let (leader, time) = moved?;
        let behind = faults(&self.leader_moved(partition, time));
        Some(causes.gist(behind, Point::LeaderMoved { leader, time }))
    }

    /// Whether the leader was gone, and the ISR was too small only for a moment after the election.
    fn was_briefly_too_few(&self, partition: PartitionId, causes: &Causes<'_>) -> bool {
        let now = self.run.now();
        let replaced = causes.find(|reason| match reason.because {
            Because::LeaderGone { replaced, .. } => replaced,
            _ => None,
        });
        replaced.zip(self.partition(partition)).is_some_and(|(replaced, known)| {
            let last = known.below_min_isr(now).into_iter().rfind(|it| it.0 <= causes.until);
            last.is_some_and(|(from, to)| replaced <= from && to < (replaced + DELAY).min(now))
        })
    }

    /// A leader, or this one, was replaced without knowing it. It keeps the requests that it gets.
    fn unaware_of_election(&self, of: Option<NodeId>, causes: &Causes<'_>) -> Option<Gist> {
        causes.find(|reason| match reason.because {
            Because::Deposed { leader, since } if of.is_none_or(|of| of == leader) => {
                Some(causes.gist([self.cut_off(leader, since)?], Point::Deposed { leader, since }))
            }
            _ => None,
        })
    }

    /// A leader did not work, and stayed the leader until it was `replaced`.
    fn leader_out(
        &self,
        partition: PartitionId,
        (leader, replaced): (NodeId, Option<Time>),
        causes: &Causes<'_>,
    ) -> Option<Gist> {
        let (outages, now) = (&self.availability(partition)?.no_working_leader, self.run.now());
        let own = causes.faults.iter().filter(|fault| fault.kind.node() == Some(leader)).copied();
        let end = replaced.unwrap_or(now);
        let terms = self.partition(partition)?.leaderships(now);
        let terms_within = |(since, until): Interval| {
            terms.iter().filter(move |((from, to), _)| *from < until && *to > since)
        };
        let mut begun = outages.iter().filter(|outage| {
            outage.0 <= causes.until && terms_within(**outage).any(|(_, of)| *of == Some(leader))
        });
        let outage = begun.clone().find(|(from, to)| *from < end && end <= *to);
        let Some(&(since, until)) = outage.or_else(|| begun.next_back()) else {
            return Some(causes.gist(own, Point::Nothing));
        };
        let terms = terms_within((since, until)).copied();
        let failed = terms.filter_map(|((from, _), of)| self.stopped_serving(of?, from.max(since)));
        let failed: Vec<Fault> = failed.collect();
        Some(match failed[..] {
            [] => causes.gist(own, Point::Nothing),
            [only] if until == end && only.kind.node() == Some(leader) => {
                causes.gist(failed, Point::LeaderGone { replaced })
            }
            // The controller can elect a broker that has failed already.
            _ => causes
                .gist(failed, Point::NoLeader { since, until: (until < now).then_some(until) }),
        })
    }

    /// The producer had waited for a broker's response until then, though another one led already.
    fn unanswered(&self, partition: PartitionId, causes: &Causes<'_>) -> Option<Gist> {
        let (broker, time, timeout) = causes.find(|reason| match reason.because {
            Because::Unanswered { broker } => Some((broker, reason.time?, reason.duration()?)),
            _ => None,
        })?;
        let is_last = time <= causes.from && causes.from <= time + TOGETHER;
        let before = Time(time.0.saturating_sub(TOGETHER.0));
        let leader = self.registration(partition, before)?.leader;
        let is_replaced = leader.is_some_and(|leader| leader != broker);
        if !is_last || !is_replaced {
            return None;
        }
        let gist =
            causes.gist(behind_silence(causes, broker), Point::Unanswered { broker, timeout });
        let unaware = self.unaware_of_election(Some(broker), causes).map(Box::new);
        Some(match unaware {
            Some(_) => Gist { earlier: unaware, faults: Vec::new(), slow: Vec::new(), ..gist },
            None => gist,
        })
    }

    fn too_few_in_sync(&self, partition: PartitionId, causes: &Causes<'_>) -> Option<Gist> {
        let (isr, minimum) = causes.find(|reason| match &reason.because {
            Because::IsrTooSmall { isr, .. } | Because::BelowMinIsr { isr } => {
                Some((isr.clone(), reason.settings.first().map_or(0, Setting::number)))
            }
            _ => None,
        })?;
        let mut others =
            [causes.from, causes.until].map(|at| self.replicas(partition, at)).concat();
        others.retain(|replica| !isr.contains(replica));
        let (members, point) = (isr.clone(), Point::TooFewInSync { isr, minimum });
        // A leader that was paused itself finds that its followers have fallen behind.
        let faults = Some(causes.at(&others)).filter(|faults| !faults.is_empty());
        let mut gist =
            causes.until(causes.from).gist(faults.unwrap_or_else(|| causes.at(&members)), point);
        let is_out_of_reach = self.is_out_of_reach(partition, minimum, causes.from);
        if is_out_of_reach {
            (gist.faults, gist.slow) = (Vec::new(), Vec::new());
        }
        let is_request = |it: &Because| {
            *it == Because::MinimumRaised
                || is_out_of_reach && matches!(it, Because::MoveAsked { .. })
        };
        gist.earlier = causes.has(is_request).then(|| Box::new(causes.reason(is_request)));
        let is_lowering = |it: &Because| *it == Because::MinimumLowered;
        let lowered = causes.find(|reason| reason.time.filter(|_| is_lowering(&reason.because)));
        let lowered = lowered.filter(|time| *time < causes.until);
        gist.later = lowered.map(|_| Box::new(causes.reason(is_lowering)));
        Some(gist)
    }

    /// Adds what had delayed writes before `found` began, if they were already delayed then.
    fn with_earlier(&self, partition: PartitionId, causes: &Causes<'_>, found: Gist) -> Gist {
        let begins = match found.point {
            Point::NoLeader { since, .. } => Some(since),
            _ => found.faults.first().map(|fault| fault.time),
        };
        let Some(begins) = begins else { return found };
        let stood = causes.find(|reason| match reason.because {
            Because::HighWatermarkStood { from, .. } => Some(from),
            _ => None,
        });
        if stood.map_or(causes.from, |stood| stood.min(causes.from)) >= begins {
            return found;
        }
        let is_before = |fault: &Fault| fault.time < begins;
        let too_few = self.too_few_in_sync(partition, causes);
        let too_few =
            too_few.filter(|gist| !gist.faults.is_empty() && gist.faults.iter().all(is_before));
        let replicas: Vec<NodeId> = causes.reasons.iter().flat_map(waited_for).collect();
        let mut faults = causes.at(&replicas);
        faults.retain(is_before);
        let earlier = match (too_few, faults.is_empty()) {
            (Some(too_few), _) => too_few,
            (None, false) => causes.waited(faults, replicas),
            (None, true) => causes.gist([], Point::Nothing),
        };
        if earlier.faults.is_empty() && earlier.slow.is_empty() {
            return found;
        }
        let is_told = |fault: &Fault| earlier.faults.iter().any(|told| told.fact == fault.fact);
        let faults = found.faults.iter().copied().filter(|fault| !is_told(fault)).collect();
        Gist { faults, earlier: Some(Box::new(earlier)), ..found }
    }
}

/// The fault that follows the reason that a broker didn't respond.
fn behind_silence(causes: &Causes<'_>, broker: NodeId) -> Vec<Fault> {
    let next = causes.reasons.iter().skip_while(|it| it.because != Because::Unanswered { broker });
    faults(&next.take(2).cloned().collect::<Vec<Reason>>())
}

/// Whom a leader waited for, by a reason why its high watermark stood still.
fn waited_for(reason: &Reason) -> Vec<NodeId> {
    match &reason.because {
        Because::HeldBy { replicas } => replicas.iter().map(|(replica, _)| *replica).collect(),
        Because::UnheardOf { replicas } => replicas.clone(),
        Because::NotFetchedYet { replica, .. } | Because::OutsiderHolds { replica, .. } => {
            vec![*replica]
        }
        _ => Vec::new(),
    }
}
