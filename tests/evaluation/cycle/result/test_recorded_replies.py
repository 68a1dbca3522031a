"""Feedback, acknowledgements and objections that the office records, and its form that loses nothing."""

from datetime import timedelta

import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.errors import DayTooEarly
from evaluation.base.core.models import Recording
from evaluation.base.core.recording import recording
from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.models import Paper
from evaluation.cycle.result.actions import acknowledge_result, answer_objection, feed_back, raise_objection
from evaluation.cycle.result.errors import LateObjection, WrongState
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.results import feedback_letter, objection_answer
from evaluation.cycle.result.queries import last_day_to_object, objection_due
from evaluation.cycle.result.todos import is_final
from tests.evaluation.cycle.archive.kept import run_comparisons
from tests.factories import make_assessment, make_plan, make_result


@pytest.fixture
def result(people):
    assessment = make_assessment(make_plan(people.town, objection_days=5), people.deputy_mandate)
    return make_result(assessment, ("满意", 20), ("基本满意", 5), ("不满意", 3))


def ago(days):
    return timezone.localdate() - timedelta(days=days)


def url(name, result):
    return reverse(name, args=[result.assessment.code])


def told(result, people, days):
    """Told and entered so many days ago."""
    feed_back(result=result, text="", by=recording(people.insider, on=ago(days)))
    Result.objects.update(notified_entered_at=timezone.now() - timedelta(days=days))
    return Result.objects.get()


@pytest.mark.slow
def test_an_earlier_day_does_not_shorten_the_time_to_object(result, people):
    result = feed_back(result=result, text="", by=recording(people.insider, on=ago(40)))
    assert last_day_to_object(result) == objection_due(result.assessment.plan, ago(0))
    letter = feedback_letter(result)
    assert (letter.made_on, letter.objection_until, letter.comments) == (ago(40), last_day_to_object(result), "")
    assert (letter.objection_due, letter.objection_days) == (None, 5)  # a letter of that day can give only the rule
    assert raise_objection(result=result, text="票数有误", by=people.deputy).text == "票数有误"


@pytest.mark.slow
@pytest.mark.parametrize(("days", "has_account", "waits"), [(40, False, False), (40, True, True), (2, False, True)])
def test_nobody_waits_for_days_to_object_that_were_over_when_typed(result, people, days, has_account, waits):
    if not has_account:
        result.assessment.subject.accounts.update(ended_at=timezone.now())
    result = feed_back(result=result, text="", by=recording(people.insider, on=ago(days)))
    assert is_final(result, result.assessment) != waits
    assert raise_objection(result=result, text="票数有误", by=recording(people.insider, on=ago(0))).text == "票数有误"
    result.refresh_from_db()
    assert not is_final(result, result.assessment)


@pytest.mark.slow
@pytest.mark.parametrize(("after", "late"), [(-1, False), (0, False), (1, True)])
def test_an_objection_is_in_time_by_the_day_on_which_it_was_made(result, people, after, late):
    result = told(result, people, 40)
    day = last_day_to_object(result) + timedelta(days=after)
    clerk = recording(people.insider, on=day)
    if late:
        with pytest.raises(LateObjection):
            raise_objection(result=result, text="票数有误", by=clerk)
        with pytest.raises(LateObjection):
            raise_objection(result=result, text="票数有误", admit_late=True, by=people.deputy)
    raise_objection(result=result, text="票数有误", admit_late=late, by=clerk)
    with pytest.raises(DayTooEarly):
        answer_objection(result=result, answer="已复核", by=recording(people.insider, on=day - timedelta(days=1)))
    paper = objection_answer(answer_objection(result=result, answer="已复核", by=recording(people.insider, on=ago(2))))
    assert (paper.raised_on, paper.made_on) == (day, ago(2))


