from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _


class ReviewStep(TextChoices):
    """What the office does about one subject outside the product, and records here with its day."""

    INVESTIGATION = "investigation", _("Investigation report")
    OPINIONS = "opinions", _("Opinions passed on")
    CIRCULATION = "circulation", _("Report sent to members")
    LETTER = "letter", _("Review letter delivered")
    WAIVER = "waiver", _("Closed without another rating")


WITH_TEXT = (ReviewStep.INVESTIGATION, ReviewStep.WAIVER)
