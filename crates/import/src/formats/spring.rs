//! Spring Boot's `application.yml` and `application.properties`.

use super::client::{self, Library};
use super::deciding;
use crate::allowed::Level;
use crate::deployment::Tool;
use crate::note::Problem;
use crate::paths;
use crate::reader::Reader;
use crate::setup::{CLIENT, Client, ClientKind, Origin, Setting, Settings};
use crate::spelling::{self, letters};
use crate::syntax::placeholders::{self, Dialect};
use crate::syntax::{Entry, shell};
use std::collections::{BTreeMap, BTreeSet};

/// The fields of Spring Boot's `KafkaProperties` that are read here, and their settings.
const FIELDS: &[(&str, &str)] = &[
    ("bootstrapservers", "bootstrap.servers"),
    ("producer.acks", "acks"),
    ("producer.retries", "retries"),
    ("producer.batchsize", "batch.size"),
    ("producer.buffermemory", "buffer.memory"),
    ("producer.transactionidprefix", "transactional.id"),
    ("consumer.groupid", "group.id"),
    ("consumer.autooffsetreset", "auto.offset.reset"),
    ("consumer.enableautocommit", "enable.auto.commit"),
    ("consumer.fetchmaxwait", "fetch.max.wait.ms"),
    ("consumer.fetchminsize", "fetch.min.bytes"),
    ("consumer.autocommitinterval", "auto.commit.interval.ms"),
    ("consumer.heartbeatinterval", "heartbeat.interval.ms"),
    ("consumer.maxpollinterval", "max.poll.interval.ms"),
    ("consumer.maxpollrecords", "max.poll.records"),
    ("consumer.bootstrapservers", "bootstrap.servers"),
    ("producer.bootstrapservers", "bootstrap.servers"),
    ("consumer.isolationlevel", "isolation.level"),
];

/// Fields that change what a consumer does, but are no settings of Kafka's.
const NOT_TAKEN: [&str; 2] = ["listener.ackmode", "listener.concurrency"];
/// How the keys of Spring Cloud Stream's binder start, as Spring matches them.
const BINDER: &str = "spring.cloud.stream.kafka.";

/// The units of Spring's `DataSize` and `Duration`, in bytes or milliseconds.
const UNITS: [(&str, u64); 8] = [
    ("KB", 1 << 10),
    ("MB", 1 << 20),
    ("GB", 1 << 30),
    ("B", 1),
    ("ms", 1),
    ("s", 1_000),
    ("m", 60_000),
    ("h", 3_600_000),
];

/// A key as Spring matches it: `group-id`, `groupId` and `group_id` are the same.
fn relaxed(key: &str) -> String {
    key.split(['.', '[']).filter(|part| !part.is_empty()).map(letters).collect::<Vec<_>>().join(".")
}

fn is_kafkas(entry: &Entry) -> bool {
    entry.key.get(..13).is_some_and(|start| start.eq_ignore_ascii_case("spring.kafka."))
}

pub(crate) fn is_spring(entries: &[Entry]) -> bool {
    entries.iter().any(|entry| is_kafkas(entry) || entry.key.starts_with(BINDER))
}

/// The entries of a properties file by document: `#---` starts a new one.
pub(crate) fn documents(entries: Vec<Entry>, text: &str) -> Vec<Vec<Entry>> {
    let starts = (1..).zip(text.lines()).filter(|(_, line)| ["#---", "!---"].contains(line));
    let starts: Vec<u32> = starts.map(|(number, _)| number).collect();
    let document = |entry: &Entry| starts.partition_point(|start| *start < entry.place.line);
    entries.chunk_by(|a, b| document(a) == document(b)).map(<[Entry]>::to_vec).collect()
}

