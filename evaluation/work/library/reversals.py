"""The ways back on the pages of a text and its readers."""

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.undoing.reversals import Reversal, fixed_page, page_by_code, register
from evaluation.work.library import actions

register(
    Reversal(
        actions.withdraw_text,
        _("Withdraw from library"),
        _("Deputies have read it. It is removed, and reading it no longer counts on their duty records."),
        page=page_by_code("text"),
        then=fixed_page("library"),
    ),
    Reversal(
        actions.take_back_reading,
        _("Mark as unread"),
        _("It counts as unread again, also on the duty record."),
        page=lambda reading: reverse("text", args=[reading.text.code]),
        about=lambda reading: reading.mandate.deputy.distinct_name,
    ),
)
