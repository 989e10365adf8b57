//! The settings of replication throttles, as records of the controller's log.

use highwater_protocol::Time;
use highwater_protocol::metadata::{ConfigKey, ConfigResource};
use highwater_protocol::throttle::written;
use highwater_scenario::Names;
use highwater_sim::Run;
use serde_json::{Value, json};

pub(crate) fn is_key(key: &str) -> bool {
    key.contains(".replication.throttled.")
}

/// The record for a setting that was made at `time`. Kafka writes none for a topic's setting that
/// keeps its value.
pub(crate) fn record(
    run: &Run,
    time: Time,
    resource: ConfigResource,
    key: ConfigKey,
) -> Option<Value> {
    let value_at = |time| {
        let view = run.view_at(time)?;
        let rows = view.metadata.configs.iter().filter(|row| (row.0, row.1) == (resource, key));
        Some(written(key, &rows.map(|row| row.2).collect::<Vec<_>>()))
    };
    let value = value_at(time);
    let (kind, name) = match resource {
        ConfigResource::Topic(_) if value == value_at(Time(time.0.saturating_sub(1))) => {
            return None;
        }
        ConfigResource::Topic(topic) => {
            ("topic", Names::new(run.schedule()).topic(topic).to_string())
        }
        ConfigResource::Broker(broker) => ("broker", broker.to_string()),
        ConfigResource::Cluster => ("broker", String::new()),
        ConfigResource::Group(_) => return None,
    };
    Some(json!({
        "type": "config", "resource_type": kind, "resource": name, "key": key.name(),
        "value": value,
    }))
}
