"""民生实事: projects are chosen, and do not speak."""

import re
from dataclasses import replace
from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.papers import render
from documents.vocabulary import reword
from evaluation.cycle.archive.actions.seal_bundle import seal_bundle
from evaluation.cycle.archive.errors import StillRunning
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.archive.unfinished import unfinished
from evaluation.cycle.meeting.models import Meeting, RecordedTally
from evaluation.cycle.meeting.papers.minutes import meeting_summary
from evaluation.cycle.plan.actions.editing import add_step
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.tally.actions import sheet_of
from evaluation.cycle.single.forms import usual_title
from tests.evaluation.cycle.archive.kept import run_comparisons
from tests.evaluation.cycle.ballots.counted import add_vote, page_text, record, totals
from tests.evaluation.cycle.single.typed import answers, confirming, day, hold, pack, paper, words_in
from tests.golden.reading_back import lines_of


def tied_projects(clerk):
    typed = {"subjects": "matter", "ballot_kind": "choose", "seats": 2, "evaluators": "committee"}
    meeting = hold(clerk, title=usual_title(), reporting="修路\n养老\n托育", day=day(0), **typed)
    assert "表决票" in pack(clerk, meeting).splitlines()
    record(clerk, meeting, 30, (25,), (16,), (16,))
    return meeting


@pytest.mark.slow
def test_the_papers_of_a_choice_say_what_happened(clerk):
    meeting = tied_projects(clerk)
    assert meeting.title.endswith("年票决会")
    minutes = paper(clerk, meeting, "meeting_record")
    assert "列入会议议程的候选项目：修路、养老、托育。" in minutes
    assert "汇报。" not in minutes + "".join(lines_of(render(presidium_report(meeting.plan))))
    record(clerk, add_vote(clerk, meeting, run_off="yes"), 30, (13,), (17,))
    sheet = clerk.get(reverse("paper", args=[meeting.plan.code, f"result_sheet-{meeting.code}"]))
    words = "\n".join(lines_of(sheet.content))
    assert all(part in words for part in ("票决结果报告单", "修路", "再次投票得票", "17", "13"))
    assert all(part in page_text(clerk, "result_picture", meeting.code) for part in ("票决结果", ">17<"))
    assert unfinished(meeting.plan).running == []


@pytest.mark.slow
def test_sealing_warns_of_an_open_tie(clerk, people):
    plan = tied_projects(clerk).plan
    add_step(plan=plan, name="archive", by=people.insider)
    with pytest.raises(StillRunning, match=r"并列待定.*养老、托育"):
        seal_bundle(plan=plan, by=people.insider)
    assert seal_bundle(plan=plan, by=people.insider, cut_off=True).sha256


def test_units_are_not_counted_as_people():
    assert reword("口头述职%(oral)s名，书面述职%(written)s名。", "department").count("s个") == 2


@pytest.mark.slow
def test_the_announcement_waits_for_the_run_off_and_names_only_what_was_chosen(clerk):
    meeting = tied_projects(clerk)
    assert "票决结果公告" not in page_text(clerk, "single_meeting", meeting.code)
    record(clerk, add_vote(clerk, meeting, run_off="yes"), 30, (13,), (17,))
    assert "票决结果公告" in page_text(clerk, "single_meeting", meeting.code)
    assert "确定下列项目：\n1.修路\n2.托育\n现予公告。" in paper(clerk, meeting, "decision_notice")
    assert {"decision_rules", "decision_notice"} <= set(meeting.plan.copies_kept.values_list("kind", flat=True))


@pytest.mark.slow
def test_the_tally_of_a_run_off_asks_for_no_correction_while_the_worker_is_behind(clerk):
    meeting = tied_projects(clerk)
    run_comparisons()
    record(clerk, add_vote(clerk, meeting, run_off="yes"), 30, (13,), (17,))
    assert not clerk.get(reverse("single_meeting", args=[meeting.code])).context["outdated"]
    assert "更正件" not in paper(clerk, meeting, "result_sheet")


