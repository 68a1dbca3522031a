"""The way back on the page of a return."""

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.undoing.reversals import Reversal, page_by_code, register
from evaluation.outcomes.figures.returns import actions

register(
    Reversal(
        actions.withdraw_return,
        _("Withdraw this return"),
        _("It is deleted, with the results that it gave. If it replaced an earlier return, that one counts again."),
        page=page_by_code("office_return"),
        then=lambda stored: f"{reverse('subordinates')}?year={stored.year}",
    ),
)
