//! Links that are cut or slow, and how long it is until the script ends a fault.

use super::{Instant, Note, Rank};
use crate::claims::{OfNode, OfReplica, Peer, Statement};
use crate::look::Tone;
use crate::picture::parts::Part;
use highwater_protocol::{Micros, NodeId, Time};
use highwater_sim::ledger::Interval;
use highwater_sim::probe::Countdown;
use highwater_sim::schedule::{Client, Endpoint, LinkSpec};
use highwater_sim::{Action, Process};

/// A link with less latency than this is not worth a note.
const SLOW_LINK: Micros = Micros::from_millis(10);

impl Instant<'_> {
    /// What is wrong with a node's link. A speed that the script only declares is no fault.
    pub(super) fn link_note(&self, node: NodeId, peer: Peer) -> Option<Note> {
        let link = self.probe.link(node, peer.id());
        if link.is_cut {
            return Some(
                self.note(Rank::Harm, Tone::Bad, OfNode::CutFrom(peer).of(node)).of(Part::Roles),
            );
        }
        let speed = match link.latency >= SLOW_LINK {
            true => OfNode::Latency(peer, link.latency),
            false => OfNode::Bandwidth(peer, link.bandwidth?),
        };
        let is_fault = self.actions().any(|(time, action)| {
            time <= self.now.time && matches!(action, Action::Slow(_, to) if *to == link.latency)
        });
        Some(match is_fault {
            true => self.note(Rank::Cause, Tone::Warn, speed.of(node)).of(Part::Roles),
            false => self.note(Rank::Detail, Tone::Muted, speed.of(node)),
        })
    }

    pub(super) fn rack_note(&self, client: Client) -> Option<Note> {
        let rack = self.run.schedule().rack_of(client)?;
        Some(self.figure(Tone::Muted, OfNode::Rack(rack).of(self.run.client_node(client))))
    }

    /// Two round trips on the slowest link that the script declares. So long a wait is no news.
    pub(super) fn usual_delay(&self) -> Micros {
        let network = &self.run.schedule().environment;
        network.links.iter().filter_map(|own| own.latency).fold(network.latency, Micros::max) * 4
    }

    pub(super) fn actions(&self) -> impl DoubleEndedIterator<Item = (Time, &Action)> {
        let all = &self.run.schedule().actions;
        self.run
            .history()
            .actions
            .iter()
            .map(|(time, index, _)| (*time, &all[*index as usize].action))
    }

    /// When a broker that is down or paused goes on.
    pub(super) fn return_note(&self, id: NodeId) -> Option<Note> {
        let states = &self.run.history().broker(id)?.states;
        let next = states.partition_point(|own| own.0 <= self.now.time);
        let (from, to) = (states.get(next.checked_sub(1)?)?, states.get(next)?);
        match (from.1, to.1) {
            (Process::Down, Process::Starting | Process::Running) => {
                self.until((from.0, to.0), &|timer| OfNode::StartsIn(timer).of(id))
            }
            (Process::Paused, Process::Running) => {
                self.until((from.0, to.0), &|timer| OfNode::ResumesIn(timer).of(id))
            }
            _ => None,
        }
    }

    /// When the cut between two brokers is healed, if one action heals both directions.
    pub(super) fn heal_note(&self, one: NodeId, other: NodeId) -> Option<Note> {
        let racks = &self.run.schedule().environment.racks;
        let has = |end: Endpoint, id| {
            [Endpoint::Node(id), Endpoint::Everyone].contains(&end)
                || end.rack_nodes(racks).contains(&id)
        };
        let joins = |link: &LinkSpec| {
            has(link.from, one) && has(link.to, other) || has(link.from, other) && has(link.to, one)
        };
        let (since, _) = self.actions().rfind(|(time, action)| {
            *time <= self.now.time && matches!(action, Action::Cut(link) if joins(link))
        })?;
        let mut later = self.actions().filter(|(time, _)| *time > self.now.time);
        let (until, is_whole) = later.find_map(|(time, action)| match action {
            Action::Heal(link) if joins(link) => Some((time, link.both)),
            Action::HealAll => Some((time, true)),
            _ => None,
        })?;
        let statement = |timer| OfReplica::HealsIn(other, timer).of(one);
        is_whole.then(|| self.until((since, until), &statement))?
    }

    fn until(
        &self,
        (since, end): Interval,
        statement: &dyn Fn(Countdown) -> Statement,
    ) -> Option<Note> {
        let timer = Countdown { since, length: end.since(since) };
        Some(Note {
            rank: Rank::Figure,
            tone: Tone::Muted,
            part: Part::Future,
            ..self.countdown(timer, statement(timer))?
        })
    }
}
