"""The papers of an appraisal: the table for those who decide, and the 通报 once it is final."""

from collections import Counter
from collections.abc import Callable
from dataclasses import replace
from datetime import date
from typing import Any

from django.utils import timezone

from documents.facts import Paper
from documents.facts.appraisal import AppraisalBulletin, AppraisalSheet, AppraisedRow
from documents.speaking import in_chinese
from documents.statements.appraisal import (
    BY_SERVICE,
    NOT_ALL_COUNTED,
    graded_without_votes,
    not_held,
    scaled,
    without_result,
)
from documents.statements.commendation import correction_words, decision_words
from documents.statements.count import day_words
from evaluation.base.roster.office import facts_of_office, level_word
from evaluation.base.roster.seats.own_terms import OwnTerms, is_own_level
from evaluation.base.roster.seats.terms import terms_in
from evaluation.outcomes.appraisal.commending.queries import bulletin_key, commendation_of, commended, day_corrected
from evaluation.outcomes.appraisal.honours import passed_over
from evaluation.outcomes.appraisal.models import Appraisal
from evaluation.outcomes.appraisal.presenters.appraisal import AppraisalPage
from evaluation.outcomes.appraisal.queries import absent_sources, deputy_appraisals
from evaluation.outcomes.appraisal.rules import NOT_APPRAISED, RECORDS, RESULT, VETOED, WITHOUT_VOTES, shares_of
from evaluation.outcomes.appraisal.schemes import own_note
from evaluation.outcomes.appraisal.states import Unreported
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
    """It names the year's outstanding deputies, once they are chosen."""
    commendation = commendation_of(appraisal.congress_id, appraisal.year, appraisal.term_id)
    names = tuple(mandate.distinct_name for mandate in commended(commendation)) if commendation else ()
    bulletin = AppraisalBulletin(**_shared(appraisal), commended=names)
    if commendation is None:
        return bulletin
    if not commendation.decided_by:
        return _chosen_by_rule(bulletin, appraisal)
    return replace(
        bulletin,
        made_on=max(commendation.decided_on, bulletin.made_on or date.min),
        decision=decision_words(commendation.decided_on, commendation.decided_by),
        correction=bulletin.correction + correction_words(day_corrected(commendation, bulletin_key(appraisal))),
    )


def _chosen_by_rule(bulletin: AppraisalBulletin, appraisal: Appraisal) -> AppraisalBulletin:
    """Return the bulletin of an appraisal whose band or quota made the list, with that rule as its ground."""
    scheme = appraisal.scheme
    if scheme.quota:
        some_left = bool(passed_over(scheme, list(deputy_appraisals(appraisal))))
        return replace(bulletin, some_left=some_left, ranked_by=scheme.quota_by)
    return replace(bulletin, some_left=len(bulletin.commended) < deputy_appraisals(appraisal, "best").count())


MAKERS: dict[str, Callable[[Appraisal], Paper]] = {
    "appraisal_sheet": appraisal_sheet,
    "appraisal_bulletin": appraisal_bulletin,
}


def kinds_of(appraisal: Appraisal) -> list[str]:
    """The papers that can be printed now."""
    return list(MAKERS) if appraisal.finalised_at else ["appraisal_sheet"]


def _shared(appraisal: Appraisal) -> dict[str, Any]:
    counts = Counter(appraisal.deputy_appraisals.values_list("band", flat=True))
    before = appraisal.reopenings.exclude(finalised_at=None).values_list("finalised_at", flat=True).last()
    titles = [band.title for band in appraisal.scheme.bands] or [""]  # under a quota alone, nobody has one
    day = before and timezone.localdate(before)
    return {
        "round": facts_of_office(appraisal.congress, appraisal.year),
        "made_on": appraisal.finalised_at and timezone.localdate(appraisal.finalised_at),
        **_whose(appraisal),
        **_scoring(appraisal),
        "bands": tuple((title, counts[title]) for title in (*titles, VETOED)),
        "left_out": counts[NOT_APPRAISED],
        "correction": f"{day_words(day)}确定的考核结果经重新考核，以本次为准。" if day else "",
    }


def _whose(appraisal: Appraisal) -> dict[str, str]:
    """Name the deputies' level if all are of one other congress, and their term in a year that had two."""
    congress, roster = appraisal.congress, appraisal.term
    levels = set(appraisal.deputy_appraisals.values_list("mandate__level", flat=True))
    level = levels.pop() if len(levels) == 1 else congress.level
    has_two_terms = len(terms_in(congress.pk, appraisal.year)) > 1
    return {
        "term": OwnTerms(congress).of_level(roster, level).ordinal if roster and has_two_terms else "",
        "deputies": "代表" if is_own_level(level, congress) else f"{level_word(level, congress)}人大代表",
    }


def _scoring(appraisal: Appraisal) -> dict[str, Any]:
    """A source from which nobody has a score had no part in any total."""
    scheme, scored = appraisal.scheme, appraisal.deputy_appraisals.exclude(total=None)
    absent = absent_sources(appraisal)
    sources = {source.key: source for source in scheme.sources if source not in absent}
    grades_alone = scored.filter(scores__has_key=WITHOUT_VOTES)
    graded, scored = Counter(grades_alone.values_list("averaged", flat=True)), scored.exclude(pk__in=grades_alone)
    exceptions = "".join(not_held(source.title) for source in absent if source.key == RESULT and not graded)
    for title in (source.title for source in scheme.sources if source.key == RESULT and graded):
        exceptions += graded_without_votes(title, graded.total(), averaged=True in graded)
    if RESULT in sources:
        exceptions += without_result(
            sources[RESULT].title,
            averaged=scored.filter(averaged=True).count(),
            by_the_rest=scored.exclude(scores__has_key=RESULT).count(),
            as_zero=scored.filter(unreported=Unreported.ZERO).count(),
        )
    if RECORDS in sources and scheme.by_service:
        exceptions += BY_SERVICE
    if RECORDS in sources and scheme.full_points:
        exceptions += scaled(sources[RECORDS].title, number(scheme.full_points))
    return {"sources": tuple(shares_of(list(sources.values()) or scheme.sources)), "exceptions": exceptions}
