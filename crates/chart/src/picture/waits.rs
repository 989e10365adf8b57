//! The chains of waits: a note in the box of each node that waits, and a line to the awaited one.

use highwater_protocol::{NodeId, Time};
use highwater_sim::ledger::Interval;
use highwater_sim::waits::{Wait, WaitKind, Waiter};
use highwater_words::by_kind;

use super::draw::Drawer;
use super::note::{Note, Rank};
use super::producers::WAIT;
use super::scene::Party;
use super::sketch::Layer;

impl Drawer<'_> {
    /// The chain of each client in an outage, and of records that the leader has had for a while.
    pub(super) fn chains(&self) -> Vec<Wait> {
        let (cast, time) = (&self.flow.cast, self.now.time);
        let is_out = |outages: &[Interval]| {
            outages.iter().any(|(from, to)| *from < time && (time < *to || *to == self.run.now()))
        };
        let writers =
            cast.writers.iter().filter(|own| own.elsewhere.is_none() && is_out(&own.outages));
        let readers = cast.readers.iter().filter(|own| is_out(&own.outages));
        let had = || {
            let log = &self.flow.history(self.run).replica(self.now.leader?)?.log_end_offset;
            log.at(Time(time.0.checked_sub(WAIT.0)?)).min(log.at(time))
        };
        let waiters = writers
            .map(|own| (Waiter::Producer(own.producer), own.partition))
            .chain(readers.map(|own| {
                (own.group.map_or(Waiter::Consumer(own.members[0]), Waiter::Group), own.partition)
            }))
            .chain(
                (self.now.high_watermark < had())
                    .then_some((Waiter::Partition, self.flow.partition)),
            );
        waiters.flat_map(|(waiter, id)| self.probe.chain(waiter, id)).collect()
    }

    /// A broker's box shows only the waits of the partition in the picture.
    fn shown_waits(&self) -> impl Iterator<Item = &Wait> {
        self.waits.iter().filter(|wait| {
            wait.partition.is_none_or(|id| id == self.flow.partition)
                || wait.kind == WaitKind::EarlierRequest
                || self.run.schedule().broker(wait.node).is_none()
        })
    }

    pub(super) fn wait_note(&self, node: NodeId, rank: Rank) -> Option<Note> {
        // Keys end their chain, but say more than its first wait.
        let keys = self.shown_waits().filter(|wait| wait.kind == WaitKind::Keys);
        let text =
            keys.chain(self.shown_waits()).filter(|wait| wait.node == node).find_map(|wait| {
                let ids: Vec<String> = wait.peers.iter().map(NodeId::to_string).collect();
                let whom =
                    self.names().words.named_brokers(&ids.join(", "), &ids.len().to_string());
                let partition =
                    self.names().partition(wait.partition.unwrap_or(self.flow.partition));
                by_kind::note(self.flow.lang, wait.kind.name(), ["", &whom, &partition, "", ""])
            });
        Some(Note::new(rank, "f-warn", text?))
    }

    pub(super) fn wait_lines(&mut self) {
        use WaitKind::*;
        let party =
            |node: NodeId| match (self.run.consumer_index(node), self.run.producer_index(node)) {
                (Some(index), _) => Party::Consumer(index as u16),
                (_, Some(index)) => Party::Producer(index as u16),
                _ if self.run.schedule().broker(node).is_some() => Party::Broker(node),
                _ => Party::Controller,
            };
        let mut ways = Vec::new();
        for wait in self.shown_waits().filter(|wait| {
            matches!(
                wait.kind,
                Response
                    | Retry
                    | ReadReplica
                    | Followers
                    | RecentFollowers
                    | BrokerSession
                    | NewBrokerSession
            )
        }) {
            for (from, to) in wait.peers.iter().map(|peer| (party(wait.node), party(*peer))) {
                ways.extend(
                    self.layout
                        .way(from, to)
                        .or_else(|| self.layout.way(to, from))
                        .filter(|way| !ways.contains(way)),
                );
            }
        }
        for way in ways {
            self.sketch.add(Layer::Trails, format!("<path class=\"f-chain\" d=\"{way}\"/>"));
        }
    }
}
