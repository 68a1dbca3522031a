"""Works out the parts of an own step: whom it concerns, the last day of each, and what is recorded."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from django.db.models import OuterRef, QuerySet, Subquery
from django.utils import timezone

from evaluation.base.core.per_save import once_per_save
from evaluation.base.roster.models import DeputyGroup
from evaluation.base.roster.office import staff_office_of
from evaluation.cycle.meeting.models import AgendaItem
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.models import Assessment, OwnStep
from evaluation.cycle.plan.on_paper import stages_on_paper
from evaluation.cycle.plan.own_steps.declaring import counted_deadline
from evaluation.cycle.plan.queries import counted_in
from evaluation.cycle.plan.stages import After
from evaluation.cycle.plan.states import Concerns, Participation, Stage
from evaluation.cycle.result.grading.poor_results import with_poor_result
from evaluation.cycle.result.models import StepRecord
from evaluation.cycle.result.queries import fed_back_on, result_beside

type Concerned = Assessment | DeputyGroup | None  # None stands for the office


@dataclass(frozen=True, slots=True)
class Part:
    """The part of a step that is done for one deputy, one group or the office. `due_on` is None until it is known."""

    step: OwnStep
    about: Concerned
    due_on: date | None
    record: StepRecord | None

    @property
    def name(self) -> str:
        return str(self.about) if self.about else staff_office_of(self.step.plan.congress)


def parts_of(step: OwnStep) -> list[Part]:
    """Return a part for everybody whom the step concerns now, and for anybody else who has a record on it."""
    stored = step.records.select_related("assessment__mandate__deputy", "group")
    records: dict[Concerned, StepRecord] = {record.assessment or record.group: record for record in stored}
    parts = [
        Part(step, about, _last_day(step, deputies), records.pop(about, None))
        for about, deputies in _concerned(step).items()
    ]
    return [*parts, *(Part(step, about, None, record) for about, record in records.items())]


def open_parts(step: OwnStep) -> list[Part]:
    """Return the parts that the office still owes."""
    return [] if step.ended_on else [part for part in parts_of(step) if part.record is None]


def is_concerned(step: OwnStep, about: Concerned) -> bool:
    """Return whether the step concerns this deputy or group now; for None, whether it concerns the office."""
    return about in _concerned(step)


@once_per_save
def _concerned(step: OwnStep) -> dict[Concerned, list[Assessment]]:
    """Return those whom the step concerns, each with the deputies from whose days their last day is counted."""
    if step.concerns == Concerns.OFFICE and counted_deadline(step) is None:
        return {None: []}
    deputies = list(_taking_part(step))
    if step.is_per_deputy:
        return {
            about: [about] for about in (with_poor_result(deputies) if step.concerns == Concerns.POOR else deputies)
        }
    if step.concerns == Concerns.OFFICE:
        return {None: deputies}
    by_group: dict[Concerned, list[Assessment]] = {}
    for about in deputies:
        if about.group:
            by_group.setdefault(about.group, []).append(about)
    return by_group


def _taking_part(step: OwnStep) -> QuerySet[Assessment]:
    """Return the plan's deputies, with those of joined meetings. Each has the start and the state of their meeting."""
    places = AgendaItem.objects.filter(assessment=OuterRef("pk"), meeting__practice_of=None, meeting__adds_to=None)
    latest = places.exclude(meeting__state=MeetingState.CANCELLED).order_by("-meeting__starts_at", "-pk")
    listed = Assessment.objects.filter(counted_in(step.plan), participation=Participation.ACTIVE, repeats=None)
    listed = listed.annotate(
        meets_at=Subquery(latest.values("meeting__starts_at")[:1]),
        meeting_state=Subquery(latest.values("meeting__state")[:1]),
    )
    further = ("plan", "result__handovers") if step.counted_from == Stage.FEEDBACK else ("plan",)
    return listed.select_related("mandate__deputy", "group", "result").prefetch_related(*further)


def _last_day(step: OwnStep, deputies: Sequence[Assessment]) -> date | None:
    """Return a part's last day. For several deputies, count back from the first of their days, or on from the last."""
    due = counted_deadline(step)
    if due is None:
        return step.due_on
    days = [_day_of_event(about, due) for about in deputies]
    known = [day for day in days if day]
    if not known or (len(known) < len(days) and not due.is_before):
        return None
    return due.counted_from(min(known) if due.is_before else max(known))


def _day_of_event(about: Assessment, due: After) -> date | None:
    """Return the day of the deputy's meeting or feedback, once it has happened.

    A deadline before the meeting is known as soon as the meeting has its day.
    """
    on_paper = stages_on_paper(about.plan).get(due.stage)
    result = getattr(about, "result", None)
    if due.stage == Stage.FEEDBACK:
        result = result or result_beside(about)
        return (fed_back_on(result) if result else None) or on_paper
    meets_at, is_over = vars(about)["meets_at"], vars(about)["meeting_state"] == MeetingState.CLOSED
    return timezone.localdate(meets_at) if meets_at and (due.is_before or is_over or result) else on_paper
