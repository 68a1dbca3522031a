"""Draft a report from verified duty records: sentences with days and titles for each content item.

All generated text is counted or quoted from the records; the deputy writes the rest. Pure functions.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date

from documents.statements.count import day_words
from evaluation.cycle.report.outline import end_of_heading, with_section
from evaluation.work.duty.kinds import DutyKind, Part

ORDER: dict[str, int] = {kind: number for number, kind in enumerate(DutyKind)}
LEFT_OPEN = "上年以来还没有办完的事项"  # heading
EXAMPLES = 5  # per content item, the latest
# record kinds → keywords in priority order; a record goes under the item in which one stands earliest
BELONGS: tuple[tuple[tuple[DutyKind, ...], tuple[str, ...]], ...] = (
    ((DutyKind.SESSION, DutyKind.COMMITTEE_SESSION, DutyKind.SPEECH), ("出席", "会议")),
    ((DutyKind.MOTION, DutyKind.SUGGESTION, DutyKind.KEY_SUGGESTION), ("议案", "建议", "出席")),
    ((DutyKind.TRAINING, DutyKind.STUDY_NOTE), ("培训", "学习")),
    ((DutyKind.LECTURE,), ("宣传", "学习")),
    (
        (
            DutyKind.INSPECTION,
            DutyKind.RESEARCH,
            DutyKind.LAW_CHECK,
            DutyKind.FORUM,
            DutyKind.GROUP_ACTIVITY,
            DutyKind.THEMED_ACTIVITY,
            DutyKind.SUGGESTION_FOLLOW_UP,
            DutyKind.FORUM_SPEECH,
            DutyKind.WRITTEN_SPEECH,
        ),
        ("视察", "闭会", "活动"),
    ),
    (
        (DutyKind.VISIT_VOTERS, DutyKind.STATION_DUTY, DutyKind.OPINION_COLLECTED, DutyKind.REPORT_TO_VOTERS),
        ("联络站", "联系"),
    ),
    (
        (DutyKind.VISIT_NEEDY, DutyKind.HELP_SCHOOLING, DutyKind.VOLUNTEERING, DutyKind.DONATION),
        ("好事", "公德", "联系"),
    ),
    ((DutyKind.HONOUR,), ("模范", "勤勉")),
)
UNITS = {
    DutyKind.OPINION_COLLECTED: "条",
    DutyKind.SUGGESTION: "件",
    DutyKind.KEY_SUGGESTION: "件",
    DutyKind.MOTION: "件",
    DutyKind.STUDY_NOTE: "篇",
    DutyKind.HONOUR: "项",
}
# kind → what follows the day, and what stands before the number in a total.
# Absences and reprimands are not offered, nor is what the record does not say the nature of.
TOOK_PART = "我参加了{name}（{title}）", "参加{name}"
DID = "我{name}（{title}）", "{name}"
WORDS: dict[DutyKind, tuple[str, str]] = {
    **{kind: TOOK_PART for kinds, _words in BELONGS for kind in kinds},
    **dict.fromkeys((DutyKind.LECTURE, DutyKind.VISIT_VOTERS, DutyKind.STATION_DUTY, DutyKind.REPORT_TO_VOTERS), DID),
    **dict.fromkeys(
        (DutyKind.OPINION_COLLECTED, DutyKind.VISIT_NEEDY, DutyKind.HELP_SCHOOLING, DutyKind.COMMITTEE_SESSION), DID
    ),
    DutyKind.HONOUR: DID,
    DutyKind.SESSION: ("我出席了“{title}”", "出席人代会"),
    DutyKind.SPEECH: ("我在“{title}”上作了审议发言", "作审议发言"),
    DutyKind.FORUM_SPEECH: ("我在“{title}”中发了言", "在活动中发言"),
    DutyKind.WRITTEN_SPEECH: ("我提交了书面发言《{title}》", "提交书面发言"),
    DutyKind.STUDY_NOTE: ("我写了学习心得《{title}》", "写学习心得"),
    DutyKind.MOTION: ("我{jointly}提出了议案《{title}》", "提出或联名提出议案"),
    DutyKind.SUGGESTION: ("我{jointly}提出了建议《{title}》", "提出或联名提出建议"),
    DutyKind.KEY_SUGGESTION: ("我{jointly}提出的《{title}》被列为重点督办或优秀建议", "有重点督办或优秀建议"),
}


@dataclass(frozen=True, slots=True)
class VerifiedRecord:
    """A verified duty record. `name` is the label of its kind; `opinions` were collected on this occasion."""

    kind: str
    name: str
    day: date
    title: str
    quantity: int = 1
    part: str = ""
    opinions: int = 0


def paragraphs_by_item(
    items: Sequence[str], deeds: Iterable[VerifiedRecord], examples: int = EXAMPLES
) -> dict[str, list[str]]:
    """The sentences for each content item; under "" those that no item asks about."""
    offered = sorted((deed for deed in deeds if deed.kind in WORDS), key=lambda deed: (deed.day, ORDER[deed.kind]))
    placed: dict[str, list[VerifiedRecord]] = defaultdict(list)
    for deed in offered:
        placed[_item_of(deed.kind, items)].append(deed)
    return {item: _sentences(its, examples) for item, its in placed.items()}


def with_records(text: str, items: Sequence[str], deeds: Iterable[VerifiedRecord]) -> str:
    """Insert the records under their content items, skipping sentences that are already in the text."""
    done = paragraphs_by_item(items, deeds)
    for item in items:
        if not (fresh := "".join(sentence for sentence in done.get(item, ()) if sentence not in text)):
            continue
        if (end := end_of_heading(text, item)) is not None:
            text = f"{text[:end]}\n{fresh}{text[end:]}"
        else:
            text = with_section(text, f"{item}\n{fresh}")
    return text


def with_left_open(text: str, lines: Iterable[str]) -> str:
    """Add last year's open points below the greeting, skipping lines that are already in the text."""
    fresh = "\n".join(line for line in lines if line not in text)
    if not fresh:
        return text
    if LEFT_OPEN in text:
        return text.replace(LEFT_OPEN, f"{LEFT_OPEN}\n{fresh}", 1)
    first, _break, rest = text.partition("\n")
    greeting, rest = (f"{first}\n", rest) if first.startswith("各位") or first.endswith("们：") else ("", text)
    return f"{greeting}{LEFT_OPEN}\n{fresh}\n" + (f"\n{rest}" if rest.strip() else "")


