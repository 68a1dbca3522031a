"""Importing ratings, and the outcomes of earlier years."""

from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import Any, cast

from django.db.models import QuerySet
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from evaluation.base.roster.errors import ImportBuiltOn
from evaluation.base.roster.hooks import ISSUED_SINCE_IMPORT
from evaluation.base.roster.importing.differences import Row
from evaluation.base.roster.importing.importer import Saved
from evaluation.base.roster.importing.on_record import OnRecord
from evaluation.base.roster.importing.replacing import History, Replacement, ReplacingImporter
from evaluation.base.roster.models import Membership, TableImport
from evaluation.base.roster.queries.lists import names_by_mandate
from evaluation.base.roster.saving.undoing import (
    Removal,
    changes,
    check_unchanged,
    left_by,
    removed_keys,
    restore,
    snapshot,
)
from evaluation.base.table_reader.layouts import Layout
from evaluation.base.table_reader.records import Reading
from evaluation.outcomes.appraisal.actions.spreadsheets import (
    mandates_in,
    outcomes_in,
    outcomes_on_record,
    take_earlier_years,
    take_ratings,
)
from evaluation.outcomes.appraisal.models import Appraisal, Rating, YearOutcome
from evaluation.outcomes.appraisal.schemes import presets
from evaluation.outcomes.appraisal.sheets.columns import EARLIER_RESULTS, ratings_in, ratings_layout
from evaluation.outcomes.appraisal.sheets.year_columns import lacks_column_for
from evaluation.outcomes.appraisal.transitions import TAKE_EARLIER, TAKE_RATINGS
from evaluation.outcomes.appraisal.working_out import work_out
from evaluation.outcomes.points.wording import number

OUTCOME = ("appraisal_id", "points", "band", "is_poor")


class RatingsImporter(ReplacingImporter):
    """The target is the appraisal's code."""

    kind = "ratings"
    button = gettext_lazy("Import scores")

    def __init__(self, by: Membership, target: str = "") -> None:
        super().__init__(by, target)
        self.appraisal = get_object_or_404(Appraisal, congress=by.congress_id, code=target)
        TAKE_RATINGS.permit(by, self.appraisal)
        self.rows = Rating.objects.filter(appraisal=self.appraisal)
        self._mandates: dict[str, int] = {}

    @property
    def layout(self) -> Layout:
        scheme = self.appraisal.scheme
        known = {source.title for each in (scheme, *presets().values()) for source in each.sources}
        return ratings_layout(scheme.handed_in, known - {source.title for source in scheme.handed_in})

    @property
    def back(self) -> str:
        return reverse("appraisal", args=[self.target])

    def check(self, reading: Reading) -> None:
        self._mandates = mandates_in(reading, self.by.congress, self.appraisal.term)

    def save(self, reading: Reading) -> Saved:
        TAKE_RATINGS.lock(self.by, self.appraisal)
        before = snapshot(self.rows, ["points"])
        take_ratings(appraisal=self.appraisal, reading=reading, by=self.by)
        return Saved(_("Scores imported."), changes(before, snapshot(self.rows, ["points"])) or None)

    def rows_to_compare(self, reading: Reading, history: History) -> tuple[list[Row], list[Row]]:
        """Return a row for each cell. The scores of a source that the file has no column for are not compared."""
        names = names_by_mandate(self.by.congress_id)
        titles = {source.key: source.title for source in self.appraisal.scheme.sources}

        def row(mandate: int, source: str, points: Decimal, pk: int = 0, imported: int = 0) -> Row:
            cells = titles.get(source, source), number(points)
            return Row((mandate, source), cells, names[mandate], cells, pk, imported=imported)

        owners = _owners(self.rows, ["points"], history)
        ratings = self.rows.filter(source__in={field for record in reading.records for field in record.columns})
        stored = [row(each.mandate_id, each.source, each.points, each.pk, owners.get(each.pk, 0)) for each in ratings]
        rated = (line for line in ratings_in(reading) if line.name in self._mandates)
        return stored, [row(self._mandates[line.name], line.source, line.points) for line in rated]

    def lock(self) -> None:
        TAKE_RATINGS.lock(self.by, self.appraisal)

    def remove(self, replacement: Replacement, removal: Removal) -> None:
        removal.delete(self.rows.filter(pk__in=[row.source for row in replacement.differences.gone]))

    def recount(self, facts: dict[str, Any]) -> None:  # noqa: ARG002 - as inherited
        work_out(self.appraisal)

    def check_put_back(self, done: TableImport) -> None:  # noqa: ARG002 - as inherited
        TAKE_RATINGS.check(self.by, self.appraisal)

    def check_undo(self, done: TableImport) -> None:
        TAKE_RATINGS.check(self.by, self.appraisal)
        check_unchanged(self.rows, ["points"], done.undo)

    def undo(self, done: TableImport) -> None:
        appraisal, _same = TAKE_RATINGS.lock(self.by, self.appraisal)
        self.check_undo(done)
        restore(self.rows, ["points"], done.undo)
        work_out(appraisal)


