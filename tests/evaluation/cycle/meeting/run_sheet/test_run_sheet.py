"""The run sheet: order, conditions, undoing, taking over, scrutineers, minutes, a second round."""

from collections.abc import Callable
from datetime import timedelta

import pytest
from django.utils import timezone

from evaluation.base.roster.errors import NotAllowed
from evaluation.cycle.meeting.actions.attendees import record_leave, sign_in
from evaluation.cycle.meeting.actions.prepare import create_meeting, set_agenda
from evaluation.cycle.meeting.actions.run_sheet import add_remark, change_remark, close_meeting, do_step, undo_step
from evaluation.cycle.meeting.actions.vote import AgreedOfficer, agree_scrutineers, call_vote
from evaluation.cycle.meeting.actions.vote_steps import OfficerPin, PaperCount, end_vote, open_vote
from evaluation.cycle.meeting.errors import (
    CannotUndo,
    EmptyRemark,
    ScrutineersUnfit,
    StepOutOfTurn,
    StepUnknown,
    StepUnmet,
    VoteUnfinished,
    WrongAgenda,
)
from evaluation.cycle.meeting.models import Attendee, Remark
from evaluation.cycle.meeting.papers.script import host_script
from evaluation.cycle.meeting.presenters.acting import acting_at
from evaluation.cycle.meeting.proceedings.paper_facts import where
from evaluation.cycle.meeting.queries import attendance_of, steps_for
from evaluation.cycle.meeting.run_sheet.checks import checks_for
from evaluation.cycle.meeting.states import MeetingState, Presence, RemarkKind
from evaluation.cycle.result.actions import make_results
from evaluation.cycle.result.queries import meeting_of
from tests.evaluation.cycle.meeting.hall import PIN, Hall
from tests.people import People
from voting.actions.void_poll import void_poll
from voting.errors import WrongPin
from voting.models import Officer
from voting.queries.figures import turnout
from voting.states import Role, State

Make = Callable[..., Hall]


def test_the_run_sheet_follows_the_plan(hall: Make) -> None:
    county = hall("county").prepare()
    kinds = [step.key for step in steps_for(county.meeting)]
    assert kinds[:4] == ["sign_in", "quorum", "scrutineers", "box"]
    assert kinds[4:7] == ["report:1", "report:2", "questions"]
    assert kinds[7:] == ["slips", "open_vote", "close_vote", "count", "certify", "announce", "leadership", "close"]


def test_questions_stand_where_the_plan_puts_them(hall: Make) -> None:
    here = hall("town", sequence=["report", "vote", "questions"]).prepare()
    keys = [step.key for step in steps_for(here.meeting)]
    assert keys.index("report:2") < keys.index("private") < keys.index("questions")


@pytest.mark.slow
def test_steps_are_done_in_order_and_once(hall: Make) -> None:
    here = hall().prepare().call().arrive()
    with pytest.raises(StepOutOfTurn):
        here.do("quorum")
    here.do("sign_in")
    assert here.meeting.state == MeetingState.UNDER_WAY
    with pytest.raises(StepOutOfTurn):  # another computer was quicker
        here.do("sign_in")
    with pytest.raises(StepUnknown):
        here.do("report:9")


@pytest.mark.slow
def test_the_last_step_is_taken_back_and_both_stay_on_record(hall: Make) -> None:
    here = hall().prepare().call().arrive().do("sign_in", "quorum")
    with pytest.raises(CannotUndo):
        undo_step(meeting=here.meeting, step="sign_in", by=here.by)
    undo_step(meeting=here.meeting, step="quorum", by=here.people.teller)
    undo_step(meeting=here.meeting, step="sign_in", by=here.by)
    assert here.fresh().state == MeetingState.READY
    assert here.meeting.steps_done.filter(undone_at__isnull=False).count() == 2
    assert here.open_kind == "sign_in"


@pytest.mark.slow
def test_papers_are_dated_by_the_day_on_which_the_meeting_was_held(hall: Make) -> None:
    here = hall().prepare().call().arrive()
    planned = here.meeting.starts_at = timezone.now() + timedelta(days=3)
    here.meeting.save()
    here.do("sign_in")
    assert where(here.fresh())["on"] == timezone.localdate()
    undo_step(meeting=here.meeting, step="sign_in", by=here.by)
    assert here.fresh().starts_at == planned


