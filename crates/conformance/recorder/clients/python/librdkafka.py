"""librdkafka, through confluent-kafka. Settings pass as they are."""

import sys
import threading
from collections.abc import Callable

from confluent_kafka import Consumer, KafkaError, KafkaException, Message, Producer, TopicPartition
from reports import Send, Settings, process, say


def sender(settings: Settings) -> Send:
    producer = Producer(dict(settings))

    def deliver_reports() -> None:
        while True:
            try:
                producer.poll(0.1)
            except (KafkaException, SystemError) as error:
                # A fatal error is raised here once. The reports of its records are still to come.
                print(repr(error), file=sys.stderr)

    def send(topic: str, partition: int, value: str) -> None:
        def done(error: KafkaError | None, message: Message) -> None:
            if error is None:
                say("acked", value, message.offset())
            else:
                say("failed", value, error.name(), error.str())

        try:
            producer.produce(topic, value.encode(), partition=partition, on_delivery=done)
        except KafkaException as refusal:
            say("failed", value, refusal.args[0].name(), refusal.args[0].str())

    threading.Thread(target=deliver_reports, daemon=True).start()
    return send


def committed(error: KafkaError | None, partitions: list[TopicPartition]) -> None:
    if error is not None:
        say("commit_failed", error.name(), error.str())
        return
    for it in partitions:
        if it.offset >= 0:
            epoch = -1 if it.leader_epoch is None else it.leader_epoch
            say("committed", it.partition, it.offset, epoch)


def rebalanced(what: str) -> Callable[[Consumer, list[TopicPartition]], None]:
    return lambda _, partitions: say(what, *(it.partition for it in partitions))


def consume(settings: Settings, topic: str, process_ms: int, stop: threading.Event) -> None:
    consumer = Consumer({**settings, "on_commit": committed})
    consumer.subscribe(
        [topic],
        on_assign=rebalanced("assigned"),
        on_revoke=rebalanced("revoked"),
        on_lost=rebalanced("lost"),
    )
    while not stop.is_set():
        message = consumer.poll(0.1)
        if message is None:
            continue
        if error := message.error():
            say("error", error.name(), error.str())
        else:
            process(message.partition(), message.offset(), message.value(), process_ms)
    consumer.close()
