"""Permissions and state transitions for stations and concerns."""

from functools import partial
from typing import Any, cast

from django.db.models import Exists, Model, OuterRef, Q, QuerySet

from evaluation.base.cases.promises import Today
from evaluation.base.cases.taking_back import PASSED_OVER, has_step
from evaluation.base.cases.transitions import OfCase
from evaluation.base.core.recording import (
    entry_of,
)
from evaluation.base.core.transitions import Condition, Facts, Transition
from evaluation.base.core.undoing.way_back import REDO, REPEAT, Correction, Undo
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.relations import staff
from evaluation.base.roster.states import Role
from evaluation.work.duty.hooks import NEEDED_TO_DELETE_ACTIVITY
from evaluation.work.duty.states import ActivityState
from evaluation.work.station import recording
from evaluation.work.station.concerns.earlier_steps import DERIVABLE
from evaluation.work.station.concerns.sums import INDIRECT, sum_up
from evaluation.work.station.errors import AlreadyAnnounced, NoSuchDays, NotNow, StationInUse
from evaluation.work.station.models import Concern, Reception, Station
from evaluation.work.station.relations import assigned_deputy, at_station, handler, kept_from, named, step_taker
from evaluation.work.station.states import State

HEARD, PASSED_ON, TAKEN_UP, REFERRED, SET_ASIDE, ANSWERED, SOLVED = State

office = staff(Role.ORGANISER)
of_congress = partial(Transition, rows=Congress.objects.all, who=staff(Role.ORGANISER, congress="pk"))


def stations() -> QuerySet[Station]:
    return Station.objects.select_related("congress")


ADD = of_congress("station.add_station", back=Undo("station.delete_station"))
SET_RULES = of_congress("station.set_rules", back=REPEAT)
EDIT = Transition("station.edit_station", rows=stations, who=office, back=REPEAT)

# -- the desk
of_desk = partial(Transition, rows=stations, who=at_station(Role.KEEPER, field="pk"))
PLAN_ROTA = of_desk("station.plan_rota", back=Correction("station.remove_planned_days"))
ANNOUNCE = of_desk("station.announce_rota", back=Undo("station.take_back_announcement"))
EQUIP = of_desk("station.declare_equipment", back=REPEAT)
CLOSE_DAY = of_desk("station.close_day", back=Correction("duty.record_attendance"))
HEAR = Transition(
    "station.hear",
    rows=stations,
    who=at_station(Role.KEEPER, Role.DEPUTY, field="pk"),
    recorded=recording.FOR_DESK,
    back=Correction("station.set_aside"),
)


def concerns() -> QuerySet[Concern]:
    return Concern.objects.select_related("congress", "station")


class OfConcern(OfCase[Concern]):
    """Also updates the totals for the year in which the concern was received."""

    def touches(self, case: Concern) -> list[QuerySet[Any]]:
        return [] if self.name in PASSED_OVER else [Concern.objects.filter(pk=case.pk)]

    def lock(self, by: Membership, subject: Model) -> tuple[Concern, Model]:
        concern, changed = super().lock(by, subject)
        if entry_of(by):
            recording.check_order(concern, by)
        return concern, changed

    def log(self, by: Membership, about: Model, facts: Facts) -> None:
        super().log(by, about, facts)
        concern = cast("Concern", about)
        sum_up(concern.station_id, concern.made_on.year)


def _not_to_close(by: Membership) -> Q:
    """A deputy may answer a letter that names them, but not turn it away."""
    return kept_from(by) | named(by) if by.role == Role.DEPUTY else named(by)


# -- concerns
of = partial(
    OfConcern,
    rows=concerns,
    who=at_station(Role.KEEPER, Role.DEPUTY),
    never=kept_from,
    not_now=NotNow,
    recorded=recording.FOR_DESK,
    back=Undo("station.take_back_step"),
)
ANSWER = of("station.answer", who=handler, within={HEARD, PASSED_ON}, to=ANSWERED, recorded=recording.FOR_HANDLER)
PASS_ON = of("station.pass_on", within={HEARD, PASSED_ON}, to=PASSED_ON)
REFER = of("station.refer", never=_not_to_close, within={HEARD}, to=REFERRED)
SET_ASIDE_IT = of("station.set_aside", never=_not_to_close, within={HEARD}, to=SET_ASIDE)
RESTORE = of("station.restore", who=office, within={REFERRED, SET_ASIDE}, to=HEARD, recorded=None)
TAKE_UP = of(
    "station.take_up", who=assigned_deputy, within={HEARD, PASSED_ON}, to=TAKEN_UP, recorded=recording.FOR_DEPUTY
)
LENGTHEN = of(
    "station.lengthen",
    who=handler,
    within={PASSED_ON},
    needs=[Condition(Q(takes_longer=False), NotNow)],
    recorded=recording.FOR_HANDLER,
)
NEW_SLIP = of("station.new_slip", who=at_station(Role.KEEPER), recorded=None, back=REPEAT)

# -- the voter, who has a look-up code but no account
CONFIRM = of(
    "station.confirm_solved", who=staff(), within={ANSWERED, TAKEN_UP}, to=SOLVED, recorded=recording.FOR_VOTER
)
# a voter can contradict a “resolved” that came through the office, but not their own
REOPEN = of(
    "station.reopen",
    who=staff(),
    within={ANSWERED, TAKEN_UP, SOLVED},
    to=HEARD,
    recorded=recording.FOR_VOTER,
    needs=[Condition(~Q(state=SOLVED) | INDIRECT, NotNow)],
    back=Correction("station.answer"),
)


def days_ahead() -> QuerySet[Reception]:
    return Reception.objects.filter(activity__state=ActivityState.PLANNED, activity__ends_at__date__gte=Today())


def _has_days(*, announced: bool) -> Condition:
    days = days_ahead().filter(station=OuterRef("pk"), announced_on__isnull=not announced)
    return Condition(Q(Exists(days)), NoSuchDays)


# -- mistakes
TAKE_BACK_STEP = of("station.take_back_step", who=step_taker, needs=[has_step(DERIVABLE)], recorded=None, back=REDO)
TAKE_BACK_ANNOUNCEMENT = of_desk(
    "station.take_back_announcement",
    needs=[_has_days(announced=True)],
    back=Correction("station.announce_rota"),
)
REMOVE_DAYS = of_desk(
    "station.remove_planned_days",
    needs=[_has_days(announced=False)],
    back=Correction("station.plan_rota"),
)
DELETE = Transition(
    "station.delete_station",
    rows=stations,
    who=office,
    back=Correction("station.add_station"),
    needs=[Condition(~Q(Exists(Concern.objects.filter(station=OuterRef("pk")))), StationInUse)],
)
NEEDED_TO_DELETE_ACTIVITY["not_announced"] = Condition(Q(reception__announced_on=None), AlreadyAnnounced)
