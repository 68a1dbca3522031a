"""Draft a report from verified duty records: totals, then examples, for each content item.

All generated text is counted or quoted from the records; the deputy writes the rest. Pure functions.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from evaluation.duty.kinds import Kind

ORDER: dict[str, int] = {kind: number for number, kind in enumerate(Kind)}
LEFT_OPEN = "上年以来还没有办完的事项"  # heading
EXAMPLES = 5  # per content item, the latest
# record kinds → keywords in priority order; a record goes under the first content item that matches
BELONGS: tuple[tuple[tuple[Kind, ...], tuple[str, ...]], ...] = (
    ((Kind.SESSION, Kind.COMMITTEE_SESSION, Kind.SPEECH), ("出席", "会议")),
    ((Kind.MOTION, Kind.SUGGESTION, Kind.KEY_SUGGESTION), ("议案", "建议", "出席")),
    ((Kind.TRAINING, Kind.STUDY_NOTE), ("培训", "学习")),
    ((Kind.LECTURE,), ("宣传", "学习")),
    (
        (
            Kind.INSPECTION, Kind.RESEARCH, Kind.LAW_CHECK, Kind.FORUM, Kind.GROUP_ACTIVITY, Kind.THEMED_ACTIVITY,
            Kind.SUGGESTION_FOLLOW_UP, Kind.FORUM_SPEECH, Kind.WRITTEN_SPEECH,
        ),
        ("视察", "闭会", "活动"),
    ),
    ((Kind.VISIT_VOTERS, Kind.STATION_DUTY, Kind.OPINION_COLLECTED, Kind.REPORT_TO_VOTERS), ("联络站", "联系")),
    ((Kind.VISIT_NEEDY, Kind.HELP_SCHOOLING, Kind.VOLUNTEERING, Kind.DONATION), ("好事", "公德", "联系")),
    ((Kind.HONOUR,), ("模范", "勤勉")),
)  # fmt: skip
UNITS = {
    Kind.OPINION_COLLECTED: "条", Kind.SUGGESTION: "件", Kind.KEY_SUGGESTION: "件", Kind.MOTION: "件",
    Kind.STUDY_NOTE: "篇", Kind.HONOUR: "项",
}  # fmt: skip


@dataclass(frozen=True, slots=True)
class VerifiedRecord:
    """A verified duty record. `name` is the label of its kind."""

    kind: str
    name: str
    day: date
    title: str
    quantity: int = 1


def with_records(text: str, items: Sequence[str], deeds: Iterable[VerifiedRecord]) -> str:
    """Insert the records under their content items, skipping lines that are already in the text."""
    found: dict[str, list[VerifiedRecord]] = defaultdict(list)
    for deed in sorted(deeds, key=lambda deed: (deed.day, ORDER[deed.kind])):
        if item := _item_of(deed.kind, items):
            found[item].append(deed)
    for item in items:
        fresh = [line for line in _lines(found[item]) if line not in text] if found[item] else []
        if fresh and item in text:
            end = (text + "\n").index("\n", text.index(item))  # of the heading
            text = "\n".join([text[:end], *fresh]) + text[end:]
        elif fresh:
            text = "\n\n".join(part for part in (text.rstrip(), "\n".join([item, *fresh])) if part) + "\n"
    return text


def with_left_open(text: str, lines: Iterable[str]) -> str:
    """Add last year's open points at the top, skipping lines that are already in the text."""
    fresh = "\n".join(line for line in lines if line not in text)
    if not fresh:
        return text
    if LEFT_OPEN in text:
        return text.replace(LEFT_OPEN, f"{LEFT_OPEN}\n{fresh}", 1)
    return f"{LEFT_OPEN}\n{fresh}\n\n{text}" if text.strip() else f"{LEFT_OPEN}\n{fresh}\n"


def _item_of(kind: str, items: Sequence[str]) -> str:
    words = next((words for kinds, words in BELONGS if kind in kinds), ())
    return next((item for word in words for item in items if word in item), "")


def _lines(deeds: list[VerifiedRecord]) -> list[str]:
    """“走访选民3次，收集群众意见12条。” and below it the latest with their days."""
    count: Counter[str] = Counter()
    for deed in deeds:
        count[deed.kind] += deed.quantity
    names: Mapping[str, str] = {deed.kind: deed.name for deed in deeds}
    figures = "，".join(f"{names[kind]}{number}{_unit(kind)}" for kind, number in count.items())
    occasions = dict.fromkeys((deed.day, deed.title) for deed in deeds)  # one example per event
    latest = [f"{day.month}月{day.day}日，{title}" for day, title in list(occasions)[-EXAMPLES:]]
    return [f"{figures}。", f"其中：{'；'.join(latest)}。"]


def _unit(kind: str) -> str:
    return UNITS.get(Kind(kind), "次")
