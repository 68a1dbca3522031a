"""Prepare a poll, change it before it opens, or discard it."""

from dataclasses import asdict, replace
from functools import partial
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from django.db import transaction
from django.db.models import Max
from django.utils.translation import gettext as _

from voting.book import admission_text
from voting.box.contents import lock_slips
from voting.box.signatures import sign
from voting.errors import AlreadyIssued, InvalidAddress, InvalidRules, NoSpareSlip, WrongRole
from voting.keys import store as keys
from voting.models import Poll, Question, RollEntry
from voting.queries.figures import surplus
from voting.specs import MAX_QUESTIONS, Actor, QuestionSpec, RollSpec, VoteRules
from voting.states import BEFORE_OPENING, CHART, Role, Rule, SlipStatus, State
from voting.transitions import action, check_role, check_state, log_event, require_reason

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence


# -- Prepare a poll, revise it, or repeat it after voiding: questions, roll and rules.


@transaction.atomic
def prepare_poll(
    *,
    title: str,
    questions: Sequence[QuestionSpec],
    roll: Sequence[RollSpec],
    rules: VoteRules,
    by: Actor,
    hall_address: str = "",
) -> Poll:
    """Create a poll. Raises InvalidRules, and WrongRole for anybody but an organiser."""
    if by.role is not Role.ORGANISER:
        raise WrongRole
    rules.check()
    poll = Poll.objects.create(title=title, hall_address=hall_address, rules=rules.as_facts())
    _create_questions_and_roll(poll, questions, roll)
    log_event(poll, by, "prepare_poll", questions=len(questions), people=len(roll))
    return poll


@action
def revise_poll(
    *,
    poll: Poll,
    by: Actor,
    title: str,
    questions: Sequence[QuestionSpec],
    roll: Sequence[RollSpec],
    rules: VoteRules,
    hall_address: str = "",
) -> None:
    """Replace everything; possible until something is printed. Raises InvalidRules."""
    rules.check()
    poll.title, poll.hall_address, poll.rules = title, hall_address, rules.as_facts()
    poll.questions.all().delete()
    poll.roll.all().delete()
    _create_questions_and_roll(poll, questions, roll)
    log_event(poll, by, "revise_poll", questions=len(questions), people=len(roll))


@action
def new_round(*, poll: Poll, by: Actor) -> Poll:
    """Repeat a void poll with the same questions, roll (with attendance) and rules.

    The void one remains as `previous`. Raises InvalidRules when there is a next round already.
    """
    if Poll.objects.filter(previous=poll).exists():
        raise InvalidRules(error=_("There is already a new round."))
    following = Poll.objects.create(
        title=poll.title,
        hall_address=poll.hall_address,
        rules=poll.rules,
        round=poll.round + 1,
        previous=poll,
    )
    questions, roll = list(poll.questions.all()), list(poll.roll.all())
    for question in questions:
        question.pk, question.poll, question.recused_absent = None, following, 0
    for entry in roll:
        entry.pk, entry.poll, entry.drawn = None, following, False
    Question.objects.bulk_create(questions)
    RollEntry.objects.bulk_create(roll)
    transaction.on_commit(lambda: keys.destroy_all(poll.code))  # a crash after voiding may have left them
    log_event(poll, by, "new_round", round=following.round)
    log_event(following, by, "prepare_poll", questions=len(questions), people=len(roll))
    return following


def _create_questions_and_roll(poll: Poll, questions: Sequence[QuestionSpec], roll: Sequence[RollSpec]) -> None:
    rules = poll.vote_rules
    if rules.ballot.is_plain and not 0 < len(questions) <= MAX_QUESTIONS:
        raise InvalidRules(error=_("A vote must have 1 to 99 questions."))
    if [q.number for q in questions] != list(range(1, len(questions) + 1)):
        raise InvalidRules(error=_("Questions must be numbered 1, 2, 3 and so on."))
    rules.check(len(questions))
    if rules.blank_is == "invalid" and rules.void_scope == "ballot" and any(q.recused for q in questions):
        raise InvalidRules(
            error=_(
                "Anyone required to leave a row blank would spoil their whole ballot. Count blank rows as abstentions"
                " instead."
            )
        )
    refs = [person.ref for person in roll if person.ref]
    if len(refs) != len(set(refs)):
        raise InvalidRules(error=_("The same person is on the list twice."))
    lines = [question for question in questions for _name in rules.ballot.line_names]
    Question.objects.bulk_create(
        Question(poll=poll, **asdict(replace(line, number=number))) for number, line in enumerate(lines, start=1)
    )
    RollEntry.objects.bulk_create(
        RollEntry(poll=poll, order=order, **asdict(person)) for order, person in enumerate(roll, start=1)
    )


# -- The address under which phones in the hall reach this computer.


MAX_LENGTH = 200


@action
def set_hall_address(*, poll: Poll, by: Actor, address: str) -> None:
    """Slips that are printed from now on contain it. Raises InvalidAddress."""
    poll.hall_address = origin_of(address)
    log_event(poll, by, "set_hall_address", address=poll.hall_address)


