from django.db.models import QuerySet
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from evaluation.base.cases.models import CaseText
from evaluation.base.core.free_text.search import TextSearch
from evaluation.base.core.pages.site_map import (
    Chapter,
    Hit,
    MenuArea,
    OptionalArea,
    add_guide,
    add_menu_entry,
    add_search,
)
from evaluation.base.roster.accounts.audiences import LEADERS
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.queries import visible_to, word_of


def texts(by: Membership, typed: str) -> TextSearch:
    return TextSearch(CaseText, typed, [word_of(by.congress_id)])


def search(by: Membership, typed: str) -> QuerySet[Suggestion]:
    return visible_to(by).filter(texts(by, typed).matches()).select_related(None)


def hit(suggestion: Suggestion) -> Hit:
    return Hit(suggestion.title, reverse("suggestion", args=[suggestion.code]), suggestion.get_state_display())


AREA = MenuArea(_("Suggestions"), order=40, icon="speech")

OPTIONAL = OptionalArea(
    "suggestions",
    _("Suggestions"),
    _("Deputies' suggestions and motions, from receipt to reply and rating."),
    lambda congress: [Suggestion.objects.filter(congress=congress)],
)
add_menu_entry(
    AREA,
    "suggestions",
    _("Suggestions"),
    LEADERS | {Role.DEPUTY, Role.DEPARTMENT},
    optional=OPTIONAL,
    papers=(
        "suggestion_sheet",
        "hand_over_list",
        "hand_over_notice",
        "suggestion_reply",
        "suggestion_feedback",
        "suggestion_reminder",
        "handling_report",
    ),
)
add_search(_("Suggestions"), "suggestions", search, hit, order=20, texts=texts)
add_guide(Chapter.ALL_YEAR, "handle-suggestions", order=40, paths=["suggestions", "departments"])
