"""What papers say of the choice of outstanding deputies (优秀代表)."""

from datetime import date
from typing import TYPE_CHECKING

from documents.statements.count import day_words

if TYPE_CHECKING:
    from documents.facts.appraisal import Choice, CommendationNotice


def decision_words(day: date, meeting: str) -> str:
    """Return 经2026年12月10日县人大常委会主任会议研究."""
    return f"经{day_words(day)}{meeting}研究"


def correction_words(day: date | None) -> str:
    """`day`: of an issued paper that named other deputies."""
    return f"{day_words(day)}印发的表扬名单予以更正，以本通报为准。" if day else ""


def commends(notice: CommendationNotice) -> str:
    """Return the notice's decision, with the grounds that are on record."""
    choice = notice.choice
    grounds = ["述职评议结果"] * notice.by_results + ["平时履职情况"] * notice.by_records
    basis = f"根据{'和'.join(grounds)}，" if grounds else ""
    names = "、".join(choice.names)
    whom = f"{names}等{len(choice.names)}名{choice.deputies}" if len(choice.names) > 1 else f"{choice.deputies}{names}"
    return f"{basis}{decision_words(choice.decided_on, choice.decided_by)}，决定对{whom}予以通报表扬。"


def chosen(choice: Choice | None) -> str:
    """Return the sentence for a report on the year."""
    if choice is None:
        return ""
    names = "、".join(choice.names)
    return f"{day_words(choice.decided_on)}，{choice.decided_by}研究确定{names}为{choice.honour}。"
