"""Queries about appraisals."""

from django.db.models import Q, QuerySet

from evaluation.appraisal.models import Appraisal, DeputyAppraisal, YearOutcome
from evaluation.core.models import Job
from evaluation.roster.audiences import READ_APPRAISALS
from evaluation.roster.lapsing import lapsed
from evaluation.roster.models import Congress, Mandate, Membership
from evaluation.roster.seats import not_ended
from evaluation.roster.states import Role


def last_job(congress: Congress) -> Job | None:
    """The most recent duty file export job."""
    return Job.objects.filter(congress=congress, kind="appraisal.files").order_by("pk").last()


def appraisals_of(by: Membership) -> QuerySet[Appraisal]:
    here = Appraisal.objects.filter(congress=by.congress_id).select_related("congress")
    return here if by.role in {*READ_APPRAISALS, Role.SYSTEM} else here.none()


def deputy_appraisals(appraisal: Appraisal, show: str = "") -> QuerySet[DeputyAppraisal]:
    """In the order of the roster. `show`: “best” for the highest band (先进推荐), “talk” where a talk is due."""
    found = appraisal.deputy_appraisals.select_related("mandate__deputy", "mandate__group")
    if show == "best":
        found = found.filter(band=appraisal.scheme.bands[0].title, talk=False)
    if show == "talk":
        found = found.filter(talk=True)
    return found.order_by("mandate__group__order", "mandate__deputy__pinyin", "pk")


def outcomes_of(mandate: Mandate) -> QuerySet[YearOutcome]:
    return YearOutcome.objects.filter(mandate=mandate).order_by("year")


def without_mandate(congress: Congress) -> QuerySet[Membership]:
    """Roles that rest on a mandate which has ended. Empty if the congress has no current mandates at all."""
    running = Mandate.objects.filter(not_ended(), deputy__congress=congress)
    roles = Membership.objects.filter(congress=congress, ended_at=None)
    unseated = Q(role=Role.DEPUTY) & ~Q(deputy__in=running.values("deputy"))
    return roles.filter(unseated | lapsed()) if running.exists() else roles.none()
