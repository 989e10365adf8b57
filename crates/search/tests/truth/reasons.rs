//! Every statement of a reason, held against the history at its instant.

mod evidence;

use super::{Case, Claims, for_generated, for_scripts};
use highwater_explain::message::Sentences;
use highwater_explain::message::story::StoryWriter;
use highwater_explain::why::references;
use highwater_explain::why::{
    Because, Eligibility, Fault, FaultKind, Reason, Subject, Unclean, Value, What,
};
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{Acks, ChangeCause, Event, NodeId, Time};
use highwater_scenario::{Lang, keys};
use highwater_sim::ledger::DELAY;
use highwater_sim::schedule::{ClientVerb, TimedAction};
use highwater_sim::{Action, Process, Run, TraceEvent};

/// The history, as far as it concerns one subject.
struct Witness<'a> {
    run: &'a Run,
    subject: &'a Subject,
}

fn before(time: Time) -> Time {
    Time(time.0.saturating_sub(1))
}

impl Witness<'_> {
    /// Every state that the subject's partition had within an interval, both ends included.
    fn states(&self, from: Time, to: Time) -> Vec<&PartitionRegistration> {
        let known = self.subject.partition.and_then(|id| self.run.history().partition(id));
        let changes = known.map_or(&[][..], |known| known.changes_until(to));
        let first = changes.iter().rposition(|(at, ..)| *at < from).unwrap_or(0);
        changes[first..].iter().map(|(_, _, change)| &*change.registration).collect()
    }

    /// Whether the partition was so at an instant, before or after what happened then.
    fn was(&self, time: Time, is_so: impl Fn(&PartitionRegistration) -> bool) -> bool {
        self.states(time, time).into_iter().any(is_so)
    }

    fn process(&self, node: NodeId, time: Time) -> Process {
        if let Some(broker) = self.run.history().broker(node) {
            return broker.states.iter().rfind(|(at, ..)| *at <= time).expect("from the start").1;
        }
        let view = self.run.view_at(time).expect("within the run");
        let voter = view.voters.iter().find(|voter| voter.controller == node);
        voter.map_or(view.controller, |voter| voter.process)
    }

    /// Instants all over an interval, without its end.
    fn during(&self, from: Time, to: Option<Time>) -> impl Iterator<Item = Time> {
        let length = to.unwrap_or(self.run.now()).min(self.run.now()).since(from).0;
        (0..8).filter(move |_| length > 0).map(move |step| Time(from.0 + (length - 1) * step / 7))
    }

    fn log_end(&self, node: NodeId, time: Time) -> Option<i64> {
        let known = self.run.history().partition(self.subject.partition?)?;
        known.replica(node)?.log_end_offset.at(time)
    }

    fn fault(&self, fault: &Fault) -> bool {
        let timed = &self.run.schedule().actions[fault.action as usize];
        let until = fault.until;
        let all = |node, is_so: Process| {
            self.during(fault.time, until).all(|at| self.process(node, at) == is_so)
        };
        (timed.at == fault.time
            || timed.at < fault.time && matches!(timed.action, Action::Restart { .. }))
            && match (fault.kind, &timed.action) {
                (FaultKind::Crashed(node), Action::Crash(_)) => {
                    all(node, Process::Down)
                        && self.process(node, before(fault.time)) != Process::Down
                }
                (FaultKind::LostPower(node), Action::PowerLoss(_)) => all(node, Process::Down),
                (FaultKind::Paused(node), Action::Pause(_)) => all(node, Process::Paused),
                (FaultKind::Crashed(_), Action::Client(_, ClientVerb::Crash))
                | (FaultKind::Paused(_), Action::Client(_, ClientVerb::Pause))
                | (FaultKind::Stopped(_), Action::Client(_, ClientVerb::Stop))
                | (FaultKind::Stopped(_), Action::Stop(_))
                | (FaultKind::Cut(_), Action::Cut(_))
                | (FaultKind::Slowed(..), Action::Slow(..))
                | (FaultKind::SlowDisk(..), Action::SlowDisk(..))
                | (FaultKind::SlowBroker(..), Action::SlowBroker(..))
                | (FaultKind::SlowConsumer(..), Action::SlowConsumer(..))
                | (FaultKind::LogDirFailed(_), Action::FailLogDir { .. })
                | (FaultKind::DiskFilled(_), Action::FillDisk { .. })
                | (FaultKind::LostTail(_), Action::LoseTail { .. })
                | (FaultKind::Restarted(_), Action::Restart { .. }) => true,
                (FaultKind::Wiped(node), action) => {
                    action.loses_log_dir() && action.node() == Some(node)
                }
                _ => false,
            }
    }

    fn lacks_controller(&self, down: &[NodeId], of: usize, time: Time) -> bool {
        let is_down = |node: &NodeId| self.process(*node, time) != Process::Running;
        let mut known = self.run.history().controllers.iter();
        match down.len() {
            0 => known.rfind(|(at, ..)| *at <= time).is_some_and(|(_, active, _)| active.is_none()),
            count => 2 * count >= of && down.iter().all(is_down),
        }
    }

    fn candidates(
        &self,
        replicas: &[(NodeId, Eligibility)],
        chosen: Option<NodeId>,
        at: Time,
    ) -> bool {
        let is_valid = |it: Eligibility| matches!(it, Eligibility::Valid | Eligibility::ValidByElr);
        let is_true = |(node, eligibility): &(NodeId, Eligibility)| match eligibility {
            Eligibility::Valid => self.was(at, |then| then.isr.contains(node)),
            Eligibility::ValidByElr => self.was(at, |then| then.elr.contains(node)),
            Eligibility::OutOfSync => self.was(at, |then| !then.isr.contains(node)),
            _ => true,
        };
        replicas.iter().all(is_true)
            && self.was(at, |then| then.leader == chosen)
            && (chosen.is_some() || !replicas.iter().any(|(_, it)| is_valid(*it)))
    }

    /// Whether the subject's first record had waited for this long.
    fn has_waited(&self, producer: NodeId, timeout: Value) -> Option<bool> {
        let Value::Duration(timeout) = timeout else { return None };
        let event = self.run.fact(self.subject.fact?)?.event;
        let TraceEvent::Node(Event::Refused { first, .. }) = event else { return None };
        let produced = &self.run.history().producers[self.run.producer_index(producer)?].produced;
        let (sent, _) = produced.iter().find(|(_, count)| *count > first as i64)?;
        Some(self.subject.time.since(sent) >= timeout)
    }

    fn is_fenced_or_down(&self, broker: NodeId, at: Time) -> Option<bool> {
        let fenced = self.run.history().broker(broker)?.states.iter().rfind(|it| it.0 <= at)?.2;
        // The controller acts on an expired session even if the broker has a new one by then.
        let mut changes = self.run.history().partition(self.subject.partition?)?.changes.iter();
        let is_taken_for_gone = changes
            .any(|(time, _, it)| *time == at && it.cause == ChangeCause::BrokerFenced(broker));
        Some(fenced || is_taken_for_gone || self.process(broker, at) != Process::Running)
    }

    /// `None` if the reason can't be checked, which fails the test.
    #[expect(clippy::too_many_lines, reason = "a flat match over all reasons")]
    fn reason(&self, reason: &Reason) -> Option<bool> {
        use Because::*;
        let (at, to) = (reason.time.unwrap_or(self.subject.time), self.subject.interval().1);
        let leads = |leader: &NodeId, time| self.was(time, |then| then.leader == Some(*leader));
        let is_member = |node: &NodeId, time| self.was(time, |then| then.isr.contains(node));
        // A loss is dated by its first record.
        let to = if self.subject.what.loss().is_some() { self.run.now() } else { to };
        let ever = |isr: &[NodeId]| self.states(Time::ZERO, to).iter().any(|then| then.isr == isr);
        let setting = reason.settings.first().map(|it| it.value);
        let is_small =
            |isr: &[NodeId]| matches!(setting, Some(Value::Number(it)) if (isr.len() as u64) < it);
        Some(match &reason.because {
            Fault(fault) | Recovered(fault) => self.fault(fault),
            Candidates { replicas, chosen, .. } => self.candidates(replicas, *chosen, at),
            LastMemberStays { broker } => {
                let own =
                    self.run.history().partition(self.subject.partition?)?.replica(*broker)?;
                let is_offline = own.states.iter().rfind(|it| it.0 <= at)?.1.offline;
                is_member(broker, at) && (is_offline || self.is_fenced_or_down(*broker, at)?)
            }
            LeaderMoved { leader, time } => self.was(*time, |then| then.leader == *leader),
            ElectedWithout { leader, time, end, .. } => {
                let is_new = self.was(*time, |then| then.leader != Some(*leader));
                is_new && leads(leader, *time) && self.log_end(*leader, *time) == Some(*end)
            }
            Deposed { leader, since } => {
                self.was(*since, |then| then.leader.is_some_and(|other| other != *leader))
            }
            IsrSince { isr, time } => self.was(*time, |then| then.isr == *isr),
            AcknowledgedBy { acks: Acks::None, .. } => {
                self.producers().any(|own| own.acks == Acks::None)
            }
            AcknowledgedBy { isr, time, until, .. } => {
                self.states(*time, *until).iter().any(|then| then.isr == *isr)
            }
            SmallIsrIsEnough { isr } => ever(isr) && !is_small(isr),
            UncleanAllowed { by: Unclean::Setting, .. } => setting != Some(Value::Flag(false)),
            ElectionFollows { isr } => ever(isr),
            JoinedIsr { replica, time } => is_member(replica, *time),
            WasOut { replica, since } => self.was(*since, |then| !then.isr.contains(replica)),
            EntersElr { replicas } => self.was(at, |then| {
                is_small(&then.isr)
                    && replicas.iter().all(|it| then.elr.contains(it) && then.replicas.contains(it))
            }),
            NotCaughtUp { replica, .. } | TooFarBehind { replica, .. } | Silent { replica, .. } => {
                self.states(Time::ZERO, at).iter().any(|then| then.isr.contains(replica))
            }
            HadBy { time, replicas, missing } => {
                let least = replicas.iter().map(|it| self.log_end(*it, before(*time))).min();
                least > Some(Some(0)) && missing.iter().all(|it| !replicas.contains(it))
            }
            CameBack { broker, started: Some(started), .. } => {
                self.process(*broker, *started) != Process::Running
            }
            SessionEnded { last_contact, noticed, .. }
            | SessionExpired { last_contact, noticed, .. } => {
                let silence = noticed.since(*last_contact);
                matches!(reason.settings[0].value, Value::Duration(it) if silence >= it)
            }
            NoController { down, of, since } => self.lacks_controller(down, *of, *since),
            DeliveryTimeout { producer } | SendBlocked { producer } => {
                self.has_waited(*producer, reason.settings.first()?.value)?
            }
            StillAt { replica } => self.log_end(*replica, self.run.now()) > Some(0),
            DivergedCopy { replica } => {
                let mut all = self.run.divergences().into_iter();
                all.any(|it| {
                    Some(it.partition) == self.subject.partition && it.replicas.contains(replica)
                })
            }
            MoveAsked { replicas: to, .. } => self.run.schedule().actions.iter().any(|timed| {
                matches!(&timed.action, Action::Reassign { replicas: Some(it), .. } if it == to)
                    && timed.at == at
            }),
            ReassignmentComplete { added } => !added.is_empty(),
            ReplicaDeleted { replica } => self.log_end(*replica, at) == Some(0),
            RemovedInElr { replicas } => self.states(Time::ZERO, at).iter().any(|then| {
                replicas.iter().all(|it| then.elr.contains(it) && !then.replicas.contains(it))
            }),
            MinimumRaised => {
                let event = self.run.fact(reason.fact?)?.event;
                matches!(event, TraceEvent::Node(Event::ConfigChanged { .. }))
            }
            ElrCleared => self.was(self.subject.time, |then| then.elr.is_empty()),
            // The history has only the minimum of the controller's leader.
            OldMinimum { leader } if leads(leader, at) => {
                let known = self.run.history().partition(self.subject.partition?)?;
                // The response takes a moment to reach the producer.
                let applied = known.min_insync_replicas.at(Time(at.0.saturating_sub(DELAY.0)))?;
                self.was(at, |then| applied <= then.isr.len() as i64)
            }
            _ => self.has_evidence(&reason.because, at)?,
        })
    }
}