@pytest.mark.slow
def test_a_vote_on_projects_asks_who_holds_it_and_is_named_for_the_year_of_its_day(clerk):
    address = reverse("hold_meeting", query={"for": "projects"})
    form = clerk.get(address).context["form"]
    assert [box.data["value"] for box in form["held_by"]] == ["session", "organiser"]
    assert "held_by" not in [field.name for field in form.folded]
    next_year = day(0).replace(year=day(0).year + 1, month=1, day=1)
    typed = answers(subjects="matter", ballot_kind="choose", seats=2, evaluators="", day=next_year)
    typed |= {"title": form["title"].value(), "reporting": "修路\n养老\n托育"}
    asked = clerk.post(reverse("hold_meeting"), typed).context["form"]
    assert list(asked.errors) == ["confirmed"], asked.errors
    assert "不按人民代表大会会议" in str(asked["confirmed"])
    page = clerk.post(address, typed | {"held_by": "session"}, follow=True)
    assert page.context["meeting"].title == f"{next_year.year}年民生实事项目票决会"


@pytest.mark.slow
def test_a_run_off_is_not_dated_before_its_first_vote(clerk):
    meeting = tied_projects(clerk)
    later = timezone.now() + timedelta(hours=7)
    Meeting.objects.update(starts_at=later)
    assert add_vote(clerk, meeting, run_off="yes").starts_at == later


@pytest.mark.slow
def test_the_summary_of_a_meeting_named_for_its_vote_does_not_repeat_it(clerk):
    meeting = tied_projects(clerk)
    assert "开展票决" not in replace(meeting_summary(meeting), title="民生实事项目票决").business


@pytest.mark.slow
def test_projects_chosen_last_december_keep_the_year_that_was_shown(clerk):
    title = clerk.get(reverse("hold_meeting", query={"for": "projects"})).context["form"]["title"].value()
    december = day(0).replace(year=day(0).year - 1, month=12, day=10)
    assert hold(clerk, title=title, day=december, subjects="matter", reporting="修路\n养老").title == title


@pytest.mark.slow
def test_the_attached_table_names_the_vote_once(clerk):
    report = replace(presidium_report(tied_projects(clerk).plan), title="民生实事项目票决")
    assert report.table_title == "民生实事项目票决情况表"


@pytest.mark.slow
def test_the_winners_of_a_run_off_stand_in_the_order_of_its_votes(clerk):
    typed = {"subjects": "matter", "ballot_kind": "choose", "seats": 2, "evaluators": "committee"}
    meeting = hold(clerk, title=usual_title(), reporting="修路\n养老\n托育", day=day(0), **typed)
    record(clerk, meeting, 30, (18,), (18,), (18,))
    record(clerk, add_vote(clerk, meeting, run_off="yes"), 30, (17,), (28,), (9,))
    assert "1.养老\n2.修路\n现予公告。" in paper(clerk, meeting, "decision_notice")


@pytest.mark.slow
@pytest.mark.time_machine("2027-06-15 10:00+08:00")  # yesterday is in the same year
def test_a_run_off_of_the_same_day_follows_a_corrected_day(clerk):
    meeting = tied_projects(clerk)
    record(clerk, add_vote(clerk, meeting, run_off="yes"), 30, (13,), (17,))
    address = reverse("correct_tally", args=[meeting.code])
    typed = {
        "corrects": clerk.get(address).context["form"]["corrects"].value(),
        "reason": "日期录错",
        "place": "影剧院",
    }
    confirming(clerk, address, totals(meeting, 30, (25,), (16,), (16,), held_on=day(-1), **typed))
    assert list(Meeting.objects.values_list("starts_at__date", "place")) == [(day(-1), "影剧院")] * 2
    assert meeting.additions.get().tallies.get().notified_on == day(-1)


