//! Which nodes there are, and which of them are down.

use crate::deployment::Tool;
use crate::note::Problem;
use crate::reader::Reader;
use crate::setup::*;
use highwater_protocol::group::OFFSETS_TOPIC;
use highwater_scenario::generation::Generation;
use std::collections::BTreeSet;

/// The usual size of a cluster.
const BROKERS_ASSUMED: usize = 3;
/// However many replicas a file asks for, no more brokers are assumed.
const BROKERS_ASSUMED_MAX: usize = 20;
/// `reserved.broker.max.id` and one: the first id that ZooKeeper gives to a broker.
const FIRST_GENERATED_ID: u32 = 1_001;

pub(crate) fn complete(kafka: Generation, reader: &mut Reader) {
    let is_listed =
        !reader.running.is_empty() || reader.topics.iter().any(|it| !it.partitions.is_empty());
    number(reader);
    let is_part = super::part::check(reader);
    super::ensemble::check(reader);
    check_listed(is_part, reader);
    // Files of different clusters can disagree. Who has replicas is a broker.
    let partitions = reader.topics.iter().flat_map(|topic| &topic.partitions);
    for id in partitions.flat_map(|partition| &partition.replicas) {
        let node = reader.nodes.get_mut(id).filter(|node| node.roles.value == Roles::Controller);
        node.into_iter().for_each(|node| node.roles.value = Roles::Both);
    }
    if reader.metadata.is_some_and(|metadata| metadata.value == Metadata::KRaft) {
        add_voters(reader);
    } else {
        // Another version was chosen for the nodes.
        reader.nodes.retain(|_, node| node.roles.value != Roles::Controller);
        reader.nodes.values_mut().for_each(|node| node.roles.value = Roles::Broker);
    }
    let brokers = brokers(reader).count();
    // A combined node's file names all the others.
    let is_named = reader.nodes.values().any(|node| node.roles.value == Roles::Both);
    reader.has_all_nodes = brokers > 0 && (reader.has_all_nodes || !reader.running.is_empty());
    if brokers == 0 || !(reader.has_all_nodes || is_listed || is_named || brokers > 1) {
        assume_brokers(reader);
    }
    // An image's default yields to a file that holds for all nodes.
    let cluster = &reader.cluster;
    for node in reader.nodes.values_mut() {
        let is_own = |setting: &Setting| matches!(setting.origin, Origin::File(_));
        node.settings.retain(|setting| is_own(setting) || cluster.get(setting.name).is_none());
    }
    spread_over_racks(reader);
    assume_unresolved(reader);
    find_down(reader);
    check_offsets_topic(kafka, reader);
}

pub(crate) fn brokers(reader: &Reader) -> impl Iterator<Item = &Node> {
    reader.nodes.values().filter(|node| node.roles.value != Roles::Controller)
}

fn free_id(from: u32, reader: &Reader) -> u32 {
    (from..).find(|id| !reader.nodes.contains_key(id)).unwrap_or(from)
}

/// Nodes without an id take those that only a listing or the voters mention, and then new ones.
fn number(reader: &mut Reader) {
    let is_free = |id: &u32| reader.nodes.get(id).is_none_or(|node| !node.is_described);
    let mentioned = reader.nodes.keys().chain(reader.voters.keys()).copied().filter(is_free);
    let mut mentioned: BTreeSet<u32> = mentioned.collect();
    let is_kraft = reader.metadata.is_some_and(|metadata| metadata.value == Metadata::KRaft);
    let mut next = if is_kraft { 1 } else { FIRST_GENERATED_ID };
    for mut node in std::mem::take(&mut reader.unnumbered) {
        // A node that is only a broker would hide a voter that the files lack.
        let may_vote = node.roles.value != Roles::Broker || node.roles.origin == Origin::Assumed;
        // A listing has only brokers.
        let may_be_listed = node.roles.value != Roles::Controller;
        let fits = |id: &u32| {
            (may_vote || !reader.voters.contains_key(id))
                && (may_be_listed || !reader.nodes.contains_key(id))
        };
        next = (next..).find(|id| fits(id) && !reader.nodes.contains_key(id)).unwrap_or(next);
        node.id.value = mentioned.iter().copied().find(fits).unwrap_or(next);
        mentioned.remove(&node.id.value);
        reader.add_node(node);
    }
}

