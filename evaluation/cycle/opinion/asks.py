"""Tells whoever reads them that opinions wait. It is not stored: the time of a to-do could tell who wrote one."""

from collections.abc import Iterator

from django.db.models import Count
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from evaluation.base.core.hooks import PROMPTS
from evaluation.base.core.pages.asks import Ask
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.queries import ARCHIVED, waiting_for
from evaluation.cycle.plan.states import Participation


@PROMPTS.register
def about_waiting_opinions(who: Membership) -> Iterator[Ask]:
    if who.role not in {Role.ORGANISER, Role.GROUP_LEADER}:
        return
    columns = "assessment__code", "assessment__plan__state", "assessment__participation"
    waiting = waiting_for(who).order_by().values_list("assessment__plan__code", *columns)
    counted = list(waiting.annotate(Count("pk"), Count("assessment__result")))
    plans, rows = {row[1]: row[0] for row in counted}, [row[1:5] for row in counted]
    sealed = {code: count for code, state, _part, count in rows if state in ARCHIVED}
    running = [(code, part == Participation.ACTIVE, count) for code, _state, part, count in rows if code not in sealed]
    counts = {code: count for code, takes_part, count in running if takes_part}
    left = {code: count for code, takes_part, count in running if not takes_part}
    # the sheet shows who takes part in a running plan, so these come one after another
    for title, late in ((_("Answer opinions of a sealed year"), sealed), (_("Refer or set aside opinions"), left)):
        if late:
            url = reverse("opinion_sheet", args=[plans[min(late)]], query={"about": min(late)})
            yield Ask(title, url, _waiting(sum(late.values())))
    if counts:
        only = {"about": min(counts)} if len(counts) == 1 else None
        url = reverse("opinion_sheet", args=[plans[min(counts)]], query=only)
        is_late = any(row[1] in counts and row[5] for row in counted)  # letters and the seal would go without them
        yield Ask(_("Read and release opinions"), url, _waiting(sum(counts.values())), is_first=is_late)


def _waiting(count: int) -> str:
    return ngettext("(%(count)s opinion is waiting)", "(%(count)s opinions are waiting)", count) % {"count": count}
