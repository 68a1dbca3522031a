"""Actions on one rectification item, from its measure to its end."""

from collections.abc import Sequence
from datetime import date
from typing import TYPE_CHECKING, cast

from django.core.files.base import ContentFile
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext

from documents.photographs import UnreadablePhotograph
from evaluation.base.core.audit import log_event
from evaluation.base.core.errors import ChangedMeanwhile
from evaluation.base.core.forms.photos import SmallPhoto
from evaluation.base.core.free_text.personal_details import without_numbers
from evaluation.base.core.recording import entry_of
from evaluation.base.core.transitions import Facts, Logged, action
from evaluation.base.roster.models import Mandate, Membership, PriorReport
from evaluation.base.roster.states import SUBJECT_ROLES
from evaluation.cycle.plan.actions.common import lock_assessments, reopen
from evaluation.cycle.rectification.days import check_after, check_day, deadline_facts
from evaluation.cycle.rectification.errors import BadEvidence, DayPassed, StillInOffice, VoterUnanswered, WordsNeeded
from evaluation.cycle.rectification.evidence import is_acceptable, without_position
from evaluation.cycle.rectification.models import Evidence, Item, ListClosing
from evaluation.cycle.rectification.problems.following import cause_to_end
from evaluation.cycle.rectification.queries import closing_of, has_left_office, is_sealed
from evaluation.cycle.rectification.states import DisputeState, ItemState
from evaluation.cycle.rectification.transitions import (
    CONFIRM,
    END,
    FINISH,
    HAND_IN,
    PLAN,
    REOPEN,
    REPORT,
    RESUME,
    RETURN,
    SETTLE_EARLIER,
    SIGN_OFF,
    SUGGEST,
    speaks_for_office,
)
from evaluation.work.suggestion.actions.raisers import submit as submit_suggestion
from evaluation.work.suggestion.actions.raisers import write as write_suggestion
from evaluation.work.suggestion.models import Suggestion

# -- Actions on one item, from its measure to its sign-off.


if TYPE_CHECKING:
    from django.core.files.base import File

    Files = File[bytes] | Sequence[File[bytes]] | None


@action(PLAN)
def plan_item(
    *,
    item: Item,
    measure: str,
    responsible: str,
    due_on: date | None,
    lock_version: int,
    by: Membership,
    due_words: str = "",
) -> Logged[Item]:
    """Set the measure, person responsible and deadline (整改方案). `lock_version` is an optimistic lock.

    A deputy's deadline is a proposal, and replaces none that was approved. Only the office can change one that has
    passed. A plan without sign-off needs no deadline. `due_words` stand in place of a day; where a deadline needs
    approval, only the office can set them.
    Raises ChangedMeanwhile, WordsNeeded, DayPassed.
    """
    if item.lock_version != lock_version:
        raise ChangedMeanwhile
    if not measure.strip() or not responsible.strip():
        raise WordsNeeded(field=Item._meta.get_field("measure").verbose_name)  # noqa: SLF001 - Django documents it
    due_words = "" if due_on else due_words
    is_approved = not item.needs_sign_off or speaks_for_office(by, item.assessment)
    has_approved_words = due_words and (is_approved or due_words == item.due_words)
    if due_on is None and item.needs_sign_off and not has_approved_words:
        raise WordsNeeded(field=gettext("Complete by"))
    check_day(by, item.assessment)
    former = item.due_on
    is_late = item.needs_sign_off and item.deadline.is_late(timezone.localdate())
    if former and former != due_on and is_late and by.role in SUBJECT_ROLES:
        raise DayPassed(day=date_format(former, "DATE_FORMAT"))
    approved = due_on if is_approved else item.approved_due_on
    item.due_on, item.proposed_due_on = approved or due_on, None if approved == due_on else due_on
    if former != item.due_on:
        item.escalated_at = None  # the new deadline can be escalated again
    item.measure, item.responsible, item.due_words = measure.strip(), responsible.strip(), due_words
    item.lock_version += 1
    if item.state == ItemState.OPEN:
        item.state = ItemState.UNDER_WAY
    deadline_fields = ["due_on", "due_words", "proposed_due_on", "escalated_at"]
    item.save(update_fields=["measure", "responsible", *deadline_fields, "lock_version", "state"])
    return Logged(item, {"words": item.measure, **deadline_facts(due_on, due_words)})


@action(SUGGEST)
def suggest_item(*, item: Item, title: str, proposal: str, by: Membership) -> Logged[Suggestion]:
    """Draft a suggestion for a problem that a handling unit must fix. The voter who raised it can track that too.

    One that the office records was handed in on paper, so it is submitted at once.
    """
    mandate = cast("Mandate", item.assessment.mandate)  # SUGGEST needs one
    item.taken_up_as = write_suggestion(
        mandate=mandate,
        by=by,
        title=title,
        situation=item.problem,
        proposal=proposal,
        wished="",
        others=(),
        from_voters=True,
    )
    item.save(update_fields=["taken_up_as"])
    if entry_of(by):
        item.taken_up_as = submit_suggestion(suggestion=item.taken_up_as, by=by)
    return Logged(item.taken_up_as, {"words": f"作为代表建议提出：{item.taken_up_as}"})


@action(REPORT)
def report_progress(*, item: Item, text: str, by: Membership, evidence: Files = None) -> Logged[Item]:
    """Record progress, with optional evidence files. Raises BadEvidence for a wrong type or size."""
    words = _words(text)
    check_day(by, item.assessment)
    _keep(item, evidence)
    return Logged(item, words)


