"""Reading a file for a congress."""

import re

from django.utils import timezone

from documents.spelling import Spellings
from evaluation.base.roster.comparing.steps import Answers
from evaluation.base.roster.errors import UnreadableTable
from evaluation.base.roster.models import Congress, KnownAnswer, TableImport
from evaluation.base.roster.office import deputies_level
from evaluation.base.roster.parsing import KINDS, Kind, ParsedTable, ReadOptions, read_table
from evaluation.base.roster.states import Level
from evaluation.base.table_reader.sheets import UnreadableFile

MEMORY = "rosters"
LISTS = "kind"  # among the answers: whom the table lists, if the clerk has said so


def read_for(
    congress: Congress, data: bytes, kind: Kind | None = None, *, answers: Answers | None = None, name: str = ""
) -> ParsedTable:
    """Read a table. Mandates are of the congress's own level when the table names none. Raises UnreadableTable."""
    columns = dict(congress.known_columns.values_list("word", "field"))
    known = KnownAnswer.objects.filter(congress=congress, memory=MEMORY)
    answers = {**dict(known.values_list("question", "answer")), **(answers or {})}
    year = timezone.localdate().year
    level, city = deputies_level(congress), _county_level_city(congress)
    spellings = Spellings(congress.deputies.values_list("name", flat=True))
    try:
        return read_table(data, ReadOptions(kind, level, columns, answers, name, year, city, spellings))
    except UnreadableFile as unreadable:
        raise UnreadableTable.of(unreadable) from unreadable


def _county_level_city(congress: Congress) -> str:
    """The name of the city that this congress is of, or that a town lies in directly; else empty."""
    names = [congress.name] if congress.level == Level.COUNTY else []
    if congress.level == Level.TOWN:
        above = congress.parent
        names = [above.name] * (above.level == Level.COUNTY) if above else [congress.higher_body, congress.name]
    cities = (re.search("[^省市州]*市(?=人大|人民代表大会|$|[^县区旗]+[乡镇])", name) for name in names)
    return next((city[0] if len(city[0]) > 1 else "本市" for city in cities if city), "")


def read_uploaded(table: TableImport) -> ParsedTable:
    """Read a table that waits in its preview, with all that was answered there."""
    kind = next((kind for kind in KINDS if kind == table.answers.get(LISTS)), None)
    return read_for(table.congress, bytes(table.data), kind, answers=table.answers, name=table.file_name)
