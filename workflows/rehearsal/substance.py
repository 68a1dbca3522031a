"""What the rehearsed office ticks for its papers before a leader comments."""

from typing import TYPE_CHECKING

from documents.facts.report import is_closing
from evaluation.cycle.archive.actions.wording import type_substance
from evaluation.cycle.archive.catalogue import of_meeting
from evaluation.cycle.archive.filing.substance import EXAMPLE, SHORTCOMING, TICKED, what_was_said
from evaluation.cycle.meeting.proceedings.course import has_leaders_turn
from evaluation.cycle.report.actions import mark_passage
from evaluation.cycle.report.papers import handed_in
from workflows.rehearsal.printing import print_papers
from workflows.rehearsal.world import World

if TYPE_CHECKING:
    from evaluation.cycle.meeting.models import Meeting

EXAMPLES = 2


def tick_and_print(world: World, meeting: Meeting) -> None:
    """Mark two sentences in the first reports, tick the first opinion, and print the leader's outline."""
    plan, heard = meeting.plan, list(meeting.deputies.values_list("assessment", flat=True))
    if not (plan.is_about_deputies and has_leaders_turn(meeting)):
        return
    texts = {(meeting.code, TICKED): "".join(said.key for said in what_was_said(heard)[:1])}
    reports = handed_in(plan).filter(report__assessment__in=heard).select_related("report")
    for version in reports[:EXAMPLES]:
        paragraphs = [line for line in version.text.splitlines() if line.endswith("。") and not is_closing(line)]
        for kind, paragraph in zip((EXAMPLE, SHORTCOMING), paragraphs[-2:], strict=False):
            sentence = paragraph.partition("。")[0]
            mark_passage(report=version.report, kind=kind, quote=sentence, by=world.organiser)
    type_substance(plan=plan, meeting=meeting, texts=texts, by=world.organiser)
    print_papers(world, plan, of_meeting(meeting), "comment_outline")
