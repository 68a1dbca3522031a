"""A slip in the clerk's own entry is put right with one save, also after the collection was closed."""

from datetime import date

import pytest
from django.urls import reverse

from documents.errors import Refusal
from evaluation.base.core.models import AuditEvent
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.actions.collecting import add_opinion
from evaluation.cycle.opinion.actions.correcting import correct_opinion
from evaluation.cycle.opinion.closing import close_all
from evaluation.cycle.opinion.errors import BuiltOn
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import summary
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.result.papers.raised import opinion_summary
from tests.factories import group_opinions, make_assessment, make_plan, release_opinion
from tests.tabs import Tab

pytestmark = pytest.mark.slow


@pytest.fixture
def two(people):
    plan = make_plan(people.town, channels=["visit", "forum"])
    return [make_assessment(plan, mandate) for mandate in (people.deputy_mandate, people.other_mandate)]


def entered(about, text, by, day=8):
    opinion = add_opinion(
        assessment=about, channel="visit", heard_on=date(2026, 11, day), text=text, nature="problem", by=by
    )
    return release_opinion(opinion, by)


@pytest.fixture
def opens(two, people, signed_in):
    return lambda: Tab(signed_in(people.insider), reverse("opinion_sheet", args=[two[0].plan.code]))


def test_one_save_moves_corrects_and_strikes_out_after_the_closing(two, people, opens):
    (tang, other), by = two, people.insider
    moved, retyped = entered(tang, "路灯不亮", by, 14), entered(tang, "热新", by)
    struck, _untouched = entered(tang, "测试", by), entered(other, "常停水", by, 10)
    close_all(two, by)
    tab = opens().enter(f"rowopinion-{moved.pk}-about", other.subject.name)
    tab.enter(f"rowopinion-{retyped.pk}-text", "热心").enter(f"rowopinion-{retyped.pk}-nature", "表扬")
    tab.enter(f"rowopinion-{retyped.pk}-day", "2026-11-09")
    tab.enter(f"rowopinion-{struck.pk}-outcome", "不采纳").enter(f"rowopinion-{struck.pk}-reason", "录入有误")
    assert tab.press().status == 302
    assert (summary(tang), summary(other)) == ([("热心", 1)], [("路灯不亮", 1), ("常停水", 1)])
    assert Opinion.objects.filter(is_praise=True, is_problem=False).get() == retyped
    assert [opinion_summary(one).made_on for one in two] == [date(2026, 11, 9), date(2026, 11, 14)]
    logged = AuditEvent.objects.get(action="opinion.correct_opinion", target_id=moved.pk)
    assert logged.facts == {"fields": "assessment", "former": tang.subject.name, "day": "2026-11-14"}


def test_a_name_in_corrected_words_passes_only_on_a_ticked_row(two, people, opens):
    opinion = entered(two[0], "戏少", people.insider)
    opens().enter(f"rowopinion-{opinion.pk}-text", "栾桂芳说戏少").press()
    assert summary(two[0]) == [("栾桂芳说戏少", 1)]
    correct_opinion(opinion=opinion, text="周秀英说戏少", by=people.insider)
    assert summary(two[0]) == []


def test_what_rectification_is_based_on_stays(two, people, opens):
    cited, grouped, free = (entered(two[0], text, people.insider) for text in ("路灯不亮", "路灯坏了", "常停水"))
    group_opinions("照明", [cited, grouped], people.insider)
    Item.objects.create(assessment=two[0], problem="照明", source="opinion", opinion=cited)
    moved = opens()
    for opinion in (cited, free):
        moved.enter(f"rowopinion-{opinion.pk}-about", two[1].subject.name)
    assert moved.press().root.xpath("//tbody[@data-faulty]/@id") == [f"rowopinion-{cited.pk}"]
    with pytest.raises(BuiltOn):
        correct_opinion(opinion=grouped, assessment=two[1], by=people.insider)


def test_no_reviewer_corrects_the_entry_of_another_and_nobody_moves_one_to_themselves(two, people):
    both = Membership.objects.create(user=people.deputy.user, congress=people.town, role=Role.ORGANISER)
    own = entered(two[1], "很热心", people.insider)
    with pytest.raises(Refusal):
        correct_opinion(opinion=own, text="不热心", by=two[1].reviewer)
    correct_opinion(opinion=own, text="非常热心", by=both)
    with pytest.raises(Refusal):
        correct_opinion(opinion=own, assessment=two[0], by=both)
    assert (summary(two[0]), summary(two[1])) == ([], [("非常热心", 1)])
