//! The settings of topics as text, and DescribeConfigs.

use crate::call::{Answers, Call, Later, State, code, text};
use crate::topics::{Topic, is_in};
use highwater_protocol::metadata::{ConfigKey, ConfigResource, MetadataImage};
use highwater_protocol::program::Query;
use highwater_protocol::{ErrorCode, NodeId};
use highwater_sim::Schedule;
use kafka_protocol::messages::create_topics_request::CreatableTopicConfig;
use kafka_protocol::messages::describe_configs_request::DescribeConfigsResource;
use kafka_protocol::messages::describe_configs_response::{
    DescribeConfigsResourceResult, DescribeConfigsResult,
};
use kafka_protocol::messages::{DescribeConfigsRequest, DescribeConfigsResponse};

/// Settings that aren't simulated, as the program wrote them.
pub(super) type Others = Vec<(String, String)>;

const KEYS: [ConfigKey; 10] = {
    use ConfigKey::*;
    [
        FileDeleteDelayMs,
        FlushMessages,
        FlushMs,
        MaxMessageBytes,
        MinInsyncReplicas,
        RetentionBytes,
        RetentionMs,
        SegmentBytes,
        SegmentMs,
        UncleanLeaderElectionEnable,
    ]
};

const RETENTION: [ConfigKey; 2] = [ConfigKey::RetentionMs, ConfigKey::RetentionBytes];
const CLEANUP: &str = "cleanup.policy";

/// Kafka's numbers for kinds of resources, and for where a value comes from.
const TOPIC: i8 = 2;
const BROKER: i8 = 4;
const OF_TOPIC: i8 = 1;
const OF_CLUSTER: i8 = 3;
const OF_BROKER: i8 = 4;

/// The simulated settings of a new topic, and the others. The error is the name of a setting.
pub(super) fn read(
    all: &[CreatableTopicConfig],
) -> Result<(Vec<(ConfigKey, i64)>, Others), String> {
    let (mut simulated, mut others) = (Vec::new(), Others::new());
    for CreatableTopicConfig { name, value, .. } in all {
        let value = value.as_ref().ok_or_else(|| name.to_string())?.trim();
        match KEYS.into_iter().find(|key| key.name() == name.as_str()) {
            Some(key) => simulated.push((key, parse(key, value).ok_or_else(|| name.to_string())?)),
            None => others.push((name.to_string(), value.to_owned())),
        }
    }
    if others.iter().any(|(key, value)| key == CLEANUP && !value.contains("delete")) {
        simulated.extend(RETENTION.map(|key| (key, i64::MAX)));
    }
    Ok((simulated, others))
}

/// Whether a setting that isn't simulated could make a difference.
pub(super) fn is_felt(key: &str, value: &str) -> bool {
    ![(CLEANUP, "delete"), ("message.timestamp.type", "CreateTime")].contains(&(key, value))
}

fn parse(key: ConfigKey, value: &str) -> Option<i64> {
    if key == ConfigKey::UncleanLeaderElectionEnable {
        return value.to_ascii_lowercase().parse::<bool>().ok().map(i64::from);
    }
    Some(match value.parse::<i64>().ok()? {
        -1 if RETENTION.contains(&key) => i64::MAX,
        number if key.is_time() => number.saturating_mul(1_000),
        number => number,
    })
}

fn print(key: ConfigKey, value: i64) -> String {
    match value {
        _ if key == ConfigKey::UncleanLeaderElectionEnable => (value != 0).to_string(),
        i64::MAX if RETENTION.contains(&key) => "-1".to_owned(),
        _ if key.is_time() && value < i64::MAX => (value / 1_000).to_string(),
        _ => value.to_string(),
    }
}

