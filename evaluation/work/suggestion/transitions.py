"""Permissions and state transitions for suggestions and motions."""

from functools import partial
from typing import Any

from django.db.models import Exists, Model, OuterRef, Q, QuerySet

from evaluation.base.cases.models import Promise
from evaluation.base.cases.promises import delayed
from evaluation.base.cases.states import Outcome
from evaluation.base.cases.taking_back import PASSED_OVER, has_step
from evaluation.base.cases.transitions import OfCase
from evaluation.base.core.recording import (
    entry_of,
)
from evaluation.base.core.transitions import Condition, Transition
from evaluation.base.core.undoing.way_back import REDO, REPEAT, Correction, Undo
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.base.roster.relations import staff
from evaluation.base.roster.states import Role
from evaluation.work.suggestion import recording
from evaluation.work.suggestion.errors import NoMoreTime, NoOpenPromise, NotNow, PromiseNotDue
from evaluation.work.suggestion.history import DERIVABLE, touched_by
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.relations import (
    asked_to_sign,
    co_signer,
    delegation_leader,
    deleter,
    department,
    first_signer,
    leading_department,
    office,
    office_or_committee,
    other_department,
    signer,
    step_taker,
    withdrawer,
    writer,
)
from evaluation.work.suggestion.states import ACCEPTED, FOLLOWING_PROMISE, OVER, State, SuggestionKind

(
    DRAFT,
    SUBMITTED,
    NUMBERED,
    HANDED_OVER,
    HANDLING,
    ANSWERED,
    NOT_SATISFIED,
    PROMISED,
    SOLVED,
    CLOSED,
    EXPLAINED,
    LETTER,
    WITHDRAWN,
    MERGED,
    REGISTERED,
    ON_AGENDA,
    STUDIED,
    CONCLUDED,
) = State


def suggestions() -> QuerySet[Suggestion]:
    return Suggestion.objects.select_related("congress")


class OfSuggestion(OfCase[Suggestion]):
    """Also keeps recorded days in the order of the steps."""

    def touches(self, case: Suggestion) -> list[QuerySet[Any]]:
        return [] if self.name in PASSED_OVER else touched_by(self.name, case)

    def lock(self, by: Membership, subject: Model) -> tuple[Suggestion, Model]:
        suggestion, changed = super().lock(by, subject)
        if entry_of(by):
            recording.check_order(suggestion, by)
        return suggestion, changed


of = partial(OfSuggestion, rows=suggestions, not_now=NotNow, back=Undo("suggestion.take_back_step"))
by_office = partial(of, who=office, recorded=recording.ENTERED_LATE)
by_first_signer = partial(of, who=first_signer, recorded=recording.FOR_FIRST_SIGNER)
by_lead_unit = partial(of, who=leading_department, recorded=recording.FOR_LEAD_UNIT)

_promised = Promise.objects.filter(case=OuterRef("pk"), outcome=Outcome.OPEN)
has_promise = Condition(Q(Exists(_promised)), NoOpenPromise)
asks_postponement = Condition(Q(Exists(_promised.filter(asked_until__isnull=False))), NoOpenPromise)
not_waiting = Condition(~Q(state=PROMISED) | Q(Exists(delayed().filter(case=OuterRef("pk")))), PromiseNotDue)

# -- deputies
WRITE = Transition(
    "suggestion.write",
    rows=Mandate.objects.select_related("deputy__congress", "term").all,
    who=writer,
    recorded=recording.FOR_AUTHOR,
    back=Undo("suggestion.delete"),
)
EDIT = by_first_signer("suggestion.edit", within={DRAFT}, back=REPEAT)
SIGN = of("suggestion.sign", who=asked_to_sign, within={DRAFT}, recorded=recording.FOR_ASKED_SIGNER)
SIGN_AS_DELEGATION = of(
    "suggestion.sign_as_delegation",
    who=delegation_leader,
    within={DRAFT},
    recorded=recording.FOR_DELEGATION,
    needs=[Condition(Q(delegation_signed_at=None), NotNow)],
)
SUBMIT = by_first_signer(
    "suggestion.submit", within={DRAFT}, to=SUBMITTED, back=Undo("suggestion.take_back_step", "suggestion.return")
)
WITHDRAW = of(
    "suggestion.withdraw",
    who=withdrawer,
    within=set(State) - set(OVER),
    to=WITHDRAWN,
    recorded=recording.FOR_WITHDRAWER,
)
# the final rating changes the state
RATE = of("suggestion.rate", who=signer, within={ANSWERED}, recorded=recording.FOR_RATER)
REOPEN = of(
    "suggestion.reopen",
    who=signer,
    within={PROMISED, SOLVED, CLOSED, EXPLAINED},
    to=NOT_SATISFIED,
    needs=[not_waiting],
    recorded=recording.FOR_SIGNER,
)

