"""What a feedback letter said and asked when it was handed over. Every later print says the same."""

from dataclasses import replace
from datetime import date
from typing import Any

from documents.facts import FeedbackLetter

_SAID = ("praise", "problems", "general", "remarks", "public", "handed_to")
_WORDS = ("comments", "withheld", "unread")
_TERMS = ("warning", "is_poor", "objection_days", "objection_later", "has_own_end")
_DAYS = ("measures_due", "stage_ends", "objection_until", "objection_from")


def facts_to_keep(letter: FeedbackLetter, corrections: int) -> dict[str, Any]:
    """Return the JSON for `Handover.facts`. `corrections`: how often its figures were corrected so far."""
    kept = {name: getattr(letter, name) for name in (*_SAID, *_WORDS, *_TERMS, *_DAYS)}
    days = {name: kept[name].isoformat() for name in _DAYS if kept[name]}
    return kept | days | {"corrections": corrections}


def with_kept_facts(letter: FeedbackLetter, kept: dict[str, Any], corrections: int) -> FeedbackLetter:
    """Return the letter as it was handed over. Figures that were corrected since bring their own terms and days."""
    if not kept:
        return letter
    facts: dict[str, Any] = {name: tuple(kept.get(name, ())) for name in _SAID}
    facts |= {name: kept[name] for name in _WORDS}
    if corrections == kept["corrections"]:
        facts |= {name: kept[name] for name in _TERMS if name in kept}
        facts |= {name: kept[name] and date.fromisoformat(kept[name]) for name in _DAYS}
        facts["objection_due"] = facts["objection_until"]
    return replace(letter, **facts)
