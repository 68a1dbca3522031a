"""The job that exports a long list to Excel and notifies the user when the file is ready."""

from datetime import timedelta
from urllib.parse import urlsplit

from django.conf import settings
from django.core.files.base import ContentFile
from django.core.files.storage import default_storage
from django.http import HttpRequest, QueryDict
from django.urls import resolve, reverse
from django.utils import timezone, translation
from django.utils.translation import gettext_noop
from django_htmx.middleware import HtmxDetails

from evaluation.base.core.audit import log_event
from evaluation.base.core.lists.long_exports import MAKE_LIST
from evaluation.base.core.models import Job
from evaluation.base.core.notices import announce
from evaluation.base.roster.models import Membership
from workflows.jobs.registry import Ending, Style, runner
from workflows.jobs.work import Work

RETENTION = timedelta(days=7)
READY = gettext_noop("The Excel file “%(list)s” is ready.")


@runner(MAKE_LIST, style=Style.LONG, attempts=2, bulk=True)
def make_list(work: Work) -> Ending | None:
    """Make the file by calling the list's view as the user, so that it holds only what that user may see."""
    by = Membership.objects.select_related("user", "congress").get(pk=work.facts["by"], ended_at=None)
    content = _call_view(by, work)
    name = _file_path(work.job)
    default_storage.delete(name)  # an interrupted attempt may have left a file
    default_storage.save(name, ContentFile(content))

    def bring() -> None:
        work.job.facts["file"] = name
        work.job.save(update_fields=["facts"])
        log_event(by, "account.export", by.user, address=urlsplit(work.facts["address"]).path)
        announce(
            congress_id=by.congress_id,
            to=[by.user_id],
            key=work.job.key,
            text=READY,
            outward=False,
            facts={"list": work.facts["title"]},
            link=reverse("list_file", args=[work.job.pk]),
        )

    return bring


def _file_path(job: Job) -> str:
    return f"lists/{job.key.partition(':')[2]}.xlsx"


def _call_view(by: Membership, work: Work) -> bytes:
    address, request = urlsplit(work.facts["address"]), HttpRequest()
    request.method, request.path, request.GET = "GET", address.path, QueryDict(address.query)
    request.META = {"SERVER_NAME": urlsplit(settings.PUBLIC_URL).hostname or "localhost", "SERVER_PORT": "443"}
    facts = {"user": by.user, "membership": by, "memberships": [by], "session": {}, "on_progress": work.progress}
    vars(request).update(facts, htmx=HtmxDetails(request))
    request.resolver_match = match = resolve(request.path)
    with translation.override(work.facts["language"]):
        answer = match.func(request, *match.args, **match.kwargs)
    return bytes(answer.content)


def delete_old_lists() -> None:
    for job in Job.objects.filter(kind=MAKE_LIST, finished_at__lt=timezone.now() - RETENTION):
        default_storage.delete(_file_path(job))  # even a failed job may have left a file
        job.delete()
