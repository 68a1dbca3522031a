"""Taking back a step of a concern, reception days, and a station that was never real."""

from django.db.models import QuerySet

from evaluation.base.cases.errors import StepBuiltOn
from evaluation.base.cases.taking_back import changes_of, step_to_take_back, take_back
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.people import system_membership
from evaluation.work.duty.actions.activities import cancel_activity
from evaluation.work.duty.actions.taking_back import delete_activity
from evaluation.work.duty.errors import DeputiesReplied
from evaluation.work.duty.states import ActivityState
from evaluation.work.station.concerns.earlier_steps import derived_changes
from evaluation.work.station.errors import StationInUse
from evaluation.work.station.models import Concern, Reception, Station
from evaluation.work.station.transitions import (
    DELETE,
    REMOVE_DAYS,
    TAKE_BACK_ANNOUNCEMENT,
    TAKE_BACK_STEP,
    days_ahead,
)
from evaluation.work.suggestion.actions.taking_back import remove_suggestion
from evaluation.work.suggestion.states import State as SuggestionState


@action(TAKE_BACK_STEP)
def take_back_step(*, concern: Concern, by: Membership, reason: str, seen: int | None = None) -> Logged[Concern]:
    """Put the concern back as it was before its latest step. A suggestion that the step made goes too.

    Raises ReasonMissing, ChangedMeanwhile, StepBuiltOn.
    """
    words, step, suggestion = given_reason(reason), step_to_take_back(concern, seen), concern.taken_up_as
    take_back(step, changes_of(step) or derived_changes(step))
    concern.refresh_from_db()
    if suggestion and concern.taken_up_as_id != suggestion.pk:
        if suggestion.state not in {SuggestionState.DRAFT, SuggestionState.SUBMITTED}:
            raise StepBuiltOn
        remove_suggestion(suggestion)
    return Logged(concern, {"words": words, "step": step.undone_action})


@action(TAKE_BACK_ANNOUNCEMENT)
def take_back_announcement(*, station: Station, by: Membership, reason: str) -> Logged[Station]:
    """The coming days that were announced last leave the public pages, and are only planned again."""
    announced = days_ahead().filter(station=station).exclude(announced_on=None)
    last = announced.filter(announced_on=announced.latest("announced_on").announced_on)
    facts = {"reason": given_reason(reason)}
    return Logged(station, {**facts, "days": last.update(announced_on=None)})


@action(REMOVE_DAYS)
def remove_planned_days(*, station: Station, by: Membership, reason: str) -> Logged[Station]:
    """Delete the coming days that are not announced. One to which a deputy has replied is cancelled instead."""
    words, system = given_reason(reason), system_membership(station.congress)
    receptions = _with_activities(days_ahead().filter(station=station, announced_on=None))
    for reception in receptions:
        try:
            delete_activity(activity=reception.activity, by=system)
        except DeputiesReplied:
            cancel_activity(activity=reception.activity, reason=words, by=system)
    return Logged(station, {"reason": words, "days": len(receptions)})


@action(DELETE)
def delete_station(*, station: Station, by: Membership) -> Logged[None]:
    """Delete a station that has heard nobody, with its planned days. Raises StationInUse, DeputiesReplied."""
    if station.receptions.filter(activity__state=ActivityState.HELD).exists():
        raise StationInUse
    station.receptions.update(announced_on=None)
    for reception in _with_activities(station.receptions.all()):
        delete_activity(activity=reception.activity, by=by)
    Station.objects.filter(pk=station.pk).delete()
    return Logged(None, {"name": station.name})


def _with_activities(receptions: QuerySet[Reception]) -> list[Reception]:
    return list(receptions.select_related("activity"))
