"""Asks what an office has stated of its year. `evaluation.outcomes.figures` answers with the figures of its return."""

from collections.abc import Callable

from documents.facts.upward import StatedYear
from evaluation.base.roster.models import Congress, Membership
from evaluation.cycle.plan.models import Plan

of_plan: Callable[[Plan], StatedYear]  # set by `evaluation.outcomes.figures` when the site starts
is_stale: Callable[[Plan], bool]  # likewise: whether a result was recorded after the figures were stated
summary_file: Callable[[Congress, int], tuple[str, bytes]]  # likewise: the table of what its lower offices stated
has_result_of: Callable[[Membership, int], bool]  # likewise: whether they stated one that is kept from this reader
