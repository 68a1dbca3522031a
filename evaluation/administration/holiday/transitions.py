"""Who enters holidays. They hold for every office of an installation, so a town cannot change its city's."""

from django.db.models import Q

from evaluation.base.core.transitions import NOBODY, Transition
from evaluation.base.core.undoing.way_back import REPEAT
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.states import Role


def highest_administrator(by: Membership) -> Q:
    return Q(pk=by.congress_id) if by.role == Role.ADMINISTRATOR and by.congress.parent_id is None else NOBODY


ENTER = Transition("holiday.enter_holidays", rows=Congress.objects.all, who=highest_administrator, back=REPEAT)
