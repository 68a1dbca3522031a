"""Paper ballots that are typed one by one, a line each, with the tellers' usual keys. Only their sums are kept."""

import operator
import re
import unicodedata
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from evaluation.base.core.wording import join_words
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.result.tally.cells import MOST
from voting.count.counting import judge
from voting.count.marks import SPOILT
from voting.count.outcomes import ScoreCount, subject_counts
from voting.count.rules import ABSTAIN, INVALID, QuestionCount
from voting.count.totals import TotalsRow
from voting.paper.marks import WHOLE_BALLOT_KEY, MarkKey, mark_keys

MOST_NAMED = 10  # ballots in one message
UNFINISHED = "unfinished"
_PILE = re.compile(r"(.+)[*×xX]([1-9][0-9]{0,3})")


@dataclass(frozen=True, slots=True)
class Sums:
    """`rows`: each line's votes, or each subject's scores."""

    returned: int
    invalid: int
    rows: tuple[TotalsRow | ScoreCount, ...]


def read_ballots(text: str, rows: int, rules: Rules) -> list[str]:
    """The marks of each ballot. A line that ends in *17 is a pile of 17.

    Raises ValidationError that names the lines which cannot be read.
    """
    marks = {key.key: key.mark for key in mark_keys(rules.scale, rules.ballot)}
    lines = (re.sub(r"[\s,、]", "", unicodedata.normalize("NFKC", line)) for line in text.splitlines())
    ballots: list[str] = []
    unread = []
    for number, line in enumerate(filter(None, lines), start=1):
        pile = _PILE.fullmatch(line)
        keys, size = (pile[1], int(pile[2])) if pile else (line, 1)
        if keys == WHOLE_BALLOT_KEY:
            ballots += [SPOILT * rows] * size
        elif len(keys) == rows and set(keys) <= marks.keys():
            ballots += ["".join(marks[key] for key in keys)] * size
        else:
            unread.append(str(number))
        if len(ballots) > MOST:
            raise ValidationError(_("These are more than %s ballots. Check the sizes of the piles.") % MOST)
    if unread:
        words = _("Lines that cannot be read: %(numbers)s. Each needs one of the keys for each of %(rows)s names.")
        raise ValidationError(words % {"numbers": _listed(unread), "rows": rows})
    return ballots


def check_same(
    first: Sequence[str], second: Sequence[str], keys: Sequence[MarkKey] = (), names: Sequence[str] = ()
) -> None:
    """Raises ValidationError that shows, in these `keys`, the ballots that only one entry has. Order does not count.

    Its code is UNFINISHED if the second entry only lacks some. With the `names` of the lines it says where they differ.
    """
    typed = str.maketrans({key.mark: key.key for key in keys})
    only_first, only_second = Counter(first) - Counter(second), Counter(second) - Counter(first)
    where = (
        _differences(sorted(only_first), sorted(only_second), keys, names)
        if names and only_first and only_second
        else ""
    )
    lacking, extra = (
        _listed([f"{marks.translate(typed)} × {size}" for marks, size in sorted(piles.items())])
        for piles in (only_first, only_second)
    )
    if extra and lacking and len(second) >= len(first):
        words = _(
            "Only the first entry has %(first)s, only the second %(second)s. "
            "Check the ballots with a scrutineer, and correct the wrong entry."
        )
        raise ValidationError(where + words % {"first": lacking, "second": extra})
    if extra:
        words = _("Only the second entry has %s. Check that ballot with a scrutineer, and correct the wrong entry.")
        raise ValidationError(where + words % extra)
    if lacking:
        words = _("Only the first entry has %s. Finish the second entry, or correct the first.")
        raise ValidationError(words % lacking, code=UNFINISHED)


def _differences(first: Sequence[str], second: Sequence[str], keys: Sequence[MarkKey], names: Sequence[str]) -> str:
    """Name the lines in which each ballot of `second` differs from the most similar one of `first`."""
    labels = {key.mark: key.label for key in keys}
    wording = _("%(name)s (“%(first)s” the first time, “%(second)s” the second)")
    differences: list[str] = []
    for ballot in second[:MOST_NAMED]:
        nearest = min(first, key=lambda other: sum(map(operator.ne, other, ballot, strict=False)))
        differences += [
            wording % {"name": name, "first": labels.get(before, before), "second": labels.get(after, after)}
            for name, before, after in zip(names, nearest, ballot, strict=True)
            if before != after
        ]
    return _("Compared with the most similar ballot, look at %s. ") % _listed(list(dict.fromkeys(differences)))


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


def _listed(named: Sequence[str]) -> str:
    return join_words(named[:MOST_NAMED]) + ("…" if len(named) > MOST_NAMED else "")
