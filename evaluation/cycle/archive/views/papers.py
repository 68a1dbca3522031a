"""Downloads of the papers of a year: each as a Word file or PDF, and the kit of a meeting."""

from collections.abc import Iterable
from typing import NamedTuple

from django.http import FileResponse, Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.http import require_POST, require_safe

from documents.downloads import download
from documents.finals import media_type
from evaluation.base.core.papers import send_word
from evaluation.base.roster.accounts.audiences import MAKE_PAPERS
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.actions.copies import keep_printed, note_download
from evaluation.cycle.archive.actions.final_copies import keep_final_papers
from evaluation.cycle.archive.actions.seal_bundle import ask_for_kit
from evaluation.cycle.archive.filing.use import holder_of_paper
from evaluation.cycle.archive.letters.issuing import Draft, Record, draft_of, hand_out, scheme_of
from evaluation.cycle.archive.letters.outgoing import INDEX, SHEET, WITHOUT_PLAN, find_paper, given_out_entry
from evaluation.cycle.archive.models import KeptCopy, Kit
from evaluation.cycle.archive.papers import private_grades
from evaluation.cycle.archive.queries import last_job
from evaluation.cycle.archive.readers import check_reading, may_read
from evaluation.cycle.archive.transitions import MAKE_KIT
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.own_steps.declaring import has_own_steps
from evaluation.cycle.plan.papers.registry import Entry
from evaluation.cycle.plan.queries import plans_seen_by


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


class PaperAskedFor(NamedTuple):
    """A paper with the file that counts as it. `drafts` holds that file if it was made just now."""

    plan: Plan | None
    entry: Entry
    record: Record
    drafts: list[Draft]


def paper_asked_for(request: MemberRequest, code: str, key: str) -> PaperAskedFor:
    """Return a paper as its final version or kept copy, if it has one. `?as=draft` makes it from the present facts.

    A paper that was given out opens whatever has become of its facts. Raises Http404, OwnCase.
    """
    by, wants_draft = request.membership, request.GET.get("as") == "draft"
    plan = None if code in WITHOUT_PLAN and by.role == Role.ORGANISER else holder_of_paper(plan_of(by, code), key)
    given_out = None
    if not wants_draft:
        keep_final_papers(plan or by.congress, [key])
        given_out = given_out_entry(by.congress, plan, key)
    entry = given_out or find_paper(by.congress, plan, key)
    if entry is None or not check_reading(by, plan, entry):
        raise Http404
    if wants_draft:
        return PaperAskedFor(plan, entry, scheme_of(plan, entry) or Record(*draft_of(by.congress, plan, entry)), [])
    return PaperAskedFor(plan, entry, *hand_out(by.congress, plan, entry))


@require_safe
def paper(request: MemberRequest, code: str, key: str) -> HttpResponse:
    """Download the file of `paper_asked_for`, and note the download.

    `?as=pdf`: through LibreOffice, which is never given an upload. Raises LibreOfficeMissing where it is missing.
    """
    by, wanted = request.membership, request.GET.get("as")
    plan, entry, (name, data, uploaded, copy), drafts = paper_asked_for(request, code, key)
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
