from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class State(TextChoices):
    """Where a concern stands. Late is no state: it is computed from the day on which the clock began."""

    HEARD = "heard", _("Awaiting triage")
    PASSED_ON = "passed_on", _("Forwarded")
    TAKEN_UP = "taken_up", _("Taken up by a deputy as a suggestion")
    REFERRED = "referred", _("Referred to petition office")
    SET_ASIDE = "set_aside", _("Declined")
    ANSWERED = "answered", pgettext_lazy("concern", "Replied")
    SOLVED = "solved", pgettext_lazy("suggestion", "Resolved")


WAITING = (State.HEARD, State.PASSED_ON)  # somebody has to do something by a day
OVER = (State.REFERRED, State.ANSWERED, State.SOLVED)


class Way(TextChoices):
    """How it came to the station."""

    DESK = "desk", _("At the desk")
    WEB = "web", _("By QR code")
