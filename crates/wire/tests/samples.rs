//! A request of each kind, about partition 0 of `orders` and the group `audit`.

use bytes::{Bytes, BytesMut};
use kafka_protocol::messages::*;
use kafka_protocol::protocol::StrBytes;
use kafka_protocol::records::{
    Compression, Record, RecordBatchEncoder, RecordEncodeOptions, TimestampType,
};
use uuid::Uuid;

pub(crate) const TOPIC: TopicName = TopicName(StrBytes::from_static_str("orders"));
pub(crate) const GROUP: GroupId = GroupId(StrBytes::from_static_str("audit"));
pub(crate) const TRANSACTION: TransactionalId = TransactionalId(StrBytes::from_static_str("till"));

/// A default with some fields set.
macro_rules! with {
    ($kind:ty { $($field:ident: $value:expr),* $(,)? }) => {{
        let mut own = <$kind>::default();
        $(own.$field = $value;)*
        own
    }};
}
pub(crate) use with;

#[derive(Clone, Copy)]
pub(crate) struct Batch {
    /// The producer's id and epoch, and the first sequence.
    pub producer: (i64, i16, i32),
    pub is_transactional: bool,
    pub timestamp: i64,
    pub values: &'static [&'static str],
}

impl Batch {
    pub(crate) fn of(values: &'static [&'static str]) -> Batch {
        Batch { producer: (-1, -1, -1), is_transactional: false, timestamp: 5_000, values }
    }

    pub(crate) fn bytes(self) -> Bytes {
        let (producer_id, producer_epoch, sequence) = self.producer;
        let record = |(index, value): (i32, &&'static str)| Record {
            transactional: self.is_transactional,
            control: false,
            delete_horizon: false,
            partition_leader_epoch: -1,
            producer_id,
            producer_epoch,
            timestamp_type: TimestampType::Creation,
            offset: index.into(),
            sequence: sequence + index,
            timestamp: self.timestamp + i64::from(index),
            key: Some(Bytes::from_static(b"\0key\xff")),
            value: Some(Bytes::from(*value)),
            headers: [("trace".into(), Some(Bytes::from("7")))].into_iter().collect(),
        };
        let (records, mut bytes) =
            (Vec::from_iter((0..).zip(self.values).map(record)), BytesMut::new());
        let options = RecordEncodeOptions { version: 2, compression: Compression::None };
        RecordBatchEncoder::encode(&mut bytes, &records, &options).expect("they are records");
        bytes.freeze()
    }
}

pub(crate) fn produce(acks: i16, batch: Bytes) -> ProduceRequest {
    let partition = with!(produce_request::PartitionProduceData { records: Some(batch) });
    let topic =
        with!(produce_request::TopicProduceData { name: TOPIC, partition_data: vec![partition] });
    with!(ProduceRequest { acks: acks, timeout_ms: 10_000, topic_data: vec![topic] })
}

pub(crate) fn fetch(offset: i64, id: Uuid) -> FetchRequest {
    let partition =
        with!(fetch_request::FetchPartition { fetch_offset: offset, partition_max_bytes: 1 << 20 });
    let topic = with!(fetch_request::FetchTopic {
        topic: TOPIC,
        topic_id: id,
        partitions: vec![partition]
    });
    with!(FetchRequest { max_wait_ms: 5, min_bytes: 1, topics: vec![topic] })
}

pub(crate) fn metadata(name: &'static str) -> MetadataRequest {
    let topic =
        with!(metadata_request::MetadataRequestTopic { name: Some(TopicName(name.into())) });
    with!(MetadataRequest { topics: Some(vec![topic]) })
}

pub(crate) fn list_offsets(timestamp: i64) -> ListOffsetsRequest {
    let partition = with!(list_offsets_request::ListOffsetsPartition { timestamp: timestamp });
    let topic =
        with!(list_offsets_request::ListOffsetsTopic { name: TOPIC, partitions: vec![partition] });
    with!(ListOffsetsRequest { replica_id: BrokerId(-1), topics: vec![topic] })
}

