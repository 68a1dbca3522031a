"""Draws a paper on the page, from the file that its download would give. Viewing keeps and notes nothing."""

from base64 import b64encode
from collections.abc import Callable

from django.http import Http404, HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.clickjacking import xframe_options_sameorigin
from django.views.decorators.http import require_safe

from documents.errors import Refusal
from documents.facts import KINDS
from evaluation.base.core.views import only_for
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.letters.outgoing import WITHOUT_PLAN
from evaluation.cycle.archive.views.copies import file_of_copy, readable_copy
from evaluation.cycle.archive.views.papers import paper_asked_for

# The frame has an origin of its own. It runs only our static scripts, and can load or send nothing else.
POLICY = (
    "sandbox allow-scripts; default-src 'none'; script-src 'self'; style-src 'unsafe-inline'; img-src data:; "
    "form-action 'none'; base-uri 'none'; frame-ancestors 'self'"
)


@never_cache
@require_safe
@xframe_options_sameorigin
def view_paper(request: MemberRequest, code: str, key: str) -> HttpResponse:
    """Show the file of `paper`. It takes `?as=draft` too."""
    return _frame(request, lambda: paper_asked_for(request, code, key).record[:2])


@never_cache
@require_safe
@xframe_options_sameorigin
def view_kept_copy(request: MemberRequest, code: str) -> HttpResponse:
    return _frame(request, lambda: file_of_copy(readable_copy(request, code)))


def _frame(request: MemberRequest, read_file: Callable[[], tuple[str, bytes]]) -> HttpResponse:
    """Return the frame's document. It words a refusal itself, because the site's other pages cannot be framed."""
    try:
        name, data = read_file()
    except Refusal as refusal:
        response = render(request, "archive/paper_view.html", {"refusal": refusal}, status=refusal.status)
    else:
        file = b64encode(data).decode() if name.endswith(".docx") else ""
        response = render(request, "archive/paper_view.html", {"name": name, "file": file})
    response["Content-Security-Policy"] = POLICY
    return response


@require_safe
@only_for(Role.ORGANISER)
def read_paper(request: MemberRequest, code: str, key: str) -> HttpResponse:
    """Show a paper that belongs to no plan, and so is on no list of papers."""
    if code not in WITHOUT_PLAN:
        raise Http404
    kind = KINDS.get(key.partition("-")[0])
    facts = {"code": code, "key": key, "name": kind.name if kind else _("Document")}
    return render(request, "archive/read_paper.html", facts)
