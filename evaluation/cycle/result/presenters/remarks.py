"""Ballot comments as the office reads them before it passes them on."""

from collections.abc import Iterable
from dataclasses import dataclass

from evaluation.base.core.free_text.writers import tells_of_writer
from evaluation.base.core.templatetags.marks import highlighted
from evaluation.cycle.opinion.collation.page import WHY_MARKED
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.result.models import VoterRemark
from evaluation.cycle.result.remark_wording import marker_of, proposed_wording


@dataclass(slots=True)
class RemarkRow:
    """`words`: the voter's own, with their marks."""

    remark: VoterRemark
    words: str
    why_marked: list[str]
    wording: str


def remark_rows(assessment: Assessment, remarks: Iterable[VoterRemark]) -> list[RemarkRow]:
    marker, rows = marker_of(assessment), []
    for remark in remarks:
        marks = marker(remark.own_words)
        found = [*["introduction"] * tells_of_writer(remark.own_words, marks), *(mark.kind for mark in marks)]
        kinds = list(dict.fromkeys(str(WHY_MARKED[kind]) for kind in found))
        rows.append(RemarkRow(remark, highlighted(remark.own_words, marks), kinds, proposed_wording(remark, marker)))
    return rows
