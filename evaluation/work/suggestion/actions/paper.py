"""A suggestion that came on paper: its text, signatures and submission are recorded in one go."""

from typing import Unpack

from evaluation.base.core.actions import atomic_action
from evaluation.base.core.recording import Owner, continuing, happened_on, recording, recordings_of
from evaluation.base.roster.models import Mandate, Membership
from evaluation.work.suggestion.actions.raisers import Text, edit, sign, sign_as_delegation, submit, write
from evaluation.work.suggestion.models import Suggestion


@atomic_action
def record_paper(*, mandate: Mandate, by: Membership, **text: Unpack[Text]) -> Suggestion:
    """`by` is a `recording(...)`. All `others` have signed the sheet, and so has the leader of a `delegation`."""
    return _sign_and_submit(write(mandate=mandate, by=by, **text), by)


@atomic_action
def record_revised_paper(
    *, suggestion: Suggestion, by: Membership, lock_version: int, **text: Unpack[Text]
) -> Suggestion:
    """The same for a suggestion that was returned and has come in again."""
    return _sign_and_submit(edit(suggestion=suggestion, by=by, lock_version=lock_version, **text), by)


def _sign_and_submit(draft: Suggestion, by: Membership) -> Suggestion:
    """Each co-signer gets a recording of their own, so that each is told and can dispute it."""
    sheet, day = recordings_of(draft).latest("pk"), happened_on(by)
    for signer in draft.signers.filter(signed_at=None).select_related("mandate__deputy"):
        sign(suggestion=draft, by=recording(by, on=day, owner=Owner.of_deputy(signer.mandate.deputy)))
    if draft.delegation_id and draft.delegation_signed_at is None:
        sign_as_delegation(suggestion=draft, by=recording(by, on=day))
    return submit(suggestion=draft, by=continuing(by, sheet))
