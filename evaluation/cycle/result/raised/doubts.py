"""What the office confirms before opinions go out without those that nobody has read."""

from collections.abc import Sequence

from django.utils.translation import gettext

from evaluation.base.core.wording import join_words
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.result.raised.gathering import RaisedState, everything_raised


def doubts_about_unread(subjects: Sequence[Assessment]) -> list[str]:
    """Return one sentence for all of these about whom something waits; none if nothing does."""
    gathered = everything_raised([about.pk for about in subjects])
    unread = [about for about in subjects if any(raised.state == RaisedState.WAITING for raised in gathered[about.pk])]
    words = gettext("Opinions about %s are waiting to be checked, and are left out until then. Go on without them.")
    return [words % join_words(about.subject.name for about in unread)] if unread else []
