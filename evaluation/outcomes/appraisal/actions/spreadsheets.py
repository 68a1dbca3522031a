"""Importing ratings, and the outcomes of earlier years."""

from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import date

from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext as _

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.importing.on_record import OnRecord
from evaluation.base.roster.models import Congress, Mandate, Membership, Term
from evaluation.base.table_reader.records import Reading
from evaluation.outcomes.appraisal.errors import (
    BadTable,
)
from evaluation.outcomes.appraisal.models import Appraisal, Rating, YearOutcome
from evaluation.outcomes.appraisal.rules import NOT_APPRAISED, VETOED
from evaluation.outcomes.appraisal.schemes import presets
from evaluation.outcomes.appraisal.sheets.columns import (
    BANDS,
    POOR,
    Earlier,
    earlier_in,
    ratings_in,
)
from evaluation.outcomes.appraisal.transitions import (
    TAKE_EARLIER,
    TAKE_RATINGS,
)
from evaluation.outcomes.appraisal.wording import findings_in_words
from evaluation.outcomes.appraisal.working_out import work_out
from evaluation.outcomes.points.rules import Band, band_of
from evaluation.work.duty.records.mandates import MandatesByName

PASSED, FAILED = "合格", "不合格"  # what an unknown band can mean


@action(TAKE_RATINGS)
def take_ratings(*, appraisal: Appraisal, by: Membership, reading: Reading) -> Logged[int]:
    """Import ratings from a spreadsheet with a column per source. Raises BadTable."""
    people, lines = mandates_in(reading, appraisal.congress, appraisal.term), ratings_in(reading)
    _refuse_errors(reading)
    ratings = [
        Rating(appraisal=appraisal, mandate_id=people[line.name], source=line.source, points=line.points)
        for line in lines
    ]
    unique = ["appraisal", "mandate", "source"]
    Rating.objects.bulk_create(ratings, update_conflicts=True, unique_fields=unique, update_fields=["points"])
    work_out(appraisal)
    return Logged(len(ratings), {"ratings": len(ratings)})


@action(TAKE_EARLIER)
def take_earlier_years(*, congress: Congress, by: Membership, reading: Reading) -> Logged[int]:
    """Import historical outcomes, so that the rule on consecutive poor years applies from the start.

    Outcomes of appraisals are kept; imported ones are replaced. Raises BadTable.
    """
    outcomes = outcomes_in(reading, congress)
    _refuse_errors(reading)
    YearOutcome.objects.bulk_create(
        outcomes, update_conflicts=True, unique_fields=["mandate", "year"], update_fields=["points", "band", "is_poor"]
    )
    return Logged(len(outcomes), {"outcomes": len(outcomes)})


def outcomes_in(reading: Reading, congress: Congress, *, ask: bool = False) -> list[YearOutcome]:
    """The outcomes to save. What is left out, and each poor year, is added to the findings.

    The band says whether a year was poor; the points do where there is none. `ask`: an unknown band is a question.
    """
    people, bands = MandatesByName.of(congress.pk), _bands_of(congress)
    known = _poor_by_title(bands)
    appraised = set(YearOutcome.objects.filter(appraisal__congress=congress).values_list("mandate", "year"))
    outcomes = []
    first_rows: dict[object, int] = {}
    for record, line in zip(reading.records, earlier_in(reading), strict=True):
        if line.year > timezone.localdate().year:
            reading.findings.error("year_ahead", record.row, reading.word("year"), value=line.year, field="year")
            continue
        if (mandate := _mandate_of(people, line.name, line.year or None)) is None:
            if line.name:
                reading.refuse_name(record, people.names)
            continue
        if line.year and reading.refuse_repeat(record, (mandate.pk, line.year), first_rows):
            continue
        if (mandate.pk, line.year) in appraised:
            reading.findings.warn("outcome_kept", line.row, reading.word("year"), name=line.name, year=line.year)
            continue
        reached = band_of(bands, line.points) if line.points is not None else None
        is_poor = known[line.band] if line.band in known else _as_answered(reading, line, ask=ask)
        if is_poor is None:
            is_poor = reached is not None and reached.talk
        if is_poor and line.year and (line.band in known or not line.band):
            reason = _("For %(name)s, %(year)s counts as a failed year.") % {"name": line.name, "year": line.year}
            reading.findings.warn("refused", line.row, reading.word("band" if line.band else "points"), reason=reason)
        outcomes.append(
            YearOutcome(
                mandate_id=mandate.pk,
                year=line.year,
                points=line.points,
                band=line.band or (reached.title if reached else ""),
                is_poor=is_poor,
            )
        )
    return outcomes


