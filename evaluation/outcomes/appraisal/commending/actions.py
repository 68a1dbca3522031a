"""Recording whom a meeting chose as outstanding, and taking that back."""

from collections.abc import Collection
from datetime import date

from django.utils.translation import gettext as _

from evaluation.base.core.recording import check_event_day
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Facts, Logged, action
from evaluation.base.roster.models import Congress, Mandate, Membership, Term
from evaluation.cycle.plan.models import Plan
from evaluation.outcomes.appraisal.commending.queries import issued_letters, plan_of_year
from evaluation.outcomes.appraisal.errors import CommendationIssued
from evaluation.outcomes.appraisal.models import Commendation
from evaluation.outcomes.appraisal.transitions import COMMEND, TAKE_BACK_COMMENDATION


@action(COMMEND)
def commend(
    *,
    congress: Congress,
    year: int,
    term: Term | None,
    mandates: Collection[Mandate],
    decided_by: str,
    decided_on: date,
    by: Membership,
) -> Logged[Commendation]:
    """Record or correct a year's list, which may be empty. Raises DayInFuture, DayTooEarly.

    Once its paper has been issued, the next one says that it is a correction.
    """
    check_event_day(decided_on, date(year, 1, 1), _("That is the first day of the year."))
    decision = {"decided_by": clean_text(decided_by, 80), "decided_on": decided_on}
    commendation, is_new = Commendation.objects.get_or_create(
        congress=congress, year=year, term=term, defaults=decision
    )
    chosen = {mandate.pk for mandate in mandates}
    before = set(commendation.mandates.values_list("pk", flat=True))
    is_changed = chosen != before or any(getattr(commendation, name) != value for name, value in decision.items())
    if is_changed and not is_new:
        commendation.corrected_letters.add(*issued_letters(commendation))
        vars(commendation).update(decision)
        commendation.save()
    commendation.mandates.set(chosen)
    facts: Facts = {"year": year, "deputies": len(chosen), "day": decided_on.isoformat()}
    return Logged(commendation, facts, _plan_or_congress(commendation))


@action(TAKE_BACK_COMMENDATION)
def take_back_commendation(*, commendation: Commendation, by: Membership) -> Logged[None]:
    """Delete a list that was entered by mistake. Raises CommendationIssued."""
    if issued_letters(commendation).exists():
        raise CommendationIssued
    commendation.delete()
    return Logged(None, {"year": commendation.year}, _plan_or_congress(commendation))


def _plan_or_congress(commendation: Commendation) -> Plan | Congress:
    """Return what the event is about. The year's process and papers follow the events of their plan."""
    return plan_of_year(commendation.congress_id, commendation.year, commendation.term_id) or commendation.congress