/// Notes a listing that may be of another cluster: it has brokers that the files don't run. If the
/// files show only some of the brokers, it must have one of those.
fn check_listed(is_part: bool, reader: &mut Reader) {
    let partitions = reader.topics.iter().flat_map(|topic| &topic.partitions);
    let replicas = partitions.filter(|it| it.state.is_some()).flat_map(|it| &it.replicas);
    let listed: BTreeSet<u32> = replicas.chain(&reader.running).copied().collect();
    let described = brokers(reader).filter(|node| node.is_described);
    let own: BTreeSet<u32> = described.map(|node| node.id.value).collect();
    let others = crate::script::ranges(listed.difference(&own).copied());
    let is_other = reader.has_all_nodes && !is_part || listed.is_disjoint(&own);
    if is_other && !own.is_empty() && !listed.is_subset(&own) && !reader.has_unread_nodes() {
        reader.note(None, Problem::OtherBrokers { ids: others });
    }
}

/// Voters without a file of their own are like the node that names them.
fn add_voters(reader: &mut Reader) {
    let is_combined = reader.nodes.values().any(|node| node.roles.value == Roles::Both);
    let roles = if is_combined { Roles::Both } else { Roles::Controller };
    let is_complete = reader.knows_all_nodes();
    let is_left_out = |node: &&Node| {
        let is_given =
            [node.id.origin, node.roles.origin].iter().all(|it| matches!(it, Origin::File(_)));
        is_given && node.roles.value != Roles::Broker && !reader.voters.contains_key(&node.id.value)
    };
    let left_out = reader.nodes.values().find(is_left_out).map(|node| node.id.value);
    if let Some((node, place)) = left_out.zip(reader.voters.values().next().copied()) {
        reader.note(place, Problem::NoVoter { node });
    }
    for (id, place) in std::mem::take(&mut reader.voters) {
        let mut new = Node::new(Origin::File(place).of(id), Origin::Inferred(place).of(roles));
        // Nothing starts this voter.
        if is_complete {
            (new.roles.value, new.down) = (Roles::Controller, Some(Origin::Inferred(place)));
        }
        let node = reader.nodes.entry(id).or_insert(new);
        if node.roles.origin == Origin::Assumed {
            node.roles = Origin::Inferred(place).of(Roles::Both);
        }
    }
    let Some((count, place)) = reader.voter_count.filter(|_| !reader.knows_all_nodes()) else {
        return;
    };
    let is_voter = |node: &&Node| node.roles.value != Roles::Broker;
    let origin = Origin::Inferred(place);
    for _ in reader.nodes.values().filter(is_voter).count()..count.min(BROKERS_ASSUMED_MAX) {
        let is_unknown = |node: &&mut Node| is_combined && node.roles.origin == Origin::Assumed;
        if let Some(listed) = reader.nodes.values_mut().find(is_unknown) {
            listed.roles = origin.of(roles);
            continue;
        }
        let id = free_id(1, reader);
        reader.add_node(Node { origin, ..Node::new(Origin::Assumed.of(id), origin.of(roles)) });
    }
}

/// Adds brokers up to the usual number, or as many as the topics need.
fn assume_brokers(reader: &mut Reader) {
    let all = reader.nodes.values().map(|node| &node.settings).chain([&reader.cluster]);
    let defaults = all.filter_map(|settings| settings.get("default.replication.factor")?.number());
    let factors = reader.topics.iter().map(|topic| u64::from(topic.replication_factor.value));
    let needed = defaults.chain(factors).max().unwrap_or(0).min(BROKERS_ASSUMED_MAX as u64);
    let count = BROKERS_ASSUMED.max(needed as usize);
    let says_nothing = reader.nodes.is_empty()
        && reader.cluster.iter().next().is_none()
        && reader.metadata.is_none();
    if says_nothing && count == BROKERS_ASSUMED {
        reader.note(None, Problem::NoCluster);
    } else if !reader.is_part() {
        reader.note(None, Problem::BrokersAssumed { count });
    }
    // With only a client's file, the cluster shouldn't be the weak part.
    if says_nothing && needed == 0 {
        reader.cluster.set(Setting::new("default.replication.factor", 3, Origin::Assumed));
        reader.cluster.set(Setting::new(MIN_ISR, 2, Origin::Assumed));
    }
    let first = brokers(reader).next().map_or(1, |node| node.id.value.min(i32::MAX as u32 - 100));
    for _ in brokers(reader).count()..count {
        let id = free_id(first, reader);
        reader.add_node(Node::new(Origin::Assumed.of(id), Origin::Assumed.of(Roles::Broker)));
    }
}

