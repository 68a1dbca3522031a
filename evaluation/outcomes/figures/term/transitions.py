"""Who imports earlier reports, and who records that the table of a term was given out."""

from evaluation.base.core.transitions import Transition
from evaluation.base.core.undoing.way_back import Correction, Undo
from evaluation.base.roster.models import Congress, Term
from evaluation.base.roster.relations import staff
from evaluation.base.roster.states import Role
from evaluation.outcomes.figures.models import GivenTable

IMPORT_REPORTS = Transition(
    "figures.import_reports",
    rows=Congress.objects.all,
    who=staff(Role.ORGANISER, congress="pk"),
    back=Undo("roster.undo_table_import"),
)
GIVE_TABLE = Transition(
    "figures.give_table",
    rows=Term.objects.select_related("congress").all,
    who=staff(Role.ORGANISER),
    back=Correction("figures.take_back_table"),
)
TAKE_BACK_TABLE = Transition(
    "figures.take_back_table",
    rows=GivenTable.objects.select_related("term__congress").all,
    who=staff(Role.ORGANISER, congress="term__congress"),
    back=Correction(GIVE_TABLE.name),
)
