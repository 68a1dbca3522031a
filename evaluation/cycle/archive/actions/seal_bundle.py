"""Seal a plan's bundle and report it upward, at once or in the background."""

from dataclasses import replace
from datetime import date
from uuid import uuid4

from django.utils import timezone

from evaluation.base.core import jobs, todos
from evaluation.base.core.building import Write
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.core.wording import join_clauses
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.actions.copies import compare_copies, keep_sent, make_way
from evaluation.cycle.archive.actions.filing import Progress, file_paper, file_papers, file_pdfs
from evaluation.cycle.archive.actions.final_copies import keep_final_papers
from evaluation.cycle.archive.actions.storing import free_name
from evaluation.cycle.archive.actions.sum_of_returns import file_sum
from evaluation.cycle.archive.bundles.contents import bundle_entries
from evaluation.cycle.archive.bundles.index import index_rows
from evaluation.cycle.archive.bundles.of_record import papers
from evaluation.cycle.archive.bundles.packing_ahead import pack_ahead
from evaluation.cycle.archive.bundles.writing import is_same, write_to
from evaluation.cycle.archive.catalogue import upward_report
from evaluation.cycle.archive.comparing.outdated import watched
from evaluation.cycle.archive.errors import JobRunning, NotFinished, NothingToCorrect, StillRunning
from evaluation.cycle.archive.filing.finals import current_final
from evaluation.cycle.archive.filing.register import lock_plan
from evaluation.cycle.archive.filing.watch import Watch
from evaluation.cycle.archive.letters.issuing import draft_of, letter_of
from evaluation.cycle.archive.models import Bundle, UpwardReport
from evaluation.cycle.archive.papers.addressee import addressee_of
from evaluation.cycle.archive.queries import is_running, job_label, last_job, open_further_ratings
from evaluation.cycle.archive.transitions import (
    ASK_TO_SEAL,
    CORRECT,
    CORRECT_REPORT,
    FILE_PAPER,
    MAKE_KIT,
    REPORT,
    SEAL,
)
from evaluation.cycle.archive.unfinished import unfinished
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.registry import ready_made
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.report.actions import keep_revisions_open

# -- Sealing a year, correcting what was sealed, and reporting the year upward.


@action(SEAL)
def seal_bundle(*, plan: Plan, by: Membership, cut_off: bool = False, packed: Bundle | None = None) -> Logged[Bundle]:
    """Seal the year: one zip of the kept papers, the ballot books, the tables and the index. It changes no more.

    `cut_off`: whoever seals has read what still runs and is cut off. `packed`: see `prepare_sealing`.
    Raises what `check_finished` does.
    """
    for further in open_further_ratings(plan):
        lock_plan(further)
    check_finished(plan, cut_off=cut_off)
    keep_revisions_open(plan)
    bundle = packed or _make(plan, by)
    bundle.plan = plan  # the row whose state this action moves
    _save(bundle)
    seal_further_ratings(bundle, by)
    return Logged(bundle, {"sha256": bundle.sha256, "cut_off": cut_off})


def prepare_sealing(plan: Plan, watch: Watch, progress: Progress, by: Membership, *, cut_off: bool) -> Write:
    """File any missing papers and pack the bundle, outside a transaction. Return what seals it."""
    SEAL.check(by, plan)
    file_papers(plan=plan, by=by, progress=progress)
    if plan.state == PlanState.SENT_DOWN:
        file_sum(plan, by)
        _file_pdfs_of_sum(plan, by)
    return pack_ahead(
        plan,
        watch,
        lambda: _pack(Bundle(plan=plan, sealed_by=by)),
        lambda packed: seal_bundle(plan=plan, by=by, cut_off=cut_off, packed=packed),
    )


def seal_further_ratings(bundle: Bundle, by: Membership) -> None:
    """Their results are in the bundle of their review, so they change no more either."""
    for further in open_further_ratings(bundle.plan):
        further.state = PlanState.SEALED
        further.save(update_fields=["state"])
        SEAL.log(by, further, {"sha256": bundle.sha256})


def check_finished(plan: Plan, *, cut_off: bool) -> None:
    """Raise NotFinished naming what has to be done before sealing, or StillRunning naming what would be cut off."""
    left = unfinished(plan)
    if left.first:
        raise NotFinished(open=join_clauses(left.first))
    if left.running and not cut_off:
        raise StillRunning(open=join_clauses(left.running))


def check_idle(plan: Plan, except_for: str = "") -> None:
    """Raise JobRunning while a job of another kind goes on for this year: its papers would be missing."""
    job = last_job(plan)
    if job and is_running(job) and job.kind != except_for:
        raise JobRunning(work=job_label(job, plan))


