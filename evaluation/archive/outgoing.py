"""Papers that go out as letters: those of a yearly plan, and those about suggestions, which belong to no plan."""

from datetime import date
from functools import partial

from django.utils.formats import date_format
from django.utils.translation import gettext as _

from documents.facts import KINDS, Paper
from evaluation.archive.catalogue import Entry, find
from evaluation.archive.errors import NotALetter
from evaluation.plan.models import Plan
from evaluation.roster.models import Congress
from evaluation.suggestion.models import Suggestion
from evaluation.suggestion.papers import hand_over_notice, suggestion_reminder

SUGGESTIONS = "suggestions"  # stands in addresses where others have the code of their plan


def find_letter(congress: Congress, plan: Plan | None, key: str) -> Entry | None:
    entry = find(plan, key) if plan else _about_suggestions(congress, key)
    return entry if entry and KINDS[entry.kind].letter else None


def _about_suggestions(congress: Congress, key: str) -> Entry | None:
    """`reminder-CODE-20260630`: of what is due that day; `hand_over-20260330`: of what was handed over that day."""
    what, _dash, of = key.partition("-")
    code, _dash, due = of.partition("-")
    if what == "reminder" and due.isdecimal():
        found = Suggestion.objects.select_related("congress").filter(congress=congress, code=code).first()
        return Entry(key, "suggestion_reminder", found.title, partial(_reminder, found)) if found else None
    try:
        day = date.fromisoformat(of) if what == "hand_over" else None
    except ValueError:
        day = None
    if day is None:
        return None
    about = _("assigned on %(day)s") % {"day": date_format(day)}
    return Entry(key, "hand_over_notice", about, partial(hand_over_notice, congress, day))


def _reminder(suggestion: Suggestion) -> Paper:
    """Raises NotALetter once nothing is due any more."""
    if (facts := suggestion_reminder(suggestion)) is None:
        raise NotALetter
    return facts
