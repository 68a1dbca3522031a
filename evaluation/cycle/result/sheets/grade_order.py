"""The words for grades, and whether a table has them best first."""

import re
from collections.abc import Sequence

VOTES = r"(?:得?票数?|人数)"
GRADE = re.compile(
    rf"(?:非常|十分|很|比?较|基本|不太?|很不|非常不)?(?:满意|称职|合格|及格|赞成|同意|好|差){VOTES}?"
    rf"|(?:优秀?|良好?|中|一般|反对){VOTES}?"
)
# from the best; scales differ in where they put a word with a span, such as 一般
_SPANS = (
    ("(?:很|非常)不.*|(?:非常|十分|很)差", (7, 7)),
    ("不太.*|比?较差", (5, 5)),
    ("不.*|差|反对", (6, 6)),
    ("基本.*", (4, 4)),
    ("一般|中", (3, 4)),
    ("比?较.*", (2, 3)),
    ("优秀?|(?:非常|十分|很).*", (0, 0)),
    ("称职|合格|及格", (3, 3)),
    ("良好?", (1, 2)),
    (".*", (1, 1)),
)
_SERIES = ("甲乙丙丁戊", "ABCDE", "一二三四五", "12345", "上中下", "高中低")


def _spans(grades: Sequence[str]) -> list[tuple[int, int] | None]:
    for series in _SERIES:
        signs = [re.fullmatch(f"第?([{series}])[等级档类]?", grade.upper()) for grade in grades]
        if all(signs):
            return [(series.index(sign[1]),) * 2 for sign in signs if sign]
    return [
        next(span for pattern, span in _SPANS if re.fullmatch(pattern, grade)) if GRADE.fullmatch(grade) else None
        for grade in grades
    ]


def out_of_order(grades: Sequence[str]) -> str:
    """The first grade that stands before a better one; empty if none does."""
    known = [(grade, span) for grade, span in zip(grades, _spans(grades), strict=True) if span]
    early = (grade for at, (grade, span) in enumerate(known) if any(span[0] > later[1] for _, later in known[at + 1 :]))
    return next(early, "")


def best_first(grades: Sequence[str]) -> tuple[str, ...] | None:
    """None if one of them is the office's own word."""
    spans = dict(zip(grades, _spans(grades), strict=True))
    return tuple(sorted(grades, key=lambda grade: spans[grade] or ())) if all(spans.values()) else None
