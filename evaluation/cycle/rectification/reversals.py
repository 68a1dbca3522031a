"""The way back for an item that was carried over."""

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.undoing.reversals import Reversal, page_by_code, register
from evaluation.cycle.rectification.actions.mistakes import take_back_carry_over

register(
    Reversal(
        take_back_carry_over,
        _("Return the item to its earlier year"),
        _("The item is open again in the year that it came from, with any steps and files that were added here."),
        page=page_by_code("item"),
        then=lambda item: reverse("item", args=[item.came_from.code]),
    )
)
