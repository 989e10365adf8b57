//! The usual candidates, each with the clients and limits of a given design.

use super::{planned, rewritten, topics, without};
use highwater_protocol::Acks;
use highwater_scenario::ast::{Action, Statement};
use highwater_scenario::{Plan, edit, title, vary};
use highwater_sim::schedule::TopicSpec;
use highwater_words::Lang;

/// The settings that most designs differ in, each with its usual values.
pub const CONTROLS: [(&str, &[&str]); 4] = [
    ("replication.factor", &["1", "2", "3", "4", "5"]),
    (MINIMUM, &["1", "2", "3", "4"]),
    ("acks", &["0", "1", "all"]),
    (UNCLEAN, &["false", "true"]),
];

pub(crate) const MINIMUM: &str = "min.insync.replicas";
pub(crate) const UNCLEAN: &str = "unclean.leader.election.enable";

/// Brokers, controllers and links, and where the replicas go.
struct Layout {
    brokers: &'static str,
    controllers: &'static str,
    links: &'static str,
    replicas: &'static str,
    /// What follows each client in a `link` line, if clients are far from some brokers.
    far: Option<&'static str>,
}

const THREE_ZONES: Layout = Layout {
    brokers: "brokers 1..3\nbroker 1 broker.rack=a\n\
        broker 2 broker.rack=b\nbroker 3 broker.rack=c\n",
    controllers: "controllers 101..103\ncontroller 101 broker.rack=a\n\
        controller 102 broker.rack=b\ncontroller 103 broker.rack=c\n",
    links: "link rack a <-> racks b,c latency=1ms\nlink rack b <-> rack c latency=1ms\n",
    replicas: "[1,2,3]",
    far: None,
};

const TWO_SITES: Layout = Layout {
    brokers: "brokers 1..4\nbrokers 1..2 broker.rack=a\nbrokers 3..4 broker.rack=b\n",
    controllers: "controllers 101..103\ncontrollers 101..102 broker.rack=a\n\
        controller 103 broker.rack=b\n",
    links: "link rack a <-> rack b latency=10ms\n",
    replicas: "[1,3,2,4]",
    far: Some("<-> rack b latency=10ms"),
};

/// Each has a title. Those that can't be made of this design are left out.
pub fn usual(text: &str, lang: Lang) -> Vec<String> {
    let (t, Ok(plan)) = (highwater_words::sweep(lang), planned(text, lang)) else {
        return Vec::new();
    };
    let is_weak = value_of(&plan, "acks") != "all";
    let (acks, other_acks) = if is_weak { ("all", "acks=all") } else { ("1", "acks=1") };
    let fewer = with_value(text, "replication.factor", "2", lang);
    let all = [
        (t.three_zones, THREE_ZONES.of(text, &plan, lang)),
        (t.two_sites, TWO_SITES.of(text, &plan, lang)),
        (other_acks, with_value(text, "acks", acks, lang).ok()),
        (t.two_replicas, fewer.and_then(|it| with_value(&it, MINIMUM, "1", lang)).ok()),
    ];
    all.into_iter().filter_map(|(name, text)| Some(title::set(&text?, name))).collect()
}

/// # Errors
/// Why the script can't have that value, in words.
pub fn with_value(text: &str, key: &str, value: &str, lang: Lang) -> Result<String, String> {
    let changed = vary::with_values(text, &[format!("{key}={value}")], lang)?;
    planned(&changed, lang).map(|_| changed)
}

/// The topic of each producer, or else the first topic.
pub(crate) fn written_topics(plan: &Plan) -> impl Iterator<Item = &TopicSpec> {
    let producers = &plan.schedule.producers;
    let indices = producers.iter().map(|it| it.topic).chain(producers.is_empty().then_some(0));
    indices.filter_map(|index| plan.schedule.topic_specs().nth(usize::from(index)))
}

/// The value of one of the [`CONTROLS`], for the first producer and its topic.
pub fn value_of(plan: &Plan, key: &str) -> String {
    if key == "acks" {
        return plan.schedule.producers.first().map_or(Acks::All, |it| it.config.acks).to_string();
    }
    written_topics(plan).next().map(|topic| value_of_topic(plan, topic, key)).unwrap_or_default()
}

pub(crate) fn value_of_topic(plan: &Plan, topic: &TopicSpec, key: &str) -> String {
    use highwater_protocol::metadata::ConfigKey;
    let schedule = &plan.schedule;
    match key {
        MINIMUM => schedule.min_insync_replicas(topic).to_string(),
        UNCLEAN => {
            let own =
                topic.configs.iter().find(|it| it.0 == ConfigKey::UncleanLeaderElectionEnable);
            let default = schedule.controller_config.unclean_leader_election_enable;
            own.map_or(default, |(_, value)| *value != 0).to_string()
        }
        _ => topic.replication_factor().to_string(),
    }
}

impl Layout {
    /// With `acks=all` and a minimum of 2. The design's faults name other brokers, so they go.
    fn of(&self, text: &str, plan: &Plan, lang: Lang) -> Option<String> {
        let schedule = &plan.schedule;
        let rest = rewritten(&super::with_limits_only(text), |statement| {
            if let Statement::Producer(line) | Statement::Consumer(line) = statement {
                without(&mut line.settings, &["rack", "client.rack", "enable.idempotence"]);
            }
            if let Statement::Brokers { ids, settings } = statement
                && schedule.brokers.iter().all(|spec| ids.value.contains(spec.id.0))
            {
                *statement = Statement::Cluster(std::mem::take(settings));
            }
            match statement {
                Statement::Cluster(settings) => {
                    without(
                        settings,
                        &["broker.rack", "process.roles", "controller.quorum.voters"],
                    );
                    !settings.is_empty()
                }
                // Kafka places its own topics on the new brokers.
                Statement::Topic(line) => !line.name.value.starts_with("__"),
                Statement::At { action, .. } => matches!(action, Action::CreateTopic(_)),
                Statement::Brokers { .. } | Statement::Controller { .. } => false,
                _ => !matches!(statement, Statement::Link { .. } | Statement::Network(_)),
            }
        });
        let controllers = if schedule.features.kraft { self.controllers } else { "" };
        let producers = schedule.producers.iter().filter(|it| it.config.input.is_none());
        let producers = producers.map(|it| format!("producer {}", it.name));
        let clients =
            producers.chain(schedule.consumers.iter().map(|it| format!("consumer {}", it.name)));
        let far = clients.filter_map(|client| Some(format!("link {client} {}\n", self.far?)));
        // `highwater 1` must stay the first line.
        let (version, rest) = match rest.starts_with("highwater ") {
            true => rest.split_at(rest.find('\n')? + 1),
            false => ("", &*rest),
        };
        let cluster = [self.brokers, controllers, self.links].concat() + &String::from_iter(far);
        let mut text = [version, &cluster, rest].concat();
        for name in topics(&text) {
            let partitions = schedule.topic_specs().find(|it| it.name == name)?.partitions;
            text = edit::set_on_topic(&text, &name, "replicas", self.replicas);
            text = edit::set_on_topic(&text, &name, MINIMUM, "2");
            if partitions > 1 {
                text = edit::set_on_topic(&text, &name, "partitions", &partitions.to_string());
            }
        }
        for spec in &schedule.producers {
            text = edit::set_on_producer(&text, &spec.name, "acks", "all");
        }
        planned(&text, lang).ok().map(|_| text)
    }
}
