"""The ways back from a name that was listed by mistake, and from downloads that were wrongly marked."""

from django.utils.translation import gettext_lazy as _

from evaluation.base.core.undoing.reversals import Reversal, fixed_page, register
from evaluation.outcomes.figures.county.offices import unlist_office
from evaluation.outcomes.figures.county.presenters import year_address
from evaluation.outcomes.figures.county.sent import unmark_unsent

register(
    Reversal(
        unlist_office,
        _("Take an office off the list"),
        _("No return is expected from it any more. You can list it again."),
        page=fixed_page("subordinates"),
    ),
    Reversal(
        unmark_unsent,
        _("Take back the mark “not passed on”"),
        _("The files downloaded until then count as passed on again. Results that they would give away are withheld."),
        page=lambda unsent: year_address(unsent.congress, unsent.year),
    ),
)
