"""What the Python services share. With `--fixed`, each is its own correct twin."""

import json
import os
import signal
import sys
import threading
import time
import uuid

from confluent_kafka import Consumer, KafkaException, Producer

FIXED = "--fixed" in sys.argv
BASE = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
stopping = threading.Event()


def producer(settings=None):
    return Producer({**BASE, "enable.idempotence": True, **(settings or {})})


def consumer(settings=None, **callbacks):
    signal.signal(signal.SIGTERM, lambda *_: stopping.set())
    own = Consumer(
        {
            **BASE,
            "group.id": "billing",
            "auto.offset.reset": "earliest",
            "enable.auto.commit": False,
            **(settings or {}),
        }
    )
    own.subscribe(["orders"], **callbacks)
    return own


def polls(own, size=100):
    """Until SIGTERM. A batch may be empty."""
    while not stopping.is_set():
        yield [it for it in own.consume(size, 0.5) if not it.error()]


def batches(own, size=100):
    """The same, without malformed records."""
    for batch in polls(own, size):
        good = [it for it in batch if is_order(it)]
        for message in good:
            print("received", order(message))
        yield good


def commit(own, **what):
    """A member that has lost its partitions can't commit."""
    try:
        own.commit(asynchronous=False, **what)
    except KafkaException as error:
        print(error)


def is_order(message):
    try:
        order(message)
    except ValueError:
        return False
    return True


def order(message):
    fields = json.loads(message.value() or "")
    if "id" not in fields:
        raise ValueError("it has no id")
    return fields["id"]


def invoice(message):
    return json.dumps({"order": order(message), "invoice": str(uuid.uuid4())})


def save(message):
    """A database's stand-in: one line in a file."""
    if os.path.exists(os.environ["HIGHWATER_DIR"] + "/down"):
        raise ConnectionError("the database is down")
    time.sleep(0.005)
    with open(os.environ["HIGHWATER_DIR"] + "/db", "a") as db:
        db.write(order(message) + "\n")


def export():
    """A job's 75 rows, in 15 seconds."""
    for number in range(75):
        time.sleep(0.2)
        yield f"row-{number}", json.dumps({"row": number, "at": time.time()})
