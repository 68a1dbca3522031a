"""A disputed recording waits on the office's home page."""

from collections.abc import Iterator

from django.urls import reverse
from django.utils.translation import gettext as _

from evaluation.administration.recording.transitions import ANSWER
from evaluation.base.core.hooks import PROMPTS
from evaluation.base.core.pages.asks import Ask
from evaluation.base.roster.models import Membership


@PROMPTS.register
def disputes(who: Membership) -> Iterator[Ask]:
    if not ANSWER.role_may(who):
        return
    disputed = ANSWER.open_to(who).select_related(None).only("code", "owner_name", "deputy")
    for recording in disputed.prefetch_related("deputy"):
        yield Ask(_("Check a disputed entry"), reverse("recording", args=[recording.code]), recording.owner)
