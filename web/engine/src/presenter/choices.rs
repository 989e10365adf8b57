//! What can be made to happen, by what it happens to. Every menu of faults is made from this.

use super::Snapshot;
use super::look::look;
use crate::engine;
use crate::msg::Msg;
use crate::view::Entry;
use highwater_protocol::{Micros, NodeId, Time};
use highwater_scenario::Names;
use highwater_scenario::ast::{Ids, NodeRef};
use highwater_sim::schedule::{ACTIVE_CONTROLLER, Client, ClientVerb, Endpoint, LinkSpec};
use highwater_sim::view::{BrokerView, LogDirView};
use highwater_sim::{Action, Process};

impl Snapshot<'_> {
    /// What can be done to the process of a broker or the controller in this state.
    pub fn process_faults(&self, process: Process, node: NodeId) -> Vec<Entry> {
        let x = self.x;
        let crash = match self.done.plan.schedule.broker(node).is_none() {
            true => (Action::Crash(node), x.do_crash_controller_help),
            false => (Action::Crash(node), x.do_crash_help),
        };
        self.entries(match process {
            Process::Down => vec![(Action::Start(node), x.do_start_help)],
            Process::Paused => vec![(Action::Resume(node), x.do_resume_help), crash],
            Process::Running | Process::Starting | Process::Stopping => {
                let stop = (Action::Stop(node), x.do_stop_help);
                vec![crash, stop, (Action::Pause(node), x.do_pause_help)]
            }
        })
    }

    /// What can be done to a producer or a consumer as it is at an instant.
    pub fn client_faults(&self, client: Client, time: Time) -> Vec<Entry> {
        let (x, run) = (self.x, &self.done.run);
        let (node, member) = match client {
            Client::Producer(index) => (run.producer_node(index.into()), None),
            Client::Consumer(index) => {
                let spec = run.schedule().consumers.get(usize::from(index));
                (run.consumer_node(index.into()), spec.filter(|it| it.group().is_some()))
            }
        };
        let words = |verb| Names::new(run.schedule()).action(&Action::Client(client, verb));
        // Only a pause that outlasts its session costs a member its partitions.
        let pause =
            member.map_or(Micros::ZERO, |it| it.config.session_timeout_ms) + Micros::from_secs(5);
        let crash = ("Crash", words(ClientVerb::Crash), x.do_crash_client_help);
        let all = match run.probe(time, |probe| probe.process(node)) {
            Process::Down => vec![("Start", words(ClientVerb::Start), "")],
            Process::Paused => vec![("Resume", words(ClientVerb::Resume), ""), crash],
            _ => {
                let again = ("Restart", format!("{} for 1s", crash.1), x.do_restart_client_help);
                let pause =
                    ("Pause", format!("{} for {pause}", words(ClientVerb::Pause)), x.do_pause_help);
                let stop = member.map(|_| ("Stop", words(ClientVerb::Stop), x.do_stop_member_help));
                [crash, again, pause].into_iter().chain(stop).collect()
            }
        };
        all.into_iter().filter_map(|(id, words, help)| self.entry(id, words, help)).collect()
    }

    /// What can be done to a broker's disks. A log directory that works can fail, a failed one can
    /// be replaced.
    pub fn disk_faults(&self, broker: &BrokerView) -> Vec<Entry> {
        let (x, id) = (self.x, broker.broker);
        let pace = match broker.pace.write {
            Micros::ZERO => (Action::SlowDisk(id, Micros::from_millis(200)), x.do_slow_disk_help),
            _ => (Action::SlowDisk(id, Micros::ZERO), x.do_heal_disk_help),
        };
        let first = match broker.process {
            Process::Down => (Action::Wipe(id), x.do_wipe_help),
            _ => (Action::PowerLoss(id), x.do_power_loss_help),
        };
        let dir = |(place, dir): (u8, &LogDirView)| match dir.failed {
            false => (Action::FailLogDir { node: id, dir: place }, x.do_fail_dir_help),
            true => (Action::ReplaceLogDir { node: id, dir: place }, x.do_replace_dir_help),
        };
        let room = match self.done.run.probe(self.view.time, |probe| probe.disk_use(id)) {
            Some(100) => (Action::FreeDisk { node: id, dir: None }, x.do_free_help),
            _ => (Action::FillDisk { node: id, dir: None }, x.do_fill_help),
        };
        self.entries([first, pace, room].into_iter().chain((0u8..).zip(&broker.log_dirs).map(dir)))
    }

    /// A broker's machine becomes slow, or as fast as usual.
    pub fn slowness_faults(&self, broker: &BrokerView) -> Vec<Entry> {
        let (x, id) = (self.x, broker.broker);
        self.entries([match broker.pace.handling {
            Micros::ZERO => (Action::SlowBroker(id, 10), x.do_slow_broker_help),
            _ => (Action::SlowBroker(id, 1), x.do_heal_broker_help),
        }])
    }

    /// What can be done to the link between two ends, both ways.
    pub fn link_faults(&self, from: Endpoint, to: Endpoint) -> Vec<Entry> {
        let (x, link) = (self.x, LinkSpec { from, to, both: true });
        self.entries([
            (Action::Cut(link), x.do_cut_help),
            (Action::Slow(link, Micros::from_secs(1)), x.do_slow_help),
            (Action::Heal(link), x.do_heal_help),
        ])
    }

    pub fn broker_faults(&self, broker: &BrokerView) -> Vec<Entry> {
        let x = self.x;
        let (from, to) = (Endpoint::Node(broker.broker), Endpoint::Node(self.controller_node()));
        let cut = (Action::Cut(LinkSpec { from, to, both: true }), x.do_cut_help);
        // A broker that is down has no links.
        let is_down = broker.process == Process::Down;
        let mut all = self.process_faults(broker.process, broker.broker);
        all.extend(self.disk_faults(broker));
        all.extend(self.slowness_faults(broker));
        let links = [cut, (Action::HealAll, x.do_heal_all_help)];
        all.extend(self.entries(links.into_iter().skip(is_down.into())));
        all.extend(self.roll());
        all
    }

    /// What can be done to all nodes of a rack at once, by the state of its brokers.
    pub fn rack_faults(&self, rack: u16, brokers: &[BrokerView]) -> Vec<Entry> {
        let (x, schedule) = (self.x, &self.done.plan.schedule);
        let nodes = Endpoint::Rack(rack).rack_nodes(&schedule.environment.racks);
        let own = || brokers.iter().filter(|broker| nodes.contains(&broker.broker));
        let has = |process| own().any(|broker| broker.process == process);
        // Only brokers are looked at, so a rack without any can always fail and start.
        let is_bare = own().next().is_none();
        let is_up = is_bare || own().any(|broker| broker.process != Process::Down);
        let name = NodeRef::rack(schedule.rack_name(rack));
        let all = [
            (is_up, "RackPowerLoss", format!("power-loss {name}"), x.do_rack_power_loss_help),
            (is_up, "RackCrash", format!("crash {name}"), x.do_crash_help),
            (is_up, "RackStop", format!("stop {name}"), x.do_stop_help),
            (is_up, "RackCut", format!("cut {name} <-> all for 10s"), x.do_rack_cut_help),
            (is_bare || has(Process::Down), "RackStart", format!("start {name}"), x.do_start_help),
            (has(Process::Paused), "RackResume", format!("resume {name}"), x.do_resume_help),
        ];
        let possible = all.into_iter().filter(|(is_possible, ..)| *is_possible);
        possible.filter_map(|(_, id, words, help)| self.entry(id, words, help)).collect()
    }

    /// The rolling restart of every broker.
    pub fn roll(&self) -> Vec<Entry> {
        let brokers = self.done.plan.schedule.brokers.iter().map(|broker| broker.id.0);
        let words = format!("roll {}", NodeRef::Brokers(Ids::of(brokers)));
        self.entry("Roll", words, self.x.do_roll_help).into_iter().collect()
    }

    /// The controller, the active one of several, or ZooKeeper in its place.
    pub fn controller_node(&self) -> NodeId {
        let schedule = &self.done.plan.schedule;
        if schedule.voters.is_empty() {
            schedule.node_id(schedule.controller)
        } else {
            ACTIVE_CONTROLLER
        }
    }

    pub(super) fn entries(
        &self,
        acts: impl IntoIterator<Item = (Action, &'static str)>,
    ) -> Vec<Entry> {
        let entry = |(action, help): (Action, &'static str)| {
            let name = format!("{action:?}");
            let id = match action {
                Action::SlowDisk(_, Micros::ZERO) => "HealDisk",
                Action::SlowBroker(_, 1) => "HealBroker",
                _ => name.split(['(', ' ']).next().unwrap_or_default(),
            };
            self.entry(id, engine::words(&self.done.plan, &action), help)
        };
        acts.into_iter().filter_map(entry).collect()
    }

    /// The entry says what its line of the script will say.
    pub(super) fn entry(&self, id: &str, action: String, help: &'static str) -> Option<Entry> {
        let (read, length) = engine::read_action(&action)?;
        let look = look(&read, length, self.lang);
        Some(Entry {
            id: id.to_owned(),
            icon: look.icon,
            words: look.words,
            help: help.to_owned(),
            msg: Msg::Act(action),
        })
    }
}
