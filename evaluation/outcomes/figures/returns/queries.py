"""Which returns count, and who reads them."""

from datetime import date

from django.db.models import Q, QuerySet

from evaluation.base.roster.models import Congress, Membership
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import PlanState, SubjectKind
from evaluation.cycle.result.queries import RECEIVING
from evaluation.outcomes.figures.returns.contents import USUAL_SCALE, Scale
from evaluation.outcomes.figures.returns.models import OfficeReturn, ReturnsDue, ReturnWay


def lower_offices(congress: Congress) -> QuerySet[Congress]:
    """The congresses that send their returns to this one, with or without accounts."""
    return Congress.objects.filter(parent=congress, withdrawn_at=None).order_by("pk")


def current_returns(congress: Congress, year: int) -> QuerySet[OfficeReturn]:
    """The one return that counts of each lower office that has reported."""
    counting = OfficeReturn.objects.filter(congress=congress, year=year, replaced_at=None, sender__withdrawn_at=None)
    return counting.select_related("sender").order_by("sender_id")


def visible_to(member: Membership) -> QuerySet[OfficeReturn]:
    """The office and the presidium read the returns that they received, and those that they released."""
    if member.role not in RECEIVING:
        return OfficeReturn.objects.none()
    released = Q(sender=member.congress_id, way=ReturnWay.RELEASED)
    return OfficeReturn.objects.filter(Q(congress=member.congress_id) | released).select_related("sender")


def day_due(congress: Congress, year: int) -> date | None:
    return ReturnsDue.objects.filter(congress=congress, year=year).values_list("due_on", flat=True).first()


def scale_of_year(congress: Congress, year: int) -> Scale:
    """The grades of the congress's own plan, else those that its lower offices have used."""
    plans = Plan.objects.filter(congress=congress, year=year, subjects=SubjectKind.DEPUTY)
    standing = plans.exclude(state=PlanState.CANCELLED).order_by("pk")
    drafts_last = sorted(standing, key=lambda plan: (plan.state != PlanState.SENT_DOWN, plan.state == PlanState.DRAFT))
    own = (tuple(rules_of(plan).scale) for plan in drafts_last)
    return next(filter(None, own), None) or next(
        (scale for stored in current_returns(congress, year) for scale in stored.contents.scales), USUAL_SCALE
    )
