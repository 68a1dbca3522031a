"""The ways back on the page of an archive."""

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.undoing.reversals import Reversal, page_by_code, register
from evaluation.cycle.archive.actions.supplements import take_back_upward, withdraw_supplement

register(
    Reversal(
        take_back_upward,
        _("Take back the record of the report"),
        _("For a report that was not sent after all. It is a to-do again. Sealed bundles and issued letters stay."),
        page=page_by_code("archive"),
    ),
    Reversal(
        withdraw_supplement,
        _("Withdraw supplement"),
        _("Its file stays, marked as withdrawn. Its documents can be replaced and sealed in a new supplement."),
        page=lambda supplement: reverse("archive", args=[supplement.bundle.plan.code]),
        about=lambda supplement: f"{supplement.number}. {supplement.reason}",
    ),
)
