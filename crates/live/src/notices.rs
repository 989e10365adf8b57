//! Words for what the cluster refuses, doesn't simulate, or has used up.

use highwater_explain::message::figures::count;
use highwater_protocol::topic::{PARTITION_IDS, PARTITIONS_MAX, TOPIC_IDS};
use highwater_wire::{Closing, Limit, Notice};
use highwater_words::ClusterTexts;

pub(crate) fn limit(limit: Limit, x: &ClusterTexts) -> String {
    match limit {
        Limit::Events(events) => x.limit_events(&count(events)),
        Limit::Bytes(bytes) => format!("{} MB", count(bytes / 1_000_000)),
        Limit::Ids(ids) => x.limit_ids(&count(ids)),
        Limit::Records(records) => x.limit_records(&count(records)),
        Limit::Time(time) => format!("{} h", time.0 / 3_600_000_000),
    }
}

/// Why a connection was closed, as a part of a sentence.
pub(crate) fn closing(reason: &Closing, x: &ClusterTexts) -> String {
    match reason {
        Closing::Tls => x.tls.to_owned(),
        Closing::Sasl => x.sasl.to_owned(),
        Closing::TooLarge { size, limit } => {
            x.too_large(&count(*size as u64), &count(*limit as u64))
        }
        Closing::Unreadable => x.unreadable.to_owned(),
        Closing::NotServed { request } => x.not_served(request),
        Closing::VersionNotServed { request, version, min, max } => {
            x.version_not_served(&version.to_string(), request, &min.to_string(), &max.to_string())
        }
    }
}

pub(crate) fn notice(notice: &Notice, x: &ClusterTexts) -> String {
    match notice {
        Notice::BrokerSetting(key) => x.broker_setting(key),
        Notice::NotSimulated { topic, key } => x.not_simulated(topic, key),
        Notice::LogDirMove => x.log_dir_move.to_owned(),
        Notice::NoCoordinator { topic, key } => x.no_coordinator(topic, key),
        Notice::NoRoomForPartitions(room) => {
            x.no_room(&count(PARTITIONS_MAX as u64), &count(*room as u64))
        }
        Notice::NoIdsForPartitions => {
            x.no_ids(&count(u64::from(TOPIC_IDS)), &count(u64::from(PARTITION_IDS)))
        }
        Notice::ScriptedGroup(group) => x.scripted_group(group),
        Notice::UnicodeClass => x.unicode_class.to_owned(),
        Notice::ReusedSequence { partition, sequence } => {
            x.reused_sequence(&sequence.to_string(), partition)
        }
        Notice::NoConsumerProtocol => x.no_consumer_protocol.to_owned(),
    }
}
