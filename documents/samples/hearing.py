"""The outline for a leader's comments and the collected reports, for any office."""

from collections.abc import Sequence
from datetime import date

from documents.facts import CommentOutline, DeputyRow, DutyReport, Paper, ReportCollection, Round
from documents.facts.collection import BoundReport, ListedReport
from documents.facts.comment_outline import Speaker
from documents.statements.substance import Cited, DutyTotals, Substance


def hearing(shared: Round, title: str, day: date, deputies: Sequence[DeputyRow], report: Paper) -> tuple[Paper, ...]:
    """`report`: the sample duty report, which is the first deputy's."""
    assert isinstance(report, DutyReport)  # noqa: S101 - for the type check
    first = deputies[0]
    outline = CommentOutline(
        round=shared,
        made_on=day,
        title=title,
        on=day,
        place="",
        speakers=tuple(Speaker(name=row.name, post=row.post, duty=DutyTotals("", 2, 7)) for row in deputies),
        duty=DutyTotals("当选以来", 2 * len(deputies), 7 * len(deputies)),
        substance=Substance(cited=(Cited(first.name, "推动两个村通了自来水", "到边远村走访偏少"),)),
        demands=("一是多到群众中去。二是提高建议质量，跟踪办理结果。",),
    )
    bound = BoundReport(
        number=1, name=first.name, post=first.post, salutation=report.salutation, lines=report.lines, text=report.text
    )
    contents = (
        ListedReport(name=first.name, post=first.post),
        *(ListedReport(name=row.name, post=row.post, is_on_paper=True) for row in deputies[1:2]),
    )
    return outline, ReportCollection(round=shared, made_on=None, reports=(bound,), contents=contents)
