"""Published schemes, counted by the pure rules. Figures that a scheme did not publish are made up, and say so."""

from fractions import Fraction

import pytest

from voting.count.kinds import CHOSEN_OR_NOT, FOR_AGAINST, BallotSpec, Criterion
from voting.count.outcomes import ScoreCount, SubjectCount, weigh
from voting.count.rules import GradingRule, Threshold, percent
from voting.count.scoring import BallotRuleError, Band, band_of, check_bands
from voting.count.totals import SheetTotals, TotalsRow, TotalsRules, check_totals, choice_row, decide_totals

THREE = ("满意", "基本满意", "不满意")
HALF = Threshold(">", Fraction(1, 2), "due")


def rule(base, otherwise, *steps):
    listed = [{"grade": grade, "counts": counts, "op": ">", "share": "1/2"} for grade, counts in steps]
    return GradingRule.of({"base": base, "steps": listed, "otherwise": otherwise})


def decided(rows, ballots, **rules):
    rows = tuple(row if isinstance(row, TotalsRow) else TotalsRow(row) for row in rows)
    totals = SheetTotals(due=ballots, present=ballots, issued=ballots, returned=ballots, invalid=0, rows=rows)
    assert check_totals(totals, TotalsRules(**rules)) == []
    return decide_totals(totals, TotalsRules(**rules))


def test_shiquan_passes_a_report_with_more_than_half_of_all_members():
    """Scheme A. Made up: 24 of 30 members came."""
    grading = rule("members", "未通过", ("通过", ["满意"]))
    outcomes = decided([(14, 10, 0), (15, 9, 0), (16, 0, 8)], 24, grades=THREE, grading=grading, members=30)
    assert [outcome.grade for outcome in outcomes] == ["未通过", "未通过", "通过"]
    assert {outcome.rank for outcome in outcomes} == {None}


def test_erqi_weighs_three_groups_honours_eight_of_37_and_names_the_last_two():
    """Scheme B. Made up: the public, who are most, think the opposite of the deputies."""
    spec = BallotSpec(kind="score", criteria=(Criterion("得分", 100),), seats=8, last=2)

    def group(voters, means):
        return [SubjectCount(scores=ScoreCount(voters, (voters * mean,))) for mean in means]

    groups = {"群众": group(500, range(60, 97)), "代表": group(200, range(96, 59, -1)), "常委": group(25, [80] * 37)}
    weights = {"群众": 15, "代表": 70, "常委": 15}
    outcomes = weigh(spec, groups, weights, k=5)
    assert (outcomes[0].score_text, outcomes[-1].score_text) == ("88.20", "68.40")  # 9 + 67.2 + 12; 14.4 + 42 + 12
    assert [outcome.rank for outcome in outcomes] == list(range(1, 38))
    assert [outcome.chosen for outcome in outcomes] == [True] * 8 + [False] * 29
    assert [outcome.last for outcome in outcomes] == [False] * 35 + [True] * 2
    assert weigh(spec, groups | {"常委": group(5, [80] * 37)}, weights, k=5)[0].score_text == "88.20"
    with pytest.raises(BallotRuleError, match="small_group"):
        weigh(spec, groups | {"常委": group(4, [80] * 37)}, weights, k=5)
    with pytest.raises(BallotRuleError, match=r"^group"):
        weigh(spec, groups, {"群众": 15, "代表": 85}, k=5)


def test_jiaozuo_ranks_inside_a_grade_by_its_share_of_the_votes():
    """Scheme D: three 很满意 and four 满意. The votes and the majority are made up."""
    scale = ("很满意", *THREE)
    grading = rule("returned", "不满意", *((scale[n], list(scale[: n + 1])) for n in range(3)))
    rows = [(5, 30, 5, 0), (21, 19, 0, 0), (20, 18, 2, 0), (30, 5, 5, 0), (10, 25, 5, 0), (25, 15, 0, 0), (0, 25, 9, 6)]
    outcomes = decided(rows, 40, grades=scale, grading=grading, ballot=BallotSpec(ranked=True))
    assert sorted(outcome.grade for outcome in outcomes) == ["很满意"] * 3 + ["满意"] * 4
    assert [outcome.rank for outcome in outcomes] == [4, 3, 7, 1, 5, 2, 5]
    assert [outcome.tied for outcome in outcomes] == [False] * 4 + [True, False, True]
    worst = decided([(0, 0, 0, 40), (0, 0, 10, 30)], 40, grades=scale, grading=grading, ballot=BallotSpec(last=1))
    assert [(outcome.rank, outcome.last) for outcome in worst] == [(2, True), (1, False)]


def test_the_bands_that_jinshi_published_are_refused_with_a_score_that_has_no_grade():
    """Scheme E."""
    published = [Band("优秀", 90), Band("称职", 70, 90), Band("不称职", below=60)]
    with pytest.raises(BallotRuleError, match="gap") as refusal:
        check_bands(published, 100)
    assert refusal.value.details["example"] == "65"
    whole = [*published, Band("基本称职", 60, 70)]
    check_bands(whole, 100)
    near = Fraction(1, 1000)
    assert [band_of(score, whole, 100) for score in (90 - near, 90, 90 + near)] == ["称职", "优秀", "优秀"]


def test_zhanyi_gives_the_shares_that_it_published():
    """Scheme G."""
    rows = [(25, 3, 0), (26, 2, 0), (20, 8, 0), (20, 7, 1)]
    outcomes = decided(rows, 28, grades=THREE, ballot=BallotSpec(ranked=True))
    first = outcomes[0].count
    assert percent(first.lines[0].grades[0], first.bases[0]["returned"], digits=2) == "89.29"
    assert [outcome.rank for outcome in outcomes] == [2, 1, 3, 3]


def test_dongyang_votes_for_or_against_each_project():
    """Scheme H: 281 to 1 and 276 to 6. The majority and the other two projects are made up."""
    spec = BallotSpec(kind="for_against", majority=HALF)
    outcomes = decided([(281, 1), (276, 6), (142, 140), (141, 141)], 282, grades=FOR_AGAINST, ballot=spec)
    assert [outcome.chosen for outcome in outcomes] == [True, True, True, False]


def test_zhangzhai_chooses_eight_of_ten_and_a_tie_for_the_last_seat_is_left_open():
    """Scheme H: 102 voters. The votes are made up."""
    spec = BallotSpec(kind="choose", seats=8)
    rows = [choice_row(votes, returned=102) for votes in (102, 100, 99, 99, 90, 85, 80, 60, 60, 41)]
    outcomes = decided(rows, 102, grades=CHOSEN_OR_NOT, ballot=spec)
    assert [outcome.chosen for outcome in outcomes] == [True] * 7 + [None, None, False]
