"""Importing a list of opinions."""

from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from dataclasses import replace
from datetime import date, timedelta
from functools import cached_property
from typing import cast

from django.db.models import Q
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from documents.errors import Refusal
from documents.spelling import Spellings
from documents.vocabulary import PEOPLE
from evaluation.base.roster.errors import ImportBuiltOn
from evaluation.base.roster.importing.differences import Row, pairs_of
from evaluation.base.roster.importing.importer import Saved
from evaluation.base.roster.importing.on_record import OnRecord
from evaluation.base.roster.importing.replacing import History, Replacement, ReplacingImporter
from evaluation.base.roster.models import Membership, TableImport
from evaluation.base.roster.saving.undoing import Removal
from evaluation.base.table_reader.layouts import Layout
from evaluation.base.table_reader.names import meant_by
from evaluation.base.table_reader.records import Reading
from evaluation.cycle.opinion.actions.importing import errors_in, homes_in, identity_of, import_opinions
from evaluation.cycle.opinion.checks import check_open, clean_text
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import cited_among, is_cited
from evaluation.cycle.opinion.rules import LONGEST_CELL
from evaluation.cycle.opinion.sheets.columns import OPINIONS, channel_words, rows_of
from evaluation.cycle.opinion.states import Channel, OpinionState
from evaluation.cycle.opinion.transitions import IMPORT
from evaluation.cycle.plan.actions.common import lock_assessments
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.queries import schedule_of
from evaluation.cycle.plan.states import Stage

KEYS = {column.words[0]: key for key, column in OPINIONS.by_key.items()}
UNTOUCHED = Q(state=OpinionState.UNREAD, topic=None, original="")
_MAY_BE_UNSAID = ({"place"}, {"channel"}, {"channel", "place"})
LONG_BEFORE = timedelta(days=183)  # such a day is nearer to the collection if it is read as of the next year


