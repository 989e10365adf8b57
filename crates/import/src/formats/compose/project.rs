//! The files of a Compose project together: its variables, and each service with all its layers.

use super::{COMMANDS, included_variables, includes, mounts, paths_in, services};
use crate::deployment::Tool;
use crate::formats::containers::{self, Mounted, Service};
use crate::formats::deciding;
use crate::paths;
use crate::setup::{File, Place};
use crate::syntax::placeholders::{self, Dialect};
use crate::syntax::yaml::Yaml;
use crate::syntax::{Entry, find};
use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

/// The longest chain of `extends` that is followed.
const EXTENDS_MAX: usize = 8;

pub(crate) struct Project<'a> {
    files: &'a [File],
    documents: &'a [Yaml],
    variable_files: &'a [(usize, Vec<Entry>)],
    /// For placeholders.
    pub values: BTreeMap<&'a str, Entry>,
    /// Further values for the placeholders of an included file.
    included: BTreeMap<usize, Vec<Entry>>,
    pub mounted: &'a [(usize, String)],
}

impl<'a> Project<'a> {
    pub(crate) fn new(
        documents: &'a [Yaml],
        variables: &'a [(usize, Vec<Entry>)],
        files: &'a [File],
    ) -> Self {
        let mut project = Project {
            files,
            documents,
            variable_files: variables,
            values: BTreeMap::new(),
            included: BTreeMap::new(),
            mounted: &[],
        };
        let all = documents.iter().flat_map(services);
        let named = all.flat_map(|(_, service)| paths_in(service.get("env_file")));
        let named = named.map(|path| path.entry(""));
        let named = named.chain(documents.iter().flat_map(included_variables).map(|it| it.1));
        let of_services: BTreeSet<usize> =
            named.filter_map(|path| Some(project.variables(&path)?.0)).collect();
        let folder = |file: usize| paths::folder(&files[file].name);
        let home = documents.first().map(|it| folder(it.place.file));
        let is_plain = |file: usize| paths::base(&files[file].name) == ".env";
        // An `env_file` is for its container alone, and a `.env` for the files beside it.
        let is_shared = |(file, _): &&(usize, Vec<Entry>)| match is_plain(*file) {
            true if Some(folder(*file)) == home => true,
            true if documents.iter().any(|it| folder(it.place.file) == folder(*file)) => false,
            _ => !of_services.contains(file),
        };
        let mut shared: Vec<_> = variables.iter().filter(is_shared).collect();
        shared.sort_by_key(|(file, _)| !is_plain(*file));
        for entry in shared.into_iter().flat_map(|(_, entries)| entries) {
            project.values.insert(&entry.key, project.filled(entry));
        }
        for document in documents {
            let (parent, given) = (document.place.file, included_variables(document));
            let extended = services(document).iter().filter_map(|it| it.1.entry_at("extends.file"));
            for path in includes(document).into_iter().chain(extended) {
                let Some(file) = project.document(&path).map(|it| it.place.file) else { continue };
                let own = given.iter().filter(|it| it.0.value == path.value);
                let mut own: Vec<Entry> = own.map(|it| it.1.clone()).collect();
                if own.is_empty() && path.key == "include" {
                    own.push(Entry::new("", ".env", Place { file, line: 1 }));
                }
                let own = own.iter().filter_map(|it| project.variables(it)).flat_map(|it| &it.1);
                // The values of the file that includes it win.
                let all = own.chain(project.included.get(&parent).into_iter().flatten());
                let all: BTreeMap<_, _> =
                    all.map(|it| (it.key.clone(), project.filled(it))).collect();
                project.included.insert(file, all.into_values().collect());
            }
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

    pub(crate) fn document(&self, path: &Entry) -> Option<&'a Yaml> {
        self.find(path, self.documents, |document| document.place.file)
    }

    pub(crate) fn variables(&self, path: &Entry) -> Option<&'a (usize, Vec<Entry>)> {
        self.find(path, self.variable_files, |(file, _)| *file)
    }

