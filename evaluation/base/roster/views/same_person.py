"""Views in which the office confirms whether entries on two lists are the same person."""

from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.http import require_POST, require_safe

from evaluation.base.core.views import only_who_may
from evaluation.base.roster import actions, queries, transitions
from evaluation.base.roster.requests import MemberRequest


@require_safe
@only_who_may(transitions.RESOLVE_SAME_PERSON)
def same_person(request: MemberRequest) -> HttpResponse:
    return render(request, "roster/same_person.html", {"pairs": queries.pairs_of(request.membership.congress)})


@require_POST
@only_who_may(transitions.RESOLVE_SAME_PERSON)
def resolve_same_person(request: MemberRequest, listed: str, person: int, deputy: int) -> HttpResponse:
    by = request.membership
    if listed not in queries.LISTS:
        raise Http404
    actions.resolve_same_person(
        person=get_object_or_404(queries.LISTS[listed], pk=person, congress=by.congress),
        deputy=get_object_or_404(queries.deputies_visible_to(by), pk=deputy),
        same=request.POST.get("same") == "yes",
        by=by,
    )
    return redirect("same_person")
