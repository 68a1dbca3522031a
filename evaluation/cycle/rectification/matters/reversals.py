"""The page on which the latest step of a public matter is taken back."""

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from evaluation.base.cases.taking_back import latest_in_words
from evaluation.base.core.undoing.reversals import Reversal, register
from evaluation.cycle.rectification.matters.actions.entries import take_back_matter_step
from evaluation.cycle.rectification.matters.transitions import GIVE_BACK, HAND_OVER, JOIN, REPLY, SPLIT, WITHDRAW, WORD

_STEPS = {
    WORD.name: _("Matter reworded"),
    SPLIT.name: _("Matter split"),
    JOIN.name: _("Matters joined"),
    HAND_OVER.name: _("Assigned to a unit"),
    WITHDRAW.name: _("Taken away from its unit"),
    REPLY.name: _("Unit's reply"),
    GIVE_BACK.name: _("Given back as a problem"),
}

LAST_STEP = Reversal(
    take_back_matter_step,
    _("Take back the last step"),
    _("The matter and its opinions are as they were before that step."),
    page=lambda matter: reverse("matters_sheet", args=[matter.plan.code]),
    last=lambda matter: latest_in_words(matter, _STEPS),
)
register(LAST_STEP)
