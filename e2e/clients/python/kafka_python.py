"""The program for kafka-python."""

import sys
from collections.abc import Iterator
from contextlib import closing
from threading import Event
from typing import Any

from kafka import KafkaConsumer, KafkaProducer, OffsetAndMetadata, TopicPartition
from kafka.coordinator.assignors.cooperative_sticky import CooperativeStickyAssignor
from kafka.coordinator.assignors.range import RangePartitionAssignor

from tasks import SERVERS, TOPIC, Ack, Client, Record, record


def consumer(**more: object) -> Any:
    servers = SERVERS.split(",")
    return closing(KafkaConsumer(bootstrap_servers=servers, auto_offset_reset="earliest", **more))


class KafkaPython(Client):
    def connect(self, acks: str, transactional: bool = False) -> None:
        self.producer = KafkaProducer(
            bootstrap_servers=SERVERS.split(","),
            acks="all" if acks == "all" else int(acks),
            enable_idempotence=acks == "all",
            compression_type="gzip",
            transactional_id=TOPIC if transactional else None,
        )

    def send(self, n: int, partition: int, acks: list[Ack]) -> None:
        sent = self.producer.send(TOPIC, partition=partition, **record(n)._asdict())
        sent.add_callback(lambda where: acks.append(Ack(n, partition, where.offset)))
        sent.add_errback(lambda error: print(n, error, file=sys.stderr))

    def send_offset(self, offset: int) -> None:
        offsets = {TopicPartition(TOPIC, 0): OffsetAndMetadata(offset, "", -1)}
        self.producer.send_offsets_to_transaction(offsets, TOPIC)

    def records(self) -> Iterator[tuple[int, Record]]:
        with consumer(isolation_level="read_committed") as source:
            source.assign([TopicPartition(TOPIC, 0)])
            for found in source:
                yield found.offset, Record(found.key, found.value, found.headers)

    def member(self, cooperative: bool, seen: set[int], stop: Event) -> None:
        assignor = CooperativeStickyAssignor if cooperative else RangePartitionAssignor
        with consumer(
            group_id=TOPIC,
            partition_assignment_strategy=[assignor],
            session_timeout_ms=10000,
            heartbeat_interval_ms=1000,
            auto_commit_interval_ms=500,
        ) as source:
            source.subscribe([TOPIC])
            while not stop.is_set():
                for batch in source.poll(timeout_ms=200).values():
                    seen.update(int(found.key) for found in batch)


KafkaPython().run()
