"""What the usual grades mean in English, and how they rank. A plan's grades are its own words and stay Chinese."""

from collections.abc import Collection

from django.utils.translation import get_language

MEANINGS = {
    "非常满意": "very satisfied",
    "满意": "satisfied",
    "比较满意": "fairly satisfied",
    "较满意": "fairly satisfied",
    "基本满意": "basically satisfied",
    "不满意": "dissatisfied",
    "优秀": "excellent",
    "良好": "good",
    "好": "good",
    "较好": "fairly good",
    "一般": "average",
    "较差": "rather poor",
    "差": "poor",
    "称职": "competent",
    "基本称职": "basically competent",
    "不称职": "not competent",
    "合格": "pass",
    "基本合格": "bare pass",
    "不合格": "fail",
    "赞成": "for",
    "反对": "against",
    "未选": "not chosen",
}
# The usual words of each kind of scale, the best first.
RANKINGS = (
    ("非常满意", "很满意", "满意", "比较满意", "较满意", "基本满意", "一般", "不太满意", "不满意"),
    ("优秀", "良好", "称职", "基本称职", "不称职"),
    ("优秀", "良好", "合格", "基本合格", "不合格"),
    ("通过", "基本通过", "未通过", "不通过"),
    ("优秀", "优", "很好", "好", "良好", "良", "较好", "中", "一般", "较差", "差"),
)
_DENIALS = ("不", "未")
_FAILING = frozenset({"未通过", *(ranking[-1] for ranking in RANKINGS)})


def ranking_of(grades: Collection[str]) -> tuple[str, ...]:
    """Return the first of `RANKINGS` that has all these grades, or nothing."""
    return next((ranking for ranking in RANKINGS if {*grades} <= {*ranking}), ())


def scale_of(grades: Collection[str]) -> list[str]:
    """Return a file's grades, the best first. Other words than the usual ones stay in their order.

    A file may have no column for a failing grade that nobody gave, such as 不满意: that grade is added.
    """
    ranking = ranking_of(grades)
    if not ranking:
        return list(grades)
    scale = [grade for grade in ranking if grade in grades]
    failing = [grade for grade in ranking if grade.startswith(_DENIALS)]
    return scale if set(failing) & set(scale) else [*scale, *failing[-1:]]


def is_failing(grade: str) -> bool:
    """Return whether this is the usual word for failing on its scale, such as 不满意 or 差."""
    return grade in _FAILING


def glossed(grade: str) -> str:
    """“满意 (satisfied)” on an English page. Any other word stays as it is."""
    meaning = MEANINGS.get(grade) if (get_language() or "").startswith("en") else None
    return f"{grade} ({meaning})" if meaning else grade
