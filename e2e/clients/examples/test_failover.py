# Run with: highwater cluster -- pytest
import json
import os
from urllib.request import urlopen

from confluent_kafka import Producer

SERVERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
HIGHWATER = os.environ["HIGHWATER_URL"]


def send_orders(producer: Producer, numbers: range) -> None:
    for number in numbers:
        producer.produce("orders", f"order {number}", partition=0)
    assert producer.flush(timeout=60) == 0


def test_no_order_is_lost_when_the_leader_crashes() -> None:
    producer = Producer({"bootstrap.servers": SERVERS, "acks": "all", "enable.idempotence": True})
    send_orders(producer, range(100))

    leader = producer.list_topics("orders").topics["orders"].partitions[0].leader
    urlopen(HIGHWATER + "script", data=f"crash broker {leader}".encode())

    # These wait until another broker is elected.
    send_orders(producer, range(100, 200))

    report = json.load(urlopen(HIGHWATER + "report"))
    assert report["acknowledged"] == 200
    assert report["lost"] == report["at_risk"] == 0
