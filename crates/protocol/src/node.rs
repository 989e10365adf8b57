//! Any node: one input, one step, every effect in the outbox.

use crate::admin::Admin;
use crate::broker::Broker;
use crate::consumer::Consumer;
use crate::controller::Controller;
use crate::io::{Input, Outbox};
use crate::message::Envelope;
use crate::producer::Producer;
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
}

impl Node {
    /// Handles one input; effects and facts go into `out`, which tells the time. Returns when
    /// [`Input::Timeout`] is due next.
    #[inline(always)]
    pub fn step(&mut self, input: &Input<&Envelope>, out: &mut Outbox) -> Time {
        match self {
            Node::Broker(node) => {
                node.step(input, out);
                node.next_timeout()
            }
            Node::Producer(node) => {
                node.step(input, out);
                node.next_timeout()
            }
            _ => self.step_other(input, out),
        }
    }

    /// Most steps of a run are those of brokers and producers. Kept apart, the code of the others
    /// takes no room in the processor's cache.
    #[inline(never)]
    fn step_other(&mut self, input: &Input<&Envelope>, out: &mut Outbox) -> Time {
        let owned = || input.map(|&envelope| envelope.clone());
        match self {
            Node::Controller(node) => node.step(owned(), out),
            Node::ZooKeeper(node) => node.step(owned(), out),
            Node::Consumer(node) => node.step(input, out),
            Node::Admin(node) => node.step(owned(), out),
            Node::Broker(_) | Node::Producer(_) => unreachable!("they have made their step"),
        }
        self.next_timeout()
    }

    /// When [`Input::Timeout`] is due next; [`Time::NEVER`] if nothing is waited for.
    pub fn next_timeout(&self) -> Time {
        match self {
            Node::Controller(node) => node.next_timeout(),
            Node::ZooKeeper(node) => node.next_timeout(),
            Node::Broker(node) => node.next_timeout(),
            Node::Producer(node) => node.next_timeout(),
            Node::Consumer(node) => node.next_timeout(),
            Node::Admin(node) => node.next_timeout(),
        }
    }

    /// Whether the node accepts connections. A broker does not until it is unfenced (R6.8).
    pub fn is_listening(&self) -> bool {
        match self {
            Node::Controller(_) | Node::ZooKeeper(_) => true,
            Node::Broker(node) => node.is_listening(),
            Node::Producer(_) | Node::Consumer(_) | Node::Admin(_) => false,
        }
    }
}
