"""Paper ballots that are typed one by one, a line each, with the tellers' usual keys. Only their sums are kept."""

import re
import unicodedata
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import zip_longest

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from evaluation.core.wording import join_words
from evaluation.plan.parameters import Rules
from voting.counting import judge
from voting.envelope import SPOILT
from voting.outcomes import ScoreCount, subject_counts
from voting.paper_marks import WHOLE_BALLOT_KEY, mark_keys
from voting.rules import ABSTAIN, INVALID, QuestionCount
from voting.totals import TotalsRow

MOST_NAMED = 10  # ballots in one message


@dataclass(frozen=True, slots=True)
class Sums:
    """`rows`: each line's votes, or each subject's scores."""

    returned: int
    invalid: int
    rows: tuple[TotalsRow | ScoreCount, ...]


def read_ballots(text: str, rows: int, rules: Rules) -> list[str]:
    """The marks of each ballot. Raises ValidationError that names the ballots which cannot be read."""
    marks = {key.key: key.mark for key in mark_keys(rules.scale, rules.ballot)}
    lines = (re.sub(r"[\s,、]", "", unicodedata.normalize("NFKC", line)) for line in text.splitlines())
    ballots, unread = [], []
    for number, keys in enumerate(filter(None, lines), start=1):
        if keys == WHOLE_BALLOT_KEY:
            ballots.append(SPOILT * rows)
        elif len(keys) == rows and set(keys) <= marks.keys():
            ballots.append("".join(marks[key] for key in keys))
        else:
            unread.append(number)
    if unread:
        words = _(
            "Ballots that cannot be read: %(numbers)s. Each needs one of the keys above for each of %(rows)s names."
        )
        raise ValidationError(words % {"numbers": _listed(unread), "rows": rows})
    return ballots


def check_same(first: Sequence[str], second: Sequence[str]) -> None:
    """Raises ValidationError that names the ballots in which two entries differ."""
    if differing := [number for number, pair in enumerate(zip_longest(first, second), start=1) if pair[0] != pair[1]]:
        words = _(
            "The two entries differ in ballots %s. Look at those ballots with a scrutineer, and correct the entry."
        )
        raise ValidationError(words % _listed(differing))


def sums_of(ballots: Sequence[str], rules: Rules) -> Sums:
    judged = [
        judge(marks, blank_is=rules.blank_is, void_scope=rules.void_scope, ballot=rules.ballot) for marks in ballots
    ]
    lines = []
    for index, codes in enumerate(map(Counter, zip(*(ballot.codes for ballot in judged), strict=True))):
        given = tuple(codes[code] for code in range(rules.ballot.codes_on_line(index, len(rules.marks))))
        lines.append(QuestionCount(given, codes[ABSTAIN], codes[INVALID]))
    rows: tuple[TotalsRow | ScoreCount, ...] = tuple(
        TotalsRow(line.grades, line.abstain, line.invalid) for line in lines
    )
    if rules.ballot.is_scored:
        rows = tuple(subject.scores for subject in subject_counts(rules.ballot, lines, []) if subject.scores)
    return Sums(len(judged), sum(not ballot.valid for ballot in judged), rows)


def _listed(numbers: Sequence[int]) -> str:
    return join_words(map(str, numbers[:MOST_NAMED])) + ("…" if len(numbers) > MOST_NAMED else "")
