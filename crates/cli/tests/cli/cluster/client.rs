//! A client of broker 1, for partition 0 of `orders`.

use super::Cluster;
use bytes::{Bytes, BytesMut};
use kafka_protocol::messages::*;
use kafka_protocol::protocol::{Decodable, Encodable, HeaderVersion, Request, StrBytes};
use kafka_protocol::records::{
    Compression, Record, RecordBatchDecoder, RecordBatchEncoder, RecordEncodeOptions, TimestampType,
};
use std::io::{Read, Write};
use std::net::TcpStream;
use std::thread;
use std::time::{Duration, Instant};

const TOPIC: TopicName = TopicName(StrBytes::from_static_str("orders"));
const TRANSACTION: TransactionalId = TransactionalId(StrBytes::from_static_str("till"));

/// Tries until it works.
#[track_caller]
pub(crate) fn eventually(mut works: impl FnMut() -> bool) {
    let start = Instant::now();
    while !works() {
        assert!(start.elapsed() < Duration::from_secs(60), "it never happened");
        thread::sleep(Duration::from_millis(10));
    }
}

pub(crate) struct Client {
    stream: TcpStream,
    id: &'static str,
    /// The producer's id and epoch, within a transaction.
    producer: Option<(i64, i16)>,
    /// Of each record that it writes.
    pub value: Bytes,
    pub topic: &'static str,
    /// The topic that it reads.
    pub source: &'static str,
}

impl Client {
    pub(crate) fn new(cluster: &Cluster, id: &'static str) -> Client {
        Client::at(&cluster.servers[0], id)
    }

    pub(crate) fn at(server: &str, id: &'static str) -> Client {
        let stream = TcpStream::connect(server).expect("it listens");
        Client {
            stream,
            id,
            producer: None,
            value: "order".into(),
            topic: "orders",
            source: "orders",
        }
    }

    pub(crate) fn ask<R: Request>(&mut self, version: i16, request: &R) -> R::Response {
        let (mut bytes, mut length) = (BytesMut::new(), [0; 4]);
        let header = RequestHeader::default().with_client_id(Some(self.id.into()));
        let header = header.with_request_api_key(R::KEY).with_request_api_version(version);
        header.encode(&mut bytes, R::header_version(version)).expect("it is a header");
        request.encode(&mut bytes, version).expect("it is a request");
        let frame = [&(bytes.len() as u32).to_be_bytes(), &bytes[..]].concat();
        self.stream.write_all(&frame).expect("it reads");
        self.stream.read_exact(&mut length).expect("it responds");
        let mut bytes = vec![0; u32::from_be_bytes(length) as usize];
        self.stream.read_exact(&mut bytes).expect("it responds");
        let bytes = &mut Bytes::from(bytes);
        ResponseHeader::decode(bytes, R::Response::header_version(version)).expect("it has one");
        R::Response::decode(bytes, version).expect("it is a response")
    }

    /// Whether a batch of so many records is acknowledged.
    pub(crate) fn write(&mut self, acks: i16, records: i32) -> bool {
        let (producer_id, producer_epoch) = self.producer.unwrap_or((-1, -1));
        let record = |index: i32| Record {
            transactional: self.producer.is_some(),
            control: false,
            delete_horizon: false,
            partition_leader_epoch: -1,
            producer_id,
            producer_epoch,
            timestamp_type: TimestampType::Creation,
            offset: index.into(),
            sequence: index - i32::from(self.producer.is_none()),
            timestamp: -1,
            key: None,
            value: Some(self.value.clone()),
            headers: Default::default(),
        };
        let (records, mut batch) = (Vec::from_iter((0..records).map(record)), BytesMut::new());
        let options = RecordEncodeOptions { version: 2, compression: Compression::None };
        RecordBatchEncoder::encode(&mut batch, &records, &options).expect("they are records");
        let part = produce_request::PartitionProduceData::default();
        let topic =
            produce_request::TopicProduceData::default().with_name(TopicName(self.topic.into()));
        let topic = topic.with_partition_data(vec![part.with_records(Some(batch.freeze()))]);
        let mut request = ProduceRequest::default().with_acks(acks).with_timeout_ms(30_000);
        request.transactional_id = self.producer.map(|_| TRANSACTION);
        let response = self.ask(7, &request.with_topic_data(vec![topic]));
        response.responses[0].partition_responses[0].error_code == 0
    }

