//! Every version that is offered is served, and no frame harms more than its own connection.

use crate::bench::{Bench, ORDERS, decode, frame};
use crate::samples::{self, Batch, GROUP, TOPIC, TRANSACTION, with};
use bytes::Bytes;
use highwater_wire::{Closing, Limit, SOCKETS_MAX, frame_length};
use kafka_protocol::messages::*;
use kafka_protocol::protocol::{Request, StrBytes};
use uuid::Uuid;

/// A request, and what reads its response.
pub(crate) type Sample = (Bytes, fn(i16, Bytes));

pub(crate) fn sample<R: Request>(version: i16, request: &R) -> Sample {
    (frame(version, request), |version, bytes| drop(decode::<R>(version, bytes)))
}

/// A request of this kind. `id` is that of the topic, and `member` is in generation 1.
fn of_kind(key: ApiKey, version: i16, (id, member): (Uuid, &StrBytes)) -> Sample {
    match key {
        ApiKey::Produce => {
            let mut request = samples::produce(-1, Batch::of(&["a", "b"]).bytes());
            request.topic_data[0].topic_id = id;
            sample(version, &request)
        }
        ApiKey::Fetch => sample(version, &samples::fetch(0, id)),
        ApiKey::ListOffsets => sample(version, &samples::list_offsets(5_001)),
        ApiKey::Metadata => sample(version, &samples::metadata("orders")),
        ApiKey::SaslHandshake => sample(version, &SaslHandshakeRequest::default()),
        ApiKey::ListGroups => sample(version, &ListGroupsRequest::default()),
        ApiKey::ApiVersions => sample(version, &ApiVersionsRequest::default()),
        ApiKey::CreateTopics => sample(version, &samples::create("new", 1)),
        ApiKey::DeleteTopics => sample(version, &samples::delete("new", version)),
        ApiKey::CreatePartitions => sample(version, &samples::grow("orders", 2)),
        ApiKey::OffsetForLeaderEpoch => {
            use offset_for_leader_epoch_request::OffsetForLeaderTopic;
            let partitions = vec![Default::default()];
            let topic = with!(OffsetForLeaderTopic { topic: TOPIC, partitions: partitions });
            sample(version, &with!(OffsetForLeaderEpochRequest { topics: vec![topic] }))
        }
        ApiKey::DeleteRecords => sample(version, &samples::delete_records(1)),
        ApiKey::AlterConfigs => {
            sample(version, &samples::replace((4, "1".into()), "log.roll.ms=10 num.io.threads=9"))
        }
        ApiKey::IncrementalAlterConfigs => {
            let changes = "cleanup.policy+=compact min.cleanable.dirty.ratio=1.0E-2 flush.ms";
            sample(version, &samples::alter((2, TOPIC.0), changes))
        }
        ApiKey::ListConfigResources => sample(version, &ListConfigResourcesRequest::default()),
        ApiKey::DescribeConfigs => {
            let topic = with!(describe_configs_request::DescribeConfigsResource {
                resource_type: 2,
                resource_name: TOPIC.0,
                configuration_keys: None,
            });
            sample(version, &with!(DescribeConfigsRequest { resources: vec![topic] }))
        }
        ApiKey::ListPartitionReassignments => {
            sample(version, &with!(ListPartitionReassignmentsRequest { topics: None }))
        }
        ApiKey::DescribeCluster => sample(version, &DescribeClusterRequest::default()),
        ApiKey::DescribeTopicPartitions => {
            sample(version, &DescribeTopicPartitionsRequest::default())
        }
        _ => of_groups(key, version, member),
    }
}

