"""Importing a list of opinions. A survey's export that is sent in its place goes to its own importer."""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping
from typing import cast

from django.db.models import QuerySet
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from evaluation.base.roster.importing.differences import Row, pairs_of
from evaluation.base.roster.importing.importer import Importer, Saved, sheets_in
from evaluation.base.roster.importing.on_record import OnRecord
from evaluation.base.roster.importing.replacing import History, Replacement, ReplacingImporter
from evaluation.base.roster.models import TableImport
from evaluation.base.roster.saving.undoing import Removal
from evaluation.base.table_reader.records import Reading, Record
from evaluation.cycle.opinion.actions.importing import (
    count_of,
    homes_in,
    identity_of,
    import_opinions,
    opinions_in,
    why_closed,
)
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import about_or_in, cited_among
from evaluation.cycle.opinion.sheets.columns import OPINIONS, rows_of
from evaluation.cycle.opinion.sheets.importer import UNTOUCHED, BaseOpinionsImporter
from evaluation.cycle.opinion.states import Channel, Nature
from evaluation.cycle.opinion.survey.exports import answers_in, as_file
from evaluation.cycle.opinion.survey.importer import SurveyImporter
from evaluation.cycle.opinion.transitions import IMPORT
from evaluation.cycle.plan.actions.common import lock_assessments
from evaluation.cycle.plan.models import Assessment

_MAY_BE_UNSAID = ({"place"}, {"channel"}, {"channel", "place"})


class OpinionsImporter(BaseOpinionsImporter, ReplacingImporter):
    """A list that the office keeps, and may correct and send again."""

    kind = "opinions"
    button = gettext_lazy("Import list")
    totals_are = gettext_lazy("Opinions in these spreadsheets")
    overwrites = False
    columns = OPINIONS

    def receiver_of(self, data: bytes) -> tuple[Importer, bytes]:
        if answers := answers_in(sheets_in(data)):
            return SurveyImporter(self.by, self.target), as_file(answers)
        return self, data

    def on_record(self, reading: Reading) -> Iterator[OnRecord]:
        """Pair the rows that agree in all that the file states. A corrected list may have changed one of the values."""
        homes = homes_in(self.plan, self.by)
        opinions = {opinion.pk: opinion for opinion in self._stored(homes)}
        stored = [_row(opinion, "", opinion.pk) for opinion in opinions.values()]
        names: dict[int | None, str] = {about.pk: about.subject.name for about in homes.values()}
        listed = self._listed(reading, homes)
        records = {record.row: record for record in reading.records}
        for row in stored:
            row.alike = (*(_without(row, unsaid) for unsaid in _MAY_BE_UNSAID), _without_name(row), *row.alike[:3])
        for row in listed:
            unsaid = {field for field in ("channel", "place") if not reading.says(records[row.source], field)}
            as_stated = (_without(row, fields) if fields <= unsaid else object() for fields in _MAY_BE_UNSAID)
            is_name_unsaid = not reading.replacing and not reading.cell(f"cell:{row.source}:name")
            nameless = _without_name(row) if is_name_unsaid else object()
            row.alike = (*as_stated, nameless, *(row.alike[:3] if reading.replacing else ()))
        for before, after in pairs_of(stored, listed, loosely=True):
            opinion, record = opinions[before.source], records[after.source]
            values = {"channel": opinion.channel, "place": opinion.place, "topic": opinion.label}
            if not reading.replacing:  # the office has since said whom a row without a name is about
                values["name"] = names.get(opinion.assessment_id, "")
            yield OnRecord(record, values | _kind_on_record(reading, record, opinion))

    def save(self, reading: Reading) -> Saved:
        rows = rows_of(reading)
        made = import_opinions(plan=self.plan, rows=rows, by=self.by)
        listed = opinions_in(self.plan, rows, homes_in(self.plan, self.by))
        return self.saved(made, known=count_of(opinion for _number, opinion in listed) - count_of(made))

    def rows_to_compare(self, reading: Reading, history: History) -> tuple[list[Row], list[Row]]:
        owners = {pk: owner for done, owner in history for pk in done.undo.get("opinions", ())}
        homes = homes_in(self.plan, self.by)
        subjects = {None: None} | {about.pk: about for about in homes.values()}
        closed = {pk for pk, about in subjects.items() if why_closed(self.plan, about)}
        opinions = self._stored(homes)
        used = {*cited_among(opinions), *opinions.exclude(UNTOUCHED).values_list("pk", flat=True)}
        sizes = Counter(opinion.joint_code for opinion in opinions if opinion.joint_code)
        stored = []
        for opinion in opinions:
            name = self._name_of(subjects[opinion.assessment_id])
            row = _row(opinion, name, opinion.pk, is_joint=sizes[opinion.joint_code] > 1)
            row.imported = owners.get(opinion.pk, 0)
            if opinion.pk in used or opinion.assessment_id in closed:  # another text may be another opinion
                row.stays, row.alike = _("The office has already worked with it"), row.alike[:2]
            stored.append(row)
        return stored, self._listed(reading, homes)

    def _stored(self, homes: Mapping[str, Assessment]) -> QuerySet[Opinion]:
        return Opinion.objects.filter(about_or_in(homes.values(), [self.plan])).order_by("pk")

    def _listed(self, reading: Reading, homes: Mapping[str, Assessment]) -> list[Row]:
        unread = {record.row for record in reading.records if record.values["name"] is None}
        opinions = opinions_in(self.plan, [row for row in rows_of(reading) if row.row not in unread], homes)
        return [
            _row(opinion, self._name_of(opinion.assessment), row, is_joint=bool(opinion.joint_code))
            for row, opinion in opinions
        ]

    def _name_of(self, about: Assessment | None) -> str:
        return about.subject.name if about else self.nobody

    def lock(self) -> None:
        IMPORT.lock(self.by, self.plan)
        lock_assessments(*set(homes_in(self.plan, self.by).values()))

    def remove(self, replacement: Replacement, removal: Removal) -> None:
        differences, records = replacement.differences, replacement.reading.records
        outgoing = Opinion.objects.filter(pk__in=[row.source for row in differences.outgoing])
        removal.facts["assessments"] = list(dict.fromkeys(outgoing.values_list("assessment", flat=True)))
        removal.delete(outgoing)
        overruled = {row.source for row in differences.overruled}
        records[:] = [record for record in records if record.row not in overruled]

    def check_put_back(self, done: TableImport) -> None:
        removed = done.removed["facts"]["assessments"] if done.removed else ()
        self.check_open(Assessment.objects.filter(pk__in=removed).select_related("plan"))
        if None in removed:
            self.check_open([None])