/// Each application, and each of its profiles, is a client of its own.
pub(crate) fn read(documents: &[Vec<Entry>], reader: &mut Reader) {
    /// The profiles that it is for, and its entries.
    type Document<'a> = (Vec<String>, &'a [Entry]);
    let mut applications: BTreeMap<String, Vec<Document>> = BTreeMap::new();
    for document in documents.iter().filter(|document| !document.is_empty()) {
        let (application, profile) = named(&reader.files[document[0].place.file].name);
        let own = profiles(document).into_iter().chain(profile).collect();
        applications.entry(application).or_default().push((own, document));
    }
    for documents in applications.values() {
        let all = documents.iter().flat_map(|(_, entries)| entries.iter());
        let active =
            all.filter(|it| is_key(it, "spring.profiles.active")).flat_map(names).collect();
        let others = documents.iter().flat_map(|it| it.0.clone());
        for chosen in [active].into_iter().chain(others.map(|name| vec![name])) {
            let is_on = |name: &String| match name.strip_prefix('!') {
                Some(other) => chosen.iter().all(|it| it != other),
                None => chosen.contains(name) || chosen.is_empty() && name == "default",
            };
            let plain = documents.iter().filter(|(own, _)| own.is_empty());
            let on = plain.chain(documents.iter().filter(|(own, _)| own.iter().any(is_on)));
            let before = reader.clients.len();
            read_clients(&on.flat_map(|(_, entries)| entries.iter()).collect::<Vec<_>>(), reader);
            let new = reader.clients.split_off(before);
            let new: Vec<Client> =
                new.into_iter().filter(|it| !reader.clients.contains(it)).collect();
            reader.clients.extend(new);
        }
    }
}

/// The application and the profile in a name such as `billing/application-prod.yml`.
pub(crate) fn named(file: &str) -> (String, Option<String>) {
    let stem = paths::base(file).split('.').next().unwrap_or_default();
    let own = ["application", "bootstrap"].iter().find_map(|start| stem.strip_prefix(start));
    match own {
        Some(rest) => (paths::folder(file), rest.strip_prefix('-').map(str::to_owned)),
        None => (file.to_owned(), None),
    }
}

fn is_key(entry: &Entry, key: &str) -> bool {
    entry.key.split('[').next().is_some_and(|it| relaxed(it) == key)
}

fn names(entry: &Entry) -> Vec<String> {
    let value = placeholders::fill(&entry.value, Dialect::Spring, &|_| None);
    value.split([',', '|']).map(|name| name.trim().to_owned()).collect()
}

/// The profiles with which a document counts; none if it always does.
fn profiles(document: &[Entry]) -> Vec<String> {
    let keys = ["spring.config.activate.onprofile", "spring.profiles"];
    document.iter().filter(|it| keys.iter().any(|key| is_key(it, key))).flat_map(names).collect()
}

fn read_clients(all: &[&Entry], reader: &mut Reader) {
    let values: BTreeMap<&str, &str> = all.iter().map(|it| (&*it.key, &*it.value)).collect();
    let lookup = |name: &str| values.get(name).copied();
    let filled = |entry: &Entry, start: usize| {
        let value = placeholders::fill(&entry.value, Dialect::Spring, &lookup);
        entry.renamed(&entry.key[start..]).with_value(&value)
    };
    // From here on, keys lack `spring.kafka.`.
    let entries: Vec<Entry> =
        all.iter().filter(|it| is_kafkas(it)).map(|it| filled(it, 13)).collect();
    for entry in entries.iter().filter(|entry| NOT_TAKEN.contains(&&*relaxed(&entry.key))) {
        reader.note(entry.place, Problem::NotTaken { name: entry.name() });
    }
    let binder = all.iter().filter(|it| it.key.starts_with(BINDER));
    let binder: Vec<Entry> = binder.map(|it| filled(it, BINDER.len())).collect();
    if let Some(first) = binder.first() {
        let destinations = all.iter().filter(|it| it.key.ends_with(".destination"));
        let destinations: Vec<Entry> = destinations.map(|it| filled(it, 0)).collect();
        let client = read_client(ClientKind::Producer, first, &entries, reader);
        read_binder(&binder, client, &destinations, reader);
    }
    let first = |parts: &[&str]| {
        let is_part = |entry: &&Entry| parts.iter().any(|it| relaxed(&entry.key).starts_with(it));
        entries.iter().find(is_part)
    };
    let consumer = first(&["consumer.", "listener."]);
    let producer =
        first(&["producer.", "template."]).or(entries.first().filter(|_| consumer.is_none()));
    let producer = producer.filter(|_| binder.is_empty());
    if let Some(first) = producer {
        let topic = entries.iter().rfind(|entry| relaxed(&entry.key) == "template.defaulttopic");
        let topic = topic.and_then(|topic| reader.topic_name(topic));
        let client = read_client(ClientKind::Producer, first, &entries, reader);
        reader.clients.push(Client { topic, ..client });
    }
    if let Some(first) = consumer {
        let mut client = read_client(ClientKind::Consumer, first, &entries, reader);
        client.settings.set(Setting::new(CLIENT, "spring", client.origin));
        reader.clients.push(client);
    }
    account_for(all, reader);
}

