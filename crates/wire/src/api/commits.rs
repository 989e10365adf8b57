//! The committed offsets of groups.

use super::by_topic;
use super::groups::{NOBODY, Sender};
use super::transactions::identity;
use crate::call::{Answers, Call, Later, State, code};
use crate::topics::Slot;
use highwater_protocol::group::{CommittedOffset, NO_GENERATION};
use highwater_protocol::message::GroupAnswer;
use highwater_protocol::program::{Commit, MemberCall};
use highwater_protocol::transaction::{Identity, TransactionKey};
use highwater_protocol::{ErrorCode, PartitionId, order};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::offset_commit_response::{
    OffsetCommitResponsePartition, OffsetCommitResponseTopic,
};
use kafka_protocol::messages::offset_delete_response::{
    OffsetDeleteResponsePartition, OffsetDeleteResponseTopic,
};
use kafka_protocol::messages::offset_fetch_response::{
    OffsetFetchResponseGroup, OffsetFetchResponsePartition, OffsetFetchResponsePartitions,
    OffsetFetchResponseTopic, OffsetFetchResponseTopics,
};
use kafka_protocol::messages::txn_offset_commit_response::{
    TxnOffsetCommitResponsePartition, TxnOffsetCommitResponseTopic,
};
use kafka_protocol::messages::{
    GroupId, OffsetCommitRequest, OffsetCommitResponse, OffsetDeleteRequest, OffsetDeleteResponse,
    OffsetFetchRequest, OffsetFetchResponse, TopicName, TxnOffsetCommitRequest,
    TxnOffsetCommitResponse,
};
use kafka_protocol::protocol::StrBytes;
use std::collections::BTreeMap;
use uuid::Uuid;

/// `offset.metadata.max.bytes`.
const METADATA_MAX: usize = 4_096;

/// A partition's number, its offset, the leader epoch and the metadata.
type Offered = (i32, i64, i32, Option<StrBytes>);

type ByTopic<T> = Vec<(TopicName, Vec<T>)>;

/// Sends a commit. The result has the number and the error of each partition.
fn ask(
    call: &mut Call,
    (group, sender): (&str, Sender),
    topics: ByTopic<Offered>,
    transaction: Option<(TransactionKey, Identity)>,
) -> impl Later<ByTopic<(i32, i16)>> + use<> {
    let (group, state, mut commits) = (call.own_group(group), &mut *call.state, Vec::new());
    let mut take = |name: &str, (number, offset, leader_epoch, metadata): Offered| {
        group.ok_or(ResponseError::GroupAuthorizationFailed.code())?;
        let partition = state.topics.partition((name, Uuid::nil()), number)?;
        let metadata = metadata.unwrap_or_default();
        if metadata.len() > METADATA_MAX {
            return Err(ResponseError::OffsetMetadataTooLarge.code());
        }
        let metadata = state.names.handle(metadata.as_bytes());
        commits.push((CommittedOffset { partition, offset, leader_epoch }, metadata));
        Ok(partition)
    };
    let topic = |(name, offered): (TopicName, Vec<Offered>)| {
        let slots = offered.into_iter().map(|own| (own.0, take(&name, own))).collect();
        (name, slots)
    };
    let asked: ByTopic<Slot> = topics.into_iter().map(topic).collect();
    let group = group.filter(|_| !commits.is_empty());
    if let Some(group) = group {
        call.ask_group(group, sender, MemberCall::Commit(commits, transaction));
    }
    let knows_epochs =
        transaction.is_none() && call.version >= 9 && call.state.has_consumer_protocol();
    move |_: &mut State, answers: &mut Answers| {
        let error = group.map_or(0, |_| match answers.group().error {
            ErrorCode::GroupIdNotFound | ErrorCode::StaleMemberEpoch if !knows_epochs => {
                code(ErrorCode::IllegalGeneration)
            }
            error => code(error),
        });
        let result = |(number, slot): Slot| (number, slot.err().unwrap_or(error));
        asked.into_iter().map(|(name, all)| (name, all.into_iter().map(result).collect())).collect()
    }
}

