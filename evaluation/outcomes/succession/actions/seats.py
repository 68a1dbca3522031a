"""Seats change hands: one in a by-election (补选), all in a change of term (换届)."""

from collections import Counter
from collections.abc import Collection, Mapping
from contextlib import suppress
from datetime import date

from django.db import transaction
from django.db.models import ProtectedError
from django.utils import timezone
from django.utils.translation import gettext as _

from evaluation.base.core.recording import check_event_day
from evaluation.base.core.transitions import Facts, Logged, action
from evaluation.base.roster.actions.congress import open_term
from evaluation.base.roster.actions.mandates import add_deputy
from evaluation.base.roster.models import Congress, Deputy, Mandate, Membership, Term
from evaluation.base.roster.saving.rows import mark_namesakes
from evaluation.base.roster.seats.changes import SeatChange, changing_seats, release_seats
from evaluation.base.roster.seats.holding import has_ended, holds_seat, seated
from evaluation.base.roster.states import Level
from evaluation.outcomes.succession import transitions
from evaluation.outcomes.succession.errors import HoldsASeat
from evaluation.outcomes.succession.models import ByElection
from evaluation.outcomes.succession.staffing import understaffed
from evaluation.work.duty.actions.activities import edit_activity
from evaluation.work.duty.errors import NobodyInvited
from evaluation.work.duty.models import Activity, Attendance
from evaluation.work.duty.states import THERE, ActivityState, Presence
from evaluation.work.station.models import Station


@action(transitions.BY_ELECT)
def record_by_election(
    *,
    mandate: Mandate,
    name: str,
    elected_on: date,
    by: Membership,
    deputy: Deputy | None = None,
    namesake: bool = False,
) -> Logged[ByElection]:
    """Enter the successor to a vacant seat, with its level, town, constituency and group.

    `deputy`: the successor is on the roster already. Raises NameOnRoster, HoldsASeat, DayInFuture, DayTooEarly.
    """
    check_event_day(elected_on, mandate.ended_on, _("That is the day on which the seat fell vacant."))
    with changing_seats(by.congress_id):
        held = _fill(mandate, name, elected_on, deputy, by, namesake=namesake)
    return Logged(held, {"day": elected_on.isoformat(), "successor": held.successor_id})


def _fill(
    mandate: Mandate, name: str, elected_on: date, deputy: Deputy | None, by: Membership, *, namesake: bool
) -> ByElection:
    if deputy is None:
        level, is_new = Level(mandate.level), True
        successor = add_deputy(
            congress=by.congress, name=name, level=level, started_on=elected_on, namesake=namesake, by=by
        )
    else:
        successor, is_new = Mandate.objects.get_or_create(deputy=deputy, term=mandate.term, level=mandate.level)
        if not is_new and not _could_succeed(successor, mandate):
            raise HoldsASeat(name=deputy.distinct_name)
    former_start, successor.started_on = successor.started_on, elected_on
    successor.group_id = successor.group_id or mandate.group_id
    successor.constituency_id = successor.constituency_id or mandate.constituency_id
    successor.save(update_fields=["started_on", "group", "constituency"])
    if town := mandate.deputy.township:
        Deputy.objects.filter(pk=successor.deputy_id, township="").update(township=town)
        mark_namesakes(by.congress)
    return ByElection.objects.create(
        vacancy=mandate, successor=successor, elected_on=elected_on, made_mandate=is_new, former_start=former_start
    )


def _could_succeed(successor: Mandate, vacancy: Mandate) -> bool:
    """Added by hand or by an import, perhaps without a first day: then nothing may show earlier service."""
    served = successor.attendances.filter(activity__begins_at__date__lt=vacancy.ended_on, presence__in=THERE).exists()
    return successor.ended_on is None and not served and not ByElection.objects.filter(successor=successor).exists()


