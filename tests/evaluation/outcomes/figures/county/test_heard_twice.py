"""The duty file and the term's table say where their figures come from."""

import pytest
from django.urls import reverse

from evaluation.outcomes.figures.returns.contents import LevelFigures
from tests.evaluation.cycle.single.typed import words_in
from tests.evaluation.outcomes.figures.county.test_one_coverage import County

pytestmark = pytest.mark.slow


def test_the_countys_own_count_is_not_called_a_towns_and_the_term_counts_names(people):
    county = County(people)
    county.gets(people.town, LevelFigures("district", 6, 1, 1, 0, 5), names=(0,), office=people.town.name)
    assert "另一次述职由" in county.browser.get(f"/duty-file/{county.seats[0].pk}/").text
    page, paper = (county.browser.get(reverse("term_table"), query) for query in ({}, {"as": "word"}))
    assert all("只统计有姓名记录的述职" in words for words in (page.text, words_in(paper)))


def test_the_terms_table_counts_both_reports_of_one_year(people):
    county = County(people)
    county.gets(people.town, LevelFigures("district", 6, 2, 2, 0, 5), names=(0, 5), office=people.town.name)
    page, paper = (county.browser.get(reverse("term_table"), query) for query in ({}, {"as": "word"}))
    assert [words.count("已述职2次") for words in (page.text, words_in(paper))] == [1, 1]


def test_the_terms_table_says_beside_its_total_that_it_counts_names(people):
    county = County(people)
    page, paper = (county.browser.get(reverse("term_table"), query) for query in ({}, {"as": "word"}))
    assert "不含只报人数的" in page.text.partition("<table")[0]
    assert "不含只报人数的。累计述职" in words_in(paper)
