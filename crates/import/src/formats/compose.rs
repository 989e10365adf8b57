//! Services as Compose sees them: included, merged from all files, extended, with their
//! placeholders filled in, and only those whose profile is on.

use super::containers::{self, Service};
use crate::note::Problem;
use crate::paths;
use crate::reader::Reader;
use crate::setup::File;
use crate::syntax::Entry;
use crate::syntax::placeholders::{self, Dialect};
use crate::syntax::yaml::Yaml;
use std::collections::{BTreeMap, BTreeSet};

/// The longest chain of `extends` that is followed.
const EXTENDS_MAX: usize = 8;

pub fn is_compose(document: &Yaml) -> bool {
    !services(document).is_empty() || !includes(document).is_empty()
}

/// The oldest files have their services at the top.
fn services(document: &Yaml) -> &[(String, Yaml)] {
    const KEYS: [&str; 7] =
        ["image", "build", "environment", "extends", "env_file", "deploy", "profiles"];
    let is_service =
        |(_, it): &(String, Yaml)| it.replaces || KEYS.iter().any(|key| it.get(key).is_some());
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

/// Where a volume that may hold a `server.properties` comes from.
fn properties_in(volume: &Yaml) -> Option<String> {
    let (source, target) = match volume.text() {
        Some(text) => text.split_once(':')?,
        None => (volume.text_at("source")?, volume.text_at("target")?),
    };
    let is_folder = ["/mnt/shared/config", "/kafka/config"].iter().any(|it| target.contains(it));
    match target.contains("/server.properties") {
        true => Some(source.to_owned()),
        false => (is_folder && !paths::base(target).contains('.'))
            .then(|| format!("{source}/server.properties")),
    }
}

/// The files that Compose reads for this one, as it names them.
pub fn references(document: &Yaml) -> Vec<String> {
    let of_service = |(_, service): &(String, Yaml)| {
        let files = paths_in(service.get("env_file")).chain(service.at("extends.file"));
        let volumes = service.get("volumes").map_or(&[][..], Yaml::items).iter();
        let named = files.filter_map(Yaml::text).map(str::to_owned);
        named.chain(volumes.filter_map(properties_in)).collect::<Vec<_>>()
    };
    let included = includes(document).into_iter().map(|entry| entry.value);
    let all = included.chain(services(document).iter().flat_map(of_service));
    let filled = all.map(|path| placeholders::fill(&path, Dialect::Compose, &|_| None));
    [".env".to_owned()].into_iter().chain(filled).collect()
}

/// The names of the services, each with whether it stands by itself or changes another file's.
pub fn names(document: &Yaml) -> impl Iterator<Item = (String, bool)> {
    let is_whole =
        |it: &Yaml| ["image", "build", "extends"].iter().any(|key| it.get(key).is_some());
    services(document).iter().map(move |(name, service)| (name.clone(), is_whole(service)))
}

pub fn read(documents: &[Yaml], variables: &[(usize, Vec<Entry>)], reader: &mut Reader) {
    let files = reader.files.clone();
    let project = Project::new(documents, variables, &files);
    let mut services = project.services();
    let mut missing = documents.iter().flat_map(includes).collect::<Vec<_>>();
    missing.retain(|entry| project.document(entry).is_none());
    choose_profiles(&mut services, &project, reader);
    let is_kafkas = containers::read(&services, reader);
    // An application's own services don't matter, wherever they are.
    missing.retain(|entry| !is_kafkas || entry.value.contains("kafka"));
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
    let nodes: Vec<&Service> = services.iter().filter(|service| service.is_node()).collect();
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
    // Whichever profile creates topics, they end up in the cluster.
    services.retain(|service| starts(service, &on) || !service.is_node());
}

struct Project<'a> {
    files: &'a [File],
    documents: &'a [Yaml],
    variable_files: &'a [(usize, Vec<Entry>)],
    /// For placeholders.
    values: BTreeMap<&'a str, Entry>,
}

impl<'a> Project<'a> {
    fn new(documents: &'a [Yaml], variables: &'a [(usize, Vec<Entry>)], files: &'a [File]) -> Self {
        let mut project =
            Project { files, documents, variable_files: variables, values: BTreeMap::new() };
        let all = documents.iter().flat_map(services);
        let named = all.flat_map(|(_, service)| paths_in(service.get("env_file")));
        let of_services: BTreeSet<usize> =
            named.filter_map(|path| Some(project.variables(&path.entry(""))?.0)).collect();
        // An `env_file` is for its container alone.
        let is_shared = |(file, _): &&(usize, Vec<Entry>)| {
            paths::base(&files[*file].name) == ".env" || !of_services.contains(file)
        };
        let mut shared: Vec<_> = variables.iter().filter(is_shared).collect();
        // The project's own values win over those beside an included file.
        let home = documents.first().map(|it| paths::folder(&files[it.place.file].name));
        shared.sort_by_key(|(file, _)| Some(paths::folder(&files[*file].name)) == home);
        for entry in shared.into_iter().flat_map(|(_, entries)| entries) {
            project.values.insert(&entry.key, project.filled(entry));
        }
        project
    }

    /// The one of `all` that an entry names. Files that were pasted have no folders, so an equal
    /// name is enough.
    fn find<T>(&self, path: &Entry, all: &'a [T], file: fn(&T) -> usize) -> Option<&'a T> {
        let wanted = paths::beside(&self.files[path.place.file].name, &self.filled(path).value);
        let name = |it: &T| &self.files[file(it)].name;
        let exact = all.iter().find(|it| paths::normal(name(it)) == wanted);
        let is_namesake = |it: &&T| file(it) != path.place.file && name(it) == paths::base(&wanted);
        exact.or_else(|| all.iter().find(is_namesake))
    }

    fn document(&self, path: &Entry) -> Option<&'a Yaml> {
        self.find(path, self.documents, |document| document.place.file)
    }

