"""Starting a review, recording its steps, and setting up a further rating."""

from collections.abc import Sequence
from datetime import date, datetime
from typing import Any

from django.db.models import Max
from django.utils import timezone
from django.utils.translation import gettext

from documents.numerals import chinese_number
from documents.vocabulary import reword
from evaluation.base.core.actions import atomic_action
from evaluation.base.core.recording import THE_OFFICE, check_event_day, recording
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Facts, Logged, action, allowed
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.opinion.actions.collecting import close_collection, reopen_collection
from evaluation.cycle.opinion.queries import not_closed
from evaluation.cycle.opinion.transitions import REOPEN
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.actions.choosing import choose_subjects
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.editing import edit_plan
from evaluation.cycle.plan.errors import UnknownScheme
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.papers.days import day_of
from evaluation.cycle.plan.papers.facts import vocabulary_of
from evaluation.cycle.plan.queries import assessments
from evaluation.cycle.plan.schemes.shipped import Preset, review_presets
from evaluation.cycle.plan.states import PlanState, Process
from evaluation.cycle.plan.wording import default_title
from evaluation.cycle.result.further_rating import set_up_further_rating
from evaluation.cycle.result.grading.poor_results import told_result
from evaluation.cycle.review.errors import (
    BeforeTheResult,
    NotAfterLastRating,
    NothingToRateAgain,
    NotRecorded,
    TextMissing,
)
from evaluation.cycle.review.models import RecordedStep
from evaluation.cycle.review.queries import meeting_days
from evaluation.cycle.review.ratings import Ratings, ratings_of
from evaluation.cycle.review.states import WITH_TEXT, ReviewStep
from evaluation.cycle.review.transitions import RECORD_STEP, REMOVE_STEP

LONGEST_TEXT, LONGEST_PEOPLE, LONGEST_TITLE = 20_000, 200, 120
REPORTS_ON_ITS_YEAR = 7  # default: at a meeting before July too little of the year has passed


@atomic_action
def start_review(
    *, congress: Congress, scheme: str, names: Sequence[TypedName], meeting_on: date, by: Membership, title: str = ""
) -> Plan:
    """A draft with its subjects, and all days counted from the meeting. Raises UnknownScheme, WrongSubjects."""
    preset = review_presets(congress.level).get(scheme)
    if preset is None:
        raise UnknownScheme(scheme=scheme)
    title = title.strip() or _usual_title(congress, meeting_on.year, preset)
    plan = create_plan(congress=congress, scheme=scheme, year=meeting_on.year, title=title, by=by)
    today = timezone.localdate()
    spans = {stage: offsets.around(meeting_on) for stage, offsets in preset.around_meeting.items()}
    schedule = {stage: (today if first < today <= last else first, last) for stage, (first, last) in spans.items()}
    is_early = preset.parameters["period"]["value"] == "year" and meeting_on.month < REPORTS_ON_ITS_YEAR
    period = {"period": {"value": "since_last_year", "source": "default"}} if is_early else {}
    plan = edit_plan(plan=plan, lock_version=plan.lock_version, parameters=period, schedule=schedule, by=by)
    Plan.objects.filter(pk=plan.pk).update(steps_done=["edit_grading", "edit_plan", "edit_schedule"])
    choose_subjects(plan=plan, names=names, by=by)
    plan.refresh_from_db()
    return plan


def _usual_title(congress: Congress, year: int, preset: Preset) -> str:
    """The second of a kind in a year is 第二批."""
    alike = Plan.objects.filter(congress=congress, year=year, scheme=preset.key, process=Process.REVIEW)
    before = alike.exclude(state=PlanState.CANCELLED).count()
    title = default_title(year, preset.subjects, preset.parameters["evaluation_name"]["value"])
    return title.replace("年", f"年第{chinese_number(before + 1)}批" if before else "年", 1)


@action(RECORD_STEP)
def record_step(
    *, assessment: Assessment, step: str, day: date, by: Membership, people: str = "", text: str = ""
) -> Logged[RecordedStep]:
    """Record a step, or correct it. Passing the opinions on closes their collection.

    Raises NotRecorded, DayTooEarly, NothingToRateAgain, TextTooLong, and what closing a collection does.
    """
    step, text = ReviewStep(step), clean_text(text, LONGEST_TEXT)
    check_event_day(
        day, _first_day(assessment.plan), gettext("Nothing of this review lies before that day."), ahead=NotRecorded
    )
    if step in WITH_TEXT and not text:
        raise TextMissing
    _check_turn(assessment, step, day)
    if step == ReviewStep.OPINIONS and not_closed(assessments().filter(pk=assessment.pk)).exists():
        close_collection(assessment=assessment, by=_closing_on(day, assessment, by))
    entry = {"day": day, "people": clean_text(people, LONGEST_PEOPLE), "text": text, "by": by}
    recorded, is_new = RecordedStep.objects.update_or_create(assessment=assessment, step=step, defaults=entry)
    return Logged(recorded, {"step": step.value, "day": day.isoformat(), "corrects": not is_new})


