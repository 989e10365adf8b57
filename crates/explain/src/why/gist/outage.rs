//! The reason for a wait, a refusal or an outage in one sentence.

use super::{Causes, Gist, Point, faults};
use crate::why::gather::TOGETHER;
use crate::why::{Because, Fault, FaultKind, Reason, Setting, Subject, What, Why};
use highwater_protocol::{NodeId, PartitionId, Time};

impl Why<'_> {
    pub(super) fn gist_of_outage(&self, subject: &Subject, causes: &Causes<'_>) -> Option<Gist> {
        let partition = subject.partition?;
        let is_read = matches!(subject.what, What::ReadsStopped { .. });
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
        let cut_off = self.client_cut_off(subject, causes);
        let length = |gist: &Gist| {
            let when = (self.waited_since(subject), causes.until);
            gist.blamed().map(|fault| fault.overlap(when)).max()
        };
        match (found, cut_off) {
            (Some(found), Some(cut_off)) if length(&cut_off) > length(&found) => Some(cut_off),
            (found, cut_off) => {
                found.map(|found| self.with_controllers(subject, found)).or(cut_off)
            }
        }
    }

    /// When the wait began that a subject is about.
    fn waited_since(&self, subject: &Subject) -> Time {
        match subject.what {
            What::Late { longest, .. } => Time(subject.time.0.saturating_sub(longest.0)),
            _ => subject.time,
        }
    }

    /// The cuts between the subject's client and a broker.
    fn client_cut_off(&self, subject: &Subject, causes: &Causes<'_>) -> Option<Gist> {
        let client = subject.what.client()?;
        let leader = self.registration(subject.partition?, self.waited_since(subject))?.leader?;
        let is_it = |fault: &&Fault| match fault.kind {
            FaultKind::Cut(link) => self.reading.faults.joins(&link, client, leader),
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
        Gist { later, ..found }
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
        if let Some(found) = self.too_few_in_sync(partition, causes) {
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
        if let Some((leader, replaced)) = gone {
            let own = causes.faults.iter().filter(|fault| fault.kind.node() == Some(leader));
            let outages = &self.availability(partition)?.no_working_leader;
            let mut lasting = outages.iter().filter(|(_, to)| *to >= self.run.now());
            let point = match replaced {
                None if !lasting.any(|(from, _)| *from <= causes.until) => Point::Nothing,
                replaced => Point::LeaderGone { replaced },
            };
            return Some(causes.gist(own.copied(), point));
        }
        let replicas: Vec<NodeId> = causes.reasons.iter().flat_map(waited_for).collect();
        if !replicas.is_empty() {
            return Some(causes.waited(causes.at(&replicas), replicas));
        }
        moved.map(|(leader, time)| causes.all(Point::LeaderMoved { leader, time }))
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
        let gist =
            || causes.gist(behind_silence(causes, broker), Point::Unanswered { broker, timeout });
        (is_last && is_replaced).then(gist)
    }

    fn too_few_in_sync(&self, partition: PartitionId, causes: &Causes<'_>) -> Option<Gist> {
        let (isr, minimum) = causes.find(|reason| match &reason.because {
            Because::IsrTooSmall { isr, .. } | Because::BelowMinIsr { isr } => {
                Some((isr.clone(), reason.settings.first().map_or(0, Setting::number)))
            }
            _ => None,
        })?;
        let mut others = self.replicas(partition, causes.until).to_vec();
        others.retain(|replica| !isr.contains(replica));
        let point = Point::TooFewInSync { isr, minimum };
        Some(causes.until(causes.from).gist(causes.at(&others), point))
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