@pytest.mark.slow
def test_the_host_welcomes_the_guests_who_have_come(hall: Make) -> None:
    here = hall().prepare().call()
    for name in ("林采风", "叶向阳"):
        Attendee.objects.create(meeting=here.meeting, name=name, title="乡镇人大主席")
    assert host_script(here.meeting).guests == "乡镇人大主席林采风、乡镇人大主席叶向阳"
    here.arrive()
    here.meeting.attendees.filter(name="林采风").update(presence=Presence.ABSENT)
    here.meeting.attendees.filter(name="叶向阳").update(presence=Presence.PRESENT)
    assert host_script(here.meeting).guests == "乡镇人大主席叶向阳"


@pytest.mark.slow
def test_an_opened_vote_is_not_undone(hall: Make) -> None:
    here = hall().to_certified("00", "00", "00", "00", "00")
    with pytest.raises(CannotUndo):
        undo_step(meeting=here.meeting, step="certify", by=here.by)


def test_a_deputy_who_cannot_speak_is_passed_over_with_a_reason(hall: Make) -> None:
    here = hall().to_speeches()
    here.do("report:1", skipped="突发疾病，书面述职")
    assert here.meeting.steps_done.get(step="report:1").facts["skipped"] == "突发疾病，书面述职"


@pytest.mark.slow
def test_the_quorum_cannot_be_skipped(hall: Make) -> None:
    here = hall("county").prepare().call().arrive(missing=6).do("sign_in")
    with pytest.raises(StepUnmet):
        here.do("quorum", skipped="算了")


@pytest.mark.slow
@pytest.mark.parametrize("case", ["deputy", "absent", "relative"])
def test_who_may_not_be_a_scrutineer(hall: Make, case: str) -> None:
    here = hall().prepare().call().arrive(missing=1)
    person = {
        "deputy": AgreedOfficer(here.meeting.attendees.get(name="唐小溪"), Role.CHIEF, PIN, no_relative=True),
        "absent": AgreedOfficer(here.voters[0], Role.CHIEF, PIN, no_relative=True),
        "relative": AgreedOfficer(here.voters[1], Role.CHIEF, PIN, no_relative=False),
    }[case]
    if case == "deputy":
        sign_in(attendee=person.attendee, by=here.by)
    with pytest.raises(ScrutineersUnfit):
        agree_scrutineers(meeting=here.meeting, people=[person], by=here.by)


@pytest.mark.slow
def test_everybody_who_may_act_is_named_with_what_it_allows(hall: Make, people: People) -> None:
    here = hall().prepare().call().arrive().do("sign_in", "quorum")
    one = AgreedOfficer(here.voters[-1], Role.CHIEF, PIN, no_relative=True)
    two = AgreedOfficer(here.voters[-2], Role.TELLER, PIN, no_relative=True)
    agree_scrutineers(meeting=here.meeting, people=[one, two], by=here.by)
    told = {person.name: person for person in acting_at(here.meeting, here.poll)}
    assert told[two.attendee.name].office == "计票人"
    assert "录入纸质测评票" in told[two.attendee.name].may
    assert "作废" in told[one.attendee.name].may
    assert "登记后方可" in told[people.teller.user.name].may
    assert "主持会务" in told[people.insider.user.name].may
    assert people.stranger.user.name not in told
    assert people.presidium.user.name not in told


@pytest.mark.slow
def test_one_scrutineer_is_not_enough(hall: Make) -> None:
    here = hall().prepare().call().arrive().do("sign_in", "quorum")
    one = AgreedOfficer(here.voters[0], Role.CHIEF, PIN, no_relative=True)
    agree_scrutineers(meeting=here.meeting, people=[one], by=here.by)
    with pytest.raises(StepUnmet):
        here.do("scrutineers")


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_a_wrong_pin_is_remembered_and_opens_nothing(hall: Make) -> None:
    here = hall().to_speeches().speak().hand_out().do("slips")
    with pytest.raises(WrongPin):
        open_vote(
            meeting=here.meeting, first=OfficerPin(here.keys[0].officer_id, "000001"), second=here.keys[1], by=here.by
        )
    assert Officer.objects.get(pk=here.keys[0].officer_id).wrong_pins == 1
    assert here.poll.state == State.PRINTED
    assert here.open_kind == "open_vote"


@pytest.mark.slow
def test_a_line_lost_in_a_power_cut_is_made_good(hall: Make) -> None:
    """The vote was opened, the line on the run sheet was not written: the step can simply be completed."""
    here = hall().to_speeches().speak().hand_out().do("slips")
    with pytest.raises(StepUnmet):
        here.do("open_vote")
    open_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    here.meeting.steps_done.filter(step="open_vote").delete()
    here.do("open_vote")
    assert here.open_kind == "close_vote"


