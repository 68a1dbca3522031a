"""Refusals raised by appraisal actions."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class AlreadyFinal(Refusal):
    code = "appraisal.already_final"
    what = _("This year's appraisal is final.")
    why = _("Deputies have seen the results.")
    now = _("Make any corrections in next year's appraisal.")


class AppraisalExists(Refusal):
    code = "appraisal.exists"
    what = _("There is already an appraisal for %(year)s.")
    why = _("There is only one appraisal a year.")
    now = _("Open it from the list.")


class Incomplete(Refusal):
    code = "appraisal.incomplete"
    what = _("The appraisal cannot be finalised yet.")
    why = _("These deputies are missing a score from one source: %(names)s.")
    now = _("Import the missing scores from a spreadsheet, then finalise it.")


class BadTable(Refusal):
    code = "appraisal.bad_table"
    status = 422
    what = _("Nothing was imported from the spreadsheet.")
    why = _("%(findings)s")
    now = _("Correct the spreadsheet and choose it again.")
