"""What a scheme says beyond the rules, items and days that were read from it. Pure: no Django."""

import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cache, partial

from evaluation.cycle.plan.recognition.clauses import Unused, has_quantity, unused_in
from evaluation.cycle.plan.recognition.findings import Fact, Recogniser
from evaluation.cycle.plan.recognition.meeting import scale_of
from evaluation.cycle.plan.recognition.quantities import NUMBER
from evaluation.cycle.plan.recognition.schedule import StageDays, schedule
from evaluation.cycle.plan.recognition.text import Line, SchemeText, Sentence

_MENTIONED = {"stages", "demanded", "meeting_name", "reporting_level"}  # read from a word that a clause merely uses
_NO_WORK = {"legal_basis", "period"}  # their clause is used, and its neighbours are no likelier to hold a rule
_DAYS = "schedule"
_COUNTED_FROM = ("meeting", "feedback")  # stages
_DATE_LINE = re.compile(rf"{NUMBER}年{NUMBER}月(?:{NUMBER}日)?")
_SHORTEST = 8  # signs; less is a name or a salutation
_ANY_YEAR = 2025


@dataclass(frozen=True, slots=True)
class Account:
    """What was read from a text. `whole`: the sentences of which every word was read, such as content items."""

    text: SchemeText
    rules: Mapping[str, Fact]
    schedule: Mapping[str, StageDays]
    whole: Collection[Sentence]
    recognisers: Mapping[str, Recogniser]

    def unused(self) -> Iterator[Unused]:
        given, graded = self._given(), replace(self.text, grades=tuple(scale_of(self.text)))
        titles = {title for days in self.schedule.values() for each in days.sentences for title in each.titles}
        for line in self.text.lines:
            for sentence in (each for each in line.sentences if each not in self.whole):
                begins = _after_number(sentence, line)
                words = sentence.text[begins:].rstrip("。")
                dates_a_stage = words in titles and "，" not in words
                if not (dates_a_stage or self._is_heading(sentence, line, words)):
                    keys = given.get(sentence, set())
                    reading = cache(partial(self._reading, graded, keys))
                    yield from unused_in(sentence, reading, begins, gave_rule=bool(keys - _NO_WORK))

    def _given(self) -> dict[Sentence, set[str]]:
        """Return the keys of the rules that each sentence gave."""
        given = defaultdict(set)
        for key in self.rules.keys() - _MENTIONED:
            for finding in self.rules[key].findings:
                for sentence in finding.sentences:
                    given[sentence].add(key)
        for days in self.schedule.values():
            for sentence in days.sentences:
                given[sentence].add(_DAYS)
        return given

    def _reading(self, text: SchemeText, keys: set[str], sentence: Sentence) -> set[str]:
        """Return what the sentence gives, beside the first sentences of the other rules."""
        if not keys:
            return set()
        beside = [each for fact in self.rules.values() for each in fact.findings[0].sentences]
        excerpt = text.excerpt(beside, sentence)
        read = {
            f"{key} {finding.value}"
            for key in keys & self.recognisers.keys()
            for finding in self.recognisers[key](excerpt)
            if sentence in finding.sentences
        }
        if _DAYS in keys:
            starts = [self.schedule[stage].sentences[0] for stage in _COUNTED_FROM if stage in self.schedule]
            dated = schedule(text.excerpt(starts, sentence), text.year or _ANY_YEAR)
            read |= {f"{stage} {days.first} {days.last}" for stage, days in dated.items() if sentence in days.sentences}
        return read

    def _is_heading(self, sentence: Sentence, line: Line, words: str) -> bool:
        if words == self.text.title or _DATE_LINE.fullmatch(words):
            return True
        is_alone = (line.is_title or not sentence.line) and not re.search(r"[，。；]|应当?|必?须|不得", sentence.text)
        is_short = len(sentence.text) < _SHORTEST or sentence in self.text.headings
        return (is_alone or is_short or words.endswith("：")) and "，" not in words and not has_quantity(words)


def _after_number(sentence: Sentence, line: Line) -> int:
    """Return where the sentence begins behind the number of its paragraph."""
    is_first = sentence == line.sentences[0]
    return max(0, sum(len(each.text) for each in line.sentences) - len(line.words)) if is_first else 0
