"""An open item can be raised as a suggestion anew when its first one ends without an answer."""

from django.dispatch import receiver

from evaluation.base.cases.links import log_release
from evaluation.base.cases.models import Case
from evaluation.base.cases.signals import ended_unanswered
from evaluation.base.roster.models import Membership
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.states import DONE


@receiver(ended_unanswered)
def release_items(ended: Case, by: Membership, **_kwargs: object) -> None:
    waiting = Item.objects.filter(taken_up_as=ended.pk).exclude(state__in=DONE).order_by("pk")
    for item in waiting.select_for_update(of=("self",), no_key=True):
        item.taken_up_as = None
        item.save(update_fields=["taken_up_as"])
        log_release(item, by, "rectification.release_item", "所提代表建议未继续办理，本项仍须整改。")
