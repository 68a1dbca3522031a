"""The office's actions: check, number, assign and follow up suggestions."""

from collections.abc import Collection
from datetime import date

from django.utils import timezone
from django.utils.formats import date_format

from evaluation.base.cases.promises import end_open_promise
from evaluation.base.cases.states import Outcome
from evaluation.base.core.recording import (
    happened_on,
)
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.wording import join_words, stored_day
from evaluation.base.roster.models import Department, Membership
from evaluation.work.duty.kinds import Kind
from evaluation.work.suggestion.actions.days import check_delayed, check_later
from evaluation.work.suggestion.actions.ending import end_unanswered
from evaluation.work.suggestion.actions.notifications import departments, notify, occasion, signers
from evaluation.work.suggestion.actions.numbering import on_record, required_reason, take_number
from evaluation.work.suggestion.actions.raisers import go_on
from evaluation.work.suggestion.actions.searching import update_search_index
from evaluation.work.suggestion.deadlines import longest, reply_deadline, restart_clock
from evaluation.work.suggestion.errors import LongerThanAllowed, NobodyRated, NoMoreTime
from evaluation.work.suggestion.models import Handling, Rating, Suggestion
from evaluation.work.suggestion.queries import open_promise, rules_of
from evaluation.work.suggestion.states import State
from evaluation.work.suggestion.transitions import (
    ACCEPT,
    ASK_FOR_TIME,
    CLOSE_RATING,
    EXPLAIN,
    EXTEND,
    HAND_OVER,
    HANDLE_AGAIN,
    RETURN,
    TAKE_BACK,
    TREAT_AS_LETTER,
)
from evaluation.work.suggestion.wording import (
    A_LETTER,
    AGAIN,
    EXPLAINED,
    FOR_YOU,
    HANDED_OVER,
    LONGER,
    RETURNED,
    TAKEN_BACK,
)


@action(RETURN)
def return_to_change(*, suggestion: Suggestion, by: Membership, reason: str) -> Logged[Suggestion]:
    """Return the suggestion for clarification. Signatures stay valid until the text changes."""
    notify(suggestion, signers(suggestion), RETURNED, once=occasion(suggestion, "returned"))
    return Logged(suggestion, {"words": required_reason(reason)})


@action(TREAT_AS_LETTER)
def treat_as_letter(*, suggestion: Suggestion, by: Membership, reason: str) -> Logged[Suggestion]:
    """Treat an out-of-scope suggestion as a letter, giving the reason (上海 art. 8, 北京 art. 12)."""
    notify(suggestion, signers(suggestion), A_LETTER, once=occasion(suggestion, "letter"))
    end_unanswered(suggestion, by)
    return Logged(suggestion, {"words": required_reason(reason)})


@action(ACCEPT)
def accept(
    *, suggestion: Suggestion, by: Membership, series: str, number: int | None = None, field: str = "",
    is_confidential: bool = False,
) -> Logged[Suggestion]:  # fmt: skip
    """Accept and number the suggestion, and credit the signers' duty records. Raises NumberTaken."""
    suggestion.is_confidential, suggestion.field = is_confidential, clean_text(field, 20)
    suggestion.save(update_fields=["is_confidential", "field"])
    take_number(suggestion, series, number, happened_on(by))
    on_record(suggestion, Kind.SUGGESTION)
    return Logged(suggestion, {"number": suggestion.number})


@action(HAND_OVER)
def hand_over(
    *, suggestion: Suggestion, by: Membership, lead: Department, others: Collection[Department] = ()
) -> Logged[Suggestion]:
    """Assign a lead unit and supporting units. The reply period starts on this day."""
    suggestion.handlings.all().delete()
    beside = [one for one in others if one != lead]
    Handling.objects.bulk_create(
        Handling(suggestion=suggestion, department=one, leads=one == lead) for one in (lead, *beside)
    )
    update_search_index(suggestion)
    suggestion.assigned_in_turn, suggestion.listed_units = suggestion.turn, ""
    suggestion.save(update_fields=["assigned_in_turn", "listed_units"])
    restart_clock(suggestion, happened_on(by))
    once = occasion(suggestion, "handed_over")
    notify(suggestion, signers(suggestion), HANDED_OVER, once=f"{once}:signers", department=lead.name)
    notify(suggestion, departments(suggestion), FOR_YOU, once=once)
    return Logged(suggestion, {"words": join_words([lead, *beside])})


