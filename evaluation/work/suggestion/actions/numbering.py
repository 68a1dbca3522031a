"""Helpers shared by the actions that accept suggestions and motions."""

from datetime import date

from django.db import IntegrityError, transaction
from django.utils import timezone

from evaluation.base.core.texts import clean_text
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.work.duty.kinds import DutyKind, Part
from evaluation.work.duty.records import adding as records
from evaluation.work.suggestion.actions.common import update_search_index
from evaluation.work.suggestion.actions.raisers import source
from evaluation.work.suggestion.errors import NumberTaken
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.privacy import title_on_record
from evaluation.work.suggestion.queries import next_number, signers_of
from evaluation.work.suggestion.states import LONGEST_TEXT


def required_reason(reason: str) -> str:
    """`given_reason` with the room of a suggestion's texts, such as a reply."""
    return given_reason(reason, longest=LONGEST_TEXT)


def take_number(suggestion: Suggestion, series: str, number: int | None, day: date | None = None) -> None:
    """Assign the number, or else the next of the series, and the acceptance date, or else today. Raises NumberTaken."""
    suggestion.accepted_on = day or timezone.localdate()
    series = clean_text(series, 60)
    if number is None:
        _series, number = next_number(suggestion.congress, suggestion.kind, suggestion.term_id, series)
    suggestion.series, suggestion.number = series, number
    try:
        with transaction.atomic():  # two clerks may take the same number at once
            suggestion.save(update_fields=["series", "number", "accepted_on"])
    except IntegrityError:
        raise NumberTaken(number=number) from None
    update_search_index(suggestion)


def on_record(suggestion: Suggestion, kind: DutyKind) -> None:
    """Add a duty record for each signer."""
    for signer in signers_of(suggestion):
        records.record(
            mandate=signer.mandate,
            kind=kind,
            day=suggestion.clock_from or timezone.localdate(),
            title=title_on_record(suggestion),
            source=source(signer),
            part=Part.LEAD if signer.leads else Part.CO_SIGNER,
        )
