//! What this voter asks, and what it answers.

use super::log::Batch;
use super::{Errand, RaftAnswer, RaftClient, RaftEpoch, RaftRequest, RaftResponse, State};
use crate::error_code::ErrorCode;
use crate::message::{Envelope, Message};
use crate::time::{Micros, Time};
use crate::types::{NodeId, Offset};

/// How long a leader holds a fetch that would bring nothing (`MAX_FETCH_WAIT_MS`).
const FETCH_MAX_WAIT: Micros = Micros::from_millis(500);

/// A fetch that waits for something to bring (`fetchPurgatory`).
#[derive(Clone, Debug)]
pub(super) struct HeldFetch {
    pub request: Envelope,
    pub until: Time,
}

impl RaftClient {
    /// Handles a request of another voter. The response is added to the errands, now or later.
    pub(crate) fn receive(&mut self, now: Time, envelope: Envelope) {
        let from = envelope.connection.client;
        let Message::RaftRequest(request) = &envelope.message else {
            unreachable!("voters ask nothing else")
        };
        let answer = match request {
            RaftRequest::Vote { epoch, last_epoch, end_offset, pre_vote } => {
                self.hear_of(now, *epoch, None);
                let fenced = *epoch < self.epoch;
                let end = (*last_epoch, *end_offset);
                let granted = !fenced && self.grants(now, from, end, *pre_vote);
                RaftAnswer::Vote { granted }
            }
            RaftRequest::BeginQuorumEpoch { epoch } => {
                self.hear_of(now, *epoch, Some(from));
                RaftAnswer::BeginQuorumEpoch
            }
            RaftRequest::EndQuorumEpoch { epoch, successors } => {
                self.hear_of(now, *epoch, Some(from));
                if *epoch == self.epoch && self.leader == Some(from) {
                    self.succeed(now, successors);
                }
                RaftAnswer::EndQuorumEpoch
            }
            RaftRequest::Fetch { .. } => {
                let until = now + FETCH_MAX_WAIT;
                return self.serve_fetch(now, HeldFetch { request: envelope, until });
            }
        };
        let response = self.response(self.error_for_voters(request), answer);
        self.respond(&envelope, response);
    }

    fn respond(&mut self, request: &Envelope, response: RaftResponse) {
        let response = request.id().answer(Box::new(response));
        self.errands.push(Errand::Send(response));
    }

    fn error_for_voters(&self, request: &RaftRequest) -> ErrorCode {
        let (RaftRequest::Vote { epoch, .. }
        | RaftRequest::BeginQuorumEpoch { epoch }
        | RaftRequest::EndQuorumEpoch { epoch, .. }
        | RaftRequest::Fetch { epoch, .. }) = request;
        if *epoch < self.epoch { ErrorCode::FencedLeaderEpoch } else { ErrorCode::None }
    }

    fn response(&self, error: ErrorCode, answer: RaftAnswer) -> RaftResponse {
        RaftResponse { error, epoch: self.epoch, leader: self.leader, answer }
    }

    /// The response to a fetch that gets no records: it was refused, or held for long enough.
    pub(crate) fn without_records(&self, error: ErrorCode) -> RaftResponse {
        let high_watermark = self.high_watermark.filter(|_| error.is_none());
        let (diverging, batches) = (None, Vec::new());
        self.response(error, RaftAnswer::Fetch { high_watermark, diverging, batches })
    }

    /// Why this voter refuses a fetch with this epoch; `ErrorCode::None` if it does not
    /// (`validateLeaderOnlyRequest`).
    pub(crate) fn refusal(&self, epoch: RaftEpoch) -> ErrorCode {
        match epoch.cmp(&self.epoch) {
            std::cmp::Ordering::Less => ErrorCode::FencedLeaderEpoch,
            std::cmp::Ordering::Greater => ErrorCode::UnknownLeaderEpoch,
            std::cmp::Ordering::Equal if !self.is_leader() => ErrorCode::NotLeaderOrFollower,
            std::cmp::Ordering::Equal => ErrorCode::None,
        }
    }

    /// Answers a fetch, or lets it wait.
    fn serve_fetch(&mut self, now: Time, fetch: HeldFetch) {
        let follower = fetch.request.connection.client;
        let Message::RaftRequest(RaftRequest::Fetch {
            epoch,
            fetch_offset,
            last_fetched_epoch,
            high_watermark,
        }) = fetch.request.message
        else {
            unreachable!("only fetches wait")
        };
        let error = self.refusal(epoch);
        let mut diverging = None;
        let mut batches = Vec::new();
        if error.is_none() {
            let end = self.log.end_of(last_fetched_epoch);
            if end.0 == last_fetched_epoch && end.1 >= fetch_offset {
                self.note_fetch(now, follower, fetch_offset);
                batches = self.log.from(fetch_offset).to_vec();
            } else {
                diverging = Some(end);
            }
            let news = self.high_watermark > high_watermark;
            if batches.is_empty() && diverging.is_none() && !news {
                return self.held.push(fetch);
            }
        }
        let high_watermark = self.high_watermark.filter(|_| error.is_none());
        let answer = RaftAnswer::Fetch { high_watermark, diverging, batches };
        self.respond(&fetch.request, self.response(error, answer));
    }

