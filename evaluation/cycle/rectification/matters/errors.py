"""Refusals about public matters."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class MatterNotNow(Refusal):
    code = "rectification.matter_not_now"
    what = _("You cannot do this while the matter's status is “%(state)s”.")
    why = _("A matter is assigned to a unit, answered, and then done.")
    now = _("If it is done, clear that tick first. If it has no unit, enter one.")


class EntriesChanged(Refusal):
    code = "rectification.entries_changed"
    what = _("The matter was not changed.")
    why = _("Its opinions have been moved, withdrawn or given another kind.")
    now = _("Reload the page and check the row.")


class BeforeHandingOver(Refusal):
    code = "rectification.before_handing_over"
    what = _("The day was not saved.")
    why = _("The last day and the reply cannot come before the day of assigning, %(day)s.")
    now = _("Correct one of the days.")


class DeputyNeeded(Refusal):
    code = "rectification.deputy_needed"
    what = _("The matter was not given back.")
    why = _("One of its opinions is about nobody.")
    now = _("Under “More”, choose whose problem it is.")


class TooLateToGiveBack(Refusal):
    code = "rectification.too_late_to_give_back"
    what = _("The kind of these opinions can no longer be changed.")
    why = _("The plan is sealed, and its documents count them as they were.")
    now = _("Assign the matter to another unit, or record the reply.")
