"""A concern goes back to its station when the suggestion made of it ends without an answer."""

from django.dispatch import receiver

from evaluation.base.cases.links import log_release
from evaluation.base.cases.models import Case
from evaluation.base.cases.signals import ended_unanswered
from evaluation.base.core.recording import happened_on
from evaluation.base.roster.models import Membership
from evaluation.work.station.concerns.sums import sum_up
from evaluation.work.station.models import Concern
from evaluation.work.station.states import State


@receiver(ended_unanswered)
def release_concerns(ended: Case, by: Membership, **_kwargs: object) -> None:
    """The station gets a new period, unless the suggestion was never submitted: a draft does not stop the clock."""
    waiting = Concern.objects.filter(taken_up_as=ended.pk, state=State.TAKEN_UP).order_by("pk")
    for concern in waiting.select_for_update(of=("self",), no_key=True):
        if ended.steps.filter(action="suggestion.submit").exists():
            concern.clock_from = happened_on(by)
        concern.state, concern.taken_up_as, concern.takes_longer = State.HEARD, None, False
        concern.save(update_fields=["state", "taken_up_as", "takes_longer", "clock_from"])
        log_release(concern, by, "station.release")
        sum_up(concern.station_id, concern.made_on.year)
