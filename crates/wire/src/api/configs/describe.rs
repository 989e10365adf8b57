//! DescribeConfigs, ListConfigResources, and the settings in the response to CreateTopics.

use super::brokers::Type;
use super::sources::{Described, Sources, Synonym};
use super::{BROKER, GROUP, Refusal, TOPIC, invalid_request, resource, unknown_topic};
use crate::call::{Answers, Call, Later, State, text};
use crate::topics::is_in;
use highwater_protocol::NodeId;
use highwater_protocol::metadata::{ConfigKey, ConfigResource};
use highwater_protocol::program::Query;
use kafka_protocol::messages::create_topics_response::CreatableTopicConfigs;
use kafka_protocol::messages::describe_configs_request::DescribeConfigsResource;
use kafka_protocol::messages::describe_configs_response::{
    DescribeConfigsResourceResult, DescribeConfigsResult, DescribeConfigsSynonym,
};
use kafka_protocol::messages::{
    DescribeConfigsRequest, DescribeConfigsResponse, ListConfigResourcesRequest,
    ListConfigResourcesResponse, list_config_resources_response as listed,
};

/// Settings in one response: twice those of the most topics that there can be.
const DESCRIBED_MAX: usize = 132_000;

pub(crate) fn describe(
    call: &mut Call,
    request: DescribeConfigsRequest,
) -> impl Later<DescribeConfigsResponse> + use<> {
    call.query(Query::Metadata);
    let at = call.socket.broker;
    move |state: &mut State, answers: &mut Answers| {
        let image = &answers.image(state);
        let (sources, mut count) = (Sources { state, image, at }, 0);
        let result = |asked: DescribeConfigsResource| {
            let all = match count {
                DESCRIBED_MAX.. => Err(invalid_request("Ask for fewer resources at a time.")),
                _ => settings(&sources, &asked),
            };
            let own = DescribeConfigsResult::default().with_resource_type(asked.resource_type);
            let own = own.with_resource_name(asked.resource_name);
            let keys = asked.configuration_keys.unwrap_or_default();
            let is_wanted = |it: &Described| keys.is_empty() || keys.contains(&it.name.into());
            match all {
                Err((error, why)) => {
                    own.with_error_code(error).with_error_message(Some(why.into()))
                }
                Ok(all) => {
                    count += all.len();
                    let wanted = all.into_iter().filter(is_wanted);
                    own.with_configs(wanted.map(|it| entry(it, request.include_synonyms)).collect())
                }
            }
        };
        let results = request.resources.into_iter().map(result).collect();
        DescribeConfigsResponse::default().with_results(results)
    }
}

fn settings(sources: &Sources, asked: &DescribeConfigsResource) -> Result<Vec<Described>, Refusal> {
    let (&Sources { state, image, at }, name) = (sources, asked.resource_name.as_str());
    match resource(state, at, asked.resource_type, name)? {
        ConfigResource::Broker(_) => Ok(sources.of_broker()),
        group @ ConfigResource::Group(_) => Ok(sources.of_group(group)),
        ConfigResource::Cluster => Ok(sources.of_cluster()),
        topic if state.topics.named(name).is_some_and(|own| is_in(own, image)) => {
            Ok(sources.of_topic(|key| image.values(topic, key)))
        }
        ConfigResource::Topic(_) => Err(unknown_topic(name)),
    }
}

fn entry(own: Described, has_synonyms: bool) -> DescribeConfigsResourceResult {
    let synonym = |(name, value, source): Synonym| {
        let own = DescribeConfigsSynonym::default().with_name(name.into());
        own.with_value(Some(value.into())).with_source(source as i8)
    };
    DescribeConfigsResourceResult::default()
        .with_name(own.name.into())
        .with_config_source(own.source() as i8)
        .with_value(own.value.map(Into::into))
        .with_read_only(own.is_read_only)
        .with_is_sensitive(own.kind == Type::Password)
        .with_config_type(own.kind as i8)
        .with_documentation(None)
        .with_synonyms(own.synonyms.into_iter().filter(|_| has_synonyms).map(synonym).collect())
}

/// All settings of a new topic that has these of its own.
pub(crate) fn created(
    state: &State,
    at: NodeId,
    settings: &[(ConfigKey, i64)],
) -> Vec<CreatableTopicConfigs> {
    let own = |key| settings.iter().filter(|it| it.0 == key).map(|it| it.1).collect();
    let entry = |own: Described| {
        let named = CreatableTopicConfigs::default().with_name(own.name.into());
        named.with_config_source(own.source() as i8).with_value(own.value.map(Into::into))
    };
    let sources = Sources { state, image: state.run.metadata(), at };
    sources.of_topic(own).into_iter().map(entry).collect()
}

/// Version 0 asks for subscriptions to the clients' metrics, of which there are none.
pub(crate) fn list(
    call: &mut Call,
    request: ListConfigResourcesRequest,
) -> impl Later<ListConfigResourcesResponse> + use<> {
    call.query(Query::Metadata);
    let wants_all = call.version > 0 && request.resource_types.is_empty();
    move |state: &mut State, answers: &mut Answers| {
        let image = &answers.image(state);
        let topics = state.topics.in_image(image).map(|topic| (TOPIC, topic.name.0.clone()));
        let brokers = image.brokers.iter().map(|own| (BROKER, own.broker.to_string().into()));
        let resources = image.configs.chunk_by(|one, next| one.0 == next.0);
        let groups = resources.filter_map(|rows| match rows[0].0 {
            ConfigResource::Group(id) => Some((GROUP, text(state.run.schedule().group_name(id)))),
            _ => None,
        });
        let all = topics.chain(brokers).chain(groups);
        let wanted = all.filter(|(kind, _)| wants_all || request.resource_types.contains(kind));
        let entry = |(kind, name)| {
            listed::ConfigResource::default().with_resource_type(kind).with_resource_name(name)
        };
        ListConfigResourcesResponse::default().with_config_resources(wanted.map(entry).collect())
    }
}
