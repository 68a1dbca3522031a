"""Names by their strokes (姓氏笔画为序), on papers and on pages."""

import pytest
from django.urls import reverse

from documents.strokes import stroke_key, unknown_characters
from evaluation.base.core.lists.name_order import name_key
from evaluation.base.roster.actions.congress import set_office
from evaluation.base.roster.actions.mandates import add_deputy, edit_deputy
from evaluation.base.roster.models import Deputy
from tests.evaluation.cycle.single.typed import answers, hold, paper

IN_ORDER = [
    "丁一宁",
    "卜青",
    "于水",
    "万山",
    "马原",
    "王宁",
    "王浩",
    "王小禾",
    "方圆",
    "达娃",
    "刘云",
    "李禾",
    "杨柳",
    "陈石",
]


def positions(text, names):
    return [text.index(name) for name in names]


def test_by_the_number_of_strokes_then_their_shapes_and_a_single_given_name_first():
    assert sorted(sorted(IN_ORDER), key=stroke_key) == IN_ORDER
    assert stroke_key("王　宁") == stroke_key("王宁（东村）") == stroke_key("王宁")


def test_a_character_that_the_table_lacks_is_named_and_stands_last():
    assert (unknown_characters("陈㛃"), unknown_characters("阿依古丽·买买提")) == ("㛃", "")
    assert sorted(["𠮷田", "陈㛃", "魏一", "陈鑫"], key=stroke_key) == ["陈鑫", "陈㛃", "魏一", "𠮷田"]


@pytest.mark.slow
def test_the_papers_of_a_meeting_follow_the_tick(clerk):
    typed = IN_ORDER[::-1]
    for tick, expected in (("on", IN_ORDER), ("", typed)):
        places = positions(paper(clerk, hold(clerk, reporting="、".join(typed), by_strokes=tick), "ballot"), expected)
        assert places == sorted(places)


def test_the_one_page_asks_about_a_character_that_it_cannot_place(clerk):
    page = clerk.post(reverse("hold_meeting"), answers(reporting="陈㛃、王宁", by_strokes="on"))
    assert page.status_code == 422
    assert "陈㛃（㛃）" in page.text


@pytest.mark.slow
def test_pages_follow_the_office_and_a_corrected_name(clerk, people):
    by, town = people.insider, people.town
    for name in ("陈石", "王宁", "丁一宁"):
        add_deputy(congress=town, name=name, level="town", by=by)

    def listed(query):
        text = clerk.get(reverse("deputies") + query).text
        return sorted(("陈石", "王宁", "丁一宁"), key=text.index)

    assert listed("?sort=name") == ["陈石", "丁一宁", "王宁"]
    set_office(congress=town, name_order="strokes", by=by)
    assert listed("") == listed("?sort=name") == listed("?sort=-name")[::-1] == ["丁一宁", "王宁", "陈石"]
    assert clerk.get(reverse("hold_meeting")).context["form"]["by_strokes"].value()
    deputy = Deputy.objects.get(name="陈石")
    edit_deputy(deputy=deputy, lock_version=deputy.lock_version, facts={"name": "丁石"}, by=by)
    assert Deputy.objects.filter(congress=town).order_by(name_key()).first() == deputy
