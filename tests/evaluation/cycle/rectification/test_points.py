"""The points of a review's letter, and the sentence that accounts for problems."""

import pytest

from documents.statements.problems import ProblemCounts, problems_accounted, problems_without_sign_off, total_of
from evaluation.cycle.rectification.problems.points import points_in


@pytest.mark.parametrize(
    "text",
    [
        "会议认为，该局做了大量工作。会议要求：一是加强河道采砂监管；二是公开水价。",
        "该局的主要工作值得肯定。\n1.加强河道采砂监管\n2、公开水价",
        "（一）加强河道采砂监管。（二）公开水价。",
        "提出如下意见：\n第一，加强河道采砂监管；第二，公开水价。",
    ],
)
def test_numbered_points_need_a_decision_and_praise_does_not(text):
    assert [point.text for point in points_in(text) if point.is_demand] == ["加强河道采砂监管", "公开水价"]


def test_a_demand_needs_no_number_and_a_decimal_is_none():
    points = points_in("全年投入 1.5亿元。加强河道采砂监管。")
    assert [(point.text, point.is_demand) for point in points] == [
        ("全年投入 1.5亿元", False),
        ("加强河道采砂监管", True),
    ]


def test_the_sentence_adds_up():
    counts = total_of([ProblemCounts(solved=2, disputed=1, upheld=1), ProblemCounts(not_taken_up=1, undecided=1)])
    assert problems_accounted(counts) == (
        "共梳理问题5项，已办结2项，销号后群众有异议1项（其中经核实维持销号1项），未列入整改1项，尚未明确处理意见1项。"
    )
    assert problems_without_sign_off([("唐小溪", counts)]).endswith("销号后群众有异议的1项，未计入办结数。")
    assert problems_accounted(total_of([])) == ""
    assert problems_accounted(ProblemCounts(undecided=2)) == "评议中共提出问题2项，尚未明确处理意见。"
    assert problems_accounted(ProblemCounts(undecided=2), has_list=False) == "评议中共提出问题2项。"
