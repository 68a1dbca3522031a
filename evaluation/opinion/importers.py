"""Importing a list of opinions."""

from dataclasses import replace
from datetime import date, timedelta

from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from documents.errors import Refusal
from documents.vocabulary import PEOPLE
from evaluation.opinion.actions.import_opinions import errors_in, homes_in, import_opinions
from evaluation.opinion.checks import check_open
from evaluation.opinion.models import Opinion
from evaluation.opinion.queries import is_cited
from evaluation.opinion.sheet import OPINIONS, channel_words, rows_of
from evaluation.opinion.states import OpinionState
from evaluation.opinion.transitions import IMPORT
from evaluation.plan.actions.common import lock_assessments
from evaluation.plan.models import Plan
from evaluation.plan.parameters import Rules
from evaluation.plan.queries import schedule_of
from evaluation.plan.states import Stage
from evaluation.roster.errors import ImportBuiltOn
from evaluation.roster.importing import Importer, Saved
from evaluation.roster.models import Membership, TableImport
from evaluation.roster.parsing.layouts import Layout
from evaluation.roster.parsing.names import meant_by
from evaluation.roster.parsing.records import Reading

KEYS = {column.words[0]: key for key, column in OPINIONS.by_key.items()}
LONG_BEFORE = timedelta(days=183)  # such a day is nearer to the collection if it is read as of the next year


class OpinionsImporter(Importer):
    """The target is the plan's code."""

    kind = "opinions"
    button = gettext_lazy("Import list")

    def __init__(self, by: Membership, target: str = "") -> None:
        super().__init__(by, target)
        self.plan = get_object_or_404(Plan, congress=by.congress_id, code=target)
        IMPORT.permit(by, self.plan)

    @property
    def layout(self) -> Layout:
        return OPINIONS if self.plan.subjects in PEOPLE else replace(OPINIONS, people=False, begun_by=("name",))

    @property
    def back(self) -> str:
        return reverse("list_opinions")

    def check(self, reading: Reading) -> None:
        faulty = {(error.row, error.facts.get("field")) for error in reading.errors}
        for error in reading.errors:
            if error.facts.get("field") == "channel":
                error.facts["choices"] = "\n".join(channel_words(Rules.of(self.plan.parameters).channels))
        rows = rows_of(reading)
        records, homes = {record.row: record for record in reading.records}, homes_in(self.plan, self.by)
        for row, word, reason in errors_in(self.plan, rows, self.by):
            name = str(records[row].values["name"])
            if (row, KEYS[word]) in faulty:
                continue
            if KEYS[word] == "name" and name not in homes:
                namesakes, similar = meant_by(name, {about.subject.name for about in homes.values()})
                code, meant = "person_several" if namesakes else "refused", "\n".join(similar)
                reading.findings.error(
                    code, row, reading.word("name"), reason=reason, value=name, field="name", suggested=meant
                )
            else:
                reading.findings.error("refused", row, reading.word(KEYS[word]), reason=reason, field=KEYS[word])
        span = schedule_of(self.plan).get(Stage.OPINIONS)
        begins = min(span[0] if span else date(self.plan.year, 12, 31), timezone.localdate())
        earliest = min(begins - LONG_BEFORE, date(begins.year, 1, 1))
        for opinion in rows:
            if opinion.heard_on and opinion.heard_on < earliest:
                reading.findings.warn(
                    "day_early", opinion.row, reading.word("day"), value=str(opinion.heard_on), field="day"
                )

    def save(self, reading: Reading) -> Saved:
        made = import_opinions(plan=self.plan, rows=rows_of(reading), by=self.by)
        counts = {"made": len(made), "known": len(reading.records) - len(made)}
        message = _("Opinions imported: %(made)s. Already recorded: %(known)s.") % counts
        return Saved(message, {"opinions": [opinion.pk for opinion in made]} if made else None)

    def undo(self, done: TableImport) -> None:
        IMPORT.lock(self.by, self.plan)
        made = Opinion.objects.filter(pk__in=done.undo["opinions"])
        lock_assessments(*{opinion.assessment for opinion in made.select_related("assessment__plan")})
        self.check_undo(done)
        made.delete()

    def check_undo(self, done: TableImport) -> None:
        """Only while the collection is open, and nobody has worked with any of them."""
        made = Opinion.objects.filter(pk__in=done.undo["opinions"])
        assessments = {opinion.assessment for opinion in made.select_related("assessment__plan")}
        try:
            for assessment in assessments:
                check_open(assessment)
        except Refusal as closed:
            raise ImportBuiltOn(why=closed.sentences()[0]) from closed
        if is_cited(made) or made.exclude(state=OpinionState.UNREAD, topic=None, is_checked=False).exists():
            raise ImportBuiltOn
