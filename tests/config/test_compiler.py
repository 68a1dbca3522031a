"""Whatever the compiler remembers, its statements are those that Django writes."""

from collections.abc import Callable, Iterator
from typing import Any

import pytest
from django.apps import apps
from django.db import connection
from django.db.models import F, Model, QuerySet
from django.db.models.sql.compiler import SQLCompiler
from django.test import Client

from config.backends import compiler
from evaluation.plan.models import Assessment
from evaluation.roster.models import Membership
from tests.large import fill, pages_of
from tests.people import People


@pytest.fixture(autouse=True)
def _nothing_remembered(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(compiler, "_known", {})


def ours(query: Any) -> object:
    return query.clone().get_compiler("default").as_sql()


def djangos(query: Any) -> object:
    return SQLCompiler(query.clone(), connection, "default").as_sql()


def near_misses(model: type[Model]) -> Iterator[QuerySet[Any]]:
    """Queries of which each differs from another in one respect."""
    rows = model._base_manager.all()
    yield from (rows, rows.order_by(), rows.reverse(), rows.order_by("-pk"), rows.only("pk"), rows.select_related())
    for link in (field.name for field in model._meta.concrete_fields if field.is_relation):
        joined = rows.select_related(link)
        yield from (joined, joined.only(link), rows.defer(link), rows.only(link))
        yield from (rows.order_by(link), rows.order_by(link).distinct(), rows.order_by(link).reverse())
        yield from (joined.filter(**{f"{link}__isnull": empty}) for empty in (False, True))


@pytest.mark.django_db
def test_queries_that_differ_in_one_respect_are_told_apart() -> None:
    queries = [rows.query for model in apps.get_app_config("plan").get_models() for rows in near_misses(model)]
    with_group = Assessment.objects.select_related("group")
    queries += [with_group.filter(group__name="第一组").query, with_group.exclude(group__name="第一组").query]
    for _time in ("first", "remembered"):
        assert [ours(query) for query in queries] == [djangos(query) for query in queries]
    assert len(compiler._known) > len(queries) / 2


@pytest.mark.django_db
def test_no_value_is_remembered() -> None:
    rows = Assessment.objects.select_related("plan")
    for number in (1, 2):
        more = F("order") + number
        for one in (rows.filter(plan__year=number), rows.order_by(more), rows.annotate(more=more)):
            assert ours(one.query) == djangos(one.query)


def test_the_pages_of_an_office_send_what_django_would(
    people: People, signed_in: Callable[[Membership], Client], monkeypatch: pytest.MonkeyPatch
) -> None:
    fill(people.town, people.term, people.insider, count=15, years=2)
    compared = []

    def as_sql(self: Any, *args: Any, **kwargs: Any) -> object:
        expected: Any = SQLCompiler(self.query.clone(), self.connection, self.using)
        expected.elide_empty = self.elide_empty
        written = SQLCompiler.as_sql(self, *args, **kwargs)
        if compiler.is_plain(self.query):
            compared.append(written == expected.as_sql(*args, **kwargs))
        return written

    monkeypatch.setattr(compiler.RememberingCompiler, "as_sql", as_sql)
    assert list(pages_of(signed_in(people.colleague)))
    assert all(compared)
    assert len(compared) > len(compiler._known) > 20
