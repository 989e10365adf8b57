//! The failure of one ZooKeeper server, where the files show too few for a majority without it.

use super::cluster::Cluster;
use super::example;
use super::notation::step;
use super::report::{DrillActivity, DrillCause, DrillFinding, DrillWhen};
use crate::note::Problem;
use crate::setup::Notation;
use highwater_words::{Lang, texts};

/// `None` also for an only broker: that is a development setup, whatever else it has.
pub fn finding(cluster: &Cluster, lang: Lang) -> Option<DrillFinding> {
    let (t, setup) = (texts(lang).drill, cluster.setup);
    let note = setup.notes.iter().find(|note| note.problem == Problem::OneZooKeeper)?;
    // Strimzi forbids `zookeeper.connect`.
    let advice = match setup.home.map(|home| home.notation) {
        Some(Notation::Strimzi) => t.three_zookeeper_replicas,
        _ => t.three_zookeepers,
    };
    (cluster.brokers.len() > 1 && !setup.is_kraft()).then(|| DrillFinding {
        setup: String::new(),
        cause: DrillCause::NoMajority,
        when: DrillWhen::Node,
        new: true,
        loses: false,
        stops: vec![DrillActivity::Elections],
        title: t.zookeeper_down.to_owned(),
        details: vec![note.message(&setup.files, lang)],
        topics: Vec::new(),
        changes: vec![step(advice, None)],
        script: Some(example::without_zookeeper(cluster, lang)),
    })
}
