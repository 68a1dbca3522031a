"""Actions of the deputies who raise a suggestion, from writing it to rating the reply."""

from collections.abc import Sequence
from typing import TYPE_CHECKING, NotRequired, TypedDict, Unpack

from django.utils.translation import gettext as _

from evaluation.base.cases.photos import save_photos
from evaluation.base.core.actions import atomic_action
from evaluation.base.core.errors import ChangedMeanwhile, NotTheOwner, ReasonMissing
from evaluation.base.core.recording import (
    Owner,
    acting_deputy_id,
    backdate,
    check_not_before,
    continuing,
    entry_of,
    happened_at,
    happened_on,
    recording,
    recordings_of,
)
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import DeputyGroup, Mandate, Membership
from evaluation.base.roster.seats.holding import has_ended
from evaluation.base.roster.states import Role
from evaluation.work.duty.records import adding as records
from evaluation.work.suggestion.actions.common import (
    check_delayed,
    delegation_leaders,
    departments,
    notify,
    occasion,
    signers,
    update_search_index,
)
from evaluation.work.suggestion.actions.ending import end_unanswered
from evaluation.work.suggestion.errors import OthersSigned, TooFewSigned
from evaluation.work.suggestion.models import Rating, Signer, Suggestion
from evaluation.work.suggestion.privacy import without_voters_numbers
from evaluation.work.suggestion.queries import open_promise, rules_of, signers_of
from evaluation.work.suggestion.rules import motion_signers
from evaluation.work.suggestion.states import LONGEST_TEXT, Satisfaction, State, SuggestionKind
from evaluation.work.suggestion.transitions import EDIT, RATE, REOPEN, SIGN, SIGN_AS_DELEGATION, SUBMIT, WITHDRAW, WRITE
from evaluation.work.suggestion.wording import TO_AGREE, TO_SIGN, WITHDRAWN

if TYPE_CHECKING:
    from django.core.files.base import File


# -- Deputies' actions: write, sign, submit and rate.


class Text(TypedDict):
    """A suggestion's editable fields. `others` are the deputies asked to co-sign."""

    title: str
    situation: str
    proposal: str
    wished: str
    others: Sequence[Mandate]
    kind: NotRequired[str]
    delegation: NotRequired[DeputyGroup | None]
    from_voters: NotRequired[bool]
    photos: NotRequired[Sequence[File[bytes]]]


@action(WRITE)
def write(*, mandate: Mandate, by: Membership, **text: Unpack[Text]) -> Logged[Suggestion]:
    """Create a draft, visible only to those asked to sign it until it is submitted."""
    if entry_of(by) and has_ended(mandate, happened_on(by)):
        raise NotTheOwner(name=mandate.deputy.distinct_name)
    suggestion = Suggestion(congress=mandate.deputy.congress, term=mandate.term)
    _save(suggestion, text)
    backdate(suggestion, by)
    save_photos(suggestion, text.get("photos", ()))
    Signer.objects.create(suggestion=suggestion, mandate=mandate, leads=True, signed_at=happened_at(by))
    _ask(suggestion, text["others"], mandate, by)
    update_search_index(suggestion)
    return Logged(suggestion, {}, suggestion)


@action(EDIT)
def edit(*, suggestion: Suggestion, by: Membership, lock_version: int, **text: Unpack[Text]) -> Logged[Suggestion]:
    """Edit a draft. If the text changes, co-signers must sign again. New photos replace the old ones.

    Raises ChangedMeanwhile, NoPhotograph.
    """
    if suggestion.lock_version != lock_version:
        raise ChangedMeanwhile
    suggestion.lock_version += 1
    if _save(suggestion, text):
        suggestion.signers.filter(leads=False).update(signed_at=None)
        suggestion.delegation_signed_at = None
        suggestion.save(update_fields=["delegation_signed_at"])
    if photos := text.get("photos"):
        suggestion.photos.all().delete()
        save_photos(suggestion, photos)
    first = suggestion.signers.select_related("mandate__deputy").get(leads=True)
    suggestion.signers.filter(leads=False).exclude(mandate__in=text["others"]).delete()
    _ask(suggestion, text["others"], first.mandate, by)
    update_search_index(suggestion)
    return Logged(suggestion, None)


@action(SIGN)
def sign(*, suggestion: Suggestion, by: Membership) -> Logged[Suggestion]:
    """Co-sign, confirming that the deputy has read the text and agrees with it (上海 art. 4, 北京 art. 11)."""
    suggestion.signers.filter(mandate__deputy=acting_deputy_id(by)).update(signed_at=happened_at(by))
    return Logged(suggestion)


@action(SIGN_AS_DELEGATION)
def sign_as_delegation(*, suggestion: Suggestion, by: Membership) -> Logged[Suggestion]:
    """Record the leader's confirmation that the delegation has discussed it and agrees."""
    suggestion.delegation_signed_at = happened_at(by)
    suggestion.save(update_fields=["delegation_signed_at"])
    return Logged(suggestion)


@action(SUBMIT)
def submit(*, suggestion: Suggestion, by: Membership) -> Logged[Suggestion]:
    """Submit to the office, dropping anyone who has not signed yet. Raises TooFewSigned."""
    suggestion.signers.filter(signed_at=None).delete()
    if suggestion.delegation_signed_at is None:
        suggestion.delegation = None
    suggestion.clock_from = happened_on(by)
    suggestion.save(update_fields=["clock_from", "delegation"])
    if suggestion.kind == SuggestionKind.MOTION and not is_supported(suggestion):
        raise TooFewSigned(count=motion_signers(suggestion.congress.level))
    update_search_index(suggestion)
    return Logged(suggestion)


