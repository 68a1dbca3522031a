"""What the verified duty records of those who report add up to, for the papers about all of them."""

from collections import Counter
from collections.abc import Sequence
from datetime import date

from documents.statements.substance import DutyTotals
from evaluation.base.roster.models import Mandate
from evaluation.base.roster.seats.own_terms import OwnTerms
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.report.hooks import COUNTED_WORK
from evaluation.cycle.report.queries import first_day_reported
from evaluation.work.duty.kinds import DutyKind, Part
from evaluation.work.duty.queries import verified

# what papers call 视察、调研等活动
_ACTIVITIES = frozenset(
    {
        DutyKind.INSPECTION,
        DutyKind.RESEARCH,
        DutyKind.LAW_CHECK,
        DutyKind.GROUP_ACTIVITY,
        DutyKind.THEMED_ACTIVITY,
        DutyKind.SUGGESTION_FOLLOW_UP,
        DutyKind.FORUM,
    }
)


def duty_totals(plan: Plan, subjects: Sequence[Assessment], until: date) -> tuple[DutyTotals, dict[int, DutyTotals]]:
    """Return the totals of all since the reported period began, and those of each by the ID of the assessment.

    Their period is 当选以来 only if the records begin in the year of the election; otherwise it names their first year.
    """
    seated = {about.mandate.deputy_id: about for about in subjects if about.mandate}
    if not seated:
        return DutyTotals(), {}
    terms, seats = OwnTerms(plan.congress), [about.mandate for about in seated.values() if about.mandate]
    since = {seat.deputy_id: first_day_reported(plan, seat, terms) for seat in seats}
    holders = dict(Mandate.objects.filter(deputy__in=seated).values_list("pk", "deputy"))
    first = min(since.values())
    suggestions, activities, years = Counter[int](), Counter[int](), set[int]()
    for fact in COUNTED_WORK.answer(plan.congress, verified(plan.congress, first, until, list(holders))):
        deputy, is_led = holders[fact.mandate_id], fact.kind == DutyKind.SUGGESTION and fact.part != Part.CO_SIGNER
        if fact.day >= since[deputy] and (is_led or fact.kind in _ACTIVITIES):
            (suggestions if is_led else activities)[seated[deputy].pk] += fact.quantity
            years.add(fact.day.year)
    begins = min(years, default=until.year)
    is_election_known = all(seat.started_on or terms.of_seat(seat, until).has_first_day for seat in seats)
    is_whole = rules_of(plan).period == "since_elected" and is_election_known and begins == first.year
    period = "当选以来" if is_whole else f"{begins}年{'以来' * (begins < until.year)}"
    each = {about.pk: DutyTotals(period, suggestions[about.pk], activities[about.pk]) for about in seated.values()}
    return DutyTotals(period, suggestions.total(), activities.total()), each
