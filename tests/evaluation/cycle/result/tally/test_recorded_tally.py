"""A meeting that was counted by hand is entered from its signed sheet, and corrected."""

import re
from dataclasses import replace
from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from documents.papers import render
from evaluation.base.core.errors import ChangedMeanwhile, NotYourself
from evaluation.base.core.models import Notice, Scan
from evaluation.base.roster.actions.mandates import end_mandate
from evaluation.cycle.meeting.actions.change import correct_name
from evaluation.cycle.meeting.actions.follow import follow_seats
from evaluation.cycle.meeting.actions.vote_steps import open_vote
from evaluation.cycle.meeting.errors import BeingEvaluated
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.papers.minutes import meeting_record
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.plan.errors import NotUnderWay
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.result.actions import acknowledge_result, announce_results, raise_objection
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.results import feedback_letter, result_sheet, tally_sheet
from evaluation.cycle.result.queries import last_day_to_object, meeting_of, results_of
from evaluation.cycle.result.tally.actions import correct_tally, record_held_meeting, record_tally, sheet_of
from evaluation.cycle.result.tally.errors import (
    AlreadyRecorded,
    CannotLeaveOut,
    RatedElsewhere,
    SheetRefused,
    VoteWasOpened,
)
from evaluation.cycle.result.tally.signed_sheet import _in_days
from evaluation.cycle.result.telling.actions import hand_over_letter
from tests.evaluation.cycle.meeting.hall import PIN
from tests.evaluation.cycle.result.sheets import days_ago, signed_sheet, typed
from tests.factories import make_assessment, make_plan
from tests.golden.reading_back import lines_of
from tests.tabs import Tab
from voting.actions.begin_trial import begin_trial
from voting.actions.void_poll import void_poll
from voting.models import Poll
from voting.specs import Actor, SecondOfficer
from voting.states import Role

pytestmark = pytest.mark.slow
HELD = reverse("record_held_meeting")


@pytest.fixture
def trio(people):
    """A plan that announces its results, with `deputy`, `other_deputy` and `colleague`; nothing else is entered."""
    plan = make_plan(people.town, announce="on_the_spot", scale=["称职", "不称职"], warnings=[], peers_review=True)
    return [make_assessment(plan, m) for m in (people.deputy_mandate, people.other_mandate, people.leader_mandate)]


def test_one_page_enters_a_meeting_of_which_nothing_was_known(trio, people, signed_in):
    ours, other, absent = trio
    clerk = signed_in(people.insider)
    assert "唐小溪 · 称职" in clerk.get(HELD).text
    scan = SimpleUploadedFile("计票单.pdf", b"%PDF-1.4 signed")
    more = {f"{other.code}-row": "written", f"{other.code}-blank": "２", f"{absent.code}-0": ""}
    page = clerk.post(
        HELD, typed({ours: (16, 13), other: (15, 12)}, notified="at_meeting", scans=scan, **more), follow=True
    )
    meeting = Meeting.objects.get()
    assert (meeting.state, timezone.localdate(meeting.starts_at), meeting.host_name) == ("closed", days_ago(20), "祝溪")
    assert list(
        Result.objects.values_list("assessment", "grade", "abstained", "invalid_rows", "assessment__delivery")
    ) == [
        (ours.pk, "称职", 0, 1, "oral"),
        (other.pk, "不称职", 2, 1, "written"),
    ]
    result = Result.objects.get(assessment=ours)
    assert (result.state, result.signed_by, result.valid) == ("announced", "纪漂、季数、简票、王兰", 29)
    assert timezone.localdate(result.notified_at) == days_ago(20)
    assert timezone.localdate(result.notified_entered_at) == days_ago(0)
    assert not Poll.objects.exists()
    own = signed_in(people.deputy).get(reverse("result", args=[ours.code]))
    for shown in (page, own):
        assert "据签字计票统计表录入" in shown.text
        assert not any(claim in shown.text for claim in ("校验码", "票册", "SHA"))
    stored = Scan.objects.get()
    address = reverse("recording_scan", args=[stored.recording.code, stored.pk])
    assert address in page.text
    readers = people.insider, people.presidium, people.deputy, people.teller
    answers = [signed_in(who).get(address) for who in readers]
    assert [answer.status_code for answer in answers] == [200, 200, 404, 404]
    assert {answer.getvalue() for answer in answers[:2]} == {b"%PDF-1.4 signed"}


