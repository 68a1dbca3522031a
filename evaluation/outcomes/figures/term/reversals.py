"""The way back on the page of a term."""

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.undoing.reversals import Reversal, register
from evaluation.outcomes.figures.term.actions import take_back_table

register(
    Reversal(
        take_back_table,
        _("The table did not go out"),
        _("Its kept copy is deleted."),
        page=lambda given: reverse("term_table", query={"term": given.term.number}),
    )
)
