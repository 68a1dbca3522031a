"""The stages on the office's page of a year: each with the pages where it is done, and its forms and papers."""

from dataclasses import dataclass
from datetime import date
from typing import Any

from django.urls import reverse
from django.utils.translation import gettext as _

from documents.facts import KINDS
from evaluation.meeting.states import MeetingState
from evaluation.plan.states import PlanState, Stage
from workflows.definitions import flow_of, steps_in
from workflows.flows import desk_pages
from workflows.nodes import DeskPage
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
    stages: list[dict[str, Any]] = year.stages
    rows = [
        StageRow(
            line["label"],
            line["state"],
            line["when"],
            _pages(stage, year, desk),
            _papers(stage, year, desk),
            line["note"],
            stage in {Stage.ARCHIVE, Stage.REPORTING},
        )
        for stage, line in zip(year.listed, stages, strict=True)
    ]
    linked: set[Link] = set()
    for row in sorted(rows, key=lambda row: row.state == "done"):  # a shared page stands at the first open stage
        row.pages[:] = [link for link in row.pages if link not in linked]
        linked.update(row.pages)
    return rows


def _pages(stage: Stage, year: Year, desk: Desk) -> list[Link]:
    plan = year.plan
    of_steps = dict.fromkeys(page for step in steps_in(flow_of(plan)) if step.stage == stage for page in step.desk)
    links = [(str(page.title), page.url(plan)) for page in of_steps if _is_open(page, year)]
    if stage == Stage.DEPLOYMENT:
        links.append((_("Rules, dates and deputies"), reverse("plan", args=[plan.code])))
    if stage == Stage.MEETING:
        links += [(meeting.title, meeting_url(meeting)) for meeting in desk.meetings]
    if stage == Stage.ARCHIVE and not links:  # else sealing stands there
        links.append((_("Archive"), reverse("archive", args=[plan.code])))
    return links


def _is_open(page: DeskPage, year: Year) -> bool:
    counts, runs = year.counts, year.plan.state == PlanState.RUNNING
    all_counted = 0 < counts["graded"] == counts["deputies"]
    is_open = {
        desk_pages.PACK: runs and not all_counted,
        desk_pages.COUNT: runs and not all_counted,
        desk_pages.TELLING: runs and counts["graded"],
        desk_pages.MEASURES: counts["graded"] or counts["listed"],
        desk_pages.PROGRESS: counts["planned"],
        desk_pages.DISPUTES: False,  # they are rows of the sheet of progress
        desk_pages.UPWARD: all_counted and not counts["reported_upward"],
        desk_pages.SEALING: runs and all_counted,
    }
    return year.plan.state != PlanState.CANCELLED and bool(is_open.get(page, runs))


def _papers(stage: Stage, year: Year, desk: Desk) -> list[Link]:
    plan, counts = year.plan, year.counts
    is_issued_here = plan.published_at and Stage.DEPLOYMENT not in plan.on_paper
    held = sum(meeting.state == MeetingState.CLOSED and not meeting.adds_to_id for meeting in desk.meetings)
    # the kind; the key of a paper about the whole year, or none for one about each deputy; whether there is one yet
    papers: dict[Stage, list[tuple[str, str, object]]] = {
        Stage.DEPLOYMENT: [
            ("implementation_plan", "plan", True),
            ("issuing_notice", "issuing", is_issued_here),
            ("mobilisation_notice", "mobilisation", is_issued_here),
        ],
        Stage.DRAFTING: [("duty_report", "", counts["accepted"])],
        Stage.OPINIONS: [("opinion_form", "", counts["deputies"]), ("opinion_summary", "", counts["heard"])],
        Stage.MEETING: [("news_brief", "news_brief", held > 1)],
        Stage.FEEDBACK: [("feedback_letter", "", counts["graded"])],
        Stage.RECTIFICATION: [
            ("rectify_notice", "", counts["listed"]),
            ("rectify_plan", "", counts["planned"]),
            ("rectify_ledger", "ledger", counts["listed"]),
        ],
        Stage.ARCHIVE: [("archive_index", "index", plan.state in {PlanState.SEALED, PlanState.FINISHED})],
        Stage.REPORTING: [("presidium_report", "upward", counts["graded"])],
    }
    links = [
        (KINDS[kind].name, reverse("paper" if key else "papers_of_kind", args=[plan.code, key or kind]))
        for kind, key, exists in papers.get(stage, ())
        if exists
    ]
    if stage == Stage.DRAFTING and plan.state == PlanState.RUNNING and counts["accepted"] < counts["deputies"]:
        links.insert(0, (_("Blank report forms"), reverse("blank_reports", args=[plan.code])))
    return links
