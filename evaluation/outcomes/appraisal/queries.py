"""Queries about appraisals."""

from datetime import date

from django.db.models import Count, Exists, F, OuterRef, Q, QuerySet
from django.db.models.functions import Coalesce

from evaluation.base.core.lists.name_order import name_key
from evaluation.base.core.models import Job
from evaluation.base.roster.accounts.audiences import READ_APPRAISALS
from evaluation.base.roster.accounts.lapsing import lapsed
from evaluation.base.roster.models import Congress, Mandate, Membership, Term
from evaluation.base.roster.seats.holding import TERM_ENDED, has_ended, not_ended
from evaluation.base.roster.seats.terms import terms_in
from evaluation.base.roster.states import Role
from evaluation.outcomes.appraisal.models import Appraisal, AppraisalObjection, DeputyAppraisal, FileKit, YearOutcome
from evaluation.outcomes.appraisal.rules import POOR_RESULT, Source
from evaluation.outcomes.appraisal.states import COMMENDED, AppraisalState, Unreported
from evaluation.outcomes.points import queries as points
from evaluation.outcomes.points.appraised import Appraised
from evaluation.outcomes.points.hooks import APPRAISAL_OF_YEAR
from evaluation.outcomes.points.ledger.posting import counts_quickly
from evaluation.outcomes.points.models import Entry
from evaluation.outcomes.points.wording import number


def last_job(congress: Congress) -> Job | None:
    """The most recent duty file export job."""
    return Job.objects.filter(congress=congress, kind="appraisal.files").order_by("pk").last()


def file_kits(congress_id: int) -> QuerySet[FileKit]:
    """The zip of duty files. `is_outdated`: its term has since had an appraisal finalised, or points changed."""
    of_term = Q(
        mandate__term__congress=congress_id,
        mandate__term__number=Coalesce(OuterRef("term_number"), F("mandate__term__number")),
    )
    appraised = YearOutcome.objects.filter(of_term, appraisal__finalised_at__gt=OuterRef("made_at"))
    scored = Entry.objects.filter(of_term, posted_at__gt=OuterRef("made_at"))
    return FileKit.objects.filter(congress=congress_id).annotate(is_outdated=Exists(appraised) | Exists(scored))


def awaited_count(appraisal: Appraisal) -> Job | None:
    """The job that counts a city's points. A smaller congress is counted on the spot, and waits for none."""
    job = points.last_job(appraisal.congress)
    return job if points.is_running(job) and not counts_quickly(appraisal.congress, appraisal.year) else None


def appraisals_of(by: Membership) -> QuerySet[Appraisal]:
    here = Appraisal.objects.filter(congress=by.congress_id).select_related("congress", "term")
    return here if by.role in {*READ_APPRAISALS, Role.SYSTEM} else here.none()


def free_term(congress: Congress, year: int) -> Term | None:
    """Of the year's terms that have no appraisal for it, the one that had most of the year."""
    taken = set(congress.appraisals.filter(year=year).values_list("term", flat=True))
    return next((term for term in terms_in(congress.pk, year) if term.pk not in taken), None)


SHOWN = Q(appraisal__check_until__isnull=False) | Q(appraisal__state=AppraisalState.FINAL)


def rows_visible_to(by: Membership) -> QuerySet[DeputyAppraisal]:
    """All for the office and the presidium; a deputy's own once deputies are asked to check, or it is final."""
    own = by.role == Role.DEPUTY and by.ended_at is None
    seen = SHOWN & Q(mandate__deputy=by.deputy_id or 0) if own else Q(appraisal__in=appraisals_of(by))
    rows = DeputyAppraisal.objects.filter(seen, appraisal__congress=by.congress_id)
    return rows.select_related("appraisal__congress", "appraisal__term", "mandate__deputy")


