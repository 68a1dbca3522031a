"""Presenters for points tables."""

from collections.abc import Iterator
from dataclasses import dataclass

from django.utils.functional import Promise
from django.utils.translation import gettext as _

from evaluation.base.core.wording import join_words
from evaluation.outcomes.points.models import PointsTable
from evaluation.outcomes.points.reach import is_automatic, roles_by_hand
from evaluation.outcomes.points.rules import Heading, Line, Table
from evaluation.outcomes.points.schemes import presets
from evaluation.outcomes.points.trial.comparing import Move
from evaluation.outcomes.points.wording import COMPLETENESS, ORIGINS, limits_of, name_of, number, total_of, words_of


@dataclass(frozen=True, slots=True)
class LineRow:
    title: str
    words: str
    source: str | Promise
    by_hand: str = ""


class TablePage:
    """A read-only display of a points table."""

    def __init__(self, table: PointsTable) -> None:
        self.table, self.rules = table, table.rules
        self.completeness = COMPLETENESS[self.rules.completeness]

    @property
    def limits(self) -> list[tuple[str, str]]:
        """The base points and the ceiling, where the table has them."""
        limits = ((_("Base points"), self.rules.base or None), (_("Ceiling for the year"), self.rules.cap))
        return [(label, number(points)) for label, points in limits if points is not None]

    @property
    def headings(self) -> Iterator[tuple[Heading, str, list[LineRow]]]:
        for heading in self.rules.headings:
            limit = _("up to %(points)s a year") % {"points": number(heading.cap)} if heading.cap is not None else ""
            yield heading, limit, [_row(self.rules, line) for line in heading.lines]

    @property
    def bands(self) -> Iterator[tuple[str, str]]:
        """Yield each band's title and minimum score."""
        for band in self.rules.bands:
            first = (
                _("any lower score")
                if band.at_least is None
                else _("%(points)s or more") % {"points": number(band.at_least)}
            )
            yield band.title, first


def _row(table: Table, line: Line) -> LineRow:
    by_hand = ""
    if table.subject == "deputy" and not line.granted and not is_automatic(table, line):
        by_hand = _("Entered by hand")
    elif table.subject == "deputy" and (roles := roles_by_hand(line)):
        by_hand = _("Entered by hand: %(roles)s") % {"roles": join_words(roles)}
    return LineRow(line.title, words_of(line), line.basis or ORIGINS[line.origin], by_hand)


@dataclass(frozen=True, slots=True)
class Offered:
    """A starting point for a new table."""

    key: str
    name: str
    about: str | Promise
    lines: int


def offered(known: PointsTable | None) -> list[Offered]:
    """The office's current table, followed by the presets that score deputies."""
    tables = [table for table in presets().values() if table.subject == "deputy"]
    own = [Offered("known", str(known), _("Your current table"), _lines(known.rules))] if known else []
    return own + [
        Offered(table.key, name_of(table), COMPLETENESS[table.completeness], _lines(table)) for table in tables
    ]


def _lines(table: Table) -> int:
    return len(list(table.lines))


@dataclass(frozen=True, slots=True)
class MoveRow:
    """One deputy under the present and the new table."""

    name: str
    before: str
    after: str
    limits: str
    moves: bool

    @classmethod
    def of(cls, move: Move) -> MoveRow:
        before = total_of(move.before) if move.before else ""
        return cls(move.name, before, total_of(move.after), limits_of(move.after), move.moves)
