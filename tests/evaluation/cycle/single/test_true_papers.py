"""What pages and papers say after a single meeting is what happened at it."""

from datetime import time

import pytest
from django.urls import reverse

from documents.papers import render
from evaluation.base.roster.models import Term
from evaluation.cycle.archive.papers.year import presidium_report, result_bulletin
from evaluation.cycle.meeting.actions.run_sheet import do_step
from evaluation.cycle.meeting.papers.count import blank_result_sheet
from evaluation.cycle.meeting.papers.hall import sign_in_sheet
from evaluation.cycle.meeting.papers.minutes import meeting_record, meeting_summary
from evaluation.cycle.meeting.papers.script import host_script
from evaluation.cycle.meeting.presenters.step_words import sentence
from evaluation.cycle.meeting.queries import open_step
from evaluation.cycle.meeting.steps import RunSheetStep
from evaluation.cycle.plan.presenters.later_steps import later_steps
from evaluation.cycle.result.actions import announce_results, make_results
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.results import feedback_letter, result_sheet
from tests.evaluation.cycle.ballots.counted import codes, page_text, record
from tests.evaluation.cycle.single.typed import confirming, day, hold, pack, paper, sheet
from tests.factories import make_plan
from tests.golden.reading_back import lines_of

pytestmark = pytest.mark.slow


def said(facts):
    return "\n".join(lines_of(render(facts))).replace("\u3000", "")


def test_no_paper_says_that_somebody_spoke_whose_turn_was_skipped(hall, db):
    here = hall("county", 7, announce="on_the_spot").to_speeches()
    do_step(meeting=here.fresh(), step="report:1", skipped="因病未到会", by=here.by)
    while (due := open_step(here.fresh())).kind != "slips":
        here.do(due.key)
    here.hand_out().do("slips").vote(*["00"] * 5).certify()
    make_results(meeting=here.fresh(), by=here.by)
    assert "由主持人当场宣布" in said(result_sheet(here.fresh()))
    announce_results(meeting=here.fresh(), by=here.by)
    meeting = here.fresh()
    silent, spoke = (item.assessment for item in meeting.deputies.all()[:2])
    letters = [said(feedback_letter(Result.objects.get(assessment=about))) for about in (silent, spoke)]
    assert ["您未在会上述职" in letter for letter in letters] == [True, False]
    assert ["听取了您的述职" in letter for letter in letters] == [False, True]
    script, upward = said(host_script(meeting)), said(presidium_report(here.plan))
    assert f"请{silent.subject.name}" not in script
    assert "名代表述职完毕" not in script
    assert "位代表述职" not in sentence(meeting, RunSheetStep("close"))
    assert "逐一报告" not in upward
    signed = said(result_sheet(meeting))
    assert "已当场宣布" in signed
    assert "共印制投票码" in signed
    minutes = [said(meeting_record(meeting)), said(meeting_summary(meeting))]
    for words in (*minutes, signed):
        assert "手机扫码投票，电子计票" in words


def test_somebody_who_stayed_away_holds_nothing_up_and_can_be_put_back(clerk, people):
    meeting = hold(clerk, reporting="柳承安、石晚晴", day=day(0))
    away = codes(meeting)[1]
    record(clerk, meeting, 30, (30,), **{f"{away}-row": "not_rated"})
    assert len(later_steps(meeting.plan, people.insider)) == 4
    assert "石晚晴未参加本次测评" in paper(clerk, meeting, "meeting_record")
    assert "石晚晴" in page_text(clerk, "single_meeting", meeting.code)
    upward = said(presidium_report(meeting.plan))
    assert "关于代表述职评议会情况的报告" in upward.replace("\n", "")
    assert "未参加本次测评的有：石晚晴。" in upward
    assert not [words for words in ("1场", "缓期", "待评议") if words in upward]
    address = reverse("correct_tally", args=[meeting.code])
    typed = {name: "" if value is None else value for name, value in clerk.get(address).context["form"].initial.items()}
    confirming(clerk, address, typed | {f"{away}-0": 30, "reason": "漏录一行"})
    assert Result.objects.count() == 2
    assert "未参加" not in paper(clerk, meeting, "meeting_record")


def test_the_hour_outlives_another_day_and_no_meeting_is_proposed_for_midnight(clerk):
    meeting = hold(clerk, reporting="柳承安", hour="14:30")
    assert clerk.get(reverse("record_tally", args=[meeting.code])).context["form"]["held_at"].value() == time(14, 30)
    record(clerk, meeting, 30, (30,))
    assert clerk.get(reverse("hold_meeting"), {"like": meeting.code}).context["form"]["hour"].value() == time(9)


