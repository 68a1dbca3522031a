"""The stored suggestion behind each row of a list, so that a handling list needs only the numbers."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date

from django.utils import timezone

from evaluation.base.roster.importing.on_record import OnRecord
from evaluation.base.table_reader.cells import squeezed
from evaluation.base.table_reader.records import Reading, Record
from evaluation.work.suggestion.intake.columns import read_raisers
from evaluation.work.suggestion.models import Intake, Signer, Suggestion
from evaluation.work.suggestion.series import between_after
from evaluation.work.suggestion.states import SuggestionKind


def suggestions_on_record(reading: Reading, intake: Intake) -> Iterator[OnRecord]:
    """Yield the rows about suggestions of the session, each with the stored title, raisers and day."""
    series = intake.series, between_after(intake.series)
    session = Suggestion.objects.filter(
        congress=intake.by.congress_id, kind=SuggestionKind.SUGGESTION, series__in=series
    )
    raisers: dict[int, list[str]] = defaultdict(list)
    signers = Signer.objects.filter(suggestion__in=session, by_merger=False).select_related("mandate__deputy")
    for signer in signers.order_by("-leads", "mandate"):
        raisers[signer.suggestion_id].append(signer.mandate.deputy.distinct_name)
    stored = list(session.only("number", "title", "made_at", "series", "term").order_by("-term", "series"))
    for record, suggestion in _pairs(reading, stored, intake.raised_on):
        names = raisers[suggestion.pk]
        co_signers = read_raisers(reading.cell(f"cell:{record.row}:co_signers"), reading.layout.spellings)
        values: dict[str, object] = {"title": suggestion.title, "raisers": (*names[:1], *(co_signers or names[1:]))}
        if not (reading.replacing and intake.raised_on):  # the day given with a corrected list corrects all rows
            values["raised_on"] = timezone.localdate(suggestion.made_at)
        yield OnRecord(record, values, lasting={"raised_on"})


def _pairs(
    reading: Reading, stored: Sequence[Suggestion], usual_day: date | None
) -> Iterator[tuple[Record, Suggestion]]:
    """Pair by number, unless the titles differ. A corrected list may have changed either."""
    by_number: dict[object, list[Suggestion]] = defaultdict(list)
    by_title: dict[str, list[Suggestion]] = defaultdict(list)
    for suggestion in stored:
        by_number[suggestion.number].append(suggestion)
        by_title[squeezed(suggestion.title)].append(suggestion)
    listed_titles = {squeezed(record.values["title"]) for record in reading.records}
    for record in reading.records:
        title, numbered = squeezed(record.values["title"]), by_number[record.values["number"]]
        candidates = [each for each in numbered if title in {"", squeezed(each.title)}]
        if reading.replacing:
            candidates += by_title[title] + [each for each in numbered if squeezed(each.title) not in listed_titles]
        if isinstance(day := record.values["raised_on"] or usual_day, date):  # each term has a session of this name
            candidates = [each for each in candidates if timezone.localdate(each.made_at).year == day.year]
        if candidates:
            yield record, candidates[0]
