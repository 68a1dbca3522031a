"""Tells whoever reads them that opinions wait. It is not stored: the time of a to-do could tell who wrote one."""

from collections.abc import Iterable, Iterator
from operator import attrgetter
from typing import NamedTuple

from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from evaluation.base.core.hooks import PROMPTS
from evaluation.base.core.pages.asks import Ask
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.queries import ARCHIVED, waiting_for
from evaluation.cycle.opinion.states import ABOUT_NOBODY
from evaluation.cycle.plan.states import Participation


class _Waiting(NamedTuple):
    """A waiting opinion, as far as the prompts need it. `about` is the code of its assessment, or `ABOUT_NOBODY`."""

    statement: str
    plan: str
    plan_state: str
    about: str
    participation: str
    has_result: bool


@PROMPTS.register
def about_waiting_opinions(who: Membership) -> Iterator[Ask]:
    if who.role not in {Role.ORGANISER, Role.GROUP_LEADER}:
        return
    sealed, left, readable = [], [], []
    for opinion in _read_waiting(who):
        if opinion.plan_state in ARCHIVED:
            sealed.append(opinion)
        elif opinion.participation == Participation.ACTIVE:
            readable.append(opinion)
        else:
            left.append(opinion)
    # the sheet shows who takes part in a running plan, so these come one after another
    for title, late in ((_("Answer opinions of a sealed year"), sealed), (_("Refer or set aside opinions"), left)):
        if late:
            first = min(late, key=attrgetter("about"))
            yield Ask(title, reverse("opinion_sheet", args=[first.plan], query={"about": first.about}), _waiting(late))
    if readable:
        first = min(readable, key=attrgetter("about"))
        only = {"about": first.about} if all(opinion.about == first.about for opinion in readable) else None
        url = reverse("opinion_sheet", args=[first.plan], query=only)
        is_late = any(opinion.has_result for opinion in readable)  # letters and the seal would go without them
        yield Ask(_("Read and release opinions"), url, _waiting(readable), is_first=is_late)


def _read_waiting(who: Membership) -> Iterator[_Waiting]:
    of_plan = (Coalesce(f"assessment__plan__{name}", f"in_plan__{name}") for name in ("code", "state"))
    of_subject = "assessment__code", "assessment__participation", "assessment__result"
    rows = waiting_for(who).order_by().values_list("pk", "joint_code", *of_plan, *of_subject)
    for pk, joint_code, plan, state, about, participation, result in rows:
        takes_part = participation or Participation.ACTIVE
        yield _Waiting(joint_code or str(pk), plan, state, about or ABOUT_NOBODY, takes_part, result is not None)


def _waiting(opinions: Iterable[_Waiting]) -> str:
    count = len({opinion.statement for opinion in opinions})
    return ngettext("(%(count)s opinion is waiting)", "(%(count)s opinions are waiting)", count) % {"count": count}
