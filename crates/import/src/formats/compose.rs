//! Services as Compose sees them: included, merged from all files, extended, with their
//! placeholders filled in, and only those whose profile is on.

mod mounts;
mod project;

use super::containers::{self, Service};
use super::deciding;
use super::image::Image;
use super::others::mentions_kafka;
use crate::note::Problem;
use crate::reader::Reader;
use crate::syntax::Entry;
use crate::syntax::placeholders::{self, Dialect};
use crate::syntax::yaml::Yaml;
use project::Project;
use std::collections::BTreeSet;

const COMMANDS: [&str; 2] = ["entrypoint", "command"];

pub(crate) fn is_compose(document: &Yaml) -> bool {
    !services(document).is_empty() || !includes(document).is_empty()
}

/// The oldest files have their services at the top.
fn services(document: &Yaml) -> &[(String, Yaml)] {
    const KEYS: [&str; 8] =
        ["image", "build", "environment", "extends", "env_file", "deploy", "profiles", "tmpfs"];
    // A file that only takes a node's disk away decides whether a patch may replace that node.
    let drops_data = |all: &Yaml| {
        all.replaces || all.items().iter().any(|it| it.text_at("type") == Some("tmpfs"))
    };
    let makes_topics = |(text, _): (String, _)| text.contains("kafka-topics");
    let is_service = |(_, it): &(String, Yaml)| {
        it.replaces
            || KEYS.iter().any(|key| it.get(key).is_some())
            || it.get("volumes").is_some_and(drops_data)
            || COMMANDS.iter().filter_map(|key| containers::command(it.get(key)?)).any(makes_topics)
    };
    let is_old =
        |(_, it): &(String, Yaml)| it.text_at("image").is_some() && it.get("environment").is_some();
    match document.get("services").map(Yaml::pairs) {
        Some(all) if all.iter().any(is_service) => all,
        _ if document.pairs().iter().any(is_old) => document.pairs(),
        _ => &[],
    }
}

/// The paths in a list whose items are paths, or maps with `path`.
fn paths_in(list: Option<&Yaml>) -> impl Iterator<Item = &Yaml> {
    let items = list.map_or(&[][..], Yaml::one_or_more).iter();
    items.flat_map(|item| item.get("path").unwrap_or(item).one_or_more())
}

fn includes(document: &Yaml) -> Vec<Entry> {
    // GitLab's files have this key too.
    let is_own = |(key, _): &(String, Yaml)| {
        let keys = ["include", "name", "version", "services", "networks", "volumes", "secrets"];
        keys.contains(&&**key) || key == "configs" || key.starts_with("x-")
    };
    let paths = paths_in(document.get("include")).filter(|_| document.pairs().iter().all(is_own));
    paths.filter(|path| path.text().is_some()).map(|path| path.entry("include")).collect()
}

/// Each included file with each file of variables that it gets in place of the `.env` beside it.
fn included_variables(document: &Yaml) -> Vec<(Entry, Entry)> {
    let mut all = Vec::new();
    for item in document.items_at("include") {
        let mut files: Vec<Entry> =
            paths_in(item.get("env_file")).map(|it| it.entry("env_file")).collect();
        let folder = item.entry_at("project_directory").filter(|_| files.is_empty());
        files.extend(folder.map(|it| it.with_value(&format!("{}/.env", it.value))));
        for path in paths_in(Some(item)) {
            all.extend(files.iter().map(|file| (path.entry("include"), file.clone())));
        }
    }
    all
}

/// The properties and the scripts that its services mount. Scripts count only in Kafka's images.
pub(crate) fn mounted(document: &Yaml) -> Vec<String> {
    let fill =
        |it: &Entry| it.with_value(&placeholders::fill(&it.value, Dialect::Compose, &|_| None));
    let of_service = |(name, service): &(String, Yaml)| {
        let volumes = service.items_at("volumes").iter();
        let volumes: Vec<Entry> = volumes.filter_map(|it| mounts::parse(it, &fill)).collect();
        let commands = COMMANDS.iter().filter_map(|key| containers::command(service.get(key)?));
        let mut files = mounts::files(&volumes, &commands.map(|it| it.0 + " ").collect::<String>());
        let image = service.text_at("image").unwrap_or_default();
        let is_kafkas = mentions_kafka(name, image) || Image::find(image).is_some();
        files.retain(|it| is_kafkas || it.value.ends_with(".properties"));
        files
    };
    services(document).iter().flat_map(of_service).map(|file| file.key).collect()
}

/// The files that Compose reads for this one, as it names them.
pub(crate) fn references(document: &Yaml) -> Vec<String> {
    let of_service = |(_, service): &(String, Yaml)| {
        let files = paths_in(service.get("env_file")).chain(service.at("extends.file"));
        files.filter_map(Yaml::text).map(str::to_owned).collect::<Vec<_>>()
    };
    let variables = included_variables(document).into_iter().map(|(_, file)| file);
    let included = includes(document).into_iter().chain(variables).map(|entry| entry.value);
    let all = included.chain(services(document).iter().flat_map(of_service));
    let filled = all.map(|path| placeholders::fill(&path, Dialect::Compose, &|_| None));
    [".env".to_owned()].into_iter().chain(filled).collect()
}

