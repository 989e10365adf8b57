"""Prints how long a test waits for its first record: for each round, a new topic and group."""

import json
import sys
from time import perf_counter

from confluent_kafka import Consumer, Producer
from confluent_kafka.admin import AdminClient
from confluent_kafka.cimpl import NewTopic


def measure(servers: str, name: str) -> dict[str, float]:
    admin = AdminClient({"bootstrap.servers": servers})
    start = perf_counter()
    admin.create_topics([NewTopic(name, 1)])[name].result()
    producer = Producer({"bootstrap.servers": servers})
    producer.produce(name, b"first")
    assert producer.flush(60) == 0
    written = perf_counter()

    consumer = Consumer(
        {"bootstrap.servers": servers, "group.id": name, "auto.offset.reset": "earliest"}
    )
    consumer.subscribe([name])
    record = consumer.poll(60)
    read = perf_counter()
    assert record is not None and record.value() == b"first"
    consumer.close()
    return {"write": written - start, "read": read - written, "both": read - start}


if __name__ == "__main__":
    print(json.dumps([measure(sys.argv[1], f"round-{n}") for n in range(int(sys.argv[2]))]))
