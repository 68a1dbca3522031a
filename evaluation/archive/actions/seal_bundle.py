"""Sealing a year, correcting what was sealed, and reporting the year upward."""

import tempfile
from datetime import date
from typing import BinaryIO, cast

from django.core.files.base import File
from django.utils import timezone

from documents.bundle import BundleMeta, write_bundle
from documents.libreoffice import find_libreoffice
from evaluation.archive.contents import bundle_entries, fonds_of, index_rows
from evaluation.archive.errors import JobRunning, NotFinished, StillRunning
from evaluation.archive.models import Bundle, UpwardReport
from evaluation.archive.papers import addressee_of
from evaluation.archive.queries import is_running, job_label, last_job
from evaluation.archive.transitions import CORRECT, REPORT, SEAL
from evaluation.archive.unfinished import unfinished
from evaluation.core.transitions import Logged, action
from evaluation.core.wording import join_clauses
from evaluation.plan.actions.common import reason_given
from evaluation.plan.models import Plan
from evaluation.roster.models import Membership


@action(SEAL)
def seal_bundle(*, plan: Plan, by: Membership, cut_off: bool = False) -> Logged[Bundle]:
    """Seal the year: one zip of the kept papers, the ballot books, the tables and the index. It changes no more.

    `cut_off`: whoever seals has read what still runs and is cut off. Raises what `check_finished` does.
    """
    check_finished(plan, cut_off=cut_off)
    bundle = _write(plan, by)
    return Logged(bundle, {"sha256": bundle.sha256, "cut_off": cut_off})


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
        raise JobRunning(work=job_label(job))


@action(CORRECT)
def correct_bundle(*, bundle: Bundle, reason: str, by: Membership) -> Logged[Bundle]:
    """Make the second bundle that names the first; the first stays as it is. Raises ReasonMissing, JobRunning."""
    why = reason_given(reason)
    check_idle(bundle.plan)
    correction = _write(bundle.plan, by, corrects=bundle, reason=why)
    return Logged(correction, {"corrects": bundle.sha256, "sha256": correction.sha256}, about=bundle.plan)


def _write(plan: Plan, by: Membership, corrects: Bundle | None = None, reason: str = "") -> Bundle:
    log_seal = plan.congress.log_seals.last()
    meta = BundleMeta(
        congress=plan.congress.name,
        fonds=fonds_of(plan),
        title=plan.title,
        year=plan.year,
        sealed_at=timezone.localtime().isoformat(timespec="seconds"),
        corrects=corrects.sha256 if corrects else None,
        log_seal=log_seal.digest if log_seal else "",
        why_no_pdf="" if find_libreoffice() else "封存时本机未安装 LibreOffice，无法生成 PDF。",
    )
    with tempfile.TemporaryFile() as out:
        sealed = write_bundle(cast("BinaryIO", out), bundle_entries(plan), index_rows(plan), meta)
        out.seek(0)
        bundle = Bundle(
            plan=plan, corrects=corrects, reason=reason, sha256=sealed.sha256, size=sealed.size, sealed_by=by
        )
        bundle.file.save(f"{plan.code}-{sealed.sha256[:16]}.zip", File(out), save=False)
        bundle.save()
    return bundle


@action(REPORT)
def report_upward(
    *, plan: Plan, by: Membership, addressee: str = "", reported_on: date | None = None, document_number: str = ""
) -> Logged[UpwardReport]:
    """Record that the year was reported to the presidium or the committee (上报), which ends it.

    Without an addressee it is whom the plan names.
    """
    report = UpwardReport.objects.create(
        plan=plan,
        addressee=addressee.strip() or addressee_of(plan),
        reported_on=reported_on or timezone.localdate(),
        document_number=document_number.strip(),
        by=by,
    )
    return Logged(report, {"reported_on": str(report.reported_on)})
