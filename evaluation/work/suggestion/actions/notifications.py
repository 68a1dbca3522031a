"""Notifications about suggestions, and their recipients."""

from collections.abc import Iterable

from django.urls import reverse

from evaluation.base.core.notices import announce
from evaluation.base.core.references import refer
from evaluation.base.core.wording import Fact
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.work.suggestion.models import Suggestion


def notify(suggestion: Suggestion, to: Iterable[int], text: str, *, once: str, **facts: Fact) -> None:
    """Notify these users about the suggestion. `once` is the deduplication key for the event."""
    announce(
        congress_id=suggestion.congress_id, to=to, key=f"suggestion:{suggestion.pk}:{once}", text=text,
        facts={**refer("title", suggestion), **facts}, link=reverse("suggestion", args=[suggestion.code]),
    )  # fmt: skip


def occasion(suggestion: Suggestion, name: str) -> str:
    """A `once` for what can happen to a suggestion several times."""
    return f"{name}:{suggestion.steps.count()}"


def signers(suggestion: Suggestion, *, signed: bool = True) -> list[int]:
    """User IDs of the signers or, with `signed=False`, of those yet to sign."""
    people = suggestion.signers.filter(signed_at__isnull=not signed).values("mandate__deputy")
    return _users(Membership.objects.filter(role=Role.DEPUTY, deputy__in=people))


def departments(suggestion: Suggestion) -> list[int]:
    """User IDs of the handling units' members."""
    handling = suggestion.handlings.values("department")
    return _users(Membership.objects.filter(role=Role.DEPARTMENT, department__in=handling))


def delegation_leaders(suggestion: Suggestion) -> list[int]:
    """User IDs of the delegation's leaders, while its agreement is pending."""
    if suggestion.delegation_id is None or suggestion.delegation_signed_at:
        return []
    return _users(Membership.objects.filter(role=Role.GROUP_LEADER, group=suggestion.delegation_id))


def office(suggestion: Suggestion) -> list[int]:
    return _users(Membership.objects.filter(role=Role.ORGANISER, congress=suggestion.congress_id))


def _users(found: "Iterable[Membership]") -> list[int]:
    return [one.user_id for one in found if one.ended_at is None]
