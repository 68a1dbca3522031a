"""What each reader of a suggestion is offered, sees and can send."""

from collections.abc import Callable
from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse
from django.utils.timezone import localdate

from evaluation.base.core import tables
from evaluation.base.core.pages.moves import possible
from evaluation.base.roster.models import Department, Membership
from evaluation.work.suggestion.actions import departments, office, raisers
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.queries import visible_to
from evaluation.work.suggestion.views.moves import MOVES
from tests.factories import hand_over, make_department, make_suggestion
from tests.people import People
from tests.replay import replayed

SignedIn = Callable[[Membership], Client]


@pytest.fixture
@replayed
def roads(people: People) -> Membership:
    return make_department(people.insider)


@pytest.fixture
@replayed
def power(people: People) -> Membership:
    """Another department, which helps."""
    return make_department(people.insider, "供电所", "电安")


@pytest.fixture
@replayed
def handled(people: People, roads: Membership, power: Membership) -> Suggestion:
    suggestion = raisers.submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    return hand_over(suggestion, people.insider, roads, power)


def names(suggestion: Suggestion, reader: Membership) -> list[str]:
    return [move.name for move in possible(MOVES.values(), suggestion, reader)]


def test_everybody_is_offered_their_own_moves(
    people: People, handled: Suggestion, roads: Membership, power: Membership
) -> None:
    assert names(handled, roads) == ["answer", "contact", "ask-for-time"]
    assert names(handled, power) == ["opinion", "contact"]
    assert names(handled, people.insider) == ["extend", "take-back", "key", "confidential", "withdraw"]
    assert names(handled, people.deputy) == ["withdraw"]
    assert names(handled, people.other_deputy) == []


def test_a_department_sees_only_what_it_handles(
    people: People, handled: Suggestion, roads: Membership, signed_in: SignedIn
) -> None:
    other = make_department(people.insider, "教育局", "文晓")
    page = reverse("suggestion", args=[handled.code])
    assert signed_in(roads).get(page).status_code == 200
    assert signed_in(other).get(page).status_code == 404
    assert handled.title not in signed_in(other).get(reverse("suggestions")).content.decode()


def test_what_is_confidential_is_read_by_those_who_handle_it(people: People, roads: Membership) -> None:
    suggestion = raisers.submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    office.accept(suggestion=suggestion, series="闭会期间", number=1, is_confidential=True, by=people.insider)
    seen = {who for who in ("deputy", "other_deputy", "presidium") if _sees(getattr(people, who), suggestion)}
    assert seen == {"deputy"}


def _sees(who: Membership, suggestion: Suggestion) -> bool:
    return visible_to(who).filter(pk=suggestion.pk).exists()


def test_a_refused_answer_comes_back_as_typed(handled: Suggestion, roads: Membership, signed_in: SignedIn) -> None:
    address = reverse("move_suggestion", args=[handled.code, "answer"])
    typed = {"text": "正在办理，写了很久的答复。", "answer_class": "planned", "contact": "路平"}
    answer = signed_in(roads).post(address, typed)
    assert answer.status_code == 422
    assert typed["text"] in answer.content.decode()


def test_a_name_that_is_no_deputys_is_named(people: People, signed_in: SignedIn) -> None:
    typed = {"kind": "suggestion", "title": "路灯", "situation": "坏了", "proposal": "更换", "others": "苏映荷、不在册"}
    answer = signed_in(people.deputy).post(reverse("write_suggestion"), typed)
    assert "不在册" in answer.context["form"].errors["others"][0]
    assert not Suggestion.objects.exists()


@pytest.mark.parametrize("words", ["路灯", "十二盏", "唐小溪", "交通"])
def test_words_of_two_characters_are_found(
    people: People, handled: Suggestion, signed_in: SignedIn, words: str
) -> None:
    client = signed_in(people.insider)
    assert handled.title in client.get(reverse("suggestions"), {"q": words}).content.decode()
    assert handled.title not in client.get(reverse("suggestions"), {"q": "学校"}).content.decode()


