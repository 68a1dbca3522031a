from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _


class Outcome(TextChoices):
    """A promise's outcome. Overdue (open and past its due date) is computed, never stored."""

    OPEN = "open", _("Not due yet")
    KEPT = "kept", _("Kept")
    MISSED = "missed", _("Not kept")
    REPLACED = "replaced", _("Replaced by a later reply")
