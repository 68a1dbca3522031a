"""Adding, removing and reading library texts."""

from datetime import date
from typing import TYPE_CHECKING

from django.db import IntegrityError, transaction
from django.db.models import F

from documents.forms.limits import WHOLE_TEXT
from evaluation.base.core import todos
from evaluation.base.core.forms.photos import without_position
from evaluation.base.core.free_text.search import pairs_of
from evaluation.base.core.recording import (
    acting_deputy_id,
    discard_recording,
    happened_on,
    recordings_of,
    withdraw_recordings,
)
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.work.duty.kinds import DutyKind
from evaluation.work.duty.records import adding as records
from evaluation.work.library.articles import parse
from evaluation.work.library.errors import HasReaders, NothingToAdd, NoTitle, TooManyArticles
from evaluation.work.library.models import Article, Reading, Text, TextWords
from evaluation.work.library.transitions import ADD, READ, REMOVE, TAKE_BACK_READING, WITHDRAW

if TYPE_CHECKING:
    from django.core.files.base import File

LONGEST_TITLE = 150
MOST_ARTICLES = 5_000  # the Civil Code has 1,260


@action(ADD)
def add_text(
    *,
    congress: Congress,
    by: Membership,
    shelf: str,
    text: str = "",
    title: str = "",
    file: File[bytes] | None = None,
    is_shared: bool = False,
    read_by: date | None = None,
    replaces: bool = False,
) -> Logged[Text]:
    """Split a text into articles and save it. With `replaces`, texts of the same title become earlier versions.

    Templates are stored as files. Raises NothingToAdd, NoTitle, TextTooLong, TooManyArticles.
    """
    parsed = parse(clean_text(text, WHOLE_TEXT))
    first_line = parsed.title if len(parsed.title) <= LONGEST_TITLE else ""
    name = clean_text(title or first_line or (file.name or "" if file else ""), LONGEST_TITLE)
    if not (parsed.articles or file):
        raise NothingToAdd
    if not name:
        raise NoTitle
    if len(parsed.articles) > MOST_ARTICLES:
        raise TooManyArticles(limit=MOST_ARTICLES)
    if replaces:
        former = Text.objects.filter(congress=congress, title=name, is_current=True)
        replaced = list(former.values_list("pk", flat=True))
        former.update(is_current=False)
        todos.refresh(Text, replaced)
    added = Text(
        congress=congress,
        shelf=shelf,
        title=name,
        history=parsed.history,
        dated_on=parsed.dated_on,
        is_shared=is_shared,
        read_by=read_by,
    )
    if file:
        file = without_position(file)
        added.file_name = (file.name or "")[-120:]
        added.file.save(f"{added.code}.bin", file, save=False)
    added.save()
    Article.objects.bulk_create(
        Article(text=added, order=order, number=one.number, chapter=one.chapter[:80], words=one.text)
        for order, one in enumerate(parsed.articles, 1)
    )
    TextWords.objects.create(text=added, pairs=pairs_of(name, *(one.text for one in parsed.articles)))
    return Logged(added, {"articles": len(parsed.articles)}, added)


@action(REMOVE)
def remove_text(*, text: Text, by: Membership) -> Logged[str]:
    """Delete a text that was added by mistake. Raises HasReaders."""
    if text.readings.exists():
        raise HasReaders
    _delete(text)
    return Logged(text.title, None)


@action(WITHDRAW)
def withdraw_text(*, text: Text, by: Membership, reason: str) -> Logged[None]:
    """Delete a text that deputies have read. Reading it no longer counts. Raises ReasonMissing."""
    facts = {"title": text.title, "reason": given_reason(reason)}
    records.take_back(f"reading:{pk}" for pk in text.readings.values_list("pk", flat=True))
    withdraw_recordings(recordings_of(text))
    _delete(text)
    return Logged(None, facts)


def _delete(text: Text) -> None:
    """The version that it replaced is the current one again."""
    Text.objects.filter(pk=text.pk).delete()
    versions = Text.objects.filter(congress=text.congress_id, title=text.title)
    is_last = text.is_current and not versions.filter(is_current=True).exists()
    restored = list(versions.order_by("-pk").values_list("pk", flat=True)[:1]) if is_last else []
    versions.filter(pk__in=restored).update(is_current=True)
    todos.refresh(Text, [text.pk, *restored])


@action(TAKE_BACK_READING)
def take_back_reading(*, reading: Reading, by: Membership) -> Logged[None]:
    records.take_back([f"reading:{reading.pk}"])
    withdraw_recordings(recordings_of(reading.text).filter(action=READ.name, deputy=reading.mandate.deputy_id))
    Reading.objects.filter(pk=reading.pk).delete()
    return Logged(None, {"mandate": reading.mandate_id}, reading.text)


@action(READ)
def read_text(*, text: Text, by: Membership) -> Logged[Reading]:
    """Record that the deputy has read the text. Required reading also goes on their duty record as training."""
    mandate = Mandate.objects.filter(deputy=acting_deputy_id(by)).order_by(F("ended_on").asc(nulls_first=True), "-pk")[
        0
    ]
    today = happened_on(by)
    try:
        with transaction.atomic():
            reading = Reading.objects.create(text=text, mandate=mandate, read_on=today)
    except IntegrityError:  # double submission
        discard_recording(by)
        return Logged(text.readings.get(mandate=mandate), None)
    if text.read_by:
        source = f"reading:{reading.pk}"
        records.record(mandate=mandate, kind=DutyKind.TRAINING, day=today, title=text.title, source=source)
    return Logged(reading, None)