pub(crate) fn statements(case: &Case, claims: &mut Claims) {
    let why = case.diagnosed().why();
    for subject in why.subjects() {
        let (witness, explanation) = (Witness { run: &case.run, subject }, why.explain(subject));
        claims.check("has a reason", !explanation.reasons.is_empty(), subject);
        for reason in &explanation.reasons {
            let is_true = witness.reason(reason) == Some(true);
            let name = match reason.because {
                Because::Group(own) => own.name(),
                Because::Transaction(own) => own.name(),
                _ => reason.because.name(),
            };
            claims.check(name, is_true, &(subject, reason));
        }
        if let What::StoppedItself { broker } = subject.what {
            let is_stop = |it: &&TimedAction| it.action == Action::Stop(broker);
            let mut stops = case.run.schedule().actions.iter().filter(is_stop);
            let was_stopping = witness.process(broker, before(subject.time)) == Process::Stopping;
            claims.check(
                "itself",
                !was_stopping && !stops.any(|it| it.at == subject.time),
                subject,
            );
        }
    }
}

/// Fails if a kind of reason has no check. Where the history lacks a node's state, this can only
/// show that the reason is possible.
#[test]
fn reasons_are_true_of_the_history() {
    for_scripts(1, statements);
}

/// No sentence names a setting that the release lacks, or the other way to keep metadata.
#[test]
fn each_release_is_explained_by_its_own_mechanism() {
    for_scripts(3, |case, claims| {
        let (why, sentences) = (case.diagnosed().why(), Sentences::new(&case.run, Lang::En));
        let writer = StoryWriter::new(case.diagnosed(), &sentences);
        let features = case.plan.schedule.features;
        let missing = keys::all().filter(|key| !case.plan.generation.has(key));
        let mut foreign: Vec<&str> = missing.map(|key| key.name).collect();
        foreign.extend(if features.kraft { &["ZooKeeper"][..] } else { &["fence", "KIP-631"] });
        foreign.extend(
            (!features.eligible_leader_replicas && case.plan.generation.version().0 < 4)
                .then_some("ELR"),
        );
        foreign.extend((!features.alter_partition).then_some("refused the ISR"));
        for subject in why.subjects() {
            let mut text = writer.of_subject(subject).sentences(&sentences).join(" ");
            text.extend(
                references(&why.explain(subject).reasons, &features)
                    .iter()
                    .map(|reference| reference.title()),
            );
            let found = foreign.iter().find(|word| text.contains(**word));
            claims.check(found.unwrap_or(&"mechanism"), found.is_none(), &text);
        }
    });
}

#[test]
fn reasons_about_transactions_are_true() {
    for_generated(|seed| crate::transactions::script(seed, ""), 6, statements);
}

#[test]
fn reasons_about_libraries_and_timeouts_are_true() {
    for_generated(crate::transactions::with_library, 12, statements);
}
