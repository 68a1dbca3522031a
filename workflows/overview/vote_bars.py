"""Draws one result's votes as a bar with its numbers, small enough for a row of a table."""

from collections.abc import Sequence

from django.template.loader import render_to_string
from django.utils.safestring import SafeString
from django.utils.translation import gettext as _

from documents.grades import glossed
from documents.pictures.bars import bars_of
from evaluation.base.core.drawings import ABSTAINED, patterns_of
from evaluation.cycle.result.models import Result


def keys_of(scale: Sequence[str]) -> list[tuple[str, str]]:
    """Return the pattern and the name of each grade, for the key above a table of bars."""
    return list(zip(patterns_of(len(scale)), map(glossed, scale), strict=True))


def vote_bar(result: Result, scale: Sequence[str]) -> SafeString:
    """Return the bar, or nothing for a result without votes by grade. Grades other than `scale` are named beside it."""
    votes = {count.grade: count.count for count in result.grades.all()}
    if not votes:
        return SafeString("")
    is_keyed = list(votes) == list(scale)
    numbers = [(glossed(grade), count, is_keyed) for grade, count in votes.items()]
    if result.abstained:
        numbers.append((_("abstentions"), result.abstained, False))
    chart = {
        "title": "",
        "series": [name for name, _count, _is_keyed in numbers],
        "patterns": [*patterns_of(len(votes)), ABSTAINED][: len(numbers)],
        "rows": [("", [count for _name, count, _is_keyed in numbers])],
    }
    return render_to_string("workflows/vote_bar.html", {"parts": bars_of(chart).rows[0].parts, "numbers": numbers})
