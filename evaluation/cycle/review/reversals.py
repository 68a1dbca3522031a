"""The way back on the page of a review's subject."""

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.undoing.reversals import Reversal, register
from evaluation.cycle.review.actions import remove_step

register(
    Reversal(
        remove_step,
        _("Remove this entry"),
        _("The step counts as not done, and is asked for again. Any text that was entered with it is deleted."),
        page=lambda recorded: reverse("review_subject", args=[recorded.assessment.code]),
        about=lambda recorded: f"{recorded.assessment} · {recorded.get_step_display()}",
    )
)
