"""Permissions and state transitions for points."""

from functools import partial

from django.db.models import Q

from evaluation.base.core.transitions import Transition
from evaluation.base.core.undoing.way_back import NO_CHANGE, REPEAT, Correction, Undo
from evaluation.base.roster.models import Congress, Mandate
from evaluation.base.roster.queries.people import deputies_behind
from evaluation.base.roster.relations import staff
from evaluation.base.roster.states import Role
from evaluation.outcomes.points.errors import NotADraft, NotInThatState, QuarterPublished
from evaluation.outcomes.points.models import PointsTable, Quarter
from evaluation.outcomes.points.states import QuarterState, TableState

OFFICE = staff(Role.ORGANISER)

of_table = partial(
    Transition,
    rows=PointsTable.objects.select_related("congress").all,
    who=OFFICE,
    within={TableState.DRAFT},
    not_now=NotADraft,
)

of_congress = partial(Transition, rows=Congress.objects.all, who=staff(Role.ORGANISER, congress="pk"))
of_quarter = partial(
    Transition,
    rows=Quarter.objects.select_related("congress").all,
    who=OFFICE,
    within={QuarterState.SHOWN},
    not_now=QuarterPublished,
)

DRAW_UP = of_congress("points.draw_up_table", back=Undo("points.discard_table"))
EDIT = of_table("points.edit_table", back=REPEAT)
DISCARD = of_table(
    "points.discard_table",
    to=TableState.DISCARDED,
    back=Correction("points.draw_up_table"),
)
ADOPT = of_table("points.adopt_table", to=TableState.ADOPTED, back=Undo("points.take_back_adoption"))

ENTER = Transition(
    "points.enter_points",
    rows=Mandate.objects.select_related("deputy__congress", "term").all,
    who=staff(Role.ORGANISER, congress="deputy__congress"),
    never=lambda by: Q(deputy__in=deputies_behind(by.user)),
    back=Correction("duty.delete_record"),
)
IMPORT_LEDGER = of_congress("points.import_ledger", back=Correction("roster.undo_table_import"))
CHOOSE_SOURCES = of_congress("points.choose_sources", back=REPEAT)

COUNT = of_congress("points.count_now", back=NO_CHANGE)
SHOW = of_congress("points.show_quarter", back=Undo("points.withdraw_quarter"))
ASK_TO_PUBLISH = of_quarter(
    "points.ask_to_publish", back=Correction("points.take_back_publication")
)  # counting comes first, and may take some minutes
PUBLISH = of_quarter("points.publish_quarter", to=QuarterState.PUBLISHED, back=Undo("points.take_back_publication"))

# -- mistakes
TAKE_BACK_ADOPTION = of_table(
    "points.take_back_adoption",
    within={TableState.ADOPTED},
    not_now=NotInThatState,
    to=TableState.DRAFT,
    back=Correction("points.adopt_table"),
)
WITHDRAW_QUARTER = of_quarter("points.withdraw_quarter", back=Correction("points.show_quarter"))
TAKE_BACK_PUBLICATION = of_quarter(
    "points.take_back_publication",
    within={QuarterState.PUBLISHED},
    not_now=NotInThatState,
    to=QuarterState.SHOWN,
    back=Correction("points.ask_to_publish"),
)
