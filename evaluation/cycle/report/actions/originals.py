"""The files in which reports arrived: kept with their text, or added afterwards."""

from functools import partial
from pathlib import PurePath

from django.core.files.base import ContentFile
from django.db import transaction

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.report.actions.reviewing import handed_in
from evaluation.cycle.report.models import DutyReport, ReportOriginal, ReportVersion
from evaluation.cycle.report.transitions import ADD_ORIGINAL, REMOVE_ORIGINAL


def keep_original(version: ReportVersion, *, name: str, data: bytes, is_added: bool = False) -> ReportOriginal:
    """Store the file of a version, unchanged. The caller has asked who may."""
    path = PurePath(name.replace("\\", "/"))  # one from a zip has its folder
    ending = path.suffix.lower() if path.suffix[1:].isalnum() and path.suffix.isascii() else ""
    original = ReportOriginal(report=version.report, name=path.name[-120:], is_added=is_added)
    original.file.save(f"{version.report.assessment.code}-{version.number}{ending[:6]}", ContentFile(data))
    version.original = original
    version.save(update_fields=["original"])
    return original


@action(ADD_ORIGINAL)
def add_original(*, report: DutyReport, data: bytes, file_name: str, by: Membership) -> Logged[ReportOriginal]:
    """Add the file of a submitted report that has none. Its text and review stay as they are."""
    original = keep_original(handed_in(report), name=file_name, data=data, is_added=True)
    return Logged(original, {"file": original.name})


@action(REMOVE_ORIGINAL)
def remove_original(*, report: DutyReport, by: Membership) -> Logged[DutyReport]:
    """Delete a file that was added by mistake. A sealed bundle keeps its copy."""
    original = report.originals.get(versions=handed_in(report))
    original.delete()
    transaction.on_commit(partial(original.file.delete, save=False))
    return Logged(report, {"file": original.name})
