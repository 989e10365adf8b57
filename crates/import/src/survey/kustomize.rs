//! Kustomize's overlays. They aren't applied, so a setup that one changes can't be judged.

use super::Files;
use crate::paths;
use crate::setup::Format;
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
    /// Whether one of its changes may decide a result, if it is to one of Kafka's resources.
    decides: bool,
    /// Whether it may be, whatever those are called.
    is_for_any: bool,
    /// The words of its changes, which have the names of their targets.
    words: BTreeSet<String>,
}

pub(crate) struct Overlays {
    all: Vec<Kustomization>,
    names: Vec<String>,
    /// The files that are only a part of a resource.
    pub patches: BTreeSet<usize>,
}

impl Overlays {
    pub(crate) fn find(files: &Files) -> Overlays {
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
            let decides = root.get("replicas").or(root.get("replacements")).is_some()
                || all.clone().any(decides);
            let has_components = root.get("components").is_some();
            let is_for_any = has_components || selects(&root) || all.clone().any(is_kafkas);
            let resources =
                texts(&["resources", "bases"]).into_iter().map(|it| paths::beside(input.name, &it));
            overlays.all.push(Kustomization {
                file,
                resources: resources.collect(),
                decides: decides || has_components,
                is_for_any,
                words: all.flat_map(words).map(str::to_owned).collect(),
            });
            overlays.patches.extend(patches.into_iter().filter(|it| !files.is_named(*it)));
        }
        overlays
    }

    /// The kustomizations that change one of these files, or resources that aren't here.
    pub(crate) fn changing(
        &self,
        used: &BTreeSet<usize>,
        targets: &BTreeSet<String>,
    ) -> BTreeSet<usize> {
        let changes =
            |it: &Kustomization| it.decides && (it.is_for_any || !it.words.is_disjoint(targets));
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
        self.all.iter().filter(|it| changes(it) && takes_in(it)).map(|it| it.file).collect()
    }
}

/// Whether a patch finds a StatefulSet or a ConfigMap by other means than its whole name.
fn selects(root: &Yaml) -> bool {
    let patches = ["patches", "patchesJson6902"].into_iter().flat_map(|key| root.items_at(key));
    patches.filter_map(|patch| patch.get("target")).any(|target| {
        target.text_at("kind").is_none_or(|kind| ["StatefulSet", "ConfigMap"].contains(&kind))
            && target.text_at("name").is_none_or(|name| name.contains(['*', '+', '[', '?']))
    })
}

pub(crate) fn decides(change: &str) -> bool {
    DECIDING.iter().any(|it| change.to_ascii_lowercase().contains(it))
}

/// Each can be the name of a resource.
pub(crate) fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_ascii_alphanumeric() && c != '-')
}

/// The names of those resources in these files that can run or configure a node.
pub(crate) fn targets(files: &Files, used: &BTreeSet<usize>) -> BTreeSet<String> {
    let all = files.of_format(Format::Kubernetes).chain(files.of_format(Format::Strimzi));
    let own = all.filter(|file| used.contains(file));
    let documents = own.flat_map(|file| files.documents(file));
    let others = documents.filter(|it| it.text_at("kind") != Some("Service"));
    others.filter_map(|it| it.text_at("metadata.name").map(str::to_owned)).collect()
}
