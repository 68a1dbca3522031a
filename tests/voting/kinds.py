"""A ballot of each kind about three subjects, and what people mark on it."""

from fractions import Fraction

from tests.voting.hall import GRADES, more_than_half
from voting.count.kinds import CHOSEN_OR_NOT, FOR_AGAINST, BallotSpec, Criterion
from voting.count.marks import score_marks
from voting.count.rules import Threshold
from voting.count.scoring import Band

PARTS = (Criterion("依法履职", 60), Criterion("工作实绩", 40))
NAMED = tuple(Criterion(part.name) for part in PARTS)
BANDS = (Band("优秀", 90), Band("称职", 60, 90), Band("不称职", below=60))
HALF = Threshold(">", Fraction(1, 2), "returned")
RULES = {
    "ranked": {"grades": GRADES, "ballot": BallotSpec(points=(100, 70, 0), seats=1)},
    "criteria": {
        "grades": GRADES,
        "grading": more_than_half("valid"),
        "ballot": BallotSpec(kind="criteria", criteria=NAMED, overall=True),
    },
    "score": {
        "grades": (),
        "ballot": BallotSpec(kind="score", criteria=PARTS, trim=1, bands=BANDS, void_all_same=True),
    },
    "for_against": {"grades": FOR_AGAINST, "ballot": BallotSpec(kind="for_against", majority=HALF)},
    "choose": {"grades": CHOSEN_OR_NOT, "ballot": BallotSpec(kind="choose", seats=2)},
}
# what a phone can cast; the first and the last differ as much as ballots can
CAST = {
    "ranked": ["012", "001", "01-", "102", "000", "---"],
    "criteria": ["000111222", "010110---", "000000000", "-0-21-012", "100100100", "-" * 9],
    "score": [
        score_marks(scores)
        for scores in (
            [60, 40, 50, 30, 0, 0],
            [55, 38, 50, 31, 9, 9],
            [54, 36, 40, 30, None, None],
            [58, 39, 45, 35, 30, 20],
            [50, 30, 50, 30, 40, 40],
            [None] * 6,
        )
    ],
    "for_against": ["001", "011", "00-", "010", "000", "---"],
    "choose": ["00-", "0-0", "0--", "-00", "0--", "---"],
}
# what only paper can hold
ON_PAPER = {
    "ranked": "x01",
    "criteria": "0x0111222",
    "score": score_marks([61, 40, 50, None, 30, 20]),
    "for_against": "0x1",
    "choose": "000",
}
