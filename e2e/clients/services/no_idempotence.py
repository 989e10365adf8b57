"""Job, meant to write each row once. It retries without idempotence, which is librdkafka's default."""

import os

from common import FIXED, export, producer

out = producer({"enable.idempotence": FIXED})
for key, value in export():
    out.produce("orders", value, key, on_delivery=lambda error, _: error and os._exit(1))
    out.poll(0)
out.flush()
