"""The office's actions on suggestions."""

from collections.abc import Collection
from contextlib import suppress
from datetime import date

from django.db.models import Count, F, Min, Q, QuerySet
from django.utils import timezone
from django.utils.formats import date_format

from documents.errors import Refusal
from evaluation.base.cases.promises import end_open_promise
from evaluation.base.cases.states import Outcome
from evaluation.base.core import todos
from evaluation.base.core.recording import happened_on
from evaluation.base.core.references import refer
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.wording import join_words, stored_day
from evaluation.base.roster.models import Congress, Department, Membership
from evaluation.base.roster.queries.people import system_membership
from evaluation.work.duty.kinds import DutyKind, Part
from evaluation.work.duty.records import adding as records
from evaluation.work.suggestion.actions.common import (
    check_delayed,
    check_later,
    departments,
    notify,
    occasion,
    signers,
    update_search_index,
)
from evaluation.work.suggestion.actions.ending import end_unanswered
from evaluation.work.suggestion.actions.numbering import on_record, required_reason, take_number
from evaluation.work.suggestion.actions.raisers import go_on, source
from evaluation.work.suggestion.deadlines import longest, ratings_awaited_until, reply_deadline, restart_clock
from evaluation.work.suggestion.errors import (
    LongerThanAllowed,
    MergingWouldDisclose,
    NobodyRated,
    NoMoreTime,
    NotTogether,
)
from evaluation.work.suggestion.models import Handling, LocalRules, Rating, Signer, Suggestion
from evaluation.work.suggestion.privacy import title_on_record
from evaluation.work.suggestion.queries import RuleBook, open_promise, rules_of, signers_of
from evaluation.work.suggestion.rules import Rules
from evaluation.work.suggestion.schemes import rules_data
from evaluation.work.suggestion.states import UNDER_WAY, State
from evaluation.work.suggestion.transitions import (
    ACCEPT,
    ASK_FOR_TIME,
    CLOSE_RATING,
    CONFINE,
    EXPLAIN,
    EXTEND,
    HAND_OVER,
    HANDLE_AGAIN,
    MERGE,
    NAME_KEY,
    PUBLISH,
    RETURN,
    SET_RULES,
    TAKE_BACK,
    TREAT_AS_LETTER,
)
from evaluation.work.suggestion.wording import (
    A_LETTER,
    AGAIN,
    CONFINED,
    EXPLAINED,
    FOR_YOU,
    HANDED_OVER,
    KEY,
    LONGER,
    OPENED,
    RETURNED,
    TAKEN_BACK,
    TOGETHER,
)

# -- The office's actions: check, number, assign and follow up suggestions.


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
    *,
    suggestion: Suggestion,
    by: Membership,
    series: str,
    number: int | None = None,
    field: str = "",
    is_confidential: bool = False,
) -> Logged[Suggestion]:
    """Accept and number the suggestion, and credit the signers' duty records. Raises NumberTaken."""
    suggestion.is_confidential, suggestion.field = is_confidential, clean_text(field, 20)
    suggestion.save(update_fields=["is_confidential", "field"])
    take_number(suggestion, series, number, happened_on(by))
    on_record(suggestion, DutyKind.SUGGESTION)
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


# -- Office actions outside the main workflow: merging, and marking as key, confidential or published.


TAKES_OTHERS = (State.NUMBERED, State.HANDED_OVER, State.HANDLING)


@action(MERGE)
def merge(*, suggestion: Suggestion, by: Membership, into: int) -> Logged[Suggestion]:
    """Merge into suggestion number `into` of the same session (并案). The signers receive and rate its reply.

    Raises NotTogether, MergingWouldDisclose.
    """
    same = Suggestion.objects.filter(term=suggestion.term_id, kind=suggestion.kind, series=suggestion.series)
    open_ones = same.exclude(pk=suggestion.pk).filter(state__in=TAKES_OTHERS)
    main = open_ones.select_for_update(of=("self",), no_key=True).filter(number=into).first()
    if main is None:
        raise NotTogether(number=into)
    known = set(main.signers.values_list("mandate", flat=True))
    adds_readers = not known.issuperset(signer.mandate_id for signer in signers_of(suggestion))
    if suggestion.is_confidential != main.is_confidential or (main.is_confidential and adds_readers):
        raise MergingWouldDisclose(number=into)
    Signer.objects.bulk_create(
        Signer(suggestion=main, mandate=one.mandate, signed_at=one.signed_at, by_merger=True)
        for one in signers_of(suggestion)
        if one.mandate_id not in known
    )
    update_search_index(main)
    suggestion.merged_into = main
    suggestion.save(update_fields=["merged_into"])
    suggestion.merged.update(merged_into=main)
    notify(suggestion, signers(suggestion), TOGETHER, once=occasion(suggestion, "merged"), **refer("other", main))
    return Logged(suggestion, {"words": f"第{main.number}号"})


