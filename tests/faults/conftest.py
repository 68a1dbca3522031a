import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from tests.throwaway import Postgres
from tests.voting.installation import TIMEOUT, Installation, Web


@pytest.fixture
def ending() -> Iterator[ExitStack]:
    """What a test leaves running ends here, the last first."""
    with ExitStack() as stack:
        yield stack


@pytest.fixture
def first(ending: ExitStack) -> Postgres:
    return ending.enter_context(Postgres())


@pytest.fixture
def city(ending: ExitStack, tmp_path: Path) -> Callable[[Postgres], Installation]:
    def install(server: Postgres) -> Installation:
        installation = Installation(tmp_path, server)
        ending.callback(installation.end)
        return installation

    return install


@pytest.fixture
def serve(ending: ExitStack) -> Callable[[Installation], Web]:
    def start(installation: Installation) -> Web:
        web = Web(installation)
        ending.callback(web.kill)
        # each worker listens by itself: killing the only one that has started would leave nobody to answer
        deadline = time.monotonic() + TIMEOUT
        while (told := web.log.read_text()).count("Started worker") < told.count("Spawning worker"):
            assert time.monotonic() < deadline, told
            time.sleep(0.05)
        return web

    return start
