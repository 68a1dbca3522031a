"""Presenters for activity pages."""

from django.db.models import QuerySet
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from evaluation.base.core.recording import (
    recordings_of,
)
from evaluation.base.core.transitions import allowed
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Membership
from evaluation.work.duty.models import Activity, Attendance
from evaluation.work.duty.queries import sums_of, yet_to_reply
from evaluation.work.duty.recording import attendance_readers
from evaluation.work.duty.states import ActivityState, Answer
from evaluation.work.duty.transitions import (
    ANSWER,
    CANCEL,
    DECIDE_LEAVE,
    EDIT,
    RECORD_ATTENDANCE,
    REMIND,
    RESOLVE_OBJECTION,
)


def facts_of(activity: Activity) -> list[tuple[str, object]]:
    groups = [] if activity.by_name else [group.name for group in activity.groups.all()]
    everybody = _("Listed deputies") if activity.by_name else _("All deputies")
    found: list[tuple[str, object]] = [
        (_("Kind"), activity.get_kind_display()),
        (_("Starts"), activity.begins_at),
        (_("Ends"), activity.ends_at),
        (_("Place"), activity.place),
        (_("Who it is for"), join_words(groups) if groups else everybody),
    ]
    return found + ([(_("Joining instructions"), activity.notes)] if activity.notes else [])


def recorded_events(attendances: QuerySet[Attendance]) -> list[dict[str, object]]:
    """What the office recorded for these deputies, newest first, for the tag `timeline`."""
    return [
        {"what": _("Reply or leave") if recording.action == ANSWER.name else _("Objection"), "recording": recording}
        for recording in recordings_of(attendances).order_by("-pk")
    ]


class ActivityPage:
    """The activity page for one user."""

    def __init__(self, activity: Activity, reader: Membership) -> None:
        self.activity, self.reader = activity, reader

    @cached_property
    def sums(self) -> dict[str, int]:
        return sums_of(self.activity)

    @property
    def figures(self) -> list[dict[str, object]]:
        """Reply counts until the activity is held, attendance counts afterwards."""
        before = (
            (_("Invited"), "invited"),
            (_("Attending"), "coming"),
            (_("On leave"), "excused"),
            (_("No reply yet"), "unanswered"),
        )
        after = (
            (_("Invited"), "invited"),
            (_("Attended"), "came"),
            (_("On leave"), "excused"),
            (_("Absent without leave"), "absent"),
            (_("Spoke"), "spoke"),
        )
        return [{"label": label, "value": self.sums[name]} for label, name in (after if self.held else before)]

    @property
    def held(self) -> bool:
        return self.activity.state == ActivityState.HELD

    @property
    def facts(self) -> list[tuple[str, object]]:
        return facts_of(self.activity)

    @cached_property
    def has_come(self) -> bool:
        """Whether the start date is today or earlier."""
        return timezone.localdate(self.activity.begins_at) <= timezone.localdate()

    @cached_property
    def editable(self) -> bool:
        return not self.has_come and allowed(self.reader, EDIT, self.activity)

    @cached_property
    def silent(self) -> int:
        """The number of deputies this user can remind to reply."""
        if not self.sums["unanswered"] or self.has_come or not allowed(self.reader, REMIND, self.activity):
            return 0
        return yet_to_reply(self.activity).values("user").distinct().count()

    @cached_property
    def cancellable(self) -> bool:
        return allowed(self.reader, CANCEL, self.activity)

    @cached_property
    def writable(self) -> bool:
        """Whether this user can record attendance now."""
        return self.has_come and allowed(self.reader, RECORD_ATTENDANCE, self.activity)

    @cached_property
    def asking(self) -> list[Attendance]:
        """Leave requests awaiting this user's decision."""
        if not self.sums["asking"]:
            return []
        waiting = DECIDE_LEAVE.open_to(self.reader).filter(activity=self.activity)
        return list(waiting.order_by("pk"))

    @cached_property
    def objecting(self) -> list[Attendance]:
        """Attendance objections that this user can resolve."""
        if not self.sums["objecting"]:
            return []
        return list(RESOLVE_OBJECTION.open_to(self.reader).filter(activity=self.activity).order_by("pk"))

    @cached_property
    def recorded(self) -> list[dict[str, object]]:
        return recorded_events(attendance_readers(self.reader).filter(activity=self.activity))

    @property
    def unknown(self) -> int:
        """The number of deputies not yet recorded, or 0 if recording has not started."""
        count = self.sums["unknown"]
        return count if self.sums["came"] or self.sums["absent"] else 0

    @property
    def open_ends(self) -> str:
        count = self.unknown
        return ngettext("%d deputy not yet recorded", "%d deputies not yet recorded", count) % count


class InvitationPage:
    """The activity page for an invited deputy."""

    def __init__(self, attendance: Attendance, by: Membership) -> None:
        self.attendance, self.activity, self.by = attendance, attendance.activity, by

    @property
    def facts(self) -> list[tuple[str, object]]:
        return facts_of(self.activity)

    @cached_property
    def open(self) -> bool:
        return allowed(self.by, ANSWER, self.attendance)

    @property
    def held(self) -> bool:
        return self.activity.state == ActivityState.HELD

    @cached_property
    def recorded(self) -> list[dict[str, object]]:
        return recorded_events(Attendance.objects.filter(pk=self.attendance.pk))

    @property
    def comes(self) -> bool:
        return self.attendance.answer == Answer.COMING

    @property
    def state(self) -> str:
        """The invitation's status as a sentence."""
        if self.activity.state == ActivityState.CANCELLED:
            return _("Cancelled: %(reason)s") % {"reason": self.activity.reason}
        if self.attendance.presence:
            return self.attendance.get_presence_display()
        return {
            Answer.OPEN: _("Tell us whether you will attend."),
            Answer.COMING: _("You are attending."),
            Answer.LEAVE_ASKED: _("Your leave request is with the office."),
            Answer.EXCUSED: _("You are excused and do not need to attend."),
            Answer.NOT_EXCUSED: _("Leave was refused. You are expected to attend."),
        }[Answer(self.attendance.answer)]


def headline(days: int) -> str:
    return ngettext("%d activity in the next 30 days", "%d activities in the next 30 days", days) % days
