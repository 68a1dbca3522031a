"""The year that the pages of returns and of their sum open with."""

from django.db.models import Q
from django.http import HttpRequest
from django.utils import timezone

from evaluation.base.core.views import year_asked
from evaluation.base.roster.models import Congress
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import IN_FORCE, PlanState, SubjectKind
from evaluation.outcomes.figures.returns.models import OfficeReturn


def years_of(request: HttpRequest, congress: Congress) -> tuple[int, list[int]]:
    """The year that is asked for, else the latest one with a plan or a return; and the years to choose from."""
    this_year = timezone.localdate().year
    near = Q(congress=congress) | Q(congress__parent=congress)
    under_way = Plan.objects.filter(near, subjects=SubjectKind.DEPUTY, state__in=(*IN_FORCE, PlanState.SENT_DOWN))
    plans = under_way.order_by().values_list("year")
    returns = OfficeReturn.objects.filter(congress=congress).order_by().values_list("year")
    used = {year for (year,) in plans.union(returns).order_by()}
    latest = max((year for year in used if year <= this_year), default=this_year)
    year = year_asked(request) if "year" in request.GET else latest
    return year, sorted(used | {year, this_year, this_year - 1}, reverse=True)
