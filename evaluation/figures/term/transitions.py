"""Who imports earlier reports."""

from evaluation.core.transitions import Transition
from evaluation.core.undoing.way_back import Undo
from evaluation.roster.models import Congress
from evaluation.roster.relations import staff
from evaluation.roster.states import Role

IMPORT_REPORTS = Transition(
    "figures.import_reports",
    rows=Congress.objects.all,
    who=staff(Role.ORGANISER, congress="pk"),
    back=Undo("roster.undo_table_import"),
)
