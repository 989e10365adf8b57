//! KRaft's consensus: the voters of a quorum, each with a replica of one log (KIP-595, classes
//! `KafkaRaftClient` and `QuorumState`, R6.60 to R6.67).
//!
//! The controller hands its voter time, requests and responses, and carries out what it leaves in
//! [`RaftClient::take_errands`].

mod election;
mod leader;
mod log;
mod message;
mod requests;
mod responses;

pub use log::Batch;
pub(crate) use log::ReplicatedLog;
pub(crate) use message::{RaftAnswer, RaftRequest, RaftResponse};

use crate::broker::Requester;
use crate::config::{ControllerConfig, Features};
use crate::message::{Channel, Connection, Envelope};
use crate::metadata::WrittenRecord;
use crate::random::SplitMix64;
use crate::time::{Micros, Time};
use crate::types::{NodeId, Offset};
use crate::wait::Timeout;
use leader::LeaderState;
use requests::HeldFetch;

/// Counts the leaders of a quorum; every batch of the log carries it.
pub type RaftEpoch = i32;

/// Pauses before a lost connection is opened again (`KafkaRaftManager`).
const RECONNECT_BACKOFF: Micros = Micros::from_millis(50);
const RECONNECT_BACKOFF_MAX: Micros = Micros::from_millis(500);

/// What a voter is in its epoch (the subclasses of `EpochState`).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum RaftRole {
    /// It knows of no leader.
    Unattached,
    /// It asks whether it would be elected (KIP-996).
    Prospective,
    Candidate,
    Follower,
    Leader,
    /// It was the leader of this epoch and gave that up.
    Resigned,
}

#[derive(Clone, Debug)]
enum State {
    Unattached { until: Time },
    Prospective { ballot: Ballot, until: Time },
    Candidate { ballot: Ballot, until: Time },
    Follower { until: Time, has_fetched: bool },
    Leader(LeaderState),
    Resigned { until: Time, unaware: Vec<NodeId>, successors: Vec<NodeId> },
}

/// Who has answered a request for votes (class `EpochElection`).
#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct Ballot {
    granted: Vec<NodeId>,
    rejected: Vec<NodeId>,
    /// The candidate has given up, and pauses before it stands again (R6.64).
    is_backing_off: bool,
}

/// What the controller has to do for its voter, in order.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Errand {
    Send(Envelope),
    /// Close the connection to a voter that does not answer.
    Close(Connection),
    /// Note that uncommitted records were truncated from the log.
    Cut {
        to: Offset,
        removed: u32,
    },
}

/// One voter.
#[derive(Clone, Debug)]
pub(crate) struct RaftClient {
    id: NodeId,
    config: ControllerConfig,
    features: Features,
    pub log: ReplicatedLog,
    // The content of the file `quorum-state`.
    pub epoch: RaftEpoch,
    /// Who leads in this epoch, as far as this voter knows.
    pub leader: Option<NodeId>,
    voted: Option<NodeId>,
    state: State,
    /// Everything below is committed. `None` while that is not known, as after a start or an
    /// election.
    pub high_watermark: Option<Offset>,
    /// Elections in a row that this voter has backed off from.
    lost: u32,
    /// The connections to the other voters: one request each at a time (class `RequestManager`).
    peers: Vec<Requester>,
    held: Vec<HeldFetch>,
    errands: Vec<Errand>,
    random: SplitMix64,
}

impl RaftClient {
    /// A voter that has been running for long: `leader` leads in the log's last epoch, and
    /// everything is committed. `voters` are all voters, this one included.
    pub(crate) fn running(
        id: NodeId,
        voters: &[NodeId],
        leader: NodeId,
        (config, features): (ControllerConfig, Features),
        log: ReplicatedLog,
        seed: u64,
    ) -> RaftClient {
        let (epoch, end) = (log.last_epoch(), log.end_offset());
        let until = Time::ZERO + config.controller_quorum_fetch_timeout_ms;
        let others = voters.iter().filter(|voter| **voter != id);
        let link = |voter: &NodeId| Connection::first(id, *voter, Channel::Raft, 0);
        let mut client = RaftClient {
            id,
            log,
            epoch,
            leader: Some(leader),
            voted: None,
            state: State::Follower { until, has_fetched: true },
            high_watermark: Some(end),
            lost: 0,
            peers: others.map(|voter| Requester::new(link(voter))).collect(),
            held: Vec::new(),
            errands: Vec::new(),
            random: SplitMix64::new(seed),
            config,
            features,
        };
        if id == leader {
            client.lead_from(client.log.start_of(epoch), Time::ZERO);
        }
        client
    }

    /// A new process on the disk of this one (`QuorumState.initialize`, R6.67).
    pub(crate) fn restart(mut self, now: Time) -> RaftClient {
        self.high_watermark = None;
        self.held.clear();
        self.errands.clear();
        for peer in &mut self.peers {
            let Connection { client, server, channel, generation, .. } = peer.connection;
            let incarnation = (generation >> 16) + 1;
            *peer = Requester::new(Connection::first(client, server, channel, incarnation));
        }
        self.lost = 0;
        let until = now + self.random_election_timeout();
        self.state = match self.leader {
            Some(leader) if leader == self.id => {
                State::Resigned { until, unaware: self.others(), successors: Vec::new() }
            }
            Some(_) => State::Follower { until: now + self.fetch_timeout(), has_fetched: false },
            None if self.voted == Some(self.id) => {
                State::Candidate { ballot: Ballot::of(self.id), until }
            }
            None => State::Unattached { until },
        };
        if self.peers.is_empty() {
            self.state = State::Unattached { until: now };
        }
        self
    }

