"""What a voter says at a station, until the voter says that it is solved."""

from collections.abc import Callable
from contextlib import nullcontext
from pathlib import Path
from typing import Any

import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from pytest_django import Settings

from evaluation.base.cases.feedback import VoterFeedback, voter_feedback
from evaluation.base.core.errors import NotAllowed
from evaluation.base.core.pages.asks import asked_of
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.queries.people import system_membership
from evaluation.work.station.actions import concerns
from evaluation.work.station.actions.concerns import LOOK_TWICE, TOO_MANY
from evaluation.work.station.errors import NameTaken, NotNow, TooMany, UnknownSlip
from evaluation.work.station.models import Concern, Station
from evaluation.work.station.queries import RuleBook, concern_of_slip, concerns_visible_to, due_on
from evaluation.work.station.states import State
from evaluation.work.suggestion.actions.raisers import submit
from evaluation.work.suggestion.models import Suggestion
from tests.documents.test_photographs import photograph
from tests.factories import make_department, make_station
from tests.people import People
from workflows.overview.inbox import todos_of

SAID = "柳湾村路灯坏了三盏。晚上看不见路，老人不敢出门。"


@pytest.fixture
def station(people: People) -> Station:
    return make_station(people.insider, people.deputy_mandate)


def heard(station: Station, by: Membership, text: str = SAID, **facts: Any) -> concerns.Slip:
    return concerns.hear(station=station, by=by, text=text, **facts)


def test_a_slip_leads_to_the_concern_and_the_voter_has_the_last_word(people: People, station: Station) -> None:
    slip = heard(station, people.insider)
    assert (slip.concern.number, slip.concern.title) == (1, "柳湾村路灯坏了三盏")
    concerns.answer(concern=slip.concern, words="已更换。", by=people.insider)
    with pytest.raises(NotAllowed):
        concerns.confirm_solved(concern=slip.concern, by=people.insider)
    client = Client()
    page = reverse("slip", args=[slip.code])
    assert "已更换。" in client.get(page).content.decode()
    client.post(page, {"solved": "no", "words": "还有一盏不亮"})
    again = concern_of_slip(slip.code)
    assert again.state == State.HEARD
    assert list(again.steps.values_list("words", flat=True)) == ["已更换。", "还有一盏不亮"]
    concerns.answer(concern=again, words="全部修好。", by=people.insider)
    client.post(page, {"solved": "yes"})
    assert concern_of_slip(slip.code).state == State.SOLVED
    late = client.post(page, {"solved": "no", "words": "又灭了一盏"})
    assert (late.status_code, late.context["form"]["words"].value()) == (409, "又灭了一盏")
    assert "又灭了一盏</textarea>" in late.text


def test_one_page_takes_every_code(people: People, station: Station) -> None:
    slip = heard(station, people.insider)
    typed = f" {slip.code[:4].lower()}-{slip.code[4:]} "
    answer = Client().post(reverse("look_up"), {"code": typed})
    assert Client().get(answer.headers["Location"]).status_code == 200


def test_a_new_slip_closes_the_lost_one(people: People, station: Station) -> None:
    lost = heard(station, people.insider)
    found = concerns.new_slip(concern=lost.concern, by=people.insider)
    assert concern_of_slip(found.code) == lost.concern
    with pytest.raises(UnknownSlip):
        concern_of_slip(lost.code)


def test_a_department_answers_what_was_passed_on(people: People, station: Station) -> None:
    roads, schools = make_department(people.insider), make_department(people.insider, "教育局", "文晓")
    with time_machine.travel("2026-03-02 10:00+08:00"):
        concern = heard(station, people.insider).concern
        rules = RuleBook(people.town.pk).on()
        assert str(due_on(concern, rules)) == "2026-03-05"
        concern = concerns.pass_on(concern=concern, department=roads.department, by=people.insider)
        assert str(due_on(concern, rules)) == "2026-03-23"
        concern = concerns.lengthen(concern=concern, words="要等配件", by=roads)
        assert str(due_on(concern, rules)) == "2026-04-14"  # Qingming is no working day
        with pytest.raises(NotNow):
            concerns.lengthen(concern=concern, words="再等等", by=roads)
        assert not concerns_visible_to(schools).exists()
        assert concerns.answer(concern=concern, words="已更换。", by=roads).state == State.ANSWERED


def test_a_deputy_makes_a_suggestion_of_it(people: People, station: Station) -> None:
    concern = heard(station, people.insider).concern
    facts = {"title": "关于修复路灯的建议", "proposal": "请更换。"}
    with pytest.raises(NotAllowed):
        concerns.take_up(concern=concern, by=people.other_deputy, **facts)
    concerns.take_up(concern=concern, by=people.deputy, **facts)
    suggestion = Suggestion.objects.get(concerns=concern)
    assert suggestion.situation == "见石桥村代表联络站第1号群众意见。"
    submit(suggestion=suggestion, by=people.deputy)
    slip = concerns.new_slip(concern=concern, by=people.insider)
    assert "提交" in Client().get(reverse("slip", args=[slip.code])).content.decode()
    concerns.reopen(concern=slip.concern, words="路还是黑的", by=system_membership(people.town))
    assert voter_feedback(suggestion) == [VoterFeedback(is_solved=False, words="路还是黑的", is_reissued=True)]


