"""Calculates appraisal results and stores them, so that pages stay fast with ten thousand deputies."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from decimal import Decimal

from django.db import transaction
from django.utils import timezone

from evaluation.appraisal.models import Appraisal, DeputyAppraisal, YearOutcome
from evaluation.appraisal.rules import RECORDS, RESULT, Scheme, is_reason_to_talk, worth_of
from evaluation.appraisal.states import AppraisalState
from evaluation.points.queries import counted_mandates, points_in
from evaluation.points.rules import band_of
from evaluation.result.models import Result
from evaluation.roster.models import Congress

Scores = dict[str, Decimal]


def work_out_open(congress: Congress) -> None:
    """Recalculate open appraisals after points have been counted."""
    with transaction.atomic():
        waiting = Appraisal.objects.select_for_update(no_key=True).filter(congress=congress, state=AppraisalState.OPEN)
        for appraisal in waiting:
            work_out(appraisal)


def work_out(appraisal: Appraisal) -> None:
    """Replace all rows with ones calculated from the current scores."""
    people = counted_mandates(appraisal.congress, appraisal.year)
    mandates, scheme = list(people.order_by("pk").values_list("pk", flat=True)), appraisal.scheme
    earlier, scores = poor_years(mandates, appraisal.year), _scores(appraisal, scheme, mandates)
    appraisal.deputy_appraisals.all().delete()
    rows = (_appraise(appraisal, scheme, mandate, scores[mandate], earlier.get(mandate, [])) for mandate in mandates)
    DeputyAppraisal.objects.bulk_create(rows, batch_size=1000)
    appraisal.worked_out_at = timezone.now()
    appraisal.save(update_fields=["worked_out_at"])


def _appraise(
    appraisal: Appraisal, scheme: Scheme, mandate: int, scores: Scores, earlier: list[bool]
) -> DeputyAppraisal:
    total = scheme.total(scores) if scores and not scheme.missing(scores) else None
    band = band_of(scheme.bands, total) if total is not None else None
    poor = band is not None and band.talk
    return DeputyAppraisal(
        appraisal=appraisal, mandate_id=mandate, total=total, band=band.title if band else "", is_poor=poor,
        talk=is_reason_to_talk([*earlier, poor], scheme.poor_years),
        scores={source: str(points) for source, points in scores.items()},
    )  # fmt: skip


def _scores(appraisal: Appraisal, scheme: Scheme, mandates: Collection[int]) -> defaultdict[int, Scores]:
    """Collect each mandate's scores by source."""
    found: defaultdict[int, Scores] = defaultdict(dict)
    sources = {source.key for source in scheme.sources}
    if RECORDS in sources:
        for mandate, points in points_in(appraisal.year, mandates).items():
            found[mandate][RECORDS] = points
    if RESULT in sources:
        for mandate, points in _results(appraisal.year, mandates):
            found[mandate][RESULT] = points
    for rating in appraisal.ratings.filter(mandate__in=mandates, source__in=sources):
        found[rating.mandate_id][rating.source] = rating.points
    return found


def _results(year: int, mandates: Collection[int]) -> Iterator[tuple[int, Decimal]]:
    """Yield evaluation results as scores. A result only counts once the deputy has been told."""
    notified = Result.objects.filter(
        assessment__plan__year=year, assessment__mandate__in=mandates, notified_at__isnull=False
    )
    for result in notified.select_related("assessment").prefetch_related("grades"):
        worth = worth_of([grade.count for grade in result.grades.all()])
        if worth is not None and result.assessment.mandate_id:
            yield result.assessment.mandate_id, worth


def poor_years(mandates: Collection[int], before: int) -> dict[int, list[bool]]:
    """Flag each preceding year as poor or not, oldest first, back to the nearest gap. A mandate covers one term."""
    known: defaultdict[int, dict[int, bool]] = defaultdict(dict)
    earlier = YearOutcome.objects.filter(mandate__in=mandates, year__lt=before)
    for mandate, year, poor in earlier.values_list("mandate", "year", "is_poor"):
        known[mandate][year] = poor
    return {mandate: list(_without_gap(years, before))[::-1] for mandate, years in known.items()}


def _without_gap(years: Mapping[int, bool], before: int) -> Iterator[bool]:
    """Yield values backwards from `before - 1` until a year is missing."""
    while (before := before - 1) in years:
        yield years[before]