pub(crate) fn delete_records(offset: i64) -> DeleteRecordsRequest {
    use delete_records_request::*;
    let partitions = vec![with!(DeleteRecordsPartition { offset: offset })];
    let topic = with!(DeleteRecordsTopic { name: TOPIC, partitions: partitions });
    with!(DeleteRecordsRequest { topics: vec![topic], timeout_ms: 2_000 })
}

/// The kind and the name of what has settings.
pub(crate) type Resource = (i8, StrBytes);

/// Each change is `key=value`, `key+=entry`, `key-=entry`, or a key that is to be deleted.
pub(crate) fn alter((kind, name): Resource, changes: &str) -> IncrementalAlterConfigsRequest {
    use incremental_alter_configs_request::*;
    let config = |change: &str| {
        let mut signs = [("+=", 2), ("-=", 3), ("=", 0)].into_iter();
        let found = signs.find_map(|(sign, code)| Some((change.split_once(sign)?, code)));
        let ((key, value), operation) = found.unwrap_or(((change, ""), 1));
        with!(AlterableConfig {
            name: key.to_owned().into(),
            config_operation: operation,
            value: found.map(|_| value.to_owned().into()),
        })
    };
    let own = with!(AlterConfigsResource { resource_type: kind, resource_name: name });
    let resources = vec![own.with_configs(changes.split_whitespace().map(config).collect())];
    with!(IncrementalAlterConfigsRequest { resources: resources })
}

pub(crate) fn replace(of: Resource, settings: &str) -> AlterConfigsRequest {
    use alter_configs_request::*;
    let own = with!(AlterConfigsResource { resource_type: of.0, resource_name: of.1.clone() });
    let configs = alter(of, settings).resources.remove(0).configs.into_iter();
    let configs = configs.map(|it| with!(AlterableConfig { name: it.name, value: it.value }));
    with!(AlterConfigsRequest { resources: vec![own.with_configs(configs.collect())] })
}

pub(crate) fn create(name: &'static str, replication_factor: i16) -> CreateTopicsRequest {
    let topic = with!(create_topics_request::CreatableTopic {
        name: TopicName(name.into()),
        num_partitions: 2,
        replication_factor: replication_factor,
    });
    with!(CreateTopicsRequest { topics: vec![topic] })
}

pub(crate) fn delete(name: &'static str, version: i16) -> DeleteTopicsRequest {
    let name = TopicName(name.into());
    if version < 6 {
        return with!(DeleteTopicsRequest { topic_names: vec![name] });
    }
    let topic = with!(delete_topics_request::DeleteTopicState { name: Some(name) });
    with!(DeleteTopicsRequest { topics: vec![topic] })
}

pub(crate) fn grow(name: &'static str, count: i32) -> CreatePartitionsRequest {
    let topic = with!(create_partitions_request::CreatePartitionsTopic {
        name: TopicName(name.into()),
        count: count,
        assignments: None,
    });
    with!(CreatePartitionsRequest { topics: vec![topic] })
}

pub(crate) fn find_coordinator(key_type: i8, version: i16) -> FindCoordinatorRequest {
    let key = if key_type == 0 { GROUP.0 } else { TRANSACTION.0 };
    match version {
        ..=3 => with!(FindCoordinatorRequest { key_type: key_type, key: key }),
        _ => with!(FindCoordinatorRequest { key_type: key_type, coordinator_keys: vec![key] }),
    }
}

/// Offers assignors, each with the same subscription.
pub(crate) fn join(
    member: &StrBytes,
    assignors: &[&'static str],
    owned: &'static str,
) -> JoinGroupRequest {
    let offer = |name: &&'static str| {
        with!(join_group_request::JoinGroupRequestProtocol {
            name: (*name).into(),
            metadata: owned.into(),
        })
    };
    with!(JoinGroupRequest {
        group_id: GROUP,
        session_timeout_ms: 30_000,
        rebalance_timeout_ms: 10_000,
        member_id: member.clone(),
        protocol_type: "consumer".into(),
        protocols: assignors.iter().map(offer).collect(),
    })
}

