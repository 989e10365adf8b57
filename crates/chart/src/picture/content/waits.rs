//! What each node waits for, by the chains of waits.

use super::{Instant, Note, Rank};
use crate::claims::OfNode;
use crate::look::Tone;
use highwater_protocol::{Micros, NodeId};
use highwater_sim::waits::{Wait, WaitKind, Waiter};
use highwater_words::by_kind;

/// Records that wait for less than this are simply on their way.
pub(super) const WAIT: Micros = Micros::from_millis(150);

impl Instant<'_> {
    /// How long replication may take before it is worth a note.
    pub(super) fn usual_wait(&self) -> Micros {
        WAIT + self.usual_delay()
    }

    /// The chain of each client in an outage, and of records that the leader has had for a while.
    pub(super) fn chains(&self) -> Vec<Wait> {
        let cast = self.cast;
        let writers =
            cast.writers.iter().filter(|own| own.elsewhere.is_none() && self.is_out(&own.outages));
        let readers = cast.readers.iter().filter(|own| self.is_out(&own.outages));
        let had = || {
            let log = &self.history().replica(self.now.leader?)?.log_end_offset;
            log.at(self.ago(self.usual_wait())).min(log.at(self.now.time))
        };
        let waiters = writers
            .map(|own| (Waiter::Producer(own.producer), own.partition))
            .chain(readers.map(|own| (own.waiter(), own.partition)))
            .chain(
                (self.now.high_watermark < had())
                    .then_some((Waiter::Partition, self.facts.partition)),
            );
        waiters.flat_map(|(waiter, id)| self.probe.chain(waiter, id)).collect()
    }

    /// A broker's row shows only the waits of the partition in the picture.
    fn shown_waits(&self) -> impl Iterator<Item = &Wait> {
        self.waits.iter().filter(|wait| {
            wait.partition.is_none_or(|id| id == self.facts.partition)
                || wait.kind == WaitKind::EarlierRequest
                || self.run.schedule().broker(wait.node).is_none()
        })
    }

    pub(super) fn wait_note(&self, node: NodeId, rank: Rank) -> Option<Note> {
        let change = self.history().change_at(self.now.time);
        let is_fresh = change.is_some_and(|own| own.0 > self.ago(WAIT));
        // Keys end their chain, but say more than its first wait.
        let keys = self.shown_waits().filter(|wait| wait.kind == WaitKind::Keys);
        let mut own = keys.chain(self.shown_waits()).filter(|wait| wait.node == node);
        let wait = own.find(|wait| by_kind::has_note(self.flow.lang, wait.kind.name()))?;
        // These name no cause, and pass too fast to be read.
        let is_routine = matches!(wait.kind, WaitKind::Retry | WaitKind::Backoff)
            || wait.kind == WaitKind::MetadataUpdate && is_fresh;
        let partition = wait.partition.unwrap_or(self.facts.partition);
        let value = OfNode::Waits { kind: wait.kind, peers: wait.peers.to_vec(), partition };
        Some(self.note(if is_routine { Rank::Detail } else { rank }, Tone::Warn, value.of(node)))
    }

    /// The replica whose answer a client waits for. It need not be the leader any more.
    pub(super) fn awaited_replica(&self, node: NodeId) -> Option<NodeId> {
        let is_request = |wait: &&Wait| matches!(wait.kind, WaitKind::Response | WaitKind::Retry);
        let first = self.waits.iter().find(|wait| wait.node == node).filter(is_request)?;
        first.peer().filter(|id| self.history().replica(*id).is_some())
    }
}
