//! Racks: hosts that fail together, such as those of an availability zone.

use super::{Action, ActionKind, Client, Endpoint, LinkSpec, Schedule, TimedAction};
use crate::Run;
use highwater_protocol::NodeId;
use std::mem::discriminant;
use std::ops::Range;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Rack {
    pub name: String,
    /// Its brokers, then its controllers. In [`Run::racks`], its clients follow.
    pub nodes: Vec<NodeId>,
    /// The clients whose machines are in it, whatever their `client.rack` says.
    pub clients: Vec<Client>,
}

impl Rack {
    /// The racks that consist of exactly these nodes, if they are fewer than the nodes.
    pub fn made_of<'a>(racks: &'a [Rack], nodes: &[NodeId]) -> Option<Vec<&'a Rack>> {
        let is_touched = |rack: &&Rack| rack.nodes.iter().any(|node| nodes.contains(node));
        let touched: Vec<&Rack> = racks.iter().filter(is_touched).collect();
        let members: Vec<&NodeId> = touched.iter().flat_map(|rack| &rack.nodes).collect();
        let is_same = members.len() == nodes.len() && members.iter().all(|it| nodes.contains(it));
        (is_same && touched.len() < nodes.len()).then_some(touched)
    }
}

impl Schedule {
    /// The racks that have a broker or a controller, each with its number.
    pub fn racks(&self) -> impl Iterator<Item = (u16, &Rack)> + Clone {
        (0..).zip(&self.environment.racks).filter(|(_, rack)| !rack.nodes.is_empty())
    }

    /// The number of the rack that a client is in. A member's output is in that member's.
    pub fn rack_of(&self, client: Client) -> Option<u16> {
        let input = match client {
            Client::Producer(index) => self.producers.get(usize::from(index))?.config.input,
            Client::Consumer(_) => None,
        };
        let client = input.map_or(client, Client::Consumer);
        Some(self.racks().find(|(_, rack)| rack.clients.contains(&client))?.0)
    }

    /// The name of the rack with this number.
    pub fn rack_name(&self, rack: u16) -> &str {
        self.environment.racks.get(usize::from(rack)).map_or("?", |rack| &rack.name)
    }
}

impl Run {
    /// Where the same is done at once to every process of some racks: the indices of those
    /// actions, and the racks. A rack with only one process doesn't count by itself.
    pub fn rack_actions(&self) -> Vec<(Range<usize>, Vec<&Rack>)> {
        let is_same = |one: &TimedAction, other: &TimedAction| {
            let is_alike = match other.action {
                // Clients follow the nodes, and their power loss is a crash.
                Action::Client(client, _) => {
                    self.schedule().rack_of(client).is_some()
                        && one.action.kind() == other.action.kind()
                }
                _ => discriminant(&one.action) == discriminant(&other.action),
            };
            one.at == other.at && is_alike
        };
        let of_process = |timed: &TimedAction| {
            use ActionKind::{Crash, Pause, Recovery, Stop};
            let node = match timed.action {
                Action::Client(client, _) => Some(self.client_node(client)),
                ref other => other.node(),
            };
            node.filter(|_| matches!(timed.action.kind(), Crash | Stop | Pause | Recovery))
        };
        let (mut found, mut start) = (Vec::new(), 0);
        for together in self.schedule().actions.chunk_by(is_same) {
            let nodes: Vec<NodeId> = together.iter().filter_map(of_process).collect();
            let racks = Rack::made_of(self.racks(), &nodes);
            found.extend(racks.map(|racks| (start..start + together.len(), racks)));
            start += together.len();
        }
        found
    }
}

impl Endpoint {
    /// Whether this end is a rack, and the other one of its nodes or clients.
    pub fn surrounds(self, racks: &[Rack], other: Endpoint) -> bool {
        let Endpoint::Rack(rack) = self else { return false };
        racks.get(usize::from(rack)).is_some_and(|rack| {
            rack.nodes.iter().any(|node| Endpoint::Node(*node) == other)
                || rack.clients.iter().any(|client| Endpoint::from(*client) == other)
        })
    }

    /// The nodes of the rack at this end; none if it isn't a rack.
    pub fn rack_nodes(self, racks: &[Rack]) -> &[NodeId] {
        let Endpoint::Rack(rack) = self else { return &[] };
        racks.get(usize::from(rack)).map_or(&[], |rack| &rack.nodes)
    }
}

impl LinkSpec {
    /// Whether both nodes are in a rack at one of its ends. It then leaves their link alone.
    pub fn is_inside(&self, racks: &[Rack], one: NodeId, other: NodeId) -> bool {
        let ends = [self.from, self.to].map(|end| end.rack_nodes(racks));
        ends.iter().any(|nodes| nodes.contains(&one) && nodes.contains(&other))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_whole_racks_are_named() {
        let ids = |ids: &[u16]| ids.iter().copied().map(NodeId).collect::<Vec<_>>();
        let rack = |name: &str, nodes: &[u16]| Rack {
            name: name.to_owned(),
            nodes: ids(nodes),
            clients: Vec::new(),
        };
        let racks = [rack("a", &[1, 2, 101]), rack("b", &[3, 4]), rack("c", &[5])];
        let named = |nodes: &[u16]| {
            let found = Rack::made_of(&racks, &ids(nodes))?;
            Some(found.iter().map(|rack| &*rack.name).collect::<String>())
        };
        assert_eq!(named(&[101, 1, 2]).as_deref(), Some("a"));
        assert_eq!(named(&[3, 4, 5]).as_deref(), Some("bc"));
        for other in [&[][..], &[1, 2], &[3, 4, 6], &[3, 6], &[5]] {
            assert_eq!(named(other), None, "{other:?}");
        }
    }
}
