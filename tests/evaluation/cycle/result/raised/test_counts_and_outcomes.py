"""Whichever way something came in, the counts agree on it, and one page says what became of it."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from lxml import html

from documents.papers import render
from documents.statements.count import day_words
from evaluation.base.core.models import Todo
from evaluation.base.core.todos import refresh
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.actions.deciding import decide_problem
from evaluation.cycle.rectification.actions.disputes import accept_dispute
from evaluation.cycle.rectification.actions.items import finish_item, plan_item
from evaluation.cycle.rectification.actions.lists import add_item, carry_over_items
from evaluation.cycle.rectification.models import Dispute
from evaluation.cycle.result.papers.outgoing import news_brief
from evaluation.cycle.result.papers.raised import opinion_summary
from evaluation.cycle.result.raised.gathering import RaisedState
from evaluation.cycle.result.raised.settling import Settlement, settle, split_raised
from tests.evaluation.cycle.result.raised.three_ways import opinion
from tests.evaluation.cycle.result.raised.town import TANG
from tests.evaluation.cycle.result.sheets import days_ago
from tests.factories import make_assessment, make_plan
from tests.golden.reading_back import lines_of
from tests.menus import QUERIES_OF_MENU
from workflows.overview.year import Year

pytestmark = pytest.mark.slow


@pytest.fixture
def here(town):
    """One opinion, two remarks and a comment are passed on; a remark is referred, and another set aside."""
    here = town(sign_off=False, ballot_remarks=True)
    here.opinion = opinion(here, "路灯不亮", about=here.tang)
    said = [
        ("路不平", "履职问题", "会上"),
        ("热心", "表扬", "会上"),
        ("欠薪", "履职问题", "会上"),
        ("不像话", "履职问题", "提问"),
    ]
    here.meets().sheet(*((TANG, *row) for row in (*said, ("常停水", "履职问题", "票面")))).press()
    here.origins = {raised.wording: raised.origin for raised in here.raised()}
    for words, state in (("欠薪", RaisedState.REFERRED), ("不像话", RaisedState.SET_ASIDE)):
        settlement = Settlement(state, reason="另处")
        settle(assessment=here.tang, origin=here.origins[words], settlement=settlement, by=here.by)
    return here


def measured(here, words, measure):
    item = add_item(assessment=here.tang, problem=words, raised=here.origins[words], by=here.by)
    return plan_item(item=item, measure=measure, responsible=TANG, due_on=None, lock_version=0, by=here.by)


def text_of(paper):
    return "\n".join(lines_of(render(paper)))


def test_the_brief_the_report_and_the_year_count_the_same(here):
    for paper in (news_brief(here.plan.meetings.get()), presidium_report(here.plan)):
        for sentence in ("意见1条", "到会人员发表意见3条（其中1条转交有关机关处理）。测评票上另写有意见1条。"):
            assert sentence in text_of(paper)
    assert [row.title for row in opinion_summary(here.tang).topics] == ["路灯不亮"]
    assert Year(here.plan, here.by).lines.get(pk=here.tang.pk).opinions_kept == 5


def test_the_office_reads_who_was_told_what_was_done_and_whether_it_is_mended(here, people, signed_in):
    finish_item(item=measured(here, "路灯不亮", "换灯泡"), text="", by=here.by)
    measured(here, "路不平", "填坑")
    here.telling().enter("day", str(days_ago(5))).press()
    here.sheet((TANG, "桥太窄", "履职问题", "会上")).press()
    decide_problem(assessment=here.tang, raised=here.origins["常停水"], problem="常停水", reason="已修好", by=here.by)
    later = make_assessment(make_plan(people.town, year=here.plan.year + 1, sign_off=False), people.deputy_mandate)
    (carried,) = carry_over_items(assessments=[later], by=here.by)
    finish_item(item=carried, text="", by=here.by)
    address, clerk = reverse("moderate_opinions", args=[here.tang.code]), signed_in(here.by)
    assert f'<a href="{address}">' in clerk.get(reverse("list_opinions"), {"q": "路灯"}).text
    with CaptureQueriesContext(connection) as queries:
        page = html.fromstring(clerk.get(address).text)
    rows = [
        [" ".join(cell.text_content().split()) for cell in row] for row in page.xpath("//*[@id='courses']//tbody/*")
    ]
    told = f"第1份意见书，{day_words(days_ago(5))}送达"
    assert [[words, *cells] for words, _source, *cells in rows] == [
        ["路灯不亮", told, "换灯泡", "已办结"],
        ["路不平", told, "填坑", "已办结"],
        ["热心", told, "", "表扬"],
        ["欠薪", "已转交 另处", "", ""],
        ["不像话", "不采纳 另处", "", ""],
        ["桥太窄", "第2份意见书，未登记送达", "", "尚未明确处理意见"],
        ["常停水", told, "已修好", "未列入整改"],
    ]
    assert len(queries) <= 25 + QUERIES_OF_MENU
    leaders = signed_in(people.colleague).get(address)
    assert (leaders.status_code, "欠薪" in leaders.text) == (200, False)


def test_the_report_says_that_a_voter_had_an_item_reopened(here):
    item = finish_item(item=measured(here, "路灯不亮", "换灯泡"), text="", by=here.by)
    dispute = Dispute.objects.create(item=item, opinion=here.opinion, note="还是黑的")
    assert "恢复整改" not in text_of(presidium_report(here.plan))
    accept_dispute(dispute=dispute, reason="属实", by=here.by)
    assert "有1项曾在办结后因群众反映未解决，经核实恢复整改。" in text_of(presidium_report(here.plan))


@pytest.mark.parametrize("is_own_case", [False, True])
def test_a_dispute_goes_to_the_named_reader_only_in_the_clerks_own_case(here, people, is_own_case):
    here.plan.parameters["reviewer_reads"] = {"value": True, "source": "local", "basis": ""}
    here.plan.save()
    Dispute.objects.create(item=measured(here, "路灯不亮", "换灯泡"), opinion=here.opinion)
    if is_own_case:
        clerks = people.town.memberships.filter(role="organiser")
        clerks.update(deputy=people.deputy_mandate.deputy)
    refresh(Assessment, [here.tang.pk])
    asked = Todo.objects.get(kind="rectification.rule_on_disputes")
    assert asked.member_id == (people.colleague.pk if is_own_case else None)


def test_each_part_of_a_split_question_keeps_the_answer(here):
    question = here.origins["路不平"]
    question.answer = "年内解决"
    question.save()
    split_raised(assessment=here.tang, origin=question, parts=["沟不通"], by=here.by)
    assert [raised.origin.answer for raised in here.raised() if raised.origin.text == "沟不通"] == ["年内解决"]


def test_a_leader_who_is_evaluated_is_not_offered_to_record_the_tally(town, people, signed_in):
    def offers():
        leader = signed_in(people.colleague)
        return ["补录计票结果" in leader.get(reverse(name)).text for name in ("my_todos", "meetings")]

    town()
    assert offers() == [True, True]
    people.colleague.deputy = people.deputy_mandate.deputy
    people.colleague.save()
    assert offers() == [False, False]
