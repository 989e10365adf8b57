//! The reason in one sentence, as data: what set it off, and what that led to.

mod loss;

use super::explanation::each_once;
use super::fault::{Fault, FaultKind};
use super::gather::TOGETHER;
use super::setting::Setting;
use super::{Because, Reason, Subject, Unclean, What, Why};
use highwater_protocol::{Micros, NodeId, Offset, PartitionId, Time, order};
use highwater_sim::Process;
use highwater_sim::schedule::{Endpoint, LinkSpec};

/// The most important reason: what set something off, and what that led to.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Gist {
    /// What had already gone wrong before the first fault.
    pub earlier: Option<Box<Gist>>,
    /// Faults of nodes and links, in order of time. `until` is set only if a fault was over by the
    /// time that matters.
    pub faults: Vec<Fault>,
    pub slow: Vec<Slow>,
    pub point: Point,
}

/// Something that the script makes slow from the start.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Slow {
    /// A link has this latency.
    Link(LinkSpec, Micros),
    /// A leader takes this long to send a fetch response.
    Answers(NodeId, Micros),
}

impl Slow {
    pub fn of(reason: &Reason) -> Option<Slow> {
        match reason.because {
            Because::SlowLink { link, latency } => Some(Slow::Link(link, latency)),
            Because::SlowAnswers { leader } => Some(Slow::Answers(leader, reason.duration()?)),
            _ => None,
        }
    }

    pub fn link(&self) -> Option<LinkSpec> {
        match *self {
            Slow::Link(link, _) => Some(link),
            Slow::Answers(..) => None,
        }
    }

    /// Whether both are links with the same latency.
    pub fn is_similar(&self, other: &Slow) -> bool {
        matches!((self, other), (Slow::Link(_, a), Slow::Link(_, b)) if a == b)
    }
}

/// What the faults led to. "They" are the records that the subject is about.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Point {
    /// The faults say it all.
    Nothing,
    /// Only these replicas had them, and this happened to those. Then another broker became leader,
    /// by an unclean election or a clean one.
    OnlyHad { replicas: Vec<NodeId>, ended: Vec<Fault>, unclean: Option<NodeId> },
    /// A broker became leader without them.
    LedWithout { leader: NodeId, time: Time, unclean: bool },
    /// The leader acknowledged them without waiting for the one that led next.
    NotWaitedFor { leader: NodeId, replica: NodeId },
    /// A broker joined the ISR without them, and led next.
    JoinedWithout { replica: NodeId, time: Time },
    /// A broker truncated them, and led next.
    TruncatedFirst { replica: NodeId, time: Time },
    /// Who took them did not know that another broker led by then.
    Deposed { leader: NodeId, since: Time },
    /// With acks=0 nobody noticed that they were never written.
    NeverWritten,
    /// They were in memory only.
    Unflushed,
    /// Fewer replicas than `min.insync.replicas` were in sync.
    TooFewInSync { isr: Vec<NodeId>, minimum: u64 },
    /// The partition had no working leader.
    NoLeader { since: Time },
    /// The producer waited for this broker's response until its time-out.
    Unanswered { broker: NodeId, timeout: Micros },
    /// The leader did not run, until another one was elected.
    LeaderGone { replaced: Option<Time> },
    /// The leader had to wait for these.
    WaitedFor { replicas: Vec<NodeId> },
    /// Another broker became the leader.
    LeaderMoved { leader: NodeId, time: Time },
    /// This one was the first replica that could lead.
    FirstEligible { leader: NodeId },
    /// No replica in sync was left; these ran, but were out of sync.
    NobodyInSync { others: Vec<NodeId> },
    /// No replica in sync was left, and the last known leader came back (KIP-966).
    LastKnownLeader { leader: NodeId },
    /// How long a follower had not caught up.
    FellBehind { replicas: Vec<NodeId>, lag: Micros },
    /// The follower has caught up, after it was started or what had kept it back was over.
    CaughtUp { replica: NodeId, started: Option<Time> },
    /// How many records a follower lagged, and how many were allowed before 0.9.
    TooFarBehind { replica: NodeId, behind: Offset, allowed: u64 },
    /// How long a broker had sent no heartbeat.
    Silent { broker: NodeId, timeout: Micros },
    /// The session of a broker's earlier process had not ended yet.
    OldSession { broker: NodeId },
    /// Before 0.11 a follower truncates its log to its own high watermark (KIP-101).
    TruncatesToHighWatermark,
    /// The log of the new leader ends below a consumer's position.
    BelowPosition { position: Offset, end: Offset },
    /// The producer sent them again; without idempotence no broker recognises that.
    SentAgain { producer: NodeId, idempotent: bool },
    /// A reason that says it all by itself.
    Reason(Box<Reason>),
}