/// Puts the brokers into racks in turn, where a file asks for racks without naming them.
fn spread_over_racks(reader: &mut Reader) {
    let Some((racks, place)) = reader.unnamed_racks else { return };
    // MSK has a zone for each subnet. Elsewhere, a listing of the brokers has the last word.
    let is_msk = reader.cluster.deployment().tools.contains(&Tool::Msk);
    if !is_msk && !reader.running.is_empty() {
        return;
    }
    let brokers = reader.nodes.values_mut().filter(|node| node.roles.value != Roles::Controller);
    for (node, rack) in brokers.zip((1..=racks).cycle()) {
        let name = format!("zone-{rack}");
        node.settings.set(Setting::new("broker.rack", name, Origin::Inferred(place)));
    }
    let mut racks = reader.nodes.values().filter_map(|node| node.settings.get("broker.rack"));
    if !is_msk && racks.any(|it| it.origin == Origin::Inferred(place)) {
        reader.note(place, Problem::ZonesAssumed);
    }
}

/// Whoever sets these by a variable doesn't run with Kafka's defaults. The usual values are the
/// better guess.
fn assume_unresolved(reader: &mut Reader) {
    let factor = brokers(reader).count().min(BROKERS_ASSUMED);
    for (name, place) in std::mem::take(&mut reader.unresolved) {
        let value = match name {
            MIN_ISR | "transaction.state.log.min.isr" => (factor - 1).max(1),
            _ if name.ends_with("replication.factor") => factor,
            _ => continue,
        };
        for node in reader.nodes.values_mut() {
            node.settings.retain(|it| it.name != name || matches!(it.origin, Origin::File(_)));
        }
        reader.cluster.set(Setting::new(name, value, Origin::Inferred(place)));
    }
}

/// A broker is down if the list of brokers lacks it. Without that list, if it has replicas and
/// none of them is in sync. The last member of an ISR stays in it while it is down.
fn find_down(reader: &mut Reader) {
    let partitions = || reader.topics.iter().flat_map(|topic| &topic.partitions);
    let states = || partitions().filter_map(|it| Some((it, it.state.as_ref()?)));
    let mut running = reader.running.clone();
    // A line that was skipped may be one of that list.
    let lacks_list = running.is_empty() || reader.has_skipped_lines(Format::Listing);
    if lacks_list {
        let led = states().filter(|(_, state)| state.leader.is_some());
        running
            .extend(led.flat_map(|(_, it)| it.isr.iter().chain(&it.leader).chain(&it.observers)));
    }
    // A plan can name a broker that isn't there.
    let is_complete = reader.running.is_empty() && reader.knows_all_nodes();
    for node in reader.nodes.values_mut().filter(|node| node.roles.value != Roles::Controller) {
        let is_missing = match lacks_list {
            true => is_complete && !node.is_described && !running.contains(&node.id.value),
            false => !reader.running.contains(&node.id.value),
        };
        node.down = node.origin.place().filter(|_| is_missing).map(Origin::Inferred);
    }
    let mut out_of_sync = (0, None);
    for (partition, state) in states() {
        let members = partition.members();
        for id in members.iter().filter(|id| !running.contains(id)) {
            if let Some(node) = reader.nodes.get_mut(id) {
                node.down.get_or_insert(Origin::Inferred(partition.place));
            }
        }
        if members.iter().any(|id| running.contains(id) && !state.isr.contains(id)) {
            out_of_sync = (out_of_sync.0 + 1, out_of_sync.1.or(Some(partition.place)));
        }
    }
    if let (count, Some(place)) = out_of_sync {
        reader.note(place, Problem::OutOfSync { count });
    }
}

/// Since 0.11, Kafka doesn't create `__consumer_offsets` with fewer replicas than it should have.
fn check_offsets_topic(kafka: Generation, reader: &mut Reader) {
    let name = "offsets.topic.replication.factor";
    let Some(first) = brokers(reader).find(|node| node.is_described) else { return };
    let setting = first.settings.get(name).or(reader.cluster.get(name));
    let factor = setting.and_then(Setting::number).unwrap_or(3);
    let place = setting.and_then(|setting| setting.origin.place()).or(first.origin.place());
    let brokers = brokers(reader).count();
    let exists = reader.topics.iter().any(|topic| topic.name == OFFSETS_TOPIC);
    // Most scripts are about something else.
    let is_unused = reader.home.is_some_and(|home| home.notation == Notation::Script)
        && reader.clients.iter().all(|client| client.settings.get("group.id").is_none());
    if is_unused || exists || factor <= brokers as u64 || kafka.version() < (0, 11, 0) {
        return;
    }
    if reader.knows_all_nodes() {
        reader.note(place, Problem::NoCoordinator { factor, brokers });
    } else if !reader.has_note(|it| it.doubt().is_some()) {
        reader.note(place, Problem::FewKnownBrokers { factor });
    }
}
