from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class AppraisalState(TextChoices):
    OPEN = "open", pgettext_lazy("appraisal", "In progress")
    FINAL = "final", pgettext_lazy("appraisal", "Finalised")


class Unreported(TextChoices):
    """How it counts that a deputy was due to report and did not."""

    OPEN = "open", _("Was due to report and did not: for the office to decide")
    ZERO = "zero", _("Was due to report and did not: that part counts as 0")
    LEFT_OUT = "left_out", _("Was due to report and did not: appraised by the other sources")


class Honour(TextChoices):
    """Where a deputy stands under a quota of honours."""

    WITHIN = "within", _("For commendation")
    TIED = "tied", _("Tied for the last place")
    # only in appraisals that were final in release 0.6.0
    CHOSEN = "chosen", _("Tied for the last place: commended")
    PASSED = "passed", _("Tied for the last place: not commended")


COMMENDED = (Honour.WITHIN, Honour.CHOSEN)