def test_the_picture_and_the_result_sheet_are_of_the_day_of_the_meeting(clerk):
    meeting = hold(clerk, reporting="柳承安", day=day(-1), rule="majority")
    record(clerk, meeting, 30, (7, 19, 4), held_on=day(-1))
    assert result_sheet(meeting).made_on == day(-1)
    picture = page_text(clerk, "result_picture", meeting.code)
    for words in (meeting.title, f"{day(-1).month}月{day(-1).day}日", ">7<", ">19<", ">4<", "测评结果<"):
        assert words in picture
    assert picture.count(">基本满意<") == 2  # the heading, and the grade awarded


def test_typed_ballots_of_a_deputy_on_the_roster(clerk, people):
    mandate = people.deputy_mandate
    meeting = hold(clerk, reporting=mandate.deputy.name, day=day(0))
    typed = sheet(meeting, ballots="1\n1\n2\n1\n1", due=5, present=5, issued=5, returned="")
    confirming(clerk, reverse("record_tally", args=[meeting.code]), typed)
    duty_file = page_text(clerk, "duty_file", mandate.pk)
    assert "没有要改的问题" not in duty_file
    assert "逐张登记一次" in duty_file
    for words in (said(presidium_report(meeting.plan)), said(result_bulletin(meeting.plan))):
        assert [way for way in ("纸质投票", "人工计票", "逐张登记") if way in words] == []
    assert f"<dt>已述职年度</dt><dd>{meeting.plan.year}</dd>" in page_text(clerk, "deputy", mandate.deputy_id)
    assert "已述职年度" in page_text(clerk, "deputies")


@pytest.mark.parametrize(
    ("way", "notice", "tellers"), [("paper", "电话：", 2), ("phone", "携带智能手机", 0), ("both", "也可填写纸质", 2)]
)
def test_the_pack_fits_the_way_of_voting(clerk, way, notice, tellers):
    meeting = hold(clerk, voting_by=way, voters="5")
    words = pack(clerk, meeting)
    assert notice in words
    assert "弃权____票，无效____票" in words
    assert blank_result_sheet(meeting).signers == ("计票人",) * tellers + ("监票人", "总监票人")
    assert len(sign_in_sheet(meeting).people) == 5 + 6 + 3


def test_an_office_without_a_term_is_asked_for_it_and_keeps_its_table(clerk, people):
    Term.objects.filter(congress=people.town).update(ended_on=day(-2))
    assert clerk.get(reverse("add_deputy")).url.startswith(reverse("open_term"))
    table = "人大代表名册\n姓名\t性别\t代表小组\n林新雨\t女\t第一代表小组"
    asked = clerk.post(reverse("import_roster"), {"pasted": table}, follow=True)
    address = asked.redirect_chain[-1][0]
    assert "表格已保存" in asked.text
    assert clerk.post(address, {"number": 99}).status_code == 422
    preview = clerk.post(address, {"number": 99, "started_on": day(-1)}, follow=True)
    assert preview.context["preview"].kind == "deputies"
    assert "林新雨" in preview.text


def test_a_single_meeting_does_not_show_that_another_deputy_does_not_report(clerk, people):
    record(clerk, hold(clerk, reporting="柳承安", day=day(0)), 30, (20, 10))
    assert "未列入当年述职名单" not in page_text(clerk, "duty_file", people.deputy_mandate.pk)


def test_a_correction_promises_no_letter_where_there_is_none(clerk):
    meeting = hold(clerk, reporting="柳承安", day=day(0))
    record(clerk, meeting, 30, (20, 10))
    corrected = sheet(meeting, (10, 18), reason="录反", corrects=meeting.tallies.get().pk)
    page = clerk.get(confirming(clerk, reverse("correct_tally", args=[meeting.code]), corrected).url, follow=True)
    assert ("已更正。" in page.text, "异议期限重新计算" in page.text) == (True, False)
    report = said(presidium_report(meeting.plan))
    assert ("会上曾宣布测评结果" in report, "告知" in report) == (True, False)


def test_a_typed_name_may_be_the_deputy_whom_the_year_left_out(people, signed_in, time_machine):
    time_machine.move_to("2026-10-12 09:00+08:00")  # the file omits the first weeks of a year beyond the term
    clerk, mandate = signed_in(people.insider), people.deputy_mandate
    make_plan(people.town, year=day(0).year)
    assert "未列入当年述职名单" in page_text(clerk, "duty_file", mandate.pk)
    hold(clerk, reporting=mandate.deputy.name, day=day(0), from_roster="")
    assert "未列入当年述职名单" not in page_text(clerk, "duty_file", mandate.pk)
