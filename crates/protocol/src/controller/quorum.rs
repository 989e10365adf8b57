//! A controller as a voter of the quorum (classes `QuorumController` and `KafkaRaftClient`).
//!
//! Every controller has the log and applies what is committed. The one whose voter leads is active:
//! it alone answers brokers and administrators, and writes (R6.3, R6.68).

use super::Controller;
use super::clients::not_leader;
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::io::{Command, Input, Outbox};
use crate::message::{
    AdminResponse, AlterPartitionResponse, ApiVersionsResponse, AssignReplicasToDirsResponse,
    BrokerHeartbeatResponse, BrokerRegistrationResponse, ControlledShutdownResponse, Envelope,
    Message, MetadataFetchRequest, RequestId,
};
use crate::metadata::WrittenRecord;
use crate::operations::Progress;
use crate::raft::{Errand, RaftClient, RaftEpoch, RaftRole, ReplicatedLog};
use crate::random::SplitMix64;
use crate::time::{Micros, Time};
use crate::timer::TimerTable;
use crate::types::{NO_BROKER_EPOCH, NodeId};
use crate::wait::Timeout;
use std::rc::Rc;

/// How long a controller that stops waits for another to lead.
const SHUTDOWN_TIMEOUT: Micros = Micros::from_millis(5_000);

#[derive(Clone, Debug)]
pub(super) struct Voter {
    raft: RaftClient,
    /// The epoch in which this controller is active (`curClaimEpoch`).
    claimed: Option<RaftEpoch>,
    /// The last epoch for which [`Event::ControllerElectionStarted`] was emitted.
    stood_in: RaftEpoch,
    /// When it stops at the latest; [`Time::NEVER`] unless it was asked to.
    stops_at: Time,
}

impl Voter {
    pub(super) fn next_timeout(&self) -> Time {
        self.raft.next_timeout().min(self.stops_at)
    }
}

/// What is to be seen of a controller in the quorum.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct VoterView {
    pub role: RaftRole,
    pub epoch: RaftEpoch,
    /// The leader as far as this voter knows.
    pub leader: Option<NodeId>,
    pub is_active: bool,
    /// Where its log ends, and up to where it knows it committed.
    pub end_offset: i64,
    pub committed: i64,
}

impl Controller {
    /// The voters of a quorum that has been running for long, made of a controller with a
    /// formatted cluster. The first one is active, in epoch 1. Without voters that controller
    /// stands for all of them.
    pub fn into_quorum(self, voters: &[NodeId], seed: u64) -> Vec<Controller> {
        if voters.is_empty() {
            return vec![self];
        }
        let records = self.log.committed_from(0);
        let records = records.iter().flat_map(|batch| batch.iter().cloned());
        let mut log = ReplicatedLog::default();
        log.append(1, records.map(WrittenRecord::uncaused).collect());
        let mut seeds = SplitMix64::new(seed);
        let member = |id: &NodeId| {
            let (rules, seed) = ((self.config.clone(), self.features), seeds.next_u64());
            let raft = RaftClient::running(*id, voters, voters[0], rules, log.clone(), seed);
            let is_active = *id == voters[0];
            let claimed = is_active.then_some(1);
            let voter = Voter { raft, claimed, stood_in: 1, stops_at: Time::NEVER };
            let timers = if is_active { self.timers.clone() } else { TimerTable::default() };
            Controller { id: *id, voter: Some(Box::new(voter)), timers, ..self.clone() }
        };
        voters.iter().map(member).collect()
    }

    /// Its place in the quorum; `None` if it stands for the whole of it.
    pub fn voter_view(&self) -> Option<VoterView> {
        let Voter { raft, claimed, .. } = self.voter.as_deref()?;
        Some(VoterView {
            role: raft.role(),
            epoch: raft.epoch,
            leader: raft.leader,
            is_active: claimed.is_some(),
            end_offset: raft.log.end_offset(),
            committed: self.log.committed().offset,
        })
    }

    /// The voter's replica of the log.
    pub fn replicated_log(&self) -> Option<&ReplicatedLog> {
        self.voter.as_ref().map(|voter| &voter.raft.log)
    }

    /// The other voters, if this one leads.
    pub(super) fn followers(&self) -> &[Progress] {
        self.voter.as_ref().map_or(&[], |voter| voter.raft.followers())
    }