def _item_of(kind: str, items: Sequence[str]) -> str:
    words = next((words for kinds, words in BELONGS if kind in kinds), ())
    about = {item: re.sub("审议[^，；]*?议案", "", item) for item in items}  # debating motions is not raising one
    for word in words:
        if places := {item: text.index(word) for item, text in about.items() if word in text}:
            return min(places, key=places.__getitem__)
    return ""


def _sentences(deeds: list[VerifiedRecord], examples: int) -> list[str]:
    """The latest with their days; before them the totals, if there are more than those."""
    latest = list(dict.fromkeys(_sentence(deed) for deed in deeds[max(len(deeds) - examples, 0) :]))
    if len(deeds) <= len(latest):
        return latest
    count: Counter[str] = Counter()
    for deed in deeds:
        count[deed.kind] += deed.quantity
    names = {deed.kind: WORDS[DutyKind(deed.kind)][1].format(name=deed.name) for deed in deeds}
    figures = "，".join(f"{names[kind]}{number}{_unit(kind)}" for kind, number in count.items())
    return [f"我共{figures}。", *latest]


def _sentence(deed: VerifiedRecord) -> str:
    """“2026年5月6日，我走访选民（柳湾村），收集意见5条。”"""
    said, counted = WORDS[DutyKind(deed.kind)]
    title = deed.title.strip("《》“”。 ")
    if not title or title == deed.name:
        said = f"我{counted}"
    elif (said, counted) == TOOK_PART and deed.name[-2:] in title:  # the title says what it was
        said = "我参加了“{title}”"
    elif deed.quantity > 1 and deed.kind in {DutyKind.MOTION, DutyKind.SUGGESTION}:  # several have no one title
        said = said.replace("《{title}》", "（{title}）")
    words = said.format(name=deed.name, title=title, jointly="联名" if deed.part == Part.CO_SIGNER else "")
    number = f"，共{deed.quantity}{_unit(deed.kind)}" if deed.quantity > 1 else ""
    opinions = f"，收集意见{deed.opinions}条" if deed.opinions else ""
    return f"{day_words(deed.day)}，{words}{number}{opinions}。"


def _unit(kind: str) -> str:
    return UNITS.get(DutyKind(kind), "次")
