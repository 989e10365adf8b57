//! What each broker's `server.properties` would say, for a program that asks for its settings.

use crate::Plan;
use crate::ast::{Script, Setting, Statement};
use crate::keys::{self, Kind, Levels, Typed, read_value};
use highwater_protocol::NodeId;
use highwater_protocol::throttle::RATES;
use highwater_sim::schedule::Properties;

const SERVERS: Levels = Levels::BROKER.and(Levels::CONTROLLER);

pub(crate) fn of_brokers(script: &Script, plan: &Plan) -> Properties {
    let version = plan.generation.version();
    let older = plan.generation.older_defaults(SERVERS).into_iter();
    let older = older.filter_map(|(key, it)| Some((key.name.to_owned(), plain(key.kind, &it)?)));
    let mut defaults: Vec<_> = older.collect();
    if version.0 < 4 {
        defaults.push(("log.message.timestamp.after.max.ms".to_owned(), i64::MAX.to_string()));
    }
    let of_broker = if plan.generation.features().kraft { Levels::BROKER } else { SERVERS };
    let file = |broker: NodeId| {
        let (mut common, mut own) = (Vec::new(), Vec::new());
        let lines = script.statements();
        for (_, line) in lines.filter(|(it, _)| it.era.as_ref().is_none_or(|it| it.covers(version)))
        {
            match line {
                Statement::Cluster(all) => common.extend(properties(all, SERVERS)),
                Statement::Brokers { ids, settings } if ids.value.contains(broker.0) => {
                    own.extend(properties(settings, of_broker));
                }
                // Clients ask a broker for what the controller decides, such as `num.partitions`.
                Statement::Controller { settings, .. } => {
                    let is_only_its = |key: &keys::Key| key.levels == Levels::CONTROLLER;
                    let all = properties(settings, Levels::CONTROLLER);
                    own.extend(all.filter(|(name, _)| {
                        keys::find(name).is_some_and(|key| is_only_its(key) || key.dynamic)
                    }));
                }
                _ => {}
            }
        }
        (broker, [common, own].concat())
    };
    let files = plan.schedule.brokers.iter().map(|broker| file(broker.id)).collect();
    Properties { files, defaults }
}

/// Without those that the run ignores at this level. It takes rates as set by an administrator.
fn properties(all: &[Setting], level: Levels) -> impl Iterator<Item = (String, String)> {
    all.iter().filter_map(move |Setting { key, value, .. }| {
        let (name, value) = (&key.value, &value.value);
        let kind = match keys::find(name) {
            _ if RATES.iter().any(|rate| rate.name() == name) => return None,
            Some(key) if !key.levels.meets(level) => return None,
            Some(key) => key.kind,
            None if name.ends_with(".ms") => Kind::Millis { min: 0 },
            None => Kind::Text,
        };
        let written = value.word().map_or_else(|| value.to_string(), str::to_owned);
        let read = read_value(kind, value).filter(|_| written.parse::<i64>().is_err());
        Some((name.clone(), read.and_then(|it| plain(kind, &it)).unwrap_or(written)))
    })
}

/// A number without a unit.
fn plain(kind: Kind, value: &Typed) -> Option<String> {
    Some(match value {
        Typed::Bool(is_on) => is_on.to_string(),
        Typed::Number(number) => number.to_string(),
        Typed::Time(time) if kind == Kind::Seconds => (time.as_millis() / 1_000).to_string(),
        Typed::Time(time) => time.as_millis().to_string(),
        _ => return None,
    })
}
