"""What the imports of a list of opinions and of a survey's export have in common: checking and undoing."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date, timedelta
from functools import cached_property
from typing import ClassVar

from django.db.models import Q
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _

from documents.spelling import Spellings
from documents.vocabulary import PEOPLE
from evaluation.base.roster.errors import ImportBuiltOn
from evaluation.base.roster.importing.importer import Importer, Saved
from evaluation.base.roster.models import Membership, TableImport
from evaluation.base.table_reader.layouts import Layout
from evaluation.base.table_reader.names import meant_by
from evaluation.base.table_reader.records import Reading
from evaluation.cycle.opinion.actions.importing import count_of, errors_in, homes_in, why_closed
from evaluation.cycle.opinion.checks import open_channels
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import is_cited, reviewed_by
from evaluation.cycle.opinion.sheets.columns import NO_DEPUTY, NO_SUBJECT, OPINIONS, channel_words, rows_of
from evaluation.cycle.opinion.states import OpinionState
from evaluation.cycle.opinion.transitions import IMPORT
from evaluation.cycle.plan.actions.common import lock_assessments
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import schedule_of
from evaluation.cycle.plan.states import Stage

KEYS = {column.words[0]: key for key, column in OPINIONS.by_key.items()}
UNTOUCHED = Q(state=OpinionState.UNREAD, topic=None, original="")
LONG_BEFORE = timedelta(days=183)  # such a day is nearer to the collection if it is read as of the next year


class BaseOpinionsImporter(Importer):
    """The target is the plan's code."""

    columns: ClassVar[Layout]

    def __init__(self, by: Membership, target: str = "") -> None:
        super().__init__(by, target)
        self.plan = get_object_or_404(Plan, congress=by.congress_id, code=target)
        IMPORT.permit(by, self.plan)

    @property
    def layout(self) -> Layout:
        if self.plan.subjects in PEOPLE:
            return self.columns
        return replace(self.columns, people=False, begun_by=("name",))

    @property
    def nobody(self) -> str:
        """Return the words that stand for no subject in a name's place."""
        return NO_DEPUTY if self.plan.is_about_deputies else NO_SUBJECT

    @cached_property
    def spellings(self) -> Spellings:
        """The plan's names, which need not be on the roster."""
        return Spellings([*homes_in(self.plan, self.by), *self.printed])

    @property
    def back(self) -> str:
        """Return the sheet on which the opinions are read, or the list for somebody who does not read them."""
        if reviewed_by(self.by).filter(plan=self.plan).exists():
            return reverse("opinion_sheet", args=[self.plan.code])
        return reverse("list_opinions")

    def check(self, reading: Reading) -> None:
        for error in reading.errors:
            if error.facts.get("field") == "channel":
                error.facts["choices"] = "\n".join(channel_words(open_channels(self.plan)))
        self._add_refusals(reading)
        self._doubt_early_days(reading)
        for record in reading.records:
            if not (record.values["is_problem"] or record.values["nature"]):
                record.values["is_problem"] = None  # the preview must not show 否 for an empty cell

    def _add_refusals(self, reading: Reading) -> None:
        """Add what saving would refuse, except about the cells that have an error already."""
        faulty = {(error.row, error.facts.get("field")) for error in reading.errors}
        names = {record.row: str(record.values["name"] or "") for record in reading.records}
        homes = homes_in(self.plan, self.by)
        for row, word, reason in errors_in(self.plan, rows_of(reading), self.by):
            key, name = KEYS[word], names[row]
            if (row, key) in faulty:
                continue
            if key == "name" and name and name not in homes:
                namesakes, similar = meant_by(name, {about.subject.name for about in homes.values()})
                code, meant = ("person_several", similar) if namesakes else ("refused", [*similar, self.nobody])
                reading.findings.error(
                    code, row, reading.word(key), reason=reason, value=name, field=key, suggested="\n".join(meant)
                )
            else:
                reading.findings.error("refused", row, reading.word(key), reason=reason, field=key)

    def _doubt_early_days(self, reading: Reading) -> None:
        span = schedule_of(self.plan).get(Stage.OPINIONS)
        begins = min(span[0] if span else date(self.plan.year, 12, 31), timezone.localdate())
        earliest = min(begins - LONG_BEFORE, date(begins.year, 1, 1))
        for record in reading.records:
            if isinstance(day := record.values["day"], date) and day < earliest:
                reading.findings.warn("day_early", record.row, reading.word("day"), value=str(day), field="day")

    @staticmethod
    def saved(made: Sequence[Opinion], known: int) -> Saved:
        """Return what the clerk is told about these new rows. `known` opinions were recorded already."""
        counts = {"made": count_of(made), "known": known}
        message = _("Opinions imported: %(made)s. Already recorded: %(known)s.") % counts
        return Saved(message, {"opinions": [opinion.pk for opinion in made]} if made else None)

    def undo(self, done: TableImport) -> None:
        IMPORT.lock(self.by, self.plan)
        lock_assessments(*filter(None, _subjects_of(done)))
        self.check_undo(done)
        Opinion.objects.filter(pk__in=done.undo["opinions"]).delete()

    def check_undo(self, done: TableImport) -> None:
        """Only while the collection is open, and nobody has worked with any of them."""
        self.check_open(_subjects_of(done))
        made = Opinion.objects.filter(pk__in=done.undo["opinions"])
        if is_cited(made) or made.exclude(UNTOUCHED).exists():
            raise ImportBuiltOn

    def check_open(self, subjects: Iterable[Assessment | None]) -> None:
        """Raise ImportBuiltOn if the collection about one of them has ended. None stands for nobody."""
        for about in subjects:
            if why := why_closed(self.plan, about):
                raise ImportBuiltOn(why=why.sentences()[0])


def _subjects_of(done: TableImport) -> set[Assessment | None]:
    made = Opinion.objects.filter(pk__in=done.undo["opinions"]).select_related("assessment__plan")
    return {opinion.assessment for opinion in made}
