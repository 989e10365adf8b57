//! The menus that change the script: "Add", and those of the picture's parts and of faults.

mod add;
mod brokers;
mod clients;
mod faults;
mod graphs;
mod life;
mod links;
mod replicas;
mod rows;
mod setting;

use super::Snapshot;
use crate::msg::{Msg, Node, Owner, WindowChange};
use crate::state::State;
use crate::text::duration;
use crate::text::figures::short_instant;
use crate::view::{Fate, MenuOf, MenuRow, Picks, RowKind, View};
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{Micros, NodeId, Time};
use highwater_sim::Schedule;
use highwater_sim::schedule::Client;
use rows::{act, button, disabled, heading, row};

/// The length of a fault that ends by itself. By default it outlasts a broker's session.
const LENGTH: Micros = Micros::from_secs(10);

type Rows = Vec<MenuRow>;

/// What a menu is made from: the run at the menu's instant, and the reader's picks.
struct Menus<'a> {
    now: Snapshot<'a>,
    state: &'a State,
    schedule: &'a Schedule,
    picks: &'a Picks,
}

impl<'a> std::ops::Deref for Menus<'a> {
    type Target = Snapshot<'a>;

    fn deref(&self) -> &Snapshot<'a> {
        &self.now
    }
}

impl Snapshot<'_> {
    /// Nothing if its subject is no longer there.
    pub(crate) fn menu(&self, state: &State, of: &MenuOf, picks: &Picks) -> View {
        let pointed = match of {
            MenuOf::Add(Some(time)) => self.done.run.view_at(*time),
            _ => None,
        };
        let (view, time) = pointed.as_ref().map_or((self.view, self.time), |it| (it, it.time));
        let now = Snapshot { view, time, ..*self };
        let menus = Menus { now, state, schedule: self.done.run.schedule(), picks };
        let rows = match of {
            MenuOf::Add(_) => Some(menus.add()),
            MenuOf::Graphs => Some(menus.graphs()),
            MenuOf::Node(node) => menus.node(*node),
            MenuOf::Setting(key) => menus.setting(key),
            MenuOf::Fault(line) => menus.fault(*line),
            MenuOf::Bundle(lines) => Some(menus.bundle(lines)),
            MenuOf::Lost(from, to) => Some(menus.lost(Some((*from, *to)))),
        };
        rows.map_or(View::Nothing, View::Menu)
    }
}

impl Menus<'_> {
    fn node(&self, node: Node) -> Option<Rows> {
        let rows = match node {
            Node::More(id) => return self.node(Node::Broker(id)),
            Node::Record(broker, offset) => return self.life(broker, offset),
            Node::Link(one, other) => return Some(self.cut(one, other)),
            Node::Lost => return Some(self.lost(self.first_loss())),
            Node::Controller(address) => return Some(self.controller(Some(address))),
            Node::Broker(id) => self.broker(id)?,
            Node::Rack(rack) => self.rack(rack)?,
            Node::Producer(index) => self.client(Client::Producer(index))?,
            Node::Consumer(index) => self.client(Client::Consumer(index))?,
            Node::Group(group) => self.group(group)?,
            _ => return None,
        };
        let name = self.flowing()?.flow.name_of(&self.done.run, node);
        Some([vec![heading(&self.x.node_at(&name, &short_instant(self.time)))], rows].concat())
    }

    /// The window that the charts offer for the first of their losses.
    fn first_loss(&self) -> Option<(Time, Time)> {
        let whole = Snapshot { window: (Time::ZERO, self.done.end()), beside: None, ..self.now };
        whole.drawn((900, None)).1.zooms.first().map(|zoom| zoom.window)
    }

    fn lost(&self, window: Option<(Time, Time)>) -> Rows {
        let list = button("ListLost", self.x.list_lost, "", Msg::FindRecords(Fate::Lost));
        let zoom = window.map(|(from, to)| {
            button("ZoomLost", self.x.zoom_loss, "", Msg::Window(WindowChange::Range(from, to)))
        });
        (!self.state.embed).then_some(list).into_iter().chain(zoom).collect()
    }

    /// Adds a choice that the rows after it depend on, if there is more than one option. Returns
    /// the index of the chosen one.
    fn pick(
        &self,
        rows: &mut Rows,
        [id, words]: [&str; 2],
        all: Vec<String>,
        usual: usize,
    ) -> usize {
        let picked = self.picks.iter().rfind(|(own, _)| own == id);
        let chosen = picked.and_then(|(_, it)| all.iter().position(|own| own == it));
        let chosen = chosen.unwrap_or(usual);
        if all.len() > 1 {
            let options = all.into_iter().map(|words| (words, None)).collect();
            rows.push(row(id, words, "", RowKind::Choice(options, chosen)));
        }
        chosen
    }

    /// A fault for a while, and for the rest of the run.
    fn lengths(&self, id: &str, action: &str, hint: &str) -> Rows {
        let rest = act(&format!("{id}Lasting"), self.x.menu_lasting, hint, action.to_owned());
        vec![self.for_length(id, action, hint, LENGTH), rest]
    }

    fn for_length(&self, id: &str, action: &str, hint: &str, length: Micros) -> MenuRow {
        act(id, &self.x.menu_for(&duration(length)), hint, format!("{action} for {length}"))
    }

    /// A fault until a broker leaves the ISR, if that broker is in it.
    fn until_out(&self, id: &str, action: String, hint: &str, broker: NodeId) -> Option<MenuRow> {
        let (id, words) = (format!("{id}UntilOut"), self.x.menu_until_out);
        self.shown()?.isr.contains(&broker).then(|| match self.leader() == Some(broker) {
            true => disabled(&id, words, self.x.menu_followers_only),
            false => button(&id, words, hint, Msg::ActUntilOut(action, broker)),
        })
    }

    /// A follower that needs so long for one fetch leaves the ISR. The leader looks twice in
    /// `replica.lag.time.max.ms`, so it takes more than one and a half times that.
    fn too_slow(&self) -> Micros {
        let leader = self.leader().and_then(|id| self.schedule.broker(id));
        let lag = leader.map_or(LENGTH, |it| it.config.replica_lag_time_max_ms);
        Micros((lag.0 / 3 * 5).next_multiple_of(2_000_000))
    }

    fn settings(&self, owner: Owner) -> MenuRow {
        button("Settings", self.x.menu_settings, "", Msg::SettingsOf(owner))
    }

    /// The partition shown.
    fn shown(&self) -> Option<&PartitionRegistration> {
        self.view.metadata.partition(self.partition).map(|it| &**it)
    }

    fn leader(&self) -> Option<NodeId> {
        self.shown()?.leader
    }
}
