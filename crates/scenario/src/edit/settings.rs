//! The same script with another setting: what it would take to ask "what if". Only the words that
//! say so change.

use super::control::{Change, Control, Place, Source, add_line, ids, places, rewrite, spare};
use super::replacement::{Replacement, keep_columns, replace, without_line, without_words};
use crate::ast::{Action, ConfigTarget, Ids, Line, Script, Statement};
use crate::keys::{self, Kind};
use crate::literal::Duration;
use crate::parse::parse;
use crate::span::Span;
use crate::{Compiled, compile};
use highwater_protocol::Time;

/// Gives the producer or else the topic of this name a setting. `None` if the script has neither.
pub fn set_on(text: &str, name: &str, key: &str, value: &str) -> Option<String> {
    let (script, _) = parse(text);
    if places(script.statements(), Place::of_producer, name).next().is_some() {
        return Some(set_on_producer(text, name, key, value));
    }
    let topic = places(script.statements(), Place::of_topic, name).next();
    topic.map(|_| set_on_topic(text, name, key, value))
}

/// Gives a producer a setting, whatever it said before.
pub fn set_on_producer(text: &str, name: &str, key: &str, value: &str) -> String {
    edit(text, |script| {
        let places = places(script.statements(), Place::of_producer, name);
        places.map(|place| place.put(key, value)).collect()
    })
}

/// Gives a consumer a setting, whatever it said before.
pub fn set_on_consumer(text: &str, name: &str, key: &str, value: &str) -> String {
    edit(text, |script| {
        let places = places(script.statements(), Place::of_consumer, name);
        places.map(|place| place.put(key, value)).collect()
    })
}

/// Gives every broker and controller a setting, whatever they said before.
pub fn set_on_cluster(text: &str, key: &str, value: &str) -> String {
    let Compiled { script, plan: Some(plan), .. } = &compile(text) else { return text.to_owned() };
    let mut change = Change::default();
    Source { text, script, plan }.put_everywhere(key, value, &mut change);
    replace(text, &mut change.replacements)
}

/// Makes these the ids of the controllers. If the script puts controllers into racks, these are
/// spread over the brokers' racks.
pub fn set_controllers(text: &str, ids: &[u16]) -> String {
    let Compiled { script, plan: Some(plan), .. } = &compile(text) else { return text.to_owned() };
    let (source, mut change) = (Source { text, script, plan }, Change::default());
    let racks = if source.places_controllers() { source.rack_names() } else { Vec::new() };
    source.write_controllers(ids, &racks, &mut change);
    replace(text, &mut change.replacements)
}

/// Adds a broker with the settings that all others have.
pub fn add_broker(text: &str, id: u16) -> String {
    let Compiled { script, plan: Some(plan), .. } = &compile(text) else { return text.to_owned() };
    let all = plan.schedule.brokers.iter().map(|broker| broker.id.0);
    let ids = Ids::of(all.clone().chain([id])).to_string();
    let covering = script.statements().filter_map(|(_, statement)| match statement {
        Statement::Brokers { ids: own, .. } if all.clone().all(|id| own.value.contains(id)) => {
            Some(Replacement::new(own.span.range(), &ids))
        }
        _ => None,
    });
    let mut changes: Vec<Replacement> = covering.collect();
    if changes.is_empty() {
        changes.push(Source { text, script, plan }.add_line(&format!("brokers {ids}")));
    }
    replace(text, &mut changes)
}

/// Puts brokers into a new rack, named by the first letter that no rack has.
pub fn add_rack(text: &str, ids: &[u16]) -> String {
    let Compiled { script, plan: Some(plan), .. } = &compile(text) else { return text.to_owned() };
    let unquoted = text.replace('"', "");
    let mut settings = ('a'..='z').map(|name| format!("broker.rack={name}"));
    let Some(setting) = settings.find(|it| !unquoted.contains(it)) else { return text.to_owned() };
    let word = if ids.len() == 1 { "broker" } else { "brokers" };
    let line = format!("{word} {} {setting}", Ids::of(ids.iter().copied()));
    replace(text, &mut [Source { text, script, plan }.add_line(&line)])
}

/// Makes the run end at this time.
pub fn set_end(text: &str, end: Time) -> String {
    let end = Duration::from_micros(end.0).to_string();
    let (script, _) = parse(text);
    let lengths = script.statements().filter_map(|(_, statement)| match statement {
        Statement::Run(length) => Some(Replacement::new(length.span.range(), &end)),
        _ => None,
    });
    match &mut lengths.collect::<Vec<Replacement>>()[..] {
        [] => format!("{}\nrun {end}\n", text.trim_end_matches('\n')),
        changes => replace(text, changes),
    }
}

