"""Typed lines become whole sentences, and a deadline that all share is said once."""

from datetime import date

import pytest

from documents.facts.upward import OpenRow
from documents.statements.parts import whole_sentences
from documents.statements.problems import ProblemCounts, problems_accounted


@pytest.mark.parametrize(
    ("typed", "printed"),
    [
        ("多走访\n件件有回音", "多走访；件件有回音。"),
        ("一是多走访，\r\n\r\n二是有回音；", "一是多走访，二是有回音。"),
        ("多走访。\n要做到“件件有回音。”", "多走访。\n要做到“件件有回音。”"),
        ("提三点：\n1.多走访\n2.有回音", "提三点：1.多走访；2.有回音。"),
        ("总体不错\n（一）加强学习\n要多读书", "总体不错。\n（一）加强学习\n要多读书。"),
        ("", ""),
    ],
)
def test_only_punctuation_is_added(typed, printed):
    assert whole_sentences(typed) == printed


@pytest.mark.parametrize(
    ("second", "said"),
    [
        (9, "甲2项、乙1项，完成时限均为2027年4月9日。"),
        (10, "甲2项（完成时限2027年4月9日）、乙1项（完成时限2027年4月10日）。"),
    ],
)
def test_a_shared_deadline_is_said_once(second, said):
    rows = [
        OpenRow(name="甲", items=2, due_on=date(2027, 4, 9)),
        OpenRow(name="乙", items=1, due_on=date(2027, 4, second)),
    ]
    assert problems_accounted(ProblemCounts(still_open=3), still_open=rows).endswith(f"尚未办结3项：{said}")
