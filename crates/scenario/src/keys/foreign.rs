//! Settings that Kafka has and Highwater doesn't simulate, settings that Kafka has removed, and
//! settings of librdkafka.

use super::Levels;
use crate::generation::{LAST_PATCH, Version};
use highwater_protocol::metadata::ConfigKey;
use highwater_words::Texts;

const LISTS: &str = include_str!("../../unused-settings.txt");

/// The list under this heading.
fn list(heading: &str) -> impl Iterator<Item = &'static str> + use<> {
    let list = LISTS.split("\n# ").find(|list| list.starts_with(heading)).unwrap_or_default();
    list.lines().skip(1).flat_map(str::split_ascii_whitespace)
}

fn has(heading: &str, name: &str) -> bool {
    list(heading).any(|known| known == name)
}

/// Whether Kafka knows a setting of this name at `level`, used by the model or not.
pub(crate) fn is_known_to_kafka(name: &str, level: Levels) -> bool {
    known_to_kafka(level).any(|known| known == name)
}

/// Kafka's settings at `level` that the model doesn't use.
pub fn known_to_kafka(level: Levels) -> impl Iterator<Item = &'static str> {
    let server = Levels::BROKER.and(Levels::CONTROLLER);
    let client = Levels::PRODUCER.and(Levels::CONSUMER);
    let lists = [
        (server, "server"),
        (server.and(client), "security"),
        (Levels::BROKER, "broker"),
        (Levels::CONTROLLER, "controller"),
        (Levels::TOPIC, "topic"),
        (client, "client"),
        (Levels::PRODUCER, "producer"),
        (Levels::CONSUMER, "consumer"),
        (Levels::FEATURE, "feature"),
    ];
    let kept = ConfigKey::of_topics().map(ConfigKey::name);
    let kept = kept.filter(move |name| level.meets(Levels::TOPIC) && super::find(name).is_none());
    let lists = lists.into_iter().filter(move |(levels, _)| level.meets(*levels));
    lists.flat_map(|(_, heading)| list(heading)).chain(kept)
}

/// The last release lines that had the settings that Kafka has removed.
const REMOVALS: [(&str, Version); 3] =
    [("3.9", (3, 9, LAST_PATCH)), ("2.8", (2, 8, LAST_PATCH)), ("0.10", (0, 10, LAST_PATCH))];

/// The name and the version of the last release line that had this setting, if it is gone.
pub(crate) fn last_release_with(name: &str) -> Option<(&'static str, Version)> {
    REMOVALS.into_iter().find(|(line, _)| has(&format!("until {line}"), name))
}

/// The last release line of Kafka that had this setting, if it is gone.
pub fn removed_until(name: &str) -> Option<&'static str> {
    last_release_with(name).map(|(line, _)| line)
}

/// For a setting of librdkafka, the Java client's name for it, if it has one.
pub fn of_librdkafka(name: &str) -> Option<Option<&'static str>> {
    list("librdkafka").find_map(|entry| match entry.split_once('=') {
        Some((own, java)) => (own == name).then_some(Some(java)),
        None => (entry == name).then_some(None),
    })
}

/// A part of Kafka that isn't simulated, although it can decide what happens in a failure.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Unsimulated {
    Groups,
    Roles,
    Transactions,
    Retention,
    Limits,
    Formats,
    Partitioner,
}

impl Unsimulated {
    const ALL: [(Unsimulated, &str); 7] = [
        (Unsimulated::Groups, "decides groups"),
        (Unsimulated::Roles, "decides roles"),
        (Unsimulated::Transactions, "decides transactions"),
        (Unsimulated::Retention, "decides retention"),
        (Unsimulated::Limits, "decides limits"),
        (Unsimulated::Formats, "decides formats"),
        (Unsimulated::Partitioner, "decides partitioner"),
    ];

    /// The part that a setting belongs to; `None` if it is simulated or harmless.
    pub(crate) fn of(name: &str) -> Option<Unsimulated> {
        Self::ALL.into_iter().find(|(_, heading)| has(heading, name)).map(|(part, _)| part)
    }

    /// What a real cluster may do differently, as a clause.
    fn consequence(self, texts: &Texts) -> &'static str {
        let t = texts.verdict;
        match self {
            Unsimulated::Groups => t.without_groups,
            Unsimulated::Roles => t.without_roles,
            Unsimulated::Transactions => t.without_transactions,
            Unsimulated::Retention => t.without_retention,
            Unsimulated::Limits => t.without_limits,
            Unsimulated::Formats => t.without_formats,
            Unsimulated::Partitioner => t.without_partitioner,
        }
    }
}

/// What a script must have, so that a setting that isn't simulated can decide its result.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Occasion {
    SlowBroker,
    /// A limit on bytes: of a disk, a link, a log or a batch.
    Sizes,
    /// A cut link, a pause or a power loss.
    Silence,
}

impl Occasion {
    pub(crate) fn of(name: &str) -> Option<Occasion> {
        use Occasion::*;
        let all =
            [(SlowBroker, "with slow brokers"), (Sizes, "with sizes"), (Silence, "with silence")];
        all.into_iter().find(|(_, heading)| has(heading, name)).map(|(occasion, _)| occasion)
    }
}

/// What a real cluster may do differently with a setting that isn't simulated, as a clause.
pub fn consequence(name: &str, texts: &Texts) -> Option<&'static str> {
    let at_times = Occasion::of(name).map(|occasion| match occasion {
        Occasion::SlowBroker => texts.cause.without_threads,
        Occasion::Sizes => texts.cause.without_sizes,
        Occasion::Silence => texts.cause.without_timeouts,
    });
    Unsimulated::of(name).map(|part| part.consequence(texts)).or(at_times)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::keys;

    // Goal: a setting is either used or not. Method: no setting of the table is in these lists.
    #[test]
    fn what_the_model_uses_is_not_listed_as_unused() {
        for key in keys::all() {
            assert!(!is_known_to_kafka(key.name, key.levels), "{}", key.name);
            assert_eq!(removed_until(key.name), None, "{}", key.name);
            assert_eq!(of_librdkafka(key.name), None, "{}", key.name);
        }
    }

    #[test]
    fn no_setting_of_the_partitioner_is_harmless() {
        for name in list("producer").filter(|name| name.starts_with("partitioner.")) {
            assert_eq!(Unsimulated::of(name), Some(Unsimulated::Partitioner), "{name}");
        }
    }

    #[test]
    fn lists_name_settings_that_kafka_has() {
        let anywhere = Levels::ANY;
        let is_kafkas = |name| is_known_to_kafka(name, anywhere) || removed_until(name).is_some();
        let headings = Unsimulated::ALL.map(|(_, heading)| heading).into_iter();
        for name in headings.chain(["with slow", "with sizes", "with silence"]).flat_map(list) {
            assert!(is_kafkas(name) || keys::find(name).is_some(), "{name}");
        }
        for (_, java) in list("librdkafka").filter_map(|entry| entry.split_once('=')) {
            assert!(is_kafkas(java) || keys::find(java).is_some(), "{java}");
        }
    }
}
