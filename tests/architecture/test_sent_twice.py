"""Every form of a voter can be sent twice: it is stored once, and the second answer is the first."""

import re
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path

import pytest
from django.apps import apps
from django.test import Client
from django.urls import URLPattern, URLResolver, get_resolver, reverse
from pytest_django import Settings

from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.opinion.actions.collecting import close_collection
from evaluation.cycle.opinion.actions.posters import look_up, make_poster, post_opinion
from evaluation.cycle.opinion.models import Opinion, OpinionPoster
from evaluation.work.station.actions import concerns
from evaluation.work.station.models import Concern
from evaluation.work.station.queries import concern_of_slip
from tests.factories import make_assessment, make_plan, make_station
from tests.people import People, sign_in
from tests.tabs import Tab
from tests.voting.hall import Hall, make_poll

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
SAID = "柳湾村路灯坏了三盏。"
CODE = re.compile(r"\b(?:[2-9A-Z]{4}[ -]){3}[2-9A-Z]{4}\b")
Sending = Callable[[], Tab]


@pytest.fixture(autouse=True)
def _own_keys(settings: Settings, tmp_path: Path) -> None:
    settings.DATA_DIR = tmp_path


def poster_of(people: People) -> OpinionPoster:
    about = make_assessment(make_plan(people.town, channels=["web"]), people.deputy_mandate)
    return make_poster(plan=about.plan, assessment=about, by=people.insider)


def opinion_form(people: People) -> Tab:
    return Tab(Client(), reverse("post_opinion", args=[poster_of(people).code])).enter("text", SAID)


def concern_form(people: People) -> Tab:
    return Tab(Client(), reverse("meet", args=[make_station(people.insider).code])).enter("text", SAID)


def desk_form(people: People) -> Tab:
    return Tab(sign_in(people.insider), reverse("hear", args=[make_station(people.insider).code])).enter("text", SAID)


def look_up_form(people: People) -> Tab:
    poster = poster_of(people)
    sent = post_opinion(poster=poster, assessment=poster.assessment, text=SAID, by=system_membership(people.town))
    return Tab(Client(), reverse("look_up")).enter("code", sent.private_code)


def answer_to_office(people: People) -> Sending:
    [code], client, address = look_up_form(people)["code"], Client(), reverse("confirm_resolved")
    answer = {"code": code, "resolved": "no", "note": "还没修"}
    return lambda: Tab(client, address, response=client.post(address, answer))


def answer_to_station(button: str, people: People) -> Sending:
    slip = concerns.hear(station=make_station(people.insider), by=people.insider, text=SAID)
    concerns.answer(concern=slip.concern, words="已更换。", by=people.insider)
    form = Tab(Client(), reverse("slip", args=[slip.code]), "words").enter("words", "去看过了")
    form.form.xpath(".//button[@value=$value]", value=button)[0].set("class", "primary")
    return form.press


def ballot_form(_people: People) -> Tab:
    room = Hall(make_poll()).enrol().print().hand_out(30).open()
    return Tab(Client(), reverse("vote", args=[room.poll.code])).press().enter("slip", room.slips[0])


SENDINGS: dict[str, Callable[[People], Sending]] = {
    "post_opinion": lambda people: opinion_form(people).press,
    "meet": lambda people: concern_form(people).press,
    "hear": lambda people: desk_form(people).press,
    "look_up": lambda people: look_up_form(people).press,
    "confirm_resolved": answer_to_office,
    "slip yes": partial(answer_to_station, "yes"),
    "slip no": partial(answer_to_station, "no"),
    "cast_ballot": lambda people: ballot_form(people).press,
}


def stored_rows() -> dict[str, list[object]]:
    """Return every row but the sessions. A station counts each request to it as a version, which nobody reads."""
    models = (model for model in apps.get_models() if model._meta.app_label != "sessions")
    columns = {model: [f.attname for f in model._meta.concrete_fields if f.name != "lock_version"] for model in models}
    return {model._meta.label: list(model._base_manager.values_list(*names)) for model, names in columns.items()}


def shown(answer: Tab) -> tuple[int, str, str]:
    return answer.status, answer.response.get("Location", ""), "".join(answer.root.xpath("//main//text()"))


def code_in(answer: Tab) -> str:
    return CODE.findall(shown(answer)[2])[0]


def patterns_of(resolver: URLResolver) -> Iterator[URLPattern]:
    for pattern in resolver.url_patterns:
        yield from patterns_of(pattern) if isinstance(pattern, URLResolver) else [pattern]


def test_the_sweep_has_every_form_that_needs_no_sign_in(client: Client) -> None:
    def takes_forms(pattern: URLPattern) -> bool:
        address = reverse(pattern.name, kwargs=dict.fromkeys(pattern.pattern.converters, 1))
        return "POST" in client.delete(address).get("Allow", "")

    open_pages = [each for each in patterns_of(get_resolver()) if not getattr(each.callback, "login_required", True)]
    of_voters = [each for each in open_pages if re.match(r"evaluation\.(cycle|work|outcomes)", each.lookup_str)]
    swept = {name.split()[0] for name in SENDINGS}
    assert {each.name for each in of_voters if takes_forms(each)} == swept - {"hear", "cast_ballot"}


@pytest.mark.parametrize("name", SENDINGS)
def test_a_form_that_is_sent_twice_is_stored_once_and_answered_alike(people: People, name: str) -> None:
    send = SENDINGS[name](people)
    first, after_first = send(), stored_rows()
    assert first.status in {200, 302}
    assert shown(send()) == shown(first)
    assert stored_rows() == after_first


@pytest.mark.parametrize(("fill_in", "find"), [(opinion_form, look_up), (concern_form, concern_of_slip)])
def test_other_words_on_the_same_page_get_a_code_of_their_own(people: People, fill_in, find) -> None:
    form = fill_in(people)
    codes = [code_in(form.press()), code_in(form.enter("text", "水渠堵了。").press())]
    assert [find(code).text for code in codes] == [SAID, "水渠堵了。"]


@pytest.mark.parametrize("fill_in", [opinion_form, concern_form])
def test_neither_the_token_nor_the_code_is_stored(people: People, fill_in) -> None:
    form = fill_in(people)
    code, stored = re.sub(r"\W", "", code_in(form.press())), str(stored_rows())
    assert (form["sent_once"][0] in stored, code in stored) == (False, False)


def test_two_voters_with_the_same_words_get_two_codes(people: People) -> None:
    first = opinion_form(people)
    second = first.reopened().enter("text", SAID)
    assert code_in(first.press()) != code_in(second.press())
    assert Opinion.objects.count() == 2


def test_the_receipt_of_an_opinion_is_shown_again_after_the_collection_has_closed(people: People) -> None:
    form = opinion_form(people)
    code = code_in(form.press())
    close_collection(assessment=Opinion.objects.get().assessment, by=people.insider)
    assert code_in(form.press()) == code


def test_a_reload_does_not_bring_back_a_receipt_that_the_station_has_replaced(people: People) -> None:
    form = concern_form(people)
    form.press()
    replaced = concerns.new_slip(concern=Concern.objects.get(), by=people.insider)
    assert "原查询码已失效" in form.press().response.text
    assert list(Concern.objects.all()) == [concern_of_slip(replaced.code)]