    fn voter(&mut self) -> &mut Voter {
        self.voter.as_mut().expect("only voters get here")
    }

    pub(super) fn restart_as_voter(mut self, now: Time) -> Controller {
        let Voter { raft, stood_in, .. } = *self.voter.take().expect("only voters get here");
        let (claimed, stops_at, raft) = (None, Time::NEVER, raft.restart(now));
        self.voter = Some(Box::new(Voter { raft, claimed, stood_in, stops_at }));
        self
    }

    pub(super) fn step_as_voter(&mut self, input: Input, out: &mut Outbox) {
        let now = out.now();
        self.follow_quorum(out); // a paused process wakes: its own clocks are quicker
        self.handle_timeouts(out);
        match input {
            Input::Message(envelope) => self.receive_as_voter(envelope, out),
            Input::Disconnected(connection) if connection.client == self.id => {
                self.voter().raft.disconnected(now, connection);
            }
            Input::Disconnected(connection) => {
                self.observers.disconnected(connection);
                self.log.drop_answers(|envelope| envelope.connection == connection);
            }
            Input::Command(Command::Shutdown) => {
                self.voter().stops_at = now + SHUTDOWN_TIMEOUT;
                self.voter().raft.resign(now);
            }
            Input::Start | Input::Timeout | Input::Command(_) => {}
        }
        self.follow_quorum(out);
        self.set_timers(now);
        let id = self.id;
        let Voter { stops_at, raft, .. } = self.voter();
        let others_lead = raft.is_alone() || raft.leader.is_some_and(|leader| leader != id);
        if *stops_at < Time::NEVER && (others_lead || *stops_at <= now) {
            self.timers = Default::default();
            out.exit();
        }
    }

    fn receive_as_voter(&mut self, envelope: Envelope, out: &mut Outbox) {
        let now = out.now();
        match &envelope.message {
            Message::RaftRequest(_) => return self.voter().raft.receive(now, envelope),
            Message::RaftResponse(_) => return self.voter().raft.answered(now, envelope),
            _ => {}
        }
        let message = match &envelope.message {
            Message::ApiVersionsRequest(_) => ApiVersionsResponse.into(),
            Message::MetadataRequest(_) => self.describe_leader().into(),
            Message::MetadataFetchRequest(request) => {
                return self.serve_observer(envelope.id(), *request, out);
            }
            _ if self.voter().claimed.is_some() => return self.handle(envelope, out),
            message => not_controller(message),
        };
        out.send(envelope.id().answer(message));
    }

    /// A broker reads the log. A controller that is not the leader names the leader, if known.
    fn serve_observer(&mut self, to: RequestId, request: MetadataFetchRequest, out: &mut Outbox) {
        let error = self.voter().raft.refusal(request.leader_epoch);
        let knows_enough = self.log.committed().offset >= request.fetch_offset;
        if error.is_none() && knows_enough {
            return self.observers.fetch(&self.config, to, request, &self.log, out);
        }
        self.refuse_fetch(to, error, out);
    }

    fn refuse_fetch(&mut self, to: RequestId, error: ErrorCode, out: &mut Outbox) {
        let response = self.voter().raft.without_records(error);
        out.send(to.answer(Box::new(response)));
    }

    /// Writes the records that lingered to the quorum's log. If this controller is no longer the
    /// leader, it stops being active.
    pub(super) fn write_records(&mut self, out: &mut Outbox) {
        if !self.features.commits_answer_metadata_fetches {
            self.observers.committed(&self.log, out);
        }
        let records = std::mem::take(&mut self.log.pending);
        if !self.voter().raft.append(out.now(), records) {
            self.renounce(out);
        }
    }

    /// Does what the voter wants done, applies what is committed, and takes the active
    /// controller's role or gives it up.
    fn follow_quorum(&mut self, out: &mut Outbox) {
        let now = out.now();
        let step = out.cause();
        self.voter().raft.poll(now);
        self.apply_committed(out);
        let Voter { raft, claimed, stood_in, .. } = self.voter();
        let epoch = raft.epoch;
        let (has_taken_over, is_candidate) =
            (raft.has_taken_over(), raft.role() == RaftRole::Candidate);
        let lost = claimed.is_some_and(|claimed| claimed != epoch);
        if is_candidate && *stood_in < epoch {
            *stood_in = epoch;
            out.emit(Event::ControllerElectionStarted { epoch });
        }
        if lost {
            self.renounce(out);
        }
        if has_taken_over && self.voter().claimed.is_none() {
            self.voter().claimed = Some(epoch);
            out.emit(Event::ControllerActivated { epoch });
            self.take_over(now);
        }
        if !self.voter().raft.is_leader() {
            for fetch in self.observers.dismiss() {
                self.refuse_fetch(fetch.to, ErrorCode::NotLeaderOrFollower, out);
            }
        }
        out.resume(step);
        self.run_errands(out);
    }

