"""Tabs for years. The year of a change of term has one for each term."""

from dataclasses import dataclass

from django.utils.translation import gettext as _

from evaluation.base.roster.models import Term


@dataclass(frozen=True, slots=True)
class YearTab:
    label: str
    link: str
    is_open: bool


def year_label(year: int, term: Term | None) -> str:
    return _("%(year)s, term %(number)s") % {"year": year, "number": term.in_words} if term else str(year)
