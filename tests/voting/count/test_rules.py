"""What a rule says about counts, the boundary above all."""

from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from voting.count.rules import (
    BASES,
    Base,
    CountsMismatchError,
    GradingRule,
    GradingStep,
    Operator,
    QuestionCount,
    Threshold,
    bases_of,
    grade,
    percent,
)


def half(op: Operator) -> GradingRule:
    def step(name: str, *counts: str) -> GradingStep:
        return GradingStep(name, counts, Threshold(op, Fraction(1, 2), "returned"))

    return GradingRule("returned", (step("good", "good"), step("fair", "good", "fair")), "poor")


def test_exactly_half_is_not_more_than_half() -> None:
    verdict = grade({"good": 15, "fair": 15, "poor": 0}, {"returned": 30}, half(">"))
    assert verdict.grade == "fair"
    assert verdict.asked[0].share == Fraction(1, 2)
    assert not verdict.asked[0].met


def test_exactly_half_is_at_least_half() -> None:
    verdict = grade({"good": 15, "fair": 15, "poor": 0}, {"returned": 30}, half(">="))
    assert verdict.grade == "good"
    assert verdict.decided_by is verdict.asked[0]


def test_blank_rows_count_in_the_base_of_ballots() -> None:
    assert grade({"good": 15, "fair": 0, "poor": 0}, {"returned": 31}, half(">")).grade == "poor"


def test_marks_as_base_leave_the_blanks_out() -> None:
    rule = GradingRule("marks", (GradingStep("good", ("good",), Threshold(">", Fraction(1, 2), "marks")),), "poor")
    counted = QuestionCount((15, 0), 16, 0)
    assert grade({"good": 15, "poor": 0}, bases_of(counted, due=31, present=31), rule).grade == "good"


def test_nothing_out_of_nothing_passes_no_threshold() -> None:
    verdict = grade({"good": 0, "fair": 0, "poor": 0}, {"returned": 0}, half(">="))
    assert verdict.grade == "poor"
    assert verdict.asked[0].share is None
    assert verdict.asked[0].percent == "—"


@pytest.mark.parametrize(
    ("counts", "bases"),
    [
        ({"good": -1, "fair": 0, "poor": 0}, {"returned": 3}),
        ({"good": 1, "poor": 0}, {"returned": 3}),
        ({"good": 1, "fair": 0, "poor": 0}, {"present": 3}),
        ({"good": 4, "fair": 0, "poor": 0}, {"returned": 3}),
    ],
    ids=["negative", "a grade missing", "the base missing", "more marks than ballots"],
)
def test_counts_that_cannot_be_are_refused(counts: dict[str, int], bases: dict[Base, int]) -> None:
    with pytest.raises(CountsMismatchError):
        grade(counts, bases, half(">"))


@pytest.mark.slow
@given(
    st.integers(0, 2000),
    st.integers(1, 2000),
    st.integers(0, 3),
    st.sets(st.fractions(0, 1, max_denominator=12), max_size=4),
)
def test_a_printed_share_stands_on_the_side_of_the_true_one(
    count: int, of: int, digits: int, edges: set[Fraction]
) -> None:
    count = min(count, of)
    exact, printed = Fraction(count, of), percent(count, of, edges, digits)
    shown = Fraction(printed) / 100
    assert abs(shown - exact) <= Fraction(1, 200 * 10 ** len(printed.partition(".")[2]))
    for edge in {Fraction(0), Fraction(1, 2), Fraction(1), *edges} - {exact}:
        assert (shown > edge) == (exact > edge)
        assert shown != edge


@pytest.mark.parametrize(
    ("part", "whole", "printed"),
    [
        (15, 30, "50.0"),
        (2499, 5000, "49.98"),
        (9999, 20000, "49.995"),
        (49999, 100000, "49.999"),
        (2501, 5000, "50.02"),
        (0, 30, "0.0"),
        (1, 5000, "0.02"),
        (1, 100000, "0.001"),
        (4999, 5000, "99.98"),
        (30, 30, "100.0"),
        (1, 3, "33.3"),
        (2, 3, "66.7"),
        (0, 0, "—"),
    ],
)
def test_exactly_half_looks_like_half_and_nothing_else_does(part: int, whole: int, printed: str) -> None:
    assert percent(part, whole) == printed


def test_a_share_of_exactly_one_third_can_be_printed_where_one_third_is_the_threshold() -> None:
    assert percent(10, 30, (Fraction(1, 3),)) == "33.3"
    assert percent(1, 3, digits=0) == "33"


def test_each_base_has_one_meaning() -> None:
    """Of 31 due, 25 came and 20 voted: 15 marks, 3 blank lines and 2 invalid ones about this deputy."""
    counted = QuestionCount((10, 5), 3, 2)
    assert bases_of(counted, due=31, present=25, members=45) == {
        "returned": 20,
        "valid": 18,
        "marks": 15,
        "present": 25,
        "due": 31,
        "members": 45,
    }
    assert bases_of(counted, due=31, present=25)["members"] == 31


def test_who_is_recused_is_in_no_base() -> None:
    """One member reports and leaves the own line blank; whether a blank is an abstention or invalid."""
    assert bases_of(QuestionCount((10, 5), 3, 2), due=31, present=25, recused=1) == {
        "returned": 19,
        "valid": 17,
        "marks": 15,
        "present": 24,
        "due": 30,
        "members": 30,
    }
    invalid = bases_of(QuestionCount((10, 5), 0, 5), due=31, present=25, recused=1, blank_is="invalid")
    assert (invalid["returned"], invalid["valid"]) == (19, 15)


counts = st.builds(QuestionCount, st.tuples(*[st.integers(0, 9)] * 3), st.integers(0, 9), st.integers(0, 9))


@pytest.mark.slow
@given(counts, st.integers(0, 3), st.sampled_from(["abstain", "invalid"]), st.integers(0, 9), st.integers(0, 9))
def test_no_base_is_smaller_than_the_marks(
    counted: QuestionCount, recused: int, blank_is: str, away: int, silent: int
) -> None:
    """Also when a recused member gave a mark all the same: the vote is secret, and the count must go on."""
    present = counted.total + silent
    bases = bases_of(counted, due=present + away, present=present, recused=recused, blank_is=blank_is)
    assert set(bases) == set(BASES)
    assert min(bases.values()) == bases["marks"] == sum(counted.grades)


def test_a_rule_is_read_back_as_it_was_written() -> None:
    rule = half(">=")
    assert GradingRule.of(rule.as_facts()) == rule
    for part, odd in (("base", "whatever"), ("steps", [{**rule.as_facts()["steps"][0], "op": "<"}])):
        with pytest.raises(ValueError, match="no such"):
            GradingRule.of({**rule.as_facts(), part: odd})


@pytest.mark.parametrize(("absent", "present", "returned"), [(0, 23, 18), (1, 24, 19), (2, 25, 20)])
def test_who_is_recused_and_absent_is_not_taken_from_those_who_came(absent, present, returned):
    bases = bases_of(QuestionCount((10, 5), 3, 2), due=31, present=25, recused=2, recused_absent=absent)
    assert (bases["due"], bases["present"], bases["returned"]) == (29, present, returned)