def test_what_is_wrong_is_said_in_its_cell_and_nothing_typed_is_lost(trio, people, signed_in):
    ours, clerk = trio[0], signed_in(people.insider)
    row = f"{ours.code}-row"
    for change, cell, words in [
        ({"held_on": days_ago(-1)}, "held_on", "还未到"),
        ({"held_on": "2025-11-20"}, "held_on", "核对年份"),
        ({"present": 33}, "present", "多于应到"),
        ({"issued": 32}, "issued", "签到册"),
        ({"issued": 29}, "returned", "重新测评"),
        ({f"{ours.code}-1": 14}, f"{ours.code}-0", "本行合计31票"),
        ({f"{ours.code}-1": 14, f"{ours.code}-invalid": 0}, f"{ours.code}-invalid", "不少于1"),
        ({f"{ours.code}-1": "十三"}, f"{ours.code}-1", "整数"),
        ({row: "not_rated"}, row, "本行填有票数"),
        ({"scrutineers": "、"}, "scrutineers", "监票人"),
        ({"notified": "later"}, "notified_on", "日期"),
        ({"notified": "later", "notified_on": days_ago(21)}, "notified_on", "早于会议"),
        ({"notified": "later", "notified_on": days_ago(-1)}, "notified_on", "还未到"),
    ]:
        page = clerk.post(HELD, typed({ours: (16, 13)}, **change))
        assert (page.status_code, list(page.context["form"].errors)) == (422, [cell])
        assert words in page.context["form"].errors[cell][0]
        assert all(f'value="{value}"' in page.text for value in ("16", "村委会", "纪漂，季数"))
    assert not Meeting.objects.exists()
    assert clerk.post(HELD, typed({ours: (16, 13)}, held_on=days_ago(0))).status_code == 302


def test_the_action_itself_refuses_the_rated_a_second_sheet_and_a_sealed_year(trio, people):
    ours, _other, leader = trio
    plan, by = ours.plan, people.insider
    with pytest.raises(NotYourself):
        record_held_meeting(plan=plan, sheet=signed_sheet([ours, leader]), by=people.colleague)
    with pytest.raises(SheetRefused):
        record_held_meeting(plan=plan, sheet=signed_sheet([ours], best=30), by=by)
    assert not Meeting.objects.exists()
    tally = record_held_meeting(plan=plan, sheet=signed_sheet([ours, leader]), by=by)
    with pytest.raises(RatedElsewhere):
        record_held_meeting(plan=plan, sheet=signed_sheet([ours]), by=by)
    with pytest.raises(AlreadyRecorded):
        record_tally(meeting=tally.meeting, sheet=signed_sheet([ours]), by=by)
    correction = {"meeting": tally.meeting, "corrects": tally.pk, "sheet": signed_sheet([ours]), "reason": "误录"}
    with pytest.raises(BeingEvaluated):
        correct_tally(**correction, by=people.colleague)
    Plan.objects.update(state="cancelled")
    with pytest.raises(NotUnderWay):
        correct_tally(**correction, by=by)
    Plan.objects.update(state="sealed")
    with pytest.raises(NotUnderWay):
        record_held_meeting(plan=plan, sheet=signed_sheet([trio[1]]), by=by)


def test_a_vote_that_was_only_prepared_gives_way(hall, signed_in):
    here = hall().prepare().call()
    begin_trial(poll=here.poll, by=Actor("何清", Role.ORGANISER, "test"))
    clerk, (first, second) = signed_in(here.by), here.assessments
    page = clerk.get(HELD, follow=True)
    address = reverse("record_tally", args=[here.meeting.code])
    assert page.redirect_chain == [(address, 302)]
    forgotten = clerk.post(address, typed({first: (29,)}))
    assert list(forgotten.context["form"].errors) == [f"{second.code}-0"]
    clerk.post(address, typed({first: (29,)}, **{f"{second.code}-row": "not_rated"}))
    assert (here.fresh().state, here.meeting.poll_code, here.meeting.deputies.get().assessment) == ("closed", "", first)
    assert (Result.objects.get().state, tally_of(here.meeting).voided_poll) == ("graded", "")
    assert Poll.objects.get().state == "void"


def test_an_opened_vote_must_be_voided_first(hall):
    here = hall().to_speeches().speak().hand_out().do("slips")
    open_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    sheet, poll = signed_sheet(here.assessments), here.poll
    with pytest.raises(VoteWasOpened):
        record_tally(meeting=here.meeting, sheet=sheet, by=here.by)
    chief = Actor("总监", Role.CHIEF, officer_id=here.keys[0].officer_id)
    void_poll(poll=poll, by=chief, second=SecondOfficer(here.keys[1].officer_id, PIN), reason="断网")
    assert record_tally(meeting=here.meeting, sheet=sheet, by=here.by).voided_poll == poll.code
    assert Result.objects.count() == 2
    first, second = here.assessments
    again = {"corrects": tally_of(here.fresh()).pk, "reason": "另一名代表改日测评", "by": here.by}
    correct_tally(meeting=here.meeting, sheet=signed_sheet([first]), **again)
    own = record_held_meeting(plan=here.plan, sheet=signed_sheet([second], held_on=days_ago(1)), by=here.by).meeting
    assert [results_of(meeting).get().assessment for meeting in (here.meeting, own)] == [first, second]
    assert meeting_of(second) == own


