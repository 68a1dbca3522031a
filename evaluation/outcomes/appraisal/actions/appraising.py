"""Beginning, finalising and reopening an annual appraisal."""

from dataclasses import replace

from django.db.models import Q
from django.utils import timezone
from django.utils.formats import date_format

from evaluation.base.core import jobs
from evaluation.base.core.errors import ReasonMissing
from evaluation.base.core.models import Job
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Congress, Membership, Term
from evaluation.base.roster.seats.terms import terms_in
from evaluation.outcomes.appraisal.disclosure import check_disclosure
from evaluation.outcomes.appraisal.errors import (
    AppraisalExists,
    BuiltOn,
    DeputiesChecking,
    Incomplete,
    IncompleteAfterLeaving,
    NoSuchTerm,
    ObjectionsOpen,
    SourcesUnanswered,
    Undecided,
)
from evaluation.outcomes.appraisal.models import Appraisal, Reopening, YearOutcome
from evaluation.outcomes.appraisal.queries import awaiting_decision, left_without_score, result_in_words, without_score
from evaluation.outcomes.appraisal.rules import RECORDS, Scheme, with_bands_of
from evaluation.outcomes.appraisal.schemes import AS_BEFORE, presets, scheme_data
from evaluation.outcomes.appraisal.states import Unreported
from evaluation.outcomes.appraisal.telling import FINAL, REOPENED, tell_deputies
from evaluation.outcomes.appraisal.transitions import (
    BEGIN,
    EDIT_SCHEME,
    FINALISE,
    REOPEN,
    WORK_OUT,
)
from evaluation.outcomes.appraisal.working_out import work_out
from evaluation.outcomes.points.ledger.posting import count_year, counts_quickly
from evaluation.outcomes.points.models import SourceChoice
from evaluation.outcomes.points.queries import table_of

MOST_NAMED = 5


@action(BEGIN)
def begin_appraisal(
    *, congress: Congress, year: int, scheme: str, by: Membership, term: Term | None = None, keeps_bands: bool = False
) -> Logged[Appraisal]:
    """Begin the appraisal of a year for one term, by default the one that had most of the year.

    `scheme` is a preset, which takes the bands of the office's points table unless it `keeps_bands`, or AS_BEFORE.
    Raises AppraisalExists, NoSuchTerm.
    """
    terms, begun = terms_in(congress.pk, year), congress.appraisals.filter(year=year)
    if term and term not in terms:
        raise NoSuchTerm(year=year)
    term = term or next(iter(terms), None)
    if begun.filter(Q(term=term) | Q(term=None)).exists():
        raise AppraisalExists(year=year)
    last, table = congress.appraisals.first(), table_of(congress, year)
    if scheme == AS_BEFORE and last:
        rules = _carried_over(last.scheme)
    else:
        rules = with_bands_of(presets()[scheme], table.rules) if table and not keeps_bands else presets()[scheme]
    appraisal = Appraisal.objects.create(congress=congress, year=year, term=term, data=scheme_data(rules))
    count_afresh(appraisal)
    return Logged(appraisal, {"year": year, "scheme": scheme}, appraisal)


def _carried_over(rules: Scheme) -> Scheme:
    """Return the last rules for a new year. An average that came with an unedited preset was never the office's."""
    without_turn = rules.without_turn if rules.completeness == "local" else "others"
    return replace(rules, without_turn=without_turn, asks_if_due=True)


def count_afresh(appraisal: Appraisal) -> None:
    """Count the points, then work the appraisal out. For a city a job does both again, with progress."""
    congress, year = appraisal.congress, appraisal.year
    if counts_quickly(congress, year):
        count_year(congress, year)
    else:
        key, facts = f"points:appraisal:{appraisal.pk}:{timezone.now():%Y%m%d%H%M%S}", {"congress": congress.pk}
        jobs.enqueue(kind="points.count", key=key, congress_id=congress.pk, facts=facts | {"year": year})
    work_out(appraisal)


@action(EDIT_SCHEME)
def edit_scheme(*, appraisal: Appraisal, rules: Scheme, by: Membership) -> Logged[Appraisal]:
    """Replace sources, weights, scale and bands. Imported scores stay with their source."""
    appraisal.data = scheme_data(rules)
    appraisal.save(update_fields=["data"])
    work_out(appraisal)
    return Logged(appraisal, {"weights": " ".join(f"{source.title}:{source.weight}" for source in rules.sources)})


@action(WORK_OUT)
def work_out_anew(*, appraisal: Appraisal, by: Membership) -> Logged[Appraisal]:
    """Count the points and recalculate. This also happens every night."""
    count_afresh(appraisal)
    return Logged(appraisal, None)


def check_finalising(appraisal: Appraisal) -> None:
    """Raise DeputiesChecking or ObjectionsOpen."""
    if appraisal.check_until and appraisal.is_being_checked:
        raise DeputiesChecking(day=date_format(appraisal.check_until))
    if waiting := appraisal.objections.filter(reply="").select_related("mandate__deputy"):
        raise ObjectionsOpen(names=_some([str(objection) for objection in waiting]))


