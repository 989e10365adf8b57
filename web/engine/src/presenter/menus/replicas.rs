//! The menu that moves a replica of the partition shown to a broker, or away from it.

use super::rows::{act, build, disabled, submenu};
use super::{Menus, Rows};
use crate::msg::Build;
use crate::view::MenuRow;
use highwater_protocol::NodeId;
use highwater_protocol::message::Assignment;
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::throttle::{LISTS, Throttle};
use highwater_scenario::Names;
use highwater_scenario::literal::written_size;
use highwater_sim::Action;
use highwater_words::bytes;

impl Menus<'_> {
    pub(super) fn replica(&self, broker: NodeId) -> Option<MenuRow> {
        let (x, own, mut rows) = (self.x, self.shown()?, Rows::new());
        let name = self.done.roster.partition(self.partition);
        let topic = self.schedule.topic_specs().nth(own.topic.0.into())?;
        let mut replicas = own.replicas.clone();
        replicas.retain(|id| !own.removing_replicas.contains(id));
        let reassign = |from: Option<NodeId>, to: Option<NodeId>| {
            let new =
                replicas.iter().filter_map(|id| if Some(*id) == from { to } else { Some(*id) });
            let new: Vec<String> =
                new.chain(to.filter(|_| from.is_none())).map(|id| id.to_string()).collect();
            format!("reassign {name} [{}]", new.join(","))
        };
        let is_here = replicas.contains(&broker);
        let all = self.schedule.brokers.iter().map(|it| it.id);
        let others: Vec<NodeId> = all.filter(|id| replicas.contains(id) != is_here).collect();
        let label = ["move-broker", if is_here { x.menu_to } else { x.menu_from }];
        let names = others.iter().map(NodeId::to_string).collect();
        let chosen = self.pick(&mut rows, label, names, others.len().saturating_sub(1));
        if let Some(&other) = others.get(chosen) {
            let (from, to) = if is_here { (broker, other) } else { (other, broker) };
            let words = x.move_replica(name, &from.to_string(), &to.to_string());
            let (action, low) = (reassign(Some(from), Some(to)), self.low_throttle(own));
            let throttled = format!("{action} throttle={}/s", written_size(low));
            rows.push(act("MoveReplica", &words, "", action));
            rows.push(act("ThrottledMove", &x.menu_throttled(&bytes(low)), "", throttled));
        } else {
            rows.push(disabled("MoveReplica", x.menu_move, x.menu_needs_broker));
        }
        rows.extend(self.during_move(own, &replicas));
        let can_list = matches!(&topic.assignment, Assignment::Manual(lists)
            if lists.len() == 1 && !lists[0].contains(&broker));
        if !is_here && can_list {
            let listed = Build::Replica(topic.name.clone(), broker.0);
            rows.push(build("AddReplica", &x.add_replica(name), x.from_start, listed));
        } else if !is_here {
            rows.push(act("AddReplica", &x.add_replica(name), "", reassign(None, Some(broker))));
        } else if replicas.len() > 1 {
            let action = reassign(Some(broker), None);
            rows.push(act("RemoveReplica", &x.remove_replica(name), "", action));
        }
        Some(submenu(
            "Replica",
            if is_here { x.menu_its_replica } else { x.menu_new_replica },
            rows,
        ))
    }

    /// A round throttle that is no more than what the producers write, but at least 1 kB/s.
    fn low_throttle(&self, own: &PartitionRegistration) -> u64 {
        10_u64.pow(self.schedule.inflow(own.topic.0).max(1_000).ilog10())
    }

    /// What changes a move to these replicas, and what removes its throttle.
    fn during_move(&self, own: &PartitionRegistration, replicas: &[NodeId]) -> Rows {
        let (x, names, mut rows) = (self.x, Names::new(self.schedule), Rows::new());
        if own.is_reassigning() {
            for rate in [1, 10, 100].map(|factor| factor * self.low_throttle(own)) {
                let (topic, index, replicas) = (own.topic, own.index, replicas.to_vec());
                let change = Throttle::Move { topic, index, replicas, rate: rate as i64 };
                let action = names.action(&Action::Throttle(change));
                rows.push(act("Throttle", &x.throttle_move(&bytes(rate)), "", action));
            }
            let cancel = format!("reassign {} cancel", self.done.roster.partition(self.partition));
            rows.push(act("CancelMove", x.menu_cancel_move, "", cancel));
        }
        if LISTS.into_iter().any(|key| self.view.metadata.topic_config(own.topic, key).is_some()) {
            let keys = LISTS.map(|key| key.name()).join(" ");
            let unset = format!("unset topic {} {keys}", names.topic(own.topic));
            rows.push(act("Unthrottle", x.unthrottle, "", unset));
        }
        rows
    }
}
