//! What a design is, or what sets it apart from the first one, in a few words.

use super::usual::{MINIMUM, UNCLEAN, value_of_topic, written_topics};
use super::{at_rest, planned, rewritten, without};
use highwater_explain::figures::rough_duration;
use highwater_protocol::order;
use highwater_scenario::ast::Statement;
use highwater_scenario::secrets::mask;
use highwater_scenario::{Plan, parse};
use highwater_words::{Lang, count};

/// Further differences aren't listed.
const ITEMS_MAX: usize = 7;

/// The settings that [`facts`] speaks of.
const IN_FACTS: [&str; 8] =
    ["replicas", "replication.factor", MINIMUM, "acks", UNCLEAN, "broker.rack", "latency", "kafka"];

/// Each in words, and whether it is worth saying of a design that stands alone.
fn facts(plan: &Plan, lang: Lang) -> Vec<(String, bool)> {
    let (t, schedule) = (highwater_words::sweep(lang), &plan.schedule);
    let values = |key| {
        order::each_once(written_topics(plan).map(|topic| value_of_topic(plan, topic, key)))
            .join("/")
    };
    let is_unclean = values(UNCLEAN).contains("true");
    let (zones, controllers) = (schedule.racks().count(), schedule.controller_ids().len());
    let links = schedule.environment.links.iter().filter_map(|link| link.latency);
    let latency = links.fold(schedule.environment.latency, Ord::max);
    let acks = order::each_once(schedule.producers.iter().map(|it| it.config.acks.to_string()));
    let (major, minor, _) = plan.generation.version();
    let controllers = match schedule.features.kraft {
        true => t.controllers(&count(controllers)),
        false => "ZooKeeper".to_owned(),
    };
    vec![
        (t.replicas(&values("replication.factor")), true),
        (t.minimum(&values(MINIMUM)), true),
        (format!("acks={}", acks.join("/")), !acks.is_empty()),
        (if is_unclean { t.unclean } else { t.clean }.to_owned(), is_unclean),
        (if zones > 0 { t.zones(&count(zones)) } else { t.no_zones.to_owned() }, zones > 0),
        (highwater_words::page(lang).broker_count(&count(schedule.brokers.len())), false),
        (controllers, false),
        (t.apart(&rough_duration(latency)), latency.0 >= 5_000),
        (format!("Kafka {major}.{minor}"), true),
    ]
}

/// Every other `key=value` of a design.
fn settings(text: &str) -> Vec<(String, String)> {
    let script = parse(text).0;
    let all = script.statements().flat_map(|(_, statement)| statement.settings());
    let others = all.filter(|setting| !IN_FACTS.contains(&&*setting.key.value));
    order::each_once(others.map(|it| (it.key.value.clone(), it.value.value.to_string())))
}

/// Its statements, without the settings of these names and without its limits.
fn skeleton(text: &str, keys: &[&str]) -> Vec<String> {
    let bare = rewritten(text, |statement| {
        match statement {
            Statement::Topic(line) => without(&mut line.settings, keys),
            Statement::Producer(line) | Statement::Consumer(line) => {
                without(&mut line.settings, keys)
            }
            Statement::Brokers { settings, .. } | Statement::Cluster(settings) => {
                without(settings, keys)
            }
            _ => {}
        }
        match statement {
            Statement::Cluster(settings) => !settings.is_empty(),
            _ => !matches!(statement, Statement::Expect(_) | Statement::Kafka(_)),
        }
    });
    order::distinct(bare.lines().map(|line| Vec::from_iter(line.split_whitespace()).join(" ")))
}

/// `first` is the name and the script of the first column, unless `text` is that one.
pub(crate) fn summary(text: &str, first: Option<(&str, &str)>, lang: Lang) -> String {
    let (t, comma) = (highwater_words::sweep(lang), highwater_words::advice(lang).list);
    let read = |text: &str| {
        let text = at_rest(&mask(text), &planned(text, lang)?);
        planned(&text, lang).map(|plan| (facts(&plan, lang), settings(&text), text))
    };
    let (facts, settings, text) = match read(text) {
        Ok(own) => own,
        Err(error) => return error,
    };
    let first = first.and_then(|(name, text)| Some((name, read(text).ok()?)));
    let Some((name, (first_facts, first_settings, first))) = first else {
        let told = facts.into_iter().filter(|(_, is_told)| *is_told).map(|(words, _)| words);
        // Every count of records depends on them.
        let rates = settings.iter().filter(|(key, _)| key == "rate").take(ITEMS_MAX);
        let rates = rates.map(|(key, value)| format!("{key}={value}"));
        return Vec::from_iter(told.chain(rates)).join(comma);
    };
    let differs = Vec::from_iter(facts.iter().zip(&first_facts).map(|(own, other)| own != other));
    let added = Vec::from_iter(settings.iter().filter(|it| !first_settings.contains(it)));
    let is_gone = |(key, _): &&(String, String)| settings.iter().all(|(own, _)| own != key);
    let gone = Vec::from_iter(first_settings.iter().filter(is_gone));
    let mut items =
        Vec::from_iter(facts.iter().zip(&differs).filter(|it| *it.1).map(|it| it.0.0.clone()));
    items.extend(added.iter().map(|(key, value)| format!("{key}={value}")));
    items.extend(gone.iter().map(|(key, value)| t.without(&format!("{key}={value}"))));
    // The first facts are settings, and stand for these keys.
    let keys: [&[&str]; 4] =
        [&["replicas", "replication.factor"], &[MINIMUM], &["acks"], &[UNCLEAN]];
    let of_facts = keys.iter().zip(&differs).filter(|it| *it.1).flat_map(|it| it.0.iter().copied());
    let named = Vec::from_iter(of_facts.chain(added.iter().chain(&gone).map(|(key, _)| &**key)));
    let is_all = skeleton(&text, &named) == skeleton(&first, &named) && items.len() <= ITEMS_MAX;
    items.truncate(ITEMS_MAX);
    match (is_all, items.is_empty()) {
        (true, true) => t.same(name),
        (true, false) => t.as_first(name, &items.join(comma)),
        (false, true) => t.other_lines.to_owned(),
        (false, false) => t.and_other_lines(&t.as_first(name, &items.join(comma))),
    }
}
