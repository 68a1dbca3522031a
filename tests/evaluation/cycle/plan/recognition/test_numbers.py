"""Numbers as schemes write them."""

import pytest

from evaluation.cycle.plan.recognition.quantities import number


@pytest.mark.parametrize(("text", "count"), [("两三", 3), ("七八十", 80), ("两三千", 3000)])
def test_a_range_is_read_as_its_end(text: str, count: int) -> None:
    assert number(text) == count


@pytest.mark.parametrize(("text", "count"), [("百", 100), ("千", 1000), ("千五", 1500)])
def test_a_hundred_and_a_thousand_need_no_one_before_them(text: str, count: int) -> None:
    assert number(text) == count
