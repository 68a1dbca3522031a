"""Private calendar feeds of activities."""

from django.contrib.auth.decorators import login_not_required
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone, translation
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from documents.calendar import MEDIA_TYPE, Event, to_ics
from evaluation.base.core.drawings import qr
from evaluation.base.roster.requests import MemberRequest, printed_address
from evaluation.work.duty.actions.activities import renew_calendar_address
from evaluation.work.duty.feeds import has_feed
from evaluation.work.duty.models import Activity, CalendarAddress
from evaluation.work.duty.queries import activities_visible_to
from evaluation.work.duty.states import ActivityState


@require_http_methods(["GET", "POST"])
def my_calendar(request: MemberRequest) -> HttpResponse:
    """Show the feed URL and its QR code. POST generates a new URL and invalidates the old one."""
    if request.method == "POST":
        renew_calendar_address(by=request.membership)
        return redirect("my_calendar")
    known = CalendarAddress.objects.filter(member=request.membership).first()
    address = printed_address(request, reverse("calendar_file", args=[known.secret])) if known else ""
    facts = {"address": address, "code": qr(address) if known else ""}
    return render(request, "duty/my_calendar.html", facts)


@login_not_required
@never_cache
@require_safe
def calendar_file(request: HttpRequest, secret: str) -> HttpResponse:
    """Calendar apps cannot sign in, so the secret in the URL grants access, to this feed only."""
    known = get_object_or_404(CalendarAddress.objects.select_related("member__user", "member__congress"), secret=secret)
    if not has_feed(known.member):
        raise Http404
    with translation.override(known.member.user.language):
        events = [_event(request, activity) for activity in activities_visible_to(known.member)]
        name = _("%(congress)s activities") % {"congress": known.member.congress}
    return HttpResponse(to_ics(name, events, timezone.now()), content_type=MEDIA_TYPE)


def _event(request: HttpRequest, activity: Activity) -> Event:
    cancelled = activity.state == ActivityState.CANCELLED
    return Event(
        key=f"{activity.code}@{request.get_host().split(':')[0]}",
        version=activity.lock_version,
        title=activity.title,
        begins_at=activity.begins_at,
        ends_at=activity.ends_at,
        place=activity.place,
        notes=_("Cancelled: %(reason)s") % {"reason": activity.reason} if cancelled else activity.notes,
        address=request.build_absolute_uri(reverse("activity", args=[activity.code])),
        cancelled=cancelled,
    )