/// The value that a broker takes if neither the topic nor the cluster has one.
fn default(schedule: &Schedule, broker: NodeId, key: ConfigKey) -> i64 {
    let config = &schedule.broker(broker).expect("it has answered").config;
    let value = match key {
        ConfigKey::FileDeleteDelayMs => config.log_segment_delete_delay_ms.0,
        ConfigKey::FlushMessages => config.log_flush_interval_messages,
        ConfigKey::FlushMs => config.log_flush_interval_ms.map_or(u64::MAX, |it| it.0),
        ConfigKey::MaxMessageBytes => config.message_max_bytes,
        ConfigKey::MinInsyncReplicas => config.min_insync_replicas.into(),
        ConfigKey::RetentionBytes => config.log_retention_bytes,
        ConfigKey::RetentionMs => config.log_retention_ms.0,
        ConfigKey::SegmentBytes => config.log_segment_bytes,
        ConfigKey::SegmentMs => config.log_roll_ms.0,
        _ => schedule.controller_config.unclean_leader_election_enable.into(),
    };
    value.try_into().unwrap_or(i64::MAX)
}

/// A setting's name, its value and where that comes from.
type Described = (String, String, i8);

fn of_topic(
    schedule: &Schedule,
    image: &MetadataImage,
    topic: &Topic,
    at: NodeId,
) -> Vec<Described> {
    let simulated = KEYS.map(|key| {
        let own = image.config(ConfigResource::Topic(topic.id), key).map(|it| (it, OF_TOPIC));
        let value = own.or(image.config(ConfigResource::Cluster, key).map(|it| (it, OF_CLUSTER)));
        let (value, source) = value.unwrap_or((default(schedule, at, key), OF_BROKER));
        (key.name().to_owned(), print(key, value), source)
    });
    let others = topic.other_settings.iter().cloned().map(|(key, value)| (key, value, OF_TOPIC));
    let mut all: Vec<Described> = simulated.into_iter().chain(others).collect();
    if all.iter().all(|(key, ..)| key != CLEANUP) {
        let policy = if topic.is_internal() { "compact" } else { "delete" };
        all.push((CLEANUP.to_owned(), policy.to_owned(), OF_BROKER));
    }
    all
}

fn of_broker(schedule: &Schedule, image: &MetadataImage, at: NodeId) -> Vec<Described> {
    let program = schedule.program().expect("the run is live");
    let value = |key| {
        print(key, image.config(ConfigResource::Cluster, key).unwrap_or(default(schedule, at, key)))
    };
    let factor = schedule.controller_config.default_replication_factor;
    let all = [
        ("auto.create.topics.enable", program.creates_topics.to_string()),
        ("default.replication.factor", factor.to_string()),
        ("message.max.bytes", value(ConfigKey::MaxMessageBytes)),
        ("min.insync.replicas", value(ConfigKey::MinInsyncReplicas)),
        ("num.partitions", program.default_partitions.to_string()),
    ];
    all.map(|(key, value)| (key.to_owned(), value, OF_BROKER)).into()
}

pub(super) fn describe(
    call: &mut Call,
    request: DescribeConfigsRequest,
) -> impl Later<DescribeConfigsResponse> + use<> {
    call.query(Query::Metadata);
    let at = call.socket.broker;
    move |state: &mut State, answers: &mut Answers| {
        let (image, schedule) = (&answers.image(state), state.run.schedule());
        let result = |resource: DescribeConfigsResource| {
            let topic = state.topics.named(&resource.resource_name).filter(|it| is_in(it, image));
            let (error, all) = match (resource.resource_type, topic) {
                (TOPIC, Some(topic)) => (ErrorCode::None, of_topic(schedule, image, topic, at)),
                (TOPIC, None) => (ErrorCode::UnknownTopicOrPartition, Vec::new()),
                (BROKER, _) => (ErrorCode::None, of_broker(schedule, image, at)),
                _ => (ErrorCode::InvalidRequest, Vec::new()),
            };
            let keys = resource.configuration_keys.unwrap_or_default();
            let wanted =
                all.into_iter().filter(|it| keys.is_empty() || keys.contains(&text(&it.0)));
            let configs = wanted.map(|(key, value, source)| {
                let own = DescribeConfigsResourceResult::default().with_name(key.into());
                own.with_value(Some(value.into())).with_config_source(source)
            });
            DescribeConfigsResult::default()
                .with_error_code(code(error))
                .with_resource_type(resource.resource_type)
                .with_resource_name(resource.resource_name)
                .with_configs(configs.collect())
        };
        let results = request.resources.into_iter().map(result).collect();
        DescribeConfigsResponse::default().with_results(results)
    }
}
