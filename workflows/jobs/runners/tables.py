"""The job that saves a long imported table after the user has confirmed its preview."""

from typing import cast

from django.utils import translation

from evaluation.base.roster.actions.table_imports import SAVE_TABLE, read_upload, save_upload
from evaluation.base.roster.errors import PreviewChanged
from evaluation.base.roster.importing.importer import Importer, importer_of
from evaluation.base.roster.models import TableImport
from evaluation.base.roster.presenters.table_import import digest_of
from workflows.jobs.making_way import wait_for_votes
from workflows.jobs.registry import Ending, Style, runner
from workflows.jobs.work import Work


@runner(SAVE_TABLE, style=Style.LONG, attempts=2)
def save_table(work: Work) -> Ending | None:
    """Check the table again, then save it in the transaction that ends the job."""
    table = TableImport.objects.select_related("by__congress").filter(pk=work.facts["table"], saved_at=None).first()
    if table is None:  # saved already, or replaced by another upload
        return None
    wait_for_votes()
    with translation.override(work.facts["language"]):
        importer = cast("Importer", importer_of(table, table.by))
        reading, replacement = read_upload(importer, table)
        if not reading.is_settled or digest_of(reading, replacement) != work.facts["digest"]:
            raise PreviewChanged

    def save() -> None:
        wait_for_votes()  # one may have opened meanwhile
        with translation.override(work.facts["language"]):
            save_upload(importer, table, reading, replacement)

    return save
