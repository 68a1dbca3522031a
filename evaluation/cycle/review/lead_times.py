"""How long before the meeting a report is due (监督法 art. 15). No database, no clock."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date

from evaluation.cycle.plan.schemes.shipped import Offsets
from evaluation.cycle.plan.states import Stage

STAGES = (Stage.DRAFTING, Stage.REVIEW, Stage.CIRCULATION)


@dataclass(frozen=True, slots=True)
class LeadTime:
    stage: Stage
    days: int
    due_on: date
    done_on: date | None

    @property
    def is_late(self) -> bool:
        return self.done_on is not None and self.done_on > self.due_on


def lead_times(meeting_on: date, offsets: Mapping[str, Offsets], done: Mapping[str, date | None]) -> list[LeadTime]:
    """For the draft, the final text and sending it out. `done`: the day of each, by stage."""
    return [
        LeadTime(stage, -offsets[stage].last, offsets[stage].around(meeting_on)[1], done.get(stage))
        for stage in STAGES
        if stage in offsets
    ]
