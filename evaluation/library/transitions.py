"""Permissions for the library."""

from django.db.models import Q

from evaluation.core.transitions import NOBODY, Transition
from evaluation.library.models import Text
from evaluation.roster.models import Congress, Membership
from evaluation.roster.relations import staff
from evaluation.roster.states import Role


def reader(by: Membership) -> Q:
    """Allow any deputy. The text's visibility was already checked when it was looked up."""
    return ~NOBODY if by.role == Role.DEPUTY and by.deputy_id else NOBODY


ADD = Transition("library.add_text", rows=Congress.objects.all, who=staff(Role.ORGANISER, congress="pk"))
REMOVE = Transition("library.remove_text", rows=Text.objects.select_related("congress").all, who=staff(Role.ORGANISER))
READ = Transition("library.read_text", rows=Text.objects.select_related("congress").all, who=reader)
