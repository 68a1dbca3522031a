"""A meeting's closed lists, and which states belong together."""

from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class MeetingState(TextChoices):
    PREPARING = "preparing", _("Being prepared")
    READY = "ready", _("Ready to start")
    UNDER_WAY = "under_way", _("Meeting under way")
    CLOSED = "closed", _("Meeting ended")
    CANCELLED = "cancelled", _("Cancelled")


BEFORE = frozenset({MeetingState.PREPARING, MeetingState.READY})
HELD = frozenset({MeetingState.READY, MeetingState.UNDER_WAY})
NOT_OVER = BEFORE | HELD


class VotingBy(TextChoices):
    PAPER = "paper", pgettext_lazy("way of voting", "On paper")
    PHONE = "phone", pgettext_lazy("way of voting", "By phone")
    BOTH = "both", pgettext_lazy("way of voting", "Both")


class Capacity(TextChoices):
    """In what capacity somebody attends. Nothing stores it: the right to vote and the agenda decide."""

    MEMBER = "member", _("Committee member")
    VOTER = "voter", _("Voter representative")
    DEPUTIES = "deputies", _("Congress member")
    COLLEAGUES = "colleagues", _("Colleague")
    PUBLIC = "public", _("Member of the public")
    OTHERS = "others", _("Evaluator")
    DEPUTY = "deputy", _("Reporting deputy")
    STAFF = "staff", _("Staff")
    GUEST = "guest", _("Non-voting guest")


class Presence(TextChoices):
    EXPECTED = "expected", _("Not yet here")
    PRESENT = "present", _("Checked in")
    LEAVE = "leave", _("On leave")
    ABSENT = "absent", _("Missed meeting")


class ClockState(TextChoices):
    WAITING = "waiting", _("Not yet speaking")
    RUNNING = "running", _("Speaking")
    PAUSED = "paused", _("Paused")
    DONE = "done", _("Finished speaking")


class RemarkKind(TextChoices):
    QUESTION = "question", _("Question")
    COMMENT = "comment", _("Comment")
    LEADERSHIP = "leadership", _("Leaders' remarks")


class SpeechKind(TextChoices):
    """What somebody says to the whole hall. Each is also a step of the run sheet and a part of a plan's sequence."""

    INVESTIGATION = "investigation", _("Investigation report")
    PLEDGE = "pledge", _("Response of those evaluated")
    LEADERSHIP = "leadership", _("Leaders' remarks")


class SignInMethod(TextChoices):
    LIST = "list", _("From the list")
    CODE = "code", _("By invitation code")
    PAPER = "paper", _("Entered from paper")


class Changed(TextChoices):
    """What changed about a meeting."""

    TITLE = "title", _("Meeting name")
    DAY = "day", _("Meeting date")
    TIME = "time", _("Start time")
    PLACE = "place", _("Place")
    HOST = "host", _("Chair")
    AGENDA = "agenda", _("Deputies on the agenda")
    WRITTEN = "written", _("Deputies who report in writing")
    VOTERS = "voters", _("Number of people who vote")
    ADDRESS = "address", _("Hall network address")
    DEPUTY_NAME = "deputy_name", _("A deputy's name")
    NAME = "name", _("A name on the list")


NAMES = frozenset({Changed.DEPUTY_NAME, Changed.NAME})
