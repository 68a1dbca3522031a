"""A namesake who is told apart by the post keeps, in an earlier term's year, the post of that term."""

from datetime import date

import pytest
from django.urls import reverse

from evaluation.base.roster.models import Deputy, Mandate
from evaluation.base.roster.saving.rows import mark_namesakes
from evaluation.outcomes.points.actions import publish_quarter
from evaluation.outcomes.points.papers import points_sheet
from evaluation.outcomes.succession.actions.seats import change_term
from tests.evaluation.outcomes.points.office import adopt, enter, points
from tests.evaluation.outcomes.points.test_quarters import show
from tests.people import sign_in


def promote(people, namesakes_post="果园技术员"):
    deputy = Deputy.objects.filter(pk=people.deputy_mandate.deputy_id)
    deputy.update(employer_title="小学校长", township="石桥村")
    if namesakes_post:
        other = Deputy.objects.create(
            congress=people.town, name="唐小溪", employer_title=namesakes_post, township="河西村"
        )
        Mandate.objects.create(deputy=other, term=people.term, level="town")
    change_term(congress=people.town, number=16, started_on=date(2026, 1, 15), by=people.insider)
    term = people.town.terms.get(number=16)
    Mandate.objects.create(deputy=deputy.get(), term=term, level="town")
    deputy.update(employer_title="教育局副局长")
    mark_namesakes(people.town)


@pytest.mark.parametrize("namesakes_post", ["果园技术员", "小学校长", ""])
def test_a_deputys_points_have_the_post_of_that_term_once(people, namesakes_post):
    adopt(people)
    promote(people, namesakes_post)
    page = sign_in(people.insider).get(reverse("points_of", args=[people.deputy_mandate.pk]), {"year": 2025}).text
    assert (page.partition("</head>")[2].count("小学校长"), "副局长" in page) == (1, False)


def test_the_years_list_and_the_quarters_sheet(people):
    adopt(people)
    enter(people, "station_duty", day=date(2025, 2, 6))
    points(people)
    quarter = publish_quarter(quarter=show(people), by=people.insider)
    promote(people)
    assert "唐小溪（小学校长）" in sign_in(people.insider).get(reverse("points"), {"year": 2025}).text
    assert "唐小溪（小学校长）" in [row.name for row in points_sheet(quarter).rows]