@pytest.mark.slow
def test_a_recorded_acknowledgement_can_be_taken_back_and_leaves_the_objection(result, people, signed_in):
    result, clerk = told(result, people, 1), signed_in(people.insider)
    clerk.post(url("record_reply", result), {"reply": "acknowledge", "recorded_on": ago(1)})
    assert timezone.localdate(Result.objects.get().acknowledged_at) == ago(1)
    clerk.post(url("take_back_acknowledgement", result))
    assert Result.objects.values_list("state", "acknowledged_at").get() == ("fed_back", None)
    acknowledge_result(result=result, by=recording(people.insider, on=ago(0)))
    raise_objection(result=result, text="我没有确认过", by=people.deputy)
    assert Result.objects.values_list("state", "acknowledged_at").get() == ("disputed", None)


def test_the_deputys_own_acknowledgement_is_final(result, people):
    acknowledge_result(result=told(result, people, 1), by=people.deputy)
    with pytest.raises(WrongState):
        raise_objection(result=result, text="反悔", by=people.deputy)


@pytest.mark.slow
def test_a_scanned_objection_needs_no_text_and_is_read_by_few(result, people, signed_in):
    result, clerk = told(result, people, 1), signed_in(people.insider)
    letter = SimpleUploadedFile("异议书.pdf", b"%PDF-1.4")
    posted = {"reply": "object", "recorded_on": ago(1), "recorded_scans": letter}
    assert "异议书.pdf" in clerk.post(url("record_reply", result), posted, follow=True).text
    entry = Recording.objects.get(action="result.raise_objection")
    scan = reverse("recording_scan", args=[entry.code, entry.scans.get().pk])
    readers = [people.deputy, people.colleague, people.presidium, people.teller, people.other_deputy, people.superior]
    answers = [signed_in(who).get(scan) for who in readers]
    assert [answer.getvalue() == b"%PDF-1.4" for answer in answers] == [True, True, True, False, False, False]


@pytest.mark.slow
def test_no_button_of_the_office_loses_what_was_typed(result, people, signed_in):
    clerk = signed_in(people.insider)
    raise_objection(result=told(result, people, 1), text="票数有误", by=people.deputy)
    page = clerk.post(url("write_letter", result), {"text": "履职扎实", "answer": "已复核"})
    assert ("已复核" in page.text, Result.objects.get().state) == (True, "disputed")
    both = {"text": "履职很扎实", "answer": "已复核"}
    clerk.post(url("answer_objection", result), both)
    assert Result.objects.values_list("state", "feedback_text").get() == ("answered", "履职很扎实")


@pytest.mark.slow
def test_acknowledging_does_not_discard_a_typed_objection(result, people, signed_in):
    page = signed_in(people.deputy).post(url("acknowledge_result", told(result, people, 1)), {"text": "票数有误"})
    assert (page.status_code, "票数有误" in page.text, Result.objects.get().state) == (422, True, "fed_back")


@pytest.mark.slow
def test_entries_for_the_wrong_deputy_are_taken_back_step_by_step(result, people, signed_in):
    result, clerk = told(result, people, 3), signed_in(people.insider)
    raise_objection(result=result, text="票数有误", by=recording(people.insider, on=ago(2)))
    answer_objection(result=result, answer="录错了人", by=recording(people.insider, on=ago(1)))
    file_papers(plan=result.assessment.plan, by=people.insider, pdf=False)
    letters = Paper.objects.filter(kind="objection_answer")
    assert letters.exists()
    page = clerk.post(url("take_back_objection", result), follow=True).text
    run_comparisons()
    assert not letters.exists()
    assert (Result.objects.get().state, result.objections.exists(), "票数有误" in page) == ("fed_back", False, False)
    assert url("take_back_feedback", result) in page
    clerk.post(url("take_back_feedback", result))
    assert Result.objects.values_list("state", "notified_at").get() == ("graded", None)
    assert not Recording.objects.filter(withdrawn_at=None).exists()
    raise_objection(result=told(result, people, 0), text="本人提出", by=people.deputy)
    assert clerk.post(url("take_back_objection", result)).status_code == 409


@pytest.mark.parametrize("after", [-1, 0, 1])
def test_silence_makes_a_result_final_after_the_last_day(result, people, after):
    result = told(result, people, 40)
    with time_machine.travel(f"{last_day_to_object(result) + timedelta(after)} 09:00+08:00"):
        assert is_final(result, result.assessment) is (after > 0)
