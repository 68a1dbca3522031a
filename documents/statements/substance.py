"""What the office ticked or typed once, in the words of every paper that tells it; and the totals of duty records."""

import re
from collections.abc import Iterable
from typing import TYPE_CHECKING, NamedTuple

from documents.numerals import chinese_number

if TYPE_CHECKING:
    from documents.facts import Round

# how a plan's content item is named in passing, by its words; the commonest duties first
_ASPECTS = {
    "出席会议": "出席.*(?:大会|会议)|参加人代会",
    "提出建议": "提出(?:代表)?(?:议案|建议)",
    "联系群众": "联系.*(?:群众|选民)",
    "参加闭会期间活动": "闭会期间|视察|调研",
    "学习培训": "培训",
}
_NAMED_ASPECTS = 3
_INNER_QUOTES = str.maketrans("“”‘’", "‘’“”")  # a quotation inside a quotation (GB/T 15834-2011, 4.7.3.4)


class Cited(NamedTuple):
    """What the office typed about one deputy, and the passages that it marked in the deputy's report."""

    name: str
    example: str = ""
    shortcoming: str = ""
    example_passages: tuple[str, ...] = ()
    shortcoming_passages: tuple[str, ...] = ()


class Substance(NamedTuple):
    """What the office chose for its papers. A leader's demands are not here: they are a speech of the meeting."""

    cited: tuple[Cited, ...] = ()
    opinions: tuple[str, ...] = ()  # the main ones
    next_steps: str = ""  # as typed for the report upward
    collected: tuple[str, ...] = ()  # those of `opinions` that nobody gave in the hall or on a ballot


class DutyTotals(NamedTuple):
    """What verified duty records show. `period`: the time that they cover, in words."""

    period: str = ""
    suggestions: int = 0
    activities: int = 0


NO_SUBSTANCE, NO_DUTY = Substance(), DutyTotals()


def _open_ended(text: str) -> str:
    return text.strip().rstrip("。；;，,")


def _closed(text: str) -> str:
    return text if text.endswith(("？", "！", "?", "!", "。”", "！”", "？”")) else f"{text}。"


def quotations(passages: Iterable[str]) -> str:
    """Return the passages word for word, each in quotation marks, as a whole sentence."""
    quoted = "".join(f"“{' '.join(text.split()).strip('，、；').translate(_INNER_QUOTES)}”" for text in passages)
    is_closed = quoted.rstrip("”’").endswith(("。", "？", "！", "?", "!"))
    return quoted if is_closed or not quoted else f"{quoted}。"


def with_quotations(typed: str, passages: Iterable[str]) -> str:
    """Return what the office typed, followed by what it marked. It is for a place where the name already stands."""
    quoted = quotations(passages)
    return _closed(_open_ended(typed)) + quoted if typed and quoted else typed or quoted


def examples(shared: Round, cited: Iterable[Cited]) -> str:
    """Return the sentences of each deputy with an example.

    A typed one that names the deputy stands as it was typed. Marked passages are quoted as the deputy's own words.
    """
    sentences = []
    for row in cited:
        deputy = row.name + shared.words.title
        if text := _open_ended(row.example):
            sentences.append(_closed(text if row.name.partition("（")[0] in text else deputy + text))
        if row.example_passages:
            sentences.append(f"{deputy}在述职报告中说：{quotations(row.example_passages)}")
    return "".join(sentences)


def main_opinions(substance: Substance, *, during: str = "") -> str:
    """Return the sentences that give them: those of the meeting, then those that were collected outside it.

    `during`: 评议中, where the text before it has not said so.
    """
    raised = [opinion for opinion in substance.opinions if opinion not in substance.collected]
    collected = [opinion for opinion in substance.opinions if opinion in substance.collected]
    sentences = ((f"{during}提出的主要意见是：", raised), ("征求到的主要意见是：", collected))
    return "".join(_closed(lead + "；".join(map(_open_ended, listed))) for lead, listed in sentences if listed)


def duty_done(who: str, totals: DutyTotals) -> str:
    deeds = (("领衔提出建议{}件", totals.suggestions), ("参加视察、调研等活动{}人次", totals.activities))
    done = "，".join(words.format(count) for words, count in deeds if count)
    return done and f"{totals.period}，{who}共{done}。"


def aspects(items: Iterable[str]) -> str:
    """Name a few of the things that a plan asks every report to cover; empty if none has a usual name."""
    asked = tuple(items)
    names = [name for name, words in _ASPECTS.items() if any(re.search(words, item) for item in asked)]
    return "、".join(names[:_NAMED_ASPECTS])


def reported_on(items: tuple[str, ...], speakers: int) -> str:
    named = aspects(items)
    if not named or len(items) <= _NAMED_ASPECTS:
        return ""
    return f"代表{'们' * (speakers > 1)}围绕{named}等{chinese_number(len(items))}个方面作了报告。"
