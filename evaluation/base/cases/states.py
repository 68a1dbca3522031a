from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _


class Outcome(TextChoices):
    """What became of a promise. Whether that was in time is its `Standing`."""

    OPEN = "open", _("Awaiting action")
    KEPT = "kept", _("Kept")
    MISSED = "missed", _("Postponed")  # a later row continues it
    REPLACED = "replaced", _("Replaced by a later reply")
    ENDED = "ended", _("Ended with the suggestion")


class Standing(TextChoices):
    """Computed by `promises.with_standing`, never stored."""

    NOT_DUE = "not_due", _("Not due yet")
    OVERDUE = "overdue", _("Overdue and not kept")
    KEPT = "kept", _("Kept on time")
    KEPT_LATE = "kept_late", _("Kept late")
    DROPPED = "dropped", _("Replaced or ended before it was due")
