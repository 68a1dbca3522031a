"""How the lines of a ballot and their counts are named on pages."""

from itertools import cycle
from typing import TYPE_CHECKING

from django.utils.translation import gettext as _

from voting.count.outcomes import points_on

if TYPE_CHECKING:
    from collections.abc import Iterable

    from voting.count.rules import QuestionCount
    from voting.models import Poll
    from voting.specs import VoteRules


def line_title(subject: str, criterion: str) -> str:
    return f"{subject} · {criterion}" if criterion else subject


def line_titles(poll: Poll) -> list[str]:
    """Of all lines, in order."""
    titles: Iterable[str] = poll.questions.order_by("number").values_list("title", flat=True)
    return list(map(line_title, titles, cycle(poll.vote_rules.ballot.line_names)))


def marked_titles(poll: Poll) -> list[str]:
    """Of the lines that a voter marks: without totals."""
    spec = poll.vote_rules.ballot
    return [line_title(subject.title, name) for subject in poll.subjects() for name in spec.marked_names]


def count_headings(rules: VoteRules) -> list[str]:
    """Above `count_figures`, but for its last two: abstentions and invalid lines."""
    return [_("Ballots with a score"), _("Points in all")] if rules.ballot.is_scored else list(rules.grades)


def count_figures(rules: VoteRules, counted: QuestionCount) -> tuple[int, ...]:
    marks = (sum(counted.grades), points_on(counted)) if rules.ballot.is_scored else counted.grades
    return (*marks, counted.abstain, counted.invalid)