@action(NAME_KEY)
def name_key(*, suggestion: Suggestion, by: Membership, supervision: str, supervisor: str) -> Logged[Suggestion]:
    """Mark as a key suggestion (重点督办), name its supervisor and credit the signers' duty records."""
    suggestion.supervision, suggestion.supervisor = supervision, clean_text(supervisor, 40)
    suggestion.save(update_fields=["supervision", "supervisor"])
    credit_key_signers(suggestion, happened_on(by))
    people = {*signers(suggestion), *departments(suggestion)}
    notify(suggestion, people, KEY, once=occasion(suggestion, "key"), name=suggestion.supervisor)
    return Logged(suggestion, {"words": suggestion.supervisor})


def credit_key_signers(suggestion: Suggestion, day: date) -> None:
    for signer in signers_of(suggestion):
        records.record(
            mandate=signer.mandate,
            kind=DutyKind.KEY_SUGGESTION,
            day=day,
            title=title_on_record(suggestion),
            source=f"{source(signer)}:key",
            part=Part.LEAD if signer.leads else Part.CO_SIGNER,
        )


@action(CONFINE)
def confine(*, suggestion: Suggestion, by: Membership, is_confidential: bool) -> Logged[Suggestion]:
    """Set or clear confidentiality. Signers and units are notified, so they know whether they can discuss it."""
    if suggestion.is_confidential != is_confidential:
        people = {*signers(suggestion), *departments(suggestion)}
        text = CONFINED if is_confidential else OPENED
        notify(suggestion, people, text, once=occasion(suggestion, "confined"))
    suggestion.is_confidential = is_confidential
    suggestion.save(update_fields=["is_confidential"])
    sources = [source(signer) + key for signer in suggestion.signers.all() for key in ("", ":key")]
    records.retitle(sources, title_on_record(suggestion))
    return Logged(suggestion, {"confidential": is_confidential})


@action(PUBLISH)
def publish(*, suggestion: Suggestion, by: Membership) -> Logged[Suggestion]:
    """Record that the reply has been published on the office's or the unit's public page."""
    suggestion.published_on = happened_on(by)
    suggestion.save(update_fields=["published_on"])
    return Logged(suggestion)


@action(SET_RULES)
def set_rules(*, congress: Congress, by: Membership, rules: Rules, since: date | None = None) -> Logged[LocalRules]:
    """Apply new rules from today. Earlier versions are kept for deadlines already running.

    `since`: they have been in force from that earlier day, so they also replace the versions entered after it.
    """
    today = timezone.localdate()
    first = min(since or today, today)
    later = LocalRules.objects.filter(congress=congress, since__gt=first).values_list("since", flat=True)
    for day in sorted({first, *later}):
        new = LocalRules.objects.create(congress=congress, since=day, data=rules_data(rules), by=by)
    if first < today:
        running = Suggestion.objects.filter(congress=congress, state__in=UNDER_WAY, clock_from__gte=first)
        todos.refresh(Suggestion, running.values_list("pk", flat=True))
    return Logged(new, {"key": rules.key, "since": first.isoformat()}, new)


# -- Joint suggestions go on without the ratings that did not come in time.


def partly_rated() -> QuerySet[Suggestion]:
    return Suggestion.objects.filter(state=State.ANSWERED, signers__ratings__turn=F("turn"))


def close_overdue_ratings(congress: Congress) -> None:
    book, today = RuleBook(congress.pk), timezone.localdate()
    waiting = partly_rated().filter(congress=congress).defer("situation", "proposal")
    rated = {"first": Min("signers__ratings__made_at"), "by_lead": Count("signers", Q(signers__leads=True))}
    for suggestion in waiting.annotate(**rated):
        rules = book.on(suggestion.clock_from)
        until = ratings_awaited_until(suggestion, rules, timezone.localdate(vars(suggestion)["first"]))
        if (until and until < today) or (rules.lead_decides and vars(suggestion)["by_lead"]):
            with suppress(Refusal):  # it has moved on meanwhile
                close_rating(suggestion=suggestion, by=system_membership(congress))