fn of_groups(key: ApiKey, version: i16, member: &StrBytes) -> Sample {
    let groups = vec![GROUP, GroupId("modern".into()), GroupId("unknown".into())];
    match key {
        ApiKey::OffsetCommit => sample(version, &samples::commit((member, 1), 1)),
        ApiKey::OffsetFetch => sample(version, &samples::committed(version)),
        ApiKey::OffsetDelete => sample(version, &samples::delete_offset()),
        ApiKey::FindCoordinator => sample(version, &samples::find_coordinator(0, version)),
        ApiKey::JoinGroup => {
            sample(version, &samples::join(member, &["range"], samples::OF_ORDERS))
        }
        ApiKey::Heartbeat => sample(version, &samples::heartbeat((member, 1))),
        ApiKey::SyncGroup => sample(version, &samples::sync((member, 1), &[(member, "all")])),
        ApiKey::LeaveGroup if version < 3 => {
            sample(version, &with!(LeaveGroupRequest { group_id: GROUP, member_id: "gone".into() }))
        }
        ApiKey::LeaveGroup => sample(version, &samples::leave("gone", Some("pod"))),
        ApiKey::ConsumerGroupHeartbeat => {
            let request = samples::enter("one").with_group_id(groups[1].clone());
            let pattern = (version > 0).then(|| "(or|ne).*".into());
            sample(version, &request.with_subscribed_topic_regex(pattern))
        }
        ApiKey::ConsumerGroupDescribe => {
            sample(version, &with!(ConsumerGroupDescribeRequest { group_ids: groups }))
        }
        ApiKey::DescribeGroups => sample(version, &with!(DescribeGroupsRequest { groups: groups })),
        ApiKey::DeleteGroups => {
            sample(version, &with!(DeleteGroupsRequest { groups_names: groups }))
        }
        _ => of_transactions(key, version),
    }
}

fn of_transactions(key: ApiKey, version: i16) -> Sample {
    let id = ProducerId(1);
    match key {
        ApiKey::InitProducerId => sample(version, &samples::init(Some(TRANSACTION))),
        ApiKey::EndTxn => sample(version, &samples::end((id.0, 0), true)),
        ApiKey::AddPartitionsToTxn => {
            use add_partitions_to_txn_request::AddPartitionsToTxnTopic;
            let topic = with!(AddPartitionsToTxnTopic { name: TOPIC, partitions: vec![0] });
            let request = with!(AddPartitionsToTxnRequest {
                v3_and_below_transactional_id: TRANSACTION,
                v3_and_below_producer_id: id,
                v3_and_below_topics: vec![topic],
            });
            sample(version, &request)
        }
        ApiKey::AddOffsetsToTxn => {
            let request = AddOffsetsToTxnRequest::default().with_transactional_id(TRANSACTION);
            sample(version, &request.with_producer_id(id).with_group_id(GROUP))
        }
        ApiKey::TxnOffsetCommit => {
            use txn_offset_commit_request::TxnOffsetCommitRequestTopic;
            let partitions = vec![Default::default()];
            let topic = with!(TxnOffsetCommitRequestTopic { name: TOPIC, partitions: partitions });
            let request = TxnOffsetCommitRequest::default().with_transactional_id(TRANSACTION);
            sample(
                version,
                &request.with_producer_id(id).with_group_id(GROUP).with_topics(vec![topic]),
            )
        }
        _ => crate::operations::requests::of_kind(key, version),
    }
}

/// Broker 1 leads and coordinates everything.
const SINGLE: &str = "\
brokers 1..3 group.initial.rebalance.delay.ms=0
topic orders replicas=[1,2,3]
topic __consumer_offsets replicas=[1,2,3]
topic __transaction_state replicas=[1,2,3]
";

/// A cluster with a member and a transactional id, and a sample of each version that it offers.
/// `more` has further lines for its script.
pub(crate) fn offered(more: &str) -> (Bench, Vec<(i16, Sample)>) {
    let mut bench = Bench::new(&format!("{more}\n{SINGLE}"));
    let id = bench.ask(1, 12, &samples::metadata("orders")).topics[0].topic_id;
    let member = bench.ask(1, 3, &samples::join(&"".into(), &["range"], "")).member_id;
    assert_eq!(bench.ask(1, 4, &samples::init(Some(TRANSACTION))).producer_id.0, 1);
    let mut all = Vec::new();
    for api in bench.ask(1, 3, &ApiVersionsRequest::default()).api_keys {
        let key = ApiKey::try_from(api.api_key).expect("it is a request of Kafka");
        // As Kafka does, it offers versions of Produce that it doesn't serve.
        let first = if key == ApiKey::Produce { 3 } else { api.min_version };
        all.extend((first..=api.max_version).map(|it| (it, of_kind(key, it, (id, &member)))));
    }
    (bench, all)
}

