from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class State(TextChoices):
    """The state of a concern. Overdue is not a state: it is computed from `clock_from`."""

    HEARD = "heard", _("Awaiting triage")
    PASSED_ON = "passed_on", _("Forwarded")
    TAKEN_UP = "taken_up", _("Taken up by a deputy as a suggestion")
    REFERRED = "referred", _("Referred to petition office")
    SET_ASIDE = "set_aside", _("Declined")
    ANSWERED = "answered", pgettext_lazy("concern", "Replied")
    SOLVED = "solved", pgettext_lazy("suggestion", "Resolved")


WAITING = (State.HEARD, State.PASSED_ON)  # states with a deadline
OVER = (State.REFERRED, State.ANSWERED, State.SOLVED)


class Channel(TextChoices):
    """How a concern reached the station."""

    DESK = "desk", _("At the desk")
    PHONE = "phone", _("By telephone or message")
    LETTER = "letter", _("In writing")
    WEB = "web", _("By QR code")
