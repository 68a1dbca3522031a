"""The line of a points table under which a duty fact falls, and its quantity in that line's unit. Pure."""

from decimal import Decimal
from functools import cache

from evaluation.outcomes.points.counting import Entry
from evaluation.outcomes.points.rules import (
    AMONG_OTHERS,
    CO_SIGNER,
    FIRST_OF_SEVERAL,
    LEAD,
    ON_LEAVE,
    OPENING,
    Line,
    Table,
)
from evaluation.work.duty.kinds import DutyKind, Part
from evaluation.work.duty.queries import Fact

ROLES = {Part.LEAD: LEAD, Part.CO_SIGNER: CO_SIGNER}  # the role names used in points tables


class Items:
    """Finds the lines of one table. It caches them: there are millions of facts but only about thirty kinds."""

    def __init__(self, rules: Table) -> None:
        self.by_code = {line.code: line for line in (*rules.lines, OPENING)}
        self._counting = cache(rules.counting)

    def line_of(self, fact: Fact) -> Line | None:
        """Return the line that scores this fact, if there is one."""
        return self._line_and_role(fact)[0]

    def entry_of(self, fact: Fact, *, worthless: str = "", signers: int = 1) -> Entry | None:
        """Convert a fact, or return None if no line scores it. `worthless` is the reason it scores zero, if any."""
        line, role = self._line_and_role(fact)
        if line is None:
            return None
        quantity = quantity_of(fact, line)
        if signers > 1 and role == LEAD and FIRST_OF_SEVERAL in line.by_role:
            role = FIRST_OF_SEVERAL
        elif role == CO_SIGNER and AMONG_OTHERS in line.by_role:
            role, quantity = AMONG_OTHERS, quantity / max(signers - 1, 1)
        checked = None if worthless else fact.checked_points
        return Entry(line.code, fact.day, quantity, worthless or role, fact.key, checked)

    def _line_and_role(self, fact: Fact) -> tuple[Line | None, str]:
        role = fact.role or (ROLES.get(Part(fact.part), "") if fact.part else "")
        line = self.by_code.get(fact.item)
        if line is None and not (fact.item and fact.kind == DutyKind.OTHER):
            line = self._counting(fact.kind, role)
        if line is None and fact.kind == DutyKind.SESSION_LEAVE:
            session = self._counting(DutyKind.SESSION, "")
            return session if session and ON_LEAVE in session.by_role else None, ON_LEAVE
        return line, role


def quantity_of(fact: Fact, line: Line) -> Decimal:
    """Return the quantity in the line's unit. A ledger states it so; an attendance has the length of its activity."""
    if fact.amount is not None:
        return fact.amount
    if line.unit == "item" and fact.opinions and DutyKind.OPINION_COLLECTED in line.counts:
        return Decimal(fact.opinions)
    if line.unit == "day" and fact.key.startswith("attendance:"):
        return Decimal(fact.half_days) / 2
    return Decimal(fact.quantity * (fact.half_days if line.unit == "half_day" else 1))
