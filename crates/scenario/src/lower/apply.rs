//! Values into the fields of Kafka's settings. One line a key; a test holds it against the table.

use super::settings::Read;
use crate::keys::Typed;
use highwater_protocol::Micros;
use highwater_protocol::config::{
    AutoOffsetReset, BrokerConfig, CommitMode, ConsumerConfig, ControllerConfig, Features,
    ProducerConfig, Setting,
};
use highwater_protocol::group::GroupProtocol;
use highwater_protocol::message::IsolationLevel;

const RECOVERY: &str = "metadata.recovery.strategy";

/// Numbers racks in the order in which they are first named.
pub(super) fn rack(racks: &mut Vec<String>, value: &Typed) -> Option<u16> {
    let Typed::Text(name) = value else { return None };
    let known = racks.iter().position(|rack| rack == name);
    let number = known.unwrap_or_else(|| {
        racks.push(name.clone());
        racks.len() - 1
    });
    u16::try_from(number).ok()
}

/// Kafka's `Long.MAX_VALUE` stands for never.
fn never_if_max(number: u64) -> u64 {
    if number >= i64::MAX as u64 { u64::MAX } else { number }
}

/// Turns the switch of `read`'s key on or off. `false` if there is no such feature.
pub(super) fn feature(features: &mut Features, read: &Read) -> bool {
    if read.key.name == "transaction.version" {
        features.transactions_bump_epochs = read.value.number() >= 2;
        return true;
    }
    let name = match read.key.name {
        "eligible.leader.replicas.version" => "eligible_leader_replicas",
        name => name,
    };
    features.switch(name).map(|switch| *switch = read.value.yes()).is_some()
}

/// Sets a field. `false` if there is no such field.
fn set(field: Option<&mut dyn Setting>, value: &Typed) -> bool {
    field.is_some_and(|field| field.set(value.number()))
}

/// Where the same time is set in several units, the finest counts: it has to be applied last.
pub(super) fn finest_last(reads: &[Read]) -> Vec<&Read> {
    let mut sorted: Vec<&Read> = reads.iter().collect();
    highwater_protocol::order::sort_by_key(&mut sorted, |read| match read.key.name {
        "log.retention.hours" | "log.roll.hours" => 0,
        "log.retention.minutes" => 1,
        _ => 2,
    });
    sorted
}

/// Sets the field of `read`'s key. `false` if a broker has no such setting.
pub(super) fn broker(config: &mut BrokerConfig, read: &Read, racks: &mut Vec<String>) -> bool {
    let value = &read.value;
    match read.key.name {
        "log.flush.interval.messages" => {
            config.log_flush_interval_messages = never_if_max(value.number());
        }
        "broker.rack" => config.broker_rack = rack(racks, value),
        "log.retention.hours" => {
            config.log_retention_ms = Micros::from_secs(3_600) * value.number()
        }
        "log.retention.minutes" => config.log_retention_ms = Micros::from_secs(60) * value.number(),
        "log.roll.hours" => config.log_roll_ms = Micros::from_secs(3_600) * value.number(),
        "replica.selector.class" => {
            config.rack_aware_replica_selector = value.text() == "RackAwareReplicaSelector";
        }
        "power.loss.takes" => config.power_loss_takes_all = value.text() == "all",
        name if super::throttles::throttle_key(name).is_some() => {} // see `throttles::rates`
        "log.dirs" | "metadata.log.dir" => {}                        // see `Lowering::log_dirs`
        "unclean.leader.election.enable" => return false, // brokers use the controller's value
        name => return set(config.setting(name), value),
    }
    true
}

/// Sets the field of `read`'s key. `false` if a controller has no such setting.
pub(super) fn controller(config: &mut ControllerConfig, read: &Read) -> bool {
    let name = if read.key.name == "tickTime" { "zookeeper.tick.time" } else { read.key.name };
    set(config.setting(name), &read.value)
}

/// Sets the field of `read`'s key. `false` if a producer has no such setting.
pub(super) fn producer(config: &mut ProducerConfig, read: &Read) -> bool {
    match read.value {
        Typed::Acks(acks) => config.acks = acks,
        _ if read.key.name == RECOVERY => config.rebootstraps = read.value.text() != "none",
        _ if ["transactional.id", "input"].contains(&read.key.name) => {} // see `transactions`
        _ if read.key.name == "sample" => {}                              // see `program`
        _ if read.key.name == "client" => return false,                   // see `Library`
        _ => return read.key.name == "acks" || set(config.setting(read.key.name), &read.value),
    }
    true
}

