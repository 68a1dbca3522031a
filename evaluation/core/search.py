"""Search in Chinese, on both databases.

Chinese has no blanks between words, and neither database splits it. So a text is kept as its pairs of neighbouring
characters (农村道路 → 农村 村道 道路), and a word of two and more is found by its pairs:

    class CaseText(SearchText):                                          # one row for each subject
        case = models.OneToOneField(Case, models.CASCADE, primary_key=True)

    CaseText.objects.update_or_create(case=case, defaults={"pairs": pairs_of(case.title, ...)})
    visible_to(by).filter(matching(CaseText, "路灯"))

Where a table holds texts of several kinds, each text gets a word for its kind besides (`raised7`), and a search names
it: `matching(CaseText, "路灯", "raised7")`.

The index is made after migrating: FTS5 on SQLite, kept by triggers, and GIN on PostgreSQL.
"""

import re
import unicodedata
from itertools import pairwise
from typing import Any

from django.db import connections, models, router
from django.db.models import Q
from django.db.models.expressions import RawSQL

HAN = "\u3040-\u9fff\U00020000-\U0003ffff"
RUN = re.compile(rf"[{HAN}]+|[^\W_{HAN}]+")
ADD = "INSERT INTO {table}_index(rowid, pairs) VALUES (new.{key}, new.pairs);"
REMOVE = "INSERT INTO {table}_index({table}_index, rowid, pairs) VALUES ('delete', old.{key}, old.pairs);"
TRIGGER = "CREATE TRIGGER IF NOT EXISTS {{table}}_{0} AFTER {0} ON {{table}} BEGIN {1} END"
FTS = "fts5(pairs, content='{table}', content_rowid='{key}', detail=none, tokenize='unicode61')"
# of a table and its primary key
SQLITE = (
    f"CREATE VIRTUAL TABLE IF NOT EXISTS {{table}}_index USING {FTS}",
    TRIGGER.format("insert", ADD),
    TRIGGER.format("delete", REMOVE),
    TRIGGER.format("update", f"{REMOVE} {ADD}"),
)
VECTOR = "array_to_tsvector(string_to_array(pairs, ' '))"  # no parser: it would drop Chinese in some locales
POSTGRESQL = (f"CREATE INDEX IF NOT EXISTS {{table}}_index ON {{table}} USING gin ({VECTOR})",)


LATEST = 20_000  # of the texts that match: who searches for a word that is everywhere gets no older ones


class SearchText(models.Model):
    """The texts of one subject, as `pairs_of` makes them; its primary key is the subject's."""

    pairs = models.TextField()

    class Meta:
        abstract = True


def pairs_of(*texts: str) -> str:
    """All pairs of characters, each once; words in Latin letters and numbers as they are."""
    found: set[str] = set()
    for run in RUN.findall(unicodedata.normalize("NFKC", "\n".join(texts)).casefold()):
        found |= {run} if not re.match(f"[{HAN}]", run) else {run[-1], *map("".join, pairwise(run))}
    return " ".join(sorted(found))


def matching(model: type[SearchText], typed: str, *within: str) -> Q:
    """The subjects in which everything that was typed occurs; a single character or the beginning of a word will do.

    `within`: words for kinds; one of them has to be there, too.
    """
    words = [pair for run in RUN.findall(unicodedata.normalize("NFKC", typed).casefold()) for pair in _asked(run)]
    if not words:
        return Q(pk__in=[])
    table, key = model._meta.db_table, model._meta.pk.column  # noqa: SLF001 - Django documents it
    select = "SELECT {} FROM {} WHERE {} ORDER BY 1 DESC LIMIT {}".format
    if connections[router.db_for_read(model)].vendor == "postgresql":
        asked = " & ".join(f"'{word.removesuffix('*')}'{':*' * word.endswith('*')}" for word in words)
        asked += f" & ({' | '.join(within)})" if within else ""
        found = select(key, table, f"{VECTOR} @@ %s::tsquery", LATEST)
    else:
        asked = " AND ".join(f'"{word.removesuffix("*")}"{"*" * word.endswith("*")}' for word in words)
        asked += f" AND ({' OR '.join(within)})" if within else ""
        found = select("rowid", f"{table}_index", f"{table}_index MATCH %s", LATEST)
    return Q(pk__in=RawSQL(found, [asked]))  # noqa: S611 - what was typed is a parameter


def _asked(run: str) -> list[str]:
    """`*`: anything that begins so."""
    pairs = ["".join(pair) for pair in pairwise(run)] if re.match(f"[{HAN}]", run) else []
    return pairs or [f"{run}*"]


def make_indexes(sender: Any, using: str, **_signal: Any) -> None:
    """After migrating an app: the index of each of its search texts, unless it is there."""
    vendor = connections[using].vendor
    for model in sender.get_models():
        if issubclass(model, SearchText):
            names = {"table": model._meta.db_table, "key": model._meta.pk.column}  # noqa: SLF001 - Django documents it
            with connections[using].cursor() as cursor:
                for statement in POSTGRESQL if vendor == "postgresql" else SQLITE:
                    cursor.execute(statement.format(**names))
