"""Search among concerns. The index holds only what all their readers see; people's numbers are looked up apart."""

import re

from django.db.models import Q

from evaluation.base.cases.models import CaseText
from evaluation.base.core.free_text.personal_details import masked
from evaluation.base.core.free_text.search import TextSearch, pairs_of
from evaluation.base.roster.models import Membership
from evaluation.work.station.models import Concern
from evaluation.work.station.privacy import calls_back
from evaluation.work.station.queries import words_for, words_of

NUMBER = re.compile(r"\d[\d -]{6}|@")  # seven digits, as in a local number, or an email address


def index_concern(concern: Concern) -> None:
    CaseText.objects.create(case=concern, pairs=pairs_of(masked(concern.text), *words_of(concern.station)))


def texts(by: Membership, typed: str) -> TextSearch:
    return TextSearch(CaseText, typed, words_for(by))


def matches(by: Membership, typed: str) -> Q:
    """For `concerns_visible_to`."""
    in_text = texts(by, typed).matches()
    if not NUMBER.search(typed):
        return in_text
    return in_text | (calls_back(by) & (Q(text__icontains=typed) | Q(phone__contains=typed)))
