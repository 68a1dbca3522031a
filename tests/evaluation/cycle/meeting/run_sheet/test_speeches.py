"""The leader's remarks, the investigation report and the responses have a place on the agenda and in the record."""

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.papers import render
from evaluation.cycle.meeting.actions.prepare import create_meeting, set_agenda
from evaluation.cycle.meeting.actions.run_sheet import add_speech
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.papers.hall import agenda
from evaluation.cycle.meeting.papers.minutes import meeting_record, meeting_summary
from evaluation.cycle.meeting.papers.script import host_script
from evaluation.cycle.meeting.queries import steps_for
from tests.evaluation.cycle.ballots.counted import record
from tests.evaluation.cycle.review.reviews import running_review
from tests.evaluation.cycle.single.typed import day, hold
from tests.golden.reading_back import lines_of

pytestmark = pytest.mark.slow


def printed(facts):
    return "\n".join(lines_of(render(facts)))


def review_meeting(by):
    plan = running_review(by)
    meeting = create_meeting(plan=plan, title="评议会", place="礼堂", starts_at=timezone.now(), by=by)
    set_agenda(meeting=meeting, assessments=plan.assessments.all(), by=by)
    return meeting


def at_step(meeting, kind, by):
    Meeting.objects.filter(pk=meeting.pk).update(state="under_way")
    for step in steps_for(meeting):
        if step.kind == kind:
            break
        meeting.steps_done.get_or_create(step=step.key, by=by, defaults={"facts": {"delivery": "oral"}})
    meeting.refresh_from_db()


def test_a_review_has_both_on_its_agenda_in_its_script_and_on_its_run_sheet(people):
    meeting = review_meeting(people.insider)
    items, script = printed(agenda(meeting)), printed(host_script(meeting))
    assert items.index("听取调查报告") < items.index("无记名") < items.index("表态发言")
    assert script.index("请调查组报告调查情况") < script.index("请镇水利站") < script.index("作表态发言")
    kinds = [step.kind for step in steps_for(meeting)]
    assert kinds.index("investigation") < kinds.index("report") < kinds.index("certify") < kinds.index("pledge")


def test_what_is_typed_at_the_step_is_saved_by_going_on(people, signed_in):
    meeting, clerk = review_meeting(people.insider), signed_in(people.insider)
    at_step(meeting, "investigation", people.insider)
    assert "发言要点" in clerk.get(reverse("run_sheet", args=[meeting.code])).text
    typed = {"step": "investigation", "kind": "investigation", "speaker": "组长祝溪", "text": "走访了六个村。"}
    assert clerk.post(reverse("do_step", args=[meeting.code]), typed).status_code == 302
    assert "组长祝溪作了调查报告。走访了六个村。" in printed(meeting_record(meeting))


def test_the_record_tells_a_step_that_was_done_or_skipped_and_no_other(people, signed_in):
    meeting = review_meeting(people.insider)
    assert "调查报告" not in printed(meeting_record(meeting))
    at_step(meeting, "pledge", people.insider)
    skipping = {"step": "pledge", "skipped": "改为书面表态", "skip": "yes"}
    signed_in(people.insider).post(reverse("do_step", args=[meeting.code]), skipping)
    minutes = printed(meeting_record(meeting))
    assert "会议听取了调查报告。" in minutes
    assert "未进行的议程：表态发言（改为书面表态）" in minutes
    assert "听取了表态发言" not in minutes


def test_after_a_meeting_on_paper_a_speech_is_added_changed_and_removed(people, signed_in):
    clerk = signed_in(people.insider)
    meeting = hold(clerk, day=day(0), reporting="柳承安")
    record(clerk, meeting, 28, (20, 5, 3))
    before = printed(meeting_summary(meeting))
    for _twice in range(2):
        speech = add_speech(meeting=meeting, kind="pledge", speaker="柳承安", by=people.insider)
    typed = {"kind": "leadership", "speaker": "镇人大主席祝溪", "text": "一要常走访。\r\n二要办实事。"}
    clerk.post(reverse("change_speech", args=[meeting.code, speech.pk]), typed)
    assert "三、领导讲话\n镇人大主席祝溪作了讲话。一要常走访。\n二要办实事。" in printed(meeting_summary(meeting))
    assert clerk.post(reverse("add_speech", args=[meeting.code]), {"kind": "pledge"}).status_code == 409
    clerk.post(reverse("remove_speech", args=[meeting.code, speech.pk]))
    assert printed(meeting_summary(meeting)) == before
