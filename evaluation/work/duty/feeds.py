"""A calendar address works only as long as its reason: the role, the seat and the card."""

from collections.abc import Sequence

from django.db.models import Model

from evaluation.base.core.signals import event_logged
from evaluation.base.roster.accounts.lapsing import in_force
from evaluation.base.roster.models import Mandate, Membership, PersonalLink
from evaluation.base.roster.queries.people import valid_links
from evaluation.base.roster.seats.holding import not_ended
from evaluation.base.roster.states import Role
from evaluation.base.roster.transitions import MAKE_LINK, REVOKE_LINK
from evaluation.work.duty.models import CalendarAddress


def has_feed(member: Membership) -> bool:
    if not member.user.is_active or not in_force().filter(pk=member.pk).exists():
        return False
    if member.role == Role.DEPUTY and not Mandate.objects.filter(not_ended(), deputy=member.deputy_id).exists():
        return False
    cards = PersonalLink.objects.filter(user=member.user_id, congress=member.congress_id)
    by_card_only = not member.user.has_usable_password() and cards.exists()
    return not by_card_only or valid_links().filter(pk__in=cards).exists()


def end_with_card(action: str, targets: Sequence[Model], **_kwargs: object) -> None:
    """Whoever had a card that is revoked or replaced could read the address."""
    if action not in {REVOKE_LINK.name, MAKE_LINK.name}:
        return
    for link in targets:
        if isinstance(link, PersonalLink):
            revoked = PersonalLink.objects.filter(user=link.user_id, congress=link.congress_id).exclude(revoked_at=None)
            CalendarAddress.objects.filter(
                member__user__in=revoked.values("user"), member__congress=link.congress_id
            ).delete()


event_logged.connect(end_with_card)