/// Accounts for an application's properties. One that only fills a placeholder counts there.
pub(crate) fn account_for(all: &[&Entry], reader: &mut Reader) {
    let last: BTreeMap<&str, &Entry> = all.iter().map(|it| (&*it.key, *it)).collect();
    let lookup = |name: &str| last.get(name).map(|it| &*it.value);
    let own: Vec<&Entry> =
        last.values().copied().filter(|it| deciding::kind(&it.key).is_some()).collect();
    let is_used =
        |it: &Entry| own.iter().any(|other| other.value.contains(&format!("${{{}", it.key)));
    let filled =
        |it: &&Entry| it.with_value(&placeholders::fill(&it.value, Dialect::Spring, &lookup));
    reader.account_for(&Vec::from_iter(own.iter().filter(|it| !is_used(it)).map(filled)));
    for entry in own.iter().filter(|it| !is_used(it) && !deciding::is_open(&filled(it))) {
        if let Some(problem) = overridden(entry, &last, reader) {
            reader.note(entry.place, problem);
        }
    }
}

/// Whether another file gives one of its placeholders a value that can do harm, or no known one.
fn overridden(entry: &Entry, own: &BTreeMap<&str, &Entry>, reader: &Reader) -> Option<Problem> {
    let (mut open, mut seen, mut given) = (vec![entry], BTreeSet::new(), Vec::new());
    while let Some(next) = open.pop() {
        let names = next.value.split("${").skip(1).filter_map(|it| it.split([':', '}']).next());
        for name in names.filter(|name| seen.insert(*name)) {
            given.extend(reader.shared.setting(name));
            open.extend(reader.shared.setting(name).map(|it| &it.1).chain(own.get(name).copied()));
        }
    }
    let known = |(_, set): &(String, Entry)| {
        let value = entry.with_value(&placeholders::fill(&set.value, Dialect::Compose, &|_| None));
        (!value.value.is_empty() && !value.is_unresolved()).then_some(value)
    };
    let harmful = given.iter().find(|it| known(it).is_some_and(|it| deciding::is_open(&it)));
    let (file, set) =
        harmful.or(given.first().filter(|_| given.iter().all(|it| known(it).is_none())))?;
    let is_logged = paths::base(file).contains("compose") && entry.key.ends_with("acks");
    let (path, producer) = (shell::quoted(file), "grep -A 3 'ProducerConfig values'");
    let command =
        format!("`docker compose -f {path} logs | {producer} | highwater drill {path} -`");
    let place = format!("{file}:{}", set.place.line);
    Some(Problem::Overridden { name: entry.name(), place, command: is_logged.then_some(command) })
}

