"""Views of a paper as it left the office: how it differs from the present facts, and what the office does about it."""

from functools import partial

from django.contrib import messages
from django.db.models import QuerySet
from django.forms import BaseForm
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.downloads import download
from documents.finals import media_type
from documents.forms.answering import posted
from evaluation.base.core.transitions import allowed
from evaluation.base.core.views import answer, only_for
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.actions import copies, final_copies
from evaluation.cycle.archive.comparing.outdated import compare_copy, entry_of, perhaps_unused, watched
from evaluation.cycle.archive.filing.finals import current_final, file_of
from evaluation.cycle.archive.filing.register import handed_out
from evaluation.cycle.archive.forms.archive import AcceptanceForm
from evaluation.cycle.archive.letters.issuing import letter_of
from evaluation.cycle.archive.letters.outgoing import OFFICE
from evaluation.cycle.archive.models import KeptCopy, congress_of
from evaluation.cycle.archive.transitions import ACCEPT_OUTDATED, CORRECT_COPY, DISCARD_COPY, TAKE_BACK_ACCEPTANCE
from evaluation.cycle.archive.views.papers import may_read_copy, plan_of, readable_copies
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.steps import has_step


def _copy(request: MemberRequest, code: str) -> KeptCopy:
    """For those who may read its paper, or 404."""
    kept = KeptCopy.objects.select_related("plan__congress", "congress", "paper", "by__user")
    copy = get_object_or_404(kept, code=code)
    if copy.plan:
        plan_of(request.membership, copy.plan.code)
    elif copy.congress_id != request.membership.congress_id:
        raise Http404
    if not may_read_copy(request.membership, copy):
        raise Http404
    return copy


def _doubted_with(copy: KeptCopy) -> QuerySet[KeptCopy]:
    return perhaps_unused().filter(plan=copy.plan, meeting_code=copy.meeting_code).defer("lines")


def _page(by: Membership, copy: KeptCopy, form: BaseForm) -> dict[str, object]:
    is_standing = bool(copy.final_step) and not copy.is_replaced  # also in a finished year, which no job compares
    is_watched = is_standing or watched().filter(pk=copy.pk).exists()
    is_doubted = perhaps_unused().filter(pk=copy.pk).exists()
    outdated = compare_copy(copy) if is_watched or is_doubted else None
    if outdated:  # also after a refusal: it is this comparison that is on the page
        form.initial["seen"] = outdated.digest
        form.data = form.data and {"reason": form.data.get("reason", ""), "seen": outdated.digest}
    letter = letter_of(congress_of(copy.holder), copy.plan, copy.key)
    return {
        "copy": copy,
        "plan": copy.plan,
        "code": copy.plan.code if copy.plan else OFFICE,
        "corrects": bool(outdated) and allowed(by, CORRECT_COPY, copy),
        "is_watched": is_watched,
        "is_doubted": is_doubted,
        "outdated": outdated,
        "is_issued": bool(letter and letter.number),
        "was_letter": bool(copy.paper and hasattr(copy.paper, "letter")),
        "can_be_made": bool(outdated.lines) if outdated else bool((is_watched or is_doubted) and entry_of(copy)),
        "also_doubted": _doubted_with(copy).exclude(pk=copy.pk) if is_doubted else (),
        "decides": not is_doubted and allowed(by, ACCEPT_OUTDATED, copy),
        "takes_back": bool(copy.accepted_digest) and allowed(by, TAKE_BACK_ACCEPTANCE, copy),
        "discards": allowed(by, DISCARD_COPY, copy),
        "others": copy.holder.copies_kept.filter(key=copy.key).exclude(pk=copy.pk).defer("lines").reverse(),
    }


@require_http_methods(["GET", "POST"])
def kept_copy(request: MemberRequest, code: str) -> HttpResponse:
    """POST keeps a paper that was sent as it is, with a reason, or prints as `used` at their meeting."""
    copy, form = _copy(request, code), AcceptanceForm(posted(request))
    if request.method == "POST":
        ACCEPT_OUTDATED.permit(request.membership, copy)
    if "used" in request.POST and not copy.is_sent:
        for used in _doubted_with(copy) if request.POST["used"] == "all" else [copy]:
            copies.accept_outdated(copy=used, reason=_("Used at the meeting"), by=request.membership)
        messages.success(request, _("Kept as used at the meeting."))
        if copy.plan and has_step(copy.plan, Stage.ARCHIVE):  # it lists the others
            return redirect("archive", copy.plan.code)
        return redirect("meeting", copy.meeting_code)
    return answer(
        request,
        partial(copies.accept_outdated, copy=copy),
        form,
        template="archive/kept_copy.html",
        facts=partial(_page, request.membership, copy, form),
        message=_("The document is kept as it was sent."),
        then=redirect("kept_copy", code),
    )


@require_safe
def kept_file(request: MemberRequest, code: str) -> HttpResponse:
    copy = _copy(request, code)
    if (paper := copy.paper) is None:
        raise Http404
    if request.method == "GET":
        copies.note_download(copy)
    name, data = file_of(paper.final) if paper.final else handed_out(paper)
    return download(data, name, media_type(name))


@require_POST
def correct_copy(request: MemberRequest, code: str) -> HttpResponse:
    """Make the correction of a final paper, and lead to its copy."""
    copy, seen = _copy(request, code), request.POST.get("seen", "")
    correction = final_copies.correct_copy(copy=copy, seen=seen, by=request.membership)
    messages.success(request, _("Correction created. Download it and give it to everybody who got the first document."))
    return redirect("kept_copy", correction.code)


@require_safe
@only_for(Role.ORGANISER)
def office_copy(request: MemberRequest, key: str) -> HttpResponse:
    """Say how a kept paper that belongs to no plan differs from the facts. Its subject's page loads this by itself."""
    by = request.membership
    final_copies.keep_final_papers(by.congress, [key])
    standing = by.congress.copies_kept.filter(key=key, is_sent=True, is_replaced=False)
    standing = standing.filter(paper__letter__isnull=False) if current_final(by.congress, None, key) else standing
    copies.compare_copies(standing)
    copy = next(iter(readable_copies(by, standing)), None)
    outdated = compare_copy(copy) if copy and copy.outdated_digest else None
    return render(request, "archive/office_copy.html", {"copy": copy, "outdated": outdated})


@require_POST
def take_back_acceptance(request: MemberRequest, code: str) -> HttpResponse:
    copies.take_back_acceptance(copy=_copy(request, code), by=request.membership)
    messages.success(request, _("Decision taken back. The document needs an answer again."))
    return redirect("kept_copy", code)


@require_POST
def discard_copy(request: MemberRequest, code: str) -> HttpResponse:
    copy = _copy(request, code)
    is_doubted, replace = perhaps_unused().filter(pk=copy.pk).exists(), "replace" in request.POST
    copies.discard_copy(copy=copy, by=request.membership, replace=replace)
    if replace:
        messages.success(request, _("Copy removed. The document is filed as made from the records."))
    else:
        messages.success(request, _("Copy removed. The document no longer counts as printed."))
    if is_doubted and copy.plan and has_step(copy.plan, Stage.ARCHIVE):  # it lists the others
        return redirect("archive", copy.plan.code)
    return redirect("list_papers", copy.holder.code)
