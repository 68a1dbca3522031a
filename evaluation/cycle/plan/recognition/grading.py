"""When a deputy is given which grade, and what is said beside a result. Pure: no Django.

A rule is taken over only when it is whole: each grade with its votes, its share and the number that it is a share of.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from fractions import Fraction
from itertools import product
from typing import Any

from evaluation.cycle.plan.ballots.contradictions import contradiction, depends_on_order
from evaluation.cycle.plan.recognition.findings import Finding
from evaluation.cycle.plan.recognition.meeting import BASES, after_scale, scale_of
from evaluation.cycle.plan.recognition.quantities import SHARE, Bound, bounds
from evaluation.cycle.plan.recognition.text import SchemeText, Sentence
from voting.count.rules import BY_MOST_VOTES, Base, GradingRule, Operator

_GIVEN = r"(?:评定|评|确定|认定|定|列|视|即|均|等次|结果|档次)?(?:为|是)"
THE_REST = re.compile(r"其他|其余|否则|除此|以上(?:条件|情形)以外|未达到(?:上述|以上)")
_PASSES = re.compile(rf"(?P<condition>[^，；]+?)，?[视即方]?{_GIVEN}(?:测评|评议)?“?(?:通过|合格)")
_MOST_VOTES = re.compile(r"得票数?最多的(?:等次|档次)|按得票多少确定(?:等次|档次)")
_HALF = r"(?:50%|半数|一半|二分之一|五成)"
_ASKED_BASES: tuple[Base, ...] = ("returned", "valid", "present")


@dataclass(frozen=True, slots=True)
class _Condition:
    """The votes for some grades, and the share that they must have. `bound` None: whatever no condition holds for."""

    counts: tuple[str, ...]
    bound: Bound | None

    def facts(self, half: Operator | None) -> dict[str, Any]:
        """As a plan keeps it. `half`: how a share is read where the text leaves open whether it is enough."""
        bound = self.bound or Bound(">=", Fraction(0))
        op = half if half and bound.unclear else bound.op
        return {"counts": list(self.counts), "op": op, "share": str(bound.share)}


def grading(text: SchemeText) -> Iterator[Finding]:
    """The complete rule. An ambiguous base or treatment of exactly half gives one finding per interpretation."""
    scale = scale_of(text)
    sentences = tuple(sentence for sentence in text.sentences if _gives_grades(after_scale(sentence.text), scale))
    if not sentences:
        yield from _pass_marks(text, scale)
        most = (sentence for sentence in text.sentences if _MOST_VOTES.search(sentence.text))
        yield from (Finding(BY_MOST_VOTES.as_facts(), (sentence,)) for sentence in most)
        return
    found = list(_rules(_steps(sentences, scale), _bases(_joined(sentences)), scale))
    yield from (Finding(rule, sentences, sure=len(found) == 1) for rule in found)
    if not found:
        yield Finding(None, sentences)


def _pass_marks(text: SchemeText, scale: Sequence[str]) -> Iterator[Finding]:
    """Propose a rule for 满意和基本满意票达到三分之二的为通过: whoever misses the mark gets the worst grade.

    The text does not say which grade a pass has. We propose the best that reaches the same mark, so none is sure.
    """
    for sentence in text.sentences if scale else ():
        for part in after_scale(sentence.text).split("；"):
            passes, limits = _PASSES.search(part), bounds(part, half_included=_half_included(sentence.text))
            if not passes or len(limits) != 1 or limits[0].below or not re.search(SHARE, passes["condition"]):
                continue
            passing = [name for name in scale[:-1] if name in _votes(passes["condition"], scale)]
            if passing and passing == list(scale[: len(passing)]):
                steps = [(name, _Condition(tuple(passing[:end]), limits[0])) for end, name in enumerate(passing, 1)]
                rules = _rules([*steps, (scale[-1], _Condition((), None))], _bases(passes["condition"]), scale)
                yield from (Finding(rule, (sentence,), sure=False) for rule in rules)


def _gives_grades(words: str, scale: Sequence[str]) -> bool:
    if not scale or not re.search(rf"(?:{_GIVEN}|[：\t])“?(?:{'|'.join(scale)})", words):
        return False
    return bool(THE_REST.match(words) or (re.search(SHARE, words) and re.search(r"票|率|人数|同意|认为", words)))


def _steps(sentences: Sequence[Sentence], scale: Sequence[str]) -> list[tuple[str, _Condition]]:
    """Each grade with the condition before it. A condition naming no votes inherits the previous one's."""
    names = "|".join(sorted(scale, key=len, reverse=True))
    given = re.compile(rf"的?[，、]?{_GIVEN}“?(?P<grade>{names})”?(?:等次|档次|等级|代表)?(?!票|率|和|、|与|或)")
    steps: list[tuple[str, _Condition]] = []
    counts: tuple[str, ...] = ()
    for sentence in sentences:
        start = 0
        for found in given.finditer(sentence.text):
            condition = sentence.text[start : found.start()]
            start = found.end()
            limits = bounds(condition, half_included=_half_included(sentence.text))
            counts = _votes(condition, scale) or counts
            is_rest = bool(THE_REST.search(condition)) or all(bound.below for bound in limits)
            if is_rest and not (limits or THE_REST.search(condition)):
                return []
            lower = None if is_rest else next(bound for bound in limits if not bound.below)
            steps.append((found["grade"], _Condition(counts, lower)))
    return steps


