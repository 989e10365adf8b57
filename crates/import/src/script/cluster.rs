//! The lines about the version, the nodes and their settings.

use super::lines::{Lines, ranges};
use super::selection::Selection;
use crate::allowed::AUTO_CREATE;
use crate::note::Problem;
use crate::setup::{MIN_ISR, Metadata, Node, Origin, Roles, Setting};
use highwater_scenario::generation::Quorum;
use highwater_scenario::keys::{self, Levels};
use std::collections::BTreeSet;

const RACK: &str = "broker.rack";
const OFFSETS_FACTOR: &str = "offsets.topic.replication.factor";
/// Brokers use these when they create a topic that a client asks for.
const FOR_NEW_TOPICS: [&str; 2] = ["default.replication.factor", "num.partitions"];

pub(crate) fn write(selection: &Selection, lines: &mut Lines) {
    let setup = lines.setup;
    // Beside a real program, the release is chosen by a line of the user's script.
    if setup.kafka.origin != Origin::Chosen || !lines.is_for_program {
        lines.line(&format!("kafka {}", setup.kafka.value), [setup.kafka.origin]);
    }
    write_brokers(selection, lines);
    write_controllers(selection, lines);
    let nodes = || selection.brokers.iter().chain(&selection.controllers);
    let all = setup.cluster.iter().chain(nodes().flat_map(|node| node.settings.iter()));
    let mut names = BTreeSet::from_iter((!lines.is_for_program).then_some(AUTO_CREATE));
    for name in all.map(|setting| setting.name).filter(|name| names.insert(*name)) {
        write_setting(name, selection, lines);
    }
    // The files may show only some of the brokers. A group can't start without enough of them.
    let lacks_brokers = setup.has_note(|it| matches!(it, Problem::NoCoordinator { .. }));
    if selection.group.is_some()
        && selection.brokers.len() < 3
        && !(lacks_brokers || names.contains(OFFSETS_FACTOR))
        && !selection.parts.iter().any(|part| selection.holds_groups(part))
    {
        let factor = Setting::new(OFFSETS_FACTOR, selection.brokers.len(), Origin::Assumed);
        lines.setting("cluster", &[&factor]);
    }
    // It decides so much that its default is worth a line.
    if !(names.contains(MIN_ISR) || lines.is_for_program)
        && selection.parts.iter().any(|it| it.topic.settings.get(MIN_ISR).is_none())
    {
        let is_known =
            nodes().any(|node| node.is_described) || setup.cluster.iter().next().is_some();
        let origin = if is_known { Origin::Default("Kafka") } else { Origin::Assumed };
        lines.setting("cluster", &[&Setting::new(MIN_ISR, 1, origin)]);
    }
}

/// `broker 2` or `brokers 1..3`
pub(crate) fn named(word: &str, ids: impl IntoIterator<Item = u32>) -> String {
    let ids = ranges(ids);
    format!("{word}{} {ids}", if ids.contains([',', '.']) { "s" } else { "" })
}

fn write_brokers(selection: &Selection, lines: &mut Lines) {
    let (t, all) = (lines.texts, lines.setup.nodes.len());
    let ids = |nodes: &[&Node]| nodes.iter().map(|node| selection.id(node)).collect::<Vec<_>>();
    let those = |is: fn(&Node) -> bool| -> Vec<&Node> {
        selection.brokers.iter().copied().filter(|node| is(node)).collect()
    };
    if selection.ids.len() < all {
        lines.comment(&t.some_nodes(&selection.ids.len().to_string(), &all.to_string()));
    }
    for (real, id) in selection.ids.iter().filter(|(real, id)| real != id) {
        lines.comment(&t.renumbered(&real.to_string(), &id.to_string()));
    }
    let unnumbered = those(|node| node.is_described && node.id.origin == Origin::Assumed);
    if !unnumbered.is_empty() {
        lines.comment(&t.ids_assumed(&ranges(ids(&unnumbered))));
    }
    let origins = selection.brokers.iter().map(|node| node.origin);
    lines.line(&named("broker", ids(&selection.brokers)), origins);
    // The other roles are what `brokers` and `controllers` say already.
    let mut combined = those(|node| node.roles.value == Roles::Both);
    combined.retain(|node| selection.controllers.iter().any(|it| it.id.value == node.id.value));
    if !combined.is_empty() {
        let line = named("broker", ids(&combined)) + " process.roles=broker,controller";
        lines.line(&line, combined.iter().map(|node| node.roles.origin));
    }
}

