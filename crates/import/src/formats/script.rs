//! A script's cluster, topics and clients. Its actions are left out.

use crate::allowed::Level;
use crate::deployment::Tool;
use crate::note::Problem;
use crate::reader::Reader;
use crate::setup::*;
use highwater_protocol::NodeId;
use highwater_protocol::group::OFFSETS_TOPIC;
use highwater_protocol::message::Assignment;
use highwater_scenario::ast::{self, ClientLine, Statement, TopicLine};
use highwater_scenario::libraries::Library;
use highwater_scenario::{Plan, Severity, compile};

pub(crate) fn read(text: &str, start: Place, reader: &mut Reader) -> Result<(), Problem> {
    let compiled = compile(text);
    let Some(plan) = &compiled.plan else {
        let first = compiled.diagnostics.into_iter().find(|it| it.severity() == Severity::Error);
        return Err(first.map_or(Problem::Unrecognised, |first| Problem::InScript(Box::new(first))));
    };
    let (schedule, origin) = (&plan.schedule, Origin::File(start));
    reader.version(&plan.generation.to_string(), origin);
    let metadata = if schedule.features.kraft { Metadata::KRaft } else { Metadata::ZooKeeper };
    reader.metadata = Some(origin.of(metadata));
    reader.home = Some(Home { place: start, notation: Notation::Script });
    reader.cluster.deployed_by(Tool::Script);
    reader.has_all_nodes = true;
    add_nodes(plan, origin, reader);
    let version = plan.generation.version();
    let statements = compiled.script.statements();
    for (line, statement) in
        statements.filter(|(it, _)| it.era.is_none_or(|era| era.covers(version)))
    {
        read_statement(statement, Place { line: line.number, ..start }, plan, reader);
    }
    Ok(())
}

/// A single controller stands for a quorum that never fails, so it is no node here.
fn add_nodes(plan: &Plan, origin: Origin, reader: &mut Reader) {
    let schedule = &plan.schedule;
    let brokers = schedule.brokers.iter().map(|spec| (spec.id, Roles::Broker));
    for (id, roles) in brokers.chain(schedule.voters.iter().map(|id| (*id, Roles::Controller))) {
        let mut node = Node::new(origin.of(id.0.into()), origin.of(roles));
        let rack = schedule.environment.racks.iter().find(|rack| rack.nodes.contains(&id));
        rack.into_iter()
            .for_each(|it| node.settings.set(Setting::new("broker.rack", &it.name, origin)));
        reader.add_node(Node { is_described: true, ..node });
    }
}

fn read_statement(statement: &Statement, place: Place, plan: &Plan, reader: &mut Reader) {
    let server = |written| {
        let mut settings = settings(Level::Server, written, place);
        settings.retain(|setting| setting.name != "broker.rack");
        settings
    };
    // With eligible leader replicas the controller's minimum counts, and otherwise the brokers'.
    let has_elr = plan.schedule.features.eligible_leader_replicas;
    match statement {
        Statement::Cluster(written) => reader.cluster.set_all(server(written)),
        Statement::Controller { ids, settings, .. } => {
            let mut settings = server(settings);
            settings.retain(|setting| has_elr || setting.name != MIN_ISR);
            reader.cluster.set_all(settings);
            for id in ids.iter().flat_map(|ids| ids.value.iter()) {
                reader.nodes.entry(id.into()).and_modify(|node| node.origin = Origin::File(place));
            }
        }
        Statement::Brokers { ids, settings } => {
            let mut settings = server(settings);
            settings.retain(|setting| !has_elr || setting.name != MIN_ISR);
            for id in ids.value.iter() {
                let Some(node) = reader.nodes.get_mut(&id.into()) else { continue };
                node.origin = Origin::File(place);
                node.settings.set_all(settings.clone());
            }
        }
        Statement::Topic(line) => read_topic(line, place, plan, reader),
        Statement::Producer(line) => read_client(ClientKind::Producer, line, place, plan, reader),
        Statement::Consumer(line) => read_client(ClientKind::Consumer, line, place, plan, reader),
        _ => {}
    }
}

/// The language has checked the values, which may have units.
fn settings(level: Level, written: &[ast::Setting], place: Place) -> Settings {
    let mut settings = Settings::default();
    for setting in written {
        if let Some((allowed, value)) =
            level.find(&setting.key.value).zip(setting.value.value.word())
        {
            settings.set(Setting::new(allowed.name, value, Origin::File(place)));
        }
    }
    settings
}

fn read_topic(line: &TopicLine, place: Place, plan: &Plan, reader: &mut Reader) {
    let Some(spec) = plan.schedule.topics.iter().find(|it| it.name == line.name.value) else {
        return;
    };
    let origin = Origin::File(place);
    let topic = reader.topic(&spec.name, origin);
    topic.partition_count = origin.of(spec.partitions.into());
    let is_given = |key| ast::Setting::find(&line.settings, key).is_some();
    if is_given("replicas") || is_given("replication.factor") || spec.name == OFFSETS_TOPIC {
        topic.replication_factor = origin.of(spec.replication_factor().into());
    }
    topic.settings.deployed_by(Tool::Script);
    topic.settings.set_all(settings(Level::Topic, &line.settings, place));
    if let Assignment::Manual(lists) = &spec.assignment {
        let partition = |(number, list): (u32, &Vec<NodeId>)| {
            let replicas = list.iter().map(|id| id.0.into()).collect();
            Partition { number, place, replicas, state: None }
        };
        topic.partitions.extend((0..).zip(lists).map(partition));
    }
}

fn read_client(
    kind: ClientKind,
    line: &ClientLine,
    place: Place,
    plan: &Plan,
    reader: &mut Reader,
) {
    let origin = Origin::File(place);
    let topics = plan.schedule.topics.iter().map(|topic| &*topic.name);
    let named = ast::Setting::find(&line.settings, "topic").and_then(|it| it.value.value.word());
    let topic = named.or(topics.min_by_key(|name| *name == OFFSETS_TOPIC));
    let topic = topic.map(|name| origin.of(name.to_owned()));
    let library = Library::of(&line.settings);
    let written: Vec<ast::Setting> = line.settings.iter().map(|it| library.translate(it)).collect();
    let mut settings = settings(kind.level(), &written, place);
    if ast::Setting::find(&written, CLIENT).is_some() {
        settings.set(Setting::new(CLIENT, library.name, origin));
    }
    reader.clients.push(Client { kind, origin, topic, settings });
}
