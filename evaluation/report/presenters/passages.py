"""A report paragraph by paragraph, with the reviewer's remarks beside what they are about."""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from evaluation.report.models import DutyReport, PassageRemark
from evaluation.report.quotes import find_quote


@dataclass(frozen=True, slots=True)
class Paragraph:
    """`parts`: its text in pieces, each with whether a remark quotes it."""

    text: str
    parts: list[tuple[str, bool]]
    remarks: list[PassageRemark]


@dataclass(frozen=True, slots=True)
class RemarkToAnswer:
    """A remark for the deputy. `here`: the passage as it stands in the present text; empty: it was changed."""

    remark: PassageRemark
    here: str


def paragraphs(text: str, remarks: Sequence[PassageRemark]) -> list[Paragraph]:
    """The paragraphs of a version; a remark stands beside the one in which its quotation begins.

    Remarks whose passage was changed since stand first, beside no text.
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
    """What the deputy was told beside passages: first where the text was changed since, then in the text's order.

    What was dealt with for an earlier return is left out.
    """
    returned = PassageRemark.objects.filter(version__report=report, version__reviews__accepted=False).distinct()
    last = max((remark.version_id for remark in returned), default=None)
    lines = [
        RemarkToAnswer(remark, find_quote(remark.quote, report.text))
        for remark in returned
        if remark.resolved_at is None or remark.version_id == last
    ]
    return sorted(lines, key=lambda line: (bool(line.here), report.text.find(line.here)))
