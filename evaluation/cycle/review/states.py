from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _


class Step(TextChoices):
    """What the office does about one subject outside the product, and records here with its day."""

    INVESTIGATION = "investigation", _("Investigation report")
    OPINIONS = "opinions", _("Opinions passed on")
    CIRCULATION = "circulation", _("Report sent to members")
    LETTER = "letter", _("Review letter delivered")
    WAIVER = "waiver", _("Closed without another rating")


WITH_TEXT = (Step.INVESTIGATION, Step.WAIVER)
