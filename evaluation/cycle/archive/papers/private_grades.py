"""Asks which private grades a report to another office may count. The app `figures` answers, as for a return."""

from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field

from documents.facts import PresidiumReport
from evaluation.cycle.archive.hooks import GRADES_LEAVING
from evaluation.cycle.archive.papers.names_upward import named_by_choice
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.registry import Entry
from evaluation.cycle.result.queries import public_results


@dataclass(frozen=True, slots=True)
class CountedGrades:
    private: Counter[str]  # grade → how many of the unnamed are counted under it
    withheld: int
    note_sent: Callable[[], None]
    # A plan without grades counts whether the votes make each result poor. `private` is then empty.
    poor_or_not: Counter[bool] = field(default_factory=Counter)


def note_given_out(plan: Plan, entry: Entry) -> None:
    """Remember which private grades this paper counts, if any, so that no later one of the year gives them away."""
    report = entry.facts() if entry.kind == "presidium_report" else None
    if isinstance(report, PresidiumReport) and report.counts_private_results:
        GRADES_LEAVING.answer(plan, public_results() | named_by_choice(plan, report.addressee)).note_sent()
