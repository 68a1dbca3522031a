"""The papers of one kind about all deputies of a plan, as one file to print."""

from collections.abc import Iterator
from datetime import date

from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from documents import zipping
from documents.downloads import download
from documents.facts import KINDS
from documents.layout.joining import join_papers
from evaluation.base.core.papers import send_word
from evaluation.base.core.recording import FIRST_DAY
from evaluation.base.roster.models import Membership
from evaluation.base.roster.office import signature_of
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.actions.copies import keep_printed, note_download
from evaluation.cycle.archive.actions.final_copies import keep_final_papers
from evaluation.cycle.archive.catalogue import deputies_of, of_deputy
from evaluation.cycle.archive.filing.use import holder_of_paper
from evaluation.cycle.archive.letters.issuing import Draft, Record, hand_out
from evaluation.cycle.archive.readers import may_read
from evaluation.cycle.archive.style.templating import own_template
from evaluation.cycle.archive.views.papers import plan_of
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.registry import Entry
from evaluation.cycle.result.models import Handover
from evaluation.cycle.result.queries import result_beside


def _stated_day(typed: str) -> date | None:
    """Raises ValueError for what is no day, or one that is years away."""
    day = date.fromisoformat(typed) if typed else None
    if day and not FIRST_DAY.year <= day.year <= timezone.localdate().year + 1:
        raise ValueError(typed)
    return day


@require_safe
def papers_of_kind(request: MemberRequest, code: str, kind: str) -> HttpResponse:
    """Those that this person may read; `?about=`, repeated, names the deputies. `?day=` dates letters yet to go out.

    With `?day=`, even an empty one, letters that were handed over are left out as long as there is another.
    `?day-<code>=` gives one deputy another day.
    One Word file. A zip where one of them is issued, uploaded or in the office's own template: those stay as they are.
    """
    by = request.membership
    plan = plan_of(by, code)
    if kind not in KINDS:
        raise Http404
    try:
        days = {name: _stated_day(request.GET.get(name, "")) for name in request.GET if name.split("-")[0] == "day"}
    except ValueError:
        messages.warning(request, _("The letters cannot bear this day. Check the year."))
        return redirect("telling_sheet", code)
    entries = list(_entries(by, plan, kind, request.GET.getlist("about"), days))
    if kind == "feedback_letter" and "day" in request.GET:
        entries = [entry for entry in entries if not _is_handed_over(entry)] or entries
    if not entries:
        messages.warning(request, _("There is no such document yet."))
        return redirect("list_papers", code)
    holders = [holder_of_paper(plan, entry.key) for entry in entries]
    keep_final_papers(plan, {entry.key for entry in entries})
    handed = [hand_out(by.congress, holder, entry) for holder, entry in zip(holders, entries, strict=True)]
    records, title = [record for record, _drafts in handed], entries[0].title
    if len(records) == 1 and not records[0].uploaded:
        response = send_word(records[0].data, records[0].name)
    elif _can_be_joined(plan, kind, handed):
        joined = join_papers([(record.data, 1) for record in records], title=title, issuer=signature_of(by.congress))
        response = send_word(joined, f"{title}（{len(records)}份）.docx")
    else:
        response = download(_zipped(records), f"{title}（{len(records)}份）.zip", "application/zip")
    if request.method == "GET" and by.role == Role.ORGANISER:
        for holder, (_record, drafts) in zip(holders, handed, strict=True):
            keep_printed(holder, drafts, by)
    if request.method == "GET":
        note_download(*(record.copy for record in records if record.copy))
    return response


def _can_be_joined(plan: Plan, kind: str, handed: list[tuple[Record, list[Draft]]]) -> bool:
    """Return whether all are in the standard template. A kept copy may be in one that the office has given up since."""
    if not all(drafts or record.copy for record, drafts in handed):
        return False
    if not plan.is_about_deputies:
        return True
    if any(record.copy for record, _drafts in handed):
        return not plan.congress.templates.filter(kind=kind).exists()
    return own_template(plan.congress, kind) is None


def _entries(by: Membership, plan: Plan, kind: str, codes: list[str], days: dict[str, date | None]) -> Iterator[Entry]:
    deputies = deputies_of(plan)
    for assessment in deputies.filter(code__in=codes) if codes else deputies:
        day = days.get(f"day-{assessment.code}") or days.get("day")
        for entry in of_deputy(assessment, going_out_on=day, only=[kind]):
            if may_read(by, plan, entry):
                yield entry


def _is_handed_over(entry: Entry) -> bool:
    """The key of a further letter ends in its number."""
    _kind, _code, *number = entry.key.split("-")
    beside = entry.assessment and result_beside(entry.assessment)
    about = beside.assessment if beside else entry.assessment
    return Handover.objects.filter(result__assessment=about).count() >= int(number[0] if number else 1)


def _zipped(records: list[Record]) -> bytes:
    """Numbered, so that namesakes do not overwrite each other."""
    files = [(f"{number:02d} {record.name}", record.data) for number, record in enumerate(records, 1)]
    return zipping.pack(files, compress=False)
