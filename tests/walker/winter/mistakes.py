"""What the clerk enters wrongly, and how she takes it back. At each `yield` the rest of the office goes on."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from datetime import timedelta

from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.models import Todo
from evaluation.base.roster.actions.congress import correct_term, take_back_term
from evaluation.base.roster.actions.mandates import add_deputy
from evaluation.cycle.archive.actions.seal_bundle import correct_bundle, report_upward
from evaluation.cycle.archive.queries import current_bundle
from evaluation.cycle.meeting.actions.attendees import sign_in
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import open_step
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.plan.actions.assessments import add_assessment, remove_assessment
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.ending import cancel_plan
from evaluation.cycle.plan.todos import period_of
from evaluation.cycle.result.actions import feed_back
from evaluation.cycle.result.tally.actions import correct_tally, record_tally
from evaluation.cycle.result.tally.decisions import decide_shortfalls, to_decide
from evaluation.cycle.result.todos import TELL_AGAIN
from evaluation.cycle.single.actions import call_off
from evaluation.outcomes.succession.actions.seats import change_term
from tests.evaluation.cycle.meeting.hall import Hall
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.evaluation.cycle.single.typed import pack, paper
from tests.factories import publish
from tests.walker.voiding import void_count
from tests.walker.winter.story import REASON, STRANDS, YEAR, Office

Moves = Iterator[None]


@dataclass(frozen=True)
class Mistake:
    """It is made and taken back just before one of the steps `before`, in `moves` moves.

    `made_in`: that step of the story is itself typed wrongly, and stands until then.
    """

    play: Callable[[Office, str], Moves]
    strand: str
    before: tuple[str, ...]
    moves: int
    made_in: str = ""

    def __str__(self) -> str:
        return f"{self.strand}: {self.play.__name__}"


MISTAKES: list[Mistake] = []


def mistake(moves: int, made_in: str = "", **before: str) -> Callable:
    def register(play: Callable[[Office, str], Moves]) -> Callable:
        for strand, steps in before.items():
            assert set(steps.split()) <= set(STRANDS[strand])
            MISTAKES.append(Mistake(play, strand, tuple(steps.split()), moves, made_in))
        return play

    return register


def _at_meeting(office: Office, name: str, meeting: Meeting) -> None:
    office.press(name, meeting, reverse("meeting", args=[meeting.code]))


def _at_plan(office: Office, name: str, plan) -> None:
    office.press(name, plan, reverse("plan", args=[plan.code]))


@mistake(2, year="draft publish count rest")
def a_draft_too_many(office, _strand):
    plan = create_plan(congress=office.congress, scheme="town", year=YEAR + 1, by=office.by)
    yield
    _at_plan(office, "plan.delete_plan", plan)


@mistake(2, year="publish", review="publish")
def published_too_early(office, strand):
    publish(plan=office.plan(strand), reason="名单未定", by=office.by)
    yield
    _at_plan(office, "plan.unpublish_plan", office.plan(strand))


@mistake(2, year="prepare convene count tell answer seal", review="prepare count follow_up")
def plan_cancelled(office, strand):
    cancel_plan(plan=office.plan(strand), reason=REASON, by=office.by)
    yield
    _at_plan(office, "plan.restore_plan", office.plan(strand))


@mistake(2, year="prepare convene count", review="prepare count follow_up")
def somebody_added(office, strand):
    who = {"mandate": office.people.leader_mandate} if strand == "year" else {"name": "样例文化站"}
    added = add_assessment(plan=office.plan(strand), by=office.by, **who)
    yield
    remove_assessment(assessment=added, by=office.by)


@mistake(2, year="convene", single="convene")
def trial_printed(office, strand):
    trial = office.set_up(strand, title="试办", day=timezone.localdate())
    pack(office.clerk, trial)
    yield
    _at_meeting(office, "meeting.delete_meeting", trial)


@mistake(3, year="convene", single="convene")
def trial_counted(office, strand):
    trial = office.set_up(strand, title="试办", day=timezone.localdate())
    yield
    rated = [place.assessment for place in trial.deputies.all()]
    record_tally(
        meeting=trial, sheet=signed_sheet(rated, 3, title="试办", notified_on=timezone.localdate()), by=office.by
    )
    paper(office.clerk, trial, "result_sheet")
    yield
    _at_meeting(office, "meeting.withdraw_meeting", trial)


@mistake(3, year="convene", single="convene")
def trial_certified(office, strand):
    voters = "、".join(f"样例{name}" for name in "甲乙丙丁戊己庚")
    trial = office.set_up(strand, title="试办", day=timezone.localdate(), voters=voters, voting_by="phone")
    hall = Hall(office.people, trial.plan, trial, [], office.by).call()
    for person in trial.attendees.all():
        sign_in(attendee=person, by=office.by)
    while (step := open_step(hall.fresh())).kind != "open_vote":
        {"scrutineers": hall.enrol, "slips": hall.hand_out}.get(step.kind, lambda: None)()
        hall.do(step.key)
    hall.vote(*["01"] * 7).certify()
    yield
    void_count(office.clerk, hall.poll, REASON)
    yield
    _at_meeting(office, "meeting.withdraw_meeting", trial)


@mistake(2, year="count", single="count")
def called_off(office, strand):
    meeting = office.meeting(strand)
    call_off(meeting=meeting, reason=REASON, by=office.by)
    yield
    _at_meeting(office, "meeting.restore_meeting", meeting)


@mistake(2, year="count", single="count", review="count")
def tally_of_another_meeting(office, strand):
    office.enter(strand, office.sheet(strand, is_wrong=True))
    yield
    _at_meeting(office, "result.withdraw_tally", office.meeting(strand))


@mistake(3, year="count", review="count")
def low_turnout(office, strand):
    sheet = office.sheet(strand, is_wrong=True)
    office.enter(strand, replace(sheet, totals=replace(sheet.totals, due=70)))
    assert not office.results(strand), "a result is shown before the officers have decided"
    yield
    meeting = office.meeting(strand)
    keys = [shortfall.key for shortfall in to_decide(meeting)]
    decide_shortfalls(meeting=meeting, keys=keys, repeats=True, officers="简票", reason=REASON, by=office.by)
    yield
    _at_meeting(office, "result.withdraw_tally", meeting)


def _correct(office: Office, strand: str) -> None:
    """In the year only before the objection: an answer keeps the figures that it was about."""
    meeting = office.meeting(strand)
    sheet = office.sheet(strand)
    if told := office.results(strand)[0].tally.notified_on:
        sheet = replace(sheet, notified_on=told)
    correct_tally(meeting=meeting, corrects=tally_of(meeting).pk, sheet=sheet, reason=REASON, by=office.by)


@mistake(2, "count", year="tell dispute", single="ask_for_archive seal", review="follow_up count_again seal")
def tally_corrected(office, strand):
    told = {result.assessment_id for result in office.results(strand) if result.notified_at}
    _correct(office, strand)
    if strand == "year":
        asked = Todo.objects.filter(kind=TELL_AGAIN.name, period=period_of(office.plan(strand)))
        assert {todo.subject_id for todo in asked} == told, "whoever heard the wrong figures is told again"
    yield
    paper(office.clerk, office.meeting(strand), "result_sheet")


@mistake(2, "count", single="rest", review="rest")
def tally_corrected_after_sealing(office, strand):
    _correct(office, strand)
    yield
    first = current_bundle(office.plan(strand))
    assert correct_bundle(bundle=first, reason=REASON, by=office.by).sha256 != first.sha256


@mistake(2, year="tell")
def told_too_early(office, strand):
    result = feed_back(result=office.results(strand)[1], text="写给别人的。", by=office.by)
    yield
    office.press("result.withdraw_feedback", result, reverse("result", args=[result.assessment.code]))


@mistake(2, year="seal report")
def reported_too_early(office, strand):
    report_upward(plan=office.plan(strand), by=office.by)
    yield
    office.press("archive.take_back_upward", office.plan(strand), reverse("archive", args=[office.plan(strand).code]))


@mistake(2, review="convene_again")
def further_rating_too_early(office, strand):
    office.convene_again(strand)
    yield
    _at_meeting(office, "meeting.delete_meeting", office.meeting("again"))
    del office.plans["again"]


@mistake(3, term="change_term")
def term_changed_too_early(office, _strand):
    day = timezone.localdate() - timedelta(days=40)
    term = change_term(congress=office.congress, number=16, started_on=day, by=office.by)
    yield
    add_deputy(congress=office.congress, name="孟知远", level=office.congress.level, by=office.by)
    yield
    take_back_term(term=term, by=office.by)


@mistake(1, "change_term", term="seat rest")
def wrong_day_of_the_term(office, strand):
    correct_term(term=office.congress.terms.get(number=16), started_on=office.days[strand, "change_term"], by=office.by)
    yield from ()
