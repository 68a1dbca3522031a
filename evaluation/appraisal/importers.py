"""Importing ratings, and the outcomes of earlier years."""

from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from evaluation.appraisal import actions
from evaluation.appraisal.models import Appraisal, Rating, YearOutcome
from evaluation.appraisal.schemes import presets
from evaluation.appraisal.table_files import EARLIER_RESULTS, ratings_layout
from evaluation.appraisal.transitions import TAKE_EARLIER, TAKE_RATINGS
from evaluation.appraisal.working_out import work_out
from evaluation.roster.errors import ImportBuiltOn
from evaluation.roster.importing import ISSUED_SINCE, Importer, Saved
from evaluation.roster.models import Membership, TableImport
from evaluation.roster.parsing.layouts import Layout
from evaluation.roster.parsing.records import Reading
from evaluation.roster.saving.snapshots import changes, check_unchanged, restore, snapshot

OUTCOME = ("appraisal_id", "points", "band", "is_poor")


class RatingsImporter(Importer):
    """The target is the appraisal's code."""

    kind = "ratings"
    button = gettext_lazy("Import scores")

    def __init__(self, by: Membership, target: str = "") -> None:
        super().__init__(by, target)
        self.appraisal = get_object_or_404(Appraisal, congress=by.congress_id, code=target)
        TAKE_RATINGS.permit(by, self.appraisal)
        self.rows = Rating.objects.filter(appraisal=self.appraisal)

    @property
    def layout(self) -> Layout:
        scheme = self.appraisal.scheme
        known = {source.title for each in (scheme, *presets().values()) for source in each.sources}
        return ratings_layout(scheme.handed_in, known - {source.title for source in scheme.handed_in})

    @property
    def back(self) -> str:
        return reverse("appraisal", args=[self.target])

    def check(self, reading: Reading) -> None:
        actions.mandates_in(reading, self.by.congress, self.appraisal.term)

    def save(self, reading: Reading) -> Saved:
        TAKE_RATINGS.lock(self.by, self.appraisal)
        before = snapshot(self.rows, ["points"])
        actions.take_ratings(appraisal=self.appraisal, reading=reading, by=self.by)
        return Saved(_("Scores imported."), changes(before, snapshot(self.rows, ["points"])) or None)

    def check_undo(self, done: TableImport) -> None:
        TAKE_RATINGS.check(self.by, self.appraisal)
        check_unchanged(self.rows, ["points"], done.undo)

    def undo(self, done: TableImport) -> None:
        appraisal, _same = TAKE_RATINGS.lock(self.by, self.appraisal)
        self.check_undo(done)
        restore(self.rows, ["points"], done.undo)
        work_out(appraisal)


class EarlierResultsImporter(Importer):
    kind = "earlier-results"
    button = gettext_lazy("Import past results")

    def __init__(self, by: Membership, target: str = "") -> None:
        super().__init__(by, target)
        TAKE_EARLIER.permit(by, by.congress)
        self.rows = YearOutcome.objects.filter(mandate__deputy__congress=by.congress_id)

    @property
    def layout(self) -> Layout:
        return EARLIER_RESULTS

    @property
    def back(self) -> str:
        return reverse("appraisals")

    def check(self, reading: Reading) -> None:
        actions.outcomes_in(reading, self.by.congress, ask=True)

    def save(self, reading: Reading) -> Saved:
        TAKE_EARLIER.lock(self.by, self.by.congress)
        before = snapshot(self.rows, OUTCOME)
        actions.take_earlier_years(congress=self.by.congress, reading=reading, by=self.by)
        return Saved(_("Past results imported."), changes(before, snapshot(self.rows, OUTCOME)) or None)

    def check_undo(self, done: TableImport) -> None:
        """Any appraisal finalised since has counted consecutive poor years with these."""
        if later := Appraisal.objects.filter(congress=done.congress_id, finalised_at__gte=done.saved_at).first():
            raise ImportBuiltOn(why=_finalised(done, later.year))
        check_unchanged(self.rows, OUTCOME, done.undo)

    def undo(self, done: TableImport) -> None:
        TAKE_EARLIER.lock(self.by, self.by.congress)
        self.check_undo(done)
        restore(self.rows, OUTCOME, done.undo)


def _finalised(done: TableImport, year: int) -> str:
    if Appraisal.objects.filter(congress=done.congress_id, year=year, finalised_at__gte=done.saved_at).exists():
        return _("The appraisal for %(year)s has since been finalised.") % {"year": year}
    return ""


ISSUED_SINCE.append(_finalised)
