from functools import partial

import pytest

from tests.evaluation.cycle.result.raised.town import Town


@pytest.fixture
def town(people, signed_in):
    return partial(Town, people, signed_in)