pub(crate) type Member<'a> = (&'a StrBytes, i32);

pub(crate) fn sync(
    (member, generation): Member,
    parts: &[(&StrBytes, &'static str)],
) -> SyncGroupRequest {
    let part = |&(member, part): &(&StrBytes, &'static str)| {
        with!(sync_group_request::SyncGroupRequestAssignment {
            member_id: member.clone(),
            assignment: part.into(),
        })
    };
    with!(SyncGroupRequest {
        group_id: GROUP,
        generation_id: generation,
        member_id: member.clone(),
        assignments: parts.iter().map(part).collect(),
    })
}

pub(crate) fn heartbeat((member, generation): Member) -> HeartbeatRequest {
    with!(HeartbeatRequest {
        group_id: GROUP,
        generation_id: generation,
        member_id: member.clone()
    })
}

/// A consumer's subscription to `orders`.
pub(crate) const OF_ORDERS: &str = "\0\0\0\0\0\x01\0\x06orders\0\0\0\0";

pub(crate) fn leave(member: &str, instance: Option<&'static str>) -> LeaveGroupRequest {
    let member = with!(leave_group_request::MemberIdentity {
        member_id: member.to_owned().into(),
        group_instance_id: instance.map(Into::into),
    });
    with!(LeaveGroupRequest { group_id: GROUP, members: vec![member] })
}

/// A heartbeat of KIP-848 without news.
pub(crate) fn report(member: &'static str, epoch: i32) -> ConsumerGroupHeartbeatRequest {
    with!(ConsumerGroupHeartbeatRequest {
        group_id: GROUP,
        member_id: member.into(),
        member_epoch: epoch,
    })
}

/// The heartbeat that joins.
pub(crate) fn enter(member: &'static str) -> ConsumerGroupHeartbeatRequest {
    report(member, 0)
        .with_rebalance_timeout_ms(10_000)
        .with_subscribed_topic_names(Some(vec![TOPIC]))
        .with_topic_partitions(Some(Vec::new()))
}

pub(crate) fn delete_offset() -> OffsetDeleteRequest {
    let topic = with!(offset_delete_request::OffsetDeleteRequestTopic {
        name: TOPIC,
        partitions: vec![Default::default()],
    });
    with!(OffsetDeleteRequest { group_id: GROUP, topics: vec![topic] })
}

pub(crate) fn commit((member, generation): Member, offset: i64) -> OffsetCommitRequest {
    let partition = with!(offset_commit_request::OffsetCommitRequestPartition {
        committed_offset: offset,
        committed_metadata: Some("note".into()),
    });
    let topic = with!(offset_commit_request::OffsetCommitRequestTopic {
        name: TOPIC,
        partitions: vec![partition],
    });
    with!(OffsetCommitRequest {
        group_id: GROUP,
        generation_id_or_member_epoch: generation,
        member_id: member.clone(),
        topics: vec![topic],
    })
}

pub(crate) fn committed(version: i16) -> OffsetFetchRequest {
    use offset_fetch_request::*;
    if version < 8 {
        let topic = with!(OffsetFetchRequestTopic { name: TOPIC, partition_indexes: vec![0] });
        return with!(OffsetFetchRequest { group_id: GROUP, topics: Some(vec![topic]) });
    }
    let group = with!(OffsetFetchRequestGroup { group_id: GROUP, topics: None });
    with!(OffsetFetchRequest { groups: vec![group] })
}

pub(crate) fn init(id: Option<TransactionalId>) -> InitProducerIdRequest {
    with!(InitProducerIdRequest { transactional_id: id, transaction_timeout_ms: 60_000 })
}

pub(crate) fn end((id, epoch): (i64, i16), committed: bool) -> EndTxnRequest {
    with!(EndTxnRequest {
        transactional_id: TRANSACTION,
        producer_id: ProducerId(id),
        producer_epoch: epoch,
        committed: committed,
    })
}