def test_whoever_leaves_after_drawing_a_slip_was_present_on_every_page(hall: Make) -> None:
    here = hall().to_speeches().speak().hand_out()
    record_leave(attendee=here.voters[0], reason="临时离会", by=here.by)
    figures = attendance_of(here.meeting)
    assert (figures.present, figures.leave) == (turnout(here.poll).present, 0) == (7, 0)
    here.do("slips")


@pytest.mark.slow
def test_before_the_count_the_run_sheet_says_how_far_the_paper_is_typed_in(hall: Make) -> None:
    here = hall().to_speeches().print_paper(5).speak().hand_out().do("slips")
    open_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    end_vote(meeting=here.meeting, first=here.keys[0], paper=PaperCount(issued=5, returned=5), by=here.by)
    (count,) = (step for step in steps_for(here.meeting) if step.kind == "count")
    said = {check.text: check.met for check in checks_for(here.fresh(), count)}
    assert said == {
        "印制15张：发出7张，当众销毁0张；还有8张没有去向，请当众清点销毁，找不到的写明原因": False,
        "票箱内纸质测评票5张，已由两名计票人录入0张": False,
        "已登记计票人0人；纸质测评票须由两名计票人各录一遍": False,
        "测评票已清点完毕": False,
    }


def test_a_meeting_does_not_close_over_an_open_vote(hall: Make) -> None:
    here = hall().to_speeches()
    with pytest.raises(VoteUnfinished):
        close_meeting(meeting=here.meeting, by=here.by)


@pytest.mark.slow
def test_after_a_void_round_the_vote_is_held_again(hall: Make) -> None:
    here = hall().to_speeches().speak().hand_out().do("slips").vote("00", "00", "00", "00", "00")
    first = here.poll
    chief = first.officers.get(pk=here.keys[0].officer_id).actor
    void_poll(poll=first, by=chief, second=here.keys[1].second, reason="收回票数多于发出票数")
    call_vote(meeting=here.meeting, by=here.by)
    assert here.poll.round == 2
    assert here.poll.roll.filter(attendance="present").count() == 7
    assert here.open_kind == "scrutineers"
    here.print().enrol().do("scrutineers", "box").hand_out().do("slips").vote("11", "11", "11", "11", "11").certify()
    assert make_results(meeting=here.meeting, by=here.by)[0].round_number == 2


@pytest.mark.slow
def test_after_a_void_vote_and_a_closed_meeting_the_deputies_can_be_heard_at_another_one(hall: Make) -> None:
    here = hall().to_speeches().speak().hand_out().do("slips").vote("00", "00", "00", "00", "00")
    group, day = here.meeting.group, here.meeting.starts_at + timedelta(days=7)
    other = create_meeting(plan=here.plan, title="重新测评", place="三楼", starts_at=day, group=group, by=here.by)
    with pytest.raises(WrongAgenda):
        set_agenda(meeting=other, assessments=here.assessments, by=here.by)
    chief = here.poll.officers.get(pk=here.keys[0].officer_id).actor
    void_poll(poll=here.poll, by=chief, second=here.keys[1].second, reason="收回票数多于发出票数")
    close_meeting(meeting=here.meeting, by=here.by)
    assert len(set_agenda(meeting=other, assessments=here.assessments, by=here.by)) == 2
    assert here.meeting.deputies.count() == 2, "the void meeting's own record stays whole"
    assert meeting_of(here.assessments[0]) == other


def test_minutes_are_kept_during_and_after_the_meeting(hall: Make) -> None:
    here = hall().to_speeches()
    with pytest.raises(EmptyRemark):
        add_remark(agenda_item=here.place(), kind=RemarkKind.QUESTION, text=" ", by=here.by)
    asked = add_remark(
        agenda_item=here.place(),
        kind=RemarkKind.QUESTION,
        text="村口路灯何时修？",
        raised_by="卢采风",
        by=here.people.teller,
    )
    change_remark(remark=asked, text=asked.text, answer="本月底前", nature="problem", by=here.by)
    assert [r.answer for r in Remark.objects.filter(agenda_item__assessment=here.assessments[0])] == ["本月底前"]
    assert list(Remark.objects.filter(agenda_item__assessment=here.assessments[0]).filter(is_problem=True)) == [asked]
    assert not Remark.objects.filter(agenda_item__assessment=here.assessments[1]).exists()


@pytest.mark.slow
def test_who_reads_does_not_press(hall: Make) -> None:
    here = hall().prepare().call().arrive()
    for who in (here.people.presidium, here.people.deputy, here.people.collector, here.people.superior):
        with pytest.raises(NotAllowed):
            do_step(meeting=here.meeting, step="sign_in", by=who)