    fn variables(&self, path: &Entry) -> Option<&'a (usize, Vec<Entry>)> {
        self.find(path, self.variable_files, |(file, _)| *file)
    }

    /// In the order in which they first appear. A file that is only extended starts nothing.
    fn services(&self) -> Vec<Service> {
        let file = |path: Entry| Some((path.place.file, self.document(&path)?.place.file));
        let all = self.documents.iter().flat_map(services);
        let extended = all.filter_map(|(_, service)| file(service.entry_at("extends.file")?));
        let mut bases: BTreeSet<usize> =
            extended.filter(|it| it.0 != it.1).map(|it| it.1).collect();
        for (_, included) in self.documents.iter().flat_map(includes).filter_map(file) {
            bases.remove(&included);
        }
        let (mut names, mut definitions) = (Vec::new(), BTreeMap::<&str, Vec<&Yaml>>::new());
        let own = self.documents.iter().filter(|document| !bases.contains(&document.place.file));
        for (name, definition) in own.flat_map(services).filter(|it| !it.0.starts_with("x-")) {
            let earlier = definitions.entry(name).or_default();
            names.extend(earlier.is_empty().then_some(name));
            earlier.retain(|_| !definition.replaces);
            earlier.push(definition);
        }
        // `!reset` removes a service.
        names.retain(|name| definitions[&***name].iter().any(|it| !it.pairs().is_empty()));
        names.into_iter().map(|name| self.service(name, &definitions[&**name])).collect()
    }

    fn service(&self, name: &str, definitions: &[&'a Yaml]) -> Service {
        let mut missing_files = Vec::new();
        let layers: Vec<&Yaml> =
            definitions.iter().flat_map(|it| self.layers(it, &mut missing_files)).collect();
        let all = |path: &'static str| {
            let all: Vec<&Yaml> = layers.iter().filter_map(|layer| layer.at(path)).collect();
            let first = all.iter().rposition(|node| node.replaces).unwrap_or(0);
            all.into_iter().skip(first)
        };
        let last = |path| Some(self.filled(&all(path).next_back()?.entry(path)));
        let mut variables = Vec::new();
        for item in all("env_file").flat_map(Yaml::one_or_more) {
            let file = item.get("path").unwrap_or(item).entry("env_file");
            match self.variables(&file) {
                Some((_, entries)) => variables.extend(entries.iter().map(|it| self.filled(it))),
                None if item.text_at("required") == Some("false") => {}
                None => missing_files.push(self.filled(&file)),
            }
        }
        variables.extend(all("environment").flat_map(environment).map(|it| self.filled(&it)));
        let command = |key| {
            let (text, place) = containers::command(all(key).next_back()?)?;
            Some((self.filled(&Entry::new(key, &text, place)).value, place))
        };
        let hosts = ["hostname", "container_name"].into_iter().filter_map(last);
        let mut volumes = all("volumes").flat_map(Yaml::items);
        let profiles = all("profiles").flat_map(Yaml::items).filter_map(Yaml::text);
        // A variable that is added before an `!override` has no effect.
        let overrides = |it: &&&Yaml| it.get("environment").is_some_and(|it| it.replaces);
        Service {
            name: name.to_owned(),
            place: definitions.iter().rfind(overrides).unwrap_or(&definitions[0]).place,
            image: last("image"),
            variables,
            commands: ["entrypoint", "command"].into_iter().filter_map(command).collect(),
            replicas: last("deploy.replicas").or(last("scale")),
            hosts: hosts.map(|host| host.value).chain([name.to_owned()]).collect(),
            mounted_properties: volumes.find(|it| properties_in(it).is_some()).map(|it| it.place),
            properties: Vec::new(),
            missing_files,
            profiles: profiles.map(str::to_owned).collect(),
        }
    }

    /// A definition, after those that it extends.
    fn layers(&self, definition: &'a Yaml, missing_files: &mut Vec<Entry>) -> Vec<&'a Yaml> {
        let mut layers = vec![definition];
        while let Some(extends) = layers[0].get("extends").filter(|_| layers.len() <= EXTENDS_MAX) {
            let name = extends.text().or(extends.text_at("service")).unwrap_or_default();
            let file = extends.entry_at("file");
            let document = match &file {
                Some(file) => self.document(file),
                None => self.documents.iter().find(|it| it.place.file == extends.place.file),
            };
            match document.map_or(&[][..], services).iter().find(|(own, _)| own == name) {
                Some((_, base)) => layers.insert(0, base),
                None => {
                    missing_files.extend(file);
                    break;
                }
            }
        }
        layers
    }

    /// A value that is one variable stands where that is set.
    fn filled(&self, entry: &Entry) -> Entry {
        let lookup = |name: &str| self.values.get(name).map(|entry| &*entry.value);
        let value = placeholders::fill(&entry.value, Dialect::Compose, &lookup);
        let source = placeholders::only_name(&entry.value).and_then(|name| self.values.get(name));
        match source.filter(|it| it.value == value && value.parse::<u32>().is_ok()) {
            Some(source) => entry.following(&source.key, source),
            None => entry.with_value(&value),
        }
    }
}

/// A map, or a list of `NAME=value`. A name alone takes the value of the same name from outside.
fn environment(node: &Yaml) -> Vec<Entry> {
    let item = |item: &Yaml| {
        let text = item.text()?;
        Entry::split(text, item.place).or(Some(Entry::new(text, &format!("${text}"), item.place)))
    };
    let pairs = node.pairs().iter().map(|(name, value)| value.entry(name));
    pairs.chain(node.items().iter().filter_map(item)).collect()
}