fn write_controllers(selection: &Selection, lines: &mut Lines) {
    let setup = lines.setup;
    if !selection.controllers.is_empty() {
        let line = named("controller", selection.controllers.iter().map(|node| selection.id(node)));
        lines.line(&line, selection.controllers.iter().map(|node| node.origin));
    } else if let Some(metadata) =
        setup.metadata.filter(|_| setup.kafka.value.quorum() == Quorum::Either)
    {
        let word = if metadata.value == Metadata::KRaft { "controller" } else { "zookeeper" };
        lines.line(word, [metadata.origin]);
    }
}

fn write_setting(name: &'static str, selection: &Selection, lines: &mut Lines) {
    let setup = lines.setup;
    // A node without a file is like the others, except for its rack.
    let values = |nodes: &[&Node]| -> Vec<Option<&Setting>> {
        let nodes = nodes.iter().filter(|node| node.is_described);
        nodes.filter_map(|node| Some(setup.setting(setup.node(node.id.value)?, name))).collect()
    };
    let (of_brokers, of_controllers) = (values(&selection.brokers), values(&selection.controllers));
    let levels = keys::find(name).map(|key| key.levels);
    let is_brokers = levels.is_none_or(|levels| levels.meets(Levels::BROKER));
    let is_controllers = levels.is_some_and(|levels| levels.meets(Levels::CONTROLLER));
    let by_controllers =
        is_controllers && !of_controllers.is_empty() && !FOR_NEW_TOPICS.contains(&name);
    let mut deciding = if is_brokers || !by_controllers { of_brokers.clone() } else { Vec::new() };
    if by_controllers || of_brokers.is_empty() {
        deciding.extend(&of_controllers);
    }
    if deciding.is_empty() {
        deciding.push(setup.cluster.get(name));
    }
    let set: Vec<&Setting> = deciding.iter().flatten().copied().collect();
    let is_same = set.len() == deciding.len() && set.iter().all(|it| it.value == set[0].value);
    if is_same && name != RACK {
        return lines.setting("cluster", &set);
    }
    if is_brokers {
        write_by_broker(name, selection, lines);
        // With eligible leader replicas, the controller's value is the cluster's.
        if let Some(setting) = of_controllers.iter().flatten().next().filter(|_| name == MIN_ISR) {
            lines.setting("controller", &[setting]);
        }
    } else if let Some(first) = set.first() {
        lines.note(first.origin, Problem::Differs { name });
        lines.setting("cluster", deciding[0].as_slice());
    } else if let Some(setting) = of_brokers.iter().flatten().next() {
        lines.note(setting.origin, Problem::ForControllers { name });
    }
}

/// A line for each value, with the brokers that have it.
fn write_by_broker(name: &str, selection: &Selection, lines: &mut Lines) {
    let setup = lines.setup;
    let first = setup.brokers().find(|node| node.is_described).filter(|_| name != RACK);
    let mut groups: Vec<(Vec<u32>, Vec<&Setting>)> = Vec::new();
    for node in selection.brokers.iter().filter_map(|node| setup.node(node.id.value)) {
        let like = if node.is_described { node } else { first.unwrap_or(node) };
        let Some(setting) = setup.setting(like, name) else { continue };
        match groups.iter_mut().find(|(_, same)| same[0].value == setting.value) {
            Some((ids, same)) => {
                ids.push(selection.id(node));
                same.push(setting);
            }
            None => groups.push((vec![selection.id(node)], vec![setting])),
        }
    }
    for (ids, same) in groups {
        lines.setting(&named("broker", ids), &same);
    }
}
