"""What a report to another office may say of an office's own steps."""

from datetime import date

import pytest

from documents.facts.words import words_of
from documents.statements.own_steps import StepAccount, for_outside, steps_done


def said_outside(counts, concerns="deputies", private_results=9, *, is_complete=True):
    outcomes = tuple(zip(("优秀", "称职"), counts, strict=True))
    account = StepAccount("鉴定", concerns, date(2026, 12, 1), sum(counts), outcomes, is_complete)
    return steps_done(for_outside([account], private_results), words_of("deputy"))


@pytest.mark.parametrize(
    ("counts", "sentence"),
    [
        ((1, 2), "3名代表已完成“鉴定”环节，其中“优秀”1名、“称职”2名。"),
        ((3, 0), "3名代表已完成“鉴定”环节，其中“优秀”3名。"),
        ((0, 3), "3名代表已完成“鉴定”环节。"),
        ((1, 1), "2名代表已完成“鉴定”环节。"),
    ],
)
def test_outcomes_are_counted_only_where_they_tell_of_no_single_deputy(counts, sentence):
    assert said_outside(counts) == sentence


def test_the_outcomes_of_an_unfinished_step_are_not_counted():
    assert said_outside((2, 2), is_complete=False) == "4名代表已完成“鉴定”环节。"


def test_the_outcomes_of_groups_are_not_private():
    assert said_outside((0, 1), "groups") == "1个代表小组已完成“鉴定”环节，其中“称职”1个。"


@pytest.mark.parametrize(("poor", "private", "is_said"), [(1, 3, True), (1, 0, True), (1, 2, False), (3, 3, False)])
def test_a_step_for_poor_results_is_left_out_where_its_number_would_tell_whose_they_are(poor, private, is_said):
    assert bool(said_outside((poor, 0), "poor", private)) == is_said