impl Point {
    /// Whether it follows from the faults, instead of coming on top of them.
    pub(crate) fn follows(&self) -> bool {
        !matches!(
            self,
            Point::LedWithout { .. }
                | Point::JoinedWithout { .. }
                | Point::TruncatedFirst { .. }
                | Point::NeverWritten
                | Point::Unflushed
                | Point::FirstEligible { .. }
                | Point::CaughtUp { .. }
                | Point::OldSession { .. }
                | Point::TruncatesToHighWatermark
                | Point::BelowPosition { .. }
        )
    }
}

/// The reasons of a subject, and the faults among them by time.
struct Causes<'a> {
    reasons: &'a [Reason],
    faults: Vec<Fault>,
    from: Time,
    /// A fault that was over by then is named with its end.
    until: Time,
}

impl<'a> Causes<'a> {
    fn new(subject: &Subject, reasons: &'a [Reason]) -> Causes<'a> {
        let (from, until) = subject.interval();
        Causes { reasons, faults: faults(reasons), from, until }
    }

    /// The same, where what was over later does not matter.
    fn until(&self, until: Time) -> Causes<'a> {
        Causes { reasons: self.reasons, faults: self.faults.clone(), from: self.from, until }
    }

    fn find<T>(&self, of: impl Fn(&'a Reason) -> Option<T>) -> Option<T> {
        self.reasons.iter().find_map(of)
    }

    fn has(&self, is_it: impl Fn(&Because) -> bool) -> bool {
        self.reasons.iter().any(|reason| is_it(&reason.because))
    }

    /// The faults at some nodes, or at links that end there.
    fn at(&self, nodes: &[NodeId]) -> Vec<Fault> {
        let is_end = |end: Endpoint| match end {
            Endpoint::Node(node) => nodes.contains(&node),
            Endpoint::Everyone => true,
            Endpoint::Producer(_) | Endpoint::Consumer(_) => false,
        };
        let touches = |fault: &&Fault| match fault.kind {
            FaultKind::Cut(link) | FaultKind::Slowed(link, _) => {
                is_end(link.from) || is_end(link.to)
            }
            kind => kind.node().is_some_and(|node| nodes.contains(&node)),
        };
        self.faults.iter().filter(touches).copied().collect()
    }

    fn gist(&self, faults: impl IntoIterator<Item = Fault>, point: Point) -> Gist {
        let mut faults: Vec<Fault> = faults.into_iter().collect();
        order::sort_by_key(&mut faults, |fault| (fault.time, fault.kind.node()));
        faults.dedup();
        for fault in &mut faults {
            fault.until = fault.until.filter(|until| *until <= self.until);
        }
        let slow = if faults.is_empty() { slow(self.reasons) } else { Vec::new() };
        Gist { earlier: None, faults, slow, point }
    }

    fn all(&self, point: Point) -> Gist {
        self.gist(self.faults.clone(), point)
    }

    /// The leader had to wait for these replicas, because of their faults.
    fn waited(&self, faults: Vec<Fault>, mut replicas: Vec<NodeId>) -> Gist {
        order::sort(&mut replicas);
        replicas.dedup();
        self.gist(faults, Point::WaitedFor { replicas })
    }

    /// The first reason of these that there is, else the faults, else the nearest reason.
    fn reason(&self, selected: impl Fn(&Because) -> bool) -> Gist {
        let selected = self.reasons.iter().find(|reason| selected(&reason.because));
        let all = self.all(Point::Nothing);
        match selected.or(self.reasons.first()) {
            Some(reason) if selected.is_some() || all.faults.is_empty() && all.slow.is_empty() => {
                let point = Point::Reason(Box::new(reason.clone()));
                // That reason names only the healthy leader, not the fault behind it.
                let is_queued = matches!(reason.because, Because::QueuedBehind { .. });
                let earlier = (is_queued && !all.faults.is_empty()).then(|| Box::new(all));
                Gist { earlier, faults: Vec::new(), slow: Vec::new(), point }
            }
            _ => all,
        }
    }
}

impl Why<'_> {
    pub(super) fn gist(&self, subject: &Subject, reasons: &[Reason]) -> Gist {
        let causes = Causes::new(subject, reasons);
        let found = match &subject.what {
            What::Lost { producer, first, .. } => self.gist_of_loss((*producer, *first), &causes),
            What::Elected { leader, unclean, .. } => {
                self.gist_of_election(subject, (*leader, *unclean), &causes)
            }
            What::LeaderLost { before, isr, .. } => subject.partition.map(|partition| {
                let down = self.down(partition, subject.time);
                let is_other = |replica: &NodeId| {
                    let was_in_isr = isr.as_ref().is_some_and(|(isr, _)| isr.contains(replica));
                    let is_down = down.iter().any(|fault| fault.kind.node() == Some(*replica));
                    let runs = self.process(*replica, subject.time) == Some(Process::Running);
                    runs && !is_down && !was_in_isr && replica != before
                };
                let replicas = self.replicas(partition, subject.time);
                let others = replicas.iter().copied().filter(is_other).collect();
                causes.gist(down, Point::NobodyInSync { others })
            }),
            What::IsrShrunk { left, .. } => {
                gist_of_lag(left, &causes).or_else(|| gist_of_silence(&causes))
            }
            What::IsrExpanded { joined, .. } => gist_of_return(joined, &causes),
            What::Fenced { .. } | What::NodeDeleted { .. } => gist_of_silence(&causes),
            What::RegistrationRefused { broker, .. } => {
                Some(causes.all(Point::OldSession { broker: *broker }))
            }
            What::PowerLost { .. } => Some(causes.all(Point::Unflushed)),
            What::Truncated { .. } => gist_of_truncation(&causes),
            What::PositionReset { .. } | What::ConsumerFailed { .. } => {
                causes.find(|reason| match reason.because {
                    Because::CutBelowPosition { position, end } => {
                        Some(causes.all(Point::BelowPosition { position, end }))
                    }
                    _ => None,
                })
            }
            What::Duplicated { producer, .. } => {
                let idempotent = !causes.has(|it| matches!(it, Because::NotIdempotent { .. }));
                Some(causes.all(Point::SentAgain { producer: *producer, idempotent }))
            }
            What::HighWatermarkHeld { .. }
            | What::Refused { .. }
            | What::Retried { .. }
            | What::Late { .. }
            | What::Pending { .. } => subject.partition.and_then(|partition| {
                let found = self.obstacle(partition, &causes)?;
                Some(self.with_earlier(partition, &causes, found))
            }),
            _ => None,
        };
        found.unwrap_or_else(|| causes.reason(says_it_all))
    }

