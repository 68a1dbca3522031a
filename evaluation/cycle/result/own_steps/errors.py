"""The refusals of a record on an own step."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class NotConcerned(Refusal):
    code = "result.not_concerned"
    what = _("Nothing was saved.")
    why = _("The step does not concern this row any more.")
    now = _("Open the step to see where it stands.")


class UnknownOutcome(Refusal):
    code = "result.unknown_outcome"
    what = _("Nothing was saved.")
    why = _("The outcome is missing, or is not one of the step's.")
    now = _("Choose an outcome from the list.")
