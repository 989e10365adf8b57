"""The tasks of ../README.md, for either Python client."""

import json
import os
import sys
import time
from abc import ABC, abstractmethod
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from threading import Event
from typing import Any, NamedTuple

SERVERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
TOPIC = sys.argv[1]


class Record(NamedTuple):
    key: Any
    value: Any
    headers: Any


class Ack(NamedTuple):
    number: int
    partition: int
    offset: int


def record(n: int) -> Record:
    headers = [("trace", bytes([n % 256, 0, 255])), ("trace", b"\xfe")]
    return Record(b"%d" % n, bytes((n + i) % 256 for i in range(512)), headers)


class Client(ABC):
    # Both libraries give the same names to flushing and to the steps of a transaction.
    producer: Any

    @abstractmethod
    def connect(self, acks: str, transactional: bool = False) -> None:
        """Sets `producer`."""

    @abstractmethod
    def send(self, n: int, partition: int, acks: list[Ack]) -> None:
        """Adds to `acks` once the record is acknowledged."""

    @abstractmethod
    def send_offset(self, offset: int) -> None:
        """Adds the group's offset in partition 0 to the transaction."""

    @abstractmethod
    def records(self) -> Iterator[tuple[int, Record]]:
        """The committed records of partition 0, with their offsets."""

    @abstractmethod
    def member(self, cooperative: bool, seen: set[int], stop: Event) -> None:
        """Reads in the group, and commits, until `stop`."""

    def write(self, numbers: range, partitions: int = 1) -> list[Ack]:
        acks: list[Ack] = []
        start = time.monotonic()
        for i, n in enumerate(numbers):
            time.sleep(max(0, start + i / 50 - time.monotonic()))
            self.send(n, n % partitions, acks)
        self.producer.flush()
        return acks

    def read(self, acks: list[Ack]) -> dict[int, Record]:
        log, last = {}, max(ack.offset for ack in acks)
        for offset, found in self.records():
            log[offset] = found
            if offset >= last:
                break
        return log

    def lose(self, setting: str) -> object:
        self.connect(setting)
        acks = self.write(range(1250))
        log = self.read(acks)
        numbers = {offset: int(found.key) for offset, found in log.items()}
        return {
            "acknowledged": len(acks),
            "missing": [[p, offset] for n, p, offset in acks if numbers.get(offset) != n],
            "altered": sum(found != record(int(found.key)) for found in log.values()),
        }

    def group(self, protocol: str) -> object:
        seen: list[set[int]] = [set(), set()]
        stop = Event()

        def join(index: int) -> None:
            time.sleep(4 * index)
            self.member(protocol == "cooperative", seen[index], stop)

        with ThreadPoolExecutor() as pool:
            members = pool.map(join, range(2))
            try:
                self.connect("all")
                written = {ack.number for ack in self.write(range(1500), 4)}
                deadline = time.monotonic() + 60
                while written - seen[0] - seen[1] and time.monotonic() < deadline:
                    time.sleep(0.1)
                time.sleep(2)
            finally:
                stop.set()
            list(members)
        unread = len(written - seen[0] - seen[1])
        return {"acknowledged": len(written), "unread": unread, "members": [len(s) for s in seen]}

    def transactions(self) -> object:
        self.connect("all", transactional=True)
        self.producer.init_transactions()
        for first in (0, 5, 10):
            self.producer.begin_transaction()
            acks = self.write(range(first, first + 5))
            if first == 10:
                self.send_offset(5)
            if first == 5:
                self.producer.abort_transaction()
            else:
                self.producer.commit_transaction()
        return {"read": [int(found.key) for found in self.read(acks).values()]}

    def follow(self) -> None:
        for _, found in self.records():
            print(json.dumps({"record": int(found.key)}), flush=True)

    def run(self) -> None:
        print(json.dumps(getattr(self, sys.argv[2])(*sys.argv[3:])))
