"""The stages on the office's page of a year: each with the pages where it is done, and its forms and papers."""

from collections import Counter
from dataclasses import dataclass
from datetime import date
from typing import Any

from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.on_paper import ENTERED_ELSEWHERE
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import SEALED, PlanState, Stage
from workflows.definitions import flow_of
from workflows.flows.desk_pages import PUBLICATION
from workflows.graph import nodes_in_order
from workflows.overview.desk import Desk, meeting_url
from workflows.overview.year import Year

Link = tuple[str, str]  # words, address


@dataclass(frozen=True, slots=True)
class StageRow:
    """`state`, `when` and `note` are those of `Year.stages`."""

    label: str
    state: str
    when: date | None
    pages: list[Link]
    papers: list[Link]
    note: str = ""
    is_one_step: bool = False  # so it is to do or done, and never in progress


def stage_rows(year: Year, desk: Desk) -> list[StageRow]:
    """Only what can be opened now is linked. That is told from the year's counts, so no deputy costs a query."""
    figures, nodes, rows = _figures(year, desk), nodes_in_order(flow_of(year.plan)), []

    def links(stage: Stage, of: str) -> list[Link]:
        pages = (page for node in nodes if getattr(node, "stage", "") == stage for page in getattr(node, of))
        return [(str(page.title), page.url(year.plan)) for page in dict.fromkeys(pages) if page.opens(figures)]

    told_in = Stage.FEEDBACK if Stage.FEEDBACK in year.listed else Stage.MEETING
    is_published = rules_of(year.plan).published_later and PUBLICATION.opens(figures)
    publication = [(str(PUBLICATION.title), PUBLICATION.url(year.plan))] if is_published else []
    lines: list[dict[str, Any]] = year.stages
    for stage, line in zip(year.listed, lines, strict=True):
        meetings = [(meeting.title, meeting_url(meeting)) for meeting in desk.meetings if stage == Stage.MEETING]
        pages, papers = links(stage, "desk") + meetings, links(stage, "papers")
        pages += publication if stage == told_in else []
        rows.append(StageRow(pages=pages, papers=papers, is_one_step=stage in ENTERED_ELSEWHERE, **line))
    linked: set[Link] = set()
    for row in sorted(rows, key=lambda row: row.state == "done"):  # a shared page stands at the first open stage
        row.pages[:] = [link for link in row.pages if link not in linked]
        linked.update(row.pages)
    return rows


def _figures(year: Year, desk: Desk) -> dict[str, int]:
    """Return `Year.counts`, and what else the pages and papers of a definition may ask of the year."""
    plan, counts = year.plan, year.counts
    runs = plan.state == PlanState.RUNNING
    is_counted = counts["graded"] > 0 and (counts["graded"] == counts["rated"] or year.is_passed(Stage.MEETING))
    facts = {
        "always": True,
        "runs": runs,
        "in_force": plan.state != PlanState.CANCELLED,
        "issued_here": bool(plan.published_at) and Stage.DEPLOYMENT not in plan.on_paper,
        "to_count": runs and not is_counted,
        "met_twice": sum(one.state == MeetingState.CLOSED and not one.adds_to_id for one in desk.meetings) > 1,
        "to_report": plan.state != PlanState.CANCELLED and is_counted and not counts["reported_upward"],
        "to_seal": runs and is_counted,
        "sealed": plan.state in SEALED,
    }
    return Counter({**counts, **facts})
