"""Long work of the archive goes on in the background: here it is asked for. One job at a time for a year or meeting."""

from uuid import uuid4

from evaluation.base.core import jobs
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.actions.seal_bundle import check_finished, check_idle
from evaluation.cycle.archive.queries import is_running, last_job
from evaluation.cycle.archive.transitions import ASK_TO_SEAL, FILE_PAPER, MAKE_KIT, SEAL
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Plan

FILE_PAPERS = "archive.file_papers"


@action(FILE_PAPER)
def ask_for_papers(*, plan: Plan, by: Membership) -> Logged[None]:
    """Have all papers made and kept. Asked twice it is done once; raises JobRunning while the year is being sealed."""
    check_idle(plan, except_for=FILE_PAPERS)
    return _enqueue(FILE_PAPERS, plan, plan.congress_id, plan=plan.pk, by=by.pk)


@action(ASK_TO_SEAL)
def ask_for_sealing(*, plan: Plan, by: Membership, cut_off: bool = False) -> Logged[None]:
    """Have the year sealed. Asked twice it is done once. Raises JobRunning during filing, and what sealing does."""
    check_finished(plan, cut_off=cut_off)
    check_idle(plan, except_for=SEAL.name)
    return _enqueue(SEAL.name, plan, plan.congress_id, plan=plan.pk, by=by.pk, cut_off=cut_off)


@action(MAKE_KIT)
def ask_for_kit(*, meeting: Meeting, by: Membership) -> Logged[None]:
    """Have the papers of a meeting put in one file. Asked twice it is done once."""
    return _enqueue(MAKE_KIT.name, meeting, meeting.plan.congress_id, meeting=meeting.pk, by=by.pk)


def _enqueue(kind: str, about: Plan | Meeting, congress_id: int, **facts: int) -> Logged[None]:
    if not is_running(last_job(about)):
        jobs.enqueue(kind=kind, key=f"archive:{about.code}:{uuid4().hex[:12]}", congress_id=congress_id, facts=facts)
    return Logged(None, facts=None)
