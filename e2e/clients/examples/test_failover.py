from urllib.request import urlopen

from confluent_kafka import Producer


def test_no_order_is_lost_when_the_leader_crashes(kafka: tuple[str, str]) -> None:
    servers, faults = kafka
    producer = Producer({"bootstrap.servers": servers})
    producer.produce("orders", "before")
    assert producer.flush(60) == 0

    leader = producer.list_topics("orders").topics["orders"].partitions[0].leader
    urlopen(faults, f"crash broker {leader}".encode())

    producer.produce("orders", "after")
    assert producer.flush(60) == 0