def test_a_correction_speaks_of_no_time_to_object_where_the_plan_has_none(trio, people, signed_in):
    ours, other, leader = trio
    ours.plan.parameters["objections"] = {"value": False, "source": "local"}
    ours.plan.save()
    clerk, rows = signed_in(people.insider), {ours: (13, 16), other: (20, 9), leader: (29, 0)}
    clerk.post(HELD, typed(rows, notified="at_meeting"))
    first = tally_of(Meeting.objects.get())
    swapped = typed(rows | {ours: (16, 13)}, notified="at_meeting", corrects=first.pk, reason="两栏录反")
    swapped["fault"] = "sheet"
    page = clerk.post(reverse("correct_tally", args=[first.meeting.code]), swapped, follow=True).text
    assert ("请将新的反馈意见书送交唐小溪。" in page, "异议期限" in page) == (True, False)


def test_a_correction_keeps_the_old_figures_and_tells_again_whom_it_concerns(trio, people, signed_in):
    ours, other, leader = trio
    clerk, rows = signed_in(people.insider), {ours: (13, 16), other: (20, 9), leader: (29, 0)}
    clerk.post(HELD, typed(rows, notified="at_meeting"))
    first = tally_of(Meeting.objects.get())
    raise_objection(result=Result.objects.get(assessment=ours), text="票数录反了", by=people.deputy)
    acknowledge_result(result=Result.objects.get(assessment=other), by=people.other_deputy)
    Result.objects.update(notified_entered_at=timezone.now() - timedelta(days=19))
    for told in Result.objects.all():
        hand_over_letter(result=told, day=days_ago(19), by=people.insider)
    assert last_day_to_object(Result.objects.get(assessment=leader)) < days_ago(0)
    address = reverse("correct_tally", args=[first.meeting.code])
    assert clerk.get(address).context["form"][f"{ours.code}-1"].value() == 16
    same = {"notified": "at_meeting", "corrects": first.pk, "fault": "sheet"}
    assert "完全相同" in clerk.post(address, typed(rows, **same, reason="试")).text
    swapped = typed(rows | {ours: (16, 13)}, **same)
    assert clerk.post(address, swapped).status_code == 422, "without a reason"
    page = clerk.post(address, swapped | {"reason": "两栏录反"}, follow=True)
    assert "唐小溪的异议期限重新计算" in page.text
    second = tally_of(first.meeting)
    assert (second.corrects, first.rows.first().counts, second.rows.first().counts) == (first, [13, 16], [16, 13])
    result, unchanged = Result.objects.get(assessment=ours), Result.objects.get(assessment=other)
    assert (result.grade, result.state, unchanged.state, unchanged.tally) == (
        "称职",
        "announced",
        "acknowledged",
        second,
    )
    assert (timezone.localdate(result.notified_at), timezone.localdate(result.notified_entered_at)) == (
        days_ago(20),
        days_ago(0),
    )
    assert list(Notice.objects.filter(about__startswith="result.corrected").values_list("user", flat=True)) == [
        people.deputy.user_id
    ]
    assert "两栏录反" in result.objections.get().answer
    assert last_day_to_object(unchanged) < days_ago(0) < last_day_to_object(result)
    raise_objection(result=result, text="仍有异议", by=people.deputy)
    own = signed_in(people.deputy).get(reverse("result", args=[ours.code])).text
    assert "更正前的票数" in own
    assert "阿依古丽" not in own
    assert "两栏录反" not in signed_in(people.other_deputy).get(reverse("result", args=[other.code])).text
    again = {"meeting": first.meeting, "reason": "误录", "by": people.insider}
    with pytest.raises(ChangedMeanwhile):
        correct_tally(corrects=first.pk, sheet=signed_sheet(trio), **again)
    with pytest.raises(CannotLeaveOut):
        correct_tally(corrects=second.pk, sheet=signed_sheet([other]), **again)
    correct_tally(corrects=second.pk, sheet=signed_sheet([ours, other]), **again)
    assert not Result.objects.filter(assessment=leader).exists()
    assert Notice.objects.filter(about__startswith="result.withdrawn", user=people.colleague.user).exists()


