//! The reasons that cite an event, a setting or a rule: the trace has the event, and the schedule
//! has the setting or the rule.

use super::super::phases::{agrees, reported};
use super::{Witness, before};
use highwater_explain::why::{Because, InGroup, InTransaction, Unclean, What};
use highwater_protocol::config::{CommitMode, ProducerConfig};
use highwater_protocol::group::Departure;
use highwater_protocol::message::IsolationLevel;
use highwater_protocol::transaction::Ending;
use highwater_protocol::{Acks, ChangeCause, Event, NodeId, Time};
use highwater_sim::{Action, ActionKind, Process};

/// Whether a node, or else any, has reported such an event by a time.
macro_rules! said {
    ($witness:expr, $time:expr, $node:expr, $event:pat $(if $guard:expr)?) => {
        reported($witness.run, (Time::ZERO, $time), |who, event| {
            Option::<NodeId>::from($node).is_none_or(|own| own == who)
                && matches!(event, $event $(if $guard)?)
        })
    };
}

impl Witness<'_> {
    pub(super) fn producers(&self) -> impl Iterator<Item = &ProducerConfig> {
        self.run.schedule().producers.iter().map(|spec| &spec.config)
    }

    fn did(&self, time: Time, is_it: impl Fn(&Action) -> bool) -> bool {
        self.run.schedule().actions.iter().any(|timed| timed.at <= time && is_it(&timed.action))
    }

    fn has_led(&self, node: NodeId, time: Time) -> bool {
        self.states(Time::ZERO, time).iter().any(|then| then.leader == Some(node))
    }

    #[expect(clippy::too_many_lines, reason = "a flat match over all reasons")]
    pub(super) fn has_evidence(&self, because: &Because, at: Time) -> Option<bool> {
        use Because::*;
        let (run, features, client) =
            (self.run, self.run.schedule().features, self.subject.what.client());
        let producer = |node| self.producers().nth(run.producer_index(node)?);
        let cut = |node: NodeId, time, end| {
            said!(self, time, node, Event::Truncated { to, .. }
            if to <= end)
        };
        let changed_by = |cause| {
            run.history()
                .partitions
                .iter()
                .flat_map(|own| &own.changes)
                .any(|own| own.2.cause == cause)
        };
        let is_replica = |node: &NodeId| {
            self.states(Time::ZERO, at).iter().any(|then| then.replicas.contains(node))
        };
        let had = |node, end| {
            let own = run.history().partition(self.subject.partition?)?.replica(node)?;
            // The series has only the last value of an instant.
            let cut = own.truncations.iter().map(|(_, to, removed)| to + i64::from(*removed));
            Some(own.log_end_offset.iter().map(|(_, own)| own).chain(cut).any(|own| own >= end))
        };
        Some(match *because {
            Phase(ref told) => told
                .phase
                .chain
                .iter()
                .all(|wait| agrees(run, told.partition, told.phase.seen, wait)),
            Group(own) => self.in_group(own, at)?,
            Transaction(own) => self.in_transaction(own, at)?,
            OnlyTheEndCounts { .. } => !features.caught_up_by_previous_fetch,
            NoElr => !features.eligible_leader_replicas,
            DifferenceUnnoticed { by_epochs } => {
                by_epochs == features.leader_epoch_cache && !run.divergences().is_empty()
            }
            SlowLink { latency, .. } => {
                run.schedule().environment.links.iter().any(|own| own.latency == Some(latency))
                    || run.schedule().environment.latency == latency
            }
            SessionClosed { broker: own } => {
                said!(self, at, None, Event::SessionClosed { broker } if broker == own)
            }
            FencedLeavesIsr { broker } => {
                features.kraft && changed_by(ChangeCause::BrokerFenced(broker))
            }
            NodeGone { broker: own } => {
                said!(self, at, None, Event::BrokerNodeDeleted { broker } if broker == own)
            }
            ShutdownAsked { broker, time } => {
                said!(self, time, broker, Event::ControlledShutdownStarted)
            }
            UncleanRestart { broker } => changed_by(ChangeCause::BrokerRegistered(broker)),
            DiskFull { broker, by_logs: own } => {
                said!(self, at, broker, Event::DiskFull { by_logs, .. } if by_logs == own)
            }
            LogsRecovered { broker, bytes: own } => {
                said!(self, at, broker, Event::RecoveryStarted { bytes } if bytes == own)
            }
            Throttled { replica: own, rate: told } => {
                said!(self, at, None, Event::Throttled { replica, rate, .. }
                    if (replica, rate) == (own, told))
            }
            LogDirLost { broker } | NeedsLogDir { broker } => {
                said!(self, at, broker, Event::LogDirFailed { .. })
            }
            SessionLives { broker: own, .. } => {
                said!(self, run.now(), None, Event::RegistrationRefused { broker, .. }
                    if broker == own)
            }
            CameBack { broker: own, unfenced, .. } => {
                said!(self, unfenced?, None, Event::BrokerUnfenced { broker }
                    | Event::BrokerNodeCreated { broker } if broker == own)
            }
            UncleanAllowed { by: Unclean::LastKnownLeader, leader } => {
                // A group's harm can come from an election in the partition of its offsets.
                let group = match self.subject.what {
                    What::Harm(harmed) => harmed.group,
                    _ => None,
                };
                let history = run.history();
                let offsets =
                    group.and_then(|id| history.groups[usize::from(id.0)].offsets_partition);
                let of_offsets = offsets.and_then(|id| history.partition(id)).into_iter();
                let changes = of_offsets.flat_map(|own| own.changes_until(at));
                let mut states =
                    changes.map(|it| &*it.2.registration).chain(self.states(Time::ZERO, at));
                states.any(|then| then.last_known_elr.contains(&leader))
            }
            UncleanAllowed { .. } | Asked => {
                self.did(at, |action| action.kind() == ActionKind::Admin)
            }
            WaitsFor { ref replicas, .. } => {
                self.was(at, |then| then.leader.is_none()) && replicas.iter().all(is_replica)
            }
            Preferred { leader, .. } => {
                run.history().partitions.iter().flat_map(|own| &own.changes).any(|(.., own)| {
                    own.cause == ChangeCause::LeaderElection
                        && own.registration.leader == Some(leader)
                })
            }
            CaughtUp { replica: own, leader, offset: end, .. } => {
                said!(self, at, leader, Event::IsrExpandProposed { replica, offset, .. }
                    if (replica, offset) == (own, end))
            }
            BelowEpochStart { start, offset, .. } => {
                !features.isr_join_needs_epoch_start && offset < start
            }
            FencedJoins { replica, since } => {
                !features.isr_members_must_be_active && self.is_fenced_or_down(replica, since)?
            }
            StaleProposal { proposed, restarted, .. } => {
                !features.isr_members_checked_by_epoch && proposed <= restarted
            }
            NotCounted { replica, since, .. } => {
                self.was(since, |then| then.isr.contains(&replica))
            }
            ProposalForgotten { leader, .. } => {
                said!(self, at, leader, Event::IsrExpandForgotten { .. })
            }
            OldMinimum { leader } => {
                self.has_led(leader, at) && said!(self, at, None, Event::ConfigChanged { .. })
            }
            Diverged { replica, end, own_end, .. } => {
                features.truncates_on_fetch && cut(replica, run.now(), end.min(own_end))
            }
            CutAtHighWatermark { replica, high_watermark: end, .. }
            | AskedEpochEnd { replica, to: end, .. }
            | BeyondLeadersEnd { replica, end, .. } => cut(replica, run.now(), end),
            HeardLate { replica, since, .. } => !features.kraft && self.has_led(replica, since),
            WroteAlone { replica, epoch, from, .. } => {
                had(replica, from + 1)?
                    && self
                        .states(Time::ZERO, at)
                        .iter()
                        .any(|then| then.leader == Some(replica) && then.leader_epoch <= epoch)
            }
            HadOnce { leader: replica, time, to } | CutAt { replica, time, to } => {
                self.log_end(replica, before(time))? > to
                    && (cut(replica, time, to) || self.log_end(replica, time)? <= to)
            }
            Unflushed { replica } => {
                is_replica(&replica)
                    && self.did(run.now(), |action| matches!(action, Action::PowerLoss(_)))
            }
            NoRetry { producer, error: own } => {
                said!(self, at, producer, Event::Refused { error, .. } if error == own)
            }
            DiedWithProducer { producer } => {
                run.probe(at, |probe| probe.process(producer)) == Process::Down
            }
            CutBelowPosition { position, end } => end < position,
            OutOfRange { .. } => said!(
                self,
                at,
                client,
                Event::OffsetRefused { .. }
                    | Event::PositionReset { .. }
                    | Event::ConsumerFailed { .. }
            ),
            GoesOnAt { to: own, .. } | StartedAnew { to: own, .. } => {
                said!(self, run.now(), client, Event::PositionReset { to, .. } if to == own)
            }
            NoResetPolicy => said!(self, at, client, Event::ConsumerFailed { .. }),
            PositionKept { position } => {
                position > 0
                    && said!(self, run.now(), None, Event::BecameLeader { start, .. }
                        if start < position)
            }
            AppendedBy { leader, offsets, time, .. } => {
                self.has_led(leader, time) && had(leader, offsets.1)?
            }
            NeverAppended { producer: node } => producer(node)?.acks == Acks::None,
            NotIdempotent { producer: node } => !producer(node)?.enable_idempotence,
            AppendedTwice { ref times } => {
                times.len() > 1 && said!(self, run.now(), client, Event::Retried { .. })
            }
            RefusedBecause { error: own } => {
                said!(self, at, None, Event::IsrProposalRefused { error, .. } if error == own)
            }
            NewerInZooKeeper { leader } => {
                !features.alter_partition
                    && said!(self, at, leader, Event::IsrProposalRefused { .. })
            }
            DependsOn(ref risk) => risk.holders.iter().all(|node| {
                self.log_end(*node, run.now()) > Some(0) && !risk.lacking.contains(node)
            }),
            AheadOfLeader { replica, .. } => {
                !features.survives_out_of_range
                    && said!(self, at, replica, Event::FetchFailed { .. })
            }
            Expired { start } => {
                let id = self.subject.partition?;
                // The history has only what leaders deleted.
                run.history().log_start(id).and_then(|it| it.at(at)) == Some(start)
                    || reported(run, (at, at), |_, event| {
                        matches!(event, Event::LogStartMoved { partition, start: own, .. }
                            if (partition, own) == (id, start))
                    })
            }
            BehindLogStart { replica, own_end, start, .. } => {
                own_end < start && had(replica, start)?
            }
            _ => return None,
        })
    }

    fn in_group(&self, because: InGroup, at: Time) -> Option<bool> {
        use InGroup::*;
        let (run, history, id) = (self.run, self.run.history(), self.subject.partition);
        let group = history.groups.first()?;
        let own = || group.partition(id?);
        let config = |member| Some(&run.schedule().consumers[run.consumer_index(member)?].config);
        let has_owned = |node: NodeId| {
            said!(self, run.now(), node, Event::Assigned { partition }
            if Some(partition) == id)
        };
        let removed = |node, how| {
            said!(self, at, None, Event::MemberRemoved { member, why, .. }
            if (member, why) == (node, how))
        };
        Some(match because {
            CommitsLost { from, to, .. } => {
                own()?.committed_at(before(at)) == Some(from) && own()?.committed_at(at) == to
            }
            CommitFailed { member, error: own } => {
                said!(self, at, member, Event::CommitFailed { error } if error == own)
            }
            SessionTimedOut { member } => removed(member, Departure::SessionTimeout),
            MissedRebalance { member } => removed(member, Departure::RebalanceTimeout),
            InstanceTaken { member } => removed(member, Departure::Replaced),
            InstanceInUse { member } => said!(
                self,
                at,
                Some(member),
                Event::ConsumerFailed { error, .. } if error.name() == "UNRELEASED_INSTANCE_ID"
            ),
            PollTimedOut { member } => said!(self, at, member, Event::PollTimedOut),
            Rebalanced { since, .. } => said!(self, since, None, Event::RebalanceStarted { .. }),
            Resumed { offset, .. } | ResumedBelow { offset, .. } => {
                own()?.committed.iter().any(|(time, own)| time <= at && own == offset)
            }
            WorkedOn { member, successor } => has_owned(member) && has_owned(successor),
            NoCommittedOffset { member, .. } => {
                said!(self, at, member, Event::OffsetFetched { offset, .. } if offset < 0)
            }
            ResetByPolicy { from, to, .. } => from != to,
            ShorterLog { leader, end } => {
                self.log_end(leader, at) == Some(end)
                    && own()?.position.iter().any(|(_, position)| position > end)
            }
            NotInAnyLog => run.outcome().groups[0].gone > 0,
            CommitWithoutEpoch { member } => {
                said!(self, run.now(), member, Event::OffsetFetched { has_epoch: false, .. })
            }
            PositionUnchecked { member } => !config(member)?.validates(&run.schedule().features),
            CommitsAtIntervals { member } | CommitsInBackground { member } => {
                config(member)?.commit == CommitMode::Automatic
            }
            CommitsAfterPoll { member } => {
                matches!(config(member)?.commit, CommitMode::After | CommitMode::Transaction)
            }
            CommitsOnRequest { member } => config(member)?.commit == CommitMode::Never,
            CommitsFirst { member } => config(member)?.commit == CommitMode::Before,
            SlowProcessing { member, each } => {
                let (schedule, index) =
                    (self.run.schedule(), self.run.consumer_index(member)? as u16);
                let instants = schedule.actions.iter().map(|it| it.at).chain([Time::ZERO]);
                instants.map(|at| schedule.process_time(index, at)).any(|time| time == each)
            }
        })
    }

    fn in_transaction(&self, because: InTransaction, at: Time) -> Option<bool> {
        use InTransaction::*;
        let (run, history) = (self.run, self.run.history());
        let mut consumers = run.schedule().consumers.iter().map(|spec| &spec.config);
        let stable = || history.last_stable(self.subject.partition?)?.at(at);
        Some(match because {
            StateLost { state, coordinator } => {
                said!(self, run.now(), coordinator, Event::TransactionsLoaded { partition }
                    if partition == state)
            }
            MarkerLost { leader } => self.has_led(leader, at),
            MarkerSkipped { coordinator, partition: own } => {
                let mut changes = history.partition(own)?.changes_until(at).iter();
                changes.any(|change| change.2.registration.leader.is_none())
                    && said!(self, at, coordinator, Event::MarkerSkipped { partition, .. }
                        if partition == own)
            }
            NoAbortFilter { library } => {
                consumers.any(|own| own.client == library && !own.filters_transactions)
            }
            NoGeneration { library } => {
                self.producers().any(|own| own.client == library && !own.sends_generation)
                    && said!(self, at, None, Event::MemberRemoved { .. })
            }
            UnstableOffsets { library } => {
                consumers.any(|own| own.client == library && !own.requires_stable_offsets)
                    && said!(self, at, None, Event::OffsetFetched { .. })
            }
            StopsAtGap { library } => {
                self.producers().any(|own| own.client == library && own.stops_at_gap)
                    && said!(self, at, None, Event::TransactionFailed { is_fatal: true, .. })
            }
            TransactionPerPoll { records } => consumers.any(|own| {
                own.commit == CommitMode::Transaction && own.max_poll_records == records
            }),
            PollDropped => said!(self, at, None, Event::ProducerReplaced { .. }),
            NoMarkerComes => stable().is_some(),
            DecidedByNext { .. } => history.producers.iter().any(|own| own.transactions.len() > 1),
            LateRequest { .. } | LateWrite => {
                self.did(run.now(), |action| action.kind() != ActionKind::Workload)
            }
            TransactionTimedOut => said!(self, at, None, Event::TransactionTimedOut { .. }),
            TakenOver => said!(self, at, None, Event::TransactionFenced { .. }),
            TransactionFailed { client, error: own } => {
                said!(self, at, client, Event::TransactionFailed { error, .. } if error == own)
            }
            ReadsUncommitted => {
                consumers.any(|own| own.isolation_level == IsolationLevel::ReadUncommitted)
            }
            NoRewind => {
                self.producers().any(|own| !own.rewind)
                    && said!(
                        self,
                        at,
                        None,
                        Event::TransactionEnded { ending: Ending::Aborted, .. }
                    )
            }
            OffsetsApart => consumers.any(|own| own.commit != CommitMode::Transaction),
            Overtaken { producer } => said!(self, run.now(), producer, Event::Retried { .. }),
        })
    }
}
