"""What counts as a poor result, and what follows it. Pure: no Django."""

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass

from evaluation.cycle.plan.recognition.findings import Finding
from evaluation.cycle.plan.recognition.grading import grading
from evaluation.cycle.plan.recognition.meeting import BASES, GRADE, after_scale, scale_of
from evaluation.cycle.plan.recognition.quantities import NOT_ABOVE, SHARE, bounds, exact_share_counts
from evaluation.cycle.plan.recognition.text import SchemeText, Sentence
from evaluation.cycle.plan.recognition.vocabulary import NOT

_POOR = re.compile(
    r"不称职|不满意|不合格|基本(?:称职|满意|合格)"
    r"|较差|“差”|[为得]差|末位|靠后|(?:满意|称职)[率度票](?:\w{0,8}[低不未没少小]|[^，]*以下)"
)
_TALK = r"约谈|谈话|诫勉"
_AGAIN = r"(?:重新|再次|再行?|继续|二次)\w{0,8}述职"
_NEXT_YEAR = r"次年|翌年|来年|明年|第二年|下一?个?年"
_SOONER = re.compile(rf"(?:(?:[日天月]|半年)[之以]?[内后]|(?<![一两])年内|当年|年底前)[^，]*{_AGAIN}")
_FOLLOWS = re.compile(rf"{_TALK}|{_AGAIN}|(?:{_NEXT_YEAR})\w{{0,8}}述职")


@dataclass(frozen=True, slots=True)
class _Consequence:
    condition: str
    follows: str
    sentence: Sentence

    @property
    def by_votes(self) -> bool:
        return bool(re.search(SHARE, self.condition))


def _consequences(text: SchemeText) -> Iterator[_Consequence]:
    """What several years bring about is not said of one."""
    for sentence in text.sentences:
        for part in sentence.text.split("；"):
            follows = _FOLLOWS.search(part)
            if follows is None or re.search(rf"连续|两年|两次|{NOT}[再予]?(?:{_FOLLOWS.pattern})", part):
                continue
            if _POOR.search(condition := after_scale(part[: follows.start()])):
                yield _Consequence(condition, part, sentence)


def after_poor(text: SchemeText) -> Iterator[Finding]:
    """A new report within months is not next year's; and beside a grading rule only the grade makes a result poor."""
    consequences = list(_consequences(text))
    if not consequences:
        return
    talks = any(re.search(_TALK, each.follows) for each in consequences)
    again = [each for each in consequences if re.search(_FOLLOWS, re.sub(_TALK, "", each.follows))]
    sure = all(re.search(_NEXT_YEAR, each.follows) for each in again)
    if any(each.by_votes for each in consequences) and any(grading(text)):
        sure = False
    sentences = tuple(dict.fromkeys(each.sentence for each in consequences))
    if again and all(_SOONER.search(each.follows) and not re.search(_NEXT_YEAR, each.follows) for each in again):
        yield Finding(["talk"] if talks else None, sentences, sure=False)
        return
    yield Finding(["talk"] * talks + ["report_again"] * bool(again), sentences, sure=sure)
    if talks and again and not sure:
        yield Finding(["talk"], sentences, sure=False)


def poor_grades(text: SchemeText) -> Iterator[Finding]:
    """The grades that a consequence names as poor, or leaves over beside the good ones."""
    scale = scale_of(text)
    for consequence in _consequences(text):
        named, sentences = set(re.findall(GRADE, consequence.condition)) & set(scale), (consequence.sentence,)
        if named and named <= set(scale[1:][-2:]):
            yield Finding("lowest" if named == {scale[-1]} else "two_lowest", sentences)
        elif not consequence.by_votes:
            yield Finding(None, sentences)
        elif bounds(consequence.condition)[0].below and not any(grading(text)):
            yield from (Finding(poor, sentences) for poor in _left_over(consequence.condition, scale) or [None])


def poor_beside(good: Collection[str], scale: Sequence[str]) -> str | None:
    """Return the value of `poor_grades` that leaves exactly these grades."""
    counts = {"lowest": 1, "two_lowest": 2}
    return next((poor for poor, count in counts.items() if good and set(good) == set(scale[:-count])), None)


def _left_over(condition: str, scale: Sequence[str]) -> list[str | None]:
    """Return each `poor_grades` that a condition on good votes can mean: 满意率 may or may not include 基本满意."""
    named = set(re.findall(GRADE, condition))
    if len(named) == 1 and re.search("(?<![不本])(?:满意|称职)[率度]", condition):
        return ["lowest", "two_lowest"] if scale[2:] else ["lowest"]
    return [poor] if (poor := poor_beside(named, scale)) else []


def falling_short(words: str) -> tuple[str, ...]:
    """Return the comparisons that 未超过, 低于 or 以下 can mean."""
    if (counts := exact_share_counts(words)) is not None:
        return ("<=" if counts else "<",)
    if re.search(NOT_ABOVE, words):
        return ("<=",)
    return ("<", "<=") if "以下" in words else ("<",)


def poor_votes(text: SchemeText) -> Iterator[Finding]:
    """不满意票超过三分之一, or 满意和基本满意票未超过半数, in a scheme that gives no grades."""
    if any(grading(text)):
        return
    for consequence in (each for each in _consequences(text) if each.by_votes):
        (bound, *further), sentences = bounds(consequence.condition), (consequence.sentence,)
        if bound.below != bool(_left_over(consequence.condition, scale_of(text))):  # only good votes can be too few
            yield Finding(None, sentences)
            continue
        named = [base for base, words in BASES if re.search(words, consequence.condition)]
        reaching = (">=", ">") if bound.unclear else (bound.op,)
        for base in named[:1] or ("returned", "valid", "present"):
            for op in falling_short(consequence.condition) if bound.below else reaching:
                yield Finding({"op": op, "share": str(bound.share), "base": base}, sentences, sure=not further)
