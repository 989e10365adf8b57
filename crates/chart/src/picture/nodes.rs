//! What the parts of the picture are called, for people and in `data-` marks.

use super::ClusterPicture;
use super::content::Instant;
use super::rendered::{Node, Party};
use crate::terms::Term;
use highwater_sim::schedule::Endpoint;
use highwater_sim::{Process, Run};

impl ClusterPicture {
    /// What a node is called, such as `broker 1`.
    pub fn name_of(&self, run: &Run, node: Node) -> String {
        let (names, words, schedule) = (super::names(run, self.lang), self.words(), run.schedule());
        match node {
            Node::Broker(id) => names.words.broker(&id.to_string()),
            Node::Controller(_) if !schedule.features.kraft => "ZooKeeper".to_owned(),
            Node::Controller(_) if schedule.voters.len() <= 1 => names.words.controller.to_owned(),
            Node::Controller(address) => {
                names.words.named_controller(&schedule.node_id(address).to_string())
            }
            Node::Rack(rack) => names.words.rack(schedule.rack_name(rack)),
            Node::Producer(index) => words.producer(names.producer(index.into())),
            Node::Consumer(index) => words.consumer(names.consumer(index.into())),
            Node::Group(index) => names.words.group(names.group(index.into())),
            Node::Link(one, other) => {
                words.link(&self.name_of_party(run, one), &self.name_of_party(run, other))
            }
            Node::Crash(id) => names.words.says(words.crash, &self.name_of(run, Node::Broker(id))),
            Node::Start(id) => names.words.says(words.start, &self.name_of(run, Node::Broker(id))),
            Node::More(id) => names.words.says(words.more, &self.name_of(run, Node::Broker(id))),
            Node::Lost => words.list_lost.to_owned(),
            Node::Send(index) => names.words.says(words.send_one, names.producer(index.into())),
            Node::Partition(id) => names.partition(id),
            Node::Log(id) | Node::Record(id, _) => {
                words.records_of(&self.name_of(run, Node::Broker(id)))
            }
            Node::Cluster => words.whole.to_owned(),
            Node::Program => highwater_words::texts(self.lang).why.program(names.program()),
        }
    }

    pub(super) fn name_of_party(&self, run: &Run, party: Party) -> String {
        match node_of(run, party) {
            Node::Controller(_) if run.schedule().features.kraft => {
                self.words().the_controller.to_owned()
            }
            node => self.name_of(run, node),
        }
    }
}

impl Node {
    /// What explains its name.
    pub(super) fn term(self) -> Term {
        match self {
            Node::Controller(_) => Term::Controller,
            Node::Rack(_) => Term::Rack,
            Node::Producer(_) => Term::Producer,
            Node::Consumer(_) => Term::Consumer,
            Node::Group(_) => Term::Group,
            Node::Partition(_) => Term::Partition,
            Node::Program => Term::Program,
            _ => Term::Broker,
        }
    }
}

pub(super) fn node_of(run: &Run, party: Party) -> Node {
    match party {
        Party::Producer(index) => Node::Producer(index),
        Party::Broker(id) => Node::Broker(id),
        Party::Consumer(index) => Node::Consumer(index),
        Party::Program => Node::Program,
        Party::Controller => Node::Controller(run.schedule().controller),
    }
}

impl Instant<'_> {
    pub(super) fn is_rack_down(&self, rack: u16) -> bool {
        let nodes = Endpoint::Rack(rack).rack_nodes(self.run.racks());
        nodes.iter().all(|id| self.probe.process(*id) == Process::Down)
    }

    pub(super) fn state_mark(&self, node: Node) -> &'static str {
        let process = match node {
            Node::Broker(id) | Node::Controller(id) => self.probe.process(id),
            Node::Producer(index) => self.probe.process(self.run.producer_node(index.into())),
            Node::Consumer(index) => self.probe.process(self.run.consumer_node(index.into())),
            Node::Rack(rack) if self.is_rack_down(rack) => Process::Down,
            _ => Process::Running,
        };
        match process {
            Process::Down => "down",
            Process::Paused => "paused",
            _ => "",
        }
    }

    pub(super) fn mark(&self, node: Node) -> String {
        let (names, schedule) = (self.names(), self.run.schedule());
        match node {
            Node::Broker(id) => format!("broker-{id}"),
            Node::Controller(_) if !schedule.features.kraft => "zookeeper".to_owned(),
            Node::Controller(address) => format!("controller-{}", schedule.node_id(address)),
            Node::Rack(rack) => format!("rack-{}", schedule.rack_name(rack)),
            Node::Producer(index) => format!("producer-{}", names.producer(index.into())),
            Node::Consumer(index) => format!("consumer-{}", names.consumer(index.into())),
            Node::Group(index) => format!("group-{}", names.group(index.into())),
            Node::Link(one, other) => {
                let [one, other] = [one, other].map(|party| self.mark(node_of(self.run, party)));
                format!("link-{one}-{other}")
            }
            Node::Crash(id) => format!("crash-{id}"),
            Node::Start(id) => format!("start-{id}"),
            Node::More(id) => format!("more-{id}"),
            Node::Lost => "lost".to_owned(),
            Node::Send(index) => format!("send-{}", names.producer(index.into())),
            Node::Partition(id) => format!("partition-{}", names.partition(id)),
            Node::Log(id) | Node::Record(id, _) => format!("log-{id}"),
            Node::Cluster => "cluster".to_owned(),
            Node::Program => format!("program-{}", names.program()),
        }
    }
}
