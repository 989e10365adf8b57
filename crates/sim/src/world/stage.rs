//! The initial state of a run. Every broker is registered, unfenced and running, every topic
//! exists, every replica is in sync and empty, and the clients are about to start.

use crate::schedule::BrokerSpec;
use crate::world::host::HostId;
use crate::world::layout::{Layout, creation};
use crate::world::log_dirs::directories;
use crate::world::network::Network;
use crate::world::process::NodeProcess;
use crate::world::rng::{Purpose, Rng};
use crate::world::{Content, World, clients};
use highwater_protocol::admin::Admin;
use highwater_protocol::broker::Broker;

use highwater_protocol::controller::Controller;
use highwater_protocol::group::place_offsets_topic;
use highwater_protocol::internal::TopicRole;
use highwater_protocol::message::{Assignment, NewTopic, SessionId};
use highwater_protocol::metadata::{BrokerRegistration, Directories, MetadataImage};
use highwater_protocol::program::StandIn;
use highwater_protocol::zookeeper::ZooKeeper;
use highwater_protocol::{Command, FactId, Input, Node, NodeId, Outbox, Time};
use std::rc::Rc;

/// Builds the initial world. The first controller's events stay in the outbox, as if it had just
/// been stepped.
pub(crate) fn set(layout: &Layout) -> World {
    let mut outbox = Outbox::default();
    let processes = processes(layout, &mut outbox);
    let (seed, environment) = (layout.schedule.seed, &layout.schedule.environment);
    // A link's random stream depends on node ids, which stay the same when hosts are added.
    let id = |host: usize| u64::from(layout.node(layout.processes_on(HostId(host))[0]).0);
    let stream = |from: usize, to: usize| id(from) << 16 | id(to);
    let mut network = Network::new(layout.host_count(), environment, seed, stream);
    for settings in &environment.links {
        for (HostId(from), HostId(to)) in layout.links(&settings.link) {
            network.set(from, to, settings);
        }
    }
    let power = Rng::stream(seed, Purpose::PowerLoss, 0);
    let mut world = World::new(layout, processes, network, power);
    world.outbox = outbox;
    start_nodes(layout, &mut world);
    world
}

/// Every process, with the state machine of its role.
fn processes(layout: &Layout, outbox: &mut Outbox) -> Vec<NodeProcess> {
    let schedule = &layout.schedule;
    let (controllers, brokers) = if schedule.features.kraft {
        let mut controller = controller(layout, outbox);
        controller.reserve_ids(layout.numbered_partitions());
        // Only a program asks for a topic by its name.
        for (spec, topic) in
            schedule.topics.iter().zip(&layout.topics).filter(|_| schedule.is_live())
        {
            controller.name_topic(topic.id, &spec.name, outbox);
        }
        schedule.environment.throttles.iter().for_each(|rate| controller.preset(*rate, outbox));
        let brokers = brokers(layout, controller.image(), None);
        let quorum =
            controller.into_quorum(&schedule.voters, quorum_seed(layout, schedule.controller));
        (quorum.into_iter().map(|voter| Node::Controller(Box::new(voter))).collect(), brokers)
    } else {
        let mut zookeeper = zookeeper(layout, outbox);
        schedule.environment.throttles.iter().for_each(|rate| zookeeper.preset(*rate));
        let brokers = brokers(layout, &Rc::new(zookeeper.image().clone()), Some(&zookeeper));
        (vec![Node::ZooKeeper(Box::new(zookeeper))], brokers)
    };
    let mut nodes = vec![None; layout.processes().len()];
    let servers = layout.controllers().zip(controllers).chain(layout.brokers().zip(brokers));
    let producer = |index| Node::Producer(Box::new(clients::producer(layout, index, 0)));
    let consumer = |index| Node::Consumer(Box::new(clients::consumer(layout, index, 0, None)));
    let producers = layout.producers().zip((0..).map(producer));
    let consumers = layout.consumers().zip((0..).map(consumer));
    // A member that has an output takes that producer's place.
    for (process, node) in servers.chain(producers).chain(consumers) {
        nodes[process] = Some(node);
    }
    nodes[layout.admin()] = Some(admin(layout));
    if let Some(process) = layout.program {
        nodes[process] = Some(Node::Program(Box::new(StandIn { last: Input::Start })));
    }
    let running = |(process, node): (usize, Option<Node>)| {
        NodeProcess::running(layout.host(process), node.expect("every process has a role"))
    };
    nodes.into_iter().enumerate().map(running).collect()
}