    /// In the order in which they first appear. A file that is only extended starts nothing.
    pub(crate) fn services(&self) -> Vec<Service> {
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
        let hooks = all("post_start").flat_map(Yaml::items).filter_map(|it| it.get("command"));
        let command = |node: &Yaml| {
            let (text, place) = containers::command(node)?;
            Some((self.filled(&Entry::new("", &text, place)).value, place))
        };
        let hosts = ["hostname", "container_name"].into_iter().filter_map(last);
        let aliases =
            all("networks").flat_map(Yaml::flatten).filter(|it| it.key.contains("aliases"));
        let hosts = hosts.chain(aliases.map(|it| self.filled(&it)));
        let commands: Vec<(String, Place)> =
            COMMANDS.into_iter().filter_map(|key| command(all(key).next_back()?)).collect();
        let items = || all("volumes").chain(all("configs")).flat_map(Yaml::items);
        let tmpfs = items().filter(|it| it.text_at("type") == Some("tmpfs"));
        let tmpfs = tmpfs.chain(all("tmpfs").flat_map(Yaml::one_or_more));
        let volumes: Vec<Entry> =
            items().filter_map(|it| mounts::parse(it, &|it| self.filled(it))).collect();
        let (files, missing_properties) = self.mounted_files(&volumes, &commands);
        let networks =
            ["network_mode", "extra_hosts", "links", "external_links", "dns", "dns_search"];
        let profiles = all("profiles").flat_map(Yaml::items).filter_map(Yaml::text);
        // A variable that is added before an `!override` has no effect.
        let overrides = |it: &&&Yaml| it.get("environment").is_some_and(|it| it.replaces);
        Service {
            name: name.to_owned(),
            tool: Tool::Compose,
            place: definitions.iter().rfind(overrides).unwrap_or(&definitions[0]).place,
            image: last("image"),
            variables,
            commands,
            hooks: hooks.chain(all("healthcheck.test")).filter_map(command).collect(),
            replicas: last("deploy.replicas").or(last("scale")),
            hosts: hosts.map(|host| host.value).chain([name.to_owned()]).collect(),
            has_other_network: networks.into_iter().any(|key| all(key).next().is_some()),
            ports: all("ports").flat_map(Yaml::items).filter_map(|it| self.port(it)).collect(),
            namespace: None,
            networks: network_names(all("networks")),
            volumes: items().filter_map(|it| mounts::volume(it, &|it| self.filled(it))).collect(),
            in_memory: tmpfs.filter_map(mounts::in_memory).collect(),
            has_unused_claim: false,
            files,
            missing_properties,
            missing_files,
            profiles: profiles.map(str::to_owned).collect(),
        }
        .with_scripts()
    }

    /// An item of `ports` in its short form.
    fn port(&self, item: &Yaml) -> Option<String> {
        let long = || Some(format!("{}:{}", item.text_at("published")?, item.text_at("target")?));
        let text = item.text().map(str::to_owned).or_else(long)?;
        Some(self.filled(&Entry::new("", &text, item.place)).value)
    }

    /// The files that were given, and where a `server.properties` is mounted that wasn't.
    fn mounted_files(
        &self,
        volumes: &[Entry],
        commands: &[(String, Place)],
    ) -> (Vec<Mounted>, Option<Place>) {
        let commands: String = commands.iter().map(|(text, _)| format!("{text} ")).collect();
        let named = mounts::files(volumes, &commands);
        let given = |mount: &Entry| {
            let (file, text) = self.find(&mount.with_value(&mount.key), self.mounted, |it| it.0)?;
            Some(Mounted {
                path: mount.value.clone(),
                text: text.clone(),
                start: Place { file: *file, line: 1 },
            })
        };
        // A later volume replaces an earlier one with the same path.
        let files: Vec<Mounted> = named.iter().rev().filter_map(given).collect();
        let is_missing =
            |it: &&Entry| it.value.ends_with("/server.properties") && given(it).is_none();
        (files, named.iter().chain(volumes).find(is_missing).map(|it| it.place))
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
    pub(crate) fn filled(&self, entry: &Entry) -> Entry {
        let included = self.included.get(&entry.place.file);
        let get = |name: &str| self.values.get(name).or_else(|| find(included?, name));
        let unset = OnceCell::new();
        let lookup = |name: &str| {
            let given = get(name).filter(|it| !it.value.is_empty());
            if let Some(name) = given.map_or(Some(name), |it| it.default_of.as_deref()) {
                unset.get_or_init(|| name.to_owned());
            }
            get(name).map(|entry| &*entry.value)
        };
        let value = placeholders::fill(&entry.value, Dialect::Compose, &lookup);
        let source = placeholders::only_name(&entry.value).and_then(get);
        let filled = match source.filter(|it| it.value == value && value.parse::<u32>().is_ok()) {
            Some(source) => entry.following(&source.key, source),
            None => entry.with_value(&value),
        };
        Entry { default_of: unset.get().filter(|_| !filled.is_unresolved()).cloned(), ..filled }
    }
}

fn network_names<'a>(layers: impl Iterator<Item = &'a Yaml>) -> Vec<String> {
    let mut names = Vec::new();
    for layer in layers {
        names.extend(layer.pairs().iter().map(|(name, _)| name.clone()));
        names.extend(layer.items().iter().filter_map(Yaml::text).map(str::to_owned));
    }
    if names.is_empty() { vec!["default".to_owned()] } else { names }
}

/// A map, or a list of `NAME=value`. A name alone takes the value of the same name from outside.
fn environment(node: &Yaml) -> Vec<Entry> {
    let item = |item: &Yaml| {
        let text = item.text()?;
        Entry::split(text, item.place).or(Some(Entry::new(text, &format!("${text}"), item.place)))
    };
    let pairs = node.pairs().iter().map(|(name, value)| match value.is_null && !value.replaces {
        true if deciding::kind(name).is_some() => {
            Entry::new(name, &format!("${name}"), value.place)
        }
        true => Entry::new(name, &format!("${{{name}:-}}"), value.place),
        false => value.entry(name),
    });
    pairs.chain(node.items().iter().filter_map(item)).collect()
}
