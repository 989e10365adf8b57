//! What was run, for a picture that is shown without its script.

use highwater_explain::Diagnosed;
use highwater_explain::message::why::value;
use highwater_protocol::PartitionId;
use highwater_scenario::ast::{Setting, Statement};
use highwater_scenario::secrets::mask;
use highwater_scenario::{Plan, parse};
use highwater_sim::Run;
use highwater_words::Lang;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Setup {
    /// `Kafka 4.3`
    pub release: String,
    /// `3 brokers`
    pub brokers: String,
    /// Those that decide every run, then those that the reason names, then the script's others.
    pub settings: Vec<String>,
}

impl Setup {
    /// The settings are those of `partition`.
    pub(super) fn new(diagnosed: &Diagnosed, partition: PartitionId, lang: Lang) -> Setup {
        let plan = &diagnosed.plan;
        let written = written(&diagnosed.script, plan);
        let why = diagnosed.why();
        let named = why
            .first_subject()
            .map(|subject| highwater_explain::why::settings(&why.explain(subject).reasons));
        let named = named.into_iter().flatten().filter(|setting| setting.is_kafkas());
        let named = named.map(|setting| {
            let as_written = written.iter().find(|text| key(text) == setting.key).cloned();
            as_written.unwrap_or(format!("{}={}", setting.key, value(&setting).replace(' ', "")))
        });
        let mut settings = basics(&diagnosed.run, partition);
        let basic = settings.len();
        for setting in named.chain(written.iter().cloned()) {
            let is_basic = settings[..basic].iter().any(|known| key(known) == key(&setting));
            if !is_basic && !settings.contains(&setting) {
                settings.push(setting);
            }
        }
        Setup {
            release: format!("Kafka {}", plan.generation),
            brokers: highwater_words::page(lang)
                .broker_count(&plan.schedule.brokers.len().to_string()),
            settings,
        }
    }

    /// `Kafka 4.3 · 3 brokers · acks=1`
    pub(super) fn in_short(&self) -> String {
        let acks = self.settings.iter().filter(|setting| key(setting) == "acks");
        let parts = [&self.release, &self.brokers].into_iter().chain(acks);
        Vec::from_iter(parts.map(String::as_str)).join(" · ")
    }
}

fn key(setting: &str) -> &str {
    setting.split_once('=').map_or(setting, |(key, _)| key)
}

/// `acks`, the number of replicas and `min.insync.replicas`, whether or not the script sets them.
fn basics(run: &Run, partition: PartitionId) -> Vec<String> {
    let schedule = run.schedule();
    let mut settings = Vec::new();
    let Some(history) = run.history().partition(partition) else { return settings };
    for producer in schedule.producers.iter().filter(|spec| spec.topic == history.topic.0) {
        let acks = format!("acks={}", producer.config.acks);
        if !settings.contains(&acks) {
            settings.push(acks);
        }
    }
    if let Some(topic) = schedule.topic_specs().nth(usize::from(history.topic.0)) {
        settings.push(format!("replication.factor={}", topic.replication_factor()));
        settings.push(format!("min.insync.replicas={}", schedule.min_insync_replicas(topic)));
    }
    settings
}

/// What the script sets, as it is written there, but not where things are placed.
fn written(text: &str, plan: &Plan) -> Vec<String> {
    const PLACES: [&str; 6] =
        ["topic", "partition", "group.id", "rack", "broker.rack", "client.rack"];
    let (script, _) = parse(&mask(text));
    let mut found = Vec::new();
    for (line, statement) in script.statements() {
        let (prefix, settings): (&str, &[Setting]) = match statement {
            _ if line.era.is_some_and(|era| !era.covers(plan.generation.version())) => continue,
            Statement::Brokers { settings, .. }
            | Statement::Controller { settings, .. }
            | Statement::ZooKeeper { settings, .. }
            | Statement::Cluster(settings)
            | Statement::Feature(settings) => ("", settings),
            Statement::Topic(topic) => ("", &topic.settings),
            Statement::Producer(client) | Statement::Consumer(client) => ("", &client.settings),
            Statement::Network(settings) => ("network ", settings),
            Statement::Link { settings, .. } => ("link ", settings),
            _ => continue,
        };
        for Setting { key, value } in settings {
            let word = value.value.word().filter(|_| !PLACES.contains(&key.value.as_str()));
            found.extend(word.map(|word| format!("{prefix}{}={word}", key.value)));
        }
    }
    found
}