    fn apply_committed(&mut self, out: &mut Outbox) {
        let known = self.log.committed().offset;
        let Some(to) = self.voter().raft.high_watermark.filter(|high| *high > known) else {
            return;
        };
        let batches = self.voter().raft.log.from(known).iter().take_while(|b| b.end() <= to);
        let batches: Vec<Rc<[WrittenRecord]>> = batches.map(|b| Rc::clone(&b.records)).collect();
        batches.iter().for_each(|records| self.log.apply(records, out));
        // R6.2: otherwise brokers learn of it with the next records, or when their fetch expires.
        // A lone voter commits records as it writes them.
        if self.features.commits_answer_metadata_fetches || self.voter().raft.is_alone() {
            self.observers.committed(&self.log, out);
        }
    }

    /// Stops being the active controller. Drops uncommitted changes and refuses the requests that
    /// waited for them, so that clients retry at the new one.
    fn renounce(&mut self, out: &mut Outbox) {
        let Some(epoch) = self.voter().claimed.take() else { return };
        let step = out.cause();
        out.emit(Event::ControllerDeactivated { epoch });
        for answer in self.log.revert() {
            out.send(answer.id().answer(not_controller(&answer.message)));
        }
        self.timers = TimerTable::default(); // `set_timers` sets that of held fetches again
        out.resume(step);
    }

    fn run_errands(&mut self, out: &mut Outbox) {
        for errand in self.voter().raft.take_errands() {
            match errand {
                Errand::Send(envelope) => out.send(envelope),
                Errand::Close(connection) => out.close(connection),
                Errand::Cut { to, removed } => {
                    out.emit(Event::MetadataTruncated { to, removed });
                }
            }
        }
    }

    /// When this voter gives the active controller up.
    pub fn follower_timeout(&self) -> Option<Timeout> {
        self.voter.as_ref()?.raft.follower_timeout()
    }
}

/// How a controller that is not active answers a request, or takes back the answer that waited.
pub(crate) fn not_controller(message: &Message) -> Message {
    let error = ErrorCode::NotController;
    match message {
        Message::ControlledShutdownRequest(_) => {
            ControlledShutdownResponse { error, ..Default::default() }.into()
        }
        Message::BrokerRegistrationRequest(_) | Message::BrokerRegistrationResponse(_) => {
            let broker_epoch = NO_BROKER_EPOCH;
            BrokerRegistrationResponse { error, broker_epoch }.into()
        }
        Message::BrokerHeartbeatRequest(_) | Message::BrokerHeartbeatResponse(_) => {
            BrokerHeartbeatResponse::refused(error).into()
        }
        Message::AlterPartitionRequest(_) | Message::AlterPartitionResponse(_) => {
            AlterPartitionResponse { error, ..Default::default() }.into()
        }
        Message::AssignReplicasToDirsRequest(_) | Message::AssignReplicasToDirsResponse(_) => {
            AssignReplicasToDirsResponse { error }.into()
        }
        Message::ProduceRequest(request) => {
            not_leader(request.batches().map(|(batch, _)| batch.partition))
        }
        Message::ProduceResponse(response) => {
            not_leader(response.partitions.iter().map(|answer| answer.partition))
        }
        _ => AdminResponse { error }.into(),
    }
}

/// Whether a controller refused the request because it is not the active one.
pub(crate) fn is_not_controller(message: &Message) -> bool {
    let error = match message {
        Message::BrokerRegistrationResponse(response) => response.error,
        Message::BrokerHeartbeatResponse(response) => response.error,
        Message::AlterPartitionResponse(response) => response.error,
        Message::AssignReplicasToDirsResponse(response) => response.error,
        Message::AdminResponse(response) => response.error,
        _ => ErrorCode::None,
    };
    error == ErrorCode::NotController
}
