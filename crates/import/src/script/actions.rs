//! The lines about what happens: brokers that are down, a reassignment, or an example of a failure.

use super::Failure;
use super::cluster::named;
use super::lines::Lines;
use super::selection::Selection;
use super::topics::list;
use crate::setup::{Move, Node, Origin, Roles};
use std::collections::BTreeMap;

pub(crate) fn write(selection: &Selection, failure: Failure, lines: &mut Lines) {
    lines.blank();
    let down: Vec<&Node> =
        selection.brokers.iter().copied().filter(|it| it.down.is_some()).collect();
    if !down.is_empty() {
        lines.comment(lines.texts.down);
        for line in take_down("at 10s crash", &down, selection) {
            lines.line(&line, down.iter().filter_map(|node| node.down));
        }
    }
    let moves = write_moves(selection, lines);
    if down.is_empty() && moves == 0 && failure == Failure::Example {
        // Without a listing, the first broker leads a partition: see `topics::placement`.
        let first = selection.part_of(selection.clients[0]).listed.first();
        let leader = first.and_then(|listed| lines.setup.node(listed.members()[0]));
        lines.comment(lines.texts.example_failure);
        let node = leader.unwrap_or(selection.brokers[0]);
        for line in take_down("at 10s crash", &[node], selection) {
            lines.line(&format!("{line} for 30s"), [Origin::Assumed]);
        }
    }
    lines.line("run 70s", [Origin::Assumed]);
}

/// The lines that take nodes down, such as `at 10s crash`. A combined node is named as a broker.
pub(crate) fn take_down(start: &str, nodes: &[&Node], selection: &Selection) -> Vec<String> {
    let brokers = nodes.iter().filter(|node| node.roles.value != Roles::Controller);
    let brokers: Vec<u32> = brokers.map(|node| selection.id(node)).collect();
    let controllers = nodes.iter().filter(|node| node.roles.value == Roles::Controller);
    let controllers = controllers.filter_map(|node| selection.ids.get(&node.id.value));
    let brokers = (!brokers.is_empty()).then(|| named("broker", brokers));
    let all = brokers.into_iter().chain(controllers.map(|id| format!("controller {id}")));
    all.map(|who| format!("{start} {who}")).collect()
}

/// Returns how many partitions of the script are reassigned.
fn write_moves(selection: &Selection, lines: &mut Lines) -> usize {
    let planned = lines.setup.moves.iter().map(|it| ((&*it.topic, it.partition), it));
    let planned: BTreeMap<(&str, u32), &Move> = planned.collect();
    let mut count = 0;
    for part in selection.parts.iter().filter(|part| !selection.holds_groups(part)) {
        for (index, listed) in part.listed.iter().enumerate() {
            let state =
                listed.state.as_ref().filter(|it| !it.adding.is_empty() || !it.removing.is_empty());
            let under_way = state.map(|state| {
                let stays =
                    |id: &u32| !state.removing.contains(id) && !state.observers.contains(id);
                (listed.replicas.iter().copied().filter(stays).collect(), listed.place)
            });
            let planned = planned.get(&(&*part.topic.name, listed.number));
            let target = planned.map(|it| (it.replicas.clone(), it.place)).or(under_way);
            let is_shown = |id: &u32| selection.brokers.iter().any(|node| node.id.value == *id);
            if let Some((ids, place)) =
                target.filter(|(ids, _)| !ids.is_empty() && ids.iter().all(is_shown))
            {
                let line =
                    format!("at 15s reassign {}/{index} {}", part.name, list(selection, &ids));
                lines.line(&line, [Origin::File(place)]);
                count += 1;
            }
        }
    }
    count
}
