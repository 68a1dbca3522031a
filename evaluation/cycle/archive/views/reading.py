"""Reading the archive: the sealed years, the page of one of them, and how long its material is kept."""

from datetime import date

from django.db.models import Q
from django.forms import BaseForm
from django.http import FileResponse, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.formats import date_format
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from documents.bundle import RETAINED
from documents.bundle.index import FILE_HEADINGS, HEADINGS
from documents.papers import NAMES
from documents.vocabulary import NAME_OF_PAPER, reword
from evaluation.base.core.lists.long_exports import leave_to_worker
from evaluation.base.core.tables import as_excel, render_list, rows_as_excel
from evaluation.base.core.transitions import allowed_among
from evaluation.base.core.views import only_for
from evaluation.base.core.wording import join_words
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.archive.bundles.index import index_rows
from evaluation.cycle.archive.bundles.retention import retained_material
from evaluation.cycle.archive.bundles.writing import sealed_index
from evaluation.cycle.archive.comparing.outdated import outdated_among
from evaluation.cycle.archive.errors import OwnReturnedResult
from evaluation.cycle.archive.filing.register import count_papers, filed_papers, pending_papers
from evaluation.cycle.archive.forms.archive import CorrectionForm, DestructionForm
from evaluation.cycle.archive.letters.issuing import stale_record
from evaluation.cycle.archive.models import Supplement
from evaluation.cycle.archive.papers.joined import unsealed_meetings
from evaluation.cycle.archive.queries import (
    READERS,
    bundles_visible_to,
    is_running,
    job_label,
    last_job,
    plans_visible_to,
    supplements_of,
)
from evaluation.cycle.archive.readers import holds_own_returned
from evaluation.cycle.archive.tables import ArchivesTable, RetentionTable
from evaluation.cycle.archive.transitions import FILE_PAPER, REPORT, SEAL
from evaluation.cycle.archive.unfinished import going_on, still_heard, still_owed, unfinished
from evaluation.cycle.archive.views.papers import readable_copies
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.facts import vocabulary_of
from evaluation.cycle.plan.queries import has_joined
from evaluation.cycle.plan.states import PlanState, Stage
from evaluation.cycle.plan.steps import with_step
from evaluation.cycle.result.tally.transitions import CORRECT_TALLY


@require_safe
def list_archives(request: MemberRequest) -> HttpResponse:
    fields = [str(column.accessor or name) for name, column in ArchivesTable.base_columns.items()]
    archived = with_step(Stage.ARCHIVE, "pk") | with_step(Stage.REPORTING, "pk") | Q(state=PlanState.SENT_DOWN)
    rows = (
        plans_visible_to(request.membership)
        .filter(archived)
        .order_by("-year", "pk", "bundles__pk")
        .values("code", *fields)
    )
    return render_list(request, ArchivesTable(rows), "archive/list_archives.html")


def plan_of(request: MemberRequest, code: str) -> Plan:
    """A year whose archive this reader may look into. Raises Http404."""
    return get_object_or_404(plans_visible_to(request.membership), code=code)


@require_safe
def archive(request: MemberRequest, code: str) -> HttpResponse:
    plans = plans_visible_to(request.membership).select_related("upward_report__by__user")
    plan = get_object_or_404(plans.annotate(has_joined=has_joined()), code=code)
    return render(request, "archive/archive.html", archive_facts(request, plan))


def archive_facts(request: MemberRequest, plan: Plan, **sent: BaseForm) -> dict[str, object]:
    """What the page of a year shows; `sent` holds a form that comes back."""
    possible = allowed_among(request.membership, (FILE_PAPER, SEAL, REPORT), plan)
    job, organises = last_job(plan), FILE_PAPER in possible
    bundles = list(plan.bundles.select_related("corrects", "sealed_by__user"))
    upward = getattr(plan, "upward_report", None)
    pending = pending_papers(plan) if bundles else []
    return {
        "plan": plan,
        "bundles": bundles,
        "current": bundles[-1] if bundles else None,  # a correction comes after what it corrects
        "left": unfinished(plan, stored=True) if plan.state == PlanState.RUNNING else None,
        "upward": upward,
        "corrected_days": _corrected_days(plan) if upward else "",
        "stale": stale_record(upward),
        "supplements": supplements_of(plan).select_related("bundle", "sealed_by__user") if bundles else (),
        "pending": [paper for paper in pending if paper.file_name.endswith((".docx", ".xlsx"))],
        "going_on": [*still_owed(plan), *still_heard(plan), *going_on(plan, request.membership)] if bundles else (),
        "unsealed_meetings": unsealed_meetings(plan),
        "outdated": readable_copies(request.membership, outdated_among(plan)) if organises else (),
        "job": job,
        "work": job_label(job, plan) if job else "",
        "is_running": is_running(job),
        "filed": count_papers([plan]).total(),
        "tallied": _tallied(request, plan) if bundles and organises else (),
        "correction": CorrectionForm(auto_id="correct_%s"),
        "destruction": DestructionForm(plan=plan, by=request.membership, auto_id="destroy_%s"),
        "destroyed": _destroyed(plan),
        "organises": organises,
        "seals": SEAL in possible,
        "reports": REPORT in possible,
        **sent,
    }


