//! Plain manifests: the containers of workloads, with what ConfigMaps give them.

use super::containers::{self, Mounted, Service, Volume};
use super::others::mentions_kafka;
use crate::deployment::Tool;
use crate::note::Problem;
use crate::paths;
use crate::reader::Reader;
use crate::syntax::yaml::Yaml;
use crate::syntax::{Entry, find, shell};

/// Each kind of workload, and where it has its pod.
const WORKLOADS: [(&str, &str); 6] = [
    ("StatefulSet", "spec.template.spec"),
    ("Deployment", "spec.template.spec"),
    ("DeploymentConfig", "spec.template.spec"),
    ("ReplicationController", "spec.template.spec"),
    ("Job", "spec.template.spec"),
    ("Pod", "spec"),
];

/// The kinds of volumes that a new pod gets without the old one's data.
const PASSING: [&str; 4] = ["emptyDir", "configMap", "secret", "projected"];
/// A longer value isn't filled in, so that a chain of variables can't multiply.
const VALUE_MAX: usize = 1_000;

/// The resources in a document, which may be a list that `kubectl` printed.
pub(crate) fn resources(document: &Yaml) -> Vec<Yaml> {
    let all = document.get("items").map_or(std::slice::from_ref(document), Yaml::items);
    let is_own = |resource: &&Yaml| {
        pod_of(resource).is_some() || is_map(resource) || pod_service(resource).is_some()
    };
    all.iter().filter(is_own).cloned().collect()
}

/// The name of a Service that is named like one pod, such as `kafka-0`.
fn pod_service(resource: &Yaml) -> Option<&str> {
    let name = resource.text_at("metadata.name")?;
    let is_numbered = name.rsplit_once('-')?.1.parse::<u32>().is_ok();
    (is_numbered && resource.text_at("kind") == Some("Service")).then_some(name)
}

fn is_map(resource: &Yaml) -> bool {
    matches!(resource.text_at("kind"), Some("ConfigMap" | "Secret"))
}

fn pod_of(resource: &Yaml) -> Option<&Yaml> {
    let kind = resource.text_at("kind")?;
    resource.at(WORKLOADS.iter().find(|(own, _)| *own == kind)?.1)
}

/// False if the resources say nothing about Kafka.
pub(crate) fn read(resources: &[Yaml], reader: &mut Reader) -> bool {
    let all: Vec<&Yaml> = resources.iter().filter(|it| is_map(it)).collect();
    let (mut services, mut beside_nodes, mut unused) = (Vec::new(), Vec::new(), all.clone());
    for (resource, pod) in resources.iter().filter_map(|it| Some((it, pod_of(it)?))) {
        let maps = Maps { all: &all, resource };
        let all = pod.items_at("containers").iter().chain(pod.items_at("initContainers"));
        let mut own: Vec<Service> = all.map(|it| maps.service(pod, it)).collect();
        // Further containers of a node's pod only prepare it.
        let Some(index) =
            own.iter().take(pod.items_at("containers").len()).position(Service::is_node)
        else {
            services.extend(own.into_iter().filter(|service| !service.is_node()));
            continue;
        };
        let claims = !resource.items_at("spec.volumeClaimTemplates").is_empty();
        let lasts = |it: &Yaml| it.get("persistentVolumeClaim").or(it.get("hostPath")).is_some();
        if !claims && !pod.items_at("volumes").iter().any(lasts) {
            reader.note(own[index].place, Problem::ephemeral(!own[index].is_only_controller()));
        }
        own[index].hosts.extend(resources.iter().filter_map(pod_service).map(str::to_owned));
        services.push(own.swap_remove(index));
        beside_nodes.extend(own);
        let names = pod.flatten();
        unused
            .retain(|map| names.iter().all(|it| Some(&*it.value) != map.text_at("metadata.name")));
    }
    let found = containers::read(&services, reader);
    for container in &beside_nodes {
        container.read_program(reader);
        // A change of any container replaces the whole pod.
        if reader.cluster.deployment().tools.contains(&Tool::WithoutVolume) {
            reader.cluster.add_fragile(container.definition());
        }
    }
    for map in unused.iter().filter(|it| it.text_at("kind") == Some("ConfigMap")) {
        let (name, data) =
            (map.text_at("metadata.name").unwrap_or_default(), map.entries_at("data"));
        if data.iter().any(|it| mentions_kafka(name, &it.key) || mentions_kafka("", &it.value)) {
            reader.account_for(&data);
        }
    }
    found
}