@pytest.mark.slow
def test_list_that_is_not_counted_to_its_end_says_so_and_can_be_read_to_its_end(
    people: People, signed_in: SignedIn, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(tables.Table, "per_page", 1)
    monkeypatch.setattr(tables.Table, "counted_ahead", 1)
    for _each in range(3):
        raisers.submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    client = signed_in(people.insider)
    pages = [client.get(reverse("suggestions"), {"q": "路灯", "page": number}) for number in ("1", "2", "3", "9" * 30)]
    assert ["共2条以上" in page.text for page in pages] == [True, False, False, False]
    assert ['rel="next"' in page.text for page in pages] == [True, True, False, False]
    assert len({page.context["table"].page.object_list.data[0] for page in pages}) == 3


def test_departments_come_from_a_pasted_table(people: People, signed_in: SignedIn) -> None:
    client = signed_in(people.insider)
    client.post(reverse("departments"), {"lines": "交通运输局\t路平\t0710-5550101\n教育局 文晓"})
    page = client.get(reverse("departments")).content.decode()
    assert "路平 0710-5550101" in page
    assert "教育局" in page
    assert client.post(reverse("departments"), {"lines": "局" * 61}).context["form"].errors
    assert client.post(reverse("departments"), {"lines": "，文晓"}).context["form"].errors
    client.post(reverse("departments"), {"lines": "水利局"})
    assert not Department.objects.get(name="水利局").memberships.exists()
    for pasted in ("交通运输局\t路平\t0710-5550199", "交通运输局\t路平"):
        assert "0710-5550199" in client.post(reverse("departments"), {"lines": pasted}, follow=True).text


def test_promises_are_listed_for_whoever_sees_their_suggestion(
    people: People, handled: Suggestion, roads: Membership, signed_in: SignedIn
) -> None:
    departments.answer(
        suggestion=handled,
        by=roads,
        text="将更换。",
        contact="路平",
        answer_class="planned",
        promise="更换七盏路灯",
        due_on=localdate() + timedelta(days=30),
    )
    other = make_department(people.insider, "教育局", "文晓")
    seen = {
        name
        for name, who in (("deputy", people.other_deputy), ("lead", roads), ("other", other), ("far", people.stranger))
        if "更换七盏路灯" in signed_in(who).get(reverse("promises")).content.decode()
    }
    assert seen == {"deputy", "lead"}


@pytest.mark.slow
def test_a_department_answers_several_at_once(people: People, roads: Membership, signed_in: SignedIn) -> None:
    one, other, left = (
        hand_over(
            raisers.submit(suggestion=make_suggestion(people.deputy), by=people.deputy),
            people.insider,
            roads,
            number=number,
        )
        for number in (1, 2, 3)
    )
    typed = {
        f"{one.pk}-text": "已更换。",
        f"{one.pk}-answer_class": "solved",
        f"{one.pk}-contact": "路平",
        f"{other.pk}-text": "将更换。",
        f"{other.pk}-answer_class": "planned",
        f"{other.pk}-contact": "路平",
        f"{left.pk}-text": "",
        f"{left.pk}-contact": "路平",
    }
    client = signed_in(roads)
    page = client.post(reverse("answer_several"), typed)
    assert page.status_code == 422, "a planned work needs its day"
    assert "将更换。" in page.content.decode()
    states = dict(Suggestion.objects.values_list("pk", "state"))
    assert states == {one.pk: "answered", other.pk: "handling", left.pk: "handling"}
    day = {f"{other.pk}-promise": "更换路灯", f"{other.pk}-due_on": localdate() + timedelta(days=20)}
    assert client.post(reverse("answer_several"), typed | day | {f"{one.pk}-text": ""}).status_code == 302
    other.refresh_from_db()
    assert other.state == "answered"


def test_a_reply_to_a_suggestion_that_was_taken_back_is_shown_again(
    people: People, roads: Membership, signed_in: SignedIn
) -> None:
    one = hand_over(raisers.submit(suggestion=make_suggestion(people.deputy), by=people.deputy), people.insider, roads)
    office.take_back(suggestion=one, reason="交错了", by=people.insider)
    page = signed_in(roads).post(reverse("answer_several"), {f"{one.pk}-text": "七盏路灯已更换。"})
    assert page.status_code == 409
    assert "七盏路灯已更换。" in page.text