/// Sets the field of `read`'s key. `false` if a consumer has no such setting.
pub(super) fn consumer(config: &mut ConsumerConfig, read: &Read, racks: &mut Vec<String>) -> bool {
    let value = &read.value;
    match read.key.name {
        "auto.offset.reset" => {
            config.auto_offset_reset = match value.text() {
                "earliest" => AutoOffsetReset::Earliest,
                "latest" => AutoOffsetReset::Latest,
                _ => AutoOffsetReset::None,
            };
        }
        RECOVERY => config.rebootstraps = value.text() != "none",
        "start" => config.starts_at_latest = value.text() == "latest",
        "isolation.level" => {
            config.isolation_level = match value.text() {
                "read_committed" => IsolationLevel::ReadCommitted,
                _ => IsolationLevel::ReadUncommitted,
            };
        }
        "client.rack" => config.client_rack = rack(racks, value),
        "group.instance.id" => config.group_instance_id = Some(value.text().to_owned()),
        "group.protocol" => {
            config.group_protocol = match value.text() {
                "consumer" => GroupProtocol::Consumer,
                _ => GroupProtocol::Classic,
            };
        }
        "commit" => {
            config.commit = match value.text() {
                "after" => CommitMode::After,
                "before" => CommitMode::Before,
                "transaction" => CommitMode::Transaction,
                _ => CommitMode::Never,
            };
        }
        name => return set(config.setting(name), value),
    }
    true
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::keys::Levels;

    /// Keys that no function takes although the table lets them stand at its level.
    fn unused(level: Levels) -> Vec<&'static str> {
        let read = |key: &'static crate::keys::Key| Read {
            key,
            value: Typed::Number(1),
            span: Default::default(),
        };
        let used = |key| match level {
            Levels::BROKER => broker(&mut Default::default(), &read(key), &mut Vec::new()),
            Levels::CONTROLLER => controller(&mut Default::default(), &read(key)),
            Levels::PRODUCER => producer(&mut Default::default(), &read(key)),
            Levels::FEATURE => feature(&mut Default::default(), &read(key)),
            _ => consumer(&mut Default::default(), &read(key), &mut Vec::new()),
        };
        crate::keys::at_level(level).filter(|key| !used(*key)).map(|key| key.name).collect()
    }

    // Goal: a key that the table offers must do something. Method: those that no function above
    // takes are listed here; each is handled where topics, clients and racks are made.
    #[test]
    fn every_key_of_the_table_is_used() {
        assert_eq!(unused(Levels::BROKER), [""; 0]);
        assert_eq!(unused(Levels::CONTROLLER), ["num.partitions", "broker.rack"]);
        let own = ["topic", "partition", "rack", "rate", "count", "client"];
        assert_eq!(unused(Levels::PRODUCER), own);
        let apart = ["group.id", "enable.auto.commit", "topic", "partition", "rack", "client"];
        assert_eq!(unused(Levels::CONSUMER), apart);
        assert_eq!(unused(Levels::FEATURE), [""; 0]);
    }

    // Goal: every switch has a key with its real default. Method: compare names in order, and
    // values.
    #[test]
    fn every_switch_is_a_key() {
        let keys = crate::keys::at_level(Levels::FEATURE).filter(|key| key.own);
        let listed: Vec<_> = keys.map(|key| (key.name.replace('-', "_"), key.default)).collect();
        let named = |names: &[&str], default| {
            names.iter().map(|name| ((*name).to_owned(), default)).collect::<Vec<_>>()
        };
        let mut switches = named(Features::NAMES, "on");
        switches.extend(named(Features::TEACHING, "off"));
        assert_eq!(listed, switches);
    }

    // Goal: the table tells the defaults that hold. Method: setting each changes nothing.
    #[test]
    fn defaults_of_the_table_are_the_defaults() {
        let mut defaults = Defaults::default();
        for key in crate::keys::all().filter(|key| key.default != "-") {
            let written = crate::ast::Value::Word(key.default.to_owned());
            let value = crate::keys::read_value(key.kind, &written);
            let value = value.unwrap_or_else(|| panic!("{} has a default", key.name));
            let read = Read { key, value, span: Default::default() };
            broker(&mut defaults.0, &read, &mut Vec::new());
            controller(&mut defaults.1, &read);
            producer(&mut defaults.2, &read);
            consumer(&mut defaults.3, &read, &mut Vec::new());
            feature(&mut defaults.4, &read);
            assert_eq!(defaults, Defaults::default(), "{}", key.name);
        }
    }

    #[derive(PartialEq, Eq, Debug, Default)]
    struct Defaults(BrokerConfig, ControllerConfig, ProducerConfig, ConsumerConfig, Features);
}
