//! Makes a whole setup of what was read: fills in what is missing, and notes what doesn't fit.

mod ensemble;
mod labels;
mod nodes;
mod part;
mod topics;

pub(crate) use part::Servers;

use crate::note::Problem;
use crate::reader::Reader;
use crate::release;
use crate::setup::*;
use highwater_scenario::generation::Generation;
use highwater_scenario::keys;

const JAVA: Origin = Origin::Default("Java");

pub(crate) fn complete(mut reader: Reader, chosen: Option<Generation>) -> Setup {
    topics::place_partitions(&mut reader);
    let moves = topics::take_assignments(&mut reader);
    let kafka = release::choose(chosen, &mut reader);
    nodes::complete(kafka.value, &mut reader);
    topics::complete(&mut reader);
    topics::ask_for_more(kafka.value, &mut reader);
    check_held(&mut reader);
    complete_clients(kafka.value, &mut reader);
    labels::hide_hosts(&mut reader);
    let notes = reader.take_notes();
    Setup {
        files: reader.files,
        kafka,
        metadata: reader.metadata,
        home: reader.home,
        voter_lists: reader.voter_lists,
        nodes: reader.nodes.into_values().collect(),
        cluster: reader.cluster,
        topics: reader.topics,
        clients: reader.clients,
        moves,
        offsets: reader.offsets,
        notes,
    }
}

/// Notes what keeps the files' settings from the cluster, unless the cluster shows its own.
fn check_held(reader: &mut Reader) {
    let unlisted = reader.topics.iter().filter(|topic| !topic.is_listed());
    let mut all = Vec::from_iter(unlisted.map(|topic| (topic.origin.place(), &topic.settings)));
    if all.len() == reader.topics.len() && !reader.is_printed {
        all.push((reader.home.map(|home| home.place), &reader.cluster));
    }
    let hold = |(place, settings): (Option<Place>, &Settings)| {
        Some((place, settings.deployment().tools.iter().find_map(|tool| tool.hold())?))
    };
    for (place, name) in Vec::from_iter(all.into_iter().filter_map(hold)) {
        reader.note(place, Problem::NotApplied { name });
    }
}

fn complete_clients(kafka: Generation, reader: &mut Reader) {
    let default = |name| keys::find(name).map_or("-", |key| kafka.default_of(key));
    if reader.clients.iter().all(|client| client.kind != ClientKind::Producer) {
        let (kind, mut settings) = (ClientKind::Producer, Settings::default());
        // A producer of which nothing is known shouldn't be the weak part.
        if default("acks") != "all" {
            settings.set(Setting::new("acks", "all", Origin::Assumed));
        }
        reader.clients.insert(0, Client { kind, origin: Origin::Assumed, topic: None, settings });
    }
    for client in reader.clients.iter_mut().filter(|client| client.kind == ClientKind::Producer) {
        let of_library = client.setting("acks");
        let settings = &mut client.settings;
        // Before idempotence was the default, asking for it changed the defaults that it needs.
        if settings.get("enable.idempotence").is_some_and(|setting| setting.value == "true") {
            settings.set_defaults("Java", &[("acks", "all")]);
            if default("retries") == "0" && settings.get(CLIENT).is_none() {
                settings.set_defaults("Java", &[("retries", "2147483647")]);
            }
        }
        settings.set(of_library.unwrap_or(Setting::new("acks", default("acks"), JAVA)));
    }
    let group = reader.clients.iter().find_map(|client| client.settings.get("group.id"));
    if let Some(group) = group {
        reader.note(group.origin.place(), Problem::Groups);
    }
}