/// Gives a topic a setting from its creation to the end: what changes it later, there or for the
/// whole cluster, goes.
pub fn set_on_topic(text: &str, name: &str, key: &str, value: &str) -> String {
    let concerns = |target: &ConfigTarget| match target {
        ConfigTarget::Topic(topic) => topic.value == name,
        ConfigTarget::Cluster => true,
        ConfigTarget::Brokers(_) => false,
    };
    edit(text, |script| {
        let places = places(script.statements(), Place::of_topic, name);
        // A list of replicas contradicts a factor, and takes its place.
        let put = |place: Place| match place.get("replication.factor").filter(|_| key == "replicas")
        {
            Some(factor) => Replacement::new(factor.span().range(), format!("{key}={value}")),
            None => place.put(key, value),
        };
        let mut changes: Vec<Replacement> = places.map(put).collect();
        for (line, action) in actions(script) {
            let keys: Vec<(&str, Span)> = match action {
                Action::Set { target, settings } if concerns(target) => {
                    settings.iter().map(|own| (own.key.value.as_str(), own.span())).collect()
                }
                Action::Unset { target, keys } if concerns(target) => {
                    keys.iter().map(|own| (own.value.as_str(), own.span)).collect()
                }
                _ => continue,
            };
            if keys.iter().all(|(own, _)| *own == key) {
                changes.push(without_line(text, line));
            } else {
                let selected = keys.into_iter().filter(|(own, _)| *own == key);
                changes.extend(selected.map(|(_, span)| without_words(text, span.range())));
            }
        }
        changes
    })
}

/// Gives every partition of a topic one more replica, on the first of `brokers` without one;
/// where the script leaves the choice to Kafka, `factor` says how many in all.
pub fn add_replica(text: &str, name: &str, brokers: &[u16], factor: u16) -> String {
    edit(text, |script| {
        let mut change = Change::default();
        for place in places(script.statements(), Place::of_topic, name) {
            let Some(setting) = place.get("replicas") else {
                change.replacements.push(place.put("replication.factor", &factor.to_string()));
                continue;
            };
            for list in setting.value.value.lists() {
                let mut new = ids(list);
                new.extend(spare(brokers, &new));
                rewrite(text, list, &new, &mut change);
            }
        }
        change.replacements
    })
}

/// Gives all brokers this `replica.lag.time.max.ms`.
pub fn set_replica_lag(text: &str, seconds: &str) -> String {
    let Compiled { script, plan: Some(plan), .. } = &compile(text) else { return text.to_owned() };
    let source = Source { text, script, plan };
    let mut change = source.set(Control::ReplicaLag, "", seconds).unwrap_or_default();
    replace(text, &mut change.replacements)
}

pub fn set_feature(text: &str, key: &str, value: &str) -> String {
    edit(text, |script| {
        let own = script.statements().find_map(|(_, statement)| match statement {
            Statement::Feature(settings) => Place::new(settings, 0).get(key),
            _ => None,
        });
        if let Some(setting) = own {
            return vec![Replacement::new(setting.value.span.range(), value)];
        }
        // Behind the lines that say whose rules hold.
        let rules = |statement: &Statement| {
            matches!(statement, Statement::Highwater(_) | Statement::Kafka(_))
        };
        vec![add_line(script.statements(), &[rules], &format!("feature {key}={value}"))]
    })
}

/// Gives every throttle of the script this rate.
pub fn set_throttles(text: &str, rate: &str) -> String {
    edit(text, |script| {
        let all = script.statements().flat_map(|(_, statement)| match statement {
            Statement::Brokers { settings, .. } | Statement::Cluster(settings) => &settings[..],
            Statement::At { action, .. } => action.settings(),
            _ => &[],
        });
        let rates = all
            .filter(|it| keys::find(&it.key.value).is_some_and(|key| key.kind == Kind::Throttle));
        rates.map(|setting| Replacement::new(setting.value.span.range(), rate)).collect()
    })
}

pub fn drop_unclean_elections(text: &str) -> String {
    edit(text, |script| {
        let unclean = |action: &Action| matches!(action, Action::Elect { unclean: true, .. });
        let lines = actions(script).filter(|(_, action)| unclean(action));
        lines.map(|(line, _)| without_line(text, line)).collect()
    })
}

fn edit(text: &str, changes: impl FnOnce(&Script) -> Vec<Replacement>) -> String {
    let mut changes = changes(&parse(text).0);
    keep_columns(text, &mut changes);
    replace(text, &mut changes)
}

fn actions(script: &Script) -> impl Iterator<Item = (&Line, &Action)> {
    script.statements().filter_map(|(line, statement)| match statement {
        Statement::At { action, .. } => Some((line, action.bare())),
        _ => None,
    })
}