    /// Answers the fetches that something can be brought now. Each counts as contact once more, as
    /// in Kafka (R6.66).
    pub(super) fn answer_held_fetches(&mut self, now: Time) {
        for fetch in std::mem::take(&mut self.held) {
            self.serve_fetch(now, fetch);
        }
    }

    /// Refuses all held fetches, since this voter is not the leader.
    pub(super) fn drop_held_fetches(&mut self) {
        for HeldFetch { request, .. } in std::mem::take(&mut self.held) {
            self.respond(&request, self.without_records(ErrorCode::NotLeaderOrFollower));
        }
    }

    pub(super) fn expire_held_fetches(&mut self, now: Time) {
        let over: Vec<_> = self.held.extract_if(.., |fetch| fetch.until <= now).collect();
        // R6.66: a no-op record has answered them, which counts as contact like any other record.
        let idle = self.config.metadata_max_idle_interval_ms;
        let has_no_op = idle > Micros::ZERO && idle <= FETCH_MAX_WAIT;
        for HeldFetch { request, .. } in over {
            if has_no_op
                && let Message::RaftRequest(RaftRequest::Fetch { fetch_offset, .. }) =
                    request.message
            {
                self.note_fetch(now, request.connection.client, fetch_offset);
            }
            self.respond(&request, self.without_records(ErrorCode::None));
        }
    }

    /// Sends the requests of the current role to the voters that have none under way.
    pub(super) fn send_requests(&mut self, now: Time) {
        let (epoch, majority) = (self.epoch, self.majority());
        let (voters, request) = match &mut self.state {
            State::Unattached { .. } => return self.fetch_from(now, None),
            State::Follower { .. } => return self.fetch_from(now, self.leader),
            State::Prospective { ballot, .. } | State::Candidate { ballot, .. } => {
                if ballot.rejected.len() >= majority || ballot.is_backing_off {
                    return;
                }
                let voters = self.peers.iter().map(|peer| peer.connection.server);
                let unheard = voters.filter(|voter| !ballot.has_answer_of(*voter)).collect();
                let pre_vote = matches!(self.state, State::Prospective { .. });
                let (last_epoch, end_offset) = (self.log.last_epoch(), self.log.end_offset());
                (unheard, RaftRequest::Vote { epoch, last_epoch, end_offset, pre_vote })
            }
            State::Leader(leading) => {
                let period = self.config.controller_quorum_fetch_timeout_ms / 2;
                (leading.announce(now, period), RaftRequest::BeginQuorumEpoch { epoch })
            }
            State::Resigned { unaware, successors, .. } => {
                let successors = successors.clone();
                (unaware.clone(), RaftRequest::EndQuorumEpoch { epoch, successors })
            }
        };
        voters.into_iter().for_each(|voter| self.ask(now, voter, request.clone()));
    }

    /// Fetches from the leader, or from a random voter if the leader is unknown or does not respond
    /// (`maybeSendFetchToBestNode`).
    fn fetch_from(&mut self, now: Time, leader: Option<NodeId>) {
        if self.peers.iter().any(|peer| peer.in_flight) {
            return;
        }
        let ready = self.peers.iter().filter(|peer| peer.is_ready(now));
        let ready: Vec<NodeId> = ready.map(|peer| peer.connection.server).collect();
        let voter = match leader.filter(|leader| ready.contains(leader)) {
            Some(leader) => leader,
            None if ready.is_empty() => return,
            None => ready[self.random.index(ready.len())],
        };
        let request = RaftRequest::Fetch {
            epoch: self.epoch,
            fetch_offset: self.log.end_offset(),
            last_fetched_epoch: self.log.last_epoch(),
            high_watermark: self.high_watermark,
        };
        self.ask(now, voter, request);
    }

    fn ask(&mut self, now: Time, to: NodeId, request: RaftRequest) {
        let mut peers = self.peers.iter_mut();
        if let Some(peer) = peers.find(|p| p.connection.server == to && p.is_ready(now)) {
            peer.not_before = Time::ZERO;
            let timeout = self.config.controller_quorum_request_timeout_ms;
            let request = peer.request(now, timeout, Message::RaftRequest(request));
            self.errands.push(Errand::Send(request));
        }
    }

    pub(super) fn append_as_follower(&mut self, batches: Vec<Batch>, high: Option<Offset>) {
        for batch in batches {
            self.log.push(batch);
        }
        let known = high.map(|high| high.min(self.log.end_offset()));
        self.high_watermark = self.high_watermark.max(known);
    }
}
