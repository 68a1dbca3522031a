"""Asks the office for the term of a higher congress whose deputies are on its roster."""

from collections.abc import Iterator

from django.urls import reverse
from django.utils.translation import gettext as _

from evaluation.base.core.hooks import PROMPTS
from evaluation.base.core.pages.asks import Ask
from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.other_terms import first_level_without_term
from evaluation.base.roster.states import Role


@PROMPTS.register
def unknown_term(who: Membership) -> Iterator[Ask]:
    if who.role == Role.ORGANISER and (level := first_level_without_term(who.congress)):
        title = _("Enter the term of the deputies at this level: %(level)s") % {"level": level.label}
        yield Ask(title, reverse("record_other_term", args=[level]), can_wait=True)
