//! Finding the active controller among several (class `RaftControllerNodeProvider`, R6.69).
//!
//! A broker learns from its fetches of the metadata log which controller is active, and sends its
//! other requests there.

use super::requester::Requester;
use super::{Broker, RECONNECT_BACKOFF};
use crate::io::Outbox;
use crate::raft::{RaftEpoch, RaftResponse};
use crate::random::SplitMix64;
use crate::types::NodeId;

/// What a broker knows of the controllers.
#[derive(Clone, Debug)]
pub(super) struct Quorum {
    voters: Vec<NodeId>,
    pub epoch: RaftEpoch,
    leader: Option<NodeId>,
    /// The leader did not respond, so the next fetch goes to a random voter.
    pub asks_anybody: bool,
    random: SplitMix64,
}

impl Quorum {
    /// Lets a requester that has nothing under way talk to the active controller. As long as none
    /// is known, it waits.
    pub(crate) fn aim(&self, requester: &mut Requester, out: &mut Outbox) {
        match self.leader {
            Some(leader) => aim(requester, leader, out),
            None if requester.in_flight => {}
            None => requester.not_before = requester.not_before.max(out.now() + RECONNECT_BACKOFF),
        }
    }

    /// Chooses the controller to read the metadata log from next.
    pub(crate) fn aim_observer(&mut self, requester: &mut Requester, out: &mut Outbox) {
        let source = match self.leader {
            Some(leader) if !self.asks_anybody => leader,
            _ => self.voters[self.random.index(self.voters.len())],
        };
        aim(requester, source, out);
    }
}

impl Broker {
    /// Sets the controllers of the quorum (`controller.quorum.voters`) and the active one, if it is
    /// known. Without voters one controller stands for all of them.
    pub fn with_voters(
        mut self,
        voters: &[NodeId],
        leader: Option<(NodeId, RaftEpoch)>,
        seed: u64,
    ) -> Broker {
        let quorum = || Quorum {
            voters: voters.to_vec(),
            epoch: leader.map_or(0, |(_, epoch)| epoch),
            leader: leader.map(|(leader, _)| leader),
            asks_anybody: false,
            random: SplitMix64::new(seed),
        };
        self.quorum = (!voters.is_empty()).then(|| Box::new(quorum()));
        self
    }

    /// A controller that is not the leader refused a fetch and named the leader, if it knows it.
    pub(super) fn leader_told(&mut self, response: &RaftResponse, out: &mut Outbox) {
        let Some(quorum) = &mut self.quorum else { return };
        let is_news = response.epoch > quorum.epoch
            || response.epoch == quorum.epoch
                && quorum.leader.is_none()
                && response.leader.is_some();
        if is_news {
            (quorum.epoch, quorum.leader) = (response.epoch, response.leader);
        }
        quorum.asks_anybody = quorum.leader.is_none();
        if !is_news {
            // Unlike Kafka, which retries at once, this broker pauses first.
            self.observer.requester.not_before = out.now() + RECONNECT_BACKOFF;
        }
        self.poll_observer(out);
    }
}

/// Lets a requester that has nothing under way talk to `server`.
fn aim(requester: &mut Requester, server: NodeId, out: &mut Outbox) {
    if !requester.in_flight && requester.connection.server != server {
        requester.turn_to(server, out);
    }
}
