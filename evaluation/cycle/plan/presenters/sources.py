"""The source of a plan's dates and content items: its scheme, a default, or the office.

Parameters keep their source themselves; days and items are the scheme's for as long as they are as it has them.
"""

from dataclasses import dataclass
from datetime import date

from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import schedule_of, scheme_of
from evaluation.cycle.plan.stages import stage_title
from evaluation.cycle.plan.states import Source, Stage


@dataclass(frozen=True, slots=True)
class StageDays:
    """A stage's first and last day, with their source."""

    stage: str
    first: date
    last: date
    source: Source
    basis: str

    @property
    def title(self) -> str:
        return stage_title(self.stage)


@dataclass(frozen=True, slots=True)
class Item:
    """A content item, with its source."""

    text: str
    source: Source
    basis: str


def days_with_source(plan: Plan) -> list[StageDays]:
    """The plan's schedule in the order of the stages."""
    preset, dated = scheme_of(plan), schedule_of(plan)
    known = preset.schedule if preset else {}
    found = []
    for stage, days in dated.items():
        stated = known.get(stage)
        unchanged = stated is not None and stated.in_year(plan.year) == days
        source, basis = (Source(stated.source), stated.basis) if stated and unchanged else (Source.LOCAL, "")
        offsets, meeting = preset.around_meeting.get(stage) if preset else None, dated.get(Stage.MEETING)
        if offsets and meeting and offsets.around(meeting[0])[1] == days[1]:
            source, basis = Source(offsets.source), offsets.basis
        found.append(StageDays(stage, *days, source, basis))
    return found


def items_with_source(plan: Plan) -> list[Item]:
    """The plan's content items in their order."""
    preset = scheme_of(plan)
    stated, basis = (preset.content_items, preset.items_basis) if preset else ((), "")
    source = Source.DEFAULT if plan.is_review else Source.SCHEME  # no text states those of a review
    return [
        Item(item.text, source, basis) if item.text in stated else Item(item.text, Source.LOCAL, "")
        for item in plan.content_items.all()
    ]
