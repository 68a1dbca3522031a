from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _


class ExitState(TextChoices):
    """Where an exit case stands. Each state but the first is also the kind of the step that leads to it."""

    OPEN = "open", _("Opened, no step recorded")
    TALKED = "talked", _("Talk held")
    DECIDED = "decided", _("Decided to advise resignation")
    ADVISED = "advised", _("Advised to resign")
    RESIGNED = "resigned", _("Resignation received")
    ACCEPTED = "accepted", _("Resignation accepted")
    CLOSED = "closed", _("Closed without resignation")
    ENDED = "ended", _("Mandate ended by law")


UNDER_WAY = (ExitState.OPEN, ExitState.TALKED, ExitState.DECIDED, ExitState.ADVISED, ExitState.RESIGNED)
ENDING = (ExitState.ACCEPTED, ExitState.ENDED)  # the steps that end the mandate
