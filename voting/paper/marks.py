"""How paper ballots are shown to tellers: keys for marks, positions in the batch, 正 strokes."""

from dataclasses import dataclass

from django.utils.translation import gettext as _

from voting.count.kinds import PLAIN_BALLOT, BallotSpec
from voting.count.marks import BLANK, BLANK_SCORE, SPOILT, SPOILT_SCORE, is_number, split_marks

BUNDLE_SIZE = 10
WHOLE_BALLOT_KEY = "*"  # spoils every row
_GRADE_KEYS = "12345678ab"
_BLANK_KEY, _SPOILT_KEY = "0", "9"
_SPOILT_SCORE_KEY = "/"  # on the number pad, like the others
_STROKES = ("", "一", "丅", "下", "止")  # of an unfinished 正


@dataclass(frozen=True, slots=True)
class MarkKey:
    """The key that a teller presses for a mark."""

    key: str
    mark: str
    label: str


def mark_keys(grades: tuple[str, ...], ballot: BallotSpec = PLAIN_BALLOT) -> list[MarkKey]:
    """1, 2 … for the grades, 0 for no mark, 9 for several marks or an illegible one. A score is typed as it stands."""
    if ballot.is_scored:
        spoilt = _("illegible or not a whole number")
        return [MarkKey(BLANK, BLANK_SCORE, _("no mark")), MarkKey(_SPOILT_SCORE_KEY, SPOILT_SCORE, spoilt)]
    marked = grades[:1] if ballot.kind == "choose" else grades
    keys = [MarkKey(_GRADE_KEYS[index], str(index), label) for index, label in enumerate(marked)]
    blank, spoilt = _("no mark"), _("multiple marks or illegible")
    return [*keys, MarkKey(_BLANK_KEY, BLANK, blank), MarkKey(_SPOILT_KEY, SPOILT, spoilt)]


def mark_labels(marks: str, grades: tuple[str, ...], ballot: BallotSpec = PLAIN_BALLOT) -> list[str]:
    labels = {key.mark: key.label for key in mark_keys(grades, ballot)}
    return [labels.get(mark) or _as_score(mark, ballot) for mark in split_marks(ballot, marks)]


def agreed_keys(first: str, second: str, grades: tuple[str, ...], ballot: BallotSpec) -> str:
    """What two entries have in common as it is typed, with "?" where they differ: only those need typing again."""
    keys = {key.mark: key.key for key in mark_keys(grades, ballot)}
    pairs = zip(split_marks(ballot, first), split_marks(ballot, second), strict=True)
    typed = [(keys.get(mark) or _as_score(mark, ballot)) if mark == other else "?" for mark, other in pairs]
    size = len(ballot.marked_names)
    return "\n".join("   ".join(typed[start : start + size]) for start in range(0, len(typed), size))


def _as_score(mark: str, ballot: BallotSpec) -> str:
    return str(int(mark)) if ballot.is_scored and is_number(mark) else "?"


def bundle_position(number: int) -> dict[str, int]:
    """Ballot 24 of the batch is the fourth of the third bundle."""
    bundle, inside = divmod(number - 1, BUNDLE_SIZE)
    return {"number": number, "bundle": bundle + 1, "inside": inside + 1}


def strokes(count: int) -> str:
    """A count as tellers write it by hand: 正正下."""
    full, rest = divmod(count, len(_STROKES))
    return "正" * full + _STROKES[rest]