@action(REMOVE_STEP)
def remove_step(*, recorded: RecordedStep, reason: str, by: Membership) -> Logged[None]:
    """The step did not happen, and is asked for again. A collection that it closed reopens while it still can.

    Raises ReasonMissing.
    """
    assessment, why = recorded.assessment, given_reason(reason)
    logged: Facts = {"step": recorded.step, "day": recorded.day.isoformat(), "reason": why}
    recorded.delete()
    is_closed = not not_closed(assessments().filter(pk=assessment.pk)).exists()
    if recorded.step == ReviewStep.OPINIONS and is_closed and allowed(by, REOPEN, assessment):
        reopen_collection(assessment=assessment, reason=why, by=by)
    return Logged(None, logged, assessment)


def _closing_on(day: date, assessment: Assessment, by: Membership) -> Membership:
    """The collection ends on the day on which its opinions were passed on, unless one was heard later."""
    if by.role != Role.ORGANISER:
        return by
    last_heard = assessment.opinions.aggregate(last=Max("heard_on"))["last"]
    reopened = day_of(assessment.collectionclosings.aggregate(last=Max("reopened_at"))["last"])
    return recording(by, on=min(max(filter(None, (day, last_heard, reopened))), timezone.localdate()), owner=THE_OFFICE)


def _first_day(plan: Plan) -> date:
    """The first day of the plan's year, unless the plan was made, or is scheduled to begin, in the year before."""
    scheduled = plan.schedule.values_list("starts_on", flat=True)[:1]
    made = plan.assessments.order_by("pk").values_list("made_at", flat=True)[:1]
    return min([date(plan.year, 1, 1), *scheduled, *map(timezone.localdate, made)])


def _check_turn(assessment: Assessment, step: ReviewStep, day: date) -> None:
    if step not in {ReviewStep.LETTER, ReviewStep.WAIVER}:
        return
    if told_result(assessment) is None or day < meeting_days([assessment]).get(assessment.pk, day):
        raise BeforeTheResult
    ratings = ratings_of([assessment])[0]
    if step == ReviewStep.WAIVER and not (ratings.may_repeat or ratings.awaits_another):
        raise NothingToRateAgain


@atomic_action
def record_steps(*, subjects: Sequence[Assessment], step: str, day: date, by: Membership, **words: str) -> None:
    """The same step for several subjects: for all, or for none."""
    for assessment in subjects:
        record_step(assessment=assessment, step=step, day=day, by=by, **words)


@atomic_action
def rate_again(
    *, plan: Plan, subjects: Sequence[Assessment], starts_at: datetime, place: str, by: Membership, **details: Any
) -> Meeting:
    """A single meeting under the review's rules. Raises NothingToRateAgain, NotAfterLastRating."""
    plan = Plan.objects.select_for_update(no_key=True).get(pk=plan.pk)
    chosen = list(assessments().filter(plan=plan, pk__in=[about.pk for about in subjects]))
    for about in chosen:
        RECORD_STEP.check(by, about)
    failed, day = ratings_of(chosen), timezone.localdate(starts_at)
    if not failed or not all(ratings.may_repeat for ratings in failed):
        raise NothingToRateAgain
    if any(day <= held for held in meeting_days([ratings.last for ratings in failed]).values()):
        raise NotAfterLastRating
    RecordedStep.objects.filter(assessment__in=chosen, step=ReviewStep.WAIVER).delete()
    return set_up_further_rating(
        chosen, last=failed[0].last, title=_title(plan, failed), starts_at=starts_at, place=place, by=by, **details
    )


def _title(plan: Plan, failed: Sequence[Ratings]) -> str:
    numbers = {len(ratings.each) + 1 for ratings in failed}
    which = f"第{chinese_number(numbers.pop())}次" if len(numbers) == 1 else "再次"
    meeting = reword("测评会", vocabulary_of(plan))
    return f"{plan.title.removesuffix('实施方案')[: LONGEST_TITLE - 10]}{which}{meeting}"
