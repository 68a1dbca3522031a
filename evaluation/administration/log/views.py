"""The record of who did what, for auditors."""

from pathlib import Path

from django.contrib import messages
from django.db.models import Max
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from documents.downloads import download
from evaluation.administration.log.packing import pack
from evaluation.administration.log.sealing import broken_seal
from evaluation.administration.log.tables import EventsTable
from evaluation.base.core.models import AuditEvent
from evaluation.base.core.tables import render_list
from evaluation.base.core.views import only_for
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role

readers = only_for(Role.ADMINISTRATOR, Role.AUDITOR)


@require_safe
@readers
def event_log(request: MemberRequest) -> HttpResponse:
    congress = request.membership.congress
    events = AuditEvent.objects.filter(congress=congress).select_related("user").order_by("-pk")
    older = congress.log_seals.exclude(file="").values("file").annotate(until=Max("made_at"), last=Max("pk"))
    facts = {"seal": congress.log_seals.last(), "older": older.order_by("-until")}
    return render_list(request, EventsTable(events), "log/log.html", facts)


@require_POST
@readers
def check_event_log(request: MemberRequest) -> HttpResponse:
    if (seal := broken_seal(request.membership.congress)) is None:
        messages.success(request, _("Nothing has been changed or removed since the log was sealed."))
    else:
        facts = {"number": seal.last_event, "digest": seal.digest[:12]}
        messages.error(
            request, _("Event %(number)s or an earlier one was changed after sealing (checksum %(digest)s).") % facts
        )
    return redirect("event_log")


@require_safe
@readers
def older_events(request: MemberRequest, number: int) -> HttpResponse:
    """A file with events that are no longer in the database."""
    seal = get_object_or_404(request.membership.congress.log_seals.exclude(file=""), pk=number)
    with seal.file.open("rb") as file:
        return download(file.read(), Path(seal.file.name).name, "application/zip")


@require_POST
@readers
def save_event_log(request: MemberRequest) -> HttpResponse:
    """All sealed events with their seals, and the program that checks them anywhere."""
    congress = request.membership.congress
    return download(pack(congress, congress.log_seals.filter(file="")), f"{_('Audit log')}.zip", "application/zip")
