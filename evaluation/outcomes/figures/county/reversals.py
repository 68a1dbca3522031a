"""The way back from a name that was listed by mistake."""

from django.utils.translation import gettext_lazy as _

from evaluation.base.core.undoing.reversals import Reversal, fixed_page, register
from evaluation.outcomes.figures.county.offices import unlist_office

register(
    Reversal(
        unlist_office,
        _("Take an office off the list"),
        _("No return is expected from it any more. You can list it again."),
        page=fixed_page("subordinates"),
    )
)
