"""Figures equal those of Excel's ROUND."""

from dataclasses import replace
from decimal import ROUND_HALF_UP, Decimal
from fractions import Fraction

import pytest

from evaluation.base.core.rounding import figure_text, half_up, half_up_beside, percent_text
from evaluation.outcomes.appraisal.rules import Source, shares_of
from evaluation.outcomes.appraisal.schemes import presets
from evaluation.outcomes.points.rules import Band
from evaluation.work.station.ratings.stars import Line, Share, points_of, scheme, stars_of, total_of
from evaluation.work.suggestion.figures import yearly as figures


def test_a_half_rounds_away_from_zero_in_whatever_type_it_comes():
    for thousandths in range(-3005, 3005, 5):
        typed = Decimal(thousandths) / 1000
        right = typed.quantize(Decimal("0.01"), ROUND_HALF_UP)
        assert {half_up(value, 2) for value in (typed, float(typed), Fraction(typed))} == {right}


def test_a_figure_is_written_without_idle_zeros():
    assert [figure_text(value) for value in (Decimal("86.25"), 100, 0, -0.04)] == ["86.3", "100", "0", "0"]
    assert [percent_text(9, 16), percent_text(1, 2), percent_text(1, 32, 2)] == ["56.3%", "50%", "3.13%"]


@pytest.mark.parametrize(
    ("value", "shown"), [("89.94", "89.9"), ("89.95", "89.95"), ("89.996", "89.99"), ("90", "90.0"), ("90.04", "90.0")]
)
def test_a_figure_is_not_rounded_over_a_threshold(value, shown):
    assert str(half_up_beside(Decimal(value), [60, 90])) == shown


def test_nine_replies_to_sixteen_suggestions_are_56_3_per_cent():
    assert figures.Line("已答复", 9, 16).share == "56.3%"


def test_an_appraisal_has_the_band_of_its_exact_total():
    sources = (Source("a", "甲", 1), Source("b", "乙", 7))
    weighted = replace(presets()["halves"], sources=sources, bands=(Band("优秀", Decimal(90)), Band("称职")))
    assert weighted.total({"a": Decimal("89.68"), "b": Decimal(90)}) == Decimal("89.96")
    assert weighted.total({"a": Decimal(260) / 3, "b": Decimal(1900) / 21}) == 90
    assert shares_of(sources) == [("甲", "12.5%"), ("乙", "87.5%")]


def test_a_station_has_the_stars_of_its_exact_points():
    assert points_of(Line("days", "接待", 5), {"days": Share(1, 4)}, ()) == 1.3
    lines = scheme().lines
    declared = [line.code for line in lines if line.declared]
    missed = Fraction(1004, 100) / sum(Fraction(line.points) for line in lines if not line.declared)
    share = Share(missed.denominator - missed.numerator, missed.denominator)
    total = total_of(dict.fromkeys((line.code for line in lines), share), declared)
    assert (total, stars_of(total)) == (89.96, 4)
