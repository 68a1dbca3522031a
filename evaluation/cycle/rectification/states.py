from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class ItemState(TextChoices):
    """A rectification item (整改事项): from the problem to its sign-off (销号)."""

    OPEN = "open", _("To be planned")
    UNDER_WAY = "under_way", _("Under way")
    HANDED_IN = "handed_in", _("Submitted for sign-off")
    RETURNED = "returned", _("Returned")
    CLOSED = "closed", _("Signed off")
    CARRIED_OVER = "carried_over", _("Carried over to next year")
    ENDED = "ended", _("Discontinued")  # dropped with a reason, or because the mandate ended


# waiting for the deputy
PLAN_TODO = "rectification.plan_items"  # the kind of to-do that asks for the measures
WITH_THE_DEPUTY = (ItemState.OPEN, ItemState.UNDER_WAY, ItemState.RETURNED)
DONE = (ItemState.CLOSED, ItemState.CARRIED_OVER, ItemState.ENDED)  # in every other state an item is open


class ItemSource(TextChoices):
    OPINION = "opinion", _("Opinion collected")
    QUESTION = "question", _("Question or comment at the meeting")
    REMARK = "remark", _("Ballot comment")
    REVIEW = "review", _("Point in the review letter")
    SELF = "self", _("Identified by the deputy")
    UNSTATED = "unstated", _("Source not stated")
    LAST_YEAR = "last_year", _("Left open last year")


class Outcome(TextChoices):
    """How a problem ends that gets no item of its own."""

    MERGED = "merged", _("Part of another item")
    NOT_TAKEN_UP = "not_taken_up", _("Not taken up")
    NO_PROBLEM = "no_problem", _("Names no problem")


class DisputeState(TextChoices):
    WAITING = "waiting", _("Awaiting the office's check")
    ACCEPTED = "accepted", _("Rectification goes on")
    UPHELD = "upheld", _("Sign-off upheld")
    WITHDRAWN = "withdrawn", _("The voter now says that it is resolved")


MAINTAINED = (DisputeState.WAITING, DisputeState.UPHELD)  # the voter's word stands against the sign-off


class MatterState(TextChoices):
    """A public matter (交办事项): from its wording to the unit's last reply."""

    WORDED = "worded", pgettext_lazy("public matter", "Not handed over")
    HANDED_OVER = "handed_over", pgettext_lazy("public matter", "With the unit")
    DONE = "done", pgettext_lazy("public matter", "Done")
