//! The faults in the script, and those that can be added.

use super::Snapshot;
use super::look::look;
use crate::engine::{self, Fault, Script};
use crate::i18n::{self, Lang};
use crate::msg::{FaultChange, Msg};
use crate::text::duration;
use crate::view::{self, Entry, FaultChoices, Icon, View};
use highwater_explain::message;
use highwater_protocol::{Micros, Time};
use highwater_scenario::ast::{Action, LinkVerb, LogDirVerb, NodeRef, ProcessVerb};
use highwater_sim::schedule::{Client, Endpoint, Rack};

/// The length of a fault when the reader first gives it an end.
const LENGTH: Micros = Micros::from_secs(2);

/// The faults of a script and what undoes them. In a frame there is no script to show.
pub fn faults(script: &Script, embed: bool, lang: Lang) -> View {
    let faults = engine::faults(script).into_iter().map(|fault| view::Fault {
        line: fault.line,
        time: fault.time,
        length: fault.length,
        look: look(&fault.action, fault.length, lang),
        changes: changes(&fault, embed, lang),
    });
    View::Faults(faults.collect())
}

impl Snapshot<'_> {
    /// Faults that can be added at an instant, for the broker, rack, client and link's ends at
    /// these indices; by default the partition's leader. They depend on which brokers are up at
    /// that instant, which can differ from the one shown.
    pub fn fault_choices(
        &self,
        time: Time,
        [broker, rack, client]: [Option<usize>; 3],
        ends: Option<[usize; 2]>,
    ) -> View {
        let Some(view) = self.done.run.view_at(time) else { return View::Nothing };
        let (names, schedule) = (self.done.names(self.lang), &self.done.plan.schedule);
        let leader = view.metadata.partition(self.partition).and_then(|p| p.leader);
        let leader = view.brokers.iter().position(|view| Some(view.broker) == leader).unwrap_or(0);
        let chosen = broker.unwrap_or(leader);
        let [from, to] = ends.unwrap_or([leader, usize::from(leader == 0)]);
        let brokers = view.brokers.iter().map(|view| Endpoint::Node(view.broker));
        let producers = (0..schedule.producers.len() as u16).map(Endpoint::Producer);
        let consumers = (0..schedule.consumers.len() as u16).map(Endpoint::Consumer);
        let controller = [Endpoint::Node(self.controller_node())];
        let racks: Vec<(u16, &Rack)> = schedule.racks().collect();
        let all = brokers.chain(controller).chain(producers).chain(consumers);
        let all: Vec<Endpoint> = all.chain(racks.iter().map(|it| Endpoint::Rack(it.0))).collect();
        let name = |end: &Endpoint| match *end {
            Endpoint::Node(node) => names.label(node),
            Endpoint::Producer(index) => names.producer(index),
            Endpoint::Consumer(index) => names.consumer(index),
            Endpoint::Everyone | Endpoint::Program => String::new(),
            Endpoint::Rack(rack) => message::texts(self.lang).rack(schedule.rack_name(rack)),
        };
        let linked = all.get(from).zip(all.get(to));
        let broker = view.brokers.get(chosen);
        let mut process =
            broker.map_or_else(Vec::new, |b| self.process_faults(b.process, b.broker));
        process.extend(broker.into_iter().flat_map(|b| self.slowness_faults(b)));
        process.extend(self.roll());
        let has_leader = |(_, rack): &(u16, &Rack)| {
            view.brokers.get(leader).is_some_and(|leader| rack.nodes.contains(&leader.broker))
        };
        let rack = rack.or_else(|| racks.iter().position(has_leader)).unwrap_or(0);
        let of_rack = racks.get(rack).map(|(number, _)| self.rack_faults(*number, &view.brokers));
        let clients = all.iter().filter_map(|end| match *end {
            Endpoint::Producer(index) => Some(Client::Producer(index)),
            Endpoint::Consumer(index) => Some(Client::Consumer(index)),
            _ => None,
        });
        let (clients, client): (Vec<Client>, _) = (clients.collect(), client.unwrap_or(0));
        View::FaultChoices(FaultChoices {
            clients: (clients.iter().map(|it| name(&(*it).into())).collect(), client),
            client: clients.get(client).map_or_else(Vec::new, |it| self.client_faults(*it, time)),
            racks: (racks.iter().map(|it| name(&Endpoint::Rack(it.0))).collect(), rack),
            rack: of_rack.unwrap_or_default(),
            brokers: (view.brokers.iter().map(|view| names.label(view.broker)).collect(), chosen),
            process,
            disks: broker.map_or_else(Vec::new, |b| self.disk_faults(b)),
            ends: (all.iter().map(name).collect(), [from, to]),
            link: linked.map_or_else(Vec::new, |(from, to)| self.link_faults(*from, *to)),
            controller: self.process_faults(view.controller, self.controller_node()),
        })
    }
}

/// The changes that can be made to a fault.
fn changes(fault: &Fault, embed: bool, lang: Lang) -> Vec<Entry> {
    let x = i18n::texts(lang);
    let entry = |id: &str, icon, words, help: &str, msg| Entry {
        id: id.to_owned(),
        icon,
        words,
        help: help.to_owned(),
        msg,
    };
    let change = |change| Msg::ChangeFault(fault.line, change);
    let mut entries: Vec<Entry> = Vec::new();
    for verb in others(&fault.action) {
        let Action::Process { node, .. } = &fault.action else { continue };
        let other = Action::Process { verb, node: node.clone() };
        let look = look(&other, fault.length, lang);
        let msg = change(FaultChange::Verb(verb));
        entries.push(entry("Verb", look.icon, look.words, x.fault_instead, msg));
    }
    if fault.length.is_some() {
        let msg = change(FaultChange::Length(None));
        entries.push(entry("Endless", Icon::End, x.fault_endless.to_owned(), "", msg));
    } else if can_end(&fault.action) {
        let words = x.fault_ends(&duration(LENGTH));
        let msg = change(FaultChange::Length(Some(LENGTH)));
        entries.push(entry("Length", Icon::End, words, x.fault_ends_help, msg));
    }
    if !embed {
        let msg = Msg::Jump(fault.line, 1);
        entries.push(entry("Jump", Icon::Open, x.fault_jump.to_owned(), "", msg));
    }
    let msg = change(FaultChange::Remove);
    entries.push(entry("Remove", Icon::Close, x.fault_remove.to_owned(), "", msg));
    entries
}

/// Other faults of the same broker, rack or controller, to replace this one.
fn others(action: &Action) -> Vec<ProcessVerb> {
    use ProcessVerb::{Crash, Pause, PowerLoss, Stop};
    let Action::Process { verb, node } = action else { return Vec::new() };
    let faults: &[ProcessVerb] = match node.value {
        NodeRef::Brokers(_) | NodeRef::Racks(_) => &[Crash, PowerLoss, Stop, Pause],
        NodeRef::Controller | NodeRef::Controllers(_) | NodeRef::ZooKeeper => &[Crash, Pause],
        NodeRef::Producer(_) | NodeRef::Consumer(_) => &[Crash, Pause],
        _ => &[],
    };
    match faults.contains(verb) {
        true => faults.iter().copied().filter(|other| other != verb).collect(),
        false => Vec::new(),
    }
}

fn can_end(action: &Action) -> bool {
    match action {
        Action::Link { verb, .. } => *verb != LinkVerb::Heal,
        Action::LogDir { verb, .. } => *verb == LogDirVerb::Fail,
        Action::Space { fills, .. } => *fills,
        Action::SlowDisk { .. } | Action::SlowBroker { .. } => true,
        action => !others(action).is_empty(),
    }
}
