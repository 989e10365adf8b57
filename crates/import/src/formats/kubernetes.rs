//! Plain manifests: the containers of workloads, with what ConfigMaps give them.

use super::containers::{self, Service};
use crate::note::Problem;
use crate::reader::Reader;
use crate::syntax::yaml::Yaml;
use crate::syntax::{Entry, find, properties, shell};

/// Each kind of workload, and where it has its pod.
const WORKLOADS: [(&str, &str); 6] = [
    ("StatefulSet", "spec.template.spec"),
    ("Deployment", "spec.template.spec"),
    ("DeploymentConfig", "spec.template.spec"),
    ("ReplicationController", "spec.template.spec"),
    ("Job", "spec.template.spec"),
    ("Pod", "spec"),
];

/// The resources in a document, which may be a list that `kubectl` printed.
pub fn resources(document: &Yaml) -> Vec<Yaml> {
    let all = document.get("items").map_or(std::slice::from_ref(document), Yaml::items);
    let is_own = |resource: &&Yaml| pod_of(resource).is_some() || is_config_map(resource);
    all.iter().filter(is_own).cloned().collect()
}

fn is_config_map(resource: &Yaml) -> bool {
    resource.text_at("kind") == Some("ConfigMap")
}

fn pod_of(resource: &Yaml) -> Option<&Yaml> {
    let kind = resource.text_at("kind")?;
    resource.at(WORKLOADS.iter().find(|(own, _)| *own == kind)?.1)
}

fn items<'a>(node: &'a Yaml, path: &str) -> &'a [Yaml] {
    node.at(path).map_or(&[][..], Yaml::items)
}

/// False if the resources say nothing about Kafka.
pub fn read(resources: &[Yaml], reader: &mut Reader) -> bool {
    let maps = Maps(resources.iter().filter(|it| is_config_map(it)).collect());
    let mut services = Vec::new();
    for (resource, pod) in resources.iter().filter_map(|it| Some((it, pod_of(it)?))) {
        let all = items(pod, "containers").iter().chain(items(pod, "initContainers"));
        let mut own: Vec<Service> = all.map(|it| maps.service(resource, pod, it)).collect();
        // Further containers of a node's pod only prepare it.
        let Some(index) =
            own.iter().take(items(pod, "containers").len()).position(Service::is_node)
        else {
            services.extend(own.into_iter().filter(|service| !service.is_node()));
            continue;
        };
        let claims = !items(resource, "spec.volumeClaimTemplates").is_empty();
        let lasts = |it: &Yaml| it.get("persistentVolumeClaim").or(it.get("hostPath")).is_some();
        if !claims && !items(pod, "volumes").iter().any(lasts) {
            reader.note(own[index].place, Problem::Ephemeral);
        }
        services.push(own.swap_remove(index));
    }
    containers::read(&services, reader)
}

struct Maps<'a>(Vec<&'a Yaml>);

impl Maps<'_> {
    fn data(&self, reference: &Yaml) -> Option<&Yaml> {
        let is_named = |map: &&&Yaml| map.text_at("metadata.name") == reference.text_at("name");
        self.0.iter().find(is_named)?.get("data")
    }

    fn service(&self, resource: &Yaml, pod: &Yaml, container: &Yaml) -> Service {
        let name = resource.text_at("metadata.name").unwrap_or_default().to_owned();
        let (mut variables, mut missing_files) = (Vec::new(), Vec::new());
        for reference in items(container, "envFrom").iter().filter_map(|it| it.get("configMapRef"))
        {
            match self.data(reference) {
                Some(data) => variables.extend(data.pairs().iter().map(|(key, it)| it.entry(key))),
                None => missing_files.extend(reference.entry_at("name")),
            }
        }
        variables.extend(items(container, "env").iter().filter_map(|item| self.variable(item)));
        let commands =
            ["command", "args"].iter().filter_map(|it| containers::command(container.get(it)?));
        let commands: Vec<_> = commands.collect();
        variables
            .extend(commands.iter().flat_map(|(text, place)| shell::assignments(text, *place)));
        let mounted: Vec<&Yaml> =
            items(pod, "volumes").iter().filter_map(|it| it.get("configMap")).collect();
        let file = mounted.iter().find_map(|it| self.data(it)?.get("server.properties"));
        let mut properties = file
            .map_or(Vec::new(), |it| properties::parse(it.text().unwrap_or_default(), it.place).0);
        let is_mount = |mount: &&Yaml| {
            mount.flatten().iter().any(|it| it.value.ends_with("server.properties"))
        };
        let mount = items(container, "volumeMounts").iter().find(is_mount);
        // Other programs have a file of that name too.
        if ["zookeeper.connect", "process.roles"].iter().all(|it| find(&properties, it).is_none()) {
            properties.retain(|_| mount.is_some());
        }
        Service {
            hosts: vec![name.clone()],
            name,
            place: container.place,
            image: container.entry_at("image"),
            variables,
            commands,
            replicas: resource.entry_at("spec.replicas"),
            mounted_properties: properties.first().map(|it| it.place).or(mount.map(|it| it.place)),
            properties,
            missing_files,
            profiles: Vec::new(),
        }
    }

    /// A value from anywhere but a known ConfigMap stays a placeholder.
    fn variable(&self, item: &Yaml) -> Option<Entry> {
        let name = item.text_at("name")?;
        let in_map = |reference: &Yaml| {
            let key = reference.text_at("key")?;
            let source = self.data(reference)?.get(key)?.entry(key);
            Some(Entry::new(name, "", item.place).following(key, &source))
        };
        let given = item.get("value").map(|value| value.entry(name));
        let known = given.or_else(|| in_map(item.at("valueFrom.configMapKeyRef")?));
        Some(known.unwrap_or(Entry::new(name, &format!("${name}"), item.place)))
    }
}
