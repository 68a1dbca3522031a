"""Handling units' actions: receive or return, contact the deputies and reply."""

from datetime import date

from django.utils.formats import date_format

from evaluation.base.cases.models import Promise
from evaluation.base.cases.promises import end_open_promise
from evaluation.base.cases.states import Outcome
from evaluation.base.core.recording import (
    acting_department_id,
    backdate,
    happened_on,
    owner_of,
)
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.wording import stored_day
from evaluation.base.roster.models import Membership
from evaluation.work.suggestion.actions.common import (
    check_ahead,
    check_later,
    next_turn,
    notify,
    occasion,
    office,
    signers,
    update_search_index,
)
from evaluation.work.suggestion.actions.numbering import required_reason
from evaluation.work.suggestion.deadlines import reply_deadline, reply_due, restart_clock, return_due
from evaluation.work.suggestion.errors import DayNeeded, TooLateToReturn
from evaluation.work.suggestion.models import Reply, Suggestion
from evaluation.work.suggestion.queries import rules_of
from evaluation.work.suggestion.transitions import (
    ANSWER,
    ASK_FOR_TIME,
    GIVE_BACK,
    GIVE_OPINION,
    RECEIVE,
    RECORD_CONTACT,
)
from evaluation.work.suggestion.wording import ANSWERED, ASKS_LONGER, GIVEN_BACK


@action(RECEIVE)
def receive(*, suggestion: Suggestion, by: Membership) -> Logged[Suggestion]:
    return Logged(suggestion)


@action(GIVE_BACK)
def give_back(*, suggestion: Suggestion, by: Membership, reason: str) -> Logged[Suggestion]:
    """Return a suggestion outside this unit's remit, for the office to reassign. Raises TooLateToReturn."""
    last = return_due(suggestion, rules_of(suggestion))
    if last and happened_on(by) > last:
        raise TooLateToReturn(day=date_format(last, "DATE_FORMAT"))
    notify(suggestion, office(suggestion), GIVEN_BACK, once=occasion(suggestion, "given_back"), department=_name(by))
    suggestion.handlings.all().delete()
    restart_clock(suggestion, happened_on(by))
    return Logged(suggestion, {"words": f"{_name(by)}：{required_reason(reason)}"})


@action(RECORD_CONTACT)
def record_contact(*, suggestion: Suggestion, by: Membership, text: str, in_person: bool = False) -> Logged[Suggestion]:
    """When and how the department talked with the deputies, and what was said (沟通记录)."""
    if in_person:
        suggestion.met_on = happened_on(by)
        suggestion.save(update_fields=["met_on"])
    return Logged(suggestion, {"words": required_reason(text)})


@action(GIVE_OPINION)
def give_opinion(*, suggestion: Suggestion, by: Membership, text: str) -> Logged[Suggestion]:
    """Save a supporting unit's opinion for the lead unit to consider in its reply."""
    suggestion.handlings.filter(department=acting_department_id(by)).update(opinion=required_reason(text))
    return Logged(suggestion, {"words": f"{_name(by)}：{text.strip()}"})


@action(ASK_FOR_TIME)
def ask_for_time(*, suggestion: Suggestion, by: Membership, until: date, reason: str) -> Logged[Suggestion]:
    """Request a deadline extension from the office, with a reason. Raises DayPast, NotLater."""
    check_later(reply_deadline(suggestion, rules_of(suggestion)), until, by)
    suggestion.longer_until = until
    suggestion.save(update_fields=["longer_until"])
    notify(suggestion, office(suggestion), ASKS_LONGER, once=occasion(suggestion, "asks"), department=_name(by))
    return Logged(suggestion, {"words": f"{stored_day(until)}：{required_reason(reason)}"})


@action(ANSWER)
def answer(
    *,
    suggestion: Suggestion,
    by: Membership,
    text: str,
    contact: str,
    answer_class: str = "",
    promise: str = "",
    due_on: date | None = None,
    document_number: str = "",
    is_done: bool = False,
) -> Logged[Suggestion]:
    """Reply to all signers. Outstanding work needs a promise with a due date. Raises DayNeeded, DayPast.

    `is_done`: the problem has been solved. Where the rules have categories, the category says so.
    """
    rules = rules_of(suggestion)
    chosen, last = rules.class_of(answer_class), suggestion.missed_on or reply_due(suggestion, rules)
    if bool(promise.strip()) != bool(due_on) or (chosen and chosen.needs_date and not due_on):
        raise DayNeeded
    next_turn(suggestion, by)
    unit = suggestion.handlings.filter(leads=True).values_list("department", flat=True).first()
    reply = Reply.objects.create(
        suggestion=suggestion,
        turn=suggestion.turn,
        text=required_reason(text),
        contact=clean_text(contact, 80),
        by=by,
        due_on=last,
        document_number=clean_text(document_number, 60),
        answer_class=answer_class,
        letter=chosen.letter if chosen else "",
        class_words=chosen.words if chosen else "",
        department_id=unit,
        promise=clean_text(promise, 200),
        promised_on=due_on,
        is_done=chosen.is_done if chosen else is_done,
    )
    backdate(reply, by)
    update_search_index(suggestion)
    end_open_promise(suggestion.pk, Outcome.REPLACED, happened_on(by))
    if due_on:
        check_ahead(due_on, by)
        backdate(Promise.objects.create(case=suggestion, text=reply.promise, due_on=due_on, department_id=unit), by)
    notify(suggestion, signers(suggestion), ANSWERED, once=f"answered:{suggestion.turn}")
    return Logged(suggestion, {"class": answer_class})


def _name(by: Membership) -> str:
    if owner := owner_of(by):
        return owner.name
    return by.department.name if by.department else by.user.name
