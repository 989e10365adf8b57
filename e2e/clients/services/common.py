"""What the Python services share. With `--fixed`, each is its own correct twin."""

import json
import os
import signal
import sys
import threading
import time
import uuid

from confluent_kafka import Consumer, Producer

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


def batches(own):
    """Until SIGTERM. A batch may be empty."""
    while not stopping.is_set():
        batch = [it for it in own.consume(100, 0.5) if not it.error()]
        for message in batch:
            print("received", order(message))
        yield batch


def order(message):
    return json.loads(message.value())["id"]


def invoice(message):
    return json.dumps({"order": order(message), "invoice": str(uuid.uuid4())})


def save(message):
    """A database's stand-in: one line in a file."""
    time.sleep(0.005)
    with open(os.environ["HIGHWATER_DIR"] + "/db", "a") as db:
        db.write(order(message) + "\n")


def export():
    """A job's 75 rows, in 15 seconds."""
    for number in range(75):
        time.sleep(0.2)
        yield f"row-{number}", json.dumps({"row": number, "at": time.time()})
