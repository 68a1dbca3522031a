"""People on the committee's list and voter representatives, changed by hand."""

from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST

from documents.forms.answering import posted
from evaluation.base.core.views import answer, only_who_may
from evaluation.base.roster import actions, queries, transitions
from evaluation.base.roster.forms.listed import FORMS
from evaluation.base.roster.models import ListedPerson
from evaluation.base.roster.requests import MemberRequest

PAGE_OF = {"committee": "standing_members", "voters": "voter_reps"}


@require_http_methods(["GET", "POST"])
@only_who_may(transitions.EDIT_LISTED_PERSON)
def edit_listed_person(request: MemberRequest, listed: str, number: int) -> HttpResponse:
    person = _person(request, listed, number)
    return answer(
        request,
        lambda by, **facts: actions.edit_listed_person(person=person, facts=facts, by=by),
        FORMS[listed](posted(request), instance=_person(request, listed, number)),
        template="roster/edit_listed_person.html",
        facts={"person": person, "listed": listed, "back": PAGE_OF[listed]},
        message=_("Changes saved."),
        then=redirect(PAGE_OF[listed]),
    )


@require_POST
@only_who_may(transitions.EDIT_LISTED_PERSON)
def set_listed_person(request: MemberRequest, listed: str, number: int) -> HttpResponse:
    """One click: `votes` or `is_active` becomes yes or no."""
    person = _person(request, listed, number)
    facts = {name: request.POST[name] == "yes" for name in ("votes", "is_active") if name in request.POST}
    actions.edit_listed_person(person=person, facts=facts, by=request.membership)
    return redirect(PAGE_OF[listed])


def _person(request: MemberRequest, listed: str, number: int) -> ListedPerson:
    if listed not in queries.LISTS:
        raise Http404
    return get_object_or_404(queries.LISTS[listed], pk=number, congress=request.membership.congress)
