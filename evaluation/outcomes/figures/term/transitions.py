"""Who imports earlier reports."""

from evaluation.base.core.transitions import Transition
from evaluation.base.core.undoing.way_back import Undo
from evaluation.base.roster.models import Congress
from evaluation.base.roster.relations import staff
from evaluation.base.roster.states import Role

IMPORT_REPORTS = Transition(
    "figures.import_reports",
    rows=Congress.objects.all,
    who=staff(Role.ORGANISER, congress="pk"),
    back=Undo("roster.undo_table_import"),
)