/// The names of the services, each with whether it stands by itself or changes another file's.
pub(crate) fn names(document: &Yaml) -> impl Iterator<Item = (String, bool)> {
    let is_whole =
        |it: &Yaml| ["image", "build", "extends"].iter().any(|key| it.get(key).is_some());
    services(document).iter().map(move |(name, service)| (name.clone(), is_whole(service)))
}

pub(crate) fn read(
    documents: &[Yaml],
    variables: &[(usize, Vec<Entry>)],
    mounted: &[(usize, String)],
    reader: &mut Reader,
) {
    let files = reader.files.clone();
    let mut project = Project::new(documents, variables, &files);
    project.mounted = mounted;
    let mut services = project.services();
    let mut missing = documents.iter().flat_map(includes).collect::<Vec<_>>();
    missing.retain(|entry| project.document(entry).is_none());
    choose_profiles(&mut services, &project, reader);
    let named = documents.iter().filter_map(|it| it.get("volumes")).flat_map(Yaml::pairs);
    for (name, _) in named.filter(|(_, it)| it.text_at("driver_opts.type") == Some("tmpfs")) {
        let mounts = services.iter_mut().flat_map(|service| &mut service.volumes);
        mounts.for_each(|it| it.is_persistent &= it.source.as_ref() != Some(name));
    }
    let is_kafkas = containers::read(&services, reader);
    // A service has its commands only as texts, with the defaults filled in.
    let definitions = documents.iter().flat_map(self::services).filter(|_| is_kafkas);
    let commands = definitions.flat_map(|(_, it)| COMMANDS.map(|key| it.get(key))).flatten();
    for (text, place) in commands.filter_map(containers::command) {
        let values = deciding::pairs(&text, place, |key| deciding::kind(key).is_some());
        let is_kafkas = |_: &&Entry| mentions_kafka("", &text);
        values.iter().filter(is_kafkas).for_each(|it| reader.note_default(&project.filled(it)));
    }
    for inline in documents.iter().filter_map(|it| it.get("configs")) {
        reader.account_for(&inline.flatten());
    }
    // An application's own services don't matter, wherever they are.
    missing.retain(|entry| !is_kafkas || entry.value.contains("kafka"));
    let given = documents.iter().flat_map(included_variables).map(|(_, file)| file);
    let given = given.filter(|it| is_kafkas && it.key == "env_file");
    missing.extend(given.filter(|it| project.variables(it).is_none()));
    for entry in &missing {
        reader.note(entry.place, Problem::NeedsFile { name: entry.value.clone() });
    }
    if !is_kafkas && missing.is_empty() {
        documents.iter().for_each(|it| reader.refuse(it.place.file, Problem::NoKafkaService));
        variables.iter().for_each(|(file, _)| reader.refuse(*file, Problem::Unrecognised));
    }
}

/// Keeps the services that start. If no node would, the first profile with nodes is on.
fn choose_profiles(services: &mut Vec<Service>, project: &Project, reader: &mut Reader) {
    let given = project.values.get("COMPOSE_PROFILES").map_or("", |entry| &entry.value);
    let mut on: Vec<String> = given.split(',').map(|name| name.trim().to_owned()).collect();
    let starts = |service: &Service, on: &[String]| {
        service.profiles.is_empty() || service.profiles.iter().any(|name| on.contains(name))
    };
    let guests = containers::guests(services);
    let is_node = |service: &Service| service.is_node() && !guests.contains(&service.name);
    let nodes: Vec<&Service> = services.iter().filter(|service| is_node(service)).collect();
    let waiting = || nodes.iter().filter(|node| !starts(node, &on));
    let profiles: BTreeSet<String> = waiting().map(|node| node.profiles[0].clone()).collect();
    let (place, is_empty) = (waiting().next().map(|it| it.place), waiting().count() == nodes.len());
    reader.profiles = profiles.into_iter().collect();
    if is_empty && reader.choice.profile.is_none() {
        reader.choice.profile = reader.profiles.first().cloned();
    }
    on.extend(reader.choice.profile.clone());
    let left_out: Vec<&str> =
        reader.profiles.iter().filter(|it| !on.contains(it)).map(|it| &**it).collect();
    if !left_out.is_empty() && reader.choice.cluster.is_none() {
        reader.note(place, Problem::Profiles { left_out: left_out.join(", ") });
    }
    // Only on Compose's own network is it certain that their names lead nowhere else.
    let stopped = services.iter().filter(|it| !starts(it, &on) && !it.has_other_network);
    reader.named.containers.extend(stopped.flat_map(|it| &it.hosts).map(|it| it.to_lowercase()));
    // Whichever profile creates topics, they end up in the cluster.
    services.retain(|service| starts(service, &on) || !is_node(service));
}
