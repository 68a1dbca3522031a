"""The demonstration's accounts, as the terminal lists them."""

from collections.abc import Iterator
from itertools import groupby
from operator import attrgetter

from django.utils.translation import gettext as _

from evaluation.base.core.wording import join_words
from evaluation.base.roster.accounts.demo_accounts import PASSWORD, SEES
from evaluation.base.roster.models import Membership

CODES = {code for code, _role in SEES}


def account_lines() -> Iterator[str]:
    """Yield a heading, then one line for each demonstration account that can sign in, with all its roles."""
    yield _("Demo accounts, all with the password %(password)s:") % {"password": PASSWORD}
    members = Membership.objects.filter(congress__code__in=CODES, ended_at=None, user__is_active=True)
    ordered = members.select_related("user", "congress").order_by("congress", "user", "pk")
    for (congress, user), memberships in groupby(ordered, key=attrgetter("congress", "user")):
        if user.has_usable_password() and not user.must_change_password:
            roles = join_words(member.get_role_display() for member in memberships)
            yield f"  {user.username:<20} {user.name} · {roles} · {congress.name}"
