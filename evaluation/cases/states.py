from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _


class Outcome(TextChoices):
    """What became of a promise. One whose day has passed and that is still open is overdue: computed, never stored."""

    OPEN = "open", _("Not due yet")
    KEPT = "kept", _("Kept")
    MISSED = "missed", _("Not kept")
    REPLACED = "replaced", _("Replaced by a later reply")
