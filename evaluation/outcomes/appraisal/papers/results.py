"""The papers of an appraisal: the table for those who decide, and the 通报 once it is final."""

from collections import Counter
from collections.abc import Callable
from typing import Any

from django.utils import timezone

from documents.facts import Paper
from documents.facts.appraisal import AppraisalBulletin, AppraisalSheet, AppraisedRow
from documents.numerals import chinese_number
from documents.speaking import in_chinese
from documents.statements.appraisal import BY_SERVICE, NOT_ALL_COUNTED, not_held, scaled, without_result
from documents.statements.count import day_words
from evaluation.base.core.lists.name_order import as_listed
from evaluation.base.roster.office import facts_of_office
from evaluation.base.roster.seats.terms import terms_in
from evaluation.outcomes.appraisal.honours import passed_over
from evaluation.outcomes.appraisal.models import Appraisal
from evaluation.outcomes.appraisal.presenters.appraisal import AppraisalPage
from evaluation.outcomes.appraisal.queries import deputy_appraisals, has_left
from evaluation.outcomes.appraisal.rules import NOT_APPRAISED, RECORDS, RESULT, VETOED, shares_of
from evaluation.outcomes.appraisal.schemes import own_note
from evaluation.outcomes.appraisal.states import COMMENDED, Unreported
from evaluation.outcomes.appraisal.tables import DeputyAppraisalsTable
from evaluation.outcomes.appraisal.working_out import follow_records
from evaluation.outcomes.points.wording import number


def appraisal_sheet(appraisal: Appraisal) -> AppraisalSheet:
    """It has the cells of the page's table."""
    behind = NOT_ALL_COUNTED if follow_records(appraisal).is_behind else ""
    with in_chinese():
        table = DeputyAppraisalsTable(deputy_appraisals(appraisal), appraisal)
        scores = [column for column in table.columns if column.name.startswith(("source_", "total", "rank"))]
        if not appraisal.deputy_appraisals.filter(scores__has_key=RESULT).exists():  # the note under it says so
            table.notes_no_result = False
            scores = [column for column in scores if column.name != f"source_{RESULT}"]
        rows = tuple(
            AppraisedRow(
                name=row.record.mandate.distinct_name,
                group=str(row.record.mandate.group or ""),
                cells=tuple(str(row.get_cell(column.name) or "") for column in scores),
                band=row.record.band,
                remark=table.value_talk(row.record),
            )
            for row in table.rows
        )
        return AppraisalSheet(
            **_shared(appraisal),
            headings=tuple(str(column.header) for column in scores),
            rows=rows,
            note=behind + AppraisalPage(appraisal).when_to_talk + own_note(appraisal.scheme),
        )


def appraisal_bulletin(appraisal: Appraisal) -> AppraisalBulletin:
    """It does not commend those who had left when the appraisal became final. A quota's places stand as confirmed."""
    scheme, shared = appraisal.scheme, _shared(appraisal)
    if scheme.quota:
        rows = list(deputy_appraisals(appraisal))
        serving = [row.mandate for row in rows if row.honour in COMMENDED]
        some_left = bool(passed_over(scheme, rows))
    else:
        best = list(deputy_appraisals(appraisal, "best"))
        serving = [row.mandate for row in best if not has_left(row.mandate, shared["made_on"])]
        some_left = len(serving) < len(best)
    listed = as_listed(appraisal.congress, serving, lambda mandate: mandate.deputy.name)
    commended = tuple(mandate.distinct_name for mandate in listed)
    ranked_by = scheme.quota_by if scheme.quota else ""
    return AppraisalBulletin(**shared, commended=commended, some_left=some_left, ranked_by=ranked_by)


MAKERS: dict[str, Callable[[Appraisal], Paper]] = {
    "appraisal_sheet": appraisal_sheet,
    "appraisal_bulletin": appraisal_bulletin,
}


def kinds_of(appraisal: Appraisal) -> list[str]:
    """The papers that can be printed now."""
    return list(MAKERS) if appraisal.finalised_at else ["appraisal_sheet"]


def _shared(appraisal: Appraisal) -> dict[str, Any]:
    counts = Counter(appraisal.deputy_appraisals.values_list("band", flat=True))
    term = appraisal.term if len(terms_in(appraisal.congress_id, appraisal.year)) > 1 else None
    before = appraisal.reopenings.exclude(finalised_at=None).values_list("finalised_at", flat=True).last()
    titles = [band.title for band in appraisal.scheme.bands] or [""]  # under a quota alone, nobody has one
    day = before and timezone.localdate(before)
    return {
        "round": facts_of_office(appraisal.congress, appraisal.year),
        "made_on": appraisal.finalised_at and timezone.localdate(appraisal.finalised_at),
        "term": f"第{chinese_number(term.number)}届" if term else "",
        **_scoring(appraisal),
        "bands": tuple((title, counts[title]) for title in (*titles, VETOED)),
        "left_out": counts[NOT_APPRAISED],
        "correction": f"{day_words(day)}确定的考核结果经重新考核，以本次为准。" if day else "",
    }


def _scoring(appraisal: Appraisal) -> dict[str, Any]:
    """A source from which nobody has a score had no part in any total."""
    scheme, scored = appraisal.scheme, appraisal.deputy_appraisals.exclude(total=None)
    rated = next((source for source in scheme.sources if source.key == RESULT), None)
    converted = BY_SERVICE if AppraisalPage(appraisal).converts_points else ""
    points = next((source for source in scheme.sources if source.key == RECORDS), None)
    if points and scheme.full_points:
        converted += scaled(points.title, number(scheme.full_points))
    if rated is None:
        return {"sources": tuple(shares_of(scheme.sources)), "exceptions": converted}
    if not scored.filter(scores__has_key=RESULT).exists():
        others = [source for source in scheme.sources if source != rated]
        return {"sources": tuple(shares_of(others)), "exceptions": not_held(rated.title) + converted}
    averaged, by_the_rest = scored.filter(averaged=True).count(), scored.exclude(scores__has_key=RESULT).count()
    as_zero = scored.filter(unreported=Unreported.ZERO).count()
    exceptions = without_result(rated.title, averaged=averaged, by_the_rest=by_the_rest, as_zero=as_zero)
    return {"sources": tuple(shares_of(scheme.sources)), "exceptions": exceptions + converted}
