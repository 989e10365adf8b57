//! The stage before the run: every broker registered, unfenced and running, every topic there,
//! every replica in sync and empty, clients about to start.

use crate::schedule::BrokerSpec;
use crate::world::faults::each;
use crate::world::layout::{CONTROLLER, Layout, creation};
use crate::world::log_dirs::directories;
use crate::world::network::Network;
use crate::world::process::Machine;
use crate::world::rng::{Purpose, Rng};
use crate::world::{Content, World};
use highwater_protocol::admin::Admin;
use highwater_protocol::broker::Broker;
use highwater_protocol::consumer::Consumer;
use highwater_protocol::controller::Controller;
use highwater_protocol::message::{NewTopic, SessionId};
use highwater_protocol::metadata::{BrokerRegistration, Directories, MetadataImage};
use highwater_protocol::producer::Producer;
use highwater_protocol::zookeeper::ZooKeeper;
use highwater_protocol::{Command, FactId, Node, NodeId, Outbox, PartitionId, Time};
use std::rc::Rc;

/// Sets the stage. The controller's first events stay in the outbox, as a step of its machine.
pub(crate) fn set(layout: &Layout) -> World {
    let mut outbox = Outbox::default();
    let voters = &layout.schedule.voters;
    let mut others = Vec::new();
    let mut machines = if layout.schedule.features.kraft {
        let controller = controller(layout, &mut outbox);
        let mut machines = brokers(layout, controller.image(), None);
        let seed = quorum_seed(layout, layout.schedule.controller);
        let controllers = controller.into_quorum(voters, seed);
        let machine = |controller| Machine::running(Node::Controller(Box::new(controller)));
        let mut controllers = controllers.into_iter().map(machine);
        machines.splice(..0, controllers.next());
        others.extend(controllers);
        machines
    } else {
        let zookeeper = zookeeper(layout, &mut outbox);
        let image = Rc::new(zookeeper.image().clone());
        let mut machines = brokers(layout, &image, Some(&zookeeper));
        machines.insert(CONTROLLER, Machine::running(Node::ZooKeeper(Box::new(zookeeper))));
        machines
    };
    machines.extend(producers(layout));
    machines.extend(consumers(layout));
    let one = [layout.schedule.controller];
    let controllers = if voters.is_empty() { &one[..] } else { voters };
    let admin =
        Admin::new(layout.nodes[layout.admin()], controllers, layout.schedule.environment.admin);
    machines.push(Machine::running(Node::Admin(Box::new(admin))));
    machines.extend(others);
    debug_assert_eq!(machines.len(), layout.machines(), "every place is taken");

    let seed = layout.schedule.seed;
    let stream = |from: usize, to: usize| {
        u64::from(layout.nodes[from].0) << 16 | u64::from(layout.nodes[to].0)
    };
    let environment = &layout.schedule.environment;
    let mut network = Network::new(machines.len(), environment, seed, stream);
    for settings in &environment.links {
        each(layout, &settings.link, |from, to| network.set(from, to, settings));
    }
    let power = Rng::stream(seed, Purpose::PowerLoss, 0);
    let mut world = World::new(layout, machines, network, power);
    world.outbox = outbox;
    start_nodes(layout, &mut world);
    world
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
    topics.map(|(spec, topic)| creation(*topic, spec)).collect()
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
fn brokers(
    layout: &Layout,
    image: &Rc<MetadataImage>,
    zookeeper: Option<&ZooKeeper>,
) -> Vec<Machine> {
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
        Machine::running(Node::Broker(Box::new(broker)))
    };
    schedule.brokers.iter().map(broker).collect()
}

/// Gives a broker the address of ZooKeeper or of the controllers' quorum, if there is one, and the
/// active controller, if it is known from the start.
pub(crate) fn introduce(
    layout: &Layout,
    broker: Broker,
    active: Option<(NodeId, i32)>,
    session: Option<SessionId>,
) -> Broker {
    let schedule = &layout.schedule;
    let seed = quorum_seed(layout, broker.id());
    if schedule.features.kraft {
        return broker.with_voters(&schedule.voters, active, seed);
    }
    let config = schedule.controller_config.clone();
    broker.with_zookeeper(schedule.controller, config, active, session)
}

fn quorum_seed(layout: &Layout, node: NodeId) -> u64 {
    Rng::stream(layout.schedule.seed, Purpose::Quorum, node.0.into()).draw()
}

fn producers(layout: &Layout) -> impl Iterator<Item = Machine> + '_ {
    layout.producers().zip(&layout.schedule.producers).map(|(machine, spec)| {
        let producer = Producer::new(
            layout.nodes[machine],
            spec.config.clone(),
            layout.schedule.features,
            partitions(layout, spec.topic, spec.partition),
            layout.schedule.servers().collect(),
            client_seed(layout, machine),
        );
        Machine::running(Node::Producer(Box::new(producer)))
    })
}

fn consumers(layout: &Layout) -> impl Iterator<Item = Machine> + '_ {
    layout.consumers().zip(&layout.schedule.consumers).map(|(machine, spec)| {
        let consumer = Consumer::new(
            layout.nodes[machine],
            spec.config.clone(),
            layout.schedule.features,
            partitions(layout, spec.topic, spec.partition),
            layout.schedule.servers().collect(),
            client_seed(layout, machine),
        );
        Machine::running(Node::Consumer(Box::new(consumer)))
    })
}

/// The partitions of a client.
///
/// # Panics
/// If the schedule names a topic or partition that is not there.
fn partitions(layout: &Layout, topic: u16, partition: Option<u16>) -> Vec<PartitionId> {
    assert!(usize::from(topic) < layout.schedule.topics.len(), "a client's topic is there");
    let topic = layout.topics[usize::from(topic)];
    let Some(index) = partition else { return topic.partitions().collect() };
    let partition = topic.partition(index);
    assert!(partition.is_some(), "a client's partition is there");
    partition.into_iter().collect()
}

fn client_seed(layout: &Layout, machine: usize) -> u64 {
    let node = u64::from(layout.nodes[machine].0);
    Rng::stream(layout.schedule.seed, Purpose::Client, node).draw()
}

/// Servers make their first move at once, clients when the schedule says so.
fn start_nodes(layout: &Layout, world: &mut World) {
    let mut start = |machine: usize, at: Time| {
        world.hand(machine, at, FactId::NONE, Content::Start { incarnation: 0 });
    };
    (CONTROLLER..layout.brokers().end).for_each(|machine| start(machine, Time::ZERO));
    start(layout.admin(), Time::ZERO);
    layout.controllers().skip(1).for_each(|machine| start(machine, Time::ZERO));
    let producers = layout.producers().zip(&layout.schedule.producers);
    producers.clone().for_each(|(machine, spec)| start(machine, spec.start));
    let consumers = layout.consumers().zip(&layout.schedule.consumers);
    consumers.for_each(|(machine, spec)| start(machine, spec.start));
    for (machine, spec) in producers.filter(|(_, spec)| spec.interval.is_some()) {
        let command = Command::SetRate {
            interval: spec.interval,
            fraction: spec.fraction,
            count: spec.count,
        };
        world.hand(machine, spec.start, FactId::NONE, Content::Command(command));
    }
}
