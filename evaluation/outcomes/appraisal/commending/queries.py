"""A year's list of outstanding deputies, and the papers in which it has gone out."""

from datetime import date

from django.db.models import Q, QuerySet
from django.urls import reverse

from evaluation.base.core.lists.name_order import as_listed
from evaluation.base.roster.models import Congress, Mandate, Term
from evaluation.base.roster.office import organiser_of
from evaluation.cycle.archive.models import Letter
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import IN_FORCE, NO_YEAR
from evaluation.outcomes.appraisal.models import Appraisal, Commendation

PAPER_KEY = "commendation"  # among a plan's papers


def commendation_of(congress_id: int, year: int, term_id: int | None) -> Commendation | None:
    return Commendation.objects.filter(congress=congress_id, year=year, term=term_id).first()


def plan_of_year(congress_id: int, year: int, term_id: int | None) -> Plan | None:
    """Return the yearly plan that shares this year's list."""
    plans = Plan.objects.filter(congress=congress_id, year=year, term=term_id, state__in=IN_FORCE)
    return plans.exclude(process__in=NO_YEAR).last()


def usual_meeting(congress: Congress) -> str:
    """Return who usually chooses: a standing committee's 主任会议, or a town's presidium."""
    organiser = organiser_of(congress).replace("人民代表大会", "人大").replace("常务委员会", "常委会")
    return f"{organiser}主任会议" if organiser.endswith("常委会") else organiser


def commendation_address(year: int, term: Term | None) -> str:
    return reverse("commend", args=[year], query={"term": term.number if term else 0})


def commended(commendation: Commendation) -> list[Mandate]:
    """Return the chosen deputies in the office's order of names."""
    mandates = commendation.mandates.select_related("deputy", "term").order_by("group__order", "pk")
    return list(as_listed(commendation.congress, list(mandates), lambda mandate: mandate.deputy.name))


def key_without_plan(commendation: Commendation) -> str:
    """Return the key of the list's paper among those of the office."""
    return f"{PAPER_KEY}-{commendation.year}-{commendation.term.number if commendation.term else 0}"


def bulletin_key(appraisal: Appraisal) -> str:
    return f"appraisal_bulletin-{appraisal.code}"


def issued_letters(commendation: Commendation) -> QuerySet[Letter]:
    """Return the issued papers that name this list: the commendation, and the appraisal's bulletin."""
    same_year = {"year": commendation.year, "term": commendation.term_id}
    appraisals = Appraisal.objects.filter(congress=commendation.congress_id, **same_year)
    of_office = Q(plan=None, key__in=[key_without_plan(commendation), *map(bulletin_key, appraisals)])
    of_plan = Q(key=PAPER_KEY, plan__year=commendation.year, plan__term=commendation.term_id)
    issued = Letter.objects.filter(of_office | of_plan, congress=commendation.congress_id, withdrawn_because="")
    return issued.exclude(number=None)


def day_corrected(commendation: Commendation, key: str) -> date | None:
    """Return the day on which the paper with this key last went out with another list."""
    return commendation.corrected_letters.filter(key=key).values_list("signed_on", flat=True).last()
