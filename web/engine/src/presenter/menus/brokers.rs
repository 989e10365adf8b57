//! The menus of brokers, controllers and zones.

use super::rows::{act, build, heading, row, rule, submenu};
use super::{LENGTH, Menus, Rows};
use crate::msg::{Build, Msg, Owner};
use crate::text::duration;
use crate::view::{MenuRow, RowKind};
use highwater_protocol::{Micros, NodeId};
use highwater_scenario::Names;
use highwater_sim::Process;
use highwater_sim::schedule::{Endpoint, USUAL_HANDLING};
use highwater_sim::view::BrokerView;

impl Menus<'_> {
    /// What can happen to the processes at an end, while they are in one of these states.
    fn process(&self, end: Endpoint, states: &[Process]) -> Rows {
        let (x, who, mut rows) = (self.x, self.written(end), Rows::new());
        let prefix = if matches!(end, Endpoint::Rack(_)) { "Rack" } else { "" };
        let is_up = states.iter().any(|it| *it != Process::Down);
        let runs = states.iter().any(|it| !matches!(it, Process::Down | Process::Paused));
        for (is_possible, id, verb, words, hint) in [
            (states.contains(&Process::Down), "Start", "start", x.menu_start, x.do_start_help),
            (states.contains(&Process::Paused), "Resume", "resume", x.menu_resume, ""),
            (is_up, "Crash", "crash", x.menu_crash, "kill -9"),
            (runs, "Stop", "stop", x.menu_stop, x.do_stop_help),
            (is_up, "PowerLoss", "power-loss", x.menu_power, x.do_power_loss_help),
        ] {
            if is_possible {
                rows.push(act(&format!("{prefix}{id}"), words, hint, format!("{verb} {who}")));
            }
        }
        if runs {
            let (pause, mut all) = (format!("pause {who}"), Rows::new());
            if let Endpoint::Node(id) = end {
                all.extend(self.until_out("Pause", pause.clone(), "", id));
            }
            all.push(self.for_length("Pause", &pause, x.do_pause_help, Micros::from_secs(2)));
            all.extend(self.lengths("LongPause", &pause, ""));
            rows.push(submenu("Pauses", x.menu_pause, all));
        }
        rows
    }

    pub(super) fn any_broker(&self) -> Option<Rows> {
        let (all, mut rows) = (&self.view.brokers, Rows::new());
        let usual = all.iter().position(|it| Some(it.broker) == self.leader()).unwrap_or(0);
        let names = all.iter().map(|it| it.broker.to_string()).collect();
        let chosen = self.pick(&mut rows, ["fault-broker", self.x.fault_broker], names, usual);
        rows.extend(self.broker_faults(all.get(chosen)?));
        Some(rows)
    }

    pub(super) fn broker(&self, id: NodeId) -> Option<Rows> {
        let x = self.x;
        let mut rows = self.broker_faults(self.view.brokers.iter().find(|it| it.broker == id)?);
        rows.push(rule());
        let further = [self.replica(id), self.sending(id), self.last_record(id), self.zone(id)];
        rows.extend(further.into_iter().flatten());
        rows.push(self.settings(Owner::Cluster));
        if self.schedule.brokers.len() > 1 {
            let words = x.remove(&x.broker(&id.to_string()));
            rows.push(rule());
            rows.push(build("Remove", &words, x.menu_remove_hint, Build::RemoveBroker(id.0)));
        }
        Some(rows)
    }

    fn broker_faults(&self, broker: &BrokerView) -> Rows {
        let (x, id) = (self.x, broker.broker);
        let mut rows = self.process(Endpoint::Node(id), &[broker.process]);
        if broker.pace.handling > Micros::ZERO {
            rows.push(act("HealBroker", x.menu_usual_speed, "", format!("heal broker {id}")));
        }
        if broker.process != Process::Down {
            let slow = |factor: u64| format!("slow broker {id} by {factor}");
            let hint = |factor| x.menu_per_request(&duration(USUAL_HANDLING * factor));
            let most = (self.too_slow().0 / USUAL_HANDLING.0).clamp(2, u16::MAX.into());
            let mut all =
                Rows::from_iter(self.until_out("SlowBroker", slow(most), &hint(most), id));
            all.extend(self.lengths("SlowBroker", &slow(1_000), &hint(1_000)));
            rows.push(submenu("Slowdowns", x.menu_slow_down, all));
        }
        rows.push(self.links(Endpoint::Node(id)));
        rows.push(submenu("Disk", x.menu_disk, self.disk(broker)));
        rows
    }

    fn disk(&self, broker: &BrokerView) -> Rows {
        let (x, id, mut rows) = (self.x, broker.broker, Rows::new());
        let of = |what: &str| format!("{what} of broker {id}");
        if broker.pace.write > Micros::ZERO {
            rows.push(act("HealDisk", x.menu_usual_speed, "", of("heal disk")));
        }
        if broker.process == Process::Down {
            rows.extend(self.files(id));
        } else {
            let slow = |latency: Micros| format!("{} latency={latency}", of("slow disk"));
            let hint = |latency| x.menu_per_write(&duration(latency));
            let (mild, most) = (Micros::from_millis(200), self.too_slow());
            rows.push(heading(x.menu_slow_down));
            rows.extend(self.until_out("SlowDisk", slow(most), &hint(most), id));
            rows.extend(self.lengths("SlowDisk", &slow(mild), &hint(mild)));
            let wipe = format!("crash broker {id} for {LENGTH}\nwipe broker {id}");
            rows.extend([rule(), act("Wipe", x.menu_wipe, x.menu_wipe_hint, wipe)]);
        }
        rows.push(match self.done.run.probe(self.view.time, |probe| probe.disk_use(id)) {
            Some(100) => act("FreeDisk", x.menu_free, x.do_free_help, of("free disk")),
            _ => act("FillDisk", x.menu_fill, x.do_fill_help, of("fill disk")),
        });
        for place in 0..broker.log_dirs.len().max(1) {
            let name = Names::new(self.schedule).dir(id, place as u8);
            let of = |verb| of(&format!("{verb} log dir {name}"));
            let has_failed =
                broker.log_dirs.get(place).map_or(broker.process == Process::Down, |it| it.failed);
            rows.push(match has_failed {
                true => act("ReplaceLogDir", &x.menu_replace_dir(name), "", of("replace")),
                false => act("FailLogDir", &x.menu_fail_dir(name), "", of("fail")),
            });
        }
        rows
    }

    /// What can happen to the files of a broker that is down.
    fn files(&self, id: NodeId) -> Rows {
        let (x, delete) = (self.x, format!("delete clean-shutdown file of broker {id}"));
        let mut rows = vec![
            act("Wipe", x.menu_wipe, x.do_wipe_help, format!("wipe broker {id}")),
            act("DeleteShutdownFile", x.menu_delete_file, "", delete),
        ];
        rows.extend(self.log_end(id).map(|end| {
            let (name, to) = (self.done.roster.partition(self.partition), (end / 2).to_string());
            let action = format!("truncate {name} to {to} on broker {id}");
            act("Truncate", &x.menu_truncate(&to), "", action)
        }));
        rows
    }

    /// The zones that a broker can move to.
    fn zone(&self, id: NodeId) -> Option<MenuRow> {
        let (mut options, mut chosen) = (Vec::new(), None);
        for (_, rack) in self.schedule.racks() {
            if rack.nodes.contains(&id) {
                chosen = Some(options.len());
                options.push((rack.name.clone(), None));
            } else if rack.nodes.iter().any(|node| self.schedule.broker(*node).is_some()) {
                let msg = Msg::Build(Build::Rack(id.0, rack.name.clone()));
                options.push((rack.name.clone(), Some(msg)));
            }
        }
        if chosen.is_none() {
            options.insert(0, ("–".to_owned(), None));
        }
        let is_choice = options.len() > 1;
        let kind = RowKind::Choice(options, chosen.unwrap_or(0));
        is_choice.then(|| row("broker-zone", self.x.menu_zone, "", kind))
    }

    /// The address of the active controller, or of ZooKeeper.
    pub(super) fn active_controller(&self) -> NodeId {
        let active = self.done.run.probe(self.view.time, |probe| probe.session_keeper());
        active.unwrap_or(self.schedule.controller)
    }

    /// At first it is about the one at this address, or else the active one.
    pub(super) fn controller(&self, address: Option<NodeId>) -> Rows {
        let (schedule, mut rows) = (self.schedule, Rows::new());
        let (all, address) = (&schedule.voters, address.unwrap_or(self.active_controller()));
        let names = all.iter().map(|it| schedule.node_id(*it).to_string()).collect();
        let usual = all.iter().position(|it| *it == address).unwrap_or(0);
        let label = ["fault-controller", self.x.fault_controller];
        let address = *all.get(self.pick(&mut rows, label, names, usual)).unwrap_or(&address);
        let end = Endpoint::Node(schedule.node_id(address));
        rows.extend(self.process(end, &[self.process_at(address)]));
        rows.push(self.links(end));
        rows.push(submenu("Elections", self.x.menu_elect, self.elections()));
        rows.push(self.settings(Owner::Cluster));
        rows
    }

    pub(super) fn process_at(&self, address: NodeId) -> Process {
        self.done.run.probe(self.view.time, |probe| probe.process(address))
    }

    pub(super) fn any_rack(&self) -> Option<Rows> {
        let (mut rows, all) = (Rows::new(), Vec::from_iter(self.schedule.racks()));
        let usual = self.leader().and_then(|id| all.iter().position(|it| it.1.nodes.contains(&id)));
        let names = all.iter().map(|(_, rack)| rack.name.clone()).collect();
        let label = ["fault-rack", self.x.menu_zone];
        let chosen = self.pick(&mut rows, label, names, usual.unwrap_or(0));
        rows.extend(self.rack(all.get(chosen)?.0)?);
        Some(rows)
    }

    pub(super) fn rack(&self, number: u16) -> Option<Rows> {
        let (x, end) = (self.x, Endpoint::Rack(number));
        let (_, rack) = self.schedule.racks().find(|(own, _)| *own == number)?;
        let states: Vec<Process> = rack.nodes.iter().map(|id| self.process_at(*id)).collect();
        let removal = Build::RemoveRack(rack.name.clone());
        let mut rows = self.process(end, &states);
        rows.extend([
            self.links(end),
            self.settings(Owner::Link(self.written(end), self.written(Endpoint::Everyone))),
            rule(),
            build("Remove", &x.remove(&self.name(end)), x.menu_remove_zone_hint, removal),
        ]);
        Some(rows)
    }
}
