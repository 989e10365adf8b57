//! The settings that a Java client or a broker logs at its start: `ProducerConfig values:`.

use super::client::{self, Library};
use super::properties::read_server;
use crate::reader::Reader;
use crate::setup::{Client, ClientKind, Origin, Place};
use crate::syntax::{Entry, lines};

/// The headings, and the client that each is about.
const HEADINGS: [(&str, Option<ClientKind>); 3] = [
    ("ProducerConfig values:", Some(ClientKind::Producer)),
    ("ConsumerConfig values:", Some(ClientKind::Consumer)),
    ("KafkaConfig values:", None),
];

/// False if the text has no such settings.
pub(crate) fn read(text: &str, start: Place, reader: &mut Reader) -> bool {
    let (mut lines, mut found) = (lines(text, start).peekable(), false);
    let mut version = None;
    while let Some((place, line)) = lines.next() {
        if let Some((_, number)) = line.split_once("Kafka version") {
            version = Some((number.trim_start_matches([' ', ':']), place));
        }
        let Some((_, kind)) = HEADINGS.iter().find(|(heading, _)| line.contains(heading)) else {
            continue;
        };
        let mut entries = Vec::new();
        let belongs =
            |(place, line): &(Place, &str)| line.is_empty() || entry(line, *place).is_some();
        while let Some((place, line)) = lines.next_if(belongs) {
            entries.extend(entry(line, place).filter(|entry| entry.value != "null"));
        }
        let Some(first) = entries.first() else { continue };
        found = true;
        let Some(kind) = *kind else {
            read_server(&entries, first, reader);
            continue;
        };
        let client = client::read(kind, Library::Java, &entries, Origin::File(place), reader);
        // Each thread of a program logs the same settings.
        if !reader.clients.iter().rev().take(20).any(|other| is_alike(other, &client)) {
            reader.clients.push(client);
        }
    }
    if let Some((version, place)) = version.filter(|_| found) {
        reader.version(version, Origin::Inferred(place));
    }
    found
}

/// `acks = -1`, also after what a container's log puts before it.
fn entry(line: &str, place: Place) -> Option<Entry> {
    let (before, value) = line.split_once(" =")?;
    let key = before.split_whitespace().next_back()?;
    let is_name = key.chars().all(|c| c.is_ascii_alphanumeric() || c == '.');
    is_name.then(|| Entry::new(key, value.trim_matches([' ', '[', ']']), place))
}

fn is_alike(one: &Client, other: &Client) -> bool {
    let [own, others] = [one, other].map(|it| it.settings.iter().map(|it| (it.name, &it.value)));
    one.kind == other.kind && own.eq(others)
}
