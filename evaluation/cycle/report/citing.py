"""The sentences of a report from which the office takes an example or a shortcoming. Pure functions."""

import re
from typing import NamedTuple

from documents.facts.report import PLAIN, is_closing, lines_of
from documents.statements.headings import POINT_NUMBER

_SENTENCE = re.compile(r"[^。！？；]+(?:[。！？；]”?|$)")
_OF_SHORTCOMINGS = re.compile("不足|差距|短板|存在的?(?:主要)?问题")
_OWN_SUBJECT = re.compile("(?:^|(?<=[，：]))(?:我|本人)(?![们的国省市县区镇乡村校院局]|公司|单位)")


class Sentences(NamedTuple):
    """`shortcomings`: those in a part or paragraph that speaks of any. `deeds`: all others."""

    deeds: list[str]
    shortcomings: list[str]


def sentences_in(report: str) -> Sentences:
    """Return the sentences as another's paper can quote them: without their numbers, and without 我."""
    sentences, heading = Sentences([], []), ""
    for line in lines_of(report):
        if line.level != PLAIN:
            heading = line.text if line.first or not _OF_SHORTCOMINGS.search(heading) else heading
        elif re.search("[。！？；]", line.text) and not is_closing(line.text):
            listed = sentences.shortcomings if _OF_SHORTCOMINGS.search(heading + line.text) else sentences.deeds
            quoted = (_quoted(sentence) for sentence in _SENTENCE.findall(line.text))
            listed.extend(sentence for sentence in quoted if sentence and sentence not in listed)
    return sentences


def _quoted(sentence: str) -> str:
    return _OWN_SUBJECT.sub("", POINT_NUMBER.sub("", sentence.strip())).rstrip("。；")
