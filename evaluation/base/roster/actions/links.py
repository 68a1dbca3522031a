"""Personal links: printed sign-in cards for people who would not remember a password."""

from datetime import datetime

from django.utils import timezone

from evaluation.base.core.actions import atomic_action
from evaluation.base.core.audit import log_event
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.accounts.links import digest_of, new_secret
from evaluation.base.roster.errors import NotAllowed
from evaluation.base.roster.models import Congress, Membership, PersonalLink, User
from evaluation.base.roster.queries import NEVER_BY_LINK
from evaluation.base.roster.transitions import MAKE_LINK, REVOKE_LINK


@action(MAKE_LINK)
def make_personal_link(
    *, congress: Congress, user: User, expires_at: datetime, by: Membership
) -> Logged[tuple[PersonalLink, str]]:
    """Make a link, valid until `expires_at`, and revoke those made before for the same person here.

    Returns the link and its secret, which is shown on the card and kept nowhere. Raises NotAllowed for somebody
    without a role here and for office accounts.
    """
    roles = set(Membership.objects.filter(user=user, ended_at=None).values_list("congress_id", "role"))
    here = {role for congress_id, role in roles if congress_id == congress.pk}
    if not here or any(role in NEVER_BY_LINK for _congress, role in roles):
        raise NotAllowed(role=by.get_role_display())
    PersonalLink.objects.filter(user=user, congress=congress, revoked_at=None).update(revoked_at=timezone.now())
    secret = new_secret()
    link = PersonalLink.objects.create(
        user=user, congress=congress, digest=digest_of(secret), made_by=by.user, expires_at=expires_at
    )
    return Logged((link, secret), {"user": user.pk}, link)


@action(REVOKE_LINK)
def revoke_personal_link(*, link: PersonalLink, by: Membership) -> Logged[PersonalLink]:
    """Revoke the link of a lost card. Idempotent."""
    if link.revoked_at is not None:
        return Logged(link, facts=None)
    link.revoked_at = timezone.now()
    link.save(update_fields=["revoked_at"])
    return Logged(link, {"user": link.user_id})


@atomic_action
def enter_by_link(*, link: PersonalLink, by: Membership) -> PersonalLink:
    """Log a sign-in by link. The link stays valid. Raises NotAllowed for another user's link."""
    if link.user_id != by.user_id or link.congress_id != by.congress_id:
        raise NotAllowed(role=by.get_role_display())
    log_event(by, "roster.enter_by_link", link)
    return link
