"""The page on which the office says, for each item, whether a ledger or the records count."""

from functools import partial

from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from evaluation.base.core.views import answer, only_who_may
from evaluation.base.roster.queries.lists import names_by_mandate
from evaluation.base.roster.requests import MemberRequest
from evaluation.outcomes.points import actions
from evaluation.outcomes.points.forms.sources import SourcesForm
from evaluation.outcomes.points.ledger.questions import questions_of
from evaluation.outcomes.points.transitions import CHOOSE_SOURCES


@require_http_methods(["GET", "POST"])
@only_who_may(CHOOSE_SOURCES)
def points_sources(request: MemberRequest, code: int) -> HttpResponse:
    """`code` is the year."""
    congress, year = request.membership.congress, code
    if not 1 < year <= timezone.localdate().year:
        raise Http404
    questions = questions_of(congress, year)
    return answer(
        request,
        partial(actions.choose_sources, congress=congress, year=year),
        SourcesForm(posted(request), questions=questions, names=names_by_mandate(congress.pk)),
        template="points/sources.html",
        facts={"year": year},
        message=_("Your answers are saved."),
        then=redirect(reverse("points", query={"year": year})),
    )
