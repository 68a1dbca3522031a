from django.db.models import QuerySet
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.free_text.search import TextSearch
from evaluation.base.core.pages.site_map import (
    DUTIES,
    Hit,
    OptionalArea,
    add_menu_entry,
    add_search,
    link_guide,
)
from evaluation.base.roster.accounts.audiences import EVERYBODY
from evaluation.base.roster.models import Membership
from evaluation.work.library.models import Text, TextWords
from evaluation.work.library.queries import texts_of, texts_visible_to


def texts(_by: Membership, typed: str) -> TextSearch:
    return TextSearch(TextWords, typed)


def search(by: Membership, typed: str) -> QuerySet[Text]:
    return texts_visible_to(by).filter(texts(by, typed).matches(), is_current=True).distinct()


def hit(text: Text) -> Hit:
    return Hit(text.title, reverse("text", args=[text.code]))


OPTIONAL = OptionalArea(
    "library", _("Library"), _("Laws and other texts for deputies to read."), lambda congress: [texts_of(congress)]
)
add_menu_entry(DUTIES, "library", _("Library"), EVERYBODY, order=90, optional=OPTIONAL)
add_search(_("Library"), "library", search, hit, order=70, texts=texts)
link_guide("keep-duty-records", paths=["library"])
