"""Refusals for taking back a step of a case."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class NoStepToTakeBack(Refusal):
    code = "cases.no_step_to_take_back"
    what = _("There is no step to take back.")
    why = _("The last step came from an import, from another case or from an earlier version of the program.")
    now = _("Undo the import, or correct it with one of the actions on its page.")


class StepBuiltOn(Refusal):
    code = "cases.step_built_on"
    what = _("The step was not taken back.")
    why = _("Something has changed since then, or depends on it: an edit, a merger, a rating or a number in use.")
    now = _("Take that back first, or correct it with one of the actions on its page.")