/// The two requests differ only in the names of their types.
macro_rules! offered {
    ($topics:expr) => {
        Vec::from_iter($topics.into_iter().map(|topic| {
            let partitions = topic.partitions.into_iter().map(|own| {
                let epoch = own.committed_leader_epoch;
                (own.partition_index, own.committed_offset, epoch, own.committed_metadata)
            });
            (topic.name, partitions.collect())
        }))
    };
}

macro_rules! results {
    ($topics:expr, $Topic:ident, $Partition:ident) => {
        Vec::from_iter($topics.into_iter().map(|(name, results)| {
            let partitions = results.into_iter().map(|(number, error)| {
                $Partition::default().with_partition_index(number).with_error_code(error)
            });
            $Topic::default().with_name(name).with_partitions(partitions.collect())
        }))
    };
}

pub(super) fn commit(
    call: &mut Call,
    request: OffsetCommitRequest,
) -> impl Later<OffsetCommitResponse> + use<> {
    let instance = request.group_instance_id.as_deref();
    let sender = Sender(&request.member_id, instance, request.generation_id_or_member_epoch);
    let later = ask(call, (&request.group_id, sender), offered!(request.topics), None);
    |state: &mut State, answers: &mut Answers| {
        let all = later(state, answers);
        let topics = results!(all, OffsetCommitResponseTopic, OffsetCommitResponsePartition);
        OffsetCommitResponse::default().with_topics(topics)
    }
}

pub(super) fn commit_in_transaction(
    call: &mut Call,
    request: TxnOffsetCommitRequest,
) -> impl Later<TxnOffsetCommitResponse> + use<> {
    let instance = request.group_instance_id.as_deref();
    let sender = Sender(&request.member_id, instance, request.generation_id_or_member_epoch);
    let key = call.state.transaction(&request.transactional_id, call.version >= 5);
    let transaction = Some((key, identity(request.producer_id, request.producer_epoch)));
    let later = ask(call, (&request.group_id, sender), offered!(request.topics), transaction);
    |state: &mut State, answers: &mut Answers| {
        let all = later(state, answers);
        let topics = results!(all, TxnOffsetCommitResponseTopic, TxnOffsetCommitResponsePartition);
        TxnOffsetCommitResponse::default().with_topics(topics)
    }
}

pub(super) fn delete(
    call: &mut Call,
    request: OffsetDeleteRequest,
) -> impl Later<OffsetDeleteResponse> + use<> {
    let topics = request.topics.iter().map(|topic| {
        by_topic::named(
            call.state,
            &topic.name,
            topic.partitions.iter().map(|it| it.partition_index),
        )
    });
    let asked: ByTopic<Slot> = topics.collect();
    let group = match request.group_id.as_str() {
        "" => Err(ResponseError::InvalidGroupId.code()),
        name => call.unscripted_group(name).ok_or(ResponseError::GroupAuthorizationFailed.code()),
    };
    if let Ok(group) = group {
        let ids = by_topic::ids(&asked);
        call.ask_group(group, NOBODY, MemberCall::DeleteOffsets(order::distinct(ids)));
    }
    move |_: &mut State, answers: &mut Answers| {
        let own = OffsetDeleteResponse::default();
        let kept = match group.and_then(|_| answers.member().map_err(code)) {
            Ok(GroupAnswer::OffsetDelete(kept)) => kept,
            other => return own.with_error_code(other.err().unwrap_or_default()),
        };
        let result = |(number, slot): Slot| match slot {
            Ok(id) if kept.contains(&id) => (number, ResponseError::GroupSubscribedToTopic.code()),
            _ => (number, slot.err().unwrap_or_default()),
        };
        let all = asked.into_iter().map(|(name, slots)| (name, slots.into_iter().map(result)));
        own.with_topics(results!(all, OffsetDeleteResponseTopic, OffsetDeleteResponsePartition))
    }
}

/// The partitions that a request names; `None` for all that have an offset.
type Wanted = Option<ByTopic<i32>>;

