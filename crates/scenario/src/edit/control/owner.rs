//! Any setting of one part of the cluster, as the menus of the picture change it.

use super::{Change, Place, Refusal, Source, add_line, keep_columns, places, without_words};
use crate::ast::{Line, Statement};
use crate::keys;
use crate::libraries::Library;

const IDEMPOTENCE: &str = "enable.idempotence";

/// Whose setting it is.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Owner {
    /// Every broker, or the controllers.
    Cluster,
    Topic(String),
    Producer(String),
    Consumer(String),
    /// By its ends, as a script writes them: `broker 1` and `broker 2`.
    Link(String, String),
}

impl<'a> Source<'a> {
    /// The places where the owner's settings stand; a later one holds.
    fn places_of(&self, owner: &Owner) -> Vec<Place<'a>> {
        match owner {
            Owner::Cluster => self.common_places().collect(),
            Owner::Topic(name) => places(self.statements(), Place::of_topic, name).collect(),
            Owner::Producer(name) => places(self.statements(), Place::of_producer, name).collect(),
            Owner::Consumer(name) => places(self.statements(), Place::of_consumer, name).collect(),
            Owner::Link(one, other) => {
                let names = [format!("{one} <-> {other}"), format!("{other} <-> {one}")];
                let place = |(line, statement): (&Line, &'a Statement)| match statement {
                    Statement::Link { link, settings } if names.contains(&link.to_string()) => {
                        Some(Place::new(settings, line.span.end))
                    }
                    _ => None,
                };
                self.statements().filter_map(place).collect()
            }
        }
    }

    /// The value that the script writes for the owner itself.
    pub fn written(&self, owner: &Owner, key: &str) -> Option<&'a str> {
        let last = self.places_of(owner).iter().rev().find_map(|place| place.get(key))?;
        Some(&self.text[last.value.span.range()])
    }

    fn library_of(&self, owner: &Owner) -> Library {
        Library::of(self.places_of(owner).first().map_or(&[], |place| place.settings))
    }

    /// Whether the owner can have a setting in the script's release.
    pub fn takes(&self, owner: &Owner, key: &keys::Key) -> bool {
        self.library_of(owner).takes(key, self.plan.generation)
    }

    /// The value that holds if the owner has none of its own; `None` if that is no single value.
    pub fn inherited(&self, owner: &Owner, key: &str) -> Option<&'a str> {
        let roles: &[&str] = match owner {
            Owner::Producer(_) => &["producer"],
            Owner::Consumer(_) => &["member", "consumer"],
            Owner::Link(..) => return None,
            Owner::Cluster | Owner::Topic(_) => &[],
        };
        let library = self.library_of(owner);
        let mut defaults = roles.iter().flat_map(|role| library.written_defaults(role));
        let of_library = defaults.find(|(own, _)| *own == key).map(|(_, value)| value);
        let key = if key == "max.message.bytes" { "message.max.bytes" } else { key };
        let of_cluster =
            matches!(owner, Owner::Topic(_)).then(|| self.written(&Owner::Cluster, key));
        let of_kafka =
            || Some(library.defaults_from(self.plan.generation).default_of(keys::find(key)?));
        of_library.or(of_cluster.flatten()).or_else(of_kafka).filter(|value| *value != "-")
    }

    /// A producer's settings that rule out idempotence, and so transactions, with their values.
    pub fn against_idempotence(
        &self,
        owner: &Owner,
    ) -> impl Iterator<Item = (&'static str, &'a str)> {
        let keys = ["acks", "retries", "max.in.flight.requests.per.connection", IDEMPOTENCE];
        keys.into_iter().filter_map(move |key| {
            let value = self.written(owner, key).or_else(|| self.inherited(owner, key))?;
            let conflicts = match key {
                "acks" => !matches!(value, "all" | "-1"),
                "retries" => value == "0",
                IDEMPOTENCE => value == "false",
                _ => value.parse().is_ok_and(|requests: u32| requests > 5),
            };
            conflicts.then_some((key, value))
        })
    }

    /// The change that gives a setting this value. An empty value takes the setting out.
    /// Idempotence and transactions also get the other settings that they need.
    pub fn put(&self, owner: &Owner, key: &str, value: &str) -> Result<Change, Refusal> {
        let (places, mut change) = (self.places_of(owner), Change::default());
        match (owner, places.last()) {
            _ if self.written(owner, key).unwrap_or_default() == value => return Ok(change),
            _ if value.is_empty() => places.iter().for_each(|it| self.unset(*it, key, &mut change)),
            (Owner::Cluster, _) => self.put_everywhere(key, value, &mut change),
            (Owner::Link(one, other), None) => {
                let line = format!("link {one} <-> {other} {key}={value}");
                change.replace(add_line(self.statements(), &[is_setup], &line));
            }
            (_, place) => change.put(place.copied(), key, value),
        }
        if key == "transactional.id" && !value.is_empty() || (key, value) == (IDEMPOTENCE, "true") {
            for (other, _) in self.against_idempotence(owner).filter(|(other, _)| *other != key) {
                match other {
                    "acks" => change.put(places.last().copied(), other, "all"),
                    "retries" if self.inherited(owner, other) == Some("0") => {
                        change.put(places.last().copied(), other, "2147483647");
                    }
                    _ => places.iter().for_each(|it| self.unset(*it, other, &mut change)),
                }
            }
        }
        if key == "transactional.id" {
            self.fit_interval(owner, !value.is_empty(), &mut change);
        }
        keep_columns(self.text, &mut change.replacements);
        self.check(&mut change)?;
        Ok(change)
    }

    /// Over slow links a commit takes seconds, so at the usual interval a transaction would hardly
    /// ever be open. Without transactions, the interval goes.
    fn fit_interval(&self, owner: &Owner, has_transactions: bool, change: &mut Change) {
        const INTERVAL: &str = "transaction.interval";
        let Some(place) = self.places_of(owner).pop() else { return };
        let is_slow = self.slowest().is_some_and(|link| link.latency.micros >= 100_000);
        let is_new =
            [INTERVAL, "transactional.id", "input"].iter().all(|it| place.get(it).is_none());
        if !has_transactions {
            self.unset(place, INTERVAL, change);
        } else if is_slow && is_new {
            change.replace(place.put(INTERVAL, "10s"));
        }
    }

    /// Takes a setting out, and with it a line that says nothing else.
    fn unset(&self, place: Place<'_>, key: &str, change: &mut Change) {
        let Some(span) = place.get(key).map(|setting| setting.span()) else { return };
        let is_all = |(line, statement): &(&Line, &Statement)| {
            use Statement::{Cluster, Controller, Link};
            line.span.range().contains(&span.range().start)
                && matches!(statement, Cluster(_) | Link { .. } | Controller { ids: None, .. })
        };
        match self.statements().find(is_all).filter(|_| place.settings.len() == 1) {
            Some((line, _)) => self.remove(line, change),
            None => change.replace(without_words(self.text, span.range())),
        }
    }
}

/// Whether a line sets something up before the run.
fn is_setup(statement: &Statement) -> bool {
    use Statement::{Ask, At, Expect, Note, Run};
    !matches!(statement, At { .. } | Note { .. } | Run(_) | Expect(_) | Ask(_))
}
