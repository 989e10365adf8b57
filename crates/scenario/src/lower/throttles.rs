//! Replication throttles (R3.21).

use super::Lowering;
use super::actions::Doing;
use super::configs::config_value;
use super::settings::{Read, given};
use crate::ast::Setting;
use crate::diagnostic::Problem;
use crate::keys::{Levels, Typed};
use highwater_protocol::metadata::{ConfigKey, ConfigResource};
use highwater_protocol::throttle::{ALL_REPLICAS, LISTS, RATES, Throttle, list_entry};
use highwater_protocol::{NodeId, TopicId};
use highwater_sim::Action;

pub(super) fn throttle_key(name: &str) -> Option<ConfigKey> {
    RATES.into_iter().chain(LISTS).find(|key| key.name() == name)
}

/// A setting as the controller keeps it: a value for each entry of a list, or else one.
pub(super) fn config_values(read: &Read) -> Vec<i64> {
    let Typed::Replicas(entries) = &read.value else { return vec![config_value(read)] };
    let value = |entry: &Vec<u16>| match entry[..] {
        [index, broker] => list_entry(index, NodeId(broker)),
        _ => ALL_REPLICAS,
    };
    entries.iter().map(value).collect()
}

/// Kafka reads no rate from a broker's file, so these count as set before the run.
pub(super) fn rates(
    reads: &[Read],
    of: ConfigResource,
) -> impl Iterator<Item = (ConfigResource, ConfigKey, i64)> {
    reads.iter().filter_map(move |it| Some((of, throttle_key(it.key.name)?, config_value(it))))
}

impl Lowering<'_> {
    /// Like Kafka's tool, it sets the throttle first and then asks for the move.
    pub(super) fn throttled(
        &mut self,
        reassign: Option<Action>,
        settings: &[Setting],
    ) -> Vec<Doing> {
        let rate =
            given(&self.read_settings(settings, Levels::REASSIGN), "throttle").map(config_value);
        let (Some(Action::Reassign { topic, partition, replicas: Some(to) }), Some(rate)) =
            (&reassign, rate)
        else {
            return reassign.into_iter().map(|it| (it, None)).collect();
        };
        let throttle = Throttle::Move {
            topic: TopicId(*topic),
            index: *partition,
            replicas: to.clone(),
            rate,
        };
        [Action::Throttle(throttle)].into_iter().chain(reassign).map(|it| (it, None)).collect()
    }

    /// Warns of a rate without a list, and of a list without a rate.
    pub(super) fn check_throttles(&mut self) {
        if self.written.contains("throttle") || self.sink.has_errors() {
            return;
        }
        for (key, other) in RATES.into_iter().zip(LISTS).chain(LISTS.into_iter().zip(RATES)) {
            let (key, missing) = (key.name(), other.name());
            if let (Some(read), None) =
                (given(&self.throttles, key), given(&self.throttles, missing))
            {
                self.report(read.span, Problem::HalfThrottle { key: key.to_owned(), missing });
            }
        }
    }
}
