import pytest

from tests.evaluation.meeting.conftest import own_keys

__all__ = ["own_keys"]


@pytest.fixture
def clerk(people, signed_in):
    return signed_in(people.insider)