    pub(crate) fn role(&self) -> RaftRole {
        match self.state {
            State::Unattached { .. } => RaftRole::Unattached,
            State::Prospective { .. } => RaftRole::Prospective,
            State::Candidate { .. } => RaftRole::Candidate,
            State::Follower { .. } => RaftRole::Follower,
            State::Leader(_) => RaftRole::Leader,
            State::Resigned { .. } => RaftRole::Resigned,
        }
    }

    /// Whether there are no other voters.
    pub(crate) fn is_alone(&self) -> bool {
        self.peers.is_empty()
    }

    pub(crate) fn is_leader(&self) -> bool {
        self.role() == RaftRole::Leader
    }

    /// Whether it leads and everything that earlier leaders have committed is committed here too,
    /// so that what the log is about may take up its work (`maybeFireLeaderChange`).
    pub(crate) fn has_taken_over(&self) -> bool {
        matches!(&self.state, State::Leader(leading)
            if self.high_watermark.is_some_and(|known| known > leading.epoch_start))
    }

    pub(crate) fn take_errands(&mut self) -> Vec<Errand> {
        std::mem::take(&mut self.errands)
    }

    /// Writes records as the leader. Returns whether it is one: nothing is written if not.
    pub(crate) fn append(&mut self, now: Time, records: Vec<WrittenRecord>) -> bool {
        let leads = self.is_leader();
        if leads && !records.is_empty() {
            self.log.append(self.epoch, records);
            self.advance_high_watermark();
            self.answer_held_fetches(now);
        }
        leads
    }

    /// When [`RaftClient::poll`] is due next.
    pub(crate) fn next_timeout(&self) -> Time {
        let own = match &self.state {
            State::Unattached { until }
            | State::Prospective { until, .. }
            | State::Candidate { until, .. }
            | State::Follower { until, .. }
            | State::Resigned { until, .. } => *until,
            State::Leader(leading) => leading.next_timeout(),
        };
        let held = self.held.iter().map(|fetch| fetch.until).min().unwrap_or(Time::NEVER);
        // A leader's followers come by themselves. Who is not paused can be asked at any time.
        let peers = self.peers.iter().map(Requester::next_timeout).filter(|at| *at > Time::ZERO);
        let peers = peers.min().filter(|_| !self.is_leader()).unwrap_or(Time::NEVER);
        own.min(held).min(peers)
    }

    /// Does whatever is due: elections, requests, overdue answers (`KafkaRaftClient.poll`).
    pub(crate) fn poll(&mut self, now: Time) {
        for peer in &mut self.peers {
            if peer.is_overdue(now) {
                self.errands.push(Errand::Close(peer.connection));
                peer.reopen();
            } else if peer.is_ready(now) {
                peer.not_before = Time::ZERO;
            }
        }
        while self.take_turn(now) {}
        self.send_requests(now);
        self.expire_held_fetches(now);
    }

    /// The connection to a voter is gone, and with it what it was asked. The next request waits,
    /// longer after each failure.
    pub(crate) fn disconnected(&mut self, now: Time, connection: Connection) {
        if let Some(peer) = self.peers.iter_mut().find(|peer| peer.connection == connection) {
            let pause = Micros(RECONNECT_BACKOFF.0 << peer.failures.min(10));
            peer.disconnected(now, pause.min(RECONNECT_BACKOFF_MAX));
        }
    }

    /// Forgets all requests under way and all pauses, after a change of role.
    fn reset_peers(&mut self) {
        for peer in &mut self.peers {
            (peer.in_flight, peer.not_before) = (false, Time::ZERO);
        }
    }

    fn majority(&self) -> usize {
        self.peers.len().div_ceil(2) + 1
    }

    fn others(&self) -> Vec<NodeId> {
        self.peers.iter().map(|peer| peer.connection.server).collect()
    }

    /// How long a voter waits for its leader.
    fn fetch_timeout(&self) -> Micros {
        self.config.controller_quorum_fetch_timeout_ms
    }

    fn random_election_timeout(&mut self) -> Micros {
        let least = self.config.controller_quorum_election_timeout_ms;
        let more = u32::try_from(least.0).unwrap_or(u32::MAX).max(1);
        least + Micros(self.random.below(more).into())
    }

    /// When a follower gives its leader up.
    pub(crate) fn follower_timeout(&self) -> Option<Timeout> {
        let State::Follower { until, .. } = self.state else { return None };
        Some(Timeout::until("controller.quorum.fetch.timeout.ms", self.fetch_timeout(), until))
    }
}

impl Ballot {
    fn of(voter: NodeId) -> Ballot {
        Ballot { granted: vec![voter], ..Ballot::default() }
    }

    fn has_answer_of(&self, voter: NodeId) -> bool {
        self.granted.contains(&voter) || self.rejected.contains(&voter)
    }
}
