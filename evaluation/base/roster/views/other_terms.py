"""Pages for the terms of higher congresses."""

from functools import partial

from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from evaluation.base.core.views import answer, only_who_may
from evaluation.base.roster import transitions
from evaluation.base.roster.actions import other_terms
from evaluation.base.roster.comparing.preview import preview_of
from evaluation.base.roster.forms.other_terms import NextOtherTermForm, OtherTermForm
from evaluation.base.roster.importing.read_for import read_uploaded
from evaluation.base.roster.models import Mandate, OtherTerm
from evaluation.base.roster.queries.other_terms import latest_other_terms
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Level
from evaluation.base.roster.views.terms import waiting_table


def _latest_term(request: MemberRequest, level: str) -> OtherTerm | None:
    """Raises Http404 unless the roster has deputies of this higher level."""
    latest = latest_other_terms(request.membership.congress)
    if level not in latest:
        raise Http404
    return latest[Level(level)]


@require_http_methods(["GET", "POST"])
@only_who_may(transitions.RECORD_OTHER_TERM)
def record_other_term(request: MemberRequest, level: str) -> HttpResponse:
    """`?table=`: asked from the preview of that roster, to which the page leads back."""
    term, table = _latest_term(request, level), waiting_table(request)
    stored = {"place": term.place, "number": term.number, "started_on": term.started_on} if term else {}
    back = reverse("table_import", args=[table.pk]) if table else reverse("terms")
    return answer(
        request,
        partial(other_terms.record_other_term, congress=request.membership.congress, level=Level(level)),
        OtherTermForm(posted(request), initial=stored),
        template="roster/record_other_term.html",
        facts={"level": Level(level).label, "back": back},
        message=_("Term saved."),
        then=redirect(back),
    )


@require_http_methods(["GET", "POST"])
@only_who_may(transitions.CHANGE_OTHER_TERM)
def change_other_term(request: MemberRequest, level: str) -> HttpResponse:
    """`?table=`: that roster proposes the number and who was elected again, and its preview comes next."""
    congress, term, table = request.membership.congress, _latest_term(request, level), waiting_table(request)
    if term is None:
        return redirect("record_other_term", level)
    proposed: dict[str, object] = {"number": term.number + 1}
    if table:
        preview = preview_of(congress, read_uploaded(table), table.answers)
        proposed["re_elected"] = [step.mandate.pk for step in preview.steps if step.mandate]
        if named := preview.parsed.terms.get(level):
            proposed["number"] = named.number
    seats = Mandate.objects.filter(term__congress=congress, term__ended_on=None, level=level, ended_on=None)
    back = reverse("table_import", args=[table.pk]) if table else reverse("terms")
    return answer(
        request,
        partial(other_terms.change_other_term, congress=congress, level=Level(level)),
        NextOtherTermForm(posted(request), seats=seats.select_related("deputy"), initial=proposed),
        template="roster/change_other_term.html",
        facts={"term": term, "back": back},
        message=_("Term saved."),
        then=redirect(back),
        edits=False,
    )
