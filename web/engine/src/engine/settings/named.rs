//! The settings that a verdict or a story names, as controls.

use super::rows::Rows;
use super::source;
use crate::engine::Script;
use crate::i18n::Lang;
use crate::view::Setting;
use highwater_protocol::order;
use highwater_scenario::edit::Owner;
use highwater_scenario::keys::{self, Key, Levels};

/// The keys in some texts that the script can set. Plain words such as "replicas" are prose.
pub(crate) fn settings_in<'a>(
    script: &Script,
    texts: impl Iterator<Item = &'a str>,
) -> Vec<String> {
    let is_key = |c: char| c.is_ascii_alphanumeric() || c == '.';
    let mut found = Vec::new();
    for text in texts {
        for word in text.split(|c| !is_key(c)).map(|word| word.trim_end_matches('.')) {
            let key = keys::find(word).filter(|_| word.contains('.') || word == "acks");
            found.extend(key.filter(|key| !owners(script, key).is_empty()).map(|key| key.name));
        }
    }
    order::distinct(found).into_iter().map(String::from).collect()
}

/// A setting's control for each part of the cluster that has it.
pub(crate) fn controls_of(script: &Script, key: &str, lang: Lang) -> Vec<(Owner, Setting)> {
    let Some(key) = keys::find(key) else { return Vec::new() };
    let control = |owner: Owner| {
        let setting =
            Rows { script, source: source(script)?, owner: &owner, place: 0, lang }.field(key)?;
        Some((owner, setting))
    };
    owners(script, key).into_iter().filter_map(control).collect()
}

fn owners(script: &Script, key: &'static Key) -> Vec<Owner> {
    let Some(plan) = script.plan().filter(|plan| plan.generation.has(key)) else {
        return Vec::new();
    };
    let (schedule, mut all) = (&plan.schedule, Vec::new());
    let is_of = |level| keys::at_level(level).any(|own| own.name == key.name);
    if is_of(Levels::PRODUCER) {
        all.extend(schedule.producers.iter().map(|it| Owner::Producer(it.name.clone())));
    }
    if is_of(Levels::CONSUMER) {
        all.extend(schedule.consumers.iter().map(|it| Owner::Consumer(it.name.clone())));
    }
    if is_of(Levels::TOPIC) {
        let declared = schedule.topics.iter().filter(|it| !it.name.starts_with("__"));
        all.extend(declared.map(|it| Owner::Topic(it.name.clone())));
    }
    if all.is_empty() && (is_of(Levels::BROKER) || is_of(Levels::CONTROLLER)) {
        all.push(Owner::Cluster);
    }
    all
}
