//! The menu of a fault that is in the script.

use super::rows::{button, disabled, heading, row, rule, submenu};
use super::{Menus, Rows};
use crate::engine::{self, Fault};
use crate::msg::{FaultChange, Msg, Overlay};
use crate::presenter::label::{fault_label, label};
use crate::text::figures::short_instant;
use crate::text::{count, duration};
use crate::view::{MenuRow, RowKind};
use highwater_protocol::{Micros, Time, order};
use highwater_scenario::ast::{Action, Ids, LinkVerb, LogDirVerb, NodeRef, ProcessVerb};
use highwater_scenario::span::{Spanned, utf16_offset};

const SECOND: u64 = 1_000_000;
/// The most faults that the list of those in one place has.
const BUNDLE_MAX: usize = 50;

impl Menus<'_> {
    pub(super) fn bundle(&self, lines: &[u32]) -> Rows {
        let all = engine::faults(&self.state.script).into_iter();
        let lines = order::distinct(lines.iter().copied());
        let each = all.filter(|it| lines.binary_search(&it.line).is_ok()).map(|it| {
            let open = Msg::Open(Some(Overlay::Fault(it.line)));
            button("Pick", &fault_label(&it, self.lang), &short_instant(it.time), open)
        });
        let rest = lines.len().saturating_sub(BUNDLE_MAX) as u64;
        let rest = (rest > 0).then(|| disabled("Unlisted", &self.x.not_listed(&count(rest)), ""));
        [heading(self.x.faults)].into_iter().chain(each.take(BUNDLE_MAX)).chain(rest).collect()
    }

    pub(super) fn fault(&self, line: u32) -> Option<Rows> {
        let fault = engine::faults(&self.state.script).into_iter().find(|it| it.line == line)?;
        let (x, change) = (self.x, |change| Msg::ChangeFault(line, change));
        let mut rows = vec![heading(&label(&fault.action, None, self.lang)), self.instants(&fault)];
        rows.extend(self.fault_brokers(&fault));
        if can_end(&fault.action) {
            rows.push(self.fault_lengths(&fault));
            rows.extend(self.repeats(&fault));
            let so_far = Micros(self.time.0.saturating_sub(fault.time.0) / 1_000 * 1_000);
            if so_far > Micros::ZERO && fault.length.is_none_or(|length| so_far < length) {
                let is_link = matches!(fault.action, Action::Link { .. });
                let words = if is_link { x.menu_heal } else { x.menu_end };
                rows.push(button("Length", words, "", change(FaultChange::Length(Some(so_far)))));
                rows.extend(is_link.then(|| self.heal_all()));
            }
            if !self.state.embed {
                let lengths = Msg::Sweep(vec![format!("for@{line}")]);
                rows.push(button("Lengths", x.menu_all_lengths, "", lengths));
            }
        }
        if matches!(fault.action, Action::Restart { .. }) {
            rows.extend(self.repeats(&fault));
        }
        if let Action::Process { node, .. } = &fault.action {
            let other = |verb| {
                let words = label(&Action::Process { verb, node: node.clone() }, None, self.lang);
                button("Verb", &words, "", change(FaultChange::Verb(verb)))
            };
            let all: Rows = others(&fault.action).into_iter().map(other).collect();
            rows.extend((!all.is_empty()).then(|| submenu("Verbs", x.menu_instead, all)));
        }
        if !self.state.embed {
            rows.push(button("Jump", x.fault_jump, "", Msg::Jump(line, 1)));
        }
        rows.extend([rule(), button("Remove", x.menu_remove, "", change(FaultChange::Remove))]);
        Some(rows)
    }

    /// Its own instant, the one shown, and about twenty round ones.
    fn instants(&self, fault: &Fault) -> MenuRow {
        let end = self.schedule.end.0;
        let step = (end / 20).max(1).next_multiple_of(SECOND);
        let round = (0..end.div_ceil(step)).map(|index| index * step);
        let all = order::distinct(round.chain([fault.time.0, self.time.0 / 1_000 * 1_000]));
        let chosen = all.partition_point(|it| *it < fault.time.0);
        let options = all.into_iter().map(Time).map(|time| {
            (short_instant(time), Some(Msg::ChangeFault(fault.line, FaultChange::Time(time))))
        });
        row("fault-time", self.x.menu_time, "", RowKind::Choice(options.collect(), chosen))
    }

    /// A choice for each broker that the fault names. A link has two ends.
    fn fault_brokers(&self, fault: &Fault) -> Rows {
        let (text, nodes) = (self.state.script.text(), fault.action.nodes());
        let choice = |(side, node): (usize, &&Spanned<NodeRef>)| {
            let place = utf16_offset(text, node.span.range().start) as u32;
            let brokers = self.schedule.brokers.iter().map(|it| it.id.0);
            let all = brokers.map(|id| (id.to_string(), NodeRef::Brokers(Ids::of([id]))));
            let is_free = |own: &NodeRef| nodes.iter().all(|it| it == node || it.value != *own);
            let mut all = Vec::from_iter(all.filter(|(_, own)| is_free(own)));
            let chosen = all.iter().position(|(_, own)| *own == node.value).unwrap_or_else(|| {
                all.push((node.value.to_string(), node.value.clone()));
                all.len() - 1
            });
            let option = |(words, own): (String, NodeRef)| {
                (words, Some(Msg::Choose(place, own.to_string())))
            };
            let options = RowKind::Choice(all.into_iter().map(option).collect(), chosen);
            match side {
                0 => row("fault-broker", self.x.fault_broker, "", options),
                _ => row("fault-peer", &format!("→ {}", self.x.fault_broker), "", options),
            }
        };
        let is_broker = |node: &NodeRef| node.is_role() || matches!(node, NodeRef::Brokers(_));
        nodes.iter().enumerate().filter(|(_, node)| is_broker(&node.value)).map(choice).collect()
    }

    /// A fault that lasts for the rest of the run can't happen again.
    fn repeats(&self, fault: &Fault) -> Option<MenuRow> {
        let is_restart = matches!(fault.action, Action::Restart { .. });
        if fault.length.is_none() && fault.every.is_none() && !is_restart {
            return None;
        }
        let length = fault.length.unwrap_or_default();
        let round = [5, 10, 20, 30, 60, 120, 300].map(|seconds| Micros(seconds * SECOND));
        let all = round.into_iter().filter(|it| *it > length).chain(fault.every).map(Some);
        let all = order::distinct(all.chain([None]));
        let chosen = all.partition_point(|it| *it < fault.every);
        let options = all.into_iter().map(|every| {
            let words = every.map(|every| self.x.menu_every(&duration(every)));
            let change = Msg::ChangeFault(fault.line, FaultChange::Every(every));
            (words.unwrap_or_else(|| self.x.menu_once.to_owned()), Some(change))
        });
        Some(row(
            "fault-repeat",
            self.x.menu_repeat,
            "",
            RowKind::Choice(options.collect(), chosen),
        ))
    }

    fn fault_lengths(&self, fault: &Fault) -> MenuRow {
        let round = [1, 2, 5, 10, 20, 30, 60, 120].map(|seconds| seconds * SECOND);
        let all = order::distinct(round.into_iter().chain(fault.length.map(|it| it.0)));
        let chosen = all.partition_point(|it| fault.length.is_none_or(|own| *it < own.0));
        let options = all.into_iter().map(|it| Some(Micros(it))).chain([None]).map(|length| {
            let words = length.map_or_else(|| self.x.menu_rest.to_owned(), duration);
            (words, Some(Msg::ChangeFault(fault.line, FaultChange::Length(length))))
        });
        row("fault-length", self.x.menu_length, "", RowKind::Choice(options.collect(), chosen))
    }
}

/// Other faults of the same broker, rack or controller, to replace this one.
fn others(action: &Action) -> Vec<ProcessVerb> {
    use ProcessVerb::{Crash, Pause, PowerLoss, Stop};
    let Action::Process { verb, node } = action else { return Vec::new() };
    let faults: &[ProcessVerb] = match node.value {
        NodeRef::Brokers(_)
        | NodeRef::AllBrokers
        | NodeRef::Racks(_)
        | NodeRef::Leader(_)
        | NodeRef::Follower(_)
        | NodeRef::Followers(_)
        | NodeRef::Replicas(_)
        | NodeRef::Relative(..)
        | NodeRef::Coordinator(_) => &[Crash, PowerLoss, Stop, Pause],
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
        Action::SlowDisk { .. } | Action::SlowBroker { .. } | Action::SlowConsumer { .. } => true,
        action => !others(action).is_empty(),
    }
}
