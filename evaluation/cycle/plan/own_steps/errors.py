"""The refusals about an office's own steps."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class UnfitStep(Refusal):
    code = "plan.unfit_step"
    what = _("The step was not saved.")
    why = "%(fault)s"
    now = _("Correct this and save again.")


class StepInUse(Refusal):
    code = "plan.step_in_use"
    what = _("The step was not deleted.")
    why = _("Something is recorded on it.")
    now = _("End the step instead. What is recorded stays.")


class StepEnded(Refusal):
    code = "plan.step_ended"
    what = _("Nothing was saved.")
    why = _("This step has been ended.")
    now = _("Restore the step first.")


class StepNotEnded(Refusal):
    code = "plan.step_not_ended"
    what = _("Nothing was saved.")
    why = _("This step has not been ended.")
    now = _("Open the step to see where it stands.")
