"""What a plan asks of the later stages and of `workflows`."""

from typing import TYPE_CHECKING

from documents.registry import Registry

if TYPE_CHECKING:
    from evaluation.base.core.transitions import Condition
    from evaluation.cycle.meeting.models import Meeting
    from evaluation.cycle.plan.models import Assessment, Plan
    from evaluation.cycle.plan.papers.registry import Entry, Offer, PaperSource
    from evaluation.cycle.plan.processes import Definition
    from evaluation.cycle.plan.todos import TodoRule

# By `Plan.process`: the process definitions. Filled by `@defines` in `workflows`.
DEFINITIONS: Registry[Definition] = Registry()

# The rules from which the to-dos about a plan's subjects are derived. Filled by `@about_deputies`.
TODO_RULES: Registry[TodoRule] = Registry()

# The sources of papers. An app's `catalogue.py` fills them by `@plan_papers.register`, and likewise for the others.
PLAN_PAPERS: Registry[PaperSource[Plan, Entry]] = Registry()
DEPUTY_PAPERS: Registry[PaperSource[Assessment, Offer]] = Registry()
DEFERRED_PAPERS: Registry[PaperSource[Assessment, Offer]] = Registry()
DEPARTED_PAPERS: Registry[PaperSource[Assessment, Offer]] = Registry()
MEETING_PAPERS: Registry[PaperSource[Meeting, Offer]] = Registry()

# Further preconditions of `REJOIN`.
NEEDED_TO_REJOIN: Registry[Condition] = Registry()