class EarlierResultsImporter(ReplacingImporter):
    kind = "earlier-results"
    button = gettext_lazy("Import past results")

    def __init__(self, by: Membership, target: str = "") -> None:
        super().__init__(by, target)
        TAKE_EARLIER.permit(by, by.congress)
        self.rows = YearOutcome.objects.filter(mandate__deputy__congress=by.congress_id)
        self._outcomes: list[YearOutcome] = []

    @property
    def layout(self) -> Layout:
        return EARLIER_RESULTS

    @property
    def back(self) -> str:
        return reverse("appraisals")

    def on_record(self, reading: Reading) -> Iterator[OnRecord]:
        return outcomes_on_record(reading, self.by.congress)

    def check(self, reading: Reading) -> None:
        self._outcomes = outcomes_in(reading, self.by.congress, ask=True)

    def save(self, reading: Reading) -> Saved:
        TAKE_EARLIER.lock(self.by, self.by.congress)
        before = snapshot(self.rows, OUTCOME)
        take_earlier_years(congress=self.by.congress, reading=reading, by=self.by)
        return Saved(_("Past results imported."), changes(before, snapshot(self.rows, OUTCOME)) or None)

    def rows_to_compare(self, reading: Reading, history: History) -> tuple[list[Row], list[Row]]:
        names, owners = names_by_mandate(self.by.congress_id), _owners(self.rows, OUTCOME, history)

        def row(outcome: YearOutcome) -> Row:
            cells = outcome.year, "" if outcome.points is None else number(outcome.points), outcome.band
            key, values = (outcome.mandate_id, outcome.year), (cells, outcome.is_poor)
            return Row(key, values, names[outcome.mandate_id], cells, outcome.pk, imported=owners.get(outcome.pk, 0))

        imported = self.rows.filter(appraisal=None).order_by("pk")
        stored = [row(outcome) for outcome in imported if not lacks_column_for(reading, outcome.year)]
        return stored, list(map(row, self._outcomes))

    def check_replacement(self, replacement: Replacement) -> None:
        """A final appraisal has counted consecutive poor years with the results as they were."""
        differences = replacement.differences
        if years := [row.cells[0] for row in (*differences.outgoing, *differences.incoming)]:
            final = Appraisal.objects.filter(congress=self.by.congress_id, finalised_at__isnull=False)
            note = _("The appraisal for %(year)s is final. It stays as it is, unless it is reopened.")
            later = final.filter(year__gte=min(cast("list[int]", years))).order_by("year")
            replacement.notes = [note % {"year": year} for year in later.values_list("year", flat=True).distinct()]

    def lock(self) -> None:
        TAKE_EARLIER.lock(self.by, self.by.congress)

    def remove(self, replacement: Replacement, removal: Removal) -> None:
        removal.delete(self.rows.filter(pk__in=[row.source for row in replacement.differences.gone]))

    def check_put_back(self, done: TableImport) -> None:
        """Any appraisal finalised since has counted consecutive poor years with these."""
        if later := Appraisal.objects.filter(congress=done.congress_id, finalised_at__gte=done.saved_at).first():
            raise ImportBuiltOn(why=_finalised(done, later.year))

    def check_undo(self, done: TableImport) -> None:
        self.check_put_back(done)
        check_unchanged(self.rows, OUTCOME, done.undo)

    def undo(self, done: TableImport) -> None:
        TAKE_EARLIER.lock(self.by, self.by.congress)
        self.check_undo(done)
        restore(self.rows, OUTCOME, done.undo)


def _owners(rows: QuerySet[Any], fields: Sequence[str], history: History) -> dict[int, int]:
    """Row ID → the import that has it, for the rows that are as an import left them."""
    left = left_by((owner, removed_keys(done.removed, rows.model), done.undo) for done, owner in history)
    now = snapshot(rows, fields)
    return {int(pk): row.imported for pk, row in left.items() if now.get(pk) == row.after}


def _finalised(done: TableImport, year: int) -> str:
    if Appraisal.objects.filter(congress=done.congress_id, year=year, finalised_at__gte=done.saved_at).exists():
        return _("The appraisal for %(year)s has since been finalised.") % {"year": year}
    return ""


ISSUED_SINCE_IMPORT.register(_finalised)
