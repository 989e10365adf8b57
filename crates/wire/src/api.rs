//! The requests that are served, and which function translates each.

mod acls;
mod by_topic;
mod commits;
mod configs;
mod controller;
mod creation;
mod delete_records;
mod deletion;
mod features;
mod fetch;
mod group_admin;
mod groups;
mod hanging;
mod heartbeats;
mod log_dirs;
mod metadata;
mod offsets;
mod patterns;
mod produce;
mod refusals;
mod transactions;

use crate::call::{Answers, Call, Finish, Later, State};
use crate::frame::{Closing, Frame, encode};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::api_versions_response::ApiVersion;
use kafka_protocol::messages::{ApiKey, ApiVersionsResponse, SaslHandshakeResponse};
use kafka_protocol::protocol::{Encodable, HeaderVersion};

/// What the client gets for a request.
pub(crate) enum Reply {
    Response(Finish),
    /// The last one on its connection.
    Last(Finish, Closing),
    Nothing,
    /// With acks=0, that is the only way to report an error (R2.6).
    Close,
}

fn response<R: Encodable + HeaderVersion + 'static>(later: impl Later<R>, id: (i32, i16)) -> Reply {
    Reply::Response(encoded(later, id))
}

fn encoded<R: Encodable + HeaderVersion + 'static>(later: impl Later<R>, id: (i32, i16)) -> Finish {
    Box::new(move |state: &mut State, answers: &mut Answers| encode(&later(state, answers), id))
}

/// A plaintext listener of Kafka offers the handshake, and refuses it. If it weren't offered, some
/// clients would report that the broker is too old.
fn refuse_sasl(id: (i32, i16)) -> Reply {
    let error = ResponseError::IllegalSaslState.code();
    let refusal = SaslHandshakeResponse::default().with_error_code(error);
    Reply::Last(encoded(move |_: &mut State, _: &mut Answers| refusal, id), Closing::Sasl)
}

macro_rules! served {
    ($($key:ident $min:literal ..= $max:literal $translate:path,)*) => {
        const SERVED: &[(ApiKey, i16, i16)] = &[
            (ApiKey::Produce, 3, 13),
            (ApiKey::SaslHandshake, 0, 1),
            $((ApiKey::$key, $min, $max)),*
        ];

        /// Asks the broker what a request needs.
        pub(crate) fn serve(call: &mut Call, mut frame: Frame) -> Result<Reply, Closing> {
            let (version, id) = (frame.version, (frame.correlation, frame.version));
            call.version = version;
            match (frame.key, version) {
                (ApiKey::Produce, 3..=13) => Ok(produce::produce(call, frame.decode()?.1, id)),
                $((ApiKey::$key, $min..=$max) => {
                    let (client, request) = frame.decode()?;
                    call.client = client;
                    Ok(response($translate(call, request), id))
                })*
                // The client learns the versions from this refusal, and asks again.
                (ApiKey::ApiVersions, _) => {
                    let error = ResponseError::UnsupportedVersion.code();
                    let refusal = served().with_error_code(error);
                    Ok(response(move |_: &mut State, _: &mut Answers| refusal, (id.0, 0)))
                }
                (ApiKey::SaslHandshake, 0..=1) => Ok(refuse_sasl(id)),
                (ApiKey::SaslHandshake | ApiKey::SaslAuthenticate, _) => Err(Closing::Sasl),
                (key, _) => Err(not_served(key, version)),
            }
        }
    };
}

served! {
    Fetch 4..=18 fetch::fetch,
    ListOffsets 1..=10 offsets::list,
    DeleteRecords 0..=2 delete_records::delete,
    Metadata 0..=13 metadata::metadata,
    OffsetCommit 2..=9 commits::commit,
    OffsetFetch 1..=9 commits::fetch,
    OffsetDelete 0..=0 commits::delete,
    FindCoordinator 0..=6 groups::find_coordinator,
    JoinGroup 0..=9 groups::join,
    Heartbeat 0..=4 groups::heartbeat,
    LeaveGroup 0..=5 groups::leave,
    SyncGroup 0..=5 groups::sync,
    ConsumerGroupHeartbeat 0..=1 heartbeats::heartbeat,
    ConsumerGroupDescribe 0..=1 group_admin::describe_consumers,
    DescribeGroups 0..=6 group_admin::describe,
    DeleteGroups 0..=2 group_admin::delete,
    ListGroups 0..=5 group_admin::list,
    ApiVersions 0..=4 features::versions,
    CreateTopics 2..=7 creation::create,
    DeleteTopics 1..=6 deletion::delete,
    CreatePartitions 0..=3 creation::grow,
    InitProducerId 0..=5 transactions::init,
    OffsetForLeaderEpoch 2..=4 offsets::for_leader_epoch,
    AddPartitionsToTxn 0..=3 transactions::add_partitions,
    AddOffsetsToTxn 0..=4 transactions::add_offsets,
    EndTxn 0..=5 transactions::end,
    DescribeProducers 0..=0 hanging::producers,
    DescribeTransactions 0..=0 hanging::describe,
    ListTransactions 0..=2 hanging::list,
    WriteTxnMarkers 1..=1 hanging::write_markers,
    TxnOffsetCommit 0..=5 commits::commit_in_transaction,
    DescribeConfigs 1..=4 configs::describe,
    AlterConfigs 0..=2 configs::alter,
    IncrementalAlterConfigs 0..=1 configs::alter_incrementally,
    ListConfigResources 0..=1 configs::list,
    ListPartitionReassignments 0..=0 controller::reassignments,
    AlterPartitionReassignments 0..=1 controller::reassign,
    ElectLeaders 0..=2 controller::elect,
    DescribeQuorum 0..=2 controller::quorum,
    DescribeLogDirs 1..=5 log_dirs::describe,
    AlterReplicaLogDirs 1..=2 log_dirs::alter,
    DescribeAcls 1..=3 acls::describe,
    CreateAcls 1..=3 acls::create,
    DeleteAcls 1..=3 acls::delete,
    DescribeCluster 0..=2 metadata::cluster,
    DescribeTopicPartitions 0..=0 metadata::partitions,
}

fn served() -> ApiVersionsResponse {
    let one = |&(key, min, max): &(ApiKey, i16, i16)| {
        // Kafka advertises Produce from version 0 too. Otherwise librdkafka wouldn't compress.
        let min = if key == ApiKey::Produce { 0 } else { min };
        ApiVersion::default().with_api_key(key as i16).with_min_version(min).with_max_version(max)
    };
    ApiVersionsResponse::default().with_api_keys(SERVED.iter().map(one).collect())
}

fn not_served(key: ApiKey, version: i16) -> Closing {
    let request = format!("{key:?}");
    match SERVED.iter().find(|it| it.0 == key) {
        Some(&(_, min, max)) => Closing::VersionNotServed { request, version, min, max },
        None => Closing::NotServed { request },
    }
}