def _stated_nature(opinion: Opinion) -> str:
    """Return the kind that somebody has stated. A list's bare 问题 states none, as it does not say whose it is."""
    return "" if opinion.is_praise is None and not opinion.is_public else opinion.nature.value


def _kind_on_record(reading: Reading, record: Record, opinion: Opinion) -> dict[str, object]:
    """Return the stored kind, unless the row contradicts it or a corrected list has emptied the cell."""
    nature = _stated_nature(opinion)
    if record.values["nature"]:
        return {}
    if record.values["is_problem"]:
        return {"nature": nature} if nature in {Nature.PROBLEM, Nature.PUBLIC} else {}
    if reading.replacing and "is_problem" in record.columns:
        return {}
    return {"nature": nature, "is_problem": opinion.is_problem}


def _row(opinion: Opinion, name: str, source: int, *, is_joint: bool = False) -> Row:
    about, day, text = opinion.assessment_id, opinion.heard_on, opinion.own_words
    channel = Channel(opinion.channel).label if opinion.channel in Channel.values else opinion.channel
    nature = _stated_nature(opinion)
    kind = str(Nature(nature).label) if nature else _("raises a problem") * opinion.is_problem
    cells = day, str(channel), opinion.place, text, kind, opinion.label
    alike = (about, day, text), (about, text), (about, day), (day, text)
    return Row(identity_of(opinion), (cells, is_joint), name, cells, source, alike, (name,))


def _without_name(row: Row) -> tuple[object, ...]:
    return cast("tuple[object, ...]", row.key)[1:]


def _without(row: Row, unsaid: Collection[str]) -> tuple[object, ...]:
    """Return the key of a row without the channel, the place, or both."""
    *rest, channel, place = cast("tuple[object, ...]", row.key)
    return *rest, None if "channel" in unsaid else channel, None if "place" in unsaid else place
