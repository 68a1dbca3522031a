"""Gives the papers about results the office's wording of each problem."""

from evaluation.base.core.texts import bare
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.models import Decision, Item
from evaluation.cycle.rectification.problems.following import is_wording
from evaluation.cycle.rectification.problems.raised import keys_of, raised_about, with_topic
from evaluation.cycle.rectification.states import Outcome
from evaluation.cycle.result.hooks import OFFICE_WORDINGS


@OFFICE_WORDINGS.register
def wordings_of(assessment: Assessment) -> dict[str, str]:
    """A part of an item that has no words of its own takes the item's."""
    listed = {item.pk: item for item in with_topic(assessment.items.filter(is_proposal=False))}
    decided = with_topic(assessment.problem_decisions.exclude(outcome=Outcome.NO_PROBLEM))
    answers = [(keys_of(item), [item]) for item in listed.values()]
    answers += [(keys_of(row), [row, listed.get(row.part_of_id)]) for row in decided]
    wordings: dict[str, str] = {}
    for candidate in raised_about([assessment.pk])[assessment.pk] if answers else ():
        rows = (row for keys, rows in answers if keys & candidate.keys for row in rows)
        if own := next((row for row in rows if row and _is_own(row, candidate.problem)), None):
            wordings[candidate.problem] = own.problem
    return wordings


def _is_own(row: Item | Decision, said: str) -> bool:
    return not row.is_borrowed and is_wording(row.problem) and bare(row.problem) != bare(said)