@pytest.mark.slow
@pytest.mark.parametrize("first", [25, 26])
def test_a_corrected_name_and_place_reach_the_run_off_and_the_archive(clerk, first):
    meeting = tied_projects(clerk)
    record(clerk, add_vote(clerk, meeting, run_off="yes"), 30, (13,), (17,))
    address = reverse("correct_tally", args=[meeting.code])
    typed = {"corrects": clerk.get(address).context["form"]["corrects"].value(), "reason": "录错", "place": "影剧院"}
    confirming(clerk, address, totals(meeting, 30, (first,), (16,), (16,), title="实事票决会", **typed))
    again = meeting.additions.get()
    assert (again.title, again.place, again.plan.title) == ("实事票决会（再次投票）", "影剧院", "实事票决会")
    assert "托育得17票、养老得13票" in paper(clerk, meeting, "meeting_record")


@pytest.mark.slow
@pytest.mark.time_machine("2027-06-15 10:00+08:00")  # yesterday is in the same year
def test_a_run_off_dated_before_the_tie_is_questioned(clerk):
    again = add_vote(clerk, tied_projects(clerk), run_off="yes")
    page = clerk.post(reverse("record_tally", args=[again.code]), totals(again, 30, (13,), (17,), held_on=day(-1)))
    assert "早于第一次投票" in page.text
    assert not again.tallies.exists()


@pytest.mark.slow
def test_a_ballot_that_fills_the_one_seat_with_nobody_is_an_abstention(clerk):
    again = add_vote(clerk, tied_projects(clerk), run_off="yes")
    record(clerk, again, 30, (11,), (17,))
    assert [(row.grades, row.blank) for row in sheet_of(again.tallies.get()).totals.rows] == [
        ((11, 17), 2),
        ((17, 11), 2),
    ]


@pytest.mark.slow
def test_the_name_of_a_meeting_on_paper_is_changed_afterwards_where_its_place_is(clerk):
    meeting = tied_projects(clerk)
    clerk.post(reverse("change_meeting", args=[meeting.code]), {"title": "实事票决会", "place": "礼堂", "hour": "9:00"})
    assert Meeting.objects.values_list("title", "place").get() == ("实事票决会", "礼堂")


@pytest.mark.slow
def test_blank_and_invalid_ballots_are_corrected_in_one_place_and_stand_in_the_minutes(clerk):
    again = add_vote(clerk, tied_projects(clerk), run_off="yes")
    record(clerk, again, 30, (11,), (17,))
    form = clerk.get(reverse("correct_tally", args=[again.code])).context["form"]
    assert [field.value() for field in form if field.name.endswith(("-blank", "-invalid"))] == [2, None, None, None]
    assert "再次投票发出30张，收回30张，其中无效票0张、弃权票2张。" in paper(clerk, again.adds_to, "meeting_record")


@pytest.mark.slow
def test_blank_ballots_for_several_seats_are_typed_once_and_missed_if_not(clerk):
    typed = {"subjects": "matter", "ballot_kind": "choose", "seats": 2, "evaluators": "committee"}
    meeting = hold(clerk, title=usual_title(), reporting="修路\n养老\n托育", day=day(0), **typed)
    page = clerk.post(reverse("record_tally", args=[meeting.code]), totals(meeting, 30, (12,), (9,), (4,)))
    assert "请核对弃权" in page.text
    record(clerk, meeting, 30, (12,), (9,), (4,), **{f"{meeting.deputies.first().assessment.code}-blank": 10})
    assert [row.blank for row in sheet_of(meeting.tallies.get()).totals.rows] == [10] * 3


@pytest.mark.slow
def test_announcing_the_run_off_announces_the_whole_result(clerk):
    meeting = tied_projects(clerk)
    again = add_vote(clerk, meeting, run_off="yes")
    record(clerk, again, 30, (13,), (17,))
    Result.objects.update(state="graded", notified_at=None)
    RecordedTally.objects.update(notified_on=None, announced_at_meeting=False)
    clerk.post(reverse("announce_results", args=[again.code]))
    assert set(Result.objects.values_list("state", flat=True)) == {"announced"}
    assert meeting.tallies.get().announced_at_meeting


