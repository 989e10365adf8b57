//! What Amazon MSK makes of a cluster's description, whichever tool wrote that.

use super::server::Server;
use crate::allowed::AUTO_CREATE;
use crate::deployment::Tool;
use crate::note::Problem;
use crate::reader::{NODES_MAX, Reader};
use crate::setup::{MIN_ISR, Metadata, Node, Notation, Origin, Place, Roles, Setting, UNCLEAN};
use crate::spelling::letters;
use crate::syntax::Entry;

const NAME: &str = "Amazon MSK";
/// Express brokers have these, whatever a configuration or a topic asks for.
const EXPRESS: [(&str, &str); 3] =
    [("default.replication.factor", "3"), (MIN_ISR, "2"), (UNCLEAN, "false")];

pub(crate) struct Cluster {
    pub name: String,
    pub place: Place,
    pub version: Option<Entry>,
    pub brokers: Option<Entry>,
    /// How many are listed, and where.
    pub subnets: Option<(usize, Place)>,
    pub instance: Option<Entry>,
    pub storage_mode: Option<Entry>,
    pub uses_configuration: Option<Place>,
    pub configuration: Option<Configuration>,
    /// Which revision of its configuration it asks for.
    pub revision: Option<Entry>,
}

/// Its `server.properties`.
#[derive(Clone)]
pub(crate) struct Configuration {
    pub text: Entry,
    pub entries: Vec<Entry>,
}

/// `spare` are the configurations of no cluster.
pub(crate) fn read(
    clusters: &[Cluster],
    spare: Vec<Configuration>,
    notation: Notation,
    reader: &mut Reader,
) {
    let mut chosen: Vec<&Cluster> = clusters.iter().collect();
    chosen.retain(|cluster| reader.is_chosen(&cluster.name, cluster.place));
    let cluster = chosen.first().copied();
    let mut spare = spare.iter();
    let configuration = cluster.map_or_else(|| spare.next(), |it| it.configuration.as_ref());
    for other in spare {
        match cluster {
            Some(cluster) if cluster.uses_configuration.is_some() => {}
            Some(_) => reader.note(other.text.place, Problem::Unattached),
            None => reader.leave_out(other.text.place),
        }
    }
    let Some(place) = configuration.map(|it| it.text.place).or(cluster.map(|it| it.place)) else {
        return;
    };
    reader.settings_are_at(place, notation);
    reader.cluster.deployed_by(Tool::Msk);
    let revision =
        cluster.filter(|it| it.uses_configuration.is_some()).and_then(|it| it.revision.as_ref());
    if let Some(revision) = revision.filter(|it| !is_latest(&it.value)) {
        reader.cluster.deployed_by(Tool::PinnedRevision(revision.value.parse().ok()));
    }
    let is_express = cluster.is_some_and(|it| is(it.instance.as_ref(), "express."));
    if is_express {
        reader.cluster.set_defaults("Amazon MSK Express", &EXPRESS);
        reader.has_fixed_topics = true;
        let instance = cluster.and_then(|it| it.instance.as_ref());
        instance.into_iter().for_each(|it| reader.note_default(&it.renamed(EXPRESS[0].0)));
    }
    if let Some(Configuration { text, entries }) = configuration {
        reader.note_default(text);
        if text.is_unresolved() && !text.value.contains('=') {
            reader.unusable(text);
        }
        let mut settings = Server::read(entries, &str::to_owned, reader).settings;
        for (name, fixed) in EXPRESS.into_iter().filter(|_| is_express) {
            let other = settings.get(name).filter(|setting| setting.value != fixed);
            if let Some(place) = other.and_then(|setting| setting.origin.place()) {
                reader.note(place, Problem::FixedByExpress { name: name.to_owned() });
            }
            settings.retain(|setting| setting.name != name);
        }
        reader.cluster.set_all(settings);
    }
    let zones = cluster.and_then(|cluster| read_cluster(cluster, reader));
    // By "Default Amazon MSK configuration" in its developer guide.
    let (factor, min) = if zones == Some(2) { ("2", "1") } else { ("3", "2") };
    let is_tiered = cluster.is_some_and(|it| is(it.storage_mode.as_ref(), "TIERED"));
    let defaults = [
        ("default.replication.factor", factor),
        (MIN_ISR, min),
        (UNCLEAN, if is_tiered { "false" } else { "true" }),
    ];
    reader.cluster.set_defaults(NAME, &defaults);
    let creates = |it: &Entry| it.key == AUTO_CREATE && it.value != "false";
    if configuration.is_none_or(|it| !it.entries.iter().any(creates)) {
        reader.cluster.set_defaults(NAME, &[(AUTO_CREATE, "false")]);
    }
}

/// Whether a revision follows the edits: it is `latest_revision`, CloudFormation's
/// `LatestRevision`, or the output of the module that has the configuration.
fn is_latest(revision: &str) -> bool {
    letters(revision).contains("latestrevision") || revision.starts_with("${module.")
}

fn is(entry: Option<&Entry>, start: &str) -> bool {
    entry.is_some_and(|entry| entry.value.starts_with(start))
}

/// Returns the number of zones, if the file has it.
fn read_cluster(cluster: &Cluster, reader: &mut Reader) -> Option<usize> {
    match &cluster.version {
        Some(version) if version.is_unresolved() => reader.unusable(version),
        Some(version) => {
            let origin = Origin::File(version.place);
            let is_kraft = version.value.contains("kraft") || version.value.starts_with('4');
            let metadata = if is_kraft { Metadata::KRaft } else { Metadata::ZooKeeper };
            reader.metadata = Some(origin.of(metadata));
            reader.version(&version.value, origin);
        }
        None => {}
    }
    let has_settings = reader.cluster.iter().any(|it| it.origin.place().is_some());
    let lacks = cluster.configuration.is_none() && !has_settings && !reader.has_fixed_topics;
    if let Some(place) = cluster.uses_configuration.filter(|_| lacks) {
        reader.note(place, Problem::NeedsResource { kind: "ServerProperties" });
    }
    let count = reader.count(cluster.brokers.as_ref(), 1..=NODES_MAX);
    let zones = cluster.subnets.map(|(zones, _)| zones).filter(|zones| (2..=3).contains(zones));
    let Some(count) = count else { return zones };
    for id in 1..=count.value {
        let node = Node::new(Origin::Default(NAME).of(id), Origin::Default(NAME).of(Roles::Broker));
        reader.add_node(Node { origin: count.origin, is_described: true, ..node });
    }
    reader.has_all_nodes = true;
    let place = cluster.subnets.map_or(cluster.place, |(_, place)| place);
    // The number of brokers is a multiple of the number of zones.
    if zones.is_none() && count.value % 6 == 0 && !reader.has_fixed_topics {
        reader.note(place, Problem::Unresolved { name: "client_subnets".to_owned() });
    }
    let zones = zones.unwrap_or(if count.value % 3 == 0 { 3 } else { 2 });
    reader.unnamed_racks = Some((zones, place));
    // MSK offers clusters of two brokers, and its guide doesn't say what it does about this.
    if count.value < 3 {
        let name = "offsets.topic.replication.factor";
        reader.cluster.set(Setting::new(name, count.value, Origin::Assumed));
    }
    Some(zones)
}
