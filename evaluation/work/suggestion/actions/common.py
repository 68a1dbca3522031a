"""What the actions on suggestions share: days, notices and the search index."""

from collections.abc import Iterable
from datetime import date

from django.urls import reverse
from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.base.cases.deadlines import Deadline
from evaluation.base.cases.models import CaseText
from evaluation.base.cases.states import Outcome
from evaluation.base.core.free_text.search import pairs_of
from evaluation.base.core.notices import announce
from evaluation.base.core.recording import check_not_before, happened_on
from evaluation.base.core.references import refer
from evaluation.base.core.wording import Fact
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.work.suggestion.errors import DayPast, NotLater, PromiseNotDue
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.privacy import SIGNED_IN_CONFIDENCE
from evaluation.work.suggestion.queries import word_of
from evaluation.work.suggestion.states import State

# -- Checks and changes of days that several actions share.


def check_ahead(day: date, by: Membership) -> None:
    if day < happened_on(by):
        raise DayPast


def check_later(deadline: Deadline, until: date, by: Membership) -> None:
    """Raises DayPast, or NotLater unless `until` gives more time."""
    check_ahead(until, by)
    if deadline.due_on and not deadline.is_extended_by(until):
        raise NotLater(day=date_format(deadline.due_on, "DATE_FORMAT"))


def check_delayed(suggestion: Suggestion, by: Membership) -> None:
    """A promise must have been missed or postponed by the recorded day, too. Raises PromiseNotDue, DayTooEarly."""
    promise = suggestion.promises.filter(outcome=Outcome.OPEN).first() if suggestion.state == State.PROMISED else None
    if promise is None or happened_on(by) > promise.first_due_on:
        return
    if promise.postponed_from is None:
        raise PromiseNotDue
    check_not_before(by, promise.made_at, _("That is the day on which the promise was postponed."))


def next_turn(suggestion: Suggestion, by: Membership) -> None:
    """Start a new round of ratings, with deadlines counted from the day of the reply."""
    suggestion.turn += 1
    suggestion.clock_from = happened_on(by)
    suggestion.save(update_fields=["turn", "clock_from"])


# -- Notifications about suggestions, and their recipients.


def notify(suggestion: Suggestion, to: Iterable[int], text: str, *, once: str, **facts: Fact) -> None:
    """Notify these users about the suggestion. `once` is the deduplication key for the event."""
    announce(
        congress_id=suggestion.congress_id,
        to=to,
        key=f"suggestion:{suggestion.pk}:{once}",
        text=text,
        facts={**refer("title", suggestion), **facts},
        link=reverse("suggestion", args=[suggestion.code]),
    )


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


def _users(found: Iterable[Membership]) -> list[int]:
    return [one.user_id for one in found if one.ended_at is None]


def update_search_index(one: Suggestion) -> None:
    """Rebuild the search index from the text, signers, units and replies. Call whenever any of them changes."""
    names = one.signers.exclude(SIGNED_IN_CONFIDENCE).values_list("mandate__deputy__name", flat=True)
    departments = one.handlings.values_list("department__name", flat=True)
    answers = one.replies.values_list("text", flat=True)
    own = [one.title, one.situation, one.proposal, str(one.number or ""), word_of(one.congress_id)]
    CaseText.objects.update_or_create(case=one, defaults={"pairs": pairs_of(*own, *names, *departments, *answers)})
