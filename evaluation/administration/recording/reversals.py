"""The ways back on a recording's page."""

from django.utils.translation import gettext_lazy as _

from evaluation.administration.recording import actions
from evaluation.base.core.undoing.reversals import Reversal, page_by_code, register

register(
    Reversal(
        actions.withdraw_dispute,
        _("Withdraw objection"),
        _("The objection is removed and needs no reply. It can be made again."),
        page=page_by_code("recording"),
        about=lambda _recording: _("Recorded entries"),
    ),
    Reversal(
        actions.take_back_answer,
        _("Take back the reply"),
        _("The objection waits for a reply again. Whoever made it is told your reason."),
        page=page_by_code("recording"),
        about=lambda _recording: _("Recorded entries"),
    ),
)