    /// What stood in the way of writes, the worst first.
    fn obstacle(&self, partition: PartitionId, causes: &Causes<'_>) -> Option<Gist> {
        if let Some(found) = self.unanswered(partition, causes) {
            return Some(found);
        }
        let no_leader = causes.find(|reason| match reason.because {
            Because::NoLeader { since } => Some(since),
            _ => None,
        });
        if let Some(since) = no_leader {
            let point = Point::NoLeader { since: self.last_led(partition, since) };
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
            let mut ends = own.clone().map(|fault| fault.until);
            let point = match replaced {
                None if ends.all(|end| end.is_some_and(|end| end <= causes.until)) => {
                    Point::Nothing
                }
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
        let gist = || causes.gist(causes.at(&[broker]), Point::Unanswered { broker, timeout });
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
            Point::NoLeader { since } => Some(since),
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

    /// When the last leader stopped working, if the controller has had no leader since `time`.
    fn last_led(&self, partition: PartitionId, time: Time) -> Time {
        let before = self.changes(partition).take_while(|change| change.time < time);
        let leader = before.filter_map(|change| change.after.leader).last();
        let fault = leader.and_then(|leader| self.reading.faults.at(leader, (time, time)));
        fault.map_or(time, |fault| fault.time)
    }

    fn replicas(&self, partition: PartitionId, time: Time) -> &[NodeId] {
        self.registration(partition, time).map(|now| &now.replicas[..]).unwrap_or_default()
    }

    fn down(&self, partition: PartitionId, time: Time) -> Vec<Fault> {
        let replicas = self.replicas(partition, time).iter();
        replicas.filter_map(|replica| self.reading.faults.at(*replica, (time, time))).collect()
    }

    fn gist_of_election(
        &self,
        subject: &Subject,
        (leader, unclean): (NodeId, bool),
        causes: &Causes<'_>,
    ) -> Option<Gist> {
        let asked = |because: &Because| matches!(because, Because::Preferred { .. });
        if causes.has(asked) {
            return Some(causes.reason(asked));
        }
        if unclean {
            let last_known = causes.find(|reason| match reason.because {
                Because::UncleanAllowed { by: Unclean::LastKnownLeader, leader } => {
                    Some(causes.gist([], Point::LastKnownLeader { leader }))
                }
                _ => None,
            });
            let down = self.down(subject.partition?, subject.time);
            let point = Point::NobodyInSync { others: Vec::new() };
            return last_known.or_else(|| Some(causes.gist(down, point)));
        }
        Some(match causes.faults.is_empty() {
            true => causes.reason(|because| matches!(because, Because::CameBack { .. })),
            false => causes.all(Point::FirstEligible { leader }),
        })
    }
}

fn faults(reasons: &[Reason]) -> Vec<Fault> {
    let fault = |reason: &Reason| match reason.because {
        Because::Fault(fault) => Some(fault),
        _ => None,
    };
    reasons.iter().filter_map(fault).collect()
}

/// What is slow from the start according to these reasons, without duplicates.
fn slow(reasons: &[Reason]) -> Vec<Slow> {
    each_once(reasons.iter().filter_map(Slow::of))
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

/// What a follower had been kept back by, now that it has caught up.
fn gist_of_return(joined: &[NodeId], causes: &Causes<'_>) -> Option<Gist> {
    let replica = *joined.first()?;
    let over = causes.find(|reason| match reason.because {
        Because::Recovered(fault) => Some(fault),
        _ => None,
    });
    let started = causes.find(|reason| match reason.because {
        Because::CameBack { started, .. } => started,
        _ => None,
    });
    Some(causes.gist(over, Point::CaughtUp { replica, started }))
}

fn gist_of_lag(left: &[NodeId], causes: &Causes<'_>) -> Option<Gist> {
    let too_far = causes.find(|reason| match reason.because {
        Because::TooFarBehind { replica, behind, .. } => {
            let allowed = reason.settings.first()?.number();
            Some(Point::TooFarBehind { replica, behind, allowed })
        }
        _ => None,
    });
    let fell_behind = || {
        causes.find(|reason| match reason.because {
            Because::NotCaughtUp { .. } | Because::Silent { .. } => {
                Some(Point::FellBehind { replicas: left.to_vec(), lag: reason.duration()? })
            }
            _ => None,
        })
    };
    too_far.or_else(fell_behind).map(|point| causes.all(point))
}

/// That a broker's session ran out.
fn gist_of_silence(causes: &Causes<'_>) -> Option<Gist> {
    causes.find(|reason| match reason.because {
        Because::SessionEnded { broker, .. } | Because::SessionExpired { broker, .. } => {
            Some(causes.all(Point::Silent { broker, timeout: reason.duration()? }))
        }
        _ => None,
    })
}

fn gist_of_truncation(causes: &Causes<'_>) -> Option<Gist> {
    let unclean = causes.has(|because| matches!(because, Because::UncleanAllowed { .. }));
    let without = causes.find(|reason| match reason.because {
        Because::ElectedWithout { leader, time, .. } => {
            Some(Point::LedWithout { leader, time, unclean })
        }
        _ => None,
    });
    let by_mark = causes.has(|because| matches!(because, Because::CutAtHighWatermark { .. }));
    let point = without.or(by_mark.then_some(Point::TruncatesToHighWatermark));
    point.map(|point| causes.all(point))
}

/// Whether a reason can stand for all: a person's request, or what another one did.
fn says_it_all(because: &Because) -> bool {
    matches!(
        because,
        Because::Asked
            | Because::CameBack { .. }
            | Because::Recovered(_)
            | Because::ReassignmentComplete { .. }
            | Because::DeliveryTimeout { .. }
            | Because::QueuedBehind { .. }
    )
}