def test_two_corrections_of_different_rows_are_both_kept(trio, people, signed_in):
    ours, other, leader = trio
    clerk = signed_in(people.insider)
    clerk.post(HELD, typed({ours: (13, 16), other: (20, 9), leader: (29, 0)}))
    opened = Tab(clerk, reverse("correct_tally", args=[Meeting.objects.get().code]), "corrects")
    opened = opened.enter("fault", "typing").enter("reason", "录反")
    assert opened.copy().enter(f"{ours.code}-0", "16").enter(f"{ours.code}-1", "13").press().refusal == ""
    told = opened.enter(f"{other.code}-0", "9").enter(f"{other.code}-1", "20").press()
    assert ("现已保存为“16”" in told.refusal, told.press().refusal) == (True, "")
    assert [row.counts for row in tally_of(Meeting.objects.get()).rows.all()] == [[16, 13], [9, 20], [29, 0]]


def test_results_that_were_not_announced_wait_for_the_button(trio, people, signed_in):
    tally = record_held_meeting(plan=trio[0].plan, sheet=signed_sheet(trio, held_on=days_ago(3)), by=people.insider)
    page = reverse("results", args=[tally.meeting.code])
    assert signed_in(people.deputy).get(page).context["rows"] == []
    assert signed_in(people.insider).get(page).context["leads"]
    announce_results(meeting=tally.meeting, by=people.insider)
    tally.refresh_from_db()
    assert (tally.notified_on, tally.announced_at_meeting) == (days_ago(0), False)
    earlier = replace(sheet_of(tally), notified_on=days_ago(2))
    correct_tally(meeting=tally.meeting, corrects=tally.pk, sheet=earlier, reason="日期有误", by=people.insider)
    for result in Result.objects.all():
        assert (result.state, timezone.localdate(result.notified_at)) == ("announced", days_ago(2))
        assert timezone.localdate(result.notified_entered_at) == days_ago(0), "the time to object is not shortened"


def test_a_long_plan_asks_first_who_was_rated(trio, people, signed_in, monkeypatch):
    monkeypatch.setattr("evaluation.cycle.result.views.tally.UNCHOSEN", 2)
    clerk = signed_in(people.insider)
    assert clerk.get(HELD).context["offered"] == trio
    assert clerk.get(HELD, {"deputy": [trio[1].code]}).context["form"].deputies == [trio[1]]


def test_the_wall_needs_a_sign_in_after_the_day(trio, people, signed_in, client):
    sheet = signed_sheet(trio, held_on=days_ago(3), notified_on=days_ago(3), announced_at_meeting=True)
    tally = record_held_meeting(plan=trio[0].plan, sheet=sheet, by=people.insider)
    wall = reverse("wall", args=[tally.meeting.code]) + "?table=0"
    assert "唐小溪" in client.get(wall).text
    tally.meeting.tallies.update(recorded_at=timezone.now() - timedelta(days=1))
    assert "唐小溪" not in client.get(wall).text
    assert "唐小溪" in signed_in(people.insider).get(wall).text


def test_a_result_read_out_under_a_private_rule_is_not_said_to_be_told_afterwards(people, signed_in):
    plan = make_plan(people.town, announce="private")
    about = make_assessment(plan, people.deputy_mandate)
    sheet = signed_sheet([about], held_on=days_ago(3), notified_on=days_ago(3), announced_at_meeting=True)
    record_held_meeting(plan=plan, sheet=sheet, by=people.insider)
    page = signed_in(people.insider).get(reverse("result", args=[about.code])).text
    assert Result.objects.get().state == "fed_back"
    assert "当场宣布" in page
    assert "会后反馈" not in page


def test_a_written_report_needs_no_row_where_the_plan_has_no_vote_on_it(people, signed_in):
    plan = make_plan(people.town, written_on_ballot=False)
    ours, other = (make_assessment(plan, mandate) for mandate in (people.deputy_mandate, people.leader_mandate))
    clerk, sheet = signed_in(people.insider), typed({ours: (29,)}, **{f"{other.code}-row": "written"})
    clerk.post(HELD, sheet)
    tally = tally_of(Meeting.objects.get())
    assert (Result.objects.get().assessment, sheet_of(tally).unrated) == (ours, (other,))
    assert [row.name for row in meeting_record(tally.meeting).written] == ["苏映荷"]
    correct_name(meeting=tally.meeting, was="唐小溪", now="唐小西", by=people.insider)
    for paper in (result_sheet, tally_sheet):
        assert "唐小西，原误作“唐小溪”" in "".join(lines_of(render(paper(tally.meeting))))