#[test]
fn each_offered_version_gets_a_response_from_leader_and_follower() {
    let (mut bench, all) = offered("");
    assert!(all.len() > 150, "{}", all.len());
    for broker in [1, 2] {
        for (version, (request, read)) in &all {
            let socket = bench.connect(broker);
            bench.cluster.receive(socket, request.clone());
            let answer = bench.within(20_000, socket).expect("an answer comes");
            read(*version, answer.unwrap_or_else(|why| panic!("{:?}: {why:?}", &request[..4])));
        }
    }
    bench.end();
}

#[test]
fn a_length_is_checked_before_its_frame_is_read() {
    assert_eq!(frame_length([0x16, 0x03, 0x01, 0x02]), Err(Closing::Tls));
    assert_eq!(frame_length(*b"GET "), Err(Closing::Unreadable));
    assert_eq!(frame_length([0xff; 4]), Err(Closing::Unreadable));
    let limit = 100 << 20;
    let length = |size: usize| frame_length((size as u32).to_be_bytes());
    assert_eq!(length(limit + 1), Err(Closing::TooLarge { size: limit + 1, limit }));
    assert_eq!((length(0), length(limit)), (Ok(0), Ok(limit)));
}

#[test]
fn a_bad_frame_closes_only_its_connection() {
    let mut bench = Bench::new(ORDERS);
    let bystander = bench.connect(1);
    // Metadata that claims a million topics, and has a byte for each.
    let mut endless = frame(1, &with!(MetadataRequest { topics: None })).to_vec();
    endless.truncate(endless.len() - 4);
    endless.extend(1_000_000_u32.to_be_bytes());
    endless.resize(endless.len() + 1_000_000, 0);
    let quotas = Closing::NotServed { request: "AlterClientQuotas".to_owned() };
    let old =
        Closing::VersionNotServed { request: "Produce".to_owned(), version: 2, min: 3, max: 13 };
    for (bytes, reason) in [
        (Bytes::new(), Closing::Unreadable),
        (endless.into(), Closing::Unreadable),
        (frame(1, &SaslAuthenticateRequest::default()), Closing::Sasl),
        (frame(1, &AlterClientQuotasRequest::default()), quotas),
        (Bytes::from_static(&[0, 0, 0, 2, 0, 0, 0, 7]), old),
    ] {
        let socket = bench.connect(1);
        bench.cluster.receive(socket, bytes);
        assert_eq!(bench.within(10, socket), Some(Err(Some(reason))));
    }
    let socket = bench.connect(1);
    bench.send(socket, 1, &SaslHandshakeRequest::default());
    assert_eq!(bench.response::<SaslHandshakeRequest>(socket, 1).error_code, 34);
    assert_eq!(bench.within(10, socket), Some(Err(Some(Closing::Sasl))));
    // A large request that is honest passes the same guard.
    let mut large = samples::fetch(0, Uuid::nil());
    let first = large.topics[0].partitions[0].clone();
    large.topics[0].partitions = (0..2_000).map(|it| first.clone().with_partition(it)).collect();
    bench.send(bystander, 12, &large);
    assert_eq!(bench.response::<FetchRequest>(bystander, 12).responses[0].partitions.len(), 2_000);
    bench.end();
}

#[test]
fn connections_and_ids_have_limits() {
    let mut bench = Bench::new(ORDERS);
    let sockets = Vec::from_iter((0..SOCKETS_MAX).map(|_| bench.connect(1)));
    assert_eq!(bench.cluster.accept(sockets[0].broker), None);
    let request = frame(4, &samples::init(None));
    for round in 0..60 {
        assert_eq!(bench.cluster.limit(), None, "round {round}");
        sockets.iter().for_each(|socket| bench.cluster.receive(*socket, request.clone()));
        bench.pass(1_000);
    }
    assert_eq!(bench.cluster.limit(), Some(Limit::Ids(60_000)));
}
