//! Any node: one input, one step, every effect in the outbox.

use crate::admin::Admin;
use crate::broker::Broker;
use crate::consumer::Consumer;
use crate::controller::Controller;
use crate::io::{Input, Outbox};
use crate::message::Envelope;
use crate::producer::Producer;
use crate::program::StandIn;
use crate::time::Time;
use crate::zookeeper::ZooKeeper;

#[derive(Clone, Debug)]
pub enum Node {
    Controller(Box<Controller>),
    ZooKeeper(Box<ZooKeeper>),
    Broker(Box<Broker>),
    Producer(Box<Producer>),
    Consumer(Box<Consumer>),
    Admin(Box<Admin>),
    Program(Box<StandIn>),
}

impl Node {
    /// Handles one input at the time that `out` holds, and writes all effects and events to `out`.
    /// Returns the time at which [`Input::Timeout`] is due next.
    pub fn step(&mut self, input: &Input<&Envelope>, out: &mut Outbox) -> Time {
        let owned = || input.map(|&envelope| envelope.clone());
        match self {
            Node::Controller(node) => node.step(owned(), out),
            Node::ZooKeeper(node) => node.step(owned(), out),
            Node::Broker(node) => node.step(input, out),
            Node::Producer(node) => node.step(input, out),
            Node::Consumer(node) => node.step(input, out),
            Node::Admin(node) => node.step(owned(), out),
            Node::Program(node) => node.step(owned(), out),
        }
        self.next_timeout()
    }

    /// When [`Input::Timeout`] is due next; [`Time::NEVER`] if no timer is set.
    pub fn next_timeout(&self) -> Time {
        match self {
            Node::Controller(node) => node.next_timeout(),
            Node::ZooKeeper(node) => node.next_timeout(),
            Node::Broker(node) => node.next_timeout(),
            Node::Producer(node) => node.next_timeout(),
            Node::Consumer(node) => node.next_timeout(),
            Node::Admin(node) => node.next_timeout(),
            Node::Program(_) => Time::NEVER,
        }
    }

    /// Whether the node accepts connections. A broker does not until it is unfenced (R6.8).
    pub fn is_listening(&self) -> bool {
        match self {
            Node::Controller(_) | Node::ZooKeeper(_) => true,
            Node::Broker(node) => node.is_listening(),
            Node::Producer(_) | Node::Consumer(_) | Node::Admin(_) | Node::Program(_) => false,
        }
    }
}
