"""Papers take the time of an opinion, and what became of it, from its row and not from the plan."""

from datetime import date

import pytest

from documents.papers import render
from evaluation.base.roster.models import Mandate
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.opinion.closing import close_all
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.rectification.actions.items import plan_item
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.outgoing import news_brief
from evaluation.cycle.result.papers.raised import opinion_summary
from evaluation.cycle.result.papers.results import comment_summary
from evaluation.cycle.result.raised.gathering import RaisedState
from evaluation.cycle.result.raised.settling import Settlement, settle
from evaluation.cycle.result.telling.actions import hand_over_letter
from tests.evaluation.cycle.result.raised.three_ways import opinion
from tests.evaluation.cycle.result.raised.town import MET, TANG, Town
from tests.evaluation.cycle.result.sheets import days_ago
from tests.factories import make_assessment, make_plan
from tests.golden.reading_back import lines_of


@pytest.fixture
def town(people, signed_in):
    return Town(people, signed_in, ballot_remarks=True, sign_off=False)


def text_of(paper):
    return "\n".join(lines_of(render(paper)))


def measured(town, raised):
    item = add_item(assessment=town.tang, problem=raised.wording, raised=raised.origin, by=town.by)
    plan_item(item=item, measure="改", responsible=TANG, due_on=None, lock_version=0, by=town.by)


def next_report(town):
    later = make_plan(town.people.town, year=town.plan.year + 1, sign_off=False)
    make_assessment(later, town.people.other_mandate)
    return text_of(presidium_report(later))


@pytest.mark.parametrize(("ago", "is_before"), [(MET + 1, True), (MET, False), (MET - 1, False)])
def test_only_what_was_heard_before_the_meeting_is_said_to_be(town, ago, is_before):
    opinion(town, "路灯不亮", about=town.tang)
    Opinion.objects.update(heard_on=days_ago(ago))
    town.meets()
    for paper in map(text_of, (news_brief(town.plan.meetings.get()), presidium_report(town.plan))):
        assert ("意见1条" in paper, "会前" in paper) == (True, is_before)


def test_the_period_of_the_summary_is_that_of_its_opinions(town):
    opinion(town, "路灯不亮", about=town.tang)
    late = opinion(town, "常停水", about=town.tang)
    close_all([town.tang], town.by)
    assert opinion_summary(town.tang).period == "11月8日"
    Opinion.objects.filter(pk=late.pk).update(heard_on=date(2026, 12, 2))
    summary = opinion_summary(town.tang)
    assert (summary.period, summary.made_on) == ("11月8日至12月2日", date(2026, 12, 2))


@pytest.mark.parametrize(
    ("state", "mark"), [(RaisedState.REFERRED, "转交有关机关处理"), (RaisedState.SET_ASIDE, "不予采纳")]
)
def test_what_is_taken_back_after_its_letter_is_marked_and_no_report_names_it(town, state, mark):
    opinion(town, "倒卖药品", about=town.tang)
    town.meets().sheet((TANG, "路不平", "履职问题", "会上"), (TANG, "虚报补贴", "履职问题", "票面")).press()
    hand_over_letter(result=Result.objects.get(assessment=town.tang), day=days_ago(5), by=town.by)
    for raised in town.raised():
        measured(town, raised)
        if raised.wording != "路不平":
            settle(assessment=town.tang, origin=raised.origin, settlement=Settlement(state, reason="某局"), by=town.by)
    assert [(row.title, row.problem) for row in opinion_summary(town.tang).topics] == [(f"倒卖药品（{mark}）", True)]
    comments = comment_summary(town.plan.meetings.get()).comments
    assert [(row.text, row.problem) for row in comments] == [("路不平", True), (f"虚报补贴（{mark}）", True)]
    report = text_of(presidium_report(town.plan))
    assert f"问题和建议共3条（其中2条{mark}）" in report
    assert "路不平" in report
    assert not [words for words in ("倒卖", "虚报", "某局") if words in report + next_report(town)]


def test_a_group_does_not_sign_the_letter_to_its_own_leader(people, signed_in):
    town = Town(people, signed_in, peers_review=True)  # else the office tells every member
    town.other.delete()
    town.other = make_assessment(town.plan, people.leader_mandate)
    town.meets().plan.meetings.update(group=people.first_group)
    member, leader = town.facts(), town.facts(town.other)
    assert member.sender.endswith("小组")
    assert leader.sender == leader.round.issuer != member.sender


def test_the_report_says_that_a_deputy_with_open_measures_has_left(town, people):
    town.meets().sheet((TANG, "路不平", "履职问题", "会上")).press()
    measured(town, town.raised()[0])
    assert [row.name for row in presidium_report(town.plan).still_open] == [TANG]
    Mandate.objects.filter(pk=people.deputy_mandate.pk).update(ended_on=days_ago(2), end_reason="辞职")
    assert [row.name for row in presidium_report(town.plan).still_open] == [f"{TANG}（已不再担任代表）"]
    assert f"{TANG}（已不再担任代表）“路不平”" in next_report(town)


def test_a_comment_on_a_ballot_is_not_said_to_have_been_spoken(town):
    town.meets().sheet((TANG, "常停水", "履职问题", "票面")).press()
    for paper in map(text_of, (news_brief(town.plan.meetings.get()), presidium_report(town.plan))):
        assert ("测评票上写有意见1条。" in paper, "到会人员提出" in paper) == (True, False)


def test_opinions_that_wait_are_counted_in_every_paper_and_quoted_in_none(town):
    first, _second = (opinion(town, said, about=town.tang) for said in ("路灯不亮", "常停水"))
    town.meets()
    Opinion.objects.filter(pk=first.pk).update(state="unread")
    papers = opinion_summary(town.tang), news_brief(town.plan.meetings.get()), presidium_report(town.plan)
    summary, brief, report = map(text_of, papers)
    assert (papers[0].total, papers[1].opinions, papers[2].opinions) == (2, 2, 2)
    assert "意见总数中有1件尚待审核" in summary
    assert "路灯" not in summary + brief + report
    assert ("待审核" in brief + report, "其他意见1条" in report) == (False, False)
