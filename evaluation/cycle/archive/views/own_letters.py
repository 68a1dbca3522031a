"""A deputy's own feedback letters, as the office handed them over."""

from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404
from django.views.decorators.http import require_safe

from documents.downloads import download
from documents.finals import media_type
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.archive.actions.final_copies import keep_final_papers
from evaluation.cycle.archive.filing.use import holder_of_paper
from evaluation.cycle.archive.letters.issuing import hand_out
from evaluation.cycle.archive.letters.outgoing import find_paper, given_out_entry
from evaluation.cycle.result.letters import key_of_letter
from evaluation.cycle.result.queries import own_told


@require_safe
def own_letter(request: MemberRequest, code: str, number: int) -> HttpResponse:
    """Send the file that counts for this letter. One that has not been handed over yet is not found."""
    result = get_object_or_404(own_told(request.membership), assessment__code=code)
    if not 1 <= number <= result.handovers.count():
        raise Http404
    key = key_of_letter(code, number)
    plan = holder_of_paper(result.assessment.plan, key)
    keep_final_papers(plan, [key])
    entry = given_out_entry(plan.congress, plan, key) or find_paper(plan.congress, plan, key)
    if entry is None:
        raise Http404
    record, _drafts = hand_out(plan.congress, plan, entry)
    return download(record.data, record.name, media_type(record.name))
