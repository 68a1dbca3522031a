"""Deputies in the office's list of earlier reports who have left, and so are not on its roster."""

from collections.abc import Iterable
from contextlib import suppress
from dataclasses import replace
from datetime import date
from typing import Any

from django.utils import timezone

from evaluation.base.roster.actions.mandates import add_deputy, end_mandate
from evaluation.base.roster.actions.mistakes import delete_deputy
from evaluation.base.roster.errors import StillInUse
from evaluation.base.roster.models import Congress, Constituency, Deputy, Mandate, Membership
from evaluation.base.roster.saving.rows import constituencies_by_name
from evaluation.base.roster.states import LEFT_THAT_YEAR, Level
from evaluation.base.table_reader.records import Reading
from evaluation.work.duty.records.mandates import MandatesByName


class FormerDeputies:
    """Asks about each unknown name of the running term. The answer gives `people` a mandate that is not saved yet."""

    def __init__(self, reading: Reading, congress: Congress, people: MandatesByName) -> None:
        self._reading = reading
        self._last_days: dict[str, dict[str, date]] = {}  # name → answer → the last day in office
        today, term = timezone.localdate(), congress.terms.filter(ended_on=None).first()
        rows: list[dict[str, Any]] = [record.values for record in reading.records]
        unknown = (row for row in rows if row["name"] and row["year"] and row["name"] not in people.names)
        last_years = {row["name"]: row["year"] for row in sorted(unknown, key=lambda row: row["year"])}
        places = {row["name"]: row["constituency"] for row in rows if row.get("constituency")}
        for name, last_year in last_years.items():
            if term is None or not term.started_on <= date(last_year, 12, 31) or term.started_on > today:
                continue
            days = (min(date(year, 12, 31), today) for year in range(last_year, today.year + 1))
            self._last_days[name] = {f"已离任，补入名册，任职至{day.year}年": day for day in days}
            if day := self._last_days[name].get(reading.findings.answers.get(_question(name), "")):
                deputy = Deputy(congress=congress, name=name)
                place = Constituency(name=places[name]) if name in places else None
                people.names[name] = [
                    Mandate(deputy=deputy, term=term, level=congress.level, ended_on=day, constituency=place)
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


def take_in(former: Mandate, by: Membership) -> Mandate:
    """Put the deputy of a mandate that `FormerDeputies` proposed on the roster, and return the saved one."""
    name = former.constituency.name if former.constituency else ""
    place = constituencies_by_name(by.congress, [name]).get(name)
    mandate = add_deputy(
        congress=by.congress, name=former.deputy.name, level=Level(former.level), constituency=place, by=by
    )
    return end_mandate(mandate=mandate, ended_on=former.ended_on or timezone.localdate(), reason=LEFT_THAT_YEAR, by=by)


def take_out(deputies: Iterable[int], by: Membership) -> None:
    """Remove those whom an import took in, unless something else is on record about them by now."""
    for deputy in Deputy.objects.filter(pk__in=deputies).exclude(mandates__prior_reports__isnull=False):
        with suppress(StillInUse):
            delete_deputy(deputy=deputy, reason="撤销导入", by=by)
