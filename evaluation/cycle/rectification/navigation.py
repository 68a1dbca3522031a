from django.db.models import QuerySet
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.pages.site_map import (
    EVALUATION,
    Hit,
    add_menu_entry,
    add_search,
    link_guide,
    link_stage,
)
from evaluation.base.core.tables import word_filter
from evaluation.base.roster.accounts.audiences import LEADERS
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.queries import visible_to


def search(by: Membership, typed: str) -> QuerySet[Item]:
    matching = visible_to(by).filter(word_filter("problem__icontains", typed))
    items = matching.select_related(None).select_related("assessment__mandate__deputy")
    return items.order_by("-assessment__plan__year", "-pk")  # by id alone, a whole city would be read


def hit(item: Item) -> Hit:
    about = f"{item.assessment.subject.name} · {item.get_state_display()}"
    return Hit(item.title, reverse("item", args=[item.code]), about)


add_menu_entry(
    EVALUATION, "list_items", _("Rectification"), LEADERS | {Role.DEPUTY}, order=60, stage=Stage.RECTIFICATION
)
add_search(_("Rectification"), "list_items", search, hit, order=50)
link_guide("follow-up-results", paths=["rectification"])
link_stage(Stage.RECTIFICATION, paths=["rectification", "earlier-problems"])
