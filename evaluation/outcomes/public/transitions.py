"""Permissions for managing the public site."""

from django.db.models import Q

from evaluation.base.core.transitions import NOBODY, Condition, Transition
from evaluation.base.core.undoing.way_back import REPEAT, Correction, Undo
from evaluation.base.roster.models import Congress, Deputy, Membership
from evaluation.base.roster.relations import staff
from evaluation.base.roster.states import Role
from evaluation.outcomes.public.errors import NotPublishable
from evaluation.outcomes.public.models import Article
from evaluation.work.suggestion.queries import PUBLIC
from evaluation.work.suggestion.transitions import suggestions


def oneself_or_office(by: Membership) -> Q:
    """Deputies manage their own profile. The office can act for a deputy who consented on paper."""
    if by.role == Role.DEPUTY:
        return Q(pk=by.deputy_id or 0)
    return staff(Role.ORGANISER)(by) if by.role == Role.ORGANISER else NOBODY


SWITCH = Transition(
    "public.switch_parts", rows=Congress.objects.all, who=staff(Role.ORGANISER, congress="pk"), back=REPEAT
)
WRITE = Transition(
    "public.write_article",
    rows=Congress.objects.all,
    who=staff(Role.ORGANISER, congress="pk"),
    back=Undo("public.delete_article"),
)
EDIT = Transition(
    "public.edit_article", rows=Article.objects.select_related("congress").all, who=staff(Role.ORGANISER), back=REPEAT
)
DELETE = Transition(
    "public.delete_article",
    rows=EDIT.rows,
    who=EDIT.who,
    back=Correction("public.write_article"),
)
AGREE = Transition(
    "public.save_profile", rows=Deputy.objects.select_related("congress").all, who=oneself_or_office, back=REPEAT
)
APPROVE = Transition(
    "public.approve_suggestion",
    rows=suggestions,
    who=staff(Role.ORGANISER),
    needs=[Condition(PUBLIC, NotPublishable)],
    back=Correction("public.withhold_suggestion"),
)
WITHHOLD = Transition(
    "public.withhold_suggestion",
    rows=suggestions,
    who=APPROVE.who,
    needs=APPROVE.needs,
    back=Correction("public.approve_suggestion"),
)
