"""What the usual grades mean, for readers of English. A plan's grades are its own words and stay Chinese."""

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


def glossed(grade: str) -> str:
    """“满意 (satisfied)” on an English page. Any other word stays as it is."""
    meaning = MEANINGS.get(grade) if (get_language() or "").startswith("en") else None
    return f"{grade} ({meaning})" if meaning else grade
