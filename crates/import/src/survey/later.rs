//! What changes a Kubernetes resource when or after it is deployed: the patches of Flux and Argo
//! CD, an autoscaler, and calls of `kubectl`. None is applied, so the setup is in doubt.

use super::Files;
use super::kustomize::{decides, words};
use crate::ENOUGH;
use crate::setup::Place;
use crate::syntax::shell;
use crate::syntax::yaml::Yaml;
use std::collections::BTreeSet;

const PATCHES: [&str; 3] =
    ["spec.patches", "spec.source.kustomize.patches", "spec.source.kustomize.replicas"];

/// Whether a file may change one of the resources with these names.
pub(crate) fn changes(files: &Files, file: usize, targets: &BTreeSet<String>) -> bool {
    let text = files.inputs[file].text;
    if targets.is_empty() {
        return false;
    }
    let is_target = |text: &str| words(text).any(|word| targets.contains(word));
    let is_patch = |document: &Yaml| {
        PATCHES.iter().flat_map(|path| document.items_at(path)).any(|patch| {
            let values = Vec::from_iter(patch.flatten().into_iter().map(|it| it.value));
            let is_ours = |value: &String| is_target(value) || value.starts_with("Kafka");
            let is_count = patch.get("count").is_some();
            values.iter().any(is_ours) && (is_count || values.iter().any(|it| decides(it)))
        })
    };
    let is_scaler = |document: &Yaml| {
        let least = ["spec.minReplicas", "spec.minReplicaCount"].map(|it| document.text_at(it));
        let least = least.into_iter().flatten().find_map(|it| it.parse::<usize>().ok());
        document.text_at("spec.scaleTargetRef.name").is_some_and(|it| targets.contains(it))
            && least < Some(ENOUGH)
    };
    let is_call = |call: Vec<shell::Word>| {
        let line = Vec::from_iter(call.iter().map(|word| &*word.text)).join(" ");
        let has = |verb: &str| call.iter().any(|word| word.text == verb);
        // Scaling to none stops a cluster, and is no way to run one.
        let is_few = |count: &str| count.parse().map_or(true, |it| (1..ENOUGH).contains(&it));
        let scales_down = shell::options(&call, "--replicas").iter().any(|it| is_few(&it.value));
        let edits = (has("patch") || has("set")) && decides(&line);
        is_target(&line) && (has("scale") && scales_down || edits)
    };
    let may_have_resource =
        ["scaleTargetRef", "fluxcd.io", "argoproj.io"].map(|it| text.contains(it));
    let documents =
        if may_have_resource.contains(&true) { files.documents(file) } else { Vec::new() };
    documents.iter().any(|it| is_patch(it) || is_scaler(it))
        || shell::calls(text, Place { file, line: 1 }, &["kubectl", "oc"]).into_iter().any(is_call)
}
