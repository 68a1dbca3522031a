"""A report paragraph by paragraph, with the reviewer's remarks beside what they are about."""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from evaluation.cycle.report.models import DutyReport, PassageRemark
from evaluation.cycle.report.quotes import find_quote
from evaluation.cycle.report.states import MarkKind


@dataclass(frozen=True, slots=True)
class Paragraph:
    """`parts`: (text, whether a comment quotes it) for each fragment."""

    text: str
    parts: list[tuple[str, bool]]
    remarks: list[PassageRemark]


@dataclass(frozen=True, slots=True)
class RemarkToAnswer:
    """A comment for the deputy. `here` is its passage in the current text, or empty if that has changed."""

    remark: PassageRemark
    here: str


def paragraphs(text: str, remarks: Sequence[PassageRemark]) -> list[Paragraph]:
    """Split the text into paragraphs, attaching each comment to the one where its quote begins.

    Comments whose quote is gone come first, in an empty paragraph.
    """
    found = []
    left = list(remarks)
    for line in filter(str.strip, text.split("\n")):
        mine = [remark for remark in left if _begins(remark) in line]
        left = [remark for remark in left if remark not in mine]
        found.append(Paragraph(line, _parts(line, [_begins(remark) for remark in mine]), mine))
    return [Paragraph("", [], left), *found] if left else found


def _begins(remark: PassageRemark) -> str:
    return remark.quote.strip().split("\n")[0]


def _parts(line: str, quotes: Sequence[str]) -> list[tuple[str, bool]]:
    if not quotes:
        return [(line, False)]
    pieces = re.split(f"({'|'.join(map(re.escape, sorted(quotes, key=len, reverse=True)))})", line)
    return [(piece, number % 2 == 1) for number, piece in enumerate(pieces) if piece]


def remarks_to_answer(report: DutyReport) -> list[RemarkToAnswer]:
    """Passage comments for the deputy: those whose passage has changed first, then the rest in text order.

    Resolved comments from earlier returns are omitted.
    """
    comments = PassageRemark.objects.filter(version__report=report, kind=MarkKind.COMMENT)
    returned = comments.filter(version__reviews__accepted=False).distinct()
    last = max((remark.version_id for remark in returned), default=None)
    lines = [
        RemarkToAnswer(remark, find_quote(remark.quote, report.text))
        for remark in returned
        if remark.resolved_at is None or remark.version_id == last
    ]
    return sorted(lines, key=lambda line: (bool(line.here), report.text.find(line.here)))