@action(transitions.TAKE_BACK_BY_ELECTION)
def take_back_by_election(*, by_election: ByElection, by: Membership) -> Logged[bool]:
    """The seat is vacant again. Returns whether the mandate went too: it stays once anything refers to it."""
    successor, person, is_gone = by_election.successor, by_election.successor.deputy, False
    former: Facts = {"successor": successor.pk, "day": by_election.elected_on.isoformat()}
    by_election.delete()
    if by_election.made_mandate:
        with suppress(ProtectedError), transaction.atomic():
            release_seats(person.congress_id, [successor.pk])
            Mandate.objects.filter(pk=successor.pk).delete()
            Deputy.objects.filter(pk=person.pk, mandates=None).delete()
            is_gone = True
        mark_namesakes(person.congress)
    else:
        with changing_seats(person.congress_id):
            Mandate.objects.filter(pk=successor.pk).update(started_on=by_election.former_start)
    return Logged(is_gone, former, by_election.vacancy)


def follow_first_days(change: SeatChange, **_kwargs: object) -> None:
    """A by-election is dated by its successor's first day. Raises DayTooEarly."""
    moved = [pk for pk, move in change.moves.items() if pk in change.seats and move.before.first != move.after.first]
    for held in ByElection.objects.filter(successor__in=moved).select_related("vacancy", "successor"):
        held.elected_on = held.successor.started_on or held.elected_on
        check_event_day(held.elected_on, held.vacancy.ended_on, _("That is the day on which the seat fell vacant."))
        held.save(update_fields=["elected_on"])


@action(transitions.CHANGE_TERM)
def change_term(
    *, congress: Congress, number: int, started_on: date, by: Membership, keeping: bool = False
) -> Logged[Term]:
    """Open term `number`, and close the running one on the day before. Raises TermBackwards, DayTooEarly.

    `keeping`: the mandates of other levels go on.
    """
    term = open_term(congress=congress, number=number, started_on=started_on, closing=True, keeping=keeping, by=by)
    return Logged(term, None)


@action(transitions.RESTAFF)
def restaff_stations(*, congress: Congress, teams: Mapping[int, Collection[Mandate]], by: Membership) -> Logged[int]:
    """Give stations, by ID, these deputies, and pass former deputies' turns and invitations on.

    Former deputies stay linked to their station, for the figures of their years. Returns the days that changed.
    """
    changed = 0
    for station in congress.stations.filter(pk__in=teams):
        former = station.deputies.exclude(ended_on=None)
        station.deputies.set([*former, *teams[station.pk]])
        changed += _pass_on_turns(station, list(teams[station.pk]), by)
    for activity in understaffed(congress.pk).filter(by_name=False):
        with suppress(NobodyInvited):  # its group has no members now
            _invite(activity, [], by)
            changed += 1
    return Logged(changed, {"stations": len(teams), "days": changed})


def _pass_on_turns(station: Station, team: list[Mandate], by: Membership) -> int:
    """Each free turn goes to whoever has the fewest coming ones."""
    coming = Attendance.objects.filter(activity__reception__station=station, activity__begins_at__gt=timezone.now())
    turns, changed = Counter(coming.values_list("mandate", flat=True)), 0
    for activity in understaffed(station.congress_id).filter(reception__station=station):
        day = timezone.localdate(activity.begins_at)
        invited = [row.mandate for row in activity.attendances.select_related("mandate__term")]
        staying = [mandate for mandate in invited if not has_ended(mandate, day)]
        free = (mandate for mandate in team if mandate not in staying and holds_seat(mandate, day))
        joining = sorted(free, key=lambda mandate: (turns[mandate.pk], mandate.pk))[
            : (len(invited) or 1) - len(staying)
        ]
        turns.update(mandate.pk for mandate in joining)
        if staying or joining:
            _invite(activity, staying + joining, by)
            changed += 1
    return changed


def _invite(activity: Activity, people: list[Mandate], by: Membership) -> None:
    """Without `people`, the activity's groups are invited as they are now."""
    day = timezone.localdate(activity.begins_at)
    with transaction.atomic():
        former = activity.attendances.filter(activity__state=ActivityState.PLANNED, presence=Presence.UNKNOWN)
        former.exclude(seated(day, "mandate")).update(unseated=True)
        edit_activity(
            activity=activity,
            lock_version=activity.lock_version,
            kind=activity.kind,
            title=activity.title,
            place=activity.place,
            begins_at=activity.begins_at,
            ends_at=activity.ends_at,
            notes=activity.notes,
            in_plan=activity.in_plan,
            groups=list(activity.groups.all()),
            mandates=people,
            by=by,
        )