/// The binder's producer, and the topics that it creates. `required-acks` yields to all other ways
/// to set `acks`. Without any, the binder's version decides, which the files don't name.
fn read_binder(binder: &[Entry], mut client: Client, destinations: &[Entry], reader: &mut Reader) {
    let at = |key: &str| binder.iter().rfind(|entry| relaxed(&entry.key) == key);
    let required = at("binder.requiredacks").filter(|_| client.settings.get("acks").is_none());
    let common =
        at("binder.producerproperties.acks").or(at("binder.configuration.acks")).or(required);
    let is_own = |entry: &&Entry| relaxed(&entry.key).ends_with(".producer.configuration.acks");
    let mut acks =
        |entry: &Entry| reader.settings(Level::Producer, &[entry.renamed("acks")], &str::to_owned);
    let own: Vec<Settings> = binder.iter().filter(is_own).map(&mut acks).collect();
    client.settings.set_all(common.map(&mut acks).unwrap_or_default());
    let writes = |it: &Entry| ["-out-", "out", "Out"].iter().any(|mark| it.key.contains(mark));
    if own.is_empty() && client.settings.get("acks").is_none() && destinations.iter().any(writes) {
        client.settings.set_defaults("Spring Cloud Stream ≤ 5.0.1", &[("acks", "1")]);
    }
    for settings in own {
        let mut client = client.clone();
        client.settings.set_all(settings);
        reader.clients.push(client);
    }
    reader.clients.push(client);
    let Some(factor) = at("binder.replicationfactor") else { return };
    let unnamed = [factor.with_value("${}")];
    for destination in if destinations.is_empty() { &unnamed[..] } else { destinations } {
        for name in destination.value.split(',') {
            let name = destination.with_value(name);
            reader.create_topic(&name, [None, Some(factor)], &[], Tool::Application);
        }
    }
}

/// Common `properties` yield to the client's fields, and those to its own `properties`.
fn read_client(kind: ClientKind, first: &Entry, entries: &[Entry], reader: &mut Reader) -> Client {
    let part = if kind == ClientKind::Producer { "producer." } else { "consumer." };
    let properties = |prefix: String| {
        entries.iter().filter_map(move |entry| {
            let name = entry.key.strip_prefix(&prefix)?.strip_prefix(['.', '['])?;
            Some(entry.renamed(name.trim_matches(['[', ']', '"'])))
        })
    };
    let mut settings: Vec<Entry> = properties("properties".to_owned()).collect();
    for entry in entries {
        let key = relaxed(&entry.key);
        let is_own = key.starts_with(part);
        if let Some((_, name)) = FIELDS.iter().find(|(field, _)| *field == key) {
            let is_common = *name == "bootstrap.servers";
            settings.extend((is_own || is_common).then(|| field(entry, name)));
        } else if !key.contains("properties.") && (is_own || !key.contains('.')) {
            check_field(entry, kind, part, reader);
        }
    }
    settings.extend(properties(format!("{part}properties")));
    // It matters only that there is a group, not how it is named.
    for group in settings.iter_mut().filter(|it| it.key == "group.id" && it.is_unresolved()) {
        *group = group.with_value("app");
    }
    client::read(kind, Library::Java, &settings, Origin::File(first.place), reader)
}

/// A field's value as Kafka's setting has it.
fn field(entry: &Entry, name: &str) -> Entry {
    let in_units = |(unit, factor): &(&str, u64)| {
        entry.value.strip_suffix(unit)?.parse::<u64>().ok()?.checked_mul(*factor)
    };
    let value = match name {
        "isolation.level" => entry.value.replace('-', "_"),
        "group.id" | "transactional.id" => entry.value.clone(),
        _ => UNITS.iter().find_map(in_units).map_or(entry.value.clone(), |it| it.to_string()),
    };
    entry.renamed(name).with_value(&value)
}

/// Spring ignores a field that it doesn't have, such as `producer.enable-idempotence`.
fn check_field(entry: &Entry, kind: ClientKind, part: &str, reader: &mut Reader) {
    let name = entry.key.get(part.len()..).filter(|_| relaxed(&entry.key).starts_with(part));
    let name = letters(name.unwrap_or(&entry.key));
    let level = kind.level();
    if let Some(meant) = spelling::meant(&name, level).filter(|meant| level.find(meant).is_some()) {
        reader.ignored(entry, format!("spring.kafka.{part}properties.{meant}"));
    }
}
