"""What a voter said stays protected when somebody types it again, or calls a deputy by another name."""

import pytest
from django.urls import reverse

from evaluation.base.core.free_text.personal_details import echoed, without_numbers_of
from evaluation.base.roster.models import Deputy
from evaluation.outcomes.public.preview import Preview
from evaluation.work.station.actions.concerns import hear, pass_on, take_up
from evaluation.work.station.concerns.naming import is_named, titles_of_deputy
from evaluation.work.station.models import Station
from evaluation.work.station.queries import concerns_visible_to
from evaluation.work.suggestion.actions.office import accept
from evaluation.work.suggestion.actions.raisers import edit, submit
from tests.factories import make_department, make_station

WORDS = "我患尿毒症每周透析三次，电话138 0000 1234。"


@pytest.fixture
def station(people):
    make_station(people.insider, people.deputy_mandate, people.other_mandate)
    return Station.objects.get()


@pytest.fixture
def concern(people, station):
    return hear(station=station, by=people.insider, text=WORDS, phone="13900001111").concern


@pytest.mark.parametrize("typed", ["13800001234", "138-0000-1234", "１３８ ００００ １２３４", "8765 4321"])
def test_only_the_voters_own_numbers_are_masked(typed):
    assert without_numbers_of(f"回电{typed}，村委13700009999", "87654321", WORDS) == "回电×××，村委13700009999"


def test_a_unit_does_not_read_the_number_in_a_note(people, concern, signed_in):
    unit = make_department(people.insider)
    pass_on(concern=concern, by=people.deputy, department=unit.department, words="回电139-0000-1111")
    url = reverse("concern", args=[concern.code])
    assert "回电×××" in signed_in(unit).get(url).text
    assert "回电139-0000-1111" in signed_in(people.insider).get(url).text


def test_a_suggestion_keeps_no_number_and_its_details_are_marked(people, concern, signed_in):
    by, situation = people.deputy, "患尿毒症，每周透析三次（3栋502），其子钱大勇，139 0000 1111"
    made = take_up(concern=concern, by=by, title="透析", situation=situation, proposal="电话13800001234")
    assert (made.situation[-4:], made.proposal) == ("，×××", "电话×××")
    text = {"title": made.title, "situation": made.situation, "proposal": "再打13900001111", "wished": "", "others": ()}
    made = edit(suggestion=made, by=by, lock_version=made.lock_version, **text)
    assert made.proposal == "再打×××"
    assert {"每周透析三次", "患尿毒症", "3栋502", "钱大勇"} <= Preview(made).passages.keys()
    accept(suggestion=submit(suggestion=made, by=by), series="闭会", number=1, by=people.insider)
    page = signed_in(people.insider).get(reverse("move_suggestion", args=[made.code, "confidential"])).text
    assert "<li>钱大勇</li>" in page


def test_words_are_known_again_whatever_their_punctuation():
    assert echoed("有人患尿毒症，每周透析三次。138 0000 1234", WORDS) == ["患尿毒症", "每周透析三次"]
    assert echoed("建议每周巡查三次。", WORDS) == []


@pytest.mark.parametrize(
    ("name", "text", "named"),
    [
        ("尚修采", "尚组长不接电话", True), ("尚修采", "修采同志架子大", True), ("尚修采", "修 采不来", True),
        ("尚修采", "尚书记不来", True), ("尚修采", "尚支书不来", True), ("尚修采", "尚医生不来", False),
        ("王建设", "道路建设太慢", False), ("王建设", "建设同志不来", True), ("王芳", "芳草路灯坏了", False),
    ],
)  # fmt: skip
def test_a_deputy_is_known_by_post_and_by_given_name(name, text, named):
    assert is_named(text, name, titles_of_deputy("柳湾村党支部书记")) == named


def test_the_database_knows_them_too(people, station):
    Deputy.objects.filter(pk=people.deputy.deputy_id).update(name="尚修采", employer_title="中心小学校长")
    people.deputy.refresh_from_db()
    for text in ("尚校长不接电话", "修采架子大", "路灯坏了"):
        hear(station=station, by=people.insider, text=text)
    assert [concern.text for concern in concerns_visible_to(people.deputy)] == ["路灯坏了"]


def test_a_group_leader_is_told_where_the_concerns_are(people, concern, signed_in):
    assert "切换为代表身份" in signed_in(people.other_leader).get(reverse("concerns")).text
