//! Which of Kubernetes' manifests are read together.

use super::Files;
use super::cores::{by_folder, is_cluster};
use crate::formats::server;
use crate::reader::Choice;
use crate::setup::Format;

/// The manifests of a folder that are about Kafka, with all its ConfigMaps. A workload comes first.
pub(crate) fn of_folder(files: &Files, mut own: Vec<usize>) -> Option<Vec<usize>> {
    let has_topics = |file: &usize| !files.read(&[*file], &Choice::default()).topics.is_empty();
    own.retain(|file| {
        let has = |part| files.inputs[*file].text.contains(part);
        has_nodes(files, *file)
            || has_topics(file)
            || has("kind: ConfigMap")
            || has("kind: Secret")
            // Without a workload, it is here for the Services of single pods.
            || has("kind: Service") && !has("containers")
            || runs_zookeeper(files, *file)
    });
    own.sort_by_cached_key(|file| !has_nodes(files, *file));
    own.extend(zookeeper_elsewhere(files, &own));
    (!own.is_empty()).then_some(own)
}

fn has_nodes(files: &Files, file: usize) -> bool {
    is_cluster(&files.read(&[file], &Choice::default()))
}

fn runs_zookeeper(files: &Files, file: usize) -> bool {
    files.inputs[file].text.lines().any(|line| {
        line.contains("image:") && ["zookeeper", "k8szk"].iter().any(|it| line.contains(it))
            || line.contains("zookeeper-server-start")
    })
}

/// The workloads of ZooKeeper in the only folder that has no nodes, and has the name at which these
/// nodes reach it.
fn zookeeper_elsewhere(files: &Files, own: &[usize]) -> Vec<usize> {
    let reader = files.read(own, &Choice::default());
    if reader.named.outside.is_none_or(|(name, _)| name != server::ZOOKEEPER) {
        return Vec::new();
    }
    // A pod's address has its Service in second place.
    let names: Vec<&str> =
        reader.peers.iter().flat_map(|it| it.split(['.', '/']).take(2)).collect();
    let is_named = |line: &str| {
        let mut values = line.split("ame:").skip(1).filter_map(|it| it.split([',', '}']).next());
        values
            .any(|it| names.contains(&it.trim().trim_matches(['"', '\''])) && !it.trim().is_empty())
    };
    let has_name = |folder: &str| {
        let mut all = (0..files.inputs.len()).filter(|file| files.folder(*file) == folder);
        all.any(|file| files.inputs[file].text.lines().any(is_named))
    };
    let mut folders = by_folder(files, files.of_format(Format::Kubernetes));
    folders.retain(|folder, all| {
        all.iter().any(|file| runs_zookeeper(files, *file))
            && has_name(folder)
            && !all.iter().any(|file| has_nodes(files, *file))
    });
    match <[Vec<usize>; 1]>::try_from(Vec::from_iter(folders.into_values())) {
        Ok([only]) => only.into_iter().filter(|file| runs_zookeeper(files, *file)).collect(),
        Err(_) => Vec::new(),
    }
}
