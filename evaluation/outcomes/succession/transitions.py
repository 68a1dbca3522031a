"""Who may do what in an exit case, a by-election and a change of term. People decide every step."""

from functools import partial
from typing import cast

from django.db.models import Exists, Model, OuterRef, Q

from evaluation.base.core import todos
from evaluation.base.core.recording import Recordable
from evaluation.base.core.transitions import Condition, Facts, Relation, Transition
from evaluation.base.core.undoing.way_back import REDO, REPEAT, Correction, Undo
from evaluation.base.roster.errors import TermClosed
from evaluation.base.roster.hooks import NEEDED_TO_RESUME_MANDATE
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.relations import staff
from evaluation.base.roster.states import Role
from evaluation.base.roster.transitions import mandates
from evaluation.outcomes.succession import errors
from evaluation.outcomes.succession.models import ByElection, ExitCase, ExitStep
from evaluation.outcomes.succession.queries import FILLED, VACATED, cases, of_others, steps_visible_to
from evaluation.outcomes.succession.states import ENDING, UNDER_WAY, ExitState

OPEN, TALKED, DECIDED, ADVISED, RESIGNED, ACCEPTED, CLOSED, ENDED = ExitState


def office(path: str) -> Relation:
    return lambda by: of_others(by, path, frozenset({Role.ORGANISER}))


def _with_scans(path: str) -> Recordable:
    return Recordable(office(path), lambda _row: (), steps_visible_to, private=True)


class AddsStep(Transition[ExitCase]):
    """The event is about the new step, and the to-dos are those of its case."""

    def log(self, by: Membership, about: Model, facts: Facts) -> None:
        super().log(by, about, facts)
        todos.refresh(ExitCase, [cast("ExitStep", about).case_id])


of_congress = partial(Transition, rows=Congress.objects.all, who=staff(Role.ORGANISER, congress="pk"))
SET_GROUNDS = of_congress("succession.set_grounds", back=REPEAT)
CHANGE_TERM = of_congress("succession.change_term", back=Undo("roster.take_back_term"))
RESTAFF = of_congress("succession.restaff_stations", back=REPEAT)

CASES_OF_MANDATE = ExitCase.objects.filter(mandate=OuterRef("pk"))
OPEN_CASE = Transition(
    "succession.open_case",
    rows=mandates,
    who=office(""),
    needs=[
        Condition(Q(term__ended_on=None), TermClosed),
        Condition(~Q(Exists(CASES_OF_MANDATE.exclude(state=CLOSED))), errors.CaseUnderWay),
    ],
    back=Undo("succession.delete_case"),
)
step = partial(
    AddsStep, rows=cases, who=office("mandate__"), not_now=errors.OutOfOrder, recorded=_with_scans("mandate__")
)
RECORD_TALK = step("succession.record_talk", within={OPEN, TALKED}, to=TALKED, back=Undo("succession.take_back_step"))
MAY_STAY = Condition(Q(ends_by_law=False), errors.EndsByLaw)
DECIDE = step(
    "succession.decide_to_advise", within={TALKED}, to=DECIDED, needs=[MAY_STAY], back=Undo("succession.take_back_step")
)
ADVISE = step(
    "succession.advise_resignation",
    within={DECIDED},
    to=ADVISED,
    needs=[MAY_STAY],
    back=Undo("succession.take_back_step"),
)
RESIGN = step(
    "succession.record_resignation",
    within={OPEN, TALKED, DECIDED, ADVISED},
    to=RESIGNED,
    back=Undo("succession.take_back_step"),
)
ACCEPT = step(
    "succession.accept_resignation",
    within={RESIGNED},
    to=ACCEPTED,
    locks=["mandate"],
    back=Undo("succession.take_back_step"),
)
END_BY_LAW = step(
    "succession.record_end_by_law",
    within=UNDER_WAY,
    to=ENDED,
    locks=["mandate"],
    needs=[Condition(Q(ends_by_law=True), errors.NoGroundInLaw)],
    back=Undo("succession.take_back_step"),
)
CLOSE = step("succession.close_case", within=UNDER_WAY, to=CLOSED, back=Undo("succession.take_back_step"))
DELETE_CASE = Transition(
    "succession.delete_case",
    rows=cases,
    who=office("mandate__"),
    within={OPEN},
    not_now=errors.NotTheLastStep,
    back=Correction("succession.open_case"),
)

of_step = partial(
    Transition,
    rows=lambda: ExitStep.objects.select_related("case__mandate__term"),
    who=office("case__mandate__"),
    locks=["case"],
)
CORRECT_STEP = of_step("succession.correct_step", recorded=_with_scans("case__mandate__"), back=REPEAT)
TAKE_BACK_STEP = of_step(
    "succession.take_back_step",
    needs=[
        Condition(
            ~Q(Exists(ExitStep.objects.filter(case=OuterRef("case"), pk__gt=OuterRef("pk")))), errors.NotTheLastStep
        )
    ],
    back=REDO,
)

BY_ELECT = Transition(
    "succession.record_by_election",
    rows=mandates,
    who=staff(Role.ORGANISER, congress="term__congress"),
    needs=[
        Condition(Q(term__ended_on=None), TermClosed),
        Condition(VACATED, errors.SeatNotVacant),
        Condition(~FILLED, errors.SeatFilled),
    ],
    back=Undo("succession.take_back_by_election"),
)
TAKE_BACK_BY_ELECTION = Transition(
    "succession.take_back_by_election",
    rows=lambda: ByElection.objects.select_related("successor__deputy__congress", "vacancy__deputy"),
    who=staff(Role.ORGANISER, congress="vacancy__term__congress"),
    back=Correction(BY_ELECT.name),
)

NEEDED_TO_RESUME_MANDATE["seat_not_filled"] = Condition(~FILLED, errors.SeatFilled)
NEEDED_TO_RESUME_MANDATE["no_resignation"] = Condition(
    ~Q(Exists(CASES_OF_MANDATE.filter(state__in=ENDING))), errors.ResignationStands
)
