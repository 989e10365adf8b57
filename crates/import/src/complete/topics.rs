//! The topics' partitions and counts.

use super::nodes::brokers;
use crate::note::Problem;
use crate::reader::Reader;
use crate::setup::*;
use highwater_protocol::group::OFFSETS_TOPIC;
use highwater_scenario::generation::Generation;

/// Puts listed partitions in order, and notes what a listing lacks.
pub(crate) fn place_partitions(reader: &mut Reader) {
    let mut notes = Vec::new();
    for topic in &mut reader.topics {
        // Of two lines for one partition, the later one stays.
        topic.partitions.reverse();
        topic.partitions.sort_by_key(|partition| partition.number);
        let lines = topic.partitions.len();
        topic.partitions.dedup_by_key(|partition| partition.number);
        let (name, place) = (topic.name.clone(), topic.origin.place());
        let (listed, count) = (topic.partitions.len(), topic.partition_count.value);
        if listed < lines {
            notes.push((place, Problem::ListedTwice { topic: name.clone() }));
        }
        let heading = match topic.partition_count.origin {
            Origin::File(at) if reader.files[at.file].format == Some(Format::Listing) => Some(at),
            _ => None,
        };
        if heading.is_some() && listed < count as usize {
            notes.push((heading, Problem::CutShort { topic: name, listed, count }));
        }
    }
    notes.into_iter().for_each(|(place, problem)| reader.note(place, problem));
}

/// The first assignment of a partition says where it is, and another one where it is to go.
pub(crate) fn take_assignments(reader: &mut Reader) -> Vec<Move> {
    let mut assignments = std::mem::take(&mut reader.assignments);
    // In this order, each is added at the end of its topic.
    assignments.sort_by_key(|assignment| assignment.partition);
    let mut moves = Vec::new();
    let has_listing = reader.topics.iter().any(Topic::is_listed);
    for assignment in assignments {
        let Move { partition: number, place, .. } = assignment;
        for id in &assignment.replicas {
            reader.mention_broker(*id, place);
        }
        let partitions = &mut reader.topic(&assignment.topic, Origin::File(place)).partitions;
        match partitions.binary_search_by_key(&number, |partition| partition.number) {
            Ok(at) if partitions[at].replicas == assignment.replicas => {}
            Ok(_) => moves.push(assignment),
            Err(at) => {
                let replicas = assignment.replicas;
                partitions.insert(at, Partition { number, place, replicas, state: None });
                if has_listing {
                    reader.note(place, Problem::NotListed { topic: assignment.topic });
                }
            }
        }
    }
    moves
}

pub(crate) fn complete(reader: &mut Reader) {
    // Beside a group, only the coordinator uses its topic.
    let has_group = reader.clients.iter().any(|client| client.settings.get("group.id").is_some());
    for client in reader.clients.iter_mut().filter(|_| has_group) {
        client.topic.take_if(|topic| topic.value == OFFSETS_TOPIC);
    }
    let named: Vec<Sourced<String>> =
        reader.clients.iter().filter_map(|it| it.topic.clone()).collect();
    for topic in named {
        reader.topic(&topic.value, topic.origin);
    }
    // No client can write to a topic of Kafka's own that a file creates.
    let is_coordinators = |topic: &Topic| {
        has_group && topic.is_internal()
            || topic.name == OFFSETS_TOPIC && topic.partitions.is_empty()
    };
    if reader.topics.iter().all(is_coordinators) {
        reader.topic("events", Origin::Assumed);
    }
    // Any broker may create a topic, so the lowest value counts.
    let default = |name| {
        let given = |it: &Setting| Some(it.origin.of(u32::try_from(it.number()?).ok()?));
        let or_default = |own: Option<&Setting>| {
            let set = own.or(reader.cluster.get(name));
            set.and_then(given).unwrap_or(Origin::Default("Kafka").of(1))
        };
        let each = brokers(reader).map(|node| (node.is_described, node.settings.get(name)));
        let known = each.filter(|(is_described, own)| *is_described || own.is_some());
        known.map(|(_, own)| or_default(own)).min_by_key(|it| it.value).unwrap_or(or_default(None))
    };
    let (partitions, factor) = (default("num.partitions"), default("default.replication.factor"));
    let brokers = brokers(reader).count();
    let mut notes = Vec::new();
    for topic in &mut reader.topics {
        if let Some(last) = topic.partitions.last() {
            let origin = Origin::Inferred(last.place);
            if topic.partition_count.value <= last.number {
                topic.partition_count = origin.of(last.number + 1);
            }
            if topic.replication_factor.value == 0 {
                topic.replication_factor = origin.of(last.members().len() as u32);
            }
            continue;
        }
        if topic.partition_count.value == 0 {
            topic.partition_count = partitions;
        }
        match topic.replication_factor {
            _ if reader.has_fixed_topics => {
                topic.replication_factor = factor;
                topic.settings.retain(|it| it.name != MIN_ISR && !it.name.starts_with("unclean"));
            }
            // Whoever sets it by a variable doesn't mean the default.
            Sourced { value: 0, origin: Origin::Inferred(_) } => {
                topic.replication_factor.value = brokers.min(3) as u32;
            }
            Sourced { value: 0, .. } => topic.replication_factor = factor,
            _ => {}
        }
        let Sourced { value: factor, origin } = topic.replication_factor;
        if factor as usize > brokers {
            let problem = Problem::TooFewBrokers { topic: topic.name.clone(), factor, brokers };
            notes.push((origin.place(), problem));
        }
    }
    notes.into_iter().for_each(|(place, problem)| reader.note(place, problem));
}

/// What a listing of topics can't tell.
pub(crate) fn ask_for_more(kafka: Generation, reader: &mut Reader) {
    let listed = || reader.topics.iter().filter(|topic| topic.is_listed());
    if listed().next().is_none() {
        return;
    }
    let lacks_offsets = listed().all(|topic| topic.name != OFFSETS_TOPIC);
    let has_min_isr = reader.topics.iter().any(|topic| topic.settings.get(MIN_ISR).is_some())
        || reader.cluster.get(MIN_ISR).is_some()
        || reader.nodes.values().any(|node| node.is_described);
    // Only a topic's heading has its settings. Older tools leave out those that it inherits.
    let hides_min_isr = |topic: &Topic| {
        let has_heading = matches!(topic.replication_factor.origin, Origin::File(_));
        topic.settings.get(MIN_ISR).is_none() && (!has_heading || kafka.version() < (2, 4, 0))
    };
    let is_hidden = reader.home.is_none() && listed().any(hides_min_isr);
    if lacks_offsets {
        reader.note(None, Problem::NoOffsetsTopic);
    }
    if is_hidden {
        reader.note(None, Problem::HiddenMinIsr);
    } else if !has_min_isr {
        reader.note(None, Problem::NoMinIsr);
    }
}
