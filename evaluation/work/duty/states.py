from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _


class ActivityState(TextChoices):
    PLANNED = "planned", _("Planned")
    HELD = "held", _("Held")
    CANCELLED = "cancelled", _("Cancelled")


class Answer(TextChoices):
    """What an invited deputy answered; the office decides about leave."""

    OPEN = "", _("No reply yet")
    COMING = "coming", _("Attending")
    LEAVE_ASKED = "leave_asked", _("Leave requested")
    EXCUSED = "excused", _("Leave granted")
    NOT_EXCUSED = "not_excused", _("Leave refused")


class Presence(TextChoices):
    UNKNOWN = "", _("Not recorded")
    PRESENT = "present", _("Present")
    PARTLY = "partly", _("Late or left early")
    ABSENT = "absent", _("Not present")


THERE = (Presence.PRESENT, Presence.PARTLY)


class Origin(TextChoices):
    """Who created a record."""

    SELF = "self", _("The deputy")
    OFFICE = "office", _("The office")
    SYSTEM = "system", _("Recorded automatically")
    LEDGER = "ledger", _("The office's points ledger")


class RecordState(TextChoices):
    """By default, a deputy's entry is checked twice before it counts (初审, 复核)."""

    CLAIMED = "claimed", _("Awaiting first check")
    CHECKED = "checked", _("Awaiting second check")
    VERIFIED = "verified", _("Verified and counted")
    NOT_COUNTED = "not_counted", _("Does not count")
    DISPUTED = "disputed", _("Disputed by deputy")
    WITHDRAWN = "withdrawn", _("Withdrawn")


UNDECIDED = (RecordState.CLAIMED, RecordState.CHECKED, RecordState.DISPUTED)  # awaiting review


class Reason(TextChoices):
    """Why a record does not count. The first is by far the most frequent (Shigu: 1,100 claimed, 630 verified)."""

    OWN_JOB = "own_job", _("It is part of your day job, not your duty as a deputy")
    TWICE = "twice", _("It has already been recorded")
    NO_EVIDENCE = "no_evidence", _("There is no evidence")
    OTHERS = "others", _("Someone else did it")
    WRONG_KIND = "wrong_kind", _("It is in the wrong category. Enter it again")
    OTHER = "other", _("Another reason")
