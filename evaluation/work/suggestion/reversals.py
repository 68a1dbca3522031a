"""The ways back on a suggestion's page."""

from django.utils.translation import gettext_lazy as _

from evaluation.base.cases.taking_back import latest_in_words
from evaluation.base.core.undoing.reversals import Reversal, fixed_page, page_by_code, register
from evaluation.work.suggestion.actions.taking_back import delete_suggestion, take_back_step
from evaluation.work.suggestion.wording import STEPS

register(
    Reversal(
        take_back_step,
        _("Take back the last step"),
        _(
            "The suggestion returns to where it was, and signers and units are told. Whatever was released when it "
            "ended, such as a merged suggestion, goes on by itself."
        ),
        page=page_by_code("suggestion"),
        last=lambda suggestion: latest_in_words(suggestion, STEPS),
    ),
    Reversal(
        delete_suggestion,
        _("Delete suggestion"),
        _("For a draft or a duplicate. Its text, signatures, photos and scans are deleted."),
        page=page_by_code("suggestion"),
        then=fixed_page("suggestions"),
    ),
)
