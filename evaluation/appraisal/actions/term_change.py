"""Duty files and accounts at a change of term."""

from django.core.files.base import ContentFile
from django.utils import timezone

from evaluation.appraisal.models import FileKit
from evaluation.appraisal.queries import without_mandate
from evaluation.appraisal.transitions import (
    END_ACCOUNTS,
    MAKE_FILES,
)
from evaluation.core import jobs
from evaluation.core.models import Job
from evaluation.core.transitions import Logged, action
from evaluation.roster.models import Congress, Membership


@action(MAKE_FILES)
def ask_for_files(*, congress: Congress, by: Membership) -> Logged[Job]:
    """Enqueue a job to generate all deputies' duty files."""
    key = f"appraisal:files:{congress.pk}:{timezone.now():%Y%m%d%H%M%S}"
    return Logged(jobs.enqueue(kind="appraisal.files", key=key, congress_id=congress.pk, facts={"by": by.pk}), None)


@action(MAKE_FILES)
def store_duty_files(*, congress: Congress, data: bytes, by: Membership) -> Logged[FileKit]:
    """Store the zip for download, replacing the previous one. It is not an archival record."""
    kit = FileKit.objects.filter(congress=congress).first() or FileKit(congress=congress)
    kit.file.delete(save=False)
    kit.made_by = by
    kit.file.save(f"duty-files-{congress.code}.zip", ContentFile(data), save=False)
    kit.save()
    return Logged(kit, {"size": len(data)})


@action(END_ACCOUNTS)
def end_old_accounts(*, congress: Congress, by: Membership) -> Logged[int]:
    """End the roles that rested on a mandate of the old term. Other roles and the history are kept."""
    ended = without_mandate(congress).update(ended_at=timezone.now())
    return Logged(ended, {"accounts": ended}, congress)
