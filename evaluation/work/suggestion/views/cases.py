"""Views for listing, writing, showing and acting on suggestions."""

from functools import partial

from django.contrib import messages
from django.db.models import Q
from django.http import FileResponse, Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods, require_safe

from documents.forms.answering import posted
from documents.forms.seen import decides_on
from evaluation.base.cases.photos import send_photo
from evaluation.base.core.forms.recording import offer_recording
from evaluation.base.core.pages.action_page import ActionPage
from evaluation.base.core.tables import render_list, wants_excel
from evaluation.base.core.undoing.reversals import fixed_page, page_by_code
from evaluation.base.core.views import answer, check_form
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.work.suggestion.actions.raisers import edit, write
from evaluation.work.suggestion.asks import overdue_at_units
from evaluation.work.suggestion.forms.moves import ConfineForm, KeyForm, NewDayForm, UntilForm
from evaluation.work.suggestion.forms.writing import SuggestionForm
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.presenters import SuggestionPage
from evaluation.work.suggestion.privacy import say_who_reads
from evaluation.work.suggestion.queries import (
    READERS,
    STILL_OPEN,
    RuleBook,
    listed,
    mandates_of,
    own,
    returned_papers,
    visible_to,
)
from evaluation.work.suggestion.recording import readers, reply_before_receipt
from evaluation.work.suggestion.states import SuggestionKind
from evaluation.work.suggestion.tables import SuggestionsTable
from evaluation.work.suggestion.transitions import ANSWER, HAND_OVER, IMPORT, WRITE
from evaluation.work.suggestion.views.moves import moves_for, offered

TABS = {"over": ~STILL_OPEN, "key": ~Q(supervision=""), "motions": Q(kind=SuggestionKind.MOTION), "all": Q()}


@require_safe
def suggestions(request: MemberRequest) -> HttpResponse:
    """List suggestions by tab. Deputies see their own by default."""
    by, show = request.membership, request.GET.get("show", "")
    writes = by.role == Role.DEPUTY
    if writes and not show and "q" not in request.GET:
        show = "own"
    which = own(by) if show == "own" else TABS.get(show, STILL_OPEN)
    if show == "late":
        which = Q(pk__in=overdue_at_units(by.congress_id).values("subject_id"))
    found = listed(visible_to(by).select_related(None).filter(which if "q" not in request.GET else Q()))
    order = ("-pk",) if "q" in request.GET else ("-term_id", "-pk")  # matches the index used
    particulars = by.role == Role.ORGANISER and wants_excel(request)
    table = SuggestionsTable(found.order_by(*order), RuleBook(by.congress_id), particulars=particulars)
    facts = {
        "show": show,
        "writes": writes and mandates_of(by).exists(),
        "has_own": writes,
        "as_deputy": None if writes else _seated_as_deputy(request),
        "has_any": visible_to(by).exists,  # asked only for those who take steps in bulk
        "hands_over": HAND_OVER.role_may(by),
    }
    facts |= {"answers": ANSWER.role_may(by), "reports": by.role in READERS, "records": by.role == Role.ORGANISER}
    return render_list(request, table, "suggestion/suggestions.html", facts)


def _seated_as_deputy(request: MemberRequest) -> Membership | None:
    """The reader's own role as a deputy, for somebody who works as a group leader or in the presidium."""
    here = (role for role in request.memberships if role.congress_id == request.membership.congress_id)
    return next((role for role in here if role.role == Role.DEPUTY and mandates_of(role).exists()), None)


def _own_mandate(request: MemberRequest) -> Mandate:
    WRITE.permit_role(request.membership)
    return get_object_or_404(mandates_of(request.membership).order_by("pk")[:1])


_write_suggestion = ActionPage(
    write,
    lambda request, mandate: SuggestionForm(posted(request), request.FILES or None, mandate=mandate),
    row=_own_mandate,
    title=gettext_lazy("Write a suggestion"),
    button=gettext_lazy("Save and view"),
    back=fixed_page("suggestions"),
    trail=gettext_lazy("Suggestions"),
    then=lambda _request, draft: redirect("suggestion", draft.code),
)


@require_http_methods(["GET", "POST"])
def write_suggestion(request: MemberRequest) -> HttpResponse:
    if IMPORT.role_may(request.membership):  # the office writes none of its own
        return redirect("record_paper_suggestion")
    return _write_suggestion(request)


def suggestion_of(by: Membership, code: str) -> Suggestion:
    return visible_to(by).filter(code=code).first() or get_object_or_404(returned_papers(by), code=code)


@require_safe
def suggestion(request: MemberRequest, code: str) -> HttpResponse:
    by = request.membership
    found = suggestion_of(by, code)
    return render(request, "suggestion/suggestion.html", {"page": SuggestionPage(found, by), **offered(found, by)})


@require_safe
def suggestion_photo(request: MemberRequest, code: str, number: int) -> FileResponse:
    return send_photo(suggestion_of(request.membership, code), number)


def _edit_form(request: MemberRequest, suggestion: Suggestion) -> SuggestionForm:
    mandate = suggestion.signers.select_related("mandate").get(leads=True).mandate
    return SuggestionForm(posted(request), request.FILES or None, mandate=mandate, suggestion=suggestion)


edit_suggestion = ActionPage(
    edit,
    _edit_form,
    row=lambda request, code: suggestion_of(request.membership, code),
    title=gettext_lazy("Edit suggestion"),
    button=gettext_lazy("Save and view"),
    back=page_by_code("suggestion"),
    trail=lambda suggestion: suggestion.title,
)


@require_http_methods(["GET", "POST"])
def move_suggestion(request: MemberRequest, code: str, name: str) -> HttpResponse:
    """Show the form for an action in `MOVES`, and run the action on POST."""
    by = request.membership
    found = suggestion_of(by, code)
    move = moves_for(found).get(name)
    if move is None:
        raise Http404
    check_form(request, move.transition, found)
    form = move.form(posted(request), request.FILES or None, suggestion=found, by=by)
    say_who_reads(form, move.transition.name, found)
    decides_on(form, found.title, found, *found.steps.order_by("-pk")[:1])

    def onward(_result: object) -> HttpResponse:
        if move.transition is ANSWER and (warning := reply_before_receipt(found)):
            messages.warning(request, warning)
        return redirect("suggestion", code) if _still_seen(by, found) else redirect("suggestions")

    return answer(
        request,
        partial(move.do, suggestion=found),
        offer_recording(form, request, move.transition, found),
        template="suggestion/move.html",
        facts={"suggestion": found, "move": move},
        message=_("“%(what)s” has been recorded.") % {"what": move.button},
        then=onward,
        edits=isinstance(form, ConfineForm | KeyForm | UntilForm | NewDayForm),
    )


def _still_seen(by: Membership, found: Suggestion) -> bool:
    """A unit loses access to a suggestion after returning it."""
    return readers(by).filter(pk=found.pk).exists()
