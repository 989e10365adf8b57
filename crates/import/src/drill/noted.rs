//! The findings that need no counting: voters that can't be reached, data outside its volume, and
//! too few ZooKeeper servers.

use super::cluster::Cluster;
use super::example;
use super::notation::step;
use super::report::{DrillActivity as Activity, DrillCause as Cause, DrillFinding, DrillWhen};
use crate::note::{Note, Problem};
use crate::setup::Notation;
use highwater_words::{Lang, texts};

/// One for each cause, in the order of the notes.
pub(crate) fn findings(cluster: &Cluster, lang: Lang) -> Vec<DrillFinding> {
    let mut all: Vec<DrillFinding> = Vec::new();
    for found in cluster.setup.notes.iter().filter_map(|note| finding(note, cluster, lang)) {
        match all.iter_mut().find(|it| it.cause == found.cause) {
            Some(first) => first.details.extend(found.details),
            None => all.push(found),
        }
    }
    all
}

fn finding(note: &Note, cluster: &Cluster, lang: Lang) -> Option<DrillFinding> {
    let (t, setup) = (texts(lang).drill, cluster.setup);
    let (cause, when, title, advice) = match note.problem {
        Problem::UnknownVoters { count, all } if 2 * count >= all => {
            (Cause::UnknownVoters, DrillWhen::Now, t.no_quorum, t.name_services)
        }
        Problem::UnknownVoters { .. } => {
            (Cause::UnknownVoters, DrillWhen::Node, t.small_quorum, t.name_services)
        }
        Problem::OutsideVolume => {
            (Cause::OutsideVolume, DrillWhen::Node, t.replaced_loses, t.move_data)
        }
        // An only broker is a development setup, whatever else it has.
        Problem::OneZooKeeper if cluster.brokers.len() > 1 && !setup.is_kraft() => {
            // Strimzi forbids `zookeeper.connect`.
            let is_strimzi = setup.home.is_some_and(|home| home.notation == Notation::Strimzi);
            let advice = if is_strimzi { t.three_zookeeper_replicas } else { t.three_zookeepers };
            (Cause::NoMajority, DrillWhen::Node, t.zookeeper_down, advice)
        }
        _ => return None,
    };
    let loses = cause == Cause::OutsideVolume;
    Some(DrillFinding {
        setup: String::new(),
        cause,
        when,
        new: true,
        loses,
        stops: match when {
            DrillWhen::Now => vec![Activity::Writes, Activity::Reads, Activity::Elections],
            _ => Vec::from_iter((!loses).then_some(Activity::Elections)),
        },
        title: title.to_owned(),
        details: vec![note.message(&setup.files, lang)],
        topics: Vec::new(),
        changes: vec![step(advice, None)],
        script: (cause == Cause::NoMajority).then(|| example::without_zookeeper(cluster, lang)),
    })
}
