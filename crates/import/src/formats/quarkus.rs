//! Quarkus: the channels of SmallRye's Kafka connector, with the profile `prod`.

use super::client::{self, Library};
use super::spring;
use crate::reader::Reader;
use crate::setup::{Client, ClientKind, Origin, Setting};
use crate::syntax::placeholders::{self, Dialect};
use crate::syntax::{Entry, find};
use std::collections::{BTreeMap, BTreeSet};

pub(crate) const SMALLRYE: &str = "SmallRye";
const CONNECTOR: &str = "smallrye-kafka";
const SIDES: [(&str, ClientKind); 2] = [
    ("mp.messaging.outgoing.", ClientKind::Producer),
    ("mp.messaging.incoming.", ClientKind::Consumer),
];

/// With one connector on the class path, a channel needn't name it.
pub(crate) fn is_quarkus(entries: &[Entry]) -> bool {
    let is_channel = |entry: &Entry| SIDES.iter().any(|(start, _)| entry.key.contains(start));
    let is_kafkas = |entry: &Entry| {
        entry.value.contains(CONNECTOR)
            || entry.key.contains("kafka.")
            || [".topic", ".acks"].iter().any(|end| entry.key.ends_with(end))
    };
    entries.iter().any(is_channel) && entries.iter().any(is_kafkas)
}

/// Each folder's files are one application.
pub(crate) fn read(entries: &[Entry], reader: &mut Reader) {
    let mut applications: BTreeMap<String, Vec<(u8, Entry)>> = BTreeMap::new();
    for entry in entries {
        let (application, of_file) = spring::named(&reader.files[entry.place.file].name);
        let own = entry.key.strip_prefix('%').and_then(|key| key.split_once('.'));
        let profiles = of_file.as_deref().or(own.map(|it| it.0)).unwrap_or("prod");
        if profiles.split(',').any(|it| it == "prod")
            && own.is_none_or(|it| it.0.split(',').any(|it| it == "prod"))
        {
            // A profile's file wins, then one profile, then a list of them.
            let rank =
                3 * u8::from(of_file.is_some()) + own.map_or(0, |it| 1 + u8::from(it.0 == "prod"));
            let entry = entry.renamed(own.map_or(&entry.key, |it| it.1));
            applications.entry(application).or_default().push((rank, entry));
        } else if profiles.split(',').any(|it| !["dev", "test", "prod"].contains(&it)) {
            reader.account_for(std::slice::from_ref(entry));
        }
    }
    for mut ranked in applications.into_values() {
        ranked.sort_by_key(|(rank, _)| *rank);
        let entries: Vec<Entry> = ranked.into_iter().map(|(_, entry)| entry).collect();
        read_channels(&entries, reader);
        let others =
            entries.iter().filter(|it| !it.key.starts_with("mp.messaging.") || it.is_unresolved());
        spring::account_for(&others.collect::<Vec<_>>(), reader);
    }
}

/// The channel at the start of a key. A name with dots has quotes.
fn channel(key: &str) -> Option<&str> {
    key.strip_prefix('"').map_or(key.split('.').next(), |rest| rest.split('"').next())
}

fn read_channels(entries: &[Entry], reader: &mut Reader) {
    let below = |entries: &[Entry], start: &str| -> Vec<Entry> {
        let inner = |it: &Entry| Some(it.renamed(it.key.replace('"', "").strip_prefix(start)?));
        entries.iter().filter_map(inner).collect()
    };
    let lookup = |name: &str| find(entries, name).map(|it| &*it.value);
    let fill = |it: &Entry| it.with_value(&placeholders::fill(&it.value, Dialect::Spring, &lookup));
    let all: Vec<Entry> = entries.iter().map(fill).collect();
    let application = find(&all, "quarkus.application.name").filter(|it| !it.is_unresolved());
    let shared = [below(&all, "kafka."), below(&all, "mp.messaging.connector.smallrye-kafka.")];
    for (start, kind) in SIDES {
        let side = below(&all, start);
        let names: BTreeSet<&str> =
            all.iter().filter_map(|it| channel(it.key.strip_prefix(start)?)).collect();
        for name in names {
            let own = below(&side, &format!("{name}."));
            let is_other = find(&own, "connector").is_some_and(|it| !it.value.contains(CONNECTOR))
                || find(&own, "enabled").is_some_and(|it| it.value == "false");
            let Some(first) = own.first().filter(|_| !is_other) else { continue };
            let mut entries = [&shared[0][..], &shared[1], &own].concat();
            // The connector has attributes of its own, which are no slips.
            entries
                .retain(|it| kind.level().find(&it.key).is_some() || it.key == "bootstrap.servers");
            let mut client =
                client::read(kind, Library::Java, &entries, Origin::File(first.place), reader);
            if kind == ClientKind::Producer {
                client.settings.set(Setting::new("acks", 1, Origin::Default(SMALLRYE)));
            } else {
                let group = application.map_or("app", |it| &it.value);
                client.settings.set_defaults("Quarkus", &[("group.id", group)]);
                client.settings.set_defaults(SMALLRYE, &[("enable.auto.commit", "false")]);
            }
            let topic = find(&own, "topic").cloned().unwrap_or(first.with_value(name));
            let topic =
                Some(topic).filter(|it| !it.is_unresolved()).and_then(|it| reader.topic_name(&it));
            reader.clients.push(Client { topic, ..client });
        }
    }
}