    /// Whether it gets any record.
    pub(crate) fn fetch(&mut self, offset: i64) -> bool {
        !self.read(offset).is_empty()
    }

    /// The records from this offset on.
    pub(crate) fn read(&mut self, offset: i64) -> Vec<Record> {
        let part = fetch_request::FetchPartition::default().with_partition_max_bytes(1 << 20);
        let topic = fetch_request::FetchTopic::default().with_topic(TopicName(self.source.into()));
        let topic = topic.with_partitions(vec![part.with_fetch_offset(offset)]);
        let response = self.ask(11, &FetchRequest::default().with_topics(vec![topic]));
        let mut bytes = response.responses[0].partitions[0].records.clone().unwrap_or_default();
        let batches = RecordBatchDecoder::decode_all(&mut bytes).expect("they are batches");
        batches.into_iter().flat_map(|it| it.records).filter(|it| it.offset >= offset).collect()
    }

    /// Of the group `billing`; 0 if there is none.
    pub(crate) fn committed(&mut self) -> i64 {
        let topic = offset_fetch_request::OffsetFetchRequestTopic::default().with_name(TOPIC);
        let request = OffsetFetchRequest::default().with_group_id(GroupId("billing".into()));
        let request = request.with_topics(Some(vec![topic.with_partition_indexes(vec![0])]));
        self.find_coordinator(0, "billing".into());
        let mut response = self.ask(5, &request);
        eventually(|| {
            response = self.ask(5, &request);
            response.error_code == 0
        });
        response.topics[0].partitions[0].committed_offset.max(0)
    }

    fn find_coordinator(&mut self, kind: i8, key: StrBytes) {
        let request = FindCoordinatorRequest::default().with_key_type(kind).with_key(key);
        eventually(|| self.ask(1, &request).error_code == 0);
    }

    pub(crate) fn commit(&mut self, offset: i64) {
        let part = offset_commit_request::OffsetCommitRequestPartition::default();
        let topic = offset_commit_request::OffsetCommitRequestTopic::default()
            .with_name(TopicName(self.source.into()));
        let topic = topic.with_partitions(vec![part.with_committed_offset(offset)]);
        let request = OffsetCommitRequest::default().with_group_id(GroupId("billing".into()));
        let request = request.with_topics(vec![topic]);
        self.find_coordinator(0, "billing".into());
        eventually(|| self.ask(5, &request).topics[0].partitions[0].error_code == 0);
    }

    pub(crate) fn write_and_abort(&mut self) {
        self.find_coordinator(1, TRANSACTION.0);
        let init = InitProducerIdRequest::default().with_transactional_id(Some(TRANSACTION));
        let init = init.with_transaction_timeout_ms(60_000);
        eventually(|| {
            let response = self.ask(1, &init);
            self.producer = Some((response.producer_id.0, response.producer_epoch));
            response.error_code == 0
        });
        let (id, epoch) = self.producer.expect("it has an id");
        let topic = add_partitions_to_txn_request::AddPartitionsToTxnTopic::default();
        let add = AddPartitionsToTxnRequest::default()
            .with_v3_and_below_transactional_id(TRANSACTION)
            .with_v3_and_below_producer_id(id.into())
            .with_v3_and_below_producer_epoch(epoch)
            .with_v3_and_below_topics(vec![topic.with_name(TOPIC).with_partitions(vec![0])]);
        self.ask(1, &add);
        assert!(self.write(-1, 2));
        let end = EndTxnRequest::default().with_transactional_id(TRANSACTION);
        let end = end.with_producer_id(id.into()).with_producer_epoch(epoch);
        assert_eq!(self.ask(1, &end).error_code, 0);
        self.producer = None;
    }

    pub(crate) fn delete_records(&mut self, below: i64) {
        let partition =
            delete_records_request::DeleteRecordsPartition::default().with_offset(below);
        let topic = delete_records_request::DeleteRecordsTopic::default().with_name(TOPIC);
        let request = DeleteRecordsRequest::default()
            .with_topics(vec![topic.with_partitions(vec![partition])]);
        eventually(|| self.ask(1, &request).topics[0].partitions[0].error_code == 0);
    }

    pub(crate) fn create_topic(&mut self) {
        let topic = create_topics_request::CreatableTopic::default().with_name(TOPIC);
        let topic = topic.with_num_partitions(1).with_replication_factor(1);
        let request = CreateTopicsRequest::default().with_topics(vec![topic]);
        assert_eq!(self.ask(4, &request).topics[0].error_code, 0);
    }
}