def _votes(condition: str, scale: Sequence[str]) -> tuple[str, ...]:
    """The grades whose votes are counted: those named before the share."""
    names = "|".join(sorted(scale, key=len, reverse=True))
    before = after_scale(re.split(SHARE, condition, maxsplit=1)[0])
    if found := re.search(rf"“?({names})”?(?:及|和)?以上(?:等次)?", before):
        return tuple(scale[: scale.index(found[1]) + 1])
    return tuple(dict.fromkeys(re.findall(names, before)))


def _half_included(text: str) -> bool | None:
    """What the text says of exactly half: in a note, or by how it calls what is less."""
    if re.search(rf"不(?:含|包括)(?:本数|半数|一半)|(?:未|不)(?:超)?过{_HALF}", text):
        return False
    return True if re.search(rf"(?:含|包括)本数|(?:不足|低于|少于|不到|未达到?){_HALF}", text) else None


def _joined(sentences: Sequence[Sentence]) -> str:
    return "".join(sentence.text for sentence in sentences)


def _bases(words: str) -> tuple[Base, ...]:
    """The base (denominator) of the shares; several candidates if the text names none."""
    found = [base for base, pattern in BASES if re.search(pattern, words)]
    return (found[0],) if found else _ASKED_BASES


def _interpretations(conditions: Sequence[_Condition], bases: Sequence[Base]) -> Iterator[tuple[Base, Operator | None]]:
    """Every way in which the text can be meant."""
    halves: tuple[Operator | None, ...] = (None,)
    if any(condition.bound and condition.bound.unclear for condition in conditions):
        halves = (">=", ">")
    yield from product(bases, halves)


def _rules(
    steps: Sequence[tuple[str, _Condition]], bases: Sequence[Base], scale: Sequence[str]
) -> Iterator[dict[str, Any]]:
    """Every reading of the steps that gives each grade and contradicts itself nowhere.

    A text that names the share of poor votes last does not say which decides where both ends are reached.
    """
    asked = [(grade, condition) for grade, condition in steps if condition.bound]
    rest = [grade for grade, condition in steps if not condition.bound]
    left = rest or [grade for grade in scale if grade not in dict(asked)]
    if not asked or len(left) != 1 or not all(condition.counts for _grade, condition in asked):
        return
    for base, half in _interpretations([condition for _grade, condition in asked], bases):
        given = [{"grade": grade, **condition.facts(half)} for grade, condition in asked]
        facts = {"base": base, "steps": given, "otherwise": left[0]}
        worst_first = {**facts, "steps": sorted(given, key=lambda step: scale[0] in step["counts"])}
        is_open = depends_on_order(GradingRule.of(facts), GradingRule.of(worst_first), scale)
        readings = [worst_first, facts] if is_open else [facts]
        yield from (reading for reading in readings if not contradiction(GradingRule.of(reading), scale))


_DONE = r"约谈|谈话|告诫|诫勉|整改|通报|批评|提醒|劝|(?:重新|再次)述职"
_FOLLOWS = re.compile(
    rf"(?:的|，)+(?P<words>(?:由|对其|给予|予以|进行|责令|要求|限期|应当?|{_DONE})[^。；]*(?:{_DONE})[^。；]*|{_DONE})"
)


_RATED = re.compile(
    rf"(?:满意|称职)率[^，。；]{{0,8}}(?:低于|不足|不到|未达)[^。；]*(?:{_DONE})"
)  # a rate of several grades


def warnings(text: SchemeText) -> Iterator[Finding]:
    """不称职票超过30%的，由主席团约谈: votes, a share and words. What several years bring about is not said of one."""
    scale = scale_of(text)
    found: list[tuple[_Condition, str]] = []
    sentences: list[Sentence] = []
    for sentence in text.sentences:
        for part in sentence.text.split("；"):
            says, limits = _FOLLOWS.search(part), [bound for bound in bounds(part) if not bound.below]
            votes = _votes(part, scale) if scale and says and limits else ()
            if says and votes and scale[0] in votes and not re.search("表[扬彰]|[奖鼓]励", says["words"]):
                yield Finding(None, (sentence,), sure=False)  # many good votes bring no blame: a "not" was missed
            elif says and votes and not re.search(r"连续|两年|[二两]次", part):
                found.append((_Condition(votes, limits[0]), says["words"]))
                sentences.append(sentence)
    if not found:
        yield from (Finding(None, (sentence,)) for sentence in text.sentences if _RATED.search(sentence.text))
        return
    interpretations = list(_interpretations([condition for condition, _words in found], _bases(_joined(sentences))))
    for base, half in interpretations:
        value = [{**condition.facts(half), "base": base, "words": words} for condition, words in found]
        yield Finding(value, tuple(dict.fromkeys(sentences)), sure=len(interpretations) == 1)
