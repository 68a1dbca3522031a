"""What a remark in a roster says of the mandate, and what it does not."""

import pytest

from evaluation.base.table_reader.remarks import Remark, remark_of


@pytest.mark.parametrize(
    ("text", "reported", "ended_on"),
    [
        ("2024年已述职", (2024,), ""),
        ("2023、2024年已述职", (2023, 2024), ""),
        ("已于2023年述职", (2023,), ""),
        ("已述职(2024年),优秀", (2024,), ""),
        ("2025年3月辞去代表职务", (), "2025-03"),
        ("2025年3月5日辞去市人大代表职务", (), "2025-03-05"),
        ("2025.3调离本镇", (), "2025-03"),
        ("2025年12月因病去世", (), "2025-12"),
        ("2025年6月代表资格终止;2024年已述职", (2024,), "2025-06"),
        ("2025年6月被罢免", (), "2025-06"),
        ("2025.3.15辞职", (), "2025-03-15"),
        ("23年述过职", (2023,), ""),
    ],
)
def test_a_fact_is_read(text: str, reported: tuple[int, ...], ended_on: str) -> None:
    remark = remark_of([text])
    assert (remark.reported, remark.ended_on) == (reported, ended_on)


@pytest.mark.parametrize(
    "text",
    [
        "2026年述职对象",
        "拟于2026年述职",
        "2024年未述职",
        "2026年述职",
        "2021-2023年已述职",
        "2025年3月辞去村主任职务",
        "2025年3月不再担任代表小组组长",
        "2025年3月调离原单位",
        "父亲2025年3月去世",
        "优秀代表",
    ],
)
def test_what_only_looks_like_a_fact_is_left_to_people(text: str) -> None:
    assert remark_of([text]) == Remark()


@pytest.mark.parametrize(
    ("text", "reason", "until"),
    [
        ("请假(在省委党校学习)", "请假(在省委党校学习)", ""),
        ("因病请假至2026年3月", "因病请假至2026年3月", "2026-03"),
        ("2025年3月已请假", "", ""),
        ("未请假", "", ""),
    ],
)
def test_a_leave_is_read(text: str, reason: str, until: str) -> None:
    remark = remark_of([text])
    assert (remark.leave_reason, remark.leave_until) == (reason, until)
