"""Whom a scheme names, and what its reader says of a grading rule that it cannot take over."""

import pytest
from django.urls import reverse

from evaluation.cycle.plan.actions.read_plan import read_plan
from evaluation.cycle.plan.presenters.choosing import Choosing
from tests.evaluation.cycle.plan.schemes.test_scheme_of_record import TEXT
from tests.people import make_deputy

LEADING = "成立述职评议工作领导小组，组长：苏映荷，成员：温向阳。\n"


@pytest.mark.parametrize(
    ("words", "year", "ticked"),
    [
        ("今年述职的镇人大代表为唐小溪、石　晴，由苏映荷主持。", 2026, {"唐小溪", "石晴"}),
        ("五、述职对象\n唐小溪\n石晴川\n六、其他\n请温向阳做好会务。", 2026, {"唐小溪", "石晴川"}),
        ("安排唐小溪等1名镇人大代表向选民述职。", 2026, {"唐小溪"}),
        ("述职代表：唐小溪。", 2027, None),
        ("", 2026, None),
    ],
)
def test_deputies_whom_this_years_scheme_names_as_reporting_are_ticked(people, words, year, ticked):
    for name in ("石晴", "石晴川"):
        make_deputy(people.town, people.term, name)
    plan = read_plan(congress=people.town, text=TEXT + LEADING + words, year=year, by=people.insider)
    choosing = Choosing(plan, people.insider)
    names = {mandate.deputy.name for mandate in choosing.mandates if mandate.pk in choosing.chosen}
    assert ("方案中列名" in choosing.proposed) == bool(ticked)
    assert names == ticked or not ticked


def test_a_grading_rule_that_is_not_whole_is_said_not_to_be_taken_over(people, signed_in):
    text = f"{TEXT}不满意票超过三分之一的，评为不满意。"
    plan, clerk = read_plan(congress=people.town, text=text, year=2026, by=people.insider), signed_in(people.insider)
    assert "未予采用" in clerk.get(f"/plans/{plan.code}/confirm/").text
    assert 'data-unticks="mandate"' in clerk.get(reverse("choose_deputies", args=[plan.code])).text
