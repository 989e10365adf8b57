//! Whether the ZooKeeper servers of the files form one ensemble.

use crate::formats::ensemble::Ensemble;
use crate::note::Problem;
use crate::reader::Reader;
use crate::setup::Metadata;

/// Notes a server without a list of the others, and lists that are wrong or differ.
pub(crate) fn check(reader: &mut Reader) {
    let uses_zookeeper = reader.metadata.is_some_and(|it| it.value == Metadata::ZooKeeper);
    if !uses_zookeeper || reader.has_note(|it| it.problem == Problem::OneZooKeeper) {
        return;
    }
    let all = &reader.named.ensembles;
    let is_wrong = |own: &&Ensemble| {
        own.is_standalone()
            || own.has_no_spare()
            || own.has_weights
            || !own.is_distinct()
            || !all.iter().all(|other| other.agrees_with(own))
    };
    if let Some(place) = all.iter().find(is_wrong).map(|it| it.place).or(reader.named.stray) {
        reader.note(place, Problem::NoEnsemble);
    }
}
