"""The roster among the imports. Its rows are compared with the lists by `comparing`, so it replaces no import."""

from django.urls import reverse

from evaluation.base.roster.actions.importing import undo_import
from evaluation.base.roster.importing.importer import BaseImporter
from evaluation.base.roster.importing.read_for import MEMORY
from evaluation.base.roster.models import Membership, RosterImport, TableImport
from evaluation.base.roster.transitions import IMPORT


class RosterImporter(BaseImporter):
    """A list of deputies, of voter representatives or of a committee's attendees."""

    kind = RosterImport.KIND

    def __init__(self, by: Membership, target: str = "") -> None:
        super().__init__(by, target)
        IMPORT.permit(by, by.congress)

    @property
    def back(self) -> str:
        return reverse("import_roster")

    @property
    def memory(self) -> str:
        return MEMORY

    def undo(self, done: TableImport) -> None:
        undo_import(done=RosterImport.objects.get(pk=done.pk), by=self.by)
