"""Disputing a recording changes nothing by itself: the office corrects with the ordinary actions, and answers."""

from collections.abc import Sequence

from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext_noop

from evaluation.administration.recording.errors import ScansSealed
from evaluation.administration.recording.queries import is_sealed
from evaluation.administration.recording.transitions import (
    ANSWER,
    CHANGE_SCANS,
    DISPUTE,
    TAKE_BACK_ANSWER,
    WITHDRAW_DISPUTE,
)
from evaluation.base.core.errors import ReasonMissing
from evaluation.base.core.forms.scans import ScannedFile
from evaluation.base.core.models import Notice, Recording, Scan
from evaluation.base.core.notices import announce
from evaluation.base.core.recording import delete_scan, save_scans
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Membership

LONGEST = 500
ANSWERED = gettext_noop("The office has answered your dispute of an entry made for you.")
ANSWER_TAKEN_BACK = gettext_noop("The office has taken back its reply to your objection: %(reason)s")


@action(DISPUTE)
def dispute_recording(*, recording: Recording, text: str, by: Membership) -> Logged[Recording]:
    """Raises ReasonMissing, TextTooLong."""
    recording.dispute, recording.disputed_at, recording.disputed_by = _given(text), timezone.now(), by
    recording.save(update_fields=["dispute", "disputed_at", "disputed_by"])
    return Logged(recording)


@action(ANSWER)
def answer_dispute(*, recording: Recording, text: str, by: Membership) -> Logged[Recording]:
    """Raises ReasonMissing, TextTooLong."""
    recording.answer, recording.answered_at = _given(text), timezone.now()
    recording.save(update_fields=["answer", "answered_at"])
    announce(
        congress_id=recording.congress_id,
        to=[recording.disputed_by.user_id] if recording.disputed_by else [],
        key=f"dispute-answered:{recording.code}",
        text=ANSWERED,
        link=reverse("recording", args=[recording.code]),
    )
    return Logged(recording)


@action(WITHDRAW_DISPUTE)
def withdraw_dispute(*, recording: Recording, by: Membership) -> Logged[Recording]:
    recording.dispute, recording.disputed_at, recording.disputed_by = "", None, None
    recording.save(update_fields=["dispute", "disputed_at", "disputed_by"])
    return Logged(recording)


@action(TAKE_BACK_ANSWER)
def take_back_answer(*, recording: Recording, reason: str, by: Membership) -> Logged[Recording]:
    """The dispute waits for an answer again. Raises ReasonMissing."""
    words, key = given_reason(reason), f"dispute-answered:{recording.code}"
    Notice.objects.filter(congress=recording.congress_id, about=key).delete()
    announce(
        congress_id=recording.congress_id,
        to=[recording.disputed_by.user_id] if recording.disputed_by else [],
        key=f"{key}:{recording.answered_at:%Y%m%d%H%M%S}",
        text=ANSWER_TAKEN_BACK,
        facts={"reason": words},
        link=reverse("recording", args=[recording.code]),
        outward=False,
    )
    recording.answer, recording.answered_at = "", None
    recording.save(update_fields=["answer", "answered_at"])
    return Logged(recording, {"reason": words})


@action(CHANGE_SCANS)
def change_scans(
    *, recording: Recording, by: Membership, add: Sequence[ScannedFile] = (), remove: Sequence[Scan] = ()
) -> Logged[Recording]:
    """Attach scans later, or remove those that were attached by mistake. Raises ScansSealed."""
    if is_sealed(recording):
        raise ScansSealed
    wrong = list(recording.scans.filter(pk__in=[scan.pk for scan in remove]))
    for scan in wrong:
        delete_scan(scan)
    save_scans(recording, add)
    return Logged(recording, {"added": len(add), "removed": len(wrong)})


def _given(text: str) -> str:
    if not (text := clean_text(text, LONGEST)):
        raise ReasonMissing
    return text
