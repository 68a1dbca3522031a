"""To-dos for suggestions, with their assignees and deadlines."""

from collections.abc import Iterator, Sequence

from django.db.models import prefetch_related_objects
from django.utils.translation import gettext_lazy as _

from evaluation.base.cases.deadlines import earliest
from evaluation.base.cases.models import Promise
from evaluation.base.core import todos
from evaluation.base.core.models import Todo
from evaluation.base.core.todos import Reminders, Subject, TodoKind, Who
from evaluation.base.roster.states import Role
from evaluation.work.suggestion.deadlines import after_months, due_on, return_due
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.queries import RuleBook, open_promises
from evaluation.work.suggestion.states import FOLLOWING_PROMISE, State, SuggestionKind

SIGN = TodoKind("suggestion.sign", _("Read and co-sign a suggestion"), "suggestion", ("suggestion.sign",))
REWRITE = TodoKind("suggestion.rewrite", _("Edit and resubmit your suggestion"), "suggestion", ("suggestion.submit",))
CHECK = TodoKind(
    "suggestion.check",
    _("Check a suggestion"),
    "suggestion",
    ("suggestion.accept", "suggestion.return", "suggestion.treat_as_letter"),
)
HAND_OVER = TodoKind("suggestion.hand_over", _("Assign a suggestion"), "suggestion", ("suggestion.hand_over",))
RECEIVE = TodoKind(
    "suggestion.receive", _("Acknowledge a suggestion"), "suggestion", ("suggestion.receive", "suggestion.give_back")
)
OPINION = TodoKind("suggestion.opinion", _("Send comments to lead unit"), "suggestion", ("suggestion.give_opinion",))
ANSWER = TodoKind("suggestion.answer", _("Reply to a suggestion"), "suggestion", ("suggestion.answer",))
GRANT = TodoKind("suggestion.grant", _("Decide on an extension"), "suggestion", ("suggestion.extend",))
POSTPONE = TodoKind(
    "suggestion.postpone",
    _("Decide on postponing a promise"),
    "suggestion",
    ("suggestion.postpone", "suggestion.refuse_postponement"),
)
RATE = TodoKind("suggestion.rate", _("Rate the handling"), "suggestion", ("suggestion.rate",))
STUDY = TodoKind(
    "suggestion.study",
    _("Look into why deputies are not satisfied"),
    "suggestion",
    ("suggestion.handle_again", "suggestion.explain"),
)
DELIVER_PROMISE = TodoKind(
    "suggestion.keep",
    _("Deliver a promise and notify deputies"),
    "suggestion",
    ("suggestion.keep_promise", "suggestion.move_promise"),
)

REGISTER = TodoKind(
    "suggestion.register", _("Check a motion"), "suggestion", ("suggestion.register", "suggestion.return")
)
AGREE = TodoKind(
    "suggestion.agree", _("Confirm whether your delegation agrees"), "suggestion", ("suggestion.sign_as_delegation",)
)
ADVISE = TodoKind("suggestion.advise", _("Comment on a motion"), "suggestion", ("suggestion.advise",))
DECIDE = TodoKind(
    "suggestion.decide", _("Record the presidium's decision on a motion"), "suggestion", ("suggestion.decide",)
)
CONCLUDE = TodoKind(
    "suggestion.conclude", _("Record the resolution on a motion"), "suggestion", ("suggestion.conclude",)
)

OFFICE = {
    State.SUBMITTED: CHECK,
    State.NUMBERED: HAND_OVER,
    State.NOT_SATISFIED: STUDY,
    State.REGISTERED: DECIDE,
    State.ON_AGENDA: CONCLUDE,
    State.STUDIED: CONCLUDE,
}
REMINDERS = Reminders(before=(10, 3), after=(1, 10))  # our choice, as no regulation sets them
Asked = tuple[TodoKind, Who, str]  # the string distinguishes to-dos of the same kind


def suggestion_todos(suggestions: Sequence[Suggestion]) -> Iterator[Todo]:
    books = {pk: RuleBook(pk) for pk in {one.congress_id for one in suggestions}}
    prefetch_related_objects(suggestions, "handlings", "signers__mandate", "signers__ratings")
    promises = open_promises([one for one in suggestions if one.state in FOLLOWING_PROMISE])
    for one in suggestions:
        rules = books[one.congress_id].on(one.clock_from)
        usual = due_on(one, rules)
        days = {
            RECEIVE: earliest(return_due(one, rules), usual),
            OPINION: after_months(one.clock_from, rules.co_opinion_months),
            DELIVER_PROMISE: promises[one.pk].due_on if one.pk in promises else None,
            GRANT: None,
            POSTPONE: None,
        }
        for kind, who, part in (*_asked(one), *_of_promise(one, promises.get(one.pk))):
            yield kind.ask(who, one, congress_id=one.congress_id, part=part, due_on=days.get(kind, usual))


def _asked(one: Suggestion) -> Iterator[Asked]:
    yield from _of_deputies(one)
    yield from _of_departments(one)
    if one.state in OFFICE:
        is_new_motion = one.kind == SuggestionKind.MOTION and one.state == State.SUBMITTED
        yield REGISTER if is_new_motion else OFFICE[State(one.state)], Who(Role.ORGANISER), ""
    if one.longer_until and one.state == State.HANDLING:
        yield GRANT, Who(Role.ORGANISER), ""


def _of_promise(suggestion: Suggestion, promise: Promise | None) -> Iterator[Asked]:
    if promise is None:
        return
    for handling in suggestion.handlings.all():
        if handling.leads:
            yield DELIVER_PROMISE, Who(Role.DEPARTMENT, department_id=handling.department_id), ""
    if promise.asked_until:
        yield POSTPONE, Who(Role.ORGANISER), ""


def _of_deputies(one: Suggestion) -> Iterator[Asked]:
    if one.state == State.DRAFT and one.delegation_id and one.delegation_signed_at is None:
        yield AGREE, Who(Role.GROUP_LEADER, group_id=one.delegation_id), ""
    for signer in one.signers.all():
        who = Who(Role.DEPUTY, deputy_id=signer.mandate.deputy_id)
        if one.state == State.DRAFT and signer.signed_at is None:
            yield SIGN, who, str(signer.pk)
        if one.state == State.DRAFT and signer.leads and one.clock_from:  # submitted earlier and returned
            yield REWRITE, who, ""
        if one.state == State.ANSWERED and all(rating.turn != one.turn for rating in signer.ratings.all()):
            yield RATE, who, str(signer.pk)


def _of_departments(one: Suggestion) -> Iterator[Asked]:
    leading = {State.HANDED_OVER: RECEIVE, State.HANDLING: ANSWER}
    for handling in one.handlings.all():
        who = Who(Role.DEPARTMENT, department_id=handling.department_id)
        if handling.leads and one.state == State.REGISTERED and not handling.opinion:
            yield ADVISE, who, ""
        if handling.leads and one.state in leading:
            yield leading[State(one.state)], who, ""
        if not handling.leads and not handling.opinion and one.state in {State.HANDED_OVER, State.HANDLING}:
            yield OPINION, who, str(handling.department_id)


todos.derive(Suggestion, Subject(Suggestion.objects.all, suggestion_todos, reminders=REMINDERS))
