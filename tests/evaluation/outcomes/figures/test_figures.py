"""The figures of the yearly report are counted and add up, on the page as on paper."""

from collections.abc import Callable, Iterator

import pytest
import time_machine
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from documents.papers import render
from evaluation.base.roster.models import Deputy, Membership
from evaluation.base.roster.queries.people import system_membership
from evaluation.outcomes.figures.papers import annual_figures
from evaluation.outcomes.figures.statistics import CHAPTERS, all_parts
from evaluation.work.duty.actions.attendance import record_sentence
from evaluation.work.station.actions.concerns import answer, confirm_solved, hear
from evaluation.work.suggestion.actions.raisers import submit
from tests.factories import hand_over, make_activity, make_department, make_station, make_suggestion
from tests.golden.reading_back import lines_of
from tests.people import People

pytestmark = pytest.mark.slow
BLANK = "\N{NO-BREAK SPACE}"
MOST_QUERIES = 20


@pytest.fixture(autouse=True)
def _in_june() -> Iterator[None]:
    """What began three hours ago began this year."""
    with time_machine.travel(f"{timezone.localdate().year}-06-10T10:00:00+08:00"):
        yield


@pytest.fixture
def year(people: People) -> int:
    """Three of four deputies came; one suggestion; two voters at the station, one of them content."""
    by = people.insider
    Deputy.objects.filter(pk=people.deputy.deputy_id or 0).update(sex="")
    record_sentence(activity=make_activity(by, hours=-3), by=by, line="除唐小溪请假外全部到会")
    suggestion = submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    hand_over(suggestion, by, make_department(by))
    station = make_station(by, people.deputy_mandate)
    first, _second = (hear(station=station, by=by, text=text).concern for text in ("路灯", "水管"))
    confirm_solved(concern=answer(concern=first, by=by, words="已更换。"), by=system_membership(people.town))
    return timezone.localdate().year


def test_every_figure_is_counted(people: People, year: int) -> None:
    found = {part.title: {line.words: line.count for line in part.lines} for part in all_parts(people.town, year)}
    assert found["性别"] == {"女": 3, "未填": 1}
    assert found["受邀4人次"] == {"到会": 3, "请假": 1, "无故缺席": 0}
    assert found["各层级参与人次"] == {"区": 1, "乡镇": 2}
    assert found["各小组参与人次"] == {"第一代表小组": 1, "第二代表小组": 2}
    assert found["代表建议：收到"]["代表建议"] == 1
    assert found["群众意见2件"]["群众认为已解决"] == 1


def test_the_annex_says_the_same_as_the_page(
    people: People, year: int, signed_in: Callable[[Membership], Client]
) -> None:
    client, page = signed_in(people.insider), reverse("figures")
    shown = ""
    for chapter in CHAPTERS:
        with CaptureQueriesContext(connection) as queries:
            shown += client.get(page, {"about": chapter.key}).content.decode()
        assert len(queries) <= MOST_QUERIES, chapter.key
    printed = lines_of(render(annual_figures(people.town, year)))
    assert f"受邀4人次 | 到会 | 3 | 75% | {BLANK * 25}" in printed, "a bar"
    assert "受邀4人次" in shown
    assert client.get(page, {"format": "xlsx"}).status_code == 200