pub(super) fn fetch(
    call: &mut Call,
    request: OffsetFetchRequest,
) -> impl Later<OffsetFetchResponse> + use<> {
    macro_rules! wanted {
        ($topics:expr) => {
            $topics.map(|all| all.into_iter().map(|it| (it.name, it.partition_indexes)).collect())
        };
    }
    let (version, needs_stable) = (call.version, request.require_stable);
    let mut groups: BTreeMap<GroupId, (Wanted, StrBytes, i32)> = BTreeMap::new();
    if version < 8 {
        groups.insert(request.group_id, (wanted!(request.topics), StrBytes::new(), NO_GENERATION));
    }
    for own in request.groups {
        let member = own.member_id.unwrap_or_default();
        groups.insert(own.group_id, (wanted!(own.topics), member, own.member_epoch));
    }
    for (name, (_, id, epoch)) in &groups {
        call.ask_group(call.state.group(name), Sender(id, None, *epoch), MemberCall::FetchOffsets);
    }
    move |state: &mut State, answers: &mut Answers| {
        let group = |(name, (wanted, ..)): (GroupId, (Wanted, StrBytes, i32))| {
            let response = answers.group();
            let own = OffsetFetchResponseGroup::default().with_group_id(name);
            let topics = match response.answer {
                GroupAnswer::OffsetFetch(all, open) if response.error.is_none() => {
                    fetched(state, wanted, (&all, if needs_stable { &open } else { &[] }), 0)
                }
                // Version 1 has no error for the whole group.
                _ => {
                    fetched(state, wanted.filter(|_| version < 2), (&[], &[]), code(response.error))
                }
            };
            own.with_error_code(code(response.error)).with_topics(topics)
        };
        let mut all: Vec<_> = groups.into_iter().map(group).collect();
        match all.pop_if(|_| version < 8) {
            None => OffsetFetchResponse::default().with_groups(all),
            Some(one) => OffsetFetchResponse::default()
                .with_error_code(one.error_code)
                .with_topics(one.topics.into_iter().map(in_old_form).collect()),
        }
    }
}

fn fetched(
    state: &State,
    wanted: Wanted,
    (commits, unstable): (&[Commit], &[PartitionId]),
    error: i16,
) -> Vec<OffsetFetchResponseTopics> {
    let wanted = wanted.unwrap_or_else(|| {
        let ids: Vec<_> = commits.iter().map(|(commit, _)| commit.partition).collect();
        state.topics.numbers(&ids).map(|(topic, numbers)| (topic.name.clone(), numbers)).collect()
    });
    let partition = |name: &str, number: i32| {
        let own = OffsetFetchResponsePartitions::default().with_partition_index(number);
        let own = own.with_committed_offset(-1).with_error_code(error);
        let Ok(id) = state.topics.partition((name, Uuid::nil()), number) else { return own };
        match commits.iter().find(|(commit, _)| commit.partition == id) {
            _ if unstable.contains(&id) => {
                own.with_error_code(code(ErrorCode::UnstableOffsetCommit))
            }
            None => own,
            Some((commit, metadata)) => own
                .with_committed_offset(commit.offset)
                .with_committed_leader_epoch(commit.leader_epoch)
                .with_metadata(Some(state.names.text(*metadata))),
        }
    };
    let topic = |(name, numbers): (TopicName, Vec<i32>)| {
        let partitions = numbers.into_iter().map(|number| partition(&name, number)).collect();
        OffsetFetchResponseTopics::default().with_name(name).with_partitions(partitions)
    };
    wanted.into_iter().map(topic).collect()
}

fn in_old_form(topic: OffsetFetchResponseTopics) -> OffsetFetchResponseTopic {
    let partitions = topic.partitions.into_iter().map(|own| {
        OffsetFetchResponsePartition::default()
            .with_partition_index(own.partition_index)
            .with_committed_offset(own.committed_offset)
            .with_committed_leader_epoch(own.committed_leader_epoch)
            .with_metadata(own.metadata)
            .with_error_code(own.error_code)
    });
    OffsetFetchResponseTopic::default().with_name(topic.name).with_partitions(partitions.collect())
}
