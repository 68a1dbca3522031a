"""Tells the office what waits for approval, while suggestions are on its public pages."""

from collections.abc import Iterator

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from evaluation.core.pages.asks import Ask, asks
from evaluation.public.models import Site
from evaluation.public.queries import awaiting_approval
from evaluation.public.states import Part
from evaluation.roster.models import Membership
from evaluation.roster.states import Role


@asks
def to_approve(who: Membership) -> Iterator[Ask]:
    if who.role != Role.ORGANISER:
        return
    is_shown = Site.objects.filter(congress=who.congress_id, parts__has_key=Part.SUGGESTIONS.value).exists()
    if is_shown and (count := awaiting_approval(who.congress_id).count()):
        about = ngettext("(%(count)s is waiting)", "(%(count)s are waiting)", count) % {"count": count}
        yield Ask(_("Approve suggestions for the public pages"), reverse("list_approvals"), about)
