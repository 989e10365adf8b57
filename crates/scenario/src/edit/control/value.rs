//! What holds as a run begins, as a control shows it.

use super::{Change, Control, Refusal, Source, without_words};
use crate::ast::{Action, ConfigTarget, Setting, Statement};
use crate::literal::{Duration, Rate, TimeUnit};
use highwater_protocol::Micros;
use highwater_sim::schedule::BrokerSpec;

impl Source<'_> {
    /// The value in force: times in seconds, rates in records a second. `None` if there is no such
    /// topic or producer, if a producer has no rate, or if the brokers differ.
    pub fn value(&self, control: Control, of: &str) -> Option<String> {
        let schedule = &self.plan.schedule;
        match control {
            Control::Brokers => Some(schedule.brokers.len().to_string()),
            Control::Replicas => Some(self.topic_spec(of)?.replication_factor().to_string()),
            Control::Partitions => Some(self.topic_spec(of)?.partitions.to_string()),
            Control::MinInsyncReplicas => {
                Some(schedule.min_insync_replicas(self.topic_spec(of)?).to_string())
            }
            Control::Acks => Some(self.producer_spec(of)?.config.acks.to_string()),
            Control::Rate => self.rate(of),
            Control::SessionTimeout if schedule.features.kraft => {
                Some(in_seconds(schedule.controller_config.broker_session_timeout_ms))
            }
            Control::SessionTimeout => {
                self.of_brokers(|broker| broker.config.zookeeper_session_timeout_ms)
            }
            Control::ReplicaLag => self.of_brokers(|broker| broker.config.replica_lag_time_max_ms),
            Control::RequestTimeout => {
                // In librdkafka, the setting of this name is the leader's wait.
                let config = &self.producer_spec(of)?.config;
                let leaders = config.ack_timeout_ms.filter(|_| config.client == "librdkafka");
                Some(in_seconds(leaders.unwrap_or(config.request_timeout_ms)))
            }
            Control::Racks => Some(self.rack_names().len().to_string()),
            Control::Controllers => Some(self.controller_ids().len().to_string()),
            Control::Consumers => {
                self.topic_spec(of).map(|_| self.consumers_of(of).len().to_string())
            }
            Control::Length => Some(in_seconds(Micros(schedule.end.0))),
            Control::LinkLatency => {
                let latency = Duration { unit: TimeUnit::Milli, ..self.slowest()?.latency };
                Some(latency.to_string().trim_end_matches("ms").to_owned())
            }
        }
    }

    /// Whether the script says the value, rather than leaving it to the default.
    pub fn is_written(&self, control: Control, of: &str) -> bool {
        let key = control.key(self.plan);
        let sets = |place: Option<super::Place>, key| place.is_some_and(|p| p.get(key).is_some());
        let has = |is_it: fn(&Statement) -> bool| self.statements().any(|(_, it)| is_it(it));
        match control {
            Control::Brokers => has(|it| matches!(it, Statement::Brokers { .. })),
            Control::Racks => !self.rack_names().is_empty(),
            Control::Controllers => {
                has(|it| matches!(it, Statement::Controller { ids: Some(_), .. }))
            }
            Control::Consumers => !self.consumers_of(of).is_empty(),
            Control::Length => has(|it| matches!(it, Statement::Run(_))),
            Control::LinkLatency => self.slowest().is_some(),
            Control::Replicas | Control::Partitions => {
                sets(self.topic(of), key) || sets(self.topic(of), "replicas")
            }
            Control::MinInsyncReplicas if sets(self.topic(of), key) => true,
            Control::Acks | Control::Rate | Control::RequestTimeout => sets(self.producer(of), key),
            Control::MinInsyncReplicas | Control::SessionTimeout | Control::ReplicaLag => {
                self.common_places().any(|place| place.get(key).is_some())
            }
        }
    }

    /// The first line that changes the value while the cluster runs.
    pub fn changed_later(&self, control: Control, of: &str) -> Option<u32> {
        let key = control.key(self.plan);
        let own = self.topic(of).is_some_and(|place| place.get(key).is_some());
        let selected = |target: &ConfigTarget| match target {
            ConfigTarget::Topic(name) => name.value == of,
            ConfigTarget::Cluster => !own,
            ConfigTarget::Brokers(_) => false,
        };
        let changes = |action: &Action| match (control, action) {
            (Control::MinInsyncReplicas, Action::Set { target, settings }) => {
                selected(target) && Setting::find(settings, key).is_some()
            }
            (Control::MinInsyncReplicas, Action::Unset { target, keys }) => {
                selected(target) && keys.iter().any(|other| other.value == key)
            }
            (Control::Rate, Action::Rate { producer, .. }) => producer.value == of,
            _ => false,
        };
        self.statements().find_map(|(line, statement)| match statement {
            Statement::At { action, .. } if changes(action.bare()) => Some(line.number),
            _ => None,
        })
    }

    /// The change that sets a producer's records per second; with 0 it sends none by itself.
    pub(super) fn set_rate(&self, of: &str, to: &str, change: &mut Change) -> Result<(), Refusal> {
        let Some(place) = self.producer(of) else { return Ok(()) };
        let rate = format!("{to}/s");
        if Rate::parse(&rate).is_some() {
            change.replace(place.put("rate", &rate));
        } else if to.parse() != Ok(0_u8) {
            return Err(Refusal::Rate);
        } else if let Some(setting) = place.get("rate") {
            change.replace(without_words(self.text, setting.span().range()));
        }
        Ok(())
    }

    fn of_brokers(&self, value: impl Fn(&BrokerSpec) -> Micros) -> Option<String> {
        let mut brokers = self.plan.schedule.brokers.iter();
        let first = value(brokers.next()?);
        brokers.all(|broker| value(broker) == first).then(|| in_seconds(first))
    }

    fn rate(&self, of: &str) -> Option<String> {
        let period = self.producer_spec(of)?.period()?;
        let written = Rate::parse(self.producer(of)?.written("rate")?)?;
        if written.unit == TimeUnit::Second {
            return written.to_string().strip_suffix("/s").map(str::to_owned);
        }
        Some(in_seconds(Micros(period.thousandths_per_second() * 1_000)))
    }
}

fn in_seconds(time: Micros) -> String {
    let seconds = Duration { micros: time.0, unit: TimeUnit::Second }.to_string();
    seconds.trim_end_matches('s').to_owned()
}

/// A number of seconds as the script writes it: in the unit that stood there, or without one.
pub(super) fn seconds(value: &str, before: Option<&str>) -> Result<String, Refusal> {
    let time = Duration::parse(&format!("{value}s")).ok_or(Refusal::Seconds)?;
    let millis = time.micros / 1_000;
    if millis == 0 {
        return Err(Refusal::Seconds);
    }
    Ok(match before.map(|word| (word, Duration::parse(word))) {
        Some((_, Some(old))) => old.with_micros(millis * 1_000).to_string(),
        Some((word, None)) if word.parse::<u64>().is_ok() => millis.to_string(),
        _ => Duration::from_micros(millis * 1_000).to_string(),
    })
}
