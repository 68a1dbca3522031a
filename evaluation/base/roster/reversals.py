"""The ways back on the pages of deputies, units and congresses."""

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.undoing.reversals import Reversal, fixed_page, register
from evaluation.base.roster.actions.mistakes import delete_department, delete_deputy, withdraw_congress
from evaluation.base.roster.actions.other_terms import take_back_other_term

register(
    Reversal(
        delete_deputy,
        _("Entered by mistake? Delete from the roster"),
        _("The person, the mandate and an unused account are deleted. This works only while nothing refers to them."),
        page=lambda deputy: reverse("deputy", args=[deputy.pk]),
        then=fixed_page("deputies"),
    ),
    Reversal(
        delete_department,
        _("Delete a unit entered by mistake"),
        _("The unit and its contacts' unused accounts are deleted. This works only while nothing refers to them."),
        page=fixed_page("departments"),
    ),
    Reversal(
        take_back_other_term,
        _("Delete a term entered by mistake"),
        _("Deputies who left office when it began are in office again."),
        page=fixed_page("terms"),
    ),
    Reversal(
        withdraw_congress,
        _("Withdraw a congress set up by mistake"),
        _("Its roles end and it leaves every list. You can set it up again with the same code."),
        page=fixed_page("congresses"),
    ),
)
