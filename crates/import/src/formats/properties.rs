//! `server.properties`, and the properties of clients.

use super::client::{self, Library};
use super::server::Server;
use super::{connect, listeners};
use crate::allowed::Level;
use crate::deployment::Tool;
use crate::note::Problem;
use crate::reader::Reader;
use crate::setup::{ClientKind, Notation, Origin};
use crate::spelling::known;
use crate::syntax::{Entry, find};

/// A Kafka Connect worker and Kafka Streams give their clients other defaults.
const OF_FRAMEWORKS: [&str; 3] = ["key.converter", "connector.class", "application.id"];

/// False if the entries aren't Kafka's.
pub(crate) fn read(entries: &[Entry], reader: &mut Reader) -> bool {
    if connect::topics(entries, reader) {
        return true;
    }
    let library = Library::of(entries);
    let (mut server, mut producer, mut consumer, mut client) = (vec![], vec![], vec![], vec![]);
    for entry in entries {
        let key = entry.key.to_ascii_lowercase();
        let name = library.java_name(&key);
        let at = |level| known(level).contains(name);
        match (at(Level::Server), at(Level::Producer), at(Level::Consumer)) {
            _ if OF_FRAMEWORKS.contains(&name) => return false,
            // Such as `listeners`, which many programs have.
            _ if !key.contains('.') && key != "acks" && key != "retries" => {}
            (true, false, false) => server.push(entry),
            (false, true, false) => producer.push(entry),
            (false, false, true) => consumer.push(entry),
            (false, true, true) => client.push(entry),
            _ if key == "zookeeper.connect" => server.push(entry),
            _ => {}
        }
    }
    let has_id = ["broker.id", "node.id"].iter().any(|key| find(entries, key).is_some());
    if has_id || server.len() > producer.len() + consumer.len() + client.len() {
        let Some(first) = server.first() else { return false };
        read_server(entries, first, reader);
        return true;
    }
    if producer.is_empty() && consumer.is_empty() {
        producer = client;
    }
    for (kind, own) in [(ClientKind::Producer, &producer), (ClientKind::Consumer, &consumer)] {
        if let Some(first) = own.first() {
            let client = client::read(kind, library, entries, Origin::File(first.place), reader);
            reader.clients.push(client);
        }
    }
    !producer.is_empty() || !consumer.is_empty()
}

/// A file without an id or roles holds for every node.
pub(crate) fn read_server(entries: &[Entry], first: &Entry, reader: &mut Reader) {
    let mut server = Server::read(entries, &str::to_owned, reader);
    reader.settings_are_at(first.place, Notation::Properties);
    reader.cluster.deployed_by(Tool::Properties);
    if let Some(origin) = server.id.map(|id| id.origin).or(server.roles.map(|it| it.origin)) {
        *server.settings.listeners() = listeners::read(entries, &[]);
        return server.add(origin, None, reader);
    }
    // MSK lets nobody set these.
    let own = ["broker.id", "node.id", "listeners", "log.dirs", "zookeeper.connect"];
    let name = reader.files[first.place.file].name.to_ascii_lowercase();
    if (name.contains("msk") || name.contains("aws"))
        && own.iter().all(|key| find(entries, key).is_none())
        && server.settings.get("unclean.leader.election.enable").is_none()
    {
        reader.note(first.place, Problem::PerhapsMsk);
    }
    reader.cluster.set_all(server.settings);
}
