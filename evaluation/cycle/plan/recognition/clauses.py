"""Accounts for every clause of a scheme: it gave a rule or a day, or it is unused. Pure: no Django.

The recognisers themselves decide, so none has to report what it took. A clause is used if its sentence reads
differently without it, or if it gives a rule alone. Each quantity in it must also count: with another number there, the
sentence has to read differently.
"""

import re
from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass, replace
from itertools import groupby

from evaluation.cycle.plan.recognition.dates import SEASON
from evaluation.cycle.plan.recognition.grading import THE_REST
from evaluation.cycle.plan.recognition.quantities import NUMBER, SHARE
from evaluation.cycle.plan.recognition.text import Sentence

# What a sentence gives when it is worded so: the key and the value of each rule or day.
Reading = Callable[[Sentence], Collection[str]]
Span = tuple[int, int]

# A comma inside brackets ends no clause. 并于 and 且在 begin another time.
_CLAUSE = re.compile(
    r"(?:《[^》]*》|（[^）]*）|[^，；。！？\t])(?:《[^》]*》|（[^）]*）|(?![并且][于在])[^，；。！？\t])*"
)
_QUANTITY = re.compile(
    rf"{SHARE}|(?:{NUMBER}|半)[余多]?个?(?:工作日|分钟|[字人名份件户票元天日号周月]|季度|年[之以]?内)|半年|\d+[分次条项]"
    rf"|年[底末]|(?<![\d一二两三四五六七八九十半个])[周月][之以]?内|{SEASON}"
)
_DIGIT = re.compile(r"[\d一二两三四五六七八九十半]")
_OTHER_DIGIT = {"1": "2", "一": "二"}
_BLANK = "□"


@dataclass(frozen=True, slots=True)
class Unused:
    """Neighbouring clauses that gave no rule. `may_hold_rule`: they stand beside a rule, or name a quantity or time."""

    text: str
    sentence: Sentence
    may_hold_rule: bool


def unused_in(sentence: Sentence, reading: Reading, begins: int, *, gave_rule: bool) -> Iterator[Unused]:
    """Yield the unused clauses. `begins`: where the number of the sentence ends."""

    def importance(span: Span) -> bool | None:
        if _is_used(sentence, span, spans, reading):
            return None
        return gave_rule or has_quantity(sentence.text[slice(*span)])

    spans = [clause.span() for clause in _CLAUSE.finditer(sentence.text, begins)]
    for may_hold_rule, neighbours in groupby(spans, importance):
        if may_hold_rule is not None:
            run = list(neighbours)
            yield Unused(sentence.text[run[0][0] : run[-1][1]], sentence, may_hold_rule)


def has_quantity(words: str) -> bool:
    return any(_quantities(words))


def _quantities(words: str) -> Iterator[re.Match[str]]:
    """The name of a document and the date behind it hold none, and neither does 统一 or 进一步."""
    uncounted = r"《[^》]*》(?:（[^）]*）)?|[统逐单唯]一"
    return _QUANTITY.finditer(re.sub(uncounted, lambda name: _BLANK * len(name[0]), words))


def _is_used(sentence: Sentence, span: Span, spans: list[Span], reading: Reading) -> bool:
    whole, (start, end) = reading(sentence), span
    if not whole:
        return False
    for quantity in _quantities(sentence.text[start:end]):
        if all(
            reading(_reworded(sentence, start + quantity.start(), other)) == whole for other in _others(quantity[0])
        ):
            return False
    if re.match(THE_REST, sentence.text[start:end]) and any(key.startswith("grading") for key in whole):
        return True  # a whole grading rule has the grade that is left over, said or not
    others = [other for other in spans if other != span]
    return reading(_without(sentence, [span])) != whole or bool(reading(_without(sentence, others)))


def _others(quantity: str) -> list[str]:
    """Return the quantity with each of its digits changed in turn, or blanks where it has none.

    One change would not do: 21月 is no month, and 31日 is November's last day too.
    """
    changed = []
    for digit in _DIGIT.finditer(quantity):
        other = _OTHER_DIGIT.get(digit[0], "1" if digit[0].isdecimal() else "一")
        changed.append(quantity[: digit.start()] + other + quantity[digit.end() :])
    return changed or [_BLANK * len(quantity)]


def _without(sentence: Sentence, spans: list[Span]) -> Sentence:
    for start, end in spans:
        sentence = _reworded(sentence, start, _BLANK * (end - start))
    return sentence


def _reworded(sentence: Sentence, start: int, words: str) -> Sentence:
    """A sentence that opens a numbered paragraph is that paragraph's title too."""
    text = sentence.text[:start] + words + sentence.text[start + len(words) :]
    places = ((title, sentence.text.find(title)) for title in sentence.titles)
    titles = tuple(title if place < 0 else text[place : place + len(title)] for title, place in places)
    return replace(sentence, text=text, titles=titles)