def _corrected_days(plan: Plan) -> str:
    """The dates of the reports upward that were followed by a correction."""
    sent = plan.copies_kept.filter(key="upward", is_sent=True, is_replaced=True).exclude(outdated_digest="")
    days = dict.fromkeys(filter(None, sent.values_list("paper__written_on", flat=True)))
    return join_words(map(date_format, days))


def _tallied(request: MemberRequest, plan: Plan) -> list[Meeting]:
    """The meetings whose tally this reader may correct, with the further ratings of a review."""
    meetings = CORRECT_TALLY.open_to(request.membership).filter(
        Q(plan=plan) | Q(plan__in=plan.copies.single_meetings())
    )
    return list(meetings.filter(poll_code="", tallies__correction=None, tallies__withdrawn_because=""))


def _destroyed(plan: Plan) -> list[dict[str, object]]:
    """What was destroyed, when, on whose word and why, for the timeline."""
    return [
        {
            "at": record.at,
            "what": RETAINED[record.retention_class],
            "who": join_words((record.by.user, record.witnessed_by.user)),
            "note": record.reason,
        }
        for record in plan.destructions.select_related("by__user", "witnessed_by__user")
    ]


@require_safe
def archive_progress(request: MemberRequest, code: str) -> HttpResponse:
    plan = plan_of(request, code)
    job = last_job(plan)
    if not request.htmx or job is None:
        return redirect("archive", code)
    if not is_running(job):  # the whole page shows what came of it
        return HttpResponse(headers={"HX-Refresh": "true"})
    return render(request, "archive/archive_progress.html", {"plan": plan, "job": job, "work": job_label(job, plan)})


@require_safe
def bundle(request: MemberRequest, number: int) -> FileResponse:
    sealed = get_object_or_404(bundles_visible_to(request.membership), pk=number)
    if holds_own_returned(request.membership, sealed.plan):
        raise OwnReturnedResult
    name = f"{sealed.plan.year}-{sealed.plan.congress.name}-{sealed.sha256[:8]}.zip"
    return FileResponse(sealed.file.open("rb"), as_attachment=True, filename=name)


@require_safe
def supplement(request: MemberRequest, number: int, serial: int) -> FileResponse:
    kept = Supplement.objects.filter(bundle__in=bundles_visible_to(request.membership)).exclude(file="")
    sealed = get_object_or_404(kept, bundle=number, number=serial)
    plan = sealed.bundle.plan
    if holds_own_returned(request.membership, plan):
        raise OwnReturnedResult
    name = f"{plan.year}-{plan.congress.name}-{sealed.bundle.sha256[:8]}-补充卷{sealed.number}.zip"
    return FileResponse(sealed.file.open("rb"), as_attachment=True, filename=name)


def _day(digits: str) -> date | str:
    """The day of a paper; of one of which only the year is known the digits that the standard asks for."""
    return digits if digits.endswith("00") else date(int(digits[:4]), int(digits[4:6]), int(digits[6:]))


@require_safe
def export_archive_index(request: MemberRequest, code: str) -> HttpResponse:
    """归档目录 in the columns of DA/T 22-2015, with real dates and page numbers."""
    plan = plan_of(request, code)
    title = f"{plan.year}年归档目录"
    if later := leave_to_worker(request, title, count_papers([plan]).total()):
        return later
    rows = [
        [
            number,
            row.code,
            row.document_number,
            row.author,
            row.title,
            _day(row.date),
            row.secrecy,
            row.pages,
            row.remark,
            row.file_name,
            row.version,
        ]
        for number, row in enumerate(sealed_index(plan) or index_rows(plan), 1)
    ]
    return as_excel(title, (*HEADINGS, *FILE_HEADINGS), rows)


@require_safe
def export_filed_papers(request: MemberRequest, code: str) -> HttpResponse:
    """The papers of one year that are kept: what, about whom, of which day, how long, with their digests."""
    plan = plan_of(request, code)
    title = _("Documents filed for %(year)s") % {"year": plan.year}
    if later := leave_to_worker(request, title, count_papers([plan]).total()):
        return later
    vocabulary = vocabulary_of(plan)
    heading = [_("Document"), _("Deputy"), _("File"), _("Dated"), _("Filed on"), _("By"), _("Bytes"), "SHA-256"]
    rows = [
        [
            reword(NAMES[paper.kind], vocabulary, NAME_OF_PAPER),
            paper.assessment.subject.name if paper.assessment else "",
            paper.file_name,
            paper.written_on,
            paper.made_at,
            str(paper.made_by.user),
            paper.size,
            paper.sha256,
        ]
        for paper in sorted(filed_papers(plan), key=lambda paper: paper.made_at)
    ]
    return rows_as_excel(request, "filed_papers", title, heading, rows)


@require_safe
@only_for(*READERS)
def retention(request: MemberRequest) -> HttpResponse:
    """Every class of every year; what may be destroyed now comes first, then the oldest year."""
    rows = sorted(
        retained_material(request.membership), key=lambda row: (not row.due, row.plan.year, row.first or 9999)
    )
    due = sum(row.due for row in rows)
    return render_list(request, RetentionTable(rows), "archive/retention.html", {"due": due})
