"""Actions on motions (议案): registration, committee review and the presidium's decision."""

from datetime import date

from evaluation.base.core.errors import NotTheOwner
from evaluation.base.core.recording import (
    acting_deputy_id,
    happened_on,
)
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Department, Membership
from evaluation.work.duty.kinds import DutyKind
from evaluation.work.duty.records import adding as records
from evaluation.work.suggestion.actions.common import departments, notify, occasion, signers
from evaluation.work.suggestion.actions.ending import end_unanswered
from evaluation.work.suggestion.actions.numbering import on_record, required_reason, take_number
from evaluation.work.suggestion.actions.raisers import is_supported, source
from evaluation.work.suggestion.models import Handling, Suggestion
from evaluation.work.suggestion.states import LONGEST_TEXT, Decision, State, SuggestionKind
from evaluation.work.suggestion.transitions import ADVISE, CONCLUDE, DECIDE, REGISTER, TAKE_NAME_OFF
from evaluation.work.suggestion.wording import A_SUGGESTION, DECIDED, FOR_YOU


@action(REGISTER)
def register(
    *,
    suggestion: Suggestion,
    by: Membership,
    series: str,
    number: int | None = None,
    committee: Department | None = None,
) -> Logged[Suggestion]:
    """Number a motion and optionally refer it to a committee. Raises NumberTaken."""
    take_number(suggestion, series, number, happened_on(by))
    on_record(suggestion, DutyKind.MOTION)
    if committee:
        Handling.objects.create(suggestion=suggestion, department=committee, leads=True)
        notify(suggestion, departments(suggestion), FOR_YOU, once=occasion(suggestion, "registered"))
    return Logged(suggestion, {"number": suggestion.number, "words": committee.name if committee else ""})


@action(ADVISE)
def advise(*, suggestion: Suggestion, by: Membership, text: str) -> Logged[Suggestion]:
    """Save the committee's recommendation to the presidium."""
    suggestion.handlings.filter(leads=True).update(opinion=required_reason(text))
    return Logged(suggestion, {"words": text.strip()})


@action(DECIDE)
def decide(
    *, suggestion: Suggestion, by: Membership, decision: str, reason: str = "", session_ends: date | None = None
) -> Logged[Suggestion]:
    """Record the presidium's decision. Converting the motion to a suggestion requires a reason.

    Raises ReasonMissing.
    """
    if decision == Decision.SUGGESTION:
        required_reason(reason)
        records.take_back(source(one) for one in suggestion.signers.all())
        suggestion.handlings.all().delete()
        suggestion.kind, suggestion.state, suggestion.was_motion = SuggestionKind.SUGGESTION, State.SUBMITTED, True
        suggestion.series, suggestion.number, suggestion.accepted_on, session_ends = "", None, None, None
    else:
        suggestion.state = State.ON_AGENDA if decision == Decision.AGENDA else State.STUDIED
    suggestion.clock_from = session_ends or happened_on(by)
    suggestion.save(update_fields=["kind", "state", "was_motion", "series", "number", "accepted_on", "clock_from"])
    notice = A_SUGGESTION if decision == Decision.SUGGESTION else DECIDED
    notify(suggestion, signers(suggestion), notice, once=occasion(suggestion, f"decided:{decision}"))
    words = "：".join(filter(None, [str(Decision(decision).label), clean_text(reason, LONGEST_TEXT)]))
    return Logged(suggestion, {"decision": decision, "words": words})


@action(CONCLUDE)
def conclude(*, suggestion: Suggestion, by: Membership, text: str) -> Logged[Suggestion]:
    """Record the resolution of the congress or its standing committee on the motion."""
    notify(suggestion, signers(suggestion), DECIDED, once=occasion(suggestion, "concluded"))
    return Logged(suggestion, {"words": required_reason(text)})


@action(TAKE_NAME_OFF)
def take_name_off(*, suggestion: Suggestion, by: Membership) -> Logged[Suggestion]:
    """Withdraw a deputy's signature. The motion is withdrawn if too few remain (上海 art. 13)."""
    mine = suggestion.signers.get(mandate__deputy=acting_deputy_id(by))
    if mine.signed_at is None:
        raise NotTheOwner(name=mine.mandate.deputy.distinct_name)
    records.take_back([source(mine)])
    mine.signed_at = None
    mine.save(update_fields=["signed_at"])
    if not is_supported(suggestion):
        records.take_back(source(one) for one in suggestion.signers.all())
        suggestion.state = State.WITHDRAWN
        suggestion.save(update_fields=["state"])
        end_unanswered(suggestion, by)
    return Logged(suggestion)
