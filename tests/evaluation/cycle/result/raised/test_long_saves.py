"""A long sheet of opinions costs few queries a row, and whoever has to wait for it keeps what they typed."""

import sqlite3
from contextlib import closing

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.models import AuditEvent
from evaluation.cycle.opinion.models import Opinion
from tests.evaluation.cycle.result.raised.town import Town

MOST_A_ROW = 6


def queries_of(save):
    with CaptureQueriesContext(connection) as queries:
        assert save() == 302
    return len(queries)


def test_new_rows_cost_few_queries_and_each_has_its_line_in_the_log(people, signed_in):
    town, clerk = Town(people, signed_in), signed_in(people.insider)

    def save(count):
        Opinion.objects.all().delete()
        typed = {"day": timezone.localdate(), "channel": "visit"}
        for number in range(count):
            row = {"about": town.tang.subject.name, "text": f"路灯坏了{number}盏", "nature": "履职问题"}
            typed |= {f"new{number}-{name}": cell for name, cell in row.items()}
        return queries_of(lambda: clerk.post(reverse("opinion_sheet", args=[town.plan.code]), typed).status_code)

    save(1)
    few, many = save(5), save(25)
    assert many - few <= 20 * MOST_A_ROW
    assert list(Opinion.objects.filter(state="kept").order_by("pk").values_list("text", flat=True)) == [
        f"路灯坏了{number}盏" for number in range(25)
    ]
    logged = AuditEvent.objects.filter(action="opinion.add_opinion").values_list("target_id", flat=True)
    assert sorted(logged)[-25:] == sorted(Opinion.objects.values_list("pk", flat=True))


def test_ticked_rows_cost_few_queries(people, signed_in):
    town = Town(people, signed_in)

    def release(count):
        sent = {"channel": "web", "heard_on": timezone.localdate(), "is_problem": True, "state": "unread"}
        Opinion.objects.all().delete()
        Opinion.objects.bulk_create(Opinion(assessment=town.tang, text=f"水压低{n}", **sent) for n in range(count))
        tab = town.sheet().tick_column("passes")
        return queries_of(lambda: tab.press().status)

    release(2)
    few, many = release(5), release(25)
    assert many - few <= 20 * MOST_A_ROW
    assert Opinion.objects.filter(state="kept", is_praise=False).count() == 25


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_a_save_that_has_waited_too_long_comes_back_as_it_was_typed(people, signed_in):
    town = Town(people, signed_in)
    tab = town.sheet((town.tang.subject.name, "路灯坏了", "履职问题", "走访"))
    waits = connection.cursor().execute("PRAGMA busy_timeout").fetchone()[0]
    connection.cursor().execute("PRAGMA busy_timeout = 50")
    try:
        with closing(sqlite3.connect(connection.settings_dict["NAME"])) as other:
            other.execute("BEGIN IMMEDIATE")
            back = tab.press()
            signing_out = tab.client.post(reverse("sign_out"))
    finally:
        connection.cursor().execute(f"PRAGMA busy_timeout = {waits}")
    assert (back.status, back["new0-text"], Opinion.objects.count()) == (409, ["路灯坏了"], 0)
    assert ("有人正在保存" in back.text, "有人正在保存" in signing_out.text) == (True, True)
    assert (back.press().status, Opinion.objects.get().text) == (302, "路灯坏了")