@action(TAKE_BACK)
def take_back(*, suggestion: Suggestion, by: Membership, reason: str) -> Logged[Suggestion]:
    """Cancel an assignment to a wrong or dissolved unit, so that the suggestion can be reassigned."""
    notify(suggestion, departments(suggestion), TAKEN_BACK, once=occasion(suggestion, "taken_back"))
    suggestion.handlings.all().delete()
    restart_clock(suggestion, happened_on(by))
    return Logged(suggestion, {"words": required_reason(reason)})


@action(EXTEND)
def extend(*, suggestion: Suggestion, by: Membership, until: date) -> Logged[Suggestion]:
    """Extend the deadline, once only, and notify the signers. Unless it was asked for in time, the reply stays late.

    Raises DayPast, NotLater, NoMoreTime, LongerThanAllowed.
    """
    rules = rules_of(suggestion)
    deadline, last = reply_deadline(suggestion, rules), longest(suggestion, rules)
    if last is None:
        raise NoMoreTime
    check_later(deadline, until, by)
    if until > last:
        raise LongerThanAllowed(day=date_format(last, "DATE_FORMAT"))
    request = suggestion.steps.filter(action=ASK_FOR_TIME.name).last() if suggestion.longer_until else None
    if deadline.is_late(timezone.localdate(request.at) if request else happened_on(by)):
        suggestion.missed_on = deadline.due_on
    suggestion.extended_to, suggestion.longer_until = until, None
    suggestion.save(update_fields=["extended_to", "longer_until", "missed_on"])
    people = {*signers(suggestion), *departments(suggestion)}
    notify(suggestion, people, LONGER, once=occasion(suggestion, "longer"), date=until)
    return Logged(suggestion, {"words": stored_day(until)})


@action(CLOSE_RATING)
def close_rating(*, suggestion: Suggestion, by: Membership) -> Logged[Suggestion]:
    """Proceed with the ratings so far. Raises NobodyRated if there are none and a signer can still rate.

    If all signers have left, the suggestion is closed without a rating, unless a promise is still to be kept.
    """
    if Rating.objects.filter(signer__suggestion=suggestion, turn=suggestion.turn).exists():
        go_on(suggestion)
    elif signers(suggestion):
        raise NobodyRated
    else:
        suggestion.state = State.PROMISED if open_promise(suggestion) else State.EXPLAINED
        suggestion.save(update_fields=["state"])
    return Logged(suggestion)


@action(HANDLE_AGAIN)
def handle_again(*, suggestion: Suggestion, by: Membership, reason: str) -> Logged[Suggestion]:
    """Send it back to the unit, saying what is missing, and restart the reply period (上海 art. 21, 北京 art. 27)."""
    check_delayed(suggestion, by)
    restart_clock(suggestion, happened_on(by))
    notify(suggestion, departments(suggestion), AGAIN, once=occasion(suggestion, "again"))
    return Logged(suggestion, {"words": required_reason(reason)})


@action(EXPLAIN)
def explain(*, suggestion: Suggestion, by: Membership, reason: str) -> Logged[Suggestion]:
    """Close the suggestion unresolved and explain the office's findings to the signers (上海 art. 21)."""
    notify(suggestion, signers(suggestion), EXPLAINED, once=occasion(suggestion, "explained"))
    end_open_promise(suggestion.pk, Outcome.ENDED, happened_on(by))
    return Logged(suggestion, {"words": required_reason(reason)})
