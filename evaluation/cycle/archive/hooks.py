"""What the archive asks of reviews, statistics and `workflows`."""

from typing import TYPE_CHECKING

from documents.registry import Registry

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable

    from django.db.models import Q

    from documents.facts.appraisal import Choice
    from documents.facts.upward import StatedYear
    from evaluation.base.roster.models import Congress, Membership
    from evaluation.cycle.archive.keeping.final_step import FinalPapers
    from evaluation.cycle.archive.papers.private_grades import CountedGrades
    from evaluation.cycle.archive.unfinished import Awaited
    from evaluation.cycle.plan.models import Plan

# What else must be finished before a plan is sealed.
CHECKS_BEFORE_SEALING: Registry[Callable[[Plan], Iterable[Awaited]]] = Registry()

# By kind: those of `OFFICE_PAPERS` that are kept once they are final or issued. An app adds its own in `catalogue.py`.
FINAL_OFFICE_PAPERS: Registry[FinalPapers] = Registry()

# The private grades that a report to another office may count. The Q selects the results that go by name.
GRADES_LEAVING: Registry[Callable[[Plan, Q], CountedGrades]] = Registry()

# What the office has stated of a plan's year in its return.
STATED_YEAR: Registry[Callable[[Plan], StatedYear]] = Registry()

# Whom a meeting chose as outstanding in a plan's year, if anybody.
OUTSTANDING_DEPUTIES: Registry[Callable[[Plan], Choice | None]] = Registry()

# Whether one of those got a poor result after the choice was last saved.
HAS_OVERTAKEN_CHOICE: Registry[Callable[[Plan], bool]] = Registry()

# Whether a result was recorded after those figures were stated.
HAS_STALE_FIGURES: Registry[Callable[[Plan], bool]] = Registry()

# The name and bytes of the table of what a congress's lower offices stated about a year.
SUMMARY_OF_RETURNS: Registry[Callable[[Congress, int], tuple[str, bytes]]] = Registry()

# Whether the lower offices stated a result in this year that is kept from this reader.
HAS_RETURNED_RESULT: Registry[Callable[[Membership, int], bool]] = Registry()
