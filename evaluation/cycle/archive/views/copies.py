"""Views of a kept copy: how it differs from the present facts, and what the office does about it."""

from functools import partial

from django.contrib import messages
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
from evaluation.cycle.archive.comparing.outdated import compare_copy, entry_of, watched
from evaluation.cycle.archive.filing.finals import current_final, file_of
from evaluation.cycle.archive.filing.register import handed_out
from evaluation.cycle.archive.filing.use import GIVEN_BY_HAND
from evaluation.cycle.archive.forms.archive import AcceptanceForm
from evaluation.cycle.archive.letters.issuing import letter_of
from evaluation.cycle.archive.letters.outgoing import OFFICE
from evaluation.cycle.archive.models import KeptCopy, congress_of
from evaluation.cycle.archive.transitions import (
    ACCEPT_OUTDATED,
    CORRECT_COPY,
    TAKE_BACK_ACCEPTANCE,
    TAKE_BACK_GIVING,
)
from evaluation.cycle.archive.views.papers import may_read_copy, plan_of, readable_copies


def readable_copy(request: MemberRequest, code: str) -> KeptCopy:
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


def _page(by: Membership, copy: KeptCopy, form: BaseForm) -> dict[str, object]:
    is_standing = bool(copy.final_step) and not copy.is_replaced  # also in a finished year, which no job compares
    is_watched = is_standing or watched().filter(pk=copy.pk).exists()
    outdated = compare_copy(copy) if is_watched else None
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
        "outdated": outdated,
        "is_issued": bool(letter and letter.number),
        "was_letter": bool(copy.paper and hasattr(copy.paper, "letter")),
        "can_be_made": bool(outdated.lines) if outdated else bool(is_watched and entry_of(copy)),
        "decides": allowed(by, ACCEPT_OUTDATED, copy),
        "takes_back": bool(copy.accepted_digest) and allowed(by, TAKE_BACK_ACCEPTANCE, copy),
        "takes_back_giving": copy.kind in GIVEN_BY_HAND and allowed(by, TAKE_BACK_GIVING, copy),
        "others": copy.holder.copies_kept.filter(key=copy.key).exclude(pk=copy.pk).defer("lines").reverse(),
    }


@require_http_methods(["GET", "POST"])
def kept_copy(request: MemberRequest, code: str) -> HttpResponse:
    """POST keeps a paper that was sent as it is, with a reason."""
    copy, form = readable_copy(request, code), AcceptanceForm(posted(request))
    if request.method == "POST":
        ACCEPT_OUTDATED.permit(request.membership, copy)
    return answer(
        request,
        partial(copies.accept_outdated, copy=copy),
        form,
        template="archive/kept_copy.html",
        facts=partial(_page, request.membership, copy, form),
        message=_("The document is kept as it was sent."),
        then=redirect("kept_copy", code),
    )


def file_of_copy(copy: KeptCopy) -> tuple[str, bytes]:
    """Return the name and bytes of a copy's file. Raises Http404 for a form, of which no file is kept."""
    if (paper := copy.paper) is None:
        raise Http404
    return file_of(paper.final) if paper.final else handed_out(paper)


@require_safe
def kept_file(request: MemberRequest, code: str) -> HttpResponse:
    copy = readable_copy(request, code)
    name, data = file_of_copy(copy)
    if request.method == "GET":
        copies.note_download(copy)
    return download(data, name, media_type(name))


@require_POST
def correct_copy(request: MemberRequest, code: str) -> HttpResponse:
    """Make the correction of a final paper, and lead to its copy."""
    copy, seen = readable_copy(request, code), request.POST.get("seen", "")
    correction = final_copies.correct_copy(copy=copy, seen=seen, by=request.membership)
    messages.success(request, _("Correction created. Download it and give it to everybody who got the first document."))
    return redirect("kept_copy", correction.code)


@require_safe
@only_for(Role.ORGANISER)
def office_copy(request: MemberRequest, key: str) -> HttpResponse:
    """Say how a kept paper differs from the facts, or offer to record that it went out.

    Its subject's page loads this by itself. `?plan=` names the plan of a paper that has one.
    """
    by = request.membership
    plan = plan_of(by, request.GET["plan"]) if "plan" in request.GET else None
    holder = plan or by.congress
    final_copies.keep_final_papers(holder, [key])
    standing = holder.copies_kept.filter(key=key, is_sent=True, is_replaced=False)
    standing = standing.filter(paper__letter__isnull=False) if current_final(by.congress, plan, key) else standing
    copies.compare_copies(standing)
    copy = next(iter(readable_copies(by, standing)), None)
    outdated = compare_copy(copy) if copy and copy.outdated_digest else None
    context: dict[str, object] = {"copy": copy, "outdated": outdated, "code": plan.code if plan else OFFICE}
    context["to_give_out"] = None if standing else final_copies.to_give_out(by.congress, plan, key)
    return render(request, "archive/office_copy.html", context)


@require_POST
def give_out(request: MemberRequest, code: str, key: str) -> HttpResponse:
    """Record that a paper went out without a number, and lead to its copy."""
    by = request.membership
    plan = None if code == OFFICE else plan_of(by, code)
    copy = final_copies.give_out(congress=by.congress, plan=plan, key=key, by=by)
    messages.success(request, _("Recorded as given out. Future downloads will be this copy."))
    return redirect("kept_copy", copy.code)


@require_POST
def take_back_giving(request: MemberRequest, code: str) -> HttpResponse:
    copy = readable_copy(request, code)
    then = redirect("list_papers", copy.plan.code) if copy.plan else redirect("office_copy", copy.key)
    final_copies.take_back_giving(copy=copy, by=request.membership)
    messages.success(request, _("This copy no longer counts as given out."))
    return then


@require_POST
def take_back_acceptance(request: MemberRequest, code: str) -> HttpResponse:
    copies.take_back_acceptance(copy=readable_copy(request, code), by=request.membership)
    messages.success(request, _("Decision taken back. The document needs an answer again."))
    return redirect("kept_copy", code)