def objections_visible_to(by: Membership) -> QuerySet[AppraisalObjection]:
    own = by.role == Role.DEPUTY and by.ended_at is None
    seen = Q(mandate__deputy=by.deputy_id or 0) if own else Q(appraisal__in=appraisals_of(by))
    return AppraisalObjection.objects.filter(seen, appraisal__congress=by.congress_id)


def without_score(appraisal: Appraisal) -> QuerySet[DeputyAppraisal]:
    """Those for whom a source is missing. An exemption or a veto needs no score."""
    return deputy_appraisals(appraisal).filter(total=None, exempt="", veto="")


def absent_sources(appraisal: Appraisal) -> list[Source]:
    """Return the sources from which nobody has a score. They have no part in any total."""
    sources = appraisal.scheme.sources
    scored = {f"from_{source.key}": Count("pk", filter=Q(scores__has_key=source.key)) for source in sources}
    counts = appraisal.deputy_appraisals.aggregate(**scored)
    return [source for source in sources if not counts[f"from_{source.key}"]]


def awaiting_decision(appraisal: Appraisal) -> QuerySet[DeputyAppraisal]:
    """Return the rows of those who owe a report, as long as the office has not decided."""
    return deputy_appraisals(appraisal).filter(unreported=Unreported.OPEN)


def result_in_words(row: DeputyAppraisal) -> list[str]:
    """Return total, band and any honour, as a reopening keeps them: in the language of the papers."""
    return ["" if row.total is None else number(row.total), row.band, *["先进推荐"] * (row.honour in COMMENDED)]


def has_left(mandate: Mandate, day: date | None = None) -> bool:
    """Before the end of the seat's own term."""
    ended_with_term = mandate.ended_on == mandate.term.ended_on or mandate.end_reason in TERM_ENDED
    return not ended_with_term and has_ended(mandate, day)


def left_without_score(appraisal: Appraisal) -> list[DeputyAppraisal]:
    """Those `without_score` who are deputies no more, so that assessors may well have passed them over."""
    ended = without_score(appraisal).filter(mandate__ended_on__isnull=False).select_related("mandate__term")
    return [row for row in ended if has_left(row.mandate)]


def deputy_appraisals(appraisal: Appraisal, show: str = "") -> QuerySet[DeputyAppraisal]:
    """In the order of the roster. `show`: “best” for the quota or else the highest band (先进推荐), “talk” where a
    talk is due, “exempt” for those who are not appraised.
    """
    found = appraisal.deputy_appraisals.select_related("mandate__deputy", "mandate__group", "mandate__term")
    if show == "best" and appraisal.scheme.quota:
        found = found.filter(honour__in=COMMENDED)
    elif show == "best":
        found = found.filter(band=appraisal.scheme.bands[0].title, talk=False).exclude(scores__has_key=POOR_RESULT)
    if show == "talk":
        found = found.filter(talk=True)
    if show == "exempt":
        found = found.exclude(exempt="")
    return found.order_by("mandate__group__order", name_key("mandate__deputy__"), "pk")


def without_mandate(congress: Congress) -> QuerySet[Membership]:
    """Roles that rest on a mandate which has ended. Empty if the congress has no current mandates at all."""
    running = Mandate.objects.filter(not_ended(), deputy__congress=congress)
    roles = Membership.objects.filter(congress=congress, ended_at=None)
    unseated = Q(role=Role.DEPUTY) & ~Q(deputy__in=running.values("deputy"))
    return roles.filter(unseated | lapsed()) if running.exists() else roles.none()


def appraised_year(congress_id: int, year: int) -> Appraised | None:
    """For the points, which come before this module."""
    appraisals = Appraisal.objects.filter(congress=congress_id, year=year)
    rows = list(appraisals.values_list("state", "exemptions__mandate", "exemptions__is_exempt"))
    is_final = any(state == AppraisalState.FINAL for state, _mandate, _is_exempt in rows)
    return Appraised(is_final, frozenset(row[1] for row in rows if row[2])) if rows else None


APPRAISAL_OF_YEAR.register(appraised_year)
