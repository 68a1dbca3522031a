"""A prepared query answers as the ORM would, whoever asked before."""

import gc
import weakref
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timedelta
from typing import Any

import pytest
from django.db import connection, connections
from django.db.models import Q, QuerySet
from django.utils import timezone

from evaluation.core.prepared import prepared, subquery
from evaluation.core.transitions import NOBODY
from evaluation.roster.models import Congress, Membership, User
from tests.people import People


def test_the_statement_is_written_once_and_the_rows_are_read_every_time(people: People) -> None:
    written = []

    @prepared
    def roles(user_id: int) -> QuerySet[Membership]:
        written.append(user_id)
        return Membership.objects.filter(user=user_id).select_related("user")

    assert roles(people.insider.user_id) == [people.insider]
    assert roles(people.colleague.user_id) == [people.colleague, people.colleague_as_deputy]
    User.objects.filter(pk=people.insider.user_id).update(name="何青")
    assert [role.user.name for role in roles(people.insider.user_id)] == ["何青"]
    assert len(written) == 1


def test_each_value_goes_to_its_place(people: People) -> None:
    @prepared
    def joined(name: str, since: datetime, until: datetime) -> QuerySet[User, str]:
        users = User.objects.filter(date_joined__lt=until, is_active=True).filter(name=name, date_joined__gt=since)
        return users.values_list("username", flat=True)

    now, hour = timezone.localtime(), timedelta(hours=1)  # not in UTC, as the database has them
    assert joined("何清", now - hour, now + hour) == ["heqing"]
    assert joined("何清", now + hour, now - hour) == joined("' OR ''='", now - hour, now + hour) == []


def test_conditions_that_say_something_else_have_a_statement_of_their_own(people: People) -> None:
    written = []

    @prepared
    def congresses(*, where: Q) -> QuerySet[Congress]:
        written.append(where)
        return Congress.objects.filter(where).order_by("pk")

    def conditions() -> list[Q]:
        town, district = Q(pk=people.town.pk), Q(pk=people.district.pk)
        hash(town)  # Django keeps what a Q says once it is asked: what is made of it must not inherit that
        of = [Q(pk__in=subquery(Membership, Q(pk=who.pk), "congress")) for who in (people.insider, people.stranger)]
        return [town, ~town, district, town | district, town & district, *of, ~of[0], NOBODY, ~NOBODY]

    for where in (*conditions(), *conditions()):
        assert congresses(where=where) == list(Congress.objects.filter(where).order_by("pk")), where
    assert len(written) == len(conditions())


def test_a_row_is_refused_since_it_may_change_and_keep_its_id(insider: Membership) -> None:
    @prepared
    def colleagues(*, of: Membership) -> QuerySet[Any]:
        return Membership.objects.filter(role=of.role)

    with pytest.raises(TypeError, match="not the row"):
        colleagues(of=insider)


@pytest.mark.django_db
def test_the_connection_of_a_thread_ends_with_it() -> None:
    @prepared
    def none() -> QuerySet[Congress]:
        return Congress.objects.filter(pk=0)

    def ask() -> weakref.ref[Any]:
        assert none() == []
        connection.close()
        return weakref.ref(connections["default"])

    with ThreadPoolExecutor(1) as thread:
        used = thread.submit(ask).result()
    gc.collect()
    assert used() is None
