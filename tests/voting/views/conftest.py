"""A hall with an open vote, and nothing remembered of earlier ones."""

from collections.abc import Callable, Iterator

import pytest

from tests.replay import replayed
from tests.voting.hall import Hall
from voting.views import booth, rate_limit


@pytest.fixture(autouse=True)
def _fresh() -> Iterator[None]:
    rate_limit._refusals.clear()
    booth._cached_pages.clear()
    yield
    rate_limit._refusals.clear()


@pytest.fixture
@replayed
def room(hall: Callable[..., Hall]) -> Hall:
    return hall().print().hand_out(30).open()
