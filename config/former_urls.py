"""Addresses of earlier releases, which people have in bookmarks and programs. Each leads to today's.

They tell nothing and check nothing: the page behind each asks who may see it.
"""

from http import HTTPStatus

from django.contrib.auth.decorators import login_not_required
from django.http import HttpRequest, HttpResponseRedirect
from django.urls import URLPattern, path
from django.views.decorators.csrf import csrf_exempt

# the list's own address with `?format=xlsx`
EXCEL = (
    "archive", "calls", "cards", "congresses", "deputies/composition", "meetings", "meetings/<slug:code>/people",
    "meetings/<slug:code>/results", "opinions", "opinions/about/<slug:code>", "opinions/mine", "people", "plans",
    "rectification", "reports", "results", "results/<slug:code>", "retention", "templates", "terms",
    "votes/<slug:code>/figures",
)  # fmt: skip
OTHER_EXCEL = {
    "below": "/subordinates/",
    "tables/<int:code>/preview": "/tables/{code}/",
    "year/<slug:code>/year": "/year/{code}/",
}
ROSTERS = {"deputies": "/deputies/", "voters": "/voters/", "attendance": "/committee/"}
RENAMED = {
    "below/": "/subordinates/",
    "face/": "/components/",
    "look-up/settled/": "/look-up/resolved/",
    "meetings/<slug:code>/results/hold/": "/meetings/{code}/results/keep-private/",
    "stuck/<int:code>/settled/": "/stuck/{code}/resolve/",
    "votes/<slug:code>/paper/settle/": "/votes/{code}/paper/resolve/",
}
# under /help/, whose own route takes every name: the view redirects these
GUIDES = {
    "change-a-meeting": "prepare-a-meeting",
    "count-in-the-hall": "record-a-tally",
    "count-paper-ballots": "hold-the-meeting",
    "hold-a-single-meeting": "prepare-a-meeting",
}


def _leads(old: str, new: str, *, excel: bool = False, status: int = HTTPStatus.PERMANENT_REDIRECT) -> URLPattern:
    """`status` answers a form. With 308 it is sent again as it is, and its token is checked there."""

    def lead(request: HttpRequest, **parts: object) -> HttpResponseRedirect:
        query = request.GET.copy()
        if excel:
            query["format"] = "xlsx"
        address = new.format(**parts) + (f"?{query.urlencode()}" if query else "")
        return HttpResponseRedirect(
            address, status=status if request.method == "POST" else HTTPStatus.MOVED_PERMANENTLY
        )

    return path(old, login_not_required(csrf_exempt(lead)))


former = [
    *(_leads(f"{old}.xlsx", f"/{old.replace('<slug:code>', '{code}')}/", excel=True) for old in EXCEL),
    *(_leads(f"{old}.xlsx", new, excel=True) for old, new in OTHER_EXCEL.items()),
    *(_leads(f"tables/{kind}.xlsx", new, excel=True) for kind, new in ROSTERS.items()),
    _leads("tables/<slug:code>.xlsx", "/tables/"),
    *(_leads(old, new) for old, new in RENAMED.items()),
    # not sent again: the editor would take the old form, which has no text, for an emptied draft
    _leads("reports/<slug:code>/upload/", "/reports/{code}/write/", status=HTTPStatus.SEE_OTHER),
]
