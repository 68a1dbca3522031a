"""The papers that belong to no plan are kept, or released, within the action that makes their subject final."""

from functools import partial

from evaluation.base.core.building import outside_the_write
from evaluation.base.roster.models import Congress, Membership
from evaluation.cycle.archive.actions.copies import note_download
from evaluation.cycle.archive.actions.final_copies import keep_final_papers
from evaluation.cycle.archive.filing.register import handed_out
from evaluation.cycle.archive.hooks import FINAL_OFFICE_PAPERS
from evaluation.cycle.archive.letters.issuing import final_copy


def keep_after_action(by: Membership, action: str, **_kwargs: object) -> None:
    """Listens to the log. A plan's papers may be hundreds, and are left to the job that compares them.

    Where a job does the action, the paper is made after the job's transaction.
    """
    if any(action in papers.after for papers in FINAL_OFFICE_PAPERS.values()):
        outside_the_write(partial(keep_final_papers, by.congress))


def kept_file(congress: Congress, key: str) -> tuple[str, bytes] | None:
    """Return the name and bytes of such a paper, if its subject is final."""
    if key.partition("-")[0] not in FINAL_OFFICE_PAPERS:
        return None
    keep_final_papers(congress, [key])
    copy = final_copy(congress, key)
    if copy is None or copy.paper is None:
        return None
    note_download(copy)
    return handed_out(copy.paper)
