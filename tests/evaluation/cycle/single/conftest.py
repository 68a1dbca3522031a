import pytest

from tests.evaluation.cycle.meeting.conftest import hall, own_keys

__all__ = ["hall", "own_keys"]


@pytest.fixture
def clerk(people, signed_in):
    return signed_in(people.insider)
