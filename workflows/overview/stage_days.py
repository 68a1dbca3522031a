"""Query expressions that find the date on which each stage of a plan was last worked on."""

from typing import Any

from django.db.models import Case, DateField, Exists, F, OuterRef, Q, QuerySet, Subquery, When
from django.db.models.functions import Coalesce, TruncDate

from evaluation.base.cases.models import Step as CaseStep
from evaluation.cycle.archive.models import Bundle, UpwardReport
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.opinion.models import CollectionClosing
from evaluation.cycle.opinion.outstanding import with_open_poster
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import Participation, Stage
from evaluation.cycle.rectification.models import ListClosing
from evaluation.cycle.rectification.transitions import PLAN as PLAN_ITEM
from evaluation.cycle.rectification.transitions import SETTLING
from evaluation.cycle.report.models import ReportReview, ReportVersion
from evaluation.cycle.result.models import Handover, Result
from evaluation.cycle.review.models import RecordedStep
from evaluation.cycle.review.states import Step
from evaluation.outcomes.appraisal.models import Commendation

PLAN = OuterRef("plan")
_OF_PLANS_YEAR = Q(congress=OuterRef("plan__congress"), year=OuterRef("plan__year"), term=OuterRef("plan__term"))
_WORK = sorted({PLAN_ITEM.name, *SETTLING})  # the actions that count as work on a rectification item


def _latest(rows: QuerySet[Any], field: str) -> Subquery:
    return Subquery(rows.filter(**{f"{field}__isnull": False}).order_by(f"-{field}").values(field)[:1])


def _last_day(rows: QuerySet[Any], field: str) -> Subquery:
    dated = rows.filter(**{f"{field}__isnull": False}).annotate(local_day=TruncDate(F(field)))
    return Subquery(dated.order_by(f"-{field}").values("local_day")[:1])


def _recorded(step: Step) -> Subquery:
    return _latest(RecordedStep.objects.filter(assessment__plan=PLAN, step=step), "day")


def done_on() -> Case:
    """Return an annotation for `PlanStep`: the last date on which its stage was worked on, or NULL if none."""
    held = Meeting.objects.filter(state=MeetingState.CLOSED)
    # A subquery, because a join would scan the meetings of a whole city.
    with_joined = Plan.objects.filter(Q(pk=OuterRef(PLAN)) | Q(part_of=OuterRef(PLAN)))
    days = {
        Stage.INVESTIGATION: _recorded(Step.INVESTIGATION),
        Stage.DRAFTING: _last_day(
            ReportVersion.objects.filter(report__assessment__plan=PLAN, submitted=True), "saved_at"
        ),
        Stage.REVIEW: _last_day(
            ReportReview.objects.filter(version__report__assessment__plan=PLAN, accepted=True), "at"
        ),
        Stage.OPINIONS: _last_day(
            CollectionClosing.objects.filter(assessment__plan=PLAN, reopened_at=None), "closed_at"
        ),
        Stage.CIRCULATION: _recorded(Step.CIRCULATION),
        Stage.MEETING: _last_day(held.filter(plan__in=with_joined), "starts_at"),
        Stage.FEEDBACK: Coalesce(
            _latest(Handover.objects.filter(result__assessment__plan=PLAN), "day"),
            _last_day(Result.objects.filter(assessment__plan=PLAN), "notified_at"),
        ),
        Stage.RECTIFICATION: Coalesce(
            _last_day(ListClosing.objects.filter(assessment__plan=PLAN, reopened_at=None), "closed_at"),
            _last_day(CaseStep.objects.filter(case__item__assessment__plan=PLAN, action__in=_WORK), "at"),
        ),
        Stage.RATING_AGAIN: _last_day(held.filter(plan__copied_from=PLAN, plan__process="meeting"), "starts_at"),
        Stage.COMMENDATION: _latest(Commendation.objects.filter(_OF_PLANS_YEAR), "decided_on"),
        Stage.ARCHIVE: _last_day(Bundle.objects.filter(plan=PLAN, corrects=None), "sealed_at"),
        Stage.REPORTING: _latest(UpwardReport.objects.filter(plan=PLAN), "reported_on"),
    }
    in_review = Q(plan__process="review")
    return Case(
        When(in_review, stage=Stage.OPINIONS, then=_recorded(Step.OPINIONS)),
        When(in_review, stage=Stage.FEEDBACK, then=_recorded(Step.LETTER)),
        *(When(stage=stage, then=day) for stage, day in days.items()),
        output_field=DateField(),
    )


def still_collects() -> Case:
    """Return an annotation for `PlanStep`: whether it is the opinions step and a poster still accepts opinions."""
    listed = Assessment.objects.filter(plan=PLAN, participation=Participation.ACTIVE)
    return Case(When(stage=Stage.OPINIONS, then=Exists(with_open_poster(listed))), default=False)
