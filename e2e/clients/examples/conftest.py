from collections.abc import Iterator
from subprocess import PIPE, Popen

import pytest


@pytest.fixture
def kafka() -> Iterator[tuple[str, str]]:
    """The bootstrap servers, and the URL for faults."""
    command = ["highwater", "cluster", "--until-stdin-closes"]
    with Popen(command, stdin=PIPE, stdout=PIPE, stderr=PIPE, encoding="utf-8") as tool:
        assert tool.stdout
        servers, url = tool.stdout.readline().strip(), tool.stdout.readline().strip()
        if url:
            yield servers, url + "script"
        _, verdict = tool.communicate()
    assert tool.returncode == 0, verdict
