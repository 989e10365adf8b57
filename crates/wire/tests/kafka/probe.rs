//! A client of broker 1 that works on one topic at a time. Its requests have the versions in which
//! the real broker was asked.

use super::batches::{Records, TODAY};
use crate::bench::Bench;
use crate::samples::{self, TOPIC, with};
use bytes::Bytes;
use kafka_protocol::messages::fetch_response::PartitionData;
use kafka_protocol::messages::produce_response::PartitionProduceResponse;
use kafka_protocol::messages::*;
use kafka_protocol::protocol::StrBytes;
use uuid::Uuid;

pub(crate) struct Probe {
    pub bench: Bench,
    pub topic: TopicName,
    names: u32,
}

pub(crate) fn text(text: &str) -> StrBytes {
    text.to_owned().into()
}

impl Probe {
    pub(crate) fn new(script: &str) -> Probe {
        let mut bench = Bench::new(script);
        bench.cluster.set_clock(TODAY * 1_000);
        Probe { bench, topic: TOPIC, names: 0 }
    }

    /// The time of day.
    pub(crate) fn now(&self) -> i64 {
        TODAY + self.bench.cluster.run().now().0 as i64 / 1_000
    }

    pub(crate) fn new_name(&mut self) -> StrBytes {
        self.names += 1;
        format!("name-{}", self.names).into()
    }

    pub(crate) fn on(&mut self, topic: &str) -> &mut Probe {
        self.topic = TopicName(text(topic));
        self
    }

    pub(crate) fn on_new_name(&mut self) -> &mut Probe {
        self.topic = TopicName(self.new_name());
        self
    }

    /// Goes on with a new topic of one partition.
    pub(crate) fn fresh(&mut self, settings: &str) -> &mut Probe {
        assert_eq!(self.on_new_name().create(settings, 1, 1), 0, "{settings}");
        self
    }

    pub(crate) fn create(&mut self, settings: &str, partitions: i32, factor: i16) -> i16 {
        use create_topics_request::CreatableTopicConfig;
        let configs =
            settings.split(' ').filter_map(|it| it.split_once('=')).map(|(key, value)| {
                with!(CreatableTopicConfig { name: text(key), value: Some(text(value)) })
            });
        let mut request = samples::create("", factor);
        let own = &mut request.topics[0];
        (own.name, own.num_partitions) = (self.topic.clone(), partitions);
        own.configs = configs.collect();
        let error = self.bench.ask(1, 4, &request).topics[0].error_code;
        self.bench.pass(10);
        error
    }

    pub(crate) fn produce(
        &mut self,
        batch: Bytes,
        change: impl FnOnce(&mut ProduceRequest),
    ) -> PartitionProduceResponse {
        let mut request = samples::produce(-1, batch);
        request.topic_data[0].name = self.topic.clone();
        change(&mut request);
        self.bench.ask(1, 7, &request).responses.remove(0).partition_responses.remove(0)
    }

    pub(crate) fn write(&mut self, records: Records) -> PartitionProduceResponse {
        self.produce(records.bytes(), |_| ())
    }

    pub(crate) fn error(&mut self, records: Records) -> i16 {
        self.write(records).error_code
    }

    pub(crate) fn fetch(
        &mut self,
        offset: i64,
        change: impl FnOnce(&mut FetchRequest),
    ) -> Vec<PartitionData> {
        let mut request = samples::fetch(offset, Uuid::nil()).with_max_wait_ms(0);
        request.topics[0].topic = self.topic.clone();
        change(&mut request);
        self.bench.ask(1, 11, &request).responses.into_iter().flat_map(|it| it.partitions).collect()
    }

    pub(crate) fn read(&mut self, offset: i64) -> PartitionData {
        self.fetch(offset, |_| ()).remove(0)
    }

    /// The error, the timestamp, the offset and its epoch.
    pub(crate) fn offset(&mut self, time: i64, isolation: i8) -> (i16, i64, i64, i32) {
        let mut request = samples::list_offsets(time).with_isolation_level(isolation);
        request.topics[0].name = self.topic.clone();
        let own = self.bench.ask(1, 5, &request).topics.remove(0).partitions.remove(0);
        (own.error_code, own.timestamp, own.offset, own.leader_epoch)
    }

    pub(crate) fn log_start(&mut self) -> i64 {
        self.offset(-2, 0).2
    }
}
