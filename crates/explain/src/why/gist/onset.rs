//! What was in the way when a harm began. The reason in one sentence names the largest obstacle,
//! which can have come later, or on top of another one.

use super::{Causes, Gist, Point};
use crate::why::explanation::each_once;
use crate::why::{Because, Fault, FaultKind, Subject, What, Why};
use highwater_protocol::{ErrorCode, Micros, NodeId, PartitionId, Time};
use highwater_sim::history::Interval;
use highwater_sim::ledger::DELAY;
use highwater_sim::schedule::Endpoint;

impl Why<'_> {
    /// The failures that were in the way from the start and that a gist doesn't name; `None` if it
    /// names several, and begins early enough.
    pub(super) fn onset(
        &self,
        subject: &Subject,
        gist: &Gist,
        causes: &Causes<'_>,
    ) -> Option<Gist> {
        let (client, partition) = (subject.what.client()?, subject.partition?);
        let from = match subject.what {
            // A broker that is starting refuses at once, without waiting for anybody.
            What::Refused { error: ErrorCode::NotLeaderOrFollower, .. }
                if causes.has(|it| matches!(it, Because::LeaderStarting { .. })) =>
            {
                return None;
            }
            // Earlier records of the same outage may have timed out.
            What::Pending { .. } => self.outage_began(subject).unwrap_or(subject.time),
            What::Late { .. } | What::Refused { .. } | What::ReadsStopped { .. } => {
                self.waited_since(subject)
            }
            What::Lost { .. } if gist.point == Point::NeverWritten => {
                self.records(subject)?.runs().first()?.produced.0
            }
            _ => return None,
        };
        // A wait takes a while to show, but nothing after a refusal can have caused it.
        let is_refused = matches!(
            (&subject.what, &gist.point),
            (What::Refused { .. }, Point::TooFewInSync { .. })
        );
        let soon = if is_refused { from } else { (from + DELAY).min(causes.until.max(from)) };
        let is_early = gist.blamed().any(|fault| fault.time <= soon);
        if is_early && gist.blamed().count() > 1 {
            return None;
        }
        let mut faults = self.in_the_way(client, partition, (from, soon));
        let slowest = faults.iter().copied().max_by_key(|fault| fault.kind.latency());
        let overloads = |fault: &Fault| self.overloads(fault, client, soon);
        faults.retain(|fault| !fault.kind.is_slight(DELAY) || overloads(fault));
        if faults.is_empty() && !is_early {
            faults = super::faults(&self.unaware_leader(partition, (from, soon)));
        }
        // If nothing else explains a wait, other clients may have added to a backlog.
        let is_wait = gist.point != Point::NeverWritten;
        if is_wait && faults.is_empty() && gist.blamed().next().is_none() {
            faults.extend(slowest);
        }
        faults.retain(|fault| gist.blamed().all(|told| told.fact != fault.fact));
        faults.retain(|fault| !is_early || !fault.kind.is_slow() || overloads(fault));
        let is_cut_off = |fault: &Fault| {
            matches!(fault.kind, FaultKind::Cut(_)) && self.reading.faults.concerns(fault, client)
        };
        let point = match &faults[..] {
            [] => return None,
            [only] if is_cut_off(only) => Point::CutOff { client },
            _ => Point::Nothing,
        };
        Some(causes.gist(faults, point))
    }

    /// Whether a slowdown is too much for a producer at a time: in two round trips its request
    /// times out, or it produces more than a batch. A commit can take two fetches.
    fn overloads(&self, fault: &Fault, client: NodeId, time: Time) -> bool {
        let Some((latency, index)) = fault.kind.latency().zip(self.run.producer_index(client))
        else {
            return false;
        };
        let (config, wait) = (&self.run.schedule().producers[index].config, latency * 4);
        let produced = |time| self.run.history().producers[index].produced.at(time).unwrap_or(0);
        let records = produced(time) - produced(Time(time.0.saturating_sub(wait.0)));
        let batch = (config.batch_size / config.record_size.max(1)).max(1);
        wait > config.request_timeout_ms || records > i64::from(batch)
    }

    /// The start of the producer's outage in which a subject began.
    fn outage_began(&self, subject: &Subject) -> Option<Time> {
        let producer = self.run.producer_index(subject.what.client()?)?;
        let outages = self.reading.producer_outages[producer].of_partition(subject.partition?);
        outages.iter().find(|(from, to)| (*from..*to).contains(&subject.time)).map(|it| it.0)
    }

    /// If a gist names one fault only: other failures that might have done the same without it.
    /// Those are the failures of the same brokers, or of their links, while the harm lasted. If the
    /// gist doesn't show how the fault led to the harm, they are all that the partition has met.
    pub(super) fn rivals(&self, subject: &Subject, gist: &Gist) -> Vec<Fault> {
        let faults = &self.reading.faults;
        let blamed: Vec<Fault> = gist.blamed().filter_map(|it| faults.told_by(it.fact)).collect();
        let (&[only], Some(partition)) = (&blamed[..], subject.partition) else {
            return Vec::new();
        };
        let (from, until) = (self.waited_since(subject), self.decided_at(subject));
        let point = gist
            .earlier
            .as_deref()
            .filter(|it| !it.faults.is_empty())
            .map_or(&gist.point, |it| &it.point);
        let is_vague =
            matches!(point, Point::Nothing | Point::NeverWritten) || only.time > from + DELAY;
        let mut nodes = self.replicas(partition, until).to_vec();
        nodes.push(self.session_keeper(until));
        nodes.retain(|node| is_vague || faults.concerns(&only, *node));
        // A link between two brokers leaves no partition without a leader.
        let is_leaderless = matches!(point, Point::LeaderGone { .. } | Point::NoLeader { .. });
        let is_between_brokers = |other: &Fault| {
            let brokers = self.run.schedule().brokers.iter();
            brokers.filter(|broker| faults.concerns(other, broker.id)).count() > 1
        };
        let stops_elections = |other: &Fault| {
            let FaultKind::Cut(link) = other.kind else { return false };
            [link.from, link.to].contains(&Endpoint::Everyone)
                && faults.concerns(other, self.session_keeper(until))
        };
        let when = (if is_vague { Time::ZERO } else { only.time.min(from) }, until);
        let is_rival = |other: &&Fault| {
            other.fact != only.fact
                && (only.kind.is_slow() || !other.kind.is_slow())
                && (!other.kind.is_slight(DELAY) || other.kind.latency() >= only.kind.latency())
                && other.overlap(when) > Micros::ZERO
                && (nodes.iter().any(|node| faults.concerns(other, *node))
                    || is_leaderless && stops_elections(other))
                && (is_vague || !is_leaderless || !is_between_brokers(other))
                && !self.is_of_other_client(other, subject)
        };
        faults.all.iter().filter(is_rival).copied().collect()
    }

    /// Nothing later is a cause. A record can be acknowledged after the election that lost it.
    pub(super) fn decided_at(&self, subject: &Subject) -> Time {
        let (_, until) = subject.interval();
        let election = self.records(subject).and_then(|records| records.election());
        election.map_or(until, |election| election.time.min(until))
    }

    fn is_of_other_client(&self, fault: &Fault, subject: &Subject) -> bool {
        let (FaultKind::Cut(link) | FaultKind::Slowed(link, _)) = fault.kind else { return false };
        let is_client = |end| matches!(end, Endpoint::Producer(_) | Endpoint::Consumer(_));
        let is_own =
            subject.what.client().is_some_and(|it| self.reading.faults.concerns(fault, it));
        (is_client(link.from) || is_client(link.to)) && !is_own
    }

    /// The faults on the way of a client's requests at the end of an interval: to the leader, and
    /// from there to those that it waits for.
    fn in_the_way(
        &self,
        client: NodeId,
        partition: PartitionId,
        (from, to): Interval,
    ) -> Vec<Fault> {
        let Some(state) = self.registration(partition, from) else { return Vec::new() };
        let Some(leader) = state.leader else { return self.down(partition, from) };
        let mut peers = vec![client];
        if self.waits_for_followers(client) {
            let minimum = self.min_isr(partition, to).map_or(0, |setting| setting.number());
            let isr = self.registration(partition, to).map_or(&state.isr, |then| &then.isr);
            let needed = if (isr.len() as u64) < minimum { &state.replicas } else { isr };
            peers.extend(needed.iter().filter(|replica| **replica != leader));
        }
        // A leader appends nothing while it writes an ISR to ZooKeeper.
        let is_blocked = !self.features().alter_partition
            && state.isr.iter().any(|member| self.out_of_service(*member, from).is_some());
        peers.extend(is_blocked.then(|| self.session_keeper(to)));
        let lasting = peers.into_iter().filter_map(|peer| self.obstacle_to(leader, peer, (to, to)));
        each_once(lasting.filter(|fault| fault.until != Some(to)))
    }
}