@action(CORRECT)
def correct_bundle(*, bundle: Bundle, reason: str, by: Membership) -> Logged[Bundle]:
    """Make the second bundle that names the first; the first stays as it is.

    Papers about results that have changed are made anew. Raises ReasonMissing, JobRunning, NothingToCorrect.
    """
    why = given_reason(reason)
    check_idle(bundle.plan)
    if bundle.changed_by:
        has_pdfs = bundle.plan.papers.filter(file_name__endswith=".pdf", uploaded=False).exists()
        file_papers(plan=bundle.plan, by=by, pdf=has_pdfs)
    correction = _save(_make(bundle.plan, by, corrects=bundle, reason=why))
    todos.refresh(Bundle, [bundle.pk])
    return Logged(correction, {"corrects": bundle.sha256, "sha256": correction.sha256}, about=bundle.plan)


def _make(plan: Plan, by: Membership, corrects: Bundle | None = None, reason: str = "") -> Bundle:
    keep_final_papers(plan)
    compare_copies(watched().filter(plan=plan))
    if plan.state == PlanState.SENT_DOWN:
        file_sum(plan, by)
    if corrects and is_same(corrects, bundle_entries(plan), index_rows(plan)):
        raise NothingToCorrect
    if plan.state == PlanState.SENT_DOWN:
        _file_pdfs_of_sum(plan, by)
    return _pack(Bundle(plan=plan, corrects=corrects, reason=reason, sealed_by=by))


def _file_pdfs_of_sum(plan: Plan, by: Membership) -> None:
    file_pdfs(plan, [paper for paper in papers(plan) if paper.kind == "county_report"], by, lambda _done: None)


def _pack(bundle: Bundle) -> Bundle:
    plan, corrects = bundle.plan, bundle.corrects
    entries, rows = bundle_entries(plan, of_correction=bool(corrects)), index_rows(plan, of_correction=bool(corrects))
    write_to(bundle, plan, entries, rows, corrects=corrects.sha256 if corrects else None)
    return bundle


def _save(bundle: Bundle) -> Bundle:
    bundle.save()
    bundle.plan.papers.filter(pending=True).update(pending=False)
    return bundle


@action(REPORT)
def report_upward(
    *, plan: Plan, by: Membership, addressee: str = "", reported_on: date | None = None, document_number: str = ""
) -> Logged[UpwardReport]:
    """Record that the year was reported (上报), before or after sealing, and file the report as it stands that day.

    Without an addressee it is whom the plan names.
    """
    report = UpwardReport.objects.create(
        plan=plan,
        addressee=addressee.strip() or addressee_of(plan),
        reported_on=reported_on or timezone.localdate(),
        document_number=document_number.strip(),
        by=by,
    )
    _file_report(report, by)
    compare_copies(watched().filter(plan=plan, key="upward"))  # an issued letter may name another addressee
    return Logged(report, {"reported_on": str(report.reported_on)})


@action(CORRECT_REPORT)
def correct_upward(
    *, plan: Plan, addressee: str, reported_on: date, by: Membership, document_number: str = "", refile: bool = False
) -> Logged[UpwardReport]:
    """Correct the record of the report upward. `refile`: also file the report anew; the former file is kept.

    After sealing the new file waits for a supplement.
    """
    report = UpwardReport.objects.get(plan=plan)
    compare_copies(watched().filter(plan=plan, key="upward"))
    former = {f"{name}_was": str(getattr(report, name)) for name in ("addressee", "reported_on", "document_number")}
    report.addressee, report.reported_on = addressee.strip() or report.addressee, reported_on
    report.document_number = document_number.strip()
    report.save(update_fields=["addressee", "reported_on", "document_number"])
    if refile:
        _file_report(report, by)
    compare_copies(watched().filter(plan=plan, key="upward"))
    return Logged(report, {**former, "reported_on": str(reported_on), "refile": refile})


def _file_report(report: UpwardReport, by: Membership) -> None:
    """Unless an issued letter stands for it. A final version is the file that was sent."""
    plan = report.plan
    (entry,) = upward_report(plan)
    letter = letter_of(plan.congress, plan, entry.key)
    if letter and letter.number:
        return
    make_way(plan, entry.key)
    if final := current_final(plan.congress, plan, entry.key):
        keep_sent(plan, entry, final.files.all()[0], by)
        return
    entry = replace(entry, facts=ready_made(entry.facts()))  # the file and its kept copy say the same
    name, data = draft_of(plan.congress, plan, entry)
    report.paper = file_paper(
        plan=plan,
        kind=entry.kind,
        file_name=free_name(plan, entry, name),
        data=data,
        written_on=report.reported_on,
        by=by,
    )
    report.save(update_fields=["paper"])
    keep_sent(plan, entry, report.paper, by)


# -- Long work of the archive goes on in the background: here it is asked for. One job at a time for a year or meeting.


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
