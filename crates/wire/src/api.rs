//! The requests that are served, and which function translates each.

mod commits;
mod configs;
mod creation;
mod fetch;
mod groups;
mod metadata;
mod offsets;
mod produce;
mod transactions;

use crate::call::{Answers, Call, Finish, Later, State};
use crate::frame::{Closing, Frame, encode};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::api_versions_response::{
    ApiVersion, FinalizedFeatureKey, SupportedFeatureKey,
};
use kafka_protocol::messages::{
    ApiKey, ApiVersionsRequest, ApiVersionsResponse, SaslHandshakeResponse,
};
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
        /// Kafka advertises Produce from version 0, and serves it from 3. Otherwise librdkafka
        /// wouldn't compress.
        const SERVED: &[(ApiKey, i16, i16)] = &[
            (ApiKey::Produce, 0, 13),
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
                (key, _) => Err(Closing::NotServed { request: format!("{key:?}"), version }),
            }
        }
    };
}

served! {
    Fetch 4..=18 fetch::fetch,
    ListOffsets 1..=10 offsets::list,
    Metadata 0..=13 metadata::metadata,
    OffsetCommit 2..=9 commits::commit,
    OffsetFetch 1..=9 commits::fetch,
    FindCoordinator 0..=6 groups::find_coordinator,
    JoinGroup 0..=9 groups::join,
    Heartbeat 0..=4 groups::heartbeat,
    LeaveGroup 0..=5 groups::leave,
    SyncGroup 0..=5 groups::sync,
    DescribeGroups 0..=6 groups::describe,
    ListGroups 0..=5 groups::list,
    ApiVersions 0..=4 versions,
    CreateTopics 2..=7 creation::create,
    InitProducerId 0..=5 transactions::init,
    OffsetForLeaderEpoch 2..=4 offsets::for_leader_epoch,
    AddPartitionsToTxn 0..=3 transactions::add_partitions,
    AddOffsetsToTxn 0..=4 transactions::add_offsets,
    EndTxn 0..=5 transactions::end,
    TxnOffsetCommit 0..=5 commits::commit_in_transaction,
    DescribeConfigs 1..=4 configs::describe,
    ListPartitionReassignments 0..=0 metadata::reassignments,
    DescribeCluster 0..=2 metadata::cluster,
    DescribeTopicPartitions 0..=0 metadata::partitions,
}

fn served() -> ApiVersionsResponse {
    let one = |&(key, min, max): &(ApiKey, i16, i16)| {
        ApiVersion::default().with_api_key(key as i16).with_min_version(min).with_max_version(max)
    };
    ApiVersionsResponse::default().with_api_keys(SERVED.iter().map(one).collect())
}

fn versions(_: &mut Call, _: ApiVersionsRequest) -> impl Later<ApiVersionsResponse> + use<> {
    |state: &mut State, _: &mut Answers| {
        const NAME: &str = "transaction.version";
        let level = 1 + i16::from(state.run.schedule().features.transactions_bump_epochs);
        let supported = SupportedFeatureKey::default().with_name(NAME.into()).with_max_version(2);
        let finalized = FinalizedFeatureKey::default().with_name(NAME.into());
        let finalized = finalized.with_min_version_level(level).with_max_version_level(level);
        served()
            .with_supported_features(vec![supported.with_min_version(1)])
            .with_finalized_features_epoch(1)
            .with_finalized_features(vec![finalized])
    }
}
