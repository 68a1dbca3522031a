"""Everybody reads what the office has switched on, and nothing else."""

import contextlib
from collections.abc import Callable
from datetime import time

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from evaluation.base.cases.models import Promise
from evaluation.base.core.free_text.personal_details import without_numbers
from evaluation.base.roster.models import Deputy, Membership
from evaluation.outcomes.public.actions import approve_suggestion, save_profile, switch_parts, write_article
from evaluation.outcomes.public.obligations import obligations_of
from evaluation.outcomes.public.states import OF_TERM, Part
from evaluation.work.duty.actions.activities import publish_work_plan
from evaluation.work.duty.models import Activity
from evaluation.work.duty.states import ActivityState
from evaluation.work.station.actions.rota import announce_rota, plan_rota
from evaluation.work.suggestion.actions import departments, raisers
from evaluation.work.suggestion.models import Suggestion
from tests.documents.test_photographs import photograph
from tests.factories import (
    hand_over,
    make_activity,
    make_assessment,
    make_department,
    make_plan,
    make_result,
    make_station,
    make_suggestion,
)
from tests.people import People

MOST_QUERIES = 5
PAGES = {
    "public_home": (),
    "public_deputies": (Part.DEPUTIES,),
    "public_deputy": (Part.DEPUTIES,),
    "public_term": (Part.DEPUTIES, Part.ATTENDED),
    "public_plan": (Part.PLAN,),
    "public_suggestions": (Part.SUGGESTIONS,),
    "public_suggestion": (Part.SUGGESTIONS,),
    "public_promises": (Part.SUGGESTIONS, Part.PROMISES),
    "public_results": (Part.RESULTS,),
    "must_be_public": (),
    "public_article": (Part.NEWS,),
    "news_feed": (Part.NEWS,),
    "suggestions_feed": (Part.SUGGESTIONS,),
    "receptions_feed": (Part.STATIONS,),
    "public_news": (Part.NEWS,),
}


@pytest.fixture
def addresses(people: People) -> dict[str, str]:
    """A congress with something on every page; nothing is public yet."""
    by, roads = people.insider, make_department(people.insider)
    planned = make_activity(by, days=3)
    publish_work_plan(congress=people.town, year=timezone.localdate(planned.begins_at).year, by=by)
    suggestion = make_suggestion(people.deputy, situation="请联系村民13912345678，路灯坏了七盏。")
    suggestion = hand_over(raisers.submit(suggestion=suggestion, by=people.deputy), by, roads)
    departments.answer(
        suggestion=suggestion,
        by=roads,
        text="将更换，电话13912345678。",
        contact="路平 0710-5550101",
        answer_class="planned",
        promise="更换七盏路灯",
        due_on=timezone.localdate(),
    )
    approve_suggestion(suggestion=suggestion, by=by)
    station = make_station(by, people.deputy_mandate)
    plan_rota(
        station=station,
        by=by,
        first=timezone.localdate(),
        every="month",
        times=2,
        begins=time(9),
        ends=time(23, 59),
        people=1,
    )
    announce_rota(station=station, by=by)
    article = write_article(
        congress=people.town,
        by=by,
        kind="notice",
        title="公告",
        text="内容",
        issuer="青禾镇人大",
        index_number="001",
        document_number="青人发〔2026〕1号",
        dated_on=None,
        in_force=True,
        fulfils="",
        is_public=True,
    )
    deputy = people.deputy_mandate.pk
    keys = {"public_deputy": deputy, "public_term": deputy, "public_suggestion": suggestion.code}
    keys["public_article"] = article.code
    return {name: reverse(name, args=[people.town.code, *([keys[name]] if name in keys else [])]) for name in PAGES}


def switch(people: People, *parts: str) -> None:
    switch_parts(congress=people.town, by=people.insider, parts=parts)


@pytest.mark.slow
def test_every_part_is_off_until_it_is_switched_on(people: People, addresses: dict[str, str]) -> None:
    client = Client()
    assert {client.get(address).status_code for address in addresses.values()} == {404}
    for part in Part:
        switch(people, part)
        for name, address in addresses.items():
            expected = 200 if set(PAGES[name]) <= {part} else 404
            assert client.get(address).status_code == expected, f"{name} with {part}"


@pytest.mark.slow
def test_the_office_chooses_each_column_of_the_public_duty_file(people: People, addresses: dict[str, str]) -> None:
    shown = []
    for column in OF_TERM:
        switch(people, Part.DEPUTIES, column)
        page = Client().get(addresses["public_term"]).content.decode()
        shown.append([words in page for words in (">履职活动<", ">议案和建议<", ">获得表彰<")])
    assert shown == [[True, False, False], [False, True, False], [False, False, True]]


