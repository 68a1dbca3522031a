"""An accepted duty report, for voters who come from the form of a poster."""

from django.contrib.auth.decorators import login_not_required
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from documents.speaking import speak_of
from evaluation.base.core.free_text.personal_details import masked
from evaluation.base.roster.requests import name_office
from evaluation.cycle.opinion.queries import open_poster, with_public_report
from evaluation.cycle.report.queries import reports


@login_not_required
@never_cache
@require_safe
def report_for_voters(request: HttpRequest, code: str, number: int) -> HttpResponse:
    """Only where the office has chosen to show it, and while the poster takes opinions about the deputy."""
    poster = open_poster(code)
    if poster is None:
        raise Http404
    report = get_object_or_404(reports().filter(assessment__in=with_public_report(poster)), assessment=number)
    name_office(request, poster.plan.congress)
    speak_of(poster.plan.subjects)
    facts = {"poster": poster, "subject": report.assessment.subject, "text": masked(report.text)}
    return render(request, "public/report_for_voters.html", facts)
