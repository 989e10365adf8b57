"""Sink. It commits, and then saves. Both twins exit on a failed commit, and count on a restart."""

from common import FIXED, batches, consumer, save

source = consumer()
for batch in filter(None, batches(source)):
    if not FIXED:
        source.commit(asynchronous=False)
    for message in batch:
        save(message)
    if FIXED:
        source.commit(asynchronous=False)
source.close()