fn admin(layout: &Layout) -> Node {
    let schedule = &layout.schedule;
    let one = [schedule.controller];
    let controllers = if schedule.voters.is_empty() { &one[..] } else { &schedule.voters };
    let admin = Admin::new(layout.node(layout.admin()), controllers, schedule.environment.admin);
    Node::Admin(Box::new(admin))
}

fn registrations(layout: &Layout) -> Vec<BrokerRegistration> {
    let register = |(i, spec): (usize, &BrokerSpec)| BrokerRegistration {
        broker: spec.id,
        epoch: i as i64,
        directories: directories(spec, 0),
        rack: spec.config.broker_rack,
        ..Default::default()
    };
    let brokers = layout.schedule.brokers.iter().enumerate().map(register);
    // Without brokers the controllers serve clients themselves.
    let in_place = layout.schedule.servers().skip(layout.schedule.brokers.len());
    let in_place = in_place.map(|broker| BrokerRegistration {
        broker,
        directories: Directories::one(1),
        ..Default::default()
    });
    brokers.chain(in_place).collect()
}

fn topics(layout: &Layout) -> Vec<NewTopic> {
    let topics = layout.schedule.topics.iter().zip(&layout.topics);
    let mut topics: Vec<NewTopic> = topics.map(|(spec, topic)| creation(*topic, spec)).collect();
    for role in TopicRole::ALL {
        if let Some(id) = layout.schedule.internal_topic(role) {
            place_internal(layout, role, &mut topics[usize::from(id.0)].assignment);
        }
    }
    topics
}

/// Places every partition of an internal topic, and keeps those that hold a group or an id.
fn place_internal(layout: &Layout, role: TopicRole, assignment: &mut Assignment) {
    let Assignment::Automatic { replication_factor } = *assignment else { return };
    let (schedule, groups) = (&layout.schedule, layout.schedule.environment.keys(role));
    let seed = Rng::stream(schedule.seed, Purpose::Placement, 1 + role as u64).draw();
    let size = (groups.partitions, replication_factor);
    let all = place_offsets_topic(&schedule.features, &registrations(layout), size, seed);
    let all = all.expect("a schedule has the topic only if it has enough brokers");
    let used = groups.used_partitions().into_iter();
    *assignment = Assignment::Manual(used.map(|number| all[usize::from(number)].clone()).collect());
}

fn controller(layout: &Layout, outbox: &mut Outbox) -> Controller {
    let schedule = &layout.schedule;
    Controller::bootstrap(
        schedule.controller,
        schedule.controller_config.clone(),
        schedule.features,
        &registrations(layout),
        &topics(layout),
        Rng::stream(schedule.seed, Purpose::Placement, 0).draw(),
        outbox,
    )
}

/// ZooKeeper with a session for each broker; the first of them is the controller.
fn zookeeper(layout: &Layout, outbox: &mut Outbox) -> ZooKeeper {
    let schedule = &layout.schedule;
    let timeouts = schedule.brokers.iter().map(|spec| spec.config.zookeeper_session_timeout_ms);
    let brokers: Vec<_> = registrations(layout).into_iter().zip(timeouts).collect();
    ZooKeeper::bootstrap(
        schedule.controller,
        schedule.controller_config.clone(),
        &brokers,
        &topics(layout),
        Rng::stream(schedule.seed, Purpose::Placement, 0).draw(),
        outbox,
    )
}