# -- the office of the congress
RETURN = by_office("suggestion.return", within={SUBMITTED}, to=DRAFT, back=Correction("suggestion.submit"))
TREAT_AS_LETTER = by_office("suggestion.treat_as_letter", within={SUBMITTED}, to=LETTER)
ACCEPT = by_office(
    "suggestion.accept",
    within={SUBMITTED},
    to=NUMBERED,
    needs=[Condition(Q(kind=SuggestionKind.SUGGESTION), NotNow)],
)
HAND_OVER = by_office("suggestion.hand_over", within={NUMBERED}, to=HANDED_OVER)
TAKE_BACK = by_office("suggestion.take_back", within={HANDED_OVER, HANDLING}, to=NUMBERED)
EXTEND = by_office(
    "suggestion.extend",
    within={HANDED_OVER, HANDLING},
    needs=[Condition(Q(extended_to=None), NoMoreTime)],
)
MERGE = by_office("suggestion.merge", within={NUMBERED}, to=MERGED)
NAME_KEY = by_office("suggestion.name_key", within={NUMBERED, HANDED_OVER, HANDLING, NOT_SATISFIED, PROMISED})
CONFINE = of("suggestion.confine", who=office, within=set(ACCEPTED))
PUBLISH = by_office(
    "suggestion.publish",
    within={ANSWERED, NOT_SATISFIED, PROMISED, SOLVED, CLOSED, EXPLAINED},
    needs=[Condition(Q(is_confidential=False, published_on=None), NotNow)],
)
CLOSE_RATING = by_office("suggestion.close_rating", within={ANSWERED})
HANDLE_AGAIN = by_office("suggestion.handle_again", within={NOT_SATISFIED, PROMISED}, to=HANDLING, needs=[not_waiting])
POSTPONE = by_office("suggestion.postpone", within=FOLLOWING_PROMISE, needs=[has_promise])
REFUSE_POSTPONEMENT = by_office("suggestion.refuse_postponement", within=FOLLOWING_PROMISE, needs=[asks_postponement])
EXPLAIN = by_office("suggestion.explain", within={NOT_SATISFIED}, to=EXPLAINED)
IMPORT = Transition(
    "suggestion.import_list",
    rows=Congress.objects.all,
    who=staff(Role.ORGANISER, congress="pk"),
    back=Undo("roster.undo_table_import"),
)
SET_RULES = Transition(
    "suggestion.set_rules", rows=Congress.objects.all, who=staff(Role.ORGANISER, congress="pk"), back=REPEAT
)

# -- motions: the presidium decides and the office records it
REGISTER = by_office(
    "suggestion.register", within={SUBMITTED}, to=REGISTERED, needs=[Condition(Q(kind=SuggestionKind.MOTION), NotNow)]
)
ADVISE = of("suggestion.advise", who=office_or_committee, within={REGISTERED}, recorded=recording.FOR_LEAD_UNIT)
DECIDE = by_office("suggestion.decide", within={REGISTERED})  # the next state depends on the decision
CONCLUDE = by_office("suggestion.conclude", within={ON_AGENDA, STUDIED}, to=CONCLUDED)
TAKE_NAME_OFF = of(
    "suggestion.take_name_off", who=co_signer, within={REGISTERED, ON_AGENDA, STUDIED}, recorded=recording.FOR_CO_SIGNER
)

# -- handling units
RECEIVE = by_lead_unit("suggestion.receive", within={HANDED_OVER}, to=HANDLING)
GIVE_BACK = by_lead_unit(
    "suggestion.give_back", within={HANDED_OVER}, to=NUMBERED, back=Correction("suggestion.hand_over")
)
RECORD_CONTACT = of("suggestion.record_contact", who=department, within={HANDLING}, recorded=recording.FOR_UNIT)
GIVE_OPINION = of(
    "suggestion.give_opinion",
    who=other_department,
    within={HANDED_OVER, HANDLING},
    recorded=recording.FOR_SUPPORTING_UNIT,
)
ASK_FOR_TIME = by_lead_unit(
    "suggestion.ask_for_time",
    within={HANDLING},
    needs=[Condition(Q(extended_to=None, longer_until=None), NoMoreTime)],
)
ANSWER = by_lead_unit("suggestion.answer", within={HANDLING}, to=ANSWERED)
KEEP_PROMISE = by_lead_unit("suggestion.keep_promise", within=FOLLOWING_PROMISE, to=ANSWERED, needs=[has_promise])
MOVE_PROMISE = by_lead_unit("suggestion.move_promise", within=FOLLOWING_PROMISE, needs=[has_promise])

# -- mistakes: a step that was taken back is simply done again
TAKE_BACK_STEP = of("suggestion.take_back_step", who=step_taker, needs=[has_step(DERIVABLE)], back=REDO)
DELETE = Transition(
    "suggestion.delete",
    rows=suggestions,
    who=deleter,
    within={DRAFT, SUBMITTED},
    not_now=NotNow,
    back=Correction("suggestion.write"),
)
