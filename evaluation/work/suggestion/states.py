from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

LONGEST_TEXT = 10_000  # characters of each part of a suggestion, of a reply and of a reason


class SuggestionKind(TextChoices):
    """A motion (议案) asks the congress itself to decide; a suggestion asks a department to do something."""

    SUGGESTION = "suggestion", pgettext_lazy("kind of case", "Suggestion")
    MOTION = "motion", pgettext_lazy("kind of case", "Motion")


class State(TextChoices):
    """The state of a suggestion or motion. Overdue is not a state: it is computed from `clock_from`."""

    DRAFT = "draft", _("Being written")
    SUBMITTED = "submitted", _("Being checked by the office")
    NUMBERED = "numbered", _("Accepted, awaiting assignment")
    HANDED_OVER = "handed_over", _("Assigned, awaiting acknowledgement")
    HANDLING = "handling", _("Being handled")
    ANSWERED = "answered", _("Replied, awaiting rating")
    NOT_SATISFIED = "not_satisfied", _("Not satisfied, under review")
    PROMISED = "promised", _("Promised, awaiting action")
    SOLVED = "solved", pgettext_lazy("suggestion", "Resolved")
    CLOSED = "closed", _("Handling completed")  # the deputies accept a reply that solves nothing
    EXPLAINED = "explained", _("Closed with an explanation")
    LETTER = "letter", _("Treated as a letter")
    WITHDRAWN = "withdrawn", pgettext_lazy("suggestion", "Withdrawn")
    MERGED = "merged", _("Merged with another suggestion")
    # Motions only
    REGISTERED = "registered", _("Registered, awaiting presidium decision")
    ON_AGENDA = "on_agenda", _("On the session agenda")
    STUDIED = "studied", _("Under review after the session")
    CONCLUDED = "concluded", _("Decided")


WITH_THE_DEPARTMENT = (State.HANDED_OVER, State.HANDLING, State.PROMISED)
# A promise runs from the reply on, whether or not the deputies have rated it.
FOLLOWING_PROMISE = (State.ANSWERED, State.NOT_SATISFIED, State.PROMISED)
OVER = (State.SOLVED, State.CLOSED, State.EXPLAINED, State.LETTER, State.WITHDRAWN, State.MERGED, State.CONCLUDED)
UNDER_WAY = tuple(state for state in State if state not in OVER)
# States visible to deputies who did not sign. By law, handling must be reported and made public (代表法 art. 51).
ACCEPTED = tuple(state for state in State if state not in {State.DRAFT, State.SUBMITTED, State.LETTER, State.WITHDRAWN})


class Supervision(TextChoices):
    """The body that supervises a key suggestion (重点督办建议)."""

    CHAIR = "chair", _("Chairpersons' meeting or presidium")
    COMMITTEE = "committee", _("Congress committee")


class Decision(TextChoices):
    """What the presidium decides about a motion."""

    AGENDA = "agenda", _("On this session's agenda")
    STUDY = "study", _("Referred to a committee for review after the session")
    SUGGESTION = "suggestion", _("Treated as a suggestion, not a motion")


class Satisfaction(TextChoices):
    SATISFIED = "satisfied", _("Satisfied")
    BASICALLY = "basically", _("Basically satisfied")
    NOT = "not", _("Not satisfied")