class OpinionsImporter(ReplacingImporter):
    """The target is the plan's code."""

    kind = "opinions"
    button = gettext_lazy("Import list")
    totals_are = gettext_lazy("Opinions in these spreadsheets")
    overwrites = False

    def __init__(self, by: Membership, target: str = "") -> None:
        super().__init__(by, target)
        self.plan = get_object_or_404(Plan, congress=by.congress_id, code=target)
        IMPORT.permit(by, self.plan)

    @property
    def layout(self) -> Layout:
        return OPINIONS if self.plan.subjects in PEOPLE else replace(OPINIONS, people=False, begun_by=("name",))

    @cached_property
    def spellings(self) -> Spellings:
        """The plan's names, which need not be on the roster."""
        return Spellings([*homes_in(self.plan, self.by), *self.printed])

    @property
    def back(self) -> str:
        return reverse("list_opinions")

    def on_record(self, reading: Reading) -> Iterator[OnRecord]:
        """Pair the rows that agree in all that the file states. A corrected list may have changed one of the values."""
        homes = homes_in(self.plan, self.by)
        opinions = Opinion.objects.filter(assessment__in=homes.values()).order_by("pk")
        stored = [_row(opinion, "", opinion.pk) for opinion in opinions]
        values = {
            each.pk: {"channel": each.channel, "place": each.place, "is_problem": each.is_problem} for each in opinions
        }
        listed = list(self._listed(reading, homes))
        records = {record.row: record for record in reading.records}
        for row in stored:
            row.alike = (*(_without(row, unsaid) for unsaid in _MAY_BE_UNSAID), *row.alike[:3])
        for row in listed:
            unsaid = {field for field in ("channel", "place") if not reading.says(records[row.source], field)}
            as_stated = (_without(row, fields) if fields <= unsaid else object() for fields in _MAY_BE_UNSAID)
            row.alike = (*as_stated, *(row.alike[:3] if reading.replacing else ()))
        for before, after in pairs_of(stored, listed, loosely=True):
            yield OnRecord(records[after.source], values[before.source])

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
            if not (opinion.is_problem or opinion.is_no_problem):
                records[opinion.row].values["is_problem"] = None  # the preview must not show 否 for an empty cell
            if opinion.heard_on and opinion.heard_on < earliest:
                reading.findings.warn(
                    "day_early", opinion.row, reading.word("day"), value=str(opinion.heard_on), field="day"
                )

    def save(self, reading: Reading) -> Saved:
        made = import_opinions(plan=self.plan, rows=rows_of(reading), by=self.by)
        counts = {"made": len(made), "known": len(reading.records) - len(made)}
        message = _("Opinions imported: %(made)s. Already recorded: %(known)s.") % counts
        return Saved(message, {"opinions": [opinion.pk for opinion in made]} if made else None)

    def rows_to_compare(self, reading: Reading, history: History) -> tuple[list[Row], list[Row]]:
        owners = {pk: owner for done, owner in history for pk in done.undo.get("opinions", ())}
        homes, stored = homes_in(self.plan, self.by), []
        names = {about.pk: about.subject.name for about in homes.values()}
        opinions = Opinion.objects.filter(assessment__in=names)
        closed = {about.pk for about in set(homes.values()) if not _is_open(about)}
        used = {*cited_among(opinions), *opinions.exclude(UNTOUCHED).values_list("pk", flat=True)}
        for opinion in opinions:
            row = _row(opinion, names[opinion.assessment_id], opinion.pk)
            row.imported = owners.get(opinion.pk, 0)
            if opinion.pk in used or opinion.assessment_id in closed:  # another text may be another opinion
                row.stays, row.alike = _("The office has already worked with it"), row.alike[:2]
            stored.append(row)
        return stored, list(self._listed(reading, homes))

    @staticmethod
    def _listed(reading: Reading, homes: dict[str, Assessment]) -> Iterator[Row]:
        for written in rows_of(reading):
            if (about := homes.get(written.deputy)) and written.heard_on:
                with suppress(Refusal):  # `check` has named the row
                    opinion = Opinion(
                        assessment=about,
                        channel=written.channel,
                        heard_on=written.heard_on,
                        place=written.place,
                        text=clean_text(written.text, LONGEST_CELL),
                        is_problem=written.is_problem,
                    )
                    yield _row(opinion, about.subject.name, written.row)

    def lock(self) -> None:
        IMPORT.lock(self.by, self.plan)
        lock_assessments(*set(homes_in(self.plan, self.by).values()))

    def remove(self, replacement: Replacement, removal: Removal) -> None:
        differences, records = replacement.differences, replacement.reading.records
        outgoing = Opinion.objects.filter(pk__in=[row.source for row in differences.outgoing])
        removal.facts["assessments"] = sorted(set(outgoing.values_list("assessment", flat=True)))
        removal.delete(outgoing)
        overruled = {row.source for row in differences.overruled}
        records[:] = [record for record in records if record.row not in overruled]

    def check_put_back(self, done: TableImport) -> None:
        assessments = done.removed["facts"]["assessments"] if done.removed else ()
        _check_open(Assessment.objects.filter(pk__in=assessments).select_related("plan"))

    def undo(self, done: TableImport) -> None:
        IMPORT.lock(self.by, self.plan)
        made = Opinion.objects.filter(pk__in=done.undo["opinions"])
        lock_assessments(*{opinion.assessment for opinion in made.select_related("assessment__plan")})
        self.check_undo(done)
        made.delete()

    def check_undo(self, done: TableImport) -> None:
        """Only while the collection is open, and nobody has worked with any of them."""
        made = Opinion.objects.filter(pk__in=done.undo["opinions"])
        _check_open({opinion.assessment for opinion in made.select_related("assessment__plan")})
        if is_cited(made) or made.exclude(UNTOUCHED).exists():
            raise ImportBuiltOn


def _check_open(assessments: Iterable[Assessment]) -> None:
    try:
        for assessment in assessments:
            check_open(assessment)
    except Refusal as closed:
        raise ImportBuiltOn(why=closed.sentences()[0]) from closed


def _is_open(assessment: Assessment) -> bool:
    with suppress(Refusal):
        check_open(assessment)
        return True
    return False


def _row(opinion: Opinion, name: str, source: int) -> Row:
    about, day, text = opinion.assessment_id, opinion.heard_on, opinion.own_words
    channel = Channel(opinion.channel).label if opinion.channel in Channel.values else opinion.channel
    cells = day, str(channel), opinion.place, text, _("raises a problem") * opinion.is_problem
    alike = (about, day, text), (about, text), (about, day), (day, text)
    return Row(identity_of(opinion), cells, name, cells, source, alike, (name,))


def _without(row: Row, unsaid: Collection[str]) -> tuple[object, ...]:
    """Return the key of a row without the channel, the place, or both."""
    *rest, channel, place = cast("tuple[object, ...]", row.key)
    return *rest, None if "channel" in unsaid else channel, None if "place" in unsaid else place
