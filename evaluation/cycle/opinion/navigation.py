from django.db.models import Exists, OuterRef, QuerySet
from django.urls import reverse
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from evaluation.base.core.pages.site_map import (
    EVALUATION,
    Chapter,
    Hit,
    add_guide,
    add_menu_entry,
    add_search,
    link_stage,
)
from evaluation.base.core.tables import LONGEST, word_filter
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import LATEST_FIRST, in_raw_words, read_by, reviewed_by, visible_to
from evaluation.cycle.plan.states import Stage


def search(by: Membership, typed: str) -> QuerySet[Opinion]:
    matching = visible_to(by).filter(word_filter("text__icontains", typed) | in_raw_words(by, typed))
    opinions = matching.select_related("assessment__mandate__deputy")
    followed = read_by(by).filter(pk=OuterRef("assessment")) & reviewed_by(by)
    opinions = opinions.annotate(is_followed=Exists(followed))
    return opinions.order_by(*LATEST_FIRST)


def hit(opinion: Opinion) -> Hit:
    """It leads the office to the page that follows it to its end, and anybody else to the list."""
    if opinion.assessment and getattr(opinion, "is_followed", False):
        page = reverse("moderate_opinions", args=[opinion.assessment.code])
    else:
        page = reverse("list_opinions", query={"q": opinion.text[:LONGEST]})
    return Hit(Truncator(opinion.text).chars(60), page, opinion.subject_name)


COLLECTORS = {Role.ORGANISER, Role.GROUP_LEADER, Role.COLLECTOR}
LABEL = pgettext_lazy("menu", "Opinions")

add_menu_entry(EVALUATION, "list_opinions", LABEL, COLLECTORS, order=40, stage=Stage.OPINIONS)
add_menu_entry(EVALUATION, "my_opinions", LABEL, {Role.DEPUTY}, order=40, stage=Stage.OPINIONS)
add_search(_("Opinions collected"), "list_opinions", search, hit, order=40)
add_guide(Chapter.EVALUATION, "collect-opinions", order=30, paths=["opinions", "posters"])
link_stage(Stage.OPINIONS, paths=["opinions", "posters"])