def origin_of(address: str) -> str:
    """Scheme, host and port of an address that was copied from a browser. Raises InvalidAddress."""
    typed = address.strip()
    if not typed:
        return ""
    try:
        parts = urlsplit(typed)
        is_valid = parts.scheme in {"http", "https"} and bool(parts.hostname) and "@" not in parts.netloc
        origin = f"{parts.scheme}://{parts.netloc}"
        _ = parts.port  # raises ValueError for an invalid port
    except ValueError:
        raise InvalidAddress(address=typed[:MAX_LENGTH]) from None
    if not is_valid or len(origin) > MAX_LENGTH or not origin.isprintable() or any(c in origin for c in ' "<>\\^`{|}'):
        raise InvalidAddress(address=typed[:MAX_LENGTH])
    return origin


# -- What changes after printing without voiding a slip: a further voter, and a subject that is no longer rated.
#
# What printing froze stays as it is. Each change is signed beside it, and is possible as long as the roll can be
# updated.


def _locked(poll: Poll, by: Actor) -> Poll:
    locked, rule = Poll.objects.select_for_update().get(pk=poll.pk), CHART["update_roll"]
    if by.role is not Role.ORGANISER:
        raise WrongRole
    check_role(locked, by, rule)
    check_state(locked, rule)
    return locked


def _save(locked: Poll, poll: Poll) -> None:
    locked.save(update_fields=["signatures", "skipped"])
    vars(poll).update(vars(locked))


@transaction.atomic
def admit_to_roll(*, poll: Poll, by: Actor, person: RollSpec) -> None:
    """Add a voter, or give a guest on the roll a vote. Raises NoSpareSlip once no more can be printed."""
    locked = _locked(poll, by)
    if locked.state not in BEFORE_OPENING and surplus(locked) <= 0:
        raise NoSpareSlip
    guest = locked.roll.exclude(ref="").filter(ref=person.ref).first()
    if guest and guest.may_vote:
        return
    entry = guest or RollEntry(
        poll=locked, order=locked.roll.aggregate(last=Max("order"))["last"] + 1, **asdict(person)
    )
    entry.may_vote = True
    entry.save()
    sign(locked, f"{'entitled' if guest else 'admitted'} {entry.order}", admission_text(entry))
    log_event(locked, by, "admit_to_roll", entry=entry.order)
    _save(locked, poll)


def admitted_refs(poll: Poll) -> set[str]:
    orders = [name.split()[1] for name in poll.signatures if name.startswith(("admitted ", "entitled "))]
    return set(poll.roll.filter(order__in=orders).values_list("ref", flat=True))


@transaction.atomic
def withdraw_admissions(*, poll: Poll, by: Actor, refs: Collection[str]) -> None:
    """Of these, whoever was admitted has no vote after all. Raises AlreadyIssued for somebody who holds a ballot."""
    locked = _locked(poll, by)
    for entry in locked.roll.filter(ref__in=admitted_refs(locked).intersection(refs)):
        if entry.drawn:
            raise AlreadyIssued
        log_event(locked, by, "withdraw_admission", entry=entry.order)
        if locked.signatures.pop(f"admitted {entry.order}", ""):
            entry.delete()
        else:
            del locked.signatures[f"entitled {entry.order}"]
            entry.may_vote = False
            entry.save()
    _save(locked, poll)


@transaction.atomic
def skip_subjects(*, poll: Poll, by: Actor, refs: Collection[str]) -> None:
    """Phones pass over exactly these subjects, whose lines stay blank; over none where that changes a whole ballot."""
    locked = _locked(poll, by)
    subjects = locked.subjects()
    numbers = [number for number, subject in enumerate(subjects, start=1) if subject.ref in refs]
    if locked.vote_rules.needs_every_line or len(numbers) == len(subjects):
        numbers = []
    if (skipped := " ".join(map(str, numbers))) != locked.skipped:
        locked.skipped = skipped
        sign(locked, "skipped", skipped)
        log_event(locked, by, "skip_subjects", subjects=numbers)
        _save(locked, poll)


# -- Take back a poll that was never opened, as when a name on its ballots is wrong days before the meeting.


# No ballot exists yet, and no scrutineer is agreed before the meeting. So the organiser acts alone, as for a batch.
UNOPENED = Rule(within=frozenset({State.PREPARED, State.PRINTED}), roles=frozenset({Role.ORGANISER}))


@transaction.atomic
def discard_poll(*, poll: Poll, by: Actor, reason: str) -> None:
    """Make the poll void and its slips invalid; its log stays. Raises WrongState, WrongRole, ReasonMissing."""
    check_role(poll, by, UNOPENED)
    locked = Poll.objects.select_for_update().get(pk=poll.pk)
    check_state(locked, UNOPENED)
    lock_slips(locked)
    locked.credentials.update(status=SlipStatus.UNUSED)
    log_event(locked, by, "void_poll", reason=require_reason(reason), was=locked.state)
    locked.state = poll.state = State.VOID
    locked.save(update_fields=["state"])
    transaction.on_commit(partial(keys.destroy_all, poll.code))
