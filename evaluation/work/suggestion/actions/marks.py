"""Office actions outside the main workflow: merging, and marking as key, confidential or published."""

from datetime import date

from evaluation.base.core.recording import happened_on
from evaluation.base.core.references import refer
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.work.duty.kinds import Kind, Part
from evaluation.work.duty.records import adding as records
from evaluation.work.suggestion.actions.notifications import departments, notify, occasion, signers
from evaluation.work.suggestion.actions.raisers import source
from evaluation.work.suggestion.actions.searching import update_search_index
from evaluation.work.suggestion.errors import MergingWouldDisclose, NotTogether
from evaluation.work.suggestion.models import Signer, Suggestion
from evaluation.work.suggestion.privacy import title_on_record
from evaluation.work.suggestion.queries import signers_of
from evaluation.work.suggestion.states import State
from evaluation.work.suggestion.transitions import CONFINE, MERGE, NAME_KEY, PUBLISH
from evaluation.work.suggestion.wording import CONFINED, KEY, OPENED, TOGETHER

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
            mandate=signer.mandate, kind=Kind.KEY_SUGGESTION, day=day, title=title_on_record(suggestion),
            source=f"{source(signer)}:key", part=Part.LEAD if signer.leads else Part.CO_SIGNER,
        )  # fmt: skip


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
