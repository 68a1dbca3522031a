"""Open points from earlier years, listed at the top of a report drafted from duty records."""

from collections.abc import Iterator
from datetime import date

from documents.statements.count import day_words
from evaluation.base.cases.models import Promise
from evaluation.base.cases.states import Outcome
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.report.hooks import OPEN_POINTS
from evaluation.work.duty.queries import start_of
from evaluation.work.suggestion.states import State


def left_open(assessment: Assessment) -> list[str]:
    return [line for source in OPEN_POINTS.values() for line in source(assessment)]


def day_in_words(day: date | None) -> str:
    return f"，{day_words(day)}前完成" if day else ""


@OPEN_POINTS.register
def promises(assessment: Assessment) -> Iterator[str]:
    """What departments promised in earlier years in answer to the deputy's suggestions."""
    earlier = Promise.objects.filter(
        outcome=Outcome.OPEN,
        made_at__lt=start_of(date(assessment.plan.year, 1, 1)),
        case__suggestion__state=State.PROMISED,
        case__suggestion__signers__mandate__deputy=assessment.subject.deputy_id or 0,
    )
    for one in earlier.select_related("case__suggestion").order_by("due_on", "pk").distinct():
        yield f"建议“{one.case.suggestion.title}”：承办单位承诺{one.text}{day_in_words(one.due_on)}。"
