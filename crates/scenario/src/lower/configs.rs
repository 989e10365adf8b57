//! A script's settings as the controller keeps them.

use super::Lowering;
use super::settings::Read;
use super::throttles::config_values;
use crate::ast::{Setting, Statement};
use crate::diagnostic::Problem;
use crate::keys::{self, Kind, Levels, read_value};
use crate::span::{Span, Spanned};
use highwater_protocol::metadata::{ConfigKey, ValueKind};
use highwater_sim::Schedule;

/// A setting's name with its values. Without any, the default holds again.
pub(super) type Change = (&'static str, Vec<i64>, Span);

/// A value as the controller keeps it.
pub(super) fn config_value(read: &Read) -> i64 {
    i64::try_from(read.value.number()).unwrap_or(i64::MAX)
}

/// The key by which the controller keeps a setting, if a script may change it.
pub(super) fn config_key(name: &str) -> Option<ConfigKey> {
    let key = ConfigKey::of_topic(name).or_else(|| ConfigKey::of_broker(name));
    key.filter(|_| keys::find(name).is_none_or(|own| own.dynamic))
}

/// The key of a topic's setting that modelled clients don't feel, so that `settings.txt` lacks it.
fn further_key(name: &str, level: Levels) -> Option<ConfigKey> {
    let find = if level == Levels::TOPIC { ConfigKey::of_topic } else { ConfigKey::of_broker };
    find(name).filter(|key| key.topic_default().is_some() && keys::find(name).is_none())
}

/// What the language calls such values.
fn wanted(kind: ValueKind) -> Kind {
    let least = |min: i32| min.max(0) as u64;
    match kind {
        ValueKind::Bool => Kind::Bool,
        ValueKind::Int(min, max) => Kind::Count { min: least(min), max: max as u64 },
        ValueKind::Millis(min) => Kind::Millis { min: least(min) },
        ValueKind::Long(_) | ValueKind::Limit => Kind::Bytes { min: 0, max: i64::MAX as u64 },
        ValueKind::Ratio => Kind::Choice(&["0.0 … 1.0"]),
        ValueKind::Choice(words) => Kind::Choice(words),
        ValueKind::Policies => Kind::Choice(&["delete", "compact", "compact,delete"]),
        ValueKind::Replicas => Kind::Throttled,
    }
}

impl Lowering<'_> {
    /// Reads a setting that [`further_key`] knows. Earlier releases took any value for it.
    fn further(&mut self, setting: &Setting, level: Levels) -> Option<(ConfigKey, i64)> {
        let key = further_key(&setting.key.value, level)?;
        let (value, kind) = (setting.value.value.to_string(), wanted(key.kind()));
        let plain = key.kind().read(value.trim_matches(['[', ']', '"']));
        let with_unit = || read_value(kind, &setting.value.value)?.number().try_into().ok();
        let kept = plain.and_then(|mut all| all.pop()).or_else(with_unit);
        let kept = kept.filter(|kept| key.accepts(*kept));
        if kept.is_none() {
            let key = setting.key.value.clone();
            self.report(setting.value.span, Problem::UnusedValue { key, value, kind });
        }
        Some((key, kept?))
    }

    /// A topic's own settings, of which `reads` are read already.
    pub(super) fn configs(&mut self, all: &[Setting], reads: &[Read]) -> Vec<(ConfigKey, i64)> {
        let config = |read: &Read| {
            let key = config_key(read.key.name)?;
            Some(config_values(read).into_iter().map(move |value| (key, value)))
        };
        let further = all.iter().filter_map(|setting| self.further(setting, Levels::TOPIC));
        reads.iter().filter_map(config).flatten().chain(further).collect()
    }

    /// The brokers' defaults for topics, as far as they have no field. A broker's own line wins.
    pub(super) fn log_defaults(&mut self) {
        let mut common = Vec::new();
        if self.generation.version().0 < 4 {
            common.push((ConfigKey::TimestampAfterMaxMs, i64::MAX)); // KIP-1030
        }
        for (_, statement) in self.statements.clone() {
            let (ids, settings) = match statement {
                Statement::Cluster(settings) => (None, settings),
                Statement::Brokers { ids, settings } => (Some(&ids.value), settings),
                _ => continue,
            };
            for setting in settings {
                let kept = self.further(setting, Levels::BROKER);
                let named = self.brokers.iter_mut();
                let named = named.filter(|it| ids.is_some_and(|ids| ids.contains(it.id.0)));
                named.for_each(|broker| broker.config.log_defaults.extend(kept));
                common.extend(kept.filter(|_| ids.is_none()));
            }
        }
        for broker in &mut self.brokers {
            broker.config.log_defaults = [&common[..], &broker.config.log_defaults].concat();
        }
    }

    /// The [`further_key`] of a setting whose change this run can show.
    fn changeable(&self, name: &str, level: Levels) -> Option<ConfigKey> {
        let key = further_key(name, level).filter(|_| level != Levels::BROKER)?;
        (self.environment.program.is_some() || key == ConfigKey::CleanupPolicy).then_some(key)
    }

    pub(super) fn sets(&mut self, settings: &[Setting], level: Levels) -> Vec<Change> {
        let reads = self.read_settings(settings, level);
        let change = |read: &Read| (read.key.name, config_values(read), read.span);
        let further = |setting: &Setting| {
            self.changeable(&setting.key.value, level)?;
            let (key, value) = self.further(setting, level)?;
            Some((key.name(), vec![value], setting.key.span))
        };
        reads.iter().map(change).chain(settings.iter().filter_map(further)).collect()
    }

    pub(super) fn unsets(&mut self, keys: &[Spanned<String>], level: Levels) -> Vec<Change> {
        let change = |key: &Spanned<String>| {
            let further = self.changeable(&key.value, level).map(ConfigKey::name);
            Some((self.known_key(key, level).map(|own| own.name).or(further)?, vec![], key.span))
        };
        keys.iter().filter_map(change).collect()
    }
}

/// Drops the settings of logs where nothing is deleted. They would only be more records in the
/// metadata log, and so change the run of a script that can't feel them.
pub(super) fn drop_idle_settings(schedule: &mut Schedule) {
    use ConfigKey::*;
    let configs = || schedule.brokers.iter().map(|it| &it.config);
    // Recovery needs the size of segments too.
    let has_segments = schedule.has_retention() || configs().any(|it| it.log_recovery_rate > 0);
    let counts_room = schedule.is_live() || configs().any(|it| it.disk_size > 0);
    let stays = |key: &ConfigKey| match key {
        FileDeleteDelayMs => counts_room,
        SegmentMs | SegmentBytes | RetentionMs | RetentionBytes => has_segments,
        _ => has_segments || keys::find(key.name()).is_some(),
    };
    let created = schedule.actions.iter_mut().filter_map(|timed| match &mut timed.action {
        highwater_sim::Action::CreateTopic(spec) => Some(spec),
        _ => None,
    });
    for spec in schedule.topics.iter_mut().chain(created) {
        spec.configs.retain(|(key, _)| stays(key));
    }
}
