//! An operator's requests about partition 0 of `orders`.

use crate::frames::{Sample, sample};
use crate::samples::{TOPIC, TRANSACTION, with};
use kafka_protocol::messages::*;

pub(crate) const PREFERRED: i8 = 0;
pub(crate) const UNCLEAN: i8 = 1;

pub(crate) fn elect(kind: i8, numbers: Option<&[i32]>) -> ElectLeadersRequest {
    use elect_leaders_request::TopicPartitions;
    let topics =
        numbers.map(|all| vec![with!(TopicPartitions { topic: TOPIC, partitions: all.to_vec() })]);
    with!(ElectLeadersRequest { election_type: kind, topic_partitions: topics })
}

pub(crate) fn reassign(target: Option<&[i32]>) -> AlterPartitionReassignmentsRequest {
    use alter_partition_reassignments_request::{ReassignablePartition, ReassignableTopic};
    let replicas = target.map(|all| all.iter().copied().map(BrokerId).collect());
    let partitions = vec![with!(ReassignablePartition { replicas: replicas })];
    let topic = with!(ReassignableTopic { name: TOPIC, partitions: partitions });
    with!(AlterPartitionReassignmentsRequest { topics: vec![topic] })
}

pub(crate) fn quorum() -> DescribeQuorumRequest {
    let topic = with!(describe_quorum_request::TopicData {
        topic_name: TopicName("__cluster_metadata".into()),
        partitions: vec![Default::default()],
    });
    with!(DescribeQuorumRequest { topics: vec![topic] })
}

pub(crate) fn log_dirs() -> DescribeLogDirsRequest {
    use describe_log_dirs_request::DescribableLogDirTopic;
    let topic = with!(DescribableLogDirTopic { topic: TOPIC, partitions: vec![0] });
    with!(DescribeLogDirsRequest { topics: Some(vec![topic]) })
}

pub(crate) fn place(path: &str) -> AlterReplicaLogDirsRequest {
    use alter_replica_log_dirs_request::{AlterReplicaLogDir, AlterReplicaLogDirTopic};
    let topic = with!(AlterReplicaLogDirTopic { name: TOPIC, partitions: vec![0] });
    let dir = with!(AlterReplicaLogDir { path: path.to_owned().into(), topics: vec![topic] });
    with!(AlterReplicaLogDirsRequest { dirs: vec![dir] })
}

pub(crate) fn producers() -> DescribeProducersRequest {
    use describe_producers_request::TopicRequest;
    let topic = with!(TopicRequest { name: TOPIC, partition_indexes: vec![0] });
    with!(DescribeProducersRequest { topics: vec![topic] })
}

pub(crate) fn transactions() -> DescribeTransactionsRequest {
    let ids = vec![TRANSACTION, TransactionalId::default(), TransactionalId("unknown".into())];
    with!(DescribeTransactionsRequest { transactional_ids: ids })
}

pub(crate) fn abort((id, epoch): (i64, i16)) -> WriteTxnMarkersRequest {
    use write_txn_markers_request::{WritableTxnMarker, WritableTxnMarkerTopic};
    let topic = with!(WritableTxnMarkerTopic { name: TOPIC, partition_indexes: vec![0] });
    let marker = with!(WritableTxnMarker {
        producer_id: ProducerId(id),
        producer_epoch: epoch,
        topics: vec![topic],
    });
    with!(WriteTxnMarkersRequest { markers: vec![marker] })
}

pub(crate) fn of_kind(key: ApiKey, version: i16) -> Sample {
    match key {
        ApiKey::ElectLeaders if version == 0 => sample(version, &elect(PREFERRED, None)),
        ApiKey::ElectLeaders => sample(version, &elect(UNCLEAN, Some(&[0, 1]))),
        ApiKey::AlterPartitionReassignments => sample(version, &reassign(Some(&[1, 3, 2]))),
        ApiKey::DescribeQuorum => sample(version, &quorum()),
        ApiKey::DescribeLogDirs if version == 1 => sample(version, &log_dirs().with_topics(None)),
        ApiKey::DescribeLogDirs => sample(version, &log_dirs()),
        ApiKey::AlterReplicaLogDirs => sample(version, &place("/tmp/kafka-logs")),
        ApiKey::DescribeProducers => sample(version, &producers()),
        ApiKey::DescribeTransactions => sample(version, &transactions()),
        ApiKey::ListTransactions => sample(version, &ListTransactionsRequest::default()),
        ApiKey::WriteTxnMarkers => sample(version, &abort((1, 0))),
        ApiKey::DescribeAcls => sample(version, &DescribeAclsRequest::default()),
        ApiKey::CreateAcls => {
            sample(version, &with!(CreateAclsRequest { creations: vec![Default::default()] }))
        }
        ApiKey::DeleteAcls => {
            sample(version, &with!(DeleteAclsRequest { filters: vec![Default::default()] }))
        }
        _ => panic!("{key:?} is offered, and has no sample"),
    }
}
