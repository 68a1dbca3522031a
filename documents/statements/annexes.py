"""The annexes of the report upward, and their numbers."""

from typing import TYPE_CHECKING, Literal

if TYPE_CHECKING:
    from documents.facts import PresidiumReport

Annex = Literal["results", "measures", "matters"]


def _titles(report: PresidiumReport) -> dict[Annex, str]:
    annexes: tuple[tuple[Annex, str, object], ...] = (
        ("results", report.table_title, report.results),
        ("measures", "问题和整改措施清单", report.measures),
        ("matters", "交办事项清单", report.matter_rows),
    )
    return {annex: title for annex, title, rows in annexes if rows}


def label(report: PresidiumReport, annex: Annex) -> str:
    """Return 附件2, or 附件 if the report has no other. It is empty if the report does not have this annex."""
    attached = list(_titles(report))
    if annex not in attached:
        return ""
    return f"附件{attached.index(annex) + 1}" if len(attached) > 1 else "附件"


def lines(report: PresidiumReport) -> tuple[str, ...]:
    """Return the lines that list the annexes under the text."""
    titles = list(_titles(report).values())
    if len(titles) > 1:
        titles = [f"{number}.{title}" for number, title in enumerate(titles, 1)]
    return tuple(("　　　" if place else "附件：") + title for place, title in enumerate(titles))
