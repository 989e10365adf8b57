"""churn.py COUNT: creates so many topics, writes and reads 100 kB in each, and deletes them."""

import os
import sys

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient
from confluent_kafka.cimpl import NewTopic

SERVERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
AT_ONCE = 50
RECORDS = 100


def write(topics: list[str]) -> None:
    producer = Producer({"bootstrap.servers": SERVERS, "enable.idempotence": True})
    for topic in topics:
        for _ in range(RECORDS):
            producer.produce(topic, bytes(1000))
    assert producer.flush(60) == 0


def read(topics: list[str]) -> None:
    consumer = Consumer({"bootstrap.servers": SERVERS, "group.id": topics[0]})
    consumer.assign([TopicPartition(topic, 0, 0) for topic in topics])
    count = RECORDS * len(topics)
    assert sum(not record.error() for record in consumer.consume(count, 60)) == count
    consumer.close()


def main(count: int) -> None:
    admin = AdminClient({"bootstrap.servers": SERVERS})
    for first in range(0, count, AT_ONCE):
        topics = [f"test-{number}" for number in range(first, min(first + AT_ONCE, count))]
        for created in admin.create_topics([NewTopic(topic, 1, 3) for topic in topics]).values():
            created.result()
        write(topics)
        read(topics)
        for deleted in admin.delete_topics(topics).values():
            deleted.result()


if __name__ == "__main__":
    main(int(sys.argv[1]))