def outcomes_on_record(reading: Reading, congress: Congress) -> Iterator[OnRecord]:
    """Yield the rows about imported outcomes. A band that the stored points give follows corrected points."""
    people, bands = MandatesByName.of(congress.pk), _bands_of(congress)
    imported = YearOutcome.objects.filter(mandate__deputy__congress=congress, appraisal=None)
    outcomes = {(outcome.mandate_id, outcome.year): outcome for outcome in imported}
    for record, line in zip(reading.records, earlier_in(reading), strict=True):
        mandate = _mandate_of(people, line.name, line.year or None)
        if mandate and (outcome := outcomes.get((mandate.pk, line.year))):
            reached = band_of(bands, outcome.points) if outcome.points is not None else None
            follows = reached and reached.title == outcome.band and line.points not in {None, outcome.points}
            yield OnRecord(record, {"points": outcome.points, "band": "" if follows else outcome.band})


def _bands_of(congress: Congress) -> Sequence[Band]:
    last = congress.appraisals.first()
    return (last.scheme if last else presets()["rongchang"]).bands


def _poor_by_title(bands: Sequence[Band]) -> dict[str, bool]:
    """The office's own bands, and those that offices commonly use."""
    own = {band.title: band.talk for band in bands}
    return dict.fromkeys((*BANDS, NOT_APPRAISED), False) | own | dict.fromkeys((*POOR, VETOED), True)


def _as_answered(reading: Reading, line: Earlier, *, ask: bool) -> bool | None:
    """Whether the office has said that an unknown band is a poor one."""
    question = f"value:poor:{line.band}"
    if (answer := reading.findings.answers.get(question)) in {PASSED, FAILED}:
        return answer == FAILED
    if ask and line.band:
        reason = _("The band “%(band)s” is not known. Say whether it is a pass or a fail.") % {"band": line.band}
        choices = f"{PASSED}\n{FAILED}"
        reading.findings.error(
            "refused", line.row, reading.word("band"), reason=reason, question=question, choices=choices
        )
    return None


def _mandate_of(people: MandatesByName, name: str, year: int | None) -> Mandate | None:
    """The mandate of that year. For a year before the roster's first term, the deputy's earliest."""
    serving = people.serving(name, date(year, 1, 1), date(year, 12, 31)) if year else []
    earliest = {mandate.deputy_id: mandate for mandate in reversed(people.names.get(name, []))}
    named = serving or list(earliest.values())
    return named[0] if len(named) == 1 else None


def mandates_in(reading: Reading, congress: Congress, term: Term | None = None) -> dict[str, int]:
    """Map names to mandate IDs in a term, by default the current one. Unknown names are added to the errors."""
    mandates = Mandate.objects.filter(Q(term=term) if term else Q(term__ended_on=None), deputy__congress=congress)
    names = list({mandate.deputy: mandate.pk for mandate in mandates.select_related("deputy").reverse()}.items())
    plain = Counter(deputy.name for deputy, _pk in names)
    known = {deputy.distinct_name: pk for deputy, pk in names}
    known |= {deputy.name: pk for deputy, pk in names if plain[deputy.name] == 1}
    first_rows: dict[object, int] = {}
    for record in reading.records:
        if (name := record.values["name"]) and name not in known:
            reading.refuse_name(record, {*known, *plain})
        elif name:
            reading.refuse_repeat(record, known[str(name)], first_rows)
    return known


def _refuse_errors(reading: Reading) -> None:
    if reading.errors:
        raise BadTable(findings=findings_in_words(reading.errors))