@pytest.mark.slow
def test_a_page_is_light_and_may_be_kept(people: People, addresses: dict[str, str]) -> None:
    switch(people, *Part)
    for name, address in addresses.items():
        with CaptureQueriesContext(connection) as queries:
            answer = Client().get(address)
        assert answer.status_code == 200
        assert len(queries) <= MOST_QUERIES, f"{name}: {len(queries)}"
        assert not answer.cookies, name
        assert b"<script" not in answer.content
        assert b"13912345678" not in answer.content, name
        assert b"13900000000" not in answer.content, name
        if not name.endswith("_feed"):
            assert "public" in answer.headers["Cache-Control"]


def test_results_without_a_grade_say_how_the_ballots_stand(people: People) -> None:
    switch(people, Part.RESULTS)
    plan = make_plan(people.town, announce="on_the_spot", grading={})
    about = make_assessment(plan, people.deputy_mandate)
    make_result(about, ("优秀", 21), ("称职", 7), state="announced", notified_at=timezone.now())
    page = Client().get(reverse("public_results", args=[people.town.code])).content.decode()
    assert "28票中21票优秀" in page


@pytest.mark.slow
def test_a_deputy_decides_what_is_shown_beyond_the_law(people: People, addresses: dict[str, str]) -> None:
    Deputy.objects.filter(pk=people.deputy_mandate.deputy_id).update(employer_title="石桥小学教师")
    switch(people, *Part)
    client, page = Client(), addresses["public_deputy"]
    portrait = reverse("portrait", args=[people.town.code, people.deputy_mandate.pk])
    assert "石桥小学教师" not in client.get(page).content.decode()
    assert client.get(portrait).status_code == 404
    photo = SimpleUploadedFile("me.jpg", photograph((300, 200)))
    assert people.deputy_mandate.deputy
    save_profile(
        deputy=people.deputy_mandate.deputy, by=people.deputy, words="为柳湾村办实事", shows_post=True, photo=photo
    )
    shown = client.get(page).content.decode()
    assert "石桥小学教师" in shown
    assert portrait in shown
    with contextlib.closing(client.get(portrait)) as answer:
        assert answer.status_code == 200


@pytest.mark.slow
def test_the_list_says_since_when_what_the_law_asks_is_public(people: People, addresses: dict[str, str]) -> None:
    today = timezone.localdate()
    done = {str(line.title): line.done_on for line in obligations_of(people.town, today.year)}
    assert set(done.values()) == {None}
    switch(people, *Part)
    done = {str(line.title): line.done_on for line in obligations_of(people.town, today.year)}
    assert done.pop("代表建议办理情况报告") is None
    assert set(done.values()) == {today}


def test_a_stranger_changes_nothing(people: People, signed_in: Callable[[Membership], Client]) -> None:
    page = reverse("public_page_of", args=[people.deputy.deputy_id])
    assert [signed_in(who).get(page).status_code for who in (people.insider, people.stranger)] == [200, 404]
    own = signed_in(people.deputy).get(reverse("my_public_page"))
    assert own.context["deputy"].pk == people.deputy.deputy_id


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("电话139 1234 5678。", "电话×××。"),
        ("证号110101199003074578", "证号×××"),
        ("拨款1391234567元，编号20260307", "拨款1391234567元，编号20260307"),
    ],
)
def test_numbers_of_people_are_left_out(text: str, said: str) -> None:
    assert without_numbers(text) == said


@pytest.mark.slow
def test_a_mobile_number_in_a_title_or_promise_is_not_published(people: People, addresses: dict[str, str]) -> None:
    switch(people, *Part)
    Suggestion.objects.update(title="请联系13912345678")
    Promise.objects.update(text="回电13912345678")
    approve_suggestion(suggestion=Suggestion.objects.get(), by=people.insider)
    assert [name for name, address in addresses.items() if "13912345678" in Client().get(address).text] == []
    assert "将更换，电话×××" in Client().get(addresses["suggestions_feed"]).text


@pytest.mark.slow
def test_a_cancelled_reception_is_no_longer_announced(people: People, addresses: dict[str, str]) -> None:
    switch(people, Part.STATIONS)
    assert "石桥村" in Client().get(addresses["receptions_feed"]).text
    Activity.objects.update(state=ActivityState.CANCELLED)
    assert "石桥村" not in Client().get(addresses["receptions_feed"]).text
