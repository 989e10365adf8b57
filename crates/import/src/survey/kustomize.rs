//! Kustomize's overlays. They aren't applied, so a setup that one changes can't be judged.

use super::Files;
use crate::paths;
use crate::syntax::yaml::Yaml;
use std::collections::BTreeSet;

/// The keys with which a kustomization changes what it takes in.
const CHANGES: [&str; 7] = [
    "patches",
    "patchesStrategicMerge",
    "patchesJson6902",
    "replicas",
    "replacements",
    "components",
    "configMapGenerator",
];

/// A change without any of these leaves the nodes and their settings as they are.
#[rustfmt::skip]
const DECIDING: [&str; 18] = [
    "replicas:", "replicas\"", "replicas=", "/replicas", "factor", "min.isr", "min_isr", "acks",
    "roles", "env", "image", "command", "args", "/config", ".properties", "rack", "remove",
    "$patch",
];

struct Kustomization {
    file: usize,
    /// The paths of its resources, each a file or a folder.
    resources: Vec<String>,
    /// Whether one of its changes may be to Kafka.
    changes: bool,
}

pub struct Overlays {
    all: Vec<Kustomization>,
    names: Vec<String>,
    /// The files that are only a part of a resource.
    pub patches: BTreeSet<usize>,
}

impl Overlays {
    pub fn find(files: &Files) -> Overlays {
        let names: Vec<String> = files.inputs.iter().map(|it| paths::normal(it.name)).collect();
        let mut overlays = Overlays { all: Vec::new(), names, patches: BTreeSet::new() };
        for (file, input) in files.inputs.iter().enumerate() {
            let is_own = paths::base(input.name).starts_with("kustomization.");
            let Some(root) = is_own.then(|| files.yaml(file)).flatten() else { continue };
            let texts = |keys: &[&str]| -> Vec<String> {
                let nodes = keys.iter().filter_map(|key| root.get(key));
                nodes.flat_map(Yaml::flatten).map(|entry| entry.value).collect()
            };
            let changes = texts(&CHANGES);
            let named =
                changes.iter().filter_map(|it| files.by_path.get(&paths::beside(input.name, it)));
            let patches: Vec<usize> = named.copied().collect();
            let patched = patches.iter().map(|it| files.inputs[*it].text);
            let all = changes.iter().map(String::as_str).chain(patched);
            let is_kafkas = |text: &str| {
                ["kafka", "broker"].iter().any(|it| text.to_ascii_lowercase().contains(it))
            };
            let decides =
                |text: &str| DECIDING.iter().any(|it| text.to_ascii_lowercase().contains(it));
            let decides = root.get("replicas").or(root.get("replacements")).is_some()
                || all.clone().any(decides);
            let changes = root.get("components").is_some() || decides && { all }.any(is_kafkas);
            let resources =
                texts(&["resources", "bases"]).into_iter().map(|it| paths::beside(input.name, &it));
            overlays.all.push(Kustomization { file, resources: resources.collect(), changes });
            overlays.patches.extend(patches.into_iter().filter(|it| !files.is_named(*it)));
        }
        overlays
    }

    /// The kustomizations that change one of these files, or resources that aren't here.
    pub fn changing(&self, used: &BTreeSet<usize>) -> BTreeSet<usize> {
        let takes_in = |start: &Kustomization| {
            let (mut seen, mut open) = (BTreeSet::new(), vec![start]);
            while let Some(own) = open.pop() {
                for path in own.resources.iter().filter(|path| seen.insert(*path)) {
                    let inner =
                        self.all.iter().find(|it| paths::folder(&self.names[it.file]) == *path);
                    let is_taken = |file: &usize| paths::is_within(&self.names[*file], path);
                    if path.contains(':') || inner.is_none() && used.iter().any(is_taken) {
                        return true;
                    }
                    open.extend(inner);
                }
            }
            false
        };
        self.all.iter().filter(|it| it.changes && takes_in(it)).map(|it| it.file).collect()
    }
}