def test_an_unrated_written_report_belongs_to_the_meeting_of_its_own_group(people, signed_in):
    plan = make_plan(people.town, written_on_ballot=False)
    mandates = people.deputy_mandate, people.leader_mandate, people.other_mandate
    ours, beside, elsewhere = (make_assessment(plan, mandate) for mandate in mandates)
    plan.assessments.exclude(pk=ours.pk).update(delivery="written")
    as_shown = {f"{about.code}-row": "written" for about in (beside, elsewhere)}
    signed_in(people.insider).post(HELD, typed({ours: (29,)}, **as_shown))
    assert sheet_of(tally_of(Meeting.objects.get())).unrated == (beside,)


def test_a_meeting_that_took_the_written_report_of_another_group_is_no_group_s_own(people, signed_in):
    plan = make_plan(people.town, written_on_ballot=False)
    ours, theirs = (make_assessment(plan, mandate) for mandate in (people.deputy_mandate, people.other_mandate))
    signed_in(people.insider).post(HELD, typed({ours: (29,)}, **{f"{theirs.code}-row": "written"}))
    meeting = Meeting.objects.get()
    assert (meeting.group, sheet_of(tally_of(meeting)).unrated) == (None, (theirs,))


def test_a_resignation_entered_first_does_not_keep_an_earlier_meeting_from_being_entered(trio, people):
    plan, mandate = trio[0].plan, people.deputy_mandate
    end_mandate(mandate=mandate, ended_on=days_ago(3), reason="辞职", by=people.insider)
    with pytest.raises(RatedElsewhere):
        record_held_meeting(plan=plan, sheet=signed_sheet(trio, held_on=days_ago(3)), by=people.insider)
    record_held_meeting(plan=plan, sheet=signed_sheet(trio, held_on=days_ago(4)), by=people.insider)
    follow_seats()
    assert Result.objects.get(assessment__mandate=mandate).assessment.participation == "active"


@pytest.mark.parametrize(
    ("held", "told", "wrong"),
    [
        (-1, -1, []),
        (0, 0, []),
        (-1, 0, []),
        (1, None, ["held_on"]),
        (-1, 1, ["notified_on"]),
        (-1, -2, ["notified_on"]),
    ],
)
def test_deputies_are_told_between_the_meeting_and_today(people, held, told, wrong):
    today = timezone.localdate()
    notified_on = None if told is None else today + timedelta(told)
    days = SimpleNamespace(
        held_on=today + timedelta(held), notified_on=notified_on, announced_at_meeting=False, deputies=()
    )
    assert [mistake.field for mistake in _in_days(days, make_plan(people.town, year=2025))] == wrong


def test_a_deputys_report_and_rectification_link_to_their_own_result_once_it_is_told(trio, people, signed_in):
    ours = trio[0]
    DutyReport.objects.get_or_create(assessment=ours, defaults={"due_on": days_ago(30)})
    tally = record_held_meeting(plan=ours.plan, sheet=signed_sheet(trio, held_on=days_ago(3)), by=people.insider)
    deputy, own = signed_in(people.deputy), reverse("result", args=[ours.code])
    pages = reverse("report", args=[ours.code]), reverse("list_items"), reverse("list_of_items", args=[ours.code])

    def linked():
        return [re.findall(r'href="(/results/\w+/)"', deputy.get(page).text) for page in pages]

    assert linked() == [[], [], []]
    announce_results(meeting=tally.meeting, by=people.insider)
    assert linked() == [[own]] * 3
    assert deputy.get(own).status_code == 200


def test_pages_and_letter_say_by_what_figures_a_pass_mark_was_missed(people, signed_in):
    mark = {"op": "<", "share": "1/2", "base": "returned"}
    plan = make_plan(people.town, scale=["满意", "不满意"], grading=None, warnings=[], poor_votes=mark)
    short, enough = (make_assessment(plan, mandate) for mandate in (people.deputy_mandate, people.other_mandate))
    clerk, why = signed_in(people.insider), "“满意”票14票，未达到收回票数半数（基数为30）。"
    clerk.post(HELD, typed({short: (14, 15), enough: (15, 14)}))
    page = clerk.get(reverse("results", args=[Meeting.objects.get().code])).text
    assert (why in page, page.count("未达到")) == (True, 1)
    assert why in clerk.get(reverse("result", args=[short.code])).text
    assert [feedback_letter(Result.objects.get(assessment=about)).warning for about in (short, enough)] == [why, ""]
