"""The days by which a plan wants rectification, and which of them a letter can still name."""

from datetime import date
from typing import TypedDict


class Named(TypedDict, total=False):
    plan_due: date | None
    finish_by: date | None


class Deadlines:
    """Of a letter that asks for rectification."""

    __slots__ = ()
    measures_due: date | None  # the last day for the rectification plan, also where it has passed
    stage_ends: date | None
    has_own_end: bool = False  # no plan states this deputy's `stage_ends`, so it is named beside the day for the plan

    def work_due(self) -> tuple[date | None, ...]:
        """When each piece of the work that it names is to be finished."""
        return ()

    def deadlines_on(self, day: date | None) -> Named:
        """Its fields on that day: it names the first deadline that has not passed. Without a day none has.

        The day for the plan is none if work is due by then: the letter says when to finish instead.
        """
        if self.measures_due is None:
            return {}
        pieces, ends = self.work_due(), self.stage_ends
        if any(due <= self.measures_due for due in (*pieces, ends) if due):
            ends = max(filter(None, pieces)) if pieces and all(pieces) else ends
        elif day is None or day <= self.measures_due:
            return {"plan_due": self.measures_due, "finish_by": ends if self.has_own_end else None}
        return {"plan_due": None, "finish_by": ends if ends and (day is None or day <= ends) else None}
