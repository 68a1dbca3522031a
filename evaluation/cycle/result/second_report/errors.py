"""Refusals to set up or waive a second report."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class NoSecondReport(Refusal):
    code = "result.no_second_report"
    what = _("Nothing was changed.")
    why = _("No second report is due. It follows a poor result that was told, and only if the plan provides for it.")
    now = _("Open the result to see what follows it.")


class NotAfterFirstReport(Refusal):
    code = "result.not_after_first_report"
    status = 422
    what = _("The meeting was not saved.")
    why = _("The first report was on %(day)s.")
    now = _("Choose a later day.")
