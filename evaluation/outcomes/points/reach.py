"""Whether each line of a table can score at all, and which roles a duty record brings by itself."""

from collections.abc import Iterator
from dataclasses import dataclass

from django.utils.translation import gettext as _

from evaluation.outcomes.points.rules import CO_SIGNER, LEAD, ON_LEAVE, SIGNING_ROLES, Heading, Line, Table
from evaluation.work.duty.kinds import SIGNED, DutyKind

KINDS = frozenset(DutyKind.values)


@dataclass(frozen=True, slots=True)
class DeadLine:
    line: Line
    reason: str


def dead_lines(table: Table) -> Iterator[DeadLine]:
    """The lines that would be printed in the rules and never score. Groups and villages are scored from ledgers."""
    for heading in table.headings if table.subject == "deputy" else ():
        for line in heading.lines:
            if reason := _why_capped(table, heading, line) or _why_unreached(table, line):
                yield DeadLine(line, reason)


def _why_capped(table: Table, heading: Heading, line: Line) -> str:
    caps = (line.cap, heading.cap, None if heading.bonus else table.cap)
    if line.points > 0 and any(cap is not None and cap <= 0 for cap in caps):
        return _("A maximum of zero leaves this item no points. Raise the maximum or leave it blank.")
    return ""


def _why_unreached(table: Table, line: Line) -> str:
    if line.by_hand or line.granted or is_automatic(table, line):
        return ""
    if taken := next(filter(None, (table.counting(kind, role) for kind, role in _records_for(line))), None):
        text = _("“%(title)s” already scores the same records. Choose another kind or role, or tick “Entered by hand”.")
        return text % {"title": taken.title}
    return _("No duty record has this kind and role. Choose others, or tick “Entered by hand”.")


def is_automatic(table: Table, line: Line) -> bool:
    return any(table.counting(kind, role) is line for kind, role in _records_for(line))


def _records_for(line: Line) -> Iterator[tuple[str, str]]:
    """The kinds and roles of the duty records that fit the line."""
    for kind in line.counts:
        roles = (LEAD, CO_SIGNER) if kind in SIGNED else ("",) if kind in KINDS else ()
        yield from ((kind, role) for role in roles if line.role in {role, ""})


def roles_by_hand(line: Line) -> list[str]:
    """The roles with points of their own that no duty record names, such as the level of an honour."""
    automatic = {
        *(SIGNING_ROLES if {*SIGNED} & {*line.counts} else ()),
        *([ON_LEAVE] * (DutyKind.SESSION in line.counts)),
    }
    return [role for role in line.by_role if role not in automatic]
