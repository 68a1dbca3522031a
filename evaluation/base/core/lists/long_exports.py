"""Background Excel export of long lists: a worker repeats the request as the user who made it."""

from typing import TYPE_CHECKING
from uuid import uuid4

from django.db.models import QuerySet
from django.shortcuts import redirect
from django.utils import translation

from evaluation.base.core import jobs
from evaluation.base.core.lists.columns import is_choosing
from evaluation.base.core.models import Job

if TYPE_CHECKING:
    from collections.abc import Sized

    from django.http import HttpRequest, HttpResponse


MAKE_LIST = "lists.make_file"
AT_ONCE = 120  # up to this many rows are exported within the request, which covers a town's lists


def leave_to_worker(request: HttpRequest, title: str, rows: Sized | int) -> HttpResponse | None:
    """Queue the export and return a redirect to its progress page.

    Return None if the caller should answer the request itself, as it does for a short list or inside the worker.
    """
    by = getattr(request, "membership", None)
    if by is None or hasattr(request, "on_progress") or is_choosing(request) or _count(rows) <= AT_ONCE:
        return None
    facts = {
        "by": by.pk,
        "title": title,
        "address": f"{request.path}?{request.GET.urlencode()}",
        "language": translation.get_language(),
    }
    waiting = Job.objects.filter(state__in=(Job.State.WAITING, Job.State.CLAIMED), congress=by.congress_id)
    job = waiting.filter(kind=MAKE_LIST, facts=facts).first() or jobs.enqueue(
        kind=MAKE_LIST, key=f"list:{uuid4().hex}", congress_id=by.congress_id, facts=facts
    )
    return redirect("list_file", job.pk)


def _count(rows: Sized | int) -> int:
    """Count the rows. A queryset is counted only to just above `AT_ONCE`, because it may have thousands."""
    if isinstance(rows, QuerySet):
        return rows.order_by().values("pk")[: AT_ONCE + 1].count()
    return rows if isinstance(rows, int) else len(rows)
