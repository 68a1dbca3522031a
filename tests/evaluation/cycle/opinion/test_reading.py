"""A voter's own words pass only by the tick of their own row, on the one sheet."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from lxml import html

from evaluation.cycle.opinion.actions.arranging import Placing, arrange_opinions
from evaluation.cycle.opinion.actions.settling import (
    put_back_opinion,
    release_opinions,
    restore_opinion,
    reword_opinion,
)
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import summary, waiting, wordings_beside
from evaluation.cycle.opinion.states import Nature
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.result.papers.raised import count_raised, opinion_summary
from evaluation.cycle.result.raised.gathering import passed_on
from evaluation.cycle.result.raised_counts import number_counted
from tests.evaluation.cycle.opinion.reading import LAMPS, arrive, cell, sheet, tick
from tests.factories import make_assessment, make_plan
from tests.people import make_deputy


@pytest.fixture
def about(people):
    return make_assessment(make_plan(people.town), people.deputy_mandate)


@pytest.fixture
def other(about, people):
    return make_assessment(about.plan, people.other_mandate)


@pytest.fixture
def clerk(people, signed_in):
    return signed_in(people.insider)


def test_only_the_rows_that_were_ticked_are_passed_on(about, other, clerk):
    lamp, dry = arrive(about, "路灯不亮", "常停水")
    (talks,) = arrive(other, "多办讲座")
    (address,) = html.fromstring(clerk.get("/").text).xpath("//a[contains(., '审核整理群众意见')]/@href")
    assert address == reverse("opinion_sheet", args=[about.plan.code])
    tab = sheet(clerk, about.plan)
    assert not [value for name, value in tab.entries() if name.endswith("-passes")]
    tick(tab, lamp, talks).press()
    assert (summary(about), summary(other), list(waiting())) == ([("路灯不亮", 1)], [("多办讲座", 1)], [dry])


@pytest.mark.parametrize(("column", "typed"), [("nature", "一般意见"), ("text", "路灯太暗"), ("topic", "照明")])
def test_no_other_cell_passes_a_row_on(about, clerk, column, typed):
    (opinion,) = arrive(about, "路灯不亮")
    assert sheet(clerk, about).enter(cell(opinion, column), typed).press().status == 302
    assert (summary(about), waiting().count()) == ([], 1)


def test_a_tick_without_a_kind_asks_for_the_kind(about, clerk):
    (opinion,) = arrive(about, "降压药老缺货", is_problem=False)
    refused = tick(sheet(clerk, about), opinion).enter(cell(opinion, "nature"), "").press()
    assert ("请选择性质" in refused.text, summary(about)) == (True, [])
    refused.enter(cell(opinion, "nature"), "履职问题").press()
    assert summary(about) == [("降压药老缺货", 1)]


def test_a_mark_only_highlights_and_a_number_is_masked(about, clerk):
    (opinion,) = arrive(about, "栾桂芳家门口路不平，电话13912345678")
    tab = sheet(clerk, about)
    assert tab.root.xpath("//mark/text()") == ["栾桂芳", "13912345678"]
    assert "打印和转告时显示为：栾桂芳家门口路不平，电话×××" in tab.text
    tick(tab, opinion).press()
    assert summary(about) == [("栾桂芳家门口路不平，电话×××", 1)]
    assert Opinion.objects.get().own_words == opinion.text


def test_a_row_whose_tick_is_taken_off_waits_again(about, clerk):
    (opinion,) = arrive(about, "路灯不亮", state="kept")
    sheet(clerk, about).enter(cell(opinion, "passes")).press()
    assert (summary(about), waiting().count()) == ([], 1)


def test_words_that_changed_after_the_sheet_was_opened_are_not_passed_on(about, clerk, people):
    (opinion,) = arrive(about, "卞采莲嫌戏少")
    reword_opinion(opinion=opinion, text="戏演得少", by=people.insider)
    tab = sheet(clerk, about)
    restore_opinion(opinion=opinion, by=people.insider)
    assert tick(tab, opinion).press().status != 302
    assert summary(about) == []


def test_a_named_reader_gets_only_those_whom_they_review(about, other, people, signed_in):
    about.plan.parameters["reviewer_reads"] = {"value": True, "source": "local", "basis": ""}
    about.plan.save()
    (own,) = arrive(about, "路灯不亮")
    (foreign,) = arrive(other, "杆子倒了")
    tab = sheet(signed_in(people.colleague), about.plan)
    assert "杆子倒了" not in tab.text
    tab.client.post(tab.address, dict(tick(tab, own).entries()) | {cell(foreign, "passes"): "on"})
    assert list(waiting()) == [foreign]


def test_what_waits_is_counted_and_not_quoted(about):
    arrive(about, "路灯不亮", state="kept")
    arrive(about, "常停水", "多办讲座")
    arrive(about, "他收了红包", state="referred")
    arrive(about, "试填", state="set_aside")
    table, counts = opinion_summary(about), count_raised([about.pk])
    assert (table.total, table.unread, table.withheld) == (4, 2, 1)
    assert [row.title for row in table.topics] == ["路灯不亮"]
    assert (len(counts.collected), counts.natures) == (4, {})
    assert about.plan.assessments.annotate(counted=number_counted()).get().counted == 4


@pytest.mark.slow
def test_the_deputy_reads_wordings_under_a_title_but_not_of_earlier_releases(about, clerk, people, signed_in):
    earlier = arrive(about, "卞采莲家门口路灯不亮", "路灯坏了半年")
    placing = Placing([opinion.pk for opinion in earlier], Nature.PROBLEM, LAMPS)
    arrange_opinions(assessment=about, placings=[placing], by=people.insider)
    release_opinions(assessment=about, opinions=earlier, by=people.insider)
    Opinion.objects.update(shows_wording=False)  # as earlier releases stored it
    (later,) = arrive(about, "夜里摸黑")
    tick(sheet(clerk, about), later).press()
    item = add_item(assessment=about, problem=LAMPS, raised=Opinion.objects.first(), by=people.insider)
    deputy = signed_in(people.deputy)
    for address in (reverse("my_opinions"), reverse("item", args=[item.code])):
        page = deputy.get(address).text
        assert (LAMPS in page, "夜里摸黑" in page, "卞采莲" in page, "半年" in page) == (True, True, False, False)
    assert summary(about) == [(LAMPS, 3)]
    put_back_opinion(opinion=later, by=people.insider)
    assert wordings_beside([earlier[0].pk, later.pk, None]) == {}


@pytest.mark.parametrize(("with_wordings", "printed"), [(False, "肯定其工作"), (True, "帮卞采莲办了低保")])
def test_the_letter_gives_only_the_title_of_praise_that_was_released_earlier(about, people, with_wordings, printed):
    (praise,) = arrive(about, "帮卞采莲办了低保")
    placing = Placing([praise.pk], Nature.PRAISE, "肯定其工作")
    arrange_opinions(assessment=about, placings=[placing], by=people.insider)
    release_opinions(assessment=about, opinions=[praise], by=people.insider)
    Opinion.objects.update(shows_wording=with_wordings)
    assert [raised.wording for raised in passed_on([about.pk])[about.pk] if raised.nature == "praise"] == [printed]


@pytest.mark.slow
def test_a_deputys_page_leads_to_the_next(about, other, clerk):
    first, last = (reverse("moderate_opinions", args=[each.code]) for each in (about, other))
    assert f'href="{last}"' in clerk.get(first).text
    assert "下一位" not in clerk.get(last).text


@pytest.mark.slow
def test_queries_do_not_grow_with_the_deputies(about, clerk, people):
    def queries():
        sheet(clerk, about.plan)
        with CaptureQueriesContext(connection) as shown:
            sheet(clerk, about.plan)
        return len(shown)

    arrive(about, "路灯不亮", "夜里摸黑")
    few = queries()
    for name in ("甲样例", "乙样例", "丙样例"):
        mandate = make_deputy(people.town, people.deputy_mandate.term, name, group=about.group)
        arrive(make_assessment(about.plan, mandate), "路灯不亮", "夜里摸黑", "王大爷说戏少")
    assert queries() == few
