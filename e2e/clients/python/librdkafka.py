"""The program for librdkafka, through confluent-kafka."""

import sys
from collections.abc import Iterator
from contextlib import closing
from threading import Event
from typing import Any

from confluent_kafka import Consumer, Producer, TopicPartition

from tasks import SERVERS, TOPIC, Ack, Client, Record, record


def consumer(more: dict[str, Any]) -> Consumer:
    base = {"bootstrap.servers": SERVERS, "group.id": TOPIC, "auto.offset.reset": "earliest"}
    return Consumer(base | more)


def poll(source: Consumer) -> Iterator[tuple[int, Record]]:
    message: Any = source.poll(0.1)
    if message is not None and message.error():
        print(message.error(), file=sys.stderr)
    elif message is not None:
        yield message.offset(), Record(message.key(), message.value(), message.headers())


class Librdkafka(Client):
    def connect(self, acks: str, transactional: bool = False) -> None:
        settings: dict[str, Any] = {
            "bootstrap.servers": SERVERS,
            "acks": acks,
            "enable.idempotence": acks == "all",
            "compression.type": "zstd",
        }
        self.producer = Producer(settings | ({"transactional.id": TOPIC} if transactional else {}))

    def send(self, n: int, partition: int, acks: list[Ack]) -> None:
        def done(error: object, message: Any) -> None:
            if error:
                print(n, error, file=sys.stderr)
            else:
                acks.append(Ack(n, partition, message.offset()))

        self.producer.produce(TOPIC, partition=partition, on_delivery=done, **record(n)._asdict())
        self.producer.poll(0)

    def send_offset(self, offset: int) -> None:
        with closing(consumer({})) as source:
            group = source.consumer_group_metadata()
            self.producer.send_offsets_to_transaction([TopicPartition(TOPIC, 0, offset)], group)

    def records(self) -> Iterator[tuple[int, Record]]:
        with closing(consumer({"enable.auto.commit": False})) as source:
            source.assign([TopicPartition(TOPIC, 0, 0)])
            while True:
                yield from poll(source)

    def member(self, cooperative: bool, seen: set[int], stop: Event) -> None:
        settings = {
            "partition.assignment.strategy": "cooperative-sticky" if cooperative else "range",
            "session.timeout.ms": 10000,
            "heartbeat.interval.ms": 1000,
            "auto.commit.interval.ms": 500,
        }
        with closing(consumer(settings)) as source:
            source.subscribe([TOPIC])
            while not stop.is_set():
                seen.update(int(found.key) for _, found in poll(source))


Librdkafka().run()
