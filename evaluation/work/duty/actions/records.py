"""Adding and checking duty records. By default, a deputy's entry counts once two people have checked it."""

from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING

from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from evaluation.base.core import todos
from evaluation.base.core.errors import ReasonMissing
from evaluation.base.core.forms.photos import shrunk
from evaluation.base.core.notices import announce
from evaluation.base.core.recording import (
    backdate,
    check_event_day,
    check_not_before,
    discard_recording,
    entry_of,
    owner_of,
)
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.base.roster.states import Role
from evaluation.work.duty.errors import DayAhead
from evaluation.work.duty.models import Decision, DutyRules, Month, Photo, Record
from evaluation.work.duty.records.adding import month_of
from evaluation.work.duty.records.mandates import mandate_on
from evaluation.work.duty.states import Origin, Reason, RecordState
from evaluation.work.duty.transitions import (
    ADD,
    CHECK,
    COUNT_AT_ONCE,
    OBJECT,
    REFUSE,
    REJECT,
    SET_RULES,
    STRIKE,
    VERIFY,
    WITHDRAW,
)

if TYPE_CHECKING:
    from collections.abc import Sequence

    from django.core.files.base import File

NOT_COUNTED = gettext_noop("Your duty record of %(day)s does not count. Open it to see why, or to object.")


@action(ADD)
def add_record(
    *,
    mandate: Mandate,
    by: Membership,
    kind: str,
    day: date,
    title: str,
    quantity: int = 1,
    photos: Sequence[File[bytes]] = (),
    item: str = "",
    own_points: Decimal | None = None,
) -> Logged[Record]:
    """Add a duty record. A deputy's entry needs checking, even a recorded one; the office's counts immediately.

    `item` is one of the office's own lines in the points table; `own_points` the deputy's own score.
    A double submission creates only one entry. Raises DayAhead, NoPhotograph.
    """
    check_event_day(day, ahead=DayAhead)
    check_not_before(by, day, _("That is the day of the activity."))
    claims = by.role == Role.DEPUTY or owner_of(by) is not None
    record, made = Record.objects.get_or_create(
        mandate=mandate_on(mandate, day),
        kind=kind,
        day=day,
        title=clean_text(title, 120),
        quantity=quantity,
        item=item,
        state=RecordState.CLAIMED if claims else RecordState.VERIFIED,
        defaults={
            "congress": mandate.deputy.congress,
            "month": month_of(mandate.deputy.congress, day),
            "origin": Origin.SELF if claims else Origin.OFFICE,
            "own_points": own_points,
        },
    )
    if made:
        backdate(record, by)
        _save_photos(record, photos)
        todos.refresh(Month, [record.month_id])
    else:
        discard_recording(by)
    return Logged(record, {"kind": kind} if made else None, record)


@action(WITHDRAW)
def withdraw_record(*, record: Record, by: Membership) -> Logged[Record]:
    """Withdraw an entry that has not been checked yet."""
    return _decided(record, by, RecordState.WITHDRAWN)


def check_record(*, record: Record, by: Membership, quantity: int | None = None) -> Record:
    """Approve an entry at the first check (初审). It counts immediately if the office requires only one check."""
    with transaction.atomic():
        checked = pass_first_check(record=record, quantity=quantity, by=by)
        one_check = DutyRules.objects.filter(congress=checked.congress_id, one_check=True).exists()
        return count_at_once(record=checked, by=by) if one_check else checked


@action(CHECK)
def pass_first_check(*, record: Record, by: Membership, quantity: int | None = None) -> Logged[Record]:
    """`quantity`, if given, replaces the claimed quantity."""
    return _decided(record, by, RecordState.CHECKED, quantity=quantity)


@action(COUNT_AT_ONCE)
def count_at_once(*, record: Record, by: Membership) -> Logged[Record]:
    return Logged(record)


@action(SET_RULES)
def set_rules(*, congress: Congress, by: Membership, one_check: bool, reminds: bool, basis: str) -> Logged[DutyRules]:
    """Save the office's rules. Entries already awaiting a second check still need it."""
    values = {"one_check": one_check, "reminds": reminds, "basis": clean_text(basis, 200)}
    rules, _made = DutyRules.objects.update_or_create(congress=congress, defaults=values)
    return Logged(rules, {"one_check": one_check, "reminds": reminds, "basis": rules.basis}, congress)


@action(VERIFY)
def verify_record(*, record: Record, by: Membership, quantity: int | None = None) -> Logged[Record]:
    """Approve an entry at the second check (复核) or after an objection, so that it counts."""
    return _decided(record, by, RecordState.VERIFIED, quantity=quantity)


@action(REFUSE)
def refuse_record(*, record: Record, by: Membership, reason: str, words: str = "") -> Logged[Record]:
    """Reject an entry at the first check. Raises ReasonMissing for “another reason” with no explanation."""
    return _decided(record, by, RecordState.NOT_COUNTED, reason, words)


@action(REJECT)
def reject_record(*, record: Record, by: Membership, reason: str, words: str = "") -> Logged[Record]:
    """Reject an entry at the second check or after an objection."""
    return _decided(record, by, RecordState.NOT_COUNTED, reason, words)


@action(STRIKE)
def strike_record(*, record: Record, by: Membership, reason: str, words: str = "") -> Logged[Record]:
    """Correct a mistake: an entry that counted no longer does. The deputy is told, and can object."""
    return _decided(record, by, RecordState.NOT_COUNTED, reason, words)


@action(OBJECT)
def object_to_record(*, record: Record, by: Membership, words: str) -> Logged[Record]:
    """Dispute a decision, so that someone else reviews it. Allowed once per entry."""
    if not words.strip():
        raise ReasonMissing
    return _decided(record, by, RecordState.DISPUTED, words=words)


def _decided(
    record: Record, by: Membership, state: str, reason: str = "", words: str = "", *, quantity: int | None = None
) -> Logged[Record]:
    if reason == Reason.OTHER and not words.strip():
        raise ReasonMissing
    if quantity and quantity != record.quantity:
        words = f"{record.quantity} → {quantity}"
        record.quantity = quantity
        record.save(update_fields=["quantity"])
    if entry_of(by):
        last = record.decisions.last()
        check_not_before(by, last.at if last else record.day, _("That is the day of the entry or of its last check."))
    words = clean_text(words, 300)
    decision = Decision.objects.create(
        record=record, by=by, state_before=record.state, state_after=state, reason=reason, words=words
    )
    backdate(decision, by, "at")
    if state == RecordState.NOT_COUNTED:
        accounts = Membership.objects.filter(deputy=record.mandate.deputy_id, role=Role.DEPUTY, ended_at=None)
        announce(  # not outward: a telephone call for each entry would cost more than checking it
            congress_id=record.congress_id,
            to=accounts.values_list("user", flat=True),
            key=f"refused:{decision.pk}",
            text=NOT_COUNTED,
            facts={"day": record.day},
            link=reverse("record", args=[record.code]),
            outward=False,
        )
    return Logged(record)


def _save_photos(record: Record, photos: Sequence[File[bytes]]) -> None:
    for small, taken_on in shrunk(photos):
        Photo(record=record, taken_on=taken_on).image.save(f"{record.code}.jpg", small)
