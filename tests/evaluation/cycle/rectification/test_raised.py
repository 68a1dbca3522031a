"""An item keeps what it was made from, whatever the words are by now."""

from collections.abc import Callable
from datetime import date

import pytest
from django.test import Client
from django.urls import reverse

from evaluation.base.core.codes import private_code_digest
from evaluation.base.core.models import Notice
from evaluation.base.roster.models import Membership
from evaluation.cycle.opinion.actions.collecting import add_opinion
from evaluation.cycle.opinion.errors import YearOver
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.rectification.actions.alerts import confirm_resolved
from evaluation.cycle.rectification.actions.lists import add_item, carry_over_items
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.problems.raised import candidates
from tests.evaluation.cycle.rectification.deciding import fill, sheet_about
from tests.factories import group_opinions, make_assessment, make_plan, make_result, released
from tests.people import People

pytestmark = pytest.mark.slow
SignedIn = Callable[[Membership], Client]
CODE = "AAAA-BBBB-CCCC-DDDD"


@pytest.fixture
def assessment(people: People) -> Assessment:
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    make_result(about, ("优秀", 20), due=30, grade="优秀", state="acknowledged", notified_at="2026-11-28T00:00:00Z")
    return about


def heard(assessment: Assessment, text: str, people: People) -> Opinion:
    return released(
        add_opinion(
            assessment=assessment,
            channel="visit",
            heard_on=date(2026, 11, 8),
            text=text,
            place="柳湾村",
            is_problem=True,
            by=people.collector,
        )
    )


def test_an_item_in_other_words_is_found_from_every_opinion_that_was_gathered_later(
    assessment: Assessment, people: People
) -> None:
    first, second = heard(assessment, "路灯不亮", people), heard(assessment, "村口太黑", people)
    tab = fill(sheet_about(assessment, people.insider), "村口太黑", listed=None)
    assert fill(tab, "路灯不亮", problem="柳湾村路灯需要维修").press().status == 302
    item = Item.objects.get()
    assert (item.opinion, item.source) == (first, "opinion")
    group_opinions("照明", [first, second], people.insider)
    assert [found.key for found in candidates(assessment, Item.objects.all())] == []


@pytest.fixture
def item(assessment: Assessment, people: People) -> Item:
    """Made of the first of two gathered opinions; `CODE` is that of the second."""
    first, second = heard(assessment, "路灯不亮", people), heard(assessment, "村口太黑", people)
    group_opinions("照明", [first, second], people.insider)
    Opinion.objects.filter(pk=second.pk).update(code_digest=private_code_digest(CODE))
    return add_item(assessment=assessment, problem="照明", raised=first, by=people.insider)


def test_not_solved_reaches_the_office_once_and_no_leader(item: Item, people: People, signed_in: SignedIn) -> None:
    page = reverse("item", args=[item.code])
    confirm_resolved(code=CODE, resolved=True, by=people.insider)
    assert not Notice.objects.filter(link=page).exists()
    for _ in range(2):
        Client().post(reverse("confirm_resolved"), {"code": CODE, "resolved": "no", "note": "还是黑的"})
    readers = Notice.objects.filter(link=page).values_list("user", flat=True)
    assert list(readers) == [people.insider.user_id]
    assert "还是黑的" in signed_in(people.insider).get(page).text
    leader = signed_in(people.colleague)
    assert ("还是黑的" in leader.get(page).text, "核实并答复" in leader.get(page).text) == (False, False)
    assert leader.get(reverse("rule_on_disputes", args=[item.code])).status_code == 403


def test_a_voter_follows_an_item_into_the_next_year(item: Item, people: People) -> None:
    Plan.objects.update(state="finished")
    assert confirm_resolved(code=CODE, resolved=True, by=people.insider).resolved, "the item is still open"
    Item.objects.update(state="closed")
    with pytest.raises(YearOver):
        confirm_resolved(code=CODE, resolved=False, by=people.insider)
    too_late = Client().post(reverse("confirm_resolved"), {"code": CODE, "resolved": "no", "note": "还是黑的"})
    assert (too_late.status_code, "还是黑的" in too_late.text) == (409, True)
    Item.objects.update(state="open")
    following = make_assessment(make_plan(people.town, year=2027), people.deputy_mandate)
    (new,) = carry_over_items(assessments=[following], by=people.insider)
    Item.objects.filter(pk=new.pk).update(measure="开春换灯")
    page = Client().post(reverse("confirm_resolved"), {"code": CODE, "resolved": "no"})
    assert "开春换灯" in page.content.decode()
    assert {notice.link for notice in Notice.objects.all()} == {reverse("item", args=[new.code])}
