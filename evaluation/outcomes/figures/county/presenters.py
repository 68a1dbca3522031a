"""What the page of the sum shows."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from django.urls import reverse
from django.utils.translation import gettext as _

from documents.tables import Sheet, Value
from evaluation.base.core.drawings import patterns_of
from evaluation.base.core.rounding import percent_text
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.states import Level, Role
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.processes import stages_under
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import Stage
from evaluation.outcomes.figures.county import tables
from evaluation.outcomes.figures.county.account import Account, OfficeRow, account_of, as_read_by
from evaluation.outcomes.figures.county.adding import better_share
from evaluation.outcomes.figures.county.left_out import withheld_note
from evaluation.outcomes.figures.county.questions import Question, questions_about
from evaluation.outcomes.figures.models import ReturnedDeputy
from evaluation.outcomes.figures.returns.contents import Scale, UnnamedTotal

READERS_OF_RETURNS = (Role.ORGANISER, Role.PRESIDIUM)  # as of a private result


def year_address(congress: Congress, year: int | None = None) -> str:
    """Return the address of a town's own return, or of the sum of a congress above the towns."""
    page = "own_return" if congress.level == Level.TOWN else "subordinates"
    return reverse(page, query={"year": year} if year else None)


@dataclass(frozen=True, slots=True)
class ShownRow:
    """`cells`: heading and value. `of`: the office, in the table that has their returns."""

    name: Value
    cells: list[tuple[str, Value]]
    of: OfficeRow | None = None


@dataclass(frozen=True, slots=True)
class ShownTable:
    name: str
    heading: Sequence[str]
    rows: list[ShownRow]
    total: ShownRow
    note: str = ""


def _shown(sheet: Sheet, offices: Sequence[OfficeRow] = ()) -> ShownTable:
    *rows, total = (ShownRow(row[0], list(zip(sheet.heading[1:], row[1:], strict=True))) for row in sheet.rows)
    rows[: len(offices)] = [replace(row, of=office) for row, office in zip(rows, offices, strict=False)]
    return ShownTable(sheet.name, sheet.heading, rows, total, tables.partial_note(sheet))


@dataclass(frozen=True)
class SumPage:
    reader: Membership
    year: int

    @cached_property
    def _whole(self) -> Account:
        return account_of(self.reader.congress, self.year, self.reader)

    @cached_property
    def account(self) -> Account:
        return as_read_by(self.reader, self._whole)

    @property
    def query(self) -> str:
        """The query for the files of this year."""
        return f"?year={self.year}"

    @property
    def lacks_own(self) -> bool:
        return self.account != self._whole

    @property
    def own_plans(self) -> list[Plan]:
        """The plans of its own meetings that have a report of their own, for the office."""
        plans = self.account.own.plans if self.account.own and self.reader.role == Role.ORGANISER else ()
        return [
            plan
            for plan in plans
            if any(stage.key == Stage.REPORTING for stage in stages_under(rules_of(plan), plan.process))
        ]

    @property
    def headline(self) -> list[dict[str, object]]:
        account, total = self.account, tables.total_of(self.account)
        coverage = percent_text(total.coverage.part, total.coverage.whole) if total.coverage else None
        received = f"{len(account.lower) - len(account.missing)}/{len(account.lower)}"
        stated: dict[str, object] = {
            _("Meetings held"): total.marked("meetings"),
            _("Reported this year"): total.marked("reported"),
            _("Coverage this term"): total.marked("coverage", coverage),
        }
        is_late = bool(account.missing and account.days_late)
        return [
            {"label": _("Offices that have reported"), "value": received, "late": is_late},
            *({"label": label, "value": value} for label, value in stated.items() if value is not None),
        ]

    @property
    def offices(self) -> ShownTable:
        return _shown(tables.offices_table(self.account), self.account.rows)

    @property
    def notes(self) -> list[str]:
        notes = [*tables.gaps_in(self.account), *tables.coverage_notes(self.account), tables.solved_note(self.account)]
        return [note for note in (*notes, self._repeated) if note]

    @property
    def _repeated(self) -> str:
        """Name the deputies whom the deduction takes off."""
        names = [person.name for added in self.account.by_level.values() for _row, person in added.repeats]
        return _("In several rows, and counted once: %s.") % join_words(list(dict.fromkeys(names))) if names else ""

    @cached_property
    def questions(self) -> list[Question]:
        return questions_about(self.account)

    @property
    def may_confirm_again(self) -> bool:
        """Whether the returns have names that are answered, and the reader may change the answers."""
        returns = [row.received for row in self.account.lower if row.received]
        return self.reader.role == Role.ORGANISER and ReturnedDeputy.objects.filter(office_return__in=returns).exists()

    @property
    def marked(self) -> list[str]:
        return [*filter(None, [tables.under_least_share(self.account)]), *self.account.accepted]

    @property
    def levels(self) -> ShownTable:
        return _shown(tables.levels_table(self.account))

    @property
    def tables_of_levels(self) -> list[ShownTable]:
        return [_shown(sheet) for sheet in tables.tables_of_levels(self.account)]

    @property
    def withheld(self) -> ShownTable | None:
        sheet = tables.withheld_table(self.account)
        return _shown(sheet) if sheet else None

    @cached_property
    def withheld_note(self) -> str:
        return withheld_note(self.account)

    @cached_property
    def results(self) -> list[tuple[ShownTable, dict[str, Any] | None]]:
        account, results = self.account, []
        for scale, rows in tables.results_by_office(account).items():
            of_voters = account.divides_by_voters(rows[-1])
            table = tables.results_table(scale, rows, of_ratings=account.counts_ratings, of_voters=of_voters)
            results.append((_shown(table), _votes_chart(scale, rows, of_voters=of_voters)))
        return results

    @property
    def coverage_chart(self) -> dict[str, Any] | None:
        account = self.account
        by_office = [(tables.office_name(account, row), tables.figures_of_row(account, row)) for row in account.rows]
        rates = [(name, rate) for name, figures in by_office if (rate := figures.coverage)]
        chart = {
            "title": _("Coverage this term"),
            "head": _("Reporting office"),
            "series": [_("Reported this term"), _("Still to report")],
            "whole": True,
            "patterns": ["g1", "sand"],
            "rows": [(name, [rate.part, rate.whole - rate.part]) for name, rate in rates],
            "values": [f"{rate.part}/{rate.whole}" for _name, rate in rates],
        }
        return chart if rates else None


def _votes_chart(scale: Scale, totals: Sequence[UnnamedTotal], *, of_voters: bool) -> dict[str, Any] | None:
    shares = [(total, share) for total in totals if (share := better_share(total, of_voters=of_voters))]
    chart = {
        "title": _("Votes by office"),
        "head": _("Reporting office"),
        "column": tables.share_heading(scale, of_voters=of_voters),
        "series": scale,
        "patterns": patterns_of(len(scale)),
        "rows": [(total.office, [count for _grade, count in total.votes]) for total, _share in shares],
        "values": [percent_text(share.part, share.whole) for _total, share in shares],
    }
    return chart if shares else None