def check_complete(appraisal: Appraisal) -> None:
    """Raise Incomplete: for points that wait for an answer first, then for missing scores."""
    waiting = SourceChoice.objects.filter(ledger__congress=appraisal.congress_id, first_day__year=appraisal.year)
    if appraisal.scheme.weighs(RECORDS) and waiting.filter(is_asking=True).exists():
        raise SourcesUnanswered
    unscored = without_score(appraisal).exclude(unreported=Unreported.OPEN)
    if missing := [row.mandate.distinct_name for row in unscored[: MOST_NAMED + 1]]:
        if left := [row.mandate.distinct_name for row in left_without_score(appraisal)]:
            raise IncompleteAfterLeaving(names=_some(missing), left=_some(left))
        raise Incomplete(names=_some(missing))
    if undecided := [row.mandate.distinct_name for row in awaiting_decision(appraisal)[: MOST_NAMED + 1]]:
        raise Undecided(names=_some(undecided))


def _some(names: list[str]) -> str:
    return join_words(names[:MOST_NAMED]) + ("…" if len(names) > MOST_NAMED else "")


@action(WORK_OUT)
def ask_to_finalise(*, appraisal: Appraisal, by: Membership, readers_may_know: bool = False) -> Logged[Job]:
    """Leave counting and finalising to a job. Raises DeputiesChecking, ObjectionsOpen, Incomplete, RevealsResults."""
    check_finalising(appraisal)
    check_complete(appraisal)
    consent = check_disclosure(appraisal, readers_may_know=readers_may_know)
    key, facts = (
        f"points:finalise:{appraisal.pk}:{timezone.now():%Y%m%d%H%M%S}",
        {"appraisal": appraisal.pk, "by": by.pk},
    )
    job = jobs.enqueue(kind="points.finalise", key=key, congress_id=appraisal.congress_id, facts=facts)
    return Logged(job, consent or None)


@action(FINALISE)
def finalise_appraisal(
    *, appraisal: Appraisal, by: Membership, counted: bool = False, readers_may_know: bool = False
) -> Logged[Appraisal]:
    """Count afresh, unless a job has just `counted`; save each deputy's outcome and tell them.

    `readers_may_know`: the totals may reveal one or two private results.
    Raises DeputiesChecking, ObjectionsOpen, Incomplete, RevealsResults.
    """
    check_finalising(appraisal)
    if not counted:
        count_year(appraisal.congress, appraisal.year)
    work_out(appraisal)
    check_complete(appraisal)
    consent = check_disclosure(appraisal, readers_may_know=readers_may_know)
    found = list(appraisal.deputy_appraisals.all())
    outcomes = [
        YearOutcome(
            mandate_id=one.mandate_id,
            year=appraisal.year,
            appraisal=appraisal,
            points=one.total,
            band=one.band,
            is_poor=one.is_poor,
        )
        for one in found
    ]
    values = ["appraisal", "points", "band", "is_poor"]  # overwrites any imported outcome for the same year
    YearOutcome.objects.bulk_create(
        outcomes, 1000, update_conflicts=True, unique_fields=["mandate", "year"], update_fields=values
    )
    appraisal.finalised_at, appraisal.finalised_by = timezone.now(), by
    appraisal.save(update_fields=["finalised_at", "finalised_by"])
    tell_deputies(appraisal, FINAL, f"final:{appraisal.reopenings.count()}")
    return Logged(appraisal, {"deputies": len(found), "talks": sum(one.talk for one in found), **consent})


@action(REOPEN)
def reopen_appraisal(*, appraisal: Appraisal, reason: str, by: Membership) -> Logged[Appraisal]:
    """Take the outcomes back, keeping a copy with the reason. Raises ReasonMissing, BuiltOn."""
    if not reason.strip():
        raise ReasonMissing
    mandates = appraisal.deputy_appraisals.values("mandate")
    later = YearOutcome.objects.filter(mandate__in=mandates, year=appraisal.year + 1, appraisal__isnull=False)
    if later.exists():
        raise BuiltOn(year=appraisal.year + 1)
    reopening = Reopening.objects.create(
        appraisal=appraisal,
        reason=clean_text(reason, 300),
        made_by=by,
        finalised_at=appraisal.finalised_at,
        results={row.mandate_id: result_in_words(row) for row in appraisal.deputy_appraisals.all()},
    )
    tell_deputies(appraisal, REOPENED, f"reopened:{reopening.pk}")
    appraisal.outcomes.all().delete()
    appraisal.congress.commendations.filter(year=appraisal.year, term=appraisal.term, decided_by="").delete()
    appraisal.finalised_at = appraisal.finalised_by = appraisal.check_until = appraisal.check_ended_on = None
    appraisal.save(update_fields=["finalised_at", "finalised_by", "check_until", "check_ended_on"])
    count_afresh(appraisal)
    return Logged(appraisal, {"reason": reopening.reason})
