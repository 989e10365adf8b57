"""Sink. Without a committed offset it starts at the end, which is the default."""

from confluent_kafka import KafkaException

from common import FIXED, batches, consumer, save

source = consumer(
    {
        "enable.auto.commit": True,
        "enable.auto.offset.store": False,
        "auto.offset.reset": "earliest" if FIXED else "latest",
    }
)
for batch in batches(source):
    for message in batch:
        save(message)
        try:
            source.store_offsets(message)
        except KafkaException:
            pass  # The partition has moved, and will be read again.
source.close()