def test_deputy_whose_mandate_has_ended_makes_no_suggestion_of_it(people: People, station: Station) -> None:
    concern = heard(station, people.insider).concern
    Mandate.objects.update(ended_on=concern.made_on)
    with pytest.raises(NotAllowed):
        concerns.take_up(concern=concern, title="关于修复路灯的建议", proposal="请更换。", by=people.deputy)


def test_second_station_of_the_same_name_is_refused(people: People, station: Station) -> None:
    with pytest.raises(NameTaken):
        make_station(people.insider, name=station.name)


def test_a_flood_is_marked_and_then_stopped(people: People, station: Station) -> None:
    first = heard(station, people.insider, sender="a" * 16).concern
    rows = [Concern(**_copy(first, number)) for number in range(50, 49 + LOOK_TWICE)]
    for row in rows:
        row.save()
    assert heard(station, people.insider, "第十一件", sender="a" * 16).concern.doubt == "flood"
    assert heard(station, people.insider, "别人的事", sender="b" * 16).concern.doubt == ""
    for number in range(100, 100 + TOO_MANY):
        Concern(**_copy(first, number)).save()
    with pytest.raises(TooMany):
        heard(station, people.insider, "太多了", sender="a" * 16)


def _copy(one: Concern, number: int) -> dict[str, object]:
    same = ("congress", "station", "clock_from", "sender", "text", "title", "channel")
    return {name: getattr(one, name) for name in same} | {"number": number, "code_digest": str(number)}


def test_a_voter_sends_it_from_the_poster_once(station: Station) -> None:
    client, page = Client(), reverse("meet", args=[station.code])
    once = client.get(page).context["form"]["sent_once"].value()
    for _ in range(2):  # the line broke before the answer came, and the phone sent it again
        sent = client.post(page, {"text": SAID, "sent_once": once})
    [concern] = Concern.objects.all()
    assert concern_of_slip(sent.context["code"]) == concern
    assert concern.channel == "web"


@pytest.mark.slow
def test_a_voters_photos_reach_no_temporary_file(station: Station, settings: Settings, tmp_path: Path) -> None:
    settings.FILE_UPLOAD_TEMP_DIR = tmp_path / "missing"  # a temporary file would fail
    photos = [SimpleUploadedFile("lamp.jpg", photograph((8, 6)).ljust(20_000_000, b"\0")) for _ in range(3)]
    answer = Client().post(reverse("meet", args=[station.code]), {"text": SAID, "sent_once": "x", "photos": photos})
    assert answer.status_code == 200
    assert Concern.objects.exists()


def test_a_strange_file_is_refused_and_the_text_comes_back(station: Station) -> None:
    bad = SimpleUploadedFile("virus.jpg", b"MZ not a picture", content_type="image/jpeg")
    answer = Client().post(reverse("meet", args=[station.code]), {"text": SAID, "sent_once": "x", "photos": bad})
    assert answer.status_code == 422
    assert SAID in answer.content.decode()
    assert not Concern.objects.exists()


def test_however_many_wait_the_office_is_asked_once(people: People, station: Station) -> None:
    for number in range(3):
        heard(station, people.insider, f"第{number}件事")
    assert [(ask.title, ask.about) for ask in asked_of(people.insider) if not ask.can_wait] == [
        ("分办群众意见", "共3件")
    ]


def test_a_deputy_is_asked_to_answer_who_wrote_to_them(people: People, station: Station) -> None:
    concern = heard(station, people.insider, to=people.deputy_mandate).concern
    assert [todo.subject_id for todo in todos_of(people.deputy)] == [concern.pk]
    concerns.answer(concern=concern, by=people.deputy, words="下周来看。")
    assert not todos_of(people.deputy).exists()


@pytest.mark.parametrize(("typed", "found"), [("路灯", 1), ("1", 1), ("2", 0), ("校车", 0)])
def test_a_concern_is_found_by_its_words_and_its_number(
    people: People, station: Station, signed_in: Callable[[Membership], Client], typed: str, found: int
) -> None:
    heard(station, people.insider)
    table = signed_in(people.insider).get(reverse("concerns"), {"q": typed}).context["table"]
    assert len(table.rows) == found


@pytest.mark.parametrize("earlier", [LOOK_TWICE - 1, LOOK_TWICE, LOOK_TWICE + 1, TOO_MANY - 1, TOO_MANY, TOO_MANY + 1])
def test_a_flood_begins_exactly_at_its_limits(people, station, earlier):
    first = heard(station, people.insider, sender="a" * 16).concern
    for number in range(50, 49 + earlier):
        Concern(**_copy(first, number)).save()
    with pytest.raises(TooMany) if earlier >= TOO_MANY else nullcontext():
        doubt = heard(station, people.insider, "又一件事", sender="a" * 16).concern.doubt
        assert doubt == ("flood" if earlier >= LOOK_TWICE else "")
