"""Downloading the file of a joint count. It shows every row, as the signed sheet does."""

from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from documents.downloads import download
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.meeting.count.joint import joint_file
from evaluation.cycle.result.tally.transitions import with_readable_sheet


@never_cache
@require_safe
def joint_count_file(request: MemberRequest, code: str) -> HttpResponse:
    content = joint_file(get_object_or_404(with_readable_sheet(request.membership), code=code))
    if content is None:
        raise Http404
    return download(content, f"joint-count-{code}.json", "application/json")
