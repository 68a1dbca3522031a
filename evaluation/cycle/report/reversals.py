"""The ways back on a report's page."""

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.undoing.reversals import Reversal, register
from evaluation.cycle.report.actions import remove_original, take_back_extension, take_back_review, take_back_waiver
from evaluation.cycle.report.models import DutyReport


def _page(report: DutyReport) -> str:
    return reverse("report", args=[report.assessment.code])


register(
    Reversal(
        take_back_review,
        _("Take back the review"),
        _("The report is as it was before it was last accepted or returned. Comments on passages stay."),
        page=_page,
    ),
    Reversal(
        remove_original,
        _("Remove the added original"),
        _("The file is deleted. The text and its review stay."),
        page=_page,
    ),
    Reversal(take_back_waiver, _("Take back the waiver"), _("The revised report is owed again."), page=_page),
    Reversal(
        take_back_extension,
        _("Take back the extension"),
        _("The deadline in the plan holds again. You can then give another one."),
        page=_page,
    ),
)
