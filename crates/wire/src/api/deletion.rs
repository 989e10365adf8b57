//! DeleteTopics.

use super::refusals::{Refusal, distinct, plain, refuse};
use crate::call::{Answers, Call, Later, State};
use crate::topics::Topics;
use highwater_protocol::ErrorCode;
use highwater_protocol::message::AdminRequest;
use highwater_protocol::topic::TopicKey;
use kafka_protocol::messages::delete_topics_response::DeletableTopicResult;
use kafka_protocol::messages::{DeleteTopicsRequest, DeleteTopicsResponse, TopicName};
use uuid::Uuid;

pub(super) fn delete(
    call: &mut Call,
    request: DeleteTopicsRequest,
) -> impl Later<DeleteTopicsResponse> + use<> {
    let named = request.topic_names.into_iter().map(|name| (Some(name), Uuid::nil()));
    let all = named.chain(request.topics.into_iter().map(|it| (it.name, it.topic_id))).collect();
    let ask = |((name, uuid), is_repeated): ((Option<TopicName>, Uuid), bool)| {
        let topics = &call.state.topics;
        let key = key(topics, name.as_ref(), uuid, is_repeated);
        let found = topics.find(name.as_ref().map_or("", |name| name.as_str()), uuid);
        let (name, uuid) = match (&key, found) {
            (Ok(_), Ok(topic)) => (Some(topic.name.clone()), topic.uuid),
            _ => (name, uuid),
        };
        let own = DeletableTopicResult::default().with_name(name).with_topic_id(uuid);
        (own, key.map(|key| call.admin(AdminRequest::DeleteTopic(key))))
    };
    let asked: Vec<_> = distinct(all, Clone::clone).into_iter().map(ask).collect();
    move |_: &mut State, answers: &mut Answers| {
        let result = |(own, asked): (DeletableTopicResult, Result<(), Refusal>)| {
            let (error, why) = match asked.map(|()| answers.admin()) {
                Ok(ErrorCode::None) => return own,
                Ok(error) => plain(error),
                Err(refusal) => refusal,
            };
            own.with_error_code(error).with_error_message(Some(why.into()))
        };
        DeleteTopicsResponse::default().with_responses(asked.into_iter().map(result).collect())
    }
}

fn key(
    topics: &Topics,
    name: Option<&TopicName>,
    uuid: Uuid,
    is_repeated: bool,
) -> Result<TopicKey, Refusal> {
    let invalid = |why| refuse(ErrorCode::InvalidRequest, why);
    match name {
        None if uuid.is_nil() => invalid("Neither topic name nor id were specified."),
        None if is_repeated => invalid("Duplicate topic id."),
        None => {
            let key = topics.with_uuid(uuid).map(|topic| TopicKey::Id(topic.id));
            key.ok_or_else(|| plain(ErrorCode::UnknownTopicId))
        }
        Some(_) if !uuid.is_nil() => invalid("You may not specify both topic name and topic id."),
        Some(_) if is_repeated => invalid("Duplicate topic name."),
        Some(name) => Ok(TopicKey::Name(name.to_string())),
    }
}
