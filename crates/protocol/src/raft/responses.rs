//! What the others have answered.

use super::{Errand, RECONNECT_BACKOFF, RaftAnswer, RaftClient, RaftResponse, State};
use crate::error_code::ErrorCode;
use crate::message::{Envelope, Message};
use crate::time::Time;

impl RaftClient {
    /// A voter has answered, maybe what it was asked last.
    pub(crate) fn answered(&mut self, now: Time, envelope: Envelope) {
        let Some(peer) = self.peers.iter_mut().position(|peer| peer.answered_by(&envelope)) else {
            return;
        };
        let from = envelope.connection.server;
        let Message::RaftResponse(response) = envelope.message else {
            unreachable!("voters answer nothing else")
        };
        let RaftResponse { error, epoch, leader, answer } = *response;
        // `maybeHandleCommonResponse`: any response can bring a newer epoch or its leader.
        if epoch < self.epoch || error == ErrorCode::UnknownLeaderEpoch {
            return;
        }
        let is_new = self.hear_of(now, epoch, leader);
        if !error.is_none() {
            // Unlike Kafka, which retries at once, this voter pauses first.
            if !is_new {
                self.peers[peer].not_before = now + RECONNECT_BACKOFF;
            }
            return;
        }
        match answer {
            RaftAnswer::Vote { granted } => self.count_vote(now, from, granted),
            RaftAnswer::BeginQuorumEpoch => {}
            RaftAnswer::EndQuorumEpoch => {
                if let State::Resigned { unaware, .. } = &mut self.state {
                    unaware.retain(|voter| *voter != from);
                }
            }
            RaftAnswer::Fetch { high_watermark, diverging, batches } => {
                if !matches!(self.state, State::Follower { .. }) {
                    return;
                }
                self.state =
                    State::Follower { until: now + self.fetch_timeout(), has_fetched: true };
                match diverging {
                    Some(end) => {
                        let removed = self.log.truncate_to_end(end);
                        let (to, removed) = (self.log.end_offset(), removed as u32);
                        self.errands.push(Errand::Cut { to, removed });
                    }
                    None => self.append_as_follower(batches, high_watermark),
                }
            }
        }
    }
}
