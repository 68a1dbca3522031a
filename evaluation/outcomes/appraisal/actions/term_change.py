"""Duty files and accounts at a change of term."""

from django.core.files.base import ContentFile
from django.utils import timezone

from evaluation.base.core import jobs
from evaluation.base.core.models import Job
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Congress, Membership, Term
from evaluation.base.roster.queries.lists import latest_term
from evaluation.base.roster.seats.terms import term_of_year
from evaluation.outcomes.appraisal.models import FileKit
from evaluation.outcomes.appraisal.queries import without_mandate
from evaluation.outcomes.appraisal.transitions import (
    END_ACCOUNTS,
    MAKE_FILES,
)


@action(MAKE_FILES)
def ask_for_files(*, congress: Congress, by: Membership, term: Term | None = None) -> Logged[Job]:
    """Enqueue a job to generate the duty files of a term's deputies, by default of this year's term."""
    term = term or term_of_year(congress.pk, timezone.localdate().year) or latest_term(by)
    asked = {"by": by.pk, "term": term.number if term else None}
    key = f"appraisal:files:{congress.pk}:{asked['term']}:{timezone.now():%Y%m%d%H%M%S}"
    return Logged(jobs.enqueue(kind="appraisal.files", key=key, congress_id=congress.pk, facts=asked), None)


@action(MAKE_FILES)
def store_duty_files(
    *, congress: Congress, data: bytes, by: Membership, term_number: int | None = None
) -> Logged[FileKit]:
    """Store the zip for download, replacing the previous one. It is not an archival record."""
    kit = FileKit.objects.filter(congress=congress).first() or FileKit(congress=congress)
    kit.file.delete(save=False)
    kit.made_by, kit.term_number = by, term_number
    kit.file.save(f"duty-files-{congress.code}.zip", ContentFile(data), save=False)
    kit.save()
    return Logged(kit, {"size": len(data)})


@action(END_ACCOUNTS)
def end_old_accounts(*, congress: Congress, by: Membership) -> Logged[int]:
    """End the roles that rested on a mandate of the old term. Other roles and the history are kept."""
    ended = without_mandate(congress).update(ended_at=timezone.now())
    return Logged(ended, {"accounts": ended}, congress)
