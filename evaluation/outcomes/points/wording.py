"""Points in words: how a line counts, why something was not counted in full, why a ledger cannot be read."""

from collections.abc import Iterator
from datetime import date
from decimal import Decimal
from typing import Protocol

from django.utils.formats import date_format
from django.utils.functional import Promise
from django.utils.translation import get_language, gettext, pgettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.wording import join_clauses, labelled
from evaluation.outcomes.points.counting import Limit
from evaluation.outcomes.points.rules import Completeness, Line, Origin, Period, Table, Unit
from evaluation.outcomes.points.trial.replay import Outcome

LIMITS: dict[Limit, Promise] = {
    "own_job": _("day job"),
    "refused": _("failed verification"),
    "once": _("counts once"),
    "cap": _("item cap"),
    "heading": _("category cap"),
    "total": _("overall cap"),
    "floor": _("deduction limit"),
    "twice": _("already counted from another record"),
    "opening": _("included in the opening balance"),
}
UNITS: dict[Unit, Promise] = {
    "time": pgettext_lazy("unit", "occasion"),
    "half_day": pgettext_lazy("unit", "half-day"),
    "day": pgettext_lazy("unit", "day"),
    "item": pgettext_lazy("unit", "item"),
}
ONCE: dict[Period, Promise] = {
    "month": _("once a month"),
    "quarter": _("once a quarter"),
    "half_year": _("once every half-year"),
    "year": _("once a year"),
}
ORIGINS: dict[Origin, Promise] = {
    "scheme": _("as published"),
    "ours": _("suggested by the system"),
    "local": _("set by this office"),
}
COMPLETENESS: dict[Completeness, Promise] = {
    "complete": _("Complete, as published"),
    "partial": _("As published, but incomplete"),
    "reconstructed": _("Reconstructed: only some values are published"),
    "ours": _("Suggested by the system"),
    "local": _("This office's own rules"),
}


def name_of(table: Table) -> str:
    """The name of a preset in the language of the reader."""
    return table.name if (get_language() or "").startswith("zh") else table.name_en


class Attended(Protocol):
    invited: int
    came: int
    excused: int


def attendance_words(of: Attended) -> str:
    """For example, “7 of 10, excused 2”: attendance is always shown against invitations."""
    if not of.invited:
        return gettext("No invitations")
    share = gettext("%(present)s of %(invited)s") % {"present": of.came, "invited": of.invited}
    return _side_by_side(share, gettext("excused %(count)s") % {"count": of.excused}) if of.excused else share


def number(value: Decimal) -> str:
    """2.50 → 2.5, 35.00 → 35."""
    return f"{value.normalize():f}"


def words_of(line: Line) -> str:
    """How a line counts: “5 points each time, at most 15 a year”."""
    return _side_by_side(*_worth(line), *_limits(line))


def _side_by_side(*parts: str) -> str:
    return pgettext("between parts of a rule", ", ").join(parts)


def _worth(line: Line) -> Iterator[str]:
    facts = {"points": number(abs(line.points)), "unit": UNITS[line.unit], "expected": line.expected}
    if line.expected:
        yield gettext("%(points)s for meeting the %(expected)s-%(unit)s target") % facts
        if line.per_extra:
            yield gettext("plus %(points)s for each extra one") % {"points": number(line.per_extra)}
        if line.per_missing:
            yield gettext("minus %(points)s for each one short") % {"points": number(line.per_missing)}
    elif line.granted:
        yield gettext("starts at %(points)s") % facts
    else:
        if line.points not in line.by_role.values() and (line.points or not (line.veto or line.empties)):
            yield _each(line) % facts
        for role, points in line.by_role.items():
            yield gettext("%(points)s as %(role)s") % {"role": role, "points": number(points)}
    if line.role:
        yield gettext("only as %(role)s") % {"role": line.role}
    elif line.is_signed and not line.by_role:
        yield gettext("the same for co-signers, unless they have an item of their own")


def _each(line: Line) -> str:
    if not line.points:
        return gettext("recorded but not scored")
    return gettext("%(points)s per %(unit)s") if line.points > 0 else gettext("minus %(points)s per %(unit)s")


def _limits(line: Line) -> Iterator[str]:
    if line.once:
        yield str(ONCE[line.once])
    if line.cap is not None:
        yield gettext("up to %(points)s a year") % {"points": number(line.cap)}
    if line.veto:
        yield gettext("prompts a reminder talk")
    if line.empties:
        yield gettext("sets this category to zero")
    if line.least:
        yield gettext("prompts a reminder talk if fewer than %(least)s a year") % {"least": line.least}
        if line.is_by_turn:
            yield gettext("only for those whose turn it is to report")


def total_of(outcome: Outcome) -> str:
    """Format the score and band: “78 pt, 合格”."""
    points = gettext("%(points)s pt") % {"points": number(outcome.points)}
    return _side_by_side(points, outcome.band.title) if outcome.band else points


def limits_of(outcome: Outcome) -> str:
    """What was not counted in full, and why."""
    limited = (total for total in outcome.lines if total.limited_by)
    return join_clauses(labelled(total.line.title, LIMITS[total.limited_by]) for total in limited if total.limited_by)


def with_quantity(title: str, quantity: Decimal, line: Line) -> str:
    """走访选民（3次）."""
    unit = pgettext("after a number", "half-day") if line.unit == "half_day" else UNITS[line.unit]
    return gettext("%(title)s (%(count)s × %(unit)s)") % {"title": title, "count": number(quantity), "unit": unit}


def months_between(first: date, last: date) -> str:
    """Return a period of whole months within one year, in words."""
    months = {"first": date_format(first, "YEAR_MONTH_FORMAT"), "last": date_format(last, "YEAR_MONTH_FORMAT")}
    return months["first"] if first.month == last.month else pgettext("months", "%(first)s to %(last)s") % months
