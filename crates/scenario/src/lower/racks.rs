//! Racks: which brokers, controllers and clients are in each, and whom `rack a` means.

use super::actions::{Doing, with_undo};
use super::settings::{Read, given};
use super::{Lowering, apply};
use crate::ast::{ClientLine, Ids, NodeRef, ProcessVerb, Setting};
use crate::diagnostic::{Problem, Thing};
use crate::span::Spanned;
use highwater_protocol::{NodeId, Time};
use highwater_sim::schedule::{Action, Client, ClientVerb, Rack, TimedAction};

/// The setting that puts a broker or a controller into a rack.
pub(crate) const RACK: &str = "broker.rack";

/// The setting that puts a client's machine there. It isn't Kafka's `client.rack`.
pub(crate) const CLIENT_RACK: &str = "rack";

/// Whether a line says nothing about its nodes but their rack.
pub(crate) fn is_only_rack(settings: &[Setting]) -> bool {
    matches!(settings, [only] if only.key.value == RACK)
}

/// `broker.rack` for these controllers, or for all.
pub(super) type Placement = (Option<Ids>, Read);

impl Lowering<'_> {
    pub(super) fn note_rack(&mut self, client: Client, line: &ClientLine, reads: &[Read]) {
        let written = Setting::find(&line.settings, CLIENT_RACK);
        if let Some((read, written)) = given(reads, CLIENT_RACK).zip(written) {
            let name = Spanned::new(read.value.text().to_owned(), written.value.span);
            self.placed_clients.push((client, name));
        }
    }

    /// Fills the racks. Controllers come after the clients: the numbers of the brokers' racks
    /// decide where replicas go, and must not depend on the controllers.
    pub(super) fn racks(&mut self) {
        let brokers = self.brokers.iter().map(|broker| (broker.id, broker.config.broker_rack));
        let mut nodes: Vec<(NodeId, Option<u16>)> = brokers.collect();
        let all = if self.voters.is_empty() { &[self.controller][..] } else { &self.voters };
        // A combined node is in its broker's rack.
        let combined = &self.environment.combined;
        let is_alone = |id: &&NodeId| combined.iter().all(|node| node.controller != **id);
        for id in all.iter().filter(|_| self.features.kraft).filter(is_alone) {
            let is_own = |(ids, _): &&Placement| ids.as_ref().is_none_or(|ids| ids.contains(id.0));
            let last = self.placements.iter().rfind(is_own);
            nodes.push((*id, last.and_then(|(_, read)| apply::rack(&mut self.racks, &read.value))));
        }
        let rack = |(number, name): (u16, &String)| {
            let own = nodes.iter().filter(|(_, rack)| *rack == Some(number));
            let nodes = own.map(|(node, _)| *node).collect();
            Rack { name: name.clone(), nodes, clients: Vec::new() }
        };
        self.environment.racks = (0..=u16::MAX).zip(&self.racks).map(rack).collect();
        for (client, name) in std::mem::take(&mut self.placed_clients) {
            for number in self.known_racks(&[name]) {
                self.environment.racks[usize::from(number)].clients.push(client);
            }
        }
    }

    /// The clients of the racks that `node` names, if it names any.
    pub(super) fn rack_clients(&self, node: &NodeRef) -> Vec<Client> {
        let NodeRef::Racks(names) = node else { return Vec::new() };
        let is_named = |rack: &&Rack| names.iter().any(|name| name.value == rack.name);
        self.environment.racks.iter().filter(is_named).flat_map(|it| it.clients.clone()).collect()
    }

    /// What a verb for racks does to their clients. These share a failure, and no maintenance.
    /// A client has no disk, so its power loss is a crash.
    pub(super) fn with_racks(&self, verb: ProcessVerb, node: &NodeRef) -> Vec<Doing> {
        let verb = match verb {
            ProcessVerb::Crash | ProcessVerb::PowerLoss => ClientVerb::Crash,
            ProcessVerb::Start => ClientVerb::Start,
            ProcessVerb::Pause => ClientVerb::Pause,
            ProcessVerb::Resume => ClientVerb::Resume,
            ProcessVerb::Stop | ProcessVerb::Wipe => return Vec::new(),
        };
        let mut clients = self.rack_clients(node);
        clients.retain(|client| verb != ClientVerb::Start || self.crashed_clients.contains(client));
        clients.into_iter().map(|client| with_undo(Action::Client(client, verb))).collect()
    }

    /// How early an action of a line may come. A rack starts no client before that one's `from`.
    pub(super) fn not_before(&self, action: &Action, line: &[TimedAction]) -> Time {
        let Action::Client(client, ClientVerb::Start) = *action else { return Time::ZERO };
        match client {
            _ if line[0].action.node().is_none() => Time::ZERO,
            Client::Producer(index) => self.producers[usize::from(index)].start,
            Client::Consumer(index) => self.consumers[usize::from(index)].start,
        }
    }

    /// The numbers of the racks that are meant, each once; reports those that are not there.
    pub(super) fn known_racks(&mut self, names: &[Spanned<String>]) -> Vec<u16> {
        let mut numbers = Vec::new();
        for name in names {
            let racks = &self.environment.racks;
            match racks.iter().position(|it| it.name == name.value && !it.nodes.is_empty()) {
                Some(number) if numbers.contains(&(number as u16)) => {}
                Some(number) => numbers.push(number as u16),
                None => self.unknown_rack(name),
            }
        }
        numbers
    }

    fn unknown_rack(&mut self, name: &Spanned<String>) {
        // A line with an error may be the one that names it.
        if self.is_hidden(Thing::Broker, None) {
            return;
        }
        let racks = self.environment.racks.iter().filter(|rack| !rack.nodes.is_empty());
        let known: Vec<&str> = racks.map(|rack| &*rack.name).collect();
        let written = |name: &str| crate::print::rack_name(name);
        // Any letter is one slip away from `a`, so a short name suggests nothing but its own case.
        let is_near = |other: &&&str| {
            name.value.chars().count() > 2 || other.eq_ignore_ascii_case(&name.value)
        };
        let suggestion = self.sink.nearest(&name.value, known.iter().filter(is_near).copied());
        let known: Vec<String> = known.into_iter().map(written).collect();
        let problem = match known.is_empty() {
            true => Problem::NoRacks { name: written(&name.value) },
            false => Problem::UnknownRack {
                name: name.value.clone(),
                known: known.join(", "),
                suggestion: suggestion.as_deref().map(written),
            },
        };
        self.report(name.span, problem);
    }

    /// The brokers and controllers of the racks that are meant, rack by rack.
    pub(super) fn rack_nodes(&mut self, names: &[Spanned<String>]) -> Vec<NodeId> {
        let racks = self.known_racks(names).into_iter();
        racks.flat_map(|rack| self.environment.racks[usize::from(rack)].nodes.clone()).collect()
    }

    /// The same without controllers, for what only brokers can do; reports if none is left.
    pub(super) fn rack_brokers(&mut self, verb: &str, names: &[Spanned<String>]) -> Vec<NodeId> {
        let mut nodes = self.rack_nodes(names);
        let had_nodes = !nodes.is_empty();
        nodes.retain(|node| !self.is_controller(*node));
        if had_nodes && nodes.is_empty() {
            self.report(names[0].span, Problem::RackWithoutBrokers { verb: verb.to_owned() });
        }
        nodes
    }
}
