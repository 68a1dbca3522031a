"""Search in Chinese, on both databases.

Chinese has no spaces between words, and neither database tokenises it. So text is stored as bigrams, pairs of adjacent
characters (农村道路 → 农村 村道 道路), and a word is found by its bigrams:

    class CaseText(SearchText):                                          # one row for each subject
        case = models.OneToOneField(Case, models.CASCADE, primary_key=True)

    CaseText.objects.update_or_create(case=case, defaults={"pairs": pairs_of(case.title, ...)})
    visible_to(by).filter(TextSearch(CaseText, "路灯").matches())

If a table holds several kinds of text, add a tag for the kind to each (`raised7`) and filter by
it: `TextSearch(CaseText, "路灯", ["raised7"])`.

The index is made after migrating: FTS5 on SQLite, kept by triggers, and GIN on PostgreSQL.
"""

import re
import unicodedata
from collections.abc import Sequence
from dataclasses import dataclass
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
# {key} is the primary key
SQLITE = (
    f"CREATE VIRTUAL TABLE IF NOT EXISTS {{table}}_index USING {FTS}",
    TRIGGER.format("insert", ADD),
    TRIGGER.format("delete", REMOVE),
    TRIGGER.format("update", f"{REMOVE} {ADD}"),
)
# No parser: it would drop Chinese in some locales. Without COST, the planner would split thousands of texts
# instead of using the index.
POSTGRESQL = (
    """CREATE OR REPLACE FUNCTION search_words(pairs text) RETURNS tsvector LANGUAGE plpgsql IMMUTABLE COST 1000
    AS $$ BEGIN RETURN array_to_tsvector(string_to_array(pairs, ' ')); END $$""",
    "CREATE INDEX IF NOT EXISTS {table}_words ON {table} USING gin (search_words(pairs))",
    "DROP INDEX IF EXISTS {table}_index",  # an index of earlier releases
)


LATEST = 20_000  # a search returns at most this many matches, keeping the newest


class SearchText(models.Model):
    """One object's search text, built by `pairs_of`. Shares that object's primary key."""

    pairs = models.TextField()

    class Meta:
        abstract = True


def pairs_of(*texts: str) -> str:
    """Return the distinct bigrams of the texts, separated by spaces. Latin words and numbers are kept whole."""
    bigrams: set[str] = set()
    for run in RUN.findall(unicodedata.normalize("NFKC", "\n".join(texts)).casefold()):
        bigrams |= {run} if not re.match(f"[{HAN}]", run) else {run[-1], *map("".join, pairwise(run))}
    return " ".join(sorted(bigrams))


@dataclass(frozen=True)
class TextSearch:
    """A search for objects that contain every term. A single character or a word prefix also matches.

    `within`: tags, at least one of which must be present.
    """

    model: type[SearchText]
    typed: str
    within: Sequence[str] = ()

    def matches(self) -> Q:
        """Return a Q that selects the newest `LATEST` matches."""
        return self._filter(f"LIMIT {LATEST}")

    def is_cut(self) -> bool:
        """Return whether there are more than `LATEST` matches, so that `matches` omits some."""
        return self.model._default_manager.filter(self._filter(f"LIMIT 1 OFFSET {LATEST}")).exists()  # noqa: SLF001 - Django documents it

    def _filter(self, limit: str) -> Q:
        runs = RUN.findall(unicodedata.normalize("NFKC", self.typed).casefold())
        words = [pair for run in runs for pair in _search_terms(run)]
        if not words:
            return Q(pk__in=[])
        table, key = self.model._meta.db_table, self.model._meta.pk.column  # noqa: SLF001 - Django documents it
        select = "SELECT {} FROM {} WHERE {} ORDER BY 1 DESC {}".format
        connection: Any = connections[router.db_for_read(self.model)]
        if connection.vendor == "postgresql":
            asked = " & ".join(f"'{word.removesuffix('*')}'{':*' * word.endswith('*')}" for word in words)
            asked += f" & ({' | '.join(self.within)})" if self.within else ""
            # The query is inlined: a prepared statement would use the same plan for rare and common words.
            condition = connection.ops.compose_sql("search_words(pairs) @@ %s::tsquery", [asked])
            sql, values = select(key, table, condition, limit), []
        else:
            asked = " AND ".join(f'"{word.removesuffix("*")}"{"*" * word.endswith("*")}' for word in words)
            asked += f" AND ({' OR '.join(self.within)})" if self.within else ""
            sql, values = select("rowid", f"{table}_index", f"{table}_index MATCH %s", limit), [asked]
        return Q(pk__in=RawSQL(sql, values))  # noqa: S611 - only letters and digits, quoted by the driver


def _search_terms(run: str) -> list[str]:
    """Return the index terms to search for: the run's bigrams, or else the run followed by `*` for a prefix search."""
    pairs = ["".join(pair) for pair in pairwise(run)] if re.match(f"[{HAN}]", run) else []
    return pairs or [f"{run}*"]


def make_indexes(sender: Any, using: str, **_signal: Any) -> None:
    """post_migrate handler: create any missing indexes for the app's SearchText models."""
    vendor = connections[using].vendor
    for model in sender.get_models():
        if issubclass(model, SearchText):
            names = {"table": model._meta.db_table, "key": model._meta.pk.column}  # noqa: SLF001 - Django documents it
            with connections[using].cursor() as cursor:
                for statement in POSTGRESQL if vendor == "postgresql" else SQLITE:
                    cursor.execute(statement.format(**names))
