"""Tells the office what waits for approval, while suggestions are on its public pages."""

from collections.abc import Iterator

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from evaluation.base.core.hooks import PROMPTS
from evaluation.base.core.pages.asks import Ask
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.outcomes.public.models import Site
from evaluation.outcomes.public.queries import awaiting_approval
from evaluation.outcomes.public.states import Part


@PROMPTS.register
def to_approve(who: Membership) -> Iterator[Ask]:
    if who.role != Role.ORGANISER:
        return
    is_shown = Site.objects.filter(congress=who.congress_id, parts__has_key=Part.SUGGESTIONS.value).exists()
    if is_shown and (count := awaiting_approval(who.congress_id).count()):
        about = ngettext("(%(count)s is waiting)", "(%(count)s are waiting)", count) % {"count": count}
        yield Ask(_("Approve suggestions for the public pages"), reverse("list_approvals"), about)
