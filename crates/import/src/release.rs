//! From a version as files write it to a release that the simulator has.

use crate::note::Problem;
use crate::reader::Reader;
use crate::setup::{Metadata, Origin, Sourced};
use highwater_scenario::generation::{self, DEFAULT, Generation, LATEST, Quorum};

/// The last release with ZooKeeper, and the first that is simulated without.
const LAST_WITH_ZOOKEEPER: &str = "3.9";
const FIRST_WITH_KRAFT: &str = "3.0";

/// The release to simulate. It fits who keeps the metadata, unless the caller chose it.
pub(crate) fn choose(chosen: Option<Generation>, reader: &mut Reader) -> Sourced<Generation> {
    if let Some(kafka) = chosen {
        reader.metadata = reader.metadata.filter(|metadata| fits(kafka, metadata.value));
        return Origin::Chosen.of(kafka);
    }
    let written = reader.kafka.take().unwrap_or(Origin::Assumed.of(String::new()));
    let (place, numbers) = (written.origin.place(), numbers(&written.value));
    let found = find(&numbers);
    let mut kafka = match found {
        Some(kafka) => written.origin.of(kafka),
        None => place.map_or(Origin::Assumed.of(DEFAULT), |at| Origin::Inferred(at).of(LATEST)),
    };
    let other = |used: Generation| {
        let found = numbers.iter().map(u16::to_string).collect::<Vec<_>>().join(".");
        Problem::OtherVersion { found, used: used.to_string() }
    };
    if found.is_none() && !numbers.is_empty() {
        reader.note(place, other(LATEST));
    }
    let Some(metadata) = reader.metadata.filter(|it| !fits(kafka.value, it.value)) else {
        return kafka;
    };
    let is_sure = matches!(kafka.origin, Origin::File(_));
    let (version, problem) = match metadata.value {
        Metadata::ZooKeeper => {
            let is_image = reader.nodes.values().any(|node| node.variable_prefix.is_some());
            let is_latest = is_image && written.value == "latest";
            (LAST_WITH_ZOOKEEPER, (is_sure || is_latest).then_some(Problem::NoZooKeeper))
        }
        Metadata::KRaft => (FIRST_WITH_KRAFT, None),
    };
    kafka.value = generation::find(version).unwrap_or(LATEST);
    kafka.origin = metadata.origin.place().map_or(Origin::Assumed, Origin::Inferred);
    if let Some(problem) = problem.or(is_sure.then(|| other(kafka.value))) {
        reader.note(place, problem);
    }
    kafka
}

fn fits(kafka: Generation, metadata: Metadata) -> bool {
    !matches!(
        (kafka.quorum(), metadata),
        (Quorum::ZooKeeper, Metadata::KRaft) | (Quorum::KRaft, Metadata::ZooKeeper)
    )
}

/// The numbers at the start of `3.6.1-debian-11`, at most three.
pub(crate) fn numbers(version: &str) -> Vec<u16> {
    let end = version.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(version.len());
    version[..end].split('.').map_while(|number| number.parse().ok()).take(3).collect()
}

/// A major version alone stands for its last release.
fn find(numbers: &[u16]) -> Option<Generation> {
    let name = match numbers {
        [] => return None,
        [major] => {
            generation::known().into_iter().rfind(|it| it.starts_with(&format!("{major}.")))?
        }
        _ => numbers.iter().map(u16::to_string).collect::<Vec<_>>().join("."),
    };
    generation::find(&name).ok()
}
