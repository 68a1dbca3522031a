"""What tells this product's own plan of a review (工作评议) from a year's: subjects and stages. Pure: no Django."""

import re

from evaluation.cycle.plan.recognition.dates import same_day, spans
from evaluation.cycle.plan.recognition.schedule import StageDays
from evaluation.cycle.plan.recognition.text import SchemeText

OPENING = "(?:为加强和改进人大监督工作，促进依法履职|为发扬民主，使确定的项目符合群众意愿)"
_SUBJECTS = {"被评议单位": "department", "被评议人员": "official", "测评事项": "matter", "候选项目": "matter"}
_STAGES = {
    "动员部署": "deployment",
    "调查研究": "investigation",
    "征求意见": "opinions",
    "撰写报告": "drafting",
    "审核报告": "review",
    "印发报告": "circulation",
    "反馈结果": "feedback",
    "整改提高": "rectification",
    "再次测评": "rating_again",
    "再次票决": "rating_again",
    "整理归档": "archive",
    "总结上报": "reporting",
}
_ROW = re.compile(r"(?P<name>[^（。]+)（(?P<days>[^）]+)）。(?P<meets>召开)?")


def reviewed(text: SchemeText) -> str:
    """The kind of its subjects; empty for any other text."""
    if not any(re.match(OPENING, line.words) for line in text.lines):
        return ""
    return next((_SUBJECTS[line.words] for line in text.lines if line.is_title and line.words in _SUBJECTS), "")


def review_schedule(text: SchemeText, year: int) -> dict[str, StageDays]:
    """Days of the year that the text is for are moved to `year`."""
    own_year, read = text.year or year, {}
    for line in text.lines:
        row = _ROW.match(line.words) if line.sentences and "时间安排" in line.sentences[0].titles else None
        stage = row and _STAGES.get(row["name"], "meeting" if row["meets"] else "")
        if row and stage and (span := next(spans(row["days"], own_year), None)):
            first, last = (same_day(day, year - own_year) for day in (span.first or span.last, span.last))
            read[stage] = StageDays(first, last, line.sentences, sure=True)
    return read
