//! The lines about topics.

use super::lines::{Lines, ranges, shortened};
use super::selection::{Part, Selection};
use crate::setup::{Origin, Setting, Topic};
use std::collections::BTreeMap;

pub(crate) fn write(selection: &Selection, lines: &mut Lines) {
    lines.blank();
    let size = |topic: &Topic| match topic.partitions.len() {
        0 => u64::from(topic.partition_count.value),
        listed => listed as u64,
    };
    let all: u64 = lines.setup.topics.iter().map(size).sum();
    let shown = |part: &Part| match selection.holds_groups(part) {
        true => size(part.topic),
        false => part.count as u64,
    };
    let shown: u64 = selection.parts.iter().map(shown).sum();
    if shown < all {
        lines.comment(&lines.texts.reduced(&shown.to_string(), &all.to_string()));
    }
    for part in &selection.parts {
        let topic = part.topic;
        let mut settings = Vec::new();
        if !part.listed.is_empty() {
            let is_reduced = part.count != topic.partition_count.value as usize;
            if is_reduced && selection.holds_groups(part) {
                lines.comment(&lines.texts.holds_groups(&part.listed[0].number.to_string()));
            } else if is_reduced {
                let numbers = ranges(part.listed.iter().map(|listed| listed.number));
                let numbers = shortened(numbers.split(',').map(str::to_owned), 20);
                lines.comment(&lines.texts.partitions_of(&topic.name, &numbers));
            }
            let lists = part.listed.iter().map(|listed| list(selection, &listed.members()));
            let file = part.listed[0].place.file;
            let is_below = topic.origin.place().is_some_and(|place| place.file == file);
            let origin = if is_below { topic.origin } else { Origin::File(part.listed[0].place) };
            settings.push(Setting::new("replicas", lists_of(lists), origin));
        } else {
            let counts = [
                Setting::new("partitions", part.count, topic.partition_count.origin),
                Setting::new("replication.factor", part.factor, topic.replication_factor.origin),
            ];
            match placement(selection, part) {
                Some(lists) => {
                    for count in counts {
                        lines.explain(&count);
                    }
                    settings.push(Setting::new("replicas", lists, Origin::Assumed));
                }
                None => settings.extend(counts),
            }
        }
        settings.extend(topic.settings.iter().cloned());
        lines.statement(&format!("topic {}", part.name), topic.origin, settings);
    }
}

/// Kafka places replicas at random, so a topic with few partitions may not be on the broker that
/// fails. The first producer's topic gets them in turn instead, across the racks.
fn placement(selection: &Selection, part: &Part) -> Option<String> {
    let is_first = selection.part_of(selection.clients.first()?).name == part.name;
    if !is_first || part.count >= selection.brokers.len() {
        return None;
    }
    let mut seen = BTreeMap::new();
    let mut brokers = selection.brokers.clone();
    brokers.sort_by_cached_key(|node| {
        let rack = node.settings.get("broker.rack").map(|setting| &setting.value);
        *seen.entry(rack).and_modify(|count| *count += 1).or_insert(0)
    });
    let ids = |first| brokers.iter().cycle().skip(first).take(part.factor).map(|it| it.id.value);
    Some(lists_of((0..part.count).map(|first| list(selection, &ids(first).collect::<Vec<_>>()))))
}

/// `[1,2,3]`, of real ids.
pub(crate) fn list(selection: &Selection, ids: &[u32]) -> String {
    let ids: Vec<String> = ids.iter().map(|id| selection.ids[id].to_string()).collect();
    format!("[{}]", ids.join(","))
}

fn lists_of(lists: impl Iterator<Item = String>) -> String {
    match &lists.collect::<Vec<_>>()[..] {
        [one] => one.clone(),
        several => format!("[{}]", several.join(",")),
    }
}
