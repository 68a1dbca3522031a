"""Deputies in the office's list of earlier reports who have left, and so are not on its roster."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date
from typing import Any

from django.utils import timezone

from evaluation.base.roster.actions.mandates import add_deputy, correct_days_in_office, end_mandate
from evaluation.base.roster.actions.mistakes import delete_deputy
from evaluation.base.roster.errors import StillInUse
from evaluation.base.roster.models import Congress, Constituency, Deputy, Mandate, Membership, PriorReport, Term
from evaluation.base.roster.saving.rows import constituencies_by_name
from evaluation.base.roster.seats.holding import in_open_term, start_of
from evaluation.base.roster.states import LEFT_THAT_YEAR, Level
from evaluation.base.table_reader.records import Reading, Record
from evaluation.work.duty.records.mandates import MandatesByName, days_served


def days_of(record: Record) -> tuple[date, date]:
    """Return the first and the last day on which the report of a row with a year may have been made."""
    values: dict[str, Any] = record.values
    year, day = values["year"], values["day"]
    return (day, day) if day and day.year == year else (date(year, 1, 1), date(year, 12, 31))


class FormerDeputies:
    """Asks about each unknown name. The answer gives `people` an unsaved mandate in each term of that name's rows."""

    def __init__(self, reading: Reading, congress: Congress, people: MandatesByName) -> None:
        self._reading = reading
        self._last_days: dict[str, dict[str, date]] = {}  # name → answer → the last day in office
        unknown: dict[str, list[Record]] = defaultdict(list)
        for record in reading.records:
            if record.values["name"] and record.values["year"] and record.values["name"] not in people.names:
                unknown[str(record.values["name"])].append(record)
        begun = list(congress.terms.filter(started_on__lte=timezone.localdate()).order_by("number")) if unknown else []
        for name, records in unknown.items():
            spans = sorted(map(days_of, records))
            terms = [term for term in begun if any(_term_of(span, begun) == term for span in spans)]
            if not terms:
                continue
            self._last_days[name] = _last_days(terms[-1], spans[-1][0].year)
            if day := self._last_days[name].get(reading.findings.answers.get(_question(name), "")):
                deputy, place = Deputy(congress=congress, name=name), _constituency(records)
                ends = {term: term.ended_on for term in terms} | {terms[-1]: day}
                people.names[name] = [
                    Mandate(deputy=deputy, term=term, level=congress.level, ended_on=end, constituency=place)
                    for term, end in ends.items()
                ]

    def ask(self) -> None:
        """Put the question beside the errors about these names."""
        findings = self._reading.findings.all
        for place, finding in enumerate(findings):
            choices = self._last_days.get(name := str(finding.facts.get("value")))
            if choices and "may_have_left" in finding.facts:
                facts = {key: value for key, value in finding.facts.items() if key != "may_have_left"}
                asked = {"question": _question(name), "choices": "\n".join(choices)}
                findings[place] = replace(finding, facts={**facts, **asked})


def _question(name: str) -> str:
    return f"value:has_left:{name[:59]}:"


def _term_of(span: tuple[date, date], terms: Sequence[Term]) -> Term | None:
    """Return the term that has most of these days, or the later of two that have as many."""
    days = {term: days_served(Mandate(term=term), *span) for term in reversed(terms)}
    return max((term for term in days if days[term]), key=days.__getitem__, default=None)


def _last_days(term: Term, last_year: int) -> dict[str, date]:
    """Return each possible answer with its last day in office, for somebody who still reported in `last_year`."""
    end = min(term.ended_on or date.max, timezone.localdate())
    days = (min(date(year, 12, 31), end) for year in range(last_year, end.year + 1))
    return {f"已离任，补入名册，任职至{'届满' if day == term.ended_on else f'{day.year}年'}": day for day in days}


def _constituency(records: Sequence[Record]) -> Constituency | None:
    names = [str(record.values["constituency"]) for record in records if record.values.get("constituency")]
    return Constituency(name=names[-1]) if names else None


def take_in(reports: Sequence[PriorReport], by: Membership) -> list[int]:
    """Save the mandates that `FormerDeputies` proposed for these reports, and return the IDs of their deputies."""
    saved: dict[str, dict[int, Mandate]] = defaultdict(dict)  # name → term ID → mandate
    for report in (report for report in reports if not report.mandate_id):
        former = report.mandate
        seats = saved[former.deputy.name]
        if former.term_id not in seats:
            seats[former.term_id] = _add_seat(former, by, is_known=bool(seats))
        report.mandate = seats[former.term_id]
    return sorted({seat.deputy_id for seats in saved.values() for seat in seats.values()})


def _add_seat(former: Mandate, by: Membership, *, is_known: bool) -> Mandate:
    name = former.constituency.name if former.constituency else ""
    mandate = add_deputy(
        congress=by.congress,
        name=former.deputy.name,
        level=Level(former.level),
        started_on=former.term.started_on,
        same_person=is_known,
        constituency=constituencies_by_name(by.congress, [name]).get(name),
        by=by,
    )
    end = former.ended_on
    if end is None or end == former.term.ended_on:
        return mandate
    if Mandate.objects.filter(in_open_term(), pk=mandate.pk).exists():
        return end_mandate(mandate=mandate, ended_on=end, reason=LEFT_THAT_YEAR, by=by)
    first = start_of(mandate)
    return correct_days_in_office(mandate=mandate, started_on=first, ended_on=end, reason=LEFT_THAT_YEAR, by=by)


def take_out(deputies: Iterable[int], by: Membership) -> None:
    """Remove those whom an import took in, unless something else is on record about them by now."""
    for deputy in Deputy.objects.filter(pk__in=deputies).exclude(mandates__prior_reports__isnull=False):
        with suppress(StillInUse):
            delete_deputy(deputy=deputy, reason="撤销导入", by=by)
