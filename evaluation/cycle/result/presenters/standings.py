"""Results with criteria, scores, ranks or seats, as pages show them."""

from collections.abc import Iterable
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from evaluation.base.core.drawings.patterns import patterns_of
from evaluation.cycle.meeting.count.standing_words import by_rank, headline
from evaluation.cycle.meeting.count.standings import Standing
from evaluation.cycle.result.models import Result


def named_standings(results: Iterable[Result]) -> list[tuple[str, Standing]]:
    """Empty for results of one plain grade."""
    return [(result.assessment.subject.name, result.standing) for result in results if result.standing]


def scores_chart(named: list[tuple[str, Standing]]) -> dict[str, Any]:
    """The best first; each bar is the score out of the highest possible."""
    ranked = sorted(named, key=lambda pair: by_rank(pair[1]))
    return {
        "title": headline(named[0][1]) if len(named) == 1 else _("Scores, highest first"),
        "head": _("Name"),
        "rows": [(name, standing.per_mille) for name, standing in ranked],
        "values": [standing.score for _name, standing in ranked],
        "longest": 1000,
        "patterns": patterns_of(2)[:1],
        "column": pgettext("of a vote", "Score"),
    }
