"""Archives and their background jobs as the rest of the code asks for them."""

from datetime import datetime

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils.translation import gettext as _

from evaluation.base.core.models import Job
from evaluation.base.roster.models import Membership
from evaluation.base.roster.relations import staff
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.models import Bundle, Supplement
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import plans
from evaluation.cycle.plan.stages import flow_has
from evaluation.cycle.plan.states import Delivery, Participation, PlanState, Stage
from evaluation.cycle.result.follow_up.queries import OF_SECOND_REPORT
from evaluation.cycle.result.queries import own_untold

READERS = (Role.ORGANISER, Role.PRESIDIUM)
reader = staff(*READERS)
SEALED = frozenset({PlanState.SEALED, PlanState.FINISHED})
# what can happen to results after sealing. Other figures need a correction; other words may have one
OF_FIGURES = frozenset({"result.correct_tally", "result.withdraw_void_count", "meeting.withdraw_meeting"})
# its name, place, details or people, which papers of results print
OF_A_MEETING = frozenset({"meeting.change_meeting", "meeting.correct_name"})
OF_WORDS = OF_A_MEETING | frozenset(
    f"result.{name}"
    for name in (
        "announce_results",
        "withdraw_announcement",
        "feed_back",
        "take_back_feedback",
        "withdraw_feedback",
        "raise_objection",
        "take_back_objection",
        "withdraw_objection",
        "answer_objection",
        "withdraw_answer",
    )
)


def plans_visible_to(by: Membership) -> QuerySet[Plan]:
    """Years whose archive a person may look into: the office and the presidium of the congress."""
    return plans().filter(reader(by)).exclude(state=PlanState.DRAFT)


def holding_own_untold(by: Membership) -> QuerySet[Plan]:
    """The plans whose papers give away a result that this person has not been told. A county's report sums its year."""
    own = own_untold(by).filter(assessment__plan__congress=by.congress_id)
    summing = Q(state=PlanState.SENT_DOWN, year__in=own.values("assessment__plan__year"))
    filing = Q(pk__in=own.filter(OF_SECOND_REPORT).values("assessment__plan__copied_from"))
    return Plan.objects.filter(Q(pk__in=own.values("assessment__plan")) | summing | filing)


def bundles() -> QuerySet[Bundle]:
    return Bundle.objects.select_related("plan__congress", "corrects")


def bundles_visible_to(by: Membership) -> QuerySet[Bundle]:
    """Not those that hold one's own result while it is untold, as it may be after a correction."""
    return bundles().filter(plan__in=plans_visible_to(by)).exclude(plan__in=holding_own_untold(by))


def current_bundle(plan: Plan) -> Bundle | None:
    """The bundle that stands: the last correction, or the first."""
    return plan.bundles.filter(corrected_by=None).last()


def has_changed(plan: Plan) -> bool:
    """Whether something happened to its results since its last bundle was sealed."""
    bundle = current_bundle(plan) if is_sealed(plan) else None
    return bool(bundle and bundle.changed_by)


def off_the_ballot() -> QuerySet[Assessment]:
    """Deputies who report in writing under a plan that does not rate written reports."""
    return Assessment.objects.filter(
        participation=Participation.ACTIVE,
        delivery=Delivery.WRITTEN,
        plan__parameters__written_on_ballot__value=False,
        result=None,
    )


def without_result() -> QuerySet[Assessment]:
    """Deputies who take part and are still to be rated."""
    waiting = Assessment.objects.filter(participation=Participation.ACTIVE, result=None)
    return waiting.filter(~Exists(off_the_ballot().filter(pk=OuterRef("pk"))))


def is_sealed(plan: Plan) -> bool:
    """A plan that was sent down keeps its state, by which the sum of the returns knows it."""
    return plan.state in SEALED or (plan.state == PlanState.SENT_DOWN and plan.bundles.exists())


def further_ratings_of(plan: Plan) -> list[Plan]:
    """Return the single meetings whose papers are filed with this plan: further ratings, or second reports."""
    return [] if plan.is_single_meeting else list(plan.copies.single_meetings().exclude(state=PlanState.CANCELLED))


def open_further_ratings(plan: Plan) -> list[Plan]:
    """The single meetings of a review that are not sealed yet."""
    return (
        list(plan.copies.single_meetings().filter(state=PlanState.RUNNING))
        if flow_has(plan, Stage.RATING_AGAIN)
        else []
    )


def supplements_of(plan: Plan) -> QuerySet[Supplement]:
    return Supplement.objects.filter(bundle__plan=plan)


def last_job(about: Plan | Meeting) -> Job | None:
    """What was asked for last. By its number: a job that is tried again is due later than its successor."""
    return Job.objects.filter(key__startswith=f"archive:{about.code}:").order_by("pk").last()


def is_running(job: Job | None) -> bool:
    return job is not None and job.state in {Job.State.WAITING, Job.State.CLAIMED}


def job_label(job: Job, plan: Plan | None = None) -> str:
    """The job in the words of its button."""
    sealing = _("Seal archive") if plan and plan.is_single_meeting else _("Seal year")
    return sealing if job.kind == "archive.seal_bundle" else _("Create and file all documents")


def last_return_at(plan: Plan) -> datetime | None:
    """When the last return of a lower office for the plan's year was taken in."""
    return plan.congress.returns_received.filter(year=plan.year).values_list("made_at", flat=True).last()