def _keep(item: Item, files: Files) -> None:
    for evidence in files if isinstance(files, Sequence) else () if files is None else [files]:
        if not is_acceptable(evidence):
            raise BadEvidence
        name, data = (evidence.name or "")[:120], evidence.read()
        try:
            if not isinstance(evidence, SmallPhoto):
                name, data = without_position(name, data)
        except UnreadablePhotograph:
            raise BadEvidence from None
        Evidence(item=item, name=name).file.save(name, ContentFile(data))


@action(HAND_IN)
def hand_in_item(*, item: Item, text: str, by: Membership, evidence: Files = None) -> Logged[Item]:
    """Submit an item for sign-off (整改情况报告), describing the action taken and its outcome."""
    words = _words(text)
    check_after(by, item, RETURN, gettext("That is the day on which the item was returned."))
    _keep(item, evidence)
    return Logged(item, words)


@action(FINISH)
def finish_item(*, item: Item, by: Membership, text: str = "", evidence: Files = None) -> Logged[Item]:
    """Say that the measure is carried out, in a plan without sign-off. Raises SignOffNeeded, VoterUnanswered."""
    if by.role not in SUBJECT_ROLES and item.disputes.filter(state=DisputeState.WAITING).exists():
        raise VoterUnanswered  # a refusal would tell the deputy of the dispute; it stays before the office
    check_day(by, item.assessment)
    _keep(item, evidence)
    item.disputes.filter(state=DisputeState.WAITING).update(before_sign_off=False)
    return Logged(_settled(item), {"words": text.strip()})


@action(CONFIRM)
def confirm_item(*, item: Item, is_done: bool, by: Membership) -> Logged[Item]:
    """Say whether a measure that an earlier release counted as finished is done. No step, and so no day, is added."""
    if is_done:
        _settled(item).state = ItemState.CLOSED
    item.is_unconfirmed = False
    item.save(update_fields=["state", "is_unconfirmed"])
    return Logged(item, {"done": is_done})


def _words(text: str) -> Facts:
    """The text for a history step. Raises WordsNeeded if it is blank."""
    if not text.strip():
        raise WordsNeeded(field=gettext("Written details"))
    return {"words": text.strip()}


@action(RETURN)
def return_item(*, item: Item, remarks: str, by: Membership) -> Logged[Item]:
    """Return a submitted item, saying what is still missing."""
    check_after(by, item, HAND_IN, gettext("That is the day on which sign-off was requested."))
    return Logged(item, _words(without_numbers(remarks)))


@action(SIGN_OFF)
def sign_off_item(*, item: Item, by: Membership, remarks: str = "") -> Logged[Item]:
    """Sign an item off (销号), which also approves its place on the list. Raises VoterUnanswered."""
    if item.disputes.filter(state=DisputeState.WAITING).exists():
        raise VoterUnanswered
    check_after(by, item, HAND_IN, gettext("That is the day on which sign-off was requested."))
    return Logged(_settled(item), _words(without_numbers(remarks) if remarks else "销号"))


@action(END)
def end_item(*, item: Item, by: Membership, reason: str = "") -> Logged[Item]:
    """Discontinue an item for a `reason`. It never counts as rectified. Raises StillInOffice.

    None is needed if the deputy's mandate has ended, or the office has referred its opinion or set it aside.
    """
    if reason.strip():
        return Logged(_settled(item), _words(without_numbers(reason)))
    mandate = item.assessment.mandate
    if mandate is None or not has_left_office(item.assessment):
        if speaks_for_office(by, item.assessment) and (cause := cause_to_end(item)):
            return Logged(_settled(item), {"words": cause})
        raise StillInOffice(name=item.assessment.subject.name)
    cause = "代表资格终止" if mandate.ended_on else "代表任期届满"
    return Logged(_settled(item), {"words": cause})


def _settled(item: Item) -> Item:
    item.after_sealing, item.is_proposal, item.is_unconfirmed = is_sealed(item.assessment), False, False
    item.save(update_fields=["after_sealing", "is_proposal", "is_unconfirmed"])
    return item


@action(REOPEN)
def reopen_item(*, item: Item, reason: str, by: Membership) -> Logged[Item]:
    """Reopen an item that was wrongly signed off. The history keeps both events.

    Also reopens the list, unless the sealed bundle records it as closed.
    """
    check_after(by, item, SIGN_OFF, gettext("That is the day of the last sign-off."))
    return _reopened(item, reason, by)


@action(RESUME)
def resume_item(*, item: Item, reason: str, by: Membership) -> Logged[Item]:
    """Take up an item that was wrongly discontinued. Its measure has to be confirmed again."""
    return _reopened(item, reason, by)


def _reopened(item: Item, reason: str, by: Membership) -> Logged[Item]:
    lock_assessments(item.assessment)
    reason = without_numbers(reason)
    words = _words(reason)
    item.disputes.filter(state=DisputeState.UPHELD).update(state=DisputeState.ACCEPTED, reason="")
    closing = closing_of(item.assessment)
    if closing and (closing.after_sealing or not is_sealed(item.assessment)):
        reopen(ListClosing, item.assessment, reason, by)
        log_event(by, "rectification.reopen_list", item.assessment)
    return Logged(item, words)


# -- Problems that came with the office's list of earlier reports.


@action(SETTLE_EARLIER)
def settle_earlier_problem(
    *, report: PriorReport, by: Membership, is_settled: bool = True, is_dropped: bool = False
) -> Logged[None]:
    """Record that an imported problem is done or dropped, or that it is open after all."""
    report.is_settled, report.is_dropped = is_settled, is_settled and is_dropped
    report.save(update_fields=["is_settled", "is_dropped"])
    state = ItemState.ENDED if report.is_dropped else ItemState.CLOSED if is_settled else ItemState.OPEN
    return Logged(None, {"year": report.year, "state": state.value}, report.mandate)
