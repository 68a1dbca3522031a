"""The fixtures that the tests of returns and of their sum share."""

import pytest
from django.utils import timezone


@pytest.fixture
def year():
    return timezone.localdate().year