/// What keeps pods on their old settings, among the entries of a StatefulSet's `updateStrategy`.
pub(crate) fn hold_of_strategy(strategy: &[Entry]) -> Option<&'static str> {
    let value = |key| find(strategy, key).map(|it| &*it.value).filter(|it| !it.is_empty());
    match (value("type"), value("rollingUpdate.partition")) {
        (Some("OnDelete"), _) => Some("OnDelete"),
        (_, Some("0") | None) => None,
        (_, Some(_)) => Some("rollingUpdate.partition"),
    }
}

/// The ConfigMaps and the Secrets, as one workload sees them.
struct Maps<'a> {
    all: &'a [&'a Yaml],
    resource: &'a Yaml,
}

impl Maps<'_> {
    /// The one in the workload's namespace, or else in its file. `None` if several are as near.
    fn named(&self, kind: &str, name: Option<&str>) -> Option<&Yaml> {
        let own = self.resource.text_at("metadata.namespace");
        let rank = |map: &Yaml| {
            let namespace = map.text_at("metadata.namespace");
            let fits = map.text_at("kind") == Some(kind)
                && map.text_at("metadata.name") == name
                && namespace.zip(own).is_none_or(|(one, other)| one == other);
            fits.then_some((namespace == own, map.place.file == self.resource.place.file))
        };
        let best = self.all.iter().filter_map(|map| rank(map)).max()?;
        let mut nearest = self.all.iter().copied().filter(|map| rank(map) == Some(best));
        nearest.next().filter(|_| nearest.next().is_none())
    }

    fn service(&self, pod: &Yaml, container: &Yaml) -> Service {
        let resource = self.resource;
        let name = resource.text_at("metadata.name").unwrap_or_default().to_owned();
        let (mut variables, missing_files) = self.variables(container);
        let command = |key: &&str| {
            let (text, place) = containers::command(container.at(key)?)?;
            Some((expanded(&text, &variables), place))
        };
        let hooks = Vec::from_iter(command(&"lifecycle.postStart.exec.command"));
        let mut commands: Vec<_> = ["command", "args"].iter().filter_map(command).collect();
        // The arguments go on where the command ends.
        if let [(program, _), (arguments, _)] = &mut commands[..]
            && program.contains("kafka-")
        {
            *arguments = format!("{} {arguments}", std::mem::take(program));
        }
        variables
            .extend(commands.iter().flat_map(|(text, place)| shell::assignments(text, *place)));
        let (volumes, files) = self.mounts(pod, container);
        let is_given = files.iter().any(|it| it.path.ends_with("server.properties"));
        let is_settings = |it: &&Volume| {
            ["server.properties", "/mnt/shared/config"].iter().any(|end| it.path.ends_with(end))
        };
        let is_unused = |claim: &Yaml| {
            let mut all =
                pod.items_at("containers").iter().flat_map(|it| it.items_at("volumeMounts"));
            let name = claim.text_at("metadata.name");
            name.is_some() && all.all(|mount| mount.text_at("name") != name)
        };
        let of_pods = resource.text_at("spec.serviceName").map(|it| format!("{name}.{it}"));
        let settings = volumes.iter().find(is_settings).map(|it| it.place);
        Service {
            hosts: [name.clone()].into_iter().chain(of_pods).collect(),
            has_other_network: pod.get("hostAliases").or(pod.at("dnsConfig.searches")).is_some(),
            ports: Vec::new(),
            networks: Vec::new(),
            in_memory: Vec::new(),
            has_unused_claim: resource.items_at("spec.volumeClaimTemplates").iter().any(is_unused),
            namespace: Some(resource.text_at("metadata.namespace").unwrap_or("default").to_owned()),
            name,
            tool: match resource.text_at("kind") {
                Some("StatefulSet") => self.hold(pod).map_or(Tool::StatefulSet, Tool::Held),
                _ => Tool::Unknown,
            },
            place: container.place,
            image: container.entry_at("image"),
            variables,
            commands,
            hooks,
            replicas: resource.entry_at("spec.replicas"),
            missing_properties: settings.filter(|_| !is_given),
            volumes,
            files,
            missing_files,
            profiles: Vec::new(),
        }
        .with_scripts()
    }

    /// What keeps an edit of a StatefulSet or of its ConfigMaps from some of its pods.
    fn hold(&self, pod: &Yaml) -> Option<&'static str> {
        let strategy = self.resource.at("spec.updateStrategy").map(Yaml::flatten);
        let names = pod.flatten();
        let is_fixed = |map: &&Yaml| {
            map.text_at("kind") == Some("ConfigMap")
                && map.text_at("immutable") == Some("true")
                && names.iter().any(|it| Some(&*it.value) == map.text_at("metadata.name"))
        };
        let of_maps = self.all.iter().any(is_fixed).then_some("immutable: true");
        hold_of_strategy(&strategy.unwrap_or_default()).or(of_maps)
    }

    fn mounts(&self, pod: &Yaml, container: &Yaml) -> (Vec<Volume>, Vec<Mounted>) {
        let source = |mount: &Yaml| {
            pod.items_at("volumes").iter().find(|it| it.text_at("name") == mount.text_at("name"))
        };
        let path = |mount: &Yaml| paths::normal(mount.text_at("mountPath").unwrap_or_default());
        let is_passing = |it: &Yaml| PASSING.iter().any(|key| it.get(key).is_some());
        let claims = self.resource.items_at("spec.volumeClaimTemplates");
        let is_claim = |mount: &Yaml| match source(mount) {
            Some(volume) => volume.get("persistentVolumeClaim").is_some(),
            None => claims.iter().any(|it| it.text_at("metadata.name") == mount.text_at("name")),
        };
        let volume = |it: &Yaml| Volume {
            path: path(it),
            place: it.place,
            lasts: !source(it).is_some_and(is_passing),
            is_persistent: is_claim(it),
            is_read_only: it.text_at("readOnly") == Some("true"),
            source: None,
        };
        // An init container can copy a file from its own volume into a shared one.
        let all = [container].into_iter().chain(pod.items_at("initContainers"));
        let all = all.flat_map(|it| it.items_at("volumeMounts"));
        let files = all.filter_map(|it| self.files(source(it)?, it, &path(it))).flatten();
        (container.items_at("volumeMounts").iter().map(volume).collect(), files.collect())
    }

    /// What a ConfigMap's volume puts at `path`.
    fn files(&self, volume: &Yaml, mount: &Yaml, path: &str) -> Option<Vec<Mounted>> {
        let data = self.named("ConfigMap", Some(volume.text_at("configMap.name")?))?.get("data")?;
        let file = |(key, text): &(String, Yaml)| {
            let name = match volume.items_at("configMap.items") {
                [] => key,
                listed => {
                    listed.iter().find(|it| it.text_at("key") == Some(key))?.text_at("path")?
                }
            };
            let path = match mount.text_at("subPath") {
                Some(only) => (only == name).then(|| path.to_owned())?,
                None => format!("{path}/{name}"),
            };
            Some(Mounted { path, text: text.text()?.to_owned(), start: text.place })
        };
        Some(data.pairs().iter().filter_map(file).collect())
    }

    /// A container's variables, and the names of the maps that are missing for them. A value from
    /// anywhere but a known ConfigMap stays a placeholder.
    fn variables(&self, container: &Yaml) -> (Vec<Entry>, Vec<Entry>) {
        let (mut variables, mut missing) = (Vec::new(), Vec::new());
        for source in container.items_at("envFrom") {
            let secret = source.entry_at("secretRef.name");
            let kind = if secret.is_some() { "Secret" } else { "ConfigMap" };
            let Some(name) = secret.or(source.entry_at("configMapRef.name")) else { continue };
            let Some(map) = self.named(kind, Some(&name.value)) else {
                missing.push(name);
                continue;
            };
            for entry in [map.entries_at("data"), map.entries_at("stringData")].concat() {
                let entry = entry.renamed(&format!(
                    "{}{}",
                    source.text_at("prefix").unwrap_or(""),
                    entry.key
                ));
                variables.push(if kind == "Secret" { entry.with_value("${}") } else { entry });
            }
        }
        for item in container.items_at("env") {
            variables.extend(self.variable(item, &variables));
        }
        (variables, missing)
    }

    fn variable(&self, item: &Yaml, earlier: &[Entry]) -> Option<Entry> {
        let name = item.text_at("name")?;
        let in_map = |reference: &Yaml| {
            let (key, map) =
                (reference.text_at("key")?, self.named("ConfigMap", reference.text_at("name"))?);
            Some(
                Entry::new(name, "", item.place)
                    .following(key, &map.get("data")?.get(key)?.entry(key)),
            )
        };
        let given = item.get("value").map(|value| value.entry(name));
        let given = given.map(|it| it.with_value(&expanded(&it.value, earlier)));
        let known = given.or_else(|| in_map(item.at("valueFrom.configMapKeyRef")?));
        Some(known.unwrap_or(Entry::new(name, &format!("${name}"), item.place)))
    }
}

/// Fills in each `$(NAME)`.
fn expanded(text: &str, variables: &[Entry]) -> String {
    let mut parts = text.split("$(");
    let start = parts.next().unwrap_or_default().to_owned();
    parts.fold(start, |all, part| {
        match part.split_once(')').and_then(|(name, rest)| Some((find(variables, name)?, rest))) {
            Some((known, rest)) if known.value.len() <= VALUE_MAX => all + &known.value + rest,
            _ => all + "$(" + part,
        }
    })
}