@pytest.mark.slow
def test_a_slip_of_the_typing_does_not_make_a_keyed_count_one_by_hand(clerk):
    meeting = tied_projects(clerk)
    RecordedTally.objects.update(times_typed=1)
    typed = {"corrects": meeting.tallies.get().pk, "fault": "typing"}
    confirming(clerk, reverse("correct_tally", args=[meeting.code]), totals(meeting, 30, (26,), (16,), (16,), **typed))
    assert [tally.times_typed for tally in meeting.tallies.all()] == [1, 1]


@pytest.mark.slow
@pytest.mark.parametrize(("held_by", "closing"), [("session", "票决结束。"), ("organiser", "现在散会。")])
def test_the_script_leads_to_the_run_off_until_the_tie_is_settled(clerk, held_by, closing):
    def ending():
        script = paper(clerk, meeting, "host_script")
        return "接读再次投票的主持词" in script, "认真组织实施" in script, closing in script

    typed = {"subjects": "matter", "ballot_kind": "choose", "seats": 2, "evaluators": "", "held_by": held_by}
    meeting = hold(clerk, title=usual_title(), reporting="修路\n养老\n托育\n路灯", day=day(0), **typed)
    record(clerk, meeting, 30, (25,), (16,), (16,), (3,))
    assert ending() == (True, False, False)
    run_off = add_vote(clerk, meeting, run_off="yes")
    assert ending() == (True, False, False)
    record(clerk, run_off, 30, (13,), (17,))
    assert ending() == (False, True, True)


@pytest.mark.slow
@pytest.mark.parametrize("page", ["count_ballots", "single_meeting"])
def test_after_a_run_off_the_script_with_figures_has_every_project(clerk, page):
    typed = {"subjects": "matter", "ballot_kind": "choose", "seats": 2, "evaluators": "committee"}
    meeting = hold(clerk, title=usual_title(), reporting="修路\n养老\n托育", day=day(0), **typed)
    pack(clerk, meeting)  # kept with its blanks
    record(clerk, meeting, 30, (25,), (16,), (16,))
    run_off = add_vote(clerk, meeting, run_off="yes")
    record(clerk, run_off, 29, (12,), (17,))
    for vote in (meeting, run_off):
        [link] = re.findall(r'href="([^"]+)">填好票数的主持词', clerk.get(reverse(page, args=[vote.code])).text)
        script = words_in(clerk.get(link))
        assert "修路：赞成25票" in script
        rest = script.partition("再次投票计票完毕后")[2]
        assert re.search("共发出表决票29张.*托育：赞成17票.*确定的项目是：修路；托育.*现在散会", rest, re.DOTALL)


@pytest.mark.slow
def test_the_chair_is_led_from_a_tie_to_the_chosen_projects_and_the_close(clerk):
    def read_out(vote):
        read = page_text(clerk, "count_ballots", vote.code)
        chosen = re.findall("确定的项目是：(.*?)。", read)
        return (
            re.findall(r"收回(\d+)张", read),
            re.findall(r"赞成(\d+)票", read),
            chosen,
            *(words in read for words in ("现在对并列者进行", "现在散会")),
        )

    typed = {"subjects": "matter", "ballot_kind": "choose", "seats": 2, "evaluators": "committee"}
    meeting = hold(clerk, title=usual_title(), reporting="养老\n托育\n修路", day=day(0), **typed)
    record(clerk, meeting, 30, (16,), (16,), (25,))
    assert read_out(meeting) == (["30"], ["16", "16", "25"], [], True, False)
    second = add_vote(clerk, meeting, run_off="yes")
    record(clerk, second, 28, (14,), (14,))
    assert read_out(second) == (["28"], ["14", "14"], [], True, False)
    third = add_vote(clerk, meeting, run_off="yes")
    record(clerk, third, 29, (12,), (17,))
    assert read_out(third) == (["29"], ["12", "17"], ["修路；托育"], False, True)
    assert "确定的项目是：修路；托育。" in paper(clerk, meeting, "host_script")
