from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _


class ActivityState(TextChoices):
    PLANNED = "planned", _("Planned")
    HELD = "held", _("Held")
    CANCELLED = "cancelled", _("Cancelled")


class Answer(TextChoices):
    """What an invited deputy answered; the office decides about leave."""

    OPEN = "", _("No answer yet")
    COMING = "coming", _("Coming")
    LEAVE_ASKED = "leave_asked", _("Asks for leave")
    EXCUSED = "excused", _("Leave granted")
    NOT_EXCUSED = "not_excused", _("Leave not granted")


class Presence(TextChoices):
    UNKNOWN = "", _("Not known")
    PRESENT = "present", _("Present")
    PARTLY = "partly", _("Late or left early")
    ABSENT = "absent", _("Not there")


THERE = (Presence.PRESENT, Presence.PARTLY)


class Origin(TextChoices):
    """Who put a record down."""

    SELF = "self", _("The deputy")
    OFFICE = "office", _("The office")
    SYSTEM = "system", _("Taken over from other work")


class RecordState(TextChoices):
    """What a deputy adds is checked twice before it counts (初审, 复核)."""

    CLAIMED = "claimed", _("Waits for the first check")
    CHECKED = "checked", _("Waits for the recheck")
    VERIFIED = "verified", _("Counts")
    NOT_COUNTED = "not_counted", _("Does not count")
    DISPUTED = "disputed", _("The deputy objects")
    WITHDRAWN = "withdrawn", _("Withdrawn")


UNDECIDED = (RecordState.CLAIMED, RecordState.CHECKED, RecordState.DISPUTED)  # somebody has to look at it


class Reason(TextChoices):
    """Why a record does not count. The first is by far the most frequent (Shigu: 1,100 claimed, 630 verified)."""

    OWN_JOB = "own_job", _("It belongs to the day job, not to the duty of a deputy")
    TWICE = "twice", _("It is on record already")
    NO_EVIDENCE = "no_evidence", _("Nothing shows that it took place")
    OTHERS = "others", _("Others did it")
    WRONG_KIND = "wrong_kind", _("It is of another kind: please enter it again")
    OTHER = "other", _("Another reason")
