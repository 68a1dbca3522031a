"""The order and the counting of every list."""

import pytest
from django.db import connection
from django.test import RequestFactory
from django.test.utils import CaptureQueriesContext

from evaluation.base.core.models import Job
from evaluation.base.core.tables import Column, Table, render_list

pytestmark = pytest.mark.django_db


class JobsTable(Table):
    key = Column("Key")
    kind = Column("Kind", order_by="kind")
    number = Column("Number", accessor="pk", order_by="pk")


@pytest.mark.parametrize("order", [("key", "pk"), ("kind", "pk"), ("-pk",)])
def test_a_list_keeps_the_order_that_its_view_gave_it(order: tuple[str, ...]) -> None:
    Job.objects.bulk_create(Job(key=letter, kind=letter) for letter in "ba")
    assert [row.record.key for row in JobsTable(Job.objects.order_by(*order)).rows] == ["a", "b"]


def test_a_list_is_counted_unsorted_and_sorted_once(rf: RequestFactory) -> None:
    Job.objects.create(key="a")
    with CaptureQueriesContext(connection) as asked:
        render_list(rf.get("/"), JobsTable(Job.objects.all()), "ui/table.html")
    assert ["ORDER BY" in query["sql"] for query in asked] == [False, True]
