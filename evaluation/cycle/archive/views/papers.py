"""Views of the papers of a year: each as a Word file or PDF; the kit of a meeting."""

from collections.abc import Iterable
from itertools import groupby
from typing import Any, NamedTuple

from django.db.models import Q
from django.http import FileResponse, Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.http import require_POST, require_safe

from documents.conversion.libreoffice import can_make_pdf
from documents.downloads import download
from documents.facts import KINDS
from documents.finals import media_type
from evaluation.base.core.papers import send_word
from evaluation.base.core.tables import render_list
from evaluation.base.roster.accounts.audiences import MAKE_PAPERS
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.actions.copies import keep_printed, note_download
from evaluation.cycle.archive.actions.final_copies import keep_final_papers
from evaluation.cycle.archive.actions.seal_bundle import ask_for_kit
from evaluation.cycle.archive.catalogue import deputies_of, of_deputy, of_meeting, of_plan
from evaluation.cycle.archive.comparing.outdated import outdated_among
from evaluation.cycle.archive.comparing.uploads import is_doubtful
from evaluation.cycle.archive.filing.downloads import ONLY_DOWNLOADED
from evaluation.cycle.archive.filing.finals import current_finals
from evaluation.cycle.archive.filing.use import EXTRAS, holder_of, holder_of_paper
from evaluation.cycle.archive.letters.issuing import Draft, Record, draft_of, hand_out, original_report, scheme_of
from evaluation.cycle.archive.letters.outgoing import INDEX, SHEET, WITHOUT_PLAN, find_paper, given_out_entry
from evaluation.cycle.archive.models import OF_A_FINAL, FinalVersion, KeptCopy, Kit, Letter, LetterNumber
from evaluation.cycle.archive.papers import private_grades
from evaluation.cycle.archive.queries import last_job
from evaluation.cycle.archive.readers import check_reading, is_evaluated_in, may_read
from evaluation.cycle.archive.style.templating import doubted_templates
from evaluation.cycle.archive.tables import DeputiesTable
from evaluation.cycle.archive.transitions import MAKE_KIT, OUT, PREPARE, UPLOAD_FINAL
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.own_steps.declaring import has_own_steps
from evaluation.cycle.plan.papers.registry import Entry
from evaluation.cycle.plan.queries import plans_seen_by
from evaluation.cycle.plan.schemes.of_record import own_scheme
from evaluation.cycle.plan.states import PlanState


def plan_of(by: Membership, code: str) -> Plan:
    """A plan of the own congress, for those who make papers, or 404."""
    if by.role not in MAKE_PAPERS:
        raise Http404
    plans = plans_seen_by(by).filter(congress_id=by.congress_id)
    return get_object_or_404(plans.annotate(has_own_steps=has_own_steps()), code=code)


def may_read_copy(by: Membership, copy: KeptCopy) -> bool:
    """A copy has the readers of its paper, also once its meeting is cancelled."""
    return may_read(by, copy.plan, copy)


def readable_copies(by: Membership, copies: Iterable[KeptCopy]) -> list[KeptCopy]:
    return [copy for copy in copies if may_read_copy(by, copy)]


def _copies(by: Membership, plan: Plan, *, of_the_year: bool = False, **about: Any) -> dict[str, object]:
    """Return the kept copies and the last downloads of the papers on one page, and which copies are outdated.

    `of_the_year`: the page lists no paper of a meeting, but names those that are outdated.
    """
    kept = plan.copies_kept.filter(Q(is_replaced=False) | ONLY_DOWNLOADED, **about).select_related(
        "paper", "assessment"
    )
    kept = kept.annotate(is_listed=Q(is_form=False) & ~OF_A_FINAL, is_download=ONLY_DOWNLOADED).defer("lines")
    outdated = outdated_among(plan, **about) if kept else []
    latest = {copy.key: copy for copy in kept if copy.is_listed and not (of_the_year and copy.meeting_code)}
    return {
        "copies": readable_copies(by, (copy for copy in latest.values() if not copy.is_download)),
        "downloads": readable_copies(by, (copy for copy in latest.values() if copy.is_download)),
        "outdated": readable_copies(by, outdated),
    }


@require_safe
def list_papers(request: MemberRequest, code: str) -> HttpResponse:
    """The papers of the year as a whole; those of a deputy (`?about=`) or a meeting (`?meeting=`) one at a time."""
    by = request.membership
    plan = plan_of(by, code)
    meetings = MAKE_KIT.open_to(by).filter(plan=plan)
    if about := request.GET.get("about"):
        assessment = get_object_or_404(deputies_of(plan), code=about)
        facts = _facts(by, plan, [entry for entry in of_deputy(assessment) if may_read(by, plan, entry)])
        facts |= _copies(by, plan, assessment=assessment)
        return render(request, "archive/list_papers.html", {**facts, "title": assessment.subject.name})
    if meeting_code := request.GET.get("meeting"):
        meeting = get_object_or_404(meetings, code=meeting_code)
        kit = {"meeting": meeting, "kit": Kit.objects.filter(meeting=meeting).last(), "job": last_job(meeting)}
        facts = _facts(by, plan, of_meeting(meeting)) | _copies(by, holder_of(plan), meeting_code=meeting.code)
        return render(request, "archive/list_papers.html", {**facts, **kit, "title": meeting.title})
    deputies = deputies_of(plan)
    if by.role == Role.GROUP_LEADER:
        deputies = deputies.filter(group=by.group).exclude(mandate__deputy_id=by.deputy_id or 0)
    facts = _facts(by, plan, [entry for entry in of_plan(plan) if may_read(by, plan, entry)])
    facts |= {"is_withheld": by.role == Role.ORGANISER and is_evaluated_in(by, plan)}
    facts |= {"meetings": meetings, **_copies(by, plan, of_the_year=True, assessment=None)}
    table = DeputiesTable(deputies, exclude=() if plan.is_about_deputies else ("group",))
    return render_list(request, table, "archive/list_papers.html", facts, excel=False)


