//! The menus that cut, slow and heal links.

use super::rows::{act, rule, submenu};
use super::{Menus, Rows};
use crate::msg::{Owner, Party};
use crate::text::duration;
use crate::view::MenuRow;
use highwater_explain::message;
use highwater_protocol::{Micros, NodeId};
use highwater_scenario::Names;
use highwater_sim::Action;
use highwater_sim::schedule::{ACTIVE_CONTROLLER, Endpoint, LinkSpec};

impl Menus<'_> {
    /// An end as the script writes it.
    pub(super) fn written(&self, end: Endpoint) -> String {
        let link = LinkSpec { from: Endpoint::Everyone, to: end, both: true };
        let cut = Names::new(self.schedule).action(&Action::Cut(link));
        cut.rsplit("> ").next().unwrap_or_default().to_owned()
    }

    /// An end in the reader's language.
    pub(super) fn name(&self, end: Endpoint) -> String {
        let (names, words) = (self.done.names(self.lang), message::texts(self.lang));
        match end {
            Endpoint::Node(id) if self.leader() == Some(id) => self.x.menu_leader(&names.label(id)),
            Endpoint::Node(id) => names.label(id),
            Endpoint::Producer(index) => names.producer(index),
            Endpoint::Consumer(index) => names.consumer(index),
            Endpoint::Rack(rack) => words.rack(self.schedule.rack_name(rack)),
            Endpoint::Everyone => words.everyone.to_owned(),
            Endpoint::Program => self.written(end),
        }
    }

    fn ends(&self) -> Vec<Endpoint> {
        let schedule = self.schedule;
        let alone =
            schedule.controller_ids().into_iter().filter(|id| schedule.broker(*id).is_none());
        let nodes = schedule.brokers.iter().map(|it| it.id).chain(alone).map(Endpoint::Node);
        let racks = schedule.racks().map(|(number, _)| Endpoint::Rack(number));
        nodes.chain(self.all_clients().into_iter().map(Endpoint::from)).chain(racks).collect()
    }

    fn pick_end(
        &self,
        rows: &mut Rows,
        label: [&str; 2],
        all: &[Endpoint],
        usual: Option<Endpoint>,
    ) -> Endpoint {
        let usual = all.iter().position(|end| Some(*end) == usual).unwrap_or(0);
        all[self.pick(rows, label, all.iter().map(|end| self.name(*end)).collect(), usual)]
    }

    fn follower(&self) -> Option<Endpoint> {
        self.shown()?.isr.iter().copied().find(|id| Some(*id) != self.leader()).map(Endpoint::Node)
    }

    fn controller_end(&self) -> Endpoint {
        Endpoint::Node(self.schedule.node_id(self.active_controller()))
    }

    pub(super) fn any_link(&self) -> Rows {
        let (mut rows, label) = (Rows::new(), ["fault-from", self.x.menu_from]);
        let from = self.pick_end(&mut rows, label, &self.ends(), self.follower());
        rows.extend(self.link(from, None));
        rows
    }

    pub(super) fn links(&self, from: Endpoint) -> MenuRow {
        submenu("Link", self.x.menu_link, self.link(from, None))
    }

    /// Adds the choice of a link's other end. At first that is `to`, or the one that matters most.
    fn pick_other(&self, rows: &mut Rows, from: Endpoint, to: Option<Endpoint>) -> Endpoint {
        let is_client = |end| matches!(end, Endpoint::Producer(_) | Endpoint::Consumer(_));
        let is_broker =
            |end| matches!(end, Endpoint::Node(id) if self.schedule.broker(id).is_some());
        let reaches = |one, other| {
            !self.covers(one, other)
                && (!is_client(one) || is_broker(other) || matches!(other, Endpoint::Rack(_)))
        };
        let mut all = self.ends();
        all.retain(|end| reaches(from, *end) && reaches(*end, from));
        all.push(Endpoint::Everyone);
        let usual = match self.leader().map(Endpoint::Node) {
            leader if leader == Some(from) => self.follower(),
            leader if is_broker(from) || is_client(from) => leader,
            _ => Some(Endpoint::Everyone),
        };
        self.pick_end(rows, ["fault-to", self.x.menu_to], &all, to.or(usual))
    }

    fn link(&self, from: Endpoint, to: Option<Endpoint>) -> Rows {
        let (x, mut rows) = (self.x, Rows::new());
        let to = self.pick_other(&mut rows, from, to);
        let kinds = vec![x.menu_is_cut.to_owned(), x.menu_is_slow.to_owned()];
        let is_cut = self.pick(&mut rows, ["fault-kind", x.menu_link_is], kinds, 0) == 0;
        rows.push(rule());
        let (one, other) = (self.written(from), self.written(to));
        let fault = |latency: Micros| match is_cut {
            true => ("Cut", format!("cut {one} <-> {other}"), String::new()),
            false => {
                let action = format!("slow {one} <-> {other} latency={latency}");
                ("Slow", action, x.menu_each_way(&duration(latency)))
            }
        };
        for (end, other) in [(from, to), (to, from)] {
            let Some(broker) = self.dependent(end, other) else { continue };
            let (id, action, hint) = fault(Micros(self.too_slow().0 / 2));
            rows.extend(self.until_out(id, action, &hint, broker).map(|row| match end == from {
                true => row,
                false => MenuRow { words: x.menu_until_other_out(&self.name(end)), ..row },
            }));
        }
        // It has to be slower than any link that the script declares.
        let world = &self.schedule.environment;
        let usual = world.links.iter().filter_map(|it| it.latency).fold(world.latency, Micros::max);
        let (id, action, hint) = fault((usual * 4).max(Micros::from_secs(1)));
        rows.extend(self.lengths(id, &action, &hint));
        rows.push(rule());
        if self.fault_of(from, to).is_some() {
            rows.push(act("Heal", x.menu_heal, "", format!("heal {one} <-> {other}")));
            rows.push(self.heal_all());
        }
        rows.push(self.settings(Owner::Link(one, other)));
        rows
    }

    pub(super) fn heal_all(&self) -> MenuRow {
        act("HealAll", self.x.do_heal_all, "", "heal all".to_owned())
    }

    /// The broker at one end, if it needs the other end to stay in sync.
    fn dependent(&self, end: Endpoint, other: Endpoint) -> Option<NodeId> {
        let Endpoint::Node(id) = end else { return None };
        let needed = [Endpoint::Node(self.leader()?), self.controller_end()];
        needed.into_iter().any(|it| self.covers(other, it)).then_some(id)
    }

    /// Whether an end is, or includes, another.
    fn covers(&self, wide: Endpoint, end: Endpoint) -> bool {
        [end, Endpoint::Everyone].contains(&wide)
            || wide.surrounds(&self.schedule.environment.racks, end)
            || wide == Endpoint::Node(ACTIVE_CONTROLLER) && end == self.controller_end()
    }

    /// The line that has cut or slowed a link, unless the link was healed since.
    fn fault_of(&self, one: Endpoint, other: Endpoint) -> Option<u32> {
        let is_meant = |link: &LinkSpec| {
            let joins = |from, to| self.covers(link.from, from) && self.covers(link.to, to);
            joins(one, other) || joins(other, one)
        };
        let all = self.schedule.actions.iter().zip(&self.done.plan.action_lines);
        all.rev().filter(|(it, _)| it.at <= self.time).find_map(|(it, line)| match &it.action {
            Action::Cut(link) | Action::Slow(link, _) if is_meant(link) => Some(Some(*line)),
            Action::Heal(link) if is_meant(link) => Some(None),
            Action::HealAll => Some(None),
            _ => None,
        })?
    }

    /// The sign of a cut has the menu of its fault.
    pub(super) fn cut(&self, one: Party, other: Party) -> Rows {
        let [one, other] = [one, other].map(|party| match party {
            Party::Producer(index) => Endpoint::Producer(index),
            Party::Consumer(index) => Endpoint::Consumer(index),
            Party::Program => Endpoint::Program,
            Party::Broker(id) => Endpoint::Node(id),
            Party::Controller => self.controller_end(),
        });
        let line = self.fault_of(one, other).filter(|_| self.state.script.is_run_by(self.done));
        line.and_then(|line| self.fault(line)).unwrap_or_else(|| self.link(one, Some(other)))
    }
}