@action(WITHDRAW)
def withdraw(*, suggestion: Suggestion, by: Membership, reason: str = "") -> Logged[Suggestion]:
    """Only the office can withdraw a joint suggestion, at all signers' request (上海 art. 10). Raises OthersSigned."""
    co_signers = suggestion.signers.filter(leads=False, by_merger=False, signed_at__isnull=False)
    if by.role == Role.DEPUTY and co_signers.exists():
        raise OthersSigned
    sources = [source(signer) for signer in suggestion.signers.all()]
    records.take_back([*sources, *(f"{one}:key" for one in sources)])
    notify(suggestion, departments(suggestion), WITHDRAWN, once=occasion(suggestion, "withdrawn"))
    end_unanswered(suggestion, by)
    return Logged(suggestion, {"words": clean_text(reason, 300)})


def is_supported(motion: Suggestion) -> bool:
    """Whether the motion has the legal minimum of signers, or comes from a delegation where local rules allow it."""
    if motion.delegation_id and rules_of(motion).delegation_motions:
        return True
    return len(signers_of(motion)) >= motion_signers(motion.congress.level)


def source(signer: Signer) -> str:
    """The `source` key of the signer's duty record."""
    return f"suggestion:{signer.suggestion_id}:{signer.mandate_id}"


@action(RATE)
def rate(*, suggestion: Suggestion, by: Membership, process: str, result: str, reason: str = "") -> Logged[Suggestion]:
    """Rate the handling and result of the latest reply. A “not satisfied” rating needs a reason.

    The suggestion moves to its next state once every signer has rated, or the lead deputy where the rules say so.
    Raises ReasonMissing.
    """
    if Satisfaction.NOT in {process, result} and not reason.strip():
        raise ReasonMissing
    signer = suggestion.signers.get(mandate__deputy=acting_deputy_id(by))
    if entry_of(by) and (earlier := signer.ratings.filter(turn=suggestion.turn).first()):
        check_not_before(by, earlier.made_at, _("That is the day of this deputy's last rating."))
    rating, _is_new = Rating.objects.update_or_create(
        signer=signer,
        turn=suggestion.turn,
        defaults={"process": process, "result": result, "reason": clean_text(reason, 300)},
    )
    backdate(rating, by)
    has_rated = (any(one.turn == suggestion.turn for one in each.ratings.all()) for each in signers_of(suggestion))
    if all(has_rated) or (signer.leads and rules_of(suggestion).lead_decides):
        go_on(suggestion)
    return Logged(suggestion, {"process": process, "result": result, "words": reason.strip()})


@action(REOPEN)
def reopen(*, suggestion: Suggestion, by: Membership, reason: str) -> Logged[Suggestion]:
    """Object to an unresolved suggestion or a missed promise, for the office to review. Raises ReasonMissing."""
    if not reason.strip():
        raise ReasonMissing
    check_delayed(suggestion, by)
    return Logged(suggestion, {"words": clean_text(reason, LONGEST_TEXT)})


def go_on(suggestion: Suggestion) -> None:
    """Set the state from the ratings: resolved only if no signer is dissatisfied and it has been done."""
    given = Rating.objects.filter(signer__suggestion=suggestion, turn=suggestion.turn).values_list("process", "result")
    if any(Satisfaction.NOT in one for one in given):
        suggestion.state = State.NOT_SATISFIED
    elif open_promise(suggestion):
        suggestion.state = State.PROMISED
    else:
        reply = suggestion.replies.filter(turn=suggestion.turn).first()  # none: a kept promise was rated
        suggestion.state = State.SOLVED if reply is None or reply.is_done else State.CLOSED
    suggestion.save(update_fields=["state"])


def _save(suggestion: Suggestion, text: Text) -> bool:
    """Save the fields and return whether the text changed."""
    suggestion.kind = text.get("kind", suggestion.kind)
    suggestion.from_voters = text.get("from_voters", suggestion.from_voters)
    suggestion.delegation = text.get("delegation", suggestion.delegation)
    before = suggestion.title, suggestion.situation, suggestion.proposal
    typed = clean_text(text["title"], 100), text["situation"].strip(), text["proposal"].strip()
    suggestion.title, suggestion.situation, suggestion.proposal = without_voters_numbers(suggestion, *typed)
    suggestion.wished = clean_text(text["wished"], 100)
    suggestion.save()
    return before != (suggestion.title, suggestion.situation, suggestion.proposal)


def _ask(suggestion: Suggestion, others: Sequence[Mandate], first: Mandate, by: Membership) -> None:
    known = set(suggestion.signers.values_list("mandate", flat=True))
    new = [Signer(suggestion=suggestion, mandate=one) for one in others if one.pk not in known]
    Signer.objects.bulk_create(new)
    if entry_of(by):
        return  # they have signed on paper
    to = signers(suggestion, signed=False)
    leaders = delegation_leaders(suggestion)
    notify(suggestion, leaders, TO_AGREE, once=f"agree:{suggestion.lock_version}", name=first.deputy.distinct_name)
    notify(suggestion, to, TO_SIGN, once=f"sign:{suggestion.lock_version}", name=first.deputy.distinct_name)


# -- A suggestion that came on paper: its text, signatures and submission are recorded in one go.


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