/// The running brokers at the start, as the controller or ZooKeeper has registered them.
fn brokers(layout: &Layout, image: &Rc<MetadataImage>, zookeeper: Option<&ZooKeeper>) -> Vec<Node> {
    let schedule = &layout.schedule;
    let (controller, epoch) =
        zookeeper.map_or((Some(schedule.controller), 1), ZooKeeper::controller);
    let active = controller.map(|controller| (controller, epoch));
    let broker = |spec: &BrokerSpec| {
        let period = match zookeeper {
            None => spec.config.broker_heartbeat_interval_ms,
            Some(_) => spec.config.replica_lag_time_max_ms,
        };
        let mut random = Rng::stream(schedule.seed, Purpose::Phase, u64::from(spec.id.0));
        let broker = Broker::running(
            spec.id,
            schedule.controller,
            spec.config.clone(),
            schedule.features,
            image,
            random.below(period.0.max(1)),
        );
        let sessions = zookeeper.map_or(&[][..], ZooKeeper::sessions);
        let session = sessions.iter().find(|session| session.broker == spec.id);
        let session = session.map(|session| session.id);
        let broker = introduce(layout, broker, active, session);
        Node::Broker(Box::new(broker))
    };
    schedule.brokers.iter().map(broker).collect()
}

/// Gives a broker the address of ZooKeeper or of the controllers' quorum, if there is one, and the
/// active controller, if it is known from the start. It also learns of internal topics and
/// retention.
pub(crate) fn introduce(
    layout: &Layout,
    mut broker: Broker,
    active: Option<(NodeId, i32)>,
    session: Option<SessionId>,
) -> Broker {
    let schedule = &layout.schedule;
    if let Some(partitions) = layout.internal_partitions(TopicRole::Offsets) {
        broker = broker.with_offsets_topic(partitions);
    }
    if schedule.has_transactions() || schedule.is_live() {
        let partitions = layout.internal_partitions(TopicRole::Transactions);
        broker = broker.with_transactions(partitions.unwrap_or_default());
    }
    if layout.has_retention {
        broker = broker.with_retention();
    }
    let seed = quorum_seed(layout, broker.id());
    if schedule.features.kraft {
        let timeout = schedule.controller_config.broker_session_timeout_ms;
        return broker.with_session_timeout(timeout).with_voters(&schedule.voters, active, seed);
    }
    let config = schedule.controller_config.clone();
    broker.with_zookeeper(schedule.controller, config, active, session)
}

fn quorum_seed(layout: &Layout, node: NodeId) -> u64 {
    Rng::stream(layout.schedule.seed, Purpose::Quorum, node.0.into()).draw()
}

/// Servers and the admin client start at once, producers and consumers when the schedule says so.
fn start_nodes(layout: &Layout, world: &mut World) {
    let mut start = |process: usize, at: Time| {
        world.hand(process, at, FactId::NONE, Content::Start { incarnation: 0 });
    };
    let starts_at_once = |process: &usize| {
        let roles = layout.roles(*process);
        roles.producer.is_none() && roles.consumer.is_none()
    };
    layout.processes().filter(starts_at_once).for_each(|process| start(process, Time::ZERO));
    let producers = layout.producers().zip(&layout.schedule.producers);
    let producers = producers.filter(|(_, spec)| spec.config.input.is_none());
    producers.clone().for_each(|(process, spec)| start(process, spec.start));
    let consumers = layout.consumers().zip(&layout.schedule.consumers);
    consumers.for_each(|(process, spec)| start(process, spec.start));
    for (process, spec) in producers.filter(|(_, spec)| spec.interval.is_some()) {
        let command = Command::SetRate {
            interval: spec.interval,
            fraction: spec.fraction,
            count: spec.count,
        };
        world.hand(process, spec.start, FactId::NONE, Content::Command(command));
    }
}
