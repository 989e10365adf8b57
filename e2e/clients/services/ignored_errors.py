"""Job. Nobody reads the delivery reports. The twin fails loudly."""

import sys

from common import FIXED, export, producer

out, errors = producer({"message.timeout.ms": 5000}), []
for key, value in export():
    out.produce("orders", value, key, on_delivery=lambda error, _: error and errors.append(error))
    out.poll(0)
out.flush()
if FIXED and errors:
    sys.exit(f"{len(errors)} rows were not exported")