class PaperRow(NamedTuple):
    """One paper on the list. `number`: that of the issued letter; `can_be_issued`: by this person.

    `doubtful`: its final version has a warning, or the facts have changed since it was uploaded.
    """

    paper: Entry
    number: LetterNumber | None
    can_be_issued: bool
    final: FinalVersion | None
    doubtful: bool
    is_original: bool  # the office's own scheme, or the deputy's own file

    @property
    def is_folded(self) -> bool:
        """Return whether neither a step nor the count needs the paper, and the office has not made it its own."""
        return self.paper.kind in EXTRAS and not (self.number or self.final)


def _facts(by: Membership, plan: Plan, entries: Iterable[Entry]) -> dict[str, object]:
    issued = Letter.objects.filter(plan=plan, number__isnull=False, withdrawn_because="").select_related("number")
    numbers, finals = {letter.key: letter.number for letter in issued}, current_finals(plan)
    issues = PREPARE.role_may(by) and plan.state in OUT
    uploads = UPLOAD_FINAL.role_may(by) and plan.state != PlanState.CANCELLED
    rows = []
    for entry in sorted(entries, key=lambda entry: entry.folder.value):
        final = finals.get(entry.key)
        doubtful = bool(final and is_doubtful(final, entry))
        original = entry.kind == "implementation_plan" and own_scheme(plan) is not None
        original = original or original_report(entry) is not None
        rows.append(
            PaperRow(entry, numbers.get(entry.key), issues and KINDS[entry.kind].letter, final, doubtful, original)
        )
    by_folder = groupby((row for row in rows if not row.is_folded), key=lambda row: row.paper.folder)
    folders = [(folder.name_for(plan.subjects), list(inside)) for folder, inside in by_folder]
    return {
        "plan": plan,
        "folders": folders,
        "extras": [row for row in rows if row.is_folded],
        "pdf": can_make_pdf(),
        "uploads": uploads,
        "writes": issues,
        "doubted_templates": doubted_templates(plan.congress, {row.paper.kind for row in rows}) if uploads else [],
    }


@require_safe
def paper(request: MemberRequest, code: str, key: str) -> HttpResponse:
    """One paper: its final version or kept copy if it has one. `?as=draft`: from the present facts, to be edited.

    A paper that was given out opens whatever has become of its facts. The office's download of another is noted.
    `?as=pdf`: through LibreOffice, which is never given an upload. Raises LibreOfficeMissing where it is missing.
    """
    by, wanted = request.membership, request.GET.get("as")
    plan = None if code in WITHOUT_PLAN and by.role == Role.ORGANISER else holder_of_paper(plan_of(by, code), key)
    given_out = None
    if wanted != "draft":
        keep_final_papers(plan or by.congress, [key])
        given_out = given_out_entry(by.congress, plan, key)
    entry = given_out or find_paper(by.congress, plan, key)
    if entry is None or not check_reading(by, plan, entry):
        raise Http404
    drafts: list[Draft] = []
    if wanted == "draft":
        record = scheme_of(plan, entry) or Record(*draft_of(by.congress, plan, entry))
    else:
        record, drafts = hand_out(by.congress, plan, entry)
    name, data, uploaded, copy = record
    response = download(data, name, media_type(name)) if uploaded else send_word(data, name, pdf=wanted == "pdf")
    is_printed = request.method == "GET" and by.role == Role.ORGANISER and not (key == INDEX or key.startswith(SHEET))
    if copy and request.method == "GET":
        note_download(copy)
    elif plan and drafts and is_printed:
        keep_printed(plan, drafts, by)
    elif plan and wanted == "draft" and is_printed:
        private_grades.note_given_out(plan, entry)
    return response


def _meeting(request: MemberRequest, code: str) -> Meeting:
    return get_object_or_404(MAKE_KIT.open_to(request.membership), code=code)


def _papers_of(meeting: Meeting) -> HttpResponse:
    return redirect(f"{reverse('list_papers', args=[meeting.plan.code])}?meeting={meeting.code}")


@require_POST
def make_kit(request: MemberRequest, code: str) -> HttpResponse:
    meeting = _meeting(request, code)
    ask_for_kit(meeting=meeting, by=request.membership)
    return _papers_of(meeting)


@require_safe
def kit_progress(request: MemberRequest, code: str) -> HttpResponse:
    meeting = _meeting(request, code)
    job = last_job(meeting)
    if not request.htmx or job is None:
        return _papers_of(meeting)
    return render(request, "archive/kit_progress.html", {"meeting": meeting, "job": job})


@require_safe
def kit(request: MemberRequest, code: str) -> FileResponse:
    """The zip that was made last, or 404."""
    last = get_object_or_404(Kit, meeting=_meeting(request, code))
    return FileResponse(last.file.open("rb"), as_attachment=True, filename=f"{last.meeting.title}会议材料.zip")
