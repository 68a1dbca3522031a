"""All that was passed on is in one letter, and a letter that was handed over stays right."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from django.utils.formats import date_format

from documents.papers import render
from documents.statements.count import day_words
from evaluation.base.core.models import Todo
from evaluation.base.core.recording import recording
from evaluation.base.core.todos import refresh
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.bundles.index import index_rows
from evaluation.cycle.archive.bundles.of_record import papers
from evaluation.cycle.archive.catalogue import find
from evaluation.cycle.archive.comparing.outdated import outdated_among
from evaluation.cycle.archive.filing.finals import lines_of as compared_lines
from evaluation.cycle.archive.filing.finals import lines_of_facts
from evaluation.cycle.archive.filing.register import handed_out
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.archive.receivers.upgrading import follow_release
from evaluation.cycle.archive.unfinished import still_heard
from evaluation.cycle.opinion.queries import summary
from evaluation.cycle.plan.actions.creating import copy_plan
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.rectification.actions.items import plan_item
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.adding import add_stage
from evaluation.cycle.result.actions import write_letter
from evaluation.cycle.result.grading.from_count import time_to_plan_from
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.raised import opinion_summary
from evaluation.cycle.result.queries import last_day_to_object, measures_due, objection_due
from evaluation.cycle.result.raised.actions import reword_raised
from evaluation.cycle.result.raised.gathering import RaisedState, everything_raised
from evaluation.cycle.result.raised.settling import Settlement, settle
from evaluation.cycle.result.telling.actions import hand_over_letter, take_back_handover
from tests.evaluation.cycle.archive.comparing.test_kept_copies import sealed
from tests.evaluation.cycle.result.raised.town import MET, OTHER, TANG
from tests.evaluation.cycle.result.sheets import days_ago
from tests.golden.reading_back import lines_of
from tests.people import sign_in
from tests.tabs import Tab

pytestmark = pytest.mark.slow


def asked(here):
    todos = Todo.objects.filter(kind__startswith="outcome.hand_over", subject_id=here.tang.pk)
    return list(todos.values_list("kind", flat=True))


def test_the_letter_gives_all_that_was_passed_on_under_its_nature(town):
    here = town().meets()
    rows = [
        ("热心", "表扬", "会上"),
        ("路不平", "履职问题", "票面"),
        ("多关注校车", "一般", "会上"),
        ("低保怎么办", "一般", "提问"),
    ]
    here.sheet(*((TANG, *row) for row in rows)).press()
    assert (
        "二、选民肯定的方面\n热心。\n三、选民提出的问题和建议\n路不平。\n四、选民提出的其他意见\n1.多关注校车；\n2.低保怎么办。"
        in here.letter()
    )


@pytest.mark.parametrize(("nature", "asks"), [("表扬", False), ("一般", False), ("建议", True)])
def test_a_letter_asks_for_improvement_only_after_a_problem_or_suggestion(town, nature, asks):
    here = town().meets()
    Result.objects.update(feedback_text="选民代表认为，您办事实在。")
    here.sheet((TANG, "常到村里义诊", nature, "会上")).press()
    without_plan = replace(here.facts(), plan_due=None, finish_by=None)
    assert ("改进" in without_plan.request) == asks


def test_announcing_leaves_the_feedback_open_until_the_letters_are_handed_over(town):
    here = town().meets()
    assert (asked(here), here.facts().made_on) == (["outcome.hand_over"], None)
    assert here.telling().enter("day", str(days_ago(MET + 1))).press().status == 422
    here.telling().enter("day", str(days_ago(5))).press()
    assert (asked(here), here.facts().made_on) == ([], days_ago(5))
    take_back_handover(result=Result.objects.get(assessment=here.tang), by=here.by)
    assert asked(here) == ["outcome.hand_over"]


def test_an_older_plan_goes_on_as_it_began_and_its_copy_asks(town):
    here = town()
    del here.plan.parameters["hands_over_letters"]
    here.plan.scheme = "own"
    here.plan.save()
    here.meets()
    refresh(Assessment, [here.tang.pk])
    assert (asked(here), here.facts().made_on) == ([], days_ago(MET))
    assert rules_of(copy_plan(plan=here.plan, year=2027, by=here.by)).hands_over_letters


def test_what_is_passed_on_later_goes_into_a_further_letter(town):
    here, key = town().meets(), "feedback_letter-{}"
    key = key.format(here.tang.code)
    here.sheet((TANG, "路不平", "履职问题", "会上")).press()
    here.telling().enter("day", str(days_ago(5))).press()
    handed_over = lines_of_facts(find(here.plan, key))
    here.sheet((TANG, "常停水", "履职问题", "票面")).press()
    reword_raised(assessment=here.tang, origin=here.raised()[0].origin, text="村道失修", by=here.by)
    assert lines_of_facts(find(here.plan, key)) == handed_over
    further = here.letter(number=2)
    assert [words in further for words in ("补充反馈意见书", "常停水", "村道", "称职")] == [True, True, False, False]
    assert asked(here) == ["outcome.hand_over_further"]
    telling = here.telling()
    (address,) = telling.root.xpath("//a[text()='下载补充反馈意见书']/@href")
    assert (address, telling.client.get(address).status_code) == (
        reverse("paper", args=[here.plan.code, f"{key}-2"]),
        200,
    )
    telling.press()
    assert (asked(here), here.facts(number=2).made_on) == ([], days_ago(0))


@pytest.mark.parametrize(("letter_ago", "is_owed"), [(15, True), (5, False)])
def test_a_plan_is_asked_for_only_where_one_is_owed_on_the_day_of_the_letter(town, letter_ago, is_owed):
    here = town(measures_days=30, sign_off=False)
    here.plan.schedule.filter(stage="rectification").update(due_on=days_ago(-90))
    here.meets().sheet((TANG, "路不平", "履职问题", "会上")).press()
    assert "制定整改方案，于收到本意见书之日起30日内送" in here.letter()
    assert "整改" not in here.letter(here.other)
    clerk = recording(here.by, on=days_ago(10))
    item = add_item(assessment=here.tang, problem="路不平", raised=here.raised()[0].origin, by=clerk)
    plan_item(item=item, measure="修路", responsible=TANG, due_on=None, lock_version=item.lock_version, by=clerk)
    hand_over_letter(result=Result.objects.get(assessment=here.tang), day=days_ago(letter_ago), by=here.by)
    assert ("制定整改方案" in here.letter()) == is_owed


def test_the_days_for_a_plan_run_from_the_letter_and_outdate_no_undated_print(town):
    here = town(measures_days=30, sign_off=False)
    here.plan.schedule.filter(stage="rectification").update(due_on=days_ago(-90))
    here.meets().sheet((TANG, "路不平", "履职问题", "会上")).press()
    undated = compared_lines(here.facts())
    hand_over_letter(result=Result.objects.get(assessment=here.tang), day=days_ago(5), by=here.by)
    assert here.facts().measures_due == measures_due(here.plan, days_ago(5)) >= days_ago(-25)
    owed = Todo.objects.filter(kind__startswith="rectification.", subject_id=here.tang.pk)
    assert set(owed.values_list("due_on", flat=True)) == {here.facts().measures_due}
    assert compared_lines(here.facts()) == undated


def test_the_days_to_object_run_from_the_letter_that_follows_an_announcement(town):
    here = town(objections=True, objection_days=7).meets()
    Result.objects.update(notified_entered_at=None)
    undated = compared_lines(here.facts())
    hand_over_letter(result=Result.objects.get(assessment=here.tang), day=days_ago(2), by=here.by)
    assert "收到本意见书之日起7日内书面提出" in here.letter()
    assert compared_lines(here.facts()) == undated
    refresh(Assessment, [here.tang.pk, here.other.pk])
    for about, last_day in ((here.tang, objection_due(here.plan, days_ago(2))), (here.other, None)):
        assert last_day_to_object(Result.objects.get(assessment=about)) == last_day
        reply = Todo.objects.get(kind="outcome.acknowledge", subject_id=about.pk)
        assert (reply.due_on, reply.expires_on) == (last_day, last_day)


def test_the_archive_gives_nobody_another_persons_last_day_to_object(town):
    here = town(objections=True, objection_days=21).meets()
    Result.objects.update(notified_entered_at=None)
    first, second = (date_format(objection_due(here.plan, days_ago(days))) for days in (16, 0))
    hand_over_letter(result=Result.objects.get(assessment=here.tang), day=days_ago(16), by=here.by)
    assert still_heard(here.plan) == [
        f"仍可对结果提出异议（期限至{first}）：{TANG}",
        f"反馈意见书尚未送达，此时封存，异议期将从登记结果之日起算：{OTHER}",
    ]
    hand_over_letter(result=Result.objects.get(assessment=here.other), day=days_ago(0), by=here.by)
    assert still_heard(here.plan) == [f"仍可对结果提出异议：{TANG}（期限至{first}）、{OTHER}（期限至{second}）"]


def test_a_reprint_is_the_letter_that_was_handed_over(town):
    here = town(stages=["opinions", "feedback"]).meets()
    here.sheet((TANG, "路不平", "履职问题", "会上"), (TANG, "热心", "表扬", "票面")).press()
    here.telling().enter("day", str(days_ago(5))).press()
    address = reverse("paper", args=[here.plan.code, f"feedback_letter-{here.tang.code}"])
    handed_over = lines_of(here.signed_in(here.by).get(address).getvalue())
    road, praise = (raised.origin for raised in here.raised())
    reword_raised(assessment=here.tang, origin=road, text="村道失修", by=here.by)
    settle(assessment=here.tang, origin=praise, settlement=Settlement(RaisedState.SET_ASIDE, reason="重复"), by=here.by)
    here.plan.refresh_from_db()
    add_stage(plan=here.plan, last_day=days_ago(-90), by=here.by)
    assert lines_of(here.signed_in(here.by).get(address).getvalue()) == handed_over
    take_back_handover(result=Result.objects.get(assessment=here.tang), by=here.by)
    assert [words in here.letter() for words in ("村道失修", "制定整改方案", "热心")] == [True, True, False]


def test_a_letter_that_was_handed_over_keeps_its_day_for_plans_and_its_words(town):
    here = town(measures_days=0)
    last_day = here.plan.schedule.filter(stage="rectification")
    last_day.update(due_on=days_ago(-90))
    here.meets().sheet((TANG, "路不平", "履职问题", "会上")).press()
    result = hand_over_letter(result=Result.objects.get(assessment=here.tang), by=here.by)
    last_day.update(due_on=days_ago(-120))
    assert here.facts().measures_due == days_ago(-90)
    write_letter(result=result, text="另写的评语", by=here.by)
    assert asked(here) == ["outcome.hand_over_further"]
    here.telling().press()
    assert (["另写的评语" in here.letter(number=number) for number in (1, 2)], asked(here)) == ([False, True], [])


def test_the_archive_holds_the_one_letter_that_was_handed_over(town):
    here = town(stages=["opinions", "feedback"]).meets()
    here.sheet((TANG, "路不平", "履职问题", "会上")).press()
    clerk, letters = here.signed_in(here.by), reverse("papers_of_kind", args=[here.plan.code, "feedback_letter"])
    handed_over = lines_of(clerk.get(letters, {"about": here.tang.code, "day": days_ago(5)}).getvalue())
    here.telling().enter("day", str(days_ago(5))).press()
    here.plan.refresh_from_db()
    add_stage(plan=here.plan, last_day=days_ago(-90), by=here.by)
    reword_raised(assessment=here.tang, origin=here.raised()[0].origin, text="村道失修", by=here.by)
    assert outdated_among(here.plan, afresh=True) == []
    clerk.get(letters)
    sealed(here.by)
    filed = [paper for paper in papers(here.plan) if (paper.kind, paper.assessment) == ("feedback_letter", here.tang)]
    assert [lines_of(handed_out(paper)[1]) for paper in filed if paper.file_name.endswith(".docx")] == [handed_over]


@pytest.mark.parametrize(("from_meeting", "since"), [(True, MET), (False, 5)])
def test_the_day_for_plans_counts_from_the_meeting_where_the_scheme_says_so(town, from_meeting, since):
    here = town(measures_days=MET + 30, measures_from_meeting=from_meeting, hands_over_letters=False).meets()
    Result.objects.update(notified_at=timezone.now() - timedelta(days=5), notified_entered_at=None)
    assert time_to_plan_from(Result.objects.get(assessment=here.tang)) == days_ago(since)


@pytest.mark.parametrize("since", ["a remark", "another evaluation", "another count"])
def test_a_letter_of_an_earlier_release_stays_outdated_only_by_its_figures_or_its_evaluation(town, signed_in, since):
    here = town()
    del here.plan.parameters["hands_over_letters"]
    here.plan.save()
    here.meets().sheet((TANG, "路不平", "履职问题", "会上")).press()
    result = write_letter(result=Result.objects.get(assessment=here.tang), text="履职认真。", by=here.by)
    signed_in(here.by).get(reverse("paper", args=[here.plan.code, f"feedback_letter-{here.tang.code}"]))
    here.sheet((TANG, "常停水", "履职问题", "会上")).press()
    if since == "another evaluation":
        write_letter(result=result, text="走访偏少。", by=here.by)
    copies = here.plan.copies_kept.filter(kind="feedback_letter")
    printed_at = result.made_at + timedelta(minutes=-1 if since == "another count" else 1)
    copies.update(edition="earlier", outdated_digest="earlier", at=printed_at)
    follow_release()
    assert bool(copies.get().outdated_digest) == (since != "a remark")
    assert (here.facts().problems, here.facts(number=2).problems) == (("路不平",), ("常停水",))


@pytest.mark.parametrize("sign_off", [True, False])
def test_the_feedback_page_says_of_the_letter_only_what_the_letter_says(town, signed_in, sign_off):
    here = town(sign_off=sign_off, measures_days=0)
    here.plan.schedule.filter(stage="rectification").update(starts_on=days_ago(MET), due_on=days_ago(-30))
    here.meets()
    here.sheet((TANG, "路不平", "履职问题", "会上")).press()
    page = signed_in(here.by).get(reverse("telling_sheet", args=[here.plan.code])).text
    day = day_words(measures_due(here.plan, None))
    assert f"于{day}前{'完成整改' if sign_off else '送'}" in here.letter()
    assert (f"意见书以整改阶段结束日（{day}）为期限" in page, "前报送整改方案" in page) == (True, False)


def test_the_index_notes_a_letter_that_was_printed_and_never_delivered(town, signed_in):
    here = town().meets()
    hand_over_letter(result=Result.objects.get(assessment=here.tang), day=days_ago(5), by=here.by)
    here.sheet((TANG, "路不平", "履职问题", "会上")).press()
    for key in (here.tang.code, f"{here.tang.code}-2", here.other.code):
        signed_in(here.by).get(reverse("paper", args=[here.plan.code, f"feedback_letter-{key}"]))

    def remarks():
        return [row.remark for row in index_rows(here.plan) if "反馈意见书" in row.title]

    assert remarks() == ["", "未登记送达", "未登记送达"]
    for result in Result.objects.all():
        hand_over_letter(result=result, day=days_ago(0), by=here.by)
    assert not [remark for remark in remarks() if "未登记送达" in remark]


@pytest.mark.parametrize("acts", ["the leader", "the office by rule", "the office by default", "nobody leads"])
def test_a_group_signs_only_what_its_leader_tells_and_the_index_names_who_signs(town, people, signed_in, acts):
    here = town(reviewed_by="office" if acts == "the office by rule" else "group_leader")
    if acts in {"the office by default", "nobody leads"}:
        Assessment.objects.update(reviewer=None)
        Membership.objects.filter(role=Role.GROUP_LEADER).delete()
    if acts == "nobody leads":
        Mandate.objects.update(group_role="member")
    if acts == "the office by default":
        here.plan.parameters["reviewed_by"]["source"] = "default"
        here.plan.save()
    here.meets().plan.meetings.update(group=people.first_group)
    signed_in(here.by).get(reverse("paper", args=[here.plan.code, f"feedback_letter-{here.tang.code}"]))
    signer = "青禾镇人大第一代表小组" if acts == "the leader" else here.facts().round.issuer
    assert here.facts().sender == signer
    assert [row.author for row in index_rows(here.plan) if "反馈意见书" in row.title] == [signer]


def test_an_answer_that_says_nothing_is_no_line_of_the_letter(town):
    here = town().meets()
    here.sheet(*((TANG, words, "一般", "会上") for words in ("没意见。", "无", "无意见箱"))).press()
    assert here.facts().general == ("无意见箱",)


def test_the_same_words_are_one_line_of_the_letter_and_of_the_summary(town):
    here = town()
    here.sheet(*((TANG, words, "履职问题") for words in ("桥危险。", "路不平", "桥危险")), source="visit").press()
    assert here.meets().facts().problems == ("桥危险。", "路不平")
    lines = [(row.title, row.count) for row in opinion_summary(here.tang).topics]
    assert lines == summary(here.tang) == [("桥危险。", 2), ("路不平", 1)]


def test_the_report_upward_counts_the_letters_that_followed_the_announcement(town):
    here = town().meets()
    hand_over_letter(result=Result.objects.get(assessment=here.tang), day=days_ago(1), by=here.by)
    assert "已向1名代表反馈意见。" in "".join(lines_of(render(presidium_report(here.plan))))


@pytest.mark.parametrize(("source", "kind"), [("visit", "一般"), ("visit", "履职问题"), ("comment", "一般")])
def test_an_opinion_that_says_only_none_is_set_aside_and_reaches_no_letter(town, source, kind):
    here = town() if source == "visit" else town().meets()
    here.sheet((TANG, "无。", kind), source=source).press()
    (raised,) = everything_raised([here.tang.pk])[here.tang.pk]
    letter = (here.meets() if source == "visit" else here).facts()
    assert (raised.state, raised.reason, letter.general, letter.problems) == ("set_aside", "未提出具体意见", (), ())


def test_a_remark_has_a_kind_where_nothing_is_collected_fed_back_or_rectified(town):
    here = town(stages=[], announce="on_the_spot", objections=False).meets()
    tab = Tab(sign_in(here.by), reverse("opinion_sheet", args=[here.plan.code]), "new0-text")
    tab.enter("new0-about", TANG).enter("new0-text", "联系群众不够").enter("new0-nature", "履职问题").press()
    assert [(raised.is_passed_on, raised.is_problem) for raised in here.raised()] == [(True, True)]
